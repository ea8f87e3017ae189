/* Errors of authentication and role-based access control. */
#include "explain/errors.h"

static const struct known_error rows[] = {
    {.patterns = PATTERNS("etcdserver: root user does not exist", "auth: root user does not exist",
			  "No root user available"),
     .cause = "Authentication cannot be enabled without a user named root.",
     .fix = "Run `etcdctl user add root`, then `etcdctl auth enable`."},
    {.patterns = PATTERNS("etcdserver: root user does not have root role"),
     .cause = "The user root lacks the role root.",
     .fix = "Run `etcdctl user grant-role root root`, then `etcdctl auth enable`."},
    {.title = "the user or role exists already",
     .patterns = PATTERNS("etcdserver: user name already exists", "auth: user already exists",
			  "etcdserver: role name already exists", "auth: role already exists"),
     .cause = "A user or role with this name exists.",
     .fix = "Use it, or choose another name. `etcdctl user passwd NAME` changes a password."},
    {.patterns = PATTERNS("etcdserver: user name is empty", "auth: user name is empty"),
     .cause = "The request needs a user and carries none. The client has no credentials or an "
	      "empty password, connected before authentication was enabled, or did not send its "
	      "token. `user add` with an empty name also returns this error.",
     .fix = "Use --user=NAME; over HTTP, send the token in the Authorization header. A "
	    "certificate's common name counts only over gRPC, with --client-cert-auth.",
     .needs_context = true},
    {.patterns = PATTERNS(
	 "etcdserver: user name not found", "auth: user not found",
	 "cannot find a user for permission check", "invalid user name <~> for permission checking",
	 "'has-role' requested for non-existing user", "tried to check user <~> has role"),
     .cause = "No user has this name. With a client certificate, the name is its common name. "
	      "Before 3.4, an administrative request without credentials also returns this error.",
     .commands = {"etcdctl user list"},
     .fix = "Give --user, correct the name, or add the user. Users of the v2 API are separate."},
    {.patterns = PATTERNS("etcdserver: role name not found", "auth: role not found"),
     .cause = "No role has this name.",
     .commands = {"etcdctl role list"},
     .fix = "Correct the name, or add the role."},
    {.title = "the auth request is incomplete",
     .patterns = PATTERNS("etcdserver: role name is empty", "etcdserver: permission not given",
			  "auth: permission not given"),
     .cause = "The request lacks the role's name, or the permission to grant.",
     .fix =
	 "Give the role a name. A permission needs a type (read, write or readwrite) and a key."},
    {.patterns = PATTERNS("etcdserver: authentication failed, invalid user ID or password",
			  "auth: authentication failed, invalid user ID or password",
			  "invalid authentication was requested",
			  "invalid authentication request to user", "\"msg\":\"invalid password\"",
			  "authentication failed, invalid {user ID or password|password for user}"),
     .cause = "The user does not exist or the password is wrong. etcd does not say which.",
     .fix = "Correct the credentials. etcd keeps passwords in its data, so changing a chart's "
	    "Secret or a variable has no effect. As root, `etcdctl user passwd NAME` sets a new "
	    "one. Only if root's password is lost, copy the keys to a new cluster.",
     .topic = TOPIC_COPY},
    {.patterns = PATTERNS("auth: authentication failed, password was given for no password user"),
     .cause = "The user was created with --no-password.",
     .fix = "Authenticate with a client certificate whose common name is the user."},
    {.patterns = PATTERNS("etcdserver: permission denied", "auth: permission denied"),
     .cause = "The user's roles do not cover this key or range, or the request needs the role "
	      "root. Defrag, snapshot save and membership changes need that role. With client "
	      "certificates, the user is the common name. A watch also gets this error when its "
	      "token is missing or has expired.",
     .commands = {"etcdctl user get NAME", "etcdctl role get ROLE"},
     .fix = "Grant the smallest permission that covers the whole requested range. If only watches "
	    "fail, after idling or reconnecting, authenticate again and upgrade client and server.",
     .rank = RANK_ROOT_CAUSE},
    {.patterns = PATTERNS("etcdserver: role is not granted to the user"),
     .cause = "The user does not have the role that was to be revoked.",
     .commands = {"etcdctl user get NAME"},
     .fix = "Check both names."},
    {.patterns = PATTERNS("etcdserver: permission is not granted to the role"),
     .cause = "The role has no permission for exactly this key or range.",
     .fix = "Give the range as `etcdctl role get ROLE` shows it."},
    {.patterns = PATTERNS("etcdserver: authentication is not enabled",
			  "auth: authentication is not enabled"),
     .cause = "The client sent credentials, but authentication is disabled. The Go client logs "
	      "this and continues without them.",
     .fix = "Remove the credentials from the client, or enable authentication."},
    {.patterns =
	 PATTERNS("etcdserver: invalid auth token", "failed to parse a JWT token",
		  "etcd<text>invalid JWT token", "auth: failed to parse jwt token",
		  "{auth: |\"|etcd<text>|desc = }invalid auth token",
		  "Invalid auth token: ", "failed to obtain {user|revision} claims from jwt"),
     .commands = {"ps -o args= -C etcd  # --auth-token and --auth-token-ttl"},
     .cause = "The member does not accept the token: it has expired, its signature is wrong, or "
	      "the member has restarted or never knew it. A simple token expires after 5 idle "
	      "minutes. In a member's own request, the --auth-token settings are at fault.",
     .fix = "Authenticate again, and reopen watch streams: they keep the token that they began "
	    "with. With JWT, give all members the same keys and synchronised clocks.",
     .needs_context = true},
    {.patterns = PATTERNS("etcdserver: invalid auth management", "auth: invalid auth management",
			  "cannot {delete|revoke} 'root'", "root must not be {deleted|revoked}"),
     .cause = "The change is not allowed: it removes the user or role root while authentication is "
	      "enabled, or grants a permission on an empty or reversed key range.",
     .fix = "Keep root, or correct the range."},
    {.patterns =
	 PATTERNS("etcdserver: revision of auth store is old", "auth: revision in header is old",
		  "request auth revision is less than current node auth revision"),
     .cause = "Users or roles changed between authentication and this request.",
     .fix = "Authenticate again and retry; restart a client that keeps its old token. If only one "
	    "member rejects new tokens, its auth store differs: upgrade, and compare the members' "
	    "data.",
     .needs_context = true},
    {.title = "CommonName of client sending a request against gateway will be ignored",
     .patterns = PATTERNS("CommonName of client sending a request against gateway will be ignored",
			  "ignoring common name in gRPC-gateway",
			  "\"client-cert-auth\" cannot be used with gRPC-gateway"),
     .cause = "The JSON gateway cannot authenticate by certificate, so it rejects a client "
	      "certificate with a common name while authentication is enabled.",
     .fix = "Use gRPC, or a certificate without a common name together with a token."},
};

const struct error_table errors_auth = {rows, sizeof rows / sizeof *rows,
					"etcdctl user get NAME  # as root"};
