/* The methods of etcd's services (etcd: rpc.proto, v3lock.proto, v3election.proto). */
#include "etcd/grpc/rpc.h"
#include "etcd/api/version.h"

const struct rpc_method rpc_methods[] = {
    {.path = "/etcdserverpb.KV/RangeStream",
     .service = RPC_RANGE_STREAM,
     .kind = REQ_RANGE,
     .since = ETCD_3_7},
    {.path = "/etcdserverpb.KV/Range", .routes = {"kv/range"}, .kind = REQ_RANGE},
    {.path = "/etcdserverpb.KV/Put", .routes = {"kv/put"}, .kind = REQ_PUT},
    {.path = "/etcdserverpb.KV/DeleteRange",
     .routes = {"kv/deleterange"},
     .kind = REQ_DELETE_RANGE},
    {.path = "/etcdserverpb.KV/Txn", .routes = {"kv/txn"}, .kind = REQ_TXN},
    {.path = "/etcdserverpb.KV/Compact", .routes = {"kv/compaction"}, .kind = REQ_COMPACTION},
    {.path = "/etcdserverpb.Watch/Watch", .routes = {"watch"}, .service = RPC_WATCH},
    {.path = "/etcdserverpb.Lease/LeaseGrant", .routes = {"lease/grant"}, .kind = REQ_LEASE_GRANT},
    {.path = "/etcdserverpb.Lease/LeaseRevoke",
     .routes = {"lease/revoke", "kv/lease/revoke"},
     .kind = REQ_LEASE_REVOKE},
    {.path = "/etcdserverpb.Lease/LeaseKeepAlive",
     .routes = {"lease/keepalive"},
     .service = RPC_KEEP_ALIVE,
     .kind = REQ_LEASE_KEEP_ALIVE},
    {.path = "/etcdserverpb.Lease/LeaseTimeToLive",
     .routes = {"lease/timetolive", "kv/lease/timetolive"},
     .kind = REQ_LEASE_TIME_TO_LIVE},
    {.path = "/etcdserverpb.Lease/LeaseLeases",
     .routes = {"lease/leases", "kv/lease/leases"},
     .kind = REQ_LEASE_LEASES},
    {.path = "/etcdserverpb.Cluster/MemberAdd",
     .routes = {"cluster/member/add"},
     .kind = REQ_MEMBER_ADD},
    {.path = "/etcdserverpb.Cluster/MemberRemove",
     .routes = {"cluster/member/remove"},
     .kind = REQ_MEMBER_REMOVE},
    {.path = "/etcdserverpb.Cluster/MemberUpdate",
     .routes = {"cluster/member/update"},
     .kind = REQ_MEMBER_UPDATE},
    {.path = "/etcdserverpb.Cluster/MemberList",
     .routes = {"cluster/member/list"},
     .kind = REQ_MEMBER_LIST},
    {.path = "/etcdserverpb.Cluster/MemberPromote",
     .routes = {"cluster/member/promote"},
     .kind = REQ_MEMBER_PROMOTE},
    {.path = "/etcdserverpb.Maintenance/Alarm",
     .routes = {"maintenance/alarm"},
     .kind = REQ_ALARM_LIST},
    {.path = "/etcdserverpb.Maintenance/Status",
     .routes = {"maintenance/status"},
     .kind = REQ_STATUS},
    {.path = "/etcdserverpb.Maintenance/Defragment",
     .routes = {"maintenance/defragment"},
     .kind = REQ_DEFRAGMENT},
    {.path = "/etcdserverpb.Maintenance/Hash", .routes = {"maintenance/hash"}, .kind = REQ_HASH_KV},
    {.path = "/etcdserverpb.Maintenance/HashKV",
     .routes = {"maintenance/hashkv"},
     .kind = REQ_HASH_KV},
    {.path = "/etcdserverpb.Maintenance/Snapshot",
     .routes = {"maintenance/snapshot"},
     .service = RPC_SNAPSHOT,
     .kind = REQ_SNAPSHOT},
    {.path = "/etcdserverpb.Maintenance/MoveLeader",
     .routes = {"maintenance/transfer-leadership"},
     .kind = REQ_MOVE_LEADER},
    {.path = "/etcdserverpb.Maintenance/Downgrade",
     .routes = {"maintenance/downgrade"},
     .kind = REQ_DOWNGRADE,
     .since = ETCD_3_6},
    {.path = "/etcdserverpb.Auth/AuthEnable", .routes = {"auth/enable"}, .kind = REQ_AUTH_ENABLE},
    {.path = "/etcdserverpb.Auth/AuthDisable",
     .routes = {"auth/disable"},
     .kind = REQ_AUTH_DISABLE},
    {.path = "/etcdserverpb.Auth/AuthStatus",
     .routes = {"auth/status"},
     .kind = REQ_AUTH_STATUS,
     .since = ETCD_3_5},
    {.path = "/etcdserverpb.Auth/Authenticate",
     .routes = {"auth/authenticate"},
     .kind = REQ_AUTHENTICATE},
    {.path = "/etcdserverpb.Auth/UserAdd", .routes = {"auth/user/add"}, .kind = REQ_USER_ADD},
    {.path = "/etcdserverpb.Auth/UserGet", .routes = {"auth/user/get"}, .kind = REQ_USER_GET},
    {.path = "/etcdserverpb.Auth/UserList", .routes = {"auth/user/list"}, .kind = REQ_USER_LIST},
    {.path = "/etcdserverpb.Auth/UserDelete",
     .routes = {"auth/user/delete"},
     .kind = REQ_USER_DELETE},
    {.path = "/etcdserverpb.Auth/UserChangePassword",
     .routes = {"auth/user/changepw"},
     .kind = REQ_USER_PASSWD},
    {.path = "/etcdserverpb.Auth/UserGrantRole",
     .routes = {"auth/user/grant"},
     .kind = REQ_USER_GRANT_ROLE},
    {.path = "/etcdserverpb.Auth/UserRevokeRole",
     .routes = {"auth/user/revoke"},
     .kind = REQ_USER_REVOKE_ROLE},
    {.path = "/etcdserverpb.Auth/RoleAdd", .routes = {"auth/role/add"}, .kind = REQ_ROLE_ADD},
    {.path = "/etcdserverpb.Auth/RoleGet", .routes = {"auth/role/get"}, .kind = REQ_ROLE_GET},
    {.path = "/etcdserverpb.Auth/RoleList", .routes = {"auth/role/list"}, .kind = REQ_ROLE_LIST},
    {.path = "/etcdserverpb.Auth/RoleDelete",
     .routes = {"auth/role/delete"},
     .kind = REQ_ROLE_DELETE},
    {.path = "/etcdserverpb.Auth/RoleGrantPermission",
     .routes = {"auth/role/grant"},
     .kind = REQ_ROLE_GRANT_PERMISSION},
    {.path = "/etcdserverpb.Auth/RoleRevokePermission",
     .routes = {"auth/role/revoke"},
     .kind = REQ_ROLE_REVOKE_PERMISSION},
    {.path = "/v3lockpb.Lock/Lock", .routes = {"lock/lock"}, .service = RPC_LOCK},
    {.path = "/v3lockpb.Lock/Unlock", .routes = {"lock/unlock"}, .service = RPC_UNLOCK},
    {.path = "/v3electionpb.Election/Campaign",
     .routes = {"election/campaign"},
     .service = RPC_CAMPAIGN},
    {.path = "/v3electionpb.Election/Proclaim",
     .routes = {"election/proclaim"},
     .service = RPC_PROCLAIM},
    {.path = "/v3electionpb.Election/Leader", .routes = {"election/leader"}, .service = RPC_LEADER},
    {.path = "/v3electionpb.Election/Observe",
     .routes = {"election/observe"},
     .service = RPC_OBSERVE},
    {.path = "/v3electionpb.Election/Resign", .routes = {"election/resign"}, .service = RPC_RESIGN},
    {.path = "/grpc.health.v1.Health/Check", .service = RPC_HEALTH_CHECK},
    {.path = "/grpc.health.v1.Health/Watch", .service = RPC_HEALTH_WATCH},
};
const size_t rpc_method_count = sizeof rpc_methods / sizeof *rpc_methods;
static_assert(sizeof rpc_methods <= RPC_METHODS_MAX * sizeof *rpc_methods, "too many methods");

static void put_unknown(struct buf *why, struct bytes path)
{
	const char *slash = path.n ? bytes_last(path, '/') : NULL;

	if (!slash || slash == path.p) {
		buf_printf(why, "malformed method name: \"%.*s\"", (int)path.n, path.p);
		return;
	}
	struct bytes service = {path.p, (size_t)(slash + 1 - path.p)};
	size_t i = 0;
	while (i < rpc_method_count && !bytes_starts(bytes_of(rpc_methods[i].path), service))
		i++;
	buf_puts(why, "unknown ");
	if (i < rpc_method_count)
		buf_printf(why, "method %.*s for ", (int)(path.n - service.n), slash + 1);
	buf_printf(why, "service %.*s", (int)service.n - 2, path.p + 1);
}

const struct rpc_method *rpc_method_at(struct bytes path, unsigned etcd_version, struct buf *why)
{
	for (size_t i = 0; i < rpc_method_count; i++)
		if (bytes_is(path, rpc_methods[i].path) && rpc_methods[i].since <= etcd_version)
			return &rpc_methods[i];
	put_unknown(why, path);
	return NULL;
}

const struct rpc_method *rpc_method_at_route(struct bytes route, unsigned etcd_version)
{
	for (const struct rpc_method *m = rpc_methods; m < rpc_methods + rpc_method_count; m++)
		for (size_t i = 0; i < RPC_ROUTES && m->routes[i]; i++)
			if (bytes_is(route, m->routes[i]) && m->since <= etcd_version)
				return m;
	return NULL;
}

const char *rpc_method_name(const struct rpc_method *m)
{
	return strrchr(m->path, '/') + 1;
}

bool rpc_streams_requests(const struct rpc_method *m)
{
	return m->service == RPC_WATCH || m->service == RPC_KEEP_ALIVE;
}

bool rpc_streams_responses(const struct rpc_method *m)
{
	return rpc_streams_requests(m) || m->service == RPC_SNAPSHOT ||
	       m->service == RPC_RANGE_STREAM || m->service == RPC_OBSERVE ||
	       m->service == RPC_HEALTH_WATCH;
}
