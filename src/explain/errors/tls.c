/* Errors of TLS handshakes and certificates. */
#include "explain/errors.h"

static const struct known_error rows[] = {
    {.patterns = PATTERNS(
	 "remote error: tls: bad certificate", "remote error: tls: unknown certificate",
	 "remote error: tls: expired certificate", "alert bad certificate", "ALERT_BAD_CERTIFICATE",
	 "alert unknown ca", "remote error: {bad certificate|unknown certificate}",
	 "alert certificate {expired|unknown}",
	 "remote error: tls: {unsupported|revoked} certificate"),
     .cause = "The other side rejected this side's certificate: it does not trust the CA, or the "
	      "certificate is missing, expired, or lacks the address or key usage. If the line "
	      "says \"rejected connection\", a client or peer rejected this member's certificate.",
     .commands = {CHECK_CERTIFICATE},
     .fix = "Find the exact reason in the other side's log. That side may simply have a wrong or "
	    "old CA file. etcd's peer and server certificates need both serverAuth and clientAuth.",
     .rank = RANK_ROOT_CAUSE,
     .is_universal = true,
     .is_symptom = true},
    {.patterns = PATTERNS(
	 "x509: certificate signed by unknown authority",
	 "tls: failed to verify certificate: x509: certificate signed by unknown authority",
	 "certificate signed by unknown authority",
	 "x509: <text>{crypto/rsa: verification error|ECDSA verification failure}",
	 "x509: <~>certificate is not trusted", "x509: failed to load system roots",
	 "parent certificate cannot sign"),
     .cause = "This side does not trust the CA that signed the other side's certificate. The CA is "
	      "not configured or was regenerated, the other side uses the wrong certificate, or an "
	      "intermediate is missing.",
     .commands = {"openssl verify -CAfile CA CERTIFICATE"},
     .fix = "Give this side the signing CA (--cacert, --trusted-ca-file, --peer-trusted-ca-file, "
	    "or kube-apiserver's --etcd-cafile), or give the other side a certificate from the "
	    "trusted CA. Kubernetes has a separate CA for etcd.",
     .avoid = "Disabling verification.",
     .rank = RANK_ROOT_CAUSE,
     .is_universal = true},
    {.patterns = PATTERNS(
	 "x509: certificate has expired or is not yet valid",
	 "tls: failed to verify certificate: x509: certificate has expired",
	 "x509: certificate has expired or is not yet valid: current time <~> is {after|before}",
	 "certificate has expired"),
     .cause = "The other side's certificate or its CA has expired, or a clock is wrong (\"is "
	      "before\" in the line). kubeadm's certificates last one year.",
     .commands = {CHECK_CERTIFICATE, "kubeadm certs check-expiration", "date"},
     .fix = "Check the clock. Renew expired certificates, then restart the programs that use them.",
     .rank = RANK_ROOT_CAUSE,
     .is_universal = true},
    {.patterns =
	 PATTERNS("x509: certificate is valid for <names>, not <name>",
		  "tls: failed to verify certificate: x509: certificate is valid for",
		  "doesn't contain any IP SANs", "x509: certificate is not valid for any names",
		  "x509: certificate relies on legacy Common Name field",
		  "no alternative certificate subject name matches"),
     .cause = "The address is not among the certificate's subject alternative names. Normally it "
	      "is the address that was dialled. In a \"rejected connection\" line, it is the "
	      "source address of a peer, which NAT or a second interface can change.",
     .commands = {CHECK_CERTIFICATE},
     .fix = "Use a listed address, or issue a certificate that includes this one.",
     .rank = RANK_ROOT_CAUSE,
     .is_universal = true},
    {.patterns = PATTERNS("tls: <address> does not match any of DNSNames"),
     .cause = "A peer's source address is not in its certificate, and none of the certificate's "
	      "names resolves to it.",
     .commands = {CHECK_CERTIFICATE},
     .fix = "Correct forward and reverse DNS, or add the address to the peer certificate. Check "
	    "for NAT between members.",
     .rank = RANK_ROOT_CAUSE},
    {.patterns = PATTERNS("x509: certificate specifies an incompatible key usage"),
     .cause = "The certificate lacks an extended key usage. etcd also uses its server and peer "
	      "certificates as client certificates.",
     .commands = {CHECK_CERTIFICATE},
     .fix = "Issue it with both serverAuth and clientAuth.",
     .rank = RANK_ROOT_CAUSE,
     .is_universal = true},
    {.title = "only one side uses TLS",
     .patterns = PATTERNS(
	 "tls: first record does not look like a TLS handshake", "tls: oversized record received",
	 "server gave HTTP response to HTTPS client", "malformed HTTP response \"\\x15\\x03",
	 "Client sent an HTTP request to an HTTPS server", ":2379<text>WRONG_VERSION_NUMBER",
	 "not an SSL/TLS record", "malformed HTTP response \"<~>x15<~>x03",
	 "SSL routines<text>{wrong version number|unknown protocol}",
	 "SSL received a record that exceeded", "tls: unsupported SSLv2 handshake"),
     .cause = "One side uses TLS and the other does not.",
     .fix = "Use the same scheme on both sides. Peer URLs are stored in the member list, and "
	    "`member update` needs a quorum. If changing the scheme has cost the quorum, go back "
	    "to the old scheme first; then update and restart one member at a time.",
     .rank = RANK_ROOT_CAUSE,
     .is_universal = true},
    {.patterns = PATTERNS("tls: client didn't provide a certificate",
			  "remote error: tls: certificate required", "alert certificate required",
			  "NSS: client certificate not found"),
     .cause = "The server requires a client certificate, and the client sent none. A Go client "
	      "also sends none if its certificate is not from a CA that the server accepts.",
     .fix = "Give the client a certificate from the server's trusted CA (etcdctl: --cert and "
	    "--key; kube-apiserver: --etcd-certfile and --etcd-keyfile). Point health checks at "
	    "--listen-metrics-urls.",
     .rank = RANK_ROOT_CAUSE,
     .is_universal = true},
    {.title = "invalid certificate or key file",
     .patterns = PATTERNS("tls: private key does not match public key",
			  "tls: failed to find any PEM data", "tls: failed to parse private key",
			  "tls: failed to find {certificate PEM|\"CERTIFICATE\" PEM|PEM block}",
			  "tls: found a certificate rather than a key",
			  "tls: private key type does not match", "x509: malformed",
			  "asn1: {structure|syntax} error", "curl: ({58|77})",
			  "tls: failed to parse {key|certificate} PEM"),
     .unless = "nss: client certificate not found",
     .cause = "A certificate, CA or key is unreadable, empty or malformed, or certificate and key "
	      "are swapped or not a pair.",
     .commands = {"openssl x509 -in CERTIFICATE -noout -pubkey",
		  "openssl pkey -in KEY -pubout  # must be equal"},
     .fix = "Check that the flags name a matching certificate and unencrypted key.",
     .rank = RANK_ROOT_CAUSE,
     .is_universal = true},
    {.title = "the two sides share no TLS version or cipher suite",
     .patterns =
	 PATTERNS("tls: no cipher suite supported by both client and server",
		  "tls: client offered only unsupported versions",
		  "tls: protocol version not supported", "tls: client offered an unsupported",
		  "tls: server selected unsupported protocol", "alert protocol version"),
     .cause = "The handshake found no parameters that both sides accept. Security scanners cause "
	      "this too.",
     .fix = "Check --cipher-suites and --tls-min-version (recent 3.4 and 3.5 releases), or upgrade "
	    "the client.",
     .rank = RANK_ROOT_CAUSE,
     .is_universal = true},
    {.patterns = PATTERNS("KeyFile and CertFile must both be present",
			  "KeyFile and CertFile are not presented",
			  "TLS key/cert (--cert-file, --key-file) must be provided",
			  "ClientKeyFile and ClientCertFile must both"),
     .cause = "An https URL is configured without both a certificate and a key.",
     .fix = "Give etcd --cert-file and --key-file (for peers: --peer-cert-file and "
	    "--peer-key-file), and etcdctl --cert and --key. In a configuration file, cert-file "
	    "and key-file belong under client-transport-security or peer-transport-security.",
     .severity = SEVERITY_FATAL},
    {.title = "certificates are ignored for an http URL",
     .patterns = PATTERNS("scheme is HTTP <text>while", "scheme of <text> url <url> is HTTP while"),
     .cause = "Certificates are configured, but this URL is http, so it has no encryption or "
	      "client authentication.",
     .fix = "Change the URL to https, unless you want unencrypted traffic.",
     .severity = SEVERITY_WARNING},
    {.title = "the certificate's name is not allowed",
     .patterns =
	 PATTERNS("CommonName authentication failed", "client certificate authentication failed"),
     .cause = "The certificate is trusted, but its name is not the one in --peer-cert-allowed-cn "
	      "or an allowed-hostname flag.",
     .fix = "Issue a certificate with that name, or correct the flag.",
     .rank = RANK_ROOT_CAUSE},
    {.title = "the client does not trust the server's certificate",
     .patterns = PATTERNS("certificate verify failed", "CERTIFICATE_VERIFY_FAILED",
			  "PKIX path building failed", "unable to get local issuer certificate",
			  "unable to verify the first certificate", "curl: (60) "),
     .cause = "The client lacks the signing CA, or the certificate is expired or for another name.",
     .fix = "Give the client the server's CA, and use an address that the certificate lists.",
     .rank = RANK_ROOT_CAUSE,
     .is_universal = true},
    {.title = "the TLS settings are invalid",
     .patterns = PATTERNS("unexpected TLS {cipher suite|version}",
			  "cipher suites cannot be configured when",
			  "min version (<~>) is greater than max version",
			  "CipherSuites is {already specified|missing an HTTP/2}",
			  "CipherSuites index <~> contains an HTTP/2",
			  "Allowed{CN|Hostname}<~> are mutually exclusive"),
     .cause = "A cipher suite or TLS version is unknown to this build, or the TLS flags contradict "
	      "each other.",
     .fix = "Correct what the line names. Cipher suites apply only up to TLS 1.2, and HTTP/2 needs "
	    "an ECDHE suite with AES_128_GCM_SHA256.",
     .rank = RANK_ROOT_CAUSE,
     .severity = SEVERITY_FATAL},
    {.title = "the certificate is revoked",
     .patterns = PATTERNS("transport: certificate serial <~> revoked"),
     .cause = "The certificate is listed in --client-crl-file or --peer-crl-file.",
     .fix = "Issue a new certificate.",
     .rank = RANK_ROOT_CAUSE},
    {.title = "the other side failed in the TLS handshake",
     .patterns = PATTERNS("remote error: tls: internal error"),
     .cause = "The other side had an error of its own, often because it could not load its "
	      "certificate or key.",
     .fix =
	 "Read the other side's log. etcd reads its certificate and key files at each handshake.",
     .rank = RANK_ROOT_CAUSE,
     .is_universal = true,
     .is_symptom = true},
    {.title = "the certificate's algorithm is not accepted",
     .patterns = PATTERNS("x509: cannot verify signature", "insecure algorithm SHA1"),
     .cause =
	 "The certificate is signed with an algorithm, such as SHA-1, that this build rejects.",
     .fix = "Issue it again with SHA-256.",
     .rank = RANK_ROOT_CAUSE,
     .is_universal = true},
    {.title = "the two sides share no application protocol",
     .patterns = PATTERNS("tls: no application protocol",
			  "client requested unsupported application protocols",
			  "missing selected ALPN property"),
     .cause = "ALPN negotiation failed. gRPC needs h2.",
     .fix = "Enable HTTP/2 in the client and in any proxy that terminates TLS.",
     .rank = RANK_ROOT_CAUSE,
     .is_universal = true},
    {.title = "a TLS record failed its integrity check",
     .patterns = PATTERNS("tls: bad record MAC"),
     .cause = "The data changed in transit, or the other side aborted the handshake.",
     .fix = "Read the other side's log for a certificate error. Otherwise check the network "
	    "devices between them.",
     .rank = RANK_ROOT_CAUSE,
     .is_universal = true,
     .is_symptom = true},
    {.title = "etcd rejected a TLS connection",
     .patterns = PATTERNS("rejected connection {from|on|on client endpoint|on peer endpoint}",
			  "\"rejected connection\""),
     .cause = "The TLS handshake with the named address failed.",
     .fix = "Find the program at that address, and compare its TLS settings with the member's.",
     .rank = RANK_STEP,
     .severity = SEVERITY_WARNING,
     .is_neutral = true},
    {.title = "etcd could not load or create a certificate",
     .patterns = PATTERNS("failed to {find|create} {peer|client} cert",
			  "failed to get <~>self-signed certs", "could not get certs ("),
     .cause = "A certificate or key file could not be read, or --auto-tls could not write one.",
     .fix = "Check the files' paths, owner and content.",
     .rank = RANK_WRAPPER,
     .is_generic = true},
    {.title = "etcd uses self-signed certificates",
     .patterns = PATTERNS("{\"|<^>|listener.go<line>}automatically generate certificates"),
     .cause = "--auto-tls or --peer-auto-tls encrypts traffic but authenticates nobody. The "
	      "certificates expire after a year by default.",
     .fix = "Use certificates from a CA in production.",
     .severity = SEVERITY_HARMLESS},
    {.title = "the other side refused the TLS handshake",
     .patterns = PATTERNS("remote error: tls: handshake failure", "alert handshake failure"),
     .cause = "The alert gives no reason. The server requires a client certificate and got none, "
	      "or the two sides share no cipher suite.",
     .fix = "Read the server's log. Give the client --cert and --key, or check --cipher-suites.",
     .rank = RANK_ROOT_CAUSE,
     .is_universal = true,
     .is_symptom = true},
};

const struct error_table errors_tls = {
    rows, sizeof rows / sizeof *rows, "curl -v --cacert CA --cert CERTIFICATE --key KEY A/version"};
