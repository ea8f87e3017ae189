#include "commands/history/store.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

#include "base/go/number.h"
#include "kube/object/object.h"

bool store_read(const struct store *s, const struct change *c, struct key_value *kv)
{
	if (!s->ops->fetch(s, c, kv))
		return false;
	if (s->ops->decrypt)
		s->ops->decrypt(s, kv);
	return true;
}

bool store_has_key(const struct store *s, struct bytes key)
{
	const struct change *c = s->ops->newest(s, key, INT64_MAX);

	return c && !s->ops->head(s, c).deleted && !s->ops->head(s, c).assumed;
}

bool store_is_object(const struct store *s, const struct change *put)
{
	struct key_value kv;

	return put && (bytes_starts(s->ops->head(s, put).key, BYTES("/registry/")) ||
		       (s->ops->fetch(s, put, &kv) &&
			(object_head(kv.value).form != OBJECT_NONE || object_is_opaque(kv.value))));
}

struct keyed_change {
	struct bytes key;
	const struct change *change;
};

static int compare_keys(const void *a, const void *b)
{
	return bytes_cmp(((const struct keyed_change *)a)->key,
			 ((const struct keyed_change *)b)->key);
}

void store_sort_by_key(const struct store *s, change_list *list)
{
	if (!list->n)
		return;
	struct keyed_change *keyed = xmalloc(list->n * sizeof *keyed);

	for (size_t i = 0; i < list->n; i++)
		keyed[i] = (struct keyed_change){s->ops->head(s, list->v[i]).key, list->v[i]};
	qsort(keyed, list->n, sizeof *keyed, compare_keys);
	for (size_t i = 0; i < list->n; i++)
		list->v[i] = keyed[i].change;
	free(keyed);
}

static int64_t oldest(const struct store *s)
{
	return s->compacted > 1 ? s->compacted : 1;
}

/* Such a time is valid for an older backup, but it may also be a mistake. */
static void warn_if_after_end(const struct dates *dates, int64_t us, struct buf *out)
{
	enum { TOLERANCE_US = 60 * 1000000 }; /* several intervals between renewals */
	struct renewal last = dates->renewals.v[dates->renewals.n - 1];

	if (us - last.us <= TOLERANCE_US)
		return;
	buf_puts(out, "WARNING: ");
	date_put_time(out, us);
	buf_puts(out, " is after the file's last known time, ");
	date_put_time(out, last.us);
	buf_printf(out, ", so it selects revision %" PRId64 "\n", last.revision);
}

static bool parse_time(const struct dates *dates, struct bytes word, int64_t *rev, struct buf *err)
{
	char text[64];
	int64_t us;

	snprintf(text, sizeof text, "%.*s", (int)word.n, word.p);
	if (!date_read(text, &us)) {
		buf_printf(err,
			   "invalid revision \"%s\": expected a number, start, end, or a time with "
			   "a zone, such as 2026-01-31T14:05:00Z or 2026-01-31T15:05:00+01:00",
			   text);
		return false;
	}
	if (!dates->renewals.n) {
		buf_puts(err, "the revisions have no times: these come from the Lease objects in a "
			      "file of Kubernetes");
		return false;
	}
	warn_if_after_end(dates, us, err);
	*rev = dates_revision_at(dates, us);
	if (!*rev) {
		buf_puts(err, "the earliest time that is known is ");
		date_put_time(err, dates->renewals.v[0].us);
	}
	return *rev != 0;
}

static bool reject(const struct store *s, int64_t rev, struct buf *err)
{
	const char *reason =
	    rev > 0 && rev < s->compacted ? "has been compacted" : "is not in the store";

	buf_printf(err, "revision %" PRId64 " %s: %" PRId64 " to %" PRId64 " can be read", rev,
		   s->observed ? "is outside the observed range" : reason, oldest(s), s->revision);
	return false;
}

bool store_parse_since(const struct store *s, struct bytes word, int64_t *rev, struct buf *err)
{
	if (bytes_is(word, "start"))
		*rev = oldest(s);
	else if (bytes_is(word, "end"))
		*rev = s->revision;
	else if (!go_parse_int(word, 10, rev, NULL) && !parse_time(s->dates, word, rev, err))
		return false;
	return *rev <= s->revision || s->ops->next(s, &(struct change_cursor){.from = *rev}) ||
	       reject(s, *rev, err);
}

bool store_parse_revision(const struct store *s, struct bytes word, int64_t *rev, struct buf *err)
{
	return store_parse_since(s, word, rev, err) &&
	       ((*rev >= oldest(s) && *rev <= s->revision) || reject(s, *rev, err));
}
