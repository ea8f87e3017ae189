/* The options that only `serve` has.  They are read apart from the program's others, whose
 * abbreviations (--re for --restore) so stay as they are. */
#include "base/go/number.h"
#include "modes/serve/limits.h"
#include "modes/serve/serve.h"
#include "kube/components/control.h"

enum { MEMORY_MIB = 2048, TOKEN_TTL_S = 300 };

const char serve_help[] =
    "usage: etcdscope serve [OPTIONS] [SCRIPT]\n\n"
    "Serve etcd's gRPC API, JSON gateway and /metrics from the simulated cluster.\n"
    "SCRIPT runs before clients are accepted. To continue a recorded session, give\n"
    "the recording as SCRIPT.\n\n"
    "options:\n"
    "  --listen=ADDRESSES   listen on these HOST:PORT addresses, one per member;\n"
    "                       port 0 selects a free port (default\n"
    "                       127.0.0.1:2379,127.0.0.1:22379,127.0.0.1:32379)\n"
    "  --record=FILE        record the session as a script for `etcdscope run`\n"
    "  --control=PATH       accept commands from `etcdscope ctl` on this Unix socket\n"
    "  --cert=FILE          use TLS with this certificate\n"
    "  --key=FILE           use this private key for --cert\n"
    "  --ca=FILE            require client certificates signed by this CA\n"
    "  --insecure-listen    allow a non-loopback address even without --ca\n"
    "  --allow-host=NAMES   also accept these names in the HTTP Host header\n"
    "  --auth-token-ttl=SECONDS  expire an authentication token that has not been\n"
    "                       used for this long (default 300)\n"
    "  --max-memory=MIB     reject requests while the process uses more than this\n"
    "                       much memory (default 2048)\n"
    "  --plain              print a line per request and event instead of the\n"
    "                       full-screen view\n"
    "  --kube-nodes=N       simulate N Kubernetes nodes that run the Pods of a real\n"
    "                       control plane\n\n"
    "`etcdscope --help` describes --members, --seed, --check, --theme, --color and\n"
    "--ascii. Without a terminal, serve prints the members' URLs, reads commands\n"
    "from standard input, and runs until it receives SIGTERM, SIGINT or `quit`.\n"
    "More: man etcdscope-serve\n";

static int first_word(int argc, char **argv)
{
	int i = 1;

	while (i < argc && argv[i][0] == '-' && strcmp(argv[i], "--") != 0)
		i++;
	return i;
}

bool serve_is_asked(int argc, char **argv)
{
	int i = first_word(argc, argv);

	return i < argc && strcmp(argv[i], "serve") == 0;
}

/* Values that are still to be parsed; NULL: not given. */
struct numbers {
	const char *memory, *token_ttl, *nodes;
};

/* Where the option's value belongs; NULL: it is none of ours. */
static const char **place_of(struct serve_options *o, struct numbers *numbers, struct bytes name)
{
	const struct {
		const char *name, **place;
	} all[] = {{"--listen", &o->listen},
		   {"--record", &o->record},
		   {"--cert", &o->cert},
		   {"--key", &o->key},
		   {"--ca", &o->ca},
		   {"--control", &o->control},
		   {"--allow-host", &o->allow_host},
		   {"--kube-nodes", &numbers->nodes},
		   {"--max-memory", &numbers->memory},
		   {"--auth-token-ttl", &numbers->token_ttl}};

	for (size_t i = 0; i < sizeof all / sizeof *all; i++)
		if (bytes_is(name, all[i].name))
			return all[i].place;
	return NULL;
}

/* Keeps *value if the option was not given. */
static bool read_positive(const char *text, uint64_t most, uint64_t *value)
{
	return !text ||
	       (go_parse_uint(bytes_of(text), 10, value, NULL) && *value && *value <= most);
}

static bool check(struct serve_options *o, const struct numbers *numbers, struct buf *err)
{
	uint64_t mib = MEMORY_MIB, ttl_s = TOKEN_TTL_S, nodes = 0;

	if (!read_positive(numbers->memory, SIZE_MAX / MIB, &mib))
		buf_printf(err, "invalid --max-memory=%s: expected a positive number of MiB",
			   numbers->memory);
	else if (!read_positive(numbers->token_ttl, INT32_MAX, &ttl_s))
		buf_printf(err,
			   "invalid --auth-token-ttl=%s: expected a positive number of seconds",
			   numbers->token_ttl);
	else if (!read_positive(numbers->nodes, KUBE_NODES_MAX, &nodes))
		buf_printf(err, "invalid --kube-nodes=%s: expected 1 to %d", numbers->nodes,
			   KUBE_NODES_MAX);
	else if (o->allow_host && strpbrk(o->allow_host, ":/* "))
		buf_printf(err,
			   "invalid --allow-host=%s: expected host names without ports, separated "
			   "by commas",
			   o->allow_host);
	else if (!o->cert != !o->key || (o->ca && !o->cert))
		buf_puts(err, "TLS needs both --cert=FILE and --key=FILE, and --ca needs TLS");
	o->token_ttl_ms = (int64_t)(ttl_s * 1000);
	o->kube_nodes = (unsigned)nodes;
	o->max_memory = (size_t)mib * MIB;
	return err->n == 0;
}

bool serve_take_options(struct serve_options *o, int *argc, char **argv, struct buf *err)
{
	int word = first_word(*argc, argv), kept = 1;
	struct numbers numbers = {0};

	*o = (struct serve_options){0};
	for (int i = 1; i < *argc; i++) {
		struct bytes name = {argv[i], strcspn(argv[i], "=")};
		const char **place = place_of(o, &numbers, name);
		if (place)
			*place = name.p[name.n] ? name.p + name.n + 1 : argv[++i];
		else if (strcmp(argv[i], "--insecure-listen") == 0)
			o->insecure = true;
		else if (i != word)
			argv[kept++] = argv[i];
		if (place && (!*place || !**place || bytes_starts(bytes_of(*place), BYTES("--")))) {
			buf_printf(err, "%.*s needs a value: see `etcdscope serve --help`",
				   (int)name.n, name.p);
			return false;
		}
	}
	argv[ *argc = kept] = NULL;
	return check(o, &numbers, err);
}
