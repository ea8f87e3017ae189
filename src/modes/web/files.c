/* What replaces the host's files in a page.  It reads what the page's script has added and what it
 * has written, which also goes to the outbox. */
#include <errno.h>
#include <string.h>

#include "base/die.h"
#include "base/os/replace.h"
#include "base/split.h"
#include "base/text_form.h"
#include "base/vec.h"
#include "datadir/member/database.h"
#include "modes/web/outbox.h"
#include "modes/web/state.h"
#include "modes/web/web.h"
#include "session/interactive/builtin.h"
#include "session/interactive/files.h"
#include "session/interactive/ready_page.h"
#include "session/interactive/replaced.h"
#include "session/interactive/solutions.h"
#include "session/script/migrate.h"

/* In the home that engine.js names. */
#define SETTINGS_PATH "/./.config/etcdscope/settings.json"

struct named_text {
	char *name;
	struct buf text;
};

typedef VEC(struct named_text) text_table;

static text_table files, solutions;
static VEC(struct builtin) demos;
static struct buf page_source;
static bool solutions_are_protected;

/* NULL: the table has no such name. */
static struct buf *find(const text_table *table, const char *name)
{
	for (size_t i = 0; i < table->n; i++)
		if (strcmp(table->v[i].name, name) == 0)
			return &table->v[i].text;
	return NULL;
}

static void put(text_table *table, const char *name, struct bytes text)
{
	if (!find(table, name))
		vec_push(table, ((struct named_text){.name = xstrdup(name)}));
	buf_clear(find(table, name));
	buf_put_bytes(find(table, name), text);
}

/* The room has a name, which is also its string, and then this text. */
static struct bytes text_in_room(void)
{
	struct bytes text = buf_bytes(&page.room), name;

	bytes_split(&text, 0, &name);
	return text;
}

/* ---- files ---- */

static const char *file_key(const char *path)
{
	while (strncmp(path, "./", 2) == 0)
		path += 2;
	return path;
}

void web_add_file(void)
{
	put(&files, page.room.p[0] ? page.room.p : SETTINGS_PATH, text_in_room());
}

const char files_advice_if_missing[] = ": press Open to choose a file";

bool files_is_file(const char *path)
{
	return find(&files, file_key(path)) != NULL;
}

int text_read_path(struct buf *file, const char *path)
{
	const struct buf *found = find(&files, file_key(path));

	if (!found) {
		errno = ENOENT;
		return -1;
	}
	buf_put_bytes(file, buf_bytes(found));
	return 0;
}

/* The browser has already decoded a valid file of UTF-16 (work.js), and the page writes none. */
void text_convert(struct buf *out, enum text_code to, struct bytes text, enum text_code from)
{
	(void)to, (void)from;
	buf_put_bytes(out, text);
}

bool replace_file(const char *path, struct bytes text, struct buf *)
{
	bool is_settings = strcmp(path, SETTINGS_PATH) == 0;

	put(&files, file_key(path), text);
	outbox_add(is_settings ? OUTBOX_SETTINGS : OUTBOX_DOWNLOAD, path, text);
	return true;
}

bool append_file(const char *path, struct bytes, struct buf *err)
{
	buf_printf(err, "%s is a download and cannot be appended to", path);
	return false;
}

bool remove_file_suffix(const char *, struct bytes)
{
	return false; /* a download cannot be changed */
}

/* ---- new --from=FILE ---- */

bool database_is_there(const char *path, struct buf *why)
{
	buf_printf(why, "a web page cannot read %s: use etcdscope in a terminal", path);
	return false;
}

bool database_digest_of(const char *path, struct buf *, struct buf *why)
{
	return database_is_there(path, why);
}

bool database_load(struct store_image *image, const char *path, struct heap *h, struct buf *notes,
		   struct buf *why)
{
	(void)image, (void)h, (void)notes;
	return database_is_there(path, why);
}

/* ---- export FILE.html ---- */

void web_page(void)
{
	buf_clear(&page_source);
	buf_put_bytes(&page_source, buf_bytes(&page.room));
}

bool ready_page(struct buf *out, struct buf *)
{
	buf_put_bytes(out, buf_bytes(&page_source));
	return true;
}

/* ---- demos: outside the program, so that a page can be exported without their answers ---- */

void web_add_demo(void)
{
	struct buf copy = {0};

	buf_put_bytes(&copy, text_in_room());
	vec_push(&demos, (struct builtin){xstrdup(page.room.p), buf_str(&copy), copy.n});
}

const struct builtin *builtin_solution(const char *)
{
	return NULL;
}

const struct builtin *builtin_demo(size_t i)
{
	return i < demos.n ? &demos.v[i] : NULL;
}

/* A page has no manual. */
void builtin_put_manual_headings(struct buf *)
{
}

/* ---- solutions ---- */

void web_add_solution(void)
{
	put(&solutions, page.room.p, text_in_room());
}

void web_protect_solutions(int on)
{
	solutions_are_protected = on;
}

const char solutions_hand_in_action[] = "press Hand in";

bool solutions_read(const char *name, struct buf *text)
{
	const struct buf *solution = find(&solutions, name);

	if (solution)
		buf_put_bytes(text, buf_bytes(solution));
	migrate_solution(text);
	return solution != NULL;
}

bool solutions_write(const char *name, struct bytes text, struct buf *err)
{
	if (solutions_are_protected && find(&solutions, name)) {
		buf_puts(err, "a link or another page does not replace your own");
		return false;
	}
	put(&solutions, name, text);
	outbox_add(OUTBOX_SOLUTION, name, text);
	return true;
}

bool solutions_hold(const char *name, struct bytes text)
{
	(void)name, (void)text;
	return false; /* a solution is refused only to protect another */
}

void solutions_put_names(struct buf *out)
{
	for (size_t i = 0; i < solutions.n; i++)
		buf_add(out, solutions.v[i].name, strlen(solutions.v[i].name) + 1);
}

bool replaced_keep(const char *name, struct bytes text, struct buf *path)
{
	buf_printf(path, "%s.replaced.scope", name);
	if (!solutions_are_protected)
		outbox_add(OUTBOX_DOWNLOAD, path->p, text);
	return !solutions_are_protected;
}
