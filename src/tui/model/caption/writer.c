#include "tui/model/caption/writer.h"

#include <inttypes.h>

#include "sim/cluster/client/address.h"

static uint64_t oldest_record(const struct caption *c)
{
	bool has_more = c->number - c->trace->first > CAPTION_LOOK_BACK;

	return has_more ? c->number - CAPTION_LOOK_BACK : c->trace->first;
}

const struct trace_record *caption_find_earlier(const struct caption *c, record_test *test)
{
	for (uint64_t i = c->number, oldest = oldest_record(c); i > oldest; i--)
		if (test(c->r, trace_get(c->trace, i - 1)))
			return trace_get(c->trace, i - 1);
	return NULL;
}

struct record_group caption_group(const struct caption *c, record_test *test)
{
	struct record_group group = {0};
	uint64_t i = c->number;

	while (i > oldest_record(c) && trace_get(c->trace, i - 1)->event == c->r->event)
		i--;
	for (; i < c->trace->end && i < c->number + CAPTION_LOOK_BACK; i++) {
		const struct trace_record *other = trace_get(c->trace, i);

		if (other->event != c->r->event)
			break;
		if (!test(c->r, other))
			continue;
		if (!group.first)
			group = (struct record_group){.first = other, .first_number = i};
		group.peers |= 1U << other->peer;
	}
	return group;
}

const char *caption_place(const struct caption *c)
{
	return address_name(c->r->member ? c->r->member : c->r->endpoint);
}

void caption_write_entries(struct caption *c, uint64_t first, uint64_t last)
{
	if (first == last)
		buf_printf(c->out, "entry %" PRIu64, first);
	else
		buf_printf(c->out, "entries %" PRIu64 " to %" PRIu64, first, last);
}
