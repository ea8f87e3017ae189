"""Real members whose packets can be lost, so that TCP and gRPC time out as they do between hosts.

The caller must be root, in a network namespace of its own.  Member Sn listens on the loopback address 127.0.0.1n, and clients use
127.0.0.1.  Each member runs as another user, by which the kernel gives its outgoing connections its own address.
"""

import json
import os
import pathlib
import shutil
import signal
import subprocess
import sys

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1]))
from realetcd import member_flags, start_etcd, until

CLIENT = "client"
FIRST_UID = 60000
CUT, NO_CONNECT = "1", "2"  # priorities of packet filters, by which each kind is removed


def network(command):
    subprocess.run(command.split(), check=True)


def address(name):
    return "127.0.0.1" if name == CLIENT else "127.0.0.1" + name[1:]


def uid(name):
    return FIRST_UID + int(name[1:])


def url(name, port=2379):
    return "http://%s:%d" % (address(name), port)


class Hosts:
    """A cluster that S1 leads.  `programs` has etcd and etcdctl; `directory` is empty.  The caller must call stop()."""

    def __init__(self, programs, directory, size):
        self.programs, self.directory = pathlib.Path(programs), pathlib.Path(directory)
        self.names = ["S%d" % n for n in range(1, size + 1)]
        self.processes, self.cuts, self.powered_off = {}, set(), set()

    def boot(self):
        self.prepare_network()
        self.directory.chmod(0o1777)
        shutil.copy(self.programs / "etcd", self.directory)  # other users may not reach the source tree
        for name in self.names:
            self.start(name)
        until(lambda: self.etcdctl("endpoint", "health").returncode == 0, "a healthy cluster")
        first = self.status("S1")
        if first["leader"] != first["header"]["member_id"]:
            self.etcdctl("move-leader", "%x" % first["header"]["member_id"]).check_returncode()

    def prepare_network(self):
        network("ip link set lo up")
        network("ip link add sink up type veth peer name drain")  # what is sent there vanishes
        network("ip link set drain up")
        network("tc qdisc add dev lo ingress")
        network("ip rule add pref 100 table local")
        network("ip rule del pref 0")
        for name in self.names:
            network("ip route add local 127.0.0.0/8 dev lo src %s table %d" % (address(name), uid(name)))
            network("ip rule add pref 10 uidrange {0}-{0} table {0}".format(uid(name)))

    def etcdctl_command(self, words, names):
        return [self.programs / "etcdctl", "--endpoints=" + ",".join(map(url, names)), *words]

    def etcdctl(self, *words, names=None):
        return subprocess.run(self.etcdctl_command(words, names or self.names), capture_output=True, encoding="utf-8")

    def status(self, name):
        return json.loads(self.etcdctl("endpoint", "status", "-w", "json", names=[name]).stdout)[0]["Status"]

    def start(self, name):
        peers = ",".join("%s=%s" % (peer, url(peer, 2380)) for peer in self.names)
        flags = member_flags(name, self.directory / name, url(name), url(name, 2380)) + ["--initial-cluster=" + peers, "--pre-vote"]
        self.processes[name] = start_etcd(flags, self.directory, user=uid(name), cwd=self.directory)
        self.powered_off.discard(name)
        self.apply_cuts()

    def signal(self, name, number):
        self.processes[name].send_signal(number)

    def kill(self, name, power=False):
        if power:
            self.powered_off.add(name)
            self.apply_cuts()
        self.signal(name, signal.SIGKILL)
        self.processes[name].wait()
        if power:  # a host that boots again has no sockets left
            subprocess.run(["ss", "--kill", "--tcp", "--all", "src", address(name)], check=True, capture_output=True)

    def cut(self, one, others):
        self.cuts |= {(one, other) for other in others if other != one}
        self.apply_cuts()

    def heal(self):
        self.cuts.clear()
        self.apply_cuts()

    def apply_cuts(self):
        self.remove_filters(CUT)
        for one, other in self.cuts | {(off, other) for off in self.powered_off for other in [CLIENT, *self.names]}:
            self.drop(CUT, one, other)
            self.drop(CUT, other, one)

    def admit_only(self, name):
        """Delays new connections of clients to the other members, until admit_all().  Open ones are not affected."""
        for other in self.names:
            if other != name:
                self.drop(NO_CONNECT, CLIENT, other, "match u8 0x02 0xff at 33")  # only the SYN flag

    def admit_all(self):
        self.remove_filters(NO_CONNECT)

    @staticmethod
    def drop(priority, source, destination, condition=""):
        network("tc filter add dev lo ingress pref %s protocol ip u32 match ip src %s match ip dst %s %s action mirred egress redirect dev sink"
                % (priority, address(source), address(destination), condition))

    @staticmethod
    def remove_filters(priority):
        subprocess.run(["tc", "filter", "del", "dev", "lo", "ingress", "pref", priority], stderr=subprocess.DEVNULL)  # there may be none

    def stop(self):
        for process in self.processes.values():
            process.kill()
            process.wait()


def unavailable():
    """Returns why this machine cannot run Hosts, or None."""
    if os.geteuid() != 0:
        return "packet loss needs root"
    missing = [tool for tool in ("unshare", "ip", "tc", "ss") if not shutil.which(tool)]
    return "%s is not installed" % missing[0] if missing else None
