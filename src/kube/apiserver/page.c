/* A list in pages (pkg/storage/continue.go).  The server remembers nothing between two pages: the token
 * that it gives the client holds the revision of the first page, and the key after the last item.
 *
 *   base64 of {"v":"meta.k8s.io/v1","rv":1021,"start":"p1\u0000"}
 */
#include "kube/apiserver/private.h"

#include <inttypes.h>

#include "kube/object/object.h"
#include "base/go/quote.h"

#define VERSION "meta.k8s.io/v1"
#define TOKEN_END "\\u0000\"}"

/* Between the two alphabets of base64. */
static void translate(struct buf *text, const char from[2], const char to[2])
{
	for (size_t i = 0; i < text->n; i++)
		if (text->p[i] == from[0] || text->p[i] == from[1])
			text->p[i] = to[text->p[i] == from[1]];
}

const char *page_token(const struct process *p, int64_t revision, const char *after)
{
	cJSON *start = cJSON_CreateString(after);
	scoped(buf) json = {0}, text = {0};

	buf_printf(&json, "{\"v\":\"" VERSION "\",\"rv\":%" PRId64 ",\"start\":", revision);
	object_put_compact_json(&json, start);
	json.n--; /* the closing quote */
	buf_puts(&json, TOKEN_END);
	go_put_base64(&text, buf_bytes(&json));
	translate(&text, "+/", "-_");
	const char *token = heap_dup(heap_of(p), text.p, strcspn(text.p, "="));

	cJSON_Delete(start);
	return token;
}

/* cJSON ends `start` at its NUL, which leaves the key of the last item. */
static const char *take_fields(const struct process *p, struct page *page, const char *json)
{
	cJSON *token = cJSON_Parse(json);
	const char *start = tree_text(token, "start");

	page->revision = tree_int(token, "rv");
	page->after = plane_text(p, "%s", start + (*start == '/'));
	bool valid = tree_is(token, "v", VERSION) && page->revision && strstr(json, "\\u0000\"");

	if (page->revision < 0)
		page->revision = 0;
	cJSON_Delete(token);
	return valid ? NULL : "it is not the metadata.continue of an earlier page";
}

static const char *read_token(const struct process *p, struct page *page, const char *token)
{
	scoped(buf) text = {0}, json = {0};
	size_t wrong;

	buf_printf(&text, "%s%.*s", token, (int)(-strlen(token) % 4), "===");
	translate(&text, "-_", "+/");
	const char *fault = go_read_base64(&json, buf_bytes(&text), &wrong)
				? take_fields(p, page, buf_str(&json))
				: plane_text(p, "illegal base64 data at input byte %zu", wrong);

	return fault ? plane_text(p, "invalid continue token: continue key is not valid: %s", fault)
		     : NULL;
}

const char *page_read(const struct process *p, const struct kube_request *r, struct page *page)
{
	*page = (struct page){.prefix = codec_key(p, r->resource, r->ns, ""),
			      .revision = r->from_cache ? 0 : r->revision,
			      .limit = r->limit > 0 && !*r->name ? r->limit : 0};
	if (r->continue_token && *r->continue_token)
		return r->revision
			   ? "specifying resource version is not allowed when using continue"
			   : read_token(p, page, r->continue_token);
	if (r->from_cache && !r->revision) /* resourceVersion=0 always gets everything */
		page->limit = 0;
	return NULL;
}
