/* Each member's last Status, as a card or a row, and its role in each of the past seconds. */
#include <inttypes.h>
#include <stdio.h>

#include "base/go/number.h"
#include "tui/layout/card.h"
#include "tui/panes/observed/observed.h"

enum { NAME_COLUMNS = 15, ID_COLUMNS = 17, NUMBERS_COLUMNS = 30, CARD_ROWS = 5, CARD_ROWS_MAX = 6 };

static const struct {
	const char *word, *mark;
	enum style style;
	enum role role;
} roles[] = {
    [OBSERVED_NOT_DIALED] = {"not dialed", " ", STYLE_HINT, ROLE_LEARNER},
    [OBSERVED_SILENT] = {"no response", MARK_LOST, STYLE_ERROR, ROLE_DOWN},
    [OBSERVED_NO_RAFT] = {"responds", "─", STYLE_NORMAL, ROLE_FOLLOWER},
    [OBSERVED_LEADERLESS] = {"no leader", "?", STYLE_CANDIDATE, ROLE_CANDIDATE},
    [OBSERVED_HAS_LEADER] = {"responds", "─", STYLE_NORMAL, ROLE_FOLLOWER},
    [OBSERVED_LEARNER] = {"learner", ".", STYLE_LEARNER, ROLE_LEARNER},
    [OBSERVED_FOLLOWER] = {"follower", "─", STYLE_NORMAL, ROLE_FOLLOWER},
    [OBSERVED_LEADER] = {"LEADER", "L", STYLE_LEADER, ROLE_LEADER},
};

static const char *state_word(const struct observed_member *m)
{
	return m->role == OBSERVED_NOT_DIALED && !m->started ? "unstarted" : roles[m->role].word;
}

static struct member_name name_of(const struct observation *o, const struct observed_member *m)
{
	struct member_name name = {.text = bytes_of(m->name)};

	for (unsigned i = 0; i < o->nmembers; i++)
		member_name_distinguish(&name, bytes_of(o->members[i].name));
	return name;
}

static bool any_has_diverged(const struct observation *o)
{
	for (unsigned i = 0; i < o->nmembers; i++)
		if (observed_has_diverged(&o->members[i]))
			return true;
	return false;
}

/* Returns false, and appends nothing, if the member's Status is current. */
static bool put_why_no_status(struct buf *out, const struct observation *o,
			      const struct observed_member *m)
{
	if (m->role == OBSERVED_NOT_DIALED && !m->started)
		buf_puts(out, m->peer_url ? m->peer_url : "");
	else if (m->role == OBSERVED_NOT_DIALED)
		buf_puts(out, m == observed_leader(o) ? "leader; see --cluster" : "see --cluster");
	else if (m->role == OBSERVED_SILENT && m->silent_ms < 0)
		buf_puts(out, m->failure ? m->failure : "so far");
	else if (m->role == OBSERVED_SILENT)
		buf_printf(out, "for %" PRId64 " s", m->silent_ms / 1000);
	else if (m->role == OBSERVED_NO_RAFT)
		buf_puts(out, "no Raft state");
	else if (!m->status)
		buf_puts(out, "Status needs the root role");
	else
		return false;
	return true;
}

/* ---- cards ---- */

static void set_right(struct card_line *line, enum style style, struct buf *text)
{
	snprintf(line->right, sizeof line->right, "%s", buf_str(text));
	line->right_style = style;
	buf_clear(text);
}

static void add_status(struct card *card, const struct observed_member *m, int columns)
{
	enum { ROOM_FOR_TWO = 26 };
	scoped(buf) text = {0};

	print_size(&text, m->status->db_size);
	struct card_line *line = card_add(card, "%s", text.p);
	buf_clear(&text);
	if (columns >= ROOM_FOR_TWO) {
		line->part = m->status->db_size_in_use;
		line->whole = m->status->db_size;
		print_size(&text, m->status->db_size_in_use);
		buf_puts(&text, " in use");
		set_right(line, STYLE_NORMAL, &text);
	}
	line = card_add(card, "applied %" PRIu64, m->status->raft_applied_index);
	if (m->lag)
		buf_printf(&text, "lag %" PRIu64, m->lag);
	else if (columns >= ROOM_FOR_TWO)
		buf_printf(&text, "%" PRId64 " ms", m->latency_ms);
	set_right(line, m->lag ? STYLE_ERROR_TEXT : STYLE_HINT, &text);
	line = card_add(card, "revision %" PRId64, m->revision);
	if (observed_has_diverged(m))
		line->left_style = STYLE_ERROR_TEXT;
	buf_puts(&text, columns >= ROOM_FOR_TWO ? m->status->version : "");
	set_right(line, STYLE_HINT, &text);
}

static void draw_member_card(const struct observation *o, struct canvas *c, struct rect r,
			     const struct observed_member *m)
{
	struct card card = {.name = name_of(o, m),
			    .role = roles[m->role].role,
			    .role_text = state_word(m),
			    .term = m->role > OBSERVED_SILENT ? m->term : 0};
	scoped(buf) text = {0};

	if (m->id)
		card_add(&card, "%" PRIx64, m->id)->left_style = STYLE_HINT;
	if (put_why_no_status(&text, o, m))
		card_add(&card, "%s", text.p);
	else
		add_status(&card, m, card_text_columns(r.w));
	if (m->role == OBSERVED_SILENT && m->silent_ms >= 0 && m->failure)
		card_add(&card, "%s", m->failure)->left_style = STYLE_ERROR_TEXT;
	draw_card(c, r, &card);
}

/* ---- rows ---- */

static void draw_name(struct canvas *c, int x, int y, int columns, struct member_name name)
{
	scoped(buf) text = {0};

	member_name_put(c, &text, name, columns);
	canvas_puts(c, x, y, STYLE_NORMAL, buf_str(&text));
}

/* The newest second is at the right end of the row. */
static void draw_samples(struct canvas *c, struct rect r, const struct observed_member *m)
{
	for (int age = 0; age < OBSERVED_SECONDS && age < r.w; age++) {
		struct member_sample sample = m->samples[age];
		canvas_puts(c, r.x + r.w - 1 - age, r.y,
			    sample.lagging ? STYLE_CANDIDATE : roles[sample.role].style,
			    sample.lagging ? "~" : roles[sample.role].mark);
	}
}

/* Returns the column after it. */
static int draw_numbers(const struct observation *o, struct canvas *c, int x, int y,
			const struct observed_member *m)
{
	scoped(buf) text = {0};

	if (m->id && c->columns >= COLUMNS_STANDARD)
		canvas_printf(c, x, y, STYLE_HINT, "%" PRIx64, m->id);
	x += c->columns >= COLUMNS_STANDARD ? ID_COLUMNS : 0;
	canvas_puts(c, x, y, roles[m->role].style, state_word(m));
	x += (int)sizeof "no response";
	if (!put_why_no_status(&text, o, m)) {
		if (any_has_diverged(o))
			buf_printf(&text, "rev %" PRId64, m->revision);
		else
			print_size(&text, m->status->db_size);
		buf_printf(&text, "  applied %" PRIu64, m->status->raft_applied_index);
		if (m->lag)
			buf_printf(&text, "  lag %" PRIu64, m->lag);
	}
	draw_bytes(c, x, y, NUMBERS_COLUMNS, STYLE_NORMAL, buf_bytes(&text), false);
	return x + NUMBERS_COLUMNS;
}

static void draw_details(struct canvas *c, struct rect r, const struct observed_member *m)
{
	scoped(buf) text = {0};

	buf_printf(&text, "  %s  %s", m->url, m->failure ? m->failure : "");
	if (m->role > OBSERVED_NO_RAFT)
		buf_printf(&text, "%" PRId64 " ms  term %" PRIu64, m->latency_ms, m->term);
	if (m->role > OBSERVED_NO_RAFT && m->status) {
		buf_printf(&text, "  revision %" PRId64 "  ", m->revision);
		print_size(&text, m->status->db_size_in_use);
		buf_printf(&text, " in use  %s", m->status->version);
	}
	observed_draw_row(c, r, 1, STYLE_HINT, text.p);
}

/* Below cards, a row has only the URL and the samples. */
static void draw_rows(const struct observation *o, struct canvas *c, struct rect r, bool has_cards)
{
	int n = (int)o->nmembers, pitch = !has_cards && r.h >= 2 * n ? 2 : 1, names = 0, urls = 0;

	for (const struct observed_member *m = o->members; m < o->members + n; m++) {
		names = clamp_int((int)strlen(m->name), names, has_cards ? r.w / 3 : NAME_COLUMNS);
		urls = clamp_int(m->url ? (int)strlen(m->url) : 0, urls, r.w / 2);
	}
	for (int i = 0; i < n && i < r.h; i++) {
		const struct observed_member *m = &o->members[i];
		int y = r.y + i * pitch, x = r.x + names + 2;
		draw_name(c, r.x + 1, y, names, name_of(o, m));
		if (has_cards)
			draw_bytes(c, x, y, urls, STYLE_HINT, bytes_of(m->url ? m->url : ""), true);
		x = 1 + (has_cards ? x + urls : draw_numbers(o, c, x, y, m));
		draw_samples(c, (struct rect){x, y, r.x + r.w - 1 - x, 1}, m);
		if (pitch > 1 && m->url)
			draw_details(c, (struct rect){r.x, y, r.w, pitch}, m);
	}
}

static void draw(const struct scene *s, struct canvas *c, struct rect r, int titled)
{
	const struct observation *o = observation_of(s->w);
	int n = (int)o->nmembers, card_rows = min_int(r.h - n, CARD_ROWS_MAX);

	if (!titled || card_rows < CARD_ROWS || n * CARD_MIN_COLUMNS > r.w)
		card_rows = 0;
	for (int i = 0; i < n && card_rows; i++)
		draw_member_card(o, c, card_place((struct rect){r.x, r.y, r.w, card_rows}, i, n),
				 &o->members[i]);
	draw_rows(o, c, (struct rect){r.x, r.y + card_rows, r.w, r.h - card_rows}, card_rows > 0);
	if (titled)
		draw_title(s, c, &observed_members_pane, r.x, r.w, "",
			   "each second: L leader  ~ lag  ? no leader  × no response");
}

static size_t lines(const struct scene *s, struct rect body)
{
	(void)s, (void)body;
	return 1;
}

const struct pane observed_members_pane = {
    .number = PANE_MEMBERS,
    .name = "members",
    .title = "MEMBERS",
    .draw = draw,
    .lines = lines,
};
