# The README's two commands on Ubuntu and macOS, and for a tag the files of a release, whose site goes to GitHub Pages.
# Publishing needs "GitHub Actions" as the source of Pages, and a github-pages environment that accepts tags.
name: build

on:
  push:
  pull_request:

permissions:
  contents: read

jobs:
  check:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, macos-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v4
      - run: make run
      - run: make check

  dist:
    if: github.ref_type == 'tag'
    runs-on: ubuntu-latest
    # The page needs Debian's source packages, and the program runs on no older glibc than its builder's.
    container: debian:12
    timeout-minutes: 60
    steps:
      - run: apt-get update && apt-get install -y --no-install-recommends ca-certificates git make
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0 # the package's change log
      - run: git config --global --add safe.directory "$PWD"
      - run: make dist
      - uses: actions/upload-artifact@v4
        with:
          name: etcdscope-${{ github.run_number }}
          path: build/dist/
      - uses: actions/upload-pages-artifact@v3
        with:
          path: build/site

  site:
    needs: dist
    runs-on: ubuntu-latest
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deploy.outputs.page_url }}
    steps:
      - id: deploy
        uses: actions/deploy-pages@v4
