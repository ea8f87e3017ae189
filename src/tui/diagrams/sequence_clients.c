#include "tui/diagrams/sequence_clients.h"

#include <stdlib.h>
#include <string.h>

#include "base/idmap.h"

enum { CLIENT_PITCH_MIN = 8, CLIENT_PITCH_MAX = 12 };
enum { CLIENT_LINES_MIN = 2 }; /* so the members do not move again for the second client */

/* The client that a moment concerns. */
struct party {
	const char *name; /* nullptr: none */
	uint32_t command; /* the shell command that runs it; 0: none does */
};

static struct party party_of_watcher(const struct world *w, uint32_t number)
{
	const struct watch_client *watcher = world_watch(w, number);

	return watcher ? (struct party){watcher->client, watcher->command} : (struct party){0};
}

static struct party party_of(const struct world *w, const struct trace_record *r)
{
	switch (r->kind) {
	case TRACE_REQUEST:
		return (struct party){r->request.client, r->request.command};
	case TRACE_REPLY:
		return (struct party){r->reply.client, r->reply.command};
	case TRACE_EVENT:
		return party_of_watcher(w, r->delivery.watcher);
	case TRACE_WATCH:
		return party_of_watcher(w, r->watch.watcher);
	case TRACE_FAULT:
		return (struct party){r->fault.command ? r->fault.text : nullptr, r->fault.command};
	default:
		return (struct party){0};
	}
}

/* Returns the number of the client's line, or 0 for the shared one. */
static unsigned line_named(const struct sequence *q, const char *name)
{
	for (unsigned line = 1; line <= q->nclients; line++)
		if (strcmp(q->clients[line].name, name) == 0)
			return line;
	return 0;
}

static int by_name(const void *a, const void *b)
{
	return strcmp(((const struct client_line *)a)->name, ((const struct client_line *)b)->name);
}

/* A fault may call its client rN, so only messages name clients. */
static void choose_clients(struct sequence *q, const struct scene *s, unsigned most)
{
	for (size_t i = q->m.list.n; i-- > 0 && q->nclients < most;) {
		const struct moment *m = &q->m.list.v[i];

		if (m->kind != MOMENT_MESSAGE || moment_is_raft_message(m))
			continue;
		struct party party = party_of(s->w, trace_get(player_trace(s->p), m->record));

		if (party.command && strcmp(party.name, DEFAULT_CLIENT) != 0 &&
		    !line_named(q, party.name))
			q->clients[++q->nclients] = (struct client_line){
			    .name = xstrdup(party.name), .first = LIFELINE_FOLLOWS};
	}
	qsort(q->clients + 1, q->nclients, sizeof *q->clients, by_name);
}

/* A line at the moment that is being read. */
struct line_state {
	enum lifeline look; /* LIFELINE_SAME: no fault has hit it yet */
	uint32_t command;   /* that the last fault hit */
};

/* Returns LIFELINE_SAME if the record neither stops nor continues its client. */
static enum lifeline look_after(const struct trace_record *r)
{
	if (r->kind == TRACE_WATCH && r->watch.news == WATCH_STALLED)
		return LIFELINE_PAUSED;
	if (r->kind == TRACE_WATCH && r->watch.news == WATCH_READS)
		return LIFELINE_FOLLOWS;
	if (r->kind != TRACE_FAULT)
		return LIFELINE_SAME;
	if (r->fault.kind == FAULT_CLIENT_KILL)
		return LIFELINE_DOWN;
	return r->fault.kind == FAULT_CLIENT_PAUSE ? LIFELINE_PAUSED : LIFELINE_FOLLOWS;
}

static void change_look(struct client_line *line, struct line_state *state, struct moment *m,
			struct line_state next)
{
	if (state->look == LIFELINE_SAME && next.look == LIFELINE_FOLLOWS)
		line->first = LIFELINE_PAUSED;
	*state = next;
	m->client_look = next.look;
}

/* Returns false if the moment is of a second process of a paused client, which needs the shared line. */
static bool read_activity(struct line_state *state, struct moment *m, uint32_t command)
{
	if (!lifeline_is_stopped(state->look))
		return true;
	if (command == state->command) {
		m->has_left_earlier = m->request;
		return true;
	}
	if (state->look == LIFELINE_PAUSED)
		return false;
	m->client_look = state->look = LIFELINE_FOLLOWS;
	return true;
}

static void move_to_line(struct moment *m, unsigned line)
{
	char *name = m->text + m->name_start;

	m->client_line = (uint8_t)line;
	memmove(name, name + m->name_length, strlen(name + m->name_length) + 1);
}

static void assign_moments(struct sequence *q, const struct scene *s)
{
	struct line_state states[1 + CLIENT_LINES_MAX] = {};
	scoped(idmap) lines = {0}; /* by command */

	for (struct moment *m = q->m.list.v; m < q->m.list.v + q->m.list.n; m++) {
		const struct trace_record *r = trace_get(player_trace(s->p), m->record);
		struct party party = party_of(s->w, r);

		if (!party.name)
			continue;
		uint64_t known = party.command ? idmap_get(&lines, party.command) : IDMAP_NONE;
		unsigned line = known == IDMAP_NONE ? line_named(q, party.name) : (unsigned)known;

		if (!line)
			continue;
		idmap_set(&lines, party.command, line);
		struct line_state next = {look_after(r), party.command};

		if (next.look != LIFELINE_SAME)
			change_look(&q->clients[line], &states[line], m, next);
		else if (!read_activity(&states[line], m, party.command))
			continue;
		move_to_line(m, line);
	}
}

void sequence_add_clients(struct sequence *q, const struct scene *s, int spare)
{
	int most = min_int(spare / CLIENT_PITCH_MIN, CLIENT_LINES_MAX);

	if (most < CLIENT_LINES_MIN || s->kube || s->v->clients)
		return;
	choose_clients(q, s, (unsigned)most);
	if (!q->nclients)
		return;
	int lines = max_int((int)q->nclients, CLIENT_LINES_MIN);

	q->client_pitch = min_int(spare / lines, CLIENT_PITCH_MAX);
	q->left = q->margin + lines * q->client_pitch;
	assign_moments(q, s);
}
