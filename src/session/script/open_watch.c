#include "session/script/open_watch.h"

#include "base/blanks.h"
#include "base/split.h"
#include "session/script/line_kind.h"

static bool is_end(struct bytes line)
{
	return bytes_is(without_trailing_blanks(line), "end");
}

bool open_watch_may_end(const struct extent *e, struct bytes line)
{
	return e->block == BLOCK_WATCH && !e->has_end && scope_is_shell_command(line);
}

bool open_watch_search_stops(const struct extent *e, struct bytes line)
{
	struct extent next = {0};

	return is_end(line) || scope_ends_command(e, line) ||
	       (extent_wants_more(&next, line) && next.block);
}

bool open_watch_ends(struct extent *e, struct bytes text, struct bytes following)
{
	struct bytes line;

	if (!bytes_split(&following, '\n', &line))
		return scope_is_shell_command(text);
	if (!open_watch_may_end(e, line))
		return scope_ends_command(e, line);
	while (!open_watch_search_stops(e, line) && bytes_split(&following, '\n', &line))
		;
	e->has_end = is_end(line);
	return !e->has_end;
}

bool is_open_watch(struct bytes text)
{
	struct extent e = {0};

	return extent_wants_more(&e, text) && e.block == BLOCK_WATCH;
}

void open_watch_put_closed(struct buf *out, struct bytes text)
{
	struct bytes rest = text, line;
	size_t length = 0;

	while (bytes_split(&rest, '\n', &line))
		if (scope_line_kind(line) == LINE_COMMAND)
			length = (size_t)(line.p + line.n - text.p);
	buf_add(out, text.p, length);
	buf_puts(out, "\nend");
}
