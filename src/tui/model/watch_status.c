#include "tui/model/watch_status.h"

int64_t watch_rejected_revision(struct player *p, const struct watch_client *k)
{
	struct recent_watcher past = recent_watcher(player_recent(p), k->number);
	bool current = k->state == WATCH_IS_CANCELED || past.rejected_at > player_mark(p).events;

	return k->cancel_compact && current ? past.rejected : 0;
}
