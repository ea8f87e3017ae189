"""Scripts only name Kubernetes objects, and `undelete -o yaml` prints their manifests.  live/real/kube_rollback.py has real controllers."""

import base64
import json
import re
import subprocess
import unittest

from scripts import SHELLS, ScriptCase, revision
from harness import ETCDSCOPE, endpoints
from wire import encode

NAMESPACE = "/registry/namespaces/d"
VOLUME = "/registry/persistentvolumes/pv"
CLAIM = "PersistentVolumeClaim"
TERMINATING = {"deletionTimestamp": "2026-01-01T00:00:00Z"}
UNSELECTED = "its claims are not selected"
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


def set_with_policy(when_deleted, when_scaled):
    return stateful_set(spec={"persistentVolumeClaimRetentionPolicy": {"whenDeleted": when_deleted, "whenScaled": when_scaled}})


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


def names(manifests):
    return re.findall("(?m)^  name: (.*)", manifests)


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

    def undelete(self, good, live, flags="-n d", status=0):
        """Returns the manifests that restore the state `good` after it has become `live`."""
        target = self.store(good)
        self.store(live)
        return self.open("now.db undelete --rev=%d -o yaml %s" % (target, flags), status)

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

    def check_manifests(self, text, wanted):
        """`wanted` has the keys, in any order."""
        self.assertCountEqual(re.findall('(?m)^---\n# "(.*?)"', text), wanted)

    def check_left_out(self, good, live, reasons, flags="-n d"):
        """A Secret returns besides.  `reasons` has the keys for the start of each reason."""
        text = self.undelete({**good, **secret()}, live, flags)
        self.check_manifests(text, {**good, **secret()}.keys() - {key for keys in reasons.values() for key in keys})
        for reason, keys in reasons.items():
            for key in keys:
                self.assertIn("%s: left out: %s" % (key, reason), self.notes)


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
                self.assertIn("undelete -n NAMESPACE --rev=%d -o yaml --out=NEW_FILE && kubectl create -f NEW_FILE`" % target, text)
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
        self.check_manifests((self.home / "NEW_FILE").read_text(), secret("absent"))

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
            self.assertNotIn("ownerReferences", self.undelete(claim, {**live, VOLUME: "retained"}, *claim))
            self.assertEqual("kubectl patch pv pv " in self.notes, not live)


class Script(ObjectCase):
    def advised(self, text):
        return self.open("now.db " + re.search("`(undelete .*)` prints their manifests", text)[1])

    def test_it_writes_plain_keys_and_names_objects(self):
        for shell in SHELLS:
            target = self.store({**deployment(), "/app/k": "v"})
            self.store({})
            self.open("now.db undelete / --prefix --since=%d" % target)
            notes = self.notes
            self.assertEqual(self.run_script(1, shell), [{"/app/k": "v"}])
            self.assertEqual(re.findall('Kubernetes object: "(.*)"', self.out), list(deployment()))
            self.store({})
            for text in notes, self.err:
                self.check_manifests(self.advised(text), deployment(sets=()))
                self.assertIn("plain keys, which only undelete without -o restores: 1", self.notes)

    def test_objects_alone_get_only_the_command(self):
        target = self.store({**secret(), **deployment()})
        self.store({})
        for selection in *secret(), "-n d --exclude=deploy --rev=%d" % target, "--kind=secrets --since=1", "--contains=Secret --since=1 -w json":
            self.assertEqual((self.open("now.db undelete --out=objects.sh " + selection, 2), self.notes.count("\n")), ("", 1))
            self.check_manifests(self.advised(self.notes), secret())
        self.assertFalse((self.home / "objects.sh").exists())

    def assert_advice_restores(self, good, accident, flags, others):
        """Follows the warning as a user who recognises the accident in the history."""
        self.open("now.db undelete /app/ --prefix " + flags)
        self.assertEqual(self.notes.count("this copy was created after a deletion"), 1)
        self.assertIn("other keys that have an earlier copy: %d\n" % others, self.notes)
        self.assertNotRegex(self.notes, r"--rev=\d")
        self.assertRegex(self.open("now.db history /app/ --prefix"), r"\b%d +del /app/" % accident)
        self.open("now.db undelete /app/ --prefix --rev=%d" % (accident - 1))
        self.assertNotIn("earlier copy", self.notes)
        self.assertEqual(self.run_script()[-1], good)

    def test_earlier_copies_of_plain_keys_get_one_warning(self):
        good = {"/app/a": "real", "/app/b": "real", "/app/c": "real"}
        self.store({"/app/a": "deleted long ago"})
        accident = self.store(good) + 1
        self.store({"/app/b": "default", "/app/c": "default"})
        self.store({})
        self.open("now.db undelete /app/ --prefix")
        self.assertIn("other keys that have an earlier copy: 2\n", self.notes)
        self.assert_advice_restores(good, accident, "--since=%d" % accident, 1)

    def test_copies_that_were_deleted_one_by_one_and_then_twice_more(self):
        good = {"/app/a": "real", "/app/b": "real", "/app/c": "real"}
        accident = self.store(good) + 1
        self.delete_keys(["/app/b", "/app/a", "/app/c"])
        self.put(dict.fromkeys(good, "default"))
        self.store(dict.fromkeys(good, "default"))
        self.store({})
        self.assert_advice_restores(good, accident, "", 2)

    def test_a_larger_second_deletion_does_not_hide_the_earlier_copy(self):
        self.store({"/app/a": "real", "/app/b": "real"})
        self.store({"/app/a": "default", "/app/b": "default", "/app/c": "default"})
        self.store({})
        self.open("now.db undelete /app/ --prefix")
        self.assertIn("/app/a: this copy was created after a deletion", self.notes)

    def test_plain_keys_alone_get_no_manifests(self):
        self.undelete({"/app/k": "v"}, {}, "/app/k", 2)
        self.assertIn("omit -o yaml\n", self.notes)


class Manifests(ObjectCase):
    def test_the_order_of_creation(self):
        token = objects(("Secret", "token", None), type="kubernetes.io/service-account-token")
        good = {**namespace(), **token, **objects(("ServiceAccount", "account", None)), **deployment(), **named_claims(0)}
        self.assertEqual(names(self.undelete(good, {})), ["d", "data-db-0", "account", "web", "token"])

    def test_generated_objects_stay_deleted_with_their_dependents(self):
        generated = {**objects(("Pod", "pod", "web-1"), ("Job", "j", "web"), ("EndpointSlice", "e", "web"), (CLAIM, "pod-scratch", "pod"),
                               ("ReplicaSet", "web-1", "web"), controller=True), **objects(("ConfigMap", "a", "b"), ("ConfigMap", "b", "j"))}
        others = objects(("Deployment", "web", None), ("Pod", "bare", None), ("Job", "owned", "web"), (CLAIM, "data-pod", "pod"), (CLAIM, "podcast", "pod"))
        text = self.undelete({**generated, **others}, {})
        self.check_manifests(text, others)
        self.assertNotIn("ownerReferences", text)
        self.assertCountEqual(re.findall('(?m)^# left to its controller: "(.*)"', text), generated)
        self.assertIn("left to their controllers: 7\n", self.notes)

    def test_manifests_omit_the_addresses_of_pods(self):
        pod = {"ip": "192.0.2.1", "targetRef": {"kind": "Pod", "name": "p"}}
        subsets = {"ready": {"addresses": [pod]}, "starting": {"notReadyAddresses": [pod]}, "external": {"addresses": [{"ip": "192.0.2.1"}]}}
        good = {"/registry/services/endpoints/d/" + name: value for name, subset in subsets.items()
                for value in objects(("Endpoints", name, None), subsets=[subset]).values()}
        self.assertEqual(names(self.undelete(good, good)), ["external"])

    def test_policies_become_retain(self):
        for good, policies in ((volume("Delete"), ["persistentVolumeReclaimPolicy"]), (volume("Retain"), []),
                               (set_with_policy("Delete", "Delete"), ["whenDeleted and whenScaled"]),
                               (set_with_policy("Delete", "Retain"), ["whenDeleted"]), (set_with_policy("Retain", "Delete"), ["whenScaled"])):
            self.assertEqual(set(re.findall(r"(?:whenDeleted|whenScaled|ReclaimPolicy): (.*)", self.undelete(good, {}))), {"Retain"})
            self.assertEqual(re.findall("restoring it sets (.*) to Retain", self.notes), policies)
            self.assertEqual("policy was Delete, so its disk may be erased" in self.notes, good == volume("Delete"))

    def test_fields_that_harm_a_created_object_are_omitted(self):
        annotations = {"kubectl.kubernetes.io/last-applied-configuration": "{}", "team": "shop"}
        spec = {"containers": [{"name": "main"}], "ephemeralContainers": [{"name": "debugger"}]}
        text = self.undelete(objects(("Pod", "pod", None), metadata={"annotations": annotations}, spec=spec), {})
        self.assertRegex(text, "(?s)team: shop.*name: main")
        self.assertNotRegex(text, "last-applied|debugger")

    def test_a_terminating_namespace_needs_a_revision(self):
        good = {**namespace(), **secret("gone"), **secret("held")}
        self.store(good)
        self.put({**namespace(**TERMINATING), **objects(("Secret", "held", None), metadata=TERMINATING)})
        self.delete_keys(secret("gone"))
        for flags in "", "--kind=secrets", "/registry/secrets/ --prefix", "--since=1":
            self.assertEqual(self.open("now.db undelete -n d -o yaml " + flags, 2), "")
            rev, = re.findall(r"still terminating.* (--rev=\d+)", self.notes)
        self.check_manifests(self.open("now.db undelete -n d -o yaml " + rev), good)

    def test_a_claim_needs_its_volume(self):
        claim, disk = named_claims(0, spec={"volumeName": "pv"}), {VOLUME: next(iter(volume("Retain").values()))}
        for good, live, patches, missing in (claim, disk, 1, 0), (claim, {}, 0, 1), ({**claim, **disk}, {}, 0, 0), (named_claims(0), disk, 0, 0):
            self.undelete(good, live, "--kind=pv,pvc")
            self.assertEqual((self.notes.count("`kubectl patch pv pv "), self.notes.count(VOLUME + ": restored objects need it")), (patches, missing))

    def test_a_finished_job_is_left_out(self):
        def job(name, status):
            return objects(("Job", name.lower() + status.lower(), None), status={"conditions": [{"type": name, "status": status}]})

        finished = {**job("Complete", "True"), **job("Failed", "True")}
        self.check_left_out({**finished, **job("Complete", "False"), **job("Suspended", "True")}, {}, {"this Job has finished": finished})

    def test_a_finished_pod_is_left_out(self):
        def pod(phase):
            return objects(("Pod", phase.lower(), None), status={"phase": phase})

        finished = {**pod("Succeeded"), **pod("Failed")}
        self.check_left_out({**finished, **pod("Pending"), **pod("Running")}, {}, {"this Pod has finished": finished})

    def test_a_pod_gets_a_new_ephemeral_claim(self):
        kept = objects(("Pod", "pod", None), (CLAIM, "data", "pod"), controller=True)
        self.check_manifests(self.undelete({**kept, **objects((CLAIM, "pod-scratch", "pod"), controller=True)}, {}), kept)

    def test_a_pod_needs_only_its_lasting_claims(self):
        pod, flags = objects(("Pod", "pod", None)), key_of("Pod", "pod")
        self.check_manifests(self.undelete({**pod, **objects((CLAIM, "pod-scratch", "pod"), controller=True)}, {}, flags), pod)
        for name, controller in ("data", True), ("pod-scratch", False):
            self.undelete({**pod, **objects((CLAIM, name, "pod"), controller=controller)}, {}, flags, status=2)
            self.assertIn(UNSELECTED, self.notes)

    def test_a_value_that_is_no_object_points_to_the_manual(self):
        self.undelete({"/registry/x/y": "text"}, {}, "/registry/x/y", status=2)
        self.assertIn("EXAMPLES in etcdscope-open(1)", self.notes)

    def test_only_a_new_token_secret_loses_its_token(self):
        for kind, is_live, keeps in ("kubernetes.io/service-account-token", False, False), ("kubernetes.io/service-account-token", True, True), ("Opaque", False, True):
            good = objects(("Secret", "s", None), type=kind, data={"token": "b2xk", "namespace": "ZA=="})
            text = self.undelete(good, good if is_live else {}, *good)
            self.assertTrue(text.startswith("# For `kubectl %s -f" % ("replace" if is_live else "create")), text)
            self.assertEqual(("token: b2xk" in text, "namespace: ZA==" in text, "issues a new token" in self.notes), (keeps, True, not keeps))

    def test_custom_resources_get_one_warning(self):
        widgets = {"/registry/shop.example/widgets/d/" + name: value for name in "ab" for value in objects(("Widget", name, None)).values()}
        for good, counts in (widgets, ["2"]), (secret(), []):
            self.undelete(good, {})
            self.assertEqual(re.findall("lose their status.*: (.*)", self.notes), counts)

    def test_an_earlier_copy_is_named(self):
        for copy in "first", "second":
            self.store({**namespace(), **objects(("Secret", "s@" + copy, None), data={"copy": copy}), **secret(copy)})
            self.put(namespace(**TERMINATING))
            self.store({})
        for selection in "-n d", *secret():
            self.assertIn("copy: second", self.open("now.db undelete -o yaml " + selection))
            self.assertNotIn("/second:", self.notes)
            rev, = re.findall(r"/d/s: this copy was created after a deletion.* (--rev=\d+)", self.notes)
            self.assertIn("copy: first", self.open("now.db undelete -o yaml %s %s" % (selection, rev)))
            self.assertNotIn("earlier copy", self.notes)

    def test_a_claim_that_was_created_again_is_named_with_its_old_volume(self):
        old, pod = named_claims(0, spec={"volumeName": "pv-old"}), objects(("Pod", "pod", "db"), controller=True)
        target = self.store({**old, **pod})
        self.save("old.db")
        for spec, is_named in ({"volumeName": "pv-new"}, True), ({}, True), ({"volumeName": "pv-old"}, False):
            self.store(named_claims(0, metadata={"uid": "new"}, spec=spec))
            for line, status in (("now.db undelete -n d --since=1", 2), ("now.db undelete -n d --rev=%d" % target, 0), ("now.db undelete %s" % tuple(old), 0),
                                 ("old.db now.db undelete -n d --missing-in=now.db", 2)):
                self.open(line + " -o yaml", status)
                self.assertEqual("data-db-0: this claim was created again, without its old volume pv-old; --rev=%d " % target in self.notes, is_named, line)
                self.assertNotIn("--rev=end", self.notes)
            target = self.store({**old, **pod})
            self.save("old.db")

    def test_the_version_is_from_before_the_termination(self):
        target = self.store({**namespace(), **secret()})
        self.put({**namespace(**TERMINATING), **objects(("Secret", "s", None), data={"late": "eA=="})})
        self.assertNotRegex(self.open("now.db undelete -n d --rev=end -o yaml"), "late|deletionTimestamp")
        self.etcd.ctl("compact", "--physical", str(target + 2))
        self.assertNotIn("deletionTimestamp", self.open("now.db undelete -n d --rev=end -o yaml"))
        self.assertRegex(self.notes, "(?s)/d/s: no version from before the termination.*/d: only a terminating version is left")

    def test_unreadable_objects_are_left_out(self):
        later = b"k8s\0" + encode({1: {1: "v1", 2: CLAIM}, 2: {1: {1: "data-db-0", 3: "d", 5: "uid"}, 3: {1: "Bound", 99: "new"}}})
        key, = named_claims(0)
        for value, reason in ("k8s:enc:kms:v2:k:x", "it is encrypted"), ("k8s\0\x12\x7f", "it cannot be decoded"), (later, "a manifest would lose"):
            self.check_left_out({**set_with_template(), key: value}, {}, {reason: [key], "its claims are left out": stateful_set()})

    def test_a_set_returns_when_its_encrypted_claims_exist_or_can_be_read(self):
        good = {**set_with_template(), **encrypted(objects((CLAIM, "data-db-0", "db")))}
        self.assertEqual(names(self.undelete(good, UNREADABLE_CLAIM)), ["db"])
        self.assertEqual(names(self.undelete(good, {}, "-n d " + self.write_keys())), ["data-db-0", "db"])

    def test_the_owner_of_terminating_claims_is_left_out(self):
        self.check_left_out({**stateful_set(), **claims("db")}, claims("db", metadata=TERMINATING), {"it would replace its terminating claims": stateful_set()})
        self.check_left_out({**set_with_template(), **named_claims(0)}, named_claims(0, metadata=TERMINATING),
                            {"it would replace its terminating claims": stateful_set()})


class UnselectedClaims(ObjectCase):
    def check_rejected(self, line):
        self.assertEqual(self.open(line + " -o yaml", 2), "")
        self.assertRegex(self.notes, "/d/db: left out: %s.* -n NAMESPACE .*--since or --rev" % UNSELECTED)

    def check_result(self, line, wanted):
        self.check_manifests(self.open(line + " -o yaml"), wanted)

    def test_the_owner_is_left_out(self):
        for owner, own in (set_with_template(), named_claims(0)), (set_with_template(), UNREADABLE_CLAIM), (objects(("Widget", "db", None)), claims("db")):
            self.store({**owner, **own})
            self.store({})
            self.check_rejected("now.db undelete %s" % tuple(owner))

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
        self.check_result("now.db undelete %s" % tuple(stateful_set()), stateful_set())

    def test_the_owner_of_a_set_needs_its_claims(self):
        def owned_set(replicas):
            return objects(("StatefulSet", "set", "db"), spec={"replicas": replicas, "volumeClaimTemplates": [{"metadata": {"name": "data"}}]})

        owner, kept, removed = objects(("Widget", "db", None)), objects((CLAIM, "data-set-0", None)), objects((CLAIM, "data-set-1", None))
        self.store({**owner, **owned_set(2), **kept, **removed})
        self.put(owned_set(1))
        self.delete_keys(removed)
        since = revision(self.etcd) + 1
        self.delete_keys({**owner, **owned_set(1)})
        self.check_result("now.db undelete %s" % tuple(owner), owner)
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
            self.delete_keys(owner)
            self.check_result("now.db undelete %s" % tuple(owner), owner)
            self.check_result("now.db undelete -n d --rev=%d" % target, {**owner, **kept})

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
        for line in "old.db undelete -n d --rev=end", "old.db now.db undelete -n d --missing-in=now.db":
            self.check_result(line, good)
        self.store(named_claims(0))
        self.check_result("old.db now.db undelete --kind=sts --missing-in=now.db", stateful_set())

    def test_a_rollback_needs_only_the_deleted_claims(self):
        target = self.store({**set_with_template(replicas=2), **named_claims(0, 1)})
        self.put(set_with_template(replicas=1))
        line = "now.db undelete %s --rev=%d -o yaml" % (*stateful_set(), target)
        self.open(line + " --out=old.yaml")
        self.assertIn("rolls the object back; if it is deleted, omit --rev", self.notes)
        self.delete_keys(named_claims(1))
        self.open(line, 2)
        self.assertIn(UNSELECTED, self.notes)
        self.put(named_claims(1))
        self.assertIn("replicas: 2", self.open(line))


class Accident(ObjectCase):
    def test_the_rejection_lists_the_deletions_in_order(self):
        old, pod, late = objects(("Widget", "old", None)), objects(("Pod", "p", "web-1"), controller=True), {**secret(), **deployment()}
        last = self.store({**old, **pod, **late})
        self.delete_keys({**old, **pod, **late})
        lines = [("--since=%d" % (last + n), key) for n, key in zip((1, 3, 4), {**old, **late})]
        for selection in "-n d", "/registry/ --prefix", "--contains=v1", "-n d -w json":
            self.assertEqual(self.open("now.db undelete -o yaml " + selection, 2), "")
            self.assertEqual(re.findall(r"(--since=\d+) +(\S+)\n", self.notes), lines)
            self.assertIn("--rev=end", self.notes.splitlines()[-1])
        self.assertEqual(names(self.open("now.db undelete -o yaml -n d " + lines[1][0])), ["s", "web"])
        self.open("now.db undelete -o yaml %s" % tuple(old))

    def test_since_is_not_ignored(self):
        target = self.store(secret())
        self.save("old.db")
        self.store({})
        for line in "now.db undelete --rev=%d" % target, "old.db now.db undelete --missing-in=now.db":
            self.open(line + " -n d -o yaml")
            self.open(line + " -n d --since=%d" % target, 2)
            self.assertIn("--since cannot be combined", self.notes)

    def test_a_large_deletion_does_not_date_the_accident(self):
        self.store(secret("old"))
        self.store({**secret("a"), **secret("b"), **secret("c")})
        self.store({})
        self.open("now.db undelete / --prefix -o yaml", 2)
        self.assertEqual(len(re.findall(r"--since=\d", self.notes)), 4)

    def test_only_the_termination_of_a_deleted_namespace_dates_it(self):
        self.store({**namespace(), **secret("old"), **secret()})
        self.delete_keys(secret("old"))
        self.put(namespace(**TERMINATING))
        self.delete_keys(secret())
        self.open("now.db undelete -o yaml -n d", 2)
        self.delete_keys(namespace())
        self.open("now.db undelete -o yaml -n d --kind=secrets", 2)
        self.check_manifests(self.open("now.db undelete -o yaml -n d"), {**namespace(), **secret()})
        self.put({**namespace(), **secret()})
        self.delete_keys(secret())
        self.open("now.db undelete -o yaml -n d", 2)


if __name__ == "__main__":
    unittest.main()
