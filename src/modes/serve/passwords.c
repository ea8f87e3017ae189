/* Stand-ins for passwords (passwords.h).  The file:
 *
 *     etcdscope passwords 1 SALT
 *     stand-in-5f0c9a1e77d2b304 HASH          PBKDF2-HMAC-SHA256; a line for each password
 */
#include "modes/serve/passwords.h"

#include <errno.h>
#include <stdio.h>
#include <sys/stat.h>

#include "base/os/replace.h"
#include "session/script/scope.h"
#include "modes/net/openssl.h"

#define TITLE "etcdscope passwords 1 "
#define STAND_IN "stand-in-"
#define NOBODYS STAND_IN "0000000000000000"

/* Some milliseconds: each login hashes in the loop that also draws the screen. */
enum { ROUNDS = 10000 };

static void put_hex(char *out, const unsigned char *bytes, size_t n)
{
	for (size_t i = 0; i < n; i++)
		snprintf(out + 2 * i, 3, "%02x", bytes[i]);
}

void random_hex(char *out, size_t size)
{
	unsigned char bytes[HASH_SIZE / 2];

	check_that(size <= HASH_SIZE && openssl.RAND_bytes(bytes, (int)(size / 2)) == 1);
	put_hex(out, bytes, size / 2);
}

bool password_is_stand_in(struct bytes word)
{
	return word.n == STAND_IN_SIZE - 1 && bytes_starts(word, BYTES(STAND_IN));
}

struct bytes passwords_stand_in(struct passwords *p, struct bytes password, enum password_use use)
{
	struct password fresh = {.stand_in = STAND_IN};
	unsigned char hash[HASH_SIZE / 2];

	if (password.n == 0)
		return password;
	if (!p->salt[0])
		random_hex(p->salt, sizeof p->salt);
	check_that(openssl.PKCS5_PBKDF2_HMAC(password.p, (int)password.n,
					     (const unsigned char *)p->salt, SALT_SIZE - 1, ROUNDS,
					     openssl.EVP_sha256(), sizeof hash, hash) == 1);
	put_hex(fresh.hash, hash, sizeof hash);
	for (size_t i = 0; i < p->known.n; i++)
		if (strcmp(p->known.v[i].hash, fresh.hash) == 0)
			return bytes_of(p->known.v[i].stand_in);
	if (use == PASSWORD_TRIED)
		return BYTES(NOBODYS);
	random_hex(fresh.stand_in + strlen(STAND_IN), STAND_IN_SIZE - strlen(STAND_IN));
	vec_push(&p->known, fresh);
	p->unsaved = true;
	return bytes_of(p->known.v[p->known.n - 1].stand_in);
}

/* The number of the first line that is wrong; 0: none is. */
static size_t read_lines(struct passwords *p, struct bytes text)
{
	struct bytes line = {0}, title = BYTES(TITLE);

	scope_next_line(&text, &line);
	if (!bytes_starts(line, title) || line.n != title.n + SALT_SIZE - 1)
		return 1;
	memcpy(p->salt, line.p + title.n, SALT_SIZE - 1);
	while (scope_next_line(&text, &line)) {
		struct password one = {0};
		if (line.n != STAND_IN_SIZE + HASH_SIZE - 1 || !bytes_starts(line, BYTES(STAND_IN)))
			return p->known.n + 2;
		memcpy(one.stand_in, line.p, STAND_IN_SIZE - 1);
		memcpy(one.hash, line.p + STAND_IN_SIZE, HASH_SIZE - 1);
		vec_push(&p->known, one);
	}
	return 0;
}

bool passwords_load(struct passwords *p, const char *recording, struct buf *err)
{
	scoped(buf) path = {0}, text = {0};

	buf_printf(&path, "%s.passwords", recording);
	bool read = buf_read_file(&text, path.p) == 0, ok = read || errno == ENOENT;
	size_t wrong = read ? read_lines(p, buf_bytes(&text)) : 0;
	if (!ok)
		buf_printf(err, "%s cannot be read: %s", path.p, strerror(errno));
	if (wrong)
		scope_error(err, path.p, wrong,
			    "invalid line in the password file: move the file away, and set the "
			    "passwords again with `user passwd`");
	return ok && !wrong;
}

/* A new file has its mode from the umask, which serve_open has set. */
bool passwords_save(const struct passwords *p, const char *recording, struct buf *err)
{
	scoped(buf) path = {0}, text = {0};
	struct stat st;

	if (p->known.n == 0)
		return true;
	buf_printf(&path, "%s.passwords", recording);
	buf_printf(&text, TITLE "%s\n", p->salt);
	for (size_t i = 0; i < p->known.n; i++)
		buf_printf(&text, "%s %s\n", p->known.v[i].stand_in, p->known.v[i].hash);
	if (stat(path.p, &st) == 0 && S_ISREG(st.st_mode))
		chmod(path.p, S_IRUSR | S_IWUSR);
	return replace_file(path.p, buf_bytes(&text), err);
}
