#include "modes/serve/pages/pages.h"

#include "etcd/api/version.h"

struct page {
	const struct serving *sv;
	unsigned member, version;
	struct bytes query;
	struct bytes check; /* of /readyz/CHECK; empty: all */

	enum http_status status;
	const char *type;
	struct buf body;
};

/* `value` NULL matches any value, or none. */
static bool has_parameter(struct bytes query, const char *name, const char *value)
{
	for (size_t at = 0, n; at < query.n; at += n + 1) {
		const char *pair = query.p + at, *end = memchr(pair, '&', query.n - at);
		n = end ? (size_t)(end - pair) : query.n - at;
		const char *equals = memchr(pair, '=', n);
		size_t key = equals ? (size_t)(equals - pair) : n;
		if (bytes_is((struct bytes){pair, key}, name) &&
		    (!value ||
		     (equals && bytes_is((struct bytes){equals + 1, n - key - 1}, value))))
			return true;
	}
	return false;
}

static void version(struct page *p)
{
	const struct etcd_release *r = etcd_release(p->version);

	p->type = TYPE_JSON;
	buf_printf(&p->body, "{\"etcdserver\":\"%s\",\"etcdcluster\":\"%s\"", r->server,
		   r->cluster);
	if (etcd_has(p->version, ETCD_STORAGE_VERSION))
		buf_printf(&p->body, ",\"storage\":\"%s\"", r->cluster);
	buf_putc(&p->body, '}');
}

/* After a read that times out, etcd gives this error or "context deadline exceeded". */
static const char *why_unhealthy(const struct page *p)
{
	const struct health *h = &p->sv->seen[p->member - 1].health;
	bool local = etcd_has(p->version, ETCD_HEALTH_HAS_REASON) &&
		     has_parameter(p->query, "serializable", "true");

	if (h->no_space && !has_parameter(p->query, "exclude", "NOSPACE"))
		return "ALARM NOSPACE";
	if (h->corrupt && !has_parameter(p->query, "exclude", "CORRUPT"))
		return "ALARM CORRUPT";
	if (h->can_read || local)
		return "";
	return h->has_leader ? "RANGE ERROR:etcdserver: request timed out" : "RAFT NO LEADER";
}

static void health(struct page *p)
{
	const char *reason = why_unhealthy(p);

	p->status = *reason ? HTTP_UNAVAILABLE : HTTP_OK;
	buf_printf(&p->body, "{\"health\":\"%s\"", *reason ? "false" : "true");
	if (etcd_has(p->version, ETCD_HEALTH_HAS_REASON))
		buf_printf(&p->body, ",\"reason\":\"%s\"", reason);
	buf_puts(&p->body, *reason ? "}\n" : "}");
}

/* `failure` NULL: the check passes. */
static void put_check(struct page *p, const char *name, const char *failure)
{
	if (has_parameter(p->query, "exclude", name) || (p->check.n && !bytes_is(p->check, name)))
		return;
	if (failure) {
		p->status = HTTP_UNAVAILABLE;
		buf_printf(&p->body, "[-]%s failed: %s\n", name, failure);
	} else {
		buf_printf(&p->body, "[+]%s ok\n", name);
	}
}

static void livez(struct page *p)
{
	put_check(p, "serializable_read", NULL);
	if (p->check.n && !p->body.n)
		p->status = HTTP_NOT_FOUND;
	if (p->status == HTTP_OK && !has_parameter(p->query, "verbose", NULL))
		buf_clear(&p->body);
	buf_puts(&p->body, p->status == HTTP_OK ? "ok\n" : "\n");
}

static void readyz(struct page *p)
{
	const struct health *h = &p->sv->seen[p->member - 1].health;

	put_check(p, "data_corruption", h->corrupt ? "alarm activated: CORRUPT" : NULL);
	put_check(p, "linearizable_read", h->can_read ? NULL : error_text(ERR_TIMEOUT));
	if (etcd_has(p->version, ETCD_READYZ_CHECKS_LEARNER))
		put_check(p, "non_learner", h->learner ? "not supported for learner" : NULL);
	livez(p);
}

/* Counters of the past would look like a restart to Prometheus. */
static void metrics(struct page *p)
{
	const struct world *w = serving_world(p->sv);

	if (player_is_at_end(p->sv->feed.player) && world_member(w, p->member)->raft) {
		p->type = "text/plain; version=0.0.4; charset=utf-8";
		metrics_put(&p->body, w, world_member(w, p->member),
			    &p->sv->net.traffic.counters[p->member - 1]);
	} else {
		p->status = HTTP_UNAVAILABLE;
		buf_puts(&p->body, "etcdscope: no metrics while the session shows the past\n");
	}
}

static const struct route {
	const char *path;
	void (*fill)(struct page *p);
	bool is_probe;
} routes[] = {
    {"/version", version, false}, {"/health", health, false}, {"/metrics", metrics, false},
    {"/livez", livez, true},	  {"/readyz", readyz, true},
};

static const struct route *find_route(struct page *p, struct bytes path)
{
	for (const struct route *r = routes; r < routes + sizeof routes / sizeof *routes; r++) {
		size_t n = strlen(r->path);
		if (!bytes_starts(path, bytes_of(r->path)) ||
		    (r->is_probe && !etcd_has(p->version, ETCD_LIVEZ_READYZ)))
			continue;
		if (r->is_probe && path.n > n && path.p[n] == '/')
			p->check = bytes_from(path, n + 1);
		return path.n == n || p->check.n ? r : NULL;
	}
	return NULL;
}

bool pages_respond(void *serving, struct stream *s, struct bytes path, struct bytes query)
{
	struct page p = {.sv = serving,
			 .member = s->connection->member,
			 .version = s->traffic->etcd_version,
			 .query = query,
			 .status = HTTP_OK,
			 .type = TYPE_TEXT};
	const struct route *route = find_route(&p, path);

	if (!route)
		return false;
	if (s->head.method == METHOD_POST || s->head.method == METHOD_OTHER ||
	    (s->head.method == METHOD_HEAD && route->fill != metrics)) {
		stream_reject(s, HTTP_METHOD_NOT_ALLOWED,
			      http_status_text(HTTP_METHOD_NOT_ALLOWED));
		return true;
	}
	route->fill(&p);
	if (p.status != HTTP_NOT_FOUND)
		stream_send_page(s, p.status, p.type, buf_bytes(&p.body));
	buf_free(&p.body);
	return p.status != HTTP_NOT_FOUND;
}
