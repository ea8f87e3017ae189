#include "host.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cjson/cJSON.h>

#include "base/die.h"
#include "base/go/quote.h"
#include "base/os/monotonic.h"
#include "base/split.h"
#include "modes/web/state.h"
#include "modes/web/web.h"
#include "session/player/state.h"
#include "session/script/scope.h"
#include "tui/canvas/canvas.h"

enum { TURNS_BEFORE_STOP = 20 };

/* ---- the system: a simulated clock and no directories ---- */

static int64_t now_ms;

/* These two replace base/os/monotonic.c.  Each reading takes a millisecond. */
int64_t monotonic_ms(void)
{
	return ++now_ms;
}

int64_t monotonic_us(void)
{
	return monotonic_ms() * 1000;
}

/* The linker's --wrap sends the program's calls here.  The sanitizers need the real mkdir. */
int fail_mkdir(void) __asm__("__wrap_mkdir");
void *fail_opendir(void) __asm__("__wrap_opendir");

int fail_mkdir(void)
{
	errno = ENOENT;
	return -1;
}

void *fail_opendir(void)
{
	errno = ENOENT;
	return NULL;
}

static void set_environment(void)
{
	setenv("HOME", "/.", 1); /* as engine.js does */
	unsetenv("XDG_CONFIG_HOME");
	unsetenv("XDG_DATA_HOME");
	unsetenv("XDG_STATE_HOME");
}

/* ---- texts ---- */

void host_put(struct bytes text)
{
	char *room = web_room(text.n);

	if (text.n)
		memcpy(room, text.p, text.n);
}

void host_put_named(const char *name, struct bytes text)
{
	struct buf both = {0};

	buf_add(&both, name, strlen(name) + 1);
	buf_put_bytes(&both, text);
	host_put(buf_bytes(&both));
	buf_free(&both);
}

/* Reads each byte, so that the sanitizers check it. */
static void read_bytes(const void *p, size_t n)
{
	for (const volatile char *byte = p; n; n--)
		(void)*byte++;
}

static void read_text(const char *text)
{
	read_bytes(text, strlen(text));
}

/* ---- storage ---- */

static void store(struct host *h, const char *kind, const char *name, const char *text)
{
	buf_printf(&h->storage, "%s%c%s%c%s%c", kind, 0, name, 0, text, 0);
}

/* Calls `take` with the name and the text of each record of this kind. */
static void load(const struct host *h, const char *kind, void (*take)(const char *, struct bytes))
{
	struct bytes rest = buf_bytes(&h->storage), its_kind, name, text;

	while (bytes_split(&rest, 0, &its_kind) && bytes_split(&rest, 0, &name) &&
	       bytes_split(&rest, 0, &text))
		if (bytes_is(its_kind, kind))
			take(name.p, text);
}

static void take_solution(const char *name, struct bytes text)
{
	host_put_named(name, text);
	web_add_solution();
}

static void take_settings(const char *, struct bytes text)
{
	host_put_named("", text);
	web_add_file();
}

static void take_history(const char *, struct bytes text)
{
	host_put(text);
	web_add_history();
}

static void put_script(struct buf *out, const cJSON *branch)
{
	check_that(go_read_base64(out, bytes_of(cJSON_GetObjectItem(branch, "script")->valuestring),
				  NULL));
}

/* A counterexample in which the user has typed begins with `new`.  A reload keeps only its commands. */
static void strip_text_of_counterexample(struct buf *script)
{
	struct buf commands = {0}, err = {0};
	struct scope scope;

	if (!bytes_starts(buf_bytes(script), BYTES("new\n")))
		return;
	check_that(scope_parse(&scope, "branch", buf_bytes(script), &err));
	for (size_t i = 0; i < scope.items.n; i++) {
		const struct scope_item *it = &scope.items.v[i];

		if (it->kind == ITEM_COMMAND)
			buf_printf(&commands, "%.*s\n", (int)it->text.n, it->text.p);
	}
	scope_free(&scope);
	buf_free(&err);
	buf_free(script);
	*script = commands;
}

static bool has_same_script(const cJSON *stored, const cJSON *reopened)
{
	struct buf expected = {0}, actual = {0};

	put_script(&expected, stored);
	put_script(&actual, reopened);
	if (!bytes_eq(buf_bytes(&expected), buf_bytes(&actual)))
		strip_text_of_counterexample(&expected);
	bool is_same = bytes_eq(buf_bytes(&expected), buf_bytes(&actual));

	buf_free(&expected);
	buf_free(&actual);
	return is_same;
}

static bool has_same_scripts(const char *stored, const char *reopened)
{
	cJSON *a = cJSON_Parse(stored), *b = cJSON_Parse(reopened);
	const cJSON *x = cJSON_GetObjectItem(a, "branches")->child;
	const cJSON *y = cJSON_GetObjectItem(b, "branches")->child;

	while (x && y && has_same_script(x, y)) {
		x = x->next;
		y = y->next;
	}
	bool is_same = !x && !y;

	cJSON_Delete(a);
	cJSON_Delete(b);
	return is_same;
}

static void take_work(const char *, struct bytes text)
{
	host_put(text);
	if (!web_open_lesson(0))
		fprintf(stderr, "the stored work does not open: %s\n", web_error());
	else if (!has_same_scripts(text.p, web_lesson(true)))
		fprintf(stderr, "stored:\n%s\nreopened:\n%s\n", text.p, web_lesson(true));
	else
		return;
	abort();
}

/* Appends a branch's commands, or only the typed ones.  A command's own lines may contain newlines, so each
 * ends with \1. */
static void put_commands(struct buf *out, const struct branch *b, bool only_typed)
{
	for (size_t i = 0; i < b->inputs.n; i++) {
		const struct input *in = b->inputs.v[i];

		if (in->kind == ITEM_COMMAND && (in->typed || !only_typed))
			buf_printf(out, "%s\1", in->text);
	}
}

static bool has_in_order(const struct branch *b, struct bytes typed)
{
	struct buf commands = {0};
	struct bytes wanted, command;
	bool found = true;

	put_commands(&commands, b, false);
	for (struct bytes rest = buf_bytes(&commands); found && bytes_split(&typed, '\1', &wanted);)
		for (found = false; !found && bytes_split(&rest, '\1', &command);)
			found = bytes_eq(command, wanted);
	buf_free(&commands);
	return found;
}

/* What was typed in one branch before the reload must be in one branch after it. */
static void check_typed(const char *name, struct bytes typed)
{
	const struct player *p = page.app.p;

	for (size_t i = 0; i < p->branches.n; i++)
		if (has_in_order(p->branches.v[i], typed))
			return;
	fprintf(stderr, "the commands of branch %s are lost:\n%s\nreopened:\n%s\n", name, typed.p,
		web_lesson(true));
	abort();
}

void host_store_work(struct host *h)
{
	const struct player *p = page.app.p;
	struct buf typed = {0};

	if (web_is_busy())
		web_stop();
	store(h, "work", "", web_lesson(true));
	for (size_t i = 0; i < p->branches.n; i++) {
		buf_clear(&typed);
		put_commands(&typed, p->branches.v[i], true);
		store(h, "typed", p->branches.v[i]->name, buf_str(&typed));
	}
	buf_free(&typed);
}

/* ---- the page ---- */

static void add_page_source(void)
{
	struct buf source = {0};

	check_that(buf_read_file(&source, "src/modes/web/page.html") == 0);
	host_put(buf_bytes(&source));
	web_page();
	buf_free(&source);
}

void host_start(struct host *h)
{
	set_environment();
	load(h, "solution", take_solution);
	load(h, "settings", take_settings);
	web_begin();
	load(h, "history", take_history);
	add_page_source();
	read_text(web_legend());
	load(h, "work", take_work);
	load(h, "typed", check_typed);
	host_update(h);
}

static void empty_outbox(struct host *h)
{
	for (; web_outbox_kind()[0]; web_outbox_next()) {
		read_bytes(web_outbox_text(), web_outbox_size());
		if (strcmp(web_outbox_kind(), "download") != 0)
			store(h, web_outbox_kind(), web_outbox_name(), web_outbox_text());
	}
}

static void show(struct host *h)
{
	empty_outbox(h);
	read_text(web_styles(false));
	read_bytes(web_draw(h->columns, h->rows),
		   (size_t)(h->columns * h->rows) * sizeof(struct cell));
	if (web_line_column() >= 0)
		check_that(web_line_cursor() <= strlen(web_line_text()));
	if (!web_is_busy())
		read_text(web_words());
}

void host_update(struct host *h)
{
	for (int turn = 0; web_is_busy(); turn++) {
		if (turn >= TURNS_BEFORE_STOP) {
			show(h);
			web_stop();
		}
		web_go_on();
	}
	show(h);
}

void host_wait(struct host *h, int ms)
{
	now_ms += ms;
	if (web_due() >= 0)
		web_go_on();
	host_update(h);
}
