/* kubectl collects errors and prints them at its end.  An error that stands alone reads differently
 * from one among several (Kubernetes: kubectl/pkg/cmd/util, CheckErr). */
#include <ctype.h>

#include "commands/kubectl/kubectl.h"

struct failure {
	const char *text;	   /* as a Go error */
	const char *alone, *among; /* as it is printed */
	const struct failure *earlier;
};

static void note(struct kubectl *k, const char *text, const char *alone, const char *among)
{
	struct failure f = {kubectl_keep_text(k, text), kubectl_keep_text(k, alone),
			    kubectl_keep_text(k, among), k->failures};

	k->failures = kubectl_keep(k, &f, sizeof f);
}

__attribute__((format(printf, 2, 0))) static void note_own(struct kubectl *k, const char *format,
							   va_list ap)
{
	struct buf *text = kubectl_buf(k);

	buf_vprintf(text, format, ap);
	if (!k->stopped)
		note(k, text->p,
		     bytes_starts(buf_bytes(text), BYTES("error: "))
			 ? text->p
			 : kubectl_format(k, "error: %s", text->p),
		     text->p);
}

bool kubectl_error(struct kubectl *k, const char *format, ...)
{
	va_list ap;

	va_start(ap, format);
	note_own(k, format, ap);
	va_end(ap);
	return false;
}

bool kubectl_fail(struct kubectl *k, const char *format, ...)
{
	va_list ap;

	va_start(ap, format);
	note_own(k, format, ap);
	va_end(ap);
	k->stopped = true;
	return false;
}

bool kubectl_fail_plainly(struct kubectl *k, const char *text)
{
	if (!k->stopped)
		note(k, text, text, text);
	k->stopped = true;
	return false;
}

bool kubectl_usage(struct kubectl *k, const char *text)
{
	return kubectl_fail(k, "%s\nSee 'kubectl %s -h' for help and examples", text,
			    k->verb->name);
}

bool kubectl_lacks(struct kubectl *k, const char *what)
{
	k->cause.kind = CAUSE_NOT_SIMULATED;
	return kubectl_fail(k, "%s is not simulated: `kubectl%s%s --help` lists what is", what,
			    *k->verb->name ? " " : "", k->verb->name);
}

unsigned kubectl_server(const struct kubectl *k)
{
	const char *name = strstr(kubectl_flag(k, "server"), "apiserver-");
	const char *digit = name ? strchr(name, '-') + 1 : "";

	return isdigit((unsigned char)*digit) && !digit[1] ? (unsigned)(*digit - '0') : 0;
}

const char *kubectl_address(struct kubectl *k)
{
	enum { PORT = 6443 };
	unsigned server = kubectl_server(k);

	return kubectl_format(k, "127.0.0.1:%u", PORT + (server ? server - 1 : 0));
}

static enum cause_kind cause_of_status(int code)
{
	static const struct {
		int code;
		enum cause_kind kind;
	} causes[] = {{KUBE_REFUSED, CAUSE_NO_API_SERVER},
		      {KUBE_BROKEN, CAUSE_API_SERVER_EXITED},
		      {KUBE_TIMED_OUT, CAUSE_API_TIMEOUT},
		      {KUBE_RESET, CAUSE_API_TIMEOUT},
		      {400, CAUSE_BAD_REQUEST},
		      {404, CAUSE_NO_OBJECT},
		      {409, CAUSE_CONFLICT},
		      {410, CAUSE_VERSION_EXPIRED},
		      {422, CAUSE_INVALID_OBJECT},
		      {500, CAUSE_API_INTERNAL},
		      {504, CAUSE_API_TIMEOUT}};

	for (size_t i = 0; i < sizeof causes / sizeof *causes; i++)
		if (causes[i].code == code)
			return causes[i].kind;
	return CAUSE_NONE;
}

static void record_cause(struct kubectl *k, const struct kube_reply *r)
{
	k->cause = (struct error_cause){.kind = cause_of_status(r->code), .storage = r->storage};
	if (k->cause.kind == CAUSE_CONFLICT && strcmp(r->reason, "AlreadyExists") == 0)
		k->cause.kind = CAUSE_OBJECT_EXISTS;
}

static const char *network_error(struct kubectl *k, int code)
{
	k->cause = (struct error_cause){.kind = cause_of_status(code)};
	if (code == KUBE_REFUSED)
		return kubectl_format(k, "dial tcp %s: connect: connection refused",
				      kubectl_address(k));
	if (code == KUBE_RESET)
		return "stream error: stream ID 1; INTERNAL_ERROR; received from peer";
	return code == KUBE_BROKEN ? "unexpected EOF" : "context deadline exceeded";
}

const char *kubectl_no_answer(struct kubectl *k, const char *method, const char *path, int code)
{
	return kubectl_format(k, "%s \"https://%s%s\": %s", method, kubectl_address(k), path,
			      network_error(k, code));
}

const char *kubectl_reply_text(struct kubectl *k)
{
	static const char *const methods[] = {[KUBE_GET] = "Get",      [KUBE_LIST] = "Get",
					      [KUBE_WATCH] = "Get",    [KUBE_CREATE] = "Post",
					      [KUBE_UPDATE] = "Put",   [KUBE_PATCH] = "Patch",
					      [KUBE_DELETE] = "Delete"};
	const struct kube_request *r = &k->request;
	struct buf *path = kubectl_buf(k);

	record_cause(k, k->reply);
	if (k->reply->code >= 0)
		return k->reply->message;
	if (r->verb == KUBE_HEALTH)
		return kubectl_no_answer(k, "Get", kubectl_flag(k, "raw"), k->reply->code);
	buf_printf(path, "/%s/%s", resource_group(r->resource).n ? "apis" : "api",
		   r->resource->api_version);
	if (*r->ns)
		buf_printf(path, "/namespaces/%s", r->ns);
	buf_printf(path, "/%s", r->resource->plural);
	if (r->name)
		buf_printf(path, "/%s", r->name);
	if (r->body && r->manager)
		buf_printf(path, "?fieldManager=%s&fieldValidation=Strict", r->manager);
	return kubectl_no_answer(k, methods[r->verb], path->p, k->reply->code);
}

/* Does the next cause begin here: a field's path, a colon, and a capital letter? */
static bool begins_cause(const char *text)
{
	while (isalnum((unsigned char)*text) || *text == '.' || *text == '[')
		text += *text == '[' && strchr(text, ']') ? strcspn(text, "]") + 1 : 1;
	return text[0] == ':' && text[1] == ' ' && isupper((unsigned char)text[2]);
}

/* `Deployment.apps "web" is invalid: [a, b]` becomes a heading and a line for each cause. */
static const char *invalid_text(struct kubectl *k, const char *message)
{
	const char *name = strchr(message, '"'), *causes = strstr(message, " is invalid: ");
	struct buf *text = kubectl_buf(k);

	if (!causes || !name || name > causes)
		return kubectl_format(k, "The request is invalid: %s", message);
	causes += strlen(" is invalid: ");
	buf_printf(text, "The %.*s %.*s", (int)strcspn(message, ". "), message,
		   (int)(causes - name), name);
	if (causes[0] != '[' || !causes[1] || causes[1] == ']')
		return kubectl_format(k, "%s%s", text->p, causes);
	buf_puts(text, "\n* ");
	for (causes++; causes[1]; causes++) {
		if (causes[0] == ',' && causes[1] == ' ' && begins_cause(causes + 2))
			buf_puts(text, "\n*");
		else
			buf_putc(text, *causes);
	}
	return text->p;
}

static const char *no_server_text(struct kubectl *k)
{
	return kubectl_format(
	    k,
	    "The connection to the server %s was refused - did you specify the right host or port?",
	    kubectl_address(k));
}

void kubectl_no_server(struct kubectl *k)
{
	k->cause.kind = CAUSE_NO_API_SERVER;
	kubectl_fail_plainly(k, no_server_text(k));
}

bool kubectl_refused(struct kubectl *k, const char *context)
{
	const struct kube_reply *r = k->reply;
	const char *shown;

	if (kube_ok(r))
		return false;
	const char *text = kubectl_format(k, "%s%s", context, kubectl_reply_text(k));
	if (r->code == 0 || (r->code < 0 && *context))
		return !kubectl_error(k, "%s", text);
	if (r->code == KUBE_REFUSED)
		shown = no_server_text(k);
	else if (r->code < 0)
		shown = kubectl_format(k, "Unable to connect to the server: %s",
				       network_error(k, r->code));
	else if (*r->reason)
		shown = kubectl_format(k, "Error from server (%s): %s", r->reason, text);
	else
		shown = kubectl_format(k, "Error from server: %s", text);
	note(k, text, r->code == HTTP_INVALID ? invalid_text(k, r->message) : shown, shown);
	return true;
}

const char *kubectl_when(struct kubectl *k, const char *doing)
{
	return k->target->file ? kubectl_format(k, "error when %s %s: ", doing,
						kubectl_quote(k, k->target->file))
			       : "";
}

/* Appends all errors, the oldest first. */
static void put_all(struct buf *out, const struct failure *last, bool printed)
{
	VEC(const char *) texts = {0};

	for (; last; last = last->earlier)
		vec_push(&texts, printed ? last->among : last->text);
	for (size_t i = texts.n; i-- > 0;)
		buf_printf(out, "%s%s", texts.v[i], !i ? "" : printed ? "\n" : ", ");
	vec_free(&texts);
}

const char *kubectl_take_errors(struct kubectl *k)
{
	bool several = k->failures && k->failures->earlier;
	struct buf *text = kubectl_buf(k);

	put_all(text, k->failures, false);
	k->failures = NULL;
	return several ? kubectl_format(k, "[%s]", text->p) : text->p;
}

void kubectl_put_errors(struct kubectl *k, struct buf *out)
{
	if (k->failures && !k->failures->earlier)
		buf_puts(out, k->failures->alone);
	else
		put_all(out, k->failures, true);
}
