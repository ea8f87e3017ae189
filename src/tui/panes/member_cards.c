/* The cards of the simulated members (parts.h). */
#include <inttypes.h>
#include <stdio.h>

#include "tui/layout/card.h"
#include "tui/model/lease_life.h"
#include "tui/panes/parts.h"

static void set_right(struct card_line *line, enum style st, struct buf *text)
{
	snprintf(line->right, sizeof line->right, "%s", buf_str(text));
	line->right_style = st;
	buf_free(text);
}

/* What the member waits for: a follower stands for election when its timer runs out. */
static void add_timer(struct card *card, const struct world *w, const struct member *m)
{
	struct buf text = {0};

	if (card->role == ROLE_DOWN) {
		time_put_clock(&text, m->since_ms);
		card_add(card, "since clock %s", buf_str(&text))->left_style = STYLE_HINT;
		buf_free(&text);
	} else if (card->role == ROLE_LEADER || card->role == ROLE_LEARNER) {
		card_add(card, card->role == ROLE_LEADER ? "sends heartbeats" : "does not vote")
		    ->left_style = STYLE_HINT;
	} else {
		struct card_line *line = card_add(card, "timeout");
		int64_t elapsed = raft_election_elapsed(m->raft);

		line->left_style = STYLE_HINT;
		line->whole = raft_randomized_timeout(m->raft);
		line->part = line->whole > elapsed ? line->whole - elapsed : 0;
		int64_t ms = line->part * w->cfg.heartbeat_ms;
		buf_printf(&text, "%" PRId64 ".%" PRId64 " s", ms / 1000, ms % 1000 / 100);
		set_right(line, elapsed > 1 ? STYLE_ACCENT_TEXT : STYLE_FRAME5, &text);
	}
}

static void add_indexes(struct card *card, const struct scene *s, const struct member *m,
			int columns)
{
	struct buf text = {0};
	uint64_t committed = server_committed(m);

	if (!title_add(&text, columns, "log %" PRIu64 "  committed %" PRIu64 "  applied %" PRIu64,
		       server_last_index(m), committed, m->applied) &&
	    !title_add(&text, columns, "log %" PRIu64 " commit %" PRIu64 " applied %" PRIu64,
		       server_last_index(m), committed, m->applied) &&
	    !title_add(&text, columns, "commit %" PRIu64 " applied %" PRIu64, committed,
		       m->applied))
		buf_printf(&text, "committed %" PRIu64, committed);
	hide_numbers(s, card_add(card, "%s", buf_str(&text))->left);
	buf_free(&text);
}

/* The one key that the step wrote or read; empty if there is none. */
static struct bytes key_of_step(const struct scene *s)
{
	const struct request *q = s->call ? s->call->req : NULL;

	if (q && q->kind == REQ_PUT)
		return q->put.key;
	return s->touch.nrows == 1 ? row_key(s->touch.rows[0].row) : (struct bytes){0};
}

static bool is_behind(const struct world *w, const struct member *m)
{
	for (unsigned i = 0; i < w->nmembers; i++)
		if (w->members[i]->store.current_rev > m->store.current_rev)
			return true;
	return false;
}

/* "revision 2      web-1 = v1" */
static void add_revision(struct card *card, const struct scene *s, const struct member *m,
			 int columns)
{
	struct card_line *line = card_add(card, "revision %" PRId64, m->store.current_rev);
	struct bytes key = key_of_step(s);
	const struct row *row = key.n ? mvcc_get(&m->store, key, m->store.current_rev) : NULL;
	bool behind = is_behind(s->w, m) && !s->v->asks;
	int room = min_int(columns - (int)strlen(line->left) - 2, CARD_TEXT - 1);
	struct buf text = {0};

	line->left_style = STYLE_CHANGED;
	hide_numbers(s, line->left);
	if (row && row_value(row).n &&
	    key_last_part(key).n + row_value(row).n + 3 <= (size_t)max_int(room, 0)) {
		text_safe(&text, key_last_part(key), false);
		buf_puts(&text, " = ");
		text_safe(&text, row_value(row), false);
	}
	if (behind && !title_add(&text, room, "behind")) {
		buf_clear(&text);
		title_add(&text, room, "behind");
	}
	if ((int)text.n > room)
		buf_clear(&text);
	set_right(line, behind ? STYLE_ERROR_TEXT : STYLE_NORMAL, &text);
}

/* A fault, or a database file that is over half its quota.  Returns false if all is well. */
static bool add_warning(struct card *card, const struct world *w, const struct member *m,
			int columns)
{
	int64_t quota = w->settings.quota_bytes;
	struct buf text = {0};

	put_member_fault(&text, w, m, columns);
	if (text.n) {
		card_add(card, "%s", buf_str(&text))->left_style = STYLE_ERROR_TEXT;
		buf_free(&text);
		return true;
	}
	if (quota <= 0 || m->file_size <= quota / 2)
		return false;
	struct card_line *line = card_add(card, "file");
	line->part = m->file_size;
	line->whole = quota;
	buf_printf(&text, "%.0f%% of quota", 100.0 * (double)m->file_size / (double)quota);
	set_right(line, m->alarms.n ? STYLE_ERROR_TEXT : STYLE_ACCENT_TEXT, &text);
	return true;
}

static void add_vote(struct card *card, const struct world *w, const struct member *m)
{
	unsigned vote = m->raft ? world_member_with_id(w, raft_vote(m->raft)) : 0;

	if (vote)
		card_add(card, "voted for S%u", vote)->left_style = STYLE_HINT;
}

/* In a card of three lines a warning takes the place of the timer. */
static void fill_card(struct card *card, const struct scene *s, const struct member *m,
		      struct rect r)
{
	int columns = card_text_columns(r.w);
	bool fourth_line = r.h - 2 >= 4;

	card->term = server_term(m);
	if (fourth_line || !add_warning(card, s->w, m, columns))
		add_timer(card, s->w, m);
	add_indexes(card, s, m, columns);
	add_revision(card, s, m, columns);
	if (fourth_line && !add_warning(card, s->w, m, columns))
		add_vote(card, s->w, m);
}

void draw_member_cards(const struct scene *s, struct canvas *c, struct rect all)
{
	for (unsigned i = 1; i <= s->w->nmembers; i++) {
		const struct member *m = world_member(s->w, i);
		struct rect r = card_place(all, (int)i - 1, (int)s->w->nmembers);
		struct card card = {
		    .name = address_name(i),
		    .role = m->condition == MEMBER_PAUSED ? ROLE_DOWN : member_role(m),
		    .role_text = member_word(m, r.w - (int)sizeof "+FS1 -term 1+" + 1)};

		if (member_has_started(m))
			fill_card(&card, s, m, r);
		else if (member_is_learner(s->w, m))
			card_add(&card, "learner");
		draw_card(c, r, &card);
		spots_add(s->spots, r, "select members %u", i);
		spots_anchor(s->spots, ANCHOR_MEMBER, i, r.x + r.w / 2, r.y);
	}
}
