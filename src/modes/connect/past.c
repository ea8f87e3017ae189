#include "modes/connect/past.h"

#include <inttypes.h>

#include "base/go/number.h"
#include "commands/history/rows.h"
#include "commands/history/selection.h"
#include "shell/interpreter/syntax/parse.h"

enum { IN_FLIGHT_MAX = 8, BYTES_MAX = 64 << 20, DIFF_KEY_ARGUMENT = 2 };

/* A row of the observed store. */
struct version {
	const struct row *row; /* NULL: its value is needed and missing */
	const struct row *listed;
	int64_t replaced; /* the revision of the key's next change; 0: none */
};

typedef VEC(struct version) version_list;

/* What a command may print. */
struct interest {
	struct selection selection;
	int64_t since; /* from this revision on, also keys that have not changed since */
};

static struct interest interest_of(struct shell *shell, const struct parsed *p)
{
	struct interest in = {
	    .selection = selection_read(shell, p, p->row == &cmd_diff ? DIFF_KEY_ARGUMENT : 0),
	    .since = INT64_MAX};

	if (p->row == &cmd_key_history &&
	    !go_parse_int(flag_named(p, "since").text, 10, &in.since, NULL))
		in.since = 0;
	return in;
}

static int64_t replaced_at(const struct mvcc *store, const struct row *row)
{
	int64_t revision = 0;

	for (const struct row *r = store_index_find(&store->index, row_key(row));
	     r && r->main > row->main; r = mvcc_row_before(store, r))
		revision = r->main;
	return revision;
}

static struct version version_of(struct live *lv, const struct observation *o,
				 const struct interest *in, const struct row *row)
{
	struct version v = {.row = row, .listed = row};

	if (observation_has_value(o, row) || !selection_has(&in->selection, row_key(row)))
		return v;
	v.replaced = replaced_at(&o->store, row);
	if (!v.replaced && row->main < in->since)
		return v;
	const struct fetched_value *known = key_browser_value(o->browser, row);
	if (hides_value(lv->remote.options, row_key(row)))
		v.row = mask_row(lv->remote.heap, row, false);
	else
		v.row = known ? known->row : NULL;
	return v;
}

/* Stops at the first failure, and at the limit in bytes. */
static void fetch_values(struct live *lv, version_list *versions)
{
	struct value_fetch fetches[IN_FLIGHT_MAX] = {0};
	struct version *owners[IN_FLIGHT_MAX] = {0};
	size_t next = 0, bytes = 0;
	bool failed = false, pending;

	do {
		pending = false;
		for (size_t i = 0; i < IN_FLIGHT_MAX; i++) {
			struct fetched_value value;
			while (next < versions->n && versions->v[next].row)
				next++;
			if (!owners[i] && next < versions->n && bytes < BYTES_MAX && !failed) {
				owners[i] = &versions->v[next++];
				value_fetch_begin(&fetches[i], owners[i]->listed,
						  owners[i]->replaced);
			}
			if (!owners[i])
				continue;
			enum fetch_state state = value_fetch_poll(&fetches[i], &lv->remote, &value);
			pending |= state == FETCH_PENDING;
			failed |= state == FETCH_FAILED;
			if (state == FETCH_DONE && (owners[i]->row = value.row))
				bytes += row_value(value.row).n;
			if (state != FETCH_PENDING)
				owners[i--] = NULL; /* the slot takes the next one at once */
		}
	} while (pending && live_wait(lv));
	for (size_t i = 0; i < IN_FLIGHT_MAX; i++)
		remote_call_cancel(&fetches[i].call);
}

static void put_coverage(struct past *past, const struct observation *o)
{
	buf_printf(&past->note, "note: observed revisions %" PRId64 " to %" PRId64 ", ",
		   o->store.compact_rev, o->store.current_rev);
	observation_put_keys(&past->note, o, o->store.live_keys);
	if (past->missing)
		buf_printf(&past->note, "; %zu earlier value%s could not be fetched", past->missing,
			   past->missing == 1 ? "" : "s");
	if (past->lacks_start)
		buf_puts(&past->note, "; " PAST_LACKS_START);
	else if (o->store.compact_rev > 1)
		buf_puts(&past->note, "; `connect --rev=N` begins earlier");
}

static struct past past_with_values(struct live *lv, const struct interest *in)
{
	heap_freeze(lv->remote.heap);
	const struct observation o = *live_show(lv);
	version_list versions = {0};
	int64_t requested = lv->remote.options->revision;
	struct past past = {.lacks_start = requested && o.store.compact_rev > requested};

	for (uint64_t i = 0; i < mvcc_row_count(&o.store); i++)
		vec_push(&versions, version_of(lv, &o, in, mvcc_row(&o.store, i)));
	if (!o.held)
		fetch_values(lv, &versions);
	mvcc_init(&past.store, lv->remote.heap);
	for (size_t i = 0; i < versions.n; i++) {
		const struct version *v = &versions.v[i];
		struct row_head head = row_head(v->listed);
		if (!v->row) {
			past.missing++;
			continue;
		}
		head.lease = row_lease(v->row); /* a keys-only Range of etcd 3.7 omits it */
		mvcc_load(&past.store, &head, row_key(v->row), row_value(v->row));
	}
	past.store.current_rev = o.store.current_rev;
	past.store.compact_rev = o.store.compact_rev;
	put_coverage(&past, &o);
	vec_free(&versions);
	return past;
}

/* 0: there is no --since.  Where it is a word or a time, any revision may be meant. */
static int64_t since_given(const struct parsed *p)
{
	struct flag_value since = flag_named(p, "since");
	int64_t revision;

	if (!since.set)
		return 0;
	return go_parse_int(since.text, 10, &revision, NULL) && revision > 0 ? revision : 1;
}

static bool is_diff_of_start(const struct parsed *p)
{
	for (size_t i = 0; i < p->args.n && i < DIFF_KEY_ARGUMENT; i++)
		if (bytes_is(p->args.v[i], "start"))
			return p->row == &cmd_diff;
	return false;
}

struct past past_for_command(struct live *lv, const struct command_line *l)
{
	scoped(parsed) p = {.etcd_version = lv->remote.version};
	scoped(buf) ignored = {0}; /* the command reports invalid flags when it runs */
	struct past past = {.store = live_show(lv)->store};

	if (parse_flags(&p, l->row, l->args, l->nargs, &ignored)) {
		struct interest in = interest_of(lv->bridge.shell, &p);
		bool one_key = l->row == &cmd_key_history && !in.selection.range.end.n &&
			       in.selection.range.key.n;
		past = one_key && !lv->past.held
			   ? past_of_key(lv, in.selection.range.key, since_given(&p))
			   : past_with_values(lv, &in);
		past.names_start = is_diff_of_start(&p);
	}
	return past;
}
