/* The name of a ReplicaSet is a hash of its pod template, and is the same here as in a real cluster.
 *
 * Kubernetes hashes a debugging print of the Go struct with FNV-1a (pkg/controller: ComputeHash):
 *
 *   (v1.PodTemplateSpec){ObjectMeta:(v1.ObjectMeta){Name:(string) ... Labels:(map[string]string)map[app:web] ...
 *
 * So every field counts, set or not, and the hash changes with the release of the table of fields.
 */
#include <inttypes.h>
#include <stdlib.h>

#include "kube/strategy/quantity.h"
#include "kube/strategy/strategy.h"

static void dump_quantity(struct buf *out, const char *text)
{
	static const char *const formats[] = {"DecimalSI", "BinarySI", "DecimalExponent"};
	struct quantity q;

	quantity_parse(*text ? text : "0", &q);
	/* Go keeps the text where it sees at a glance that it is canonical. */
	bool kept =
	    q.format == QUANTITY_BINARY ? strtoll(text, NULL, 10) % 8 != 0 : q.value % 1000 != 0;
	buf_printf(out,
		   "{i:(resource.int64Amount){value:(int64)%" PRId64 " scale:(resource.Scale)%d} "
		   "d:(resource.infDecAmount){Dec:(*inf.Dec)<nil>} s:(string)%s "
		   "Format:(resource.Format)%s}",
		   q.value, q.scale,
		   kept		      ? text
		   : *text && q.value ? ""
				      : "0",
		   formats[q.format]);
}

static void dump_struct(struct buf *out, const struct shape *message, const cJSON *node);

static void dump_value(struct buf *out, const struct shape *field, const cJSON *node)
{
	if (shape_inside(field))
		dump_struct(out, shape_inside(field), node);
	else if (field->type == SHAPE_BOOL)
		buf_puts(out, tree_bool(node, "") ? "true" : "false");
	else if (shape_is_varint(field))
		buf_put_i64(out, tree_int(node, ""));
	else if (field->type == SHAPE_QUANTITY)
		dump_quantity(out, tree_text(node, ""));
	else if (field->type == SHAPE_INT_OR_STRING)
		buf_printf(out,
			   "{Type:(intstr.Type)%d IntVal:(int32)%" PRId64 " StrVal:(string)%s}",
			   cJSON_IsString(node), tree_int(node, ""), tree_text(node, ""));
	else if (field->type == SHAPE_TIME && !node)
		buf_puts(
		    out,
		    "{Time:(time.Time){wall:(uint64)0 ext:(int64)0 loc:(*time.Location)<nil>}}");
	else
		tree_put_bytes(out, tree_text(node, ""));
}

static void dump_elements(struct buf *out, const struct shape *field, const cJSON *all)
{
	const cJSON **sorted = tree_sorted(all), **entry = sorted;

	buf_puts(out, *sorted ? "map[" : "[");
	tree_each (element, all, "") {
		if (*entry)
			buf_printf(out, "%s:", (*entry)->string);
		dump_value(out, field, *entry ? *entry++ : element);
		buf_putc(out, element->next ? ' ' : ']');
	}
	free(sorted);
}

static void dump_struct(struct buf *out, const struct shape *message, const cJSON *node)
{
	const struct shape *field;

	for (int place = 0; (field = shape_field_at(message, place)); place++) {
		const cJSON *value = shape_value(field, node);

		buf_putc(out, place ? ' ' : '{');
		shape_put_go_name(out, field);
		buf_puts(out, ":(");
		shape_put_go_type(out, field);
		buf_putc(out, ')');
		if (field->flags & (SHAPE_LIST | SHAPE_MAP) && value && value->child)
			dump_elements(out, field, value);
		else if (field->flags & (value ? SHAPE_LIST | SHAPE_MAP : SHAPE_OPTIONAL))
			buf_puts(out, "<nil>");
		else
			dump_value(out, field, value);
	}
	buf_putc(out, '}');
}

void strategy_template_hash(struct buf *out, const cJSON *template, const cJSON *collision_count)
{
	static const char digits[] = "456789bcdf"; /* no vowels, so that no word comes out */
	scoped(buf) dump = {0};
	uint32_t hash = 2166136261U;
	size_t begin = out->n;

	buf_puts(&dump, "(v1.PodTemplateSpec)");
	dump_struct(&dump, shape_of_pod_template(), template);
	for (int i = 0; collision_count && i < 8; i++)
		buf_putc(&dump, (char)(tree_int(collision_count, "") >> 8 * i & 0xff));
	for (size_t i = 0; i < dump.n; i++)
		hash = (hash ^ (unsigned char)dump.p[i]) * 16777619U;
	buf_put_u64(out, hash);
	for (size_t i = begin; i < out->n; i++)
		out->p[i] = digits[out->p[i] - '0'];
}
