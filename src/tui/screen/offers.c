#include "tui/screen/offers.h"

#include <ctype.h>
#include <inttypes.h>
#include <wctype.h>

#include "commands/simulator/interrupt.h"
#include "commands/why/story/narrative.h"
#include "shell/interpreter/background.h"
#include "tui/model/lease_life.h"

/* What a command's arguments can name. */
struct target {
	unsigned states; /* enum offer_state, or-ed */
	struct buf name; /* one word of a line */
	int64_t number;	 /* a revision, the seconds until a lease has expired, or its job */
};

/* ---- the target ---- */

/* The length of the character at the start of the text if it means nothing to the reader; else 0. */
static size_t plain_length(struct bytes text)
{
	uint32_t code;
	int length = text.n ? utf8_decode(text.p, text.n, &code) : 0;

	if (length == 1)
		return code && (isalnum((int)code) || strchr("/_.:-", (int)code));
	return length && iswalnum((wint_t)code) ? (size_t)length : 0;
}

/* In quotes, unless it has only such characters. */
static void put_key_word(struct buf *out, struct bytes key)
{
	size_t plain = 0;

	for (size_t n; (n = plain_length(bytes_from(key, plain)));)
		plain += n;
	buf_puts(out, key.n && key.p[0] == '-' ? "-- " : "");
	if (plain == key.n)
		buf_put_bytes(out, key);
	else
		words_put_quoted(out, key);
}

static unsigned states_of_member(const struct world *w, const struct member *m)
{
	bool is_cut = false;

	for (unsigned i = 0; i <= w->nmembers; i++)
		is_cut = is_cut || w->cut[m->number][i] || w->cut[i][m->number];
	if (m->condition == MEMBER_REMOVED || m->condition == MEMBER_ABSENT)
		return 0;
	unsigned states = is_cut ? OFFER_CUT_OFF_MEMBER : 0;

	if (!is_cut && w->nmembers > 1 && member_role(m) != ROLE_DOWN)
		states |= OFFER_CONNECTED_MEMBER;
	if (m->condition == MEMBER_PAUSED)
		states |= OFFER_PAUSED_MEMBER;
	return states | (member_role(m) == ROLE_DOWN ? OFFER_DOWN_MEMBER : OFFER_RUNNING_MEMBER);
}

static unsigned states_of_watcher(const struct watch_client *k)
{
	if (k->actor || k->outside)
		return 0;
	if (k->state == WATCH_IS_CANCELED)
		return OFFER_WATCHER;
	return OFFER_WATCHER |
	       (k->state == WATCH_IS_CUT ? OFFER_CUT_WATCHER : OFFER_CONNECTED_WATCHER);
}

/* N of the background command rN that renews the lease; 0 if none does. */
static uint64_t renewing_job(const struct shell *sh, int64_t lease)
{
	size_t position = 0;

	for (const struct job *j; (j = background_next(sh, &position));)
		if (job_renewed_lease(j) == lease)
			return j->number;
	return 0;
}

static void read_lease(struct target *t, const struct scene *s)
{
	struct lease_life life;

	lease_life_read(&life, s->p, s->selection.id);
	buf_printf(&t->name, "%" PRIx64, (uint64_t)life.id);
	t->states = life.lease ? OFFER_LEASE : 0;
	t->number = life.lease ? (int64_t)renewing_job(player_shell(s->p), life.id) : 0;
	if (t->number) {
		t->states |= OFFER_RENEWED_LEASE;
	} else if (life.left_ms > 0 && !s->v->clients) {
		t->states |= OFFER_TIMER;
		t->number = lease_life_wait_seconds(&life);
	}
}

static void read_row(struct target *t, const struct scene *s, const struct row *row)
{
	enum { KEY_MAX = 1024 }; /* bytes; a longer one would not fit the prompt */
	int64_t compacted = scene_store_member(s)->store.compact_rev;

	if (row_key(row).n > KEY_MAX)
		return;
	put_key_word(&t->name, row_key(row));
	t->number = row->main;
	if (s->selection.kind == SELECT_KEY)
		t->states = OFFER_KEY | (row_is_tombstone(row) ? 0 : OFFER_EXISTING_KEY);
	else if (row->main >= compacted)
		t->states =
		    OFFER_READABLE_REVISION | (row->main > compacted ? OFFER_NEW_REVISION : 0);
}

static void read_member(struct target *t, const struct scene *s)
{
	enum { ELECTION_SECONDS = 3 };

	buf_printf(&t->name, "S%" PRId64, s->selection.id);
	t->states = states_of_member(s->w, world_member(s->w, (unsigned)s->selection.id));
	if (t->states & OFFER_CUT_OFF_MEMBER && t->states & OFFER_RUNNING_MEMBER &&
	    !s->v->clients) {
		t->states |= OFFER_TIMER;
		t->number = ELECTION_SECONDS;
	}
}

static struct target target_of(const struct scene *s)
{
	struct target t = {0};

	if (s->selection.kind == SELECT_MEMBER) {
		read_member(&t, s);
	} else if (s->selection.kind == SELECT_WATCHER) {
		buf_printf(&t.name, "w%" PRId64, s->selection.id);
		t.states = states_of_watcher(world_watch(s->w, (uint32_t)s->selection.id));
	} else if (s->selection.kind == SELECT_LEASE) {
		read_lease(&t, s);
	} else if (s->touch.nrows) {
		read_row(&t, s, s->touch.rows->row);
	}
	if (!world_leader(s->w) && !narrative_lacks_quorum(s->w) && !s->v->clients &&
	    !s->w->sole_endpoint)
		t.states |= OFFER_NO_LEADER;
	return t;
}

/* ---- the lines ---- */

static void put_line(struct buf *out, const struct command_row *row, const char *arguments,
		     const struct target *t)
{
	buf_printf(out, "%s%s", row->name, arguments[0] ? " " : "");
	for (const char *p = arguments; *p; p++)
		if (*p == '@')
			buf_put_bytes(out, buf_bytes(&t->name));
		else if (*p == '#')
			buf_put_i64(out, t->number);
		else
			buf_putc(out, *p);
}

/* A missing word is tried as "x". */
static bool is_allowed(const struct scene *s, struct bytes line)
{
	scoped(command_line) l = {0};
	scoped(buf) text = {0}, ignored = {0};

	buf_put_bytes(&text, line);
	buf_puts(&text, line.p[line.n - 1] == ' ' ? "x" : "");
	return command_line_read(&l, buf_bytes(&text), &ignored) &&
	       attempt_accepts(player_attempt(s->p), player_shell(s->p), &l, &ignored);
}

static struct buf *add(struct offers *o, const char *hint)
{
	o->v[o->n].hint = hint;
	return &o->v[o->n++].line;
}

static void add_commands(struct offers *o, const struct scene *s, const struct target *t)
{
	for (size_t i = 0; i < command_count(); i++) {
		const struct command_row *row = command_at(i);

		for (size_t k = 0; k < COMMAND_OFFERS && o->n < OFFERS_MAX; k++) {
			if (!(row->offers[k].state & t->states))
				continue;
			struct buf *line = add(o, row->offers[k].hint);

			put_line(line, row, row->offers[k].arguments, t);
			if (!is_allowed(s, buf_bytes(line)))
				buf_free(&o->v[--o->n].line);
		}
	}
}

void offers_read(struct offers *o, const struct scene *s)
{
	*o = (struct offers){0};
	if (!s->selection.kind)
		return;
	size_t input = selection_step_input(s->selection, &s->touch, s->p);
	struct target t = target_of(s);

	buf_puts(add(o, "show it in full"), "details");
	if (input != NO_INPUT && !s->v->clients)
		buf_printf(add(o, "go to its step"), "goto %zu", player_step_of_input(s->p, input));
	if (!player_submission(s->p).is_counterexample)
		add_commands(o, s, &t);
	buf_free(&t.name);
}

void offers_free(struct offers *o)
{
	for (size_t i = 0; i < o->n; i++)
		buf_free(&o->v[i].line);
}
