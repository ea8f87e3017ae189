/* partition, cut and heal: who hears whom. */
#include <stdio.h>

#include "shell/interpreter/command.h"
#include "commands/faults/arguments.h"
#include "commands/faults/faults.h"
#include "commands/simulator/name_list.h"
#include "shell/interpreter/timed_fault.h"

enum { CUT_ONEWAY, CUT_AFTER, CUT_FLAGS };

static const struct flag_row cut_flags[CUT_FLAGS] = {
    [CUT_ONEWAY] = {.name = "oneway",
		    .orders_arguments = true,
		    .type = FLAG_BOOL,
		    .help = "make the cut asymmetric, or one-way: drop only the packets from the "
			    "first <end> to the second; the other direction stalls after 300 ms, "
			    "because TCP gets no acknowledgements"},
    [CUT_AFTER] = TIMED_FAULT_FLAG,
};

/* The parts of a partition: 0 is for those who are not named. */
struct parts {
	uint8_t of[LINK_ENDS];
};

/* Reads one list: S1,S2 or client,S1. */
static bool read_part(struct shell *s, struct job *j, struct bytes list, uint8_t number,
		      struct parts *parts)
{
	for (;;) {
		const char *comma = list.n ? memchr(list.p, ',', list.n) : NULL;
		struct bytes one = {list.p, comma ? (size_t)(comma - list.p) : list.n};
		unsigned end;

		if (!command_link_end(s, j, one, &end))
			return false;
		if (parts->of[end] && parts->of[end] != number) {
			command_fail(s, j, STATUS_BAD_ARGS,
				     "%.*s is in two groups: name each member once, as in "
				     "`partition S1,S2 S3`",
				     (int)one.n, one.p);
			return false;
		}
		parts->of[end] = number;
		if (!comma)
			return true;
		list = (struct bytes){comma + 1, (size_t)(list.p + list.n - comma - 1)};
	}
}

/* Reads `S1 | S2 S3`, as the screen prints a partition: only a bar begins another group. */
static bool read_barred_parts(struct shell *s, struct job *j, const struct parsed *p,
			      struct parts *parts)
{
	unsigned number = 1;

	for (size_t i = 0; i < p->args.n; i++) {
		struct bytes rest = p->args.v[i], list;

		for (bool has_bar = true; has_bar; number += has_bar && number < UINT8_MAX) {
			const char *bar = rest.n ? memchr(rest.p, '|', rest.n) : NULL;

			has_bar = bar != NULL;
			list = (struct bytes){rest.p, bar ? (size_t)(bar - rest.p) : rest.n};
			rest = (struct bytes){rest.p + list.n + has_bar, rest.n - list.n - has_bar};
			if (list.n && !read_part(s, j, list, (uint8_t)number, parts))
				return false;
		}
	}
	return true;
}

static bool read_parts(struct shell *s, struct job *j, const struct parsed *p, struct parts *parts)
{
	for (size_t i = 0; i < p->args.n; i++)
		if (bytes_find(p->args.v[i], BYTES("|")))
			return read_barred_parts(s, j, p, parts);
	if (!command_arguments(s, j, p, 1, MEMBERS_MAX))
		return false;
	for (size_t i = 0; i < p->args.n; i++)
		if (!read_part(s, j, p->args.v[i], (uint8_t)(i + 1), parts))
			return false;
	return true;
}

static bool separates(const struct world *w, const struct parts *parts)
{
	for (unsigned m = 2; m <= w->nmembers; m++)
		if (parts->of[m] != parts->of[1])
			return true;
	return parts->of[LINK_CLIENT] && parts->of[LINK_CLIENT] != parts->of[1];
}

/* partition S3: S3 alone; partition S1,S2 S3: two parts, and who is not named stays with the rest.
 * A client that is not named reaches everybody. */
static void run_partition(struct shell *s, struct job *j, const struct parsed *p)
{
	struct parts parts = {{0}};

	if (timed_fault_schedule(s, j, p))
		return;
	if (!read_parts(s, j, p, &parts) || !follower_is_distinct(s, j, p->args.v, p->args.n))
		return;
	if (!separates(s->w, &parts))
		command_note(s, "all members are in one group, so no link is cut; separate the "
				"groups with spaces, as in `partition S1,S2 S3`");
	sim_partition(s->w, parts.of + 1);
	for (unsigned m = 1; parts.of[LINK_CLIENT] && m <= s->w->nmembers; m++)
		if (parts.of[m] != parts.of[LINK_CLIENT])
			sim_cut(s->w, LINK_CLIENT, m, false);
	command_end(j);
}

static void run_cut(struct shell *s, struct job *j, const struct parsed *p)
{
	unsigned a, b;

	if (timed_fault_schedule(s, j, p))
		return;
	if (!command_arguments(s, j, p, 2, 2) || !command_link_end(s, j, p->args.v[0], &a) ||
	    !command_link_end(s, j, p->args.v[1], &b))
		return;
	if (a == b) {
		command_fail(s, j, STATUS_BAD_ARGS,
			     "cut needs two different ends, as in `cut S1 S2` or `cut client S1`");
		return;
	}
	sim_cut(s->w, a, b, flag_bool(p, CUT_ONEWAY));
	command_end(j);
}

static void run_heal(struct shell *s, struct job *j, const struct parsed *p)
{
	if (timed_fault_schedule(s, j, p))
		return;
	if (!command_arguments(s, j, p, 0, 0))
		return;
	sim_heal(s->w);
	command_end(j);
}

const struct command_row cmd_partition = {
    .name = "partition",
    .is_basic_fault = true,
    .group = GROUP_FAULTS,
    .usage = "partition <members>...",
    .summary = "Splits the network into groups that cannot reach each other",
    .description = "Each argument is a group: a comma-separated list of members. You can also "
		   "separate groups with bars: `partition S1 | S2 S3`. The members that "
		   "you do not list form one more group, so `partition S3` isolates S3. By "
		   "default, clients can still reach every member. If you add `client` to a group, "
		   "they can reach only the members of that group. Partitions add up until `heal`.",
    .example = "partition S1,S2 S3",
    .offers = {{OFFER_CONNECTED_MEMBER, "@", "cut it off from the others"}},
    .arguments = "@member ...",
    .flags = timed_fault_flags,
    .nflags = 1,
    .run = run_partition,
};

const struct command_row cmd_cut = {
    .name = "cut",
    .is_basic_fault = true,
    .group = GROUP_FAULTS,
    .usage = "cut <end> <end> [--oneway]",
    .summary = "Cuts one network link",
    .description = "Each end of the link is a member, or `client` for all clients. `heal` "
		   "repairs the link. To disconnect only a watcher, use `drop`. In `etcdscope "
		   "serve`, `cut CLIENT [MEMBER]` disconnects one real client.",
    .example = "cut S1 S2 --oneway",
    .arguments = "@end|@client @end",
    .flags = cut_flags,
    .nflags = CUT_FLAGS,
    .run = run_cut,
};

const struct command_row cmd_heal = {
    .name = "heal",
    .is_basic_fault = true,
    .group = GROUP_FAULTS,
    .usage = "heal",
    .summary = "Removes all partitions and repairs all cut links",
    .description = "Latency and message loss are not affected. To remove them, use `net --reset`.",
    .example = "heal",
    .offers = {{OFFER_CUT_OFF_MEMBER, "", "repair all links"}},
    .flags = timed_fault_flags,
    .nflags = 1,
    .run = run_heal,
};

/* ---- in random schedules ---- */

/* Two or three parts, two of them not empty. */
static void draw_partition(struct drawing *d, struct action *a)
{
	unsigned parts = draw_below(d, 6) ? 2 : ACT_GROUPS;

	for (unsigned i = 0; i < d->members; i++)
		a->group[i] = (uint8_t)draw_below(d, parts);
	a->peer = (uint8_t)d->members;
	a->group[a->member ? a->member - 1 : 0] = 0;
	a->group[a->member % d->members] = 1;
}

/* The command names only members that there are, and two groups. */
static bool partition(struct world *w, struct action *a)
{
	bool divides = false;

	if (a->peer > w->nmembers)
		a->peer = (uint8_t)w->nmembers;
	for (unsigned i = 1; i < a->peer; i++)
		divides |= a->group[i] != a->group[0];
	if (divides)
		sim_partition(w, a->group);
	return divides;
}

static void print_partition(struct buf *out, const struct action *a)
{
	buf_puts(out, "partition");
	for (int g = 0; g < ACT_GROUPS; g++) {
		bool first = true;
		for (unsigned i = 0; i < MEMBERS_MAX; i++)
			if (a->peer > i && a->group[i] == g) {
				buf_printf(out, "%sS%u", first ? " " : ",", i + 1);
				first = false;
			}
	}
	buf_putc(out, '\n');
}

const struct fault fault_partition = {
    .often = {{ACT_PARTITION, 2, CLASS_PARTITION}},
    .of_all = true,
    .draw = draw_partition,
    .strike = partition,
    .print = print_partition,
};

static void draw_cut(struct drawing *d, struct action *a)
{
	if (d->sequel && d->sequel->kinds[0] == ACT_CUT) { /* who serves the latest watch */
		a->member = 0;
		a->peer = d->pinned;
	} else if (draw_below(d, 6) == 0) {
		a->peer = 0; /* the client */
		a->flag2 = draw_below(d, 2);
	}
}

/* peer 0: the client; flag2: the other direction. */
static bool cut(struct world *w, struct action *a)
{
	unsigned from = a->flag2 ? a->peer : a->member, to = a->flag2 ? a->member : a->peer;

	if (a->peer == a->member || a->peer > w->nmembers)
		return false;
	sim_cut(w, from, to, a->flag);
	return true;
}

static void print_cut(struct buf *out, const struct action *a)
{
	char ends[2][8] = {{0}, "client"};

	snprintf(ends[0], sizeof ends[0], "S%u", a->member);
	if (a->peer)
		snprintf(ends[1], sizeof ends[1], "S%u", a->peer);
	buf_printf(out, "cut %s %s%s\n", ends[a->flag2], ends[!a->flag2],
		   a->flag ? " --oneway" : "");
}

const struct fault fault_cut = {
    .often = {{ACT_CUT, 3, CLASS_CUT}}, .draw = draw_cut, .strike = cut, .print = print_cut};

static bool heal(struct world *w, struct action *a)
{
	(void)a;
	sim_heal(w);
	return true;
}

static void print_heal(struct buf *out, const struct action *a)
{
	(void)a;
	buf_puts(out, "heal\n");
}

static bool end_cuts(const struct world *w, unsigned member, struct action *a)
{
	(void)w;
	a->kind = ACT_HEAL;
	return !member;
}

const struct fault fault_heal = {
    .often = {{ACT_HEAL, 5, 0}},
    .of_all = true,
    .strike = heal,
    .print = print_heal,
    .end = end_cuts,
};
