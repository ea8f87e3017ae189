#include "session/script/from.h"

#include <stdlib.h>
#include <unistd.h>

#include "datadir/member/database.h"
#include "sim/cluster/files.h"
#include "sim/cluster/sim.h"
#include "shell/interpreter/spelling.h"

bool from_set(struct from *f, struct bytes name, struct bytes value)
{
	if (bytes_is(name, "from"))
		f->path = value;
	else if (bytes_is(name, "sha256"))
		f->sha256 = value;
	else
		return false;
	return true;
}

bool from_check(const struct from *f, struct buf *why)
{
	scoped(buf) name = {0};

	if (!f->path.n && f->sha256.n)
		buf_puts(why, "--sha256 requires --from: new --from=FILE --sha256=...");
	if (!f->path.n)
		return !f->sha256.n;
	buf_put_bytes(&name, f->path);
	return database_is_there(buf_str(&name), why);
}

static bool digest(struct bytes path, struct buf *hex, struct buf *why)
{
	scoped(buf) name = {0};

	buf_put_bytes(&name, path);
	return database_digest_of(buf_str(&name), hex, why);
}

bool from_is_meant(const struct from *f, struct buf *why)
{
	scoped(buf) hex = {0};

	if (!f->sha256.n)
		return true;
	bool ok = digest(f->path, &hex, why);
	if (ok && !bytes_eq(f->sha256, buf_bytes(&hex))) {
		buf_printf(why, "checksum mismatch for %.*s: its SHA-256 is %s, expected %.*s",
			   (int)f->path.n, f->path.p, buf_str(&hex), (int)f->sha256.n, f->sha256.p);
		ok = false;
	}
	return ok;
}

bool from_fill(struct shell *sh, struct bytes path, struct buf *notes, struct buf *why)
{
	struct world *w = sh->w;
	struct buf name = {0};
	struct store_image *image = heap_alloc(w->heap, sizeof *image);

	if (w->sole_endpoint) {
		buf_puts(why, "kine cannot load an etcd database: use --store=etcd with --from");
		return false;
	}
	buf_put_bytes(&name, path);
	bool ok = database_load(image, buf_str(&name), w->heap, notes, why);
	buf_free(&name);
	if (!ok)
		return false;
	if (image->auth.enabled)
		buf_puts(notes,
			 "authentication is turned off, since the file has only hashes of "
			 "the passwords: `auth enable` before you save a snapshot for real use\n");
	image->auth.enabled = false;
	sim_write_file(w, BYTES(FROM_NAME), image, w->cluster);
	sim_begin_with(w, image);
	return true;
}

/* out ends with the line.  At its end the flag would be part of a comment or a filter. */
static void add_digest(struct buf *out, struct bytes line, const char *hex)
{
	size_t at = line.n;

	if (strpbrk(out->p + out->n - line.n, "#|&;\r"))
		for (at = (size_t)(bytes_find(line, BYTES("--from")) - line.p);
		     at && line.p[at] > ' ';)
			at--;
	out->n -= line.n - at;
	buf_printf(out, " --sha256=%s%.*s", hex, (int)(line.n - at), line.p + at);
}

static struct from from_of(const struct command_line *l)
{
	struct from f = {0};

	for (size_t i = 0; i < l->nargs; i++) {
		struct bytes w = l->args[i];
		const char *eq = memchr(w.p, '=', w.n);
		size_t n = eq ? (size_t)(eq - w.p) : w.n;
		if (n <= 2)
			continue;
		struct bytes name = {w.p + 2, n - 2};
		if (eq)
			from_set(&f, name, (struct bytes){eq + 1, w.n - n - 1});
		else if (i + 1 < l->nargs)
			from_set(&f, name, l->args[++i]);
	}
	return f;
}

/* Parses the line into l, into which the result points. */
static struct from from_of_line(struct command_line *l, struct bytes line)
{
	bool is_new = bytes_find(line, BYTES("--from")) && command_line_peek(l, line) &&
		      l->row->layer == LAYER_STAGE;

	return is_new ? from_of(l) : (struct from){0};
}

bool from_is_in(struct bytes line)
{
	scoped(command_line) l = {0};

	return from_of_line(&l, line).path.n > 0;
}

void from_record(struct buf *out, struct bytes line)
{
	scoped(buf) why = {0}, hex = {0};
	scoped(command_line) l = {0};
	struct from f = from_of_line(&l, line);

	buf_put_bytes(out, line);
	if (f.path.n && !f.sha256.n && digest(f.path, &hex, &why))
		add_digest(out, line, buf_str(&hex));
}

/* The caller frees the result; NULL: the name is to stay as it is. */
static char *find_beside(struct bytes name, const char *script)
{
	const char *slash = strrchr(script, '/');
	scoped(buf) path = {0};

	if (!slash || !name.n || name.p[0] == '/')
		return NULL;
	size_t directory = (size_t)(slash + 1 - script);
	buf_add(&path, script, directory);
	buf_put_bytes(&path, name);
	return access(path.p + directory, F_OK) == 0 ? NULL : realpath(path.p, NULL);
}

bool from_beside_script(struct buf *out, const struct command_line *l, const char *script)
{
	struct bytes name = from_of(l).path;
	char *path = find_beside(name, script);
	bool found = path != NULL;

	if (found)
		buf_puts(out, l->row->name);
	for (size_t i = 0; found && i < l->nargs; i++) {
		struct bytes word = l->args[i];
		buf_putc(out, ' ');
		if (word.p + word.n == name.p + name.n) {
			buf_add(out, word.p, word.n - name.n);
			word = bytes_of(path);
		}
		spelling_put_word(out, word);
	}
	free(path);
	return found;
}
