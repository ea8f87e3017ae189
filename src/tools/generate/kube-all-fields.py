#!/usr/bin/env python3
"""kube-api-fields.py ... | kube-all-fields.py SIMULATED >src/kube/object/fields.def

Writes the table of the fields of every stored kind.  Versions of a message that have the same fields share their rows.
SIMULATED is the output of kube-fields.py.  Its rows take precedence, since only they have what writing an object needs.
"""
import collections
import csv
import functools
import re
import sys

LEAVES = {"string": "STRING", "bytes": "BYTES", "bool": "BOOL", "int32": "INT32", "int64": "INT64",
          "metav1.Time": "TIME", "metav1.MicroTime": "MICRO_TIME", "resource.Quantity": "QUANTITY",
          "intstr.IntOrString": "INT_OR_STRING", "metav1.FieldsV1": "JSON", "runtime.RawExtension": "JSON",
          "certificates.ExtraValue": "STRINGS", "certificates.v1beta1.ExtraValue": "STRINGS"}
FIELDS_MAX = 64  # the decoder has a bit for each

fields = collections.defaultdict(list)
names = {}  # of a message's title and rows: its C name
messages = {}  # by C name: the title, and the columns of each field by its number


def flags(field):
    if field["json"] == "(inline)":
        return "INLINE"
    omitted = field["left out of JSON"]
    is_struct = field["written"] == "always" and field["value"].startswith("message")
    words = {"always": [], "if set": ["IF_SET"], "each entry": ["MAP" if field["value"].startswith("map") else "LIST"]}[field["written"]]
    if omitted == "-" or (is_struct and "omitzero" not in omitted):  # omitempty never omits a struct
        words.append("SHOWN")
    return " | ".join(words) or "0"


@functools.cache
def define(message):
    """Adds a message after those that it contains, and returns its C name.  A cycle is a RecursionError."""
    if message in LEAVES:
        return LEAVES[message]
    assert len(fields[message]) <= FIELDS_MAX, message
    rows = tuple((int(f["number"]), (f["name" if f["json"] == "(inline)" else "json"], define(f["type"]), flags(f)))
                 for f in fields[message])
    title = message.split(".")[-1]
    name = names.setdefault((title, rows), message.replace(".", "_"))
    messages[name] = title, dict(rows)
    return name


def read_simulated(path):
    """Returns the release, the columns of each field by message and number, and the kinds with their versions."""
    with open(path, encoding="utf-8") as file:
        text = file.read()
    simulated, kinds = {}, []
    for macro, columns in re.findall(r"^\t?(\w+)\((.*)\)$", text, re.M):
        first, *others = columns.split(", ")
        if macro == "FIELD":
            simulated[next(reversed(simulated))][int(first)] = others
        else:
            simulated[first] = {}
            kinds += [(first, version.strip('"')) for version in others]
    return re.findall(r"Kubernetes (v[\d.]+\d)", text)[0], simulated, kinds


def pair(name, own, simulated, pairs):
    """Notes that a message, and each one within it, is the simulated message `own`."""
    assert pairs.setdefault(name, own) == own, name
    for number, (_, inner, *_) in simulated[own].items():
        if inner in simulated:
            pair(messages[name][1][number][1], inner, simulated, pairs)


def print_message(name, simulated, pairs):
    title, rows = messages[name]
    own = simulated[pairs[name]] if name in pairs else {}
    print("MESSAGE(%s, %s)" % (pairs.get(name, name), title))
    for number, (field, inner, words) in rows.items():
        if name in pairs:
            words = "OTHER_RELEASE" if words == "0" else words + " | OTHER_RELEASE"
        print("\tFIELD(%d, %s)" % (number, ", ".join(own.get(number, [field, pairs.get(inner, inner), words, "0", '""']))))


def main():
    kinds, pairs = [], {}
    for row in csv.DictReader(sys.stdin, delimiter="\t"):
        (kinds if row["number"] == "0" else fields[row["message"]]).append(row)
    stored = {(kind["name"], kind["json"]): define(kind["message"]) for kind in kinds}
    release, simulated, simulated_kinds = read_simulated(sys.argv[1])
    for kind in simulated_kinds:
        pair(stored[kind], kind[0], simulated, pairs)
    print("/* The fields of every kind that Kubernetes stores; kube/object/shape.h explains the columns.  %s is simulated.\n"
          " * Made by src/tools/generate/kube-all-fields.py from k8s.io/api (The Kubernetes Authors, Apache-2.0). */" % release)
    for name in messages:
        print_message(name, simulated, pairs)
    for kind, name in stored.items():
        print('%s(%s, "%s")' % ("SIMULATED_KIND" if kind in simulated_kinds else "OTHER_KIND", pairs.get(name, name), kind[1]))


main()
