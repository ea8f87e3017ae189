/* The rows of etcd's buckets, in order, as bytes.
 *
 *     alarm            AlarmMember                    (nothing)
 *     auth             authEnabled, authRevision      1; a number
 *     authRoles        name                           Role
 *     authUsers        name                           User
 *     cluster          clusterVersion                 "3.4.0"
 *     key              revision                       KeyValue
 *     lease            id                             Lease
 *     members          id, in hexadecimal             JSON
 *     members_removed  id, in hexadecimal             "removed"
 *     meta             confState, consistent_index, finishedCompactRev, scheduledCompactRev, term
 *
 * Passwords stand there as they are, where etcd has a salted hash, which no two files have in
 * common.
 */
#include "etcd/server/database.h"

#include <sha2.h>

#include "etcd/api/pb.h"
#include "etcd/api/schema.h"
#include "base/buf.h"
#include "base/sum/crc32c.h"
#include "etcd/api/version.h"

struct made_row {
	struct buf key, value;
};

/* The walk over a database's rows. */
struct walk {
	const struct database_visitor *visitor;
	struct buf key, value;	   /* of the row that is being made */
	VEC(struct made_row) rows; /* of the bucket; they wait to be sorted */
};

static int by_key(const void *a, const void *b)
{
	const struct made_row *x = a, *y = b;

	return bytes_cmp(buf_bytes(&x->key), buf_bytes(&y->key));
}

/* bbolt orders rows by the bytes of their keys, which is not the order of ids. */
static void end_bucket(struct walk *w)
{
	if (w->rows.n)
		qsort(w->rows.v, w->rows.n, sizeof *w->rows.v, by_key);
	for (size_t i = 0; i < w->rows.n; i++) {
		struct made_row *r = &w->rows.v[i];
		w->visitor->row(w->visitor->context, buf_bytes(&r->key), buf_bytes(&r->value));
		buf_free(&r->key);
		buf_free(&r->value);
	}
	vec_free(&w->rows);
}

static void bucket(struct walk *w, const char *name)
{
	end_bucket(w);
	w->visitor->bucket(w->visitor->context, name);
}

static void end_row(struct walk *w)
{
	vec_push(&w->rows, (struct made_row){w->key, w->value});
	w->key = w->value = (struct buf){0};
}

/* ---- encodings ---- */

static const struct field role_fields[] = {
    ROW(1, "name", STRING, struct auth_role, name),
    ROW(2, "keyPermission", MESSAGE, struct auth_role, permissions, .message = &schema_permission,
	.form = FIELD_MANY, .count = offsetof(struct auth_role, npermissions)),
    {0},
};
const struct schema schema_role = SCHEMA("Role", role_fields, struct auth_role);

static const struct field user_options_fields[] = {
    ROW(1, "no_password", BOOL, struct auth_user, no_password),
    {0},
};
static const struct schema user_options =
    SCHEMA("UserAddOptions", user_options_fields, struct auth_user);

static const struct field user_fields[] = {
    ROW(1, "name", STRING, struct auth_user, name),
    ROW(2, "password", STRING, struct auth_user, password),
    ROW(3, "roles", STRING, struct auth_user, roles, .form = FIELD_MANY,
	.count = offsetof(struct auth_user, nroles)),
    {.number = 4,
     .name = "options",
     .type = FIELD_MESSAGE,
     .form = FIELD_ALWAYS,
     .message = &user_options},
    {0},
};
const struct schema schema_user = SCHEMA("User", user_fields, struct auth_user);

static const struct field lease_fields[] = {
    ROW(1, "ID", I64, struct lease_image, id),
    ROW(2, "TTL", I64, struct lease_image, ttl),
    ROW(3, "RemainingTTL", I64, struct lease_image, remaining_ttl),
    {0},
};
const struct schema schema_lease = SCHEMA("Lease", lease_fields, struct lease_image);

static void put_be64(struct buf *b, uint64_t v)
{
	for (int shift = 56; shift >= 0; shift -= 8)
		buf_putc(b, (char)(v >> shift));
}

static void put_revision(struct buf *b, int64_t main, uint32_t sub)
{
	put_be64(b, (uint64_t)main);
	buf_putc(b, '_');
	put_be64(b, sub);
}

/* ---- buckets ---- */

static void walk_alarms(struct walk *w, const struct store_image *db)
{
	bucket(w, "alarm");
	for (size_t i = 0; i < db->alarms.n; i++) {
		schema_encode(&w->key, &schema_alarm, &db->alarms.v[i]);
		end_row(w);
	}
}

static void walk_roles(struct walk *w, const struct auth *a)
{
	bucket(w, "authRoles");
	for (size_t i = 0; i < a->nroles; i++) {
		buf_put_bytes(&w->key, auth_role_at(a, i)->name);
		schema_encode(&w->value, &schema_role, auth_role_at(a, i));
		end_row(w);
	}
}

static void walk_users(struct walk *w, const struct auth *a)
{
	bucket(w, "authUsers");
	for (size_t i = 0; i < a->nusers; i++) {
		buf_put_bytes(&w->key, auth_user_at(a, i)->name);
		schema_encode(&w->value, &schema_user, auth_user_at(a, i));
		end_row(w);
	}
}

static void walk_auth(struct walk *w, const struct auth *a)
{
	bucket(w, "auth");
	if (a->enabled) {
		buf_puts(&w->key, "authEnabled");
		buf_putc(&w->value, 1);
		end_row(w);
	}
	buf_puts(&w->key, "authRevision");
	put_be64(&w->value, a->revision);
	end_row(w);
	walk_roles(w, a);
	walk_users(w, a);
}

static void walk_cluster(struct walk *w, const struct membership *c)
{
	bucket(w, "cluster");
	if (!c->version)
		return;
	buf_puts(&w->key, "clusterVersion");
	buf_printf(&w->value, "%u.%u.0", c->version / 10, c->version % 10);
	end_row(w);
	if (!c->downgrade_to)
		return;
	buf_puts(&w->key, "downgrade");
	buf_printf(&w->value, "{\"target-version\":\"%s\",\"enabled\":true}",
		   etcd_release(c->downgrade_to)->cluster);
	end_row(w);
}

/* The store keeps its rows in order, so they need not wait. */
static void walk_keys(struct walk *w, const struct mvcc *store)
{
	bucket(w, "key");
	for (uint64_t i = 0, n = mvcc_row_count(store); i < n; i++) {
		const struct row *r = mvcc_row(store, i);
		put_revision(&w->key, r->main, row_sub(r));
		if (row_is_tombstone(r)) {
			buf_putc(&w->key, 't');
			pb_put_bytes(&w->value, 1, row_key(r));
		} else {
			schema_encode(&w->value, &schema_row, &r);
		}
		w->visitor->row(w->visitor->context, buf_bytes(&w->key), buf_bytes(&w->value));
		buf_clear(&w->key);
		buf_clear(&w->value);
	}
}

static void walk_leases(struct walk *w, const struct store_image *db)
{
	bucket(w, "lease");
	for (size_t i = 0; i < db->nleases; i++) {
		put_be64(&w->key, (uint64_t)db->leases[i].id);
		schema_encode(&w->value, &schema_lease, &db->leases[i]);
		end_row(w);
	}
}

static void put_member(struct buf *b, const struct member_info *m)
{
	buf_puts(b, "{\"id\":");
	buf_put_u64(b, m->id);
	buf_puts(b, ",\"peerURLs\":");
	member_urls_put_json(b, m->peer_url);
	if (m->is_learner)
		buf_puts(b, ",\"isLearner\":true");
	if (*m->name)
		buf_printf(b, ",\"name\":\"%s\"", m->name);
	if (*m->client_url) {
		buf_puts(b, ",\"clientURLs\":");
		member_urls_put_json(b, m->client_url);
	}
	buf_putc(b, '}');
}

static void put_id(struct buf *b, uint64_t id)
{
	buf_printf(b, "%llx", (unsigned long long)id);
}

static void walk_members(struct walk *w, const struct membership *c)
{
	bucket(w, "members");
	for (size_t i = 0; i < c->n; i++) {
		put_id(&w->key, c->members[i].id);
		put_member(&w->value, &c->members[i]);
		end_row(w);
	}
	bucket(w, "members_removed");
	for (size_t i = 0; i < c->nremoved; i++) {
		put_id(&w->key, c->removed[i]);
		buf_puts(&w->value, "removed");
		end_row(w);
	}
}

static void put_ids(struct buf *b, const char *name, const uint64_t *ids, size_t n)
{
	buf_printf(b, "\"%s\":[", name);
	for (size_t i = 0; i < n; i++) {
		buf_puts(b, i ? "," : "");
		buf_put_u64(b, ids[i]);
	}
	buf_puts(b, "],");
}

static void put_conf(struct buf *b, const struct conf_state *c)
{
	buf_putc(b, '{');
	put_ids(b, "voters", c->voters, c->nvoters);
	if (c->nlearners)
		put_ids(b, "learners", c->learners, c->nlearners);
	buf_puts(b, "\"auto_leave\":false}");
}

const char *database_storage_version(const struct store_image *db, uint32_t etcd_version)
{
	uint32_t version = db->membership.version;

	if (!version || version > etcd_version)
		version = etcd_version;
	return etcd_has(version, ETCD_STORAGE_VERSION) ? etcd_release(version)->cluster : "";
}

/* Etcd 3.4 writes the index only together with something else. */
static void walk_meta(struct walk *w, const struct store_image *db, uint32_t etcd_version)
{
	bool raft_meta = etcd_has(etcd_version, ETCD_STORES_RAFT_META);
	const char *storage_version = database_storage_version(db, etcd_version);

	bucket(w, "meta");
	if (raft_meta) {
		buf_puts(&w->key, "confState");
		put_conf(&w->value, &db->conf);
		end_row(w);
	}
	if (db->consistent_index || raft_meta) {
		buf_puts(&w->key, "consistent_index");
		put_be64(&w->value, db->consistent_index);
		end_row(w);
	}
	if (db->store.compact_rev > 0) {
		buf_puts(&w->key, "finishedCompactRev");
		put_revision(&w->value, db->store.compact_rev, 0);
		end_row(w);
		buf_puts(&w->key, "scheduledCompactRev");
		put_revision(&w->value, db->store.compact_rev, 0);
		end_row(w);
	}
	if (*storage_version) {
		buf_puts(&w->key, "storageVersion");
		buf_puts(&w->value, storage_version);
		end_row(w);
	}
	if (raft_meta) {
		buf_puts(&w->key, "term");
		put_be64(&w->value, db->term);
		end_row(w);
	}
}

void database_walk(const struct store_image *db, uint32_t etcd_version,
		   const struct database_visitor *visitor)
{
	struct walk w = {.visitor = visitor};

	walk_alarms(&w, db);
	walk_auth(&w, &db->auth);
	walk_cluster(&w, &db->membership);
	walk_keys(&w, &db->store);
	walk_leases(&w, db);
	walk_members(&w, &db->membership);
	walk_meta(&w, db, etcd_version);
	end_bucket(&w);
	buf_free(&w.key);
	buf_free(&w.value);
}

/* ---- snapshot status ---- */

static void sum_bucket(void *context, const char *name)
{
	struct database_status *s = context;

	s->hash = crc32c(s->hash, name, strlen(name));
}

static void sum_row(void *context, struct bytes key, struct bytes value)
{
	struct database_status *s = context;

	s->hash = crc32c(crc32c(s->hash, key.p, key.n), value.p, value.n);
	s->rows++;
}

struct database_status database_status(const struct store_image *db, uint32_t etcd_version)
{
	uint64_t n = mvcc_row_count(&db->store);
	struct database_status s = {.revision = n ? mvcc_row(&db->store, n - 1)->main : 0,
				    .size = db->file_size};

	if (db->counted)
		s = *db->counted;
	else
		database_walk(db, etcd_version,
			      &(struct database_visitor){
				  .context = &s, .bucket = sum_bucket, .row = sum_row});
	bool live = etcd_has(etcd_version, ETCDUTL_COUNTS_LIVE_KEYS);
	s.storage_version = live ? database_storage_version(db, etcd_version) : NULL;
	s.live_keys = (uint64_t)db->store.live_keys;
	return s;
}

void database_digest(const struct store_image *db, uint32_t etcd_version,
		     unsigned char digest[SNAPSHOT_DIGEST])
{
	struct database_status d = database_status(db, etcd_version);
	struct buf b = {0};
	SHA2_CTX sha;

	put_be64(&b, d.hash);
	put_be64(&b, (uint64_t)d.revision);
	put_be64(&b, d.rows);
	put_be64(&b, (uint64_t)d.size);
	SHA256Init(&sha);
	SHA256Update(&sha, (const unsigned char *)buf_str(&b), b.n);
	SHA256Final(digest, &sha);
	buf_free(&b);
}
