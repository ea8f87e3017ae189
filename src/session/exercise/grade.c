#include "session/exercise/grade.h"

#include <errno.h>

#include "session/attempt/allow.h"
#include "session/exercise/edit.h"
#include "session/exercise/notes.h"
#include "session/exercise/open.h"
#include "session/exercise/typography.h"
#include "session/script/line_reader.h"
#include "session/script/migrate.h"
#include "session/script/scope.h"
#include "session/script/script_file.h"

/* In comments, which are not expanded unless a command continues into them. */
enum { COMMENT_EXPANSION_MAX = 64 << 20 };

static const char too_large[] = "the words are too large: expected at most 1 MiB after expansion";

/* A solution's further `submit` commands are not graded. */
enum { SEARCHES_MAX = 8 };

/* Each command runs the probes, and each edit a whole program. */
enum { FILE_COMMANDS_MAX = 20000, EDITS_MAX = 200 };

typedef VEC(struct grade) grade_list;

/* The solution that is being read. */
struct solution {
	struct grade grade;
	size_t edits, searches;
	bool is_decided;  /* its further lines are not run */
	bool is_searched; /* the grade is that of the program as it stands */
	/* The latest command that has rejected its arguments. */
	struct buf mistake;
	int64_t mistake_line;
};

/* Where the file has a line of a program. */
struct line_origin {
	struct bytes text; /* in the grader's arena */
	int64_t line;
};

struct grade_request {
	struct catalog *exercises;
	enum grade_depth depth;
	size_t solutions_max;
	const exercise_list *assigned; /* see grade_visitor */
};

struct grader {
	struct grade_request request;
	struct stage stage;
	struct line_reader reader;
	int64_t line;	  /* that is being run */
	size_t ncommands; /* that have run, in all solutions */
	VEC(struct line_origin) origins;
	struct heap *arena;
	bool has_solution;  /* an `exercise` command has been read */
	bool awaits_prompt; /* the lines of a transcript may be the script of a counterexample */
	bool has_quit;
	struct solution solution;
	grade_list grades; /* of the earlier solutions */
};

static struct grade empty_grade(enum verdict verdict)
{
	return (struct grade){
	    .verdict = verdict, .goals_met = -1, .commands = -1, .schedules = -1, .line = -1};
}

struct grade grade_unread(const char *reason)
{
	struct grade g = empty_grade(VERDICT_REJECTED);

	buf_puts(&g.message, reason);
	return g;
}

void grade_free(struct grade *g)
{
	buf_free(&g->message);
	buf_free(&g->counterexample);
	buf_free(&g->unknown_name);
	buf_free(&g->script);
}

/* Shortens the student's text in a message, and any other long text between two quotes. */
static void cut_quotations(struct buf *message)
{
	enum { QUOTED_MAX = 200, MESSAGE_MAX = 1000 };
	struct buf cut = {0};
	size_t run = 0;

	for (size_t i = 0; i < message->n && cut.n < MESSAGE_MAX; i++) {
		run = message->p[i] == '"' || message->p[i] == '`' ? 0 : run + 1;
		if (run <= QUOTED_MAX)
			buf_putc(&cut, message->p[i]);
		if (run != QUOTED_MAX + 1)
			continue;
		for (size_t k = i; k > i - 3 && (message->p[k] & 0xc0) == 0x80; k--)
			cut.n--; /* the start of a character that is cut */
		buf_puts(&cut, "...");
	}
	buf_free(message);
	*message = cut;
}

/* Rejects the solution at the present line, unless it is decided.  Returns false. */
static bool reject(struct grader *g, const char *reason)
{
	struct grade *grade = &g->solution.grade;
	const struct exercise *e = grade->exercise;

	if (g->solution.is_decided)
		return false;
	grade_free(grade);
	*grade = grade_unread(reason);
	grade->exercise = e;
	grade->line = g->line;
	cut_quotations(&grade->message);
	g->solution.is_decided = true;
	return false;
}

/* --- the verdict */

/* The index of the first wrong answer of a prediction; SIZE_MAX if there is none. */
static size_t first_wrong_answer(const struct attempt *a)
{
	for (size_t i = 0; a->exercise && a->exercise->kind == EXERCISE_PREDICT && i < a->commands;
	     i++)
		if (!(a->goals_met >> i & 1))
			return i;
	return SIZE_MAX;
}

/* The last line of the file that has typed this line of a program. */
static int64_t origin_of(const struct grader *g, struct bytes text)
{
	for (size_t i = g->origins.n; i-- > 0;)
		if (bytes_eq(g->origins.v[i].text, text))
			return g->origins.v[i].line;
	return -1;
}

bool exercise_list_has(const exercise_list *list, const struct exercise *e)
{
	for (size_t i = 0; i < list->n; i++)
		if (list->v[i] == e)
			return true;
	return false;
}

bool exercise_is_assigned(const exercise_list *assigned, const struct exercise *e)
{
	return !e || !assigned || !assigned->n || exercise_list_has(assigned, e);
}

static void judge_program(struct grader *g)
{
	const struct attempt *a = &g->stage.attempt;
	struct grade *grade = &g->solution.grade;

	if (g->solution.is_searched || g->request.depth != GRADE_FULLY ||
	    !exercise_is_assigned(g->request.assigned, a->exercise))
		return;
	struct search *search = search_all(a);
	const struct search_result *r = search_result(search);

	grade->verdict = r->verdict;
	grade->schedules = r->verdict == VERDICT_REJECTED ? -1 : (int64_t)r->schedules;
	grade->goals_met = r->verdict == VERDICT_REJECTED ? -1 : __builtin_popcount(r->goals_met);
	grade->line = r->line ? origin_of(g, a->lines[r->line - 1]) : -1;
	buf_clear(&grade->message);
	buf_clear(&grade->counterexample);
	buf_put_bytes(&grade->message, buf_bytes(&r->message));
	buf_put_bytes(&grade->counterexample, buf_bytes(&r->counterexample));
	search_free(search);
	g->solution.is_searched = true;
}

static void judge_attempt(struct solution *s, const struct attempt *a)
{
	const struct exercise *e = a->exercise;
	const struct exercise_check *unmet = first_unmet_goal(e, a->goals_met);
	struct grade *grade = &s->grade;
	size_t wrong = first_wrong_answer(a);

	grade->goals_met = __builtin_popcount(a->goals_met);
	if (a->state == ATTEMPT_SOLVED)
		return;
	grade->verdict = VERDICT_FAIL;
	if (a->state == ATTEMPT_OPEN && s->mistake.n) {
		cut_quotations(&s->mistake);
		buf_printf(&grade->message, "%s. ", s->mistake.p);
		grade->line = s->mistake_line;
	}
	if (wrong != SIZE_MAX && *e->tasks.v[wrong].answer)
		buf_puts(&grade->message, e->tasks.v[wrong].answer);
	else if (a->message)
		buf_puts(&grade->message, a->message->text);
	else
		buf_printf(&grade->message, "Not met: %s",
			   unmet ? unmet->text : "a command has run.");
}

static void end_solution(struct grader *g)
{
	const struct attempt *a = &g->stage.attempt;
	struct solution *s = &g->solution;

	if (s->grade.verdict != VERDICT_REJECTED || s->is_searched) {
		attempt_judge_unfinished(&g->stage.attempt, g->stage.sh);
		s->grade.commands = (int64_t)a->commands;
		if (attempt_takes_program(a))
			judge_program(g);
		else
			judge_attempt(s, a);
	}
	vec_push(&g->grades, s->grade);
	buf_free(&s->mistake);
	*s = (struct solution){.grade = empty_grade(VERDICT_PASS)};
}

/* --- running the lines */

/* Whatever precedes the first `exercise` command, such as the student's name, gets no grade. */
static void begin_solution(struct grader *g)
{
	struct solution *s = &g->solution;
	scoped(buf) err = {0};

	if (!g->has_solution) {
		grade_free(&s->grade);
		*s = (struct solution){.grade = empty_grade(VERDICT_PASS)};
	} else {
		end_solution(g);
	}
	g->has_solution = true;
	s->grade.exercise = exercise_named_by(g->request.exercises, &g->reader.command, &err);
	if (g->grades.n == SOLUTIONS_MAX) {
		reject(g, "too many solutions in one file: expected at most 64");
	} else if (!s->grade.exercise) {
		reject(g, buf_str(&err));
		if (exercise_check_arguments(&g->reader.command, &err))
			buf_put_bytes(&s->grade.unknown_name, g->reader.command.args[0]);
	} else {
		unsigned version = exercise_version(&g->stage, &g->reader.command);

		exercise_put_command(&s->grade.script, s->grade.exercise, version);
		exercise_open(&g->stage, s->grade.exercise, version);
		g->stage.sh->hooks =
		    (struct shell_hooks){.picture = s->grade.exercise->draw, .arg = g->stage.sh};
	}
}

/* Scripts may contain narration and display commands such as `say`, and transcripts `hint`. */
static bool has_no_effect(const struct attempt *a, const struct command_line *l)
{
	return l->row && !attempt_observes(a, l->row) &&
	       (allow_only_looks(l) || l->row->annotates || (l->row == &cmd_edit && l->nargs < 2));
}

/* A transcript may correct the program after a `submit` that fails. */
static void submit_program(struct grader *g)
{
	struct solution *s = &g->solution;

	judge_program(g);
	s->searches++;
	s->is_decided = s->grade.verdict != VERDICT_FAIL || s->searches == SEARCHES_MAX;
}

static void note_program_change(struct grader *g)
{
	const struct attempt *a = &g->stage.attempt;
	struct bytes text = a->changed_line ? a->lines[a->changed_line - 1] : BYTES("");

	text.p = heap_dup_bytes(g->arena, text.p, text.n);
	vec_push(&g->origins, ((struct line_origin){text, g->line}));
	g->solution.is_searched = false;
}

/* A command that rejects its arguments still counts, as in a script.  False: err says why the exercise
 * does not allow it. */
static bool begin_command(struct grader *g, const struct command_line *l, struct buf *err)
{
	struct solution *s = &g->solution;

	if (!command_edits_program(l->row) &&
	    !attempt_accepts(&g->stage.attempt, g->stage.sh, l, err)) {
		attempt_judge_unfinished(&g->stage.attempt, g->stage.sh);
		return g->stage.attempt.state == ATTEMPT_SOLVED;
	}
	enum stage_result result = stage_try(&g->stage, l, err);
	if (result != STAGE_REJECTED)
		return result != STAGE_MALFORMED;
	buf_clear(&s->mistake);
	buf_add(&s->mistake, g->stage.sh->out.p, strcspn(buf_str(&g->stage.sh->out), "\n"));
	s->mistake_line = g->line;
	return stage_begin(&g->stage, l, err) != STAGE_MALFORMED;
}

/* Returns whether the command has succeeded, for && and ||. */
static bool run_command(struct grader *g, const struct command_line *l)
{
	const struct attempt *a = &g->stage.attempt;
	bool was_right = first_wrong_answer(a) == SIZE_MAX;
	struct buf err = {0};

	if (!g->solution.grade.exercise)
		return !l->row || reject(g, "the first command must be `exercise NAME`");
	if (has_no_effect(a, l))
		return true;
	if (++g->ncommands > FILE_COMMANDS_MAX)
		return reject(g, "too many commands in one file: expected at most 20,000");
	if (command_edits_program(l->row) && ++g->solution.edits > EDITS_MAX)
		return reject(g, "too many edits: expected at most 200");
	buf_put_bytes(&g->solution.grade.script, l->text);
	buf_putc(&g->solution.grade.script, '\n');
	if (!line_reader_check_host(&g->reader, g->stage.sh, &err) || !begin_command(g, l, &err))
		reject(g, buf_str(&err));
	buf_free(&err);
	while (shell_busy(g->stage.sh))
		stage_step(&g->stage);
	if (g->solution.is_decided || a->state == ATTEMPT_OVER_LIMIT)
		return reject(g, attempt_limit_text);
	g->solution.is_decided = a->state != ATTEMPT_OPEN;
	if (was_right && (a->state == ATTEMPT_FAILED || first_wrong_answer(a) != SIZE_MAX))
		g->solution.grade.line = g->line;
	if (attempt_takes_program(a) && l->row == &cmd_submit)
		submit_program(g);
	else if (attempt_takes_program(a))
		note_program_change(g);
	return g->stage.sh->exit_status == 0;
}

static bool wants_more(const struct grader *g)
{
	return g->grades.n < g->request.solutions_max;
}

/* `quit` ends a script.  In a transcript it ends one session, and another may follow. */
static void quit(struct grader *g, bool is_transcript)
{
	g->has_quit = !is_transcript;
	g->solution.is_decided |= g->has_solution;
}

/* The lines of a decided solution are still read, for the next `exercise` command. */
static void run_line(struct grader *g, struct bytes text, struct bytes following)
{
	scoped(buf) output = {0}, err = {0};
	bool succeeded = true;

	if (g->awaits_prompt && !pasted_prompt(text))
		return;
	if (!line_reader_read(&g->reader, text, following, attempt_takes_program(&g->stage.attempt),
			      &err))
		reject(g, buf_str(&err));
	while (!err.n && wants_more(g)) {
		const struct command_line *l = line_reader_next(&g->reader, succeeded);
		if (!l)
			break;
		shell_clear_output(g->stage.sh);
		if (l->row == &cmd_open_exercise)
			begin_solution(g);
		else if (g->reader.has_quit)
			quit(g, pasted_prompt(text) > 0);
		else if (!g->solution.is_decided)
			succeeded = run_command(g, l);
		buf_put_bytes(&output, buf_bytes(&g->stage.sh->out));
	}
	line_reader_printed(&g->reader, buf_bytes(&output));
	g->awaits_prompt = pasted_prompt(text) && g->solution.is_searched;
}

/* Parsing expands @repeat, so the sizes are checked first. */
static bool check_expansion(struct grader *g, struct bytes text)
{
	uint64_t in_commands = 0, in_all = 0;
	struct bytes line;

	for (g->line = 1; scope_next_line(&text, &line); g->line++) {
		size_t size = words_expanded_size(line);

		in_all += size;
		in_commands += scope_line_kind(line) == LINE_COMMAND ? size : 0;
		if (in_commands > EXPANDED_BYTES_MAX || in_all > COMMENT_EXPANSION_MAX)
			return reject(g, too_large);
	}
	return true;
}

static void run_text(struct grader *g, struct bytes text)
{
	scoped(buf) err = {0};
	scoped(scope) scope = {0};

	bool parsed = scope_parse(&scope, "", text, &err);

	line_reader_set_release(&g->reader, scope.release);
	for (size_t i = 0; i < scope.items.n && wants_more(g) && !g->has_quit; i++) {
		const struct scope_item *it = &scope.items.v[i];

		g->line = (int64_t)it->line;
		if (it->kind != ITEM_COMMAND)
			continue;
		line_reader_at(&g->reader, it->line);
		run_line(g, it->text, scope_following(&scope, it->text));
	}
	if (!parsed) {
		g->line = (int64_t)scope.error_line;
		reject(g, err.p + scope.error_reason_at);
	}
	g->line = -1;
	if (!g->solution.grade.exercise)
		reject(g, "the file has no command: expected `exercise NAME` first");
}

/* --- a file */

/* Returns between one and request.solutions_max grades. */
static grade_list grade_text(struct grade_request request, struct bytes text)
{
	struct grader g = {.request = request,
			   .arena = heap_new(),
			   .reader.commands.expansion_limit = EXPANDED_BYTES_MAX,
			   .solution.grade = empty_grade(VERDICT_PASS)};
	struct trace *trace = trace_new(TRACE_STORY);
	struct config cfg;

	config_init(&cfg);
	stage_init(&g.stage, &cfg, trace, false);
	if (check_expansion(&g, text))
		run_text(&g, text);
	if (wants_more(&g))
		end_solution(&g);
	grade_free(&g.solution.grade);
	stage_free(&g.stage);
	trace_free(trace);
	line_reader_free(&g.reader);
	vec_free(&g.origins);
	heap_free(g.arena);
	return g.grades;
}

static void free_grades(grade_list *grades)
{
	for (size_t i = 0; i < grades->n; i++)
		grade_free(&grades->v[i]);
	vec_free(grades);
}

static size_t count_verdicts(const grade_list *grades, enum verdict verdict)
{
	size_t n = 0;

	for (size_t i = 0; i < grades->n; i++)
		n += grades->v[i].verdict == verdict;
	return n;
}

/* A typographic character may be part of a value, so the text is first graded as it is. */
static void retry_as_ascii(grade_list *grades, struct grade_request request, struct bytes text)
{
	scoped(buf) plain = {0};

	typography_put_plain(&plain, text);
	if (count_verdicts(grades, VERDICT_PASS) < grades->n &&
	    !bytes_eq(buf_bytes(&plain), text)) {
		grade_list other = grade_text(request, buf_bytes(&plain));
		bool is_better =
		    count_verdicts(&other, VERDICT_PASS) >= count_verdicts(grades, VERDICT_PASS) &&
		    count_verdicts(&other, VERDICT_REJECTED) <=
			count_verdicts(grades, VERDICT_REJECTED);

		free_grades(is_better ? grades : &other);
		*grades = is_better ? other : *grades;
	}
}

static grade_list grade_file(struct grade_request request, struct bytes file)
{
	scoped(buf) text = {0};
	grade_list grades = {0};

	if (file.n > SUBMISSION_BYTES_MAX) {
		vec_push(&grades, grade_unread("the file is too large: expected at most 256 KiB"));
		return grades;
	}
	buf_put_bytes(&text, file);
	script_decode(&text);
	migrate_file(&text);
	migrate_version(&text);
	size_t invalid = text_invalid_line(buf_bytes(&text));

	if (invalid) {
		vec_push(&grades, grade_unread(text_read_error(EILSEQ)));
		grades.v[0].line = (int64_t)invalid;
	} else {
		grades = grade_text(request, buf_bytes(&text));
		retry_as_ascii(&grades, request, buf_bytes(&text));
	}
	return grades;
}

struct grade grade_submission(struct catalog *exercises, struct bytes file, enum grade_depth depth)
{
	grade_list grades = grade_file((struct grade_request){exercises, depth, 1, NULL}, file);
	struct grade first = grades.v[0];

	vec_free(&grades);
	return first;
}

void grade_each_solution(struct catalog *exercises, struct bytes file, struct grade_visitor visitor)
{
	grade_list grades = grade_file(
	    (struct grade_request){exercises, GRADE_FULLY, SOLUTIONS_MAX + 1, visitor.assigned},
	    file);

	for (size_t i = 0; i < grades.n; i++)
		visitor.take(visitor.arg, &grades.v[i]);
	free_grades(&grades);
}
