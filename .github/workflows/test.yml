# SPDX-License-Identifier: GPL-3.0-or-later
name: Test
on: [push, pull_request]
permissions:
  contents: read
jobs:
  test:
    runs-on: ubuntu-24.04
    container: debian:12
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v4
      - run: tests/run.sh
        env:
          TMPDIR: /tmp   # The container's /dev/shm is too small.
