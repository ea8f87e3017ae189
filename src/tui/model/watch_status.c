#include "tui/model/watch_status.h"

#include "kube/components/view.h"
#include "shell/glossary/legend.h"

int64_t watch_rejected_revision(struct player *p, const struct watch_client *k)
{
	struct recent_watcher past = recent_watcher(player_recent(p), k->number);
	bool current = k->state == WATCH_IS_CANCELED || past.rejected_at > player_mark(p).events;

	return k->cancel_compact && current ? past.rejected : 0;
}

bool watch_is_of_prefix(const struct watch_client *k)
{
	struct bytes key = k->range.key, end = k->range.end;

	while (key.n && (unsigned char)key.p[key.n - 1] == UINT8_MAX)
		key.n--;
	return key.n && end.n == key.n && memcmp(key.p, end.p, key.n - 1) == 0 &&
	       (unsigned char)end.p[key.n - 1] == (unsigned char)key.p[key.n - 1] + 1;
}

void watch_put_range(struct buf *out, const struct watch_client *k)
{
	bool is_open_ended = key_range_is_from_key(k->range);
	bool is_bounded = k->range.end.n && !is_open_ended && !watch_is_of_prefix(k);

	if (is_open_ended && bytes_eq(k->range.key, BYTES("\0"))) {
		buf_puts(out, "all keys");
		return;
	}
	if (is_open_ended || is_bounded)
		buf_puts(out, is_bounded ? "[" : "from ");
	buf_put_bytes(out, k->range.key);
	if (is_bounded) {
		buf_puts(out, ", ");
		buf_put_bytes(out, k->range.end);
		buf_putc(out, ')');
	} else if (watch_is_of_prefix(k)) {
		buf_puts(out, MARK_PREFIX);
	}
}

bool watch_feeds_cache(const struct world *w, uint32_t watcher, struct kube_cache_view *cache)
{
	for (size_t i = 0; kube_cache_at(w, i, cache); i++)
		if (cache->watcher == watcher)
			return true;
	return false;
}
