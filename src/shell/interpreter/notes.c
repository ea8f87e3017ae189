/* What came in while a command ran: late replies, then the watchers' lines, w1 first, each
 * watcher's in the order of arrival. */
#include <inttypes.h>

#include "base/text.h"
#include "shell/interpreter/accounting.h"
#include "shell/interpreter/command.h"
#include "shell/interpreter/pipes.h"
#include "shell/interpreter/rules.h"
#include "shell/interpreter/scratch.h"
#include "kube/components/api.h"
#include "kube/object/object.h"

/* Under a control plane an object is named by its kind: its bytes would fill a screen. */
static void put_value(struct buf *out, struct bytes value, bool by_kind)
{
	if (!by_kind || object_head(value).form == OBJECT_NONE) {
		text_word(out, value);
		return;
	}
	buf_putc(out, '<');
	object_put_summary(out, value);
	buf_putc(out, '>');
}

static void put_event(struct buf *out, struct output_marker *marker, const struct event *e,
		      bool prev_kv, bool by_kind)
{
	const struct row *row = e->row;
	bool gone = row_is_tombstone(row);

	buf_puts(out, gone ? "DELETE " : "PUT ");
	output_mark_field(marker, out->n, gone ? OUTPUT_DELETION : OUTPUT_PLAIN);
	text_word(out, row_key(row));
	output_mark_field(marker, out->n, OUTPUT_KEY);
	if (!gone) {
		buf_putc(out, ' ');
		put_value(out, row_value(row), by_kind);
		output_mark_field(marker, out->n, OUTPUT_VALUE);
	}
	if (gone)
		buf_printf(out, " (mod %" PRId64, row->main);
	else
		buf_printf(
		    out, " (create %" PRId64 " mod %" PRId64 " version %" PRIu32 " lease %" PRId64,
		    row_create(row), row->main, row->version, row_lease(row));
	if (prev_kv && e->prev) {
		buf_puts(out, " prev ");
		put_value(out, row_value(e->prev), by_kind);
	}
	buf_putc(out, ')');
	output_mark_field(marker, out->n, OUTPUT_DETAIL);
}

static void put_note(struct buf *out, struct output_marker *marker, const struct watch_note *n,
		     bool prev_kv, bool by_kind)
{
	buf_printf(out, "w%" PRIu32 ": ", n->watcher);
	output_mark_field(marker, out->n, OUTPUT_PLAIN);
	if (n->kind == NOTE_EVENT)
		put_event(out, marker, &n->event, prev_kv, by_kind);
	else if (n->kind == NOTE_LISTED)
		buf_printf(out, "listed %" PRIu64 " keys at revision %" PRId64, n->count,
			   n->revision);
	else if (n->kind == NOTE_PROGRESS)
		buf_printf(out, "progress notify: %" PRId64, n->revision);
	else if (n->kind == NOTE_FRAGMENT)
		buf_printf(out, "fragment of %" PRIu64 " %s, more to come", n->count,
			   n->count == 1 ? "event" : "events");
	else
		buf_printf(out, "canceled: %s (compact_revision %" PRId64 ")",
			   n->reason == ERR_NONE ? WATCH_RANGE_IS_EMPTY : error_text(n->reason),
			   n->revision);
	buf_putc(out, '\n');
	output_mark_field(marker, out->n,
			  n->kind == NOTE_CANCELED ? OUTPUT_CANCELLATION : OUTPUT_PLAIN);
}

void print_watch_note(struct buf *out, const struct watch_note *n, bool prev_kv)
{
	put_note(out, NULL, n, prev_kv, false);
}

/* ---- in order ---- */

/* Runs what `watch KEY -- COMMAND` has left with the watcher. */
static void run_on_event(struct shell *s, const struct watch_note *n)
{
	for (size_t i = 0; i < s->on_event.n; i++) {
		struct watch_command *c = &s->on_event.v[i];

		if (c->watcher != n->watcher)
			continue;
		if (!c->run(s, c, n))
			vec_remove(&s->on_event, i);
		return;
	}
}

struct watch_format *watch_format_of(const struct shell *s, uint32_t watcher)
{
	struct watch_format *v = s->watch_formats.v;
	size_t i = ids_place(v, s->watch_formats.n, sizeof *v, watcher);

	return i < s->watch_formats.n && v[i].watcher == watcher ? &v[i] : NULL;
}

static struct watch_format *filters_of(const struct shell *s, uint32_t watcher)
{
	const struct watch_client *c = world_watch(s->w, watcher);

	return watch_format_of(s, c && c->session ? c->session : watcher);
}

void watch_filter(struct shell *s, uint32_t watcher, struct buf *out, struct output_parts *parts,
		  size_t from)
{
	struct watch_format *f = filters_of(s, watcher);

	if (f)
		pipes_filter(out, parts, from, f->pipes, f->npipes, false);
}

void watch_end_command(struct shell *s, uint32_t first)
{
	for (size_t i = 0; i < s->w->watches.n; i++) {
		const struct watch_client *c = &s->w->watches.v[i];

		if ((c->number == first || c->session == first) && !c->gone)
			sim_unwatch(s->w, c->number);
	}
}

/* The events of a response are adjacent notes; the first one prints them all. */
static void put_as_etcdctl(const struct shell *s, struct buf *out, struct output_parts *parts,
			   const struct watch_note *n, const struct watch_format *f)
{
	const struct watch_note *end = s->w->notes.v + s->w->notes.n;
	const struct watch_client *c = world_watch(s->w, n->watcher);
	unsigned at = c->at;
	struct watch_output w = {
	    .header =
		f->real_header.cluster_id
		    ? f->real_header
		    : server_header(world_member(s->w, at ? at : world_default_endpoint(s->w)))};
	struct output_marker marker = {parts,
				       {.begin = out->n, .command = c->command, .is_late = true}};
	VEC(struct event) events = {0};

	if (n->kind == NOTE_CREATED || n->kind == NOTE_FRAGMENT || n->continues)
		return;
	if (n->kind == NOTE_EVENT)
		vec_push(&events, n->event);
	for (const struct watch_note *e = n + 1; e < end && e->continues; e++)
		vec_push(&events, e->event);
	w.events = events.v;
	w.nevents = events.n;
	w.header.revision = n->kind == NOTE_PROGRESS ? n->revision : n->header;
	if (n->kind == NOTE_CANCELED) {
		w.canceled = error_text(n->reason);
		w.compact_revision = n->revision;
		if (!n->revision) /* the client library makes this response from an error */
			w.header = (struct response_header){0};
	}
	print_watch(out, &w,
		    &(struct print_options){.flags.format = (enum print_format)f->format,
					    .version = s->w->cfg.etcd_version,
					    .flags.hex = f->hex,
					    .marker = &marker});
	output_mark_field(&marker, out->n, OUTPUT_PLAIN);
	vec_free(&events);
}

/* A response in protobuf has no final newline. */
static void end_line(struct buf *out)
{
	if (out->n && out->p[out->n - 1] != '\n')
		buf_putc(out, '\n');
}

static void put_in_watch_format(const struct shell *s, struct buf *out, struct output_parts *parts,
				const struct watch_note *n)
{
	const struct watch_client *c = world_watch(s->w, n->watcher);
	const struct watch_format *format =
	    s->watch_formats.n ? watch_format_of(s, n->watcher) : NULL;

	struct output_marker marker = {parts,
				       {.begin = out->n,
					.command = c ? c->command : 0,
					.kind = OUTPUT_EVENT,
					.is_late = true}};

	if (format && format->is_etcdctl)
		put_as_etcdctl(s, out, parts, n, format);
	else if (n->kind != NOTE_CREATED)
		put_note(out, &marker, n, !c || c->prev_kv, kube_is_on(s->w));
}

static void print_note(struct shell *s, const struct watch_note *n)
{
	const struct watch_client *c = world_watch(s->w, n->watcher);

	if (c && c->outside)
		return;
	end_line(&s->out);
	size_t from = s->out.n;
	put_in_watch_format(s, &s->out, &s->parts, n);
	const struct watch_format *f = s->watch_formats.n ? filters_of(s, n->watcher) : NULL;
	bool is_broken =
	    f && n->kind == NOTE_EVENT &&
	    pipes_are_broken_by(f->pipes, f->npipes,
				(struct bytes){buf_str(&s->out) + from, s->out.n - from});

	if (f)
		watch_filter(s, n->watcher, &s->out, &s->parts, from);
	if (is_broken)
		watch_end_command(s, (uint32_t)f->watcher);
	else if (n->kind == NOTE_EVENT)
		run_on_event(s, n);
	if (n->kind == NOTE_CANCELED) {
		accounting_note_cancellation(s, n->watcher, n->reason);
		if (n->watcher == s->started_watch)
			s->exit_status = STATUS_INTERRUPTED;
	}
}

void shell_put_unprinted_events(const struct shell *s, struct buf *out, struct output_parts *parts,
				size_t most)
{
	for (size_t i = 0; i < s->w->notes.n && out->n < most; i++) {
		const struct watch_note *n = &s->w->notes.v[i];
		const struct watch_client *c = world_watch(s->w, n->watcher);
		const struct watch_format *format = watch_format_of(s, n->watcher);

		if (!c || c->outside || (format && format->npipes))
			continue;
		end_line(out);
		put_in_watch_format(s, out, parts, n);
	}
}

/* Sorted by watcher, then by arrival; most of the time they are so already. */
static void print_notes(struct shell *s)
{
	const struct watch_note *v = s->w->notes.v;
	size_t n = s->w->notes.n, sorted = 1;

	while (sorted < n && v[sorted - 1].watcher <= v[sorted].watcher)
		sorted++;
	if (sorted >= n) {
		for (size_t i = 0; i < n; i++)
			print_note(s, &v[i]);
		return;
	}
	s->scratch->order.n = 0;
	for (size_t i = 0; i < n; i++)
		vec_push(&s->scratch->order, (uint64_t)v[i].watcher << 32 | i);
	ids_sort(&s->scratch->order);
	for (size_t i = 0; i < n; i++)
		print_note(s, &v[(uint32_t)s->scratch->order.v[i]]);
}

static bool waits_for(const struct job *j, uint32_t watcher)
{
	return j && j->wait == WAIT_WATCHER && (!watcher || j->watcher == watcher);
}

/* Is a `watch` still open that has yet to see that this watcher (0: any) was created?  Such a job
 * never sleeps. */
static bool is_awaited(const struct shell *s, uint32_t watcher)
{
	for (size_t i = 0; i < s->sleepers.awake.n; i++)
		if (waits_for(shell_job(s, s->sleepers.awake.v[i]), watcher))
			return true;
	return waits_for(s->fg, watcher);
}

/* Prints all notes but those that an open `watch` needs, which stay. */
static void print_some_notes(struct shell *s)
{
	VEC(struct watch_note) keep = {0};

	for (size_t i = 0; i < s->w->notes.n;) {
		struct watch_note n = s->w->notes.v[i];
		if (!is_awaited(s, n.watcher)) {
			i++;
			continue;
		}
		vec_push(&keep, n);
		vec_remove(&s->w->notes, i);
	}
	print_notes(s);
	s->w->notes.n = 0;
	for (size_t i = 0; i < keep.n; i++)
		vec_push(&s->w->notes, keep.v[i]);
	vec_free(&keep);
}

void shell_flush_notes(struct shell *s)
{
	if (s->late.n) {
		output_append(&s->out, &s->parts, output_of(&s->late, &s->late_parts));
		s->late_parts.n = 0;
		buf_clear(&s->late);
	}
	if (s->w->notes.n == 0)
		return;
	rules_look(s);
	if (s->hooks.notes)
		s->hooks.notes(s->hooks.notes_arg, s->w);
	if (is_awaited(s, 0)) {
		print_some_notes(s);
		return;
	}
	print_notes(s);
	s->w->notes.n = 0;
}
