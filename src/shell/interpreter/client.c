/* The client of a command: what its global flags say (etcd: global.go, mustClientFromCmd), and its
 * login. */
#include "base/split.h"
#include "shell/interpreter/login.h"
#include "sim/cluster/client/endpoint.h"

static bool is_dialed(const struct world *w, unsigned member)
{
	return member &&
	       endpoint_real(w)->member_url(endpoint_state(w, w->sole_endpoint), member, true);
}

static bool reject_endpoint(struct shell *s, struct job *j, struct bytes name)
{
	struct buf addresses = {0};

	if (bytes_is(name, "leader") || bytes_is(name, "follower"))
		return command_need_member(s, j, name);
	if (s->hooks.served_urls) { /* a replay would not know these URLs */
		command_fail_own(s, j, STATUS_BAD_ARGS,
				 "unknown endpoint \"%.*s\": expected %s, or a member ID; the URLs "
				 "of serve are only for real clients",
				 (int)name.n, name.p, command_member_range(s->w));
		return false;
	}
	for (unsigned m = 1; m <= s->w->nmembers; m++)
		if (s->w->peers[m - 1].id)
			buf_printf(&addresses, "%s%s", addresses.n ? "," : "",
				   s->w->peers[m - 1].client_url + strlen("http://"));
	command_fail_own(s, j, STATUS_BAD_ARGS,
			 "unknown endpoint \"%.*s\": expected %s, a member ID, or one of %s",
			 (int)name.n, name.p, command_member_range(s->w), buf_str(&addresses));
	buf_free(&addresses);
	return false;
}

/* --endpoints: a list of names, ids and URLs, kept as typed.  It replaces those that a command
 * inherits from its lock. */
static bool read_endpoints(struct shell *s, struct job *j, struct bytes list)
{
	j->nshown = 0;
	for (struct bytes one; bytes_split(&list, ',', &one);) {
		unsigned member = command_member(s->w, one);
		char resolved[64];

		if (endpoint_real(s->w) && !is_dialed(s->w, member))
			return command_refuse(
			    s, j,
			    "\"%.*s\" is not among the endpoints that etcdscope was started with",
			    (int)one.n, one.p);
		if (!member)
			member = endpoint_named(s->w, command_resolve_localhost(one, resolved));
		if (!member && s->w->sole_endpoint)
			return command_need_member(s, j, one);
		if (!member)
			return reject_endpoint(s, j, one);
		if (j->nshown == MEMBERS_MAX) {
			command_fail_own(s, j, STATUS_BAD_ARGS,
					 "too many endpoints: the limit is %d", MEMBERS_MAX);
			return false;
		}
		j->endpoints[j->nshown] = (uint8_t)member;
		j->shown[j->nshown++] = command_keep(s, one);
	}
	return true;
}

/* Flags of secured connections, for a real cluster: taken here, and said to do nothing. */
static void tell_no_effect(struct shell *s, const struct parsed *p)
{
	size_t from = command_out(s)->n;
	bool any = false;
	bool https = !endpoint_real(s->w) && p->global[GLOBAL_ENDPOINTS].set &&
		     bytes_starts(p->global[GLOBAL_ENDPOINTS].text, BYTES("https://"));

	for (size_t i = GLOBAL_CACERT; i < GLOBAL_COUNT; i++) {
		if (!p->global[i].set)
			continue;
		buf_printf(command_out(s), any ? ", --%s" : "note: --%s", global_flags[i].name);
		any = true;
	}
	if (https)
		buf_puts(command_out(s), any ? ", https" : "note: https");
	if (any && endpoint_real(s->w))
		buf_puts(command_out(s),
			 ": ignored, the options that etcdscope was started with apply\n");
	else if (any || https)
		buf_puts(command_out(s),
			 ": without effect here, connections of this cluster are not encrypted\n");
	if (any || https)
		command_mark(s, from, OUTPUT_NOTE);
}

static uint32_t byte_limit(int64_t flag)
{
	return flag <= 0 ? 0 : flag > INT32_MAX ? INT32_MAX : (uint32_t)flag;
}

bool command_client(struct shell *s, struct job *j, const struct parsed *p)
{
	const struct flag_value *g = p->global;

	if (j->login == LOGIN_NOT) /* else it has been told already */
		tell_no_effect(s, p);
	j->print.format = print_format_of(g[GLOBAL_WRITE_OUT].set ? g[GLOBAL_WRITE_OUT].text
								  : bytes_of(s->format));
	j->max_send_bytes = byte_limit(g[GLOBAL_MAX_REQUEST_BYTES].number);
	j->max_recv_bytes = byte_limit(g[GLOBAL_MAX_RECV_BYTES].number);
	j->print.hex = g[GLOBAL_HEX].set && g[GLOBAL_HEX].number;
	j->timeout_ms = g[GLOBAL_COMMAND_TIMEOUT].set ? g[GLOBAL_COMMAND_TIMEOUT].number : 5000;
	if (j->timeout_ms < 0)
		j->timeout_ms = 0;
	j->login_ms = g[GLOBAL_DIAL_TIMEOUT].set ? g[GLOBAL_DIAL_TIMEOUT].number : 2000;
	if (j->login_ms <= 0)
		j->login_ms = INT64_MAX;
	if (j->print.format == FORMAT_UNKNOWN) {
		command_fail(s, j, STATUS_BAD_FEATURE, "unsupported output format");
		return false;
	}
	if (g[GLOBAL_ENDPOINTS].set && g[GLOBAL_ENDPOINTS].text.n == 0) {
		command_fail(s, j, STATUS_BAD_CONNECTION, "etcdclient: no available endpoints");
		return false;
	}
	if (g[GLOBAL_ENDPOINTS].set && !read_endpoints(s, j, g[GLOBAL_ENDPOINTS].text))
		return false;
	return command_login(s, j, p);
}
