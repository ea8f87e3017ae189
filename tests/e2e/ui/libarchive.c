#include "libarchive.h"

#include <stdio.h>
#include <string.h>

#include "modes/open/commands/inspect.h"
#include "support.h"

void skip_without_libarchive(const char *path)
{
	struct inspector *in = inspector_new(NULL);
	struct buf why = {0};
	bool is_missing =
	    !inspector_open(in, path, &why) && strstr(buf_str(&why), "install libarchive");

	inspector_free(in);
	buf_free(&why);
	if (is_missing) {
		puts("libarchive is not installed");
		skip();
	}
}
