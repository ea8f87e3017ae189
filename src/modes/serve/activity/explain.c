/* `why` for failures that the simulator's shell never sees. */
#include "modes/serve/activity/activity.h"
#include "explain/error_log.h"

static const char deadline[] = "context deadline exceeded", abandoned[] = "without a response";

/* The first row whose text occurs in the failure applies. */
static const struct {
	const char *text, *explanation;
} causes[] = {
    {"from web pages", "Any web page could send such a request to your machine, so serve rejects "
		       "it, unlike etcd. Use curl or a client library, without that header."},
    {"invalid Host", "An unknown host name may be a web page's DNS rebinding. Connect by IP "
		     "address, or allow the name with --allow-host=NAME."},
    {"etcdscope: ",
     "This is a limit of etcdscope, not of etcd: see LIMITS and CAVEATS in etcdscope-serve(1)."},
    {"did not return a certificate", "With --ca every client must present a certificate that this "
				     "CA has signed (etcdctl: --cert and --key)."},
    {"certificate verify failed", "The client's certificate must be signed by --ca, be valid now, "
				  "and allow client authentication."},
    {" alert ",
     "The client ended the session, usually because it rejects --cert. It must trust the issuer "
     "(etcdctl: --cacert), and the certificate must name the address that it dials."},
    {"TLS handshake", "Client and server must both use TLS 1.2 or later (https://, and serve "
		      "--cert), or both use plaintext (http://)."},
    {"invalid auth token", "A token becomes invalid when it is unused for --auth-token-ttl, when "
			   "its user's password changes, when the member restarts and when "
			   "authentication is disabled. The client must authenticate again."},
    {"required revision has been compacted",
     "The events that the watcher needs next were removed by a compaction. The client must read "
     "the keys again, then watch from that response's revision + 1."},
    {deadline,
     "The client's own timeout passed before the response was ready: the lock was still held, the "
     "cluster had no quorum, or the session was paused. A write may still succeed."},
    {abandoned,
     "The client gave up, or its connection closed, while the request was pending. A write may "
     "still succeed. `show quorum` and `show members` tell whether the cluster can commit."},
    {"lease not found",
     "The lease has expired or was revoked, and its keys are deleted. A lock that depended on it "
     "is lost. The client must stop that work and grant a new lease."},
    {"session is expired", "The client's lease ended while it waited for the lock, so its key left "
			   "the queue. It must grant a new lease and lock again."},
    {"unknown method", "This etcd version has no such method; `set etcd` selects the version."},
    {"base64", "The JSON gateway takes keys and values in base64: the key foo is \"Zm9v\"."},
};

bool activity_explain(const struct activity *a, struct buf *out)
{
	const char *reason = a->reason ? a->reason : buf_str(&a->failure);
	struct buf known = {0};

	buf_printf(out, "%s\n", buf_str(&a->failure));
	for (size_t i = 0; i < sizeof causes / sizeof *causes; i++) {
		if (strstr(reason, causes[i].text)) {
			buf_printf(out, "%s\n", causes[i].explanation);
			return causes[i].text == deadline || causes[i].text == abandoned;
		}
	}
	if (error_text_explain(bytes_of(reason), &known, ""))
		buf_put_bytes(out, buf_bytes(&known));
	buf_free(&known);
	return false;
}
