/* Validates an option's value and stores it in struct arguments. */
#include <inttypes.h>

#include "base/go/number.h"
#include "modes/cli/cli.h"
#include "shell/interpreter/screen_setting.h"

void option_put_values(struct buf *out, const struct option_row *row)
{
	if (row->choices)
		buf_puts(out, row->choices);
	else if (row->suggest)
		row->suggest(out);
}

static bool store_number(const struct option_row *row, const char *value, void *field)
{
	uint64_t n;

	if (!go_parse_uint(bytes_of(value + (*value == '+')), 10, &n, NULL) || n < 1 ||
	    n > row->most)
		return false;
	n *= row->unit ? row->unit : 1;
	if (row->size == sizeof(uint32_t))
		memcpy(field, &(uint32_t){(uint32_t)n}, sizeof(uint32_t));
	else
		memcpy(field, &n, sizeof n);
	return true;
}

static bool store(const struct option_row *row, const char *value, struct arguments *a,
		  struct buf *err)
{
	void *field = (char *)a + row->offset;
	const char *text = value ? value : "true"; /* of a flag or a switch */

	switch (row->kind) {
	case OPTION_FLAG:
	case OPTION_SWITCH:
		return go_parse_bool(bytes_of(text), field, NULL);
	case OPTION_TEXT:
		*(const char **)field = value;
		return true;
	case OPTION_NUMBER:
		return store_number(row, text, field);
	case OPTION_DURATION:
		return go_parse_duration(bytes_of(text), field, NULL) &&
		       (row->allows_zero || *(int64_t *)field > 0);
	case OPTION_CUSTOM:
		break;
	}
	return row->set(a, value, err);
}

static void put_expected(struct buf *out, const struct option_row *row)
{
	scoped(buf) values = {0};

	option_put_values(&values, row);
	if (row->expected)
		buf_puts(out, row->expected);
	else if (row->kind == OPTION_NUMBER)
		buf_printf(out, "a number from 1 to %" PRIu64, row->most);
	else if (row->kind == OPTION_DURATION)
		buf_puts(out, "a duration such as 5s");
	else
		choices_put(out, row->kind == OPTION_SWITCH ? "true|false" : buf_str(&values));
}

bool option_store(const struct option_row *row, const char *value, struct arguments *a,
		  struct buf *err)
{
	bool is_listed =
	    !value || !row->choices || choice_index(row->choices, bytes_of(value)) >= 0;

	if (is_listed && store(row, value, a, err))
		return true;
	if (!err->n) {
		buf_printf(err, "invalid value --%s=%s: expected ", row->name, value ? value : "");
		put_expected(err, row);
	}
	return false;
}
