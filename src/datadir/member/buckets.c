#include "datadir/member/buckets.h"

#include "base/text.h"
#include "datadir/member/key_value.h"
#include "datadir/member/members.h"

/* Pages have no checksum, and etcd grants no longer lease. */
#define LEASE_TTL_MAX 9000000000

struct buckets {
	struct store_image *image;
	struct heap *heap;
	const struct bucket_kind *kind;
	struct buf wrong;  /* with the row that is being read */
	int64_t scheduled; /* a compaction that was asked for */
	const char *storage_version;
	VEC(struct lease_image) leases;
	VEC(struct alarm) alarms;
	VEC(struct member_info) members;
	VEC(uint64_t) removed;
};

static uint64_t number(struct bytes b)
{
	return b.n == 8 ? read_be64(b.p) : 0;
}

/* Reads a copy, since the struct will point into it. */
static bool decode(struct buckets *b, const struct schema *s, struct bytes in, void *to)
{
	in.p = heap_dup(b->heap, in.p, in.n);
	return schema_decode(s, in, to, b->heap, &b->wrong);
}

static void read_lease(struct buckets *b, const struct bolt_row *row)
{
	struct lease_image lease = {0};

	if (!decode(b, &schema_lease, row->value, &lease))
		return;
	if (lease.id && lease.ttl > 0 && lease.ttl <= LEASE_TTL_MAX)
		vec_push(&b->leases, lease);
	else
		buf_puts(&b->wrong, "invalid lease ID or TTL");
}

/* The alarm is the key; its value is empty. */
static void read_alarm(struct buckets *b, const struct bolt_row *row)
{
	struct alarm alarm = {0};

	if (decode(b, &schema_alarm, row->key, &alarm))
		vec_push(&b->alarms, alarm);
}

static void read_auth(struct buckets *b, const struct bolt_row *row)
{
	struct auth *a = &b->image->auth;

	if (bytes_is(row->key, "authEnabled"))
		a->enabled = row->value.n == 1 && row->value.p[0] == 1;
	else if (bytes_is(row->key, "authRevision"))
		a->revision = number(row->value);
}

static void read_user(struct buckets *b, const struct bolt_row *row)
{
	struct auth_user user = {0};

	if (decode(b, &schema_user, row->value, &user))
		auth_load_user(&b->image->auth, b->heap, user);
}

static void read_role(struct buckets *b, const struct bolt_row *row)
{
	struct auth_role role = {0};

	if (decode(b, &schema_role, row->value, &role))
		auth_load_role(&b->image->auth, b->heap, role);
}

static void read_member(struct buckets *b, const struct bolt_row *row)
{
	struct member_info member;

	if (member_read(&member, row->key, row->value, b->heap))
		vec_push(&b->members, member);
	else
		buf_puts(&b->wrong, "invalid member JSON");
}

static void read_removed(struct buckets *b, const struct bolt_row *row)
{
	uint64_t id;

	if (member_id_read(row->key, &id))
		vec_push(&b->removed, id);
	else
		buf_puts(&b->wrong, "its key is not a member ID");
}

static void read_cluster(struct buckets *b, const struct bolt_row *row)
{
	if (bytes_is(row->key, "clusterVersion"))
		b->image->membership.version = cluster_version_read(row->value);
}

static const char *safe_copy(struct heap *h, struct bytes text)
{
	scoped(buf) safe = {0};

	text_safe(&safe, text, false);
	return heap_dup(h, buf_str(&safe), safe.n);
}

static void read_meta(struct buckets *b, const struct bolt_row *row)
{
	struct store_image *image = b->image;
	struct revision rev = {0};

	if (bytes_is(row->key, "consistent_index"))
		image->consistent_index = number(row->value);
	else if (bytes_is(row->key, "term"))
		image->term = number(row->value);
	else if (bytes_is(row->key, "finishedCompactRev") && revision_read(row->value, &rev))
		image->store.compact_rev = rev.main;
	else if (bytes_is(row->key, "scheduledCompactRev") && revision_read(row->value, &rev))
		b->scheduled = rev.main;
	else if (bytes_is(row->key, "storageVersion"))
		b->storage_version = safe_copy(b->heap, row->value);
}

static const struct bucket_kind {
	const char *name;
	void (*read)(struct buckets *b, const struct bolt_row *row);
} kinds[] = {
    {"alarm", read_alarm},     {"auth", read_auth},
    {"authRoles", read_role},  {"authUsers", read_user},
    {"cluster", read_cluster}, {"lease", read_lease},
    {"members", read_member},  {"members_removed", read_removed},
    {"meta", read_meta},
};

struct buckets *buckets_begin(struct store_image *image, struct heap *h)
{
	struct buckets *b = xcalloc(1, sizeof *b);

	*image = (struct store_image){.auth.revision = 1};
	mvcc_init(&image->store, h);
	b->image = image;
	b->heap = h;
	return b;
}

const char *buckets_choose(struct buckets *b, struct bytes name)
{
	for (b->kind = kinds; b->kind < kinds + sizeof kinds / sizeof *kinds; b->kind++)
		if (bytes_is(name, b->kind->name))
			return b->kind->name;
	return NULL;
}

const char *buckets_read(struct buckets *b, const struct bolt_row *row)
{
	buf_clear(&b->wrong);
	b->kind->read(b, row);
	return b->wrong.n ? buf_str(&b->wrong) : NULL;
}

const char *buckets_storage_version(const struct buckets *b)
{
	return b->storage_version ? b->storage_version : "";
}

/* Moves a list into the heap. */
#define KEEP(to, count, list)                                                                      \
	do {                                                                                       \
		size_t size_ = (list).n * sizeof *(list).v;                                        \
		(to) = size_ ? memcpy(heap_alloc(b->heap, size_), (list).v, size_) : NULL;         \
		(count) = (list).n;                                                                \
		vec_free(&(list));                                                                 \
	} while (0)

/* The bucket `meta` of 3.5 has this too, but in JSON with numbers of 64 bits. */
static void derive_conf(struct store_image *image)
{
	struct conf_state *c = &image->conf;

	for (size_t i = 0; i < image->membership.n && i < CONF_MAX; i++) {
		const struct member_info *m = &image->membership.members[i];
		if (m->is_learner)
			c->learners[c->nlearners++] = m->id;
		else
			c->voters[c->nvoters++] = m->id;
	}
}

static int by_id(const void *a, const void *b)
{
	const struct member_info *x = a, *y = b;

	return (x->id > y->id) - (x->id < y->id);
}

int64_t buckets_end(struct buckets *b)
{
	int64_t scheduled = b->scheduled;
	struct store_image *i = b->image;

	if (b->members.n)
		qsort(b->members.v, b->members.n, sizeof *b->members.v, by_id);
	KEEP(i->leases, i->nleases, b->leases);
	KEEP(i->alarms.v, i->alarms.n, b->alarms);
	KEEP(i->membership.members, i->membership.n, b->members);
	KEEP(i->membership.removed, i->membership.nremoved, b->removed);
	derive_conf(i);
	buf_free(&b->wrong);
	free(b);
	return scheduled;
}
