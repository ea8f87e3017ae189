#include "datadir/recovery/passwords.h"

#include "base/names.h"
#include "base/os/library.h"
#include "base/text.h"
#include "etcd/api/schema.h"

enum { BCRYPT_LENGTH = 60, BCRYPT_COST = 10 /* etcd's default */ };

struct libxcrypt {
	char *(*crypt_gensalt)(const char *prefix, unsigned long cost, const char *random, int n);
	char *(*crypt)(const char *password, const char *salt);
};

/* $2a$10$, then the salt and the digest. */
static bool is_hash(struct bytes password)
{
	enum { AFTER_VERSION = 3, AFTER_COST = 6 };

	return password.n == BCRYPT_LENGTH && bytes_starts(password, BYTES("$2")) &&
	       password.p[AFTER_VERSION] == '$' && password.p[AFTER_COST] == '$';
}

static bool load_libxcrypt(struct libxcrypt *lib)
{
	static const char *const files[] = {"libcrypt.so.1", "libcrypt.so.2", NULL};
	const struct library_symbol symbols[] = {
	    LIBRARY_SYMBOL(lib, crypt_gensalt), LIBRARY_SYMBOL(lib, crypt), {0}};

	return library_load(files, symbols);
}

/* Empty if it fails. */
static struct bytes hash_password(struct bytes password, struct heap *h)
{
	struct libxcrypt lib;

	if (!password.n || memchr(password.p, 0, password.n) || !load_libxcrypt(&lib))
		return BYTES("");
	const char *salt = lib.crypt_gensalt("$2a$", BCRYPT_COST, NULL, 0);
	const char *hash = salt ? lib.crypt(heap_dup(h, password.p, password.n), salt) : NULL;
	if (!hash || !is_hash(bytes_of(hash)))
		return BYTES("");
	return (struct bytes){heap_dup(h, hash, BCRYPT_LENGTH), BCRYPT_LENGTH};
}

static void report_lost(const struct auth *auth, const struct auth_user *user, const char *cause,
			struct buf *report)
{
	buf_puts(report, "WARNING: the password of user ");
	text_quote(report, user->name);
	buf_printf(report, " %s: ", cause);
	buf_puts(report, auth->enabled && auth_has_role(user, BYTES("root"))
			     ? "after the restore you are locked out, unless you have a client "
			       "certificate or another user with the root role\n"
			     : "set it again after the restore\n");
}

static bool has_only_hashes(const struct auth *auth)
{
	for (size_t i = 0; i < auth->nusers; i++) {
		const struct auth_user *user = auth_user_at(auth, i);
		if (!is_hash(user->password) && (user->password.n || !user->no_password))
			return false;
	}
	return true;
}

static void read_plain_passwords(struct disk_log *log, struct names *passwords)
{
	struct heap *scratch = heap_new();
	struct entry_header header;
	struct request r;

	for (size_t i = 0; i < log->kept.n; i++, heap_clear(scratch))
		if (disk_log_request(log, disk_log_as_applied(log, &log->kept.v[i]), &r, &header,
				     scratch) &&
		    (r.kind == REQ_USER_ADD || r.kind == REQ_USER_PASSWD))
			names_add(passwords, r.auth.password, bytes_hash(r.auth.password));
	heap_free(scratch);
}

void passwords_hash(struct auth *auth, struct disk_log *log, struct heap *h, struct buf *report)
{
	struct names plain = {0};
	bool any_lost = false;
	uint32_t ignored;

	if (has_only_hashes(auth))
		return;
	read_plain_passwords(log, &plain);
	for (size_t i = 0; i < auth->nusers; i++) {
		struct auth_user user = *auth_user_at(auth, i);
		if (is_hash(user.password))
			continue;
		if (!user.no_password && !names_find(&plain, user.password, &ignored)) {
			report_lost(auth, &user, "has an invalid hash", report);
			continue;
		}
		/* etcd 3.4 accepts `user passwd` even for a user with --no-password. */
		user.password = user.no_password ? BYTES("") : hash_password(user.password, h);
		if (!user.password.n && !user.no_password) {
			report_lost(auth, &user, "is not recovered from the WAL", report);
			any_lost = true;
		}
		auth_load_user(auth, h, user);
	}
	names_free(&plain);
	if (any_lost && !load_libxcrypt(&(struct libxcrypt){0}))
		buf_puts(report, "to recover these passwords, repeat `snapshot save` on a system "
				 "with libxcrypt (Debian: libcrypt1)\n");
}

void passwords_copy_hashes(struct auth *auth, const struct auth *stored, struct heap *h)
{
	for (size_t i = 0; i < auth->nusers; i++) {
		struct auth_user user = *auth_user_at(auth, i);
		const struct auth_user *known = auth_find_user(stored, user.name);
		if (is_hash(user.password) || !known || !is_hash(known->password))
			continue;
		user.password = known->password;
		auth_load_user(auth, h, user);
	}
}
