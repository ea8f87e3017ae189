#include "tui/panes/store/key_label.h"

#include "tui/layout/marks.h"
#include "tui/panes/store/index.h"

static bool have_same_end(struct bytes a, struct bytes b, size_t length)
{
	return a.n >= length && b.n >= length &&
	       memcmp(a.p + a.n - length, b.p + b.n - length, length) == 0;
}

/* The offset of the first character of a that b does not have there. */
static size_t first_difference(struct bytes a, struct bytes b)
{
	enum { UTF8_MASK = 0xc0, UTF8_CONTINUATION = 0x80 };
	size_t i = 0;

	while (i + 1 < a.n && i < b.n && a.p[i] == b.p[i])
		i++;
	while (i && (a.p[i] & UTF8_MASK) == UTF8_CONTINUATION)
		i--;
	return i;
}

/* Where the name begins to differ from the others that end in the same `length` bytes; SIZE_MAX if none
 * does. */
static size_t distinctive_offset(const struct key_label *label, struct bytes name, size_t length)
{
	size_t offset = SIZE_MAX;

	for (int i = 0; i < label->shown; i++) {
		struct bytes other = store_rows_key(label->keys, label->keys->v[i]);

		if (label->keys->v[i] == label->row || !have_same_end(name, other, length))
			continue;
		size_t difference = first_difference(name, other);

		offset = offset == SIZE_MAX || difference > offset ? difference : offset;
	}
	return offset;
}

static void draw_name(const struct scene *s, struct canvas *c, struct rect r,
		      const struct key_label *label)
{
	struct selection key = {.kind = SELECT_KEY, .key = row_key(label->row)};
	struct bytes name = store_rows_key(label->keys, label->row);
	enum style st = name_style(s, key, STYLE_NORMAL);
	size_t offset =
	    name.n > (size_t)r.w ? distinctive_offset(label, name, (size_t)r.w / 2) : SIZE_MAX;

	if (offset == SIZE_MAX) {
		draw_key_name(c, r.x, r.y, r.w, st, name);
		return;
	}
	offset = offset < (size_t)r.w / 2 ? 0 : offset;
	int x = canvas_puts(c, r.x, r.y, st, offset ? MARK_OMITTED : "");

	draw_bytes(c, x, r.y, r.x + r.w - x, st, bytes_from(name, offset), false);
}

void draw_key_label(const struct scene *s, struct canvas *c, struct rect r,
		    const struct key_label *label)
{
	const struct row *newest = store_newest_of_key(s, label->row);
	int end = r.x + r.w, name_columns = label->name_columns;

	if (label->names_lease) {
		int revisions = (int)sizeof " {." + decimal_digits((uint64_t)newest->main);
		scoped(buf) lease = {0};

		buf_puts(&lease, "lease ");
		put_lease_id(&lease, row_lease(newest));
		end = canvas_puts_right(c, end, r.y, STYLE_HINT, buf_str(&lease)) - 1;
		name_columns = clamp_int(end - r.x - revisions, 2, name_columns);
	}
	int x = r.x + name_columns + 1;

	draw_name(s, c, (struct rect){r.x, r.y, name_columns, 1}, label);
	draw_generations(s, c, (struct rect){x, r.y, end - x, 1}, label->row);
}
