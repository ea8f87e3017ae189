/* Loading OpenSSL (openssl.h).  libssl brings libcrypto along. */
#include "modes/net/openssl.h"

#include "base/os/library.h"

#define ABI OPENSSL_MSTR(OPENSSL_SHLIB_VERSION)

struct openssl openssl;

bool openssl_load(struct buf *err)
{
	static const char *const files[] = {LIBRARY_OPENSSL_FILES("libssl", ABI), NULL};
#define X(name) LIBRARY_SYMBOL(&openssl, name),
	const struct library_symbol symbols[] = {OPENSSL_USED(X){0}};
#undef X

	if (library_load(files, symbols))
		return true;
	buf_puts(err, "this mode needs OpenSSL " ABI " (Debian: libssl" ABI
		      "), which could not be loaded");
	return false;
}
