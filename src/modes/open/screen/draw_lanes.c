/* The logs side by side: a lane for each member, a column for each index, as the simulator draws
 * them.  Entries that a member has lost stand below its lane.
 *
 *                  index    11   12!  13!
 *     S1  term 3  vote S1 [ 3 ]( 3 )( 3 )
 *     S2  term 4  vote S2 [ 3 ][ 4 ][ 4 ]
 */
#include "modes/open/screen/private.h"
#include "modes/open/commands/entry.h"
#include "tui/layout/member_name.h"

struct lanes {
	int left, cell; /* columns of the labels, and of an entry */
	int height;	/* rows of a lane: 1 or 2 */
	uint64_t first, count;
};

static int digits(uint64_t n)
{
	return n < 10 ? 1 : 1 + digits(n / 10);
}

static struct lanes arrange(struct browser *b, struct rect r)
{
	struct lanes l = {.left = r.w < 72 ? 12 : r.w / 3, .cell = 5};
	uint64_t first, last, at = inspector_entry(b->in);

	inspector_entries(b->in, &first, &last);
	l.height = 2 * (int)b->in->n + 5 <= r.h ? 2 : 1;
	for (size_t i = 0; i < b->in->n; i++) {
		uint64_t term = b->in->sources[i]->log.state.term;
		int width = digits(term > last ? term : last) + 2;
		l.cell = width > l.cell ? width : l.cell;
	}
	if (first > last)
		return l;
	l.count = (uint64_t)((r.w - l.left - 1) / l.cell);
	l.count = l.count > last - first ? last - first + 1 : l.count;
	l.first = at > first + l.count / 2 ? at - l.count / 2 : first;
	if (l.first + l.count > last + 1)
		l.first = last + 1 - l.count;
	return l;
}

/* A number in the middle of a cell, between two signs. */
static void draw_cell(struct canvas *c, struct rect r, enum style style, const char *signs,
		      uint64_t n)
{
	canvas_fill(c, r, style, ' ');
	canvas_printf(c, r.x, r.y, style, "%c", signs[0]);
	canvas_printf(c, r.x + r.w - 1, r.y, style, "%c", signs[1]);
	canvas_printf(c, r.x + (r.w - digits(n)) / 2, r.y, style, "%" PRIu64, n);
}

static void draw_entry(struct canvas *c, struct rect cell, const struct source *s, uint64_t index,
		       int height)
{
	const struct log_entry *e = log_entries_at(&s->log.kept, index);
	const struct log_entry *lost = log_entries_at(&s->log.lost, index);

	if (e && index <= source_commit(s))
		draw_cell(c, cell, (enum style)(STYLE_TERM1 + (e->term - 1) % STYLE_TERMS), "[]",
			  e->term);
	else if (e)
		draw_cell(c, cell, STYLE_UNCOMMITTED, "()", e->term);
	else if (index <= disk_log_last(&s->log))
		canvas_puts(c, cell.x + 1, cell.y, STYLE_HINT,
			    index <= s->log.snapshot_index ? "snap" : " ?");
	if (lost && (height > 1 || !e))
		canvas_printf(c, cell.x + (cell.w - digits(lost->term)) / 2 - 1,
			      cell.y + height - 1, STYLE_REMOVED, "×%" PRIu64, lost->term);
}

/* Returns the column after the name. */
static int draw_name(const struct inspector *in, struct canvas *c, struct rect r, size_t source)
{
	scoped(buf) own = {0}, text = {0};

	inspector_put_name(&own, in, source);
	struct member_name name = {.text = buf_bytes(&own)};

	for (size_t i = 0; i < in->n; i++) {
		inspector_put_name(&text, in, i);
		member_name_distinguish(&name, buf_bytes(&text));
		buf_clear(&text);
	}
	member_name_put(c, &text, name, r.w);
	return canvas_text(c, r.x, r.y, STYLE_NORMAL, ATTR_BOLD, buf_bytes(&text));
}

static void draw_label(const struct browser *b, struct canvas *c, struct rect r, size_t source)
{
	const struct source *s = b->in->sources[source];
	struct rect clip = canvas_clip(c, r);
	scoped(buf) name = {0};
	int term_columns = (int)strlen("  t") + digits(s->log.state.term);
	int x = draw_name(b->in, c, (struct rect){1, r.y, r.w - 1 - term_columns, 1}, source);

	inspector_put_member(&name, b->in, s->log.state.vote);
	if (source_has_log(s)) {
		x = canvas_printf(c, x, r.y, STYLE_NORMAL, "  t%" PRIu64, s->log.state.term);
		if (x + 7 + (int)name.n <= r.w)
			canvas_printf(c, x, r.y, STYLE_NORMAL, "  vote %s", buf_str(&name));
		x = canvas_printf(c, 2, r.y + 1, STYLE_HINT, "commit %" PRIu64, source_commit(s));
		if (s->has_store && x + 10 + digits(source_applied(s)) <= r.w)
			canvas_printf(c, x, r.y + 1, STYLE_HINT, "  applied %" PRIu64,
				      source_applied(s));
	}
	canvas_clip(c, clip);
	if (!source_has_log(s)) /* its lane is empty, so the text may extend into it */
		canvas_puts(c, x, r.y, STYLE_HINT, "  no log");
}

static void draw_details(struct browser *b, struct canvas *c, struct rect r)
{
	scoped(buf) text = {0};

	buf_printf(&text, "ENTRY %" PRIu64, b->in->entry);
	page_draw_rule(c, r.y, buf_bytes(&text), "");
	buf_clear(&text);
	if (b->parting.index && b->in->entry == b->parting.index) {
		entries_put_parting(&text, b->in, b->parting);
		buf_putc(&text, '\n');
	}
	entries_put_details(&text, b->in, b->in->entry, false);
	page_draw_text(c, (struct rect){r.x, r.y + 1, r.w, r.h - 1}, buf_bytes(&text));
}

void browser_draw_lanes(struct browser *b, struct canvas *c, struct rect r)
{
	struct inspector *in = b->in;
	struct lanes l = arrange(b, r);
	struct rect clip = canvas_clip(c, r);
	int used = 1 + l.height * (int)in->n;

	canvas_puts_right(c, l.left - 1, r.y, STYLE_HINT, "index");
	for (uint64_t index = l.first; index < l.first + l.count; index++) {
		struct rect cell = {l.left + (int)(index - l.first) * l.cell, r.y, l.cell, 1};
		bool conflict = logs_conflict_at(in->sources, in->n, index),
		     chosen = index == in->entry;
		draw_cell(c, cell,
			  chosen     ? STYLE_SELECTED
			  : conflict ? STYLE_ERROR
				     : STYLE_HINT,
			  (const char[]){chosen ? '>' : ' ', conflict ? '!' : ' '}, index);
		cell.y++;
		for (size_t i = 0; i < in->n; i++, cell.y += l.height)
			draw_entry(c, cell, in->sources[i], index, l.height);
	}
	for (int i = 0; i < (int)in->n && 1 + i * l.height < r.h; i++)
		draw_label(b, c, (struct rect){0, r.y + 1 + i * l.height, l.left - 1, l.height},
			   (size_t)i);
	draw_details(b, c, (struct rect){r.x, r.y + used, r.w, r.h - used});
	canvas_clip(c, clip);
}
