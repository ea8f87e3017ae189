/* The lines that etcd's server logs, apart from Raft's.  Each function is called when its event has happened
 * at the member.  tests/conformance/logs has the real lines. */
#ifndef SIM_LOGS_MESSAGES_H
#define SIM_LOGS_MESSAGES_H

#include "sim/cluster/sim.h"

enum logged_start { LOGGED_WITHOUT_WAL, LOGGED_FROM_WAL, LOGGED_AS_NEW_CLUSTER };

/* The process. */
void log_start(struct world *w, const struct member *m, enum logged_start how);
void log_repaired_wal(struct world *w, const struct member *m, const char *error);
/* m->refusal and m->failure say why it does not start. */
void log_refused_start(struct world *w, const struct member *m);
/* It has learned that it was removed from the cluster. */
void log_removal(struct world *w, const struct member *m);
void log_sigterm(struct world *w, const struct member *m);
/* A killed process logs nothing. */
void log_exit(struct world *w, const struct member *m, enum kill_how how);

/* These two log only what has changed since their last call. */
void log_leader(struct world *w, const struct member *m);
/* opened_ms: since when m is connected to the peer, or NOT_CONNECTED. */
void log_connection(struct world *w, const struct member *m, const struct member *peer,
		    int64_t opened_ms);

/* Timing. */
void log_heartbeat(struct world *w, const struct member *m, unsigned to);
void log_slow_fsync(struct world *w, const struct member *m);
void log_read_timeout(struct world *w, const struct member *m);

/* Snapshots.  `index_before` is that of its previous one; `has_compacted`: its Raft log is shorter now. */
void log_saved_snapshot(struct world *w, const struct member *m, uint64_t index_before,
			bool has_compacted);
void log_sent_snapshot(struct world *w, const struct member *m, const struct message *msg);
void log_applied_snapshot(struct world *w, const struct member *m, const struct snapshot *s);

/* It has applied the request without an error.  `alarms_before` are its alarms before that. */
void log_applied(struct world *w, const struct member *m, const struct request *req,
		 struct alarm_list alarms_before);

#endif
