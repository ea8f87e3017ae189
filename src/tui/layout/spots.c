/* Where the mouse can press (spots.h). */
#include "tui/layout/spots.h"

#include <stdarg.h>
#include <stdio.h>

void spots_add(struct spots *spots, struct rect r, const char *fmt, ...)
{
	struct spot s = {.r = r};
	va_list args;

	if (!spots || r.w <= 0 || r.h <= 0)
		return;
	va_start(args, fmt);
	vsnprintf(s.command, sizeof s.command, fmt, args);
	va_end(args);
	s.r.x += spots->origin;
	vec_push(&spots->v, s);
}

const char *spots_at(const struct spots *spots, int x, int y)
{
	for (size_t i = spots->v.n; i > 0; i--) {
		const struct spot *s = &spots->v.v[i - 1];
		if (x >= s->r.x && x < s->r.x + s->r.w && y >= s->r.y && y < s->r.y + s->r.h)
			return s->command;
	}
	return "";
}

void spots_anchor(struct spots *spots, enum anchor_kind kind, uint64_t id, int x, int y)
{
	if (spots)
		vec_push(&spots->anchors, ((struct anchor){kind, id, x + spots->origin, y}));
}

const struct anchor *spots_find_anchor(const struct spots *spots, enum anchor_kind kind,
				       uint64_t id)
{
	for (size_t i = spots->anchors.n; i-- > 0;)
		if (spots->anchors.v[i].kind == kind && spots->anchors.v[i].id == id)
			return &spots->anchors.v[i];
	return NULL;
}

void spots_free(struct spots *spots)
{
	vec_free(&spots->v);
	vec_free(&spots->anchors);
}
