#include "session/script/resolver.h"

#include "commands/simulator/rows.h"
#include "session/script/migrate.h"
#include "session/script/naming.h"
#include "session/script/stage.h"

void resolver_init(struct resolver *r, const struct scope *source, struct resolver_mode mode)
{
	*r = (struct resolver){.script = {.name = source->name,
					  .text = source->text,
					  .has_questions = source->has_questions,
					  .settings = source->settings},
			       .source = source,
			       .mode = mode,
			       .reader = {.path = source->name, .commands.of_lesson = true}};
	line_reader_set_release(&r->reader, source->release);
	r->needs_old_default = !mode.starts_on_old_default &&
			       script_has_old_default(source->text) && script_lacks_version(source);
	vec_reserve(&r->script.items, source->items.n);
}

void resolver_free(struct resolver *r)
{
	for (size_t i = 0; i < r->texts.n; i++)
		free(r->texts.v[i]);
	vec_free(&r->texts);
	scope_free(&r->script);
	line_reader_free(&r->reader);
	buf_free(&r->printed);
}

static bool rehearse(struct resolver *r, const struct scope_item *it, struct buf *err)
{
	r->stage = r->mode.rehearse(r->mode.arg, it, &r->printed, err);
	r->has_stopped = !r->stage;
	return !r->has_stopped;
}

/* Runs the result so far.  r->printed then has the output of the latest line. */
static bool catch_up(struct resolver *r, struct buf *err)
{
	for (; r->rehearsed < r->script.items.n; r->rehearsed++) {
		const struct scope_item *it = &r->script.items.v[r->rehearsed];

		if (r->rehearsed <= r->latest)
			buf_clear(&r->printed);
		if (it->kind != ITEM_COMMAND && it->kind != ITEM_QUESTION)
			continue;
		if (!rehearse(r, it, err))
			return false;
	}
	return r->stage || rehearse(r, &(struct scope_item){.kind = ITEM_BLANK}, err);
}

static bool check_host(struct resolver *r, struct buf *err)
{
	return !line_reader_needs_host_check(&r->reader) ||
	       (catch_up(r, err) && line_reader_check_host(&r->reader, r->stage->sh, err));
}

/* Recorded output that lacks the line saves the rehearsal. */
static bool may_be_output(const struct resolver *r, struct bytes line)
{
	if (!r->awaits_output || !line_reader_needs_output(&r->reader, line))
		return false;
	struct bytes recorded = r->script.items.v[r->latest].output;
	return !recorded.n || bytes_find(recorded, line);
}

static bool read_line(struct resolver *r, struct bytes line, struct buf *err)
{
	bool needs_output = may_be_output(r, line);

	if ((needs_output || r->opens_exercise) && !catch_up(r, err))
		return false;
	if (needs_output) {
		pasted_answered(&r->reader.pasted, buf_bytes(&r->printed));
		transcript_note_output(&r->reader.note, buf_bytes(&r->printed));
		r->awaits_output = false;
	}
	if (!line_reader_read(&r->reader, line, scope_following(r->source, line),
			      r->opens_exercise && attempt_takes_program(&r->stage->attempt), err))
		return false;
	if (r->reader.is_output)
		return true;
	line_reader_printed(&r->reader, BYTES(""));
	r->awaits_output = r->reader.count > 0;
	r->latest = r->script.items.n;
	return true;
}

/* The result has no `||`, so an `exit` that takes the last status must say which it means. */
static struct bytes explicit_exit(const struct resolver *r)
{
	return r->ignores_status ? BYTES("exit") : BYTES("exit $?");
}

/* The line's recorded output goes with its first command. */
static void add_command(struct resolver *r, struct scope_item it, const struct command_line *l)
{
	if (script_status_takes_last(l, r->reader.next > 1)) {
		it.text = explicit_exit(r);
	} else if (l->text.p != it.text.p) {
		char *text = memcpy(xmalloc_unscanned(l->text.n + 1), l->text.p, l->text.n);

		vec_push(&r->texts, text);
		it.text = (struct bytes){text, l->text.n};
	}
	r->ignores_status = script_status_is_ignored(&r->reader);
	it.is_excused = script_status_excuses(&r->reader, it.output);
	if (r->script.items.n > r->latest)
		it.output = it.trace = (struct bytes){0};
	it.row = l->row;
	r->opens_exercise = r->opens_exercise || (l->row && l->row == r->mode.opens_exercise);
	vec_push(&r->script.items, it);
}

static bool read_commands(struct resolver *r, const struct scope_item *it, struct buf *err)
{
	if (!read_line(r, it->text, err))
		return false;
	for (;;) {
		bool has_condition = line_reader_needs_status(&r->reader);

		if (has_condition && !catch_up(r, err))
			return false;
		const struct command_line *l =
		    line_reader_next(&r->reader, !has_condition || r->stage->sh->exit_status == 0);
		if (!l)
			return true;
		if (!check_host(r, err))
			return false;
		if (r->mode.allows && !r->mode.allows(r->mode.arg, l, err))
			return false;
		add_command(r, *it, l);
	}
}

static bool read_item(struct resolver *r, const struct scope_item *it, struct buf *err)
{
	struct bytes following = scope_following(r->source, it->text);

	line_reader_at(&r->reader, it->line);
	return read_commands(r, it, err) ||
	       (!r->has_stopped && line_reader_excuse(&r->reader, it->text, following, err));
}

static void set_old_default(struct resolver *r, size_t line)
{
	vec_push(&r->script.items, ((struct scope_item){.kind = ITEM_COMMAND,
							.line = line,
							.text = BYTES(SET_OLD_DEFAULT),
							.row = &cmd_set}));
	r->script.settings += !r->script.has_questions;
	r->needs_old_default = false;
}

void resolver_put_note(struct buf *out, const struct resolver *r)
{
	transcript_note_put(out, &r->reader.note, r->script.name);
}

bool resolver_is_done(const struct resolver *r)
{
	return r->read == r->source->items.n || r->reader.has_quit;
}

bool resolver_read(struct resolver *r, size_t items, struct buf *err)
{
	scoped(buf) why = {0};
	bool ok = true;

	for (; ok && items && !resolver_is_done(r); items--) {
		const struct scope_item *it = &r->source->items.v[r->read++];

		if (r->needs_old_default && (it->kind == ITEM_COMMAND || it->kind == ITEM_QUESTION))
			set_old_default(r, it->line);
		if (it->kind == ITEM_NARRATION)
			transcript_note_comment(&r->reader.note, it->line, it->text);
		if (it->kind != ITEM_COMMAND)
			vec_push(&r->script.items, *it);
		else
			ok = read_item(r, it, &why);
		if (!ok)
			scope_error(err, r->source->name, it->line, buf_str(&why));
	}
	return ok;
}
