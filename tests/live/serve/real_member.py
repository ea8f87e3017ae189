"""A real etcd beside the simulated one, for the tests that compare them."""

import os

from certificates import client_context
from served import ETCD, until
from wire import Connection
from realetcd import Unavailable, free_ports, member_flags, programs, start_etcd


def answers(port, tls):
    try:
        c = Connection(port, tls=tls)
    except ConnectionError:
        return False
    status = c.start("KV/Range", {1: "a"}).status()
    c.close()
    return status[0] == 0


class RealCluster:
    """Member i has its data in FOLDER/mi, which may be there already.  tls: clients get FOLDER/server.pem.
    ca: the file in FOLDER that verifies clients; `wait` then presents FOLDER/root.pem."""

    def __init__(self, folder, members=1, directory=ETCD, tls=False, ca=None):
        ports = free_ports(2 * members)
        self.ports, urls = ports[:members], ["http://127.0.0.1:%d" % p for p in ports]
        self.tls, options = None, []
        if tls:
            self.tls, options = client_context(folder), ["--cert-file=%s/server.pem" % folder, "--key-file=%s/server.key" % folder]
            urls[:members] = [url.replace("http", "https") for url in urls[:members]]
        if ca:
            self.tls = client_context(folder, "root")
            options += ["--client-cert-auth", "--trusted-ca-file=%s/%s" % (folder, ca)]
        cluster = ",".join("m%d=%s" % peer for peer in enumerate(urls[members:]))
        self.processes = [
            start_etcd([*member_flags("m%d" % i, os.path.join(folder, "m%d" % i), client, peer), "--initial-cluster=" + cluster, *options],
                       directory)
            for i, (client, peer) in enumerate(zip(urls, urls[members:]))]

    def wait(self):
        for port in self.ports:
            until(lambda: answers(port, self.tls))

    def kill(self):
        for p in self.processes:
            p.kill()
            p.wait()


def connect_to_real_member(case, series):
    """Starts a member that ends with the test, and returns a connection.  Skips the test without that series of etcd."""
    try:
        real = RealCluster(case.folder, directory=programs(series))
    except Unavailable as reason:
        case.skipTest(str(reason))
    case.addCleanup(real.kill)
    real.wait()
    c = Connection(real.ports[0])
    case.addCleanup(c.close)
    return c
