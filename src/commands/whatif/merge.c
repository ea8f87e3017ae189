/* Columns are merged in two steps, so that each stands for all combinations of its kinds and members:
 * first the equal kinds of one member, and then the equal members of one role.
 *
 * A table with keys is merged twice: by its keys for the numbers, and by its cells for what is shown. */
#include "commands/whatif/merge.h"

#include "base/text.h"
#include "commands/whatif/numbering.h"

enum { DETAILS_MAX = 3 };

/* In the order of the columns. */
enum role { ROLE_LEADER, ROLE_ASKED, ROLE_FOLLOWER, ROLE_LEARNER, ROLE_CLIENT, ROLE_COUNT };

struct group {
	size_t fault; /* the first */
	enum role role;
	unsigned kinds;	  /* bit i: enum injected_kind i */
	unsigned members; /* bit i: S(i) */
};

typedef VEC(struct group) group_list;

enum merge_by { BY_KEYS, BY_CELLS };

struct merging {
	struct whatif *w;
	const struct world *start;
	uint16_t endpoints;
};

/* Runs without a key have an empty one. */
static bool runs_are_equal(const struct whatif_run *a, const struct whatif_run *b, enum merge_by by)
{
	if (by == BY_KEYS)
		return bytes_eq(buf_bytes(&a->key), buf_bytes(&b->key));
	return bytes_eq(buf_bytes(&a->text), buf_bytes(&b->text));
}

/* --- rows */

static bool moments_differ(const struct whatif *w, size_t a, size_t b, enum merge_by by)
{
	for (size_t i = 0; i < w->faults.n; i++)
		if (!runs_are_equal(whatif_run_at(w, a, i), whatif_run_at(w, b, i), by))
			return true;
	return false;
}

/* `moment` must be at least 1. */
static bool begins_row(const struct whatif *w, size_t moment)
{
	return whatif_is_before_request(&w->moments.v[moment - 1]) ||
	       moments_differ(w, moment - 1, moment, BY_CELLS);
}

static void number_moments(struct whatif *w)
{
	whatif_index_list *numbered = &w->numbered_moments;

	for (size_t moment = 0; moment < w->moments.n; moment++) {
		if (!numbering_has_key(w, moment, 0) || w->moments.v[moment].is_catching_up)
			continue;
		if (!numbered->n ||
		    moments_differ(w, numbered->v[numbered->n - 1], moment, BY_KEYS))
			vec_push(numbered, moment);
	}
}

static bool is_listed(const struct whatif *w, size_t first, size_t moment)
{
	for (size_t i = first; i < moment; i++)
		if (bytes_eq(buf_bytes(&w->moments.v[i].brief),
			     buf_bytes(&w->moments.v[moment].brief)))
			return true;
	return false;
}

/* Of the moments from `first` to end - 1, the last that is a time; `first` if no other is. */
static size_t last_time(const struct whatif *w, size_t first, size_t end)
{
	size_t last = end - 1;

	while (last > first && !w->moments.v[last].is_time)
		last--;
	return last;
}

/* The row merges the moments from row->moment to end - 1. */
static void describe_row(struct whatif_row *row, const struct whatif *w, size_t end)
{
	const struct whatif_moment *first = &w->moments.v[row->moment];
	const struct whatif_moment *last = &w->moments.v[last_time(w, row->moment, end)];

	if (!first->is_time && first->ms) {
		time_put_clock(&row->label, first->ms);
		buf_puts(&row->label, ": ");
	}
	buf_put_bytes(&row->label, buf_bytes(&first->label));
	if (last != first) {
		buf_printf(first->is_time ? &row->label : &row->detail, "%s %s",
			   first->is_time ? " to" : "up to", buf_str(&last->label));
		return;
	}
	if (end == w->moments.n && end - row->moment > 1) {
		buf_puts(&row->detail, "or later");
		return;
	}
	for (size_t i = row->moment + 1, listed = 0; i < end && listed < DETAILS_MAX; i++)
		if (w->moments.v[i].brief.n && !is_listed(w, row->moment, i)) {
			buf_printf(&row->detail, "%s%s", listed ? ", " : "",
				   buf_str(&w->moments.v[i].brief));
			listed++;
		}
}

static void merge_rows(struct whatif *w)
{
	number_moments(w);
	for (size_t first = 0, end; first < w->moments.n; first = end) {
		struct whatif_row row = {.moment = first};

		for (end = first + 1; end < w->moments.n && !begins_row(w, end);)
			end++;
		numbering_name_row(w, &row);
		describe_row(&row, w, end);
		vec_push(&w->rows, row);
	}
}

/* --- groups of faults */

static bool faults_are_equal(const struct whatif *w, size_t a, size_t b, enum merge_by by)
{
	for (size_t i = 0; i < w->moments.n; i++)
		if (!runs_are_equal(whatif_run_at(w, i, a), whatif_run_at(w, i, b), by))
			return false;
	return true;
}

static enum role role_of(const struct merging *m, struct injected_fault fault)
{
	if (injected_hits_client(fault))
		return ROLE_CLIENT;
	if (fault.member == world_leader(m->start))
		return ROLE_LEADER;
	if (m->endpoints >> fault.member & 1)
		return ROLE_ASKED;
	return server_is_learner(world_member(m->start, fault.member)) ? ROLE_LEARNER
								       : ROLE_FOLLOWER;
}

/* Merges groups of one role that have the same members or, with by_kinds, the same kinds. */
static void merge_groups(const struct whatif *w, group_list *groups, bool by_kinds,
			 enum merge_by by)
{
	for (size_t i = 0; i < groups->n; i++)
		for (size_t k = i + 1; k < groups->n;) {
			struct group *a = &groups->v[i], *b = &groups->v[k];

			if (a->role != b->role ||
			    (by_kinds ? a->kinds != b->kinds : a->members != b->members) ||
			    !faults_are_equal(w, a->fault, b->fault, by)) {
				k++;
				continue;
			}
			a->kinds |= b->kinds;
			a->members |= b->members;
			vec_remove(groups, k);
		}
}

/* Returns the groups in the order of the columns.  Free them with vec_free. */
static group_list find_groups(const struct merging *m, enum merge_by by)
{
	const struct whatif *w = m->w;
	group_list groups = {0};

	for (enum role role = 0; role < ROLE_COUNT; role++)
		for (size_t i = 0; i < w->faults.n; i++) {
			struct injected_fault f = w->faults.v[i];

			if (role_of(m, f) == role &&
			    (by == BY_CELLS || numbering_has_key(w, w->moments.n - 1, i)))
				vec_push(&groups,
					 ((struct group){i, role, 1U << f.kind, 1U << f.member}));
		}
	merge_groups(w, &groups, false, by);
	merge_groups(w, &groups, true, by);
	return groups;
}

/* --- columns */

/* "S2", "S2 or S4", "S2-S5" */
static void put_members(struct buf *out, unsigned members)
{
	bool is_pair = __builtin_popcount(members) == 2;
	const char *separator = "";

	for (unsigned n = 1; members >> n; n++) {
		unsigned last = n;

		if (!(members >> n & 1))
			continue;
		while (members >> (last + 1) & 1)
			last++;
		buf_printf(out, "%sS%u", separator, n);
		separator = is_pair ? " or " : ",";
		if (last > n + 1) {
			buf_printf(out, "-S%u", last);
			n = last;
		}
	}
}

static void put_one_of(struct buf *out, unsigned members)
{
	buf_puts(out, __builtin_popcount(members) > 2 ? "one of " : "");
	put_members(out, members);
}

static enum injected_kind first_kind(unsigned kinds)
{
	return (enum injected_kind)__builtin_ctz(kinds);
}

static void put_targets(struct buf *out, const struct group *g)
{
	buf_puts(out, g->role == ROLE_CLIENT ? "from " : "");
	if (g->kinds >> INJECT_ISOLATE_CLIENT & 1)
		buf_puts(out, "all");
	else
		put_one_of(out, g->members);
}

static void name_column(struct whatif_column *c, const struct group *g, const struct merging *m)
{
	static const char *const roles[] = {"the leader", "the endpoint", "a follower", "a learner",
					    "the client"};
	enum injected_kind first = m->w->faults.v[g->fault].kind;
	unsigned others = g->kinds & ~(1U << first);
	bool is_every_kind = __builtin_popcount(others) > 1;
	bool has_role = g->role != ROLE_FOLLOWER || world_leader(m->start);

	buf_puts(&c->header[0], has_role ? roles[g->role] : "a member");
	buf_puts(&c->header[1], is_every_kind ? "any fault" : injected_row(first)->verb);
	if (g->role == ROLE_CLIENT || is_every_kind) {
		buf_puts(&c->header[2], is_every_kind ? "of " : "");
		put_targets(&c->header[2], g);
		return;
	}
	buf_putc(&c->header[1], ' ');
	put_targets(&c->header[1], g);
	if (others)
		buf_printf(&c->header[2], "or %s", injected_row(first_kind(others))->verb);
}

static bool changes_nothing(const struct whatif *w, size_t fault)
{
	for (size_t i = 0; i < w->moments.n; i++)
		if (!whatif_run_at(w, i, fault)->is_unchanged)
			return false;
	return true;
}

/* The members none of whose faults changes anything, as bits. */
static unsigned harmless_members(const struct whatif *w)
{
	unsigned members = 0, harmful = 0;

	for (size_t i = 0; i < w->faults.n; i++) {
		if (injected_hits_client(w->faults.v[i]))
			continue;
		members |= 1U << w->faults.v[i].member;
		harmful |= changes_nothing(w, i) ? 0 : 1U << w->faults.v[i].member;
	}
	return members & ~harmful;
}

/* "kill or power off S2" */
static void put_group(struct buf *out, const struct group *g)
{
	for (unsigned left = g->kinds; left; left &= left - 1)
		buf_printf(out, "%s%s ", left == g->kinds ? "" : "or ",
			   injected_row(first_kind(left))->verb);
	put_targets(out, g);
}

static bool are_client_faults_harmless(const struct whatif *w)
{
	for (size_t i = 0; i < w->faults.n; i++)
		if (injected_hits_client(w->faults.v[i]) && !changes_nothing(w, i))
			return false;
	return true;
}

static void put_unchanged(struct buf *out, const group_list *omitted, const struct whatif *w)
{
	unsigned harmless = harmless_members(w);
	scoped(buf) others = {0};

	for (size_t i = 0; i < omitted->n; i++) {
		struct group g = omitted->v[i];

		g.members &= g.role == ROLE_CLIENT ? ~0U : ~harmless;
		bool is_any_cut = g.role == ROLE_CLIENT && are_client_faults_harmless(w);
		if (!g.members)
			continue;
		buf_puts(&others, others.n || harmless ? ", " : "");
		if (is_any_cut) { /* the client's groups are the last */
			buf_puts(&others, "cutting off the client");
			break;
		}
		put_group(&others, &g);
	}
	buf_puts(out, others.n ? "These faults change nothing: " : "No ");
	if (harmless) {
		buf_puts(out, others.n ? "any fault of " : "fault of ");
		put_members(out, harmless);
	}
	buf_printf(out, "%s.", others.n ? buf_str(&others) : " changes the result");
}

/* If no fault changes anything, the table keeps its columns. */
static void merge_columns(const struct merging *m)
{
	struct whatif *w = m->w;
	group_list keyed = find_groups(m, BY_KEYS), groups = find_groups(m, BY_CELLS),
		   omitted = {0};
	bool has_change = false;

	for (size_t i = 0; i < keyed.n; i++)
		vec_push(&w->numbered_faults, keyed.v[i].fault);
	for (size_t i = 0; i < groups.n; i++)
		has_change |= !changes_nothing(w, groups.v[i].fault);
	for (size_t i = 0; i < groups.n; i++) {
		size_t fault = groups.v[i].fault;
		struct whatif_column column = {.fault = fault,
					       .number = numbering_of_column(w, fault)};

		if (has_change && changes_nothing(w, fault)) {
			vec_push(&omitted, groups.v[i]);
			continue;
		}
		name_column(&column, &groups.v[i], m);
		vec_push(&w->columns, column);
	}
	if (omitted.n)
		put_unchanged(&w->unchanged, &omitted, w);
	vec_free(&keyed);
	vec_free(&groups);
	vec_free(&omitted);
}

void whatif_merge(struct whatif *w, const struct world *start, uint16_t endpoints)
{
	merge_rows(w);
	merge_columns(&(struct merging){w, start, endpoints});
}
