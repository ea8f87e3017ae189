/* wait: cluster time passes, or until there is a leader, or until nothing is under way. */
#include <ctype.h>

#include "base/decimal.h"
#include "base/split.h"
#include "shell/interpreter/command.h"
#include "base/go/number.h"
#include "kube/components/control.h"

/* A simulated day of Kubernetes runs for some ten seconds. */
enum { KUBE_WAIT_MAX_HOURS = 720, HOUR_MS = 3600000 };
enum { WAIT_MAX_HOURS = 100 * 366 * 24 };
enum { DEFAULT_WAIT_MS = 3000 }; /* enough for an election */

static void reached(struct shell *s, struct job *j)
{
	(void)s;
	command_end(j);
}

/* "3", "3s", "500ms", "0.5"; with a second word: "3 s", "1m 30s". */
static bool read_time(const struct bytes *words, size_t count, int64_t *ms)
{
	char text[48];
	size_t n = 0;

	for (size_t i = 0; i < count; i++) {
		if (n && words[i].n && !isalpha((unsigned char)text[n - 1]) &&
		    !isalpha((unsigned char)words[i].p[0]))
			return false; /* "1 2" is not 12 */
		if (n + words[i].n + 2 > sizeof text)
			return false;
		memcpy(text + n, words[i].p, words[i].n);
		n += words[i].n;
	}
	if (n && ((text[n - 1] >= '0' && text[n - 1] <= '9') || text[n - 1] == '.'))
		text[n++] = 's';
	return go_parse_duration((struct bytes){text, n}, ms, NULL) && *ms >= 0 &&
	       *ms <= (int64_t)WAIT_MAX_HOURS * HOUR_MS;
}

/* Seconds, without a unit. */
static bool normal_time(struct buf *out, struct bytes value)
{
	struct bytes first = bytes_take(&value, ' ');
	int64_t ms = DEFAULT_WAIT_MS;

	if (first.n && !read_time((struct bytes[]){first, value}, value.n ? 2 : 1, &ms))
		return false;
	buf_printf(out, "%.15g", (double)ms / 1000);
	return true;
}

static void reject_time(struct shell *s, struct job *j, const struct parsed *p)
{
	if (p->args.n > 1 && decimal_is_quantity(p->args.v[1]))
		command_fail(s, j, STATUS_BAD_ARGS,
			     "wait takes one duration, without spaces, as in `wait 1m30s`");
	else if (p->args.n <= 2 && decimal_is_quantity(p->args.v[0]))
		command_fail(s, j, STATUS_BAD_ARGS,
			     "invalid duration: expected 0s to %dh, as in `wait 500ms`",
			     kube_is_on(s->w) ? KUBE_WAIT_MAX_HOURS : WAIT_MAX_HOURS);
	else
		command_fail(s, j, STATUS_BAD_ARGS,
			     "wait needs a duration%s, as in `wait 3` (seconds) or `wait 500ms`",
			     command_mode() == IN_CONNECT ? "" : ", leader or quiet");
}

static void wait_run(struct shell *s, struct job *j, const struct parsed *p)
{
	int64_t ms = DEFAULT_WAIT_MS;

	j->resume = reached;
	if (p->args.n == 1 && bytes_is(p->args.v[0], "leader")) {
		j->wait = sim_leader_has_quorum(s->w) ? WAIT_NOTHING : WAIT_LEADER;
		return;
	}
	if (p->args.n == 1 && bytes_is(p->args.v[0], "quiet")) {
		j->wait = sim_quiet(s->w) ? WAIT_NOTHING : WAIT_QUIET;
		return;
	}
	if (p->args.n > 2 || (p->args.n && !read_time(p->args.v, p->args.n, &ms))) {
		reject_time(s, j, p);
		return;
	}
	if (kube_is_on(s->w) && ms > (int64_t)KUBE_WAIT_MAX_HOURS * HOUR_MS) {
		command_fail(s, j, STATUS_BAD_ARGS,
			     "the duration is too long: with Kubernetes, expected at most %dh",
			     KUBE_WAIT_MAX_HOURS);
		return;
	}
	command_wait(j, s->w->now_ms + ms, reached);
}

const struct command_row cmd_wait = {
    .name = "wait",
    .modes = IN_ANY_MODE,
    .group = GROUP_TIME,
    .usage = "wait [<time> | leader | quiet]",
    .summary = "Advances the virtual clock",
    .description =
	"The time is a duration such as 3s or 500ms; a number without a unit means seconds, and "
	"the default is 3. `wait "
	"leader` advances the clock until there is a leader that reaches a quorum. `wait quiet` "
	"advances it "
	"until no request or message is in flight, apart from heartbeats.",
    .example = "wait 3",
    .range = "a duration of 0s or more",
    .offers = {{OFFER_NO_LEADER, "leader", "let the members elect one"},
	       {OFFER_TIMER, "#", "let its time pass"}},
    .arguments = "1|3|10|leader|quiet",
    .normalize = normal_time,
    .stopped_as = STOPPED_TIME,
    .run = wait_run,
};
