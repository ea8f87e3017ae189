/* Any bytes are a script or a message that says why not; what was cut lies inside the text.  Its lines
 * are commands or messages too. */
#include "base/die.h"
#include "session/script/line_reader.h"
#include "session/script/migrate.h"
#include "session/script/scope.h"

static void migrate(struct bytes text)
{
	struct buf copy = {0};

	buf_put_bytes(&copy, text);
	migrate_lines(&copy, false);
	buf_free(&copy);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

/* The script stands in for what its commands print.  With a limit, the reader opens no file. */
static void read_lines(const struct scope *s, bool is_program)
{
	struct line_reader r = {.commands.expansion_limit = 1 << 20};
	struct buf err = {0};

	for (size_t i = 0; i < s->items.n; i++) {
		const struct scope_item *it = &s->items.v[i];
		size_t n = 0;

		if (it->kind != ITEM_COMMAND)
			continue;
		buf_clear(&err);
		check_that(line_reader_read(&r, it->text, scope_following(s, it->text), is_program,
					    &err) == !err.n);
		while (line_reader_next(&r, (i + n) % 2))
			check_that(++n <= r.count);
		line_reader_printed(&r, s->text);
	}
	line_reader_free(&r);
	buf_free(&err);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	const struct bytes text = {.p = (const char *)data, .n = size};
	struct buf err = {0};
	struct scope s = {0};

	check_that(scope_parse(&s, "fuzz", text, &err) || err.n > 0);
	for (size_t i = 0; i < s.items.n; i++) {
		const struct bytes *t = &s.items.v[i].text;

		check_that(t->n == 0 || (t->p >= text.p && t->p + t->n <= text.p + text.n));
	}
	read_lines(&s, false);
	read_lines(&s, true);
	migrate(text);
	scope_free(&s);
	buf_free(&err);
	return 0;
}
