/* Ids that a real etcd gave its members. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "etcd/server/cluster/identity.h"

/* Peers of a cluster with the token "tok", and a member added at a known second. */
static void ids_are_those_that_etcd_gave(void **)
{
	assert_true(identity_of(BYTES("http://10.10.0.1:2380tok")) == 0x8e81af4513e7e81b);
	assert_true(identity_of(BYTES("http://10.10.0.2:2380tok")) == 0x41b1a949432d5a46);
	assert_true(identity_of(BYTES("http://10.10.0.3:2380tok")) == 0xf97b3f24e526ebab);
	assert_true(identity_of(BYTES("http://10.10.0.4:23801795964955")) == 0x1f4de40a234c3b89);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(ids_are_those_that_etcd_gave),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
