/* Programs that start etcdctl: sudo, kubectl exec ... --, ssh HOST, sh -c "...".
 *
 * Their options are not known here.  A word behind an option may be its value; every other word in
 * front of etcdctl must have a reason, so that `sudo echo etcdctl del a` deletes nothing.
 */
#include "shell/paste/private.h"
#include "shell/interpreter/syntax/own_shell.h"

static const char *const local[] = {"sudo", "env",     "doas",	   "exec", "command", "nohup",
				    "time", "timeout", "microk8s", "k3s",  NULL};
static const char *const shells[] = {"sh", "bash", "zsh", "ash", "dash", NULL};
static const char *const pods[] = {"kubectl", "k", "oc", NULL};
static const char *const remote[] = {
    "docker", "docker-compose", "podman", "nerdctl", "crictl", "ctr", "ssh", NULL};

static struct bytes without_path(struct bytes w)
{
	const char *slash = bytes_last(w, '/');

	return slash ? (struct bytes){slash + 1, w.n - (size_t)(slash + 1 - w.p)} : w;
}

bool pasted_is_starter(struct bytes w)
{
	if (bytes_find(w, BYTES("/bin/")))
		w = without_path(w);
	return pasted_is_one_of(w, local) || pasted_is_one_of(w, shells) ||
	       pasted_is_one_of(w, pods) || pasted_is_one_of(w, remote);
}

static bool runs_elsewhere(struct bytes w)
{
	return pasted_is_one_of(without_path(w), remote) || pasted_is_one_of(without_path(w), pods);
}

static bool is_option(struct bytes w)
{
	return w.n > 1 && w.p[0] == '-' && !bytes_is(w, "--");
}

/* Is word i the text of sh -c TEXT? */
static bool is_script(const struct reading *r, size_t i)
{
	struct bytes option = i > 1 ? pasted_word(r, i - 1) : BYTES("");

	return is_option(option) && option.p[option.n - 1] == 'c' &&
	       pasted_is_one_of(without_path(pasted_word(r, i - 2)), shells);
}

/* A starter, its option or that option's value, a variable, or a number. */
static bool has_reason(const struct reading *r, size_t i)
{
	struct bytes w = pasted_word(r, i);

	return pasted_is_starter(w) || pasted_is_assignment(w) ||
	       (w.n && strchr("-0123456789", w.p[0])) || (i && is_option(pasted_word(r, i - 1)));
}

/* The first -- behind word i; i if there is none. */
static size_t find_dashes(const struct reading *r, size_t i)
{
	for (size_t k = i; k < r->words.n; k++)
		if (bytes_is(pasted_word(r, k), "--"))
			return k;
	return i;
}

static void take_variable(struct pasted *p, struct bytes w)
{
	struct bytes option = BYTES("--env=");

	if (bytes_starts(w, option))
		w = bytes_from(w, option.n);
	if (pasted_is_assignment(w))
		variables_assign(&p->variables, w, true);
}

/* ssh joins its words with blanks, and a shell at the other end reads them again. */
static void join(const struct reading *r, size_t from, struct buf *script)
{
	for (size_t i = from; i < r->words.n; i++) {
		buf_put_bytes(script, pasted_word(r, i));
		buf_putc(script, ' ');
	}
}

/* `sudo kubectl get pods` and `cat <<EOF | kubectl apply -f -` mean the simulated one. */
static bool is_own_kubectl(const struct reading *r, size_t i)
{
	if (!bytes_is(pasted_word(r, i), "kubectl"))
		return false;
	for (size_t later = i; later < r->words.n; later++)
		if (bytes_find(pasted_word(r, later), BYTES("etcdctl")))
			return false;
	return true;
}

/* `docker stop etcd2`.  Returns false, without an error, if the line is no such command. */
static bool suggest_fault(struct reading *r)
{
	static const char *const verbs[][2] = {{"stop", "kill"},     {"kill", "kill"},
					       {"start", "restart"}, {"restart", "restart"},
					       {"pause", "pause"},   {"unpause", "resume"}};

	for (size_t i = 1; i + 1 < r->words.n; i++)
		for (size_t k = 0; k < sizeof verbs / sizeof *verbs; k++)
			if (bytes_is(pasted_word(r, i), verbs[k][0]))
				return !pasted_refuse(r,
						      "the simulator has members, not containers: "
						      "name them as in `%s S2` or `%s S2 S3`",
						      verbs[k][1], verbs[k][1]);
	return false;
}

/* Whether word i is an option of env or command. */
static bool is_ignored_option(const struct reading *r, size_t i)
{
	struct bytes w = pasted_word(r, i);
	struct bytes program = i ? without_path(pasted_word(r, i - 1)) : BYTES("");

	return (is_option(w) || bytes_is(w, "-")) &&
	       (bytes_is(program, "env") || bytes_is(program, "command"));
}

bool pasted_find_etcdctl(struct reading *r, struct pasted *p, size_t *at, struct buf *script)
{
	bool names = false, ssh = false; /* names: of hosts and containers, which may be any word */
	bool has_dashes = true;
	struct bytes program = r->words.n ? pasted_word(r, 0) : BYTES("an empty command");

	for (size_t i = 0; i < r->words.n; i++) {
		struct bytes w = pasted_word(r, i);
		bool found = pasted_is_etcdctl(w) && !pasted_is_assignment(w);
		*at = i;
		if (ssh && (found || bytes_find(w, BYTES("etcdctl ")))) {
			join(r, i, script);
			return true;
		}
		if (w.n && is_script(r, i)) {
			buf_put_bytes(script, w);
			r->stops_on_error = pasted_has_any(pasted_word(r, i - 1), "e");
			return true;
		}
		if (found || (!names && is_own_kubectl(r, i)))
			return true;
		if (!names && !has_reason(r, i)) {
			program = w;
			break;
		}
		if (command_mode() == IN_CONNECT && runs_elsewhere(w))
			return pasted_refuse(r,
					     "%.*s may mean another cluster, so nothing was sent: "
					     "type only the etcdctl command",
					     (int)w.n, w.p);
		if (bytes_is(without_path(w), "timeout"))
			return pasted_refuse(r, PASTED_TIMEOUT_ERROR);
		if (is_ignored_option(r, i))
			r->deviation = DEVIATION_OPTION;
		r->has_exec |= !names && bytes_is(w, "exec");
		take_variable(p, w);
		r->has_host |= runs_elsewhere(w);
		ssh = ssh || bytes_is(w, "ssh");
		names = names || pasted_is_one_of(without_path(w), remote);
		if (pasted_is_one_of(without_path(w), pods)) {
			i = has_dashes ? find_dashes(r, i) : i;
			has_dashes = i != *at;
			names = !has_dashes;
		}
	}
	if (names && !ssh && suggest_fault(r))
		return false;
	return pasted_refuse(r, "cannot run the host program %.*s: expected an etcdctl command%s",
			     (int)program.n, program.p, own_shell_pointer());
}
