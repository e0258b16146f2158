#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Runs the races of the reference scenarios, writes their tables into tests/bench/results/races.md and draws their curves
# beside it.
set -euo pipefail

usage() {
    cat <<'HELP'
usage: tests/bench/races.sh [--cli PATH] [--seeds 1,2,3] [--threads N] [--out DIR] [--cifar FOLDER] [SCENARIO...]

  --cli PATH      the gossiplab-cli to use (default: build/release/bin/gossiplab-cli)
  --seeds LIST    seeds of each race (default: 1,2,3)
  --threads N     training threads (default: one per core); the figures do not depend on it
  --out DIR       where the race folders go (default: races); a race whose folder is there already is not run again
  --cifar FOLDER  CIFAR-10's files; without it paper-setting is left out
  SCENARIO...     only these (default: all reference scenarios)

On two quiet cores all races on Fashion-MNIST take about an hour, paper-setting two hours.
HELP
}

cd "$(dirname "${BASH_SOURCE[0]}")/../.."
cli=build/release/bin/gossiplab-cli
seeds=1,2,3
out=races
cifar=
threads=()
while [[ ${1:-} == -* ]]; do
    case "$1" in
        --cli) cli=${2:?--cli needs a path}; shift 2 ;;
        --seeds) seeds=${2:?--seeds needs a list}; shift 2 ;;
        --threads) threads=(--threads "${2:?--threads needs a number}"); shift 2 ;;
        --out) out=${2:?--out needs a folder}; shift 2 ;;
        --cifar) cifar=${2:?--cifar needs a folder}; shift 2 ;;
        -h | --help) usage; exit 0 ;;
        *) usage >&2; exit 2 ;;
    esac
done
if [[ ! -x $cli ]]; then
    echo "$cli is missing: build the preset release first, or name it with --cli" >&2
    exit 2
fi
python=/usr/bin/python3   # Debian's, which knows its python3-matplotlib
if ! "$python" -c 'import matplotlib'; then
    echo "The curves are drawn with python3-matplotlib: apt-get install python3-matplotlib" >&2
    exit 2
fi
wanted=("$@")
if [[ ${#wanted[@]} == 0 ]]; then
    wanted=(healthy-cluster slow-network straggler lossy-network crash-and-rejoin server-crash cut-in-two uneven-data many-workers
        one-rotten-machine slow-lines-fragments modern-server traffic-cap)
    if [[ -n $cifar ]]; then
        wanted+=(paper-setting)
    fi
fi

# race NAME SCENARIO PROTOCOLS [ARGUMENT...]
race() {
    local folder=$out/$1 scenario=$2 protocols=$3
    shift 3
    if [[ -e $folder/race.json ]]; then
        return
    fi
    rm -rf "$folder"
    "$cli" race "$scenario" --protocols "$protocols" --seeds "$seeds" "${threads[@]}" --out "$folder" "$@" > /dev/null
}

# All that exchange race on the general scenarios, with the references where these tell something; on the special ones those whom it is about.
everybody=$("$cli" list protocols | awk '/^[^ ]/ { printf "%s%s", separator, $1; separator = "," }')
field=${everybody%,isolated,pooled}
declare -A racers=(
    [healthy-cluster]=$everybody
    [slow-network]=$field
    [straggler]=$field
    [lossy-network]=$field
    [crash-and-rejoin]=$field
    [server-crash]=gosgd,easgd,eamsgd,downpour,decoupled
    [cut-in-two]=$field
    [uneven-data]=$field,isolated
    [many-workers]=$field
    [one-rotten-machine]=$field
    [slow-lines-fragments]=gosgd,epidemic,divshare,local-sgd,noloco
    [modern-server]=gosgd,easgd,diloco,decoupled
    [traffic-cap]=gosgd,epidemic,local-sgd,diloco,noloco
)
for scenario in "${wanted[@]}"; do
    echo "$scenario" >&2
    if [[ $scenario != paper-setting ]]; then
        race "$scenario" "$scenario" "${racers[$scenario]:?no such reference scenario}"
        continue
    fi
    for p in 0.01 0.02 0.1 0.4; do
        tau=$(awk "BEGIN { print int(1 / $p + 0.5) }")
        race "paper-setting-$p" paper-setting gosgd,easgd,local-sgd --set dataset.path="$cifar" --set protocol.probability=$p \
            --set protocol_overrides.easgd.tau="$tau" --set protocol_overrides.local-sgd.tau="$tau"
    done
done
results=tests/bench/results/races.md
for scenario in "${wanted[@]}"; do
    "$python" tests/bench/race_curves.py "tests/bench/results/curves/$scenario.svg" "$out/$scenario"*/
done
"$python" tests/bench/race_tables.py "$out" "$results" > "$results.new"
mv "$results.new" "$results"
