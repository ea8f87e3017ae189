#include "datadir/recovery/membership.h"

#include <inttypes.h>

#include "datadir/member/entry_text.h"
#include "datadir/member/members.h"
#include "etcd/api/pb.h"
#include "etcd/api/version.h"
#include "kube/object/tree.h"

/* raftpb.ConfChange */
enum { CHANGE_TYPE = 2, CHANGE_MEMBER, CHANGE_CONTEXT };
enum { ADD_NODE, REMOVE_NODE, UPDATE_NODE, ADD_LEARNER };

static void publish(struct membership *c, struct heap *h, const struct member_info *attributes)
{
	const struct member_info *known = membership_find(c, attributes->id);

	if (!known)
		return;
	struct member_info m = *known;
	m.name = attributes->name;
	m.client_url = attributes->client_url;
	membership_set(c, h, &m);
}

/* The data of a Raft snapshot is the v2 store as JSON; members are under /0/members. */
static void read_v2_store(struct membership *c, struct heap *h, struct bytes json)
{
	cJSON *store = cJSON_ParseWithLength(json.p, json.n);
	struct member_info m;

	tree_each (node, tree_entry(tree_get(store, "Root.Children"), "0"),
		   "Children.members.Children") {
		struct bytes id = bytes_of(node->string ? node->string : "");
		if (member_read(&m, id, bytes_of(tree_text(node, "Children.raftAttributes.Value")),
				h))
			membership_set(c, h, &m);
		if (member_read(&m, id, bytes_of(tree_text(node, "Children.attributes.Value")), h))
			publish(c, h, &m);
	}
	cJSON_Delete(store);
}

static void apply_conf_change(struct membership *c, struct heap *h, struct bytes change)
{
	struct bytes context = pb_find(change, CHANGE_CONTEXT).bytes;
	uint64_t type = pb_find(change, CHANGE_TYPE).value;
	struct request r = {.kind = REQ_MEMBER_ADD};
	struct member_info m;

	member_read(&m, BYTES("0"), context, h);
	if (type == REMOVE_NODE)
		r.kind = REQ_MEMBER_REMOVE;
	else if (type == UPDATE_NODE)
		r.kind = REQ_MEMBER_UPDATE;
	else if (context.n && bytes_find(context, BYTES("\"isPromote\":true")))
		r.kind = REQ_MEMBER_PROMOTE;
	r.member.id = m.id = pb_find(change, CHANGE_MEMBER).value;
	r.member.peer_url = m.peer_url;
	r.member.is_learner = type == ADD_LEARNER;
	if (membership_check(c, &r) != ERR_NONE)
		return;
	if (r.kind == REQ_MEMBER_ADD)
		membership_set(c, h, &m);
	else
		membership_apply(c, h, &r);
}

static void apply_log(struct membership *c, struct source *s, uint64_t after)
{
	const log_entries *kept = &s->log.kept;
	struct member_info m;

	for (size_t i = log_entries_from(kept, after + 1);
	     i < kept->n && kept->v[i].index <= source_commit(s); i++) {
		if (!kept->v[i].changes_members)
			continue;
		struct log_fields f = disk_log_fields(&s->log, kept->v[i].record);
		if (f.number[0])
			apply_conf_change(c, s->heap, f.payload);
		else if (entry_names_member(0, f.payload, &m, s->heap))
			publish(c, s->heap, &m);
	}
}

static const char *role_in(const struct membership *c, uint64_t id)
{
	const struct member_info *m = membership_find(c, id);

	return !m ? "absent" : m->is_learner ? "a learner" : "a voter";
}

static void note_differences(struct source *s, const struct membership *recovered,
			     const struct membership *of)
{
	for (size_t i = 0; i < of->n; i++) {
		uint64_t id = of->members[i].id;
		const char *logged = role_in(recovered, id),
			   *stored = role_in(&s->backend.image.membership, id);
		if (strcmp(logged, stored) != 0)
			notes_add(
			    &s->notes,
			    "member %" PRIx64
			    " is %s in the log but %s in the database; etcd 3.6 reads the members "
			    "from the database, so run the latest 3.5 release before upgrading",
			    id, logged, stored);
	}
}

struct membership membership_recover(struct source *s)
{
	const struct membership *stored = &s->backend.image.membership;
	struct membership c = {.version = stored->version};

	if (!source_has_log(s))
		return *stored;
	source_finish(s);
	const struct snap_file *snap = source_start_snapshot(s);
	if (snap)
		read_v2_store(&c, s->heap, snap->data);
	uint64_t after = snap && c.n ? snap->index : 0;
	if (disk_log_continues_to(&s->log, after) < source_commit(s) || !s->log.state.commit)
		c = *stored;
	apply_log(&c, s, after);
	return c;
}

uint64_t membership_commit(struct source *s)
{
	struct membership c = membership_recover(s);
	bool alone = c.n == 1 && c.members[0].id == s->log.member;

	return alone ? disk_log_continues_to(&s->log, source_commit(s)) : source_commit(s);
}

void membership_note_differences(struct source *s, const struct membership *recovered)
{
	const struct membership *stored = &s->backend.image.membership;

	if (!stored->n || stored->version != ETCD_3_5)
		return;
	if (!source_has_log(s) && s->backend.image.conf.nlearners)
		notes_add(&s->notes,
			  "learners may have been promoted: etcd 3.5.1 to 3.5.19 do not record "
			  "promotions in the database; open the data directory to see them");
	note_differences(s, recovered, recovered);
	note_differences(s, recovered, stored);
}
