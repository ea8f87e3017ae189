/* Why controllers wrote in this step, and a cache that a restore has left stale (kubernetes.h).
 *
 *   WHY      replicaset-controller wants 3, sees 2: create
 */
#include <inttypes.h>

#include "kube/components/view.h"
#include "kube/machinery/audit.h"
#include "tui/panes/kube/kubernetes.h"
#include "tui/panes/store/store.h"

enum { REASONS_MAX = 4, REVISIONS_READ = 2000, ROWS_PER_REASON = 4, MARGIN = 10 };

struct reason {
	const char *writer, *text;
};

/* Finds each writer's first reason, in order; returns how many, at most `room`. */
static int find_reasons(const struct scene *s, struct reason *found, int room)
{
	int64_t last = store_of(s)->current_rev;
	int64_t before = last - s->mark.rev > REVISIONS_READ ? last - REVISIONS_READ : s->mark.rev;
	int n = 0;

	for (int64_t revision = before + 1; revision <= last && n < room; revision++) {
		const char *text = kube_reason(s->w, revision);
		int first = 0;

		if (!text)
			continue;
		found[n] = (struct reason){kube_write_at(s->w, revision)->writer, text};
		while (!same(found[first].writer, found[n].writer))
			first++;
		n += first == n;
	}
	return n;
}

static bool draw_stale_cache(const struct scene *s, struct canvas *c, int x, int y)
{
	struct kube_stale_cache cache;

	if (!kube_find_stale_cache(s->w, &cache))
		return false;
	canvas_puts(c, x + 1, y, STYLE_ERROR, "STALE");
	if (cache.is_of_restore && cache.revision > cache.store_revision)
		canvas_printf(c, x + MARGIN, y, STYLE_ERROR,
			      "%s caches %s at revision %" PRId64 "; restored etcd is at %" PRId64,
			      cache.owner, cache.plural, cache.revision, cache.store_revision);
	else
		canvas_printf(c, x + MARGIN, y, STYLE_ERROR, "%s caches %s from before %s",
			      cache.owner, cache.plural, kube_stale_since(&cache));
	return true;
}

int draw_reasons(const struct scene *s, struct canvas *c, struct rect r)
{
	struct reason found[REASONS_MAX];
	int stale = r.h > 1 && draw_stale_cache(s, c, r.x, r.y + r.h - 1);
	int room = r.h / ROWS_PER_REASON - stale;
	int n = find_reasons(s, found, room < REASONS_MAX ? room : REASONS_MAX);

	for (int i = 0, y = r.y + r.h - stale - n; i < n; i++, y++) {
		canvas_puts(c, r.x + 1, y, STYLE_KEY, i ? "" : "WHY");
		int x = canvas_text(c, r.x + MARGIN, y, STYLE_NORMAL, 0,
				    kube_short_name(found[i].writer));
		canvas_puts(c, x + 1, y, STYLE_ACCENT_TEXT, found[i].text);
	}
	return stale + n;
}
