/* print_table with random cells: every line has the same width, and each column holds exactly the
 * words of its cells. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <string.h>

#include "../suite/seed.h"
#include "base/prng.h"
#include "base/text.h"
#include "shell/output/print.h"

enum { TABLES = 300, COLUMNS = 4, ROWS = 3 };

/* Short words, words longer than a line, runs of spaces, and characters of 0, 1 and 2 columns. */
static void put_random_cell(struct prng *prng, struct buf *cell)
{
	static const char *const pieces[] = {
	    " ",       " ",	 " ",
	    "a",       "member", "é",
	    "e\u0301", "日本",	 "/var/lib/etcd/member/wal/0000.wal"};
	uint64_t most = prng_below(prng, 20) ? 16 : 300;

	for (uint64_t n = prng_below(prng, most); n > 0; n--)
		buf_puts(cell, pieces[prng_below(prng, sizeof pieces / sizeof *pieces)]);
}

static void put_without_spaces(struct buf *out, struct bytes text)
{
	for (size_t i = 0; i < text.n; i++)
		if (text.p[i] != ' ')
			buf_putc(out, text.p[i]);
}

/* Checks that each border of a line is below that of the rule, and collects the columns' text. */
static void read_line(const char *line, const char *rule, struct buf columns[COLUMNS])
{
	for (size_t i = 0; line[1] != '\n'; i++) {
		struct bytes cell = {line + 1, strcspn(line + 1, "|\n")};
		size_t width = strcspn(rule + 1, "+\n");
		assert_int_equal(text_columns(cell), width);
		put_without_spaces(&columns[i], cell);
		line += cell.n + 1;
		rule += width + 1;
	}
	assert_int_equal(rule[1], '\n');
}

static void check_random_table(struct prng *prng)
{
	size_t ncolumns = 1 + prng_below(prng, COLUMNS),
	       n = ncolumns * (1 + prng_below(prng, ROWS));
	struct buf text[COLUMNS * ROWS] = {{0}}, given[COLUMNS] = {{0}}, printed[COLUMNS] = {{0}};
	struct bytes cells[COLUMNS * ROWS];
	struct buf out = {0};

	for (size_t i = 0; i < n; i++) {
		put_random_cell(prng, &text[i]);
		cells[i] = bytes_of(buf_str(&text[i]));
		put_without_spaces(&given[i % ncolumns], cells[i]);
	}
	print_table(&out, TABLE_ASCII, cells, n, ncolumns);
	for (const char *line = buf_str(&out); *line; line = strchr(line, '\n') + 1)
		if (*line == '|')
			read_line(line, out.p, printed);
	for (size_t i = 0; i < ncolumns; i++) {
		assert_string_equal(buf_str(&printed[i]), buf_str(&given[i]));
		buf_free(&printed[i]);
		buf_free(&given[i]);
	}
	for (size_t i = 0; i < n; i++)
		buf_free(&text[i]);
	buf_free(&out);
}

static void random_tables_are_aligned_and_complete(void **)
{
	struct prng prng = {test_seed(1)};

	for (int i = 0; i < TABLES; i++)
		check_random_table(&prng);
}

static void a_long_title_is_wrapped(void **)
{
	const struct bytes cells[] = {BYTES("backup of member one from monday/1.wal"), BYTES("S2")};
	struct buf out = {0};

	print_table(&out, TABLE_ASCII, cells, 2, 1);
	assert_string_equal(buf_str(&out), "+--------------------------------+\n"
					   "|   backup of member one from    |\n"
					   "|          monday/1.wal          |\n"
					   "+--------------------------------+\n"
					   "|                             S2 |\n"
					   "+--------------------------------+\n");
	buf_free(&out);
}

int main(void)
{
	const struct CMUnitTest tests[] = {cmocka_unit_test(random_tables_are_aligned_and_complete),
					   cmocka_unit_test(a_long_title_is_wrapped)};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
