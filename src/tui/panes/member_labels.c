/* Short labels for the state of members and of the links between them (parts.h). */
#include <string.h>

#include "etcd/raft/conf_set.h"
#include "sim/cluster/join.h"
#include "sim/cluster/sim.h"
#include "tui/model/partition.h"
#include "tui/panes/parts.h"

/* It learns of its removal only from a running peer, so its own state does not tell. */
bool member_is_removed(const struct world *w, const struct member *m)
{
	return m->condition == MEMBER_REMOVED ||
	       (m->condition == MEMBER_DOWN &&
		m->cluster_id == world_member(w, world_counters_member(w))->cluster_id &&
		!conf_is_voter(world_conf(w), m->id) && !member_is_learner(w, m));
}

enum role member_role_in_cluster(const struct world *w, const struct member *m)
{
	enum role own = member_role(m);

	return own == ROLE_FOLLOWER && member_is_learner(w, m) ? ROLE_LEARNER : own;
}

static const char *member_word(const struct world *w, const struct member *m, int columns)
{
	if (member_is_removed(w, m))
		return "REMOVED";
	if (m->condition == MEMBER_PAUSED)
		return "PAUSED"; /* the glyph says what it believes to be */
	if (m->condition == MEMBER_UNSTARTED)
		return "new";
	if (member_is_joining(m))
		return "joining";
	if (member_role_in_cluster(w, m) == ROLE_LEARNER)
		return "learner";
	return member_role(m) == ROLE_CANDIDATE && columns < (int)sizeof "CS1 candidate" - 1
		   ? "cand."
		   : role_word(member_role(m));
}

int draw_badge(struct canvas *c, int x, int y, int columns, const struct world *w,
	       const struct member *m)
{
	enum role role = member_role_in_cluster(w, m);
	enum style st = role_style(m->condition == MEMBER_PAUSED ? ROLE_DOWN : role);
	const char *glyph = role_glyph(role), *word = member_word(w, m, columns);

	canvas_fill(c, (struct rect){x, y, columns, 1}, st, ' ');
	if ((int)strlen(word) + 4 >
	    columns) /* in ASCII a letter before the name would read as part of it */
		canvas_printf(c, x, y, st, c->ascii ? "%s:%u" : "%sS%u", glyph, m->number);
	else
		canvas_printf(c, x, y, st, "%sS%u %s", c->ascii ? " " : glyph, m->number, word);
	return x + columns;
}

static void put_member_skew(struct buf *out, const char *before, const struct member *m)
{
	if (!m->clock.rate_ppm)
		return;
	buf_puts(out, before);
	clock_put_skew(out, &m->clock);
}

static void put_member_end(struct buf *out, const struct member *m, int columns)
{
	const char *point = kill_point_name((enum kill_point)m->kill_at);

	if (point[0] && m->raft && !title_add(out, columns, "dies at %s", point) &&
	    !title_add(out, columns, "dies: %s", point))
		buf_printf(out, "dies:%s", point);
}

bool member_is_learner(const struct world *w, const struct member *m)
{
	const struct conf_state *conf = world_conf(w);

	for (int i = 0; i < conf->nlearners; i++)
		if (conf->learners[i] == m->id)
			return true;
	return false;
}

/* A removed member follows on until it learns of its removal. */
static bool runs_after_removal(const struct world *w, const struct member *m)
{
	return member_role(m) != ROLE_DOWN && world_leader(w) &&
	       !conf_is_voter(world_conf(w), m->id) && !member_is_learner(w, m);
}

void put_member_fault(struct buf *out, const struct world *w, const struct member *m, int columns,
		      int delay_columns)
{
	if (runs_after_removal(w, m)) {
		buf_puts(out, "not a member");
		return;
	}
	put_disk_word(out, m, delay_columns);
	if (!out->n)
		put_member_end(out, m, columns);
	if (!out->n && m->condition != MEMBER_UNSTARTED)
		put_member_skew(out, columns > 24 ? "clock " : "", m);
}

bool member_has_started(const struct member *m)
{
	return m->condition != MEMBER_UNSTARTED && m->condition != MEMBER_ABSENT;
}

/* The sides of a partition, and the other cut links: ", cut S1-S2", or their number if they are many. */
static void put_cut_links(struct buf *out, const struct world *w)
{
	enum { NAMED = 3 };
	struct sides sides = network_sides(w);
	unsigned n = 0;

	if (sides.count > 1) {
		buf_puts(out, ", partition ");
		sides_put(out, &sides, w->nmembers);
	}
	size_t begin = out->n;
	for (unsigned a = 0; a <= w->nmembers; a++)
		for (unsigned b = a + 1; b <= w->nmembers; b++) {
			if (link_cut_direction(w, a, b) == CUT_NEITHER ||
			    (a != LINK_CLIENT && sides.of[a] != sides.of[b]))
				continue;
			buf_puts(out, n ? " " : ", cut ");
			n++;
			cut_put(out, link_cut_direction(w, a, b), a, b);
		}
	if (n <= NAMED)
		return;
	out->n = begin;
	buf_printf(out, ", cut %u links", n);
}

void put_links(struct buf *out, const struct world *w)
{
	unsigned slow = 0, lossy = 0, other = 0;

	if (!w->faulty)
		return;
	put_cut_links(out, w);
	for (unsigned a = 0; a <= w->nmembers; a++)
		for (unsigned b = a + 1; b <= w->nmembers; b++) {
			const struct link *x = &w->link[a][b], *y = &w->link[b][a];
			slow += x->delay_max_ms || y->delay_max_ms;
			lossy += x->loss || y->loss;
			other += x->duplicate || y->duplicate || x->reorder || y->reorder;
		}
	if (slow || lossy || other)
		buf_puts(out, ", links:");
	if (slow)
		buf_printf(out, " %u slow", slow);
	if (lossy)
		buf_printf(out, " %u lossy", lossy);
	if (other)
		buf_printf(out, " %u faulty", other);
}
