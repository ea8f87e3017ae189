#include "session/run/to_host.h"

#include "shell/interpreter/scratch.h"
#include "datadir/file/mapping.h"
#include "datadir/member/snapshot.h"
#include "base/os/new_file.h"
#include "sim/cluster/files.h"

static bool is_there(const char *path, struct bytes content)
{
	scoped(buf) ignored = {0};
	struct mapping file;
	bool same = mapping_open(&file, path, &ignored) && bytes_eq(file.bytes, content);

	mapping_close(&file);
	return same;
}

bool to_host_write(const struct shell *sh, const struct command_line *l, struct buf *note,
		   struct buf *err)
{
	struct bytes name = sh->scratch->to_host;
	scoped(buf) file = {0};

	sh->scratch->to_host.n = 0;
	if (!name.n || !l->row || !l->row->writes_to_host || sh->exit_status)
		return true;
	snapshot_write(&file, world_file(sh->w, name)->image, sh->w->cfg.etcd_version);
	bool existed = is_there(name.p, buf_bytes(&file));
	bool written = existed || new_file(name.p, buf_bytes(&file), err);
	if (written && !existed && l->cut.npipes)
		buf_printf(note, "wrote %s", name.p);
	return written;
}
