/* kube encryption: restarts the API servers with an EncryptionConfiguration. */
#include "commands/simulator/kube.h"

#include "base/go/quote.h"
#include "kube/object/encryption.h"
#include "commands/simulator/rows.h"

#define FOR_SECRETS(providers)                                                                     \
	"{apiVersion: apiserver.config.k8s.io/v1, kind: EncryptionConfiguration, resources: "      \
	"[{resources: [secrets], providers: [" providers "]}]}"
#define IDENTITY "{identity: {}}"
/* The key is the bytes 00 to 1f. */
#define AESCBC                                                                                     \
	"{aescbc: {keys: [{name: key1, secret: AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8=}]}}"

enum { FILENAME_FLAG, BLOCK_FLAG, FILE_FLAG, FLAGS };

/* shell/paste/attach.c adds --block or --file. */
static const struct flag_row flags[FLAGS] = {
    [FILENAME_FLAG] = {.name = "filename",
		       .shorthand = 'f',
		       .type = FLAG_STRING,
		       .help = "read an EncryptionConfiguration from the named file; `-f -` reads "
			       "it from the lines after the command, up to `end`"},
    [BLOCK_FLAG] = {.name = "block",
		    .type = FLAG_STRING,
		    .help = "embed the named file in a recorded script; the lines after the "
			    "command, up to `end`, are the file's content"},
    [FILE_FLAG] = {.name = "file",
		   .type = FLAG_STRING,
		   .help = "embed a file in the command as NAME=BASE64; recorded scripts use this "
			   "flag so that they need no external files"},
};

static bool check_providers(const cJSON *config, struct buf *err)
{
	encryption_keys keys = encryption_keys_for(config, NULL);

	for (size_t i = 0; i < keys.n && !err->n; i++)
		if (strcmp(keys.v[i].provider, "aescbc") != 0 &&
		    strcmp(keys.v[i].provider, "identity") != 0)
			buf_printf(err, "the provider %s is not simulated: use aescbc or identity",
				   keys.v[i].provider);
	vec_free(&keys);
	return !err->n;
}

/* A NULL text turns encryption off. */
static void configure(struct shell *s, struct job *j, struct bytes text)
{
	scoped(buf) err = {0};
	cJSON *config = text.p ? encryption_read(text, &err) : NULL;

	if (!kube_is_on(s->w))
		command_fail(s, j, STATUS_BAD_ARGS,
			     "no API server is running: type `kube on` first");
	else if (err.n || !check_providers(config, &err))
		command_fail(s, j, STATUS_BAD_ARGS, "invalid EncryptionConfiguration: %s", err.p);
	else
		kube_set_encryption(s->w, config);
	if (!j->failed && config && !tree_get(config, "kind"))
		command_note_now(s,
				 "a real kube-apiserver also needs `apiVersion: "
				 "apiserver.config.k8s.io/v1` and `kind: EncryptionConfiguration`");
	cJSON_Delete(config);
}

static void configure_from_file(struct shell *s, struct job *j, const struct parsed *p)
{
	struct bytes name = flag_text(p, FILENAME_FLAG), file = flag_text(p, FILE_FLAG);
	scoped(buf) text = {0};

	if (p->block.p)
		configure(s, j, p->block);
	else if (file.n > name.n && file.p[name.n] == '=' &&
		 go_read_base64(&text, bytes_from(file, name.n + 1), NULL))
		configure(s, j, (struct bytes){buf_str(&text), text.n});
	else
		command_fail(s, j, STATUS_BAD_ARGS, "cannot read %.*s: no such file", (int)name.n,
			     name.p);
}

static void run(struct shell *s, struct job *j, const struct parsed *p)
{
	size_t arguments = flag_text(p, FILENAME_FLAG).n ? 0 : 1;

	command_end(j);
	if (!command_arguments(s, j, p, arguments, arguments))
		return;
	if (!arguments)
		configure_from_file(s, j, p);
	else if (bytes_is(p->args.v[0], "aescbc,identity"))
		configure(s, j, BYTES(FOR_SECRETS(AESCBC "," IDENTITY)));
	else if (bytes_is(p->args.v[0], "identity,aescbc"))
		configure(s, j, BYTES(FOR_SECRETS(IDENTITY "," AESCBC)));
	else if (bytes_is(p->args.v[0], "identity"))
		configure(s, j, (struct bytes){0});
	else
		command_fail(s, j, STATUS_BAD_ARGS,
			     "invalid providers \"%.*s\": expected aescbc,identity or "
			     "identity,aescbc or identity",
			     (int)p->args.v[0].n, p->args.v[0].p);
}

/* Empty if the flag is absent or the line is invalid. */
static struct bytes flag_in(const struct bytes *words, size_t n, size_t flag)
{
	scoped(parsed) p = {0};
	scoped(buf) ignored = {0};

	return parse_flags(&p, &cmd_kube_encryption, words, n, &ignored) ? flag_text(&p, flag)
									 : BYTES("");
}

static enum shell_block opens_block(const struct command_row *, const struct bytes *words, size_t n)
{
	return flag_in(words, n, BLOCK_FLAG).n || bytes_is(flag_in(words, n, FILENAME_FLAG), "-")
		   ? BLOCK_MANIFEST
		   : BLOCK_NONE;
}

static bool put_files(const struct bytes *words, size_t n, struct buf *out)
{
	struct bytes name = flag_in(words, n, FILENAME_FLAG);

	if (name.n && !flag_in(words, n, BLOCK_FLAG).n && !flag_in(words, n, FILE_FLAG).n)
		buf_printf(out, "%.*s\n", (int)name.n, name.p);
	return name.n;
}

const struct command_row cmd_kube_encryption = {
    .name = "kube encryption",
    .group = GROUP_ACTORS,
    .shortest = 2,
    .usage = "kube encryption aescbc,identity | identity,aescbc | identity",
    .summary = "Configures the encryption of Secrets, and restarts the API servers",
    .description =
	"Give a list of providers, or an EncryptionConfiguration with -f FILE. New writes use the "
	"first provider in the list. The provider `identity` does not encrypt.",
    .example = "kube encryption aescbc,identity",
    .arguments = "aescbc,identity|identity,aescbc|identity",
    .flags = flags,
    .nflags = FLAGS,
    .block = opens_block,
    .files = put_files,
    .run = run,
};
