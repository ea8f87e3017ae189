#!/bin/sh
# Usage: remove-release-line.sh FILE...
# Removes the line that `run --update` appends.  Users edit copies of the shipped lessons, and what they add
# must not count as text of an earlier release.
set -eu
release='^# recorded by etcdscope [0-9.]*$'
for file; do
	if grep -q "$release" "$file"; then
		text=$(grep -v "$release" "$file")
		printf '%s\n' "$text" >"$file"
	fi
done
