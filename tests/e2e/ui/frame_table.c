/* Checks the bbolt rows in MVCC STORE (frame.h). */
#include "frame.h"

#include <inttypes.h>
#include <stdlib.h>

/* The table as far as it has been read. */
struct drawn_table {
	const struct mvcc *store;
	int x;			   /* of the revisions */
	struct frame_text heading; /* empty if the rows are drawn as lines */
	struct frame_text omitted; /* left of the heading */
	uint64_t shown;		   /* bit i: the store's row i */
};

/* Returns the position in the store of the row that the text begins with, as "(4,0)"; -1 if it has none. */
static int find_row(const struct mvcc *store, const char *text)
{
	for (uint64_t i = 0; i < mvcc_row_count(store); i++) {
		const struct row *row = mvcc_row(store, i);

		if (row->main == number_after(text, "(") && row_sub(row) == number_after(text, ","))
			return (int)i;
	}
	return -1;
}

static struct frame_text field_of(const struct row *row, const char *heading)
{
	struct bytes key = row_key(row), value = row_value(row);

	if (text_begins(heading, "bbolt"))
		return text_format("(%" PRId64 ",%u)", row->main, row_sub(row));
	if (text_begins(heading, "key"))
		return text_format("%.*s", (int)key.n, key.p);
	if (row_is_tombstone(row))
		return text_format("%s", text_begins(heading, "value") ? "tombstone" : "");
	if (text_begins(heading, "value"))
		return text_format("%.*s", (int)value.n, value.p);
	if (text_begins(heading, "lease"))
		return row_lease(row) ? text_format("%" PRIx64, (uint64_t)row_lease(row))
				      : text_format("-");
	if (text_begins(heading, "version"))
		return text_format("%u", row->version);
	return text_format("%" PRId64,
			   text_begins(heading, "create") ? row_create(row) : row->main);
}

static const char *next_word(const char *text)
{
	text += strcspn(text, " ");
	return text + strspn(text, " ");
}

static void check_fields(const struct frame *f, const char *headings, const char *text,
			 const struct row *row)
{
	for (; *headings; headings = next_word(headings)) {
		struct bytes drawn = {text, strcspn(text, " ")};
		struct frame_text field = field_of(row, headings);

		if (!field.s[0])
			continue;
		frame_expect(f, TABLE_ROW, bytes_eq(drawn, bytes_of(field.s)));
		text = next_word(text);
	}
	frame_expect(f, TABLE_ROW, !*text);
}

/* "(3,0) a create 2 mod 3 version 2 lease 1", in which the only key has no name. */
static void check_line(const struct frame *f, const char *text, const struct row *row)
{
	struct frame_text fields = text_format("create %" PRId64 " mod %" PRId64 " version %u",
					       row_create(row), row->main, row->version);
	struct frame_text key = text_format("%s ", field_of(row, "key").s);

	if (row_lease(row))
		fields = text_format("%s lease %s", fields.s, field_of(row, "lease").s);
	text = next_word(text);
	text += text_begins(text, key.s) ? strlen(key.s) : 0;
	const char *expected = row_is_tombstone(row) ? "tombstone" : fields.s;

	frame_expect(f, ROW_AS_LINE, text_begins(text, expected));
	text += strlen(expected);
	frame_expect(f, ROW_AS_LINE, !*text || text_begins(text, "  …"));
}

static bool is_newest_at(const struct mvcc *store, int position, int64_t revision)
{
	const struct row *row = mvcc_row(store, (uint64_t)position);

	for (uint64_t i = (uint64_t)position + 1; i < mvcc_row_count(store); i++)
		if (mvcc_row(store, i)->main <= revision &&
		    bytes_eq(row_key(mvcc_row(store, i)), row_key(row)))
			return false;
	return row->main <= revision;
}

static void check_note(const struct frame *f, const struct mvcc *store, int position,
		       const char *note)
{
	int64_t entry = number_after(note, "new, by entry "),
		read = number_after(note, "at or below ");

	if (entry >= 0)
		frame_expect(f, ROW_NOTE,
			     f->facts->revisions[entry] ==
				 mvcc_row(store, (uint64_t)position)->main);
	if (read >= 0)
		frame_expect(f, ROW_NOTE, is_newest_at(store, position, read));
}

static void check_row(const struct frame *f, struct drawn_table *t, const char *note,
		      const char *text)
{
	int position = find_row(t->store, text);

	frame_expect(f, TABLE_ROW, (position < 0) == (strstr(note, "×") != NULL));
	if (position < 0)
		return;
	frame_expect(f, TABLE_ROW, t->shown >> position == 0); /* they ascend */
	t->shown |= UINT64_C(1) << position;
	if (t->heading.s[0])
		check_fields(f, t->heading.s, text, mvcc_row(t->store, (uint64_t)position));
	else
		check_line(f, text, mvcc_row(t->store, (uint64_t)position));
	check_note(f, t->store, position, note);
}

/* "… (2,0) (3,0)" or "… 7 more", with the rows that are shown, must be all rows. */
static void check_omitted(const struct frame *f, const struct drawn_table *t)
{
	int64_t all = (int64_t)mvcc_row_count(t->store), shown = __builtin_popcountll(t->shown);
	uint64_t named = t->shown;

	if (strstr(t->omitted.s, " more")) {
		frame_expect(f, COUNTED_HIDDEN_ROWS,
			     shown + number_after(t->omitted.s, "… ") == all);
		return;
	}
	for (const char *name = strchr(t->omitted.s, '('); name; name = strchr(name + 1, '(')) {
		int position = find_row(t->store, name);

		frame_expect(f, NAMED_HIDDEN_ROWS, position >= 0 && !(named >> position & 1));
		named |= UINT64_C(1) << max_int(position, 0);
	}
	frame_expect(f, TABLE_ROW, __builtin_popcountll(named) == all);
}

void frame_check_table(const struct frame *f)
{
	enum { NARROW_X = 2, ROWS_MAX = 64 };
	const struct layout *l = &f->rig->s.l;
	struct rect body = l->body[PANE_STORE];
	struct drawn_table t = {.store = frame_store(f),
				.x = l->columns < COLUMNS_STANDARD ? NARROW_X : l->log.x[0]};

	assert_true(mvcc_row_count(t.store) <= ROWS_MAX);
	for (int y = body.y; y < body.y + body.h; y++) {
		struct frame_row row = frame_row(f, PANE_STORE, y);
		struct frame_text left = row_text(row, 0, t.x),
				  text = row_text(row, t.x, row.columns);

		if (text_begins(text.s, "bbolt ")) {
			t.heading = text;
			t.omitted = left;
		} else if (row.cells[t.x].code == '(') {
			check_row(f, &t, left.s, text.s);
		}
	}
	/* The step of a compaction also counts the rows that it has removed. */
	if (t.heading.s[0] && t.x > NARROW_X && !frame_has_compaction(f))
		check_omitted(f, &t);
}
