/* Lines from a shell, and the commands that they become; what they are in a shell says POSIX. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#include <cmocka.h>

#include "shell/paste/paste.h"

/* Reads the lines one after the other; the commands of the last one, divided by " / ", with ?
 * before one that runs if the one before went well and ! if it did not; or what was refused. */
static const char *read(const char *const *lines)
{
	static struct buf out;
	struct pasted p = {0};
	struct pasted_commands c = {0};
	struct buf err = {0};

	for (; *lines; lines++) {
		buf_clear(&out);
		buf_clear(&err);
		if (!pasted_read(&p, bytes_of(*lines), &c, &err))
			buf_put_bytes(&out, buf_bytes(&err));
		for (size_t i = 0; i < c.v.n && !err.n; i++) {
			static const char *const when[] = {"", "?", "!"};
			buf_printf(&out, "%s%s", i ? " / " : "", when[c.v.v[i].when]);
			buf_put_bytes(&out, pasted_command(&c, i));
		}
	}
	pasted_free(&p);
	pasted_commands_free(&c);
	buf_free(&err);
	return buf_str(&out);
}

static void check(const char *line, const char *want)
{
	assert_string_equal(read((const char *const[]){line, NULL}), want);
}

static void what_stands_in_front(void **)
{
	check("$ etcdctl get a", "get a");
	check("S1> get a", "get a");
	check("[root@cp ~]# /usr/bin/etcdctl get a", "get a");
	check("bash-5.1$ etcdctl get a", "get a");
	check("me@host ~ % etcdctl get a", "get a");
	check("PS C:\\etcd> .\\etcdctl.exe get a", "get a");
	check("$ etcdctl get a \\\n> --rev=2", "get a --rev=2");
	check("sudo -u etcd ETCDCTL_API=3 ./etcdctl get a", "get a");
	check("kubectl -n kube-system exec -it etcd-1 -- etcdctl get a", "get a");
	check("kubectl exec etcd-1 -- sh -c \"ETCDCTL_API=3 etcdctl get a; etcdctl get 'b c'\"",
	      "get a / get 'b c'");
	check("docker exec -e ETCDCTL_ENDPOINTS=S2 etcd etcdctl get a", "get --endpoints=S2 a");
	check("etcdctl --rev 2 get a", "get --rev 2 a");
	check("kubectl get pods", "kubectl get pods");
	check("docker ps", "cannot run the host program docker: expected an etcdctl command");
}

static void quotes_of_a_shell(void **)
{
	check("etcdctl put path \"C:\\new\\table\"", "put path 'C:\\new\\table'");
	check("etcdctl put price \"5\\$\"", "put price '5$'");
	check("etcdctl put name a\\ b", "put name 'a b'");
	check("etcdctl put a 'x\ny'", "put a \"x\\ny\"");
	check("etcdctl put a x\"y 'z'\"", "put a \"xy 'z'\"");
	check("put a \"\\x41\"", "put a \"\\x41\""); /* the program's own */
	check("put a 'x\ny'", "put a 'x'\"\\n\"'y'");
	check("etcdctl put a {1..3}",
	      "brace expansion {...,...} is not supported: quote it, or type each word");
}

static void several_commands(void **)
{
	check("etcdctl put a 1; etcdctl get a", "put a 1 / get a");
	check("put a 1 && get a || get b", "put a 1 / ?get a / !get b");
	check("put a red;get a", "put a red / get a");
	check("put a x;y", "put a x;y"); /* no command follows */
	check("put a 1 & put b 2", "put a 1 & / put b 2");
	check("etcdctl get a 2>/dev/null | head -1", "get a 2>/dev/null | head -1");
	check("etcdctl put a 1 # why", "put a 1");
	check("if etcdctl get a; then etcdctl put b 1; fi",
	      "if is unsupported shell syntax: type the commands one by one");
	check("etcdctl get a > x", "> x is not supported, because it writes a host file: redirect "
				   "the output of etcdscope itself");
}

static void variables(void **)
{
	static const char *const exported[] = {"export ETCDCTL_ENDPOINTS=S2", "get a", NULL};
	static const char *const set[] = {"H=127.0.0.1", "E=$H:2379,${H}:22379",
					  "etcdctl --endpoints=$E get a", NULL};
	static const char *const words[] = {"F=\"-w json\"", "etcdctl $F get \"$F\"", NULL};
	static const char *const twice[] = {"export ETCDCTL_USER=a:b", "etcdctl --user=c:d get a",
					    NULL};

	assert_string_equal(read(exported), "get --endpoints=S2 a");
	assert_string_equal(read(set), "get --endpoints=127.0.0.1:2379,127.0.0.1:22379 a");
	assert_string_equal(read(words), "get -w json '-w json'");
	assert_non_null(strstr(read(twice), "is shadowed by corresponding command-line flag"));
	check("ETCDCTL_WRITE_OUT=json get a", "get --write-out=json a");
	check("etcdctl put a $NOTHING", "$NOTHING is not set: NOTHING=VALUE sets it");
	check("put a $HOME", "put a $HOME"); /* as in scripts */
	check("etcdctl put a $(date)",
	      "$(...) is not supported, because it runs a host program: type its result instead");
	check("export plan.txt", "export plan.txt"); /* the program's own command */
}

static void what_a_command_reads(void **)
{
	check("etcdctl txn <<< 'mod(\"a\") = \"0\"\n\nput a 1\n\n'",
	      "txn\nmod(\"a\") = \"0\"\n\nput a 1\n\nend");
	check("cat <<EOF | etcdctl txn\nmod(\"a\") = \"0\"\n\nput a 1\n\n\nEOF",
	      "txn\nmod(\"a\") = \"0\"\n\nput a 1\n\nend");
	check("echo hello | etcdctl put a", "put a -- \"hello\\n\"");
	check("txn -i\ncompares:\nmod(\"a\") = \"0\"\n\nsuccess requests (get, put, del):\nput a "
	      "1\n\n"
	      "failure requests (get, put, del):\nget a\n",
	      "txn -i\nmod(\"a\") = \"0\"\n\nput a 1\n\nget a\nend");
}

static void where_a_command_ends(void **)
{
	static const struct {
		const char *text;
		size_t n;
		bool open;
	} cases[] = {{"put a 'x\ny'\nget a", 11, false},
		     {"put a \"x", 8, true},
		     {"put a 1 &&\nget a\nget b", 16, false},
		     {"for i in 1; do\nput a $i\n", 24, true},
		     {"etcdctl txn <<E\nx\nE\nget a", 19, false}};

	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		bool open;
		assert_int_equal(pasted_line(bytes_of(cases[i].text), &open), cases[i].n);
		assert_int_equal(open, cases[i].open);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(what_stands_in_front), cmocka_unit_test(quotes_of_a_shell),
	    cmocka_unit_test(several_commands),	    cmocka_unit_test(variables),
	    cmocka_unit_test(what_a_command_reads), cmocka_unit_test(where_a_command_ends),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
