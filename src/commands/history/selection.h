/* The keys that a command is about: a range, narrowed by Kubernetes' namespaces and kinds, and by value. */
#ifndef HISTORY_SELECTION_H
#define HISTORY_SELECTION_H

#include "commands/history/store.h"
#include "shell/interpreter/command.h"

struct selection {
	struct key_range range;
	struct bytes ns, kinds, excluded, contained; /* empty: no restriction */
	const char *empty_flag; /* the name of a flag that was given without a value; NULL: none */
	bool asks_for_leased;	/* by a single key, --kind or --exclude='' */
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

/* A flag of the command by name; it is not set if the command has no such flag. */
struct flag_value flag_named(const struct parsed *p, const char *name);
/* Reads those flags, and the key in the given argument; without that argument, all keys. */
struct selection selection_read(struct shell *s, const struct parsed *p, size_t argument);
/* False, with the reason in err, for an empty flag, as an unset shell variable gives, and for a kind
 * that is neither built in nor in one of the stores.  `other` may be NULL. */
bool selection_check(const struct selection *s, const struct store *store,
		     const struct store *other, struct buf *err);
/* Does it restrict namespace, kinds or values? */
bool selection_is_narrowed(const struct selection *s);
bool selection_has(const struct selection *s, struct bytes key);
/* Does the value match --contains, after decryption?  A deletion has the value that it deleted; NULL
 * has none.  Always true without the flag. */
bool selection_has_value(const struct selection *s, const struct store *store,
			 const struct change *c);

#endif
