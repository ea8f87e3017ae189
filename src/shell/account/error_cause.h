/* What a command records when it fails without an error from a member, so that `why` never has to
 * search the error's text, which may quote the user's words. */
#ifndef SHELL_ACCOUNT_ERROR_CAUSE_H
#define SHELL_ACCOUNT_ERROR_CAUSE_H

#include "etcd/server/refusal.h"
#include "kube/machinery/storage_error.h"
#include "sim/cluster/trace/cause.h"

enum cause_kind {
	CAUSE_NONE,
	CAUSE_INTERRUPTED, /* the command was interrupted while it was still waiting */
	CAUSE_UNKNOWN_FLAG,
	CAUSE_BAD_NUMBER,
	CAUSE_BAD_MEMBER_ID,
	CAUSE_BAD_URL,
	CAUSE_NO_FILE,
	CAUSE_COUNT_FORMAT, /* get --count-only without -w fields */
	CAUSE_TXN_UNFINISHED,
	CAUSE_COMPARE_FAILED, /* a txn's FAILURE, which is no error */
	CAUSE_CANNOT_NEST, /* the command was given to another, such as `lock`, which cannot run it */
	CAUSE_LOCK_KEY_DELETED,
	CAUSE_WAIT_COMPACTED, /* the watch by which `lock` or `elect` waits */
	CAUSE_REFUSED_START,
	CAUSE_DATABASE_LOCKED,	  /* an offline command met a running member */
	CAUSE_NO_LEADER_ENDPOINT, /* move-leader */
	CAUSE_ACTIVE_ALARM,	  /* endpoint health */
	/* kubectl */
	CAUSE_NO_API_SERVER,
	CAUSE_API_SERVER_EXITED,
	CAUSE_API_TIMEOUT,
	CAUSE_API_INTERNAL, /* status 500 */
	CAUSE_BAD_REQUEST,
	CAUSE_NO_OBJECT,
	CAUSE_OBJECT_EXISTS,
	CAUSE_CONFLICT,
	CAUSE_VERSION_EXPIRED,
	CAUSE_INVALID_OBJECT,
	CAUSE_CONDITION_TIMEOUT,
	CAUSE_NOT_SIMULATED,
	CAUSE_KIND_COUNT
};

struct error_cause {
	enum cause_kind kind;
	uint8_t member;	    /* the member that refused to start */
	bool is_under_lock; /* the command was run by `lock`, which had acquired the lock */
	enum start_refusal refusal;
	const char *flag;      /* the unknown flag's name, in the world's heap */
	int64_t session_lease; /* the lease that `lock` or `elect` has lost; 0: none */
	uint32_t watcher;      /* the watcher that was canceled */
	enum kube_storage_error storage;
	/* Which leaders must act on the object that a kubectl waits for. */
	bool awaits_controller, awaits_scheduler;
	/* What blocked the watcher that an interrupted command waited for. */
	struct obstacle obstacle;
};

#endif
