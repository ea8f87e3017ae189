#include "session/interactive/replaced.h"

#include "base/os/replace.h"
#include "session/interactive/files.h"

bool replaced_keep(const char *name, struct bytes text, struct buf *path)
{
	scoped(buf) directory = {0}, ignored = {0};
	bool has_home = files_data(&directory);
	unsigned number = 0;

	buf_puts(&directory, "/replaced");
	do {
		buf_clear(path);
		buf_printf(path, "%s/%s.%u.scope", directory.p, name, ++number);
	} while (files_stamp(path->p).size >= 0);
	return has_home && files_make_folder(directory.p) == 0 &&
	       replace_file(path->p, text, &ignored);
}
