# Runs the README's two commands with GCC, with clang and on macOS, builds and tests the files of a release for main and for tags, and publishes main's site.
# A tag also runs the tests that only a release needs.
# The job `site` fails until Settings > Pages has the source "GitHub Actions", which a workflow's token cannot set.
# src/tools/README.md lists the steps.
name: build

on:
  push:
  pull_request:
  workflow_dispatch: # for a new fork, which has had no push

permissions:
  contents: read

# One run at a time for each branch, so that a slow run does not publish over a newer one.
concurrency: ${{ github.workflow }}-${{ github.ref }}

jobs:
  # These are separate jobs, because `site` could not depend on one part of a matrix.
  linux:
    runs-on: ubuntu-latest
    container: gcc:16
    env:
      CC: gcc
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
      - run: git config --global --add safe.directory "$PWD"
      - run: make run
      - run: make check

  debian:
    runs-on: ubuntu-latest
    container: debian:stable
    env:
      CC: clang-22
    timeout-minutes: 45
    steps:
      - run: apt-get update && apt-get install -y --no-install-recommends ca-certificates git make clang-22
      - uses: actions/checkout@v7
      - run: git config --global --add safe.directory "$PWD"
      - run: make run
      - run: make check

  macos:
    runs-on: macos-latest
    env:
      CC: gcc-16
    timeout-minutes: 45
    steps:
      - run: brew install gcc@16
      - uses: actions/checkout@v7
      - run: make run
      - run: make check

  dist:
    if: github.ref == 'refs/heads/main' || github.ref_type == 'tag'
    runs-on: ubuntu-latest
    # The page needs Debian's source packages, and the program runs on no older glibc than its builder's.
    container: debian:12
    env:
      CC: clang-22
    timeout-minutes: 120
    steps:
      - run: apt-get update && apt-get install -y --no-install-recommends ca-certificates git make clang-22 libclang-rt-22-dev llvm-22
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # the package's change log
      - run: git config --global --add safe.directory "$PWD"
      - run: make check-release
        if: github.ref_type == 'tag'
      - run: make distcheck
      - uses: actions/upload-artifact@v7
        with:
          name: etcdscope-${{ github.run_number }}
          path: build/dist/
      - uses: actions/upload-pages-artifact@v5
        with:
          path: build/site

  site:
    if: github.ref == 'refs/heads/main'
    needs: [linux, dist]
    runs-on: ubuntu-latest
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deploy.outputs.page_url }}
    steps:
      - id: deploy
        uses: actions/deploy-pages@v5
