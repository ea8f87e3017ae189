/* Two vectors: writers by the id of their call, and writes by revision.  The second is filled when an
 * entry is applied, so it also has the writes whose replies were lost.
 */
#include "kube/machinery/audit.h"

static void *at(const struct pvec *v, uint64_t i)
{
	return i >= v->first && i < v->end ? pvec_get(v, i) : NULL;
}

static void set(struct pvec *v, struct heap *h, uint64_t i, void *element, uint64_t keep)
{
	if (!pvec_len(v) || i < v->first)
		pvec_init(v, i);
	while (v->end <= i)
		pvec_push(v, h, NULL);
	pvec_set(v, h, i, element);
	if (pvec_len(v) > keep)
		pvec_drop_front(v, v->end - keep);
}

struct requester {
	const char *writer, *reason;
};

/* Heartbeats repeat a few requesters.  A tiny object for each call would fragment the heap. */
static struct requester *shared_requester(const struct plane *plane, struct requester wanted)
{
	enum { RECENT_CALLS = 32 };

	for (uint64_t back = 1; back <= RECENT_CALLS; back++) {
		struct requester *known = at(&plane->calls, plane->calls.end - back);
		if (known && known->writer == wanted.writer && known->reason == wanted.reason)
			return known;
	}
	return memcpy(heap_alloc(plane->w->heap, sizeof wanted), &wanted, sizeof wanted);
}

void audit_call(struct plane *plane, uint64_t call, const char *writer, const char *reason)
{
	struct requester *requester = shared_requester(plane, (struct requester){writer, reason});

	set(&plane->calls, plane->w->heap, call, requester, AUDIT_CALLS);
}

const char *audit_caller(const struct plane *plane, uint64_t call)
{
	const struct requester *requester = at(&plane->calls, call);

	return requester ? requester->writer : NULL;
}

const char *audit_reason(const struct plane *plane, uint64_t call)
{
	const struct requester *requester = at(&plane->calls, call);

	return requester ? requester->reason : NULL;
}

static const char *real_client(const struct plane *plane, uint64_t call)
{
	const struct call *c = plane->kubelets_only ? world_call(plane->w, call) : NULL;

	return c && c->outside ? c->client : NULL;
}

const struct audit_write *audit_at(const struct plane *plane, int64_t revision)
{
	return at(&plane->writes, (uint64_t)revision);
}

static bool same_name(const char *a, const char *b)
{
	return a == b || (a && b && strcmp(a, b) == 0);
}

static bool are_alike(const struct audit_write *a, const struct audit_write *b)
{
	const struct row *x = a->rows[0], *y = b->rows[0];

	return bytes_eq(row_key(x), row_key(y)) && same_name(a->writer, b->writer) &&
	       same_name(a->client, b->client) && row_is_tombstone(x) == row_is_tombstone(y) &&
	       (x->version == 1) == (y->version == 1);
}

/* Returns the summary that the writes of this key share, as long as they are alike. */
static const struct audit_write *summary_of(struct plane *plane, const struct audit_write *write)
{
	struct heap *heap = plane->w->heap;
	scoped(buf) key = {0};

	buf_put_bytes(&key, row_key(write->rows[0]));
	const struct audit_write *summary = map_get(plane->summaries, buf_str(&key));
	if (!summary || !are_alike(summary->like, write)) {
		summary = memcpy(heap_alloc(heap, sizeof *summary),
				 &(struct audit_write){.like = write}, sizeof *summary);
		plane->summaries =
		    map_put(heap, plane->summaries, heap_dup_bytes(heap, key.p, key.n), summary);
	}
	return summary;
}

void audit_drop_details(struct plane *plane, int64_t revision)
{
	const struct audit_write *write = audit_at(plane, revision);

	if (write->call > plane->last_counted_call)
		plane->last_counted_call = write->call;
	pvec_set(&plane->writes, plane->w->heap, (uint64_t)revision,
		 (void *)(uintptr_t)summary_of(plane, write));
}

static bool is_write_of(const struct plane *plane, const struct audit_write *write,
			const struct proposal *p)
{
	return write->like ? p->call && p->call <= plane->last_counted_call
			   : write->request == p->req;
}

void audit_applied(struct plane *plane, const struct member *m, const struct entry *e)
{
	enum { LONGEST_GAP = 1000 };
	uint64_t revision = (uint64_t)m->store.current_rev;
	const struct audit_write *known = at(&plane->writes, revision);

	/* Another member may have been first, or this one catches up with older entries. */
	if (!e->payload || (known && is_write_of(plane, known, e->payload)) ||
	    (revision < plane->writes.first && e->payload->call < plane->calls.first))
		return;
	plane->rewound |= known || revision < plane->writes.first;
	if (revision > plane->writes.end + LONGEST_GAP) /* snapshot restore --bump-revision */
		pvec_init(&plane->writes, revision);
	uint64_t first =
	    mvcc_row_at_or_after(&m->store, (struct revision){m->store.current_rev, 0});
	size_t n = (size_t)(mvcc_row_count(&m->store) - first);
	struct audit_write *write =
	    heap_alloc(plane->w->heap, sizeof *write + n * sizeof *write->rows);

	*write = (struct audit_write){.ms = plane->w->now_ms,
				      .call = e->payload->call,
				      .writer = audit_caller(plane, e->payload->call),
				      .client = real_client(plane, e->payload->call),
				      .request = e->payload->req,
				      .by_etcd = !e->payload->call,
				      .nrows = n};
	for (size_t i = 0; i < n; i++)
		write->rows[i] = mvcc_row(&m->store, first + i);
	set(&plane->writes, plane->w->heap, revision, write, AUDIT_REVISIONS);
}
