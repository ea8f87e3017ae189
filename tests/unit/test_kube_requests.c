/* The API server asks etcd what a real one asked, reads and failed requests included.  A file of
 * tests/conformance/kube/requests has:
 *
 *   $ COMMAND          typed; `> TEXT` lines are its block.  {token} is the last continue token
 *                      that was printed, {x5} stands for xxxxx
 *   | PATTERN          what the command prints
 *   == WRITERS         from here on their requests count
 *   WRITER<tab>PATTERN its next request and etcd's answer; `...` where the recording ends
 *
 * Patterns are the shell's.  Revisions are left out, since a real cluster begins with more keys.
 */
#include <fnmatch.h>
#include <glob.h>
#include <inttypes.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#include "shell_help.h"

struct seen {
	uint64_t call;
	bool done;
	struct buf line; /* empty once it has been matched */
};

struct rig {
	const char *path;
	struct shell *s;
	const char *writers; /* NULL: the commands only prepare */
	struct buf command, token;
	uint64_t next_call;
	VEC(struct seen) seen;
	unsigned wrong;
};

static void put_key(struct buf *out, struct bytes key)
{
	for (size_t i = strlen("/registry/"); i < key.n; i++)
		buf_putc(out, key.p[i] ? key.p[i] : '+');
}

static void put_range(struct buf *out, const struct range_request *r)
{
	buf_puts(out, "range ");
	put_key(out, r->range.key);
	buf_puts(out, r->range.end.n ? " to " : "");
	put_key(out, r->range.end);
	buf_printf(out, " limit %" PRId64 "%s", r->limit, r->revision ? " at a revision" : "");
}

static void put_txn(struct buf *out, const struct txn_request *t)
{
	buf_printf(out, "if mod=%s %s ", t->compares->number ? "N" : "0",
		   t->success->kind == REQ_PUT ? "put" : "delete");
	put_key(out, t->compares->range.key);
	if (t->success->kind == REQ_PUT)
		buf_printf(out, " %zu bytes", t->success->put.value.n);
	buf_puts(out, t->nfailure ? " else get" : "");
}

static void put_answer(struct buf *out, const struct call *c)
{
	const struct response *r = c->response;
	int64_t seconds = (c->end_ms - c->start_ms + 500) / 1000;

	if (r->error && seconds)
		buf_printf(out, ": fails after %" PRId64 " s", seconds);
	else if (r->error)
		buf_printf(out, ": %s", error_text(r->error));
	else if (r->kind == REQ_RANGE)
		buf_printf(out, ": %zu of %" PRId64, r->range.n, r->range.count);
	else if (r->kind == REQ_TXN)
		buf_puts(out, r->txn.succeeded ? ": succeeded" : ": failed");
}

/* The world forgets finished calls, so this runs after each event. */
static void note_calls(struct rig *r)
{
	for (const struct call *c; (c = world_call(r->s->w, r->next_call)); r->next_call++) {
		struct seen s = {.call = c->id};
		if (fnmatch(r->writers, c->client, 0))
			continue;
		buf_printf(&s.line, "%s\t", c->client);
		if (c->req->kind == REQ_RANGE)
			put_range(&s.line, &c->req->range);
		else if (c->req->kind == REQ_TXN)
			put_txn(&s.line, &c->req->txn);
		vec_push(&r->seen, s);
	}
	for (size_t i = 0; i < r->seen.n; i++) {
		struct seen *s = &r->seen.v[i];
		const struct call *c = s->done ? NULL : world_call(r->s->w, s->call);
		if (c && c->state == CALL_DONE) {
			put_answer(&s->line, c);
			s->done = true;
		}
	}
}

static void add_text(struct rig *r, const char *text)
{
	for (; *text; text++) {
		if (strncmp(text, "{token}", 7) == 0) {
			buf_put_bytes(&r->command, buf_bytes(&r->token));
			text = strchr(text, '}');
		} else if (strncmp(text, "{x", 2) == 0) {
			for (long n = strtol(text + 2, NULL, 10); n > 0; n--)
				buf_putc(&r->command, 'x');
			text = strchr(text, '}');
		} else {
			buf_putc(&r->command, *text);
		}
	}
}

static void run_command(struct rig *r)
{
	static const char mark[] = "\"continue\":\"";
	struct buf err = {0};

	r->next_call = r->s->w->next_call;
	if (shell_begin(r->s, buf_bytes(&r->command), &err) != SHELL_OK)
		fail_msg("%s: %.70s: %s", r->path, r->command.p, buf_str(&err));
	while (shell_busy(r->s)) {
		shell_step(r->s);
		if (r->writers)
			note_calls(r);
	}
	const char *token = strstr(buf_str(&r->s->out), mark);

	if (token) {
		token += strlen(mark);
		buf_clear(&r->token);
		buf_put_bytes(&r->token, (struct bytes){token, strcspn(token, "\"")});
	}
	buf_clear(&r->command);
}

static void expect(struct rig *r, const char *pattern, const char *text)
{
	if (fnmatch(pattern, text, FNM_NOESCAPE) == 0)
		return;
	print_error("%s\n  recorded:  %s\n  simulated: %.500s\n", r->path, pattern, text);
	r->wrong++;
}

static void expect_request(struct rig *r, const char *line)
{
	struct bytes writer = {line, strcspn(line, "\t") + 1};
	bool any = strstr(line, "\t...");

	for (size_t i = 0; i < r->seen.n; i++) {
		struct buf *ours = &r->seen.v[i].line;
		if (!bytes_starts(buf_bytes(ours), writer))
			continue;
		expect(r, any ? "*" : line, ours->p);
		buf_clear(ours);
		if (!any)
			return;
	}
	expect(r, any ? "*" : line, "nothing");
}

static void take_line(struct rig *r, const char *line)
{
	if (*line == '>')
		buf_putc(&r->command, '\n');
	else if (r->command.n)
		run_command(r);
	if (*line == '$' || *line == '>')
		add_text(r, line + 2);
	else if (*line == '|')
		expect(r, line + 2, buf_str(&r->s->out));
	else if (*line == '=')
		r->writers = line + 3;
	else if (*line != '#')
		expect_request(r, line);
}

static unsigned count_differences(const char *path)
{
	struct rig r = {.path = path, .s = shell_with(3)};
	struct buf text = {0};
	char *rest = NULL;

	assert_int_equal(buf_read_file(&text, path), 0);
	for (char *line = strtok_r(text.p, "\n", &rest); line; line = strtok_r(NULL, "\n", &rest))
		take_line(&r, line);
	assert_true(r.seen.n && !r.command.n);
	for (size_t i = 0; i < r.seen.n; i++) {
		expect(&r, "", buf_str(&r.seen.v[i].line));
		buf_free(&r.seen.v[i].line);
	}
	vec_free(&r.seen);
	buf_free(&r.command);
	buf_free(&r.token);
	buf_free(&text);
	shell_free(r.s);
	return r.wrong;
}

static void etcd_gets_the_recorded_requests(void **)
{
	unsigned wrong = 0;
	glob_t found;

	assert_int_equal(glob("tests/conformance/kube/requests/*.txt", 0, NULL, &found), 0);
	for (size_t i = 0; i < found.gl_pathc; i++)
		wrong += count_differences(found.gl_pathv[i]);
	globfree(&found);
	assert_int_equal(wrong, 0);
}

int main(void)
{
	const struct CMUnitTest tests[] = {cmocka_unit_test(etcd_gets_the_recorded_requests)};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
