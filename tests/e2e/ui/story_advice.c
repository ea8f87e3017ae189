#include "story_advice.h"

#include <stdio.h>
#include <stdlib.h>

#include "claim.h"
#include "sim/cluster/client/obstacle.h"

struct trial {
	struct shell *sh;
	const struct world *before; /* as the sentence found it */
	const char *sentence, *failed;
};

/* The copy leaves the session's trace alone. */
static struct shell *copy_aside(struct shell *sh)
{
	struct shell *copy = shell_copy(sh);

	copy->trace = copy->w->trace = NULL;
	return copy;
}

/* Returns whether the command succeeded. */
static bool type(struct shell *sh, struct bytes command)
{
	struct buf err = {0};
	bool is_read = shell_begin(sh, command, &err) == SHELL_OK;

	while (shell_busy(sh))
		shell_step(sh);
	buf_free(&err);
	return is_read && !sh->exit_status;
}

static bool type_quoted_commands(const struct trial *t)
{
	for (const char *p = strchr(t->sentence, '`'); p; p = strchr(strchr(p + 1, '`') + 1, '`'))
		if (!type(t->sh, (struct bytes){p + 1, strcspn(p + 1, "`")}))
			return false;
	return true;
}

/* Probes the failed command's endpoint with a put.  An alarm rejects that, so under one the probe is a read,
 * unless a put had failed. */
static bool request_succeeds(const struct trial *t)
{
	const char *endpoints = strstr(t->failed, " --endpoints=");
	bool writes = !most_applied_member(t->before)->alarms.n || strstr(t->failed, "put ");
	char probe[64];

	snprintf(probe, sizeof probe, "%s%.15s", writes ? "put probe 1" : "get probe",
		 endpoints ? endpoints : "");
	return type(t->sh, bytes_of(probe));
}

static bool write_fails(const struct trial *t)
{
	return !type(t->sh, BYTES("put probe 1"));
}

static bool watch_lives(const struct trial *t)
{
	unsigned long number =
	    strtoul(strstr(t->sentence, "`resume w") + strlen("`resume w"), NULL, 10);
	const struct watch_client *k = world_watch(t->sh->w, (uint32_t)number);

	return k->state == WATCH_LIVE;
}

static bool write_has_arrived(const struct trial *t)
{
	const struct call *call = world_call(t->before, t->sh->explanation.call);

	return !call || call->due_ms <= t->sh->w->now_ms;
}

static bool has_leader(const struct trial *t)
{
	return sim_has_leader(t->sh->w);
}

static bool is_member(const struct world *w, const struct member *m)
{
	return membership_find(&most_applied_member(w)->membership, m->id) != NULL;
}

/* A deferred kill may strike, or the membership change, as the others resume. */
static bool has_no_fault(const struct trial *t)
{
	const struct world *w = t->sh->w;

	for (unsigned i = 1; i <= w->nmembers; i++) {
		const struct member *m = world_member(w, i);

		if (!is_member(t->before, m) || !is_member(w, m))
			continue;
		if (m->condition == MEMBER_PAUSED || m->condition == MEMBER_UNSTARTED ||
		    m->disk.delay_most_ms || m->disk.full || m->clock.rate_ppm)
			return false;
		for (unsigned k = 0; k <= t->before->nmembers; k++)
			if (w->cut[i][k] || w->cut[k][i] || link_is_set(&w->link[i][k]) ||
			    link_is_set(&w->link[k][i]))
				return false;
	}
	return true;
}

/* The first row whose words are in the sentence applies. */
static const struct {
	const char *words;
	bool (*result)(
	    const struct trial *t); /* after the sentence's commands; NULL: they succeed */
} promises[] = {
    {"a new request can succeed", request_succeeds},
    {"starts the watch again", watch_lives},
    {"lets the write arrive", write_has_arrived},
    {"renews it again", NULL},
    {"Undo the faults with ", has_no_fault},
    {"`wait leader`", has_leader},
    {"To replace S", NULL},
    {"starts it", NULL},
    {"no quorum to commit", write_fails},
    {"no write can be committed", write_fails},
    {"No voter is running", write_fails},
};

const char *story_advice_error(struct shell *sh, const char *sentence, const char *failed,
			       unsigned *followed)
{
	for (size_t i = 0; i < sizeof promises / sizeof *promises; i++) {
		if (!strstr(sentence, promises[i].words))
			continue;
		struct trial t = {copy_aside(sh), sh->w, sentence, failed};
		const char *problem = NULL;

		if (!type_quoted_commands(&t))
			problem = "names a command that fails";
		else if (promises[i].result && !promises[i].result(&t))
			problem = "does not have its result";
		shell_free(t.sh);
		++*followed;
		return problem;
	}
	return NULL;
}

/* A command that finds no fault to undo fails, and changes nothing. */
static void undo_all_faults(struct shell *sh)
{
	static const char *const repairs[] = {"disk --reset", "clock --reset", "resume-member",
					      "restart", "start"};
	char command[32];

	type(sh, BYTES("heal"));
	type(sh, BYTES("net --reset"));
	type(sh, BYTES("net client --reset"));
	for (size_t i = 0; i < sizeof repairs / sizeof *repairs; i++) {
		for (unsigned number = 1; number <= sh->w->nmembers; number++) {
			snprintf(command, sizeof command, "%s S%u", repairs[i], number);
			type(sh, bytes_of(command));
		}
	}
}

/* "Has not been committed" reads as final, so it may be said only of a write that is lost. */
static bool tells_loss(struct bytes text)
{
	static const char *const phrases[] = {"The write is lost", "will never be committed",
					      "was never delivered", "No log has the write",
					      "The write has not been committed"};

	for (size_t i = 0; i < sizeof phrases / sizeof *phrases; i++)
		if (bytes_find(text, bytes_of(phrases[i])))
			return true;
	return false;
}

bool story_lost_write_returns(struct shell *sh, struct bytes text, uint64_t call, unsigned *tried)
{
	if (!call || !tells_loss(text))
		return false;
	struct shell *copy = copy_aside(sh);

	undo_all_faults(copy);
	type(copy, BYTES("wait 5"));
	bool is_committed = call_is_committed(copy->w, call);

	shell_free(copy);
	++*tried;
	return is_committed;
}

void story_put_why(struct buf *out, struct shell *sh)
{
	struct shell *copy = copy_aside(sh);

	type(copy, BYTES("why"));
	buf_put_bytes(out, buf_bytes(&copy->out));
	shell_free(copy);
}
