#include "shell/interpreter/help/entries.h"

#include "base/split.h"
#include "etcd/api/version.h"
#include "explain/errors.h"
#include "shell/glossary/glossary.h"
#include "shell/glossary/legend.h"
#include "shell/interpreter/help/help.h"
#include "shell/interpreter/help/pages.h"
#include "shell/interpreter/help/real_cluster.h"
#include "shell/interpreter/help/version_table.h"
#include "shell/interpreter/screen_setting.h"
#include "shell/interpreter/syntax/parse.h"
#include "sim/cluster/config.h"

/* The result is valid until the next entry is added. */
static struct help_entry *add_entry(struct help_entries *entries, const char *command,
				    struct bytes argument)
{
	vec_push(&entries->all, (struct help_entry){.command = command, .weight = 1});
	struct help_entry *e = &entries->all.v[entries->all.n - 1];

	buf_put_bytes(&e->argument, argument);
	return e;
}

/* Does nothing if text is NULL. */
static void add_text(struct help_entry *e, enum help_field field, const char *text)
{
	if (!text)
		return;
	buf_puts(&e->fields[field], text);
	buf_putc(&e->fields[field], '\n');
}

static struct help_entry *add_topic(struct help_entries *entries, const char *name,
				    const char *summary)
{
	struct help_entry *e = add_entry(entries, "help", bytes_of(name));

	buf_puts(&e->title, summary);
	add_text(e, FIELD_NAME, name);
	add_text(e, FIELD_SUMMARY, summary);
	return e;
}

static void add_flags(struct help_entry *e, const struct flag_row *flags, size_t n)
{
	for (size_t i = 0; i < n; i++) {
		add_text(e, FIELD_DETAILS, flags[i].name);
		add_text(e, FIELD_DETAILS, flags[i].help);
		if (flag_has_keyword_values(&flags[i]))
			add_text(e, FIELD_DETAILS, flags[i].values);
	}
}

static void add_command(struct help_entries *entries, const struct command_row *row)
{
	struct command_row shown = help_row_in_mode(row);
	struct help_entry *e = add_topic(entries, row->name, shown.summary);

	e->row = row;
	/* The actions of keys have names such as `close` and `type`, which few questions mean. */
	if (row->group == GROUP_KEYS)
		buf_clear(&e->fields[FIELD_NAME]);
	add_text(e, FIELD_SUMMARY, row->alias);
	command_put_familiar_words(&e->fields[FIELD_SUMMARY], row->name);
	add_text(e, FIELD_DETAILS, shown.usage);
	add_text(e, FIELD_DETAILS, shown.description);
	add_text(e, FIELD_DETAILS, shown.cost);
	add_text(e, FIELD_DETAILS, shown.versions);
	add_flags(e, shown.flags, shown.nflags);
	if (shown.table)
		shown.table(&e->fields[FIELD_DETAILS]);
}

static void add_terms(struct help_entries *entries, const struct glossary_section *section)
{
	for (size_t i = 0; i < section->count; i++) {
		const struct word *w = &section->words[i];
		struct help_entry *e = add_topic(entries, w->names[0], w->brief);

		for (size_t k = 1; k < WORD_NAMES; k++)
			add_text(e, FIELD_SUMMARY, w->names[k]);
		add_text(e, FIELD_DETAILS, w->meaning);
	}
}

static void add_setting(struct help_entries *entries, const char *name, const char *meaning)
{
	struct help_entry *e = add_topic(entries, name, meaning);

	buf_clear(&e->argument);
	buf_printf(&e->argument, "set %s", name);
}

static void add_settings(struct help_entries *entries)
{
	for (size_t i = 0; i < config_nlisted(); i++)
		add_setting(entries, config_setting(i)->name, config_setting(i)->meaning);
	for (const struct screen_setting *s = screen_settings; s->name; s++)
		if (!s->command) /* the others are found as commands */
			add_setting(entries, s->name, s->meaning);
}

static void add_pages(struct help_entries *entries)
{
	for (const struct help_page *page = help_pages; page->text; page++)
		add_text(add_topic(entries, page->topics[0], page->summary), FIELD_DETAILS,
			 page->text);
	add_flags(add_topic(entries, "flags", "The global flags of etcdctl"), global_flags,
		  global_flag_count());
	legend_put(&add_topic(entries, "legend", "The marks and symbols of the screen")
			->fields[FIELD_DETAILS]);
	struct help_entry *e =
	    add_topic(entries, "versions", "The differences between the versions of etcd");

	add_text(e, FIELD_SUMMARY, "upgrade|" ETCD_VERSION_NAMES);
	version_table_put(&e->fields[FIELD_DETAILS]);
}

static void add_listed(struct help_entries *entries, const char *list, const char *command)
{
	scoped(buf) text = {0};

	word_list_put_matching(list, BYTES(""), &text);
	for (struct bytes rest = buf_bytes(&text), line; bytes_split(&rest, '\n', &line);) {
		struct help_entry *e = add_entry(entries, command, bytes_take(&line, '\t'));

		for (enum help_field field = 0; field < FIELD_COUNT; field++)
			buf_put_bytes(&e->fields[field], bytes_take(&line, '\t'));
		const char *name = buf_str(&e->fields[FIELD_NAME]);
		const char *summary = buf_str(&e->fields[FIELD_SUMMARY]);

		buf_printf(&e->title, "%s%s%s", name, *name && *summary ? ": " : "", summary);
	}
}

static void add_errors(struct help_entries *entries)
{
	for (const struct error_table *const *table = etcd_error_tables; *table; table++) {
		for (size_t i = 0; i < (*table)->n; i++) {
			const struct known_error *error = &(*table)->rows[i];

			if (error->is_generic && !error->is_universal)
				continue;
			struct help_entry *e =
			    add_entry(entries, "why", bytes_of(error_title(error)));

			e->weight = 0.75f; /* there are many, and few questions are about one */
			add_text(e, FIELD_SUMMARY, error_title(error));
			add_text(e, FIELD_DETAILS, error->cause);
			for (size_t k = 0; k < ERROR_COMMANDS; k++)
				add_text(e, FIELD_DETAILS, error->commands[k]);
		}
	}
}

static void add_recovery_topics(struct help_entries *entries)
{
	for (enum topic topic = TOPIC_NONE + 1; topic < TOPIC_COUNT; topic++) {
		const struct topic_text *text = topic_text(topic);
		struct help_entry *e = add_topic(entries, text->name, text->situation);

		e->command = "why";
		add_text(e, FIELD_DETAILS, text->risk);
		add_text(e, FIELD_DETAILS, text->limits);
	}
}

void help_entries_collect(struct help_entries *entries, struct command_table table)
{
	for (size_t i = 0; i < table.n; i++)
		if (command_is_available(table.rows[i]))
			add_command(entries, table.rows[i]);
	for (size_t page = 0; page < WORD_PAGES; page++)
		add_terms(entries, glossary[page]);
	if (command_mode() != IN_SIMULATOR || table.rows != command_table_registered().rows)
		return;
	add_settings(entries);
	add_pages(entries);
	add_listed(entries, "@lesson", "demo");
	add_recovery_topics(entries);
	add_errors(entries);
	add_listed(entries, "@manual", "man");
}

void help_entries_free(struct help_entries *entries)
{
	for (size_t i = 0; i < entries->all.n; i++) {
		struct help_entry *e = &entries->all.v[i];

		buf_free(&e->argument);
		buf_free(&e->title);
		for (enum help_field field = 0; field < FIELD_COUNT; field++)
			buf_free(&e->fields[field]);
	}
	vec_free(&entries->all);
}
