/* The arguments and flags of each request in the text format of words.h.  Its writer and its parser
 * share these tables. */
#ifndef RPC_FORMS_H
#define RPC_FORMS_H

#include "etcd/grpc/words.h"

enum part_type {
	PART_END,
	PART_BOOL,
	PART_STALE,   /* a bool, as etcdctl's --consistency=s */
	PART_DECIMAL, /* int64_t */
	PART_HEX,     /* 64 bits: the id of a lease or a member */
	PART_CHOICE,  /* an enum */
	PART_TEXT,    /* const char * */
	PART_NAME,    /* struct bytes, as are PART_VALUE and PART_PASSWORD */
	PART_VALUE,
	PART_PASSWORD,
	PART_RANGE /* struct key_range: KEY [END], or a flag for the end */
};

/* An argument (`flag` is NULL) or a flag.  Arguments come first and are mandatory; a flag is
 * omitted if its field is 0. */
struct part {
	const char *flag;
	uint8_t type;
	uint8_t at; /* the field's offset in struct request or struct watch_create */
	const char *const *choices; /* the names of a PART_CHOICE's values, ending with NULL */
};

struct form {
	const struct part *parts; /* ends with PART_END; NULL: no client sends this request */
};

extern const struct form request_forms[REQ_KIND_COUNT], watch_form;
extern const char *const compare_targets[], *const compare_results[];

/* Returns true for the keywords of a transaction: and, then, else and end. */
bool form_is_keyword(struct bytes word);
/* Returns the length of the prefix without trailing 0xff bytes.  Those bytes, with the last one
 * incremented, are the end of the prefix's range. 0 means that the range has no end. */
size_t form_prefix_length(struct bytes prefix);

#endif
