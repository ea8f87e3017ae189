"""`diff --script` writes no Kubernetes object, and `undelete` only creates some.  live/real/kube_rollback.py has real controllers."""

import base64
import json
import re
import subprocess
import unittest

from scripts import SHELLS, ScriptCase, revision
from harness import ETCDSCOPE, endpoints
from wire import encode

NAMESPACE = "/registry/namespaces/d"
CLAIM = "PersistentVolumeClaim"
TERMINATING = {"deletionTimestamp": "2026-01-01T00:00:00Z"}
NOT_NEW = "this run has not created its owner"
UNSELECTED = "its claims are not selected"
STILL_TERMINATING = "its namespace or CRD is still terminating"
AES_KEY = bytes(range(32))
UNREADABLE_CLAIM = {"/registry/persistentvolumeclaims/d/data-db-0": "k8s:enc:aescbc:v1:k:x"}


def key_of(kind, name):
    return "/registry/%ss/d/%s" % (kind.lower(), name)


def objects(*rows, metadata=(), controller=False, **fields):
    """Each row has a kind, a UID and the owner's UID or None.  The name is the UID without its "@" part.  "db" is a StatefulSet, "pod" a Pod."""
    result = {}
    for kind, uid, owner in rows:
        own = {"name": uid.split("@")[0], "namespace": "d", "uid": uid, **dict(metadata)}
        if owner:
            name = owner.split("@")[0]
            own["ownerReferences"] = [{"kind": {"db": "StatefulSet", "pod": "Pod"}.get(name, "Other"), "name": name, "uid": owner, "controller": controller}]
        value = {"apiVersion": "v1", "kind": kind, "metadata": own, **fields}
        result[key_of(kind, own["name"])] = json.dumps(value, separators=(",", ":"), sort_keys=True)
    return result


def stateful_set(uid="db", **fields):
    return objects(("StatefulSet", uid, None), **fields)


def set_with_template(**spec):
    return stateful_set(spec={"volumeClaimTemplates": [{"metadata": {"name": "data"}}], **spec})


def named_claims(*ordinals, **fields):
    """The claims of `set_with_template`, which have no owner."""
    return objects(*((CLAIM, "data-db-%d" % n, None) for n in ordinals), **fields)


def claims(owner, count=2, **fields):
    return objects(*((CLAIM, "data-%d" % n, owner) for n in range(count)), controller=True, **fields)


def set_with_policy(owner=None, when_deleted="Retain", when_scaled="Retain"):
    return objects(("StatefulSet", "db", owner), spec={"persistentVolumeClaimRetentionPolicy": {"whenDeleted": when_deleted, "whenScaled": when_scaled}})


def volume(policy):
    return objects(("PersistentVolume", "pv", None), spec={"persistentVolumeReclaimPolicy": policy, "claimRef": {"name": "data", "uid": "data@old"}})


def encrypted(state):
    """As the provider aescbc of an API server stores the values."""
    iv = bytes(16)
    command = ["openssl", "enc", "-aes-256-cbc", "-K", AES_KEY.hex(), "-iv", iv.hex()]
    return {key: b"k8s:enc:aescbc:v1:k:" + iv + subprocess.check_output(command, input=value.encode()) for key, value in state.items()}


def namespace(**metadata):
    return {NAMESPACE: json.dumps({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "d", "uid": "ns", **metadata}})}


def deployment(uid="web", sets=("web-1",)):
    return objects(("Deployment", uid, None), *(("ReplicaSet", name, uid) for name in sets), controller=True)


def secret(name="s"):
    return objects(("Secret", name, None))


class ObjectCase(ScriptCase):
    def setUp(self):
        super().setUp()
        self.etcd = self.member()
        self.client = self.etcd.client()

    def state(self, at=0):
        return {kv[1].decode(): kv[5].decode("latin-1") for kv in self.client.call("KV/Range", {1: "/", 2: "0", 4: at}).all(2)}

    def store(self, state):
        """Deletes all keys, puts these, and returns the revision."""
        self.client.call("KV/DeleteRange", {1: "/", 2: "0"})
        self.put(state)
        return revision(self.etcd)

    def put(self, state):
        for key, value in state.items():
            self.client.put(key, value)

    def delete_keys(self, keys):
        for key in keys:
            self.client.call("KV/DeleteRange", {1: key})

    def save(self, name="now.db"):
        self.etcd.ctl("snapshot", "save", str(self.home / name))

    def open(self, line, status=0):
        """Runs a command on a new snapshot.  Returns its output, which also becomes the script, and sets `notes`."""
        self.save()
        done = subprocess.run([ETCDSCOPE, "open", *line.split()], cwd=self.home, env=self.environment, capture_output=True, text=True)
        self.assertEqual(done.returncode, status, done.stderr)
        self.notes = done.stderr
        (self.home / "script.sh").write_text(done.stdout)
        return done.stdout

    def undelete(self, good, live, flags="-n d"):
        """Writes the script that restores the state `good` after it has become `live`."""
        target = self.store(good)
        self.store(live)
        return self.open("now.db undelete --rev=%d %s" % (target, flags))

    def write_keys(self):
        """Returns the option that decrypts the values of `encrypted`."""
        provider = {"aescbc": {"keys": [{"name": "k", "secret": base64.b64encode(AES_KEY).decode()}]}}
        (self.home / "keys.json").write_text(json.dumps({"apiVersion": "apiserver.config.k8s.io/v1", "kind": "EncryptionConfiguration",
                                                         "resources": [{"resources": ["*.*"], "providers": [provider]}]}))
        return "--encryption-provider-config=keys.json"

    def run_script(self, status=0, shell="sh"):
        """Returns the state at each revision that the script has made.  Sets `out`, `err`, and `skipped` to the reason for each key."""
        before = revision(self.etcd)
        result, self.out, self.err = self.restore("script.sh", endpoints([self.etcd]), shell=shell)
        self.assertEqual(result, status, self.out + self.err)
        self.skipped = {key: reason for reason, key in re.findall(r'(?m)^skipped, because (.*): "(.*)"$', self.out)}
        return [self.state(at) for at in range(before + 1, revision(self.etcd) + 1)]

    def check_restore(self, good, live, wanted, flags="-n d"):
        self.undelete(good, live, flags)
        self.run_script()
        self.assertEqual(self.state(), wanted)

    def check_left_out(self, good, live, reasons, flags="-n d"):
        """A Secret returns besides.  `reasons` has the keys for the start of each reason."""
        self.undelete({**good, **secret()}, live, flags)
        self.run_script(1)
        left_out = [key for keys in reasons.values() for key in keys]
        self.assertEqual(self.state().keys(), {**good, **live, **secret()}.keys() - set(left_out))
        self.assertCountEqual(re.findall(r'left out, and absent: "(.*)"', self.out), left_out)
        for reason, keys in reasons.items():
            for key in keys:
                self.assertIn("%s: left out: %s" % (key, reason), self.err)
        self.put(dict.fromkeys(left_out, "created by other means"))
        self.assertEqual(self.run_script(), [])


class Diff(ObjectCase):
    def rollback(self, good, bad):
        target = self.store(good)
        self.store(bad)
        self.open("now.db diff end %d --script" % target)
        return target

    def test_it_writes_plain_keys_and_names_objects(self):
        same, changed = secret("same"), secret("changed")
        good, bad = {**same, **changed, **secret("absent"), "/app/k": "good"}, {**same, **secret("changed@new"), **secret("surplus"), "/app/k": "bad"}
        for shell in SHELLS:
            target = self.rollback(good, bad)
            self.assertEqual(self.run_script(1, shell), [{**bad, "/app/k": "good"}])
            self.assertEqual(self.skipped, {key_of("Secret", how.split()[1]): "it is %s Kubernetes object" % how for how in ("an absent", "a changed", "a surplus")})
            for text in self.notes, self.err:
                self.assertIn("undelete -n NAMESPACE --rev=%d`" % target, text)
                self.assertIn("undelete KEY --rev=%d -o yaml --out=NEW_FILE && kubectl replace -f NEW_FILE`" % target, text)

    def test_what_counts_as_an_object(self):
        readable, = secret().values()
        for key, value in ("/registry/x", "text"), ("/other/x", readable), ("/other/x", "k8s:enc:aescbc:v1:k:x"), ("/other/x", b"\xd9\xd9\xf7\xa0"):
            for good, bad in ({key: value}, {key: "plain"}), ({key: "plain"}, {key: value}), ({key: value}, {}), ({}, {key: value}):
                self.rollback(good, bad)
                self.assertEqual((self.run_script(1), list(self.skipped)), ([], [key]))

    def test_events_and_leases_are_only_counted(self):
        self.rollback(objects(("Event", "old", None), ("Lease", "l", None)), objects(("Event", "new", None), ("Lease", "l@2", None)))
        self.assertEqual(self.run_script(), [])
        self.assertEqual(self.out, "Events and Leases that differ, and are ignored: 3\nwritten: 0, already applied: 0, skipped: 0\n")

    def test_the_scripts_of_connect_and_of_the_simulator(self):
        self.rollback(deployment(), {})
        puts = "".join("put %s '%s'\n" % pair for pair in deployment().items())
        for mode, lines in (["connect", endpoints([self.etcd]), "--rev=3"], ""), (["repl"], "set etcd %s\n%sdel / --prefix\n" % (self.series, puts)):
            out = subprocess.run([ETCDSCOPE, *mode], input=lines + "diff end 3 --script\n", env=self.environment, capture_output=True, text=True, check=True).stdout
            self.assertEqual(out[out.index("#!"):], (self.home / "script.sh").read_text())

    def test_the_advice_for_two_files_checks_the_live_objects(self):
        self.store({**secret("absent"), **secret("adopted")})
        self.save("old.db")
        live = objects(("Secret", "adopted", "top"))
        self.store(live)
        self.open("now.db old.db diff --script")
        create, replace = re.findall("`etcdscope open ([^&`]*)", self.notes.replace("WANTED", "old.db").replace("CURRENT", "now.db"))
        self.open(replace.replace("KEY", *live), 2)
        self.assertIn("would lose its owners", self.notes)
        self.open(create.replace("NAMESPACE", "d"))
        self.assertEqual(self.run_script(), [{**live, **secret("absent")}])

    def test_a_harmful_replacement_is_rejected(self):
        endpoints_object = {"/registry/services/endpoints/d/web": objects(("Endpoints", "web", None))[key_of("Endpoints", "web")]}
        for live in objects(("Secret", "s", "top")), volume("Retain"), endpoints_object:
            target = self.store(live)
            self.assertEqual(self.open("now.db undelete %s --rev=%d -o yaml" % (*live, target), 2), "")
            self.assertIn("use `kubectl edit`", self.notes)
            self.assertIn("\nkind: ", self.open("now.db undelete %s -o yaml" % tuple(live)))
            self.store({})
            self.assertIn("\nkind: ", self.open("now.db undelete %s --rev=%d -o yaml" % (*live, target)))

    def test_a_claim_can_be_replaced_and_keeps_its_uid(self):
        claim = claims("db", 1, spec={"volumeName": "pv"})
        for live in claim, {}:
            self.assertNotIn("ownerReferences", self.undelete(claim, live, "%s -o yaml" % tuple(claim)))
            self.assertEqual("gets a new UID" in self.notes, not live)


class Undelete(ObjectCase):
    def test_owners_come_first_and_the_namespace_last(self):
        chain = objects(("Widget", "top", None), ("ConfigMap", "conf", "top"), ("Secret", "s", "conf"))
        self.undelete({**chain, **namespace()}, {})
        self.assertEqual([set(state) for state in self.run_script()], [set(list(chain)[:2]), set(chain), {*chain, NAMESPACE}])

    def test_generated_objects_stay_deleted_with_their_dependents(self):
        generated = {**objects(("Pod", "pod", "web-1"), ("Job", "j", "web"), ("EndpointSlice", "e", "web"), (CLAIM, "pod-scratch", "pod"), controller=True),
                     **objects(("ConfigMap", "a", "b"), ("ConfigMap", "b", "j"))}
        others = {**deployment(), **objects(("Pod", "bare", None), ("Job", "owned", "web"))}
        self.check_restore({**generated, **others}, {}, others)
        self.assertCountEqual(re.findall('(?m)^# left to its controller: "(.*)"', (self.home / "script.sh").read_text()), generated)
        self.assertIn("left to their controllers: 6\n", self.err)
        self.assertEqual(re.findall("(?m)^  name: (.*)", self.undelete({**generated, **others}, {}, "-n d -o yaml")), ["web", "owned", "bare"])

    def test_manifests_omit_the_addresses_of_pods(self):
        pod = {"ip": "192.0.2.1", "targetRef": {"kind": "Pod", "name": "p"}}
        subsets = {"ready": {"addresses": [pod]}, "starting": {"notReadyAddresses": [pod]}, "external": {"addresses": [{"ip": "192.0.2.1"}]}}
        good = {"/registry/services/endpoints/d/" + name: value for name, subset in subsets.items()
                for value in objects(("Endpoints", name, None), subsets=[subset]).values()}
        self.assertEqual(re.findall("(?m)^  name: (.*)", self.undelete(good, good, "-n d -o yaml")), ["external"])

    def test_a_replica_set_returns_only_with_its_owner(self):
        """The script is the same in each case."""
        good = {**deployment(sets=("web-1", "web-2")), **objects(("StatefulSet", "db", None), ("ControllerRevision", "db-1", "db"), controller=True)}
        self.undelete(good, {})
        for shell in SHELLS:
            for live in {}, objects(("ReplicaSet", "web-1@new", None)):
                self.store(live)
                self.assertEqual(self.run_script(shell=shell)[-1], {**good, **live})
            for uid in "", "@new":
                self.store({**deployment("web" + uid, ()), **stateful_set("db" + uid)})
                self.assertEqual(self.run_script(shell=shell), [])
                self.assertCountEqual(self.skipped.values(), ["it exists"] * 2 + [NOT_NEW] * 3)
                self.assertIn("keys: 5, restored: 0, skipped: 5\n", self.out)
        self.check_restore(good, {}, deployment(sets=()), "--kind=deploy,controllerrevisions")

    def test_an_owner_that_appears_between_two_attempts(self):
        """The first attempt fails because of web-1.  The Deployment appears just after the script has found it absent."""
        self.undelete(deployment(sets=("web-1", "web-2")), {})
        self.put(objects(("ReplicaSet", "web-1@new", None)))
        self.wrap("etcdctl", "echo >>starts; [ $(wc -l <starts) != 4 ] || etcdctl %s put %s new >/dev/null" % (endpoints([self.etcd]), key_of("Deployment", "web")))
        self.assertEqual(len(self.run_script()), 1)
        self.assertEqual(self.skipped[key_of("ReplicaSet", "web-2")], NOT_NEW)

    def test_replica_sets_in_later_transactions(self):
        top = objects(("Widget", "top", None))
        owned = objects(("Deployment", "a", "top"), ("Deployment", "b", "top"), ("ReplicaSet", "a-1", "a"), ("ReplicaSet", "b-1", "b"), controller=True)
        live = objects(("Deployment", "a", "top"), controller=True)
        self.check_restore({**top, **owned}, live, {key: value for key, value in {**top, **owned}.items() if key != key_of("ReplicaSet", "a-1")})
        many = deployment(sets=["web-%d" % n for n in range(140)])
        self.check_restore(many, {}, many)

    def test_a_removed_put_takes_its_replica_sets_with_it(self):
        script = self.undelete(deployment(), {})
        (self.home / "script.sh").write_text(script.replace('\nput -- "/registry/deployments', '\n# put -- "/registry/deployments'))
        self.assertEqual((self.run_script(), self.skipped), ([], {key_of("ReplicaSet", "web-1"): NOT_NEW}))

    def test_claims_come_first_without_owners(self):
        for owner, others in ("db", stateful_set()), ("top", objects(("ConfigMap", "top", None))), ("gone", secret()):
            self.undelete({**others, **claims(owner)}, {})
            *_, before, after = self.run_script()
            self.assertEqual((before, after), (claims(None), {**claims(None), **others}))
            self.assertEqual(re.findall("WARNING: (.*): restoring it removes its ownerReferences", self.err), list(claims(None)))

    def test_only_an_ephemeral_claim_stays_with_its_pod(self):
        bare = objects(("Pod", "pod", None), (CLAIM, "pod-scratch", "pod"), controller=True)
        self.undelete(bare, {})
        self.assertEqual(self.run_script(), [bare])
        condemned = objects(("Pod", "pod", "db"), (CLAIM, "data-pod", "pod"), (CLAIM, "podcast", "pod"), controller=True)
        self.check_restore(condemned, {}, objects((CLAIM, "data-pod", None), (CLAIM, "podcast", None)))

    def test_policies_become_retain_and_owners_stay(self):
        top = objects(("Widget", "top", None))
        for good, wanted, names in ((volume("Delete"), volume("Retain"), ["persistentVolumeReclaimPolicy"]),
                                    (volume("Recycle"), volume("Retain"), ["persistentVolumeReclaimPolicy"]),
                                    (volume("Retain"), volume("Retain"), []),
                                    (set_with_policy("top", "Delete", "Delete"), set_with_policy("top"), ["whenDeleted and whenScaled"]),
                                    (set_with_policy("top", "Delete"), set_with_policy("top"), ["whenDeleted"]),
                                    (set_with_policy("top", when_scaled="Delete"), set_with_policy("top"), ["whenScaled"])):
            self.check_restore({**top, **good}, top, {**top, **wanted}, "--kind=pv,sts")
            self.assertEqual(re.findall("restoring it sets (.*) to Retain", self.err), names)
            manifest = self.undelete(good, {}, "--kind=pv,sts -o yaml")
            self.assertEqual(set(re.findall(r"(?:whenDeleted|whenScaled|ReclaimPolicy): (.*)", manifest)), {"Retain"})
            self.assertEqual(re.findall("restoring it sets (.*) to Retain", self.notes), names)

    def test_only_the_policy_changes_in_protobuf(self):
        def field(number, data):
            return bytes([number << 3 | 2, len(data)]) + data

        def stored(kind, policy):
            is_set = kind == "StatefulSet"
            spec = field(5, b"service") + field(10, field(1, policy) + field(2, policy)) if is_set else field(5, policy)
            head = field(1, b"apps/v1" if is_set else b"v1") + field(2, kind.encode())
            return b"k8s\0" + field(1, head) + field(2, field(1, field(1, b"x") + field(5, b"uid")) + field(2, spec + field(15, b"unknown")))

        for kind, policy in ("PersistentVolume", b"Recycle"), ("StatefulSet", b"Delete"):
            key = key_of(kind, "x")
            self.check_restore({key: stored(kind, policy)}, {}, {key: stored(kind, b"Retain").decode("latin-1")})

    def test_an_object_without_its_owner_is_left_out(self):
        top, child = objects(("Widget", "top", None)), objects(("StatefulSet", "db", "top"))
        grandchild = objects(("ConfigMap", "conf", "db"))
        good, narrow = {**child, **grandchild}, "--kind=sts,cm,secrets"
        for live in {}, objects(("Widget", "top@new", None)), objects(("Widget", "top", None), metadata=TERMINATING):
            self.check_left_out(good, live, {"its owner is gone": child, "its owner is left out": grandchild}, narrow)
        self.check_left_out({**top, **good}, objects(("Widget", "top@new", None)), {"its owner now has another UID": child, "its owner is left out": grandchild})
        for flags in narrow, "-n d":
            self.check_restore({**top, **good}, top, {**top, **good}, flags)

    def test_an_old_backup_does_not_show_that_an_owner_exists(self):
        top = objects(("ConfigMap", "top", None))
        for child in objects(("StatefulSet", "db", "top")), objects(("Deployment", "web", "top"), ("ReplicaSet", "web-1", "web"), controller=True):
            key = next(iter(child))
            self.store({**top, **child, **secret()})
            self.save("old.db")
            for flags, lives in ("-n d", [top, objects(("ConfigMap", "top@new", None))]), ("--kind=sts,deploy,rs,secrets", [top, {}]):
                self.open("old.db undelete --rev=end " + flags)
                for live in lives:
                    self.store(live)
                    self.assertEqual(self.run_script(1), [{**live, **secret()}])
                    self.assertIn('left out, and absent: "%s"' % key, self.out)
                    self.assertIn("--missing-in", self.err)
                self.store({**top, **child})
                self.run_script()
            self.open("old.db undelete " + key, 2)
            self.assertIn("--missing-in", self.notes)
            for line, live in ("old.db undelete -n d --rev=end", {}), ("old.db now.db undelete -n d --rev=end --missing-in=now.db", top):
                self.store(live)
                self.open(line)
                self.assertEqual(self.run_script()[-1], {**top, **child, **secret()})

    def test_a_live_workload_keeps_its_dependents_restorable(self):
        live = {**objects(("ConfigMap", "top", None)), **objects(("Deployment", "web", "top"))}
        good = {**live, **objects(("Secret", "s", "web"))}
        self.check_restore(good, live, good, "--kind=deploy,secrets")

    def test_a_version_that_the_definition_lacks_is_left_out(self):
        def definition(*versions):
            value, = objects(("CustomResourceDefinition", "crd", None), spec={"versions": [{"name": name} for name in versions]}).values()
            return {"/registry/apiextensions.k8s.io/customresourcedefinitions/widgets.shop.example": value}

        old, new = ({"/registry/shop.example/widgets/d/" + name: value for value in objects(("Widget", name, None), apiVersion="shop.example/" + name).values()}
                    for name in ("v1", "v2"))
        child = objects(("ConfigMap", "conf", "v1"))
        good = {**old, **new, **child}
        self.check_left_out(good, definition("v2"), {"its CRD no longer has its version": old, "its owner is left out": child})
        self.assertIn("apiVersion: shop.example/v1", self.undelete(good, definition("v2"), "-n d -o yaml"))
        for live in definition("v2", "v1"), {}:
            self.check_restore(good, live, {**good, **live})

    def test_the_owner_of_terminating_claims_is_left_out(self):
        self.check_left_out({**stateful_set(), **claims("db")}, claims("db", metadata=TERMINATING), {"it would replace its terminating claims": stateful_set()})
        self.check_left_out({**set_with_template(), **named_claims(0)}, named_claims(0, metadata=TERMINATING),
                            {"it would replace its terminating claims": stateful_set()})

    def test_the_objects_of_a_terminating_namespace_wait_until_it_is_gone(self):
        good = {**namespace(), **secret("a"), **secret("b")}
        target = self.store(good)
        self.put(namespace(**TERMINATING))
        self.etcd.ctl("compact", "--physical", str(target + 1))
        self.delete_keys(secret("a"))
        for flags, keys in ("--since=1", secret("a")), ("--rev=start", good):
            self.assertEqual(self.open("now.db undelete -n d " + flags, 2), "")
            self.assertCountEqual(re.findall("WARNING: (.*): left out: " + STILL_TERMINATING, self.notes), keys)
            self.assertIn("\n  name: a\n", self.open("now.db undelete -n d -o yaml " + flags))
        self.save("old.db")
        self.etcd.ctl("compact", "--physical", str(self.store({})))
        self.open("old.db now.db undelete -n d --rev=start --missing-in=now.db")
        self.assertEqual(self.run_script()[-1].keys(), good.keys())
        self.assertNotIn("deletionTimestamp", self.state()[NAMESPACE])

    def test_the_objects_of_a_terminating_definition_are_left_out(self):
        definition, = objects(("CustomResourceDefinition", "crd", None), metadata=TERMINATING).values()
        widget = {"/registry/shop.example/widgets/d/w": value for value in objects(("Widget", "w", None)).values()}
        child = objects(("ConfigMap", "conf", "w"))
        self.check_left_out({**widget, **child}, {"/registry/apiextensions.k8s.io/customresourcedefinitions/widgets.shop.example": definition},
                            {STILL_TERMINATING: widget, "its owner is left out": child})

    def test_unreadable_objects_that_may_need_a_rule_are_left_out(self):
        kinds = "Pod", "Job", "EndpointSlice", "ReplicaSet", "ControllerRevision", CLAIM, "PersistentVolume", "StatefulSet", "Deployment", "DaemonSet"
        keys = [*(key_of(kind, "x") for kind in kinds), "/registry/controllers/d/x", "/registry/shop.example/widgets/d/x",
                NAMESPACE, "/registry/apiextensions.k8s.io/customresourcedefinitions/widgets.shop.example"]
        others = [key_of(kind, "x") for kind in ("Secret", "ConfigMap", "CronJob")]
        for value, reason in ("k8s:enc:aescbc:v1:k:x", "it is encrypted"), ("k8s\0\x12\x7f", "it cannot be decoded"), ("text", "it cannot be decoded"):
            self.check_left_out(dict.fromkeys(keys + others, value), {}, {reason: keys}, "/ --prefix")

    def test_a_stateful_set_waits_for_its_unreadable_claims(self):
        db = stateful_set(spec={"volumeClaimTemplates": [{"metadata": {"name": name}} for name in ("data", "log")]})
        own = encrypted(objects((CLAIM, "log-db-10", None)))
        reasons = {"it is encrypted": own, "its claims are left out": db}
        self.check_left_out({**db, **own}, {}, reasons)
        self.check_left_out({**db, **encrypted(objects((CLAIM, "log-db-0", None))), **own}, objects((CLAIM, "log-db-0", None)), reasons)
        for live, flags in (own, "-n d"), ({}, "-n d " + self.write_keys()):
            self.check_restore({**db, **own}, live, {**db, **{key: value.decode("latin-1") for key, value in own.items()}}, flags)
        foreign = encrypted(objects(*((CLAIM, name, None) for name in ("log-db-old", "log-db2-0", "other-db-0"))))
        self.check_left_out({**db, **foreign}, {}, {"it is encrypted": foreign})
        self.store({**db, **own, **secret()})
        self.open("now.db undelete -n d --rev=end")
        self.store({})
        self.assertEqual(self.run_script(1), [secret()])

    def test_a_live_set_with_unreadable_claims_keeps_its_dependents_restorable(self):
        live, conf = {**set_with_template(), **UNREADABLE_CLAIM}, objects(("ConfigMap", "conf", "db"))
        self.check_restore({**live, **conf}, live, {**live, **conf})
        self.check_left_out({**live, **conf}, {}, {"its claims are left out": stateful_set(), "its owner is left out": conf, "it is encrypted": UNREADABLE_CLAIM})

    def test_manifests_omit_a_set_until_its_unreadable_claims_exist(self):
        good = {**set_with_template(), **encrypted(objects((CLAIM, "data-db-0", "db"))), **secret()}
        for live, flags, names in ({}, "", ["s"]), (UNREADABLE_CLAIM, "", ["s", "db"]), ({}, self.write_keys(), ["data-db-0", "s", "db"]):
            self.assertEqual(re.findall("(?m)^  name: (.*)", self.undelete(good, live, "-n d -o yaml " + flags)), names)
            self.assertEqual("db: left out: its claims are left out" in self.notes, "db" not in names)
            self.assertEqual("bind a new claim to its volume" in self.notes, not flags)
            self.assertNotIn("may restore it", self.notes)

    def test_manifests_omit_a_set_whose_claim_has_a_field_of_a_later_release(self):
        stored = b"k8s\0" + encode({1: {1: "v1", 2: CLAIM}, 2: {1: {1: "data-db-0", 3: "d", 5: "uid"}, 3: {1: "Bound", 99: "new"}}})
        key, = named_claims(0)
        good = {**set_with_template(), key: stored, **secret()}
        self.assertEqual(re.findall("(?m)^  name: (.*)", self.undelete(good, {}, "-n d -o yaml")), ["s"])
        self.assertIn("db: left out: its claims are left out", self.notes)
        self.assertRegex(self.notes, "data-db-0: left out: .*undelete without -o")
        self.check_restore(good, {}, {**good, key: stored.decode("latin-1")})

    def test_the_advice_for_an_encrypted_set_begins_with_its_claims(self):
        for flags in "-n d", "-n d -o yaml":
            self.undelete({**encrypted(stateful_set()), **secret()}, {}, flags)
            self.assertRegex(self.notes, "db: left out: it is encrypted.* restore its claims first")

    def test_an_encrypted_object_returns_unless_it_needs_an_edit(self):
        flags = "-n d " + self.write_keys()
        for edited in volume("Delete"), set_with_policy(None, "Delete"), claims("gone"):
            self.check_left_out(encrypted(edited), {}, {"it needs an edit": edited}, flags)
        self.check_left_out({**stateful_set(), **encrypted(claims("db"))}, {},
                            {"it needs an edit": claims("db"), "its claims are left out": stateful_set()}, flags)
        good = encrypted({**volume("Retain"), **set_with_policy(), **claims(None)})
        self.check_restore(good, {}, {key: value.decode("latin-1") for key, value in good.items()}, flags)


class UnselectedClaims(ObjectCase):
    def check_rejected(self, line):
        for output in "", " -o yaml":
            self.assertEqual(self.open(line + output, 2), "")
            self.assertRegex(self.notes, "/d/db: left out: %s.* -n NAMESPACE .*--since or --rev" % UNSELECTED)

    def check_result(self, line, wanted):
        self.assertIn("\n  name: db\n", self.open(line + " -o yaml"))
        self.open(line)
        self.run_script()
        self.assertEqual(self.state(), wanted)

    def test_the_owner_is_left_out_with_its_dependents(self):
        conf = objects(("ConfigMap", "conf", "db"))
        for owner, own in (set_with_template(), named_claims(0)), (set_with_template(), UNREADABLE_CLAIM), (objects(("Widget", "db", None)), claims("db")):
            target = self.store({**owner, **own, **conf, **secret()})
            self.store({})
            self.save("deleted.db")
            for flag in "--rev", "--since":
                self.store({})
                self.open("deleted.db undelete -n d --exclude=pvc %s=%d" % (flag, target))
                self.assertEqual(self.run_script(1), [secret()])
                self.assertIn("db: left out: " + UNSELECTED, self.err)
                self.assertIn("conf: left out: its owner is left out", self.err)
            self.check_rejected("deleted.db undelete %s" % tuple(owner))

    def test_the_advice_restores_both(self):
        good = {**set_with_template(), **named_claims(0)}
        for flag in "--rev", "--since":
            target = self.store(good)
            self.store({})
            self.check_rejected("now.db undelete --kind=sts %s=%d" % (flag, target))
            self.check_result("now.db undelete -n d %s=%d" % (flag, target), good)

    def test_live_and_foreign_claims_are_no_obstacle(self):
        foreign = objects((CLAIM, "data-db2-0", None), (CLAIM, "data-db-old", None), (CLAIM, "data-db-", None), (CLAIM, "log-db-0", "other"))
        self.store({**set_with_template(), **named_claims(0), **foreign})
        self.store(named_claims(0))
        self.check_result("now.db undelete %s" % tuple(stateful_set()), {**set_with_template(), **named_claims(0)})

    def test_the_owner_of_a_set_needs_its_claims(self):
        def owned_set(replicas):
            return objects(("StatefulSet", "set", "db"), spec={"replicas": replicas, "volumeClaimTemplates": [{"metadata": {"name": "data"}}]})

        owner, kept, removed = objects(("Widget", "db", None)), objects((CLAIM, "data-set-0", None)), objects((CLAIM, "data-set-1", None))
        self.store({**owner, **owned_set(2), **kept, **removed})
        self.put(owned_set(1))
        self.delete_keys(removed)
        since = revision(self.etcd) + 1
        self.delete_keys({**owner, **owned_set(1)})
        self.open("now.db undelete %s" % tuple(owner))
        self.delete_keys(kept)
        for flags in *owner, "-n d --exclude=pvc --since=%d" % since:
            self.check_rejected("now.db undelete " + flags)
        self.check_result("now.db undelete -n d --since=%d" % since, {**owner, **owned_set(1), **kept})

    def test_two_sets_that_share_the_name_of_a_claim(self):
        sets = {**stateful_set("a-db", spec={"volumeClaimTemplates": [{"metadata": {"name": "data"}}]}),
                **stateful_set(spec={"volumeClaimTemplates": [{"metadata": {"name": "data-a"}}]})}
        self.undelete({**sets, **objects((CLAIM, "data-a-db-0", None)), **secret()}, {}, "--kind=sts,secrets")
        self.assertCountEqual(re.findall("WARNING: (.*): left out: " + UNSELECTED, self.notes), sets)

    def test_a_claim_that_was_deleted_before_its_set(self):
        for spec, ordinal in ({}, 0), ({"replicas": 3}, 2), ({"replicas": 1, "ordinals": {"start": 5}}, 5):
            good = {**set_with_template(**spec), **named_claims(ordinal)}
            target = self.store(good)
            self.delete_keys([*named_claims(ordinal), *stateful_set()])
            self.check_rejected("now.db undelete -n d --since=%d" % (target + 2))
            self.check_result("now.db undelete -n d --since=%d" % (target + 1), good)

    def test_a_claim_that_was_deleted_while_its_owner_or_namespace_terminated(self):
        owner = objects(("Widget", "db", None))
        for terminating in objects(("Widget", "db", None), metadata=TERMINATING), namespace(**TERMINATING):
            self.store({**namespace(), **owner, **claims("db")})
            self.put(terminating)
            self.delete_keys([*claims("db"), *owner, *terminating])
            self.check_rejected("now.db undelete %s" % tuple(owner))

    def test_a_claim_that_a_scale_down_deleted_stays_deleted(self):
        for owner, kept, removed in ((set_with_template(replicas=1), named_claims(0), named_claims(1)),
                                     (objects(("Widget", "db", None)), {}, claims("db"))):
            self.store({**owner, **kept, **removed})
            self.delete_keys(removed)
            target = revision(self.etcd)
            for flags in *owner, "-n d --rev=%d" % target:
                self.delete_keys(owner)
                self.check_result("now.db undelete " + flags, {**owner, **kept})

    def test_the_claims_of_an_earlier_set_stay_deleted(self):
        self.store({**set_with_template(replicas=2), **named_claims(0, 1)})
        good = {**set_with_template(replicas=2), **named_claims(0)}
        target = self.store(good)
        self.store({})
        self.check_result("now.db undelete -n d --since=%d" % target, good)

    def test_a_claim_that_a_scale_down_retained_is_needed(self):
        self.store({**set_with_template(replicas=0), **named_claims(0)})
        self.store({})
        self.check_rejected("now.db undelete %s" % tuple(stateful_set()))

    def test_a_claim_that_was_deleted_twice(self):
        second = named_claims(0, metadata={"uid": "another"})
        target = self.store({**set_with_template(), **named_claims(0)})
        self.store(second)
        self.store({})
        self.check_rejected("now.db undelete %s" % tuple(stateful_set()))
        self.check_result("now.db undelete -n d --since=%d" % target, {**set_with_template(), **second})

    def test_an_old_backup_does_not_show_that_claims_exist(self):
        good = {**set_with_template(), **named_claims(0)}
        self.store(good)
        self.save("old.db")
        for flags in *stateful_set(), "--kind=sts --rev=end":
            self.check_rejected("old.db undelete " + flags)
        self.store({})
        self.check_rejected("old.db now.db undelete --kind=sts --missing-in=now.db")
        for line, live in (("old.db undelete -n d --rev=end", {}), ("old.db undelete -n d --rev=end", named_claims(0)),
                           ("old.db now.db undelete -n d --missing-in=now.db", {}), ("old.db now.db undelete --kind=sts --missing-in=now.db", named_claims(0))):
            self.store(live)
            self.check_result(line, good)

    def test_a_rollback_needs_only_the_deleted_claims(self):
        target = self.store({**set_with_template(replicas=2), **named_claims(0, 1)})
        self.put(set_with_template(replicas=1))
        line = "now.db undelete %s --rev=%d -o yaml" % (*stateful_set(), target)
        self.open(line + " --out=old.yaml")
        self.assertIn("rolls the object back; if it is deleted, omit --rev", self.notes)
        self.delete_keys(named_claims(1))
        self.open(line, 2)
        self.assertIn(UNSELECTED, self.notes)
        self.open("now.db undelete -n d --rev=%d" % target)
        self.run_script()
        self.assertIn("replicas: 2", self.open(line))


class Accident(ObjectCase):
    def test_the_rejection_lists_the_deletions_in_order(self):
        old, pod, late = objects(("Widget", "old", None)), objects(("Pod", "p", "web-1"), controller=True), {**secret(), **deployment()}
        last = self.store({**old, **pod, **late})
        self.delete_keys({**old, **pod, **late})
        lines = [("--since=%d" % (last + n), key) for n, key in zip((1, 3, 4, 5), {**old, **late})]
        for selection in "-n d", "/registry/ --prefix", "--contains=v1", "-n d -o yaml", "-n d -w json":
            self.assertEqual(self.open("now.db undelete " + selection, 2), "")
            self.assertEqual(re.findall(r"(--since=\d+) +(\S+)\n", self.notes), lines[:3] if "yaml" in selection else lines)
            self.assertIn("--rev=end", self.notes.splitlines()[-1])
        self.open("now.db undelete -n d " + lines[1][0])
        self.assertEqual(self.run_script()[-1], late)
        self.open("now.db undelete %s" % tuple(old))

    def test_since_is_not_ignored(self):
        target = self.store(secret())
        self.save("old.db")
        self.store({})
        for line in "now.db undelete --rev=%d" % target, "old.db now.db undelete --missing-in=now.db":
            self.open(line + " -n d")
            self.open(line + " -n d --since=%d" % target, 2)
            self.assertIn("--since cannot be combined", self.notes)

    def test_a_large_deletion_does_not_date_the_accident(self):
        self.store(secret("old"))
        self.store({**secret("a"), **secret("b"), **secret("c")})
        self.store({})
        self.open("now.db undelete / --prefix", 2)
        self.assertEqual(len(re.findall(r"--since=\d", self.notes)), 4)

    def test_generated_objects_do_not_prevent_the_restore_of_plain_keys(self):
        self.store({**objects(("Pod", "p", "web-1"), controller=True), "/app/k": "v"})
        self.store({})
        self.open("now.db undelete / --prefix")
        self.assertEqual(self.run_script(), [{"/app/k": "v"}])

    def test_only_the_termination_of_a_deleted_namespace_dates_it(self):
        self.store({**namespace(), **secret("old"), **secret()})
        self.delete_keys(secret("old"))
        self.put(namespace(**TERMINATING))
        self.delete_keys(secret())
        self.open("now.db undelete -n d", 2)
        self.delete_keys(namespace())
        self.open("now.db undelete -n d --kind=secrets", 2)
        self.open("now.db undelete -n d")
        self.assertEqual(self.run_script()[-1], {**namespace(), **secret()})
        self.delete_keys(secret())
        self.open("now.db undelete -n d", 2)


class Undelete35(Undelete):
    series = "3.5"


if __name__ == "__main__":
    unittest.main()
