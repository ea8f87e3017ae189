"""The restore scripts give the garbage collector no reason to delete an object.  live/real/kube_rollback.py has the real one."""

import base64
import json
import re
import subprocess
import unittest

from scripts import SHELLS, ScriptCase, revision
from harness import ETCDSCOPE, endpoints

NAMESPACE = "/registry/namespaces/d"
CLAIM = "PersistentVolumeClaim"
TERMINATING = {"deletionTimestamp": "2026-01-01T00:00:00Z"}
NO_DELETION, UID, OWNERS = "the script deletes no Kubernetes object", "its UID would change", "its owners would change"
UNREADABLE, BLOCKED = "one of its values is encrypted or cannot be decoded", "an object of its transaction has changed"
SCALES_DOWN, ENCRYPTED = "it would scale down, and delete claims", "it is encrypted, and could make Kubernetes delete live data"
AES_KEY = bytes(range(32))


def key_of(kind, name):
    return "/registry/%ss/d/%s" % (kind.lower(), name)


def objects(*rows, metadata=(), controller=False, **fields):
    """Each row has a kind, a UID and the owner's UID or None.  The name is the UID without its "@" part.  "db" is a StatefulSet."""
    result = {}
    for kind, uid, owner in rows:
        own = {"name": uid.split("@")[0], "namespace": "d", "uid": uid, **dict(metadata)}
        if owner:
            name = owner.split("@")[0]
            own["ownerReferences"] = [{"kind": "StatefulSet" if name == "db" else "Other", "name": name, "uid": owner, "controller": controller}]
        value = {"apiVersion": "v1", "kind": kind, "metadata": own, **fields}
        result[key_of(kind, own["name"])] = json.dumps(value, separators=(",", ":"), sort_keys=True)
    return result


def stateful_set(uid="db", **fields):
    return objects(("StatefulSet", uid, None), **fields)


def claims(owner, count=2, **fields):
    return objects(*((CLAIM, "data-%d" % n, owner) for n in range(count)), controller=True, **fields)


def set_with_policy(owner=None, replicas=2, **policy):
    return objects(("StatefulSet", "db", owner), spec={"persistentVolumeClaimRetentionPolicy": policy, "replicas": replicas})


def volume(policy):
    return objects(("PersistentVolume", "pv", None), spec={"persistentVolumeReclaimPolicy": policy, "claimRef": {"name": "data", "uid": "data@old"}})


def encrypted(state):
    """As the provider aescbc of an API server stores the values."""
    iv = bytes(16)
    command = ["openssl", "enc", "-aes-256-cbc", "-K", AES_KEY.hex(), "-iv", iv.hex()]
    return {key: b"k8s:enc:aescbc:v1:k:" + iv + subprocess.check_output(command, input=value.encode()) for key, value in state.items()}


def namespace(**metadata):
    return {NAMESPACE: json.dumps({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "d", "uid": "ns", **metadata}})}


def deployment():
    """Its dependents have no controller, so they do not count as generated."""
    return objects(("Deployment", "web", None), ("ReplicaSet", "web-1", "web"), ("Pod", "web-1-a", "web-1"))


def orphans(state):
    """The values whose owner is missing."""
    metadata = {value: json.loads(value)["metadata"] for value in state.values()}
    uids = {entry["uid"] for entry in metadata.values()}
    return {value for value, entry in metadata.items() for owner in entry.get("ownerReferences", []) if owner["uid"] not in uids}


class Owners(ScriptCase):
    def setUp(self):
        super().setUp()
        self.etcd = self.member()
        self.client = self.etcd.client()

    def state(self, at=0):
        return {kv[1].decode(): kv[5].decode("latin-1") for kv in self.client.call("KV/Range", {1: "/", 2: "0", 4: at}).all(2)}

    def store(self, state):
        self.client.call("KV/DeleteRange", {1: "/", 2: "0"})
        for key, value in state.items():
            self.client.put(key, value)
        return revision(self.etcd)

    def write_script(self, *command):
        self.etcd.ctl("snapshot", "save", str(self.home / "now.db"))
        script = subprocess.check_output([ETCDSCOPE, "open", "now.db", *command], cwd=self.home, env=self.environment)
        (self.home / "diff.sh").write_bytes(script)

    def write_keys(self):
        """Returns the options that decrypt the values of `encrypted`."""
        provider = {"aescbc": {"keys": [{"name": "k", "secret": base64.b64encode(AES_KEY).decode()}]}}
        (self.home / "keys.json").write_text(json.dumps({"apiVersion": "apiserver.config.k8s.io/v1", "kind": "EncryptionConfiguration",
                                                         "resources": [{"resources": ["*.*"], "providers": [provider]}]}))
        return ["--encryption-provider-config=keys.json"]

    def write_rollback(self, good, bad, *selection):
        target = self.store(good)
        self.store(bad)
        self.write_script("diff", "end", str(target), "--script", *selection)

    def run_script(self, status=0, shell="sh"):
        """Returns the state at each revision that the script has made.  Sets `out`, and `skipped` to the reason for each key."""
        before = revision(self.etcd)
        result = self.restore("diff.sh", endpoints([self.etcd]), shell=shell)
        self.assertEqual(result[0], status, result)
        self.out = result[1]
        self.skipped = {key: reason for reason, key in re.findall(r'(?m)^skipped, because (.*): "(.*)"$', self.out)}
        return [self.state(at) for at in range(before + 1, revision(self.etcd) + 1)]

    def check_rollback(self, good, bad):
        for shell in SHELLS:
            self.write_rollback(good, bad)
            states = self.run_script(shell=shell)
            self.assertEqual(states[-1], good)
            for state in states:
                self.assertEqual(orphans(state) & set(good.values()), set())
            self.assertEqual(self.run_script(shell=shell), [])
        return states

    def check_skipped(self, reasons):
        """The script writes nothing.  `reasons` has the objects for each reason."""
        for shell in SHELLS:
            self.assertEqual(self.run_script(1, shell), [])
            self.assertEqual(self.skipped, {key: reason for reason, keys in reasons.items() for key in keys})
            self.assertIn("skipped: %d\n" % len(self.skipped), self.out)

    def test_deleted_objects_and_their_namespace(self):
        states = self.check_rollback({**deployment(), **namespace()}, {})
        self.assertEqual([len(state) for state in states], [2, 3, 4])
        self.assertNotIn(NAMESPACE, states[-2])

    def test_a_dependent_comes_with_its_owner(self):
        good = objects(("Widget", "top", None), (CLAIM, "data", "top"), ("ConfigMap", "conf", "top"))
        self.assertEqual(self.check_rollback(good, {}), [good])

    def test_an_edit(self):
        self.check_rollback({**stateful_set(data="good"), **claims("db", data="good")}, {**stateful_set(), **claims("db")})

    def test_an_owner_that_was_created_again(self):
        good, bad = ({**stateful_set(uid), **claims(uid)} for uid in ("db@old", "db@new"))
        self.write_rollback(good, bad, "-n", "d")
        self.check_skipped({UID: stateful_set(), OWNERS: claims("db")})
        self.write_rollback(good, bad, "--kind=pvc")
        self.check_skipped({OWNERS: claims("db")})

    def test_an_added_owner(self):
        self.write_rollback(claims(None), {**stateful_set(), **claims("db")}, "--kind=sts")
        self.check_skipped({NO_DELETION: stateful_set()})

    def test_an_orphaned_object_stays_so(self):
        self.write_rollback({**stateful_set(), **claims("db")}, claims(None))
        self.assertEqual(self.run_script(1), [{**stateful_set(), **claims(None)}])
        self.assertEqual(self.skipped, dict.fromkeys(claims(None), OWNERS))

    def test_no_object_begins_to_terminate(self):
        for live in claims(None), {}:
            self.write_rollback(claims(None, metadata=TERMINATING), live)
            self.check_skipped({NO_DELETION: claims(None)})

    def test_a_volume_keeps_its_claim(self):
        old, new = (objects(("PersistentVolume", "pv", None), spec={"claimRef": {"uid": uid}}) for uid in ("old", "new"))
        self.write_rollback(old, new)
        self.check_skipped({"its claim would change": new})

    def test_scaling_deletes_no_claim(self):
        def scaled(policy, **spec):
            return stateful_set(spec={"persistentVolumeClaimRetentionPolicy": {"whenScaled": policy}, **spec})

        for spec in {"replicas": 1}, {"replicas": 2, "ordinals": {"start": 1}}:
            self.write_rollback(scaled("Delete", **spec), scaled("Retain", replicas=2))
            self.check_skipped({SCALES_DOWN: stateful_set()})
        self.check_rollback(scaled("Retain", replicas=1), scaled("Delete", replicas=2))
        self.check_rollback(scaled("Delete", replicas=2), scaled("Delete", replicas=1))

    def test_unreadable_values(self):
        readable = stateful_set()
        for text in "k8s:enc:aescbc:v1:key1:x", "k8s\0\x12\x7f", "text":
            unreadable = dict.fromkeys(readable, text)
            for good, bad in (readable, unreadable), (unreadable, readable):
                self.write_rollback(good, bad)
                self.check_skipped({UNREADABLE: readable})

    def test_a_corrupt_value_has_the_identity_of_the_version_before_it(self):
        (key, good), = stateful_set("db@old").items()
        for later, reason in (["k8s\0\x12\x7f", "text"], None), ([stateful_set("db@new")[key], "text"], UID), (["k8s:enc:aescbc:v1:key1:x", "text"], UNREADABLE):
            target = self.store({key: good})
            for value in later:
                self.client.put(key, value)
            self.write_script("diff", "end", str(target), "--script")
            if reason:
                self.check_skipped({reason: [key]})
            else:
                self.assertEqual(self.run_script(), [{key: good}])

    def test_generated_objects_and_events_are_left_and_counted(self):
        kinds = "ReplicaSet", "Pod", "Job", "EndpointSlice", "ControllerRevision"
        good, bad = ({**objects(("Deployment", "web", None), image=image),
                      **objects(*((kind, name, "web") for kind in kinds for name in ("both", image)), controller=True, image=image)} for image in "ab")

        def put_events(*names, count):
            events = objects(*(("Event", name, None) for name in names), count=count)
            for key, value in events.items():
                self.client.call("KV/Put", {1: key, 2: value, 3: 1})
            return events

        self.client.call("Lease/LeaseGrant", {1: 3000, 2: 1})
        self.store(good)
        put_events("repeated", count=1)
        target = revision(self.etcd)
        self.store(bad)
        put_events("repeated", "added", count=2)
        self.write_script("diff", "end", str(target), "--script")
        events = put_events("repeated", "added", count=3)
        self.assertEqual(self.run_script(), [{**bad, **events, **objects(("Deployment", "web", None), image="a")}])
        self.assertEqual(self.out, "generated objects left to Kubernetes: 17\nwritten: 1, already applied: 0, skipped: 0\n")

    def test_claims_that_have_finished_terminating(self):
        self.write_rollback({**stateful_set(), **claims("db")}, claims("db", metadata=TERMINATING))
        self.store({})
        self.check_skipped({BLOCKED: {**stateful_set(), **claims("db")}})

    def test_undelete_leaves_out_the_owner_of_terminating_claims(self):
        other = objects(("Secret", "s", None))
        self.store({**set_with_policy(whenScaled="Delete"), **claims("db"), **other})
        self.client.call("KV/DeleteRange", {1: "/registry/s", 2: "0"})
        for key, value in claims("db", metadata=TERMINATING).items():
            self.client.put(key, value)
        self.write_script("undelete", "-n", "d")
        self.assertIn("/db: left out: it would replace its terminating claims", (self.home / "diff.sh").read_text())
        self.assertNotIn("policy Retain", (self.home / "diff.sh").read_text())
        self.store({})
        self.assertEqual(self.run_script(), [other])

    def test_all_claims_precede_their_stateful_set_without_it(self):
        for command in ["undelete", "-n", "d"], ["diff", "end", "TARGET", "--script"]:
            target = self.store({**stateful_set(), **claims("db", 140), **namespace()})
            self.client.call("KV/DeleteRange", {1: "/registry/p", 2: "0"})
            self.write_script(*(word.replace("TARGET", str(target)) for word in command))
            *_, before, after = self.run_script()
            self.assertEqual({key: json.loads(value) for key, value in before.items()},
                             {key: json.loads(value) for key, value in {**claims(None, 140), **namespace()}.items()})
            self.assertEqual(after, {**before, **stateful_set()})

    def test_claims_precede_a_stateful_set_that_a_config_map_owns(self):
        self.write_rollback({**objects(("ConfigMap", "top", None), ("StatefulSet", "db", "top")), **claims(None)}, {})
        self.assertEqual(self.run_script()[1], claims(None))

    def test_a_stateful_set_returns_without_a_missing_owner(self):
        for command in ["undelete", "--kind=sts"], ["diff", "end", "TARGET", "--script", "--kind=sts"]:
            target = self.store(objects(("Widget", "top", None), ("StatefulSet", "db", "top")))
            self.store({})
            self.write_script(*(word.replace("TARGET", str(target)) for word in command))
            value = self.run_script()[-1][key_of("StatefulSet", "db")]
            self.assertEqual(json.loads(value)["metadata"], {"name": "db", "namespace": "d", "uid": "db"})

    def test_custom_resources_in_cbor(self):
        readable = objects(("Widget", "w", None))
        (key, text), = readable.items()
        old, new = (b"\xd9\xd9\xf7\xa1\x48metadata\xa1\x43uid\x43" + uid for uid in (b"old", b"new"))
        for good, bad, reason in (None, new, NO_DELETION), (old, new, UNREADABLE), (text, new, UNREADABLE):
            target = self.store({key: good} if good else namespace())
            self.client.put(key, bad)
            self.write_script("diff", "end", str(target), "--script")
            self.check_skipped({reason: [key]})

    def test_a_volume_stays_retained(self):
        for policy in "Delete", "Recycle":
            self.write_rollback(volume(policy), volume("Retain"))
            self.check_skipped({"its volume would no longer be retained": volume(policy)})
            self.check_rollback(volume("Retain"), volume(policy))

    def test_a_volume_returns_retained(self):
        """Its claim may be gone when the script runs, whatever the file or the selection has, and another volume may use its disk."""
        key, old, new = key_of("PersistentVolume", "pv"), objects((CLAIM, "data@old", None)), objects((CLAIM, "data@new", None))
        for policy, live, kinds in ("Delete", new, "pv,pvc"), ("Delete", old, "pv"), ("Recycle", {}, "pv"), ("Retain", {}, "pv"):
            for command in "diff end %d --script", "undelete --rev=%d":
                with self.subTest(policy=policy, live=live, command=command):
                    target = self.store({**old, **volume(policy)})
                    self.store(live)
                    self.write_script(*(command % target).split(), "--kind=" + kinds)
                    state = self.run_script(int(live == new and "diff" in command))[-1]
                    self.assertEqual(state[key], volume("Retain")[key])
        self.assertNotIn("with the policy Retain", (self.home / "diff.sh").read_text())

    def test_only_the_policy_changes_in_protobuf(self):
        def field(number, data):
            return bytes([number << 3 | 2, len(data)]) + data

        def stored(kind, policy):
            is_set = kind == "StatefulSet"
            spec = field(5, b"service") + field(10, field(1, b"Delete") + field(2, policy)) if is_set else field(5, policy)
            head = field(1, b"apps/v1" if is_set else b"v1") + field(2, kind.encode())
            return b"k8s\0" + field(1, head) + field(2, field(1, field(1, b"x") + field(5, b"uid")) + field(2, spec + field(15, b"unknown")))

        for kind, policy in ("PersistentVolume", b"Recycle"), ("StatefulSet", b"Delete"):
            self.store({key_of(kind, "x"): stored(kind, policy)})
            self.write_script("undelete", "--rev=end", "--kind=pv,sts")
            self.store({})
            self.assertIn("with the policy Retain, so that Kubernetes keeps their data: 1\n", (self.home / "diff.sh").read_text())
            self.assertEqual(self.run_script(), [{key_of(kind, "x"): stored(kind, b"Retain").decode("latin-1")}])

    def test_a_stateful_set_from_a_backup_retains_the_claims_that_were_added_later(self):
        self.store(set_with_policy("top", whenScaled="Delete", whenDeleted="Delete"))
        self.write_script("undelete", "--rev=end", "--kind=sts")
        self.store({})
        self.assertEqual([json.loads(value) for value in self.run_script()[-1].values()],
                         [json.loads(value) for value in set_with_policy(whenScaled="Retain", whenDeleted="Delete").values()])

    def test_manifests_let_no_live_object_delete_data(self):
        """kubectl applies them to objects that exist."""
        target = self.store({**volume("Delete"), **set_with_policy(replicas=1, whenScaled="Delete")})
        self.store({**volume("Retain"), **set_with_policy(replicas=2, whenScaled="Delete")})
        self.write_script("undelete", "--rev=%d" % target, "--kind=pv,sts", "-o", "yaml")
        self.assertEqual(re.findall(r"(?:whenScaled|ReclaimPolicy): (.*)", (self.home / "diff.sh").read_text()), ["Retain"] * 2)

    def test_an_encrypted_volume_returns_only_if_it_is_known_to_be_retained(self):
        keys, reason = self.write_keys(), ENCRYPTED
        for policy, options, returns in ("Retain", keys, True), ("Delete", keys, False), ("Retain", [], False):
            for command in "diff end %d --script", "undelete --rev=%d":
                with self.subTest(policy=policy, options=options, command=command):
                    target = self.store({**encrypted(volume(policy)), **objects(("Secret", "s", None))})
                    self.store({})
                    self.write_script(*options, *(command % target).split(), "--kind=pv,secrets")
                    state = self.run_script(int(not returns and "diff" in command))[-1]
                    self.assertEqual((volume(policy).keys() <= state.keys(), reason in (self.home / "diff.sh").read_text()), (returns, not returns))

    def check_set_returns(self, good, live, reason, *options):
        """Deletes the StatefulSet, and restores it by both scripts.  `reason` begins the text with which they leave it out, or is None."""
        key = key_of("StatefulSet", "db")
        for command in "diff end %d --script", "undelete --rev=%d":
            target = self.store({**good, **objects(("Secret", "s", None))})
            self.store(live)
            self.write_script(*options, *(command % target).split(), "--kind=sts,secrets")
            state = self.run_script(int(bool(reason) and "diff" in command))[-1]
            self.assertEqual(key in state, not reason)
            if reason:
                self.assertIn("skip '" + reason if "diff" in command else "/db: left out: " + reason, (self.home / "diff.sh").read_text())
        return state.get(key)

    def test_a_stateful_set_returns_with_the_policy_retain(self):
        """It may adopt Pods beyond its replicas, also ones that no file shows."""
        wanted, = set_with_policy(whenScaled="Retain").values()
        for policy in "Delete", "Retain":
            self.assertEqual(self.check_set_returns(set_with_policy(whenScaled=policy), {}, None), wanted)

    def test_connect_and_the_simulator_give_it_that_policy_too(self):
        good = set_with_policy(whenScaled="Delete")
        self.write_rollback(good, {})
        lines = "set etcd %s\nput %s '%s'\ndel / --prefix\n" % (self.series, *next(iter(good.items())))
        for mode, lines in (["connect", endpoints([self.etcd]), "--rev=2"], ""), (["repl"], lines):
            out = subprocess.check_output([ETCDSCOPE, *mode], input=lines + "diff end 2 --script\n", env=self.environment, text=True)
            self.assertEqual(out[out.index("#!"):], (self.home / "diff.sh").read_text())

    def test_no_pod_returns_that_its_stateful_set_would_delete_with_its_claims(self):
        pod = objects(("Pod", "db-2", "db"), controller=True)
        for policy in "Delete", "Retain":
            for selection in "--since=%d", "--rev=%d":
                target = self.store({**set_with_policy(replicas=3, whenScaled="Retain"), **pod, **objects(("Secret", "s", None))})
                self.store(set_with_policy(whenScaled=policy))
                self.write_script("undelete", "-n", "d", selection % target)
                self.assertEqual(pod.keys() <= self.run_script()[-1].keys(), policy == "Retain")
                self.assertEqual("/db-2: left out: its StatefulSet could delete it" in (self.home / "diff.sh").read_text(), policy == "Delete")

    def test_no_such_pod_returns_from_a_backup(self):
        self.store({**set_with_policy(replicas=3, whenScaled="Delete"), **objects(("Pod", "db-2", "db"), controller=True)})
        self.write_script("undelete", "-n", "d", "--rev=end")
        self.store(set_with_policy(whenScaled="Delete"))
        self.assertEqual(self.run_script(), [])

    def test_an_encrypted_stateful_set_is_left_out_with_its_dependents(self):
        """The claims of a backup may be live, unless a later file shows otherwise."""
        other = objects(("Secret", "s", None))
        good = {**encrypted({**set_with_policy(whenScaled="Delete"), **claims("db")}), **other}
        self.etcd.ctl("snapshot", "save", str(self.home / "empty.db"))
        for later, selection, wanted in ([], "--rev=end", other), (["empty.db"], "--missing-in=empty.db", good):
            self.store(good)
            self.write_script(*later, *self.write_keys(), "undelete", "--kind=sts,pvc,secrets", selection)
            self.store({})
            self.assertEqual(self.run_script()[-1].keys(), wanted.keys())
            self.assertEqual((self.home / "diff.sh").read_text().count("its owner is left out"), 0 if later else 2)

    def test_a_stateful_set_that_owns_its_claims_returns_without_its_owner(self):
        """The owner may be deleted before the script runs."""
        top = objects(("Widget", "top", None))
        for policy in "Delete", "Retain":
            value = self.check_set_returns({**top, **set_with_policy("top", whenDeleted=policy)}, top, None)
            self.assertEqual("ownerReferences" in json.loads(value)["metadata"], policy == "Retain")

    def test_it_still_shares_the_transaction_of_that_owner(self):
        top = objects(("Widget", "top", None))
        self.write_rollback({**top, **set_with_policy("top", whenDeleted="Delete")}, {})
        state, = self.run_script()
        self.assertEqual([json.loads(value) for value in state.values()],
                         [json.loads(value) for value in {**set_with_policy(whenDeleted="Delete"), **top}.values()])

    def test_an_encrypted_stateful_set_adopts_no_claim_that_it_could_delete(self):
        keys, live = self.write_keys(), claims(None)
        for owner, policy, others, options, returns in (("top", {"whenDeleted": "Delete"}, live, keys, False), (None, {"whenScaled": "Delete"}, live, keys, False),
                                                        (None, {}, live, [], False), ("top", {}, live, keys, True), (None, {"whenDeleted": "Delete"}, live, keys, True),
                                                        ("top", {"whenDeleted": "Delete", "whenScaled": "Delete"}, {}, keys, True), (None, {}, {}, [], True)):
            with self.subTest(owner=owner, policy=policy, others=list(others), options=options):
                good = encrypted(set_with_policy(owner, **policy))
                value = self.check_set_returns(good, others, None if returns else ENCRYPTED, *options)
                self.assertEqual(value, good[key_of("StatefulSet", "db")].decode("latin-1") if returns else None)

    def test_connect_may_not_see_the_claims_of_an_encrypted_stateful_set(self):
        target = self.store(encrypted(stateful_set()))
        self.store(claims(None))
        out = subprocess.check_output([ETCDSCOPE, "connect", endpoints([self.etcd]), "--rev=%d" % target, "--prefix=/registry/st", "--show-secrets"],
                                      input="diff end %d --script\n" % target, env=self.environment, text=True)
        self.assertIn("skip '%s'" % ENCRYPTED, out)

    def test_the_script_of_connect_leaves_out_a_missing_owner_too(self):
        target = self.store(objects(("Widget", "top", None), ("StatefulSet", "db", "top")))
        self.store(claims(None))
        out = subprocess.check_output([ETCDSCOPE, "connect", endpoints([self.etcd]), "--rev=%d" % target], env=self.environment,
                                      input="diff end %d --script --kind=sts\n" % target, text=True)
        (self.home / "diff.sh").write_text(out[out.index("#!"):])
        value = self.run_script()[-1][key_of("StatefulSet", "db")]
        self.assertEqual(json.loads(value)["metadata"], {"name": "db", "namespace": "d", "uid": "db"})

    def test_diff_warns_of_deleted_claims_that_are_not_selected(self):
        good = {**stateful_set(), **claims("db")}
        for bad, kinds, warned in ({}, "sts", claims("db")), ({}, "sts,pvc", {}), (claims(None), "sts", {}):
            target = self.store(good)
            self.etcd.ctl("snapshot", "save", str(self.home / "good.db"))
            self.write_rollback({}, bad)
            for command in "diff end %d" % target, "good.db diff now.db good.db":
                done = subprocess.run([ETCDSCOPE, "open", "now.db", *command.split(), "--script", "--kind=" + kinds],
                                      cwd=self.home, env=self.environment, capture_output=True, text=True, check=True)
                self.assertEqual(re.findall(r"WARNING: (.*): it is not selected", done.stderr), list(warned))

    def test_a_namespace_stops_terminating_first(self):
        states = self.check_rollback({**deployment(), **namespace()}, namespace(**TERMINATING))
        self.assertEqual(states[0], namespace())

    def test_a_family_beyond_the_limits_of_a_transaction(self):
        many = [("ReplicaSet", "rs", None), *(("Secret", "p%d" % n, "rs") for n in range(70))]
        for rows, padding in (many, 1), (many[:4], 300000):
            good = objects(*rows, data="g" * padding)
            self.write_rollback(good, objects(*rows, data="b" * padding))
            self.assertEqual(self.run_script()[-1], good)

    def test_at_most_ten_pods_share_a_revision(self):
        self.store({**stateful_set(), **objects(*(("Pod", "p%d" % n, "db") for n in range(25)), controller=True)})
        self.store({})
        self.write_script("undelete", "-n", "d")
        self.assertEqual([len(state) for state in self.run_script()], [10, 20, 26])

    def test_the_scripts_of_connect_and_of_the_simulator(self):
        self.write_rollback(deployment(), {})
        puts = "".join("put %s '%s'\n" % pair for pair in deployment().items())
        for mode, lines in (["connect", endpoints([self.etcd]), "--rev=4"], ""), (["repl"], "set etcd %s\n%sdel / --prefix\n" % (self.series, puts)):
            out = subprocess.run([ETCDSCOPE, *mode], input=lines + "diff end 4 --script\n", env=self.environment, capture_output=True, text=True, check=True).stdout
            self.assertEqual(out[out.index("#!"):], (self.home / "diff.sh").read_text())

    def test_a_changed_object_stops_only_its_transaction(self):
        other = objects(("Widget", "z", None))
        self.write_rollback({**deployment(), **other}, {})
        later = objects(("ReplicaSet", "web-1", None))
        self.client.put(*next(iter(later.items())))
        self.assertEqual(self.run_script(status=1)[-1], {**later, **objects(("Pod", "web-1-a", "web-1")), **other})
        self.assertEqual(self.skipped, dict.fromkeys([key_of("Deployment", "web"), *later], BLOCKED))

    def test_a_claim_of_an_owned_owner_comes_first_without_it(self):
        owners = {**objects(("Deployment", "top", None), ("Widget", "middle", "top")), **namespace()}
        self.write_rollback({**owners, **objects((CLAIM, "data", "middle"))}, namespace())
        claim = json.loads(self.run_script()[0][key_of(CLAIM, "data")])
        self.assertEqual(claim["metadata"], {"name": "data", "namespace": "d", "uid": "data"})


class Owners35(Owners):
    series = "3.5"


if __name__ == "__main__":
    unittest.main()
