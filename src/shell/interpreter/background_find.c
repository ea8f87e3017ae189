/* Finds background commands and watchers by number or by their client's name (background.h). */
#include "base/go/number.h"
#include "kube/components/control.h"
#include "shell/interpreter/background.h"
#include "sim/cluster/client/endpoint.h"

bool background_number(struct bytes name, char letter, uint64_t *number)
{
	return name.n > 1 && name.p[0] == letter &&
	       go_parse_uint(bytes_from(name, 1), 10, number, NULL);
}

const struct job *background_next(const struct shell *s, size_t *position)
{
	while (*position < s->bg.n) {
		const struct job *j = s->bg.v[(*position)++];

		if (j->number)
			return j;
	}
	if (*position > s->bg.n)
		return NULL;
	++*position;
	return s->fg && s->held && s->fg->number ? s->fg : NULL;
}

const struct job *background_find(const struct shell *s, uint64_t number)
{
	size_t position = 0;
	const struct job *j = background_next(s, &position);

	while (j && j->number != number)
		j = background_next(s, &position);
	return j;
}

static bool hides_client(const struct world *w, struct bytes name)
{
	uint64_t number;

	return background_number(name, 'r', &number) || background_number(name, 'w', &number) ||
	       bytes_is(name, "leader") || bytes_is(name, "follower") ||
	       world_member_named(w, name) || endpoint_named(w, name) ||
	       kube_target_named(w, name).index;
}

bool background_name_is_reserved(const struct shell *s, const struct command_line *l,
				 struct buf *err)
{
	if (!l->client.n || !l->cut.background || !hides_client(s->w, l->client))
		return false;
	buf_printf(err,
		   "the name \"%.*s\" is reserved, so `kill` could not address this client: "
		   "expected another name, as in `as A`",
		   (int)l->client.n, l->client.p);
	return true;
}

/* A helper has no text, and a watch that is still being created counts as its watcher. */
static void match_job(struct named_command *found, const struct job *j, struct bytes name)
{
	if (j->text.n && j->wait != WAIT_WATCHER && j->client && bytes_is(name, j->client))
		*found = (struct named_command){.job = j, .count = found->count + 1};
}

struct named_command background_named(const struct shell *s, struct bytes name)
{
	struct named_command found = {0};
	uint64_t number;

	if (background_number(name, 'r', &number)) {
		found.job = background_find(s, number);
		found.count = found.job != NULL;
		return found;
	}
	if (hides_client(s->w, name))
		return found;
	for (size_t i = 0; i < s->bg.n; i++)
		match_job(&found, s->bg.v[i], name);
	if (s->fg && s->held)
		match_job(&found, s->fg, name);
	for (size_t i = 0; i < s->w->watches.n && !bytes_is(name, DEFAULT_CLIENT); i++) {
		const struct watch_client *c = &s->w->watches.v[i];

		if (!c->gone && !c->actor && c->state != WATCH_IS_CANCELED &&
		    bytes_is(name, c->client))
			found = (struct named_command){.watcher = c, .count = found.count + 1};
	}
	return found.count == 1 ? found : (struct named_command){.count = found.count};
}
