#include "modes/connect/observe/observer.h"

#include <inttypes.h>
#include <stdio.h>
#include <time.h>

#include "modes/connect/client/cluster.h"
#include "tui/model/health.h"

enum { SAMPLE_MS = 1000, SAMPLES_MAX = 600, PAST_BYTES_MAX = 32 << 20, OLDEST_RELEASE = 30400 };

/* ---- members ---- */

static enum observed_role role_of(const struct remote *r, const struct remote_member *m)
{
	if (!remote_is_responsive(r, m))
		return m->channel ? OBSERVED_SILENT : OBSERVED_NOT_DIALED;
	if (!m->has_leader)
		return m->status && !m->id ? OBSERVED_NO_RAFT : OBSERVED_LEADERLESS;
	if (!m->status)
		return OBSERVED_HAS_LEADER;
	if (m->status->leader == m->id)
		return OBSERVED_LEADER;
	return m->is_learner ? OBSERVED_LEARNER : OBSERVED_FOLLOWER;
}

/* An observation outlives the channel of a removed member, so it needs a copy of the URL. */
static const char *url_of(struct observer *ob, const struct remote_member *m)
{
	const char *known = ob->members[m - ob->remote->members].url,
		   *url = m->channel ? m->channel->dialer.url.text : NULL;

	if (!url || (known && strcmp(known, url) == 0))
		return url ? known : NULL;
	return heap_dup_bytes(ob->remote->heap, url, strlen(url));
}

/* A member that has not started has only its ID. */
static const char *id_name(struct observer *ob, const struct remote_member *m)
{
	const char *known = ob->members[m - ob->remote->members].name;
	char id[sizeof "ffffffffffffffff"];

	snprintf(id, sizeof id, "%" PRIx64, m->id);
	return known && strcmp(known, id) == 0 ? known
					       : heap_dup_bytes(ob->remote->heap, id, strlen(id));
}

static const char *name_of(struct observer *ob, const struct remote_member *m)
{
	if (m->name && *m->name)
		return m->name;
	if (!m->channel)
		return id_name(ob, m);
	const struct url *url = &m->channel->dialer.url;
	return url_of(ob, m) + (url_authority(url) - url->text);
}

static const char *leader_name(struct observer *ob, const struct member_status *status)
{
	const struct remote *r = ob->remote;

	for (unsigned i = 0; i < r->nmembers; i++)
		if (r->members[i].id == status->leader)
			return name_of(ob, &r->members[i]);
	return "an unlisted member";
}

static void report_role(struct observer *ob, const struct observed_member *m)
{
	if (m->role == OBSERVED_SILENT)
		story_add(&ob->story, "%s does not respond: %s.", m->name,
			  m->failure ? m->failure : "it is down, frozen or unreachable");
	else if (m->role == OBSERVED_NO_RAFT)
		story_add(&ob->story, "%s responds, but reports no member ID or leader.", m->name);
	else if (m->role == OBSERVED_LEADERLESS)
		story_add(&ob->story, "%s has no leader.", m->name);
	else if (m->role == OBSERVED_LEADER)
		story_add(&ob->story, "%s reports that it is the leader.", m->name);
	else if (m->role == OBSERVED_HAS_LEADER)
		story_add(&ob->story, "%s responds, and has a leader.", m->name);
	else if (m->role != OBSERVED_NOT_DIALED)
		story_add(&ob->story, "%s follows %s.", m->name, leader_name(ob, m->status));
}

/* Members are asked at different moments, so only an index seen before this poll shows lag. */
static uint64_t lag_of(const struct observer *ob, const struct remote_member *m)
{
	const struct observation *before =
	    ob->samples.n ? observer_step(ob, m->polled_ms, -1) : NULL;
	const struct observed_member *leader = before ? observed_leader(before) : NULL;
	uint64_t applied = m->status->raft_applied_index,
		 committed =
		     leader && leader->role == OBSERVED_LEADER ? leader->status->raft_index : 0;

	return committed > applied ? committed - applied : 0;
}

static void report_lag(struct observer *ob, const struct observed_member *m, uint64_t before)
{
	const struct observation *o = &ob->story.now;

	if (m->lag && !before)
		story_add(&ob->story, "%s lags by at least %" PRIu64 " committed %s.", m->name,
			  m->lag, m->lag == 1 ? "entry" : "entries");
	else if (!m->lag && before && m->status &&
		 observed_leader(o)) /* without a leader, lag is unknown */
		story_add(&ob->story, "%s has applied index %" PRIu64 " and shows no lag.", m->name,
			  m->status->raft_applied_index);
}

static bool has_new_failure(const struct observed_member *seen, const struct remote_member *m)
{
	return m->failure && (!seen->failure || strcmp(m->failure, seen->failure) != 0);
}

static void observe_member(struct observer *ob, struct observed_member *seen,
			   const struct remote_member *m)
{
	const struct member_status *before = seen->status;
	enum observed_role role = role_of(ob->remote, m);
	bool changed = role != seen->role || has_new_failure(seen, m);
	uint64_t lag_before = seen->lag;

	seen->url = url_of(ob, m);
	seen->name = name_of(ob, m);
	seen->failure = m->failure;
	seen->id = m->id;
	seen->listed = m->listed;
	seen->started = !m->name || *m->name;
	seen->is_learner = m->is_learner;
	seen->peer_url = m->peer_url;
	seen->too_old = remote_release(m) && remote_release(m) < OLDEST_RELEASE;
	seen->role = role;
	seen->is_stalled = m->is_stalled && role > OBSERVED_LEADERLESS;
	seen->silent_ms = m->heard_ms ? ob->remote->now_ms - m->heard_ms : -1;
	seen->latency_ms = m->latency_ms;
	seen->term = m->term;
	seen->revision = m->revision;
	if (m->status != before) {
		seen->status = m->status;
		seen->lag = m->status && !seen->too_old ? lag_of(ob, m) : 0;
		changed |= before && m->status && before->leader != m->status->leader;
	}
	if (changed)
		report_role(ob, seen);
	report_lag(ob, seen, lag_before);
}

static bool has_member(const struct remote *r, uint64_t id)
{
	for (const struct remote_member *m = r->members; m < r->members + r->nmembers; m++)
		if (m->listed && m->id == id)
			return true;
	return false;
}

/* Behind a load balancer, an endpoint's ID changes until the members are listed again. */
static void observe_members(struct observer *ob, bool new_second)
{
	struct observation *o = &ob->story.now;
	const struct remote *r = ob->remote;

	for (const struct observed_member *m = o->members; m < o->members + o->nmembers; m++)
		if (m->listed && m->id && r->listed_ms && !has_member(r, m->id))
			story_add(&ob->story, "%s (%" PRIx64 ") was removed from the cluster.",
				  m->name, m->id);
	for (unsigned i = 0; i < MEMBERS_MAX; i++)
		if (remote_member_exists(&r->members[i]))
			observe_member(ob, &ob->members[i], &r->members[i]);
		else
			ob->members[i] = (struct observed_member){0};
	if (new_second)
		revision_check_turn(&ob->revisions, ob->members, &ob->story);
	o->nmembers = 0;
	for (unsigned i = 0; i < MEMBERS_MAX; i++)
		if (remote_member_exists(&r->members[i]))
			o->members[o->nmembers++] = ob->members[i];
	o->login_blocked = !r->token && r->login_failure;
}

/* Removed members count too, because --force-new-cluster removes members that may have newer data. */
static void observe_silent_endpoints(struct observation *o, const struct remote *r)
{
	o->nsilent_endpoints = 0;
	for (const struct remote_member *m = r->members; m < r->members + r->ngiven; m++)
		if (!m->listed && !remote_is_responsive(r, m))
			o->silent_endpoints[o->nsilent_endpoints++] = m->channel->dialer.url.text;
}

/* The revisions of diverged members change with every write, which is no news. */
static void report_verdict(struct observer *ob)
{
	struct buf verdict = {0};
	bool had_diverged = ob->has_diverged;

	ob->has_diverged = health_put_verdict(&verdict, &ob->story.now) == HEALTH_DIVERGED;
	if (!(had_diverged && ob->has_diverged) &&
	    !bytes_eq(buf_bytes(&verdict), buf_bytes(&ob->verdict)))
		story_add(&ob->story, "Verdict: %s.", verdict.p);
	buf_free(&ob->verdict);
	ob->verdict = verdict;
}

static void observe_watch(struct observer *ob)
{
	const struct remote_watch *watch = &ob->mirror.watch;
	const struct remote_member *at = watch->member;

	if (at && !(watch->created && remote_is_healthy(ob->remote, at)))
		at = NULL;
	if (at && at != ob->watched)
		story_add(&ob->story, "Watching at %s from revision %" PRId64 ".", name_of(ob, at),
			  watch->spec.revision);
	else if (at != ob->watched && ob->mirror.phase == MIRROR_WATCHING)
		story_add(&ob->story, "The watch is interrupted; the keys may be out of date.");
	ob->watched = at;
	ob->story.now.watched_member = at ? name_of(ob, at) : NULL;
}

/* ---- samples ---- */

static void take_sample(struct observer *ob)
{
	struct observation *o = &ob->story.now;
	struct sample *sample = xmalloc(sizeof *sample);

	for (struct observed_member *m = ob->members; m < ob->members + MEMBERS_MAX; m++) {
		memmove(m->samples + 1, m->samples, sizeof m->samples - sizeof *m->samples);
		enum observed_role role =
		    m->url && m->silent_ms > SAMPLE_MS * 3 / 2 ? OBSERVED_SILENT : m->role;
		m->samples[0] = (struct member_sample){
		    .role = role, .lagging = m->lag && role >= OBSERVED_LEARNER};
	}
	const struct observation *last =
	    ob->samples.n ? &ob->samples.v[ob->samples.n - 1]->observation : NULL;
	if (last && !last->store_problem)
		o->previous_revision = last->store.current_rev;
	heap_freeze(o->store.heap);
	*sample = (struct sample){*o, ob->mirror.loaded_bytes};
	vec_push(&ob->samples, sample);
	while (ob->samples.n > SAMPLES_MAX ||
	       sample->loaded_bytes - ob->samples.v[0]->loaded_bytes > PAST_BYTES_MAX) {
		free(ob->samples.v[0]);
		vec_remove(&ob->samples, 0);
	}
}

const struct observation *observer_step(const struct observer *ob, int64_t from_ms, int64_t steps)
{
	int64_t n = (int64_t)ob->samples.n, i = n - 1;

	while (i >= 0 && ob->samples.v[i]->observation.now_ms > from_ms)
		i--;
	i += steps;
	return i < n ? &ob->samples.v[i < 0 ? 0 : i]->observation : NULL;
}

void observer_turn(struct observer *ob)
{
	struct observation *o = &ob->story.now;
	struct remote *r = ob->remote;
	bool new_second = !ob->samples.n || r->now_ms / SAMPLE_MS != o->now_ms / SAMPLE_MS;
	struct tm local;

	o->now_ms = r->now_ms;
	strftime(o->clock, sizeof o->clock, "%H:%M:%S", localtime_r(&(time_t){time(NULL)}, &local));
	observe_members(ob, new_second);
	observe_silent_endpoints(o, r);
	if (new_second)
		split_check_turn(&ob->split, r, &ob->story);
	report_verdict(ob);
	if (!prefix_lister_turn(&ob->lister, &ob->mirror, &ob->browser))
		mirror_turn(&ob->mirror);
	if (!ob->lister.call.request) /* the next page need not wait for a turn */
		prefix_lister_turn(&ob->lister, &ob->mirror, &ob->browser);
	ob->fetching = values_turn(&ob->fetch, r, &ob->browser) || ob->lister.call.request;
	observe_watch(ob);
	lease_poll_turn(&ob->leases, r, &ob->story);
	if (new_second)
		take_sample(ob);
}

void observer_init(struct observer *ob, struct remote *r, struct key_range range, struct buf *log)
{
	static const char *const access_names[] = {
	    [ACCESS_READ] = "read-only", [ACCESS_WRITE] = "WRITE", [ACCESS_ADMIN] = "ADMIN"};
	const struct connect_options *options = r->options;

	*ob = (struct observer){.remote = r, .story = {.heap = r->heap, .log = log}};
	ob->story.now.browser = &ob->browser;
	ob->story.now.endpoint = url_authority(&r->members->channel->dialer.url);
	ob->story.now.access = access_names[options->allow];
	ob->story.now.writable = options->allow != ACCESS_READ;
	ob->story.now.prefix = options->prefix ? options->prefix : "";
	remote_begin_probes(r);
	split_check_begin(&ob->split, r, &ob->story);
	mirror_init(&ob->mirror, r, &ob->story, range);
	observer_turn(ob);
}

void observer_close(struct observer *ob)
{
	mirror_free(&ob->mirror);
	remote_call_cancel(&ob->leases.call);
	remote_call_cancel(&ob->lister.call);
	remote_call_cancel(&ob->fetch.call);
	key_browser_free(&ob->browser);
	buf_free(&ob->verdict);
	for (size_t i = 0; i < ob->samples.n; i++)
		free(ob->samples.v[i]);
	vec_free(&ob->samples);
}
