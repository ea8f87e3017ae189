/* Limits that no script reaches: an instant without an end, and transactions inside transactions. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "shell_help.h"

static void ask_again(struct world *w, const struct call *)
{
	static const struct request status = {.kind = REQ_STATUS};

	sim_call(w, &status, &(struct call_options){.timeout_ms = 5000, .answered = ask_again});
}

/* A client asks again as soon as it has its answer, and the command has begun. */
static struct shell *endless(const char *command)
{
	struct shell *s = shell_with(1);
	struct buf err = {0};

	ask_again(s->w, NULL);
	assert_int_equal(shell_begin(s, bytes_of(command), &err), SHELL_OK);
	while (shell_busy(s) && !shell_instant_is_long(s))
		shell_step(s);
	assert_true(shell_busy(s));
	return s;
}

static void an_endless_instant_ends_its_command(void **)
{
	struct shell *s = endless("wait 1");

	s->instant_events = s->instant_bound - 100; /* spares the test some millions */
	for (int i = 0; i < 200 && shell_busy(s); i++)
		shell_step(s);
	assert_false(shell_busy(s));
	assert_non_null(strstr(buf_str(&s->out), "events and no time has passed"));
	assert_int_equal(s->exit_status, 130);
	shell_free(s);
}

static void ctrl_c_reaches_a_command_that_has_its_answer(void **)
{
	struct shell *s = endless("put a 1");

	shell_interrupt(s);
	assert_false(shell_busy(s));
	assert_string_equal(buf_str(&s->out), "OK\n");
	shell_free(s);
}

static struct request txn(const struct request *then, size_t n, const struct request *otherwise)
{
	return (struct request){.kind = REQ_TXN,
				.txn = {.success = then,
					.nsuccess = n,
					.failure = otherwise,
					.nfailure = otherwise != NULL}};
}

/* The answer to a transaction of these two operations, where at most three are allowed. */
static enum error answer_to(struct request first, struct request second)
{
	struct shell *s = shell_with(1);
	struct request both[] = {first, second}, req = txn(both, 2, NULL);

	say(s, "set max-txn-ops 3");
	uint64_t call = sim_call(s->w, &req, &(struct call_options){.timeout_ms = 5000});
	say(s, "wait 1");
	enum error e = world_call(s->w, call)->response->error;
	shell_free(s);
	return e;
}

static void inner_transactions_share_the_limits(void **)
{
	struct request put = {.kind = REQ_PUT, .put = {.key = BYTES("a")}};
	struct request del = {.kind = REQ_DELETE_RANGE, .del = {.range = {.key = BYTES("a")}}};
	struct request get = {.kind = REQ_RANGE, .range = {.range = {.key = BYTES("a")}}};
	struct request gets[] = {get, get};

	assert_int_equal(answer_to(get, txn(gets, 2, NULL)), ERR_TOO_MANY_OPS);
	assert_int_equal(answer_to(get, txn(&put, 1, &put)), ERR_NONE);
	assert_int_equal(answer_to(put, txn(&get, 1, &put)), ERR_DUPLICATE_KEY);
	assert_int_equal(answer_to(put, txn(&del, 1, NULL)), ERR_DUPLICATE_KEY);
	assert_int_equal(answer_to(txn(&put, 1, NULL), del), ERR_DUPLICATE_KEY);
	assert_int_equal(answer_to(txn(&del, 1, NULL), txn(&put, 1, NULL)), ERR_DUPLICATE_KEY);
	assert_int_equal(answer_to(txn(&put, 1, NULL), txn(&del, 1, NULL)), ERR_NONE);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(an_endless_instant_ends_its_command),
	    cmocka_unit_test(ctrl_c_reaches_a_command_that_has_its_answer),
	    cmocka_unit_test(inner_transactions_share_the_limits),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
