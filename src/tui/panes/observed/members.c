/* Each member's last Status, beside its role in each of the past seconds. */
#include <inttypes.h>

#include "base/go/number.h"
#include "tui/panes/observed/observed.h"

enum { NAME_COLUMNS = 15, ID_COLUMNS = 17, NUMBERS_COLUMNS = 30, PITCH_MAX = 3 };

static const struct {
	const char *word, *mark;
	enum style style;
} roles[] = {
    [OBSERVED_NOT_DIALED] = {"not dialed", " ", STYLE_HINT},
    [OBSERVED_SILENT] = {"no response", "×", STYLE_ERROR},
    [OBSERVED_LEADERLESS] = {"no leader", "?", STYLE_CANDIDATE},
    [OBSERVED_HAS_LEADER] = {"responds", "─", STYLE_NORMAL},
    [OBSERVED_LEARNER] = {"learner", ".", STYLE_LEARNER},
    [OBSERVED_FOLLOWER] = {"follower", "─", STYLE_NORMAL},
    [OBSERVED_LEADER] = {"LEADER", "L", STYLE_LEADER},
};

static void put_numbers(struct buf *out, const struct observed_member *m, bool leads)
{
	if (m->role == OBSERVED_NOT_DIALED) {
		buf_puts(out, leads ? "is the leader; see --cluster" : "see --cluster");
	} else if (m->role == OBSERVED_SILENT && m->silent_ms < 0) {
		buf_puts(out, m->failure ? m->failure : "yet");
	} else if (m->role == OBSERVED_SILENT) {
		buf_printf(out, "for %" PRId64 " s", m->silent_ms / 1000);
	} else if (!m->status) {
		buf_puts(out, "Status needs the root role");
	} else {
		print_size(out, m->status->db_size);
		buf_printf(out, "  applied %" PRIu64, m->status->raft_applied_index);
		if (m->lag)
			buf_printf(out, "  lag %" PRIu64, m->lag);
	}
}

static void put_details(struct buf *out, const struct observed_member *m)
{
	buf_printf(out, "  %s  %s", m->url, m->failure ? m->failure : "");
	if (m->role == OBSERVED_SILENT)
		return;
	buf_printf(out, "%" PRId64 " ms  term %" PRIu64, m->latency_ms, m->term);
	if (!m->status)
		return;
	buf_printf(out, "  revision %" PRId64 "  ", m->revision);
	print_size(out, m->status->db_size_in_use);
	buf_printf(out, " in use  %s", m->status->version);
}

static void draw_member(struct canvas *c, struct rect r, const struct observed_member *m,
			int name_columns, bool leads)
{
	int x = r.x + name_columns + 2;
	struct buf text = {0};

	draw_bytes(c, r.x + 1, r.y, name_columns, STYLE_NORMAL, bytes_of(m->name), true);
	if (m->id && r.w >= COLUMNS_STANDARD)
		canvas_printf(c, x, r.y, STYLE_HINT, "%" PRIx64, m->id);
	x += r.w >= COLUMNS_STANDARD ? ID_COLUMNS : 0;
	canvas_puts(c, x, r.y, roles[m->role].style, roles[m->role].word);
	x += (int)sizeof "no response";
	put_numbers(&text, m, leads);
	draw_bytes(c, x, r.y, NUMBERS_COLUMNS, STYLE_NORMAL, buf_bytes(&text), false);
	for (int age = 0, at = r.x + r.w - 2; age < OBSERVED_SECONDS && at > x + NUMBERS_COLUMNS;
	     age++, at--) {
		struct member_sample sample = m->samples[age];
		canvas_puts(c, at, r.y, sample.lagging ? STYLE_CANDIDATE : roles[sample.role].style,
			    sample.lagging ? "~" : roles[sample.role].mark);
	}
	buf_clear(&text);
	if (m->url)
		put_details(&text, m);
	observed_draw_row(c, r, 1, STYLE_HINT, buf_str(&text));
	buf_free(&text);
}

static void draw(const struct scene *s, struct canvas *c, struct rect r, int titled)
{
	const struct observation *o = observation_of(s->w);
	int n = (int)o->nmembers, pitch = clamp_int(r.h / max_int(n, 1), 1, titled ? PITCH_MAX : 2),
	    name_columns = 0;

	for (int i = 0; i < n; i++)
		name_columns =
		    clamp_int((int)strlen(o->members[i].name), name_columns, NAME_COLUMNS);
	for (int i = 0; i < n && i < r.h; i++)
		draw_member(c, (struct rect){r.x, r.y + i * pitch, r.w, pitch}, &o->members[i],
			    name_columns, &o->members[i] == observed_leader(o));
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
    .about = "each member's status, and its role over time",
    .draw = draw,
    .lines = lines,
};
