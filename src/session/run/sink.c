#include "session/run/sink.h"

#include <errno.h>
#include <poll.h>
#include <string.h>
#include <unistd.h>

#include "base/os/signals.h"
#include "base/text.h"

enum { SINK_SIZE = 64 << 10 };

void sink_init(struct sink *s, int fd)
{
	*s = (struct sink){.fd = fd, .terminal = isatty(fd)};
}

void sink_put(struct sink *s, struct bytes text)
{
	if (s->terminal)
		text_safe(&s->buf, text, true);
	else
		buf_put_bytes(&s->buf, text);
	if (s->buf.n >= SINK_SIZE)
		sink_flush(s);
}

/* Does a signal end what waits for a reader? */
static bool is_over(void)
{
	return signals_ending() || *signals_interrupt();
}

/* After a write that failed: is it worth another try? */
static bool may_go_on(const struct sink *s)
{
	struct pollfd out = {.fd = s->fd, .events = POLLOUT};

	if (errno == EAGAIN) /* whoever shares the pipe has told it not to wait: we do */
		return poll(&out, 1, -1) > 0 || (errno == EINTR && !is_over());
	return errno == EINTR && !is_over();
}

void sink_flush(struct sink *s)
{
	size_t at = 0;

	while (at < s->buf.n && !s->error) {
		ssize_t n = write(s->fd, s->buf.p + at, s->buf.n - at);
		at += n > 0 ? (size_t)n : 0;
		if (n >= 0 && at < s->buf.n &&
		    is_over()) /* a signal came after a part was written */
			s->error = EINTR;
		else if (n < 0 && !may_go_on(s))
			s->error = errno;
	}
	if (s->terminal && s->error == EINTR && !signals_ending())
		s->error = 0; /* Ctrl-C: the rest is not wanted, what comes later is */
	buf_clear(&s->buf);
}

int sink_end(struct sink *s)
{
	sink_flush(s);
	buf_free(&s->buf);
	return s->error;
}
