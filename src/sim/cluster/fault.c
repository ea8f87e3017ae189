/* What a viewer does to links, and to processes that he lets stand still and go on (pause.c). */
#include "sim/cluster/private.h"

/* ---- links ---- */

static void print_end(struct buf *out, uint8_t end)
{
	if (end != LINK_MEMBERS)
		buf_printf(out, " %s", link_end_name(end));
}

/* " S1 S2 delay 20-80ms loss 5%" */
static void print_net(struct buf *out, const struct link_change *c)
{
	print_end(out, c->from);
	print_end(out, c->to);
	if (c->oneway)
		buf_puts(out, " oneway");
	if (c->fields == LINK_ALL && !link_is_set(&c->link))
		buf_puts(out, " reset");
	else
		link_print(out, &c->link, c->fields);
}

/* A link to or from clients is another now, or cuts are undone. */
static void client_links_changed(struct world *w)
{
	client_ask_again(w);
	connections_review(w);
}

static struct trace_fault fault_of_links(const struct world *w, enum fault_kind kind,
					 uint16_t before)
{
	return (struct trace_fault){.kind = kind, .cuts = {before, world_cut_neighbours(w)}};
}

static void observe_partition(struct world *w, unsigned member, const uint8_t group[MEMBERS_MAX],
			      uint16_t before)
{
	struct trace_fault fault = fault_of_links(w, FAULT_PARTITION, before);

	for (unsigned i = 1; i <= w->nmembers; i++)
		if (group[i - 1] == group[member - 1])
			fault.side |= (uint16_t)(1U << i);
		else
			fault.other_sides |= (uint16_t)(1U << i);
	observe_fault(w, member, 0, fault);
}

static void cut_direction(struct world *w, unsigned from, unsigned to)
{
	w->faulty = true;
	if (net_connected(w, from, to))
		w->cut_ms[from][to] = w->cut_ms[to][from] = w->now_ms;
	w->cut[from][to] = true;
}

void sim_partition(struct world *w, const uint8_t group[MEMBERS_MAX])
{
	uint16_t before = world_cut_neighbours(w);

	for (unsigned i = 0; i < w->nmembers; i++)
		for (unsigned j = 0; j < w->nmembers; j++)
			if (group[i] != group[j])
				cut_direction(w, i + 1, j + 1);
	peer_connections_review(w);
	for (unsigned i = 0; i < w->nmembers; i++)
		if (group[i] != group[0] || w->nmembers == 1)
			observe_partition(w, i + 1, group, before);
}

void sim_cut(struct world *w, unsigned from, unsigned to, bool oneway)
{
	uint16_t before = world_cut_neighbours(w);

	cut_direction(w, from, to);
	if (!oneway)
		cut_direction(w, to, from);
	peer_connections_review(w);
	struct trace_fault fault =
	    fault_of_links(w, oneway ? FAULT_ONE_WAY_CUT : FAULT_CUT, before);

	fault.text = to == LINK_CLIENT ? "client" : NULL;
	observe_fault(w, from, to, fault);
	client_links_changed(w);
}

void sim_heal(struct world *w)
{
	uint16_t before = world_cut_neighbours(w);

	memset(w->cut, 0, sizeof w->cut);
	peer_connections_review(w);
	memset(w->unreachable, 0, sizeof w->unreachable);
	w->failed_endpoint = 0;
	observe_fault(w, 0, 0, fault_of_links(w, FAULT_HEAL, before));
	client_links_changed(w);
}

void sim_set_link(struct world *w, const struct link_change *c)
{
	struct buf text = {0};

	link_set(w, c);
	print_net(&text, c);
	observe_fault_text(w, FAULT_NET, 0, heap_dup_bytes(w->heap, text.p + 1, text.n - 1));
	buf_free(&text);
	client_links_changed(w);
}

/* ---- processes that stand still ---- */

void sim_pause_member(struct world *w, unsigned member)
{
	struct member *m = world_member(w, member);

	if (!member_up(m))
		return;
	m->touched++;
	m->condition = MEMBER_PAUSED;
	m->since_ms = m->still_ms = w->now_ms;
	peer_connections_review(w);
	pause_begin(w, m);
	observe_fault_text(w, FAULT_PAUSE, member, NULL);
	connections_review(w);
}

void sim_resume_member(struct world *w, unsigned member)
{
	struct member *m = world_member(w, member);

	if (m->condition != MEMBER_PAUSED)
		return;
	m->touched++;
	m->condition = MEMBER_UP;
	m->since_ms = w->now_ms;
	peer_connections_review(w);
	pause_end(w, m);
	if (!w->cfg.election_random || prng_below(&w->prng, 4))
		net_take_proposals_last(w, m);
	observe_fault_text(w, FAULT_RESUME, member, NULL);
	connections_review(w);
	for (unsigned i = 0; i < w->nmembers; i++) /* it answers before it hears of a successor */
		if (member_up(w->members[i]) && server_wants_lease_answer(w->members[i]))
			client_answer_leases(w, w->members[i]);
	if (m->kill_at == KILL_WHEN_RESUMED) {
		m->kill_at = 0;
		process_terminate(w, m);
		roster_admit_successors(w);
	}
}
