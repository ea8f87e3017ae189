/* A page has no files: what a command writes waits here until the page has offered it as a
 * download. */
#include <stdlib.h>
#include <string.h>

#include "base/die.h"
#include "base/vec.h"
#include "datadir/member/database.h"
#include "base/os/replace.h"
#include "session/interactive/ready_page.h"
#include "modes/web/parts.h"
#include "session/interactive/builtin.h"
#include "session/interactive/solutions.h"

struct written {
	char *name;
	struct buf text;
};

static VEC(struct written) written;
static struct buf page;

/* Settings last as long as the page: they lie in the home that engine.js names. */
bool replace_file(const char *path, struct bytes text, struct buf *err)
{
	struct written w = {0};

	(void)err;
	if (bytes_starts(bytes_of(path), BYTES("/./.config/")))
		return true;
	w.name = xstrdup(path);
	buf_put_bytes(&w.text, text);
	vec_push(&written, w);
	return true;
}

bool append_file(const char *path, struct bytes text, struct buf *err)
{
	(void)text;
	buf_printf(err, "%s is a download and cannot be appended to", path);
	return false;
}

const char *files_page_name(void)
{
	return written.n ? written.v[0].name : "";
}

struct bytes files_page_text(void)
{
	return written.n ? buf_bytes(&written.v[0].text) : BYTES("");
}

void files_page_next(void)
{
	if (!written.n)
		return;
	free(written.v[0].name);
	buf_free(&written.v[0].text);
	memmove(written.v, written.v + 1, --written.n * sizeof *written.v);
}

/* ---- new --from=FILE ---- */

bool database_is_there(const char *path, struct buf *why)
{
	buf_printf(why, "a web page cannot read %s: use etcdscope in a terminal", path);
	return false;
}

bool database_digest_of(const char *path, struct buf *hex, struct buf *why)
{
	(void)hex;
	return database_is_there(path, why);
}

bool database_load(struct store_image *image, const char *path, struct heap *h, struct buf *notes,
		   struct buf *why)
{
	(void)image, (void)h, (void)notes;
	return database_is_there(path, why);
}

/* ---- export FILE.html ---- */

void files_page_set(struct bytes text)
{
	buf_clear(&page);
	buf_put_bytes(&page, text);
}

bool ready_page(struct buf *out, struct buf *err)
{
	if (!page.n)
		buf_puts(err, "the page is not ready yet: try again in a moment");
	buf_put_bytes(out, buf_bytes(&page));
	return page.n > 0;
}

/* ---- demos: outside the program, so that a page can be exported without their answers ---- */

static VEC(struct builtin) demos;

void files_page_add_demo(const char *name, struct bytes text)
{
	struct buf copy = {0};

	buf_put_bytes(&copy, text);
	vec_push(&demos, (struct builtin){xstrdup(name), buf_str(&copy), copy.n});
}

const struct builtin *builtin_solution(const char *name)
{
	(void)name;
	return NULL;
}

const struct builtin *builtin_demo(size_t i)
{
	return i < demos.n ? &demos.v[i] : NULL;
}

/* ---- solutions: page.js keeps the files named SOLUTION_PREFIX in the browser's storage ---- */

#define SOLUTION_PREFIX "/./solutions/"

static VEC(struct written) solutions;

/* NULL: the exercise has no solution. */
static struct written *find_solution(const char *name)
{
	for (size_t i = 0; i < solutions.n; i++)
		if (strcmp(solutions.v[i].name, name) == 0)
			return &solutions.v[i];
	return NULL;
}

void files_page_add_solution(const char *name, struct bytes text)
{
	if (!find_solution(name))
		vec_push(&solutions, ((struct written){.name = xstrdup(name)}));
	struct written *solution = find_solution(name);

	buf_clear(&solution->text);
	buf_put_bytes(&solution->text, text);
}

bool solutions_read(const char *name, struct buf *text)
{
	const struct written *solution = find_solution(name);

	if (solution)
		buf_put_bytes(text, buf_bytes(&solution->text));
	return solution != NULL;
}

bool solutions_write(const char *name, struct bytes text, struct buf *err)
{
	struct buf path = {0};

	files_page_add_solution(name, text);
	buf_printf(&path, SOLUTION_PREFIX "%s", name);
	bool ok = replace_file(path.p, text, err);
	buf_free(&path);
	return ok;
}

void solutions_put_names(struct buf *out)
{
	for (size_t i = 0; i < solutions.n; i++)
		buf_add(out, solutions.v[i].name, strlen(solutions.v[i].name) + 1);
}
