#include "shell/interpreter/command.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

#include "shell/interpreter/accounting.h"
#include "shell/interpreter/background.h"
#include "shell/interpreter/decoded.h"
#include "shell/interpreter/labels.h"
#include "shell/interpreter/scratch.h"
#include "shell/interpreter/watch_start.h"
#include "base/go/number.h"
#include "sim/cluster/client/endpoint.h"
#include "shell/interpreter/help/usage.h"

struct buf *command_out(struct shell *s)
{
	return s->scratch->to_reply ? &s->scratch->reply : &s->out;
}

size_t shell_job_place(const struct shell *s, uint64_t turn)
{
	for (size_t lo = 0, hi = s->bg.n; lo < hi;) {
		size_t mid = (lo + hi) / 2;
		if (s->bg.v[mid]->turn == turn)
			return mid;
		if (s->bg.v[mid]->turn < turn)
			lo = mid + 1;
		else
			hi = mid;
	}
	return s->bg.n;
}

const struct job *shell_job(const struct shell *s, uint64_t turn)
{
	size_t i = shell_job_place(s, turn);

	return i < s->bg.n ? s->bg.v[i] : NULL;
}

struct job *shell_edit_job(struct shell *s, const struct job *j)
{
	struct job **slot = j == s->fg ? &s->fg : &s->bg.v[shell_job_place(s, j->turn)];

	if (j->shared) {
		(*slot)->shared--;
		*slot = job_copy(j);
	}
	return *slot;
}

void command_end(struct job *j)
{
	j->wait = WAIT_NOTHING;
}

struct output_parts *command_parts(struct shell *s)
{
	return s->scratch->to_reply ? &s->scratch->reply_parts : &s->parts;
}

void command_mark(struct shell *s, size_t from, enum output_kind kind)
{
	output_mark(command_parts(s),
		    (struct output_part){.begin = from, .end = command_out(s)->n, .kind = kind});
}

void command_mark_late(struct shell *s, size_t from, enum output_kind kind)
{
	output_mark(
	    &s->late_parts,
	    (struct output_part){.begin = from, .end = s->late.n, .kind = kind, .is_late = true});
}

void command_put_help(struct shell *s, struct bytes name)
{
	size_t from = command_out(s)->n;

	command_help(name, command_out(s), s->w->cfg.etcd_version);
	command_mark(s, from, OUTPUT_HELP);
}

static void fail(struct shell *s, struct job *j, enum exit_status status, bool is_own)
{
	struct buf *out = command_out(s);
	struct bytes text = buf_bytes(&s->scratch->message);
	size_t from = out->n;

	buf_puts(out, "Error: ");
	buf_put_bytes(out, text);
	buf_putc(out, '\n');
	command_mark(s, from, is_own ? OUTPUT_USAGE_ERROR : OUTPUT_ERROR);
	accounting_note_error(s, j, text, j->ncalls ? j->calls[j->ncalls - 1] : 0);
	s->exit_status = (int)status;
	s->is_usage_error = is_own;
	j->failed = true;
	j->rejected = is_own || status == STATUS_BAD_ARGS || status == STATUS_INVALID_INPUT ||
		      status == STATUS_BAD_FEATURE;
	command_end(j);
}

void command_fail_message(struct shell *s, struct job *j, enum exit_status status)
{
	fail(s, j, status, status == STATUS_BAD_ARGS && j->row && command_is_own(j->row));
}

void command_fail_own(struct shell *s, struct job *j, enum exit_status status, const char *fmt, ...)
{
	struct buf text = {0}; /* an argument may point into scratch->message */
	va_list ap;

	va_start(ap, fmt);
	buf_vprintf(&text, fmt, ap);
	va_end(ap);
	buf_free(&s->scratch->message);
	s->scratch->message = text;
	fail(s, j, status, true);
}

void command_fail(struct shell *s, struct job *j, enum exit_status status, const char *fmt, ...)
{
	va_list ap;

	buf_clear(&s->scratch->message);
	va_start(ap, fmt);
	buf_vprintf(&s->scratch->message, fmt, ap);
	va_end(ap);
	command_fail_message(s, j, status);
}

__attribute__((format(printf, 2, 0))) static void put_note(struct buf *out, const char *fmt,
							   va_list ap)
{
	buf_puts(out, "note: ");
	buf_vprintf(out, fmt, ap);
	buf_putc(out, '\n');
}

void command_note(struct shell *s, const char *fmt, ...)
{
	size_t from = s->late.n;
	va_list ap;

	va_start(ap, fmt);
	put_note(&s->late, fmt, ap);
	va_end(ap);
	command_mark_late(s, from, OUTPUT_NOTE);
}

void command_warn(struct shell *s, const char *fmt, ...)
{
	size_t from = command_out(s)->n;
	va_list ap;

	va_start(ap, fmt);
	buf_vprintf(command_out(s), fmt, ap);
	va_end(ap);
	command_mark(s, from, OUTPUT_DIAGNOSTIC);
}

void command_note_now(struct shell *s, const char *fmt, ...)
{
	size_t from = command_out(s)->n;
	va_list ap;

	va_start(ap, fmt);
	put_note(command_out(s), fmt, ap);
	va_end(ap);
	command_mark(s, from, OUTPUT_NOTE);
}

struct bytes command_resolve_localhost(struct bytes address, char storage[static 64])
{
	const struct bytes host = BYTES("localhost:");
	const char *at = address.n < 64 ? bytes_find(address, host) : NULL;

	if (!at || (at > address.p && at[-1] != '/'))
		return address;
	memcpy(storage, address.p, address.n);
	memcpy(storage + (at - address.p), "127.0.0.1:", host.n);
	return (struct bytes){storage, address.n};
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
		rest = (struct bytes){name.p + secure.n, name.n - secure.n};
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

struct request *command_request(struct shell *s, enum request_kind kind)
{
	struct request *r = heap_alloc(s->w->heap, sizeof *r);

	memset(r, 0, sizeof *r);
	r->kind = kind;
	return r;
}

struct bytes command_keep(struct shell *s, struct bytes b)
{
	return (struct bytes){heap_dup_bytes(s->w->heap, b.p, b.n), b.n};
}

/* Only a command's first request gets a number (r1, r2 ...). */
static bool takes_number(const struct job *j)
{
	return j->number == 0 && j->ncalls == 0 && j->phase == 0;
}

/* The request of somebody who has logged in. */
static const struct request *as_user(struct shell *s, const struct job *j,
				     const struct request *req)
{
	if (j->user.n == 0)
		return req;
	struct request *own = heap_alloc(s->w->heap, sizeof *own);
	*own = *req;
	own->user = j->user;
	return own;
}

static void start_call(struct shell *s, struct job *j, const struct request *req,
		       struct call_options *o, void (*resume)(struct shell *, struct job *))
{
	o->client = j->client;
	o->command = j->command;
	o->timeout_ms = j->timeout_ms;
	if (req->kind == REQ_LEASE_KEEP_ALIVE && !j->connection)
		j->connection = (uint32_t)s->w->next_call;
	o->connection = j->connection;
	uint64_t id = sim_call(s->w, as_user(s, j, req), o);
	j->acted = true;
	label_add(s, j, id);
	if (o->numbered)
		j->number = world_call(s->w, id)->number;
	j->results[j->ncalls] = NULL;
	j->calls[j->ncalls++] = id;
	j->wait = WAIT_CALLS;
	j->resume = resume;
}

bool command_too_large(struct shell *s, struct job *j, const struct request *req)
{
	enum { DEFAULT_LIMIT = 2 * 1024 * 1024 };
	size_t limit = j->max_send_bytes ? j->max_send_bytes : DEFAULT_LIMIT;
	size_t n = schema_size(schema_request(req->kind), req);

	if (n > limit)
		command_fail(s, j, STATUS_ERROR, "%s (%zu vs. %zu)",
			     error_text(ERR_MESSAGE_TOO_LARGE), n, limit);
	return n > limit;
}

static bool response_too_large(struct shell *s, struct job *j, const struct response *r,
			       enum exit_status status)
{
	size_t n = schema_size(schema_response(r->kind), r);

	if (n > j->max_recv_bytes)
		command_fail(s, j, status,
			     "rpc error: code = ResourceExhausted desc = grpc: received message "
			     "larger than max (%zu vs. %" PRIu32 ")",
			     n, j->max_recv_bytes);
	return n > j->max_recv_bytes;
}

void command_call(struct shell *s, struct job *j, const struct request *req,
		  void (*resume)(struct shell *, struct job *))
{
	command_call_on_stream(s, j, req, 0, resume);
}

void command_call_on_stream(struct shell *s, struct job *j, const struct request *req,
			    uint32_t lease_stream, void (*resume)(struct shell *, struct job *))
{
	struct call_options o = {.lease_stream = lease_stream};

	if (j->max_send_bytes && command_too_large(s, j, req))
		return;
	o.nendpoints = j->nshown;
	memcpy(o.endpoints, j->endpoints, sizeof o.endpoints);
	o.numbered = takes_number(j);
	start_call(s, j, req, &o, resume);
}

void command_call_unnumbered(struct shell *s, struct job *j, const struct request *req,
			     void (*resume)(struct shell *, struct job *))
{
	struct call_options o = {0};

	o.nendpoints = j->nshown;
	memcpy(o.endpoints, j->endpoints, sizeof o.endpoints);
	start_call(s, j, req, &o, resume);
}

static struct call_options at_endpoint(const struct job *j, size_t endpoint)
{
	struct call_options o = {0};

	if (j->endpoints[endpoint]) {
		o.endpoints[0] = j->endpoints[endpoint];
		o.nendpoints = 1;
	}
	return o;
}

void command_call_endpoint(struct shell *s, struct job *j, const struct request *req,
			   size_t endpoint, void (*resume)(struct shell *, struct job *))
{
	struct call_options o = at_endpoint(j, endpoint);

	o.numbered = takes_number(j);
	start_call(s, j, req, &o, resume);
}

void command_call_login(struct shell *s, struct job *j, const struct request *req, size_t endpoint,
			void (*resume)(struct shell *, struct job *))
{
	struct call_options o = at_endpoint(j, endpoint);
	struct bytes user = j->user;
	int64_t timeout_ms = j->timeout_ms;

	j->user = (struct bytes){0};
	j->timeout_ms = j->login_ms;
	start_call(s, j, req, &o, resume);
	j->user = user;
	j->timeout_ms = timeout_ms;
}

void command_wait(struct job *j, int64_t until_ms, void (*resume)(struct shell *, struct job *))
{
	j->until_ms = until_ms;
	j->wait = WAIT_TIME;
	j->resume = resume;
}

const struct request *command_asked(const struct shell *s, const struct job *j)
{
	return world_call(s->w, j->calls[j->ncalls - 1])->req;
}

void command_no_form(struct shell *s, struct job *j)
{
	static const char *const names[] = {"simple", "json", "fields", "table", "protobuf"};

	command_fail(s, j, STATUS_BAD_FEATURE, "%s not supported as output format",
		     names[j->print.format]);
}

static void print_objects(struct shell *s, struct job *j, const struct range_response *r,
			  const struct range_request *asked)
{
	buf_clear(&s->scratch->message);
	if (!decoded_put(command_out(s), r, asked->range.end.n, j->pipes, &s->scratch->message))
		command_fail_message(s, j, STATUS_ERROR);
}

static const char *client_url_of(const struct shell *s, unsigned member, const char *simulated)
{
	const char *const *served = s->hooks.served_urls;

	return served && member && *simulated && *served[member - 1] ? served[member - 1]
								     : simulated;
}

struct response shell_with_served_urls(const struct shell *s, const struct response *r,
				       struct heap *h)
{
	struct response copy = *r;

	if (!s->hooks.served_urls || r->kind < REQ_MEMBER_LIST || r->kind > REQ_MEMBER_PROMOTE)
		return copy;
	struct member_info *members = heap_alloc(h, r->member_list.n * sizeof *members);
	for (size_t i = 0; i < r->member_list.n; i++) {
		members[i] = r->member_list.members[i];
		members[i].client_url = client_url_of(s, world_member_with_id(s->w, members[i].id),
						      members[i].client_url);
	}
	copy.member_list.members = members;
	return copy;
}

void command_print(struct shell *s, struct job *j, const struct response *r,
		   const struct request *req)
{
	struct output_marker marker = {command_parts(s), {.begin = command_out(s)->n}};
	struct print_options o = {.flags = j->print,
				  .marker = j->npipes ? NULL : &marker,
				  .version = s->w->cfg.etcd_version,
				  .id = j->id};
	struct response shown = shell_with_served_urls(s, r, s->w->heap);

	command_end(j);
	/* `lock` and `elect` print reads that the user did not ask for. */
	if (j->ncalls && !j->row->holds && (r->kind == REQ_RANGE || r->kind == REQ_DELETE_RANGE))
		s->unexplained_read = j->calls[j->ncalls - 1];
	if (j->npipes && pipe_decodes(j->pipes))
		print_objects(s, j, &r->range, &req->range);
	else if (!print_response(command_out(s), &shown, req, &o))
		command_no_form(s, j);
}

bool command_failed(struct shell *s, struct job *j, const struct response *r,
		    enum exit_status status)
{
	if (r->error != ERR_NONE)
		command_fail(s, j, status, "%s", response_error_text(r));
	return r->error != ERR_NONE || (j->max_recv_bytes && response_too_large(s, j, r, status));
}

void command_finish(struct shell *s, struct job *j)
{
	if (!command_failed(s, j, j->results[0], STATUS_ERROR))
		command_print(s, j, j->results[0], command_asked(s, j));
}

/* Does the member list give a client URL for it? */
static bool is_listed(const struct world *w, unsigned m)
{
	const struct member *asked = world_member(w, world_default_endpoint(w));

	return peer_has_started(&w->peers[m - 1], asked->cluster) &&
	       membership_find(&asked->membership, w->peers[m - 1].id);
}

static void each_real_endpoint(const struct world *w, struct job *j, bool all_members)
{
	if (j->nshown && !all_members)
		return;
	j->nshown = 0;
	for (unsigned m = 1; m <= MEMBERS_MAX; m++) {
		const char *url = endpoint_real(w)->member_url(endpoint_state(w, w->sole_endpoint),
							       m, all_members);
		if (!url)
			continue;
		j->endpoints[j->nshown] = (uint8_t)m;
		j->shown[j->nshown++] = bytes_of(url);
	}
}

void command_use_endpoint(const struct shell *s, struct job *j, unsigned address)
{
	const char *url = address_is_endpoint(address)
			      ? address_url(address)
			      : client_url_of(s, address, s->w->peers[address - 1].client_url);

	j->endpoints[0] = (uint8_t)address;
	j->shown[0] = bytes_of(strrchr(url, '/') + 1);
	j->nshown = 1;
}

void command_each_endpoint(struct shell *s, struct job *j, bool all_members)
{
	unsigned first = j->nshown ? j->endpoints[0] : s->w->sole_endpoint;

	if (endpoint_real(s->w)) {
		each_real_endpoint(s->w, j, all_members);
	} else if (all_members && address_is_endpoint(first)) { /* it lists only itself */
		j->endpoints[0] = (uint8_t)first;
		j->shown[0] = bytes_of(address_url(first));
		j->nshown = 1;
	} else if (all_members) {
		j->nshown = 0;
		for (unsigned m = 1; m <= s->w->nmembers; m++) {
			if (!is_listed(s->w, m))
				continue;
			j->endpoints[j->nshown] = (uint8_t)m;
			j->shown[j->nshown++] =
			    bytes_of(client_url_of(s, m, s->w->peers[m - 1].client_url));
		}
	} else if (j->nshown == 0) {
		command_use_endpoint(s, j, world_default_address(s->w));
	}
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
			   "%.*s is a client, not a member: `kill` and `interrupt` take one "
			   "client at a time",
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
	struct buf text = {0};

	if (m && !s->w->sole_endpoint)
		return m;
	explain_missing_member(s, j, name, &text);
	command_fail_own(s, j, STATUS_BAD_ARGS, "%s", buf_str(&text));
	buf_free(&text);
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
		list = (struct bytes){comma + 1, (size_t)(list.p + list.n - comma - 1)};
	}
}

bool command_arguments(struct shell *s, struct job *j, const struct parsed *p, size_t least,
		       size_t most)
{
	struct buf text = {0};

	if (p->args.n >= least && p->args.n <= most)
		return true;
	if (p->args.n < least)
		buf_puts(&text, "missing argument");
	else
		buf_printf(&text, "unexpected argument \"%.*s\"", (int)p->args.v[most].n,
			   p->args.v[most].p);
	usage_put_expected(&text, j->row);
	command_fail_own(s, j, STATUS_BAD_ARGS, "%s", buf_str(&text));
	buf_free(&text);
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
