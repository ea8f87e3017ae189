/* Prints a shell's completion for the program, from the tables of modes and options.
 *
 * usage: completion bash|zsh DEMO...     where DEMO is a name such as 01-write-path
 */
#include <stdio.h>

#include "modes/cli/cli.h"
#include "shell/interpreter/screen_setting.h"

/* Prints "a|b|c" as "a b c". */
static void put_values(const struct option_row *row)
{
	scoped(buf) values = {0};

	option_put_values(&values, row);
	for (size_t i = 0; i < values.n; i++)
		putchar(values.p[i] == '|' ? ' ' : values.p[i]);
}

static bool has_values(const struct option_row *row)
{
	return row->choices || row->suggest;
}

static void put_mode_names(const char *separator)
{
	for (enum mode m = MODE_SCREEN + 1; m < MODE_COUNT; m++)
		if (m != MODE_REAL_RUN)
			printf("%s%s", m > MODE_SCREEN + 1 ? separator : "", mode_table[m].name);
}

/* The value of the shell variable `mode`. */
static const char *mode_key(enum mode mode)
{
	return mode == MODE_SCREEN     ? "none"
	       : mode == MODE_REAL_RUN ? "real"
				       : mode_table[mode].name;
}

/* Prints the words that the mode's operand can be, other than files. */
static void put_operands(enum mode mode, char **demos)
{
	if (mode == MODE_SCREEN)
		put_mode_names(" ");
	if (mode == MODE_DEMO)
		fputs("course list ", stdout);
	for (; mode == MODE_DEMO && *demos; demos++) {
		char *name;
		long number = strtol(*demos, &name, 10);
		printf("%ld %s ", number, name + (*name == '-'));
	}
	for (const struct option_row *row = option_table; mode == MODE_THEME && row->name; row++)
		if (strcmp(row->name, "theme") == 0)
			put_values(row);
}

/* Prints code that sets $mode from the given words, in the syntax of both shells. */
static void put_mode_search(const char *words)
{
	printf("\tlocal mode=none earlier\n\tfor earlier in %s; do\n\t\tcase $earlier in\n\t\t",
	       words);
	put_mode_names("|");
	printf(") mode=$earlier; break ;;\n\t\tesac\n\tdone\n"
	       "\tfor earlier in %s; do\n"
	       "\t\tcase $mode:$earlier in run:--endpoints*) mode=%s ;; esac\n\tdone\n",
	       words, mode_key(MODE_REAL_RUN));
}

static void put_bash_mode(enum mode mode, char **demos)
{
	const char *key = mode_key(mode);

	for (const struct option_row *row = option_table; row->name; row++) {
		if (!option_is_in(row, mode) || !has_values(row))
			continue;
		printf("\t%s:--%s=*) words=\"", key, row->name);
		put_values(row);
		puts("\" ;;");
	}
	printf("\t%s:-*=*) ;;\n\t%s:-*) words=\"", key, key);
	for (const struct option_row *row = option_table; row->name; row++)
		if (option_is_in(row, mode))
			printf("--%s%s ", row->name, row->value && !row->is_optional ? "=" : "");
	printf("\" ;;\n\t%s:*) words=\"", key);
	put_operands(mode, demos);
	puts("\" ;;");
}

static void put_bash(char **demos)
{
	puts("# bash completion for etcdscope; generated from its tables of modes and options.\n"
	     "_etcdscope()\n{\n"
	     "\tlocal line=${COMP_LINE:0:COMP_POINT} words=\n"
	     "\tlocal word=${line##*[[:space:]]} before\n"
	     "\tread -ra before <<<\"${line%\"$word\"}\"");
	put_mode_search("\"${before[@]:1}\"");
	puts("\tcase $mode:$word in");
	for (enum mode m = 0; m < MODE_COUNT; m++)
		put_bash_mode(m, demos);
	puts("\tesac\n"
	     "\tCOMPREPLY=($(compgen -W \"$words\" -- \"${word#*=}\"))\n"
	     "\tif [[ ${COMPREPLY[0]-} == *= ]]; then\n\t\tcompopt -o nospace\n\tfi\n}\n"
	     "complete -o default -F _etcdscope etcdscope");
}

static void put_zsh_option(const struct option_row *row)
{
	printf("\t\t'--%s%s[", row->name, !row->value ? "" : row->is_optional ? "=-" : "=");
	for (const char *c = row->help; *c; c++)
		if (*c == '\'')
			fputs("'\\''", stdout);
		else if (*c != '[' && *c != ']')
			putchar(*c);
	putchar(']');
	if (row->value)
		printf("%s:%s:", row->is_optional ? ":" : "", row->value);
	if (has_values(row)) {
		putchar('(');
		put_values(row);
		putchar(')');
	} else if (row->value) {
		fputs(choice_index("FILE|PATH|DIRECTORY", bytes_of(row->value)) >= 0 ? "_files"
										     : " ",
		      stdout);
	}
	puts("' \\");
}

static void put_zsh(char **demos)
{
	puts("#compdef etcdscope\n"
	     "# zsh completion for etcdscope; generated from its tables of modes and options.");
	put_mode_search("\"${(@)words[2,CURRENT-1]}\"");
	puts("\tcase $mode in");
	for (enum mode m = 0; m < MODE_COUNT; m++) {
		printf("\t%s) _arguments \\\n", mode_key(m));
		for (const struct option_row *row = option_table; row->name; row++)
			if (option_is_in(row, m))
				put_zsh_option(row);
		fputs("\t\t'*: :{_alternative \"words:argument:(", stdout);
		put_operands(m, demos);
		puts(")\" files:file:_files}' ;;");
	}
	puts("\tesac");
}

int main(int argc, char **argv)
{
	if (argc < 2 || choice_index("bash|zsh", bytes_of(argv[1])) < 0) {
		fputs("usage: completion bash|zsh DEMO...\n", stderr);
		return 2;
	}
	if (strcmp(argv[1], "bash") == 0)
		put_bash(argv + 2);
	else
		put_zsh(argv + 2);
	return fflush(stdout) != 0;
}
