#include "etcd/server/replay.h"

#include "etcd/api/version.h"
#include "etcd/server/private.h"

struct member *server_replay_begin(const struct store_image *image, struct heap *h)
{
	static const struct origin origin;
	struct member *m = server_new_added(1, 1, h, &origin);

	m->etcd_version = image->membership.version;
	server_load_store(m, image);
	m->store.keep_tombstone_at_compact =
	    etcd_has(image->membership.version, ETCD_KEEPS_COMPACTED_TOMBSTONE);
	m->answers = m->unheard = heap_new();
	return m;
}

void server_replay(struct member *m, const struct request *req, uint64_t auth_revision)
{
	const struct server_settings settings = {
	    .etcd_version = ETCD_3_4, .max_txn_ops = UINT32_MAX, .max_request_bytes = INT64_MAX};
	/* All count as clients' calls: a real server writes its own requests as root. */
	const struct proposal p = {.call = 1, .req = req, .auth_revision = auth_revision};
	struct server_env env = {.set = &settings};

	heap_clear(m->unheard);
	if (server_check_request(req, &env) || server_alarm_error(m, req) ||
	    server_check_entry(m, &p, false))
		return;
	server_execute(m, &env, req, NULL);
}

void server_replay_end(struct member *m, struct store_image *image)
{
	const struct store_image before = *image;

	*image = *server_image(m);
	image->membership = before.membership;
	image->conf = before.conf;
	image->term = before.term;
	server_free(m);
}
