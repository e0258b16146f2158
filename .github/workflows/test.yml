# SPDX-License-Identifier: GPL-3.0-or-later
name: Test
on: [push, pull_request]
permissions:
  contents: read
jobs:
  test:
    runs-on: ubuntu-24.04
    container: debian:12
    timeout-minutes: 90
    steps:
      - run: apt-get update -q && apt-get install -y --no-install-recommends git ca-certificates bzip2
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0   # The history tells which files to lint.
      - uses: mamba-org/setup-micromamba@v2
      - run: tests/install-toolchain.sh /
      - run: .ci/run
        env:
          TMPDIR: /tmp   # The container's /dev/shm is too small.
  address-sanitizer:
    runs-on: ubuntu-24.04
    container:
      image: debian:12
      options: --cap-add=SYS_PTRACE --security-opt seccomp=unconfined   # The sanitizers need these.
    timeout-minutes: 300
    steps:
      - run: apt-get update -q && apt-get install -y --no-install-recommends git ca-certificates bzip2
      - uses: actions/checkout@v4
      - uses: mamba-org/setup-micromamba@v2
      - run: tests/install-toolchain.sh /
      - run: tests/run.sh --full asan asan-window
        env:
          TMPDIR: /tmp
