/* diff: the keys that differ between two revisions, or two stores. */
#include <inttypes.h>

#include "commands/history/change.h"
#include "commands/history/diff_script.h"
#include "base/text.h"
#include "datadir/member/entry_text.h"
#include "shell/output/report.h"

enum { OLD, NEW, SIDES };
enum { KEY_ARGUMENT = 2 };

/* Merges two lists that are sorted by key. */
struct merge {
	const struct store *stores[SIDES];
	int64_t revisions[SIDES];
	change_list lists[SIDES];
	size_t next[SIDES];
	/* The current difference; a side that lacks the key is NULL. */
	struct bytes key;
	const struct change *at[SIDES];
};

/* An observed store may lack keys.  If a key's first change does not create it, the key existed
 * before; that later change then represents it in the list. */
static void list_side(struct diff_side side, struct key_range range, change_list *list)
{
	const struct store *s = side.store;
	struct change_cursor cursor = {.from = side.revision};
	struct key_value kv;

	s->ops->list(s, range, side.revision, list);
	if (!s->observed)
		return;
	size_t loaded = list->n;
	for (const struct change *c; (c = s->ops->next(s, &cursor));)
		if (s->ops->fetch(s, c, &kv) && kv.rev.main > side.revision &&
		    (kv.deleted || kv.create < kv.rev.main) && key_range_has(range, kv.key) &&
		    !s->ops->newest(s, kv.key, kv.rev.main - 1))
			vec_push(list, c);
	if (list->n > loaded)
		store_sort_by_key(s, list);
}

/* The current change of a side; NULL if the key is absent or its value was not loaded. */
static const struct change *loaded_at(const struct merge *m, int side)
{
	const struct store *s = m->stores[side];
	const struct change *c = m->at[side];

	return c && s->observed && s->ops->head(s, c).rev.main > m->revisions[side] ? NULL : c;
}

static struct merge merge_begin(struct diff_side from, struct diff_side to, struct key_range range)
{
	struct merge m = {.stores = {from.store, to.store},
			  .revisions = {from.revision, to.revision}};

	list_side(from, range, &m.lists[OLD]);
	list_side(to, range, &m.lists[NEW]);
	return m;
}

static void merge_end(struct merge *m)
{
	vec_free(&m->lists[OLD]);
	vec_free(&m->lists[NEW]);
}

/* Two stores may number their revisions differently, so only the values count there. */
static bool differs(const struct merge *m)
{
	const struct store *a = m->stores[OLD], *b = m->stores[NEW];
	struct key_value old, new;

	if (a->data == b->data)
		return m->at[OLD] != m->at[NEW] || loaded_at(m, OLD) != loaded_at(m, NEW);
	return !m->at[OLD] || !m->at[NEW] || !a->ops->fetch(a, m->at[OLD], &old) ||
	       !b->ops->fetch(b, m->at[NEW], &new) || !bytes_eq(old.value, new.value);
}

static bool merge_next(struct merge *m)
{
	while (m->next[OLD] < m->lists[OLD].n || m->next[NEW] < m->lists[NEW].n) {
		struct bytes keys[SIDES] = {{0}};
		for (int i = 0; i < SIDES; i++) {
			m->at[i] = m->next[i] < m->lists[i].n ? m->lists[i].v[m->next[i]] : NULL;
			if (m->at[i])
				keys[i] = m->stores[i]->ops->head(m->stores[i], m->at[i]).key;
		}
		int order = m->at[OLD] && m->at[NEW] ? bytes_cmp(keys[OLD], keys[NEW]) : 0;
		if (order)
			m->at[order < 0 ? NEW : OLD] = NULL;
		m->key = keys[m->at[OLD] ? OLD : NEW];
		m->next[OLD] += m->at[OLD] != NULL;
		m->next[NEW] += m->at[NEW] != NULL;
		if (differs(m))
			return true;
	}
	return false;
}

struct diff_counts history_count_differences(struct diff_side from, struct diff_side to)
{
	struct merge m = merge_begin(from, to, (struct key_range){BYTES("\0"), BYTES("\0")});
	struct diff_counts counts = {0};

	while (merge_next(&m)) {
		counts.added += !m.at[OLD];
		counts.deleted += !m.at[NEW];
		counts.changed += m.at[OLD] && m.at[NEW];
	}
	merge_end(&m);
	return counts;
}

static bool is_loaded(const struct merge *m)
{
	return loaded_at(m, OLD) == m->at[OLD] && loaded_at(m, NEW) == m->at[NEW];
}

static void put_difference(const struct history_call *call, const struct merge *m)
{
	const char *change = !m->at[OLD] ? "added" : !m->at[NEW] ? "deleted" : "changed";
	const struct change *old = loaded_at(m, OLD), *new = loaded_at(m, NEW);
	bool loaded = is_loaded(m);
	struct buf *out = call->out;

	if (call->json) {
		report_open(out, NULL, '{');
		report_bytes(out, "key", m->key);
		report_text(out, "change", change);
		change_report(out, "old", m->stores[OLD], old);
		change_report(out, "new", m->stores[NEW], new);
		buf_putc(out, '}');
		return;
	}
	buf_printf(out, "%-9s%s", change, m->at[NEW] ? "" : "del ");
	if (new)
		change_put_command(out, m->stores[NEW], new);
	else
		word_put_readable(out, m->key);
	if (old)
		change_put_old_value(out, m->stores[OLD], old);
	if (!loaded)
		buf_printf(out, "  # its value at %" PRId64 " was not loaded",
			   m->revisions[old == m->at[OLD] ? NEW : OLD]);
	buf_putc(out, '\n');
	if (loaded && flag_named(call->p, "patch").number)
		change_put_patch(out, m->stores[OLD], m->at[OLD], m->stores[NEW], m->at[NEW]);
}

static bool is_selected(const struct selection *s, const struct merge *m)
{
	return selection_has(s, m->key) && (selection_has_value(s, m->stores[OLD], m->at[OLD]) ||
					    selection_has_value(s, m->stores[NEW], m->at[NEW]));
}

static void explain_no_difference(const struct history_call *call, const struct selection *s,
				  int64_t from, int64_t to)
{
	buf_printf(call->message, "no difference between revisions %" PRId64 " and %" PRId64 "%s",
		   from, to, selection_is_narrowed(s) ? " in the selected objects" : "");
	if (!s->range.end.n && !call->recorded)
		buf_puts(call->message, PREFIX_HINT);
}

bool history_diff(const struct history_call *call, struct diff_side from, struct diff_side to)
{
	struct selection selection = selection_read(call->shell, call->p, KEY_ARGUMENT);
	bool script = flag_named(call->p, "script").number, found = false, complete = true;
	struct diff_script writer = {
	    .call = call, .from = from, .to = to, .leased.requested = selection.asks_for_leased};

	if (!selection_check(&selection, from.store, to.store, call->message))
		return false;
	if (script && call->json) {
		buf_puts(call->message, "--script prints a shell script, not JSON: add -w simple, "
					"or remove --script");
		return false;
	}
	if (script && (from.store->damaged || to.store->damaged)) {
		buf_puts(call->message, "the file is damaged, and the script would delete keys "
					"whose rows are lost: `undelete --rev` only adds keys");
		return false;
	}
	if (call->json)
		buf_printf(call->out, "{\"from\":%" PRId64 ",\"to\":%" PRId64 ",\"changes\":[",
			   from.revision, to.revision);
	if (script)
		change_begin_script(call->out, to.store,
				    "Puts and deletes keys. A key that has changed meanwhile is "
				    "named and skipped.");
	struct merge m = merge_begin(from, to, selection.range);
	while (complete && history_proceeds(call) && merge_next(&m)) {
		if (!is_selected(&selection, &m))
			continue;
		if (script && !found)
			diff_script_begin(call->out);
		found = true;
		if (script)
			complete = is_loaded(&m) && diff_script_add(&writer, m.at[OLD], m.at[NEW]);
		else
			put_difference(call, &m);
	}
	merge_end(&m);
	if (script && found && complete && history_proceeds(call))
		diff_script_end(&writer);
	if (!complete)
		buf_puts(call->message, error_text(ERR_COMPACTED));
	diff_script_free(&writer);
	if (call->json)
		buf_puts(call->out, "]}\n");
	else if (!found)
		explain_no_difference(call, &selection, from.revision, to.revision);
	return complete;
}

bool history_diff_revisions(const struct history_call *call, int64_t to)
{
	const struct store *s = call->store;
	const struct parsed *p = call->p;
	int64_t from;

	return store_parse_revision(s, p->args.v[0], &from, call->message) &&
	       (p->args.n < 2 || store_parse_revision(s, p->args.v[1], &to, call->message)) &&
	       history_diff(call, (struct diff_side){s, from}, (struct diff_side){s, to});
}
