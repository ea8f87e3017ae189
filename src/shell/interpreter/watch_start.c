#include "shell/interpreter/watch_start.h"

#include "shell/interpreter/pipes.h"

static bool noted(const struct shell *s, uint32_t watcher, enum watch_note_kind kind)
{
	for (size_t i = 0; i < s->w->notes.n; i++)
		if (s->w->notes.v[i].watcher == watcher && s->w->notes.v[i].kind == kind)
			return true;
	return false;
}

bool watch_prints_as_etcdctl(const struct shell *s, const struct job *j)
{
	bool is_filtered = j->npipes > 1 || (j->npipes && j->pipes->kind != PIPE_CAT);
	bool has_format = j->print.format != FORMAT_SIMPLE || j->print.hex;

	return (s->w->cfg.etcdctl_watch || is_filtered || has_format) &&
	       j->row->group == GROUP_ETCDCTL;
}

bool watch_check_format(struct shell *s, struct job *j)
{
	if (j->print.format != FORMAT_TABLE && j->print.format != FORMAT_PROTOBUF)
		return true;
	command_no_form(s, j);
	return false;
}

static void keep_format(struct shell *s, const struct job *j)
{
	struct watch_format f = {.watcher = j->watcher,
				 .is_etcdctl = watch_prints_as_etcdctl(s, j),
				 .format = (uint8_t)j->print.format,
				 .hex = j->print.hex,
				 .pipes = j->npipes ? xcalloc(j->npipes, sizeof *j->pipes) : NULL,
				 .npipes = j->npipes};

	pipes_copy(f.pipes, j->pipes, f.npipes);
	if (f.is_etcdctl || f.npipes)
		vec_push(&s->watch_formats, f);
}

static void report_empty_range(struct shell *s, const struct job *j)
{
	struct buf *out = command_out(s);
	struct output_marker marker = {command_parts(s),
				       {.begin = out->n, .kind = OUTPUT_DIAGNOSTIC}};
	struct print_options options = {
	    .flags = j->print, .version = s->w->cfg.etcd_version, .marker = &marker};

	if (watch_prints_as_etcdctl(s, j))
		print_watch(out, &(struct watch_output){.canceled = WATCH_RANGE_IS_EMPTY},
			    &options);
	else
		print_watch_note(
		    out, &(struct watch_note){.watcher = j->watcher, .kind = NOTE_CANCELED}, false);
	output_mark_field(&marker, out->n, OUTPUT_PLAIN);
}

/* The server creates a watcher whose range is empty, and cancels it in the same answer (mvcc:
 * ErrEmptyWatcherRange). */
bool watch_created(struct shell *s, struct job *j)
{
	const struct watch_client *c = world_watch(s->w, j->watcher);
	bool there = c && noted(s, j->watcher, NOTE_CREATED);

	/* A negative revision is rejected in the response that creates the watcher. */
	bool rejected = c && c->cancel_reason == ERR_COMPACTED;

	if ((there || rejected) && !watch_prints_as_etcdctl(s, j))
		buf_printf(command_out(s), "watch w%u created\n", c->number);
	if (c && key_range_is_empty(c->range) && !noted(s, j->watcher, NOTE_CANCELED)) {
		report_empty_range(s, j);
		sim_unwatch(s->w, c->number);
		return false;
	}
	return there;
}

/* The watcher is there, or has been refused (then its note says so below). */
static void created(struct shell *s, struct job *j)
{
	if (!watch_created(s, j))
		s->exit_status = STATUS_INTERRUPTED;
	if (j->command == s->commands || s->in_step) /* else another command is running by now */
		s->started_watch = j->watcher;
	command_end(j);
}

void watch_start(struct shell *s, struct job *j, struct watch_options *o,
		 void (*resume)(struct shell *, struct job *))
{
	j->acted = true;
	o->client = j->client;
	o->command = j->command;
	o->user = j->user;
	o->nendpoints = j->nshown;
	memcpy(o->endpoints, j->endpoints, sizeof o->endpoints);
	j->watcher = sim_watch(s->w, o);
	keep_format(s, j);
	j->filter_watcher = j->watcher;
	j->wait = WAIT_WATCHER;
	j->resume = resume ? resume : created;
}

size_t watch_arguments(const struct parsed *p)
{
	/* What stands behind -- is a command, unless nothing stands before it. */
	return p->dash && p->dash_at > 0 ? p->dash_at : p->args.n;
}

const char *watch_count_is_wrong(size_t n)
{
	return n == 0 ? "bad number of arguments"
		      : NULL; /* from the third on they are passed over */
}

const char *watch_read(struct shell *s, const struct parsed *p, struct watch_options *o)
{
	size_t n = watch_arguments(p);
	struct bytes key = p->args.v[0];

	if (n == 2 && flag_bool(p, WATCH_PREFIX))
		return "`range_end` and `--prefix` are mutually exclusive";
	/* The smallest key is "\0"; the server takes an empty one for it (v3rpc/watch.go). */
	o->range = (struct key_range){.key = key.n ? command_keep(s, key) : BYTES("\0")};
	if (flag_bool(p, WATCH_PREFIX))
		o->range = command_prefix(s, key);
	else if (n == 2)
		o->range.end = command_keep(s, p->args.v[1]);
	o->shown = command_keep(s, key);
	o->rev = flag_int(p, WATCH_REV);
	o->prev_kv = flag_bool(p, WATCH_PREV_KV);
	o->progress_notify = flag_bool(p, WATCH_PROGRESS);
	return NULL;
}
