/* Splits a text into phrases, and checks each by its form. */
#include "whatif_claims.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>

#include <cmocka.h>

#include "base/text.h"
#include "shell/interpreter/table.h"
#include "sim/invariants/check.h"

static uint32_t findings_of_subject(const struct claim *c, const struct replay *r)
{
	return findings_of(r, c->table->baseline) >> (FINDING_BITS * c->subject);
}

bool claim_some(const struct claim *c, uint32_t findings)
{
	for (size_t i = 0; i < c->table->replays.n; i++)
		if ((findings_of_subject(c, c->table->replays.v[i]) & findings) == findings)
			return true;
	return false;
}

static bool is_true(struct claim *c, const struct form *f)
{
	if (f->holds && !f->holds(c))
		return false;
	for (size_t i = 0; i < sizeof f->some / sizeof *f->some; i++)
		if ((f->some[i] && !claim_some(c, f->some[i])) ||
		    (f->none[i] && claim_some(c, f->none[i])))
			return false;
	return (findings_of_subject(c, c->r) & (f->is | f->is_not)) == f->is;
}

/* Returns the length of the phrase at the start of the text, with its punctuation; 0 if it has another form. */
static size_t match(struct claim *c, struct form *f, const char *text)
{
	regmatch_t found[CLAIM_FIELDS];

	if (!f->is_compiled) {
		struct buf pattern = {0};

		buf_printf(&pattern, "^%s([,;.]? |\\.?$)", f->pattern);
		assert_int_equal(regcomp(&f->regex, pattern.p, REG_EXTENDED), 0);
		f->is_compiled = true;
		buf_free(&pattern);
	}
	if (regexec(&f->regex, text, CLAIM_FIELDS, found, 0) != 0)
		return 0;
	for (size_t i = 1; i < CLAIM_FIELDS; i++) {
		bool is_set = i < f->regex.re_nsub && found[i].rm_so >= 0;

		snprintf(c->field[i], REPLAY_TEXT, "%.*s", (int)(found[i].rm_eo - found[i].rm_so),
			 is_set ? text + found[i].rm_so : "");
		c->n[i] = strtoull(c->field[i] + strcspn(c->field[i], "0123456789"), NULL, 10);
	}
	return (size_t)found[0].rm_eo;
}

void claim_check_text(struct claim *c, struct form *forms, const char *text)
{
	for (const char *at = text; *at;) {
		struct form *f = forms;
		size_t n = 0;

		while (f->pattern && !(n = match(c, f, at)))
			f++;
		if (!n)
			fail_msg("\"%s\" has no check in: %s", at, text);
		if (!is_true(c, f))
			fail_msg("\"%.*s\" is false in: %s\n%s", (int)n, at, text,
				 c->r->output.n ? c->r->output.p : "");
		at += n;
	}
}

/* --- shared conditions */

bool claim_is_time(const char *text, int64_t ms)
{
	struct buf clock = {0};

	time_put_clock(&clock, ms);
	bool is_equal = ms >= 0 && strcmp(text, buf_str(&clock)) == 0;

	buf_free(&clock);
	return is_equal;
}

bool claim_about_first(struct claim *c)
{
	c->subject = WHATIF_FIRST;
	return true;
}

bool claim_about_second(struct claim *c)
{
	c->subject = WHATIF_SECOND;
	return c->r->own[WHATIF_SECOND] != 0;
}

/* A get with several keys asks for the prefix "k". */
static bool had_keys_at(const struct claim *c, uint64_t keys, uint64_t revision)
{
	struct row_list rows = {0};
	enum error e =
	    mvcc_range(&replay_newest(c->r->sh->w)->store,
		       (struct key_range){BYTES("k"), BYTES("l")}, (int64_t)revision, 0, &rows);

	vec_free(&rows.rows);
	return !e && rows.count == (int64_t)keys;
}

bool claim_has_read(struct claim *c)
{
	uint32_t findings = findings_of_subject(c, c->r);
	struct buf read = {0};

	if (findings & SUCCEEDED)
		finding_put_read(&read, c->r, replay_own(c->r, c->subject));
	bool is_equal = strcmp(buf_str(&read), c->field[1]) == 0;

	buf_free(&read);
	return is_equal && (!c->n[2] || had_keys_at(c, c->n[1], c->n[2])) &&
	       !c->field[3][0] == !(findings & STALE);
}

bool claim_nobody_holds(struct claim *c)
{
	for (size_t i = 0; i < REPLAY_COMMANDS; i++)
		if (finding_holds(c->r, &c->r->clients[i]))
			return false;
	return true;
}

/* The fields from `first` on are those of HOLDER. */
static bool is_holder(const struct claim *c, size_t first)
{
	const struct replay_client *client = finding_client(c->r, c->field[first]);

	return finding_holds(c->r, client) &&
	       strcmp(client->row->holds, c->field[first + 1]) == 0 &&
	       bytes_is(finding_lock(client), c->field[first + 2]);
}

bool claim_are_holders(struct claim *c)
{
	enum { SECOND_HOLDER = 5, TOTAL = 9 };
	size_t named = c->field[SECOND_HOLDER][0] ? 2 : 1;

	return is_holder(c, 1) && (named == 1 || is_holder(c, SECOND_HOLDER)) &&
	       finding_other_holders(c->r) == (c->n[TOTAL] ? c->n[TOTAL] : named);
}

bool claim_lease_lives(struct claim *c)
{
	return lessor_find(&replay_newest(c->r->sh->w)->lessor, (int64_t)c->n[1]) != NULL;
}

bool claim_watcher_gets_more(struct claim *c)
{
	return finding_of_watcher(c->r, c->n[1]) == GOT_MORE;
}

bool claim_watcher_is_canceled(struct claim *c)
{
	return finding_of_watcher(c->r, c->n[1]) == GOT_CANCELED;
}

bool claim_is_violation(struct claim *c)
{
	const struct violation *v = shell_violation(c->r->sh);

	return v && (!c->field[1][0] || strcmp(v->rule, c->field[1]) == 0);
}
