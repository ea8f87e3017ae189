/* Reads a command's arguments: their number, members, lease IDs and watchers (command.h). */
#include <stdio.h>
#include <strings.h>

#include "base/go/number.h"
#include "shell/interpreter/background.h"
#include "shell/interpreter/command.h"
#include "shell/interpreter/help/usage.h"
#include "shell/interpreter/scratch.h"
#include "sim/cluster/client/endpoint.h"

static bool is_local_host(struct bytes host)
{
	return !host.n || bytes_is(host, "0.0.0.0") ||
	       (host.n == strlen("localhost") && strncasecmp(host.p, "localhost", host.n) == 0);
}

struct bytes command_resolve_localhost(struct bytes address, char storage[static 64])
{
	const char *slashes = address.n ? bytes_find(address, BYTES("://")) : NULL;
	int scheme = slashes ? (int)(slashes - address.p) + 3 : 0;
	struct bytes rest = {address.p + scheme, address.n - (size_t)scheme};

	if (scheme && rest.n && rest.p[rest.n - 1] == '/')
		rest.n--;
	const char *port = rest.n ? memchr(rest.p, ':', rest.n) : NULL;

	if (!port || !is_local_host(bytes_between(rest.p, port)))
		return (struct bytes){address.p, (size_t)scheme + rest.n};
	int n = snprintf(storage, 64, "%.*s127.0.0.1%.*s", scheme, address.p,
			 (int)(rest.p + rest.n - port), port);

	return n < 64 ? (struct bytes){storage, (size_t)n} : address;
}

const char *command_member_range(const struct world *w)
{
	static const char *const ranges[MEMBERS_MAX] = {"S1",	    "S1 to S2", "S1 to S3",
							"S1 to S4", "S1 to S5", "S1 to S6",
							"S1 to S7", "S1 to S8", "S1 to S9"};

	return ranges[w->nmembers - 1];
}

unsigned command_member(const struct world *w, struct bytes name)
{
	char url[64], resolved[64];
	struct bytes secure = BYTES("https://");
	struct bytes rest = {0}; /* host and port of a URL that is not written with http:// */

	if (endpoint_real(w))
		return endpoint_real(w)->member_named(endpoint_state(w, w->sole_endpoint), name);
	name = command_resolve_localhost(name, resolved);
	if (bytes_starts(name, secure))
		rest = bytes_from(name, secure.n);
	else if (!bytes_starts(name, BYTES("http://")) && name.n && memchr(name.p, ':', name.n))
		rest = name;
	if (rest.n == 0)
		return world_member_named(w, name);
	if (rest.n >= sizeof url - sizeof "http://")
		return 0;
	/* "[127.0.0.1]:2379": Go takes an address in brackets, whichever it is. */
	const char *end = rest.p[0] == '[' ? memchr(rest.p, ']', rest.n) : NULL;
	int host = end ? (int)(end - rest.p) - 1 : 0;
	if (end && !memchr(rest.p, ':', (size_t)host + 1))
		snprintf(url, sizeof url, "http://%.*s%.*s", host, rest.p + 1,
			 (int)(rest.n - (size_t)host - 2), end + 1);
	else
		snprintf(url, sizeof url, "http://%.*s", (int)rest.n, rest.p);
	return world_member_named(w, bytes_of(url));
}

/* For a command that also takes a client, names one that it would accept. */
static void suggest_client(const struct shell *s, const struct job *j, struct buf *out)
{
	if (!row_takes(j->row, "@job"))
		return;
	for (size_t i = 0; i < s->bg.n; i++) {
		const char *client = s->bg.v[i]->client;

		if (client && background_named(s, bytes_of(client)).job) {
			buf_printf(out, ", or a running client such as %s", client);
			return;
		}
	}
}

static void explain_missing_member(const struct shell *s, const struct job *j, struct bytes name,
				   struct buf *out)
{
	int n = (int)name.n;

	if (endpoint_named(s->w, name))
		buf_printf(out, "%.*s is not a member of the cluster, so %s does not apply to it",
			   n, name.p, j->row->name);
	else if (bytes_starts(name, BYTES("%")))
		buf_puts(out,
			 "there are no job numbers: use a name that `jobs` lists, as in `kill r2` "
			 "or `unwatch w1`");
	else if (s->w->sole_endpoint)
		buf_printf(out, "unknown member \"%.*s\": expected %s", n, name.p,
			   address_name(s->w->sole_endpoint));
	else if (bytes_is(name, "leader"))
		buf_puts(out,
			 "the cluster has no leader: name a member, or type `wait leader` first");
	else if (bytes_is(name, "follower"))
		buf_printf(out, "no follower is running: expected %s", command_member_range(s->w));
	else if (!name.n)
		buf_puts(out, "a member name is empty: write a list without spaces, as in S1,S2");
	else if (command_find_watcher(s, name))
		buf_printf(out, "%.*s is a watcher, not a member: use `drop`, `stall` or `unwatch`",
			   n, name.p);
	else if (background_named(s, name).job)
		buf_printf(out,
			   "%.*s is a client, not a member: `kill`, `interrupt` and `pause` take "
			   "one client at a time",
			   n, name.p);
	else {
		buf_printf(out, "unknown member \"%.*s\": expected %s, leader or follower", n,
			   name.p, command_member_range(s->w));
		suggest_client(s, j, out);
	}
}

unsigned command_need_member(struct shell *s, struct job *j, struct bytes name)
{
	unsigned m = command_member(s->w, name);
	scoped(buf) text = {0};

	if (m && !s->w->sole_endpoint)
		return m;
	explain_missing_member(s, j, name, &text);
	command_fail_own(s, j, STATUS_BAD_ARGS, "%s", buf_str(&text));
	return m;
}

bool command_members(struct shell *s, struct job *j, struct bytes list, bool out[MEMBERS_MAX])
{
	for (;;) {
		const char *comma = memchr(list.p, ',', list.n);
		struct bytes one = {list.p, comma ? (size_t)(comma - list.p) : list.n};
		unsigned m = command_need_member(s, j, one);

		if (!m)
			return false;
		out[m - 1] = true;
		if (!comma)
			return true;
		list = bytes_between(comma + 1, list.p + list.n);
	}
}

bool command_arguments(struct shell *s, struct job *j, const struct parsed *p, size_t least,
		       size_t most)
{
	scoped(buf) text = {0};

	if (p->args.n >= least && p->args.n <= most)
		return true;
	if (p->args.n < least)
		buf_puts(&text, "missing argument");
	else
		buf_printf(&text, "unexpected argument \"%.*s\"", (int)p->args.v[most].n,
			   p->args.v[most].p);
	usage_put_expected(&text, j->row);
	command_fail_own(s, j, STATUS_BAD_ARGS, "%s", buf_str(&text));
	return false;
}

bool command_lease(struct shell *s, struct job *j, struct bytes text, int64_t *id)
{
	struct buf *m = &s->scratch->message;

	buf_clear(m);
	buf_puts(m, "bad lease ID arg (");
	if (go_parse_int(text, 16, id, m))
		return true;
	buf_puts(m, "), expecting ID in Hex");
	j->cause.kind = CAUSE_BAD_NUMBER;
	command_fail_message(s, j, STATUS_BAD_ARGS);
	return false;
}

/* The watcher wN, also if it has ended; NULL: there was none. */
static const struct watch_client *numbered_watcher(const struct shell *s, struct bytes name)
{
	uint64_t n;

	return background_number(name, 'w', &n) && n < FIRST_RELAY ? world_watch(s->w, (uint32_t)n)
								   : NULL;
}

bool command_watcher_never_was(const struct shell *s, struct bytes name)
{
	const struct watch_client *c = numbered_watcher(s, name);

	return c && c->gone && key_range_is_empty(c->range); /* cancelled at once */
}

uint32_t command_find_watcher(const struct shell *s, struct bytes name)
{
	const struct watch_client *c = numbered_watcher(s, name);

	if (c && !c->gone)
		return c->number;
	for (size_t i = 0; i < s->w->watches.n; i++) {
		c = &s->w->watches.v[i];
		if (!c->gone && c->name && bytes_is(name, c->name))
			return c->number;
	}
	c = background_named(s, name).watcher;
	return c ? c->number : 0;
}
