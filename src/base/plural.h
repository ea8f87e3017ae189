/* Plurals of English nouns in messages. */
#ifndef BASE_PLURAL_H
#define BASE_PLURAL_H

/* Returns the suffix of a regular noun for a count of any integer type: "" for 1, otherwise "s". */
#define plural(count) ((count) == 1 ? "" : "s")

#endif
