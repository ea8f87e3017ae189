/* What a person has chosen for good: theme, layout and the like, in
 * $XDG_CONFIG_HOME/etcdscope/settings.json, an object of strings. */
#ifndef SESSION_SETTINGS_H
#define SESSION_SETTINGS_H

#include "base/buf.h"
#include "base/vec.h"

struct saved_setting {
	char *name, *value;
};

struct settings {
	VEC(struct saved_setting) v;
	struct buf wrong; /* why the file was not understood */
};

/* False: the file is there but wrong; *err names file and line and says what would be right.  What
 * could be understood counts for this run. */
bool settings_load(struct settings *s, struct buf *err);
void settings_free(struct settings *s);
/* NULL: it was never chosen. */
const char *settings_get(const struct settings *s, const char *name);
void settings_set(struct settings *s, const char *name, const char *value);
/* Changes one setting in the file; what other sessions or its owner have written there since stays.
 * False: *err says why.  A file that cannot be understood is left alone. */
bool settings_save(const char *name, const char *value, struct buf *err);

#endif
