/* The prompt alone. */
#include "modes/repl/repl.h"

#include "base/os/message.h"
#include "base/os/signals.h"
#include "base/split.h"
#include "modes/repl/prompt_loop.h"
#include "modes/repl/undone.h"
#include "session/player/whatif.h"
#include "session/run/progress.h"
#include "shell/interpreter/command.h"

struct repl {
	struct session *session;
	struct prompt_loop loop;
	struct progress_report progress;
};

static bool make_prompt(void *arg, struct buf *prompt)
{
	const struct repl *r = arg;

	buf_puts(prompt, session_asks(r->session));
	if (!prompt->n)
		buf_printf(
		    prompt, "%s> ",
		    address_name(world_default_address(player_world(session_player(r->session)))));
	return session_asks_secret(r->session);
}

/* Runs a line (p NULL: the end of those that a command reads); Ctrl-C stops it and the lines that
 * were pasted behind it. */
static enum session_result work(struct repl *r, struct bytes line, struct buf *out, struct buf *err)
{
	struct player *p = session_player(r->session);
	uint64_t before = player_interrupts(p);

	signals_working(true);
	enum session_result result = line.p ? session_exec(r->session, line, out, err)
					    : session_end_block(r->session, out, err);
	signals_working(false);
	if (player_interrupts(p) != before || *signals_interrupt() ||
	    session_paste_has_exited(r->session))
		terminal_drop_pasted(r->loop.terminal);
	if (player_interrupts(p) != before && !session_told_of_interrupt(r->session))
		buf_put_on_new_line(err, BYTES("Stopped."));
	*signals_interrupt() = 0;
	return result;
}

/* etcdctl exits with 128 for wrong arguments, but with 1 for a wrong flag. */
static bool is_usage_error(const struct repl *r, struct bytes error)
{
	int status = player_line_status(session_player(r->session));

	return status == STATUS_BAD_ARGS ||
	       (status == STATUS_ERROR && bytes_find(error, BYTES(" flag")));
}

/* etcdctl's own usage errors rarely say what to type, so a person also gets the usage. */
static void put_usage_hint(const struct repl *r, struct bytes line, struct output printed,
			   struct buf *err)
{
	const struct bytes program = BYTES("etcdctl "), unknown = BYTES("unknown flag: --");
	size_t skip = bytes_starts(line, program) ? program.n : 0;
	struct bytes out = output_slice(printed, strlen("Error: "), SIZE_MAX).text, error;

	if (!line.n || !output_is_error(output_first_kind(printed)) ||
	    !bytes_split(&out, '\n', &error) || out.n || bytes_find(error, BYTES(": expected ")) ||
	    !is_usage_error(r, error))
		return;
	const struct command_row *row =
	    command_row_of((struct bytes){line.p + skip, line.n - skip});

	if (!row || row->group != GROUP_ETCDCTL || row->is_program)
		return;
	if (err->n)
		buf_putc(err, '\n');
	if (bytes_starts(error, unknown))
		player_explain_line(session_player(r->session), err);
	else
		buf_printf(err, "Usage: %s\nExample: %s", row->usage, row->example);
}

/* A demo can turn stepping on, and a typed command then pauses without a message.  `step command`
 * also continues one in the background, if it waits for a response from etcd. */
static void put_stepping_hint(const struct player *p, uint32_t commands_before, struct buf *err)
{
	const struct shell *sh = player_shell(p);
	const struct job *j = shell_job(sh, sh->turns);

	if (!j || j->command != sh->commands || (j->wait != WAIT_CALLS && j->wait != WAIT_WATCHER))
		j = sh->fg;
	if (j && j->command > commands_before && sh->w->cfg.stepping &&
	    player_input_is_typed(p, player_inputs_begun(p) - 1))
		buf_printf(err,
			   "%sStepping is on. Type `step command` to continue this command, and "
			   "then `stepping off` to run later ones without a pause.",
			   err->n ? "\n" : "");
}

/* An exercise introduces itself, but a script's steps print nothing here. */
static void introduce_script(struct repl *r)
{
	const struct player *p = session_player(r->session);
	struct buf text = {0};

	if (!player_steps(p) || player_exercise(p) || session_has_reloaded(r->session))
		return;
	buf_printf(
	    &text,
	    "Opened %s. `next` runs a step, and `show screen` prints it. `etcdscope --plain` "
	    "is a prompt that narrates each step.",
	    player_title(p));
	prompt_loop_say(&r->loop, buf_bytes(&text));
	buf_free(&text);
}

/* Watch events show UTF-8 unescaped only at a terminal, because programs rely on the escapes. */
static void print_output(struct repl *r, struct output printed)
{
	struct buf readable = {0};

	if (r->loop.interactive && r->loop.out.terminal)
		output_put_readable(&readable, printed);
	sink_put(&r->loop.out, readable.n ? buf_bytes(&readable) : printed.text);
	buf_free(&readable);
	if (r->loop.out.terminal) {
		sink_flush(&r->loop.out);
		*signals_interrupt() = 0; /* it may have ended the output */
	}
}

/* False: leave. */
static bool run_line(void *arg, struct bytes line)
{
	struct repl *r = arg;
	struct buf out = {0}, err = {0};
	unsigned loads = session_loads(r->session);
	uint32_t commands = player_shell(session_player(r->session))->commands;
	struct undone_log undone = {0};

	if (r->loop.interactive)
		undone_log_begin(&undone, r->session);
	enum session_result result = work(r, line, &out, &err);

	print_output(r, session_output(r->session, &out));
	if (r->loop.interactive && result != SESSION_ERROR)
		put_usage_hint(r, line, session_output(r->session, &out), &err);
	undone_log_end(&undone, &err);
	if (r->loop.interactive)
		put_stepping_hint(session_player(r->session), commands, &err);
	if (err.n)
		prompt_loop_say(&r->loop, buf_bytes(&err));
	if (r->loop.interactive && session_loads(r->session) != loads)
		introduce_script(r);
	r->loop.refused = r->loop.refused || result == SESSION_ERROR;
	buf_free(&out);
	buf_free(&err);
	return result != SESSION_QUIT && !prompt_loop_abandons(&r->loop, r->session);
}

/* Ctrl-D, or the end of a file: it ends the lines of a command first.  False: leave. */
static bool end_of_input(void *arg)
{
	struct repl *r = arg;

	if (!session_asks(r->session)[0] || signals_ending())
		return false;
	return run_line(r, (struct bytes){0}) && (r->loop.terminal || r->loop.piped);
}

static void discard(void *arg)
{
	struct repl *r = arg;

	session_cancel_block(r->session);
}

static int leave(struct repl *r)
{
	int signal_number = prompt_loop_end(&r->loop);

	signals_end();
	if (signal_number) {
		session_abandon(r->session);
		raise(signal_number);
		return 128 + signal_number; /* it is ignored */
	}
	session_end_input(r->session);
	return session_finish(r->session, !r->loop.interactive, prompt_loop_status(&r->loop));
}

static void continue_script(struct repl *r)
{
	const struct player *p = session_player(r->session);

	run_line(r, BYTES("goto end"));
	if (r->loop.interactive && player_end_text(p)[0])
		message_printf(
		    "Ran %s to its end. `save FILE` writes it with the commands that you add.",
		    player_title(p));
}

/* A restored session may be in an exercise. */
static void print_notes(struct repl *r)
{
	struct buf notes = {0};

	session_put_notes(r->session, &notes);
	sink_put(&r->loop.out, buf_bytes(&notes));
	sink_flush(&r->loop.out);
	buf_free(&notes);
}

int repl_run(struct session *s, bool continues_script)
{
	static const struct prompt_ops ops = {.prompt = make_prompt,
					      .run = run_line,
					      .discard = discard,
					      .end_of_input = end_of_input};
	struct repl r = {.session = s};

	signals_begin(false);
	player_interrupt_on(session_player(s), signals_interrupt());
	player_print_whatif_steps(session_player(s));
	progress_follow(&r.progress, session_player(s));
	prompt_loop_init(&r.loop, terminal_open(s));
	if (continues_script)
		continue_script(&r);
	print_notes(&r);
	if (!r.loop.interactive)
		r.loop.piped = session_is_piped(s);
	prompt_loop_run(&r.loop, &ops, &r);
	return leave(&r);
}
