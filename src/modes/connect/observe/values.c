#include "modes/connect/observe/values.h"

enum { TIMEOUT_MS = 10000, RETRY_MS = 5000, SCREEN_BYTES_MAX = 2 << 20 };

static void ask_at(struct value_fetch *f, int64_t revision)
{
	f->request = (struct request){
	    .kind = REQ_RANGE,
	    .range = {.range.key = row_key(f->listed), .revision = revision, .serializable = true}};
	f->call = (struct remote_call){.request = &f->request, .timeout_ms = TIMEOUT_MS};
}

/* The last revision at which a version was current is the last to be compacted. */
void value_fetch_begin(struct value_fetch *f, const struct row *listed, int64_t replaced)
{
	f->listed = listed;
	ask_at(f, replaced ? replaced - 1 : 0);
}

enum fetch_state value_fetch_poll(struct value_fetch *f, struct remote *r,
				  struct fetched_value *value)
{
	const struct response *response = remote_call_poll(r, &f->call);

	if (!response)
		return FETCH_PENDING;
	if (response->error && response->error != ERR_COMPACTED)
		return FETCH_FAILED;
	bool found = !response->error && response->range.n &&
		     response->range.kvs[0]->main == f->listed->main;
	if (!found && !f->request.range.revision) { /* it has just changed */
		ask_at(f, f->listed->main);
		return value_fetch_poll(f, r, value);
	}
	*value = (struct fetched_value){f->listed, found ? response->range.kvs[0] : NULL};
	return FETCH_DONE;
}

static const struct row *next_to_fetch(const struct remote *r, struct key_browser *b)
{
	size_t bytes = 0;

	for (size_t i = 0; i < b->shown.n && bytes < SCREEN_BYTES_MAX; i++) {
		const struct row *listed = b->shown.v[i];
		const struct fetched_value *value = key_browser_value(b, listed);
		if (value)
			bytes += value->row ? row_value(value->row).n : 0;
		else if (hides_value(r->options, row_key(listed)))
			key_browser_add_value(
			    b, (struct fetched_value){listed, mask_row(r->heap, listed, false)});
		else
			return listed;
	}
	b->shown.n = 0;
	return NULL;
}

bool values_turn(struct value_fetch *f, struct remote *r, struct key_browser *b)
{
	struct fetched_value value;

	while (r->now_ms >= f->retry_ms) {
		if (!f->call.request) {
			const struct row *listed = next_to_fetch(r, b);
			if (!listed)
				return false;
			value_fetch_begin(f, listed, 0);
		}
		enum fetch_state state = value_fetch_poll(f, r, &value);
		if (state == FETCH_PENDING)
			return true;
		if (state == FETCH_DONE)
			key_browser_add_value(b, value);
		else
			f->retry_ms = r->now_ms + RETRY_MS;
	}
	return false;
}
