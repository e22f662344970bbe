# The four parts of .ci/run, side by side. The script installs what each one needs.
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
      options: --init
    timeout-minutes: ${{ matrix.part == 'release' && 60 || 35 }}
    env:
      LANG: C.UTF-8
    steps:
      - name: Install what the actions need
        run: apt-get update -qq && apt-get install -y -qq ca-certificates git
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
      - run: .ci/run ${{ matrix.part }}
