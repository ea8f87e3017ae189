#include "base/os/program.h"

#include <stdlib.h>
#include <unistd.h>

#ifndef ETCDSCOPE_DATADIR
#define ETCDSCOPE_DATADIR "/usr/local/share/etcdscope"
#endif

bool program_path(struct buf *out)
{
	char path[4096];
	ssize_t n = readlink("/proc/self/exe", path, sizeof path);

	if (n <= 0 || (size_t)n == sizeof path)
		return false;
	buf_add(out, path, (size_t)n);
	return true;
}

const char *program_data(void)
{
	return ETCDSCOPE_DATADIR;
}

/* The second number of the file counts resident pages. */
size_t program_memory(void)
{
	struct buf text = {0};
	const char *second =
	    buf_read_file(&text, "/proc/self/statm") == 0 ? strchr(buf_str(&text), ' ') : NULL;
	size_t pages = second ? strtoul(second, NULL, 10) : 0;

	buf_free(&text);
	return pages * (size_t)sysconf(_SC_PAGESIZE);
}
