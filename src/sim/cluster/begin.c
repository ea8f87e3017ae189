/* How a cluster begins: settled, or as etcd boots it; and settings that change. */
#include "sim/cluster/private.h"
#include "sim/cluster/logs/messages.h"

static void introduce(struct world *w, unsigned number)
{
	w->peers[number - 1] = (struct peer){.id = member_ids[number - 1],
					     .name = member_name(number),
					     .peer_url = member_peer_url(number),
					     .client_url = member_client_url(number),
					     .started = true,
					     .publishes = w->publish};
}

static void start(struct world *w, unsigned number, const struct raft_config *cfg, uint64_t leader)
{
	roster_configure(w, w->members[number - 1]);
	server_start(w->members[number - 1], cfg, logs_raft_logger(w, number), leader, w->now_ms,
		     w->cfg.election_ms);
	log_start(w, w->members[number - 1], LOGGED_WITHOUT_WAL);
}

static void log_contacts(struct world *w)
{
	for (unsigned i = 0; i < w->nmembers; i++) {
		peer_connections_log(w, w->members[i]);
		log_leader(w, w->members[i]);
	}
}

/* The members of a settled cluster have logged their start and their contacts long ago, and S1 has just sent
 * its heartbeats. */
static void settle_logs(struct world *w)
{
	log_contacts(w);
	for (unsigned follower = 2; follower <= w->nmembers; follower++)
		log_heartbeat(w, w->members[0], follower);
	logs_clear(w);
}

/* S1 leads, entry 1 is applied everywhere (README.md, "Initial state"). */
static void settled_start(struct world *w)
{
	w->origin.membership.version = w->cfg.etcd_version;
	for (unsigned i = 0; i < w->nmembers; i++) {
		unsigned n = roster_in_order_of_id(w, i);
		w->origin.conf.voters[i] = member_ids[n - 1];
		membership_set(&w->origin.membership, w->heap,
			       &(struct member_info){.id = member_ids[n - 1],
						     .name = member_name(n),
						     .peer_url = member_peer_url(n),
						     .client_url = member_client_url(n)});
	}
	w->origin.conf.nvoters = (uint8_t)w->nmembers;
	for (unsigned n = 1; n <= w->nmembers; n++) {
		struct raft_config cfg = sim_raft_config(w, n);
		w->members[n - 1] = server_new(n, member_ids[n - 1], w->heap, &w->origin);
		start(w, n, &cfg, member_ids[0]);
	}
	settle_logs(w);
}

static bool has_booted(const struct world *w)
{
	for (unsigned i = 0; i < w->nmembers; i++)
		if (!w->members[i]->published || !w->members[i]->membership.version)
			return false;
	return true;
}

/* As etcd does it: each member writes the first entries, and an election follows.  Its clock has
 * run for some time before it hears the others (etcd: advanceTicks). */
static void booted_start(struct world *w)
{
	enum { TIMEOUTS_MAX = 1000 }; /* a member that is cut off never finishes booting */
	int64_t deadline_ms = w->now_ms + (int64_t)TIMEOUTS_MAX * w->cfg.election_ms;
	struct beginning b = roster_beginning(w);
	uint32_t ticks = w->cfg.election_ms / w->cfg.heartbeat_ms,
		 ahead = w->nmembers == 1 ? ticks - 1 : ticks - 2;

	for (unsigned n = 1; n <= w->nmembers; n++) {
		struct raft_config cfg = sim_raft_config(w, n);
		struct server_env env = sim_env(w);
		cfg.conf = &b.conf;
		w->members[n - 1] =
		    server_new_booted(n, member_ids[n - 1], w->heap, b.first, w->nmembers);
		start(w, n, &cfg, 0);
		for (uint32_t t = 0; t < ahead; t++)
			raft_tick(w->members[n - 1]->raft);
		server_poll(w->members[n - 1], &env);
	}
	log_contacts(w);
	/* Snapshots can wait: whoever looks at the cluster sees its log from the first entry on. */
	w->settings.snapshot_count = UINT64_MAX;
	while ((!has_booted(w) && w->now_ms < deadline_ms) || sim_pending(w)) {
		if (!sim_pending(w))
			sim_advance(w, sim_next_ms(w));
		sim_step(w);
	}
	w->settings.snapshot_count = w->cfg.snapshot_count;
}

static void begin_members(struct world *w)
{
	for (unsigned n = 1; n <= w->nmembers; n++)
		introduce(w, n);
	peer_connections_init(w, w->cfg.boot_etcd ? 0 : LONG_AGO);
	if (w->cfg.boot_etcd)
		booted_start(w);
	else
		settled_start(w);
}

static void configure_compactors(struct world *w, const struct config *was)
{
	for (unsigned i = 0; i < w->nmembers; i++)
		compactor_configure(w, w->members[i]);
	actors_configure(w, was);
}

static void begin_cluster(struct world *w)
{
	w->prng.state = w->cfg.seed;
	w->nmembers = roster_initial_size(w);
	w->next_tick_ms = w->cfg.heartbeat_ms;
	w->next_lessor_ms = 500;
	w->instant.stage = STAGE_REST;
	w->npaused = w->nskewed = 0;
	w->publish = w->cfg.boot_etcd;
	actors_free(w);
	memset(w->endpoints, 0, sizeof w->endpoints);
	w->sole_endpoint = 0;
	logs_clear(w);
	begin_members(w);
	configure_compactors(w, NULL);
}

static enum leader_send leader_send_of(const struct config *cfg)
{
	return cfg->simple_faults && cfg->leader_send == SEND_AUTO ? SEND_AFTER_FSYNC
								   : cfg->leader_send;
}

static void take_settings(struct world *w, const struct config *cfg)
{
	w->cfg = *cfg;
	w->settings = (struct server_settings){.election_ms = cfg->election_ms,
					       .heartbeat_ms = cfg->heartbeat_ms,
					       .max_request_bytes = cfg->max_request_bytes,
					       .quota_bytes = cfg->quota_bytes,
					       .snapshot_count = cfg->snapshot_count,
					       .snapshot_catchup = cfg->snapshot_catchup,
					       .backend_batch_ms = cfg->backend_batch_ms,
					       .max_txn_ops = cfg->max_txn_ops,
					       .watch_channel = cfg->watch_channel,
					       .watch_batch = cfg->watch_batch,
					       .etcd_version = cfg->etcd_version,
					       .member_lease_ids = cfg->member_lease_ids,
					       .leader_send = leader_send_of(cfg),
					       .lease_checkpoint = cfg->lease_checkpoint};
}

static struct world *new_in(struct heap *heap, const struct config *cfg, struct trace *trace,
			    const struct actor_kind *const *kinds)
{
	struct world *w = xcalloc(1, sizeof *w);

	w->heap = heap;
	w->actor_kinds = kinds;
	w->trace = trace;
	if (trace) {
		trace->heap = w->heap;
		trace->now_ms = 0;
		trace->event = 0;
		trace_truncate(trace, 0);
	}
	w->logs.raft_level = trace ? LOG_DEBUG : LOG_INFO;
	take_settings(w, cfg);
	w->next_call = w->next_number = w->next_stream = 1;
	w->next_lease = cfg->next_lease ? cfg->next_lease : 1;
	begin_cluster(w);
	return w;
}

struct world *world_new(const struct config *cfg, struct trace *trace,
			const struct actor_kind *const *kinds)
{
	return new_in(heap_new_collected(), cfg, trace, kinds);
}

struct world *world_new_beside(struct world *other, const struct config *cfg)
{
	return new_in(heap_share(other->heap), cfg, NULL, NULL);
}

void sim_begin_with(struct world *w, const struct store_image *image)
{
	heap_freeze(w->heap); /* the members share the store */
	for (unsigned n = 1; n <= w->nmembers; n++) {
		struct raft_config cfg = sim_raft_config(w, n);
		server_free(w->members[n - 1]);
		w->members[n - 1] =
		    server_new_restored(n, member_ids[n - 1], w->heap, &w->origin, image);
		start(w, n, &cfg, member_ids[0]);
	}
	settle_logs(w);
	configure_compactors(w, NULL);
}

bool sim_starts_alike(const struct config *a, const struct config *b)
{
	return a->members == b->members && a->seed == b->seed && a->kine == b->kine &&
	       a->etcd_version == b->etcd_version && a->pre_vote == b->pre_vote &&
	       a->check_quorum == b->check_quorum && a->heartbeat_ms == b->heartbeat_ms &&
	       a->election_ms == b->election_ms && a->election_random == b->election_random &&
	       a->max_size_per_msg == b->max_size_per_msg && a->boot_etcd == b->boot_etcd;
}

void sim_configure(struct world *w, const struct config *cfg)
{
	bool alike = sim_starts_alike(&w->cfg, cfg);

	if (cfg->next_lease && cfg->next_lease != w->cfg.next_lease)
		w->next_lease = cfg->next_lease;
	struct config was = w->cfg;
	take_settings(w, cfg);
	for (unsigned i = 0; i < w->nmembers; i++)
		server_set_bugs(w->members[i], cfg->bugs);
	configure_compactors(w, &was);
	for (unsigned i = 0; i < w->nmembers; i++) {
		w->members[i]->watchable.channel = cfg->watch_channel;
		w->members[i]->watchable.batch = cfg->watch_batch;
	}
	if (alike || w->events > 0 || w->next_call > 1 || watch_client_count(w))
		return;
	for (unsigned i = 0; i < w->nmembers; i++) {
		server_free(w->members[i]);
		w->members[i] = NULL;
		w->peers[i] = (struct peer){0};
	}
	w->origin = (struct origin){0};
	begin_cluster(w);
}
