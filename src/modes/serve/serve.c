/* The beginning and the end of a served session (serve.h). */
#include <signal.h>
#include <stdio.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#include "base/os/message.h"
#include "base/text_form.h"
#include "etcd/api/version.h"
#include "modes/serve/activity/narrate.h"
#include "modes/serve/control/control.h"
#include "modes/serve/control/cut.h"
#include "modes/serve/pages/pages.h"
#include "kube/components/view.h"
#include "kube/object/date.h"
#include "session/script/release.h"

static bool serve_screen(void *serving, int ms)
{
	struct serving *sv = serving;
	uint64_t events = serving_world(sv)->events;

	sv->has_screen = true;
	return loop_serve(sv, STDIN_FILENO, ms) == LOOP_FRAME ||
	       events != serving_world(sv)->events;
}

/* Is the script a recording, and the very file that --record names? */
static bool goes_on(const struct serve_options *o)
{
	scoped(buf) start = {0};
	struct stat script, record;

	if (!o->script || stat(o->script, &script) != 0 || stat(o->record, &record) != 0 ||
	    script.st_dev != record.st_dev || script.st_ino != record.st_ino)
		return false;
	FILE *file = fopen(o->script, "re");
	if (!file)
		return false;
	char raw[4 * sizeof RECORDING_TITLE]; /* enough for the title in UTF-16 */

	buf_add(&start, raw, fread(raw, 1, sizeof raw, file));
	fclose(file);
	text_decode(&start);
	return bytes_starts(buf_bytes(&start), BYTES(RECORDING_TITLE));
}

static bool begin_recording(struct serving *sv, struct buf *err)
{
	const char *path = sv->options.record;
	struct recording *r = &sv->feed.recording;

	if (path && save_would_replace(path) && !goes_on(&sv->options)) {
		buf_printf(err,
			   "%s exists: name a new file, or continue the recording with `etcdscope "
			   "serve --record=%s %s`",
			   path, path, path);
		return false;
	}
	if (!recording_open(r, path, err))
		return false;
	player_write(sv->feed.player, &sv->settings, false);
	recording_add(r, BYTES(RECORDING_TITLE RELEASE_LINE "\n"));
	recording_add(r, buf_bytes(&sv->settings));
	return true;
}

static bool begin_tls(struct serving *sv, struct buf *err)
{
	const struct serve_options *o = &sv->options;

	sv->net.tls.files =
	    (struct tls_files){.cert = o->cert, .key = o->key, .ca = o->ca, .ca_option = "ca"};
	return !o->cert || tls_server_load(&sv->net.tls, err);
}

static void begin_sockets(struct serving *sv)
{
	sockets_init(&sv->net);
	sv->net.traffic.allowed_hosts = sv->options.allow_host;
	sv->net.traffic.hooks = (struct traffic_hooks){.arg = sv,
						       .page = pages_respond,
						       .failed = narrate_failure,
						       .named = cut_check_connection,
						       .closed = narrate_close};
}

static bool begin_control(struct serving *sv, struct buf *err)
{
	if (sv->options.control)
		sv->control = control_open(sv, sv->options.control, err);
	return !sv->options.control || sv->control;
}

/* The date is part of the command, so that the recording replays exactly. */
static bool start_kubelets(struct serving *sv, struct buf *err)
{
	const struct world *w = serving_world(sv);
	unsigned nodes = sv->options.kube_nodes;
	struct kube_node_view node;
	char date[DATE_SIZE];

	if (!kube_is_on(w)) {
		feed_printf(&sv->feed, "kube on --kubelets-only --nodes=%u --date=%s", nodes,
			    date_format(date, (int64_t)time(NULL) * 1000000, false));
		return true;
	}
	if (kube_has_only_kubelets(w) && kube_node_at(w, nodes - 1, &node) &&
	    !kube_node_at(w, nodes, &node))
		return true; /* a resumed recording */
	buf_puts(err, "--kube-nodes conflicts with the script's `kube on`: use only one of them");
	return false;
}

static bool run_script(struct serving *sv, struct buf *err)
{
	if (!sv->options.script)
		script_name_version(sv, ETCD_DEFAULT);
	else if (!script_feed(sv, sv->options.script, err))
		return false;
	if (!ports_can_serve(sv, err))
		return false;
	if (serving_world(sv)->cfg.stepping)
		feed_printf(&sv->feed, "stepping off");
	if (sv->options.lease_ids || !sv->chose_lease_ids)
		anew_set_lease_ids(sv);
	anew_end_leftovers(sv);
	if (sv->options.kube_nodes && !start_kubelets(sv, err))
		return false;
	narrate_restart(sv);
	return true;
}

static void free_serving(struct serving *sv)
{
	anew_drop_clients(sv);
	control_close(sv->control);
	sockets_free(&sv->net);
	feed_free(&sv->feed);
	heap_free(sv->scratch);
	vec_free(&sv->passwords.known);
	activity_free(&sv->activity);
	lease_uses_free(&sv->leases);
	vec_free(&sv->cuts);
	vec_free(&sv->calls);
	vec_free(&sv->watchers);
	buf_free(&sv->message);
	buf_free(&sv->settings);
	buf_free(&sv->asked);
	buf_free(&sv->told);
	buf_free(&sv->story);
	buf_free(&sv->notice);
	buf_free(&sv->followed);
	free(sv);
}

/* The recording gets its name last: a start that fails leaves every file as it was. */
struct serving *serve_open(struct session *s, struct shell_hooks hooks,
			   const struct serve_options *o, struct buf *err)
{
	if (!openssl_load(err))
		return NULL;
	struct serving *sv = xmalloc(sizeof *sv);
	*sv = (struct serving){.session = s,
			       .options = *o,
			       .inheritance = child_read_inheritance(),
			       .tokens.ttl_ms = o->token_ttl_ms,
			       .scratch = heap_new(),
			       .host = {.arg = sv,
					.run = person_types,
					.holds_quit = person_holds_quit,
					.serve = serve_screen,
					.status = status_of}};
	umask(S_IRWXG | S_IRWXO);
	signal(SIGPIPE, SIG_IGN); /* writes report it */
	begin_sockets(sv);
	for (size_t i = 0; i < MEMBERS_MAX; i++)
		sv->urls[i] = sv->net.ports[i].url;
	hooks.served_urls = sv->urls;
	feed_begin(&sv->feed, session_player(s), hooks);
	if (!ports_choose(sv, err) || !begin_tls(sv, err) || !begin_recording(sv, err) ||
	    !run_script(sv, err) || !ports_follow(sv, err) || !begin_control(sv, err) ||
	    (o->record && !save_name_recording(sv, o->record, err))) {
		free_serving(sv);
		return NULL;
	}
	buf_printf(&sv->story, "%sserving %s", o->has_manual_clock ? "manual clock, " : "",
		   strrchr(sv->net.ports[0].url, '/') + 1);
	player_set_title(sv->feed.player, sv->story.p);
	session_set_host(s, &sv->host);
	loop_begin(sv);
	return sv;
}

bool serve_close(struct serving *sv)
{
	bool whole = save_finish(sv);
	const char *path = sv->feed.recording.path;

	if (whole && path && !sv->options.command && isatty(STDERR_FILENO))
		message_printf(
		    "the session is in %s: `etcdscope serve --record=%s %s` continues it", path,
		    path, path);
	session_set_host(sv->session, NULL);
	free_serving(sv);
	return whole;
}
