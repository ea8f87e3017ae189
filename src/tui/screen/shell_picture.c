#include "tui/screen/shell_picture.h"

#include "session/script/stage.h"
#include "tui/screen/picture.h"

bool shell_picture(void *shell, const char *what, int columns, int rows, struct buf *out)
{
	struct shell *sh = shell;
	struct stage stage = {.sh = sh, .trace = trace_new(TRACE_STORY), .base = sh->w->cfg};
	struct player *p = player_around(&stage);
	bool drawn = screen_picture(p, what, columns, rows, out);

	player_release(p);
	trace_free(stage.trace);
	return drawn;
}
