/* For tests that open an archive. */
#ifndef TESTS_UI_LIBARCHIVE_H
#define TESTS_UI_LIBARCHIVE_H

/* Skips the running test if `path` is an archive and libarchive cannot be loaded. */
void skip_without_libarchive(const char *path);

#endif
