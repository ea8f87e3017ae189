#include "session/script/served.h"

#include "base/text.h"
#include "base/text_form.h"
#include "commands/faults/faults.h"
#include "commands/simulator/rows.h"
#include "session/script/escape.h"
#include "session/script/release.h"
#include "session/script/rows.h"
#include "session/script/scope.h"
#include "shell/interpreter/syntax/command_line.h"

bool served_is_old(struct bytes text)
{
	return bytes_starts(text, BYTES(RECORDING_TITLE)) &&
	       !release_is_after(release_of(text), BYTES("1.0.24"));
}

/* Moves the part of *rest that precedes `at` to out, and appends a line. */
static void insert_line(struct buf *out, struct bytes *rest, const char *at, const char *line)
{
	size_t n = (size_t)(at - rest->p);

	buf_add(out, rest->p, n);
	buf_puts(out, line);
	*rest = (struct bytes){at, rest->n - n};
}

/* A manifest has no escapes.  kubectl read an invalid byte in JSON as U+FFFD, and rejected one in YAML, as
 * it rejects a control character. */
static void put_valid_command(struct buf *out, struct bytes command)
{
	scoped(buf) escaped = {0};
	uint32_t code;

	escape_command(&escaped, command);
	for (size_t i = 0, n; i < escaped.n; i += n ? n : 1) {
		n = escaped.p[i] ? (size_t)utf8_decode(escaped.p + i, escaped.n - i, &code) : 0;
		if (n)
			buf_add(out, escaped.p + i, n);
		else
			buf_puts(out, bytes_find(command, BYTES("\n{")) ? "\\ufffd" : "\x01");
	}
}

/* Typed commands and narration were recorded with their raw bytes. */
static void escape_invalid_items(struct buf *text)
{
	struct bytes rest = buf_bytes(text);
	struct buf out = {0}, ignored = {0};
	struct scope s;

	scope_parse(&s, "", rest, &ignored);
	for (const struct scope_item *it = s.items.v; it < s.items.v + s.items.n; it++) {
		if (!text_invalid_line(it->text))
			continue;
		insert_line(&out, &rest, it->text.p, "");
		(it->kind == ITEM_COMMAND ? put_valid_command : escape_comments)(&out, it->text);
		rest = bytes_from(rest, it->text.n);
	}
	buf_put_bytes(&out, rest);
	scope_free(&s);
	buf_free(&ignored);
	buf_free(text);
	*text = out;
}

/* Rules of earlier releases, which a hidden setting selects. */
struct old_model {
	const char *begin, *end; /* the lines that set and reset it */
	bool (*needs)(const struct command_line *l);
};

static bool is_fault(const struct command_line *l)
{
	return l->row->group == GROUP_FAULTS;
}

/* A learner, too, runs only after a `start`. */
static bool starts_without_wal(const struct command_line *l)
{
	return l->row == &cmd_start ||
	       (l->row == &cmd_restart && command_line_has_argument(l, "--initial-cluster-state"));
}

/* An informer's new list would change the IDs of the leases that its member grants later. */
static bool needs_simple_joins(const struct command_line *l)
{
	return starts_without_wal(l) ||
	       (l->row == &cmd_informer && command_line_has_argument(l, "--endpoints"));
}

static bool needs_simple_watches(const struct command_line *l)
{
	return l->row == &cmd_informer || l->row == &cmd_stall || l->row == &cmd_pause_process;
}

static const struct old_model simple_faults = {"set fault-model simple\n", "set fault-model etcd\n",
					       is_fault};
static const struct old_model simple_joins = {"set join-model simple\n", "set join-model etcd\n",
					      needs_simple_joins};
static const struct old_model simple_watches = {"set watch-model simple\n",
						"set watch-model etcd\n", needs_simple_watches};

/* Sets the model from each cluster's first command that needs it to the end of the file. */
static void select_model(struct buf *text, const struct old_model *model)
{
	struct bytes rest = buf_bytes(text);
	struct buf out = {0}, ignored = {0};
	scoped(command_line) l = {0};
	scoped(scope) s = {0};
	bool is_set = false;
	/* A server that died during a write left an incomplete last line. */
	const char *end = bytes_last(rest, '\n') + 1;

	scope_parse(&s, "", bytes_between(rest.p, end), &ignored);
	for (size_t i = 0; i < s.items.n; i++) {
		if (s.items.v[i].kind != ITEM_COMMAND || !command_line_peek(&l, s.items.v[i].text))
			continue;
		if (model->needs(&l) && !is_set)
			insert_line(&out, &rest, s.items.v[i].text.p, model->begin);
		is_set = model->needs(&l) || (is_set && l.row != &cmd_new);
	}
	if (is_set && !ignored.n)
		insert_line(&out, &rest, end, model->end);
	buf_put_bytes(&out, rest);
	buf_free(text);
	*text = out;
	buf_free(&ignored);
}

void served_migrate(struct buf *text)
{
	if (!served_is_old(buf_bytes(text)))
		return;
	if (release_is_old(buf_bytes(text), true)) {
		if (text_invalid_line(buf_bytes(text)))
			escape_invalid_items(text);
		select_model(text, &simple_faults);
	}
	if (!release_is_after(release_of(buf_bytes(text)), BYTES("1.0.23")))
		select_model(text, &simple_joins);
	select_model(text, &simple_watches);
}
