#include "datadir/member/members.h"

#include <cjson/cJSON.h>

#include "base/buf.h"

enum { HEX_DIGITS = 16 };

bool member_id_read(struct bytes text, uint64_t *id)
{
	static const char digits[] = "0123456789abcdef";

	*id = 0;
	for (size_t i = 0; i < text.n; i++) {
		const char *d = text.p[i] ? strchr(digits, text.p[i]) : NULL;
		if (!d)
			return false;
		*id = *id << 4 | (uint64_t)(d - digits);
	}
	return text.n > 0 && text.n <= HEX_DIGITS;
}

/* A string, or the strings of an array with commas between them. */
static const char *text_of(const cJSON *v, struct heap *h)
{
	scoped(buf) text = {0};

	buf_puts(&text, cJSON_IsString(v) ? v->valuestring : "");
	for (const cJSON *item = cJSON_IsArray(v) ? v->child : NULL; item; item = item->next)
		if (cJSON_IsString(item))
			buf_printf(&text, "%s%s", text.n ? "," : "", item->valuestring);
	return heap_dup(h, buf_str(&text), text.n);
}

/* Its id is taken from the key: cJSON's numbers are doubles, and have no room for 64 bits. */
bool member_read(struct member_info *m, struct bytes id, struct bytes json, struct heap *h)
{
	cJSON *v = cJSON_ParseWithLength(json.p, json.n);
	bool good = cJSON_IsObject(v);

	*m = (struct member_info){
	    .name = text_of(cJSON_GetObjectItemCaseSensitive(v, "name"), h),
	    .peer_url = text_of(cJSON_GetObjectItemCaseSensitive(v, "peerURLs"), h),
	    .client_url = text_of(cJSON_GetObjectItemCaseSensitive(v, "clientURLs"), h),
	    .is_learner = cJSON_IsTrue(cJSON_GetObjectItemCaseSensitive(v, "isLearner"))};
	cJSON_Delete(v);
	return member_id_read(id, &m->id) && good;
}

uint32_t cluster_version_read(struct bytes text)
{
	if (text.n < 3 || text.p[1] != '.')
		return 0;
	return (uint32_t)(text.p[0] - '0') * 10 + (uint32_t)(text.p[2] - '0');
}
