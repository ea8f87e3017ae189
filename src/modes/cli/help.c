/* The text of --help, from the tables of modes and options. */
#include "base/wrap.h"
#include "etcd/api/version.h"
#include "modes/cli/cli.h"

enum { OPTION_COLUMNS = 23, USAGE_COLUMNS = 40 };

static const char program_footer[] =
    "To export a picture: echo 'demo 8; goto 5; export x.svg' | etcdscope repl\n"
    "Exit status: 0 success, 1 failed verification, 2 usage or script error.\n\n"
    "To begin, run `etcdscope demo course`; `etcdscope demo list` lists all lessons.\n"
    "In the full-screen view, press d for the lessons, and ? for the other keys.\n"
    "At any prompt, type `help` to list the commands.\n"
    "More: man etcdscope\n";

void choices_put(struct buf *out, const char *choices)
{
	const char *last = strrchr(choices, '|');

	for (const char *c = choices; *c; c++)
		if (*c == '|')
			buf_puts(out, c == last ? " or " : ", ");
		else
			buf_putc(out, *c);
}

void mode_put_name(struct buf *out, enum mode mode)
{
	buf_puts(out, mode == MODE_SCREEN ? "etcdscope" : mode_table[mode].name);
	if (mode == MODE_REAL_RUN)
		buf_puts(out, " --endpoints");
}

bool option_is_described_in(const struct option_row *row, enum mode mode)
{
	return option_is_in(row, mode) && (mode == MODE_SCREEN || !option_is_in(row, MODE_SCREEN));
}

void option_put_help(struct buf *out, const struct option_row *row)
{
	buf_puts(out, row->help);
	if (row->choices_help) {
		buf_printf(out, ": %s", row->choices_help);
	} else if (row->choices && strchr(row->choices, '|')) {
		buf_puts(out, ": ");
		choices_put(out, row->choices);
	}
	if (row->initial)
		buf_printf(out, " (default %s)", row->initial);
}

/* Appends the label, and the text from column `columns` on. */
static void put_entry(struct buf *out, const struct buf *label, const char *text, size_t columns)
{
	if (label->n + 1 > columns)
		buf_printf(out, "%s\n%*s", buf_str(label), (int)columns, "");
	else
		buf_printf(out, "%-*s", (int)columns, buf_str(label));
	say_wrapped(out, text, columns);
}

static void put_option(struct buf *out, const struct option_row *row)
{
	scoped(buf) label = {0}, text = {0};

	buf_puts(&label, "  ");
	if (row->letter)
		buf_printf(&label, "-%c, ", row->letter);
	buf_printf(&label, "--%s", row->name);
	if (row->value && row->kind != OPTION_SWITCH)
		buf_printf(&label, row->is_optional ? "[=%s]" : "=%s", row->value);
	option_put_help(&text, row);
	put_entry(out, &label, buf_str(&text), OPTION_COLUMNS);
}

static void put_options(struct buf *out, const char *heading, enum mode mode)
{
	for (const struct option_row *row = option_table; row->name; row++) {
		if (!option_is_described_in(row, mode) || row->is_only_in_manual)
			continue;
		buf_puts(out, heading);
		heading = "";
		put_option(out, row);
	}
}

static void put_common_names(struct buf *out, enum mode mode)
{
	scoped(buf) text = {0};

	for (const struct option_row *row = option_table; row->name; row++) {
		bool is_everywhere = row->modes == MODE_BIT(MODE_COUNT) - 1;
		if (option_is_in(row, mode) && !option_is_described_in(row, mode) && !is_everywhere)
			buf_printf(&text, "%s--%s", text.n ? ", " : "For ", row->name);
	}
	if (text.n) {
		buf_puts(&text, ", see `etcdscope --help`.");
		say_wrapped(out, buf_str(&text), 0);
	}
}

static void put_usage(struct buf *out, enum mode mode, bool is_first, bool with_options)
{
	const struct mode_row *row = &mode_table[mode];
	const char *parts[] = {row->name, row->required, with_options ? "[OPTIONS]" : NULL,
			       row->operands};

	buf_puts(out, is_first ? "usage: etcdscope" : "       etcdscope");
	for (size_t i = 0; i < sizeof parts / sizeof *parts; i++)
		if (parts[i])
			buf_printf(out, " %s", parts[i]);
}

static void put_etcd_versions(struct buf *out)
{
	buf_puts(out, "\nSimulated etcd versions:");
	for (unsigned version = ETCD_OLDEST; version <= ETCD_NEWEST; version++)
		buf_printf(out, " %s%c", etcd_release(version)->server,
			   version < ETCD_NEWEST ? ',' : '.');
	buf_puts(out, "\nThe default is " ETCD_DEFAULT_NAME
		      ". To choose another, type `set etcd 3.5`.\n");
}

static void put_program_help(struct buf *out)
{
	scoped(buf) label = {0};

	for (enum mode m = 0; m < MODE_COUNT; m++) {
		if (m == MODE_REAL_RUN)
			continue;
		buf_clear(&label);
		put_usage(&label, m, m == MODE_SCREEN, m == MODE_SCREEN);
		put_entry(out, &label, mode_table[m].summary, USAGE_COLUMNS);
	}
	put_options(out, "\noptions:\n", MODE_SCREEN);
	put_options(out, "\noptions of run:\n", MODE_RUN);
	put_etcd_versions(out);
	buf_printf(out, "\n%s", program_footer);
}

void mode_put_help(struct buf *out, enum mode mode)
{
	if (mode == MODE_REAL_RUN)
		mode = MODE_CONNECT;
	const struct mode_row *row = &mode_table[mode];
	if (!row->introduction) {
		put_program_help(out);
		return;
	}
	put_usage(out, mode, true, row->options_end != OPTIONS_END_AT_TEXT);
	if (mode == MODE_CONNECT) {
		buf_putc(out, '\n');
		put_usage(out, MODE_REAL_RUN, false, true);
	}
	buf_printf(out, "\n\n%s", row->introduction);
	put_options(out, "\noptions:\n", mode);
	buf_putc(out, '\n');
	put_common_names(out, mode);
	buf_puts(out, row->footer);
	if (row->page)
		buf_printf(out, "More: man %s\n", row->page);
}
