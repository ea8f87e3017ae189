"""Certificates for 127.0.0.1, made with the openssl command."""

import os
import pathlib
import ssl

from served import run


def certificate(directory, name, issuer=None, *options):
    """Writes NAME.pem and NAME.key; without an issuer it is self-signed.  The options are those of `openssl req`."""
    signer = ["-CA", issuer + ".pem", "-CAkey", issuer + ".key"] if issuer else []
    has_names = any(option.startswith("subjectAltName=") for option in options)
    names = [] if has_names else ["-addext", "subjectAltName=IP:127.0.0.1,DNS:localhost"]
    status, text = run("openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes", "-subj", "/CN=" + name,
                       "-keyout", name + ".key", "-out", name + ".pem", *names, *signer, *options, cwd=directory)
    assert status == 0, text


def extensions(text):
    """The options for a certificate with these extensions, separated by spaces, and without those of the system's openssl.cnf."""
    return ["-config", os.devnull, *(word for extension in text.split() for word in ("-addext", extension))]


def expire(directory, name, issuer):
    """Signs NAME.pem again, with a validity that has ended."""
    folder = pathlib.Path(directory)
    (folder / "index").write_text("")
    (folder / "ca.cnf").write_text("[ca]\ndatabase=index\nserial=serial\ncopy_extensions=copy\npolicy=names\n[names]\ncommonName=supplied\n")
    for command in ("x509 -x509toreq -copy_extensions copy -in {0}.pem -key {0}.key -out {0}.csr",
                    "ca -batch -notext -config ca.cnf -name ca -md sha256 -rand_serial -outdir . -cert {1}.pem -keyfile {1}.key "
                    "-startdate 200101000000Z -enddate 200102000000Z -in {0}.csr -out {0}.pem"):
        status, text = run("openssl", *command.format(name, issuer).split(), cwd=directory)
        assert status == 0, text


def client_context(directory, name=None):
    """Trusts ca.pem, and presents the named certificate."""
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    tls.load_verify_locations(os.path.join(directory, "ca.pem"))
    tls.set_alpn_protocols(["h2"])
    if name:
        tls.load_cert_chain(os.path.join(directory, name + ".pem"), os.path.join(directory, name + ".key"))
    return tls
