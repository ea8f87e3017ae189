#include "explain/log_line.h"

#include <ctype.h>

/* Bytes that are searched: enough for a syslog prefix before the program's own. */
enum { HEAD_BYTES = 160 };

static struct bytes head_of(struct bytes line)
{
	return (struct bytes){line.p, line.n < HEAD_BYTES ? line.n : HEAD_BYTES};
}

/* In a shape, 9 is any digit and ? any byte. */
static bool has_shape_at(struct bytes text, size_t at, const char *shape)
{
	for (; *shape && at < text.n; shape++, at++)
		if (*shape == '9' ? !isdigit((unsigned char)text.p[at])
				  : *shape != '?' && *shape != text.p[at])
			return false;
	return !*shape;
}

enum log_level log_line_level(struct bytes line)
{
	static const struct {
		const char *mark;
		enum log_level level;
	} marks[] = {
	    {"\"level\":\"info\"", LOG_LEVEL_OTHER},
	    {"\"level\":\"warn\"", LOG_LEVEL_OTHER},
	    {"\"level\":\"error\"", LOG_LEVEL_ERROR},
	    {"\"level\":\"fatal\"", LOG_LEVEL_FATAL},
	    {"\"level\":\"panic\"", LOG_LEVEL_FATAL},
	    {" I | ", LOG_LEVEL_OTHER},
	    {" W | ", LOG_LEVEL_OTHER},
	    {" E | ", LOG_LEVEL_ERROR},
	    {" C | ", LOG_LEVEL_FATAL},
	    {"level=error", LOG_LEVEL_ERROR},
	    {"level=fatal", LOG_LEVEL_FATAL},
	    {"panic: ", LOG_LEVEL_FATAL},
	    {"fatal error: ", LOG_LEVEL_FATAL},
	};

	for (size_t i = 0; i < sizeof marks / sizeof *marks; i++)
		if (bytes_find(head_of(line), bytes_of(marks[i].mark)))
			return marks[i].level;
	if (has_shape_at(line, 0, "F9999 "))
		return LOG_LEVEL_FATAL;
	return has_shape_at(line, 0, "E9999 ") ? LOG_LEVEL_ERROR : LOG_LEVEL_OTHER;
}

struct bytes log_line_time(struct bytes line)
{
	static const char *const shapes[] = {"9999?99?99?99:99:99", "9999 99:99:99",
					     "??? ?9 99:99:99", "??? 9 99:99:99"};
	struct bytes head = head_of(line);

	for (size_t at = 0; at < head.n; at++)
		for (size_t i = 0; i < sizeof shapes / sizeof *shapes; i++)
			if (has_shape_at(head, at, shapes[i]))
				return (struct bytes){head.p + at, strlen(shapes[i])};
	return BYTES("");
}

/* Inner quotes have lost their backslashes, so a value ends at a quote that ends a field. */
static struct bytes quoted_value(const char *start, const char *end)
{
	const char *at = start;

	while (at < end && !(*at == '"' && (at == start || at + 1 == end || strchr(",}]", at[1]))))
		at++;
	return bytes_between(start, at);
}

struct bytes log_line_error(struct bytes line)
{
	static const char *const keys[] = {"\"error\":\"", "\"error\": \"", "error=\"", " err=\"",
					   "(error \""};

	for (size_t i = 0; i < sizeof keys / sizeof *keys; i++) {
		const char *key = bytes_find(line, bytes_of(keys[i]));
		if (key)
			return quoted_value(key + strlen(keys[i]), line.p + line.n);
	}
	return (struct bytes){line.p, 0};
}

static size_t prefix_length(struct bytes head)
{
	/* syslog's PID, klog's source line, and etcd's level up to 3.4 */
	static const char *const ends[] = {"9]: ", "9] ", " ? | "};
	struct bytes time = log_line_time(head);
	size_t length = time.n ? (size_t)(time.p - head.p) + time.n : 0;

	for (size_t at = length; time.n && at < head.n; at++)
		for (size_t i = 0; i < sizeof ends / sizeof *ends; i++)
			if (has_shape_at(head, at, ends[i]))
				length = at + strlen(ends[i]);
	return length;
}

struct bytes log_line_message(struct bytes line, size_t limit)
{
	static const char *const keys[] = {"\"msg\":\"", "\"msg\": \"", "msg=\""};

	for (size_t i = 0; i < sizeof keys / sizeof *keys; i++) {
		const char *key = bytes_find(line, bytes_of(keys[i]));
		if (key)
			return quoted_value(key + strlen(keys[i]), line.p + line.n);
	}
	size_t start = prefix_length(head_of((struct bytes){line.p, limit}));
	struct bytes message = {line.p + start, line.n - start};
	const char *fields = bytes_find(message, BYTES(" {\""));
	if (fields && fields >= line.p + limit)
		message.n = (size_t)(fields - message.p);
	return message;
}

/* Bytes at s that are no letter of the line: an escape sequence of a terminal, or the backslash of
 * a quote within JSON. */
static size_t skipped(const char *s, size_t n)
{
	static const char escaped_csi[] = "\\u001b[";
	size_t i = 2;

	if (*s == '\\' && n > 1 && strchr("\\\"'/", s[1]))
		return 1;
	if (*s == '\\' && bytes_starts((struct bytes){s, n}, bytes_of(escaped_csi)))
		i = strlen(escaped_csi);
	else if (*s != '\033' || n < 2 || s[1] != '[')
		return 0;
	while (i < n && (s[i] == ';' || (s[i] >= '0' && s[i] <= '9')))
		i++;
	return i < n ? i + 1 : n;
}

/* The ASCII form of an escaped, typographic or box-drawing character, *used bytes long; 0: none. */
static char ascii_form(const char *s, size_t n, size_t *used)
{
	static const struct {
		const char *from;
		char to;
	} forms[] = {{"\\n", ' '},     {"\\t", ' '},	  {"\u201c", '"'},  {"\u201d", '"'},
		     {"\u2018", '\''}, {"\u2019", '\''},  {"\u00a0", ' '},  {"&#34;", '"'},
		     {"&quot;", '"'},  {"\\u0022", '"'},  {"\\u003c", '<'}, {"\\u003e", '>'},
		     {"\\u0026", '&'}, {"\\u0027", '\''}, {"\\u003d", '='}, {"\\u0009", ' '},
		     {"\\r\\n", ' '},  {"│", '|'}};

	if (*s != '\\' && *s != '&' && !(*s & 0x80))
		return 0;
	for (size_t i = 0; i < sizeof forms / sizeof *forms; i++) {
		struct bytes from = bytes_of(forms[i].from);
		if (!bytes_starts((struct bytes){s, n}, from))
			continue;
		*used = from.n;
		return forms[i].to;
	}
	return 0;
}

/* Most lines of a log are plain already. */
static bool is_plain(struct bytes line)
{
	char before = ' ';

	for (size_t i = 0; i < line.n; before = line.p[i++]) {
		char c = line.p[i];
		if (c < ' ' || c == '\\' || c == '&' || (c & 0x80) || (c == ' ' && before == ' '))
			return false;
	}
	return true;
}

/* The program's own line in a record of Docker's json-file driver; any other line is unchanged. */
static struct bytes without_docker_record(struct bytes line)
{
	struct bytes start = BYTES("{\"log\":\"");
	const char *end =
	    bytes_starts(line, start) ? bytes_find(line, BYTES("\\n\",\"stream\":\"")) : NULL;

	return end ? (struct bytes){line.p + start.n, (size_t)(end - line.p) - start.n} : line;
}

void plain_line(struct buf *out, struct bytes line)
{
	line = without_docker_record(line);
	if (is_plain(line)) {
		buf_put_bytes(out, line);
		return;
	}
	buf_reserve(out, line.n + 1);
	for (size_t i = 0; i < line.n;) {
		size_t used = 1, skip = skipped(line.p + i, line.n - i);
		if (skip) {
			i += skip;
			continue;
		}
		char c = ascii_form(line.p + i, line.n - i, &used);
		if (!c)
			c = line.p[i];
		i += used;
		if (c == '\t' || c == '\r' || c == '\n')
			c = ' ';
		if (c != ' ' || (out->n && out->p[out->n - 1] != ' '))
			buf_add_short(out, &c, 1);
	}
}
