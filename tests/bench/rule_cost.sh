#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Compares the bundled GoSGD rule with the built-in protocol on lenet5. It counts instructions with Valgrind, because
# the difference is smaller than the noise of CPU times. A run of one step tells what loading and evaluating cost.
set -euo pipefail

cli=${1:?usage: tests/bench/rule_cost.sh PATH/gossiplab-cli [PROBABILITY]}
probability=${2:-0.1}
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

# instructions PROTOCOL PROBABILITY STEPS
instructions() {
    rm -rf "$work/run"
    valgrind --tool=cachegrind --cache-sim=no --cachegrind-out-file="$work/counts" "$cli" run two-plants --quiet \
        --out "$work/run" --clock simulated --threads 1 --set "protocol.id=$1" --probability "$2" --set "stop.steps=$3" \
        --set dataset.train_limit=2000 --set dataset.test_limit=20 --set evaluation.every_s=1000 >/dev/null 2>&1
    awk '/^summary:/ { print $2 }' "$work/counts"
}

fixed=$(instructions gosgd 0 1)
built_in=$(($(instructions gosgd "$probability" 80) - fixed))
rule=$(($(instructions rule "$probability" 80) - fixed))
awk "BEGIN { printf \"p = $probability: the rule takes %.1f %% more instructions\n\", 100 * ($rule / $built_in - 1) }"
