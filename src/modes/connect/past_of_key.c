/* The versions of one key that the cluster still has (past.h).
 *
 * Reading the key just before each version finds all of them back to its creation.  Only a watch
 * from the past finds those before a deletion.  For that a member reads its whole history, so it is
 * asked only if its database is small. */
#include <inttypes.h>

#include "modes/connect/past.h"

enum {
	VERSIONS_MAX = 10000,
	BYTES_MAX = 64 << 20,
	SMALL_DATABASE = 32 << 20,
	TIMEOUT_MS = 10000,
	PROGRESS_MS = 100,
	QUIET_MS = 1000 /* etcd serves a watch from the past every 100 ms */
};

struct search {
	struct live *lv;
	struct bytes key;
	VEC(const struct row *) rows; /* newest first */
	int64_t before; /* all versions from this revision on are known; 0: none yet */
	int64_t newest; /* the highest revision that a response has named */
	size_t bytes;
	bool compacted;	     /* the cluster has nothing before */
	const char *failure; /* why it has stopped early; NULL: it has not */
};

static void add(struct search *s, const struct row *row)
{
	bool hidden = !row_is_tombstone(row) && hides_value(s->lv->remote.options, s->key);

	vec_push(&s->rows, hidden ? mask_row(s->lv->remote.heap, row, true) : row);
	s->before = row->main;
	s->bytes += row_value(row).n;
}

static void add_observed(struct search *s, const struct observation *o)
{
	struct key_index_view index;

	if (!mvcc_index_seek(&o->store, s->key, &index) || !bytes_eq(index.key, s->key))
		return;
	for (const struct row *row = index.latest; row && observation_has_value(o, row);
	     row = mvcc_row_before(&o->store, row)) {
		vec_push(&s->rows, row);
		s->before = row->main;
	}
}

/* Returns false if the key did not exist before, or the search must end. */
static bool read_previous(struct search *s)
{
	struct request request = {.kind = REQ_RANGE,
				  .range = {.range.key = s->key,
					    .revision = s->before ? s->before - 1 : 0,
					    .serializable = true}};
	const struct response *response =
	    remote_request(&s->lv->remote, &request, TIMEOUT_MS, live_wait, s->lv);

	s->compacted |= response->error == ERR_COMPACTED;
	if (response->error) {
		s->failure = s->compacted ? NULL : response_error_text(response);
		return false;
	}
	if (!s->before && response->header.revision < INT64_MAX) {
		s->newest = response->header.revision;
		s->before = s->newest + 1;
	}
	if (!response->range.n || response->range.kvs[0]->main >= s->before)
		return false;
	add(s, response->range.kvs[0]);
	if (s->rows.n >= VERSIONS_MAX || s->bytes >= BYTES_MAX)
		s->failure = "the limit is 10000 versions or 64 MiB";
	return !s->failure && s->before > 1;
}

/* An older release cannot tell when a watcher has caught up, so silence has to show it. */
static bool is_caught_up(struct search *s, struct remote_watch *w, int64_t *asked_ms)
{
	int64_t now_ms = s->lv->remote.now_ms;

	if (!w->created || !w->stream || w->spec.revision >= s->before)
		return w->spec.revision >= s->before;
	if (!remote_watch_has_safe_progress(w))
		return !s->rows.n && now_ms - w->heard_ms >= QUIET_MS;
	if (now_ms - *asked_ms >= PROGRESS_MS) {
		remote_watch_request_progress(w);
		*asked_ms = now_ms;
	}
	return false;
}

static void watch_earlier(struct search *s)
{
	struct remote *r = &s->lv->remote;
	struct remote_watch w = {.spec = {.range.key = s->key, .revision = 1}};
	int64_t start_ms = r->now_ms, asked_ms = start_ms, before = s->before;
	VEC(const struct row *) found = {0};
	struct watch_answer answer;

	while (!s->failure && !is_caught_up(s, &w, &asked_ms)) {
		if (!remote_watch_poll(r, &w, &answer)) {
			if (r->now_ms - start_ms >= TIMEOUT_MS || !live_wait(s->lv))
				s->failure = "the watch from the past did not finish";
		} else if (answer.compact_revision > w.spec.revision) {
			remote_watch_close(&w);
			w = (struct remote_watch){
			    .spec = {.range.key = s->key, .revision = answer.compact_revision}};
		} else if (answer.canceled) {
			s->failure = answer.cancel_reason;
		} else {
			for (size_t i = 0;
			     i < answer.nevents && answer.events[i].row->main < before; i++)
				vec_push(&found, answer.events[i].row);
		}
	}
	remote_watch_close(&w);
	while (found.n && !s->failure)
		add(s, found.v[--found.n]);
	vec_free(&found);
}

static bool is_small(struct remote *r)
{
	const struct remote_member *m = remote_choose(r, 0);

	return m && m->status && m->status->db_size_in_use <= SMALL_DATABASE;
}

static void search_cluster(struct search *s)
{
	enum { FIRST_WRITE = 2 };

	while (read_previous(s))
		;
	if (s->failure || s->compacted || s->before <= FIRST_WRITE)
		return;
	if (!is_small(&s->lv->remote)) {
		s->failure = "the key did not exist just before, and `connect --rev=N` finds "
			     "versions that were deleted";
		return;
	}
	size_t known = s->rows.n;
	watch_earlier(s);
	if (s->rows.n > known) /* the version that was current at the compaction has no event */
		read_previous(s);
}

struct past past_of_key(struct live *lv, struct bytes key)
{
	const struct observation *o = &lv->observer.story.now;
	struct search s = {.lv = lv, .key = key};
	struct past past = {0};

	add_observed(&s, o);
	search_cluster(&s);
	mvcc_init(&past.store, lv->remote.heap);
	for (size_t i = s.rows.n; i-- > 0;) {
		struct row_head head = row_head(s.rows.v[i]);
		mvcc_load(&past.store, &head, key, row_value(s.rows.v[i]));
	}
	past.store.current_rev = s.newest > o->store.current_rev ? s.newest : o->store.current_rev;
	past.store.compact_rev = s.before > 1 && (s.failure || s.compacted) ? s.before : 1;
	if (s.failure)
		buf_printf(&past.note, "note: earlier versions were not searched: %s", s.failure);
	else if (s.compacted)
		buf_puts(&past.note, "note: earlier revisions are compacted");
	vec_free(&s.rows);
	return past;
}
