/* Random schedules: people change Deployments and Services while actors, nodes and members are killed
 * and paused.  Then all is started again, and once the cluster is quiet it must be what the specs ask
 * for.  The verdict reads etcd's store and the machines, never an actor's memory.
 *
 *   test_kube_random [FIRST..LAST]     with one seed it also prints the schedule
 */
#include <inttypes.h>
#include <stdio.h>

#include "../suite/seed.h"
#include "sim/invariants/check.h"
#include "kube/components/control.h"
#include "kube/components/view.h"
#include "kube/machinery/audit.h"
#include "kube/object/object.h"
#include "kube/components/kube.h"

enum { MOVES = 24, APPS = 2, NODES_USED = 3 };

static const char *const apps[APPS] = {"web", "api"};

/* One request of a person.  Its writer is its own, and it leaves a label of that name. */
struct wish {
	char writer[16];
	uint64_t ticket;
	enum kind kind;
	enum kube_verb verb;
	size_t app;
	int64_t replicas;  /* -1: as it is */
	const char *image; /* NULL: as it is */
	int writes;
};

/* What the wishes that etcd took add up to. */
struct spec {
	bool exists, exposed;
	int64_t replicas;
	const char *image;
};

struct run {
	uint64_t seed;
	bool verbose, failed;
	struct prng prng;
	struct world *w;
	struct checker *checker;
	struct wish wishes[MOVES + APPS];
	size_t nwishes;
	struct spec specs[APPS];
};

static void expect(struct run *r, bool holds, const char *subject, const char *rule)
{
	if (!holds)
		printf("seed %" PRIu64 ": %s: %s\n", r->seed, subject, rule);
	r->failed |= !holds;
}

static void tell(const struct run *r, const char *what, const char *whom)
{
	if (r->verbose)
		printf("%" PRId64 " ms: %s %s\n", r->w->now_ms, what, whom);
}

static unsigned draw(struct run *r, size_t n)
{
	return (unsigned)prng_below(&r->prng, n);
}

static void step(struct run *r, int64_t until_ms)
{
	if (sim_step(r->w))
		check_step(r->checker, r->w);
	else
		sim_advance(r->w, sim_next_ms(r->w) < until_ms ? sim_next_ms(r->w) : until_ms);
}

static void pass(struct run *r, int64_t ms)
{
	for (int64_t until_ms = r->w->now_ms + ms; r->w->now_ms < until_ms;)
		step(r, until_ms);
}

static const struct mvcc *store(const struct run *r)
{
	return &world_member(r->w, world_counters_member(r->w))->store;
}

/* ---- the schedule ---- */

static cJSON *body_of(const struct wish *wish)
{
	const char *app = apps[wish->app];
	cJSON *body = meta_new(wish->kind, "default", app);

	with_texts(tree_map(body, "metadata.labels"), "app", app, wish->writer, "yes");
	if (wish->kind == SERVICES) {
		tree_set_int(tree_append(body, "spec.ports", cJSON_CreateObject()), "port", 80);
		return with_texts(body, "spec.selector.app", app);
	}
	if (wish->replicas >= 0)
		tree_set_int(body, "spec.replicas", wish->replicas);
	if (wish->image)
		tree_append(body, "spec.template.spec.containers",
			    new_texts("name", "main", "image", wish->image));
	return with_texts(body, "spec.selector.matchLabels.app", app,
			  "spec.template.metadata.labels.app", app, "spec.strategy.type",
			  wish->app && wish->verb == KUBE_CREATE ? "Recreate" : "");
}

static void ask(struct run *r, enum kind kind, enum kube_verb verb, size_t app)
{
	static const char *const images[] = {"v:1", "v:2", "v:3"};
	struct wish *wish = &r->wishes[r->nwishes++];

	*wish = (struct wish){.kind = kind, .verb = verb, .app = app, .replicas = -1};
	snprintf(wish->writer, sizeof wish->writer, "wish-%u", (unsigned)r->nwishes);
	if (verb == KUBE_CREATE || draw(r, 2))
		wish->replicas = draw(r, 6);
	if (verb == KUBE_CREATE || wish->replicas < 0)
		wish->image = images[draw(r, 3)];
	cJSON *body = body_of(wish);

	wish->ticket =
	    kube_ask(r->w, &(struct kube_request){.verb = verb,
						  .resource = kind_resource(kind),
						  .ns = "default",
						  .name = apps[app],
						  .body = body,
						  .writer = wish->writer,
						  .manager = "kubectl",
						  .timeout_ms = 20000,
						  .propagation = draw(r, 2) ? KUBE_FOREGROUND
									    : KUBE_BACKGROUND});
	tell(r, wish->writer, apps[app]);
	cJSON_Delete(body);
}

static void random_wish(struct run *r)
{
	unsigned n = draw(r, 12);
	enum kube_verb verb = n < 4 ? KUBE_CREATE : n < 6 ? KUBE_DELETE : KUBE_PATCH;

	ask(r, n < 6 && n % 2 ? SERVICES : DEPLOYMENTS, verb, draw(r, APPS));
}

static void inflict(struct run *r, const char *name, enum kube_fault fault)
{
	static const char *const words[] = {"kill", "kill --term", "restart", "pause-member",
					    "resume-member"};
	struct kube_target t = kube_target_named(r->w, bytes_of(name));
	struct buf why = {0};

	if (t.index && kube_may(r->w, t, fault, &why)) {
		tell(r, words[fault], name);
		kube_inflict(r->w, t, fault);
	}
	buf_free(&why);
}

static void strike_actor(struct run *r)
{
	static const char *const names[] = {"apiserver-1",
					    "apiserver-1",
					    "apiserver-2",
					    "controller-manager",
					    "scheduler-1",
					    "scheduler-2",
					    "deployment-controller",
					    "replicaset-controller",
					    "endpoint-controller",
					    "endpointslice-controller",
					    "garbage-collector",
					    "node-controller",
					    "kubelet-1",
					    "kubelet-2",
					    "node-2",
					    "node-3"};
	static const enum kube_fault faults[] = {KUBE_KILL, KUBE_KILL, KUBE_TERMINATE, KUBE_PAUSE,
						 KUBE_PAUSE};
	const char *name = names[draw(r, sizeof names / sizeof *names)];

	inflict(r, name, faults[draw(r, 5)]);
}

static void strike_member(struct run *r)
{
	unsigned m = draw(r, 2) ? world_default_endpoint(r->w) : 1 + draw(r, 3), how = draw(r, 3);

	if (world_member(r->w, m)->condition != MEMBER_UP)
		return;
	tell(r, how ? "kill" : "pause-member", member_name(m));
	if (how)
		sim_kill(r->w, m, how == 1 ? KILL_PROCESS : KILL_POWER, KILL_NOW);
	else
		sim_pause_member(r->w, m);
}

/* Brings back each of those that are down or paused, with a chance of so many in three. */
static void revive(struct run *r, unsigned chance)
{
	struct kube_actor_view actor;
	struct kube_node_view node;

	for (unsigned m = 1; m <= r->w->nmembers; m++) {
		enum member_condition c = world_member(r->w, m)->condition;
		if (c == MEMBER_UP || draw(r, 3) >= chance)
			continue;
		tell(r, "revive", member_name(m));
		(c == MEMBER_PAUSED ? sim_resume_member : sim_restart)(r->w, m);
	}
	for (size_t i = 0; kube_node_at(r->w, i, &node); i++)
		if (!node.powered && draw(r, 3) < chance)
			inflict(r, node.name, KUBE_RESTART);
	for (size_t i = 0; kube_actor_at(r->w, i, &actor); i++)
		if (draw(r, 3) < chance)
			inflict(r, actor.name,
				actor.condition == KUBE_PAUSED ? KUBE_RESUME : KUBE_RESTART);
}

/* Often only some events pass, so that the next fault strikes in the middle of a write. */
static void linger(struct run *r)
{
	unsigned n = draw(r, 400);

	if (n < 240)
		for (unsigned events = draw(r, n % 2 ? 40 : 600); events > 0; events--)
			step(r, INT64_MAX);
	else
		pass(r, draw(r, n < 370 ? 2000 : n < 395 ? 20000 : n < 399 ? 90000 : 500000));
}

static void move(struct run *r)
{
	unsigned n = draw(r, 10);

	if (n < 4)
		random_wish(r);
	else if (n < 7)
		strike_actor(r);
	else if (n < 8)
		strike_member(r);
	else
		revive(r, 2);
	linger(r);
}

/* Quiet: a leader of each kind, and nothing but heartbeats and Events, for longer than any retry. */
static void settle(struct run *r)
{
	int64_t revision = store(r)->current_rev;
	int quiet_s = 0;

	for (int s = 0; s < 600 && quiet_s < 22; s++, quiet_s++) {
		struct kube_actor_view actor;
		int leaders = 0;
		revive(r, 3);
		pass(r, 1000);
		for (size_t i = 0; kube_actor_at(r->w, i, &actor); i++)
			leaders += actor.leads;
		if (leaders != 2)
			quiet_s = 0;
		while (revision < store(r)->current_rev)
			if (!kube_noise_of_key(row_key(kube_write_at(r->w, ++revision)->rows[0])))
				quiet_s = 0;
	}
	expect(r, quiet_s >= 22, "the cluster", "does not become quiet");
}

/* ---- the verdict ---- */

static void take_wish(struct run *r, struct wish *wish)
{
	struct spec *spec = &r->specs[wish->app];

	wish->writes++;
	if (wish->verb != KUBE_PATCH)
		*(wish->kind == SERVICES ? &spec->exposed : &spec->exists) =
		    wish->verb == KUBE_CREATE;
	if (wish->kind == DEPLOYMENTS && wish->replicas >= 0)
		spec->replicas = wish->replicas;
	if (wish->kind == DEPLOYMENTS && wish->image)
		spec->image = wish->image;
}

static void judge_history(struct run *r)
{
	const struct map *bound = NULL;

	for (int64_t revision = 2; revision <= store(r)->current_rev; revision++) {
		const struct audit_write *write = kube_write_at(r->w, revision);
		struct bytes key = row_key(write->rows[0]);
		expect(r, write->writer || write->by_etcd, "a write",
		       "has not come through an API server");
		if (!write->writer || bytes_starts(key, BYTES("/registry/services/endpoints/")))
			continue;
		for (size_t i = 0; i < r->nwishes; i++)
			if (same(write->writer, r->wishes[i].writer))
				take_wish(r, &r->wishes[i]);
		if (!strstr(write->writer, "scheduler") ||
		    !bytes_starts(key, BYTES("/registry/pods/")))
			continue;
		cJSON *pod = object_decode(row_value(write->rows[0]), 0, NULL);
		const char *uid = heap_dup(r->w->heap, tree_text(pod, "metadata.uid"), 36);
		expect(r, !map_get(bound, uid), uid, "is scheduled twice");
		if (*tree_text(pod, "spec.nodeName"))
			bound = map_put(r->w->heap, bound, uid, uid);
		cJSON_Delete(pod);
	}
}

/* The objects of a kind in etcd that carry the label of an app; "": of none. */
static cJSON *stored(const struct run *r, enum kind kind, const char *app)
{
	char from[64], to[64];
	struct row_list found = {0};
	cJSON *all = cJSON_CreateArray();

	snprintf(from, sizeof from, "/registry/%s/", kind_resource(kind)->folder);
	snprintf(to, sizeof to, "/registry/%s0", kind_resource(kind)->folder);
	mvcc_range(store(r), (struct key_range){bytes_of(from), bytes_of(to)}, 0, 0, &found);
	for (size_t i = 0; i < found.rows.n; i++) {
		cJSON *o = object_decode(row_value(found.rows.v[i]), 0, NULL);
		if (same(tree_text(o, "metadata.labels.app"), app))
			cJSON_AddItemToArray(all, o);
		else
			cJSON_Delete(o);
	}
	vec_free(&found.rows);
	return all;
}

static void judge_wish(struct run *r, const struct wish *wish)
{
	const struct kube_reply *reply = kube_reply_to(r->w, wish->ticket);

	expect(r, reply, wish->writer, "has no answer");
	expect(r, wish->writes <= 1, wish->writer, "is written twice");
	expect(r, !reply || reply->code / 100 != 4 || !wish->writes, wish->writer,
	       "was refused and is written");
	if (!reply || !kube_ok(reply) || wish->verb == KUBE_DELETE)
		return;
	cJSON *all = stored(r, wish->kind, apps[wish->app]);
	const cJSON *o =
	    tree_find(all, "", "metadata.uid", tree_text(reply->object, "metadata.uid"));

	expect(r, wish->writes == 1, wish->writer, "was confirmed and is not written");
	expect(r, !o || tree_entry(tree_get(o, "metadata.labels"), wish->writer), wish->writer,
	       "is overwritten");
	cJSON_Delete(all);
}

/* How many sandboxes run this Pod on its node; without a Pod, how many there are at all. */
static int64_t sandboxes(const struct run *r, const cJSON *pod)
{
	struct kube_node_view node;
	int64_t n = 0;

	for (size_t i = 0; kube_node_at(r->w, i, &node); i++)
		for (size_t k = 0; k < node.nsandboxes; k++)
			n += !pod || (node.sandboxes[k].state == KUBE_RUNNING &&
				      tree_is(pod, "spec.nodeName", node.name) &&
				      tree_is(pod, "metadata.uid", node.sandboxes[k].uid));
	return n;
}

static void judge_service(struct run *r, const char *app, bool exposed, const cJSON *pods)
{
	cJSON *endpoints = stored(r, ENDPOINTS, app), *slices = stored(r, ENDPOINT_SLICES, app);
	int n = exposed ? tree_count(pods, "") : 0;

	expect(r, tree_count(endpoints, "") == exposed && tree_count(slices, "") == exposed, app,
	       "has not one Endpoints and one slice for each Service");
	expect(r,
	       tree_count(endpoints, "0.subsets.0.addresses") == n &&
		   tree_count(slices, "0.endpoints") == n,
	       app, "has not one address for each Pod");
	tree_each (pod, exposed ? pods : NULL, "") {
		const char *ip = tree_text(pod, "status.podIP");
		expect(r,
		       tree_find(endpoints, "0.subsets.0.addresses", "ip", ip) &&
			   tree_bool(tree_find(slices, "0.endpoints", "addresses.0", ip),
				     "conditions.ready"),
		       ip, "is not behind its Service");
	}
	cJSON_Delete(endpoints);
	cJSON_Delete(slices);
}

/* Returns the number of Pods that the app should have. */
static int64_t judge_app(struct run *r, const char *app, const struct spec *spec)
{
	cJSON *deployments = stored(r, DEPLOYMENTS, app), *sets = stored(r, REPLICA_SETS, app),
	      *pods = stored(r, PODS, app);
	int64_t n = spec->exists ? spec->replicas : 0;

	expect(r, tree_count(deployments, "") == spec->exists && !sets->child == !spec->exists, app,
	       "exists, or does not, against the last wish");
	expect(r, tree_count(pods, "") == n, app, "has the wrong number of Pods");
	expect(r,
	       tree_int(deployments, "0.status.availableReplicas") == n &&
		   tree_int(deployments, "0.status.updatedReplicas") == n,
	       app, "has a wrong status");
	tree_each (pod, pods, "")
		expect(r,
		       spec->exists && tree_is(pod, "spec.containers.0.image", spec->image) &&
			   sandboxes(r, pod) == 1 && !tree_get(pod, "metadata.deletionTimestamp"),
		       tree_text(pod, "metadata.name"),
		       "does not run the image that was asked for");
	judge_service(r, app, spec->exposed, pods);
	cJSON_Delete(deployments);
	cJSON_Delete(sets);
	cJSON_Delete(pods);
	return n;
}

static void judge(struct run *r)
{
	const struct violation *v = check_violation(r->checker);
	cJSON *nodes = stored(r, NODES, "");
	int64_t pods = 0;

	if (v)
		expect(r, false, v->rule, v->text);
	judge_history(r);
	for (size_t i = 0; i < r->nwishes; i++)
		judge_wish(r, &r->wishes[i]);
	for (size_t i = 0; i < APPS; i++)
		pods += judge_app(r, apps[i], &r->specs[i]);
	expect(r, sandboxes(r, NULL) == pods, "the nodes", "do not have one sandbox for each Pod");
	tree_each (node, nodes, "")
		expect(r,
		       tree_is(meta_condition(node, "Ready"), "status", "True") &&
			   !tree_first(node, "spec.taints"),
		       tree_text(node, "metadata.name"), "is not ready");
	cJSON_Delete(nodes);
}

static void print_writes(const struct run *r)
{
	for (int64_t revision = 2; revision <= store(r)->current_rev; revision++) {
		const struct audit_write *write = kube_write_at(r->w, revision);
		struct bytes key = row_key(write->rows[0]);
		if (!kube_noise_of_key(key) && write->writer)
			printf("%" PRId64 " %.*s %s, version %u\n", revision, (int)key.n, key.p,
			       write->writer, write->rows[0]->version);
	}
}

static bool holds(uint64_t seed, bool verbose, int64_t *revisions)
{
	struct run r = {.seed = seed, .verbose = verbose, .prng = {~seed}};
	struct config cfg;

	config_init(&cfg);
	cfg.members = 3;
	cfg.seed = seed;
	cfg.etcd_version = draw(&r, 2) ? 36 : 34;
	r.w = world_new(&cfg, NULL, actor_kinds);
	r.checker = check_new(r.w);
	kube_turn_on(r.w, &(struct kube_options){.nodes = NODES_USED,
						 .servers = 1 + draw(&r, 2),
						 .flags.event_ttl_s = 3600});
	pass(&r, draw(&r, 6000));
	ask(&r, SERVICES, KUBE_CREATE, 0);
	ask(&r, DEPLOYMENTS, KUBE_CREATE, 0);
	for (int i = 0; i < MOVES; i++)
		move(&r);
	struct world *original = r.w; /* a checkpoint must do as well */

	r.w = world_copy(original);
	world_free(original);
	settle(&r);
	if (verbose)
		print_writes(&r);
	judge(&r);
	*revisions += store(&r)->current_rev;
	check_free(r.checker);
	world_free(r.w);
	return !r.failed;
}

int main(int argc, char **argv)
{
	char *end = NULL;
	uint64_t first = strtoull(argc > 1 ? argv[1] : "1..60", &end, 10), failed = 0;
	uint64_t last = *end ? strtoull(end + strspn(end, "."), NULL, 10) : first;
	int64_t revisions = 0;

	for (uint64_t seed = first; seed <= last; seed++)
		failed += !holds(test_seed(seed), first == last, &revisions);
	printf("%" PRIu64 " schedules, %" PRId64 " revisions, %" PRIu64 " failed\n",
	       last - first + 1, revisions, failed);
	/* In this one a server dies between the two writes that delete a Pod without a node. */
	return failed || (argc == 1 && !holds(477, false, &revisions));
}
