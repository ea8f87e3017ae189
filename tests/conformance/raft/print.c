/* Prints snapshots, entries and messages as etcd-io/raft does (util.go). */
#include "raft_extras.h"

static void print_conf_state(struct buf *out, const struct conf_state *c)
{
	raft_print_set(out, "Voters:", c->voters, c->nvoters, "[]");
	raft_print_set(out, " VotersOutgoing:", c->outgoing, c->noutgoing, "[]");
	raft_print_set(out, " Learners:", c->learners, c->nlearners, "[]");
	raft_print_set(out, " LearnersNext:", c->learners_next, c->nlearners_next, "[]");
	buf_puts(out, c->auto_leave ? " AutoLeave:true" : " AutoLeave:false");
}

/* Appends the changes, as in "v1 l2 r3 u4". */
static void conf_change_print(struct buf *out, const struct conf_change *cc)
{
	static const char letters[] = {
	    [CONF_CHANGE_ADD_NODE] = 'v',
	    [CONF_CHANGE_REMOVE_NODE] = 'r',
	    [CONF_CHANGE_UPDATE_NODE] = 'u',
	    [CONF_CHANGE_ADD_LEARNER] = 'l',
	};

	for (size_t i = 0; i < cc->nchanges; i++) {
		if (i)
			buf_putc(out, ' ');
		buf_putc(out, letters[cc->changes[i].type & 3]);
		buf_put_u64(out, cc->changes[i].node);
	}
}

/* Snapshots and entries */

void raft_print_snapshot(struct buf *out, const struct snapshot *s)
{
	buf_printf(out, "Index:" U64 " Term:" U64 " ConfState:", s->index, s->term);
	print_conf_state(out, &s->conf);
}

static void print_quoted(struct buf *out, const char *p, size_t n)
{
	buf_putc(out, '"');
	for (size_t i = 0; i < n; i++) {
		unsigned char c = (unsigned char)p[i];

		if (c == '"' || c == '\\')
			buf_printf(out, "\\%c", c);
		else if (c < 0x20 || c == 0x7f)
			buf_printf(out, "\\x%02x", c);
		else
			buf_putc(out, p[i]);
	}
	buf_putc(out, '"');
}

static void print_normal(struct buf *out, const struct entry *e)
{
	buf_putc(out, ' ');
	if (e->size && !e->data)
		buf_printf(out, "(%" PRIu32 " bytes)", e->size);
	else
		print_quoted(out, e->data, e->size);
}

void raft_print_entry(struct buf *out, const struct entry *e)
{
	static const char *const types[] = {"EntryNormal", "EntryConfChange", "EntryConfChangeV2"};

	buf_printf(out, U64 "/" U64 " %s", e->term, e->index, types[e->type]);
	if (e->type == ENTRY_NORMAL) {
		print_normal(out, e);
		return;
	}
	struct conf_change cc = conf_change_of(e);

	if (cc.nchanges)
		buf_putc(out, ' ');
	conf_change_print(out, &cc);
}

/* Messages */

static void print_target(struct buf *out, uint64_t id)
{
	if (id == 0)
		buf_puts(out, "None");
	else if (id == RAFT_APPEND_THREAD)
		buf_puts(out, "AppendThread");
	else if (id == RAFT_APPLY_THREAD)
		buf_puts(out, "ApplyThread");
	else
		buf_printf(out, ID64, id);
}

static void indent(struct buf *out, unsigned depth)
{
	for (unsigned i = 0; i < depth; i++)
		buf_puts(out, "  ");
}

static void print_entries(struct buf *out, const struct message *m, unsigned depth)
{
	if (m->nentries == 0)
		return;
	buf_puts(out, " Entries:[");
	if (m->nentries == 1) {
		raft_print_entry(out, m->entries[0]);
		buf_putc(out, ']');
		return;
	}
	for (size_t i = 0; i < m->nentries; i++) {
		buf_putc(out, '\n');
		indent(out, depth + 1);
		raft_print_entry(out, m->entries[i]);
	}
	buf_putc(out, '\n');
	indent(out, depth);
	buf_putc(out, ']');
}

/* Continuation lines are indented by depth. */
static void print_message(struct buf *out, const struct message *m, unsigned depth)
{
	print_target(out, m->from);
	buf_puts(out, "->");
	print_target(out, m->to);
	buf_printf(out, " %s Term:" U64 " Log:" U64 "/" U64, message_type_name(m->type), m->term,
		   m->log_term, m->index);
	if (m->reject)
		buf_printf(out, " Rejected (Hint: " U64 ")", m->reject_hint);
	if (m->commit)
		buf_printf(out, " Commit:" U64, m->commit);
	if (m->vote)
		buf_printf(out, " Vote:" U64, m->vote);
	print_entries(out, m, depth);
	if (m->snapshot && m->snapshot->index) {
		buf_putc(out, '\n');
		indent(out, depth + 1);
		buf_puts(out, "Snapshot: ");
		raft_print_snapshot(out, m->snapshot);
	}
	if (m->nresponses == 0)
		return;
	buf_puts(out, " Responses:[");
	for (size_t i = 0; i < m->nresponses; i++) {
		buf_putc(out, '\n');
		indent(out, depth + 1);
		print_message(out, &m->responses[i], depth + 1);
	}
	buf_putc(out, '\n');
	indent(out, depth);
	buf_putc(out, ']');
}

void raft_print_message(struct buf *out, const struct message *m)
{
	print_message(out, m, 0);
}

void raft_print_progress(struct buf *out, const struct raft *r, size_t i)
{
	check_that(i < r->trk.nprogress);
	progress_print(out, &r->trk.progress[i]);
}
