/* With Kubernetes, healthy members share one row (kubernetes.h).
 *
 *   ▲S1 ○S2 ○S3  revision 87  …[88 grant][89 txn  ][90 txn  ]
 */
#include <inttypes.h>
#include <string.h>

#include "tui/diagrams/sheet.h"
#include "tui/layout/marks.h"
#include "tui/panes/kube/kubernetes.h"
#include "tui/panes/parts.h"

enum { MEMBERS_IN_A_ROW = 3, SHORT_BADGE_COLUMNS = 3 };

static bool members_are_healthy(const struct world *w)
{
	for (unsigned i = 0; i < w->nmembers; i++)
		if (w->members[i]->condition != MEMBER_UP || member_has_disk_fault(w->members[i]) ||
		    w->members[i]->cluster != w->members[0]->cluster)
			return false;
	return world_leader(w) && !w->faulty;
}

bool members_agree(const struct world *w)
{
	for (unsigned i = 1; i < w->nmembers; i++)
		if (server_last_index(w->members[i]) != server_last_index(w->members[0]) ||
		    w->members[i]->applied != w->members[0]->applied)
			return false;
	return members_are_healthy(w);
}

bool members_share_a_row(const struct scene *s)
{
	if (s->w->nmembers == 1)
		return members_are_healthy(s->w);
	return s->w->nmembers <= MEMBERS_IN_A_ROW && members_are_healthy(s->w) &&
	       !(s->outline.has_fixed_layout && s->outline.names_member);
}

void draw_shared_log(const struct scene *s, struct canvas *c, int y)
{
	const struct member *leader = world_member(s->w, world_counters_member(s->w));
	scoped(buf) revision = {0};
	int x = 1, cells = s->l.log.x[0];

	for (unsigned i = 1; i <= s->w->nmembers; i++) {
		draw_selectable(s, c, (struct rect){x - 1, y, 1 + SHORT_BADGE_COLUMNS, 1},
				(struct selection){.kind = SELECT_MEMBER, .id = i});
		x = draw_badge(c, x, y, SHORT_BADGE_COLUMNS, s->w, world_member(s->w, i)) + 1;
	}
	if (!title_add(&revision, cells - x - 2, "revision %" PRId64, leader->store.current_rev))
		title_add(&revision, cells - x - 1, "rev %" PRId64, leader->store.current_rev);
	if (revision.n)
		hide_numbers(s, revision.p);
	canvas_puts(c, x, y, STYLE_NORMAL, buf_str(&revision));
	sheet_member(s, c, y, leader);
}
