#include "tui/screen/plain_facts.h"

#include <inttypes.h>

#include "kube/components/view.h"
#include "kube/object/object.h"
#include "tui/model/lease_life.h"
#include "tui/model/watch_status.h"
#include "tui/screen/screen.h"

enum { LINES_MAX = 8, TEXT_COLUMNS = 60 };

static void put_text(struct buf *out, const char *before, struct bytes text)
{
	buf_puts(out, before);
	put_fitting(&(struct canvas){0}, out, text, TEXT_COLUMNS, false);
}

static void put_row(struct buf *out, const struct touch *t, const struct touched_row *touched)
{
	const struct row *row = touched->row;

	buf_printf(out, "S%u row (%" PRId64 ",%u)", t->member, row->main, row_sub(row));
	put_text(out, " ", row_key(row));
	if (row_is_tombstone(row)) {
		buf_puts(out, ", tombstone");
	} else {
		if (object_head(row_value(row)).form == OBJECT_NONE)
			put_text(out, " = ", row_value(row));
		buf_printf(out, ", create %" PRId64 ", version %u", row_create(row), row->version);
	}
	if (row_lease(row))
		buf_printf(out, ", lease %" PRIx64, (uint64_t)row_lease(row));
	if (touched->kind != TOUCH_SELECTED || touched->number)
		buf_puts(out, touched->kind == TOUCH_READ ? ": read, " : ": ");
	touch_put_note(out, t, touched, false);
	buf_puts(out, ".\n");
}

/* As on the screen: a control plane's heartbeats, leader elections and Events. */
static bool is_folded(const struct scene *s, const struct touched_row *touched)
{
	return s->kube && touched->kind == TOUCH_WRITTEN &&
	       kube_noise_of_key(row_key(touched->row)) != KUBE_NO_NOISE;
}

void plain_put_rows(struct buf *out, const struct scene *s)
{
	const struct touch *t = &s->touch;

	if (s->call && s->call->response && !s->call->response->error && t->nrows)
		buf_printf(out, "The response has header.revision %" PRId64 ".\n",
			   s->call->response->header.revision);
	size_t lines = 0;
	for (size_t i = 0; i < t->nrows; i++) {
		if (is_folded(s, &t->rows[i]))
			continue;
		if (lines < LINES_MAX)
			put_row(out, t, &t->rows[i]);
		lines++;
	}
	if (lines > LINES_MAX || t->nrows == TOUCH_ROWS_MAX)
		buf_puts(out, "More rows were touched; show store lists the rows.\n");
	if (t->remark[0])
		buf_printf(out, "S%u store: %s.\n", t->member, t->remark);
}

static void put_watchers(struct buf *out, const struct scene *s)
{
	for (size_t i = s->w->watches.n, lines = 0; i > 0 && lines < LINES_MAX; i--) {
		const struct watch_client *k = &s->w->watches.v[i - 1];
		bool lags = s->touch.nrows && k->state != WATCH_IS_CANCELED &&
			    watch_phase_of(s->w, k) != PHASE_SYNCED;

		if (k->gone || (k->number != s->touch.watcher && !lags))
			continue;
		int64_t rejected = watch_rejected_revision(s->p, k);
		if (rejected)
			buf_printf(out,
				   "Watcher w%u was canceled: %" PRId64
				   " is below compacted %" PRId64 ".\n",
				   k->number, rejected, k->cancel_compact);
		buf_printf(out, "Watcher w%u: ", k->number);
		watch_put_status(out, s->w, k);
		for (size_t n = 0; n < k->cache.n && n < LINES_MAX; n++)
			put_text(out,
				 n ? ", " : "; cache: ", key_last_part(row_key(k->cache.v[n])));
		buf_puts(out, k->cache.n > LINES_MAX ? " and more.\n" : ".\n");
		lines++;
	}
}

static void put_lease(struct buf *out, const struct scene *s, int64_t id)
{
	struct lease_life life;

	lease_life_read(&life, s->p, id);
	buf_printf(out, "Lease %" PRIx64 ": ", (uint64_t)id);
	lease_life_put_status(out, &life);
	put_text(out, life.nkeys ? ", key " : ", no keys", life.nkeys ? life.keys[0] : BYTES(""));
	if (life.nkeys > 1)
		buf_printf(out, " and %zu more", life.nkeys - 1);
	if (world_paused_renewer(s->w, id))
		buf_puts(out, "; its client is paused");
	if (life.nchanges && scene_is_new(s, life.changes[0]->event)) {
		buf_puts(out, "; ");
		lease_change_put(out, life.changes[0], false);
	}
	buf_puts(out, ".\n");
}

void plain_put_facts(struct buf *out, struct player *p)
{
	const struct lessor *lessor = lessor_in_charge(player_world(p));
	struct view v = {.subject = SUBJECT_STORE};
	struct scene s;

	scene_init(&s, p, &v, NULL);
	plain_put_rows(out, &s);
	put_watchers(out, &s);
	if (s.kube && s.touch.events)
		buf_printf(out, "Watch events sent by etcd: %" PRIu64 "%s.\n", s.touch.events,
			   s.touch.partial ? " or more" : "");
	if (s.kube && !s.call) /* the control plane's own leases are folded too */
		return;
	if (s.touch.lease)
		put_lease(out, &s, s.touch.lease);
	for (size_t i = 0; s.w->now_ms > s.mark.ms && i < lessor->leases.n && i < LINES_MAX; i++)
		if (lessor->leases.v[i]->id != s.touch.lease)
			put_lease(out, &s, lessor->leases.v[i]->id);
}
