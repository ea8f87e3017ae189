/* etcdctl's commands that read the small buckets: leases, members, alarms, users and roles. */
#include "commands/etcdctl/rows.h"
#include "modes/open/commands/query.h"
#include "datadir/recovery/membership.h"

static struct store_image *image_of(const struct query *q)
{
	return &q->source->backend.image;
}

static void answer(struct query *q, const struct response *r, struct request req)
{
	req.kind = r->kind;
	if (!command_failed(q->shell, &q->job, r, STATUS_ERROR))
		command_print(q->shell, &q->job, r, &req);
}

static void run_lease_list(struct query *q)
{
	const struct store_image *image = image_of(q);
	struct response r = query_response(q, REQ_LEASE_LEASES);
	int64_t *ids = heap_alloc(q->heap, (image->nleases + 1) * sizeof *ids);

	for (size_t i = 0; i < image->nleases; i++)
		ids[i] = image->leases[i].id;
	r.leases.ids = ids;
	r.leases.n = image->nleases;
	answer(q, &r, (struct request){0});
}

/* A file has no end time: a member that starts from it gives each lease its whole TTL. */
static void run_time_to_live(struct query *q)
{
	struct response r = query_response(q, REQ_LEASE_TIME_TO_LIVE);
	const struct store_image *image = image_of(q);
	struct index *x = q->index;
	VEC(struct bytes) keys = {0};
	struct key_value kv;

	if (!command_lease(q->shell, &q->job, q->p.args.v[0], &q->job.id))
		return;
	q->job.print.keys = query_flag(q, "keys").number;
	r.time_to_live.id = q->job.id;
	r.time_to_live.ttl = -1;
	for (size_t i = 0; i < image->nleases; i++)
		if (image->leases[i].id == q->job.id)
			r.time_to_live.ttl = r.time_to_live.granted_ttl = image->leases[i].ttl;
	for (size_t i = 0; q->job.print.keys && i < x->keys.ends.n; i++) {
		const struct index_row *row = index_get(x, x->order[i], x->revision);
		if (row && row->leased && index_fetch(x, row, &kv) && kv.lease == q->job.id)
			vec_push(&keys, index_key(x, row));
	}
	r.time_to_live.keys = keys.v;
	r.time_to_live.nkeys = keys.n;
	answer(q, &r, (struct request){.time_to_live = {q->job.id, q->job.print.keys}});
	vec_free(&keys);
}

static void run_member_list(struct query *q)
{
	struct response r = query_response(q, REQ_MEMBER_LIST);
	struct membership cluster = membership_recover(q->source);

	membership_note_differences(q->source, &cluster);
	r.header.revision = 0;
	r.member_list.members = cluster.members;
	r.member_list.n = cluster.n;
	answer(q, &r, (struct request){0});
}

static void run_alarm_list(struct query *q)
{
	struct response r = query_response(q, REQ_ALARM_LIST);

	r.alarms.v = image_of(q)->alarms.v;
	r.alarms.n = image_of(q)->alarms.n;
	answer(q, &r, (struct request){0});
}

static struct response ask_auth(struct query *q, enum request_kind kind, struct bytes name)
{
	struct request req = {.kind = kind, .auth = {.user = name, .role = name}};
	struct response r = query_response(q, kind);
	struct auth auth = image_of(q)->auth;

	/* Whoever has the file needs no login. */
	auth.enabled = auth.enabled && kind == REQ_AUTH_STATUS;
	r.error = auth_apply(&auth, q->heap, &req, q->shell->w->cfg.etcd_version, &r);
	answer(q, &r, req);
	return r;
}

static void run_user_get(struct query *q)
{
	struct response user = ask_auth(q, REQ_USER_GET, q->p.args.v[0]);

	for (size_t i = 0; !user.error && query_flag(q, "detail").number && i < user.auth.n; i++)
		ask_auth(q, REQ_ROLE_GET, user.auth.names[i]);
}

static void run_role_get(struct query *q)
{
	ask_auth(q, REQ_ROLE_GET, q->p.args.v[0]);
}

static void run_user_list(struct query *q)
{
	ask_auth(q, REQ_USER_LIST, BYTES(""));
}

static void run_role_list(struct query *q)
{
	ask_auth(q, REQ_ROLE_LIST, BYTES(""));
}

static void run_auth_status(struct query *q)
{
	ask_auth(q, REQ_AUTH_STATUS, BYTES(""));
}

const struct reader bucket_readers[] = {
    {.etcdctl = &cmd_lease_list,
     .own = {.summary = "Lists all leases"},
     .needs = NEEDS_DATABASE,
     .run = run_lease_list},
    {.etcdctl = &cmd_lease_timetolive,
     .own = {.summary = "Prints the TTL with which a lease was granted"},
     .least = 1,
     .most = 1,
     .needs = NEEDS_INDEX,
     .run = run_time_to_live},
    {.etcdctl = &cmd_member_list, .needs = NEEDS_DATABASE, .run = run_member_list},
    {.etcdctl = &cmd_alarm_list, .needs = NEEDS_DATABASE, .run = run_alarm_list},
    {.etcdctl = &cmd_auth_status, .needs = NEEDS_DATABASE, .run = run_auth_status},
    {.etcdctl = &cmd_user_list, .needs = NEEDS_DATABASE, .run = run_user_list},
    {.etcdctl = &cmd_user_get, .least = 1, .most = 1, .needs = NEEDS_DATABASE, .run = run_user_get},
    {.etcdctl = &cmd_role_list, .needs = NEEDS_DATABASE, .run = run_role_list},
    {.etcdctl = &cmd_role_get, .least = 1, .most = 1, .needs = NEEDS_DATABASE, .run = run_role_get},
    {0},
};
