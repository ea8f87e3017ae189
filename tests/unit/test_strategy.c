/* The API server's pure rules.  What they say to a person is tested through kubectl, in tests/conformance/kubectl. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#include "kube/object/object.h"
#include "kube/object/yaml.h"
#include "kube/strategy/quantity.h"
#include "kube/strategy/strategy.h"

static cJSON *tree_of(const char *yaml)
{
	struct buf err = {0};
	cJSON *tree = yaml_read(bytes_of(yaml), NULL, &err);

	assert_string_equal(buf_str(&err), "");
	return tree;
}

static void expect_equal(const cJSON *have, const cJSON *want)
{
	struct buf a = {0}, b = {0};

	object_put_compact_json(&a, have);
	object_put_compact_json(&b, want);
	assert_string_equal(a.p, b.p);
	buf_free(&a);
	buf_free(&b);
}

static void expect_hash(const char *container, const char *want)
{
	cJSON *d = tree_of("{apiVersion: apps/v1, kind: Deployment, spec: {template: {metadata: "
			   "{labels: {app: web}}}}}");
	struct buf hash = {0};

	tree_append(d, "spec.template.spec.containers", tree_of(container));
	strategy_default(d);
	strategy_template_hash(&hash, tree_get(d, "spec.template"), NULL);
	assert_string_equal(hash.p, want);
	buf_free(&hash);
	cJSON_Delete(d);
}

static void replica_sets_get_the_names_that_kubernetes_1_34_gives_them(void **)
{
	expect_hash("{name: web, image: 'web:1.4'}", "66f6d65b6c");
	expect_hash("{name: web, image: 'web:1.5', ports: [{containerPort: 8080}]}", "5586db4689");
	expect_hash("{name: web, image: web, resources: {limits: {cpu: 500m, memory: 128Mi}, "
		    "requests: {cpu: '0', memory: 100Mi}}}",
		    "549945bc5d");
}

/* A recorded Deployment holds the manifest from which it was made. */
static void a_manifest_gets_the_real_defaults_and_managers(void **)
{
	struct buf text = {0};

	assert_int_equal(buf_read_file(&text, "tests/fixtures/kubernetes/deployment.yaml"), 0);
	cJSON *real = tree_of(text.p), *ours = tree_copy(real, "");
	const char *applied =
	    "metadata.annotations[kubectl.kubernetes.io/last-applied-configuration]";
	cJSON *made = tree_of(tree_text(real, applied));
	tree_set(made, applied, tree_copy(real, applied));
	strategy_default(made);
	expect_equal(tree_get(made, "spec"), tree_get(real, "spec"));
	assert_true(strategy_validate(made, NULL, &text));
	strategy_track_fields(made, NULL, "kubectl-client-side-apply", "",
			      tree_time(real, "metadata.managedFields.0.time"));
	strategy_track_fields(ours, made, "kube-controller-manager", "status",
			      tree_time(real, "metadata.managedFields.1.time"));
	expect_equal(ours, real);
	cJSON_Delete(real);
	cJSON_Delete(ours);
	cJSON_Delete(made);
	buf_free(&text);
}

static void apply_leaves_what_others_wrote(void **)
{
	cJSON *before =
	    tree_of("spec: {hostname: h, containers: [{name: a, image: '1'}, {name: b}]}");
	cJSON *now = tree_of("spec: {containers: [{name: c}, {name: a, image: '2'}]}");
	cJSON *live =
	    tree_of("{apiVersion: v1, kind: Pod, spec: {hostname: h, nodeName: x, containers: "
		    "[{name: a, image: '1', tty: true}, {name: b}, {name: side}]}}");
	cJSON *want = tree_of("{nodeName: x, containers: [{name: c}, {name: a, image: '2', tty: "
			      "true}, {name: side}]}");
	struct buf err = {0};
	cJSON *patch = strategy_diff(before, now, live, &err);

	strategy_patch(live, patch);
	expect_equal(tree_get(live, "spec"), want);
	cJSON_Delete(before);
	cJSON_Delete(now);
	cJSON_Delete(live);
	cJSON_Delete(want);
	cJSON_Delete(patch);
}

static void quantities_have_one_form(void **)
{
	static const char *const cases[][2] = {
	    {"0.5", "500m"},   {"1000m", "1"}, {"1.5Gi", "1536Mi"}, {"1024Mi", "1Gi"},
	    {"12e4", "120e3"}, {"2000", "2k"}, {"0Gi", "0"}};

	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		struct buf out = {0};
		struct quantity q;

		assert_null(quantity_parse(cases[i][0], &q));
		quantity_put(&out, q);
		assert_string_equal(out.p, cases[i][1]);
		buf_free(&out);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(replica_sets_get_the_names_that_kubernetes_1_34_gives_them),
	    cmocka_unit_test(a_manifest_gets_the_real_defaults_and_managers),
	    cmocka_unit_test(apply_leaves_what_others_wrote),
	    cmocka_unit_test(quantities_have_one_form),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
