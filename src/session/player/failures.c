#include "session/player/state.h"

#include "session/script/script_status.h"
#include "sim/invariants/check.h"

struct player_failures player_take_failures(struct player *p)
{
	struct player_failures taken = p->failures;

	p->failures = (struct player_failures){0};
	return taken;
}

/* Keeps the first line of the text. */
static void add_message(struct player *p, const struct input *in, struct bytes text)
{
	struct buf *out = &p->failures.messages;
	struct bytes line = BYTES("this command was rejected");

	scope_next_line(&text, &line);
	buf_puts(out, out->n ? "\n" : "");
	scope_error(out, p->name ? p->name : "input", in->line, "");
	buf_put_bytes(out, line);
}

static bool is_first_run_in_script(const struct player *p, const struct input *in)
{
	return !in->done && !p->aside && p->b->script && input_is_loaded(in);
}

void player_note_rejection(struct player *p, const struct input *in, struct bytes error)
{
	if (!is_first_run_in_script(p, in) || in->is_excused)
		return;
	add_message(p, in, error);
	p->failures.rejections++;
}

/* Without a bug, `run` does not fail for known damage. */
static void note_violation(struct player *p, const struct input *in, struct output printed)
{
	const struct violation *v = shell_violation(p->stage.sh);

	if (!v || p->aside || (v->known && !p->stage.sh->w->cfg.bugs))
		return;
	for (struct output field; output_next_field(&printed, &field);) {
		if (output_first_kind(field) != OUTPUT_VIOLATION)
			continue;
		p->failures.has_violation = true;
		if (input_is_loaded(in))
			add_message(p, in, field.text);
	}
}

void player_note_result(struct player *p, const struct input *in)
{
	const struct shell *sh = p->stage.sh;
	struct output printed = shell_output(sh);
	size_t at;
	int status = input_quits(in) ? script_status_exit_operand(&p->line, sh->exit_status) : 0;

	if (status > 0 && is_first_run_in_script(p, in)) {
		add_message(p, in, BYTES("the script exited with status "));
		buf_printf(&p->failures.messages, "%d", status);
		p->failures.exit = status;
	}
	if (!in->row || (in->row->layer != LAYER_SHELL && in->row->layer != LAYER_STAGE))
		return;
	if (script_status_is_rejection(sh->exit_status, sh->is_usage_error, printed))
		player_note_rejection(p, in, output_find_error(printed, &at).text);
	note_violation(p, in, printed);
}
