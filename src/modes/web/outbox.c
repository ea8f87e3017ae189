#include "modes/web/outbox.h"

#include <stdlib.h>

#include "base/die.h"
#include "base/vec.h"
#include "modes/web/web.h"

struct outgoing {
	enum outbox_kind kind;
	char *name;
	struct buf text;
};

static VEC(struct outgoing) outbox;

void outbox_add(enum outbox_kind kind, const char *name, struct bytes text)
{
	struct outgoing message = {.kind = kind, .name = xstrdup(name)};

	buf_put_bytes(&message.text, text);
	vec_push(&outbox, message);
}

const char *web_outbox_kind(void)
{
	static const char *const names[] = {[OUTBOX_DOWNLOAD] = "download",
					    [OUTBOX_SOLUTION] = "solution",
					    [OUTBOX_SETTINGS] = "settings",
					    [OUTBOX_HISTORY] = "history",
					    [OUTBOX_LEFT] = "left"};

	return outbox.n ? names[outbox.v[0].kind] : "";
}

const char *web_outbox_name(void)
{
	return outbox.v[0].name;
}

const char *web_outbox_text(void)
{
	return buf_str(&outbox.v[0].text);
}

size_t web_outbox_size(void)
{
	return outbox.v[0].text.n;
}

void web_outbox_next(void)
{
	free(outbox.v[0].name);
	buf_free(&outbox.v[0].text);
	vec_remove(&outbox, 0);
}
