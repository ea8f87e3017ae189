/* An object as a tree of cJSON, reached by paths: "spec.template.spec.containers.0.image".
 *
 * A key with dots stands in brackets: "metadata.labels[kubernetes.io/hostname]".  The empty path is
 * the tree itself.  Readers take NULL for a tree and give the zero value for what is absent, as Go
 * does; writers make the maps on the way.
 *
 * Times are RFC 3339 texts and bytes are base64, as in kubectl's JSON.  Two things that cJSON cannot
 * hold have a form of their own: a NUL in a text is TREE_NUL, and an integer beyond 2^53 is a
 * raw node with its digits.
 */
#ifndef OBJECT_TREE_H
#define OBJECT_TREE_H

#include <cjson/cJSON.h>

#include "base/buf.h"

#define TREE_NUL "\xc0\x80"

/* Runs over the elements of a list or the entries of a map (key: item->string). */
#define tree_each(item, tree, path)                                                                \
	for (cJSON *item = tree_first(tree, path); item; item = item->next)

/* The node, which stays the tree's; NULL if it is absent or null. */
cJSON *tree_get(const cJSON *tree, const char *path);
cJSON *tree_first(const cJSON *tree, const char *path);
const char *tree_text(const cJSON *tree, const char *path);
int64_t tree_int(const cJSON *tree, const char *path);
/* Returns any number, also a fraction.  An integer beyond 2^53 is rounded. */
double tree_number(const cJSON *tree, const char *path);
bool tree_bool(const cJSON *tree, const char *path);
int tree_count(const cJSON *tree, const char *path);
bool tree_is(const cJSON *tree, const char *path, const char *text);
/* Microseconds since 1970; 0 if it is absent or no time. */
int64_t tree_time(const cJSON *tree, const char *path);
/* The first element of a list whose `key` is `text`: tree_find(pod, "status.conditions", "type",
 * "Ready").  With the key "" it looks in a list of texts. */
cJSON *tree_find(const cJSON *tree, const char *path, const char *key, const char *text);

/* The tree takes `value` over, which is returned.  A NULL value removes the node. */
cJSON *tree_set(cJSON *tree, const char *path, cJSON *value);
void tree_set_text(cJSON *tree, const char *path, const char *text);
void tree_set_textf(cJSON *tree, const char *path, const char *format, ...)
    __attribute__((format(printf, 3, 4)));
void tree_set_int(cJSON *tree, const char *path, int64_t value);
void tree_set_bool(cJSON *tree, const char *path, bool value);
/* metav1.Time (whole seconds) and metav1.MicroTime, both from microseconds since 1970. */
void tree_set_time(cJSON *tree, const char *path, int64_t us);
void tree_set_micro_time(cJSON *tree, const char *path, int64_t us);
/* Adds to the end of a list, which is made if it is absent; takes `value` over and returns it. */
cJSON *tree_append(cJSON *tree, const char *path, cJSON *value);
void tree_remove(cJSON *tree, const char *path);
/* The map at a path, which is made if it is absent. */
cJSON *tree_map(cJSON *tree, const char *path);

/* One entry of a map by a key that is no path, such as a user's label. */
cJSON *tree_entry(const cJSON *map, const char *key);
cJSON *tree_set_entry(cJSON *map, const char *key, cJSON *value);
/* The entries of a map in the order of their keys' bytes, with NULL behind them; the caller frees
 * the array. */
const cJSON **tree_sorted(const cJSON *map);

/* A deep copy of the node, for the caller; NULL if it is absent. */
cJSON *tree_copy(const cJSON *tree, const char *path);
/* The order of keys does not count; NULL equals NULL. */
bool tree_equal(const cJSON *a, const cJSON *b);

/* New nodes.  What is not UTF-8 in a text becomes U+FFFD, as in the JSON of Go. */
cJSON *tree_new_text(struct bytes text);
cJSON *tree_new_int(int64_t value);
bool tree_is_int(const cJSON *node);
/* Appends the bytes that a text of a tree stands for. */
void tree_put_bytes(struct buf *out, const char *text);

#endif
