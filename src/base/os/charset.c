#include "base/os/charset.h"

#include <iconv.h>
#include <langinfo.h>
#include <locale.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "base/text.h"

static bool is_utf8(const char *name)
{
	return strcasecmp(name, "UTF-8") == 0 || strcasecmp(name, "utf8") == 0;
}

void charset_begin(void)
{
	/* The user's locale ("") is the last resort: a Turkish one does not pair 'i' with 'I'. */
	static const char *const locales[] = {"C.UTF-8", "C.utf8", "en_US.UTF-8", "UTF-8", ""};

	for (size_t i = 0; i < sizeof locales / sizeof *locales; i++)
		if (setlocale(LC_CTYPE, locales[i]) && is_utf8(nl_langinfo(CODESET)))
			break;
}

/* The locale that the user has chosen, as POSIX looks for it. */
static const char *chosen_locale(void)
{
	static const char *const variables[] = {"LC_ALL", "LC_CTYPE", "LANG"};

	for (size_t i = 0; i < sizeof variables / sizeof *variables; i++) {
		const char *value = getenv(variables[i]);
		if (value && *value)
			return value;
	}
	return "C";
}

/* The character set of that locale: "ISO-8859-15" of "de_DE.ISO-8859-15@euro", also where the
 * machine lacks the locale; "": none is named. */
static void find_name(char *name, size_t size)
{
	char *now = strdup(setlocale(LC_CTYPE, NULL));
	const char *locale = chosen_locale(), *dot = strchr(locale, '.');

	if (is_utf8(locale)) /* macOS's name, which ssh passes on */
		snprintf(name, size, "%s", locale);
	else if (setlocale(LC_CTYPE, ""))
		snprintf(name, size, "%s", nl_langinfo(CODESET));
	else
		snprintf(name, size, "%.*s", dot ? (int)strcspn(dot + 1, "@") : 0,
			 dot ? dot + 1 : "");
	if (strcmp(name, "ANSI_X3.4-1968") == 0 || strcmp(name, "US-ASCII") == 0)
		name[0] = 0;
	setlocale(LC_CTYPE, now ? now : "C");
	free(now);
}

static void fill(struct charset *c, const char *name)
{
	iconv_t cd = iconv_open("UTF-8", name);

	if (cd == (iconv_t)-1)
		return;
	for (size_t i = 0; i < sizeof c->high / sizeof *c->high; i++) {
		char byte = (char)(0x80 + i), utf8[8], *in = &byte, *out = utf8;
		size_t nin = 1, nout = sizeof utf8;
		iconv(cd, NULL, NULL, NULL, NULL);
		if (iconv(cd, &in, &nin, &out, &nout) == 0 && out > utf8)
			utf8_decode(utf8, (size_t)(out - utf8), &c->high[i]);
	}
	iconv_close(cd);
}

void charset_init(struct charset *c)
{
	char name[64];

	find_name(name, sizeof name);
	*c = (struct charset){.kind = is_utf8(name) ? CHARSET_UTF8
				      : name[0]	    ? CHARSET_OTHER
						    : CHARSET_UNKNOWN};
	if (c->kind == CHARSET_OTHER)
		fill(c, name);
}

uint32_t charset_byte(const struct charset *c, char byte)
{
	unsigned char b = (unsigned char)byte;

	if (b < 0x80)
		return b;
	return c->high[b - 0x80] ? c->high[b - 0x80] : UTF8_REPLACEMENT;
}

size_t charset_decode(const struct charset *c, const char *s, size_t n, uint32_t *code)
{
	unsigned char first = (unsigned char)s[0];
	size_t want = first < 0xc2 ? 1 : first < 0xe0 ? 2 : first < 0xf0 ? 3 : first < 0xf5 ? 4 : 1;
	size_t i = 1; /* bytes that belong together */
	int length = utf8_decode(s, n, code);

	if (length)
		return (size_t)length;
	while (i < n && i < want && (s[i] & 0xc0) == 0x80)
		i++;
	if (i == n && n < want)
		return 0;
	*code = i == 1 ? charset_byte(c, s[0]) : 0; /* else a character that has lost its end */
	return i;
}
