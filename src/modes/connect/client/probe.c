#include "modes/connect/client/probe.h"

/* The user can probably read the key that --prefix names, so etcd counts no failed request.  The other
 * key is that of `etcdctl endpoint health`. */
void probe_enable(struct remote *r)
{
	const char *prefix = r->options->prefix;
	struct bytes key = bytes_of(prefix && *prefix ? prefix : "health");

	r->probe =
	    (struct request){.kind = REQ_RANGE, .range = {.range.key = key, .count_only = true}};
}

/* With a token of its own, a call neither waits for a login nor causes one.  etcd logs a warning for
 * each request with an expired token, but none for a request without one. */
static void begin_probe(struct remote *r, struct remote_member *m)
{
	bool has_token = r->token && r->token != r->rejected_token;

	m->probe = (struct remote_call){.request = &r->probe,
					.members = 1u << (m - r->members),
					.token = has_token ? r->token : "",
					.timeout_ms = PROBE_TIMEOUT_MS};
	remote_call_poll(r, &m->probe); /* sends it */
}

/* If the member has answered nothing meanwhile, a timeout says nothing about its reads. */
static void take_result(struct remote_member *m, enum error error)
{
	if (error != ERR_DEADLINE)
		m->is_stalled = false;
	else if (m->heard_ms > m->probe.start_ms)
		m->is_stalled = true;
}

void probe_turn(struct remote *r, struct remote_member *m)
{
	if (!r->probe.range.range.key.n || !m->has_leader || m->is_learner) {
		remote_call_cancel(&m->probe);
		m->is_stalled = false;
		return;
	}
	const struct response *response = remote_call_poll(r, &m->probe);

	if (response)
		take_result(m, response->error);
	if (!m->probe.request && m->probe.start_ms < m->heard_ms && remote_is_responsive(r, m))
		begin_probe(r, m);
}

bool probe_is_pending(const struct remote *r, int64_t begun_ms)
{
	for (const struct remote_member *m = r->members; m < r->members + r->nmembers; m++)
		if (m->probe.request && m->probe.start_ms <= begun_ms)
			return true;
	return false;
}
