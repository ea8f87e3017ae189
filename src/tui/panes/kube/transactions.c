/* What the API servers have put into the log in this step (kubernetes.h).  A failed compare leaves no
 * trace in the store, and its client never hears of it, so it shows only here.
 *
 *   log 48 controller-b    if mod = 44 then put /registry/configmaps/default/jobs    no: mod is 45
 */
#include "kube/components/view.h"
#include "tui/panes/kube/kubernetes.h"
#include "tui/panes/store/store.h"
#include "tui/diagrams/sheet.h"

/* A longer step is not searched. */
enum { ENTRIES_READ = 200 };

/* NULL: the entry is no transaction about an object, or is folded. */
static const char *sender_of(const struct scene *s, const struct entry *e)
{
	const struct request *q = entry_request(e);

	if (!q || q->kind != REQ_TXN || (kube_noise_of_request(q) && !s->v->unfolded))
		return NULL;
	const char *sender = kube_sender(s->w, e);

	return sender && q->txn.compares->target == COMPARE_MOD ? sender : NULL;
}

/* The key without as many of its first folders as it takes to fit. */
static struct bytes tail_of(struct bytes key, int columns)
{
	while ((int)key.n > columns) {
		const char *slash = memchr(key.p, '/', key.n);

		if (!slash)
			break;
		key = (struct bytes){slash + 1, key.n - (size_t)(slash + 1 - key.p)};
	}
	return key;
}

/* The transaction made no revision: its compare was false, or an alarm rejected it. */
static void draw_failure(const struct scene *s, struct canvas *c, int x, int y,
			 const struct compare *compare, int64_t revision)
{
	const struct alarm_list *alarms = &scene_store_member(s)->alarms;

	if (revision < store_of(s)->compact_rev || revision > store_of(s)->current_rev) {
		canvas_puts(c, x, y, STYLE_ERROR, "no change");
		return;
	}
	const struct row *row = mvcc_get(store_of(s), compare->range.key, revision);

	if (!compare_holds(compare, row))
		canvas_printf(c, x, y, STYLE_ERROR, "no: mod is %lld",
			      (long long)compare_number(row, COMPARE_MOD));
	else if (alarms->n)
		canvas_printf(c, x, y, STYLE_ERROR, "alarm %s", alarm_names[alarms->v[0].kind]);
	else
		canvas_puts(c, x, y, STYLE_ERROR, "rejected");
}

static void draw_transaction(const struct scene *s, struct canvas *c, int y, const struct entry *e)
{
	enum { OUTCOME = 17 }; /* columns from the right */
	int request = c->columns >= COLUMNS_WIDE ? 36 : 25, end = c->columns - OUTCOME;
	const struct txn_request *txn = &entry_request(e)->txn;
	const struct made *made = recent_entry(player_recent(s->p), e->index);
	int x = canvas_printf(c, 1, y, STYLE_HINT, "log %llu ", (unsigned long long)e->index);

	draw_bytes(c, x, y, request - x - 1, STYLE_NORMAL, kube_short_name(sender_of(s, e)), false);
	x = canvas_printf(c, request, y, STYLE_NORMAL, "if mod = %lld then %s ",
			  (long long)txn->compares->number,
			  txn->success->kind == REQ_PUT ? "put" : "delete");
	draw_bytes(c, x, y, end - x - 1, STYLE_NORMAL,
		   tail_of(txn->compares->range.key, end - x - 1), false);
	if (!made)
		canvas_puts(c, end, y, STYLE_UNCOMMITTED, "not applied");
	else if (made->after > made->before)
		canvas_printf(c, end, y, STYLE_NORMAL, "revision %lld", (long long)made->after);
	else
		draw_failure(s, c, end, y, txn->compares, made->before);
}

int draw_transactions(const struct scene *s, struct canvas *c, struct rect r)
{
	uint64_t last = members_newest_index(s->w);
	const struct entry *found[ENTRIES_READ];
	int n = 0;

	if (r.w < COLUMNS_STANDARD || last - s->mark.log > ENTRIES_READ)
		return 0;
	for (uint64_t i = s->mark.log + 1; i <= last; i++) {
		const struct entry *e = entry_at(s->w, i);
		if (sender_of(s, e))
			found[n++] = e;
	}
	int shown = n <= 2 * r.h ? min_int(n, r.h) : 0;
	int gap = shown && shown < r.h;

	for (int i = 0; i < shown; i++)
		draw_transaction(s, c, r.y + gap + i, found[n - shown + i]);
	return gap + shown;
}
