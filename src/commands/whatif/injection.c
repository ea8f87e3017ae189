#include "commands/whatif/injection.h"

#include <inttypes.h>

#include "shell/interpreter/job.h"
#include "shell/interpreter/spelling.h"

static const struct injected_row rows[] = {
    [INJECT_KILL] = {.command = "kill",
		     .verb = "kill",
		     .predicate = "is killed",
		     .target = TARGET_MEMBER,
		     .repair = REPAIR_BY_RESTART},
    [INJECT_POWER_OFF] = {.command = "kill --power",
			  .verb = "power off",
			  .predicate = "loses power",
			  .target = TARGET_MEMBER,
			  .repair = REPAIR_BY_RESTART},
    [INJECT_PARTITION] = {.command = "partition",
			  .verb = "partition",
			  .predicate = "is isolated",
			  .target = TARGET_MEMBER,
			  .repair = REPAIR_BY_HEAL},
    [INJECT_CUT_CLIENT] = {.command = "cut client",
			   .verb = "cut client",
			   .predicate = "is cut",
			   .target = TARGET_CLIENT_LINK,
			   .repair = REPAIR_BY_HEAL},
    [INJECT_ISOLATE_CLIENT] = {.command = "partition client",
			       .verb = "cut client",
			       .predicate = "are isolated",
			       .target = TARGET_ALL_CLIENT_LINKS,
			       .repair = REPAIR_BY_HEAL},
};

static_assert(sizeof rows / sizeof *rows == INJECTED_KIND_COUNT, "each kind needs a row");

const struct injected_row *injected_row(enum injected_kind kind)
{
	return &rows[kind];
}

static bool can_inject(const struct world *w, struct injected_fault fault)
{
	const struct member *m = world_member(w, fault.member);

	return m && (m->condition == MEMBER_UP || m->condition == MEMBER_PAUSED) &&
	       (fault.kind != INJECT_PARTITION || w->nmembers > 1);
}

bool injected_next(const struct world *w, unsigned asked, struct injected_fault *fault)
{
	while (fault->kind != INJECT_CUT_CLIENT) {
		if (fault->kind == INJECT_NOTHING || fault->member == w->nmembers) {
			fault->kind++;
			fault->member = 0;
		}
		fault->member = fault->kind == INJECT_CUT_CLIENT ? asked : fault->member + 1;
		if (fault->member && can_inject(w, *fault))
			return true;
	}
	return false;
}

unsigned injected_asked_member(const struct shell *sh)
{
	const struct call *c =
	    sh->fg && sh->fg->ncalls ? world_call(sh->w, sh->fg->calls[0]) : NULL;

	return c && c->at ? c->at : world_default_endpoint(sh->w);
}

void injected_put_steps(struct buf *out, struct bytes command, uint64_t events)
{
	buf_puts(out, "stepping on\n");
	buf_put_bytes(out, command);
	buf_putc(out, '\n');
	if (events > 1)
		buf_printf(out, "step %" PRIu64 "\n", events - 1);
}

void injected_put_command(struct buf *out, struct injected_fault fault)
{
	buf_puts(out, rows[fault.kind].command);
	if (rows[fault.kind].target != TARGET_ALL_CLIENT_LINKS)
		buf_printf(out, " S%u", fault.member);
}

void injected_put_repair(struct buf *out, struct injected_fault fault)
{
	if (rows[fault.kind].repair == REPAIR_BY_RESTART)
		buf_printf(out, "restart S%u", fault.member);
	else
		buf_puts(out, "heal");
}

void injected_put_clause(struct buf *out, struct injected_fault fault)
{
	const struct injected_row *row = &rows[fault.kind];

	if (row->target == TARGET_ALL_CLIENT_LINKS)
		buf_printf(out, "All clients %s", row->predicate);
	else
		buf_printf(out, "%sS%u %s",
			   row->target == TARGET_CLIENT_LINK ? "The client's link to " : "",
			   fault.member, row->predicate);
}

static void put_words(struct buf *out, const struct bytes *words, size_t n, bool with_endpoints)
{
	for (size_t i = 0; i < n; i++) {
		if (!with_endpoints && bytes_starts(words[i], BYTES("--endpoints=")))
			continue;
		buf_putc(out, ' ');
		spelling_put_word(out, words[i]);
	}
}

void injected_put_line(struct buf *out, const struct command_line *l, unsigned member)
{
	size_t flags_end = 0;

	while (flags_end < l->nargs && !bytes_is(l->args[flags_end], "--"))
		flags_end++;
	spelling_put_as(out, l->client);
	buf_puts(out, l->row->name);
	put_words(out, l->args, flags_end, !member);
	if (member)
		buf_printf(out, " --endpoints=S%u", member);
	put_words(out, l->args + flags_end, l->nargs - flags_end, true);
	if (l->block.p)
		buf_put_bytes(out, l->cut.rest);
}
