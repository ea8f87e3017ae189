/* What the parts of `why` share: the call that is asked about, and how an answer's line ends. */
#include "commands/why/why.h"
#include "shell/interpreter/screen_setting.h"
#include "sim/cluster/client/endpoint.h"

struct question why_question(const struct shell *s, const struct call *c)
{
	enum error error = c->response ? c->response->error : ERR_NONE;
	enum call_ending ending = c->ending;
	const struct world *w = endpoint_backend(s->w, c->endpoint);

	if (c->forwarded && world_call(w, c->forwarded))
		c = world_call(w, c->forwarded);
	unsigned at = c->at ? c->at : world_view(w);

	return (struct question){.account = &s->account,
				 .w = w,
				 .c = c,
				 .m = world_member(w, at ? at : 1),
				 .error = error,
				 .ending = ending ? ending : c->ending};
}

const struct member *why_newest_member(const struct question *q)
{
	return world_newest_peer(q->w, q->m);
}

void why_end_line(struct buf *out)
{
	while (out->n && out->p[out->n - 1] == ' ')
		out->n--;
	buf_putc(out, '\n');
}
