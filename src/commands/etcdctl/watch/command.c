/* The commands of `watch KEY -- COMMAND` (etcd: watch_command.go, printWatchCh).  etcdctl gives the
 * event to the command in its environment; here $ETCD_WATCH_KEY, $ETCD_WATCH_VALUE,
 * $ETCD_WATCH_REVISION and $ETCD_WATCH_EVENT_TYPE are expanded in the line.
 *
 * Such a command may cause an event of its own watcher, without end and without time passing: it is
 * stopped then.
 */
#include "commands/etcdctl/watch/watch.h"

#include <inttypes.h>
#include <stdio.h>

#include "shell/interpreter/nested.h"
#include "commands/etcdctl/rows.h"

enum { RUNS_MAX = 1000 }; /* in one instant */

static void begin(struct shell *s, struct job *j)
{
	nested_run(s, j, j->text, CAUSE_CANNOT_NEST);
}

/* A job that begins as soon as the instant is at rest. */
static void start(struct shell *s, uint32_t watcher, struct bytes line)
{
	struct job *j = xcalloc(1, sizeof *j);

	j->row = &cmd_put; /* of etcdctl's group; the line names its own */
	j->background = true;
	j->text = line;
	j->filter_watcher = watcher;
	j->start_ms = s->w->now_ms;
	j->timeout_ms = 5000;
	command_wait(j, s->w->now_ms, begin);
	shell_add_background(s, j);
	s->settling = !s->w->cfg.stepping;
}

/* The line with the words that stand for the event replaced. */
static struct bytes filled_in(struct shell *s, struct bytes text, const struct watch_note *event)
{
	const struct row *row = event->event.row;
	char revision[24];

	/* etcdctl passes the header's revision, which is ahead of the event's during a replay. */
	snprintf(revision, sizeof revision, "%" PRId64, event->header);
	const struct nested_variable v[] = {
	    {"ETCD_WATCH_KEY", row_key(row)},
	    {"ETCD_WATCH_VALUE", row_is_tombstone(row) ? (struct bytes){0} : row_value(row)},
	    {"ETCD_WATCH_REVISION", bytes_of(revision)},
	    {"ETCD_WATCH_EVENT_TYPE", row_is_tombstone(row) ? BYTES("DELETE") : BYTES("PUT")},
	};
	return nested_fill(s, text, v, sizeof v / sizeof *v);
}

static bool watch_command_run(struct shell *s, struct watch_command *c,
			      const struct watch_note *event)
{
	c->runs = c->at_ms == s->w->now_ms ? c->runs + 1 : 1;
	c->at_ms = s->w->now_ms;
	if (c->runs <= RUNS_MAX) {
		start(s, c->watcher, filled_in(s, c->line, event));
		return true;
	}
	buf_printf(&s->out,
		   "w%" PRIu32
		   ": its command is not run any more: it has run %d times in one instant\n",
		   c->watcher, RUNS_MAX);
	return false;
}

void watch_run_command(struct shell *s, const struct job *j, const struct parsed *p)
{
	size_t n = watch_arguments(p);

	if (n < p->args.n)
		vec_push(&s->on_event, ((struct watch_command){
					   .run = watch_command_run,
					   .watcher = j->watcher,
					   .line = nested_line(s, p->args.v + n, p->args.n - n),
				       }));
}
