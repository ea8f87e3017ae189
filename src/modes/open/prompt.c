/* Standard output gets the answers and nothing else, so that it can go into a report or to a shell.
 * A person at a prompt, and an input without any command, get the overview. */
#include "modes/open/prompt.h"

#include <stdio.h>
#include <unistd.h>

#include "base/os/message.h"
#include "base/os/signals.h"
#include "modes/repl/prompt_loop.h"
#include "session/script/gather.h"

struct prompt {
	struct inspector *in;
	struct prompt_loop loop;
	struct gathered lines; /* of a command that is not finished */
	bool has_run;	       /* a line that was not empty */
};

static bool put(void *arg, struct bytes text)
{
	struct prompt *p = arg;

	sink_put(&p->loop.out, text);
	return !p->loop.out.error && !*signals_interrupt();
}

static void tell(const struct buf *lines)
{
	for (const char *at = buf_str(lines); *at; at += *at == '\n') {
		int n = (int)strcspn(at, "\n");
		message_printf("%.*s", n, at);
		at += n;
	}
}

/* False: leave. */
static bool run_line(struct prompt *p, struct bytes line)
{
	scoped(buf) message = {0}, news = {0};

	signals_working(true);
	enum inspect_result result =
	    inspector_run(p->in, line, (struct inspector_output){put, p}, &message);
	signals_working(false);
	sink_flush(&p->loop.out);
	if (*signals_interrupt())
		terminal_drop_pasted(p->loop.terminal);
	*signals_interrupt() = 0;
	inspector_news(p->in, &news);
	tell(&news);
	tell(&message);
	p->loop.refused = p->loop.refused || result == INSPECT_REFUSED;
	p->in->script_failed = p->loop.refused && !p->loop.interactive;
	return result != INSPECT_QUIT;
}

static bool run_gathered(struct prompt *p)
{
	bool goes_on = run_line(p, buf_bytes(&p->lines.text));

	buf_clear(&p->lines.text);
	return goes_on;
}

/* No command of `open` has a block, so a person is not asked for one. */
static bool take_line(void *arg, struct bytes line)
{
	struct prompt *p = arg;

	line = gather_without_cr(line);
	p->has_run = p->has_run || line.n;
	enum gather_result result = gather_line(&p->lines, &p->in->reader, line);

	if (result == GATHER_COMPLETE ||
	    (result == GATHER_MORE && p->loop.interactive && p->lines.extent.block))
		return run_gathered(p);
	return true;
}

static void discard(void *arg)
{
	buf_clear(&((struct prompt *)arg)->lines.text);
}

static bool end_of_input(void *arg)
{
	struct prompt *p = arg;

	return p->lines.text.n && !signals_ending() && run_gathered(p) && p->loop.interactive;
}

static bool make_prompt(void *arg, struct buf *text)
{
	const struct prompt *p = arg;

	buf_puts(text,
		 p->lines.text.n ? "(unfinished quote or line; Ctrl-C discards it) " : "open> ");
	return false;
}

static void talk(struct prompt *p)
{
	static const struct prompt_ops ops = {.prompt = make_prompt,
					      .run = take_line,
					      .discard = discard,
					      .end_of_input = end_of_input};
	struct bytes overview = p->in->n > 1 ? BYTES("compare") : BYTES("status");

	if (p->loop.interactive) {
		p->has_run = true;
		run_line(p, overview);
		message_put(BYTES("`help` lists the commands; `quit` or Ctrl-D exits."));
	}
	prompt_loop_run(&p->loop, &ops, p);
	if (!p->has_run)
		run_line(p, overview);
}

static void complete(void *in, struct bytes line, size_t cursor, size_t *start, struct buf *out)
{
	inspector_complete(in, line, cursor, start, out);
}

static int leave(struct prompt *p)
{
	int signal_number = prompt_loop_end(&p->loop);

	gather_free(&p->lines);
	if (p->loop.interactive)
		signals_end();
	if (signal_number)
		return 128 + signal_number;
	return p->loop.refused && !p->loop.interactive ? 2 : p->loop.out.error || p->in->failed;
}

/* Hashes the snapshots in advance if a terminal can show the progress. */
static void show_hashing(const struct inspector *in)
{
	enum { MIB = 1 << 20, STEP = 64 * MIB };

	for (size_t i = 0; i < in->n && isatty(STDERR_FILENO); i++) {
		struct backend *b = &in->sources[i]->backend;
		while (b->digest == DIGEST_UNCHECKED && backend_digest_step(b))
			if (b->hashed % STEP == 0)
				fprintf(stderr, "\retcdscope: checking the SHA-256: %zu of %zu MiB",
					b->hashed / MIB, b->file.bytes.n / MIB);
		if (b->hashed >= STEP)
			fprintf(stderr, "\r%60s\r", "");
	}
}

int open_run(struct inspector *in)
{
	struct prompt p = {.in = in};

	show_hashing(in);
	prompt_loop_init(&p.loop,
			 terminal_open_with(&(struct line_calls){.complete = complete, .arg = in}));
	if (p.loop.interactive)
		signals_begin(false);
	talk(&p);
	return leave(&p);
}

int open_run_line(struct inspector *in, struct bytes line)
{
	struct prompt p = {.in = in};

	show_hashing(in);
	prompt_loop_init(&p.loop, NULL);
	p.loop.interactive = false;
	run_line(&p, line);
	return leave(&p);
}
