/* clock: how fast a member's own clock runs, by which it ticks and counts leases. */
#include <inttypes.h>
#include <math.h>

#include "base/decimal.h"
#include "shell/interpreter/command.h"
#include "commands/faults/faults.h"
#include "commands/faults/arguments.h"

enum { CLOCK_SKEW, CLOCK_RESET, CLOCK_FLAGS };
enum { SLOWEST = CLOCK_RIGHT / 10, FASTEST = CLOCK_RIGHT * 10 };

enum { PLACES_MAX = 6 };

/* Reads an unsigned number in millionths, and counts its decimal places.  A number above 1000,
 * which is out of range both as a factor and as a percentage, is read as 1000. */
static bool read_millionths(struct bytes w, int64_t *out, size_t *places)
{
	struct decimal d;

	if (!decimal_read(w, &d) || w.p[0] == '-')
		return false;
	double millionths = (d.value < 1000 ? d.value : 1000) * 1e6;

	*out = llround(millionths);
	*places = d.places;
	return true;
}

/* "+10%", "-5%", "2x", "0.5x", "0". */
static bool read_rate(struct bytes w, int64_t *rate_ppm, size_t *places)
{
	bool minus = w.n && w.p[0] == '-', plus = w.n && w.p[0] == '+';
	struct bytes rest = {w.p + (minus || plus), w.n - (minus || plus)};
	char unit = rest.n ? rest.p[rest.n - 1] : '\0';
	int64_t v;

	if (bytes_is(rest, "0")) {
		*rate_ppm = CLOCK_RIGHT;
		*places = 0;
		return true;
	}
	rest.n -= unit == '%' || unit == 'x';
	if ((unit != '%' && (unit != 'x' || plus)) || !read_millionths(rest, &v, places))
		return false;
	if (minus)
		v = -v;
	*rate_ppm = unit == 'x' ? v : CLOCK_RIGHT + v / 100;
	return true;
}

/* A percentage with its sign, or 0. */
static bool normal_rate(struct buf *out, struct bytes value)
{
	int64_t rate_ppm;
	size_t places;

	if (!read_rate(value, &rate_ppm, &places))
		return false;
	double percent = (double)(rate_ppm - CLOCK_RIGHT) * 100 / CLOCK_RIGHT;

	buf_printf(out, rate_ppm == CLOCK_RIGHT ? "%g" : "%+.15g%%", percent);
	return true;
}

static const struct flag_row flags[CLOCK_FLAGS] = {
    [CLOCK_SKEW] =
	{.name = "skew",
	 .type = FLAG_STRING,
	 .values = "+10%|-5%|2x|0",
	 .normalize = normal_rate,
	 .help = "set the clock's speed, such as +10%, -5% or 2x; 0 restores the normal speed"},
    [CLOCK_RESET] = {.name = "reset", .type = FLAG_BOOL, .help = "the same as --skew=0"},
};

static void clock_run(struct shell *s, struct job *j, const struct parsed *p)
{
	struct bytes skew = flag_bool(p, CLOCK_RESET) ? BYTES("0") : flag_text(p, CLOCK_SKEW);
	int64_t rate_ppm;
	size_t places;
	unsigned m;

	if (!command_arguments(s, j, p, 1, 1))
		return;
	m = command_need_member(s, j, p->args.v[0]);
	if (!m)
		return;
	if (skew.n == 0) {
		command_fail(s, j, STATUS_BAD_ARGS,
			     "clock needs --skew, as in `clock S%u --skew=+10%%`", m);
	} else if (!read_rate(skew, &rate_ppm, &places)) {
		command_fail(s, j, STATUS_BAD_ARGS,
			     "invalid --skew \"%.*s\": expected a percentage such as +10%% or "
			     "-5%%, a factor such as 2x, or 0",
			     (int)skew.n, skew.p);
	} else if (rate_ppm < SLOWEST || rate_ppm > FASTEST) {
		command_fail(s, j, STATUS_BAD_ARGS,
			     "invalid --skew \"%.*s\": expected 0.1x to 10x, or -90%% to +900%%",
			     (int)skew.n, skew.p);
	} else if (places > PLACES_MAX) {
		command_fail(s, j, STATUS_BAD_ARGS,
			     "invalid --skew \"%.*s\": expected at most %d decimal places",
			     (int)skew.n, skew.p, PLACES_MAX);
	} else if (world_member(s->w, m)->condition == MEMBER_ABSENT) {
		command_reject_non_member(s, j, m);
	} else {
		sim_skew(s->w, m, rate_ppm);
		command_end(j);
	}
}

const struct command_row cmd_clock = {
    .name = "clock",
    .group = GROUP_FAULTS,
    .usage = "clock <member> --skew=RATE",
    .summary = "Makes a member's clock run fast or slow",
    .description = "The clock drives the member's Raft ticks and lease timers.",
    .example = "clock S1 --skew=+10%",
    .arguments = "@member",
    .flags = flags,
    .nflags = CLOCK_FLAGS,
    .run = clock_run,
};

/* ---- in random schedules ---- */

static void draw_clock(struct drawing *d, struct action *a)
{
	static const int16_t some[] = {0, 0, 1, -1, 10, -10, 50, -50, 100, 400, -80};

	a->number = some[draw_below(d, sizeof some / sizeof *some)];
}

static bool skew(struct world *w, struct action *a)
{
	if (world_member(w, a->member)->condition == MEMBER_ABSENT)
		return false;
	sim_skew(w, a->member, CLOCK_RIGHT + a->number * (CLOCK_RIGHT / 100));
	return true;
}

static void print_clock(struct buf *out, const struct action *a)
{
	buf_printf(out, "clock S%u --skew=", a->member);
	if (a->number)
		buf_printf(out, "%+" PRId64 "%%\n", a->number);
	else
		buf_puts(out, "0\n");
}

static bool end_skew(const struct world *w, unsigned member, struct action *a)
{
	a->kind = ACT_CLOCK;
	return member && world_member(w, member)->clock.rate_ppm;
}

const struct fault fault_clock = {
    .often = {{ACT_CLOCK, 3, CLASS_CLOCK}},
    .draw = draw_clock,
    .strike = skew,
    .print = print_clock,
    .end = end_skew,
};
