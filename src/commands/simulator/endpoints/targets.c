#include "commands/simulator/endpoints/targets.h"

#include "sim/cluster/client/endpoint.h"

/* Marks the endpoints of a comma-separated list, and appends each other name and a comma. */
static void split_list(const struct world *w, struct bytes list, struct endpoint_targets *t,
		       struct buf *others)
{
	for (;;) {
		const char *comma = bytes_find(list, BYTES(","));
		struct bytes name = {list.p, comma ? (size_t)(comma - list.p) : list.n};
		unsigned address = endpoint_named(w, name);

		if (address) {
			t->named[address] = true;
			t->count++;
		} else {
			buf_put_bytes(others, name);
			buf_putc(others, ',');
		}
		if (!comma)
			return;
		list = (struct bytes){comma + 1, list.n - name.n - 1};
	}
}

struct endpoint_targets endpoint_targets_read(struct shell *s, const struct parsed *p)
{
	struct endpoint_targets t = {.rest = *p};
	scoped(buf) others = {0};

	t.rest.args.v = heap_alloc(s->w->heap, p->args.n * sizeof *p->args.v);
	t.rest.args.n = 0;
	for (size_t i = 0; i < p->args.n; i++) {
		buf_clear(&others);
		split_list(s->w, p->args.v[i], &t, &others);
		if (others.n)
			t.rest.args.v[t.rest.args.n++] =
			    command_keep(s, (struct bytes){others.p, others.n - 1});
	}
	return t;
}

bool endpoint_targets_are(struct shell *s, struct job *j, const struct endpoint_targets *t, bool up)
{
	for (unsigned address = ADDRESS_FIRST_ENDPOINT; address < ADDRESS_END; address++) {
		const char *name = address_name(address);
		if (t->named[address] && endpoint_is_up(s->w, address) != up)
			return command_refuse(
			    s, j,
			    up ? "%s is already down: type `restart %s` to start it"
			       : "%s is already running: type `kill %s` first",
			    name, name);
	}
	return true;
}

bool endpoint_targets_lack(struct shell *s, struct job *j, const struct endpoint_targets *t,
			   size_t flag)
{
	if (!t->count || !t->rest.own[flag].set)
		return true;
	return command_refuse(s, j, "--%s applies only to the members S1 to S9",
			      j->row->flags[flag].name);
}

void endpoint_targets_kill(struct shell *s, const struct endpoint_targets *t)
{
	for (unsigned address = ADDRESS_FIRST_ENDPOINT; address < ADDRESS_END; address++)
		if (t->named[address])
			endpoint_kill(s->w, address);
}

void endpoint_targets_restart(struct shell *s, struct job *j, const struct endpoint_targets *t)
{
	for (unsigned address = ADDRESS_FIRST_ENDPOINT; address < ADDRESS_END; address++) {
		const char *failure = t->named[address] ? endpoint_start(s->w, address) : NULL;
		if (failure)
			command_fail(s, j, STATUS_ERROR, "%s refuses to start: %s",
				     address_name(address), failure);
	}
}
