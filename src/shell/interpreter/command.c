#include "shell/interpreter/command.h"

#include <inttypes.h>
#include <stdlib.h>

#include "etcd/server/cluster/identity.h"
#include "shell/interpreter/accounting.h"
#include "shell/interpreter/decoded.h"
#include "shell/interpreter/labels.h"
#include "shell/interpreter/scratch.h"
#include "shell/interpreter/watch_start.h"
#include "sim/cluster/client/endpoint.h"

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
			      : client_url_of(s, address, member_client_url(address));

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
