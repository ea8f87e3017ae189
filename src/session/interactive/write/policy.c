#include "session/interactive/write/policy.h"

#include <libgen.h>
#include <sha2.h>
#include <stdlib.h>

#include "base/os/replace.h"
#include "base/path.h"
#include "session/interactive/files.h"
#include "session/interactive/session_state.h"

const char *export_format_of(const char *path)
{
	static const char *const forms[] = {"txt", "ans", "svg", "cast", "scope", "html"};
	const char *slash = strrchr(path, '/'), *dot = strrchr(slash ? slash : path, '.');

	for (size_t i = 0; dot && i < sizeof forms / sizeof *forms; i++)
		if (strcmp(dot + 1, forms[i]) == 0)
			return forms[i];
	return NULL;
}

/* --- where a file is */

enum { HIDDEN = 1, OUTSIDE = 2 };

static unsigned place_of_resolved(const char *path)
{
	scoped(buf) here = {0};

	files_absolute(&here, ".");
	size_t n = here.n > 1 ? here.n : 0;
	bool inside = strncmp(path, here.p, n) == 0 && path[n] == '/';
	return (inside ? 0 : OUTSIDE) | (strstr(path + (inside ? n : 0), "/.") ? HIDDEN : 0);
}

/* Both the directory entry and the target of a symbolic link count. */
static unsigned place_of(const char *path)
{
	char *copy = xstrdup(path), *target = realpath(path, NULL);
	scoped(buf) entry = {0};
	struct stat st;

	files_absolute(&entry, dirname(copy));
	buf_printf(&entry, "/%s", base_name(path));
	unsigned place = place_of_resolved(entry.p) | (target ? place_of_resolved(target) : 0);
	if (stat(path, &st) == 0 && S_ISREG(st.st_mode) && st.st_nlink > 1)
		place |= OUTSIDE; /* its other names may be anywhere */
	free(copy);
	free(target);
	return place;
}

/* --- receipts: STATE/written/DIGEST-OF-PATH holds the digest of what etcdscope wrote there */

static void put_digest(struct buf *out, struct bytes data)
{
	uint8_t digest[SHA256_DIGEST_LENGTH];
	SHA2_CTX sha;

	SHA256Init(&sha);
	SHA256Update(&sha, (const uint8_t *)data.p, data.n);
	SHA256Final(digest, &sha);
	for (size_t i = 0; i < sizeof digest; i++)
		buf_printf(out, "%02x", digest[i]);
}

static bool put_file_digest(struct buf *out, const char *path)
{
	scoped(buf) content = {0};
	struct stat st;
	bool ok = stat(path, &st) == 0 && S_ISREG(st.st_mode) && buf_read_file(&content, path) == 0;

	put_digest(out, buf_bytes(&content));
	return ok;
}

static bool put_receipt_path(struct buf *out, const char *path)
{
	scoped(buf) whole = {0};

	if (!files_state(out))
		return false;
	buf_puts(out, "/written/");
	files_make_folder(out->p);
	files_absolute(&whole, path);
	put_digest(out, buf_bytes(&whole));
	return true;
}

static bool has_receipt(const char *path)
{
	scoped(buf) receipt = {0}, then = {0}, now = {0};

	return put_receipt_path(&receipt, path) && buf_read_file(&then, receipt.p) == 0 &&
	       put_file_digest(&now, path) && bytes_eq(buf_bytes(&then), buf_bytes(&now));
}

/* A receipt that cannot be written only makes the policy stricter. */
void session_wrote_file(struct session *s, const char *path)
{
	scoped(buf) receipt = {0}, digest = {0}, ignored = {0};

	session_owns(s, path);
	if (s->keeps_work && place_of(path) && put_receipt_path(&receipt, path) &&
	    put_file_digest(&digest, path))
		replace_file(receipt.p, buf_bytes(&digest), &ignored);
}

bool script_may_write(const char *path, struct buf *err)
{
	struct stat st;
	bool exists = lstat(path, &st) == 0;
	unsigned place = place_of(path);

	if (exists ? !place || has_receipt(path) : !(place & HIDDEN) || export_format_of(path))
		return true;
	buf_printf(
	    err, "a script may not %s %s, which is %s: type the command yourself if you want that",
	    exists ? "replace" : "create", path,
	    place & HIDDEN ? "hidden" : "outside the working directory");
	return false;
}
