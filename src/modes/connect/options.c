#include "modes/connect/options.h"

#include <stdlib.h>

#include "base/go/number.h"

enum { DIAL_TIMEOUT_MS = 5000 };

const char connect_help[] =
    "usage: etcdscope connect --endpoints=URL,... [OPTIONS]\n"
    "       etcdscope run [--verify|--update] --endpoints=URL,... [OPTIONS] FILE\n\n"
    "Observe a real etcd cluster, or run a script on it. Both modes are read-only\n"
    "unless --allow is given.\n\n"
    "options:\n"
    "  --endpoints=URLS     connect to these members; there is no default\n"
    "  --cluster            also connect to the URLs that the other members advertise\n"
    "  --allow=LEVEL        allow changes to the cluster: write (keys and leases)\n"
    "                       or admin (all commands)\n"
    "  --cacert=FILE        verify the members' certificates with this CA\n"
    "  --cert=FILE          present this client certificate\n"
    "  --key=FILE           use this private key for --cert\n"
    "  --insecure-skip-tls-verify  do not verify members' certificates\n"
    "  --user=NAME          log in as this user; NAME:PASSWORD is also accepted\n"
    "  --password=PASSWORD  use this password for --user\n"
    "  --dial-timeout=TIME  wait up to this long for each member's first response\n"
    "                       (default 5s)\n"
    "  --show-secrets       do not hide Kubernetes Secrets\n\n"
    "options of connect:\n"
    "  --prefix=PREFIX      observe only the keys that have this prefix\n"
    "  --rev=N              load the keys as of revision N, and all later changes\n"
    "  --plain              print a line per event instead of the full-screen view\n\n"
    "Without a terminal, connect reads commands from standard input.\n"
    "More: man etcdscope-connect\n";

/* Values that are still to be parsed. */
struct unparsed {
	const char *allow, *dial_timeout, *revision;
};

struct value_option {
	const char *name, *variable, **value;
};

static struct bytes option_name(const char *argument)
{
	return (struct bytes){argument, strcspn(argument, "=")};
}

/* Returns the index of the first argument that is not an option. */
static int mode_index(int argc, char **argv)
{
	int i = 1;

	while (i < argc && argv[i][0] == '-' && strcmp(argv[i], "--") != 0)
		i++;
	return i;
}

bool connect_is_asked(int argc, char **argv)
{
	int mode = mode_index(argc, argv);

	if (mode == argc || strcmp(argv[mode], "run") != 0)
		return mode < argc && strcmp(argv[mode], "connect") == 0;
	for (int i = 1; i < argc && strcmp(argv[i], "--") != 0; i++)
		if (bytes_is(option_name(argv[i]), "--endpoints"))
			return true;
	return false;
}

static bool check(struct connect_options *o, const struct unparsed *u, struct buf *err)
{
	if (u->allow && strcmp(u->allow, "write") != 0 && strcmp(u->allow, "admin") != 0)
		buf_printf(err, "invalid --allow=%s: expected write or admin", u->allow);
	else if (u->dial_timeout &&
		 (!go_parse_duration(bytes_of(u->dial_timeout), &o->dial_timeout_ms, NULL) ||
		  o->dial_timeout_ms <= 0))
		buf_printf(err, "invalid --dial-timeout=%s: expected a duration such as 5s",
			   u->dial_timeout);
	else if (u->revision &&
		 (!go_parse_int(bytes_of(u->revision), 10, &o->revision, NULL) || o->revision <= 0))
		buf_printf(err, "invalid --rev=%s: expected a positive revision", u->revision);
	else if (!o->cert != !o->key)
		buf_puts(err, "a client certificate needs both --cert=FILE and --key=FILE");
	else if (o->password && !o->user)
		buf_puts(err, "--password needs --user=NAME");
	else if (!o->is_session && (o->prefix || u->revision))
		buf_puts(err,
			 "--prefix and --rev apply only to `etcdscope connect`, not to a script");
	else if (u->allow)
		o->allow = strcmp(u->allow, "admin") == 0 ? ACCESS_ADMIN : ACCESS_WRITE;
	return err->n == 0;
}

static bool *find_switch(struct connect_options *o, struct bytes name)
{
	if (bytes_is(name, "--cluster"))
		return &o->discover;
	if (bytes_is(name, "--show-secrets"))
		return &o->show_secrets;
	return bytes_is(name, "--insecure-skip-tls-verify") ? &o->skip_verify : NULL;
}

/* Returns false if the argument is no switch of ours.  An invalid value is reported in err. */
static bool take_switch(struct connect_options *o, const char *argument, struct buf *err)
{
	const char *equals = strchr(argument, '=');
	bool *on = find_switch(o, option_name(argument));

	if (on && !go_parse_bool(bytes_of(equals ? equals + 1 : "true"), on, NULL))
		buf_printf(err, "invalid %s: expected true or false", argument);
	return on != NULL;
}

/* The common parser also accepts abbreviations. */
static void reject_simulator_option(struct bytes name, struct buf *err)
{
	static const char *const names[] = {"--members", "--seed", "--check"};

	for (size_t i = 0; i < sizeof names / sizeof *names; i++)
		if (name.n > strlen("--") && bytes_starts(bytes_of(names[i]), name))
			buf_printf(
			    err,
			    "%s applies only to the simulator: leave it out for a real cluster",
			    names[i]);
}

static const char **find_value(const struct value_option *option, struct bytes name)
{
	while (option->name && !bytes_is(name, option->name))
		option++;
	return option->value;
}

static void read_environment(const struct value_option *option)
{
	for (; option->name; option++) {
		const char *value = option->variable ? getenv(option->variable) : NULL;
		if (value && *value)
			*option->value = value;
	}
}

bool connect_take_options(struct connect_options *o, int *argc, char **argv, struct buf *err)
{
	struct unparsed unparsed = {0};
	const struct value_option options[] = {
	    {"--endpoints", "ETCDCTL_ENDPOINTS", &o->endpoints},
	    {"--cacert", "ETCDCTL_CACERT", &o->cacert},
	    {"--cert", "ETCDCTL_CERT", &o->cert},
	    {"--key", "ETCDCTL_KEY", &o->key},
	    {"--user", "ETCDCTL_USER", &o->user},
	    {"--password", "ETCDCTL_PASSWORD", &o->password},
	    {"--dial-timeout", "ETCDCTL_DIAL_TIMEOUT", &unparsed.dial_timeout},
	    {"--prefix", NULL, &o->prefix},
	    {"--rev", NULL, &unparsed.revision},
	    {"--allow", NULL, &unparsed.allow},
	    {0},
	};
	int mode = mode_index(*argc, argv), kept = 1, i;

	*o = (struct connect_options){.is_session = strcmp(argv[mode], "connect") == 0,
				      .dial_timeout_ms = DIAL_TIMEOUT_MS};
	if (o->is_session)
		read_environment(options);
	for (i = 1; i < *argc && strcmp(argv[i], "--") != 0; i++) {
		struct bytes name = option_name(argv[i]);
		const char **value = find_value(options, name);
		reject_simulator_option(name, err);
		if (value)
			*value = name.p[name.n] ? name.p + name.n + 1 : argv[++i];
		else if (!take_switch(o, argv[i], err) && !(o->is_session && i == mode))
			argv[kept++] = argv[i];
		if (value && (!*value || !**value))
			buf_printf(err, "%.*s needs a value: see `etcdscope connect --help`",
				   (int)name.n, name.p);
		if (err->n)
			return false;
	}
	while (i < *argc)
		argv[kept++] = argv[i++];
	argv[kept] = NULL;
	*argc = kept;
	return check(o, &unparsed, err);
}
