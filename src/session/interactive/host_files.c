/* What a session asks about the host's files.  The web page has its own (modes/web/files.c). */
#include <sys/stat.h>

#include "session/interactive/files.h"

const char files_advice_if_missing[] = "";

bool files_is_file(const char *path)
{
	struct stat st;

	return stat(path, &st) == 0 && !S_ISDIR(st.st_mode);
}

bool files_is_directory(const char *path)
{
	struct stat st;

	return stat(path, &st) == 0 && S_ISDIR(st.st_mode);
}
