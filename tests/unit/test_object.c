/* Values that a real kube-apiserver stored (tests/fixtures/kubernetes), and what kubectl printed for them. */
#include <glob.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>

#include <cmocka.h>

#include "kube/object/date.h"
#include "kube/object/json.h"
#include "kube/object/object.h"
#include "kube/object/yaml.h"
#include "base/go/quote.h"

#define VALUES "tests/fixtures/kubernetes/"

static struct buf read_value(const char *path)
{
	struct buf name = {0}, text = {0}, value = {0};

	buf_printf(&name, "%.*s.b64", (int)strcspn(path, "."), path);
	assert_int_equal(buf_read_file(&text, name.p), 0);
	assert_true(go_read_base64(&value, buf_bytes(&text), NULL));
	buf_free(&name);
	buf_free(&text);
	return value;
}

static void expect_shown(struct bytes value, int64_t revision, const char *want)
{
	struct buf out = {0};

	assert_true(object_put_value(&out, value, revision));
	assert_string_equal(buf_str(&out), want);
	buf_free(&out);
}

static void check_value(const char *path)
{
	struct buf value = read_value(path), yaml = {0}, again = {0};

	assert_int_equal(buf_read_file(&yaml, path), 0);
	cJSON *printed = yaml_read(buf_bytes(&yaml), NULL, &again);
	int64_t revision = strtoll(tree_text(printed, "metadata.resourceVersion"), NULL, 10);
	cJSON *decoded = object_decode(buf_bytes(&value), revision, NULL);
	expect_shown(buf_bytes(&value), revision, yaml.p);
	assert_true(tree_equal(decoded, printed));
	object_encode(&again, decoded);
	assert_int_equal(again.n, value.n);
	assert_memory_equal(again.p, value.p, value.n);
	cJSON_Delete(printed);
	cJSON_Delete(decoded);
	buf_free(&value);
	buf_free(&yaml);
	buf_free(&again);
}

static void real_values_give_kubectls_yaml_and_the_same_bytes_again(void **)
{
	glob_t found;

	assert_int_equal(glob(VALUES "*.yaml", 0, NULL, &found), 0);
	assert_true(found.gl_pathc >= 15);
	for (size_t i = 0; i < found.gl_pathc; i++)
		check_value(found.gl_pathv[i]);
	globfree(&found);
}

static void what_cannot_be_shown_is_named(void **)
{
	struct buf secret = read_value(VALUES "secret-aescbc"), pod = read_value(VALUES "pod");

	expect_shown(buf_bytes(&secret), 0,
		     "# encrypted at rest (aescbc, key key1): etcd does not have the key\n");
	expect_shown((struct bytes){pod.p, 100}, 0,
		     "# the object is damaged at byte 15 of 100, in its envelope\n");
	expect_shown(
	    BYTES("k8s\0\n\t\n\2v1\22\3Pot\22\10\n\3\n\1a\22\1x"), 0,
	    "# unknown kind Pot: its fields are shown by number\n\"2\": x\napiVersion: v1\nkind: "
	    "Pot\nmetadata:\n  name: a\n");
	expect_shown(
	    BYTES("k8s\0\n\14\n\2v1\22\6Secret\22\2\x78\1"), 0,
	    "# shown by number: unknown field 15 of Secret\n\"15\": 1\napiVersion: v1\nkind: "
	    "Secret\nmetadata: {}\n");
	assert_int_equal(object_head(BYTES("{\"kind\":\"cat\"}")).form, OBJECT_NONE);
	buf_free(&secret);
	buf_free(&pod);
}

static void expect_part_shown(struct bytes value, const char *part)
{
	struct buf out = {0};

	assert_true(object_put_value(&out, value, 0));
	if (!strstr(buf_str(&out), part))
		fail_msg("no %s in:\n%s", part, out.p);
	buf_free(&out);
}

static void a_field_of_another_release_is_shown_only_if_it_is_stored(void **)
{
	expect_part_shown(
	    BYTES("k8s\0\12\11\12\2v1\22\3Pod\22\16\22\14\272\2\3\12\1a\332\2\3\12\1g"),
	    "  - name: a\n  schedulingGroup:\n");
	expect_part_shown(BYTES("k8s\0\12\11\12\2v1\22\3Pod\22\15\22\13\272\2\10\12\1a\22\3\12\1b"),
			  "  - name: a\n    source:\n      resourceClaimName: b\n");
}

static void custom_resources_lose_nothing(void **)
{
	expect_shown(
	    BYTES(
		"{\"apiVersion\":\"a/"
		"v1\",\"kind\":\"B\",\"x10\":\"a\\u0000b\",\"x2\":[0.5,9007199254740993,\"no\"]}"),
	    0,
	    "apiVersion: a/v1\nkind: B\nx2:\n- 0.5\n- 9007199254740993\n- \"no\"\nx10: "
	    "\"a\\0b\"\n");
}

static void a_lease_dates_its_revision(void **)
{
	struct buf value = read_value(VALUES "lease");
	cJSON *lease = object_decode(buf_bytes(&value), 0, NULL);
	char text[DATE_SIZE];
	int64_t us;

	assert_true(object_renew_time(buf_bytes(&value), &us));
	assert_string_equal(date_format(text, us, true), tree_text(lease, "spec.renewTime"));
	assert_true(date_parse("2024-03-01T00:30:00.5+01:00", &us));
	assert_string_equal(date_format(text, us, true), "2024-02-29T23:30:00.500000Z");
	assert_false(date_parse("2023-02-29T00:00:00Z", &us));
	cJSON_Delete(lease);
	buf_free(&value);
}

static void paths_make_what_is_on_their_way(void **)
{
	cJSON *tree = cJSON_CreateObject(),
	      *want = json_read(BYTES("{\"l\":[{\"n\":2}],\"a\":{\"b.c\":{\"d\":\"e\"}}}"));

	tree_set_text(tree, "a[b.c].d", "e");
	tree_set_int(tree, "l.0.n", 1);
	assert_false(tree_equal(tree, want));
	tree_set_int(tree, "l.0.n", 2);
	tree_remove(tree, "x.y");
	assert_true(tree_equal(tree, want));
	cJSON_Delete(tree);
	cJSON_Delete(want);
}

static void aliases_cannot_fill_the_memory(void **)
{
	struct buf text = {0}, err = {0};

	buf_puts(&text, "- &0 a\n");
	for (int i = 0; i < 60; i++)
		buf_printf(&text, "- &%d [*%d, *%d]\n", i + 1, i, i);
	assert_null(yaml_read(buf_bytes(&text), NULL, &err));
	assert_string_equal(err.p, "yaml: document contains excessive aliasing");
	buf_free(&text);
	buf_free(&err);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(real_values_give_kubectls_yaml_and_the_same_bytes_again),
	    cmocka_unit_test(what_cannot_be_shown_is_named),
	    cmocka_unit_test(a_field_of_another_release_is_shown_only_if_it_is_stored),
	    cmocka_unit_test(custom_resources_lose_nothing),
	    cmocka_unit_test(a_lease_dates_its_revision),
	    cmocka_unit_test(paths_make_what_is_on_their_way),
	    cmocka_unit_test(aliases_cannot_fill_the_memory),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
