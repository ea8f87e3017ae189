# A seeded property test of run, a pipe, demo and source.
exec python3 tests/e2e/cli/same_in_all_modes.py
