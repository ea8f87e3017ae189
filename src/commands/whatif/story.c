#include "commands/whatif/story.h"

#include <inttypes.h>

#include "base/text.h"
#include "commands/whatif/cell.h"
#include "commands/why/story/sentences.h"

/* TOPIC_COMMIT and TOPIC_REPLY are followed by those of the second command, and TOPIC_LEASE by the others. */
enum topic {
	TOPIC_ELECTION,
	TOPIC_COMMIT,
	TOPIC_REPLY = TOPIC_COMMIT + WHATIF_COMMANDS_MAX,
	TOPIC_LEASE = TOPIC_REPLY + WHATIF_COMMANDS_MAX,
	TOPICS = TOPIC_LEASE + FOLLOWED_LEASES
};

/* Where the first command's entry is when the fault comes. */
struct entry_place {
	uint64_t index;	     /* 0: it has none */
	uint16_t holders;    /* bit i: S(i) has it in its log */
	uint16_t recipients; /* or is to receive it in a message */
};

struct story {
	struct buf *out;
	struct injected_fault fault;
	const struct facts *before; /* of the first command, when the fault came */
	struct entry_place entry;
	const struct outcome *o;
	const struct comparison *c;
};

static uint16_t recipients_of(const struct world *w, uint64_t call)
{
	uint16_t members = 0;

	for (size_t i = w->net_head; i < w->net.n; i++) {
		const struct message *m = &w->net.v[i].m;

		for (size_t k = 0; m->type == MSG_APP && k < m->nentries; k++)
			if (m->entries[k]->payload && m->entries[k]->payload->call == call)
				members |= (uint16_t)(1U << w->net.v[i].to);
	}
	return members;
}

static struct entry_place place_of_entry(const struct observer *o)
{
	uint64_t call = o->facts[WHATIF_FIRST].write_call;
	struct entry_place place = {.recipients = recipients_of(o->sh->w, call)};

	for (unsigned n = 1; n <= o->sh->w->nmembers; n++) {
		uint64_t index =
		    outcome_find_entry(world_member(o->sh->w, n), call, o->shared->start_index);

		if (index) {
			place.index = index;
			place.holders |= (uint16_t)(1U << n);
		}
	}
	return place;
}

static void tell_fault(const struct story *s, const struct whatif_moment *m)
{
	uint16_t recipients = s->entry.recipients & ~s->entry.holders;

	injected_put_clause(s->out, s->fault);
	if (whatif_is_before_request(m))
		buf_puts(s->out, " before the request arrives.");
	else if (m->member == s->fault.member && !injected_hits_client(s->fault))
		buf_printf(s->out, " after it %s.", buf_str(&m->action));
	else
		buf_printf(s->out, " after %s.", buf_str(&m->label));
	if (!s->entry.index)
		return;
	buf_printf(s->out, " Entry %" PRIu64 " is %son ", s->entry.index,
		   write_is_applied(s->before) ? "committed, and " : "");
	put_member_list(s->out, s->entry.holders);
	buf_puts(s->out, recipients ? ", and in flight to " : "");
	put_member_list(s->out, recipients);
	buf_putc(s->out, '.');
}

static void tell_repair(const struct story *s)
{
	if (injected_row(s->fault.kind)->repair == REPAIR_BY_RESTART)
		buf_printf(s->out, " S%u is restarted.", s->fault.member);
	else
		buf_puts(s->out, " The network is healed.");
}

static void tell_election(const struct story *s)
{
	const struct command_outcome *of = &s->o->of[WHATIF_FIRST];
	const struct trace_record *r = &s->o->cluster.election;
	bool lacks_entry = s->entry.index && (of->effect == WHATIF_LOST || of->is_dropped) &&
			   !write_is_applied(&of->facts) && !of->is_pending &&
			   !(s->entry.holders >> r->member & 1);

	buf_printf(s->out, " S%u wins term %" PRIu64 "%s.", r->member, r->role.term,
		   lacks_entry ? " without that entry" : "");
}

static void tell_commit(const struct story *s, size_t index)
{
	const struct call_progress *p = &s->o->of[index].facts.progress;
	bool is_late = !s->entry.index && p->events[STAGE_APPLY] > s->o->cluster.repair_event;

	if (index == WHATIF_SECOND || is_late)
		buf_printf(s->out, " The %s request is committed as entry %" PRIu64 ".",
			   index == WHATIF_SECOND ? "second" : "delayed", p->index);
	else
		buf_printf(s->out, " Entry %" PRIu64 " is committed.", p->index);
}

static const char *client_of(size_t index)
{
	return index == WHATIF_SECOND ? "second command" : "client";
}

static void tell_success(const struct story *s, size_t index)
{
	const struct facts *f = &s->o->of[index].facts;
	bool had_ended = index == WHATIF_FIRST && s->before->ended;
	scoped(buf) read = {0};

	cell_put_read(&read, s->o, index, s->c);
	buf_printf(s->out, " The %s ", client_of(index));
	if (!had_ended && f->reply.member && f->reply.reply.call == f->call && f->first_member &&
	    f->reply.member != f->first_member)
		buf_printf(s->out, "retries on S%u and ", f->reply.member);
	buf_printf(s->out, "%s %s%s.", had_ended ? "already has" : "gets",
		   read.n ? "the response " : "OK", buf_str(&read));
}

static void tell_reply(const struct story *s, size_t index)
{
	const struct facts *f = &s->o->of[index].facts;
	enum call_ending ending = f->reply.reply.ending;
	const char *client = client_of(index);

	if (s->o->of[index].response == WHATIF_OK) {
		tell_success(s, index);
	} else if (outcome_lease_is_gone(f)) {
		buf_printf(s->out, " The %s is told that the lease does not exist.", client);
	} else if (f->has_held) {
		buf_printf(s->out, " The %s has got %s, but its session ends after ", client,
			   s->c->row[index]->holds);
		time_put_clock(s->out, f->ended_ms);
		buf_putc(s->out, '.');
	} else if (ending == ENDED_BY_EXIT && f->failed) {
		buf_puts(s->out, " The connection closes with an error.");
	} else if (ending == ENDED_BY_RESPONSE && f->response && f->response->error) {
		buf_printf(s->out, " The %s gets the error \"", client);
		text_safe(s->out, bytes_of(response_error_text(f->response)), false);
		buf_puts(s->out, "\".");
	} else {
		buf_printf(s->out, " The %s %s after ", client,
			   ending == ENDED_BY_RESPONSE ? "fails" : "gives up");
		time_put_clock(s->out, f->ended_ms - f->begin_ms);
		buf_putc(s->out, '.');
	}
}

static void tell_topic(const struct story *s, size_t topic)
{
	if (topic == TOPIC_ELECTION) {
		tell_election(s);
	} else if (topic < TOPIC_REPLY) {
		tell_commit(s, topic - TOPIC_COMMIT);
	} else if (topic < TOPIC_LEASE) {
		tell_reply(s, topic - TOPIC_REPLY);
	} else {
		buf_printf(s->out, " Lease %" PRIx64 " and its keys are deleted after ",
			   (uint64_t)s->c->start->shared->leases[topic - TOPIC_LEASE].id);
		time_put_clock(s->out, s->o->cluster.lease_end_ms[topic - TOPIC_LEASE]);
		buf_putc(s->out, '.');
	}
}

/* Sets the event of each topic, or 0 if there is nothing to tell. */
static void find_topics(const struct story *s, uint64_t events[TOPICS])
{
	const struct cluster_facts *cluster = &s->o->cluster;

	events[TOPIC_ELECTION] = cluster->election.member ? cluster->election.event : 0;
	for (size_t i = 0; i < s->c->ncommands; i++) {
		const struct facts *f = &s->o->of[i].facts;

		if (write_is_applied(f) && (i == WHATIF_SECOND || !write_is_applied(s->before)))
			events[TOPIC_COMMIT + i] = f->progress.events[STAGE_APPLY];
		if (f->ended && s->c->kind[i] != COMMAND_WAIT)
			events[TOPIC_REPLY + i] = f->ended_event;
	}
	memcpy(events + TOPIC_LEASE, cluster->lease_end_event, sizeof cluster->lease_end_event);
}

/* The repair is told only if something follows it. */
static void tell_in_order(const struct story *s)
{
	uint64_t events[TOPICS] = {0};
	bool is_repaired = false;

	find_topics(s, events);
	for (;;) {
		size_t next = TOPICS;

		for (size_t i = 0; i < TOPICS; i++)
			if (events[i] && (next == TOPICS || events[i] < events[next]))
				next = i;
		if (next == TOPICS)
			return;
		if (!is_repaired && events[next] > s->o->cluster.repair_event) {
			tell_repair(s);
			is_repaired = true;
		}
		tell_topic(s, next);
		events[next] = 0;
	}
}

static void tell_effect(const struct story *s, size_t index)
{
	const struct command_outcome *of = &s->o->of[index];
	const char *write = index == WHATIF_SECOND ? "second write" : "write";

	if (index == WHATIF_FIRST && s->o->of[WHATIF_SECOND].facts.writes)
		write = "first write";
	if (of->effect == WHATIF_STORED && of->response == WHATIF_ERROR)
		buf_printf(s->out, " The %s is stored, unknown to the client.", write);
	else if (of->is_pending)
		buf_printf(s->out, " The %s is still not committed, and may take effect later.",
			   write);
	else if (of->effect == WHATIF_LOST && write_is_applied(&of->facts))
		buf_printf(s->out, " In the end, the store lacks the %s.", write);
	else if (of->effect == WHATIF_LOST || of->is_dropped)
		buf_printf(s->out, " The %s is never committed.", write);
	if (of->ended_lease)
		buf_printf(s->out, " By the end, lease %" PRIx64 " and its keys are deleted.",
			   (uint64_t)of->ended_lease);
}

static void tell_end_of_command(const struct story *s, size_t index)
{
	if (s->o->of[index].held.p)
		buf_printf(s->out, " In the end, the %s holds %s.", client_of(index),
			   s->c->row[index]->holds);
	else if (!s->o->of[index].facts.ended && s->c->kind[index] != COMMAND_WAIT)
		buf_printf(s->out, " In the end, the %scommand is still running.",
			   index == WHATIF_SECOND ? "second " : "");
	tell_effect(s, index);
}

static void tell_living_leases(const struct story *s)
{
	const struct observation *shared = s->c->start->shared;

	for (size_t i = 0; i < shared->nleases; i++) {
		if (!shared->leases[i].is_shown || s->o->cluster.lease_end_ms[i] >= 0)
			continue;
		buf_printf(s->out, " Lease %" PRIx64, (uint64_t)shared->leases[i].id);
		if (s->o->lease_due_ms[i] < 0) {
			buf_puts(s->out, " stays alive.");
			continue;
		}
		buf_puts(s->out, " outlasts this run, and is due to expire after ");
		time_put_clock(s->out, s->o->lease_due_ms[i]);
		buf_putc(s->out, '.');
	}
}

static void tell_other_holders(const struct story *s)
{
	if (outcome_has_own_holder(s->o) && !s->o->holders.n)
		return; /* that has been told */
	buf_puts(s->out, " In the end, ");
	cell_put_holders(s->out, &s->o->holders, s->c);
	buf_putc(s->out, '.');
}

static void tell_end(const struct story *s)
{
	static const char *const troubles[] = {
	    [WATCHER_IS_BEHIND] = "has not yet received the newest changes",
	    [WATCHER_MISSES] = "has a gap in its events",
	    [WATCHER_GETS_MORE] = "has received more events than the store has changes",
	    [WATCHER_CANCELED] = "is canceled"};
	const struct outcome *o = s->o;

	for (size_t i = 0; i < s->c->ncommands; i++)
		tell_end_of_command(s, i);
	if (outcome_concerns_holders(o, s->c))
		tell_other_holders(s);
	tell_living_leases(s);
	if (o->trouble)
		buf_printf(s->out, " w%" PRIu32 " %s.", o->watcher, troubles[o->trouble]);
	if (o->violated)
		buf_printf(s->out, " This violates the invariant %s.", o->violated);
}

void whatif_tell_story(struct whatif_run *run, const struct whatif_moment *m,
		       const struct observer *before, const struct outcome *o,
		       const struct comparison *c)
{
	const struct story s = {
	    &run->story, run->fault, &before->facts[WHATIF_FIRST], place_of_entry(before), o, c};

	tell_fault(&s, m);
	tell_in_order(&s);
	tell_end(&s);
}
