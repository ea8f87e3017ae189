/* A watch response as etcdctl prints it (etcd: watch_command.go, printWatchCh). */
#include <inttypes.h>

#include "etcd/api/version.h"
#include "shell/output/print.h"

static const char *type_name(const struct event *e)
{
	return row_is_tombstone(e->row) ? "DELETE" : "PUT";
}

static void put_simple(struct buf *out, const struct watch_output *w, const struct print_options *o)
{
	for (size_t i = 0; i < w->nevents; i++) {
		const struct event *e = &w->events[i];
		buf_printf(out, "%s\n", type_name(e));
		if (e->prev)
			print_simple_row(out, e->prev, o);
		print_simple_row(out, e->row, o);
	}
}

static void put_fields(struct buf *out, const struct watch_output *w, const struct print_options *o)
{
	print_message_fields(out, &schema_header, &w->header, "", o);
	for (size_t i = 0; i < w->nevents; i++) {
		const struct event *e = &w->events[i];
		buf_printf(out, "\"Type\" : %s\n", type_name(e));
		if (e->prev)
			print_message_fields(out, &schema_row, &e->prev, "Prev", o);
		print_message_fields(out, &schema_row, &e->row, "", o);
	}
}

void print_watch_json_begin(struct buf *out, const struct response_header *header)
{
	buf_puts(out, "{\"Header\":");
	print_message_json(out, &schema_header, header);
	buf_puts(out, ",\"Events\":");
}

void print_watch_json_event(struct buf *out, const struct event *e, size_t position)
{
	buf_putc(out, position ? ',' : '[');
	print_message_json(out, &schema_event, e);
}

void print_watch_json_end(struct buf *out, const struct watch_output *w, unsigned version)
{
	bool is_from_client = w->canceled && !w->compact_revision; /* its list is nil */
	bool has_reason = etcd_has(version, ETCDCTL_WATCH_CANCEL_REASON);

	if (w->nevents)
		buf_putc(out, ']');
	else
		buf_puts(out, is_from_client || has_reason ? "null" : "[]");
	buf_printf(out, ",\"CompactRevision\":%" PRId64 ",\"Canceled\":%s,\"Created\":false",
		   w->compact_revision, w->canceled ? "true" : "false");
	/* The reason stays empty even if the watch is canceled. */
	buf_puts(out, has_reason ? ",\"CancelReason\":\"\"}\n" : "}\n");
}

static void put_json(struct buf *out, const struct watch_output *w, unsigned version)
{
	print_watch_json_begin(out, &w->header);
	for (size_t i = 0; i < w->nevents; i++)
		print_watch_json_event(out, &w->events[i], i);
	print_watch_json_end(out, w, version);
}

/* Gives what is printed from here on another kind. */
static void begin_part(const struct buf *out, struct output_marker *marker, enum output_kind kind)
{
	output_mark_field(marker, out->n, OUTPUT_PLAIN);
	if (marker)
		marker->next.kind = kind;
}

void print_watch(struct buf *out, const struct watch_output *w, const struct print_options *o)
{
	if (w->canceled) {
		begin_part(out, o->marker, OUTPUT_DIAGNOSTIC);
		buf_printf(out, "watch was canceled (%s)\n", w->canceled);
		begin_part(out, o->marker, OUTPUT_RESPONSE);
	} else if (!w->nevents) {
		buf_printf(out, "progress notify: %" PRId64 "\n", w->header.revision);
	}
	if (o->flags.format == FORMAT_JSON)
		put_json(out, w, o->version);
	else if (o->flags.format == FORMAT_FIELDS)
		put_fields(out, w, o);
	else
		put_simple(out, w, o);
	if (w->canceled) {
		begin_part(out, o->marker, OUTPUT_ERROR);
		buf_puts(out, "Error: watch is canceled by the server\n");
	}
}
