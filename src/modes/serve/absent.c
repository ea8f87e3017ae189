/* In place of this folder, where the program is built without nghttp2 and OpenSSL. */
#include "base/os/message.h"
#include "session/run/run.h"
#include "modes/serve/serve.h"

static const char missing[] = "this program was built without serve, which needs nghttp2, llhttp, "
			      "libev, zlib and OpenSSL 3: `make run` installs them";

struct serving *serve_open(struct session *s, struct shell_hooks hooks,
			   const struct serve_options *o, struct buf *err)
{
	(void)s, (void)hooks, (void)o;
	buf_puts(err, missing);
	return NULL;
}

void serve_console(struct serving *sv, bool narrate)
{
	(void)sv, (void)narrate;
}

bool serve_close(struct serving *)
{
	return true;
}

int serve_command(struct serving *, bool, struct buf *)
{
	return PROGRAM_USAGE;
}

int ctl_send(const struct ctl_options *o, char **words, int n)
{
	(void)o, (void)words, (void)n;
	message_printf("%s", missing);
	return PROGRAM_USAGE;
}
