#!/usr/bin/env python3
"""kube-fields.py KUBECTL: lists the fields of the simulated kinds, for kube-all-fields.py.

A Go program carries a description of its structs, tags included.  kubectl's has all that the table needs in one
place: protobuf numbers, JSON names, omitempty, the rules for patches.  KUBECTL is a 64-bit ELF file of Go 1.24.
"""
import re
import struct
import subprocess
import sys

KINDS = {
    "core/v1": "ConfigMap Endpoints Event LimitRange Namespace Node PersistentVolume PersistentVolumeClaim Pod PodTemplate "
               "RangeAllocation ReplicationController ResourceQuota Secret Service ServiceAccount",
    "apps/v1": "ControllerRevision DaemonSet Deployment ReplicaSet StatefulSet",
    "autoscaling/v2": "HorizontalPodAutoscaler",
    "batch/v1": "CronJob Job",
    "coordination/v1": "Lease",
    "discovery/v1": "EndpointSlice",
    "networking/v1": "Ingress IPAddress NetworkPolicy ServiceCIDR",
    "policy/v1": "PodDisruptionBudget",
    "rbac/v1": "ClusterRole ClusterRoleBinding Role RoleBinding",
    "scheduling/v1": "PriorityClass",
    "storage/v1": "CSINode StorageClass",
}
GROUPS = {"core": "", "apps": "apps/", "autoscaling": "autoscaling/", "batch": "batch/", "policy": "policy/",
          "rbac": "rbac.authorization.k8s.io/"}
LEAVES = {"v1.Time": "TIME", "v1.MicroTime": "MICRO_TIME", "resource.Quantity": "QUANTITY", "[]uint8": "BYTES",
          "intstr.IntOrString": "INT_OR_STRING", "v1.FieldsV1": "JSON", "runtime.RawExtension": "JSON"}
SCALARS = {1: "bool", 5: "int32", 6: "int64", 24: "string"}
MAP, POINTER, SLICE, STRUCT = 21, 22, 23, 25


class Program:
    """The section of an ELF file that holds Go's types, relocated."""

    def __init__(self, path):
        data = open(path, "rb").read()
        listing = subprocess.run(["readelf", "-SW", path], capture_output=True, text=True).stdout
        sections = {m[0]: [int(x, 16) for x in m[1:]] for m in re.findall(r"\] (\.\S+) +\S+ +(\w{16}) (\w+) (\w+)", listing)}
        self.base, at, size = sections.get(".data.rel.ro", sections[".rodata"])
        self.data = bytearray(data[at:at + size])
        _, at, length = sections.get(".rela", (0, 0, 0))
        for where, _, value in struct.iter_unpack("<QQQ", data[at:at + length]):
            if 0 <= where - self.base < size:
                struct.pack_into("<Q", self.data, where - self.base, value)

    def number(self, at, form="<I"):
        return struct.unpack_from(form, self.data, at)[0]

    def pointer(self, at):
        return self.number(at, "<Q") - self.base

    def text(self, at):
        n, at = (self.data[at], at + 1) if self.data[at] < 128 else (self.data[at] - 128 + 128 * self.data[at + 1], at + 2)
        return self.data[at:at + n].decode(errors="replace"), at + n

    def kind(self, t):
        return self.data[t + 23] & 31

    def name(self, t):
        return self.text(self.number(t + 40) + 1)[0][1 if self.data[t + 20] & 2 else 0:]

    def package(self, t):
        return self.text(self.number(t + 80) + 1)[0]

    def fields(self, t):
        for at in range(self.pointer(t + 56), self.pointer(t + 56) + 24 * self.number(t + 64), 24):
            name, end = self.text(self.pointer(at) + 1)
            yield name, self.pointer(at + 8), dict(re.findall(r'(\w+):"([^"]*)"', self.text(end)[0]))

    def structs(self):
        size = len(self.data) - 200
        return {(self.package(t), self.name(t)): t for t in range(0, size, 8)
                if self.kind(t) == STRUCT and self.data[t + 20] & 5 == 5 and max(self.number(t + 40), self.number(t + 80)) < size}


def message_name(t):
    name = go.name(t).split(".")[1]
    return "Slice" + name if name == "EndpointPort" and "discovery" in go.package(t) else name


def read_field(place, go_name, t, tags, hashed):
    name, *options = tags["json"].split(",")
    go_type, flags, prefix = go.name(t), [], ""
    if go_type not in LEAVES and go.kind(t) in (MAP, POINTER, SLICE):
        flag, prefix, at = {MAP: ("MAP", "map[string]", 56), POINTER: ("IF_SET", "*", 48), SLICE: ("LIST", "[]", 48)}[go.kind(t)]
        flags, t = [flag], go.pointer(t + at)
    if go_type == "[]uint8":
        flags = ["IF_SET"]
    of = LEAVES.get(go.name(t)) or SCALARS.get(go.kind(t), "").upper() or read_message(t, hashed)
    if "omitzero" not in options and ("omitempty" not in options or (not flags and go.kind(t) == STRUCT)):
        flags.append("SHOWN" if name else "INLINE")
    flags += [flag for word, flag in (("merge", "MERGE"), ("retainKeys", "RETAIN")) if word in tags.get("patchStrategy", "")]
    if "patchMergeKey" in tags:
        merge_keys.add((of, tags["patchMergeKey"]))
    name = name or go_name
    usual_type = prefix + SCALARS.get(go.kind(t), go.name(t))
    unusual = (go_name if go_name != name[0].upper() + name[1:] else "") + (":" + go_type if go_type != usual_type else "")
    return int(tags["protobuf"].split(",")[1]), name, of, flags, place, unusual if hashed else ""


def read_message(t, hashed):
    name = message_name(t)
    if types.setdefault(name, t) != t:
        sys.exit("two messages are called " + name)
    if name not in messages:
        stored = [f for f in go.fields(t) if f[0] != "TypeMeta"]
        messages[name] = sorted(read_field(i, *f, hashed) for i, f in enumerate(stored))
    return name


go = Program(sys.argv[1])
structs, types, messages, merge_keys, versions = go.structs(), {}, {}, set(), {}
read_message(structs["k8s.io/api/core/v1", "v1.PodTemplateSpec"], True)
for package, kinds in KINDS.items():
    group, version = package.split("/")
    for kind in kinds.split():
        versions[read_message(structs["k8s.io/api/" + package, version + "." + kind], False)] = GROUPS.get(group, group + ".k8s.io/") + version

release = subprocess.run([sys.argv[1], "version", "--client"], capture_output=True, text=True).stdout.split()[2]
print(f"/* The fields of the API of Kubernetes {release}; kube/object/shape.h explains the columns.\n * Made by src/tools/generate/kube-fields.py. */")
for message, fields in sorted(messages.items()):
    print(f'KIND({message}, "{versions[message]}")' if message in versions else f"MESSAGE({message})")
    for number, name, of, flags, place, unusual in fields:
        flags += ["KEY"] * ((message, name) in merge_keys)
        print(f'\tFIELD({number}, {name}, {of}, {" | ".join(flags) or 0}, {place}, "{unusual}")')
