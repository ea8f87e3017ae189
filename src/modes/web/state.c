#include "modes/web/state.h"

#include "base/memory/collector.h"
#include "base/os/monotonic.h"
#include "modes/web/web.h"

enum { MOMENT_MS = 16, EVENTS_PER_CHECK = 32 };

struct web_state page;

static struct {
	int64_t since_ms;
	unsigned events;
} moment;

char *web_room(size_t n)
{
	buf_clear(&page.room);
	buf_reserve(&page.room, n);
	page.room.n = n;
	page.room.p[n] = 0;
	return page.room.p;
}

bool page_moment_is_over(void)
{
	return monotonic_ms() - moment.since_ms >= MOMENT_MS;
}

static bool should_rest(void *)
{
	return ++moment.events % EVENTS_PER_CHECK == 0 && page_moment_is_over();
}

void page_begin_moment(void)
{
	moment.since_ms = monotonic_ms();
	moment.events = 0;
	player_rest_when(page.app.p, should_rest, NULL);
}

/* WebAssembly's local variables cannot be scanned. */
void page_collect_garbage(void)
{
	if (collector_is_due)
		collector_run();
}
