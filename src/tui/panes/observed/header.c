/* The header with the verdict, and the row below it. */
#include <inttypes.h>

#include "tui/model/health.h"
#include "tui/panes/observed/observed.h"

static const enum style health_styles[] = {
    [HEALTH_UNKNOWN] = STYLE_DOWN,	 [HEALTH_GOOD] = STYLE_LEADER,
    [HEALTH_DEGRADED] = STYLE_CANDIDATE, [HEALTH_NO_SPACE] = STYLE_ERROR,
    [HEALTH_CORRUPT] = STYLE_ERROR,	 [HEALTH_DIVERGED] = STYLE_ERROR,
    [HEALTH_NO_QUORUM] = STYLE_ERROR,
};

/* The access mode is always drawn.  The verdict has priority over the time, unless the view is paused. */
void observed_draw_header(const struct observation *o, struct canvas *c, int y)
{
	scoped(buf) verdict = {0}, time = {0}, access = {0};

	if (y < 0)
		return;
	enum style style = health_styles[health_put_verdict(&verdict, o)];
	if (o->held)
		buf_printf(&time, " %s  %" PRId64 " s ago ", o->clock, o->age_ms / 1000);
	else
		buf_printf(&time, " %s  live ", o->clock);
	buf_printf(&access, " %s ", o->access);
	canvas_fill(c, (struct rect){0, y, c->columns, 1}, style, ' ');
	int end = c->columns - (int)access.n,
	    x = canvas_printf(c, 0, y, STYLE_HEADER, " %sREAL%s ",
			      c->columns >= COLUMNS_WIDE ? "etcdscope  " : "",
			      c->columns >= COLUMNS_STANDARD ? " CLUSTER" : "");
	int room = end - x - 1 - (o->held ? (int)time.n : 0);

	x = draw_bytes(c, x + 1, y, room, style, buf_bytes(&verdict), false);
	if (o->held || x + (int)time.n <= end)
		canvas_puts_right(c, end, y, style, time.p);
	canvas_puts(c, end, y, o->writable ? STYLE_CANDIDATE : STYLE_HEADER, access.p);
}

/* A member that is down counts with its last version, and a removed one does not count. */
static bool has_other_version(const struct observation *o, const char *version)
{
	for (const struct observed_member *m = o->members; m < o->members + o->nmembers; m++)
		if (m->listed && m->status && strcmp(m->status->version, version) != 0)
			return true;
	return false;
}

void observed_draw_summary(const struct observation *o, struct canvas *c, int x, int y)
{
	const struct observed_member *leader = observed_leader(o), *newest = NULL;
	scoped(buf) text = {0};

	if (y < 0)
		return;
	for (const struct observed_member *m = o->members; m < o->members + o->nmembers; m++)
		if (m->role > OBSERVED_NO_RAFT && (!newest || m->revision > newest->revision))
			newest = m;
	buf_puts(&text, o->endpoint);
	if (leader)
		buf_printf(&text, "  leader %s", leader->name);
	if (newest)
		buf_printf(&text, "  term %" PRIu64, newest->term);
	if (newest && (newest->revision || !o->store_problem))
		buf_printf(&text, "  revision %" PRId64,
			   newest->revision > o->store.current_rev ? newest->revision
								   : o->store.current_rev);
	if (newest && newest->status && has_other_version(o, newest->status->version))
		buf_puts(&text, "  mixed versions");
	else if (newest && newest->status)
		buf_printf(&text, "  etcd %s", newest->status->version);
	observed_draw_row(c, (struct rect){x, y, c->columns - x, 1}, 0, STYLE_NORMAL, text.p);
}
