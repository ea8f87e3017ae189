#include "session/script/unstruck_faults.h"

#include "base/os/message.h"
#include "base/split.h"
#include "shell/interpreter/timed_fault.h"

void unstruck_faults_tell(const struct shell *sh, const char *script)
{
	scoped(buf) text = {0};

	timed_faults_put_unstruck(&text, sh);
	for (struct bytes rest = buf_bytes(&text), line; bytes_split(&rest, '\n', &line);)
		message_printf("%s%s%.*s; a put takes no virtual time, so add a `wait`",
			       script ? script : "", script ? ": " : "", (int)line.n, line.p);
}
