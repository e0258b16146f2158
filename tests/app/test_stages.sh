#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# The stages of tests/run.sh --full must go on after a failure, and resume only on the same sources.
set -euo pipefail
runner=$(realpath "$(dirname "$0")/../stages.sh")
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
echo one >commit
echo >changes

cat >run.sh <<SCRIPT
set -euo pipefail
source "$runner"
git() { case \$1 in rev-parse) cat commit ;; diff) cat changes ;; esac; }
stages=(first hard-one last)
stage_folder=stages
stage_first() { echo -n "first " >>ran; echo SKIP; }
stage_hard_one() { echo -n "hard " >>ran; [[ ! -e interrupts ]] || kill -TERM \$\$; [[ -e mended ]]; echo -n "end " >>ran; }
stage_last() { echo -n "last " >>ran; }
run_stages "\$@"
SCRIPT

# expect STATUS STAGES_THAT_RUN LINE_OF_THE_TABLE [ARGUMENT]...
expect() {
    local status=0
    : >ran
    bash run.sh "${@:4}" >output 2>&1 || status=$?
    if [[ $status != "$1" || $(<ran) != "$2" ]] || ! grep -qE "$3" output; then
        echo "FAIL in line ${BASH_LINENO[0]}: status $status, ran \"$(<ran)\""
        cat output
        exit 1
    fi
}

expect 1 "first hard last " 'hard-one +FAILED'
expect 1 "hard " 'first +passed +0 +1'
touch mended
expect 0 "hard end " 'last +passed'
expect 0 "" 'hard-one +passed'
expect 0 "last " 'first +passed' last
expect 2 "" 'no stage' typo
echo edited >changes
expect 0 "last " 'first +not run' last
echo two >commit
touch interrupts
expect 130 "first hard end " 'last +not run'
rm interrupts
expect 0 "hard end last " 'first +passed'
