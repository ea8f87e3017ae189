# A seeded differential test of the ways to run a script.
exec python3 tests/e2e/cli/seven_ways.py
