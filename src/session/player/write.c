/* A player's inputs as a script that runs without the session's command-line options. */
#include <stdlib.h>

#include "base/text.h"
#include "session/player/typed_steps.h"
#include "session/script/escape.h"
#include "session/player/exercises.h"
#include "session/player/branches.h"
#include "session/player/detour.h"
#include "session/script/naming.h"
#include "session/script/rows.h"

static bool has_flag(const struct command_line *l, const char *name)
{
	size_t end = strlen("--") + strlen(name);

	for (size_t i = 0; i < l->nargs; i++) {
		struct bytes word = l->args[i];
		if (word.n >= end && (word.n == end || word.p[end] == '=') &&
		    bytes_is((struct bytes){word.p + 2, end - 2}, name))
			return true;
	}
	return false;
}

/* The version is named in the finished script, where a title can stay above it. */
static bool needs_flag(const struct config *cfg, const struct setting *s)
{
	if (strcmp(s->name, "etcd") == 0)
		return cfg->pinned_version != 0;
	return !s->default_by_mode && !config_is_default(cfg, s->name);
}

/* Appends " --NAME=VALUE" for each option of the session that the command does not name. */
static void write_flags(const struct config *cfg, const struct command_line *l, struct buf *out)
{
	for (size_t i = 0; i < config_nsettings(); i++) {
		const char *name = config_setting(i)->name;

		if (!needs_flag(cfg, config_setting(i)) || has_flag(l, name))
			continue;
		buf_printf(out, " --%s=", name);
		config_get(cfg, name, out);
	}
}

/* An exercise has the default settings, and its line must come first. */
static bool begins_with_exercise(const struct branch *b)
{
	for (size_t i = 0; i < b->inputs.n; i++)
		if (b->inputs.v[i]->kind == ITEM_COMMAND)
			return b->inputs.v[i]->row == &cmd_open_exercise;
	return false;
}

static void write_settings(const struct player *p, const struct branch *b, struct buf *out)
{
	scoped(buf) flags = {0};

	if (!begins_with_exercise(b))
		write_flags(b->submission ? &p->stage.base : &p->cfg, &(struct command_line){0},
			    &flags);
	if (flags.n)
		buf_printf(out, "new%s\n", flags.p);
}

/* Every `new` starts from the session's options, so each one repeats them. */
static void write_command(const struct config *base, const struct input *in, struct buf *out)
{
	scoped(command_line) l = {0};
	scoped(buf) text = {0};
	size_t written = 0;

	if ((!in->row || in->row == &cmd_new) && command_line_peek(&l, input_text(in)) &&
	    l.row == &cmd_new) {
		written = (size_t)(l.command.p - in->text) + strcspn(l.command.p, " \t");
		buf_add(&text, in->text, written);
		write_flags(base, &l, &text);
	}
	buf_add(&text, in->text + written, in->ntext - written);
	escape_command(out, buf_bytes(&text));
}

static void write_input(const struct player *p, const struct input *in, struct buf *out,
			bool with_output)
{
	static const char *const mark[] = {[ITEM_COMMAND] = "",
					   [ITEM_NARRATION] = "# ",
					   [ITEM_QUESTION] = "#? ",
					   [ITEM_ANSWER] = "#= ",
					   [ITEM_BLANK] = ""};

	if (in->kind != ITEM_BLANK)
		buf_puts(out, mark[in->kind]);
	if (in->kind == ITEM_COMMAND)
		write_command(&p->stage.base, in, out);
	else
		text_safe(out, input_text(in), true);
	buf_putc(out, '\n');
	if (with_output && in->noutput)
		scope_put_outputs(out, (struct bytes){in->output, in->noutput});
}

static bool asks(const struct input *in)
{
	return in->kind == ITEM_QUESTION || annotations_have_question(in->annotations);
}

/* The last of the first n inputs that is a question, or that a typed one follows; NULL if none is. */
static const struct input *last_question(const struct branch *b, size_t n)
{
	while (n > 0 && !asks(b->inputs.v[n - 1]))
		n--;
	return n ? b->inputs.v[n - 1] : NULL;
}

bool player_has_asked(const struct player *p)
{
	return last_question(p->b, player_inputs_begun(p)) ||
	       annotations_have_question(&p->opening);
}

bool player_answers_past_question(const struct player *p)
{
	const struct input *in = last_question(p->b, player_inputs_begun(p));

	return player_next_question(p)[0] && !(in ? annotations_have_question(in->annotations)
						  : annotations_have_question(&p->opening));
}

/* A script that is being written. */
struct writer {
	const struct player *p;
	struct buf *out;
	size_t end; /* the first input that is not written */
	bool with_output;
	bool follows_typed_question; /* which groups the commands after it */
};

/* Writes a bare `#?` if input i needs one to begin its step.  Returns whether it did. */
static bool write_step_start(const struct writer *w, size_t i)
{
	bool is_needed = i < w->end && !w->follows_typed_question && detour_begins_step(w->p, i);

	if (is_needed)
		buf_puts(w->out, "#?\n");
	return is_needed;
}

/* Writes the lines between input i and the next.  Typed narration belongs to the next command's step. */
static void write_after(struct writer *w, size_t i)
{
	const struct input *in = w->p->b->inputs.v[i];

	if (asks(in))
		w->follows_typed_question = annotations_have_question(in->annotations);
	write_step_start(w, i + 1);
	if (in->annotations)
		escape_comments(w->out, buf_bytes(in->annotations));
}

static bool sets_version(const struct input *in)
{
	scoped(command_line) l = {0};

	return in->row && in->row->sets && command_line_peek(&l, input_text(in)) &&
	       version_set_by(&l);
}

/* A script's requests have numbers from its first question on, or all of them if it has none.
 * Returns the input before which a bare `#?` gives them the numbers that they had in the session;
 * SIZE_MAX if none is needed. */
static size_t needs_question_at(const struct player *p)
{
	const struct branch *b = p->b;
	/* A counterexample has a start of its own, without numbers. */
	bool numbering = p->numbering && !b->submission, has_set_up = false;
	size_t first = SIZE_MAX;

	if (annotations_have_question(&p->opening))
		return SIZE_MAX;
	for (size_t i = 0; i < b->inputs.n; i++) {
		const struct input *in = b->inputs.v[i];
		numbering = numbering || in->free_play;
		has_set_up = has_set_up || !numbering;
		if (first == SIZE_MAX && numbering && in->kind == ITEM_COMMAND && !in->setup &&
		    !sets_version(in))
			first = i;
		if (asks(in))
			return first;
	}
	return has_set_up ? first : SIZE_MAX;
}

/* The duration of input i if a key made it as `wait N` or `wait Nms`; else -1. */
static int64_t key_wait_ms(const struct branch *b, size_t i)
{
	const struct input *in = i < b->inputs.n ? b->inputs.v[i] : NULL;
	char *unit;

	if (!in || !in->by_key || !bytes_starts(input_text(in), BYTES("wait ")))
		return -1;
	int64_t number = strtoll(in->text + strlen("wait "), &unit, 10);

	if (strcmp(unit, "ms") == 0)
		return number;
	return *unit ? -1 : number * 1000;
}

/* Writes input i, merged with the waits that keys made directly after it.  Returns the next input.
 * The last one must pass time: `wait 0ms` runs what an earlier wait has left for this instant. */
static size_t write_merged(struct writer *w, size_t i)
{
	const struct branch *b = w->p->b;
	int64_t total = 0, merged = 0;
	size_t last = i;

	for (size_t k = i; k < w->end && key_wait_ms(b, k) >= 0; k++) {
		total += key_wait_ms(b, k);
		if (key_wait_ms(b, k) > 0) {
			last = k;
			merged = total;
		}
		if (b->inputs.v[k]->noutput || b->inputs.v[k]->annotations)
			break;
	}
	const struct input *in = b->inputs.v[last];
	if (last == i)
		write_input(w->p, in, w->out, false);
	else
		buf_printf(w->out, "wait %lldms\n", (long long)merged);
	if (w->with_output)
		scope_put_outputs(w->out, (struct bytes){in->output, in->noutput});
	write_after(w, last);
	return last + 1;
}

static void write_until(const struct player *p, size_t end, struct buf *out, bool with_output)
{
	struct writer w = {.p = p, .out = out, .end = end, .with_output = with_output};
	struct bytes opening = buf_bytes(&p->opening);
	size_t heading = detour_begins_step(p, 0) ? 0 : annotations_first_question(opening);
	size_t question_at = needs_question_at(p), i = 0;

	escape_comments(out, (struct bytes){opening.p, heading});
	write_settings(p, p->b, out);
	write_step_start(&w, 0);
	while (i < end && p->b->inputs.v[i]->setup)
		i = write_merged(&w, i);
	if (heading < opening.n)
		escape_comments(out, bytes_from(opening, heading));
	while (i < end) {
		if (i == question_at && !detour_begins_step(p, i))
			buf_puts(out, "#?\n");
		/* A `quit` would keep the commands that were added after it from running. */
		if ((input_quits(p->b->inputs.v[i]) && i + 1 < end) ||
		    player_describes_cut_step(p, i) || player_is_displaced(p, i))
			write_after(&w, i++);
		else
			i = write_merged(&w, i);
	}
}

size_t player_written_inputs(const struct player *p)
{
	return player_has_changed_whatif_run(p) ? branch_fresh(p->b) : p->b->inputs.n;
}

static bool is_own_set_up(const struct input *in)
{
	return in->kind == ITEM_COMMAND && in->setup && !in->line;
}

size_t player_commands(const struct player *p)
{
	size_t end = player_written_inputs(p), i = 0, n = 0;

	while (i < end && is_own_set_up(p->b->inputs.v[i]))
		i++;
	for (; i < end; i++)
		n += p->b->inputs.v[i]->kind == ITEM_COMMAND && !player_is_displaced(p, i);
	return n;
}

unsigned player_default_version(const struct player *p)
{
	return p->stage.base.etcd_version;
}

void player_write(const struct player *p, struct buf *out, bool with_output)
{
	write_until(p, player_written_inputs(p), out, with_output);
}

void player_write_so_far(const struct player *p, struct buf *out, bool with_output)
{
	write_until(p, p->at.input, out, with_output);
}

struct bytes player_write_from(const struct player *p, size_t first, bool may_be_annotated,
			       struct buf *out)
{
	const struct branch *b = p->b;
	struct writer w = {.p = p, .out = out, .end = b->inputs.n};
	const struct input *question =
	    may_be_annotated && !p->numbering ? last_question(b, first) : NULL;
	struct bytes repeated = BYTES("");

	w.follows_typed_question = question && annotations_have_question(question->annotations);
	if (write_step_start(&w, first) && first && b->inputs.v[first - 1]->annotations)
		repeated = buf_bytes(b->inputs.v[first - 1]->annotations);
	escape_comments(out, repeated);
	for (size_t i = first; i < w.end; i++) {
		write_input(p, b->inputs.v[i], out, true);
		write_after(&w, i);
	}
	return repeated;
}

uint64_t player_rewrites(const struct player *p)
{
	return p->rewrites;
}

size_t player_write_own(const struct player *p, size_t i, struct buf *out)
{
	const struct branch *b = p->branches.v[i];
	const struct branch *parent = b->submission ? NULL : player_parent_of(p, b);
	size_t shared = parent ? player_shared_inputs(p, b) : 0;

	if (b->submission)
		buf_puts(out, "new\n");
	else if (!parent)
		write_settings(p, b, out);
	/* An earlier `quit` would end the script.  An empty line in its place keeps the positions. */
	for (size_t k = shared; k < b->inputs.n; k++)
		if (input_quits(b->inputs.v[k]) && k + 1 < b->inputs.n)
			buf_putc(out, '\n');
		else
			write_input(p, b->inputs.v[k], out, false);
	return parent ? parent->inputs.n - shared : 0;
}

size_t player_write_loaded(const struct player *p, struct buf *out)
{
	const struct branch *b = p->branches.v[0];
	size_t n = 0;

	for (size_t i = 0; i < b->inputs.n; i++)
		if (input_is_loaded(b->inputs.v[i])) {
			write_input(p, b->inputs.v[i], out, false);
			n++;
		}
	return n;
}

void player_write_all(struct player *p, struct buf *out)
{
	struct player_position at = p->at;
	size_t fresh = branch_fresh(p->b), n = player_written_inputs(p);
	bool all_done = n == 0 || p->b->inputs.v[n - 1]->done;

	p->aside = true;
	p->may_show = !all_done;
	if (!all_done)
		player_jump(p, player_end(p), false);
	player_write(p, out, true);
	name_version(out, player_default_version(p));
	if (!all_done)
		player_jump(p, at, false);
	branch_forget(p->b, fresh);
	p->stopped = (struct stopped){0};
	p->aside = false;
}
