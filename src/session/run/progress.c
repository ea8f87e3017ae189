#include "session/run/progress.h"

#include <inttypes.h>
#include <time.h>
#include <unistd.h>

#include "base/os/message.h"
#include "commands/simulator/rows.h"
#include "shell/interpreter/job.h"

enum { FIRST_REPORT_S = 2, LONGEST_INTERVAL_S = 60 };

/* How long a `wait` will still take, at its speed so far.  Nothing for other commands. */
static void put_time_left(struct buf *out, const struct progress_report *r, const struct shell *sh,
			  int64_t now_s)
{
	const struct job *j = sh->fg;
	int64_t done_ms = sh->w->now_ms - r->sample_ms;

	if (!j || j->row != &cmd_wait || j->wait != WAIT_TIME || done_ms <= 0 || !r->sample_s ||
	    now_s <= r->sample_s)
		return;
	double left_s =
	    (double)(j->until_ms - sh->w->now_ms) * (double)(now_s - r->sample_s) / (double)done_ms;
	if (left_s >= 7200)
		buf_printf(out, ", about %.0f hours left", left_s / 3600);
	else if (left_s >= 120)
		buf_printf(out, ", about %.0f minutes left", left_s / 60);
	else
		buf_printf(out, ", about %.0f s left", left_s);
}

void progress_tick(struct progress_report *r, const struct shell *sh, bool first)
{
	const struct world *w = sh->w;
	scoped(buf) left = {0};
	struct timespec now;

	clock_gettime(CLOCK_MONOTONIC, &now);
	if (first) {
		r->sample_s = now.tv_sec;
		r->sample_ms = w->now_ms;
	}
	if (r->spans_commands ? !r->due_s : first) {
		r->begin_s = now.tv_sec;
		r->due_s =
		    now.tv_sec + (isatty(STDERR_FILENO) ? FIRST_REPORT_S : LONGEST_INTERVAL_S);
	}
	if (now.tv_sec < r->due_s)
		return;
	int64_t elapsed_s = now.tv_sec - r->begin_s;
	r->due_s = now.tv_sec + (elapsed_s < LONGEST_INTERVAL_S ? elapsed_s : LONGEST_INTERVAL_S);
	put_time_left(&left, r, sh, now.tv_sec);
	if (r->player && player_submission(r->player).is_running)
		message_printf("still searching: %" PRIu64 " schedules so far; Ctrl-C stops",
			       player_submission(r->player).result->schedules);
	else
		message_printf("still running: cluster time %" PRId64 " s, %" PRIu64
			       " events%s; Ctrl-C stops",
			       w->now_ms / 1000, w->events, buf_str(&left));
}

static void tick_player(void *arg, bool first)
{
	struct progress_report *r = arg;

	progress_tick(r, player_shell(r->player), first);
}

void progress_follow(struct progress_report *r, struct player *p)
{
	r->player = p;
	player_on_the_way(p, tick_player, r);
}
