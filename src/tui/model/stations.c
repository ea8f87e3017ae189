/* Builds and reads the stations of a strip (strip.h, stations.h). */
#include "tui/model/stations.h"

#include <ctype.h>
#include <inttypes.h>
#include <stdio.h>

#include "shell/glossary/legend.h"

void strip_begin(struct strip *s, enum strip_kind kind, uint64_t id, const char *title)
{
	*s = (struct strip){.kind = kind, .id = id, .current = -1};
	snprintf(s->title, sizeof s->title, "%s", title);
}

struct station *strip_add(struct strip *s, const char *name, bool reached)
{
	if (reached)
		s->current = s->n;
	s->stations[s->n] =
	    (struct station){.name = name, .state = reached ? STATION_PASSED : STATION_AHEAD};
	return &s->stations[s->n++];
}

struct station *strip_add_kind(struct strip *s, enum station_kind kind, bool reached)
{
	struct station *station = strip_add(s, station_name(kind), reached);

	station->kind = kind;
	return station;
}

void station_set_count(struct station *station, const struct world *w, unsigned members)
{
	unsigned n = (unsigned)__builtin_popcount(members);

	if (n < world_quorum(w) && station->state == STATION_PASSED)
		snprintf(station->detail, STRIP_TEXT, " %u of %u", n, world_conf(w)->nvoters);
}

void station_set_number(struct station *station, int64_t number)
{
	if (number > 0)
		snprintf(station->detail, STRIP_TEXT, " %" PRId64, number);
}

void strip_finish(struct strip *s, bool failed)
{
	if (s->current >= 0)
		s->stations[s->current].state = failed ? STATION_FAILED : STATION_CURRENT;
}

/* ---- reading ---- */

/* Names from etcd's source, such as keyIndex and bbolt, keep their spelling. */
static void put_emphasised(struct buf *out, const struct station *station)
{
	const char *name = station->name;
	bool keep = station->kind == AT_BBOLT;

	for (const char *c = name; *c; c++)
		keep = keep || isupper((unsigned char)*c);
	for (; *name; name++)
		buf_putc(out, keep ? *name : (char)toupper((unsigned char)*name));
}

void station_put(struct buf *out, const struct station *station)
{
	static const char *const marks[][2] = {
	    [STATION_AHEAD] = {"", ""},
	    [STATION_PASSED] = {"", MARK_DONE},
	    [STATION_CURRENT] = {"►", "◄"},
	    [STATION_FAILED] = {"×", ""},
	};

	buf_puts(out, marks[station->state][0]);
	if (station->state == STATION_CURRENT || station->state == STATION_FAILED)
		put_emphasised(out, station);
	else
		buf_puts(out, station->name);
	buf_puts(out, station->detail);
	buf_puts(out, marks[station->state][1]);
}
