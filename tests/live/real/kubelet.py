"""A node without containers for a real control plane: its Pods run at once, and fail when they are deleted."""

import contextlib
import http.client
import ipaddress
import json
import ssl
import threading
import time


class Kubelet(threading.Thread):
    """A context manager.  It reads the kubeconfig that start_control_plane has written."""

    def __init__(self):
        super().__init__()
        with open("config") as file:
            config = json.load(file)
        self.address = config["clusters"][0]["cluster"]["server"].removeprefix("https://")
        self.token = config["users"][0]["user"]["token"]
        self.tls = ssl.create_default_context(cafile="apiserver.crt")
        self.stopped = threading.Event()
        self.pod_addresses = map(str, ipaddress.ip_network("192.0.2.0/24").hosts())

    def __enter__(self):
        self.call("POST", "nodes", {"metadata": {"name": "node"}})
        self.start()

    def __exit__(self, *_):
        self.stopped.set()
        self.join()

    def call(self, method, path, body=None):
        kind = "merge-patch+json" if method == "PATCH" else "json"
        with contextlib.closing(http.client.HTTPSConnection(self.address, timeout=60, context=self.tls)) as connection:
            connection.request(method, "/api/v1/" + path, body and json.dumps(body),
                               {"Authorization": "Bearer " + self.token, "Content-Type": "application/" + kind})
            return json.load(connection.getresponse())

    def sync(self, pod):
        path = "namespaces/%(namespace)s/pods/%(name)s" % pod["metadata"]
        uid = {"uid": pod["metadata"]["uid"]}
        if pod["status"]["phase"] == "Failed":
            self.call("DELETE", path, {"gracePeriodSeconds": 0, "preconditions": uid})
        elif "deletionTimestamp" in pod["metadata"]:
            self.call("PATCH", path + "/status", {"metadata": uid, "status": {"phase": "Failed"}})
        elif pod["status"]["phase"] == "Pending":
            self.call("PATCH", path + "/status", {"metadata": uid, "status": {
                "phase": "Running", "podIP": next(self.pod_addresses), "conditions": [{"type": "Ready", "status": "True"}]}})

    def run(self):
        while not self.stopped.wait(1):
            heartbeat = time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(time.time() // 10 * 10))
            ready = {"type": "Ready", "status": "True", "lastHeartbeatTime": heartbeat}
            self.call("PATCH", "nodes/node/status", {"status": {"capacity": {"pods": "100"}, "allocatable": {"pods": "100"}, "conditions": [ready]}})
            for pod in self.call("GET", "pods?fieldSelector=spec.nodeName=node").get("items", []):
                self.sync(pod)
