/* Each file is graded in a process of its own, which sends its records through a pipe.  So not even a
 * crash of the simulator, or the memory that it has used, affects the next one. */
#include "modes/grade/grade.h"

#include <errno.h>
#include <signal.h>
#include <stdio.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include "base/os/message.h"
#include "base/os/write_all.h"
#include "base/split.h"
#include "modes/grade/format.h"
#include "modes/grade/gradebook.h"
#include "modes/grade/submissions.h"
#include "session/run/run.h"

struct grading {
	struct catalog *exercises;
	exercise_list assigned; /* empty: all count */
	bool shows_progress;
	struct grade_report report;
	struct gradebook gradebook;
	const char *argument;	  /* the path that is being searched */
	bool argument_is_student; /* else its entries are */
	const struct submission_file *file;
	bool file_is_solution; /* one of its grades so far has an exercise */
	int pipe;	       /* of a child */
};

/* In the pipe, the message and the counterexample follow.  A child's exercises have the parent's
 * addresses. */
struct sent_grade {
	const struct exercise *exercise;
	int64_t verdict, goals_met, commands, schedules, line;
	size_t message_length, counterexample_length;
};

/* Prints the text and frees it. */
static bool print(struct buf *text)
{
	bool written = write_all_bytes(STDOUT_FILENO, buf_bytes(text));

	if (!written && errno != EPIPE)
		message_printf("standard output cannot be written: %s", strerror(errno));
	buf_free(text);
	return written;
}

/* --- records */

static void add_to_gradebook(struct grading *g, const struct exercise *e, enum verdict verdict,
			     struct buf note)
{
	const struct submission_file *file = g->file;
	bool is_argument = g->argument_is_student || !*file->below;
	struct gradebook_entry entry = {
	    .path = is_argument ? g->argument : file->below,
	    .head_length = is_argument ? strlen(g->argument) : strcspn(file->below, "/"),
	    .exercise = e,
	    .verdict = verdict,
	    .note = buf_str(&note),
	    .is_solution = g->file_is_solution,
	    .is_incidental = file->is_incidental && !g->file_is_solution && !note.n};

	gradebook_add(&g->gradebook, entry);
	buf_free(&note);
}

/* Makes sure that the file's student has a row. */
static void add_student(struct grading *g)
{
	add_to_gradebook(g, NULL, VERDICT_REJECTED, (struct buf){0});
}

static struct buf note_of(const struct submission_file *file, int64_t line, struct bytes reason)
{
	struct buf note = {0};

	buf_puts(&note, *file->below ? file->below : file->path);
	if (line >= 0)
		buf_printf(&note, ":%lld", (long long)line);
	buf_printf(&note, ": %.*s", (int)reason.n, reason.p);
	return note;
}

/* line: that the reason concerns; -1: none. */
static void skip_file(struct grading *g, int64_t line, struct bytes reason)
{
	char at[24] = "";

	if (g->file->is_incidental && line < 0) {
		add_student(g);
		return;
	}
	if (line >= 0)
		snprintf(at, sizeof at, ":%lld", (long long)line);
	message_printf("warning: %s%s is not graded: %.*s", g->file->path, at, (int)reason.n,
		       reason.p);
	add_to_gradebook(g, NULL, VERDICT_REJECTED, note_of(g->file, line, reason));
}

/* Takes the grade over.  False: the report cannot be written. */
static bool record(struct grading *g, struct grade grade)
{
	struct buf text = {0}, note = {0};

	g->file_is_solution |= grade.exercise != NULL;
	if (!exercise_is_assigned(&g->assigned, grade.exercise)) {
		add_student(g);
	} else if (g->file->kind == SUBMISSION_TEXT && grade.verdict == VERDICT_REJECTED) {
		/* Notes may have a line such as `exercise counter`. */
		skip_file(g, grade.exercise ? grade.line : -1, buf_bytes(&grade.message));
	} else if (g->file->kind == SUBMISSION_TEXT && grade.verdict == VERDICT_FAIL &&
		   !grade.commands) {
		skip_file(g, -1, BYTES("no command follows `exercise`"));
	} else {
		if (grade.verdict == VERDICT_REJECTED)
			note = note_of(g->file, grade.line, buf_bytes(&grade.message));
		add_to_gradebook(g, grade.exercise, grade.verdict, note);
		grade_put_record(&text, &g->report, g->file->path, &grade);
	}
	grade_free(&grade);
	return print(&text);
}

/* --- the child */

static void send_grade(void *grading, const struct grade *grade)
{
	const struct grading *g = grading;
	struct sent_grade sent = {grade->exercise,  grade->verdict,	    grade->goals_met,
				  grade->commands,  grade->schedules,	    grade->line,
				  grade->message.n, grade->counterexample.n};

	if (!write_all_bytes(g->pipe, (struct bytes){(const char *)&sent, sizeof sent}) ||
	    !write_all_bytes(g->pipe, buf_bytes(&grade->message)) ||
	    !write_all_bytes(g->pipe, buf_bytes(&grade->counterexample)))
		_exit(EXIT_FAILURE);
}

/* Takes a grade off what a child has sent.  False: no complete one is left. */
static bool receive_grade(struct bytes *rest, struct grade *grade)
{
	struct sent_grade sent;

	if (rest->n < sizeof sent)
		return false;
	memcpy(&sent, rest->p, sizeof sent);
	size_t length = sizeof sent + sent.message_length + sent.counterexample_length;
	if (rest->n < length)
		return false;
	*grade = (struct grade){.exercise = sent.exercise,
				.verdict = (enum verdict)sent.verdict,
				.goals_met = sent.goals_met,
				.commands = sent.commands,
				.schedules = sent.schedules,
				.line = sent.line};
	buf_add(&grade->message, rest->p + sizeof sent, sent.message_length);
	buf_add(&grade->counterexample, rest->p + sizeof sent + sent.message_length,
		sent.counterexample_length);
	*rest = bytes_from(*rest, length);
	return true;
}

/* Returns the child's wait status; -1: errno says why none has run. */
static int run_child(struct grading *g, struct buf *received)
{
	int ends[2], status = -1;

	if (pipe(ends) < 0)
		return -1;
	pid_t child = fork();
	if (child == 0) {
		close(ends[0]);
		g->pipe = ends[1];
		grade_each_solution(g->exercises, g->file->text,
				    (struct grade_visitor){send_grade, g, &g->assigned});
		_exit(EXIT_SUCCESS);
	}
	close(ends[1]);
	if (child > 0)
		buf_read_fd(received, ends[0]);
	close(ends[0]);
	return child > 0 && waitpid(child, &status, 0) == child ? status : -1;
}

/* The line is erased before anything else is printed. */
static int run_child_with_progress(struct grading *g, struct buf *received)
{
	if (!g->shows_progress)
		return run_child(g, received);
	int width = fprintf(stderr, "solutions graded: %zu", grade_report_count(&g->report));
	int status = run_child(g, received), error = errno;

	fprintf(stderr, "\r%*s\r", width, "");
	errno = error;
	return status;
}

/* False: the report cannot be continued, and a message has said why. */
static bool grade_in_child(struct grading *g)
{
	scoped(buf) received = {0};
	struct grade grade;
	int status = run_child_with_progress(g, &received);
	bool ok = status != -1;

	if (!ok)
		message_printf("cannot run a process to grade %s: %s", g->file->path,
			       strerror(errno));
	for (struct bytes rest = buf_bytes(&received); ok && receive_grade(&rest, &grade);)
		ok = record(g, grade);
	return ok && (status == 0 ||
		      record(g, grade_unread("etcdscope crashed while it graded this file")));
}

/* --- all files */

static bool take_file(void *grading, const struct submission_file *file)
{
	struct grading *g = grading;
	struct grade unread;

	g->file = file;
	g->file_is_solution = false;
	switch (file->kind) {
	case SUBMISSION_SCRIPT:
	case SUBMISSION_TEXT:
		return grade_in_child(g);
	case SUBMISSION_UNREAD:
		unread = grade_unread("");
		buf_put_bytes(&unread.message, file->text);
		return record(g, unread);
	case SUBMISSION_OTHER:
		skip_file(g, -1, file->text);
		break;
	case SUBMISSION_DIRECTORY:
		if (g->argument_is_student || *file->below)
			add_student(g);
	}
	return true;
}

static bool can_read_all(char *const *paths, size_t n)
{
	for (size_t i = 0; i < n; i++)
		if (strcmp(paths[i], "-") != 0 && access(paths[i], R_OK) < 0) {
			message_printf("cannot read %s: %s", paths[i], strerror(errno));
			return false;
		}
	return true;
}

/* False: a message has said which name is unknown. */
static bool read_assigned(struct grading *g, struct bytes list)
{
	struct bytes name = BYTES("");

	do {
		bytes_split(&list, ',', &name);
		const struct exercise *e = catalog_named(g->exercises, name);

		if (!e) {
			message_printf("unknown exercise \"%.*s\" in --assigned: expected names or "
				       "numbers, as in --assigned=swap,4",
				       (int)name.n, name.p);
			return false;
		}
		e = catalog_find(g->exercises, bytes_of(e->name));
		if (!exercise_list_has(&g->assigned, e))
			vec_push(&g->assigned, e);
	} while (list.n);
	return true;
}

static int finish(struct grading *g)
{
	const struct grade_report *r = &g->report;
	struct buf text = {0};
	struct stat st;

	if (!grade_report_count(r)) {
		message_printf("no submission in %s: expected %s", g->argument,
			       g->assigned.n ? "solutions of the assigned exercises"
					     : "files named *.scope");
		return PROGRAM_USAGE;
	}
	if (!g->argument_is_student && g->argument && stat(g->argument, &st) == 0)
		gradebook_skip_common_directory(&g->gradebook, S_ISREG(st.st_mode));
	gradebook_find_students(&g->gradebook);
	if (!g->assigned.n)
		gradebook_list_exercises(&g->assigned, &g->gradebook, g->exercises);
	if (r->format == REPORT_GRADEBOOK) {
		gradebook_warn_of_ambiguity(&g->gradebook);
		gradebook_put(&text, &g->gradebook, &g->assigned, r->csv_newline);
	}
	grade_put_footer(&text, r);
	return print(&text) && r->counts[VERDICT_PASS] == grade_report_count(r) ? PROGRAM_FINE
										: PROGRAM_FAILED;
}

static int grade_all(struct grading *g, char *const *paths, size_t n)
{
	const struct submission_visitor visitor = {take_file, g, SUBMISSION_BYTES_MAX + 1};

	catalog_count(g->exercises); /* reads them once, for all children */
	signal(SIGCHLD, SIG_DFL);    /* an ignored one would discard the exit statuses */
	for (size_t i = 0; i < n; i++) {
		g->argument = paths[i];
		if (!submissions_visit(paths[i], visitor))
			return PROGRAM_FAILED;
	}
	return finish(g);
}

int grade_paths(struct catalog *exercises, struct grade_options options, char *const *paths,
		size_t n)
{
	struct grading g = {.exercises = exercises,
			    .shows_progress = isatty(STDERR_FILENO),
			    .report = {.format = report_format_named(options.format),
				       .csv_newline = isatty(STDOUT_FILENO) ? "\n" : "\r\n",
				       .has_bom = options.has_bom},
			    .gradebook = {.prints_ids = options.has_ids},
			    .argument_is_student = n > 1};
	bool is_valid = can_read_all(paths, n);

	for (size_t i = 0; is_valid && i < options.nassigned; i++)
		is_valid = read_assigned(&g, bytes_of(options.assigned[i]));
	int status = is_valid ? grade_all(&g, paths, n) : PROGRAM_USAGE;

	gradebook_free(&g.gradebook);
	vec_free(&g.assigned);
	return status;
}
