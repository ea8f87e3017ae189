/* A model of a store that was found, as if what is left of its history had just happened. */
#include "sim/invariants/model.h"

#include "etcd/lease/lessor.h"
#include "etcd/mvcc/mvcc.h"
#include "etcd/server/alarm.h"

/* Revisions of which nothing is left. */
static void reach(struct model *m, int64_t rev)
{
	while (m->rev < rev)
		model_end_revision(m);
}

void model_take_compacted(struct model *m, int64_t compact_rev)
{
	if (compact_rev <= 2)
		return;
	m->rev = compact_rev - 2;
	pvec_init(&m->totals, (uint64_t)m->rev + 1);
	model_end_revision(m);
}

static struct version *version_of(struct model *m, const struct row *r)
{
	struct version *v = heap_alloc(m->heap, sizeof *v);

	*v = (struct version){.key = row_key(r),
			      .value = row_value(r),
			      .rev = r->main,
			      .create = row_create(r),
			      .lease = row_lease(r),
			      .sub = row_sub(r),
			      .version = r->version,
			      .tombstone = row_is_tombstone(r),
			      .pos = m->now.rows,
			      .row = r};
	return v;
}

void model_take_row(struct model *m, const struct row *r)
{
	struct version *v = version_of(m, r);

	reach(m, r->main - 1);
	keys_add(&m->keys, m->heap, v);
	model_count(m, v);
	pvec_push(&m->changes, m->heap, v);
	if (m->rev < r->main) {
		model_end_revision(m);
		return;
	}
	struct total *t = heap_alloc(m->heap, sizeof *t);
	*t = m->now;
	pvec_set(&m->totals, m->heap, (uint64_t)m->rev, t);
}

void model_take_lease(struct model *m, const struct lease *l)
{
	struct model_lease found = {.id = l->id, .ttl = l->ttl, .checkpoint = l->remaining_ttl};

	for (size_t i = 0; i < l->keys.n; i++)
		bytes_list_insert(&found.keys, m->heap, i, l->keys.v[i]);
	model_add_lease(m, found);
}

void model_take_rest(struct model *m, const struct mvcc *s, const struct auth *a,
		     const struct alarm_list *alarms)
{
	reach(m, s->current_rev);
	model_set_compacted(m, s->compact_rev);
	/* The member goes on changing its own lists in place. */
	m->auth = (struct auth){.enabled = a->enabled, .revision = a->revision};
	for (size_t i = 0; i < a->nusers; i++)
		auth_load_user(&m->auth, m->heap, *auth_user_at(a, i));
	for (size_t i = 0; i < a->nroles; i++)
		auth_load_role(&m->auth, m->heap, *auth_role_at(a, i));
	for (size_t i = 0; i < alarms->n; i++)
		if (alarms->v[i].kind == ALARM_NO_SPACE)
			vec_push(&m->full, alarms->v[i].member_id);
		else if (alarms->v[i].kind == ALARM_CORRUPT)
			alarms_add(&m->corrupt, m->heap, alarms->v[i]);
}
