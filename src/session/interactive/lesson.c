#include "session/interactive/lesson.h"

#include <stdio.h>
#include <string.h>

#include <cjson/cJSON.h>

#include "base/text.h"
#include "base/go/quote.h"
#include "etcd/api/version.h"
#include "session/interactive/exercises.h"
#include "session/interactive/session_state.h"
#include "session/interactive/write/typed_lesson.h"
#include "session/script/migrate.h"
#include "session/script/naming.h"
#include "shell/output/html.h"
#include "session/exercise/open.h"
#include "session/exercise/without_answers.h"
#include "session/player/excerpt.h"
#include "session/player/exercises.h"
#include "session/player/lessons.h"
#include "session/player/whatif.h"
#include "session/script/rows.h"

/* ---- as text ---- */

/* A string of JSON that can stand in a page: safe text, and no character that begins a mark or is
 * outside ASCII. */
static void put_string(struct buf *out, const char *text)
{
	scoped(buf) safe = {0};
	uint32_t code = 0;

	text_safe(&safe, bytes_of(text), false);
	buf_putc(out, '"');
	for (size_t i = 0; i < safe.n;) {
		int n = utf8_decode(safe.p + i, safe.n - i, &code);
		i += n > 0 ? (size_t)n : 1;
		if (code > 0xffff)
			buf_printf(out, "\\u%04x\\u%04x", 0xd7c0 + (code >> 10),
				   0xdc00 + (code & 0x3ff));
		else if (code < ' ' || code > '~' || strchr("\"\\<&", (int)code))
			buf_printf(out, "\\u%04x", code);
		else
			buf_putc(out, (char)code);
	}
	buf_putc(out, '"');
}

/* Returns k, or for a branch in a counterexample, which `submit` finds again, that of its program. */
static size_t outside_counterexample(const struct player *p, size_t k)
{
	while (player_is_in_counterexample(p, k))
		k = player_branch_line(p, k).parent;
	return k;
}

static size_t current_branch(const struct player *p)
{
	size_t k = 0;

	while (strcmp(player_branch_at(p, k), player_branch_name(p)) != 0)
		k++;
	return outside_counterexample(p, k);
}

static bool is_written(const struct player *p, size_t i)
{
	return !player_is_in_counterexample(p, i) || player_has_typed_in(p, i);
}

/* The number of branch i among those that are written. */
static size_t written_number(const struct player *p, size_t i)
{
	size_t number = 0;

	while (i-- > 0)
		number += is_written(p, i);
	return number;
}

static bool narrates(const struct scope_item *it)
{
	return it->kind == ITEM_NARRATION || scope_item_is_say(it);
}

static void put_item(struct buf *out, const struct scope_item *it)
{
	buf_puts(out, it->kind == ITEM_QUESTION ? "#? " : it->kind == ITEM_NARRATION ? "# " : "");
	buf_put_bytes(out, it->text);
}

/* Removes the answers, and the narration of steps with a question, which gives them away.  Each
 * becomes an empty line, so that positions stay valid. */
static void remove_answers(struct buf *script)
{
	struct buf kept = {0}, ignored = {0};
	struct scope scope;
	bool asked = false;

	scope_parse(&scope, "lesson", buf_bytes(script), &ignored);
	for (size_t i = 0; i < scope.items.n; i++) {
		const struct scope_item *it = &scope.items.v[i];
		if (it->kind == ITEM_QUESTION)
			asked = it->text.n > 0;
		if (it->kind != ITEM_ANSWER && !(narrates(it) && asked))
			put_item(&kept, it);
		buf_putc(&kept, '\n');
	}
	scope_free(&scope);
	buf_free(&ignored);
	buf_free(script);
	*script = kept;
}

static void put_annotations(struct buf *out, const struct player *p, size_t branch)
{
	size_t places = player_own_inputs(p, branch) + (branch == 0); /* main has the opening too */
	bool has_any = false;

	for (size_t left = places; left-- > 0;) {
		struct bytes lines = player_annotations(p, branch, left);

		if (!lines.n)
			continue;
		buf_puts(out, has_any ? ", " : ", \"annotations\": [");
		buf_printf(out, "{\"left\": %zu, \"script\": \"", left);
		go_put_base64(out, lines);
		buf_puts(out, "\"}");
		has_any = true;
	}
	if (has_any)
		buf_putc(out, ']');
}

/* Only the first branch begins a cluster without a command. */
static void name_version_in_branch(struct buf *script, bool is_first, unsigned version)
{
	if (is_first)
		name_version(script, version);
	else
		name_version_in_commands(script, version);
}

/* A session that was restored from an old journal has another default than the page. */
static void put_script(struct buf *out, const struct player *p, size_t branch, struct buf *script)
{
	if (player_default_version(p) != ETCD_DEFAULT)
		name_version_in_branch(script, branch == 0, player_default_version(p));
	go_put_base64(out, buf_bytes(script));
}

static void put_branch(struct buf *out, const struct player *p, size_t i,
		       enum lesson_content content)
{
	size_t parent =
	    i ? written_number(p, outside_counterexample(p, player_branch_line(p, i).parent)) : 0;
	scoped(buf) script = {0};
	size_t left = player_write_own(p, i, &script);

	if (content == LESSON_WITHOUT_ANSWERS)
		remove_answers(&script);
	buf_printf(out, "%s{\"parent\": %zu, \"left\": %zu, \"script\": \"", i ? ", " : "", parent,
		   left);
	put_script(out, p, i, &script);
	buf_putc(out, '"');
	if (content != LESSON_WITHOUT_ANSWERS)
		put_annotations(out, p, i);
	buf_putc(out, '}');
}

static void put_exercise(struct buf *out, const struct exercise *e, enum lesson_content content)
{
	scoped(buf) text = {0};

	if (content == LESSON_WITHOUT_ANSWERS)
		exercise_put_without_answers(&text, e);
	else
		buf_put_bytes(&text, e->source);
	buf_puts(out, ", \"exercise\": {\"script\": \"");
	go_put_base64(out, buf_bytes(&text));
	buf_puts(out, "\"}");
}

/* An exercise that is handed out starts again: what was typed may be its solution. */
static void put_without_attempt(struct buf *out, const struct player *p, const struct exercise *e,
				bool keeps_loaded)
{
	scoped(buf) script = {0};
	size_t left = keeps_loaded ? player_write_loaded(p, &script) : 0;

	if (!left)
		buf_printf(&script, "exercise %s\n", e->name);
	buf_puts(out, ", \"branches\": [{\"parent\": 0, \"left\": 0, \"script\": \"");
	put_script(out, p, 0, &script);
	buf_printf(out, "\"}], \"here\": 0, \"left\": %zu, \"event\": 0", left);
}

/* Places are counted from the end: in front a script may have got a line with the settings. */
static void put_branches(struct buf *out, const struct player *p, enum lesson_content content,
			 bool is_submitted)
{
	struct branch_line here = player_branch_line(p, current_branch(p));

	if (content == LESSON_WITHOUT_ANSWERS)
		here = (struct branch_line){.inputs_ahead = player_inputs_after_set_up(p)};
	buf_puts(out, ", \"branches\": [");
	for (size_t i = 0; i < player_branches(p); i++)
		if (is_written(p, i))
			put_branch(out, p, i, content);
	buf_puts(out, is_submitted ? "], \"submitted\": true" : "]");
	buf_printf(out, ", \"here\": %zu, \"left\": %zu, \"event\": %llu",
		   written_number(p, current_branch(p)), here.inputs_ahead,
		   (unsigned long long)here.event);
}

static void put_table(struct buf *out, const struct player *p)
{
	scoped(buf) line = {0};
	size_t branch = player_put_whatif_behind_run(p, &line);

	if (branch != SIZE_MAX && is_written(p, branch)) {
		struct branch_line place = player_branch_line(p, branch);

		buf_printf(out,
			   ", \"whatif\": {\"branch\": %zu, \"left\": %zu, \"event\": %llu, "
			   "\"script\": \"",
			   written_number(p, branch), place.inputs_ahead,
			   (unsigned long long)place.event);
		go_put_base64(out, buf_bytes(&line));
		buf_puts(out, "\"}");
	}
}

static void put_name(struct buf *out, const struct player *p)
{
	scoped(buf) name = {0};

	typed_lesson_put_title(&name, p);
	if (!name.n)
		return;
	buf_puts(out, ", \"name\": ");
	put_string(out, buf_str(&name));
}

void lesson_write(struct player *p, enum lesson_content content, struct buf *out)
{
	struct player *written = content == LESSON_ALL_BRANCHES ? p : player_excerpt(p);
	const struct exercise *e = player_first_exercise(p);
	size_t typed = player_inputs_after_loaded(written);
	bool is_worked = e && typed != SIZE_MAX && content != LESSON_WITHOUT_ANSWERS;

	buf_puts(out, "{\"format\": 3, ");
	if (is_worked)
		buf_printf(out, "\"typed\": %zu, ", content == LESSON_LOADED_SCRIPT ? 0 : typed);
	buf_puts(out, "\"title\": ");
	put_string(out, player_lesson_title(p));
	if (content == LESSON_ALL_BRANCHES)
		put_name(out, p);
	if (e)
		put_exercise(out, e, content);
	if (e && content > LESSON_CURRENT)
		put_without_attempt(out, written, e, is_worked);
	else
		put_branches(out, written, content,
			     player_submission(p).result && player_has_solved(p));
	if (content == LESSON_ALL_BRANCHES)
		put_table(out, p);
	buf_putc(out, '}');
	if (written != p)
		player_free_excerpt(written);
}

/* ---- reading ---- */

/* 0 where there is none. */
static size_t number_of(const cJSON *object, const char *name)
{
	double n = cJSON_GetNumberValue(cJSON_GetObjectItem(object, name));

	return n > 0 && n < UINT32_MAX ? (size_t)n : 0;
}

static bool script_of(const cJSON *branch, struct buf *out)
{
	const char *text = cJSON_GetStringValue(cJSON_GetObjectItem(branch, "script"));

	return text && go_read_base64(out, bytes_of(text), NULL);
}

/* A page puts its own exercise, with its format, in place of that of an older attempt. */
static bool commands_of(const cJSON *lesson, const cJSON *branch, struct buf *out)
{
	bool ok = script_of(branch, out);

	migrate_lines(out, !number_of(lesson, "format") && !number_of(branch, "format"));
	return ok;
}

static const cJSON *first_annotation(const cJSON *branch)
{
	return cJSON_GetArrayItem(cJSON_GetObjectItem(branch, "annotations"), 0);
}

static bool branch_commands(const cJSON *lesson, const cJSON *branch, struct buf *out)
{
	enum { LAST_FORMAT_WITH_OLD_DEFAULT = 2 };
	bool is_first = branch == cJSON_GetArrayItem(cJSON_GetObjectItem(lesson, "branches"), 0);
	bool ok = commands_of(lesson, branch, out);
	bool is_old = number_of(lesson, "format") <= LAST_FORMAT_WITH_OLD_DEFAULT;
	unsigned version = is_old ? ETCD_OLD_DEFAULT : ETCD_DEFAULT;

	if (is_old)
		name_version_in_branch(out, is_first, version);
	/* An empty script cannot be loaded. */
	if (ok && is_first && !out->n && (first_annotation(branch) || branch->next))
		buf_printf(out, "set etcd %s\n", etcd_release(version)->name);
	return ok;
}

/* Goes to the place that "left" and "event" say, in the branch whose number stands under `which`. */
static void go_to(struct player *p, const cJSON *object, const char *which)
{
	size_t branch = number_of(object, which), left = number_of(object, "left");

	if (branch < player_branches(p))
		player_switch(p, player_branch_at(p, branch));
	size_t end = player_end(p).input;
	if (left <= end)
		player_seek(p, (struct player_position){end - left, number_of(object, "event")});
}

/* The branch must be the current one, and the newest. */
static bool restore_annotations(struct session *s, const cJSON *branch, struct buf *err)
{
	scoped(buf) lines = {0};
	bool ok = true;

	for (const cJSON *a = first_annotation(branch); ok && a; a = a->next) {
		buf_clear(&lines);
		ok = script_of(a, &lines) &&
		     player_restore_annotations(s->player, number_of(a, "left"), buf_bytes(&lines));
		s->has_annotations |= ok;
	}
	if (!ok)
		buf_puts(err, "invalid session data: expected annotations that begin with #");
	return ok;
}

/* The index of the last item that is not a `set`; SIZE_MAX if there is none. */
static size_t last_before_settings(const struct scope *scope)
{
	for (size_t i = scope->items.n; i-- > 0;) {
		const struct command_row *row = command_row_of(scope->items.v[i].text);

		if (!row || !row->sets)
			return i;
	}
	return SIZE_MAX;
}

/* The index of the question with which a run of whatif begins; the number of items if none does.  Only
 * a counterexample has questions too, and it follows a `new`. */
static size_t start_of_run(const struct scope *scope)
{
	size_t i = command_row_of(scope_first_command(scope)) == &cmd_new ? scope->items.n : 0;

	while (i < scope->items.n && scope->items.v[i].kind != ITEM_QUESTION)
		i++;
	return i;
}

/* Types a branch's commands again where it left its parent. */
static bool type_branch(struct player *p, const cJSON *lesson, const cJSON *branch, struct buf *err)
{
	scoped(buf) text = {0};
	size_t commands = 0;
	scoped(command_line) line = {0};
	scoped(scope) scope = {0};
	bool ok = branch_commands(lesson, branch, &text) &&
		  scope_parse(&scope, "branch", buf_bytes(&text), err);
	size_t last = last_before_settings(&scope), run = start_of_run(&scope);

	go_to(p, branch, "parent");
	player_keep_branch(p);
	for (size_t i = 0; ok && i < run; i++)
		if (scope.items.v[i].kind == ITEM_COMMAND) {
			/* A final `stepping` was typed, so it must leave the lesson.  An earlier
			 * one may have been inserted by the player. */
			player_reset_stepping(p, i == last);
			ok = command_line_read(&line, scope.items.v[i].text, err) &&
			     player_replay_in_branch(p, &line, commands == 0, err);
			commands++;
		}
	if (ok && run < scope.items.n)
		ok = player_restore_whatif_run(p, &scope, run, err);
	else if (ok && !commands && !player_at(p).event)
		player_begin_empty_branch(p);
	return ok;
}

static void add_exercise(struct session *s, const cJSON *lesson)
{
	scoped(buf) text = {0};

	if (commands_of(lesson, cJSON_GetObjectItem(lesson, "exercise"), &text))
		catalog_add(&s->exercises, exercise_load_stored("exercise", buf_bytes(&text)));
}

/* The verdict on a program is no part of its script, so the search runs again. */
static void submit_again(struct player *p, const cJSON *lesson)
{
	if (cJSON_IsTrue(cJSON_GetObjectItem(lesson, "submitted")) &&
	    attempt_takes_program(player_attempt(p)))
		player_submit(p);
}

static void make_table_again(struct player *p, const cJSON *table)
{
	scoped(buf) line = {0};

	if (script_of(table, &line)) {
		go_to(p, table, "branch");
		player_restore_whatif_table(p, buf_bytes(&line));
	}
}

/* Only its title tells stored free play from a script without questions. */
static bool load_first_branch(struct session *s, const char *title, struct bytes script,
			      struct buf *err)
{
	if (!session_load_text(s, title, script, err))
		return false;
	if (strcmp(title, TITLE_OF_FREE_PLAY) == 0)
		player_resume_free_play(s->player);
	return true;
}

static size_t typed_inputs(const cJSON *lesson)
{
	return cJSON_HasObjectItem(lesson, "typed") ? number_of(lesson, "typed") : SIZE_MAX;
}

bool lesson_open(struct session *s, struct bytes text, struct buf *err)
{
	cJSON *root = cJSON_ParseWithLength(text.p, text.n);
	const char *title = cJSON_GetStringValue(cJSON_GetObjectItem(root, "title"));
	const cJSON *branch = cJSON_GetArrayItem(cJSON_GetObjectItem(root, "branches"), 0);
	scoped(buf) script = {0};
	bool ok = title && branch_commands(root, branch, &script);

	if (!ok)
		buf_puts(err,
			 "invalid session data: expected a title and branches, each with a script");
	add_exercise(s, root);
	if (ok && script.n) /* else it is free play in which nothing was done */
		ok = load_first_branch(s, title, buf_bytes(&script), err);
	if (ok)
		player_mark_restored(s->player, typed_inputs(root));
	ok = ok && restore_annotations(s, branch, err);
	while (ok && branch->next) {
		branch = branch->next;
		ok = type_branch(s->player, root, branch, err) &&
		     restore_annotations(s, branch, err);
	}
	player_reset_stepping(s->player, s->resets_stepping);
	if (ok) {
		make_table_again(s->player, cJSON_GetObjectItem(root, "whatif"));
		go_to(s->player, root, "here");
		player_pass_set_up(s->player);
		submit_again(s->player, root);
		session_note_solved(s);
	}
	cJSON_Delete(root);
	return ok;
}

/* ---- in a page ---- */

/* Copies up to and with a mark, and leaves out what stands behind it until the next `<`. */
static void copy_to(struct buf *out, struct bytes *rest, struct bytes mark)
{
	const char *at = bytes_find(*rest, mark), *end = rest->p + rest->n;

	if (!at)
		return;
	at += mark.n;
	buf_add(out, rest->p, (size_t)(at - rest->p));
	const char *next = memchr(at, '<', (size_t)(end - at));
	*rest = (struct bytes){next ? next : end, (size_t)(end - (next ? next : end))};
}

void lesson_put_page(struct player *p, struct bytes page, enum lesson_content content,
		     struct buf *out)
{
	copy_to(out, &page, BYTES("<title>"));
	buf_puts(out, "etcdscope: ");
	html_put_text(out, bytes_of(player_lesson_title(p)));
	copy_to(out, &page, BYTES(" id=\"lesson\">"));
	lesson_write(p, content, out);
	if (content == LESSON_WITHOUT_ANSWERS)
		copy_to(out, &page, BYTES(" id=\"demos\">"));
	buf_put_bytes(out, page);
}
