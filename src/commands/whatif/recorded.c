#include "commands/whatif/recorded.h"

#include <cjson/cJSON.h>

static bool have_equal(const cJSON *a, const cJSON *b, const char *field)
{
	const cJSON *of_a = cJSON_GetObjectItemCaseSensitive(a, field);
	const cJSON *of_b = cJSON_GetObjectItemCaseSensitive(b, field);

	return (!of_a && !of_b) || cJSON_Compare(of_a, of_b, true);
}

/* Both arrays list their runs in the same order. */
static bool arrays_agree(const cJSON *recorded, const cJSON *actual)
{
	const cJSON *next = actual->child;

	for (const cJSON *old = recorded->child; old; old = old->next) {
		const cJSON *run = next;

		while (run && !have_equal(old, run, "script"))
			run = run->next;
		if (run && !(have_equal(old, run, "response") && have_equal(old, run, "effect") &&
			     have_equal(old, run, "second")))
			return false;
		next = run ? run->next : next;
	}
	return true;
}

bool whatif_runs_agree(struct bytes recorded, struct bytes actual)
{
	cJSON *old = cJSON_ParseWithLength(recorded.p, recorded.n);
	cJSON *now = cJSON_ParseWithLength(actual.p, actual.n);
	bool agree = cJSON_IsArray(old) && cJSON_IsArray(now) && arrays_agree(old, now);

	cJSON_Delete(old);
	cJSON_Delete(now);
	return agree;
}
