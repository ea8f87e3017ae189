/* Helpers that several panes share (scene.h). */
#include <stdio.h>
#include <string.h>

#include "base/text.h"
#include "sim/invariants/check.h"
#include "shell/interpreter/screen_setting.h"
#include "kube/object/object.h"
#include "tui/layout/pane.h"
#include "tui/layout/scene.h"
#include "sim/endpoints/events/events.h"

int title_room(const struct canvas *c, const struct pane *p, const char *text)
{
	enum { FRAME = 8 }; /* the spaces and the ends of the rule */

	return c->columns - FRAME - (int)strlen(p->title) - canvas_width(c, bytes_of(text));
}

struct short_text key_hint(const struct scene *s, const char *keys)
{
	struct short_text hint = {""};

	if (s->v->live && scene_is_phone(s))
		snprintf(hint.text, sizeof hint.text, " (tap)");
	else if (s->v->live)
		snprintf(hint.text, sizeof hint.text, " (%s%s)", view_key_prefix(s->v), keys);
	return hint;
}

struct short_text zoom_hint(const struct scene *s, enum pane_number pane)
{
	const char keys[] = {(char)('0' + pane), ' ', 'z', 0};

	return key_hint(s, keys);
}

struct short_text omission(const struct scene *s, enum pane_number pane, size_t count)
{
	struct short_text hint = s->v->focus == pane ? key_hint(s, "↓") : zoom_hint(s, pane), mark;

	if (count)
		snprintf(mark.text, sizeof mark.text, MARK_OMITTED " %zu more%.15s", count,
			 hint.text);
	else
		snprintf(mark.text, sizeof mark.text, MARK_OMITTED " more%.15s", hint.text);
	return mark;
}

bool title_add(struct buf *right, int room, const char *fmt, ...)
{
	size_t before = right->n;
	va_list args;

	buf_puts(right, before ? "  " : "");
	va_start(args, fmt);
	buf_vprintf(right, fmt, args);
	va_end(args);
	if (!right->n || text_columns(buf_bytes(right)) <= room)
		return true;
	right->n = before;
	right->p[before] = 0;
	return false;
}

/* The pane that the step is about. */
static enum pane_number subject_pane(const struct scene *s)
{
	enum strip_kind kind = s->strip.kind;

	if (kind == STRIP_WATCH || kind == STRIP_LEASE || kind == STRIP_LOCK)
		return PANE_WATCH;
	if (kind == STRIP_COMPACT)
		return PANE_STORE;
	if (s->subject == SUBJECT_RAFT)
		return PANE_MEMBERS;
	return s->subject == SUBJECT_WATCH || s->subject == SUBJECT_LEASE ? PANE_WATCH : PANE_STORE;
}

int draw_title(const struct scene *s, struct canvas *c, const struct pane *p, int x, int w,
	       const char *text, const char *right)
{
	int y = s->l.title[p->number], end = x + w - 2;
	bool focused = s->v->focus == p->number && (p->moves != MOVES_SELECTION || s->v->zoom);
	enum style own = subject_pane(s) == p->number ? STYLE_ACCENT_TEXT : STYLE_TITLE;
	struct buf b = {0};

	if (y < 0)
		return x;
	canvas_fill(c, (struct rect){x, y, w, 1}, STYLE_RULE, GLYPH_RULE);
	buf_printf(&b, " %s ", p->title);
	x = canvas_puts(c, x + 1, y, focused ? STYLE_TITLE_FOCUSED : own, buf_str(&b));
	buf_clear(&b);
	canvas_shorten(c, &b, bytes_of(text), end - x, false);
	buf_puts(&b, text[0] ? " " : "");
	buf_puts(&b, focused && s->v->zoom ? " ZOOMED " : "");
	x = canvas_puts(c, x, y, STYLE_NORMAL, buf_str(&b));
	if (right[0] && x + 2 + canvas_width(c, bytes_of(right)) <= end) {
		canvas_puts(c, canvas_puts_right(c, end, y, STYLE_NORMAL, right) - 1, y,
			    STYLE_NORMAL, " ");
		canvas_puts(c, end, y, STYLE_NORMAL, " ");
	}
	buf_free(&b);
	return x;
}

void put_fitting(const struct canvas *c, struct buf *out, struct bytes text, int w, bool keep_end)
{
	enum { WIDEST = 4096 }; /* bytes: more than any screen is wide */
	struct buf safe = {0};

	if (w <= 0)
		return;
	if (text.n > WIDEST)
		text = (struct bytes){keep_end ? text.p + text.n - WIDEST : text.p, WIDEST};
	text_safe(&safe, text, false);
	canvas_shorten(c, out, buf_bytes(&safe), w, keep_end);
	buf_free(&safe);
}

int draw_bytes(struct canvas *c, int x, int y, int w, enum style st, struct bytes text,
	       bool keep_end)
{
	struct buf cut = {0};

	put_fitting(c, &cut, text, w, keep_end);
	x = canvas_text(c, x, y, st, 0, buf_bytes(&cut));
	buf_free(&cut);
	return x;
}

int draw_value(struct canvas *c, int x, int y, int w, enum style st, const struct row *row)
{
	struct buf summary = {0};

	object_put_summary(&summary, row_value(row));
	x = draw_bytes(c, x, y, w, st, summary.n ? buf_bytes(&summary) : row_value(row), false);
	buf_free(&summary);
	return x;
}

int draw_key_name(struct canvas *c, int x, int y, int w, enum style st, struct bytes key)
{
	struct buf cut = {0};

	put_fitting(c, &cut, key, w, true);
	const char *text = buf_str(&cut), *slash = strchr(text, '/');
	if (slash && slash[1] && key.n > (size_t)w &&
	    bytes_starts(bytes_of(text), BYTES(MARK_OMITTED))) {
		x = canvas_puts(c, x, y, st, MARK_OMITTED);
		text = slash;
	}
	x = canvas_puts(c, x, y, st, text);
	buf_free(&cut);
	return x;
}

/* Goes as far as the line does, however long the text is. */
size_t line_break(const struct canvas *c, const char *text, int w, size_t *next)
{
	size_t fits = 0, i = 0; /* whole words; all */
	int used = 0;

	w = w > 1 ? w : 1; /* every line takes something */
	while (text[i] && text[i] != '\n') {
		size_t n = 1;
		if (text[i] == ' ')
			fits = i;
		if (text[i] > 0 && text[i] < 0x7f) {
			used++;
		} else {
			uint32_t code;
			int len = utf8_decode(text + i, strnlen(text + i, 4), &code);
			n = len > 0 ? (size_t)len : 1;
			used += canvas_width(c, (struct bytes){text + i, n});
		}
		if (used > w && i) {
			if (!fits) /* a word that is longer than a line */
				return *next = i;
			return *next = fits + 1, fits;
		}
		i += n;
	}
	*next = i + (text[i] == '\n');
	return i;
}

/* The last line there is room for, cut at a word so that `more` can stand behind it. */
static void draw_cut_line(struct canvas *c, int x, int y, int w, enum style st, unsigned attr,
			  const char *text, const char *more)
{
	size_t next, n = line_break(c, text, w - 1 - canvas_width(c, bytes_of(more)), &next);
	int end = draw_bytes(c, x, y, w, st, (struct bytes){text, n}, false);

	canvas_restyle(c, (struct rect){x, y, end - x, 1}, st, attr);
	canvas_puts(c, n ? end + 1 : end, y, STYLE_HINT, more);
}

int draw_block(struct canvas *c, struct rect r, enum style st, unsigned attr, const char *text,
	       const char *more)
{
	int y = 0;

	for (size_t next; *text && y < r.h; y++, text += next) {
		size_t n = line_break(c, text, r.w, &next);
		if (y == r.h - 1 && text[next] && more[0])
			draw_cut_line(c, r.x, r.y + y, r.w, st, attr, text, more);
		else
			canvas_text(c, r.x, r.y + y, st, attr, (struct bytes){text, n});
	}
	return y;
}

int text_rows(const struct canvas *measure, const char *text, int w)
{
	int rows = 0;

	for (size_t next; *text; text += next, rows++)
		line_break(measure, text, w, &next);
	return rows;
}

size_t lines_to_scroll(int rows, int h)
{
	return rows > h ? (size_t)(rows - (h > 0 ? h : 0)) + 1 : 1;
}

const struct violation *scene_violation(const struct scene *s)
{
	const struct violation *v = shell_violation(player_shell(s->p));

	return v && v->event + 1 != s->v->dismissed ? v : NULL;
}

unsigned scene_member(const struct scene *s)
{
	return s->touch.member;
}

const struct member *scene_store_member(const struct scene *s)
{
	return s->store_endpoint == ADDRESS_E1 ? events_etcd_member(s->w)
					       : world_member(s->w, scene_member(s));
}

const char *scene_store_name(const struct scene *s)
{
	return address_name(s->store_endpoint ? s->store_endpoint : scene_member(s));
}

void hide_numbers(const struct scene *s, char *text)
{
	char *to = text;

	if (!s->v->asks)
		return;
	while (*text)
		if (*text >= '0' && *text <= '9') {
			text += strspn(text, "0123456789.");
			*to++ = '?';
		} else {
			*to++ = *text++;
		}
	*to = 0;
}

void put_next_commands(struct buf *out, const struct scene *s)
{
	const char *p = player_next_commands(s->p);

	for (; *p; p++)
		if (*p == '\n')
			buf_puts(out, "; ");
		else
			buf_putc(out, *p);
}

enum role member_role(const struct member *m)
{
	if (!m->raft || m->condition == MEMBER_DOWN || m->condition == MEMBER_REMOVED)
		return ROLE_DOWN;
	switch (raft_role(m->raft)) {
	case STATE_LEADER:
		return ROLE_LEADER;
	case STATE_CANDIDATE:
		return ROLE_CANDIDATE;
	case STATE_PRE_CANDIDATE:
		return ROLE_PRE_CANDIDATE;
	case STATE_FOLLOWER:
		break;
	}
	return server_is_learner(m) ? ROLE_LEARNER : ROLE_FOLLOWER;
}

static const struct {
	const char *word, *glyph;
	enum style style;
} roles[] = {
    [ROLE_LEADER] = {"LEADER", MARK_LEADER, STYLE_LEADER},
    [ROLE_FOLLOWER] = {"follower", MARK_FOLLOWER, STYLE_FOLLOWER},
    [ROLE_PRE_CANDIDATE] = {"pre-cand", MARK_PRE_CANDIDATE, STYLE_PRE_CANDIDATE},
    [ROLE_CANDIDATE] = {"candidate", MARK_CANDIDATE, STYLE_CANDIDATE},
    [ROLE_LEARNER] = {"(learner)", MARK_LEARNER, STYLE_LEARNER},
    [ROLE_DOWN] = {"DOWN", MARK_LOST, STYLE_DOWN},
};

const char *role_word(enum role r)
{
	return roles[r].word;
}

const char *role_glyph(enum role r)
{
	return roles[r].glyph;
}

enum style role_style(enum role r)
{
	return roles[r].style;
}

enum style term_style(uint64_t term)
{
	return (enum style)(STYLE_TERM1 + (int)((term + STYLE_TERMS - 1) % STYLE_TERMS));
}

uint64_t members_newest_index(const struct world *w)
{
	uint64_t last = 0;

	for (unsigned i = 0; i < w->nmembers; i++)
		if (server_last_index(w->members[i]) > last)
			last = server_last_index(w->members[i]);
	return last;
}

uint64_t members_oldest_index(const struct world *w)
{
	uint64_t first = UINT64_MAX;

	for (unsigned i = 0; i < w->nmembers; i++)
		if (server_first_index(w->members[i]) < first)
			first = server_first_index(w->members[i]);
	return first;
}

unsigned members_quorum(const struct world *w, unsigned *voters, unsigned *up)
{
	const struct conf_state *conf = world_conf(w);
	uint32_t cluster = world_member(w, world_counters_member(w))->cluster;

	*voters = (unsigned)conf->nvoters;
	*up = 0;
	for (int i = 0; i < conf->nvoters; i++) {
		unsigned number = world_member_in_cluster(w, cluster, conf->voters[i]);
		const struct member *m = number ? world_member(w, number) : NULL;
		*up += m && member_role(m) != ROLE_DOWN && m->condition != MEMBER_PAUSED &&
		       !world_restored_between(w, m->cluster, cluster);
	}
	return world_quorum(w);
}

struct rect draw_page_frame(const struct scene *s, struct canvas *c, const char *title,
			    const char *right)
{
	int bottom = s->l.keys >= 0 ? s->l.keys : c->rows;

	if (s->v->typing)
		bottom = s->l.prompt;
	canvas_fill(c, (struct rect){0, 0, c->columns, bottom}, STYLE_NORMAL, ' ');
	canvas_fill(c, (struct rect){0, 0, c->columns, 1}, STYLE_HEADER, ' ');
	int x = canvas_printf(c, 1, 0, STYLE_HEADER, "etcdscope  %s", title);
	if (canvas_width(c, bytes_of(right)) + x + 2 < c->columns)
		canvas_puts_right(c, c->columns - 1, 0, STYLE_HEADER, right);
	return (struct rect){0, 1, c->columns, bottom - 1};
}

struct bytes short_client_name(const char *name)
{
	name += strncmp(name, "kube-", 5) == 0 ? 5 : 0;
	const char *end = strstr(name, "-controller");

	end = end ? end : strstr(name, " (");
	return end && end > name ? (struct bytes){name, (size_t)(end - name)} : bytes_of(name);
}
