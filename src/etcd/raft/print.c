/* The printed forms of Raft's things, as etcd's own tests and log lines have them (etcd-io/raft:
 * util.go, raftpb/confstate.go, tracker/tracker.go). */
#include "etcd/raft/raft_private.h"

const char *raft_state_name(enum raft_state s)
{
	static const char *const names[] = {
	    [STATE_FOLLOWER] = "StateFollower",
	    [STATE_CANDIDATE] = "StateCandidate",
	    [STATE_LEADER] = "StateLeader",
	    [STATE_PRE_CANDIDATE] = "StatePreCandidate",
	};

	return names[s];
}

const char *raft_error_text(enum raft_error e)
{
	static const char *const texts[] = {
	    [RAFT_OK] = "",
	    [RAFT_PROPOSAL_DROPPED] = "raft proposal dropped",
	    [RAFT_PEER_NOT_FOUND] = "raft: cannot step as peer not found",
	    [RAFT_LOCAL_MESSAGE] = "raft: cannot step raft local message",
	};

	return texts[e];
}

/* Log lines */

void logger_line(const struct raft_logger *l, enum log_level level, const char *fmt, ...)
{
	struct buf line = {0};
	va_list ap;

	va_start(ap, fmt);
	buf_vprintf(&line, fmt, ap);
	va_end(ap);
	l->line(l->arg, level, buf_str(&line));
	buf_free(&line);
}

void raft_log_progress(const struct raft *r, const struct progress *p, const char *fmt, ...)
{
	struct buf line = {0};
	va_list ap;

	va_start(ap, fmt);
	buf_vprintf(&line, fmt, ap);
	va_end(ap);
	buf_puts(&line, " [");
	progress_print(&line, p);
	buf_puts(&line, "]");
	r->logger.line(r->logger.arg, LOG_DEBUG, buf_str(&line));
	buf_free(&line);
}

/* Configurations */

/* "1 2 3"; ids are decimal here, as etcd has them. */
static void print_ids(struct buf *out, const uint64_t *ids, size_t n)
{
	for (size_t i = 0; i < n; i++) {
		if (i)
			buf_putc(out, ' ');
		buf_put_u64(out, ids[i]);
	}
}

void raft_print_set(struct buf *out, const char *name, const uint64_t *ids, size_t n,
		    const char *brackets)
{
	buf_puts(out, name);
	buf_putc(out, brackets[0]);
	print_ids(out, ids, n);
	buf_putc(out, brackets[1]);
}

void raft_print_conf(struct buf *out, const struct conf_state *c)
{
	raft_print_set(out, "voters=", c->voters, c->nvoters, "()");
	if (c->noutgoing)
		raft_print_set(out, "&&", c->outgoing, c->noutgoing, "()");
	if (c->nlearners)
		raft_print_set(out, " learners=", c->learners, c->nlearners, "()");
	if (c->nlearners_next)
		raft_print_set(out, " learners_next=", c->learners_next, c->nlearners_next, "()");
	if (c->auto_leave)
		buf_puts(out, " autoleave");
}

void raft_print_conf_change(struct buf *out, const struct conf_change *cc)
{
	static const char *const transitions[] = {"Auto", "JointImplicit", "JointExplicit"};
	static const char *const types[] = {"AddNode", "RemoveNode", "UpdateNode",
					    "AddLearnerNode"};

	buf_puts(out, "transition:ConfChangeTransition");
	buf_puts(out, transitions[cc->transition]);
	for (size_t i = 0; i < cc->nchanges; i++)
		buf_printf(out, " changes:{type:ConfChange%s node_id:" U64 "}",
			   types[cc->changes[i].type], cc->changes[i].node);
}
