#include "shell/interpreter/background.h"

#include <inttypes.h>

#include "base/text.h"
#include "shell/interpreter/command.h"
#include "shell/interpreter/spelling.h"
#include "shell/output/name.h"

enum { NAMES_IN_ERROR = 4 };

/* Appends `as NAME` and a space, safe for a terminal. */
static void put_client(struct buf *out, const char *client)
{
	scoped(buf) typed = {0};

	spelling_put_as(&typed, bytes_of(client));
	text_safe(out, buf_bytes(&typed), false);
}

/* The first line of the command, without its &. */
static void put_command(struct buf *out, const struct job *j)
{
	const char *text = j->label ? j->label : j->row->name;
	size_t n = strcspn(text, "\n");

	if (n > 2 && strncmp(text + n - 2, " &", 2) == 0)
		n -= 2;
	if (j->is_named)
		put_client(out, j->client);
	text_safe(out, (struct bytes){text, n}, false);
}

static const char *job_status(const struct world *w, const struct job *j)
{
	if (world_paused_client(w, j->command))
		return "paused";
	switch (j->wait) {
	case WAIT_CALLS:
	case WAIT_TO_STRIKE:
		return "pending";
	case WAIT_SIGNAL:
		return j->row->holds ? "acquired" : "pending";
	case WAIT_STORE:
		return "waiting";
	default:
		return "running";
	}
}

static const char *watcher_status(const struct watch_client *c)
{
	if (c->state == WATCH_IS_CANCELED)
		return "canceled";
	if (c->state == WATCH_IS_CUT)
		return "dropped";
	if (c->stalled)
		return "stalled";
	return watch_address(c) ? "running" : "waiting";
}

/* Kubernetes' own watchers are not the user's. */
static bool is_listed(const struct watch_client *c)
{
	return !c->gone && !c->actor;
}

static void put_job(struct buf *out, const struct world *w, const struct job *j)
{
	if (j->number)
		buf_printf(out, "r%-4" PRIu64, j->number);
	else
		buf_puts(out, "-    ");
	buf_printf(out, " %-9s ", job_status(w, j));
	put_command(out, j);
	buf_putc(out, '\n');
}

/* A set-up's commands have no numbers.  A watch that is being created is listed as its watcher. */
static bool is_listed_without_number(const struct job *j)
{
	return !j->number && (j->is_named || j->wait == WAIT_TO_STRIKE) && j->wait != WAIT_WATCHER;
}

void background_list(const struct shell *s, struct buf *out)
{
	size_t before = out->n, position = 0;

	for (size_t i = 0; i < s->bg.n; i++)
		if (is_listed_without_number(s->bg.v[i]))
			put_job(out, s->w, s->bg.v[i]);
	for (const struct job *j; (j = background_next(s, &position));)
		put_job(out, s->w, j);
	for (size_t i = 0; i < s->w->watches.n; i++) {
		const struct watch_client *c = &s->w->watches.v[i];

		if (!is_listed(c))
			continue;
		buf_printf(out, "w%-4" PRIu32 " %-9s ", c->number, watcher_status(c));
		if (strcmp(c->client, DEFAULT_CLIENT) != 0)
			put_client(out, c->client);
		buf_puts(out, c->informer ? "informer " : "watch ");
		print_name(out, c->shown);
		buf_putc(out, '\n');
	}
	if (out->n == before)
		buf_puts(out, "no background commands or watchers\n");
}

/* Starts the next item of a list in an error.  Returns false once the list is full. */
static bool start_item(struct buf *list, size_t *count)
{
	if (*count == NAMES_IN_ERROR)
		buf_puts(list, " and more; see `jobs`");
	else if (*count && *count < NAMES_IN_ERROR)
		buf_puts(list, ", ");
	return (*count)++ < NAMES_IN_ERROR;
}

/* NULL if there is none.  A helper, such as a lock's session, has no text and is no command. */
static const struct job *find_unnamed_command(const struct shell *s)
{
	for (size_t i = 0; i < s->bg.n; i++)
		if (!s->bg.v[i]->number && s->bg.v[i]->text.n)
			return s->bg.v[i];
	return NULL;
}

static void put_lack_of_names(struct buf *out, const struct shell *s)
{
	const struct job *unnamed = find_unnamed_command(s);

	if (unnamed && unnamed->client)
		buf_printf(out, "expected a client's name, such as %s", unnamed->client);
	else if (unnamed)
		buf_printf(out,
			   "%s is running, but has no name: start it with `as NAME`; r1, r2 and so "
			   "on count from a script's first `#?`",
			   unnamed->row->name);
	else
		buf_puts(out, "none is running");
}

/* Fails the job and returns true if several running commands have the name. */
static bool reject_shared_name(struct shell *s, struct job *j, struct bytes name)
{
	size_t count = background_named(s, name).count;

	if (count > 1)
		command_fail_own(
		    s, j, STATUS_BAD_ARGS,
		    "%zu running commands are named \"%.*s\": start each with a name of "
		    "its own, or use a name that `jobs` lists",
		    count, (int)name.n, name.p);
	return count > 1;
}

void background_reject(struct shell *s, struct job *j, struct bytes name)
{
	scoped(buf) list = {0};
	size_t position = 0, count = 0;

	if (reject_shared_name(s, j, name))
		return;
	for (const struct job *running; (running = background_next(s, &position));)
		if (start_item(&list, &count))
			buf_printf(&list, "r%" PRIu64 " (%s)", running->number, running->row->name);
	if (!count)
		put_lack_of_names(&list, s);
	command_fail_own(s, j, STATUS_BAD_ARGS, "unknown background command \"%.*s\": %s%s%s",
			 (int)name.n, name.p, count ? "expected " : "", buf_str(&list),
			 command_find_watcher(s, name) ? "; `unwatch` ends a watcher" : "");
}

/* Fails the job because no such watcher exists, and names those that do. */
static void background_reject_watcher(struct shell *s, struct job *j, struct bytes name)
{
	scoped(buf) list = {0};
	size_t count = 0;

	for (size_t i = 0; i < s->w->watches.n; i++)
		if (is_listed(&s->w->watches.v[i]) && start_item(&list, &count))
			buf_printf(&list, "w%" PRIu32, s->w->watches.v[i].number);
	command_fail_own(s, j, STATUS_BAD_ARGS, "unknown watcher \"%.*s\": %s%s", (int)name.n,
			 name.p, count ? "expected " : "none is running; `watch KEY` starts one",
			 buf_str(&list));
}

uint32_t command_watcher(struct shell *s, struct job *j, struct bytes name)
{
	uint32_t number = command_find_watcher(s, name);

	if (!number && !reject_shared_name(s, j, name))
		background_reject_watcher(s, j, name);
	j->watcher = number;
	return number;
}

uint32_t command_watcher_or_waiter(struct shell *s, struct job *j, struct bytes name)
{
	const struct job *waiter = background_named(s, name).job;

	if (command_find_watcher(s, name) || !waiter || !waiter->relay)
		return command_watcher(s, j, name);
	j->watcher = waiter->relay;
	return j->watcher;
}
