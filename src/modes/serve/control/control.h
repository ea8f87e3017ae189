/* The control socket: one command per connection, from `etcdscope ctl`.
 *
 *     request     FORMAT "\n" COMMAND, then the client closes its side; FORMAT is simple or json
 *     response    STATUS " " LENGTH "\n", LENGTH bytes for standard output, the rest for standard error
 *
 * The response is sent after the recording is written and the ports have followed the members.
 */
#ifndef SERVE_CONTROL_CONTROL_H
#define SERVE_CONTROL_CONTROL_H

#include <sys/un.h>

#include "modes/serve/serving.h"

/* control.c */
/* Listens at `path`, which must outlive the result.  Returns NULL with the reason in err. */
struct control *control_open(struct serving *sv, const char *path, struct buf *err);
/* Removes the socket file.  NULL does nothing. */
void control_close(struct control *c);
/* Returns a blocking socket that is connected to `path`, or -1 with errno. */
int control_connect(const char *path);

/* execute.c: runs a request and appends its response.  A long command is interrupted if the peer of the socket
 * `caller` exits.  Returns whether the command was `quit`. */
bool control_execute(struct serving *sv, int caller, struct bytes request, struct buf *response);

#endif
