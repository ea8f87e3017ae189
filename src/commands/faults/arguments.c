#include "commands/faults/arguments.h"

#include "shell/interpreter/command.h"
#include "base/go/number.h"

enum { LONGEST_MS = 3600 * 1000 };

static bool has_unit(struct bytes s)
{
	return s.n && s.p[s.n - 1] >= 'a' && s.p[s.n - 1] <= 'z';
}

/* A time of a range: without a unit of its own it has the other's, else milliseconds. */
static bool read_time(struct bytes s, struct bytes unit, int32_t *out)
{
	char text[48];
	int64_t ms;

	if (has_unit(s) || unit.n == 0)
		unit = has_unit(s) ? (struct bytes){0} : BYTES("ms");
	if (s.n == 0 || s.n + unit.n > sizeof text || s.p[0] == '-' || s.p[0] == '+')
		return false;
	memcpy(text, s.p, s.n);
	if (unit.n)
		memcpy(text + s.n, unit.p, unit.n);
	if (!go_parse_duration((struct bytes){text, s.n + unit.n}, &ms, NULL) || ms > LONGEST_MS)
		return false;
	*out = (int32_t)ms;
	return true;
}

static struct bytes unit_of(struct bytes s)
{
	size_t n = 0;

	while (n < s.n && s.p[s.n - 1 - n] >= 'a' && s.p[s.n - 1 - n] <= 'z')
		n++;
	return (struct bytes){s.p + s.n - n, n};
}

static bool read_delay(struct bytes s, int32_t *least, int32_t *most)
{
	const char *dash = s.n ? memchr(s.p, '-', s.n) : NULL;
	struct bytes from = {s.p, dash ? (size_t)(dash - s.p) : s.n};
	struct bytes to = dash ? (struct bytes){dash + 1, (size_t)(s.p + s.n - dash - 1)} : from;

	return read_time(from, unit_of(to), least) && read_time(to, unit_of(from), most) &&
	       *least <= *most;
}

bool normal_delay(struct buf *out, struct bytes value)
{
	int32_t least, most;

	if (!read_delay(value, &least, &most))
		return false;
	if (least < most)
		buf_printf(out, "%d-", least);
	buf_printf(out, "%dms", most);
	return true;
}

bool command_delay(struct shell *s, struct job *j, struct bytes text, int32_t *least, int32_t *most)
{
	if (read_delay(text, least, most))
		return true;
	command_fail(s, j, STATUS_BAD_ARGS,
		     "invalid --delay \"%.*s\": expected a duration of at most 1h, such as 50ms, "
		     "or a range such as 20-80ms",
		     (int)text.n, text.p);
	return false;
}

bool command_link_end(struct shell *s, struct job *j, struct bytes name, unsigned *end)
{
	*end = LINK_CLIENT;
	if (bytes_is(name, "client") || bytes_is(name, "clients"))
		return true;
	*end = command_member(s->w, name);
	if (*end)
		return true;
	if (!name.n || bytes_is(name, "leader") || bytes_is(name, "follower"))
		return command_need_member(s, j, name);
	return command_refuse(s, j, "unknown member \"%.*s\": expected %s or client, as in `%s`",
			      (int)name.n, name.p, command_member_range(s->w), j->row->example);
}

bool command_reject_member_state(struct shell *s, struct job *j, unsigned m)
{
	switch (world_member(s->w, m)->condition) {
	case MEMBER_UP:
		return command_refuse(s, j, "S%u is already running: type `kill S%u` first", m, m);
	case MEMBER_PAUSED:
		return command_refuse(s, j, "S%u is paused: type `resume S%u` to resume it", m, m);
	case MEMBER_DOWN:
		return command_refuse(s, j, "S%u is down: type `restart S%u` to start it", m, m);
	case MEMBER_UNSTARTED:
		return command_refuse(s, j, "S%u has not been started: type `start S%u`", m, m);
	case MEMBER_REMOVED:
	case MEMBER_ABSENT:
		break;
	}
	return command_reject_non_member(s, j, m);
}

bool command_reject_non_member(struct shell *s, struct job *j, unsigned m)
{
	bool removed = m <= s->w->nmembers && world_member(s->w, m)->condition == MEMBER_REMOVED;

	return command_refuse(s, j, "S%u %s: add it with `member add S%u --peer-urls=%s`", m,
			      removed ? "was removed from the cluster" : "is not a member", m,
			      member_peer_url(m));
}
