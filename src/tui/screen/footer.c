/* The rows at the bottom: prompt, hint, key bar. */
#include <stdio.h>
#include <string.h>

#include "base/split.h"
#include "base/text.h"
#include "tui/screen/key_bar.h"
#include "tui/layout/card.h"
#include "tui/layout/scene.h"
#include "tui/model/observation.h"
#include "tui/screen/screen.h"

enum { ITEM_GAP = 2 }; /* columns */

static int item_width(const struct canvas *c, const struct bar_item *i)
{
	return canvas_width(c, bytes_of(i->key)) + 1 + (int)strlen(i->word) + ITEM_GAP;
}

/* Each key's spot reaches to the end of the item, and the next key's spot covers it from there on. */
static void add_item_spots(const struct scene *s, const struct canvas *c, int x, int y,
			   const struct bar_item *i)
{
	int end = x + item_width(c, i) - ITEM_GAP;
	struct bytes rest = bytes_of(i->key), name;

	for (int k = 0; k < ITEM_KEYS_MAX && i->press[k] && bytes_split(&rest, ' ', &name); k++) {
		spots_add(s->spots, (struct rect){x, y, end - x, 1}, "press %u", i->press[k]);
		x += canvas_width(c, name) + 1;
	}
}

void draw_keys(const struct scene *s, struct canvas *c, int y)
{
	if (y < 0 || !s->v->live)
		return;
	struct key_bar bar = key_bar_of(s, !overlay_is_whole(s, c));
	/* The last items are help and quit, but a page has no quit. */
	size_t always_shown = s->v->page && !s->v->typing ? 1 : 2;
	size_t last = bar.n - always_shown, fitting = 0;
	int room = c->columns + 1, x = 1;

	for (size_t i = last; i < bar.n; i++)
		room -= item_width(c, &bar.items[i]);
	while (fitting < last && item_width(c, &bar.items[fitting]) <= room)
		room -= item_width(c, &bar.items[fitting++]);
	for (size_t i = 0; i < bar.n; i++) {
		if (i >= fitting && i < last)
			continue;
		int end = canvas_puts(c, x, y, STYLE_KEY, bar.items[i].key);

		add_item_spots(s, c, x, y, &bar.items[i]);
		x = canvas_printf(c, end, y, STYLE_NORMAL, " %s", bar.items[i].word) + ITEM_GAP;
	}
}

/* Cuts text at the left so that the cursor can be seen; *cursor in columns. */
static const char *scrolled(const struct canvas *c, const char *text, int *cursor, int room)
{
	while (*text && *cursor >= room) {
		uint32_t code = '?';
		int len = utf8_decode(text, strlen(text), &code);
		*cursor -= canvas_width(c, (struct bytes){text, (size_t)(len ? len : 1)});
		text += len ? len : 1;
	}
	return text;
}

static void draw_candidates(const struct scene *s, struct canvas *c, int x, int y)
{
	const char *p = s->v->candidates;

	while (p && *p) {
		size_t n = strcspn(p, "\n");
		if (x + (int)n + 2 >= c->columns) {
			canvas_puts(c, x, y, STYLE_HINT, MARK_OMITTED);
			return;
		}
		x = draw_bytes(c, x, y, c->columns - x, STYLE_HINT, (struct bytes){p, n}, false) +
		    2;
		p += n + (p[n] == '\n');
	}
}

static const char *prompt_name(const struct scene *s)
{
	const struct observation *observed = observation_of(s->w);

	return observed ? observed->access : address_name(world_default_address(s->w));
}

/* Nobody types here now: the row is dim, and says what opens it. */
static void draw_closed_prompt(const struct scene *s, struct canvas *c, int y)
{
	int x = canvas_printf(c, 0, y, STYLE_HINT, "%s>", prompt_name(s)) + 2;

	if (s->v->live && !s->v->notice.n && s->v->overlay == OVERLAY_NONE)
		canvas_puts(c, x, y, STYLE_HINT, ": to type");
}

/* Removes the last line from the text, and returns it. */
static struct bytes take_last_line(struct bytes *text)
{
	size_t start = text->n;

	while (start && text->p[start - 1] != '\n')
		start--;
	struct bytes line = {text->p + start, text->n - start};

	text->n = start ? start - 1 : 0;
	return line;
}

/* An exercise has GOALS there, which the user reads while typing. */
static bool is_story_above_prompt(const struct scene *s)
{
	return s->l.title[PANE_STORY] >= 0 && !s->l.two_columns && !s->v->zoom &&
	       !player_exercise(s->p);
}

/* The newest lines of an unfinished command, in a box above the prompt that covers all of STORY. */
static void draw_unfinished_lines(const struct scene *s, struct canvas *c, int prompt)
{
	enum { LINES_MAX = 8, EDGES = 2, INDENT = 2 };
	struct bytes lines[LINES_MAX];
	struct bytes rest = s->unfinished_lines;
	int n = 0;

	while (rest.n && n < min_int(LINES_MAX, prompt - EDGES))
		lines[n++] = take_last_line(&rest);
	if (!n)
		return;
	int top = prompt - n - EDGES;

	if (is_story_above_prompt(s))
		top = min_int(top, s->l.title[PANE_STORY]);
	struct rect box = {0, top, c->columns, prompt - top};

	canvas_fill(c, box, STYLE_NORMAL, ' ');
	draw_frame(c, box, STYLE_RULE);
	canvas_printf(c, 1, top, STYLE_TITLE, " typed so far%s ", rest.n ? " " MARK_OMITTED : "");
	for (int i = 0; i < n; i++)
		draw_bytes(c, INDENT, top + n - i, c->columns - 2 * INDENT, STYLE_NORMAL, lines[i],
			   false);
}

void draw_prompt(const struct scene *s, struct canvas *c, int y)
{
	const struct view *v = s->v;
	int x, cursor = v->prompt_cursor > 0 ? v->prompt_cursor : 0;

	if (y < 0 || (s->l.start_page && !v->typing))
		return;
	spots_add(s->spots, (struct rect){0, y, c->columns, 1}, "type ");
	if (!v->typing) {
		draw_closed_prompt(s, c, y);
		return;
	}
	draw_unfinished_lines(s, c, y);
	if (v->prompt && v->prompt[0])
		x = canvas_puts(c, 0, y, STYLE_NORMAL, v->prompt);
	else
		x = canvas_printf(c, 0, y, STYLE_KEY, "%s>", prompt_name(s)) + 1;
	if (x > c->columns - 8)
		x = c->columns > 8 ? c->columns - 8 : 0;
	const char *text =
	    scrolled(c, v->prompt_text ? v->prompt_text : "", &cursor, c->columns - x - 1);
	int end = canvas_puts(c, x, y, STYLE_NORMAL, text);
	if (s->l.hint < 0 && v->candidates && v->candidates[0])
		draw_candidates(s, c, end + 2, y);
	else if (!text[0] && attempt_awaits_answer(player_attempt(s->p)))
		canvas_puts(c, x + 1, y, STYLE_HINT, "type your answer, then ENTER");
	else if (s->l.hint < 0 && v->hint)
		canvas_puts(c, end + !(v->hint[0] == ' '), y, STYLE_HINT, v->hint);
	c->cursor_x = x + cursor;
	c->cursor_y = y;
}

static bool is_blank_from(const struct canvas *c, int x, int y)
{
	while (x < c->columns && canvas_at(c, x, y)->code == ' ')
		x++;
	return x == c->columns;
}

/* Whether the row of the hint is unused or, on the start page, that of the prompt.  A notice of
 * several rows that ends there would cover the line under edit. */
static bool has_row_for_notice(const struct scene *s, int rows)
{
	if (s->l.hint < 0)
		return s->l.start_page && !s->v->typing;
	return !s->v->typing || (rows == 1 && !(s->v->hint && s->v->hint[0]));
}

static void put_notice(struct buf *out, const struct scene *s)
{
	struct bytes line;

	for (struct bytes rest = buf_bytes(&s->v->notice); bytes_split(&rest, '\n', &line);)
		buf_printf(out, "%s! %.*s", out->n ? "\n" : "", (int)line.n, line.p);
}

int notice_rows(const struct scene *s, const struct canvas *c)
{
	struct buf text = {0};

	put_notice(&text, s);
	int rows = text_rows(c, buf_str(&text), c->columns - 2);

	buf_free(&text);
	return rows;
}

/* A lesson's question, conclusion and goals are in the rows above the prompt.  A notice that would cover
 * them from row y on goes below the header, unless it is the error of the line at the prompt. */
static int row_clear_of_lesson(const struct scene *s, int y, int rows)
{
	const struct layout *l = &s->l;
	bool shows_lesson =
	    (player_is_lesson(s->p) || player_exercise(s->p)) && s->v->overlay == OVERLAY_NONE;
	bool covers_pane = y < l->prompt - l->framed;
	bool fits_above_story = l->header + rows < l->title[PANE_STORY];

	if (shows_lesson && covers_pane && fits_above_story && !s->v->rejected[0])
		return l->header + 1;
	return max_int(y, 0);
}

void draw_notice(const struct scene *s, struct canvas *c)
{
	const struct layout *l = &s->l;
	int y = l->hint >= 0 ? l->hint : l->prompt, w = c->columns - 2, from = 1;
	struct buf b = {0};

	if (!s->v->notice.n || y < 0)
		return;
	put_notice(&b, s);
	int rows = notice_rows(s, c), width = canvas_width(c, buf_bytes(&b));
	bool fits = rows == 1 && width + 8 <= c->columns;
	bool beside = l->hint < 0 && fits && is_blank_from(c, w - width - 1, y);
	if (beside)
		from = c->columns - 1 - width;
	else if (!has_row_for_notice(s, rows))
		y = l->prompt - rows;
	else
		y -= rows - 1;
	y = row_clear_of_lesson(s, y, rows);
	if (!beside)
		canvas_fill(c, (struct rect){0, y, c->columns, rows}, STYLE_NORMAL, ' ');
	draw_block(c, (struct rect){from, y, w, rows}, STYLE_CHANGED, 0, buf_str(&b), "");
	buf_free(&b);
}

void draw_hint(const struct scene *s, struct canvas *c, int y)
{
	if (y < 0 || !s->v->typing)
		return;
	if (s->v->candidates && s->v->candidates[0])
		draw_candidates(s, c, 1, y);
	else if (s->v->hint && s->v->hint[0])
		canvas_printf(c, 1, y, STYLE_HINT, "command: %s", s->v->hint);
}
