#include "modes/connect/observe/mirror.h"

#include <inttypes.h>

enum {
	LIST_KEYS_MAX = 20000,
	LIST_BYTES_MAX = 64 << 20,
	PAGE_KEYS_MIN = 16,
	PAGE_KEYS_UNKNOWN = 64, /* if the size of the database is unknown */
	PAGE_KEYS_MAX = 256,
	PAGE_BYTES = 4 << 20,
	TRIM_BYTES = 8 << 20, /* the store keeps between once and twice this much of changes */
	ROW_OVERHEAD = 128,
	RETRY_MS = 5000,
	TIMEOUT_MS = 10000,
	PROGRESS_MS = 2000,
	STALL_MS = 15000,
	RESTORE_CHECK_MS = 5000
};

/* ---- the store ---- */

static const struct row *load(struct mirror *m, const struct row *row)
{
	struct observation *o = &m->story->now;
	uint64_t n = mvcc_row_count(&o->store);
	const struct row *last = n ? mvcc_row(&o->store, n - 1) : NULL;
	struct row_head head = row_head(row);

	head.sub = last && last->main == row->main ? row_sub(last) + 1 : 0;
	if (!head.tombstone && hides_value(m->remote->options, row_key(row))) {
		row = mask_row(m->remote->heap, row, observation_has_value(o, row));
		m->hid_secret = true;
	}
	mvcc_load(&o->store, &head, row_key(row), row_value(row));
	m->loaded_bytes += row_key(row).n + row_value(row).n + ROW_OVERHEAD;
	return mvcc_row(&o->store, n);
}

static void clear_store(struct mirror *m, int64_t revision, int64_t keys)
{
	struct observation *o = &m->story->now;

	mvcc_init(&o->store, m->remote->heap);
	o->keys = key_tree_new(m->remote->heap, bytes_of(o->prefix), keys);
	o->store.current_rev = o->store.compact_rev = revision;
	o->listed_revision = o->previous_revision = revision;
	m->trimmed_revision = revision;
	m->checked_revision = 0;
}

static void trim(struct mirror *m)
{
	struct mvcc *store = &m->story->now.store;

	if (m->loaded_bytes - m->trimmed_bytes < TRIM_BYTES)
		return;
	mvcc_compact(store, m->trimmed_revision, NULL);
	m->trimmed_revision = store->current_rev;
	m->trimmed_bytes = m->loaded_bytes;
	if (store->size > LIST_BYTES_MAX + 3 * TRIM_BYTES ||
	    store->live_keys > LIST_KEYS_MAX + 2 * TRIM_BYTES / ROW_OVERHEAD) {
		clear_store(m, store->current_rev, m->story->now.keys.root->count);
		m->skipped_keys = true;
		story_add(m->story,
			  "Memory limit: keeping only keys that change after revision %" PRId64 ".",
			  store->current_rev);
	}
}

/* ---- listing ---- */

/* Revision 0 is the current one. */
static void restart(struct mirror *m, int64_t revision)
{
	remote_watch_close(&m->watch);
	vec_free(&m->listed);
	m->listed_bytes = 0;
	m->phase = MIRROR_COUNTING;
	m->request = (struct request){
	    .kind = REQ_RANGE,
	    .range = {
		.range = m->range, .revision = revision, .serializable = true, .count_only = true}};
}

static int compare_revisions(const void *a, const void *b)
{
	int64_t x = (*(const struct row *const *)a)->main,
		y = (*(const struct row *const *)b)->main;

	return (x > y) - (x < y);
}

/* Does a complete listing have exactly the versions that the store has? */
static bool is_unchanged(const struct mirror *m)
{
	const struct observation *o = &m->story->now;

	for (size_t i = 0; i < m->listed.n; i++)
		if (m->listed.v[i]->main > o->store.current_rev)
			return false;
	return (int64_t)m->listed.n == m->count && m->count == o->keys.root->count;
}

static void replace_store(struct mirror *m, int64_t revision)
{
	struct observation *o = &m->story->now;
	scoped(buf) keys = {0};

	clear_store(m, revision, m->count);
	if ((int64_t)m->listed.n == m->count)
		key_tree_add_page(&o->keys, o->keys.root->path, m->listed.v, m->listed.n, false);
	if (m->listed.n)
		qsort(m->listed.v, m->listed.n, sizeof *m->listed.v, compare_revisions);
	for (size_t i = 0; i < m->listed.n && m->listed.v[i]->main <= revision; i++)
		load(m, m->listed.v[i]);
	m->trimmed_bytes = m->loaded_bytes;
	m->skipped_keys |= o->store.live_keys != m->count;
	observation_put_keys(&keys, o, m->count);
	story_add(m->story, "%s %s at revision %" PRId64 ".",
		  o->store.live_keys == m->count ? "Loaded" : "Counted", keys.p, revision);
}

static void start_watching(struct mirror *m)
{
	struct observation *o = &m->story->now;
	int64_t revision = m->request.range.revision, seen = o->store.current_rev;

	o->store_problem = NULL;
	if (m->may_be_intact && revision > seen && is_unchanged(m)) {
		story_add(m->story,
			  "The keys at revision %" PRId64 " are those of revision %" PRId64
			  ". Only a key that was created and deleted in between could be missing.",
			  revision, seen);
		o->store.current_rev = revision;
		o->gaps--;
	} else {
		if (o->gaps && revision > seen)
			story_add(m->story,
				  "GAP: revisions %" PRId64 " to %" PRId64 " were not seen.",
				  seen + 1, revision);
		replace_store(m, revision);
	}
	vec_free(&m->listed);
	m->phase = MIRROR_WATCHING;
	m->watch = (struct remote_watch){
	    .spec = {.range = m->range, .revision = revision + 1, .progress_notify = true}};
}

int64_t mirror_page_keys(const struct mirror *m)
{
	const struct remote_member *member = remote_choose(m->remote, 0);

	if (!member || !member->status || !m->count)
		return PAGE_KEYS_UNKNOWN;
	int64_t average = member->status->db_size_in_use / m->count,
		fitting = average > 0 ? PAGE_BYTES / average : PAGE_KEYS_MAX;
	return fitting < PAGE_KEYS_MIN ? PAGE_KEYS_MIN
				       : (fitting < PAGE_KEYS_MAX ? fitting : PAGE_KEYS_MAX);
}

bool range_fits_request(const struct range_response *page, const struct range_request *request)
{
	for (size_t i = 0; i < page->n; i++)
		if (!key_range_has(request->range, row_key(page->kvs[i])) ||
		    (i && bytes_cmp(row_key(page->kvs[i - 1]), row_key(page->kvs[i])) >= 0))
			return false;
	return page->count >= 0 && page->count < INT64_MAX / 2;
}

static void take_count(struct mirror *m, const struct response *response)
{
	struct observation *o = &m->story->now;
	struct range_request *next = &m->request.range;

	if (o->replay_end && o->replay_end < response->header.revision)
		o->replay_end = response->header.revision;
	m->count = response->range.count;
	if (!next->revision)
		next->revision = response->header.revision;
	next->count_only = false;
	next->keys_only = true;
	next->limit = mirror_page_keys(m);
	m->phase = MIRROR_LISTING;
	if (!m->count || m->count > LIST_KEYS_MAX)
		start_watching(m);
}

static void take_page(struct mirror *m, const struct range_response *page)
{
	for (size_t i = 0; i < page->n; i++)
		vec_push(&m->listed, page->kvs[i]);
	m->listed_bytes += m->call.message.n;
	if (!page->more || !page->n || m->listed_bytes >= LIST_BYTES_MAX)
		start_watching(m);
	else
		m->request.range.range.key =
		    key_after(m->remote->heap, row_key(page->kvs[page->n - 1]));
}

/* Returns what to change if trying again cannot help; else NULL. */
static const char *advice_for(const struct mirror *m, enum error e)
{
	if (e == ERR_PERMISSION_DENIED)
		return "give a --prefix that this user may read; `user get NAME` and `role get "
		       "ROLE` list them";
	if (e == ERR_USER_EMPTY)
		return "the cluster requires a login: give --user";
	if ((e == ERR_COMPACTED || e == ERR_FUTURE_REV) && m->remote->options->revision &&
	    !m->story->now.gaps)
		return "give another --rev";
	return NULL;
}

static void take_error(struct mirror *m, const struct response *response)
{
	const char *advice = advice_for(m, response->error), *text = response_error_text(response);

	if (m->phase == MIRROR_LISTING && strstr(text, rpc_code_name(RPC_RESOURCE_EXHAUSTED))) {
		start_watching(m);
		return;
	}
	m->story->now.store_problem =
	    story_add(m->story, "Cannot list keys: %s; %s.", text, advice ? advice : "retrying");
	m->retry_ms = m->remote->now_ms + RETRY_MS;
	if (advice)
		m->phase = MIRROR_STOPPED;
	else if (response->error == ERR_COMPACTED)
		restart(m, 0);
}

/* A revision must have a successor. */
static bool is_valid_listing(const struct mirror *m, const struct response *response)
{
	if (m->phase == MIRROR_LISTING)
		return range_fits_request(&response->range, &m->request.range);
	return response->header.revision > 0 && response->header.revision < INT64_MAX &&
	       response->range.count >= 0 && response->range.count < INT64_MAX / 2;
}

static void reject_listing(struct mirror *m)
{
	m->story->now.store_problem =
	    story_add(m->story, "Cannot list keys: invalid response; is this server etcd?");
	m->phase = MIRROR_STOPPED;
}

static void poll_listing(struct mirror *m)
{
	const struct response *response = remote_call_poll(m->remote, &m->call);

	if (response && response->error)
		take_error(m, response);
	else if (response && !is_valid_listing(m, response))
		reject_listing(m);
	else if (response && m->phase == MIRROR_COUNTING)
		take_count(m, response);
	else if (response)
		take_page(m, &response->range);
	if (m->phase < MIRROR_WATCHING && !m->call.request && m->remote->now_ms >= m->retry_ms) {
		m->call = (struct remote_call){.request = &m->request, .timeout_ms = TIMEOUT_MS};
		remote_call_poll(m->remote, &m->call); /* sends it */
	}
}

/* ---- watching ---- */

static bool watches_all_keys(const struct mirror *m)
{
	return !*m->story->now.prefix || m->is_widened;
}

const char *mirror_replay_needs(const struct mirror *m)
{
	if (m->remote->has_proxy)
		return " Here --rev needs a watch of all keys, and a gRPC proxy without "
		       "--namespace.";
	return m->is_widened ? " Here --rev needs a watch of all keys, despite --prefix." : "";
}

/* A part of the past would give wrong results, so none of it is kept. */
static void abandon_replay(struct mirror *m, const char *reason)
{
	m->story->now.store_problem =
	    story_add(m->story,
		      "Cannot load the changes after revision %" PRId64
		      ": %s; omit --rev, or give a later one.%s",
		      m->story->now.store.current_rev, reason, mirror_replay_needs(m));
	remote_watch_close(&m->watch);
	clear_store(m, 1, 0);
	m->phase = MIRROR_STOPPED;
}

static void report_gap(struct mirror *m, const char *reason)
{
	struct observation *o = &m->story->now;

	if (o->replay_end) {
		abandon_replay(m, reason);
		return;
	}
	o->store_problem =
	    story_add(m->story, "The watch ended after revision %" PRId64 ": %s. Listing again.",
		      o->store.current_rev, reason);
	o->gaps++;
	m->may_be_intact = false;
	restart(m, 0);
	if (m->remote->now_ms < m->watch.retry_ms && o->gaps > 1) /* it has only just been opened */
		m->retry_ms = m->remote->now_ms + RETRY_MS;
}

static void take_events(struct mirror *m, const struct event *events, size_t n)
{
	struct observation *o = &m->story->now;

	for (size_t i = 0; i < n; i++) {
		const struct row *row = events[i].row;
		if (row->main < o->store.current_rev ||
		    !key_range_has(m->watch.spec.range, row_key(row)) ||
		    (watches_all_keys(m) && row->main > o->store.current_rev + 1)) {
			report_gap(m, "revisions were not consecutive");
			return;
		}
		if (key_range_has(m->range, row_key(row))) {
			row = load(m, row);
			story_log_change(m->story, row);
			key_tree_apply(&o->keys, row);
			o->changes++;
		}
		o->store.current_rev = row->main;
	}
	/* After one batch of the past, the gRPC proxy may merge the watch with one that is up to date. */
	if (o->replay_end && m->remote->has_proxy)
		remote_watch_restart(&m->watch);
	trim(m);
}

/* After a restore from a snapshot, a watch waits in silence for a revision in the future. */
static void check_for_restore(struct mirror *m)
{
	const struct observed_member *leader = observed_leader(&m->story->now);

	if (leader && leader->role != OBSERVED_LEADER)
		leader = NULL;
	if (!leader)
		m->checked_ms = m->remote->now_ms;
	if (!leader || m->remote->now_ms - m->checked_ms < RESTORE_CHECK_MS)
		return;
	if (leader->status->raft_applied_index == leader->status->raft_index &&
	    remote_revision(m->remote) < m->checked_revision)
		report_gap(m, "the cluster's revision went back, as after a restore");
	m->checked_ms = m->remote->now_ms;
	m->checked_revision = m->story->now.store.current_rev;
}

/* Progress notifications keep a quiet prefix ahead of compactions.  A watch that stays behind in
 * silence, as through a proxy that has lost it, is opened again. */
static void keep_up(struct mirror *m)
{
	struct remote_watch *w = &m->watch;
	int64_t now_ms = m->remote->now_ms;
	bool quiet = !watches_all_keys(m), asks = quiet && remote_has_safe_progress(w->member),
	     behind = w->member && w->member->revision >= w->spec.revision;

	if (!behind || (quiet && !asks))
		m->in_step_ms = now_ms;
	if (now_ms - m->in_step_ms >= STALL_MS && now_ms - w->heard_ms >= STALL_MS) {
		remote_watch_close(w);
	} else if (asks && w->created && (behind || w->member->status_denied) &&
		   now_ms - m->progress_ms >= PROGRESS_MS) {
		remote_watch_request_progress(w);
		m->progress_ms = now_ms;
	}
}

/* Can a progress notification confirm the last change, wherever the watch is?  The gRPC proxy ignores
 * requests for one. */
static bool can_confirm_end(const struct remote *r)
{
	for (const struct remote_member *m = r->members; m < r->members + r->nmembers; m++)
		if (m->status && !remote_has_safe_progress(m))
			return false;
	return !r->has_proxy;
}

/* Clears replay_end once the changes since --rev have arrived, and polls the watch.  Under a prefix, the
 * last event may be older than replay_end.  Unless the server can confirm that it is the last, the watch
 * covers all keys until then, because every revision has an event. */
static bool poll_watch(struct mirror *m, struct watch_answer *answer)
{
	const struct key_range all_keys = {{"", 1}, {"", 1}};
	struct observation *o = &m->story->now;

	if (o->store.current_rev >= o->replay_end)
		o->replay_end = 0;
	if (m->is_widened != (o->replay_end && *o->prefix && !can_confirm_end(m->remote))) {
		m->is_widened = !m->is_widened;
		m->watch.spec.range = m->is_widened ? all_keys : m->range;
		remote_watch_restart(&m->watch);
	}
	return remote_watch_poll(m->remote, &m->watch, answer);
}

static void take_response(struct mirror *m, const struct watch_answer *answer)
{
	struct observation *o = &m->story->now;

	if (answer->canceled) {
		report_gap(m, answer->compact_revision ? "compacted" : answer->cancel_reason);
		m->may_be_intact = answer->compact_revision && *o->prefix;
	} else if (answer->nevents) {
		take_events(m, answer->events, answer->nevents);
	} else if (*o->prefix) {
		o->store.current_rev = m->watch.spec.revision - 1;
	}
}

bool mirror_awaits_first_revision(const struct mirror *m)
{
	return m->phase == MIRROR_COUNTING && !m->request.range.revision && !m->retry_ms &&
	       !m->story->now.gaps;
}

void mirror_turn(struct mirror *m)
{
	struct watch_answer answer;

	poll_listing(m);
	if (m->phase == MIRROR_WATCHING)
		check_for_restore(m);
	while (m->phase == MIRROR_WATCHING && poll_watch(m, &answer))
		take_response(m, &answer);
	if (m->phase == MIRROR_WATCHING)
		keep_up(m);
	if (m->phase == MIRROR_STOPPED)
		m->story->now.replay_end = 0;
}

/* Returns the cluster's revision, or without a leader the highest of any member; at least 1. */
static int64_t newest_revision(const struct remote *r)
{
	int64_t revision = 1;

	if (remote_revision(r))
		return remote_revision(r);
	for (const struct remote_member *m = r->members; m < r->members + r->nmembers; m++)
		if (m->revision > revision)
			revision = m->revision;
	return revision;
}

void mirror_init(struct mirror *m, struct remote *r, struct story *story, struct key_range range)
{
	*m = (struct mirror){.remote = r, .story = story, .range = range};
	story->now.store_problem = "Listing keys.";
	if (r->options->revision)
		story->now.replay_end = newest_revision(r);
	clear_store(m, 1, 0);
	restart(m, r->options->revision);
}

void mirror_free(struct mirror *m)
{
	remote_call_cancel(&m->call);
	remote_watch_close(&m->watch);
	vec_free(&m->listed);
}
