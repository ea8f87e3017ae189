"""The advice in the catalogue of `why` and in its recovery topics, read from the preprocessed sources."""

import ast
import dataclasses
import glob
import os
import re
import shlex
import subprocess

SOURCES = sorted(glob.glob("src/explain/errors/*.c")) + ["src/explain/topic.c"]
STRING = r'"(?:\\.|[^"\\])*"'
# A row has designated fields, and at most one level of braces inside.
ROW = re.compile(r'\{\s*\.(?:%s|[^{}"]|\{(?:%s|[^{}"])*\})*\}' % (STRING, STRING))
PROSE_FIELDS = ("cause", "fix", "avoid", "risk", "limits", "docs")


@dataclasses.dataclass
class Row:
    name: str
    prose: str
    commands: list


def parse_fields(initializer):
    """Maps each field to the list of its strings."""
    fields = {}
    for name, literals in re.findall(r"\.(\w+)\s*=|((?:%s\s*)+)" % STRING, initializer):
        if name:
            strings = fields[name] = []
        else:
            strings.append(ast.literal_eval("(%s)" % literals))
    return fields


def rows():
    compiler = shlex.split(os.environ.get("CC", "cc"))
    for path in SOURCES:
        source = subprocess.check_output([*compiler, "-E", "-P", "-Isrc", path], text=True)
        tables = [fields for fields in map(parse_fields, ROW.findall(source)) if fields.keys() & PROSE_FIELDS]
        assert len(tables) == len(re.findall(r"\.(?:fix|risk) =", source)), "rows were missed in " + path
        for fields in tables:
            title = (fields.get("title") or fields.get("patterns") or fields["name"])[0]
            yield Row("%s: %s" % (os.path.basename(path), title),
                      " ".join(text for name in PROSE_FIELDS for text in fields.get(name, [])),
                      fields.get("commands", []))
