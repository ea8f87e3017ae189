/* The script that a served session begins with.  It is fed and recorded as everything else is, so
 * the recording stands alone. */
#include <errno.h>

#include "base/go/number.h"
#include "base/os/message.h"
#include "base/split.h"
#include "etcd/api/version.h"
#include "session/script/from.h"
#include "session/script/line_reader.h"
#include "session/script/migrate.h"
#include "session/script/naming.h"
#include "session/script/rows.h"
#include "modes/serve/serving.h"
#include "session/script/stage.h"
#include "session/script/script_file.h"
#include "shell/interpreter/spelling.h"

/* Returns the value that argument i of `new` or `set` gives the setting, which ends the argument; or nothing. */
static struct bytes value_in(const struct command_line *l, size_t i, const char *setting)
{
	scoped(buf) flag = {0};
	struct bytes word = l->args[i];

	if (l->row->sets && l->nargs == 2 && i == 1 && bytes_is(l->args[0], setting))
		return word;
	if (l->row != &cmd_new)
		return BYTES("");
	buf_printf(&flag, "--%s", setting);
	if (i && bytes_eq(l->args[i - 1], buf_bytes(&flag)))
		return word;
	buf_putc(&flag, '=');
	return bytes_starts(word, buf_bytes(&flag)) ? bytes_from(word, flag.n) : BYTES("");
}

static bool is_other_version(const struct config *cfg, struct bytes word)
{
	for (unsigned version = ETCD_OLDEST; cfg->pinned_version && version <= ETCD_NEWEST;
	     version++)
		if (version != cfg->pinned_version && bytes_is(word, etcd_release(version)->name))
			return true;
	return false;
}

static bool is_other_seed(const struct config *cfg, struct bytes word)
{
	uint64_t seed;

	return cfg->is_seed_pinned && go_parse_uint(word, 10, &seed, NULL) && seed != cfg->seed;
}

/* Returns the setting whose option, --etcd or --seed, overrides argument i; NULL if the argument stays. */
static const char *overridden_at(const struct serving *sv, const struct command_line *l, size_t i)
{
	const struct config *cfg = &serving_world(sv)->cfg;

	if (is_other_version(cfg, value_in(l, i, "etcd")))
		return "etcd";
	return is_other_seed(cfg, value_in(l, i, "seed")) ? "seed" : NULL;
}

const char *script_overridden_setting(const struct serving *sv, const struct command_line *l)
{
	const char *setting = NULL;

	for (size_t i = 0; !setting && i < l->nargs; i++)
		setting = overridden_at(sv, l, i);
	return setting;
}

/* Appends argument i of `new`, after a space. */
static void put_argument(const struct serving *sv, const struct command_line *l, size_t i,
			 struct buf *out)
{
	struct bytes word = l->args[i];
	const char *setting = overridden_at(sv, l, i);

	buf_putc(out, ' ');
	if (!setting) {
		spelling_put_word(out, word);
		return;
	}
	buf_add(out, word.p, word.n - value_in(l, i, setting).n);
	config_get(&serving_world(sv)->cfg, setting, out);
}

static bool rewrite_new(const struct serving *sv, const struct command_line *l, struct buf *out)
{
	if (!sv->settings.n && !serving_world(sv)->cfg.pinned_version &&
	    !script_overridden_setting(sv, l) && !command_lacks_version(l))
		return false;
	if (sv->settings.n)
		buf_add(out, sv->settings.p, strcspn(sv->settings.p, "\n"));
	else
		buf_puts(out, "new");
	for (size_t i = 0; i < l->nargs; i++)
		put_argument(sv, l, i, out);
	name_version_in_commands(out, player_default_version(sv->feed.player));
	return true;
}

static bool rewrite_set(const struct serving *sv, const struct command_line *l, struct buf *out)
{
	const char *setting = script_overridden_setting(sv, l);

	if (!setting)
		return false;
	buf_printf(out, "set %s ", setting);
	config_get(&serving_world(sv)->cfg, setting, out);
	return true;
}

/* A replay does not have the program's options, with which `new` begins, nor --etcd and --seed. */
bool script_rewrite(struct serving *sv, const struct command_line *l, struct buf *out)
{
	if (l->row == &cmd_new)
		sv->chose_lease_ids = command_line_has_argument(l, "--lease-ids");
	else if (l->row->sets && l->nargs > 1 && bytes_is(l->args[0], "lease-ids"))
		sv->chose_lease_ids = true;
	if (l->row == &cmd_new)
		return rewrite_new(sv, l, out);
	return rewrite_set(sv, l, out) || passwords_hide(&sv->passwords, l, out);
}

void script_name_version(struct serving *sv, unsigned version)
{
	if (!serving_world(sv)->cfg.pinned_version)
		feed_printf(&sv->feed, "set etcd %s", etcd_release(version)->name);
}

/* Commands of the screen do nothing here, as in `etcdscope run`. */
static bool feed_parsed(struct serving *sv, const struct command_line *l, struct buf *why)
{
	scoped(buf) other = {0}, recorded = {0};

	if (!passwords_can_hide(l, why))
		return false;
	if (!l->row || l->row->layer == LAYER_QUIT ||
	    (l->row->layer == LAYER_SCREEN && l->row->group != GROUP_KEYS))
		return true;
	from_record(&recorded, script_rewrite(sv, l, &other) ? buf_bytes(&other) : l->text);
	bool ok = stage_runs(l) && feed_command(&sv->feed, buf_bytes(&recorded), why);
	if (!ok && !why->n)
		buf_printf(why, "%s is not allowed in a script for serve: remove it", l->row->name);
	return ok;
}

/* Returns the first line of the last command's error; it is empty if there is none. */
static struct bytes error_of(const struct shell *sh)
{
	size_t at;
	struct bytes error = output_find_error(shell_output(sh), &at).text;

	return error.n ? bytes_take(&error, '\n') : error;
}

/* Nothing else shows the script's output. */
static void report_unexpected_error(const struct line_reader *r, const struct scope_item *it,
				    struct bytes error)
{
	bool is_expected = script_status_is_handled(r) ? script_status_is_ignored(r)
						       : script_status_excuses(r, it->output);

	if (error.n && !is_expected)
		message_printf("%s:%zu: %.*s", r->path, it->line, (int)error.n, error.p);
}

/* COMMAND must not run after a script that `etcdscope run` would fail.  Call it after each command
 * of the item. */
static bool check_status(const struct serving *sv, struct line_reader *r,
			 const struct scope_item *it, struct buf *why)
{
	const struct shell *sh = player_shell(sv->feed.player);
	struct bytes error = error_of(sh);

	if (!sv->options.command || !r->command.row)
		return true;
	script_status_ran(r, r->has_quit ? 0 : sh->exit_status, sh->is_usage_error,
			  shell_output(sh));
	script_status_recorded(&r->status, it->output);
	if (sv->script_is_recording) /* its session continued after the rejection too */
		r->status.rejections = r->status.in_line = 0;
	if (r->status.exit)
		buf_printf(why, "the script exited with status %d", r->status.exit);
	else if (r->status.rejections)
		buf_put_bytes(why, error.n ? error : BYTES("this command was rejected"));
	else if (!r->has_quit && sh->exit_status)
		report_unexpected_error(r, it, error);
	return !script_status_of(&r->status);
}

static bool feed_line(struct serving *sv, struct line_reader *r, const struct scope_item *it,
		      struct bytes following, struct buf *why)
{
	struct bytes line = it->text;
	const struct player *p = sv->feed.player;
	scoped(buf) output = {0};
	bool ok = line_reader_read(r, line, following, false, why);

	while (ok && line_reader_next(r, player_shell(p)->exit_status == 0)) {
		ok = line_reader_check_host(r, player_shell(p), why) &&
		     feed_parsed(sv, &r->command, why) && check_status(sv, r, it, why);
		if (r->has_fronted)
			buf_put_bytes(&output, buf_bytes(&player_shell(p)->out));
	}
	ok = ok || (!script_status_of(&r->status) && line_reader_excuse(r, line, following, why));
	line_reader_printed(r, buf_bytes(&output));
	return ok;
}

/* The clients of a recording may still be there, and know what they were told. */
static void drop_news(struct serving *sv)
{
	struct news *news = &sv->feed.news;

	for (size_t i = 0; i < news->answers.n; i++)
		if (news->answers.v[i].response->header.revision > sv->told_revision)
			sv->told_revision = news->answers.v[i].response->header.revision;
	news->answers.n = news->notes.n = 0;
}

static void record_annotation(struct feed *f, const char *mark, struct bytes text)
{
	buf_printf(&f->line, "%s %.*s\n", mark, (int)text.n, text.p);
	if (strcmp(f->line.p, RECORDING_TITLE) != 0)
		recording_add(&f->recording, buf_bytes(&f->line));
	buf_clear(&f->line);
}

static bool feed_item(struct serving *sv, struct line_reader *r, const struct scope *s,
		      const struct scope_item *it, struct buf *why)
{
	struct feed *f = &sv->feed;

	if (it->kind == ITEM_COMMAND)
		line_reader_at(r, it->line);
	if (it->kind == ITEM_COMMAND && !feed_line(sv, r, it, scope_following(s, it->text), why))
		return false;
	if (it->kind == ITEM_QUESTION)
		feed_question(f, it->text);
	if (it->kind == ITEM_NARRATION) {
		transcript_note_comment(&r->note, it->line, it->text);
		record_annotation(f, "#", it->text);
	}
	if (it->kind == ITEM_ANSWER)
		record_annotation(f, "#=", it->text);
	drop_news(sv);
	feed_trim(f);
	if (f->recording.unwritten.n > MIB)
		recording_flush(&f->recording);
	return true;
}

static bool feed_items(struct serving *sv, const struct scope *s, struct buf *err)
{
	scoped(line_reader) r = {.path = s->name, .commands.of_lesson = true};
	scoped(buf) why = {0};
	bool ok = true;

	line_reader_set_release(&r, s->release);
	if (s->has_questions)
		player_expect_questions(sv->feed.player);
	if (script_lacks_version(s) || !scope_first_command(s).n)
		script_name_version(sv, script_has_old_default(s->text) ? ETCD_OLD_DEFAULT
									: ETCD_DEFAULT);
	for (size_t i = 0; ok && i < s->items.n && !r.has_quit; i++) {
		ok = feed_item(sv, &r, s, &s->items.v[i], &why);
		if (!ok)
			scope_error(err, s->name, s->items.v[i].line, buf_str(&why));
	}
	transcript_note_tell(&r.note, s->name);
	return ok;
}

/* A recording whose program died inside a write ends in half a line, which no client heard of. */
static struct bytes whole_lines(struct serving *sv, const char *path, struct bytes text)
{
	if (!bytes_starts(text, BYTES(RECORDING_TITLE)) || text.p[text.n - 1] == '\n')
		return text;
	buf_printf(&sv->told, "%s ends with an incomplete line, which is ignored.\n", path);
	return bytes_between(text.p, bytes_last(text, '\n') + 1);
}

bool script_feed(struct serving *sv, const char *path, struct buf *err)
{
	scoped(buf) text = {0};
	struct scope s;

	int error = script_read_file(&text, path) == 0 ? 0 : errno;
	struct bytes lines = whole_lines(sv, path, buf_bytes(&text));

	if (error && (error != EILSEQ || text_invalid_line(lines))) {
		script_put_read_error(err, path, error, lines);
		return false;
	}
	sv->script_is_recording = bytes_starts(lines, BYTES(RECORDING_TITLE));
	bool ok = scope_parse(&s, path, lines, err) && passwords_load(&sv->passwords, path, err) &&
		  feed_items(sv, &s, err);
	scope_free(&s);
	return ok;
}
