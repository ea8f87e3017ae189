/* The parts of etcd-io/raft's interface that its test suite uses and the simulator does not. */
#ifndef TESTS_RAFT_EXTRAS_H
#define TESTS_RAFT_EXTRAS_H

#include "etcd/raft/raft_private.h"

enum raft_error raft_propose_conf_change(struct raft *r, const struct entry *e);
void raft_forget_leader(struct raft *r);
uint64_t raft_id(const struct raft *r);
/* Replaces the timeout drawn at the last reset; the next reset draws again.  With 1 the next tick
 * campaigns. */
void raft_set_randomized_timeout(struct raft *r, uint32_t ticks);
/* Synchronous mode: is a Ready taken and not yet advanced?  Then it is given again (with the
 * pointers of this raft: after raft_copy those of the original's Ready are not the copy's). */
bool raft_ready_under_way(const struct raft *r, struct ready *rd);
/* As etcd-io/raft prints them (util.go; rafttest). */
void raft_print_message(struct buf *out, const struct message *m);
void raft_print_entry(struct buf *out, const struct entry *e);
void raft_print_snapshot(struct buf *out, const struct snapshot *s);
/* "StateReplicate match=5 next=6" */
void raft_print_progress(struct buf *out, const struct raft *r, size_t i);

#endif
