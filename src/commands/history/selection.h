/* Selects keys by range, by Kubernetes namespace and kind, and by value. */
#ifndef HISTORY_SELECTION_H
#define HISTORY_SELECTION_H

#include "commands/history/store.h"
#include "shell/interpreter/command.h"

struct selection {
	struct key_range range;
	struct bytes ns, kinds, excluded, contained; /* empty: no restriction */
	const char *empty_flag; /* the name of a flag that was given without a value; NULL: none */
	/* A script that restores keys should include those whose lease it cannot keep, although
	 * they then never expire.  True if the user gave a single key, --kind or --exclude=''. */
	bool asks_for_leased;
};

#define HOW_TO_SELECT_LEASED "name one to restore it, or give --exclude='' for all"

/* clang-format off */
#define PREFIX_FLAG {.name = "prefix", .type = FLAG_BOOL, .help = "select every key with the given prefix"}
#define SELECTION_FLAGS \
	{.name = "namespace", .shorthand = 'n', .type = FLAG_STRING, .help = "select the objects in this Kubernetes namespace, and the Namespace object itself"}, \
	{.name = "kind", .type = FLAG_STRING, .help = "select Kubernetes objects of these kinds, such as deploy,secrets"}, \
	{.name = "exclude", .type = FLAG_STRING, .help = "leave out these kinds, such as events,leases"}, \
	{.name = "contains", .type = FLAG_STRING, .help = "select values that contain this text"}
/* clang-format on */

/* Returns the value of the command's flag with this name.  It is zeroed if the flag was not given
 * or does not exist. */
struct flag_value flag_named(const struct parsed *p, const char *name);
/* Returns the selection of PREFIX_FLAG, SELECTION_FLAGS and the key at index `argument`.  Without
 * that argument the range is all keys.  The result borrows the text of p's arguments and flags. */
struct selection selection_read(struct shell *s, const struct parsed *p, size_t argument);
/* Validates the selection.  Returns false, with the reason in `err`, for an empty --namespace,
 * --kind or --contains (as an unset shell variable gives), and for a kind that is neither built in
 * nor in one of the stores.  `other` may be NULL. */
bool selection_check(const struct selection *s, const struct store *store,
		     const struct store *other, struct buf *err);
/* Returns true if the selection restricts the namespace, kinds or values. */
bool selection_is_narrowed(const struct selection *s);
/* Returns true if the key is in the range, and passes the filters for namespace and kind.
 * selection_has_value checks --contains. */
bool selection_has(const struct selection *s, struct bytes key);
/* Returns true if --contains is absent, or matches the change's decrypted value.  A deletion has
 * the value that it deleted; a NULL change has none. */
bool selection_has_value(const struct selection *s, const struct store *store,
			 const struct change *c);

#endif
