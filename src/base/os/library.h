/* Loads an optional shared library on first use, so that neither the build nor a start needs it. */
#ifndef BASE_OS_LIBRARY_H
#define BASE_OS_LIBRARY_H

struct library_symbol {
	const char *name; /* NULL ends a list */
	void *pointer;	  /* the address of the function pointer to set */
};

/* For a struct whose function pointers are named as the library's functions. */
#define LIBRARY_SYMBOL(table, name) ((struct library_symbol){#name, &(table)->name})

/* The files to try for a library of OpenSSL, such as ("libssl", "3").  Homebrew's prefix is /opt/homebrew
 * on Apple silicon and /usr/local on Intel.  A keg-only version is only below its opt/. */
#define LIBRARY_OPENSSL_FILES(name, abi)                                                           \
	(name ".so." abi), (name "." abi ".dylib"), ("/opt/homebrew/lib/" name "." abi ".dylib"),  \
	    ("/usr/local/lib/" name "." abi ".dylib"),                                             \
	    ("/opt/homebrew/opt/openssl@" abi "/lib/" name "." abi ".dylib"),                      \
	    ("/usr/local/opt/openssl@" abi "/lib/" name "." abi ".dylib")

/* Loads the first loadable file of a NULL-terminated list, and sets the symbols' pointers.  The
 * library stays loaded.  A program that exports the first symbol has the library linked in (`make
 * dist`), and loads no file.  Returns false if no file loads or a symbol is missing. */
bool library_load(const char *const *files, const struct library_symbol *symbols);

#endif
