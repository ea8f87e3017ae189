#include "modes/connect/observe/prefixes.h"

enum { PAGE_KEYS_MAX = 64, TIMEOUT_MS = 10000, RETRY_MS = 5000 };

static void send_range(struct prefix_lister *l, struct mirror *m, struct range_request range)
{
	l->request = (struct request){.kind = REQ_RANGE, .range = range};
	l->request.range.serializable = true;
	l->call = (struct remote_call){.request = &l->request,
				       .members = 1u << (m->watch.member - m->remote->members),
				       .timeout_ms = TIMEOUT_MS};
	remote_call_poll(m->remote, &l->call);
}

static void ask_for_page(struct prefix_lister *l, struct mirror *m, const struct key_node *node)
{
	struct key_range range = key_node_unlisted_range(m->remote->heap, node);
	int64_t limit = mirror_page_keys(m);

	l->path = node->path;
	send_range(l, m,
		   (struct range_request){.range = range,
					  .revision = m->story->now.store.current_rev,
					  .limit = limit < PAGE_KEYS_MAX ? limit : PAGE_KEYS_MAX,
					  .keys_only = true});
}

static void take_page(struct prefix_lister *l, struct mirror *m, const struct range_response *page)
{
	struct heap *heap = m->remote->heap;
	struct bytes child =
	    key_tree_add_page(&m->story->now.keys, l->path, page->kvs, page->n, page->more);

	if (child.n)
		send_range(l, m,
			   (struct range_request){.range = key_range_of_prefix(heap, child),
						  .revision = l->request.range.revision,
						  .count_only = true});
}

static void take_response(struct prefix_lister *l, struct mirror *m,
			  const struct response *response)
{
	struct range_request range = l->request.range;

	if (response->error == ERR_COMPACTED && range.revision) { /* the watch has been quiet */
		range.revision = 0;
		send_range(l, m, range);
	} else if (response->error || !range_fits_request(&response->range, &range)) {
		story_add(m->story, "Cannot list a prefix: %s.",
			  response->error ? response_error_text(response) : "invalid response");
		l->retry_ms = m->remote->now_ms + RETRY_MS;
	} else if (range.count_only) {
		key_tree_add_prefix(&m->story->now.keys, l->path, range.range.key,
				    response->range.count);
	} else {
		take_page(l, m, &response->range);
	}
}

bool prefix_lister_turn(struct prefix_lister *l, struct mirror *m, struct key_browser *b)
{
	if (m->phase != MIRROR_WATCHING || !m->watch.member ||
	    !remote_is_responsive(m->remote, m->watch.member)) {
		remote_call_cancel(&l->call);
		return false;
	}
	if (l->call.request) {
		const struct response *response = remote_call_poll(m->remote, &l->call);
		if (response)
			take_response(l, m, response);
		return l->call.request != NULL; /* between two pages, the mirror gets a turn */
	}
	const struct key_node *node =
	    b->wanted_children ? key_tree_find(&m->story->now.keys, b->wanted_prefix) : NULL;
	if (node && node->unlisted && node->nchildren < b->wanted_children &&
	    m->remote->now_ms >= l->retry_ms)
		ask_for_page(l, m, node);
	else
		b->wanted_children = 0;
	return l->call.request != NULL;
}
