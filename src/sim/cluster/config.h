/* Settings of a world.  Names, defaults and meanings stand in one table (config.c), which `set`,
 * `new --NAME=VALUE`, completion and the manual read.  Names are etcd's and kube-apiserver's own
 * flags where there is one.
 */
#ifndef SIM_CONFIG_H
#define SIM_CONFIG_H

#include <stddef.h>
#include <stdint.h>

#include "base/buf.h"
#include "etcd/server/leader_send.h"

enum { MEMBERS_MAX = 9 };

/* When what etcd promises is checked (sim/invariants/check.h). */
enum check_when { CHECK_OFF, CHECK_STEP };

struct config {
	uint32_t members; /* 1..9 */
	uint64_t seed;
	bool is_seed_pinned;	 /* not a setting: config_set leaves `seed` as it is */
	uint32_t etcd_version;	 /* etcd/api/version.h */
	uint32_t pinned_version; /* not a setting: see config_pin_version; 0: none */
	bool pre_vote, check_quorum;
	uint32_t heartbeat_ms, election_ms;
	enum leader_send leader_send;
	bool election_random;	    /* else the fixed order S2, S3, ..., S1 */
	bool boot_etcd;		    /* new --boot=etcd: the real first entries */
	bool kine;		    /* store: false etcd, true kine */
	int64_t compact_min_retain; /* revisions that kine never compacts */
	bool lease_checkpoint;
	bool compact_by_revision;    /* auto-compaction-mode: false periodic, true revision */
	int64_t compact_retention;   /* a plain number (hours, revisions), or minus so many
				       milliseconds; 0: off */
	int64_t kube_compact_ms;     /* etcd-compaction-interval; 0: off */
	int64_t kube_watch_retry_ms; /* apiserver-watch-retry */
	uint32_t watch_channel;	     /* responses that a watcher's channel holds */
	uint32_t watch_batch;	     /* revisions that a watcher which is behind gets at a time */
	int64_t progress_notify_ms;  /* watch-progress-notify-interval; 0: never */
	uint32_t kube_apiservers;    /* how many of them compact */
	int64_t quota_bytes, max_request_bytes;
	uint32_t max_txn_ops;
	uint64_t snapshot_count, snapshot_catchup;
	bool snapshot_count_given; /* else it follows the version's default */
	int64_t backend_batch_ms;  /* backend-batch-interval; 0: commit every entry */
	int64_t corrupt_check_ms;  /* corrupt-check-time; 0: never */
	uint64_t max_size_per_msg;
	bool member_lease_ids; /* lease-ids: false counter, true member */
	int64_t next_lease;    /* id of the next lease granted; 0: continue counting */
	bool grpc_retry;
	bool simple_faults;  /* fault-model: false etcd, true simple */
	bool simple_joins;   /* join-model: false etcd, true simple */
	bool simple_watches; /* watch-model: false etcd, true simple */
	uint32_t endpoint;   /* member that requests go to; 0: the leader */
	uint32_t bugs;	     /* not a setting: mistakes that are switched on (etcd/api/bug.h) */

	/* Settings of the floors above.  They stand here so that one table holds all settings, and so
	 * that they go back in time with the rest.  No file of the world reads them (layers.sh). */
	uint32_t view; /* member whose store is shown; 0: the leader */
	uint32_t patience_s;
	int64_t keep_alive_check_ms; /* keep-alive-check-interval; 0: at the deadline itself */
	bool etcdctl_watch;	     /* watch-output: false line, true etcdctl */
	bool stepping;
	bool history;	/* back, goto and branch work */
	uint32_t check; /* enum check_when */
};

void config_init(struct config *c);
/* auto-compaction-retention of the periodic mode: a plain number is hours.  0: off. */
int64_t config_retention_ms(const struct config *c);

/* When a setting may be changed. */
enum setting_when { SETTING_START, SETTING_ANY };

struct setting {
	const char *name;
	const char *fallback; /* default, as typed */
	const char *meaning;  /* one sentence */
	enum setting_when when;
	const char *values; /* what is accepted, for messages and completion: "on|off", "a number",
			       "S1..S9|leader" */
	bool default_by_mode; /* each mode of the program overrides the fallback */
};

size_t config_nsettings(void);
/* Returns how many of the first settings help, completion and lists show.  The others have no `meaning`. */
size_t config_nlisted(void);
const struct setting *config_setting(size_t i);
/* Index in the table; -1 if there is none of that name. */
int config_find(const char *name);
/* Sets by name.  False: *err gets one message that says what would be right. */
bool config_set(struct config *c, const char *name, const char *value, struct buf *err);
/* Sets the etcd version, unless one is pinned, and the defaults that depend on it. */
void config_set_version(struct config *c, uint32_t version);
/* Sets the etcd version, and makes config_set ignore any other from now on, also in copies of `c`. */
void config_pin_version(struct config *c, uint32_t version);
/* Do the settings fit together?  False: *err says which do not and what would be right. */
bool config_check(const struct config *c, struct buf *err);
/* The present value as it would be typed. */
void config_get(const struct config *c, const char *name, struct buf *out);
/* Likewise for the setting's default in the etcd version of `c`. */
void config_get_default(const struct config *c, const char *name, struct buf *out);
/* Returns true if the setting has that default. */
bool config_is_default(const struct config *c, const char *name);

#endif
