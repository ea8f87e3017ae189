/* The conversation in place of the screen (plain.h): a line is read, and what came of it is said.
 * Nothing is ever drawn twice. */
#include "modes/repl/plain.h"

#include <sys/ioctl.h>
#include <unistd.h>

#include "base/os/signals.h"
#include "tui/app/rows.h"
#include "tui/screen/plain_words.h"
#include "tui/screen/stops.h"
#include "session/player/forecast.h"
#include "session/player/lessons.h"
#include "session/player/live.h"
#include "session/player/whatif.h"
#include "session/run/progress.h"
#include "session/run/run.h"
#include "shell/interpreter/pipes.h"
#include "modes/repl/prompt_loop.h"
#include "modes/repl/plain_advice.h"
#include "modes/repl/undone.h"

struct conversation {
	struct plain t;
	struct advice advice;
	struct prompt_loop loop;
	struct progress_report progress;
	bool has_input;
	/* The last line was rejected, was ENTER with no step left, or went back outside the demo. */
	bool is_stuck;
};

/* Columns of the terminal; 0: there is none. */
static int terminal_columns(void)
{
	struct winsize size;

	return ioctl(STDOUT_FILENO, TIOCGWINSZ, &size) == 0 ? size.ws_col : 0;
}

static void tell_answer(struct plain *t)
{
	if (t->asked)
		plain_prose(t, "Answer: ", player_next_answer(t->p));
	else if (t->prompts)
		plain_say(t, "There is no question to answer.");
	t->asked = false;
}

static void skip_events(struct plain *t)
{
	const struct trace *trace = player_trace(t->p);

	t->told = trace ? trace->end : 0;
}

/* A screen reader speaks only the rows that stay visible, so events are told only on request. */
static void tell_step(struct plain *t)
{
	if (player_is_lesson(t->p))
		t->told = player_mark(t->p).ntrace;
	plain_step(t, player_world(t->p)->cfg.stepping);
	skip_events(t);
}

/* Answers the open question, and moves.  Returns false, and says why, if nothing follows. */
static bool advance(struct plain *t)
{
	if (t->asked)
		tell_answer(t);
	if (!attempt_lets_time_pass(player_attempt(t->p)) &&
	    player_at(t->p).input == player_end(t->p).input) {
		plain_say(t, "Type the next line, or hint.");
		return false;
	}
	bool goes_by_stops =
	    t->prompts && player_is_held(t->p); /* a pipe keeps its single events */
	bool has_moved = goes_by_stops ? stop_next(t->p) : player_step(t->p);

	if (!has_moved) {
		const char *end = player_end_text(t->p);
		plain_say(t, end[0] ? end : "This is the end. Type a command, demo N, or quit.");
	}
	return has_moved;
}

static bool next_step(struct plain *t)
{
	/* Piped input counts on one empty line for the text after a step's last command. */
	bool has_moved = player_skip_trailing_text(t->p) && !t->prompts;

	if (!has_moved && !advance(t))
		return false;
	tell_step(t);
	plain_notes(t);
	return true;
}

/* ---- lines ---- */

static bool is_between_steps(const struct player *p)
{
	return player_is_lesson(p) && !player_is_inside_step(p);
}

/* Whether a move has run a command on to its end, where a script without questions tells its narration. */
static bool has_reached_narration(const struct player *p, struct player_position before)
{
	return before.event && player_at(p).input > before.input && !player_is_inside_step(p) &&
	       !player_is_lesson(p) && !player_continues_script(p) && player_narration(p)[0];
}

static void tell_changes(struct plain *t, const char *undone, bool ends_back)
{
	if (player_steps(t->p) && player_step_number(t->p) != t->step) {
		tell_step(t);
		return;
	}
	plain_prose(t, "", undone);
	if (ends_back) {
		plain_members(t, true);
	} else {
		if (player_world(t->p)->cfg.stepping)
			plain_events(t);
		plain_error(t);
		plain_members(t, false);
		plain_narrative(t);
	}
	skip_events(t);
	t->step = player_step_number(t->p);
}

static bool has_error(struct output printed)
{
	size_t at;

	return output_find_error(printed, &at).text.n > 0;
}

static void speak(struct conversation *c)
{
	struct buf warnings = {0};

	session_sync(c->t.session, &warnings);
	plain_put(&c->t, buf_bytes(&warnings));
	sink_put(&c->loop.out, buf_bytes(&c->t.out));
	sink_flush(&c->loop.out);
	buf_clear(&c->t.out);
	buf_free(&warnings);
}

/* A pipe gets the error on standard error, as in `repl`. */
static void tell_error(struct conversation *c, const char *error)
{
	c->loop.refused = true;
	if (c->t.prompts) {
		plain_prose(&c->t, "Error: ", error);
		return;
	}
	speak(c);
	prompt_loop_say(&c->loop, bytes_of(error));
}

static void tell_rejection(struct conversation *c, const struct buf *err)
{
	const char *error = session_error(c->t.session, err);
	struct buf warnings = {0};

	buf_add(&warnings, buf_str(err), (size_t)(error - buf_str(err)));
	plain_prose(&c->t, "", buf_str(&warnings));
	buf_free(&warnings);
	tell_error(c, error);
}

static bool only_selects_lines(const struct words *line)
{
	for (const struct pipe *p = line->pipes; p < line->pipes + line->npipes; p++)
		if (pipe_needs_end(p) || p->kind == PIPE_HEAD)
			return false;
	return true;
}

/* Passes the text from offset `from` on through filters that the session has accepted.  If one such as wc
 * has already printed its result, the text is dropped. */
static void filter_narration(struct plain *t, size_t from, struct bytes filters, bool has_result)
{
	struct words line = {0};
	struct buf ignored = {0};

	if (words_cut(&line, filters, &ignored) && (!has_result || only_selects_lines(&line)))
		pipes_filter_all(&t->out, NULL, from, &line);
	else if (from < t->out.n)
		t->out.p[t->out.n = from] = 0;
	words_free(&line);
	buf_free(&ignored);
}

/* A line that is NULL ends those that a command reads. */
static enum session_result run_line(struct conversation *c, struct bytes line)
{
	struct plain *t = &c->t;
	struct buf out = {0}, err = {0}, undone = {0};
	struct last_filters filters = {0};
	struct player_position before = player_at(t->p);
	bool was_between_steps = is_between_steps(t->p);
	size_t branches = player_branches(t->p); /* a new one may cut a step short */
	unsigned loads = session_loads(t->session);
	struct undone_log log = {0};

	if (t->prompts)
		undone_log_begin(&log, t->session);
	session_defer_filters(t->session, &filters);
	enum session_result r = line.p ? session_exec(t->session, line, &out, &err)
				       : session_end_block(t->session, &out, &err);

	session_defer_filters(t->session, NULL);
	undone_log_end(&log, &undone);
	t->p = session_player(t->session);
	bool has_moved = position_cmp(before, player_at(t->p)) != 0;
	bool is_rejected =
	    r == SESSION_ERROR || (!has_moved && has_error(session_output(t->session, &out)));
	c->is_stuck =
	    is_rejected || (player_at(t->p).input < before.input && player_left_lesson(t->p));
	t->asked = t->asked && !has_moved;
	bool has_loaded = session_loads(t->session) != loads;
	bool has_ended_step =
	    (is_between_steps(t->p) && !was_between_steps) || has_reached_narration(t->p, before);
	if (r != SESSION_ERROR)
		plain_prose(t, "", buf_str(&err));
	size_t narration = t->out.n;
	if (has_loaded)
		advice_introduce_lesson(&c->advice, t);
	plain_put(t, buf_bytes(&out));
	if (!filters.are_deferred)
		narration = t->out.n;
	if (has_loaded)
		plain_start(t);
	else if (has_ended_step && player_branches(t->p) == branches)
		tell_step(t);
	else if (has_moved || undone.n)
		tell_changes(t, buf_str(&undone), log.ends_back);
	if (filters.text.n)
		filter_narration(t, narration, buf_bytes(&filters.text),
				 !filters.are_deferred && out.n);
	if (t->prompts)
		plain_prose(t, "", session_notice(t->session));
	if (r == SESSION_ERROR)
		tell_rejection(c, &err);
	else if (r == SESSION_SCREEN)
		plain_say(t, "That command works only on the screen; use show to print a pane.");
	buf_free(&filters.text);
	buf_free(&undone);
	buf_free(&out);
	buf_free(&err);
	return r;
}

/* ---- the loop ---- */

static bool make_prompt(void *arg, struct buf *text)
{
	struct plain *t = &((struct conversation *)arg)->t;

	buf_puts(text, session_asks(t->session));
	if (!text->n)
		buf_printf(text, "%s> ", address_name(world_default_address(player_world(t->p))));
	if (t->prompts)
		t->columns = terminal_columns();
	return session_asks_secret(t->session);
}

/* Returns false if the line is not a `select` or `entry`. */
static bool tell_selection(struct conversation *c, struct bytes line)
{
	struct plain *t = &c->t;
	size_t from = t->out.n;
	struct command_line l = {0};
	struct buf words = {0};
	bool selects = command_line_peek(&l, line) && (l.row == &cmd_select || l.row == &cmd_entry);

	buf_puts(&words, l.row == &cmd_entry ? "entry" : "");
	for (size_t i = 0; selects && i < l.nargs; i++) {
		buf_puts(&words, words.n ? " " : "");
		buf_put_bytes(&words, l.args[i]);
	}
	const char *error = selects ? plain_select(t, buf_bytes(&words)) : NULL;
	if (error)
		tell_error(c, error);
	else if (selects)
		pipes_filter_all(&t->out, NULL, from, &l.cut);
	buf_free(&words);
	command_line_free(&l);
	return selects;
}

/* Lessons tell the user to press the colon, which opens the screen's prompt. */
static struct bytes without_colon(struct bytes line)
{
	return bytes_starts(line, BYTES(":")) ? (struct bytes){line.p + 1, line.n - 1} : line;
}

static enum session_result interpret(struct conversation *c, struct bytes line)
{
	struct plain *t = &c->t;

	if (session_asks(t->session)[0])
		return run_line(c, line);
	if (t->prompts)
		line = without_colon(line);
	c->is_stuck = !line.n && player_is_at_end(t->p) && !player_is_held(t->p);
	if (!line.n)
		next_step(t);
	else if (bytes_is(line, "=") && !player_exercise(t->p))
		tell_answer(t);
	else if (!tell_selection(c, line))
		return run_line(c, bytes_is(line, "?") ? BYTES("help") : line);
	return SESSION_OK;
}

static bool handle_line(void *arg, struct bytes line)
{
	struct conversation *c = arg;
	struct plain *t = &c->t;
	uint64_t interrupts = player_interrupts(t->p);

	c->has_input = true;
	signals_working(true);
	enum session_result result = interpret(c, line);
	signals_working(false);
	bool on = result != SESSION_QUIT;
	if (player_interrupts(t->p) != interrupts)
		plain_say(t, "Stopped.");
	if (on && result != SESSION_MORE)
		advice_tell(&c->advice, t, c->is_stuck);
	speak(c);
	*signals_interrupt() = 0;
	return on && !prompt_loop_abandons(&c->loop, t->session);
}

static void discard(void *arg)
{
	session_cancel_block(((struct conversation *)arg)->t.session);
}

static bool end_of_input(void *arg)
{
	struct conversation *c = arg;
	struct plain *t = &c->t;

	if (signals_ending())
		return false;
	if (session_asks(t->session)[0])
		return handle_line(c, (struct bytes){0});
	/* With an empty pipe, nobody is there to press ENTER: a script is told to its end. */
	signals_working(true);
	while (!t->prompts && !c->has_input && player_step_number(t->p) < player_steps(t->p) &&
	       next_step(t))
		speak(c);
	signals_working(false);
	if (t->prompts)
		plain_say(t, "");
	speak(c);
	return false;
}

static void greet(struct conversation *c)
{
	struct plain *t = &c->t;

	if (player_steps(t->p) || player_exercise(t->p) || player_has_left_exercise(t->p)) {
		advice_introduce_lesson(&c->advice, t);
		plain_start(t);
	} else if (t->prompts) {
		plain_say(t, "etcdscope, a simulated etcd cluster. Type a command, or help for a "
			     "list. demo 1 starts the first demo; ENTER runs its next step, and = "
			     "shows the answer. exercise lists the exercises. quit exits.");
		plain_members(t, true);
	}
	advice_tell(&c->advice, t, false);
}

int plain_run(struct session *s)
{
	static const struct prompt_ops ops = {.prompt = make_prompt,
					      .run = handle_line,
					      .discard = discard,
					      .end_of_input = end_of_input};
	struct conversation c = {0};

	session_keep_lessons(s);
	plain_begin(&c.t, s);
	player_list_whatif(c.t.p);
	prompt_loop_init(&c.loop, NULL);
	c.t.columns = terminal_columns();
	c.t.prompts = c.loop.interactive;
	if (!c.t.prompts)
		c.loop.piped = session_is_piped(s);
	signals_begin(false);
	player_interrupt_on(c.t.p, signals_interrupt());
	progress_follow(&c.progress, c.t.p);
	greet(&c);
	speak(&c);
	prompt_loop_run(&c.loop, &ops, &c);
	player_on_the_way(c.t.p, NULL, NULL);
	player_interrupt_on(c.t.p, NULL);
	plain_end(&c.t);
	int signal_number = prompt_loop_end(&c.loop);
	signals_end();
	if (signal_number)
		return 128 + signal_number;
	session_end_input(s);
	return prompt_loop_status(&c.loop);
}
