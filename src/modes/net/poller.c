#include "modes/net/poller.h"

#include "base/die.h"

void poller_init(struct poller *p)
{
	*p = (struct poller){.loop = ev_loop_new(EVFLAG_NOENV | EVFLAG_NOSIGMASK)};
	check_that(p->loop);
	ev_set_userdata(p->loop, p);
}

void poller_free(struct poller *p)
{
	ev_loop_destroy(p->loop);
}

static void on_ready(struct ev_loop *loop, ev_io *io, int)
{
	struct poller *p = ev_userdata(loop);
	struct poll_source *s = io->data;

	list_add(&p->queue, &s->in_queue, s);
}

void poller_watch(struct poller *p, struct poll_source *s, int events)
{
	ev_io *io = &s->io;

	if (events == s->events)
		return;
	s->events = events;
	ev_io_stop(p->loop, io);
	if (!events) {
		list_remove(&p->queue, &s->in_queue);
		return;
	}
	ev_io_init(io, on_ready, s->fd, events);
	io->data = s;
	ev_io_start(p->loop, io);
}

static void on_timeout(struct ev_loop *loop, ev_timer *timer, int events)
{
	(void)loop, (void)events;
	*(bool *)timer->data = true;
}

bool poller_wait(struct poller *p, int timeout_ms)
{
	bool timed_out = false;
	ev_timer *timer = &(ev_timer){.data = &timed_out};

	if (timeout_ms == 0 || p->queue.n) {
		ev_run(p->loop, EVRUN_NOWAIT);
		return true;
	}
	ev_now_update(p->loop);
	ev_timer_init(timer, on_timeout, timeout_ms / 1000.0, 0);
	ev_timer_start(p->loop, timer);
	ev_run(p->loop, EVRUN_ONCE);
	ev_timer_stop(p->loop, timer);
	return timed_out || p->queue.n;
}

bool poller_dispatch(struct poller *p)
{
	struct poll_source *s = list_take(&p->queue);

	if (!s)
		return false;
	s->ready(s->arg);
	return true;
}

bool poller_take(struct poller *p, struct poll_source *s)
{
	bool ready = s->in_queue.owner != NULL;

	list_remove(&p->queue, &s->in_queue);
	return ready;
}
