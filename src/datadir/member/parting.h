/* Where members part: the first difference between their logs, and between their stores.  All
 * sources must be read to their end (source_finish). */
#ifndef DATADIR_PARTING_H
#define DATADIR_PARTING_H

#include "datadir/member/source.h"

enum parting_kind {
	PARTING_NONE,	  /* they agree in all that can be compared */
	PARTING_SHORTER,  /* the same, but one of them ends before the other */
	PARTING_CONFLICT, /* they hold different things at one place */
	PARTING_APART	  /* they have no index, or no revision, in common */
};

struct log_parting {
	enum parting_kind kind;
	uint64_t index; /* of the first entry that differs, or that the shorter log lacks */
};
/* A conflict goes before a shorter log.  Sources without a log do not count. */
struct log_parting logs_part(struct source *const *sources, size_t n);
/* Do two of the logs hold different entries at this index? */
bool logs_conflict_at(struct source *const *sources, size_t n, uint64_t index);

struct store_parting {
	enum parting_kind kind;
	int64_t from,
	    revision; /* where the comparison began; where it found the difference, or ended */
	const struct index_row *rows[2]; /* of a conflict; NULL: that store has none */
};
/* Compares the keys at the later of the two compactions, and then every row behind it. */
struct store_parting stores_part(struct index *a, struct index *b);
/* Are they members of one cluster that cannot have applied the same entries to the same store?
 * p is the parting of their stores. */
bool members_have_diverged(const struct source *a, const struct source *b, struct store_parting p);

#endif
