/* The keys of whatif's table.  All others keep their usual meaning. */
#include "commands/whatif/print.h"
#include "tui/app/app.h"
#include "tui/screen/keys.h"
#include "tui/screen/whatif_table.h"

/* False: the key is not the table's.  In a demo, ← in the first column still goes back. */
static bool move(struct whatif_place *at, const struct whatif *w, uint32_t key, bool in_demo)
{
	if (key == K_UP)
		at->row -= at->row > 0;
	else if (key == K_DOWN)
		at->row += at->row + 1 < w->rows.n;
	else if (key == K_RIGHT)
		at->column += at->column + 1 < w->columns.n;
	else if (key == K_LEFT && (at->column || !in_demo))
		at->column -= at->column > 0;
	else if (key == K_ESC || key == K_F4 || (key == 'q' && !in_demo))
		at->is_closed = true;
	else
		return key == K_ENTER;
	return true;
}

bool app_whatif_key(struct app *a, uint32_t key)
{
	const struct whatif *w = shown_whatif(a->p, &a->v);

	if (!w || a->v.typing || a->v.overlay != OVERLAY_NONE)
		return false;
	a->v.whatif = whatif_place_of(a->p, &a->v);
	if (!move(&a->v.whatif, w, key, player_whatif_is_step(a->p)))
		return false;
	buf_clear(&a->v.notice);
	a->has_named_lesson = false;
	if (key == K_ENTER) {
		scoped(buf) command = {0};

		buf_puts(&command, "whatif --open=");
		whatif_put_address(&command, w, a->v.whatif.row, a->v.whatif.column);
		app_run_binding(a, buf_str(&command));
	}
	return true;
}
