#include "datadir/file/notes.h"

#include "base/text.h"

enum { PLACES_TOLD = 20 };

__attribute__((format(printf, 2, 0))) static bool add(struct notes *n, const char *fmt, va_list ap)
{
	scoped(buf) raw = {0}, line = {0};

	buf_vprintf(&raw, fmt, ap);
	text_safe(&line, buf_bytes(&raw), false);
	buf_putc(&line, '\n');
	bool is_new = !bytes_find(buf_bytes(&n->text), buf_bytes(&line));
	if (is_new)
		buf_put_bytes(&n->text, buf_bytes(&line));
	return is_new;
}

void notes_add(struct notes *n, const char *fmt, ...)
{
	va_list ap;

	va_start(ap, fmt);
	add(n, fmt, ap);
	va_end(ap);
}

void notes_damage(struct notes *n, const char *fmt, ...)
{
	va_list ap;

	va_start(ap, fmt);
	if (n->damage < PLACES_TOLD) {
		n->damage += add(n, fmt, ap);
	} else if (n->damage == PLACES_TOLD) {
		notes_add(n, "only the first %d corruptions are listed", PLACES_TOLD);
		n->damage++;
	}
	va_end(ap);
}

void notes_obstacle(struct notes *n, const char *fmt, ...)
{
	va_list ap;

	va_start(ap, fmt);
	bool is_new = add(n, fmt, ap) && n->damage < PLACES_TOLD;
	va_end(ap);
	n->damage += is_new;
	n->obstacles += is_new;
}

void notes_roll_back(struct notes *n, const struct notes *before)
{
	n->damage = before->damage;
	n->obstacles = before->obstacles;
	if (n->text.p)
		n->text.p[n->text.n = before->text.n] = 0;
}
