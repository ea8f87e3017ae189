/* A real cluster as its client knows it, and requests to it. */
#ifndef CONNECT_REMOTE_H
#define CONNECT_REMOTE_H

#include "etcd/grpc/streams.h"
#include "modes/connect/client/access.h"
#include "modes/connect/client/channel.h"
#include "sim/cluster/config.h"

/* A set of members: bit i is members[i].  The empty set stands for any member. */
typedef unsigned member_set;

/* A unary request.  To begin one, zero it and set `request` and any of the next four fields. */
struct remote_call {
	const struct request *request; /* NULL: idle */
	member_set members;
	const char *token;  /* NULL: that of --user */
	int64_t timeout_ms; /* 0: none */
	bool needs_leader;

	int64_t start_ms;
	struct channel_stream *stream;
	/* Where it was sent.  Only compare it, because the channel may have been freed. */
	const struct channel *channel;
	unsigned login;	      /* remote.logins when it was sent */
	unsigned generation;  /* of its channel, when it was sent */
	unsigned refusals;    /* by the server, each before it processed the request */
	bool anonymous;	      /* it was sent before the login of --user had succeeded */
	bool renewed;	      /* it has asked for a new token */
	bool in_doubt;	      /* it was sent, and no response says whether it took effect */
	struct bytes message; /* the encoded response, in the heap */
};

/* A member of the cluster, an endpoint, or usually both.  A slot with neither is zeroed. */
struct remote_member {
	struct channel *channel;     /* NULL: it is never dialed */
	uint64_t id;		     /* 0: unknown */
	uint64_t cluster_id;	     /* in its last response */
	const char *name, *peer_url; /* NULL: unknown */
	bool listed, is_learner;     /* in the last member list */
	bool removed;		     /* the list no longer has this endpoint's ID */

	struct remote_call poll;
	int64_t polled_ms, heard_ms, latency_ms; /* heard_ms 0: it has never responded */
	uint64_t received_at_poll;		 /* by its channel */
	const char *failure;			 /* of the last poll; NULL: none */
	bool has_leader;
	const struct member_status *status; /* the last one; NULL: none yet, or it is denied */
	bool status_denied;		    /* so MemberList is polled instead */
	int64_t revision;		    /* 0: unknown */
	uint64_t term;

	struct remote_call probe; /* a linearizable read: see probe.h */
	bool is_stalled; /* its last probe timed out, although it answered a poll meanwhile */

	/* While another endpoint has its ID, each poll also asks this one for its member list. */
	struct remote_call own_listing;
	const struct response *own_list; /* the last response or error; NULL: none */
};

struct remote {
	const struct connect_options *options;
	struct heap *heap; /* collected; holds all responses */
	struct poller poller;
	SSL_CTX *tls;
	int64_t now_ms; /* monotonic, as of the last turn */
	uint64_t cluster_id;
	unsigned version; /* 3.6 if it is not known; 0: no member has responded */
	bool knows_version;
	bool has_proxy;				   /* a member list has had the ID 0 */
	struct remote_member members[MEMBERS_MAX]; /* those of --endpoints, then the others */
	unsigned nmembers, ngiven;
	struct remote_call listing;
	int64_t listed_ms;
	struct request probe;	    /* its key is empty if no probes are sent */
	const char *rejected_token; /* a value of `token` that a member has called invalid */

	struct request credentials;
	struct remote_call login,
	    second_login;  /* the second is at another member, if the first is late */
	const char *token; /* NULL: a login is needed; "": there is none */
	unsigned logins;   /* that have succeeded */
	int64_t next_login_ms;
	unsigned login_attempts;
	const char *login_failure; /* of the last attempt; NULL: none */
	bool polls_need_token;	   /* as from etcd 3.5.28 */

	struct buf fatal; /* why the session must end; nothing is sent once it is set */
};

/* Is the slot in use, by a member that has not been removed? */
bool remote_member_exists(const struct remote_member *m);
/* Are they two endpoints that have responded with the same member ID? */
bool remote_share_id(const struct remote_member *a, const struct remote_member *b);
/* Has it responded to the last poll in time? */
bool remote_is_responsive(const struct remote *r, const struct remote_member *m);
/* Is it also a voter that knows a leader, and is not stalled? */
bool remote_is_healthy(const struct remote *r, const struct remote_member *m);
/* Returns the best member of the set, a follower if possible; NULL if none is responsive. */
struct remote_member *remote_choose(struct remote *r, member_set members);
/* Returns the connection to that member; NULL also while a new one has not shown its cluster ID. */
struct channel *remote_channel_of(const struct remote_member *m);
/* Returns the highest revision of the responsive voters that know a leader, stalled or not; 0 if there
 * is none. */
int64_t remote_revision(const struct remote *r);

/* Returns a member's release as 30523 for 3.5.23; 0 if it has not named one. */
unsigned remote_release(const struct remote_member *m);
/* Before 3.4.20 and 3.5.7, even a Txn that only reads raises NOSPACE if the database is over its
 * quota (etcd pull request 13435).  Is any dialed member that old? */
bool remote_txn_may_raise_alarm(const struct remote *r);

/* The only function that starts a gRPC call: of `request`, or if that is NULL, of `watch`.  Returns
 * NULL if the allow-list forbids it; else a stream to free with channel_stream_close. */
struct channel_stream *remote_send(const struct remote *r, struct channel *channel,
				   struct call_metadata metadata, const struct request *request,
				   const struct watch_request *watch);
/* Advances a call.  Returns its response or error once, and the call is idle again; else NULL.  The
 * request is sent again only if it was refused unprocessed, or rejected for its token. */
struct response *remote_call_poll(struct remote *r, struct remote_call *call);
void remote_call_cancel(struct remote_call *call);
/* Sends a request and returns its response or error.  Meanwhile it calls wait(arg), which must call
 * remote_turn, and returns false to give up. */
const struct response *remote_request(struct remote *r, const struct request *request,
				      int64_t timeout_ms, bool (*wait)(void *arg), void *arg);
/* Returns the token in the response to an Authenticate call, in the heap. */
const char *remote_call_token(struct remote *r, const struct remote_call *call);
/* Asks for a new token, unless there has been a login since that one.  False: there is no --user. */
bool remote_renew_token(struct remote *r, unsigned login);
/* Returns the error that has this text in etcd, or ERR_OTHER. */
enum error remote_error_named(const char *text);

#endif
