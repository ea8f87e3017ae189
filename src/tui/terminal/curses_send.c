/* A frame's changes, found once and sent with one write.
 *
 * ncurses keeps keys, modes and what terminfo knows; it takes longer to find out what has changed
 * than the panes take to be drawn.  So on terminals that move their cursor and erase as ANSI says,
 * which are nearly all, the cells on the screen are compared here.  curses believes the screen to
 * be blank and has nothing to do.
 */
#include "tui/terminal/curses_private.h"

#include <errno.h>
#include <poll.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include <term.h>
#undef columns
#undef lines

#include "base/text.h"

/* --- what the terminal understands */

static bool has(const char *name, const char *sequence)
{
	const char *own = curses_capability(name);

	return own && strcmp(own, sequence) == 0;
}

static void copy_sequence(char *out, size_t size, const char *name)
{
	const char *own = curses_capability(name);

	snprintf(out, size, "%s", own && strlen(own) < size && !strchr(own, '$') ? own : "");
}

void send_begin(struct tty *t)
{
	struct sender *s = &t->send;

	/* Behind the last column the cursor waits (xenl), and it may move whatever the colours are
	 * (msgr). */
	s->on = has("cup", "\033[%i%p1%d;%p2%dH") && has("cuf", "\033[%p1%dC") &&
		has("cub", "\033[%p1%dD") && has("cud", "\033[%p1%dB") && has("el", "\033[K") &&
		tigetflag("xenl") > 0 && tigetflag("msgr") > 0;
	s->moves_to_column = has("hpa", "\033[%i%p1%dG");
	s->erases = has("ech", "\033[%p1%dX");
	copy_sequence(s->hide, sizeof s->hide, "civis");
	copy_sequence(s->show, sizeof s->show, "cnorm");
	if (s->on)
		refresh(); /* takes the other screen, and leaves curses with a blank one */
}

void send_forget_looks(struct tty *t)
{
	for (int i = 0; i < STYLE_COUNT * ATTR_CHOICES; i++)
		buf_free(&t->send.look_parameters[i]);
}

void send_end(struct tty *t)
{
	send_forget_looks(t);
	buf_free(&t->send.out);
	vec_free(&t->send.runs);
}

/* ESC [ n final.  A frame has hundreds of these, for which printf would take a tenth of its time. */
static void put_sequence(struct buf *out, int n, const char *final)
{
	buf_add_short(out, "\033[", 2);
	buf_put_i64(out, n);
	buf_add_short(out, final, 1);
}

/* --- looks */

static struct buf *vid_out; /* vidputs hands on nothing but a character */

static int vid_putc(int c)
{
	buf_putc(vid_out, (char)c);
	return c;
}

/* "ESC [ 0 ; 1 m  ESC [ 38 ; 5 ; 16 m" has the parameters "1;38;5;16". */
static void take_parameters(struct buf *out, const struct buf *sequences)
{
	const char *p = buf_str(sequences);

	for (size_t n; (p = strstr(p, "\033[")); p += n) {
		p += 2;
		n = strcspn(p, "m\033");
		if (n >= 2 && p[0] == '0' && p[1] == ';')
			p += 2, n -= 2;
		if (p[n] != 'm' || !n)
			continue;
		if (out->n)
			buf_putc(out, ';');
		buf_add(out, p, n);
	}
}

/* What curses would send to make plain text look so. */
static void learn_look(struct tty *t, unsigned look, attr_t a)
{
	struct buf sequences = {0};

	vid_out = &sequences;
	vidputs(A_NORMAL, vid_putc);
	buf_clear(&sequences);
	vidputs(a, vid_putc);
	take_parameters(&t->send.look_parameters[look], &sequences);
	t->send.fills[look] = (a & (A_COLOR | A_REVERSE | A_UNDERLINE)) != 0;
	vidputs(A_NORMAL, vid_putc);
	buf_free(&sequences);
}

/* Styles that look the same have one look. */
static unsigned first_alike(struct tty *t, unsigned look)
{
	for (unsigned i = 1; i < look; i++)
		if (t->send.look_parameters[i].n &&
		    strcmp(buf_str(&t->send.look_parameters[i]),
			   buf_str(&t->send.look_parameters[look])) == 0)
			return i;
	return look;
}

/* Returns false if the cell looks like plain text. */
static bool meet_look(struct tty *t, const struct cell *cell, unsigned look)
{
	attr_t a = curses_look(t, cell);

	if (a == A_NORMAL)
		return false;
	learn_look(t, look, a);
	t->send.alike[look] = (uint16_t)first_alike(t, look);
	return true;
}

/* A blank is plain unless one sees its background or a line under it. */
static inline unsigned look_of(struct tty *t, const struct cell *cell)
{
	unsigned look = cell->style * (unsigned)ATTR_CHOICES + cell->attr;

	if (!look)
		return 0;
	if (!t->send.look_parameters[look].n && !meet_look(t, cell, look))
		return 0;
	return cell->code == ' ' && !t->send.fills[look] ? 0 : t->send.alike[look];
}

/* The parameters of a look's background, if nothing else differs from the present look; else NULL. */
static const char *background_change(const struct sender *s, unsigned look)
{
	static const char mark[] = ";48;5;";
	const char *from = buf_str(&s->look_parameters[s->look]),
		   *to = buf_str(&s->look_parameters[look]);
	const char *background = strstr(to, mark);

	if (!background)
		return NULL;
	size_t common = (size_t)(background - to) + strlen(mark);
	bool same = strncmp(from, to, common) == 0 && !strchr(from + common, ';') &&
		    !strchr(to + common, ';');
	return same ? background + 1 : NULL;
}

static void set_look(struct tty *t, unsigned look)
{
	struct sender *s = &t->send;

	if (look == s->look)
		return;
	const char *background = background_change(s, look);
	buf_puts(&s->out, look && s->look && !background ? "\033[;" : "\033[");
	buf_puts(&s->out, background ? background : buf_str(&s->look_parameters[look]));
	buf_putc(&s->out, 'm');
	s->look = look;
}

/* --- cells */

static bool same_cell(const struct cell *a, const struct cell *b)
{
	return a->code == b->code && a->style == b->style && a->attr == b->attr &&
	       a->mark[0] == b->mark[0] && a->mark[1] == b->mark[1];
}

static void put_character(struct buf *out, uint32_t code)
{
	char utf8[4];

	if (code < 0x80)
		buf_add_short(out, &(char){(char)code}, 1);
	else
		buf_add_short(out, utf8, (size_t)utf8_encode(utf8, code));
}

static bool is_wide(const struct canvas *c, int x, int y)
{
	return x + 1 < c->columns && canvas_at(c, x + 1, y)->code == 0;
}

/* In the present look; a wide character is two cells. */
static void put_cells(struct tty *t, const struct canvas *c, int y, int from, int to)
{
	struct buf *out = &t->send.out;

	for (int x = from; x < to; x++) {
		const struct cell *cell = canvas_at(c, x, y);
		bool wide = is_wide(c, x, y);
		wchar_t code =
		    cell->code < 0x7f ? (wchar_t)cell->code : curses_drawable(cell->code, wide);
		put_character(out, (uint32_t)code);
		if (wide && code == L'?')
			buf_putc(out, '?');
		for (int i = 0; i < CANVAS_MARKS && cell->mark[i]; i++)
			put_character(out, cell->mark[i]);
		x += wide;
	}
	t->send.x = to;
	if (to >= c->columns)
		t->send.y = -1; /* it waits behind the last column */
}

/* Can a cell be written in a look?  A blank is one in all in which nothing is seen of it. */
static bool suits(struct tty *t, const struct cell *cell, unsigned look)
{
	unsigned own = look_of(t, cell);

	return own == look || (!own && cell->code == ' ' && !t->send.fills[look]);
}

/* Writing a few characters again is shorter than to jump over them. */
static bool is_short_gap(struct tty *t, const struct cell *cell, int n)
{
	enum { JUMP = 4 };
	int bytes = 0;

	for (int i = 0; i < n && bytes <= JUMP; i++) {
		if (cell[i].code < ' ' || cell[i].mark[0] || !suits(t, &cell[i], t->send.look))
			return false;
		bytes += cell[i].code < 0x80 ? 1 : cell[i].code < 0x800 ? 2 : 3;
	}
	return bytes <= JUMP;
}

/* Anywhere but to the right in the same row.  A short way is told in fewer bytes than its end. */
static void jump(struct sender *s, int x, int y)
{
	if (s->y == y) {
		put_sequence(&s->out, s->x - x, "D");
	} else if (s->y >= 0 && y == s->y + 1 && x <= s->x && s->x - x <= 3) {
		buf_add(&s->out, "\033[B\b\b\b", strlen("\033[B") + (size_t)(s->x - x));
	} else if (s->y >= 0 && y > s->y && x == s->x) {
		put_sequence(&s->out, y - s->y, "B");
	} else if (s->y >= 0 && y > s->y && y <= s->y + 2 && s->moves_to_column) {
		buf_add(&s->out, "\n\n", (size_t)(y - s->y));
		put_sequence(&s->out, x + 1, "G");
	} else if (s->y >= 0 && y == s->y + 1) {
		buf_puts(&s->out, "\r\n");
		put_sequence(&s->out, x, "C");
	} else {
		put_sequence(&s->out, y + 1, ";");
		buf_put_i64(&s->out, x + 1);
		buf_putc(&s->out, 'H');
	}
}

static void move_to(struct tty *t, const struct canvas *c, int x, int y)
{
	struct sender *s = &t->send;

	if (s->y == y && s->x == x)
		return;
	bool back_or_down = y == s->y ? x < s->x : s->y >= 0 && y > s->y && y <= s->y + 3;
	if (back_or_down && is_short_gap(t, canvas_at(c, 0, y), x)) {
		buf_add(&s->out, "\r\n\n\n", (size_t)(1 + y - s->y));
		s->x = 0, s->y = y;
	}
	if (s->y != y || x < s->x)
		jump(s, x, y);
	else if (is_short_gap(t, canvas_at(c, s->x, y), x - s->x))
		put_cells(t, c, y, s->x, x);
	else if (x == s->x + 1)
		buf_puts(&s->out, "\033[C");
	else
		put_sequence(&s->out, x - s->x, "C");
	s->x = x, s->y = y;
}

/* --- what has changed */

/* The look in which the cells from x on begin; blanks take that of what follows. */
static unsigned next_look(struct tty *t, const struct canvas *c, int y, int x, int to)
{
	unsigned look = look_of(t, canvas_at(c, x, y));

	for (int i = x; !look && i < to && canvas_at(c, i, y)->code == ' '; i++)
		if (i + 1 < to && look_of(t, canvas_at(c, i + 1, y)))
			look = look_of(t, canvas_at(c, i + 1, y));
	return look && suits(t, canvas_at(c, x, y), look) ? look : 0;
}

/* Cells that have changed are cut into runs of one look. */
static void add_runs(struct tty *t, const struct canvas *c, int y, int from, int to)
{
	for (int x = from, begin = from; x < to; begin = x) {
		unsigned look = next_look(t, c, y, x, to);
		while (x < to &&
		       (canvas_at(c, x, y)->code == 0 || suits(t, canvas_at(c, x, y), look)))
			x++;
		vec_push(&t->send.runs, ((struct run){look, y, begin, x}));
	}
}

/* Where the blanks begin with which a row ends. */
static int row_end(struct tty *t, const struct cell *row, int columns)
{
	while (columns > 0 && row[columns - 1].code == ' ' && look_of(t, &row[columns - 1]) == 0)
		columns--;
	return columns;
}

/* A space need not be sent again just because it became dim or bold. */
static inline bool looks_the_same(struct tty *t, const struct cell *a, const struct cell *b)
{
	if (a->code != b->code)
		return false;
	return same_cell(a, b) ||
	       (a->code == ' ' && !a->mark[0] && !b->mark[0] && !look_of(t, a) && !look_of(t, b));
}

/* The cells of a row that differ, and its end if it is shorter to erase that. */
static void find_changes(struct tty *t, const struct canvas *c, int y)
{
	enum { ERASE = 4 };
	const struct cell *new = canvas_at(c, 0, y), *old = canvas_at(&t->shown, 0, y);
	int last = c->columns, end;

	if (memcmp(new, old, (size_t)c->columns * sizeof *new) == 0)
		return; /* most rows */
	while (last > 0 && same_cell(&new[last - 1], &old[last - 1]))
		last--;
	if (!last)
		return;
	end = row_end(t, new, c->columns);
	if (last - end < ERASE)
		end = last;
	for (int x = 0, to; x < end; x = to) {
		to = x + 1;
		if (looks_the_same(t, &new[x], &old[x]))
			continue;
		while (x > 0 && (new[x].code == 0 || old[x].code == 0))
			x--; /* a wide character goes whole */
		while (to < c->columns && (new[to].code == 0 || old[to].code == 0 ||
					   (to < end && !looks_the_same(t, &new[to], &old[to]))))
			to++;
		add_runs(t, c, y, x, to);
	}
	if (end < last)
		vec_push(&t->send.runs, ((struct run){0, y, end, end}));
	memcpy(canvas_at(&t->shown, 0, y), new, (size_t)c->columns * sizeof *new);
}

/* Long stretches of blanks without a fill are erased instead of written. */
static void put_run(struct tty *t, const struct canvas *c, const struct run *r)
{
	enum { ERASE_BYTES = 5, ERASE_AND_JUMP_BYTES = 10 };
	const struct cell *row = canvas_at(c, 0, r->y);
	int from = r->from;

	for (int x = from, end; t->send.erases && !t->send.fills[r->look] && x < r->to;
	     x = end + 1) {
		end = x;
		while (end < r->to && row[end].code == ' ' && !row[end].mark[0])
			end++;
		if (end - x <= (end == r->to ? ERASE_BYTES : ERASE_AND_JUMP_BYTES))
			continue;
		put_cells(t, c, r->y, from, x);
		put_sequence(&t->send.out, end - x, "X");
		if (end == r->to)
			return;
		from = end;
		move_to(t, c, from, r->y);
	}
	put_cells(t, c, r->y, from, r->to);
}

static void send_runs_of_look(struct tty *t, const struct canvas *c, size_t first, unsigned look)
{
	for (size_t i = first; i < t->send.runs.n; i++) {
		struct run *r = &t->send.runs.v[i];
		if (r->look != look)
			continue;
		set_look(t, look);
		move_to(t, c, r->from, r->y);
		put_run(t, c, r);
		if (r->from == r->to)
			buf_puts(&t->send.out, "\033[K");
		r->look = SENT;
	}
}

/* One look after the other, the current one first: a change takes more bytes than a move. */
static void send_runs(struct tty *t, const struct canvas *c)
{
	struct sender *s = &t->send;

	send_runs_of_look(t, c, 0, s->look);
	for (size_t i = 0; i < s->runs.n; i++)
		if (s->runs.v[i].look != SENT)
			send_runs_of_look(t, c, i, s->runs.v[i].look);
	s->runs.n = 0;
}

static void show_cursor(struct tty *t, bool on)
{
	if (t->send.hidden != on)
		return;
	t->send.hidden = !on;
	buf_puts(&t->send.out, on ? t->send.show : t->send.hide);
}

static void flush(struct tty *t)
{
	struct buf *out = &t->send.out;

	for (size_t sent = 0; sent < out->n;) {
		ssize_t n = write(STDOUT_FILENO, out->p + sent, out->n - sent);
		if (n < 0 &&
		    errno == EAGAIN) /* whoever shares the terminal has told it not to wait */
			poll(&(struct pollfd){.fd = STDOUT_FILENO, .events = POLLOUT}, 1, -1);
		else if (n < 0 && errno != EINTR)
			break; /* the terminal has gone away: tty_key notices */
		sent += n > 0 ? (size_t)n : 0;
	}
	buf_clear(out);
}

void send_frame(struct tty *t, const struct canvas *c, bool all)
{
	struct sender *s = &t->send;

	if (all) {
		buf_puts(&s->out, "\033[m\033[H\033[2J");
		s->y = -1;
		canvas_reset(&t->shown, c->columns, c->rows);
	}
	for (int y = 0; y < c->rows; y++)
		find_changes(t, c, y);
	send_runs(t, c);
	set_look(t, 0);
	if (c->cursor_x >= 0)
		move_to(t, c, c->cursor_x, c->cursor_y);
	show_cursor(t, c->cursor_x >= 0);
	flush(t);
}

void send_show_cursor(struct tty *t)
{
	if (!t->send.on)
		return;
	show_cursor(t, true);
	t->send.y = -1;
	flush(t);
}
