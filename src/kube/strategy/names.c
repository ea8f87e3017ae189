#include "kube/strategy/names.h"

#include <ctype.h>

#define LOWER "abcdefghijklmnopqrstuvwxyz"
#define ENDS "and must start and end with an alphanumeric character"
#define REGEX ", regex used for validation is "
#define DNS_LABEL "[a-z0-9]([-a-z0-9]*[a-z0-9])?"
#define WORD "([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]"
#define OF_WORD "consist of alphanumeric characters, '-', '_' or '.'"
#define NO_WORD                                                                                    \
	"must " OF_WORD ", " ENDS " (e.g. 'MyName',  or 'my.name',  or '123-abc'" REGEX "'" WORD   \
	"')"

struct faults {
	struct buf *out;
	const char *between, *part;
	bool any;
};

static void fault_if(struct faults *f, bool wrong, const char *sentence)
{
	if (wrong)
		buf_printf(f->out, "%s%s%s", f->any ? f->between : "", f->part, sentence);
	f->any |= wrong;
}

static bool is_alnum(char c, bool upper)
{
	return (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || (upper && c >= 'A' && c <= 'Z');
}

static bool consists_of(struct bytes s, bool upper, const char *signs)
{
	for (size_t i = 0; i < s.n; i++)
		if (!is_alnum(s.p[i], upper) && !strchr(signs, s.p[i]))
			return false;
	return s.n;
}

static bool is_word(struct bytes s, bool upper, const char *signs)
{
	return consists_of(s, upper, signs) && is_alnum(s.p[0], upper) &&
	       is_alnum(s.p[s.n - 1], upper);
}

static bool is_subdomain(struct bytes s)
{
	for (size_t i = 1; i + 1 < s.n; i++)
		if (s.p[i] == '.' && !(is_alnum(s.p[i - 1], false) && is_alnum(s.p[i + 1], false)))
			return false;
	return is_word(s, false, "-.");
}

static void check_subdomain(struct faults *f, struct bytes s)
{
	fault_if(f, s.n > 253, "must be no more than 253 characters");
	fault_if(f, !is_subdomain(s),
		 "a lowercase RFC 1123 subdomain must consist of lower case alphanumeric "
		 "characters, '-' or '.', " ENDS " (e.g. 'example.com'" REGEX "'" DNS_LABEL
		 "(\\." DNS_LABEL ")*')");
}

static void check_short(struct faults *f, struct bytes s, bool fits, const char *sentence)
{
	fault_if(f, s.n > 63, "must be no more than 63 characters");
	fault_if(f, !fits, sentence);
}

static void check_label(struct faults *f, struct bytes s)
{
	check_short(f, s, is_word(s, false, "-"),
		    is_subdomain(s) ? "must not contain dots"
				    : "a lowercase RFC 1123 label must consist of lower case "
				      "alphanumeric characters or '-', " ENDS
				      " (e.g. 'my-name',  or '123-abc'" REGEX "'" DNS_LABEL "')");
}

static void check_service(struct faults *f, struct bytes s)
{
	check_short(f, s, is_word(s, false, "-") && !isdigit(*s.p),
		    "a DNS-1035 label must consist of lower case alphanumeric characters or '-', "
		    "start with an alphabetic character, and end with an alphanumeric character "
		    "(e.g. 'my-name',  or 'abc-123'" REGEX "'[a-z]([-a-z0-9]*[a-z0-9])?')");
}

static void check_qualified(struct faults *f, struct bytes s)
{
	const char *slash = strchr(s.p, '/');

	fault_if(f, slash != strrchr(s.p, '/'),
		 "a qualified name " NO_WORD
		 " with an optional DNS subdomain prefix and '/' (e.g. 'example.com/MyName')");
	if (f->any)
		return;
	f->part = "prefix part ";
	fault_if(f, slash == s.p, "must be non-empty");
	if (slash && slash != s.p)
		check_subdomain(f, bytes_between(s.p, slash));
	s = slash ? bytes_of(slash + 1) : s;
	f->part = "name part ";
	fault_if(f, !s.n, "must be non-empty");
	check_short(f, s, is_word(s, true, "-_."), NO_WORD);
}

static void check_label_value(struct faults *f, struct bytes s)
{
	check_short(f, s, !s.n || is_word(s, true, "-_."),
		    "a valid label must be an empty string or " OF_WORD ", " ENDS
		    " (e.g. 'MyValue',  or 'my_value',  or '12345'" REGEX "'(" WORD ")?')");
}

static void check_data_key(struct faults *f, struct bytes s)
{
	fault_if(f, s.n > 253, "must be no more than 253 characters");
	fault_if(f, !consists_of(s, true, "-_."),
		 "a valid config key must " OF_WORD
		 " (e.g. 'key.name',  or 'KEY_NAME',  or 'key-name'" REGEX "'[-._a-zA-Z0-9]+')");
	fault_if(f, bytes_is(s, "."), "must not be '.'");
	fault_if(f, bytes_starts(s, BYTES("..")),
		 s.n == 2 ? "must not be '..'" : "must not start with '..'");
}

static void check_port(struct faults *f, struct bytes s)
{
	fault_if(f, s.n > 15, "must be no more than 15 characters");
	fault_if(f, !consists_of(s, false, "-"),
		 "must contain only alpha-numeric characters (a-z, 0-9), and hyphens (-)");
	fault_if(f, !strpbrk(s.p, LOWER), "must contain at least one letter (a-z)");
	fault_if(f, strstr(s.p, "--"), "must not contain consecutive hyphens");
	fault_if(f, s.n && (*s.p == '-' || s.p[s.n - 1] == '-'),
		 "must not begin or end with a hyphen");
}

static void check_segment(struct faults *f, struct bytes s)
{
	fault_if(f, bytes_is(s, "."), "may not be '.'");
	fault_if(f, bytes_is(s, ".."), "may not be '..'");
	fault_if(f, strchr(s.p, '/'), "may not contain '/'");
	fault_if(f, strchr(s.p, '%'), "may not contain '%'");
}

bool name_put_faults(struct buf *out, enum name_form form, const char *name, const char *between)
{
	static void (*const checks[])(struct faults *, struct bytes) = {
	    [NAME_SUBDOMAIN] = check_subdomain,
	    [NAME_LABEL] = check_label,
	    [NAME_SERVICE] = check_service,
	    [NAME_QUALIFIED] = check_qualified,
	    [NAME_LABEL_VALUE] = check_label_value,
	    [NAME_DATA_KEY] = check_data_key,
	    [NAME_PORT] = check_port,
	    [NAME_SEGMENT] = check_segment,
	};
	struct faults f = {.out = out, .between = between, .part = ""};

	checks[form](&f, bytes_of(name));
	return f.any;
}

void must_be_name(const struct spot *s, enum name_form form, const char *name)
{
	struct buf faults = {0};
	char *rest;

	if (!name_put_faults(&faults, form, name, "\n"))
		return;
	for (char *fault = strtok_r(faults.p, "\n", &rest); fault;
	     fault = strtok_r(NULL, "\n", &rest))
		cause_invalid_text(s, name, fault);
	buf_free(&faults);
}

void must_be_labels(const struct spot *map)
{
	tree_each (label, map->node, "") {
		must_be_name(map, NAME_QUALIFIED, label->string);
		must_be_name(map, NAME_LABEL_VALUE, tree_text(label, ""));
	}
}

void must_be_port(const struct spot *s)
{
	int64_t number = tree_int(s->node, "");

	if (cJSON_IsString(s->node))
		must_be_name(s, NAME_PORT, spot_text(s));
	else if (number < 1 || number > UINT16_MAX)
		cause(s, "Invalid value: %d: must be between 1 and 65535, inclusive", (int)number);
}

void must_be_protocol(const struct spot *s)
{
	must_be_one_of(s, "\"SCTP\", \"TCP\", \"UDP\"");
}

bool name_is_copied_annotation(const char *name)
{
	return name && !bytes_starts(bytes_of(name), BYTES("deployment.kubernetes.io/")) &&
	       strcmp(name, "kubectl.kubernetes.io/last-applied-configuration") != 0;
}
