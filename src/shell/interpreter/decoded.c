#include "shell/interpreter/decoded.h"

#include "base/text.h"
#include "kube/object/object.h"

/* JSON has no comments, so the note is a field. */
static void put_json(struct buf *out, struct bytes key, cJSON *object, const struct buf *note)
{
	cJSON *stand_in = cJSON_CreateObject(), *shown = object ? object : stand_in;

	tree_set(stand_in, "key", tree_new_text(key));
	if (note->n)
		tree_set_text(shown, "etcdscope", note->p);
	object_put_json(out, shown);
	cJSON_Delete(stand_in);
}

static void put_yaml(struct buf *out, const cJSON *object, const struct buf *note)
{
	if (note->n)
		buf_printf(out, "# %s\n", note->p);
	if (object)
		object_put_yaml(out, object);
}

bool decoded_put(struct buf *out, const struct range_response *r, bool is_range,
		 const struct pipe *filter, struct buf *err)
{
	bool json = filter->kind == PIPE_JSON;

	for (size_t i = 0; i < r->n; i++) {
		struct bytes key = row_key(r->kvs[i]), value = row_value(r->kvs[i]);
		scoped(buf) note = {0};
		cJSON *object =
		    object_decode(value, filter->sees_only_value ? 0 : r->kvs[i]->main, &note);

		if (is_range && !json) {
			buf_puts(out, "---\n# ");
			text_safe(out, key, false);
			buf_putc(out, '\n');
		}
		if (!object && !is_range && object_head(value).form != OBJECT_ENCRYPTED)
			buf_printf(err, "%s; a plain get shows its bytes", note.p);
		else if (json)
			put_json(out, key, object, &note);
		else
			put_yaml(out, object, &note);
		cJSON_Delete(object);
	}
	return !err->n;
}
