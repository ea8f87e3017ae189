#include "datadir/member/applier.h"

#include "base/go/quote.h"
#include "datadir/member/entry_text.h"
#include "etcd/api/pb.h"
#include "etcd/api/schema.h"
#include "etcd/api/version.h"
#include "etcd/server/replay.h"

/* ---- users and roles ---- */

/* From 3.5 on, an entry has no password, but its bcrypt hash in base64 (hashedPassword). */
static void use_password_hash(struct request *r, struct bytes entry, struct heap *h)
{
	enum { HASH_IN_PASSWD = 3, HASH_IN_ADD = 4 };
	scoped(buf) hash = {0};

	if ((r->kind != REQ_USER_ADD && r->kind != REQ_USER_PASSWD) || r->auth.no_password)
		return;
	struct bytes body = pb_find(entry, schema_request(r->kind)->entry).bytes;
	struct bytes encoded =
	    pb_find(body, r->kind == REQ_USER_ADD ? HASH_IN_ADD : HASH_IN_PASSWD).bytes;
	if (go_read_base64(&hash, encoded, NULL) && hash.n)
		r->auth.password = (struct bytes){heap_dup(h, hash.p, hash.n), hash.n};
}

static bool has_invalid_permission(struct request r)
{
	if (r.kind == REQ_ROLE_REVOKE_PERMISSION)
		r.kind = REQ_ROLE_GRANT_PERMISSION;
	return auth_check_arguments(&r, ETCD_NEWEST) != ERR_NONE;
}

/* etcd 3.4.23 grants these and 3.5.16 does not, but the files name no patch release.  So they never
 * raise the auth revision: one too many would reject every later write as too old. */
static void replay_invalid_permission(struct member *m, const struct request *r,
				      const struct entry_header *header, struct notes *notes)
{
	uint64_t revision = m->auth.revision;
	bool accepted = !auth_check_arguments(r, m->etcd_version);

	if (accepted)
		server_replay(m, r, header->auth_revision);
	m->auth.revision = revision;
	if (r->kind == REQ_ROLE_GRANT_PERMISSION)
		notes_add(
		    notes,
		    "the WAL grants a permission with an invalid key range, which only older etcd "
		    "releases accept; the grant was %s: check the roles",
		    accepted ? "applied" : "skipped");
}

/* ---- lost rows ---- */

/* Does the store lack the user, or one of the user's roles? */
static bool has_unknown_permissions(const struct auth *auth, struct bytes name)
{
	const struct auth_user *user = auth_find_user(auth, name);

	for (size_t i = 0; user && i < user->nroles; i++)
		if (!auth_find_role(auth, user->roles[i]) && !bytes_is(user->roles[i], "root"))
			return true;
	return name.n && !user;
}

static void replay_unchecked(struct member *m, const struct request *r)
{
	bool enabled = m->auth.enabled;

	m->auth.enabled = false;
	server_replay(m, r, 0);
	m->auth.enabled = enabled;
}

static struct bytes lease_name(const int64_t *id)
{
	return (struct bytes){(const char *)id, sizeof *id};
}

/* Until applier_end, a lost lease exists, so that its puts succeed and its revoke deletes its keys. */
static void assume_lease(struct applier *a, int64_t id)
{
	struct bytes name = lease_name(&id);
	uint32_t ignored;
	int64_t ttl;

	if (!names_find(&a->revoked, name, &ignored) &&
	    lessor_grant(&a->member->lessor, id, 0, 0, &ttl) == ERR_NONE)
		names_add(&a->assumed, name, bytes_hash(name));
}

static void assume_leases_of_keys(struct applier *a)
{
	struct row_list found = {0};

	mvcc_range(&a->member->store, (struct key_range){.end = BYTES("\0")}, 0, 0, &found);
	for (size_t i = 0; i < found.rows.n; i++) {
		const struct row *row = found.rows.v[i];
		if (!row_lease(row))
			continue;
		assume_lease(a, row_lease(row));
		lessor_attach(&a->member->lessor, row_lease(row), row_key(row));
	}
	vec_free(&found.rows);
}

/* If the log has granted one of them again, a rescue finds that grant. */
static void forget_assumed_leases(struct applier *a)
{
	for (uint32_t i = 0; i < a->assumed.ends.n; i++) {
		int64_t id;
		memcpy(&id, names_at(&a->assumed, i).p, sizeof id);
		lessor_revoke(&a->member->lessor, id, NULL);
	}
}

static void assume_leases(struct applier *a, const struct request *r, size_t n)
{
	for (; n--; r++) {
		if (r->kind == REQ_PUT) {
			assume_lease(a, r->put.lease);
		} else if (r->kind == REQ_TXN) {
			assume_leases(a, r->txn.success, r->txn.nsuccess);
			assume_leases(a, r->txn.failure, r->txn.nfailure);
		} else if (r->kind == REQ_LEASE_REVOKE) {
			struct bytes name = lease_name(&r->revoke.id);
			names_add(&a->revoked, name, bytes_hash(name));
		}
	}
}

/* ---- entries ---- */

struct applier applier_begin(struct store_image *image, struct source *s, struct lost_buckets lost,
			     struct heap *h)
{
	if (!image->membership.version)
		image->membership.version = s->log.etcd_version;
	struct applier a = {.source = s, .member = server_replay_begin(image, h), .lost = lost};
	if (lost.leases)
		assume_leases_of_keys(&a);
	return a;
}

static void apply_request(struct applier *a, const struct request *r,
			  const struct entry_header *header)
{
	if (a->lost.leases)
		assume_leases(a, r, 1);
	if (has_invalid_permission(*r)) {
		replay_invalid_permission(a->member, r, header, &a->source->notes);
	} else if (a->lost.users && a->member->auth.enabled && !request_is_auth(r) &&
		   has_unknown_permissions(&a->member->auth, header->user)) {
		replay_unchecked(a->member, r);
		notes_add(&a->source->notes,
			  "WARNING: users or roles are lost, so their writes in the "
			  "WAL were applied without a permission check; etcd may have denied some "
			  "of them");
	} else {
		server_replay(a->member, r, header->auth_revision);
	}
}

void applier_apply(struct applier *a, const struct log_entry *e)
{
	struct log_fields f = disk_log_fields(&a->source->log, e->record);
	struct heap *h = a->member->heap;
	struct entry_header header;
	scoped(buf) ignored = {0};
	struct request r;
	uint32_t version = entry_cluster_version(f.number[0], f.payload);

	/* The log can continue after an upgrade.  A downgrade is logged before any member has it. */
	if (version > a->member->etcd_version)
		a->member->etcd_version = version;
	f.payload.p = heap_dup(h, f.payload.p, f.payload.n); /* the member keeps names */
	if (!f.number[0] && request_decode(f.payload, &r, &header, h, &ignored)) {
		use_password_hash(&r, f.payload, h);
		apply_request(a, &r, &header);
	}
}

void applier_end(struct applier *a, struct store_image *image)
{
	forget_assumed_leases(a);
	server_replay_end(a->member, image);
	names_free(&a->assumed);
	names_free(&a->revoked);
}
