# The four parts of .ci/run, side by side, and the container. The script installs what each part needs.
# No part reads the history, so a shallow clone is enough.
name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  test:
    name: ${{ matrix.part }}
    strategy:
      fail-fast: false
      matrix:
        part: [quick, screens, system, release]
    runs-on: ubuntu-24.04
    container:
      image: debian:12
      # The crash tests kill processes, whose children somebody must reap.
      # PostgreSQL and Chromium need more shared memory than Docker's 64 MB.
      options: --init --shm-size=1g
    # On two cores the longest ordinary part takes 33 minutes, half as long again on a slow machine, plus its installation.
    timeout-minutes: ${{ matrix.part == 'release' && 120 || 60 }}
    env:
      LANG: C.UTF-8
    steps:
      - name: Install what the actions and Node.js need
        run: apt-get update -qq && apt-get install -y -qq ca-certificates git libatomic1
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - name: Let root use Git in a folder that belongs to the runner's account
        run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      # The builds of actions/setup-python are for Ubuntu. Only Python is linked, so that Debian's tools stay first.
      - name: Install the Python of .python-version
        run: |
          version=$(cat .python-version)
          micromamba create --quiet --yes --prefix /opt/python --channel conda-forge "python=$version" pip
          ln -s /opt/python/bin/python3 "/opt/python/bin/python$version" /usr/local/bin/
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: .ci/run ${{ matrix.part }}

  container:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - run: .ci/test-container
