/* Making, copying, freeing and looking at a world. */
#include "sim/cluster/private.h"

#include <stdio.h>

#include "base/minmax.h"

static void copy_watches(struct world *dst, const struct world *src)
{
	vec_copy(&dst->watches, &src->watches);
	vec_copy(&dst->relays, &src->relays);
	for (size_t i = 0; i < watch_client_count(src); i++) {
		struct watch_client *to = watch_client_at(dst, i);
		const struct watch_client *from = watch_client_at(src, i);
		vec_copy(&to->parts, &from->parts);
		vec_copy(&to->unread, &from->unread);
		vec_copy(&to->cache, &from->cache);
		vec_copy(&to->inbox, &from->inbox);
	}
}

static void copy_index(struct client_index *dst, const struct client_index *src)
{
	agenda_copy(&dst->limits, &src->limits);
	agenda_copy(&dst->retries, &src->retries);
	agenda_copy(&dst->lease_streams, &src->lease_streams);
	vec_copy(&dst->unused_lease_streams, &src->unused_lease_streams);
	vec_copy(&dst->unused_relays, &src->unused_relays);
	idmap_copy(&dst->streams, &src->streams);
	vec_copy(&dst->replaying, &src->replaying);
}

static void free_index(struct client_index *x)
{
	agenda_free(&x->limits);
	agenda_free(&x->retries);
	agenda_free(&x->lease_streams);
	vec_free(&x->unused_lease_streams);
	vec_free(&x->unused_relays);
	idmap_free(&x->streams);
	vec_free(&x->replaying);
}

struct world *world_copy(struct world *w)
{
	struct world *c = xmalloc(sizeof *c);

	heap_freeze(w->heap);
	heap_share(w->heap);
	*c = *w;
	for (unsigned i = 0; i < w->nmembers; i++)
		c->members[i] = server_copy(w->members[i]);
	vec_copy(&c->work, &w->work);
	queue_copy(&c->later, &w->later);
	vec_copy(&c->aside, &w->aside);
	vec_copy(&c->net, &w->net);
	vec_copy(&c->calls, &w->calls);
	vec_copy(&c->lease_streams, &w->lease_streams);
	vec_copy(&c->paused_clients, &w->paused_clients);
	vec_copy(&c->notes, &w->notes);
	vec_copy(&c->files, &w->files);
	vec_copy(&c->dirs, &w->dirs);
	copy_watches(c, w);
	copy_index(&c->index, &w->index);
	logs_bind(c);
	actors_copy(c, w);
	return c;
}

void world_free(struct world *w)
{
	if (!w)
		return;
	for (unsigned i = 0; i < w->nmembers; i++)
		server_free(w->members[i]);
	for (size_t i = 0; i < watch_client_count(w); i++)
		watch_client_free(watch_client_at(w, i));
	vec_free(&w->relays);
	vec_free(&w->watches);
	free_index(&w->index);
	actors_free(w);
	vec_free(&w->work);
	queue_free(&w->later);
	vec_free(&w->aside);
	vec_free(&w->net);
	vec_free(&w->calls);
	vec_free(&w->lease_streams);
	vec_free(&w->paused_clients);
	vec_free(&w->notes);
	vec_free(&w->files);
	vec_free(&w->dirs);
	heap_free(w->heap);
	free(w);
}

/* A leader of the newest cluster comes before a leader of what is left of an older one. */
static bool leads_before(const struct world *w, const struct member *a, const struct member *b)
{
	if (a->cluster != b->cluster)
		return a->cluster == w->cluster;
	return raft_term(a->raft) > raft_term(b->raft);
}

static struct call *find_call(const struct world *w, uint64_t id)
{
	size_t i = ids_place(w->calls.v, w->calls.n, sizeof *w->calls.v, id);

	return i < w->calls.n && w->calls.v[i].id == id ? &w->calls.v[i] : NULL;
}

struct call *client_call(struct world *w, uint64_t id)
{
	return find_call(w, id);
}

const struct call *world_call(const struct world *w, uint64_t id)
{
	return find_call(w, id);
}

const struct call *world_recall(const struct world *w, uint64_t id)
{
	const struct call *c = find_call(w, id);

	for (size_t i = 0; !c && i < PAST_WRITES && w->past_writes.v[i]; i++)
		c = w->past_writes.v[i]->id == id ? w->past_writes.v[i] : NULL;
	return c;
}

const struct paused_client *world_paused_client(const struct world *w, uint64_t command)
{
	const struct paused_client *all = w->paused_clients.v;
	size_t i = ids_place(all, w->paused_clients.n, sizeof *all, command);

	return i < w->paused_clients.n && all[i].command == command ? &all[i] : NULL;
}

void watch_client_free(struct watch_client *c)
{
	vec_free(&c->parts);
	vec_free(&c->unread);
	vec_free(&c->cache);
	vec_free(&c->inbox);
}

struct watch_client *watch_client_named(struct world *w, uint32_t number)
{
	return number >= FIRST_RELAY ? &w->relays.v[number - FIRST_RELAY]
				     : &w->watches.v[number - 1];
}

const struct watch_client *world_watch(const struct world *w, uint32_t number)
{
	if (number >= FIRST_RELAY)
		return number - FIRST_RELAY < w->relays.n ? &w->relays.v[number - FIRST_RELAY]
							  : NULL;
	return number >= 1 && number <= w->watches.n ? &w->watches.v[number - 1] : NULL;
}

struct watch_client *watch_client_of_stream(struct world *w, uint64_t stream)
{
	uint64_t number = idmap_get(&w->index.streams, stream);

	return number == IDMAP_NONE ? NULL : watch_client_named(w, (uint32_t)number);
}

void watch_client_changed(struct world *w, const struct watch_client *c)
{
	if (!watch_is_relay(c))
		latest_add(&w->watches_changed, c->number);
	w->index.awaited[c->at] |= c->waits_for_leader;
}

void watch_client_set_stream(struct world *w, struct watch_client *c, uint64_t stream)
{
	idmap_take(&w->index.streams, c->stream);
	c->stream = stream;
	if (stream)
		idmap_set(&w->index.streams, stream, c->number);
	watch_client_changed(w, c);
}

void watch_client_tell(struct world *w, struct watch_note n)
{
	struct watch_client *c = watch_client_named(w, n.watcher);

	if (!watch_is_relay(c) && c->actor) {
		vec_push(&w->news, n);
	} else if (!watch_is_relay(c)) {
		vec_push(&w->notes, n);
	} else if (!c->actor && (n.kind == NOTE_EVENT || n.kind == NOTE_CANCELED)) {
		vec_push(&c->inbox, n);
		latest_add(&w->inboxes_filled, c->number);
	}
}

unsigned world_leader(const struct world *w)
{
	unsigned best = 0;

	for (unsigned i = 1; i <= w->nmembers; i++) {
		const struct member *m = world_member(w, i);
		if (member_alive(m) && raft_role(m->raft) == STATE_LEADER &&
		    (!best || leads_before(w, m, world_member(w, best))))
			best = i;
	}
	return best;
}

static bool knows_more(const struct world *w, const struct member *a, const struct member *b)
{
	if (a->cluster != b->cluster)
		return a->cluster == w->cluster;
	return server_commit_index(a) > server_commit_index(b);
}

const struct member *world_newest_peer(const struct world *w, const struct member *m)
{
	const struct member *newest = m;

	for (unsigned i = 1; i <= w->nmembers; i++) {
		const struct member *peer = world_member(w, i);
		/* A wiped quorum has begun another history, in a later term. */
		bool has_diverged = m->disk.wiped && peer->applied_term < m->applied_term;

		if (peer->cluster == m->cluster && !has_diverged &&
		    peer->store.current_rev > newest->store.current_rev)
			newest = peer;
	}
	return newest;
}

int64_t world_newest_revision(const struct world *w)
{
	int64_t newest = 0;

	for (unsigned i = 0; i < w->nmembers; i++)
		newest = max_i64(newest, w->members[i]->store.current_rev);
	return newest;
}

int64_t world_cluster_revision(const struct world *w, uint32_t cluster)
{
	int64_t newest = 0;

	for (unsigned i = 0; i < w->nmembers; i++)
		if (w->members[i]->cluster == cluster)
			newest = max_i64(newest, w->members[i]->store.current_rev);
	return newest;
}

uint16_t world_cut_neighbours(const struct world *w)
{
	uint16_t bits = 0;

	for (unsigned i = 1; i < w->nmembers; i++)
		if (w->cut[i][i + 1] || w->cut[i + 1][i])
			bits |= (uint16_t)(1U << i);
	return bits;
}

unsigned world_counters_member(const struct world *w)
{
	unsigned best = world_leader(w);

	if (best)
		return best;
	for (unsigned i = 1; i <= w->nmembers; i++) {
		const struct member *m = world_member(w, i);
		if (member_alive(m) && (!best || knows_more(w, m, world_member(w, best))))
			best = i;
	}
	for (unsigned i = 1; i <= w->nmembers && !best; i++)
		if (world_member(w, i)->condition == MEMBER_DOWN)
			best = i;
	return best ? best : 1;
}

unsigned world_default_endpoint(const struct world *w)
{
	if (w->cfg.endpoint && w->cfg.endpoint <= w->nmembers)
		return w->cfg.endpoint;
	unsigned leader = world_leader(w);
	if (leader && !link_client_reaches(w, leader))
		leader = 0;
	for (unsigned i = 1; i <= w->nmembers && !leader; i++)
		if (member_up(world_member(w, i)) && link_client_reaches(w, i))
			leader = i;
	return leader ? leader : 1;
}

/* Whether a new connection would become ready.  gRPC's balancer uses no other, if it has a choice. */
static bool responds(const struct world *w, unsigned address)
{
	return address_is_endpoint(address) ||
	       (world_member(w, address)->was_ready && net_connected(w, LINK_CLIENT, address) &&
		!link_loses_all(w, LINK_CLIENT, address));
}

unsigned client_choose_running(const struct world *w, const uint8_t *endpoints, unsigned n,
			       unsigned first)
{
	unsigned silent = 0;

	for (unsigned i = 0; i < n; i++) {
		unsigned at = endpoints[(i + first) % n];

		if (!client_can_connect(w, at))
			continue;
		if (w->cfg.simple_faults || responds(w, at))
			return at;
		silent = silent ? silent : at;
	}
	return silent;
}

unsigned world_member_in_cluster(const struct world *w, uint32_t cluster, uint64_t id)
{
	unsigned other = 0;

	for (unsigned i = 0; i < w->nmembers && id; i++) {
		const struct peer *p = &w->peers[i];

		if (p->id == id && w->members[i]->cluster == cluster)
			return i + 1;
		if (!other && (p->id == id || (p->successor && p->successor->member.id == id)))
			other = i + 1;
	}
	return other;
}

unsigned world_member_with_id(const struct world *w, uint64_t id)
{
	return world_member_in_cluster(w, w->cluster, id);
}

const struct data_dir *world_restored_from(const struct world *w, uint32_t cluster)
{
	for (size_t i = 0; cluster && i < w->dirs.n; i++)
		if (w->dirs.v[i].cluster == cluster && !w->dirs.v[i].differs)
			return &w->dirs.v[i];
	return NULL;
}

bool world_restored_between(const struct world *w, uint32_t a, uint32_t b)
{
	for (size_t i = 0; a != b && i < w->dirs.n; i++)
		if ((w->dirs.v[i].cluster > a) != (w->dirs.v[i].cluster > b))
			return true;
	return false;
}

static bool is_named(const struct world *w, unsigned number, struct bytes name)
{
	const struct peer *p = &w->peers[number - 1];
	char hex[17];

	if (name.n == 2 && (name.p[0] == 'S' || name.p[0] == 's') &&
	    name.p[1] == (char)('0' + number))
		return true;
	snprintf(hex, sizeof hex, "%llx", (unsigned long long)p->id);
	return p->id &&
	       (bytes_is(name, p->name) || bytes_is(name, hex) || bytes_is(name, p->client_url) ||
		bytes_is(name, p->client_url + strlen("http://")));
}

static unsigned first_follower(const struct world *w)
{
	for (unsigned i = 1; i <= w->nmembers; i++) {
		const struct member *m = world_member(w, i);
		if (member_up(m) && raft_role(m->raft) == STATE_FOLLOWER && !server_is_learner(m))
			return i;
	}
	return 0;
}

unsigned world_member_named(const struct world *w, struct bytes name)
{
	for (unsigned i = 1; i <= w->nmembers && !w->sole_endpoint; i++)
		if (is_named(w, i, name))
			return i;
	if (bytes_is(name, "leader"))
		return world_leader(w);
	return bytes_is(name, "follower") ? first_follower(w) : 0;
}

const struct conf_state *world_conf(const struct world *w)
{
	return server_conf(world_member(w, world_counters_member(w)));
}

unsigned world_quorum(const struct world *w)
{
	return world_conf(w)->nvoters / 2u + 1;
}
