/* A watch response as etcdctl prints it (etcd: watch_command.go, printWatchCh). */
#include <inttypes.h>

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

static void put_json(struct buf *out, const struct watch_output *w)
{
	bool is_from_client = w->canceled && !w->header.cluster_id; /* its list is nil */

	buf_puts(out, "{\"Header\":");
	print_message_json(out, &schema_header, &w->header);
	buf_printf(out, ",\"Events\":%s", is_from_client ? "null" : "[");
	for (size_t i = 0; i < w->nevents; i++) {
		buf_puts(out, i ? "," : "");
		print_message_json(out, &schema_event, &w->events[i]);
	}
	buf_printf(out, "%s,\"CompactRevision\":%" PRId64 ",\"Canceled\":%s,\"Created\":false}\n",
		   is_from_client ? "" : "]", w->compact_revision, w->canceled ? "true" : "false");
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
		put_json(out, w);
	else if (o->flags.format == FORMAT_FIELDS)
		put_fields(out, w, o);
	else
		put_simple(out, w, o);
	if (w->canceled) {
		begin_part(out, o->marker, OUTPUT_ERROR);
		buf_puts(out, "Error: watch is canceled by the server\n");
	}
}
