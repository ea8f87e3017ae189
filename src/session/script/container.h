/* etcdctl in a container or on another host, as in `docker exec etcd3 etcdctl defrag`.
 *
 * On a real cluster, such a command goes to the member that runs there.  The simulator cannot tell which
 * member that is, so the command is rejected if the response would depend on it.
 */
#ifndef SESSION_SCRIPT_CONTAINER_H
#define SESSION_SCRIPT_CONTAINER_H

#include "shell/interpreter/shell.h"
#include "shell/interpreter/syntax/command_line.h"

/* Returns true if the container would choose the command's member: the command contacts the cluster, has
 * no --cluster, and has no endpoint or only one on port 2379, which every container's member uses. */
bool container_chooses_member(const struct command_line *l);
/* For a command that a container or host preceded.  Returns false, with a message in `err`, if the member
 * matters in the shell's present state, and the command does not name it. */
bool container_check(const struct command_line *l, const struct shell *sh, struct buf *err);

#endif
