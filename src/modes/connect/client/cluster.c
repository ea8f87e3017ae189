#include "modes/connect/client/cluster.h"

#include <inttypes.h>
#include <signal.h>
#include <stdio.h>
#include <unistd.h>

#include "base/go/number.h"
#include "base/memory/collector.h"
#include "base/os/echo.h"
#include "base/os/monotonic.h"
#include "base/split.h"
#include "etcd/api/version.h"
#include "explain/topic.h"
#include "modes/connect/client/probe.h"
#include "session/run/run.h"
#include "tui/app/common.h"

enum {
	STATUS_INTERVAL_MS = 1000,
	IDENTIFY_INTERVAL_MS = 20, /* between polls that only check a new connection */
	SILENCE_MS = 5000,	   /* after which a connection is replaced */
	LIST_INTERVAL_MS = 3000,
	LOGIN_INTERVAL_MS = 1000,
	LOGIN_LATE_MS = 2000,
	CALL_TIMEOUT_MS = 10000,
	OPENING_TURN_MS = 10,
	PASSWORD_MAX = 1024
};

static const struct request list_members = {.kind = REQ_MEMBER_LIST,
					    .member_list.serializable = true};

/* ---- polls ----
 *
 * From etcd 3.5.28 on, Status may need the root role.  For another user the poll is a MemberList
 * that demands a leader: it tells the member's ID, its term and whether it has a leader. */

/* "3.5.16" is 35.  An unknown version counts as the newest. */
static unsigned version_of(const char *text)
{
	char series[sizeof "3.5"];

	snprintf(series, sizeof series, "%.3s", text);
	return etcd_version_named(series) ? etcd_version_named(series) : ETCD_NEWEST;
}

static void identify(struct remote *r, struct remote_member *m, const struct response_header *h)
{
	if (!r->version) {
		r->cluster_id = h->cluster_id;
		r->version = ETCD_3_6; /* a user without the root role may never get a status */
	}
	if (h->cluster_id != r->cluster_id && !r->fatal.n)
		buf_printf(&r->fatal,
			   "%s belongs to another cluster: its cluster ID is %" PRIx64
			   ", expected %" PRIx64,
			   m->channel->dialer.url.text, h->cluster_id, r->cluster_id);
	if (m->id != h->member_id) {
		m->name = NULL;
		m->removed = false;
		r->listed_ms = 0;
	}
	m->channel->identified |= m->poll.generation == m->channel->generation && !r->fatal.n;
	m->id = h->member_id;
	m->cluster_id = h->cluster_id;
	m->term = h->raft_term;
}

static void note_response(struct remote *r, struct remote_member *m, bool has_leader)
{
	m->has_leader = has_leader;
	m->failure = NULL;
	m->heard_ms = r->now_ms;
	m->latency_ms = r->now_ms - m->polled_ms;
}

static void take_status(struct remote *r, struct remote_member *m, const struct response *response)
{
	if (!r->knows_version)
		r->version = version_of(response->status->version);
	r->knows_version = true;
	m->status = response->status;
	m->revision = response->header.revision;
	m->term = m->status->raft_term;
	m->is_learner = m->status->is_learner;
	note_response(r, m, m->status->leader != 0);
}

static const char *explain_failure(const struct remote *r, const struct remote_member *m,
				   const struct response *response)
{
	enum error e = response->error;

	if ((e == ERR_USER_EMPTY || e == ERR_MAINTENANCE_NO_USER) && !r->options->user)
		return "the cluster requires a login: give --user";
	if (e == ERR_USER_NOT_FOUND && !r->options->user)
		return "the name in the client certificate is not an etcd user: give --user";
	if (e == ERR_DEADLINE && r->polls_need_token && !r->token && r->login_failure)
		return r->login_failure;
	if (e == ERR_DEADLINE && !m->poll.in_doubt && m->channel->spoke_http2 && r->login.stream)
		return m->channel == r->login.channel ? "the login got no response"
						      : "it waits for the login at another member";
	if (e == ERR_DEADLINE && m->channel->dialer.connected && !m->channel->spoke_http2)
		return "the port accepts connections but does not answer; a member that starts "
		       "without a quorum does that until it has a leader, and so does a frozen one";
	return response_error_text(response);
}

static void take_poll(struct remote *r, struct remote_member *m, const struct response *response)
{
	if (!response->error)
		identify(r, m, &response->header);
	if (!response->error && !m->status_denied) {
		take_status(r, m, response);
	} else if (m->poll.needs_leader && (!response->error || response->error == ERR_NO_LEADER)) {
		note_response(r, m, !response->error);
	} else if (!response->error) { /* it has only identified the connection */
		m->polled_ms = 0;
	} else if (response->error == ERR_PERMISSION_DENIED && !m->status_denied) {
		m->status_denied = true;
		m->status = NULL;
		m->revision = m->polled_ms = 0;
	} else {
		m->failure = explain_failure(r, m, response);
	}
	if (response->error == ERR_DEADLINE && m->poll.in_doubt &&
	    m->channel->received == m->received_at_poll)
		channel_abandon(m->channel);
}

static void poll_member(struct remote *r, struct remote_member *m)
{
	static const struct request status = {.kind = REQ_STATUS};
	int64_t interval_ms =
	    m->channel->identified || m->failure ? STATUS_INTERVAL_MS : IDENTIFY_INTERVAL_MS;

	channel_sweep(m->channel);
	const struct response *response = remote_call_poll(r, &m->poll);
	if (response)
		take_poll(r, m, response);
	if (m->poll.request || r->now_ms / interval_ms == m->polled_ms / interval_ms)
		return;
	m->poll = (struct remote_call){.request = m->status_denied ? &list_members : &status,
				       .needs_leader = m->status_denied && m->channel->identified,
				       .timeout_ms =
					   m->heard_ms ? SILENCE_MS : r->options->dial_timeout_ms};
	m->polled_ms = r->now_ms;
	m->received_at_poll = m->channel->received;
	remote_call_poll(r, &m->poll); /* sends it */
}

/* ---- the member list ---- */

static struct remote_member *dialed_at(struct remote *r, const char *urls)
{
	for (struct bytes rest = bytes_of(urls), url; bytes_split(&rest, ',', &url);)
		for (struct remote_member *m = r->members; m < r->members + r->nmembers; m++)
			if (m->channel && url_matches(&m->channel->dialer.url, url))
				return m;
	return NULL;
}

/* Endpoints with one ID may be separate processes, and a list describes the one that sent it.
 * Returns that one, else the first that responds, else the first; NULL if none has the ID. */
static struct remote_member *member_with_id(struct remote *r, uint64_t id,
					    const struct channel *sender)
{
	struct remote_member *found = NULL;

	for (struct remote_member *m = r->members; m < r->members + r->nmembers; m++) {
		if (m->id != id)
			continue;
		if (m->channel == sender)
			return m;
		if (!found || (remote_is_responsive(r, m) && !remote_is_responsive(r, found)))
			found = m;
	}
	return found;
}

/* Several members may advertise one URL, so it identifies only an endpoint whose ID is unknown.
 * A proxy lists itself with the ID 0. */
static struct remote_member *find_member(struct remote *r, const struct member_info *info,
					 const struct channel *sender)
{
	struct remote_member *at_url = dialed_at(r, info->client_url);
	struct remote_member *known = info->id ? member_with_id(r, info->id, sender) : r->members;

	if (known)
		return known;
	if (at_url && !at_url->id)
		return at_url;
	for (struct remote_member *m = r->members; m < r->members + r->nmembers; m++)
		if (!m->channel && !m->id)
			return m;
	return r->nmembers < MEMBERS_MAX ? &r->members[r->nmembers++] : NULL;
}

/* An advertised URL must have the scheme of the given ones, so that no password leaves TLS. */
static void discover(struct remote *r, struct remote_member *m, const char *advertised)
{
	struct url url;

	if (url_parse(&url, (struct bytes){advertised, strcspn(advertised, ",")}, false) &&
	    !url_is_unix(&url) && url.tls == (r->tls != NULL))
		m->channel = channel_new(&url, &r->poller, r->tls);
}

static bool is_listed(const struct member_info *list, size_t n, uint64_t id)
{
	for (size_t i = 0; i < n; i++)
		if (list[i].id == id || !list[i].id)
			return true;
	return false;
}

static void close_member(struct remote_member *m)
{
	remote_call_cancel(&m->poll);
	remote_call_cancel(&m->probe);
	remote_call_cancel(&m->own_listing);
	channel_free(m->channel);
}

/* A given endpoint is still polled, since a new member may take over its URL. */
static void drop_removed(struct remote *r, const struct member_info *list, size_t n)
{
	for (struct remote_member *m = r->members; m < r->members + r->nmembers; m++) {
		m->listed = false;
		m->removed = n && m->id && !is_listed(list, n, m->id);
		if (!m->removed) /* the list may now name another endpoint with this ID */
			m->name = NULL;
		if (m < r->members + r->ngiven || (m->channel && !m->removed))
			continue;
		close_member(m);
		*m = (struct remote_member){0};
	}
	while (!r->members[r->nmembers - 1].channel)
		r->nmembers--;
}

static void take_members(struct remote *r, const struct member_info *list, size_t n,
			 const struct channel *sender)
{
	drop_removed(r, list, n);
	for (const struct member_info *info = list; n--; info++) {
		struct remote_member *m = find_member(r, info, sender);
		r->has_proxy |= !info->id;
		if (!m)
			continue;
		if (!m->heard_ms)
			m->id = info->id;
		m->name = info->name;
		m->peer_url = info->peer_url;
		m->is_learner = info->is_learner;
		m->listed = true;
		if (!m->channel && r->options->discover && !dialed_at(r, info->client_url))
			discover(r, m, info->client_url);
	}
}

static void poll_members(struct remote *r)
{
	if (!r->listing.request && (!r->listed_ms || r->now_ms - r->listed_ms >= LIST_INTERVAL_MS))
		r->listing =
		    (struct remote_call){.request = &list_members, .timeout_ms = LIST_INTERVAL_MS};
	const struct response *response = remote_call_poll(r, &r->listing);
	if (!response)
		return;
	r->listed_ms = r->now_ms;
	if (!response->error)
		take_members(r, response->member_list.members, response->member_list.n,
			     r->listing.channel);
}

static bool has_shared_id(const struct remote *r, const struct remote_member *m)
{
	for (unsigned i = 0; i < r->nmembers; i++)
		if (remote_share_id(m, &r->members[i]))
			return true;
	return false;
}

/* Members that were restored from one snapshot can have the same Status, but each publishes its own
 * name and client URL. */
static void poll_own_list(struct remote *r, struct remote_member *m)
{
	if (!has_shared_id(r, m))
		m->own_list = NULL;
	else if (!m->own_listing.request && m->own_listing.start_ms < m->heard_ms)
		m->own_listing = (struct remote_call){.request = &list_members,
						      .members = 1u << (m - r->members),
						      .timeout_ms = LIST_INTERVAL_MS};
	const struct response *response = remote_call_poll(r, &m->own_listing);
	if (response)
		m->own_list = response;
}

unsigned remote_member_named(const struct remote *r, struct bytes name)
{
	uint64_t id;
	bool is_id = go_parse_uint(name, 16, &id, NULL);
	unsigned found = 0, namesakes = 0;

	for (unsigned i = 0; i < r->nmembers; i++) {
		const struct remote_member *m = &r->members[i];
		if (!remote_member_exists(m))
			continue;
		if ((is_id && id == m->id) ||
		    (m->channel && url_matches(&m->channel->dialer.url, name)))
			return i + 1;
		if (name.n && m->name && bytes_is(name, m->name)) {
			found = i + 1;
			namesakes++;
		}
	}
	return namesakes == 1 ? found : 0;
}

const char *remote_member_url(const struct remote *r, unsigned member, bool discovered)
{
	const struct remote_member *m = &r->members[member - 1];

	if (!m->channel || (discovered ? m->removed : member > r->ngiven))
		return NULL;
	const char *url = m->channel->dialer.url.text;
	return heap_dup_bytes(r->heap, url, strlen(url));
}

/* ---- the login ---- */

static struct remote_call new_login(const struct remote *r, member_set members)
{
	return (struct remote_call){.request = &r->credentials,
				    .members = members,
				    .token = "",
				    .timeout_ms = CALL_TIMEOUT_MS,
				    .needs_leader = true};
}

static void poll_login(struct remote *r, struct remote_call *login)
{
	const struct response *response = remote_call_poll(r, login);

	if (!response)
		return;
	r->next_login_ms = r->now_ms + LOGIN_INTERVAL_MS;
	r->login_attempts++;
	r->login_failure = NULL;
	if (!response->error || response->error == ERR_AUTH_NOT_ENABLED) {
		r->token = response->error ? "" : remote_call_token(r, login);
		r->logins++;
	} else if (response->error == ERR_AUTH_FAILED ||
		   response->error == ERR_AUTH_NO_PASSWORD_USER) {
		buf_printf(&r->fatal, "%s: check --user and --password",
			   response_error_text(response));
	} else if (response->error == ERR_NO_LEADER) {
		r->login_failure = "the login needs a quorum, and the member has no leader";
	} else if (response->error != ERR_DEADLINE) {
		r->login_failure = response_error_text(response);
	}
	if (r->token || r->fatal.n) {
		remote_call_cancel(&r->login);
		remote_call_cancel(&r->second_login);
	}
}

/* A stalled member does not respond to a login, and where polls need a token, no probe can find it.
 * So a late login is also sent to another member.  The first one stays, since it may only be slow. */
static void poll_logins(struct remote *r)
{
	bool is_due = !r->token && r->now_ms >= r->next_login_ms;

	if (is_due && !r->login.request)
		r->login = new_login(r, 0);
	if (is_due && r->login.stream && !r->second_login.request &&
	    r->now_ms - r->login.start_ms >= LOGIN_LATE_MS)
		for (unsigned i = 0; i < r->nmembers; i++)
			if (r->members[i].channel == r->login.channel)
				r->second_login = new_login(r, ~(1u << i));
	poll_login(r, &r->login);
	poll_login(r, &r->second_login);
}

const char *remote_why_no_login(const struct remote *r, const char *otherwise)
{
	if (r->token)
		return otherwise;
	if (r->login_failure)
		return r->login_failure;
	if (!r->login.in_doubt)
		return otherwise;
	for (const struct remote_member *m = r->members; m < r->members + r->nmembers; m++) {
		if (m->channel != r->login.channel)
			continue;
		scoped(buf) text = {0};

		buf_printf(&text, "the login got no response from %s", m->channel->dialer.url.text);
		return heap_dup_bytes(r->heap, text.p, text.n);
	}
	return otherwise;
}

void remote_require_login(struct remote *r, bool (*wait)(void *arg), void *arg)
{
	while (!r->logins && r->login.request && !r->fatal.n)
		if (!wait(arg))
			return;
	if (r->options->user && !r->logins && !r->fatal.n)
		buf_printf(&r->fatal, "not logged in: %s",
			   remote_why_no_login(r, "the login got no response"));
}

/* Returns NULL without a terminal. */
static const char *prompt_for_password(struct heap *heap)
{
	char line[PASSWORD_MAX];

	if (!isatty(STDIN_FILENO))
		return NULL;
	echo_hide(true);
	fputs("Password: ", stderr);
	bool typed = fgets(line, sizeof line, stdin) != NULL;
	echo_hide(false);
	return typed ? heap_dup_bytes(heap, line, strcspn(line, "\n")) : NULL;
}

static bool read_credentials(struct remote *r, struct buf *err)
{
	const char *user = r->options->user, *password = r->options->password;
	size_t length = password ? strlen(user) : strcspn(user, ":");

	if (!password)
		password = user[length] ? user + length + 1 : prompt_for_password(r->heap);
	if (!password) {
		buf_puts(err, "no password: give --user=NAME:PASSWORD or --password");
		return false;
	}
	r->credentials =
	    (struct request){.kind = REQ_AUTHENTICATE,
			     .auth = {.user = {user, length}, .password = bytes_of(password)}};
	r->token = NULL;
	return true;
}

/* ---- opening and closing ---- */

void remote_turn(struct remote *r, int timeout_ms)
{
	poller_wait(&r->poller, timeout_ms);
	while (poller_dispatch(&r->poller))
		;
	r->now_ms = monotonic_ms();
	for (unsigned i = 0; i < r->nmembers; i++)
		if (r->members[i].channel)
			poll_member(r, &r->members[i]);
	poll_logins(r);
	poll_members(r);
	for (unsigned i = 0; i < r->nmembers; i++) {
		poll_own_list(r, &r->members[i]);
		probe_turn(r, &r->members[i]);
	}
	collector_poll();
}

void remote_begin_probes(struct remote *r)
{
	probe_enable(r);
	remote_turn(r, 0);
	for (int64_t start_ms = r->now_ms; !r->fatal.n && probe_is_pending(r, start_ms);)
		remote_turn(r, OPENING_TURN_MS);
}

static bool load_tls(struct remote *r, struct buf *err)
{
	const struct connect_options *o = r->options;
	const struct tls_files files = {
	    .cert = o->cert, .key = o->key, .ca = o->cacert, .ca_option = "cacert"};

	r->tls = openssl_load(err) ? tls_context(openssl.TLS_client_method(), &files, err) : NULL;
	if (!r->tls)
		return false;
	if (!o->cacert)
		openssl.SSL_CTX_set_default_verify_paths(r->tls);
	openssl.SSL_CTX_set_verify(r->tls, o->skip_verify ? SSL_VERIFY_NONE : SSL_VERIFY_PEER,
				   NULL);
	return true;
}

static bool add_endpoints(struct remote *r, struct buf *err)
{
	const struct connect_options *o = r->options;
	struct bytes rest = bytes_of(o->endpoints), text;
	struct url url;

	while (bytes_split(&rest, ',', &text)) {
		if (r->nmembers == MEMBERS_MAX ||
		    !url_parse(&url, text,
			       o->cacert || o->cert || o->skip_verify || !o->insecure_transport)) {
			buf_printf(err,
				   "invalid endpoint \"%.*s\": expected at most %d of the form "
				   "[http://|https://]HOST:PORT or unix[s]://PATH",
				   (int)text.n, text.p, MEMBERS_MAX);
			return false;
		}
		if (url.tls && !r->tls && !load_tls(r, err))
			return false;
		r->members[r->nmembers++].channel = channel_new(&url, &r->poller, r->tls);
	}
	r->ngiven = r->nmembers;
	return true;
}

static bool has_several_clusters(const struct remote *r)
{
	for (const struct remote_member *m = r->members; m < r->members + r->nmembers; m++)
		if (m->id && m->heard_ms && m->cluster_id != r->cluster_id)
			return true;
	return false;
}

/* The first to respond need not be the sound one, so all are listed. */
static void put_clusters(struct buf *err, const struct remote *r)
{
	buf_puts(err, "the endpoints belong to different clusters, as they do after one member was "
		      "restored or started alone:");
	for (const struct remote_member *m = r->members; m < r->members + r->nmembers; m++) {
		if (!m->channel)
			continue;
		buf_printf(err, "\n  %s  ", m->channel->dialer.url.text);
		if (m->heard_ms)
			buf_printf(err, "cluster ID %" PRIx64, m->cluster_id);
		else
			buf_puts(err, m->failure ? m->failure : "not asked");
		if (m->revision)
			buf_printf(err, "  revision %" PRId64, m->revision);
	}
	buf_puts(err, "\nEach may have writes that the others lack: `" CHECK_COMPARE "`");
}

static bool awaits_first_lists(const struct remote *r)
{
	for (const struct remote_member *m = r->members; m < r->members + r->nmembers; m++)
		if (m->own_listing.request && !m->own_list)
			return true;
	return !r->listed_ms;
}

/* After a fatal error nothing more is sent, but the first polls are still awaited. */
static bool is_opening(struct remote *r)
{
	if (r->fatal.n && !has_several_clusters(r))
		return false;
	for (const struct remote_member *m = r->members; m < r->members + r->nmembers; m++)
		if (m->channel && !m->heard_ms && !m->failure && (!r->fatal.n || m->poll.stream))
			return true;
	return !r->fatal.n && remote_choose(r, 0) && awaits_first_lists(r);
}

int remote_open(struct remote *r, const struct connect_options *o, struct buf *err)
{
	*r = (struct remote){.options = o, .heap = heap_new_collected(), .token = ""};
	poller_init(&r->poller);
	signal(SIGPIPE, SIG_IGN);
	if (!add_endpoints(r, err) || (o->user && !read_credentials(r, err)))
		return PROGRAM_USAGE;
	while (is_opening(r))
		remote_turn(r, OPENING_TURN_MS);
	if (has_several_clusters(r))
		put_clusters(err, r);
	else
		buf_put_bytes(err, buf_bytes(&r->fatal));
	for (unsigned i = 0; !r->fatal.n && !r->version && i < r->ngiven; i++)
		buf_printf(err, "%scannot connect to %s: %s", i ? "; " : "",
			   r->members[i].channel->dialer.url.text, r->members[i].failure);
	return err->n ? PROGRAM_FAILED : PROGRAM_FINE;
}

void remote_close(struct remote *r)
{
	remote_call_cancel(&r->login);
	remote_call_cancel(&r->second_login);
	remote_call_cancel(&r->listing);
	for (struct remote_member *m = r->members; m < r->members + r->nmembers; m++)
		close_member(m);
	if (r->tls)
		openssl.SSL_CTX_free(r->tls);
	poller_free(&r->poller);
	heap_free(r->heap);
	buf_free(&r->fatal);
}
