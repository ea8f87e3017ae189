/* Ctrl-C, and what an interrupted command has become in the script.
 *
 * A script has no Ctrl-C, so the command is written as what it has been:
 *
 *   wait 1000            wait 37000ms: the time that passed
 *   step until commit    step, as often as an event ran; step N after many events
 *   get a                get a &    wait 300ms    interrupt r5
 *   watch a              watch a &  wait 300ms    unwatch w2
 *   check datascale      stepping on    check datascale    step 10000    interrupt r5    stepping off
 *   check datascale &    wait 0ms: it is undone, as in a set-up, where requests have no numbers
 *
 * So that these lead to the same world, a command stops only where its instant is at rest.  It is
 * the history itself that is written anew, and run again, and not what is saved of it: going back,
 * branches, the journal and the file all know one past.
 */
#include "session/player/insert.h"

#include <stdlib.h>

enum { STOPPED_STATUS = 130 }; /* 128 + SIGINT */

static void type(struct player *p, struct buf *line)
{
	struct buf ignored = {0};

	player_insert_text(p, buf_bytes(line), FROM_SCRIPT, &ignored);
	buf_clear(line);
	buf_free(&ignored);
}

/* Gives input i the text of a command that ends where it was stopped. */
static void shorten(struct player *p, size_t i, const struct buf *text)
{
	struct input *in = p->b->inputs.v[i];

	input_set_text(in, buf_bytes(text));
	in->stop_at = UINT64_MAX;
	branch_drop_points(p->b, i); /* some hold the longer command */
	p->next_point = p->work + 1;
}

static void wait_instead(struct player *p, size_t i, int64_t ms)
{
	struct input *in = p->b->inputs.v[i];
	struct buf text = {0};

	buf_printf(&text, "wait %lldms", (long long)ms);
	in->events = in->stop_at;
	shorten(p, i, &text);
	buf_free(&text);
}

static void step_count_instead(struct player *p, size_t i)
{
	struct buf text = {0};

	buf_printf(&text, "step %llu", (unsigned long long)p->b->inputs.v[i]->events);
	shorten(p, i, &text);
	buf_free(&text);
}

/* Input i is another command, which runs now. */
static void run_instead(struct player *p, size_t i, struct bytes text)
{
	player_jump(p, (struct player_position){i, 0}, false);
	if (p->discarded)
		p->discarded(p->discarded_arg);
	branch_forget(p->b, i);
	input_set_text(p->b->inputs.v[i], text);
	player_run_to(p, (struct player_position){i + 1, 0});
}

static void steps_instead(struct player *p, size_t i)
{
	uint64_t events = p->b->inputs.v[i]->stop_at;
	struct buf line = {0};

	run_instead(p, i, BYTES("step"));
	for (uint64_t k = 1; k < events; k++) {
		buf_puts(&line, "step");
		type(p, &line);
	}
	buf_free(&line);
}

/* COMMAND &: the mark stands at the end of the command's own line, before a block. */
static void put_in_background(struct buf *out, struct bytes text)
{
	size_t end = 0;

	while (end < text.n && (text.p[end] != '\n' || (end > 0 && text.p[end - 1] == '\\')))
		end++;
	buf_add(out, text.p, end);
	buf_puts(out, " &");
	buf_add(out, text.p + end, text.n - end);
}

static void type_cancel(struct player *p, const struct stopped *was, struct buf *line)
{
	if (was->watcher)
		buf_printf(line, "unwatch w%lu", (unsigned long)was->watcher);
	else
		buf_printf(line, "interrupt r%llu", (unsigned long long)was->request);
	type(p, line);
}

/* In the background, a command that takes no simulated time would run to its end.  Only its first
 * events are kept, because they must be run again. */
static void first_events_instead(struct player *p, const struct stopped *was)
{
	struct buf line = {0};

	buf_put_bytes(&line, input_text(p->b->inputs.v[was->input]));
	run_instead(p, was->input, BYTES("stepping on"));
	type(p, &line);
	buf_printf(&line, "step %d", COUNTED_EVENTS);
	type(p, &line);
	type_cancel(p, was, &line);
	buf_puts(&line, "stepping off");
	type(p, &line);
	buf_free(&line);
}

static void request_instead(struct player *p, const struct stopped *was, int64_t ms)
{
	struct buf line = {0}, err = {0};
	struct command_line whole = {0};

	put_in_background(&line, input_text(p->b->inputs.v[was->input]));
	if (command_line_read(&whole, buf_bytes(&line), &err)) {
		run_instead(p, was->input, buf_bytes(&line));
		buf_clear(&line);
		if (ms) {
			buf_printf(&line, "wait %lldms", (long long)ms);
			type(p, &line);
		}
		type_cancel(p, was, &line);
	}
	command_line_free(&whole);
	buf_free(&line);
	buf_free(&err);
}

static bool is_in_background(const struct input *in)
{
	struct command_line l = {0};
	bool is = command_line_peek(&l, input_text(in)) && l.cut.background;

	command_line_free(&l);
	return is;
}

void player_write_interrupt(struct player *p)
{
	struct stopped was = p->stopped;
	volatile sig_atomic_t *flag = p->interrupt;

	p->stopped = (struct stopped){0};
	if (!was.is || p->aside || p->at.input != was.input + 1 || p->at.event)
		return;
	const struct input *in = p->b->inputs.v[was.input];
	int64_t ms = p->stage.sh->w->now_ms - in->mark.ms;
	p->interrupt = NULL;
	if (in->row && in->row->stopped_as == STOPPED_TIME)
		wait_instead(p, was.input, ms);
	else if (in->row && in->row->stopped_as == STOPPED_STEPS && was.counted)
		step_count_instead(p, was.input);
	else if (in->row && in->row->stopped_as == STOPPED_STEPS)
		steps_instead(p, was.input);
	else if ((was.watcher || was.request) && was.counted)
		first_events_instead(p, &was);
	else if (was.watcher || was.request)
		request_instead(p, &was, ms);
	else if (was.counted && (was.had_job || is_in_background(in)))
		run_instead(p, was.input, BYTES("wait 0ms"));
	p->interrupt = flag;
	p->rejected_status = p->stage.sh->exit_status = STOPPED_STATUS;
}
