#include "shell/interpreter/login.h"

/* name:password, or a name and --password.  etcdctl would ask for a missing one, but no terminal is
 * here to ask at. */
static bool read_user(struct shell *s, struct job *j, const struct parsed *p, struct request *req)
{
	struct bytes user = p->global[GLOBAL_USER].text, password = p->global[GLOBAL_PASSWORD].text;
	const char *colon = user.n ? memchr(user.p, ':', user.n) : NULL;

	if (password.n == 0 && !colon) {
		command_fail_own(s, j, STATUS_ERROR,
				 "a password is required: use --user=NAME:PASSWORD or --password");
		return false;
	}
	if (password.n == 0) {
		password = (struct bytes){colon + 1, (size_t)(user.p + user.n - colon - 1)};
		user.n = (size_t)(colon - user.p);
	}
	req->auth.user = command_keep(s, user);
	req->auth.password = command_keep(s, password);
	return true;
}

/* If authentication is off, --user is ignored. */
static void logged_in(struct shell *s, struct job *j)
{
	const struct response *r = j->results[0];
	bool refused = r->error && r->error != ERR_AUTH_NOT_ENABLED;

	if (refused && !j->number && (!j->row->goes_on_refused || j != s->fg))
		j->number = sim_take_number(s->w);
	if (refused && !j->row->goes_on_refused) {
		command_fail(s, j, STATUS_BAD_CONNECTION, "%s", response_error_text(r));
		return;
	}
	if (!r->error) {
		j->auth = command_asked(s, j);
		j->user = j->auth->auth.user;
	}
	if (refused)
		j->login = LOGIN_REFUSED;
	else
		j->login = j->login == LOGIN_NOT && j->row->stream ? LOGIN_STREAM : LOGIN_DONE;
	j->ncalls = 0;
	j->wait = WAIT_TO_BEGIN;
}

bool command_login(struct shell *s, struct job *j, const struct parsed *p)
{
	struct request *req;

	if (j->login >= LOGIN_DONE || p->global[GLOBAL_USER].text.n == 0)
		return true;
	req = command_request(s, REQ_AUTHENTICATE);
	if (!read_user(s, j, p, req))
		return false;
	if (req->auth.user.n == 0 || req->auth.password.n == 0)
		return true; /* clientv3 logs in only with both */
	j->text = command_keep(s, j->text);
	j->user = (struct bytes){0};
	int64_t timeout_ms = j->timeout_ms;
	j->timeout_ms = j->login_ms; /* clientv3: client.go, newClient */
	command_call_unnumbered(s, j, req, logged_in);
	j->timeout_ms = timeout_ms;
	return false;
}

static void dialed(struct shell *s, struct job *j);

static void dial(struct shell *s, struct job *j)
{
	struct dial *d = &j->dial;

	if (d->logins == 0) {
		command_call_endpoint(s, j, d->req, d->endpoint, d->resume);
		return;
	}
	d->logins--;
	command_call_login(s, j, j->auth, d->endpoint, dialed);
}

/* If the login fails, its error is the result of the call. */
static void dialed(struct shell *s, struct job *j)
{
	enum error e = j->results[j->ncalls - 1]->error;

	if (e && e != ERR_AUTH_NOT_ENABLED) {
		j->dial.resume(s, j);
		return;
	}
	j->ncalls--;
	dial(s, j);
}

void login_and_call(struct shell *s, struct job *j, unsigned logins, const struct request *req,
		    size_t endpoint, void (*resume)(struct shell *, struct job *))
{
	j->dial = (struct dial){.req = req,
				.resume = resume,
				.endpoint = (uint8_t)endpoint,
				.logins = j->user.n ? (uint8_t)logins : 0};
	dial(s, j);
}
