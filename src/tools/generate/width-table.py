#!/usr/bin/env python3
"""Prints src/base/width_table.h from the Unicode tables of this Python; clang-format lays it out.

usage: src/tools/generate/width-table.py | clang-format-22 --assume-filename=width_table.h >src/base/width_table.h
"""
import unicodedata

ALL = range(0xA0, 0x110000)
category = {c: unicodedata.category(chr(c)) for c in ALL}
# Vowels and final consonants of Korean stand in the cell of the consonant before them.
JAMO = set(range(0x1160, 0x1200)) | set(range(0xD7B0, 0xD7C7)) | set(range(0xD7CB, 0xD7FC))
# Terminals draw these wide, whatever East Asian Width says.
WIDE = set(range(0x3248, 0x3250)) | set(range(0x4DC0, 0x4E00))
NUMBER_SIGNS = set(range(0x600, 0x606))  # of Arabic: format characters that can be seen
SELECTORS = set(range(0xE0100, 0xE01F0))

unsafe = {c for c in ALL if category[c] in ("Cn", "Co", "Cs", "Cf", "Zl", "Zp")} - NUMBER_SIGNS | SELECTORS
zero = {c for c in ALL if category[c] in ("Mn", "Me")} | JAMO - unsafe
two = {c for c in ALL if unicodedata.east_asian_width(chr(c)) in "WF" and category[c] != "Cn"} - zero | WIDE


def ranges(codes):
    found = []
    for c in sorted(codes):
        if found and found[-1][1] == c - 1:
            found[-1][1] = c
        else:
            found.append([c, c])
    return ", ".join("{0x%x, 0x%x}" % tuple(r) for r in found)


print(f"""/* Made by src/tools/generate/width-table.py from Unicode {unicodedata.unidata_version}: which code points are wide,
 * combining, or must not reach a terminal (unassigned, private use, invisible, direction marks).
 */
#ifndef BASE_WIDTH_TABLE_H
#define BASE_WIDTH_TABLE_H

#include <stdint.h>

struct width_range {{
	uint32_t first, last;
}};

static const struct width_range width_unsafe[] = {{{ranges(unsafe)},}};

static const struct width_range width_zero[] = {{{ranges(zero)},}};

static const struct width_range width_two[] = {{{ranges(two)},}};

#endif""")
