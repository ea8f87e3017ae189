/* A terminal that has only a size and a queue of keys: the page draws the canvas. */
#include <stdlib.h>

#include "base/die.h"
#include "base/text.h"
#include "base/vec.h"
#include "modes/web/parts.h"
#include "tui/screen/keys.h"

struct tty_event {
	uint32_t key;
	int x, y;
	wchar_t *pasted; /* owned */
	size_t npasted;
};

struct tty {
	int columns, rows;
	VEC(struct tty_event) waiting;
	struct tty_event last; /* that tty_key has returned */
};

struct tty *tty_open(struct tty_colors, const char **why)
{
	struct tty *t = xcalloc(1, sizeof *t);

	*why = "";
	t->columns = 80;
	t->rows = 24;
	return t;
}

void tty_close(struct tty *t)
{
	tty_page_drop_keys(t);
	free(t->last.pasted);
	free(t);
}

void tty_page_resize(struct tty *t, int columns, int rows)
{
	t->columns = columns;
	t->rows = rows;
}

void tty_page_add_key(struct tty *t, uint32_t key, int x, int y)
{
	vec_push(&t->waiting, ((struct tty_event){.key = key, .x = x, .y = y}));
}

void tty_page_add_paste(struct tty *t, struct bytes text)
{
	struct tty_event e = {.key = K_PASTE, .pasted = xcalloc(text.n + 1, sizeof *e.pasted)};

	for (size_t i = 0; i < text.n;) {
		uint32_t code = '?';
		int n = utf8_decode(text.p + i, text.n - i, &code);

		e.pasted[e.npasted++] = (wchar_t)code;
		i += n > 0 ? (size_t)n : 1;
	}
	vec_push(&t->waiting, e);
}

size_t tty_page_keys(const struct tty *t, uint32_t *first)
{
	if (t->waiting.n)
		*first = t->waiting.v[0].key;
	return t->waiting.n;
}

void tty_page_drop_keys(struct tty *t)
{
	for (size_t i = 0; i < t->waiting.n; i++)
		free(t->waiting.v[i].pasted);
	vec_free(&t->waiting);
}

enum charset_kind tty_charset(const struct tty *)
{
	return CHARSET_UTF8;
}

void tty_size(const struct tty *t, int *columns, int *rows)
{
	*columns = t->columns;
	*rows = t->rows;
}

void tty_mouse_at(const struct tty *t, int *x, int *y)
{
	*x = t->last.x;
	*y = t->last.y;
}

const wchar_t *tty_pasted(const struct tty *t, size_t *n)
{
	*n = t->last.npasted;
	return t->last.pasted;
}

uint32_t tty_key(struct tty *t, int)
{
	if (!t->waiting.n)
		return 0;
	free(t->last.pasted);
	t->last = t->waiting.v[0];
	vec_remove(&t->waiting, 0);
	return t->last.key;
}

bool tty_is_gone(const struct tty *)
{
	return false;
}

void tty_set_theme(struct tty *, const struct theme *)
{
}

void tty_show(struct tty *, const struct canvas *)
{
}

void tty_mouse(struct tty *, bool)
{
}

void tty_barrier(struct tty *, unsigned)
{
}

void tty_redraw(struct tty *)
{
}

void tty_suspend(struct tty *)
{
}

void tty_beep(struct tty *)
{
}

void tty_work(struct tty *)
{
}

bool tty_is_slow(const struct tty *)
{
	return false;
}
