/* Flags of a command line, with the syntax and the error texts of Go's pflag, which etcdctl uses:
 * flags anywhere,
 * --name=value, --name value, -n value, -nvalue, -n=value, booleans without a value, and -- that
 * ends them.
 */
#ifndef CMD_SYNTAX_PARSE_H
#define CMD_SYNTAX_PARSE_H

#include <stdint.h>

#include "base/bytes.h"
#include "base/vec.h"
#include "shell/interpreter/table.h"

struct flag_value {
	bool set;
	int64_t number;	   /* of a bool, an integer, a duration in milliseconds */
	struct bytes text; /* of a string; points into the line */
};

struct flag_given {
	const struct flag_row *row;
	struct flag_value value;
};

enum { OWN_FLAGS_MAX = 16, GLOBAL_FLAGS_MAX = 20 };

/* One parsed command line.  Lives while its command begins; what must last is copied into the
 * world's heap. */
struct parsed {
	const struct command_row *row;
	VEC(struct bytes) args;		      /* positional */
	bool dash;			      /* there was a -- */
	size_t dash_at;			      /* how many arguments stood before it */
	bool help;			      /* --help: nothing else counts */
	unsigned etcd_version;		      /* of etcdctl */
	const struct flag_row *other_version; /* the unknown flag, if another version has it */
	bool own_only; /* the flags of every command do not exist: a line of a transaction */
	struct flag_value own[OWN_FLAGS_MAX], global[GLOBAL_FLAGS_MAX];
	bool keeps_all; /* flags may be repeated: they go to `given`, not to `own` */
	VEC(struct flag_given) given;
	struct bytes block; /* lines of a transaction, without their `end`; p NULL: no block */
	struct {	    /* valid after parse_flags has failed */
		struct bytes word;
		const struct flag_row *flag; /* NULL: the flag is unknown */
		struct bytes value;	     /* p NULL: the value is missing */
		struct bytes unknown;	     /* an unknown flag's name; else empty */
		bool is_shorthand;	     /* `unknown` is a letter and the rest of its word */
	} error;
};

void parsed_free(struct parsed *p);
/* Parses the words after a command's name.  False: err has pflag's text ("unknown flag: --foo"). */
bool parse_flags(struct parsed *p, const struct command_row *row, const struct bytes *words,
		 size_t n, struct buf *err);
/* The number of words that the flag at w takes: 0 if it is none, 1, or 2 with its value.  row NULL:
 * the flag stands in front of a command's name, and may be any command's of etcdctl. */
size_t flag_width(const struct command_row *row, const struct bytes *w, size_t n);

/* What it is if it is not given, as etcdctl's help writes it. */
const char *flag_default(const struct flag_row *f);
/* Whether `values` lists all valid values, and not only suggestions such as @key or 50ms. */
bool flag_has_keyword_values(const struct flag_row *f);

/* Values by position in the row's table; the row's default if the flag was not given. */
bool flag_bool(const struct parsed *p, size_t i);
int64_t flag_int(const struct parsed *p, size_t i); /* integers, durations (ms) */
struct bytes flag_text(const struct parsed *p, size_t i);

/* Positions in global_flags. */
enum global_flag {
	GLOBAL_WRITE_OUT,
	GLOBAL_ENDPOINTS,
	GLOBAL_HEX,
	GLOBAL_COMMAND_TIMEOUT,
	GLOBAL_DIAL_TIMEOUT,
	GLOBAL_KEEPALIVE_TIME,
	GLOBAL_KEEPALIVE_TIMEOUT,
	GLOBAL_DEBUG,
	GLOBAL_USER,
	GLOBAL_PASSWORD,
	GLOBAL_DISCOVERY_SRV,
	GLOBAL_DISCOVERY_SRV_NAME,
	GLOBAL_INSECURE_DISCOVERY,
	GLOBAL_MAX_REQUEST_BYTES,
	GLOBAL_MAX_RECV_BYTES,
	GLOBAL_CACERT, /* from here on: accepted, without effect */
	GLOBAL_CERT,
	GLOBAL_KEY,
	GLOBAL_INSECURE_SKIP,
	GLOBAL_INSECURE_TRANSPORT,
	GLOBAL_COUNT
};

#endif
