/* With Kubernetes, healthy members share one row (kubernetes.h).
 *
 *   ▲S1 ○S2 ○S3  revision 87  …[88 grant][89 txn  ][90 txn  ]
 */
#include <inttypes.h>
#include <string.h>

#include "tui/diagrams/sheet.h"
#include "tui/panes/kubernetes.h"
#include "tui/panes/parts.h"

enum { MEMBERS_IN_A_ROW = 3, INPUTS_READ = 256 };

static bool members_are_healthy(const struct world *w)
{
	struct buf fault = {0};
	bool up = world_leader(w) && !w->faulty;

	for (unsigned i = 0; i < w->nmembers; i++) {
		up = up && w->members[i]->condition == MEMBER_UP;
		put_disk_word(&fault, w->members[i]);
	}
	up = up && !fault.n;
	buf_free(&fault);
	return up;
}

bool members_agree(const struct world *w)
{
	for (unsigned i = 1; i < w->nmembers; i++)
		if (server_last_index(w->members[i]) != server_last_index(w->members[0]) ||
		    w->members[i]->applied != w->members[0]->applied)
			return false;
	return members_are_healthy(w);
}

/* Does a command of the demo name a member, as `kill S2` does? */
static bool demo_names_member(const struct player *p)
{
	size_t end = player_end(p).input;

	for (size_t i = 0; i < end && i < INPUTS_READ; i++) {
		const char *text = player_input_at(p, i).text;

		for (; text && (text = strstr(text, " S")); text++)
			if (text[2] >= '1' && text[2] <= '9')
				return true;
	}
	return false;
}

bool members_share_a_row(const struct scene *s)
{
	if (s->w->nmembers == 1)
		return members_are_healthy(s->w);
	return s->w->nmembers <= MEMBERS_IN_A_ROW && members_are_healthy(s->w) &&
	       !(player_is_lesson(s->p) && demo_names_member(s->p));
}

void draw_shared_log(const struct scene *s, struct canvas *c, int y, int cells)
{
	const struct member *leader = world_member(s->w, world_counters_member(s->w));
	struct buf revision = {0};
	struct sheet h;
	int x = 1;

	for (unsigned i = 1; i <= s->w->nmembers; i++) {
		enum role role = member_role(world_member(s->w, i));

		spots_anchor(s->spots, ANCHOR_MEMBER, i, x, y);
		x = canvas_printf(c, x, y, role_style(role), "%sS%u", role_glyph(role), i) + 1;
	}
	if (!title_add(&revision, cells - x - 2, "revision %" PRId64, leader->store.current_rev))
		title_add(&revision, cells - x - 1, "rev %" PRId64, leader->store.current_rev);
	if (revision.n)
		hide_numbers(s, revision.p);
	canvas_puts(c, x, y, STYLE_NORMAL, buf_str(&revision));
	buf_free(&revision);
	sheet_cut(&h, s, cells);
	sheet_member(&h, c, y, leader);
}
