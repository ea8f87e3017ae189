#include "session/interactive/ready_page.h"

#include <errno.h>
#include <string.h>
#include <unistd.h>

#include "base/os/program.h"
#include "session/interactive/files.h"

#define MADE_BY "content=\"etcdscope "
#define RELEASED_PAGE "etcdscope-" PROGRAM_VERSION ".html"

/* The page of `make dist`, if it is in the program's directory.  False leaves path empty. */
static bool put_page_beside_program(struct buf *path)
{
	scoped(buf) program = {0};

	if (program_path(&program))
		buf_printf(path, "%.*s/" RELEASED_PAGE, (int)(strrchr(program.p, '/') - program.p),
			   program.p);
	if (path->n && access(path->p, F_OK) != 0)
		buf_clear(path);
	return path->n > 0;
}

/* The tree's own, else the one beside the program, else the one that was installed. */
static bool path_of(struct buf *path)
{
	bool tree = files_build_tree(path);

	if (tree)
		buf_puts(path, "/build/web/page.html");
	else if (!put_page_beside_program(path))
		buf_printf(path, "%s/page.html", program_data());
	return tree;
}

static bool has_version(struct bytes page)
{
	const char *at = bytes_find(page, BYTES(MADE_BY)), *version = PROGRAM_VERSION "\"";
	size_t n = strlen(version);

	if (!at)
		return false;
	at += sizeof MADE_BY - 1;
	return (size_t)(page.p + page.n - at) >= n && memcmp(at, version, n) == 0;
}

bool ready_page(struct buf *out, struct buf *err)
{
	scoped(buf) path = {0};
	bool tree = path_of(&path), there = buf_read_file(out, buf_str(&path)) == 0;
	bool ok = there && has_version(buf_bytes(out));
	const char *how = tree ? "build it with `make web`"
			       : "put " RELEASED_PAGE
				 " beside the program, or install it with `make web install`";

	if (!there)
		buf_printf(
		    err,
		    "cannot read the web page template (%s: %s): %s, which needs emcc (Debian: "
		    "emscripten); --worksheet and --answer-key work without it",
		    buf_str(&path), strerror(errno), how);
	else if (!ok)
		buf_printf(err, "%s does not match this program's version, " PROGRAM_VERSION ": %s",
			   buf_str(&path), how);
	return ok;
}
