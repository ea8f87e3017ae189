#include "session/script/served.h"

#include "base/text_form.h"
#include "commands/faults/faults.h"
#include "commands/simulator/rows.h"
#include "session/script/escape.h"
#include "session/script/release.h"
#include "session/script/rows.h"
#include "session/script/scope.h"
#include "shell/interpreter/syntax/command_line.h"

enum send_order { ORDER_DEFAULT, ORDER_INSERTED, ORDER_CHOSEN };

bool served_is_old(struct bytes text)
{
	return bytes_starts(text, BYTES(RECORDING_TITLE)) && release_is_old(text, true);
}

static enum send_order order_at(const struct command_line *l, enum send_order before)
{
	if (l->row == &cmd_new)
		return command_line_has_argument(l, "--leader-send") ? ORDER_CHOSEN : ORDER_DEFAULT;
	if (l->row == &cmd_set && l->nargs == 2 && bytes_is(l->args[0], "leader-send"))
		return ORDER_CHOSEN;
	return l->row == &cmd_disk && before == ORDER_DEFAULT ? ORDER_INSERTED : before;
}

/* Moves the part of *rest that precedes `at` to out, and appends a line. */
static void insert_line(struct buf *out, struct bytes *rest, const char *at, const char *line)
{
	size_t n = (size_t)(at - rest->p);

	buf_add(out, rest->p, n);
	buf_puts(out, line);
	*rest = (struct bytes){at, rest->n - n};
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
		(it->kind == ITEM_COMMAND ? escape_command : escape_comments)(&out, it->text);
		rest = (struct bytes){rest.p + it->text.n, rest.n - it->text.n};
	}
	buf_put_bytes(&out, rest);
	scope_free(&s);
	buf_free(&ignored);
	buf_free(text);
	*text = out;
}

void served_migrate(struct buf *text)
{
	if (!served_is_old(buf_bytes(text)))
		return;
	if (text_invalid_line(buf_bytes(text)))
		escape_invalid_items(text);
	struct bytes rest = buf_bytes(text);
	struct buf out = {0}, ignored = {0};
	struct command_line l = {0};
	struct scope s;
	enum send_order order = ORDER_DEFAULT;
	/* A server that died during a write left an incomplete last line. */
	const char *end = bytes_last(rest, '\n') + 1;

	scope_parse(&s, "", (struct bytes){rest.p, (size_t)(end - rest.p)}, &ignored);
	for (size_t i = 0; i < s.items.n; i++) {
		if (s.items.v[i].kind != ITEM_COMMAND || !command_line_peek(&l, s.items.v[i].text))
			continue;
		enum send_order before = order;

		order = order_at(&l, before);
		if (order == ORDER_INSERTED && before != ORDER_INSERTED)
			insert_line(&out, &rest, s.items.v[i].text.p,
				    "set leader-send after-fsync\n");
	}
	if (order == ORDER_INSERTED && !ignored.n)
		insert_line(&out, &rest, end, "set leader-send auto\n");
	buf_put_bytes(&out, rest);
	buf_free(text);
	*text = out;
	scope_free(&s);
	command_line_free(&l);
	buf_free(&ignored);
}
