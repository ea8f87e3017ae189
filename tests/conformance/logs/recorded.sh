#!/bin/sh
command -v python3 >/dev/null || { echo 'python3 is not installed' && exit 77; }
exec python3 -B tests/conformance/logs/compare.py -v
