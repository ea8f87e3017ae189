/* Errors from outside are recognised in every dress, and nothing else is. */
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>

#include <cmocka.h>

#include <fnmatch.h>
#include <glob.h>
#include <stdlib.h>

#include "base/die.h"
#include "explain/error_log.h"
#include "explain/find.h"
#include "explain/patterns.h"
#include "explain/say.h"
#include "../suite/assert_text.h"

static struct bytes next_line(struct bytes *rest)
{
	const char *end = memchr(rest->p, '\n', rest->n);
	struct bytes line = {rest->p, end ? (size_t)(end - rest->p) : rest->n};
	size_t used = line.n + (end != NULL);

	*rest = (struct bytes){rest->p + used, rest->n - used};
	return line;
}

/* want: the beginning of the explanation's title, or "not known". */
static bool check_line(struct pattern_index *index, struct bytes want, struct bytes line)
{
	struct buf out = {0};
	bool known = error_text_explain_with(index, line, &out, "");
	bool is_general = strstr(buf_str(&out), "does not mention etcd");
	bool ok = (known || is_general) != bytes_is(want, "not known") &&
		  bytes_starts(buf_bytes(&out), want);

	if (!ok)
		print_error("%.*s\nis not \"%.*s\" but\n%s\n", (int)line.n, line.p, (int)want.n,
			    want.p, buf_str(&out));
	buf_free(&out);
	return ok;
}

static size_t count_wrong_lines(const char *path)
{
	struct pattern_index *index = pattern_index_new();
	struct buf file = {0};
	struct bytes want = {0};
	size_t lines = 0, wrong = 0;

	assert_int_equal(buf_read_file(&file, path), 0);
	for (struct bytes rest = buf_bytes(&file); rest.n;) {
		struct bytes line = next_line(&rest);
		if (line.n && *line.p == '\t') {
			wrong += !check_line(index, want, (struct bytes){line.p + 1, line.n - 1});
			lines++;
		} else if (line.n && *line.p != '#') {
			want = line;
		}
	}
	assert_true(lines > 0);
	buf_free(&file);
	pattern_index_free(index);
	return wrong;
}

static void pasted_lines_find_their_error(void **)
{
	glob_t files;
	size_t wrong = 0;

	assert_int_equal(glob("tests/fixtures/explain/*.txt", 0, NULL, &files), 0);
	for (size_t i = 0; i < files.gl_pathc; i++)
		wrong += count_wrong_lines(files.gl_pathv[i]);
	globfree(&files);
	assert_int_equal(wrong, 0);
}

/* What an error says, with something for every <name>, within a line of a log. */
static void put_example(struct buf *out, const char *says)
{
	if (!strstr(says, "<^>"))
		buf_puts(out, "Mar 04 09:15:20 node-1 etcd[1123]: ");
	while (*says) {
		size_t n = strcspn(says, "<");
		buf_add(out, says, n);
		says += n;
		if (!*says)
			break;
		if (!strchr("^$", says[1]))
			buf_puts(out, "1");
		says += strcspn(says, ">") + 1;
	}
}

static void every_text_finds_its_own_row(void **)
{
	const struct known_error *e;
	struct pattern_index *index = pattern_index_new();
	struct finder *f = finder_new(index, FINDER_LOG);
	const char *pattern;
	size_t n, i, hidden = 0;

	for (i = 0; (pattern = pattern_index_at(index, i, &e)); i++) {
		struct buf line = {0};
		put_example(&line, pattern);
		const struct found_error *found = finder_look(f, buf_bytes(&line), &n);
		if (n == 0 || found[0].error != e || strchr(error_title(e), '|')) {
			print_error("\"%s\" finds %s\n", pattern,
				    n ? error_title(found[0].error) : "nothing");
			hidden++;
		}
		buf_free(&line);
	}
	assert_int_equal(hidden, 0);
	assert_true(i > 200);
	finder_free(f);
	pattern_index_free(index);
}

static void assert_report(const char *log, const char *pattern)
{
	struct buf out = {0};

	error_text_explain(bytes_of(log), &out, "");
	if (fnmatch(pattern, buf_str(&out), 0) != 0)
		fail_msg("expected %s, got:\n%s", pattern, buf_str(&out));
	buf_free(&out);
}

static void a_log_lists_fatal_causes_first(void **)
{
	assert_report(
	    "Mar  4 09:15:20 n etcd[1]: slow fdatasync\n"
	    "2026-03-04 09:15:21.1 W | etcdserver: no leader\n"
	    "E0304 09:15:22.220914 1 a.go:3] etcdserver: no leader\n"
	    "panic: something new\n"
	    "{\"level\":\"fatal\",\"error\":\"member/wal/0.tmp: no space left on device\"}\n",
	    "5 lines: 2 fatal, 1 error, 1 warning\nFATAL: no space*FATAL: not known*something new*"
	    "ERROR: etcdserver: no leader (2 lines from line 2)\nWARNING: slow fdatasync (line "
	    "1)\n");
	assert_report("2026-03-04 09:15:21.1 W | etcdserver: no leader\n"
		      "E0304 09:15:22.220914 1 a.go:3] etcdserver: no leader\n",
		      "*Time: 2026-03-04 09:15:21 to 0304 09:15:22 (line 2)\n*why rescue-data*");
}

static void a_warning_about_data_precedes_slow_requests(void **)
{
	assert_report("apply request took too long\nrepaired WAL error (unexpected EOF)\n",
		      "*\nWARNING: the last WAL record was torn*\nWARNING: apply request*");
}

#define ELECTION "a is starting a new election at term 2\n"
#define WON ELECTION "raft.node: a elected leader a at term 3\n"

static void only_failed_or_frequent_elections_are_a_problem(void **)
{
	assert_report(WON, "2 lines: no known problem*resolved in line 2\n");
	assert_report(WON ELECTION, "*WARNING: *new election*");
	assert_report(WON WON WON WON WON, "*WARNING: *new election*");
}

static void repeated_elections_without_a_leader_are_a_lost_quorum(void **)
{
	assert_report(
	    ELECTION ELECTION ELECTION,
	    "*1 error*ERROR: etcdserver: no leader*Possible causes*why 'etcdserver: no leader'*");
	assert_report(ELECTION ELECTION WON, "4 lines: no known problem*");
	assert_report(ELECTION WON ELECTION ELECTION, "*0 errors*");
}

static void a_panic_in_a_server_log_is_etcds(void **)
{
	assert_report("I | etcdmain: etcd Version: 3.4.23\nunexpected fault address 0x1\n",
		      "*fault address\"\n  The process touched*");
	assert_report("installing etcd\nunexpected fault address 0x1\n", "*does not mention etcd*");
}

static void an_empty_kubernetes_store_is_a_warning(void **)
{
	assert_report("\nwhile syncing ConfigMap a: namespaces \"kube-system\" not found",
		      "*1 warning*");
}

#define STOP "received signal; shutting down\n"

static void warnings_of_a_requested_shutdown_are_left_out(void **)
{
	assert_report(STOP "peer a became inactive\n", "2 lines: no known problem*");
	assert_report(STOP "etcd Version: 3.4.23\npeer a became inactive\n", "*1 warning*");
	assert_report(STOP "wal: crc mismatch\n", "*1 fatal*");
}

static void a_wrapper_names_the_reason_that_is_not_recognised(void **)
{
	assert_report("{\"msg\":\"failed to open WAL\",\"error\":\"odd \\\"x\\\" yz\",\"a\":\"b\"}",
		      "*Not explained: \"odd \"x\" yz\"\n*");
	assert_report("read wal error (a: odd) and cannot be repaired",
		      "*Not explained: \"odd*\"\n*");
	assert_report("open wal error: odd", "*Not explained: \"odd\"\n*");
	assert_report("open wal error: read-only file system",
		      "read-only file system\n*Matched: \"read-only file system\"*");
}

static void a_line_with_another_error_is_not_harmless(void **)
{
	assert_report("skipped leadership transfer error=\"server stopped\"",
		      "*(usually harmless)*");
	assert_report("skipped leadership transfer error=\"odd\"", "not known*");
	assert_report("panic: skipped leadership transfer", "not known*");
	assert_report("simple token is not cryptographically signed; wal: crc mismatch",
		      "the WAL is corrupt\n*");
}

static void a_general_error_counts_in_a_log_only_if_it_names_etcd(void **)
{
	assert_report("a: too many open files", "too many open files\n*does not mention etcd*");
	assert_report("Mar  4 09:15:20 a: too many open files\netcd: too many open files\n",
		      "*too many open files (line 2)*");
	/* kube-apiserver does not name etcd here, and the port may be any. */
	assert_report("\nW0304 09:15:22 addrConn.createTransport failed to connect: dial tcp a:1: "
		      "connect: connection refused",
		      "*ERROR: dial tcp*refused*");
}

static void angle_brackets_escaped_by_go_are_decoded(void **)
{
	assert_report("{\"msg\":\"discovery failed\",\"error\":\"odd \\u003cx\\u003e one\"}",
		      "*odd <x>*");
}

static void docker_records_are_unwrapped(void **)
{
	assert_report("\n{\"log\":\"{\\\"level\\\":\\\"fatal\\\"} etcdserver:\\u0009\\u001b[1mno "
		      "leader\\n\",\"stream\":\"stderr\"}",
		      "*FATAL: etcdserver: no leader*");
	assert_report("{\"log\":\"open wal error: odd\\n\",\"stream\":\"stderr\"}",
		      "*Not explained: \"odd\"\n*");
}

static void log_records_are_not_joined(void **)
{
	assert_report("Mar  4 09:15:20 etcd: ready\nMar  4 09:15:21 a: too many open files",
		      "not known*");
	assert_report(
	    "2026-03-04 09:15:21.1 C | etcdmain: wal: crc mismatch\npanic: wal: crc mismatch\n",
	    "*Time: 2026-03-04 09:15:21; last on line 2\n*");
}

static void a_short_gap_ends_at_a_colon(void **)
{
	assert_report("page a: b: reachable freed", "not known*");
	assert_report("page a: page 7: reachable freed", "the database file is corrupt*");
}

static void advice_needs_no_quorum_and_discards_nothing(void **)
{
	const struct known_error *e;

	for (size_t i = 0; (e = error_at(i)); i++) {
		for (size_t k = 0; k < ERROR_COMMANDS && e->commands[k]; k++) {
			assert_lacks(e->commands[k], "--cluster");
			assert_lacks(e->commands[k], "etcdctl snapshot status");
		}
		if (e->fix)
			assert_lacks(e->fix, "eplace the member");
		if (e->rank <= RANK_WRAPPER || e->is_generic || e->is_universal)
			assert_int_equal(e->topic, TOPIC_NONE);
	}
}

static void only_a_whole_match_gives_a_fix(void **)
{
	static const char *const fragments[] = {
	    "cannot open database at /var/lib/etcd/member/snap/db (mmap too large)",
	    "{\"level\":\"warn\",\"msg\":\"failed to revoke lease\",\"error\":\"auth: invalid auth "
	    "token\"}",
	    "2026-03-04 09:15:21.1 W | etcdserver: failed to revoke 694d (\"auth: invalid auth "
	    "token\")",
	    "failed to upload to etcd's bucket: context deadline exceeded",
	    "failed to recover v3 backend from snapshot: odd reason",
	    "etcdserver: invalid auth token when revoking a lease"};
	struct buf out = {0};

	for (size_t i = 0; i < sizeof fragments / sizeof *fragments; i++) {
		assert_report(fragments[i], "*Matched: *Not explained: *Possible causes*Check *");
		error_text_explain(bytes_of(fragments[i]), &out, "");
	}
	assert_report("permission denied", "*Possible causes*why 'etcdserver: permission denied'*");
	error_text_explain(BYTES("permission denied"), &out, "");
	assert_lacks(out.p, "  Fix ");
	assert_lacks(out.p, "  Read     ");
	buf_free(&out);
	assert_report(fragments[0], "*Check    etcdscope open DATA_DIR verify\n*");
	assert_report(
	    "Error: rpc error: code = Unauthenticated desc = etcdserver: invalid auth token",
	    "*  Fix *");
	assert_report("Mar  4 09:15:20 node etcd[1]: wal: crc mismatch",
		      "*Risk     Replacing*Fix *Read     why replace-member*");
	assert_report("etcd backup: x509: certificate is valid for a, not b\"",
		      "*Matched: \"x509: certificate is valid for a, not b\"\n*");
	assert_report("NOSPACE", "*  Fix *");
	assert_report("CORRUPT", "*  Fix *");
	assert_report("panic: tocommit(3730) is out of range [lastIndex(0)]. Was the raft log "
		      "corrupted, truncated, or lost?",
		      "*  Fix *");
	assert_report("lease 32697e065bb41204 expired or revoked.",
		      "*Either the lease expired*got no response*  Fix *");
}

static void every_topic_has_the_rules_and_fits_a_screen(void **)
{
	static const char *const names[] = {
	    "reclaim-space",	"replace-member", "reconcile-members", "rescue-data",
	    "restore-snapshot", "repair-object",  "copy-keys"};

	for (size_t i = 0; i < sizeof names / sizeof *names; i++) {
		struct buf out = {0};
		size_t lines = 0;
		assert_report(names[i],
			      "*Risk *Check *new "
			      "names*compare*--initial-cluster-token*--bump-revision*Docs *");
		assert_true(error_text_explain(bytes_of(names[i]), &out, ""));
		for (struct bytes rest = buf_bytes(&out); rest.n; lines++)
			assert_in_range(next_line(&rest).n, 1, 79);
		assert_in_range(lines, 1, 23);
		buf_free(&out);
	}
}

/* Old etcdctl prints a granted TTL of 0 for a lease that is gone (etcd issue 9006). */
static void a_lease_without_a_granted_ttl_is_gone(void **)
{
	assert_report("granted with TTL(0s), remaining(-1s)", "*No lease has this ID*");
	assert_report(
	    "lease 694d604f1cc13e0f granted with TTL(0s), remaining(-1s), attached keys([])",
	    "*No lease has this ID*");
	assert_report("lease 694d604f1cc13e0f granted with TTL(30s), remaining(-1s)",
		      "an expired lease is not revoked*");
}

static void the_details_in_a_message_of_etcd_do_not_withhold_its_fix(void **)
{
	static const char *const messages[] = {
	    "{\"msg\":\"rejected connection on client endpoint\",\"error\":\"tls: failed to verify "
	    "certificate: x509: certificate has expired or is not yet valid: current time "
	    "2026-12-26T07:55:06Z is after 2026-12-25T07:55:03Z\"}",
	    "wal: max entry size limit exceeded, recBytes: 908, fileSize(4096) - offset(4000) - "
	    "padBytes(4) = entryLimit(92)",
	    "[wal] max entry size limit exceeded when decoding \"0-0.wal\", recBytes: 908, "
	    "fileSize(4096) - offset(4000) - padBytes(4) = entryLimit(92)",
	    "request sent was ignored (cluster ID mismatch: "
	    "peer[8e9e05c52164694d]=cdf818194e3a8c32, local=7e27652122e8b2ae)",
	    "request cluster ID mismatch (got cdf818194e3a8c32 want 7e27652122e8b2ae)",
	    "error validating peerURLs {ClusterID:cdf8 Members:[] RemovedMemberIDs:[]}: member "
	    "count is unequal",
	    "x509: certificate has expired or is not yet valid: current time 2024-01-01T00:00:00Z "
	    "is after 2023-01-01T00:00:00Z",
	    "tls: failed to verify certificate: x509: certificate signed by unknown authority",
	    "failed to send out heartbeat on time (exceeded the 100ms timeout for 23.1ms, to "
	    "8e9e05c52164694d)",
	    "leader failed to send out heartbeat on time; took too long, leader is overloaded "
	    "likely from slow disk",
	    "conflicting environment variable \"ETCD_NAME\" is shadowed by corresponding "
	    "command-line flag (either unset environment variable or disable flag)",
	    "cluster cannot be downgraded (current version: 3.4.23 is lower than determined "
	    "cluster version: 3.5).",
	    "etcd on unsupported platform without ETCD_UNSUPPORTED_ARCH=arm64 set",
	    "127.0.0.1:2379 is unhealthy: failed to commit proposal: context deadline exceeded"};

	for (size_t i = 0; i < sizeof messages / sizeof *messages; i++)
		assert_report(messages[i], "*  Fix *");
}

static void a_start_without_a_wal_is_noticed(void **)
{
	struct buf log = {0}, out = {0};

	assert_int_equal(buf_read_file(&log, "tests/fixtures/explain/no-wal.log"), 0);
	assert_report(log.p, "*\nERROR: a WAL file*Check    etcdscope open DATA_DIR verify*");
	error_text_explain(buf_bytes(&log), &out, "");
	assert_null(strstr(out.p, "  Fix "));
	assert_report("already initialized as member before\nrestarting member 1\n",
		      "*no known problem*");
	buf_free(&log);
	buf_free(&out);
}

/* On a terminal of 80 columns. */
static size_t count_rows(const struct buf *text)
{
	size_t rows = 0;

	for (struct bytes rest = buf_bytes(text); rest.n;)
		rows += 1 + (next_line(&rest).n - 1) / 80;
	return rows;
}

static void assert_fits(struct pattern_index *index, const struct buf *log)
{
	struct buf out = {0};

	error_text_explain_with(index, buf_bytes(log), &out, "etcdscope ");
	if (count_rows(&out) >= 24)
		fail_msg("too long:\n%s", out.p);
	buf_free(&out);
}

#define ALSO "\nMar 04 09:15:21 node-1 etcd[1123]: slow fdatasync\nE0304 09:15:22 a.go:3] odd\n"

static void every_answer_fits_a_screen(void **)
{
	struct pattern_index *index = pattern_index_new();
	const struct known_error *e, *previous = NULL;
	struct buf log = {0}, all = {0}, harmless = {0};
	const char *pattern;

	for (size_t i = 0; (pattern = pattern_index_at(index, i, &e)); i++, previous = e) {
		if (e == previous)
			continue;
		buf_clear(&log);
		put_example(&log, pattern);
		buf_printf(e->severity == SEVERITY_HARMLESS ? &harmless : &all, "%s\n", log.p);
		buf_puts(&log, ALSO);
		assert_fits(index, &log);
	}
	assert_fits(index, &all);
	assert_fits(index, &harmless);
	assert_report(buf_str(&all), "*\nFATAL: *\n* more, in lines * ...\n");
	buf_free(&log);
	buf_free(&all);
	buf_free(&harmless);
	pattern_index_free(index);
}

static void no_general_pattern_gives_a_fix_beside_other_words(void **)
{
	struct pattern_index *index = pattern_index_new();
	struct buf line = {0}, out = {0};
	const struct known_error *e;
	const char *pattern;

	for (size_t i = 0; (pattern = pattern_index_at(index, i, &e)); i++) {
		if (error_is_etcds_own(e) && !e->needs_context && e->rank >= RANK_ORDINARY)
			continue;
		buf_clear(&line);
		buf_clear(&out);
		put_example(&line, pattern);
		buf_puts(&line, " during the nightly upload");
		error_text_explain_with(index, buf_bytes(&line), &out, "");
		if (strstr(out.p, "\n  Fix ") || strstr(out.p, "\n  Read     "))
			fail_msg("%s:\n%s", line.p, out.p);
	}
	buf_free(&line);
	buf_free(&out);
	pattern_index_free(index);
}

static void an_error_of_etcd_gives_its_fix_in_any_wrapper(void **)
{
	static const char *const lines[] = {
	    "Unable to setup kvstore: Unable to contact etcd: etcdserver: mvcc: database space "
	    "exceeded",
	    "ETCD join failed: etcdserver: too many learner members in cluster",
	    "watch chan error: etcdserver: no leader",
	    "freepages: failed to get all reachable pages (page 8: multiple references (stack: "
	    "[336 363 8]))",
	    "cannot save state (etcdserver: request is too large), giving up",
	    "lease 694d granted with TTL(15s), remaining(-1928s)"};

	for (size_t i = 0; i < sizeof lines / sizeof *lines; i++)
		assert_report(lines[i], "*\n  Fix *");
	assert_report("etcd backup failed: x509: certificate has expired",
		      "*Possible causes*If so *Renew*");
}

/* Follows each why 'TEXT' in an answer.  Returns how many there are. */
static size_t follow_why(struct pattern_index *index, const char *answer)
{
	size_t n = 0;

	for (const char *at = answer; at && (at = strstr(at, "why '")); n++) {
		struct buf out = {0};
		at += strlen("why '");
		error_text_explain_with(index, (struct bytes){at, strcspn(at, "'")}, &out, "");
		if (!strstr(out.p, "\n  Fix "))
			fail_msg("%s\nleads to\n%s", answer, out.p);
		buf_free(&out);
	}
	return n;
}

static void every_why_that_an_answer_names_gives_a_fix(void **)
{
	struct pattern_index *index = pattern_index_new();
	const struct known_error *e;
	size_t named = 0;

	for (size_t i = 0; (e = error_at(i)); i++) {
		struct buf out = {0};
		say_error(&out, e, &(struct evidence){.is_abbreviated = true}, "");
		follow_why(index, out.p);
		named += follow_why(index, e->fix) + follow_why(index, e->cause);
		buf_free(&out);
	}
	assert_true(named > 0);
	pattern_index_free(index);
}

static void a_cause_precedes_the_report_of_the_other_side(void **)
{
	assert_report(
	    "embed: rejected connection from a (error \"remote error: tls: bad certificate\")\n"
	    "rafthttp: health check for peer a could not connect: x509: certificate has expired\n",
	    "*\nERROR: x509: certificate has expired*Renew*\nERROR: remote error*");
}

/* A fragment of any row may have several causes. */
static void every_error_of_etcd_has_a_check(void **)
{
	for (const struct error_table *const *table = etcd_error_tables; *table; table++)
		for (const struct known_error *e = (*table)->rows; e < (*table)->rows + (*table)->n;
		     e++)
			if (e->severity != SEVERITY_HARMLESS && !error_check(e))
				fail_msg("%s has no check", error_title(e));
}

static void a_broken_line_is_put_together(void **)
{
	struct buf out = {0};

	assert_true(error_text_explain(BYTES("Error: etcdserver: mvcc: database\n"
					     "  space exceeded"),
				       &out, ""));
	assert_true(
	    bytes_starts(buf_bytes(&out), BYTES("etcdserver: mvcc: database space exceeded\n")));
	buf_free(&out);
}

static void no_bytes_of_a_log_reach_the_terminal(void **)
{
	struct buf out = {0};

	error_text_explain(BYTES("publish error: \033]0;x\a etcdserver: \x1b[2J \x9b nothing"),
			   &out, "");
	assert_null(strchr(buf_str(&out), '\033'));
	assert_null(strchr(buf_str(&out), '\a'));
	buf_clear(&out);
	error_text_explain(BYTES("what is \033]0;x\a this"), &out, "");
	assert_null(strchr(buf_str(&out), '\033'));
	assert_null(strchr(buf_str(&out), '\a'));
	buf_free(&out);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(pasted_lines_find_their_error),
	    cmocka_unit_test(every_text_finds_its_own_row),
	    cmocka_unit_test(a_log_lists_fatal_causes_first),
	    cmocka_unit_test(a_warning_about_data_precedes_slow_requests),
	    cmocka_unit_test(only_failed_or_frequent_elections_are_a_problem),
	    cmocka_unit_test(repeated_elections_without_a_leader_are_a_lost_quorum),
	    cmocka_unit_test(a_panic_in_a_server_log_is_etcds),
	    cmocka_unit_test(an_empty_kubernetes_store_is_a_warning),
	    cmocka_unit_test(warnings_of_a_requested_shutdown_are_left_out),
	    cmocka_unit_test(a_wrapper_names_the_reason_that_is_not_recognised),
	    cmocka_unit_test(a_line_with_another_error_is_not_harmless),
	    cmocka_unit_test(a_general_error_counts_in_a_log_only_if_it_names_etcd),
	    cmocka_unit_test(angle_brackets_escaped_by_go_are_decoded),
	    cmocka_unit_test(docker_records_are_unwrapped),
	    cmocka_unit_test(log_records_are_not_joined),
	    cmocka_unit_test(a_short_gap_ends_at_a_colon),
	    cmocka_unit_test(advice_needs_no_quorum_and_discards_nothing),
	    cmocka_unit_test(only_a_whole_match_gives_a_fix),
	    cmocka_unit_test(every_topic_has_the_rules_and_fits_a_screen),
	    cmocka_unit_test(a_lease_without_a_granted_ttl_is_gone),
	    cmocka_unit_test(the_details_in_a_message_of_etcd_do_not_withhold_its_fix),
	    cmocka_unit_test(a_start_without_a_wal_is_noticed),
	    cmocka_unit_test(every_answer_fits_a_screen),
	    cmocka_unit_test(no_general_pattern_gives_a_fix_beside_other_words),
	    cmocka_unit_test(an_error_of_etcd_gives_its_fix_in_any_wrapper),
	    cmocka_unit_test(every_why_that_an_answer_names_gives_a_fix),
	    cmocka_unit_test(a_cause_precedes_the_report_of_the_other_side),
	    cmocka_unit_test(every_error_of_etcd_has_a_check),
	    cmocka_unit_test(a_broken_line_is_put_together),
	    cmocka_unit_test(no_bytes_of_a_log_reach_the_terminal),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
