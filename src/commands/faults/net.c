/* net: links that are slow, lose messages, deliver them twice or in another order. */
#include <stdio.h>

#include "shell/interpreter/command.h"
#include "shell/interpreter/spelling.h"
#include "commands/faults/arguments.h"
#include "commands/faults/faults.h"
#include "base/go/number.h"

enum { NET_DELAY, NET_LOSS, NET_DUPLICATE, NET_REORDER, NET_ONEWAY, NET_RESET, NET_FLAGS };

static bool normal_percent(struct buf *out, struct bytes value)
{
	value.n -= value.n && value.p[value.n - 1] == '%';
	if (!normal_integer(out, value))
		return false;
	buf_putc(out, '%');
	return true;
}

static const struct flag_row flags[NET_FLAGS] = {
    [NET_DELAY] = {.name = "delay",
		   .type = FLAG_STRING,
		   .fallback = "0ms",
		   .values = "10ms|50ms|20-80ms|1s|0ms",
		   .normalize = normal_delay,
		   .help = "set the one-way latency to a fixed value such as 50ms, or to a random "
			   "value in a range such as 20-80ms"},
    [NET_LOSS] = {.name = "loss",
		  .type = FLAG_STRING,
		  .fallback = "0%",
		  .values = "5%|20%|50%|0%",
		  .normalize = normal_percent,
		  .help = "drop this percentage of messages"},
    [NET_DUPLICATE] =
	{.name = "duplicate",
	 .type = FLAG_STRING,
	 .fallback = "0%",
	 .values = "5%|20%|50%|0%",
	 .normalize = normal_percent,
	 .help =
	     "deliver this percentage of messages twice; forwarded proposals are never duplicated"},
    [NET_REORDER] = {.name = "reorder",
		     .type = FLAG_STRING,
		     .fallback = "0%",
		     .values = "5%|20%|50%|0%",
		     .normalize = normal_percent,
		     .help = "deliver this percentage of messages out of order"},
    [NET_ONEWAY] = {.name = "oneway",
		    .orders_arguments = true,
		    .type = FLAG_BOOL,
		    .help = "affect only messages sent from the first <end> to the second"},
    [NET_RESET] = {.name = "reset",
		   .type = FLAG_BOOL,
		   .help = "remove the latency and all other faults set by net"},
};

/* ---- times ---- */

static bool delay_flag(struct shell *s, struct job *j, const struct parsed *p,
		       struct link_change *c)
{
	struct bytes text = flag_text(p, NET_DELAY);

	if (!p->own[NET_DELAY].set)
		return true;
	c->fields |= LINK_DELAY;
	return command_delay(s, j, text, &c->link.delay_ms, &c->link.delay_max_ms);
}

/* ---- percentages ---- */

static bool percent_flag(struct shell *s, struct job *j, const struct parsed *p, size_t flag,
			 uint8_t field, uint8_t *out, struct link_change *c)
{
	struct bytes text = flag_text(p, flag), number = text;
	uint64_t n;

	if (!p->own[flag].set)
		return true;
	c->fields |= field;
	if (number.n && number.p[number.n - 1] == '%')
		number.n--;
	if (go_parse_uint(number, 10, &n, NULL) && n <= 100) {
		*out = (uint8_t)n;
		return true;
	}
	command_fail(
	    s, j, STATUS_BAD_ARGS,
	    "invalid --%s \"%.*s\": expected a whole percentage from 0%% to 100%%, as in --%s=20%%",
	    flags[flag].name, (int)text.n, text.p, flags[flag].name);
	return false;
}

/* ---- which link ---- */

/* Nothing: all between members; one end: all of its links with members. */
static bool read_link(struct shell *s, struct job *j, const struct parsed *p, struct link_change *c)
{
	unsigned end[2] = {LINK_MEMBERS, LINK_MEMBERS};

	for (size_t i = 0; i < p->args.n; i++)
		if (!command_link_end(s, j, p->args.v[i], &end[i]))
			return false;
	c->from = (uint8_t)end[0];
	c->to = (uint8_t)end[1];
	c->oneway = flag_bool(p, NET_ONEWAY);
	if (end[0] == end[1] && p->args.n == 2) {
		command_fail(s, j, STATUS_BAD_ARGS,
			     "net needs two different ends, as in `net S1 S2 --delay=50ms`; with "
			     "one end, it changes all links of that end");
		return false;
	}
	if (c->oneway && p->args.n == 0) {
		command_fail(s, j, STATUS_BAD_ARGS,
			     "--oneway needs a sender, as in `net S1 S2 --oneway --delay=50ms`");
		return false;
	}
	return true;
}

static bool touches_client(const struct link_change *c)
{
	return c->from == LINK_CLIENT || c->to == LINK_CLIENT;
}

static bool read_change(struct shell *s, struct job *j, const struct parsed *p,
			struct link_change *c)
{
	struct link *l = &c->link;

	if (!delay_flag(s, j, p, c) || !percent_flag(s, j, p, NET_LOSS, LINK_LOSS, &l->loss, c) ||
	    !percent_flag(s, j, p, NET_DUPLICATE, LINK_DUPLICATE, &l->duplicate, c) ||
	    !percent_flag(s, j, p, NET_REORDER, LINK_REORDER, &l->reorder, c))
		return false;
	if (flag_bool(p, NET_RESET) && c->fields) {
		command_fail(
		    s, j, STATUS_BAD_ARGS,
		    "--reset cannot be combined with --delay, --loss, --duplicate or --reorder");
		return false;
	}
	if (flag_bool(p, NET_RESET)) {
		c->fields = LINK_ALL;
	} else if (touches_client(c) && (c->fields & (LINK_DUPLICATE | LINK_REORDER))) {
		command_fail(s, j, STATUS_BAD_ARGS,
			     "--duplicate and --reorder apply only to links between members");
		return false;
	}
	return true;
}

static void net_run(struct shell *s, struct job *j, const struct parsed *p)
{
	struct link_change c = {0};

	if (!command_arguments(s, j, p, 0, 2) || !read_link(s, j, p, &c) ||
	    !read_change(s, j, p, &c))
		return;
	if (!c.fields) {
		command_fail(
		    s, j, STATUS_BAD_ARGS,
		    "net needs a flag, as in `net --delay=50ms`; `show net` lists the links");
		return;
	}
	sim_set_link(s->w, &c);
	command_end(j);
}

const struct command_row cmd_net = {
    .name = "net",
    .is_basic_fault = true,
    .group = GROUP_FAULTS,
    .usage = "net [<end> [<end>]] <flags>",
    .summary = "Adds latency or message loss to network links",
    .description =
	"Each <end> is a member, or `client` for all clients. If you give two ends, the command "
	"changes the link between them. If you give one, it changes the links between that end and "
	"every member. By default it changes all links between members. "
	"`net --reset` removes the faults between members, and `net client --reset` those of the "
	"clients; `heal` does not.",
    .example = "net S1 S2 --delay=50ms",
    .arguments = "@end @end",
    .flags = flags,
    .nflags = NET_FLAGS,
    .run = net_run,
};

/* ---- in random schedules ---- */

static uint8_t percent(struct drawing *d)
{
	static const uint8_t some[] = {0, 5, 10, 20, 50, 80};

	return some[draw_below(d, 6)];
}

static void draw_link(struct drawing *d, struct action *a)
{
	uint32_t least, most;

	a->at = (uint8_t)draw_below(d, 4);
	if (a->at == LINK_AT_ALL)
		*a = (struct action){.kind = ACT_NET, .events = a->events, .member = 1};
	a->flag2 = a->at != LINK_AT_ALL && a->at != LINK_AT_MEMBER && draw_below(d, 2);
	a->net.fields = draw_below(d, 4) ? (uint8_t)draw_below(d, LINK_ALL + 1) : 0;
	if (a->at == LINK_AT_CLIENT)
		a->net.fields &= LINK_DELAY | LINK_LOSS;
	draw_delay(d, &least, &most);
	if (!a->net.fields)
		return;
	a->net.link = (struct link){.delay_ms = (int32_t)least,
				    .delay_max_ms = (int32_t)most,
				    .loss = percent(d),
				    .duplicate = percent(d),
				    .reorder = percent(d)};
	if (a->at == LINK_AT_ALL && a->net.link.loss > 20)
		a->net.link.loss = 20; /* else nothing would happen at all */
}

static bool set_link(struct world *w, struct action *a)
{
	struct link_change c = {.from = LINK_MEMBERS,
				.to = LINK_MEMBERS,
				.oneway = a->flag,
				.fields = a->net.fields ? a->net.fields : LINK_ALL,
				.link = a->net.link};

	if (a->at == LINK_AT_PAIR && (a->peer == a->member || a->peer > w->nmembers))
		return false;
	if (a->at != LINK_AT_ALL)
		c.from = a->member;
	if (a->at == LINK_AT_PAIR)
		c.to = a->peer;
	if (a->at == LINK_AT_CLIENT)
		c.to = LINK_CLIENT;
	if (a->flag2) {
		uint8_t from = c.from;
		c.from = c.to;
		c.to = from;
	}
	sim_set_link(w, &c);
	return true;
}

static void print_ends(struct buf *out, const struct action *a)
{
	char ends[2][8] = {{0}, "client"};

	if (a->at == LINK_AT_ALL)
		return;
	snprintf(ends[0], sizeof ends[0], "S%u", a->member);
	if (a->at == LINK_AT_PAIR)
		snprintf(ends[1], sizeof ends[1], "S%u", a->peer);
	if (a->at == LINK_AT_MEMBER)
		buf_printf(out, " %s", ends[0]);
	else
		buf_printf(out, " %s %s", ends[a->flag2], ends[!a->flag2]);
	buf_puts(out, a->flag ? " --oneway" : "");
}

static void print_percent(struct buf *out, const struct action *a, uint8_t field, const char *name,
			  uint8_t percent)
{
	if (a->net.fields & field)
		buf_printf(out, " --%s=%u%%", name, percent);
}

static void print_link(struct buf *out, const struct action *a)
{
	const struct link *l = &a->net.link;

	buf_puts(out, "net");
	print_ends(out, a);
	if (!a->net.fields)
		buf_puts(out, " --reset");
	if (a->net.fields & LINK_DELAY)
		buf_printf(out, " --delay=%d-%dms", l->delay_ms, l->delay_max_ms);
	print_percent(out, a, LINK_LOSS, "loss", l->loss);
	print_percent(out, a, LINK_DUPLICATE, "duplicate", l->duplicate);
	print_percent(out, a, LINK_REORDER, "reorder", l->reorder);
	buf_putc(out, '\n');
}

static bool end_links(const struct world *w, unsigned member, struct action *a)
{
	*a = (struct action){.kind = ACT_NET,
			     .at = member ? LINK_AT_CLIENT : LINK_AT_ALL,
			     .member = member ? (uint8_t)member : 1};
	return w->faulty;
}

const struct fault fault_net = {
    .often = {{ACT_NET, 5, CLASS_NET}},
    .draw = draw_link,
    .strike = set_link,
    .print = print_link,
    .end = end_links,
};
