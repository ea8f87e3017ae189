/* One script under way.
 *
 * The common case, a command that the shell runs, must not allocate: output and trace text are
 * buffers that are used again.  A trace is taken from its ring while the command runs, since an
 * hour of waiting makes more records than the ring holds.
 */
#include "session/run/runner.h"

#include <inttypes.h>
#include <string.h>

#include "base/os/message.h"
#include "commands/simulator/rows.h"
#include "commands/simulator/show.h"
#include "sim/invariants/check.h"
#include "session/player/player.h"
#include "session/player/replica.h"
#include "session/player/whatif.h"
#include "session/run/to_host.h"
#include "session/script/unknown_lease.h"
#include "session/script/unstruck_faults.h"
#include "shell/interpreter/pipes.h"

static bool pictures_session(const struct command_line *l)
{
	return l->row == &cmd_show && l->nargs && show_view_pictures_session(l->args[0]);
}

static const struct stage *stage_of(const struct runner *r)
{
	return r->player ? player_stage(r->player) : &r->stage;
}

static bool picture(void *arg, const char *what, int columns, int rows, struct buf *out)
{
	struct runner *r = arg;

	if (r->screen && !r->screen_is_lost && show_view_pictures_session(bytes_of(what)) &&
	    replica_agrees(r->screen, stage_of(r)))
		return r->picture(r->screen, what, columns, rows, out);
	if (r->player)
		return r->picture(r->player, what, columns, rows, out);
	struct player *p = player_around(&r->stage);
	bool ok = r->picture(p, what, columns, rows, out);
	player_release(p);
	return ok;
}

static void repeat_for_screen(struct runner *r);

/* The screen's player is also the past of a script that has no history. */
static struct shell *rewind_for_whatif(void *runner, struct buf *command, struct buf *err)
{
	struct runner *r = runner;

	if (r->screen_is_lost) {
		buf_puts(err, "this script is too long for whatif to find its last command: name "
			      "the command, or put `set history on` before it");
		return NULL;
	}
	repeat_for_screen(r);
	return player_rewind_for_whatif(r->screen, command, err);
}

static void keep_whatif(void *runner, struct whatif *table)
{
	struct runner *r = runner;

	whatif_free(r->whatif);
	r->whatif = table;
}

static const struct whatif *shown_whatif(void *runner)
{
	const struct runner *r = runner;

	return r->whatif;
}

void runner_init(struct runner *r, const struct run_options *o, const char *name, bool numbering,
		 bool want_trace)
{
	enum trace_level level = o->trace > TRACE_STORY ? o->trace : TRACE_STORY;

	*r = (struct runner){.want_trace = want_trace, .trace = trace_new(level)};
	stage_init(&r->stage, &o->cfg, r->trace, numbering);
	r->stage.format = r->stage.sh->format = o->format;
	r->stage.catalog = o->exercises;
	r->reader.path = r->reader.commands.script = strcmp(name, "-") == 0 ? NULL : name;
	r->target = o->target;
	r->picture = o->picture;
	r->numbering = numbering;
	r->screen_is_lost = !o->picture || o->target;
	if (o->picture)
		r->stage.hooks = r->stage.sh->hooks =
		    (struct shell_hooks){.picture = picture, .arg = r};
	r->whatif_host = (struct whatif_host){
	    .arg = r, .rewind = rewind_for_whatif, .keep = keep_whatif, .shown = shown_whatif};
	r->stage.hooks.whatif = r->stage.sh->hooks.whatif = &r->whatif_host;
	r->traced = r->trace->end;
}

/* --- the screen's history (runner.h) */

/* An empty text stands for a question. */
static void keep_for_screen(struct runner *r, struct bytes text)
{
	enum { KEPT_BYTES = 256 << 10 };

	if (r->screen_is_lost)
		return;
	r->screen_is_lost = r->unrepeated.n + text.n > KEPT_BYTES;
	buf_add(&r->unrepeated, (const char *)&text.n, sizeof text.n);
	buf_put_bytes(&r->unrepeated, text);
	if (r->screen_is_lost)
		buf_free(&r->unrepeated);
}

static void repeat_for_screen(struct runner *r)
{
	struct bytes text;

	if (!r->screen)
		r->screen = replica_new(stage_of(r), r->numbering);
	for (size_t at = 0; at < r->unrepeated.n; at += sizeof text.n + text.n) {
		memcpy(&text.n, r->unrepeated.p + at, sizeof text.n);
		text.p = r->unrepeated.p + at + sizeof text.n;
		replica_repeat(r->screen, text);
	}
	buf_clear(&r->unrepeated);
}

void runner_free(struct runner *r)
{
	whatif_free(r->whatif);
	if (r->screen)
		player_free(r->screen);
	if (r->player) {
		player_free(r->player);
	} else {
		stage_free(&r->stage);
		trace_free(r->trace);
	}
	line_reader_free(&r->reader);
	buf_free(&r->unrepeated);
	vec_free(&r->parts);
	vec_free(&r->explanations);
	buf_free(&r->trace_text);
	buf_free(&r->output);
	buf_free(&r->warnings);
}

const struct attempt *runner_attempt(const struct runner *r)
{
	return &stage_of(r)->attempt;
}

static bool shell_has_output(const struct runner *r)
{
	return r->reader.is_plain && !r->player;
}

struct output runner_output(const struct runner *r)
{
	return shell_has_output(r) ? shell_output(r->stage.sh) : output_of(&r->output, &r->parts);
}

struct bytes runner_trace(const struct runner *r)
{
	return r->agreed ? (struct bytes){r->expected.p, r->agreed} : buf_bytes(&r->trace_text);
}

/* At the first record that differs, the lines before it become text after all. */
static bool is_expected(struct runner *r, const struct trace_record *record)
{
	if (!r->expected.n)
		return false;
	size_t n = trace_match((struct bytes){r->expected.p + r->agreed, r->expected.n - r->agreed},
			       record, &r->trace_text);
	r->agreed += n;
	if (n)
		return true;
	buf_add(&r->trace_text, r->expected.p, r->agreed);
	r->expected.n = r->agreed = 0;
	return false;
}

static void take_trace(struct runner *r)
{
	if (r->worlds != r->stage.worlds || r->traced < r->trace->first)
		r->traced = r->trace->first;
	r->worlds = r->stage.worlds;
	if (!r->want_trace) {
		r->traced = r->trace->end;
		return;
	}
	for (; r->traced < r->trace->end; r->traced++) {
		const struct trace_record *record = trace_get(r->trace, r->traced);
		if (!trace_is_told(record) || is_expected(r, record))
			continue;
		buf_add_short(&r->trace_text, "~ ", 2);
		trace_print(&r->trace_text, record);
		buf_add_short(&r->trace_text, "\n", 1);
	}
}

static void run_to_end(struct runner *r)
{
	enum { TICK_EVERY = 16384 };
	struct shell *sh = r->stage.sh;

	for (uint64_t events = 1; shell_busy(sh); events++) {
		stage_step(&r->stage);
		if (events % TICK_EVERY == 0)
			progress_tick(&r->progress, sh, events == TICK_EVERY);
		if (r->trace->end - r->traced > TRACE_RING / 2)
			take_trace(r);
	}
}

static bool refuse(const struct command_line *l, struct buf *err)
{
	const struct command_row *row = l->row;

	if (row->layer == LAYER_PLAYER)
		buf_printf(err, "%.*s requires history: put `set history on` before it",
			   (int)words_raw_length(l->command), l->command.p);
	else if (row->layer == LAYER_SCREEN)
		buf_printf(err, "%s needs the screen: leave it out of a script", row->name);
	else
		buf_printf(err,
			   "%s is an interactive command: remove it from the script, or pipe the "
			   "lines into `etcdscope repl`",
			   row->name);
	return false;
}

/* --- with a history */

/* After `set history on` a player goes on from here. */
static void consider_history(struct runner *r)
{
	if (!r->stage.sh->w->cfg.history)
		return;
	r->player = player_adopt(&r->stage);
	progress_follow(&r->progress, r->player);
}

static bool command_with_history(struct runner *r, struct buf *err)
{
	r->traced = r->trace->end;
	if (player_run(r->player, &r->reader.command, err) != SHELL_OK)
		return false;
	take_trace(r);
	return true;
}

/* --- without */

static bool command(struct runner *r, struct buf *err)
{
	if (r->whatif && r->reader.command.row != &cmd_whatif)
		keep_whatif(r, NULL);
	if (stage_begin(&r->stage, &r->reader.command, err) == STAGE_MALFORMED)
		return false;
	run_to_end(r);
	take_trace(r);
	consider_history(r);
	return true;
}

static bool run_on_cluster(struct runner *r, struct bytes recorded, struct buf *err)
{
	uint32_t rejections = stage_of(r)->sh->rejections;
	bool ok = r->target   ? r->target->run(r->target->arg, &r->reader.command, recorded,
					       r->stage.sh, err)
		  : r->player ? command_with_history(r, err)
			      : command(r, err);

	r->was_rejected = r->was_rejected || stage_of(r)->sh->rejections > rejections;
	if (ok && !shell_has_output(r))
		output_append(&r->output, &r->parts, shell_output(stage_of(r)->sh));
	return ok;
}

static bool run_on_player(struct runner *r, struct buf *err)
{
	const struct command_line *l = &r->reader.command;
	size_t printed = r->output.n;

	if (!l->row->on_player(r->player, l, &r->output, err))
		return false;
	pipes_filter_all(&r->output, &r->parts, printed, &l->cut);
	return true;
}

/* A script has no session and no screen, and a player only after `set history on`. */
static bool dispatch(struct runner *r, struct bytes recorded, struct buf *err)
{
	const struct command_line *l = &r->reader.command;
	const struct command_row *row = l->row;

	if (!r->player)
		shell_clear_output(r->stage.sh);
	switch (row ? row->layer : LAYER_SHELL) {
	case LAYER_SHELL:
	case LAYER_STAGE:
		return run_on_cluster(r, recorded, err);
	case LAYER_PLAYER:
		return r->player ? run_on_player(r, err) : refuse(l, err);
	case LAYER_SESSION:
		return refuse(l, err);
	case LAYER_SCREEN:
		return row->group != GROUP_KEYS || refuse(l, err);
	case LAYER_QUIT:
		break;
	}
	return true;
}

static void mark_explanation(struct runner *r, size_t begin)
{
	size_t end = r->reader.next < r->reader.count ? r->output.n : SIZE_MAX;

	while (end != SIZE_MAX && end > begin + 1 && memcmp(r->output.p + end - 2, "\n\n", 2) == 0)
		end--;
	if (r->reader.count > 1 && command_only_explains(&r->reader.command))
		vec_push(&r->explanations,
			 ((struct explanation_range){begin, end,
						     output_depends_on_mode(&r->reader.command)}));
}

static void keep_warning(struct runner *r)
{
	size_t before = r->warnings.n;

	command_line_warn(&r->reader.command, &r->warnings);
	if (r->warnings.n > before)
		buf_putc(&r->warnings, '\n');
}

static bool run_one(struct runner *r, struct bytes recorded, struct buf *err)
{
	const struct command_line *l = &r->reader.command;
	struct buf note = {0};
	size_t printed = r->output.n;

	if (!request_names_check(&r->names, l, err) ||
	    !line_reader_check_host(&r->reader, stage_of(r)->sh, err))
		return false;
	if (!r->screen_is_lost && pictures_session(l))
		repeat_for_screen(r);
	bool ok = dispatch(r, recorded, err) && to_host_write(stage_of(r)->sh, l, &note, err);

	r->status = stage_runs(l) ? stage_of(r)->sh->exit_status : ok ? 0 : SCRIPT_STATUS_REJECTED;
	if (!ok && r->player && l->row && l->row->layer == LAYER_PLAYER &&
	    script_status_is_handled(&r->reader)) {
		buf_printf(&r->warnings, "%s\n", buf_str(err));
		buf_clear(err);
		ok = true;
	}
	script_status_ran(&r->reader, r->status, stage_runs(l) && stage_of(r)->sh->is_usage_error,
			  output_slice(runner_output(r), printed, SIZE_MAX));
	mark_explanation(r, printed);
	r->has_checked |= l->row == &cmd_check;
	keep_warning(r);
	if (ok && l->row)
		keep_for_screen(r, l->text);
	if (r->reader.has_fronted && !r->target)
		unknown_lease_note(&r->reader, stage_of(r)->sh);
	if (note.n) {
		message_put(buf_bytes(&note));
		buf_free(&note);
	}
	return ok;
}

/* Standard input is left out: its time may be spent waiting for lines. */
static void report_script_progress(struct runner *r)
{
	enum { TICK_EVERY = 16 };

	if (r->lines++ % TICK_EVERY || !r->reader.path || r->target)
		return;
	r->progress.spans_commands = true;
	progress_tick(&r->progress, r->player ? player_shell(r->player) : r->stage.sh, false);
}

bool runner_command(struct runner *r, const struct scope_item *it, struct bytes following,
		    struct buf *err)
{
	struct line_reader *reader = &r->reader;
	bool is_skipped = r->target && r->target->skips(r->target->arg, it->text);

	report_script_progress(r);
	buf_clear(&r->trace_text);
	r->agreed = 0;
	buf_clear(&r->output);
	buf_clear(&r->warnings);
	r->parts.n = r->explanations.n = 0;
	r->was_rejected = r->has_checked = false;
	line_reader_at(reader, it->line);
	bool ok = line_reader_read(reader, is_skipped ? BYTES("") : it->text, following,
				   attempt_takes_program(runner_attempt(r)), err);
	while (ok && line_reader_next(reader, r->status == 0))
		ok = run_one(r, it->output, err);
	script_status_recorded(&reader->status, it->output);
	ok = ok || (!r->target && line_reader_excuse(reader, it->text, following, err));
	if (reader->has_fronted)
		line_reader_printed(reader, runner_output(r).text);
	r->violated = shell_violation(stage_of(r)->sh) != NULL;
	return ok;
}

bool runner_end(struct runner *r, struct buf *err)
{
	struct violation v;

	transcript_note_tell(&r->reader.note, r->reader.path);
	unstruck_faults_tell(stage_of(r)->sh, r->reader.path);
	if (shell_check_end(r->player ? player_mutable_shell(r->player) : r->stage.sh, &v))
		return true;
	buf_printf(err, "%s is broken: %s (event %" PRIu64 ", %" PRId64 ".%03d s)", v.rule, v.text,
		   v.event, v.ms / 1000, (int)(v.ms % 1000));
	return false;
}

bool runner_check_set_up(struct runner *r, struct buf *err)
{
	if (!r->numbering || r->names.has_question)
		return true;
	request_names_ask(&r->names, stage_of(r)->sh->w);
	if (r->names.are_used)
		buf_puts(err, REQUEST_NAMES_IN_SET_UP);
	return !r->names.are_used;
}

void runner_question(struct runner *r)
{
	keep_for_screen(r, BYTES(""));
	if (r->player)
		player_ask(r->player, BYTES(""));
	else
		stage_question(&r->stage);
}
