/* Methods that are one request of the cluster: most of them, and with a stream around it
 * RangeStream, LeaseKeepAlive and Snapshot. */
#include "etcd/api/pb.h"
#include "etcd/api/version.h"
#include "datadir/member/snapshot.h"
#include "modes/serve/exchange.h"
#include "shell/interpreter/command.h"

enum { BLOB_SIZE = 32 * KIB }; /* etcd: snapshotSendBufferSize */

static void hide_password(struct exchange *x, struct request *r)
{
	bool logs_in = r->kind == REQ_AUTHENTICATE;

	if (logs_in)
		buf_put_bytes(&x->name, r->auth.user);
	r->auth.password = passwords_stand_in(&x->sv->passwords, r->auth.password,
					      logs_in ? PASSWORD_TRIED : PASSWORD_SET);
}

/* etcd 3.5 takes a bcrypt hash in place of a new password; no login could find its stand-in. */
static bool has_hashed_password(struct bytes message)
{
	enum { HASHED_PASSWORD = 3 };

	for (struct pb_field f; pb_next(&message, &f) == PB_FIELD;)
		if (f.number == HASHED_PASSWORD && f.wire == 2 && f.bytes.n)
			return true;
	return false;
}

/* Before 3.6, etcd does not sort a range whose sort order is unknown, so it stays in key order. */
static bool decode_in_key_order(struct bytes message, struct request *r, struct heap *h,
				struct buf *why)
{
	enum { SORT_ORDER_FIELD = 5, SORT_TARGET_FIELD = 6 };
	scoped(buf) kept = {0};
	struct bytes rest = message;

	for (struct pb_field f; pb_next(&rest, &f) == PB_FIELD; message = rest)
		if (f.number != SORT_ORDER_FIELD && f.number != SORT_TARGET_FIELD)
			buf_add(&kept, message.p, message.n - rest.n);
	buf_put_bytes(&kept, message); /* a malformed end */
	message = (struct bytes){heap_dup_bytes(h, buf_str(&kept), kept.n), kept.n};
	buf_clear(why);
	return rpc_decode_request(REQ_RANGE, message, r, h, why);
}

/* Returns false after ending the stream with etcd's error. */
static bool decode(struct exchange *x, struct bytes message, struct request *r)
{
	enum request_kind kind = x->stream->method->kind;
	struct buf why = {0};

	if (rpc_decode_request(kind, message, r, x->sv->scratch, &why))
		return true;
	bool bad_order = strstr(buf_str(&why), "RangeRequest.sort_order: it has no value"),
	     bad_target = strstr(buf_str(&why), "RangeRequest.sort_target: it has no value"),
	     ok = false;
	if (strstr(buf_str(&why), "RequestOp: none of its fields"))
		stream_fail(x->stream, ERR_KEY_NOT_FOUND); /* etcd: checkRequestOp */
	else if ((bad_order || bad_target) && serving_world(x->sv)->cfg.etcd_version >= ETCD_3_6)
		stream_end(x->stream, RPC_INVALID_ARGUMENT, "etcdserver: invalid sort option");
	else if (bad_order && kind == REQ_RANGE &&
		 decode_in_key_order(message, r, x->sv->scratch, &why))
		ok = true;
	else
		stream_end(x->stream, RPC_INTERNAL, buf_str(&why));
	buf_free(&why);
	return ok;
}

static void pass_on(struct exchange *x, struct bytes message, exchange_step *then)
{
	struct request r;

	if (!decode(x, message, &r))
		return;
	if (r.kind == REQ_USER_PASSWD && has_hashed_password(message)) {
		stream_end(x->stream, RPC_UNIMPLEMENTED,
			   "etcdscope: hashedPassword is not supported: send the password");
		return;
	}
	if (request_is_auth(&r))
		hide_password(x, &r);
	exchange_call(x, &r, then);
}

/* ---- one answer ---- */

static void send_response(struct exchange *x, const struct response *r)
{
	struct serving *sv = x->sv;
	struct response told =
	    shell_with_served_urls(player_shell(sv->feed.player), r, sv->scratch);

	buf_clear(&sv->message);
	rpc_encode_response(&sv->message, &told);
	stream_send(x->stream, buf_bytes(&sv->message));
}

static void answer(struct exchange *x, const struct response *r)
{
	struct serving *sv = x->sv;

	if (r->kind == REQ_AUTH_DISABLE)
		tokens_clear(&sv->tokens);
	if (r->kind == REQ_AUTHENTICATE) {
		const char *token = tokens_issue(&sv->tokens, serving_world(sv), x->from.member,
						 buf_bytes(&x->name));
		exchange_send(x, &schema_word_answer,
			      &(struct word_answer){r->header, bytes_of(token)});
	} else {
		send_response(x, r);
	}
	stream_end(x->stream, RPC_OK, "");
}

static void unary_message(struct exchange *x, struct bytes message)
{
	pass_on(x, message, answer);
}

const struct service unary_service = {.message = unary_message};

/* ---- a range as a stream of one chunk ---- */

static void send_chunk(struct exchange *x, const struct response *r)
{
	exchange_finish(x, &schema_range_chunk, r);
}

static void range_stream_message(struct exchange *x, struct bytes message)
{
	struct request r;

	if (!decode(x, message, &r))
		return;
	r.range.streamed = true;
	exchange_call(x, &r, send_chunk);
}

const struct service range_stream_service = {.message = range_stream_message};

/* ---- an answer for each question ---- */

static void keep_alive_message(struct exchange *x, struct bytes message)
{
	pass_on(x, message, send_response);
}

static void end_if_answered(struct exchange *x)
{
	if (x->stream->client_done && !x->call && fifo_bytes(&x->stream->in).n == 0)
		stream_end(x->stream, RPC_OK, "");
}

const struct service keep_alive_service = {
    .message = keep_alive_message, .woken = end_if_answered, .many = true};

/* ---- a file in pieces, as fast as the client reads; the last piece is its SHA-256 ---- */

static void send_blobs(struct exchange *x)
{
	for (size_t sent = fifo_bytes(&x->stream->out).n; x->file.buf.n && sent <= UNSENT_STALLS;) {
		struct bytes left = fifo_bytes(&x->file);
		size_t database = left.n - SNAPSHOT_DIGEST,
		       n = database < BLOB_SIZE ? database : BLOB_SIZE;
		if (n == 0) {
			exchange_finish(x, &schema_snapshot_answer,
					&(struct snapshot_answer){0, left});
			return;
		}
		exchange_send(x, &schema_snapshot_answer,
			      &(struct snapshot_answer){database - n, {left.p, n}});
		x->file.taken += n;
		sent += n;
	}
}

static void write_file(struct exchange *x, const struct response *r)
{
	if (x->sv->snapshots == SNAPSHOTS_MAX) {
		stream_fail(x->stream, ERR_TOO_MANY_REQUESTS);
		return;
	}
	x->sv->snapshots++;
	snapshot_write(&x->file.buf, r->snapshot.image, serving_world(x->sv)->cfg.etcd_version);
	send_blobs(x);
}

static void snapshot_message(struct exchange *x, struct bytes message)
{
	pass_on(x, message, write_file);
}

const struct service snapshot_service = {.message = snapshot_message, .woken = send_blobs};
