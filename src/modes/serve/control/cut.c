#include "modes/serve/control/cut.h"

#include <stdio.h>

#include "etcd/api/pb.h"
#include "shell/interpreter/command.h"

static void announce(struct serving *sv, const char *client, const char *what)
{
	scoped(buf) text = {0};

	buf_printf(&text, "%s %s", client, what);
	activity_add(&sv->activity, ACTIVITY_NOTABLE, (struct activity_subject){.client = client},
		     "%s", text.p);
	recording_comment(&sv->feed.recording, text.p);
}

static void cut_connection(struct serving *sv, struct connection *c)
{
	if (c->cut)
		return;
	c->cut = true;
	connection_wake(c);
	announce(sv, c->name, "is cut off");
}

static bool applies(const struct client_cut *cut, const struct connection *c)
{
	return client_is_named(c->name, bytes_of(cut->client)) &&
	       (!cut->member || cut->member == c->member);
}

void cut_check_connection(void *serving, struct connection *c)
{
	struct serving *sv = serving;

	for (size_t i = 0; i < sv->cuts.n; i++)
		if (applies(&sv->cuts.v[i], c))
			cut_connection(sv, c);
}

bool cut_holds_message(struct serving *sv, struct stream *s, struct bytes message)
{
	struct pb_field id; /* a keep-alive's only field */

	if (sv->cuts.n && s->method->service == RPC_KEEP_ALIVE &&
	    pb_next(&message, &id) == PB_FIELD) {
		const struct lease_use *use = lease_uses_find(&sv->leases, (int64_t)id.value);
		if (use && use->cut)
			cut_connection(sv, s->connection);
	}
	return s->connection->cut;
}

/* Returns whether the cut applies to an open connection. */
static bool cut_connections(struct serving *sv, const struct client_cut *cut)
{
	bool found = false;

	for (const struct list_link *k = sv->net.traffic.connections.first; k; k = k->next) {
		if (applies(cut, k->owner)) {
			cut_connection(sv, k->owner);
			found = true;
		}
	}
	return found;
}

/* Returns whether the client has a lease. */
static bool cut_leases(struct serving *sv, struct bytes client)
{
	bool found = false;

	for (size_t i = 0; i < sv->leases.all.n; i++) {
		struct lease_use *use = &sv->leases.all.v[i];
		if (client_is_named(use->client, client) || client_is_named(use->renewer, client))
			found = use->cut = true;
	}
	return found;
}

static void cut_client(struct serving *sv, struct bytes client, unsigned member, struct buf *err)
{
	struct client_cut cut = {.member = member};

	snprintf(cut.client, sizeof cut.client, "%.*s", (int)client.n, client.p);
	bool connected = cut_connections(sv, &cut), has_lease = !member && cut_leases(sv, client);
	if (has_lease && !connected)
		announce(sv, cut.client, "is cut off");
	if (connected || has_lease)
		vec_push(&sv->cuts, cut);
	else
		buf_printf(err, "no client \"%s\" is connected%s: `show clients` lists them",
			   cut.client, member ? " to that member" : "");
}

static bool is_real_client(const struct serving *sv, struct bytes word)
{
	for (const struct list_link *k = sv->net.traffic.connections.first; k; k = k->next)
		if (client_is_named(((const struct connection *)k->owner)->name, word))
			return !bytes_is(word, "client") && !bytes_is(word, "clients") &&
			       !command_member(serving_world(sv), word);
	return false;
}

bool cut_command(struct serving *sv, const struct command_line *l, struct buf *err)
{
	const struct world *w = serving_world(sv);

	for (size_t i = 0; i < l->nargs && command_line_has_argument(l, "--after"); i++)
		if (is_real_client(sv, l->args[i])) {
			buf_puts(err,
				 "the cut of one real client cannot be timed: omit --after, or "
				 "cut off all clients, as in `cut client S1 --after=1s`");
			return true;
		}
	if (l->nargs == 1 && !bytes_starts(l->args[0], BYTES("-")) &&
	    !command_member(w, l->args[0])) {
		cut_client(sv, l->args[0], 0, err);
		return true;
	}
	for (size_t i = 0; l->nargs == 2 && i < 2; i++) {
		unsigned member = command_member(w, l->args[1 - i]);
		if (member && is_real_client(sv, l->args[i])) {
			cut_client(sv, l->args[i], member, err);
			return true;
		}
	}
	return false;
}

static void heal_connection(struct serving *sv, struct connection *c)
{
	c->cut = false;
	connection_wake(c);
	for (const struct list_link *k = c->streams.first; k; k = k->next)
		if (((struct stream *)k->owner)->exchange)
			stream_wake(k->owner);
	announce(sv, c->name, "is reachable again");
}

void cut_heal(struct serving *sv)
{
	vec_free(&sv->cuts);
	for (size_t i = 0; i < sv->leases.all.n; i++)
		sv->leases.all.v[i].cut = false;
	for (const struct list_link *k = sv->net.traffic.connections.first; k; k = k->next)
		if (((struct connection *)k->owner)->cut)
			heal_connection(sv, k->owner);
}
