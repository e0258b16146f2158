#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Runs PyTorch and the engine in turns on one thread and prints how much faster the engine's training step is.
set -euo pipefail

usage() {
    cat <<'HELP'
usage: tests/bench/versus_pytorch.sh [--install] [--rounds N] [--bench PATH] [--python PATH] [--avx2] [--system FOLDER]...

  --install        install python3-torch and a fast BLAS first, if they are missing
  --rounds N       turns of each (default 3; a turn takes about a minute)
  --bench PATH     the gossiplab-bench to measure (default: build/release/bin/gossiplab-bench)
  --python PATH    a Python with another PyTorch than Debian's, such as the newest from PyPI
  --avx2           let both sides use no wider vectors than AVX2, as on a processor without AVX-512
  --system FOLDER  measure the PyTorch of another system, too, e.g. a newer one made with debootstrap; needs root

The ratio of a turn is PyTorch's step time, in the faster of its two memory layouts, divided by the engine's.
A PyTorch whose products are computed too slowly to be a fair rival is refused (exit 2).
HELP
}

cd "$(dirname "${BASH_SOURCE[0]}")/../.."
install=no
rounds=3
bench=build/release/bin/gossiplab-bench
# Debian's own Python knows python3-torch; another one that comes first in PATH does not.
python=/usr/bin/python3
systems=(/)
# What each side may use of the processor is the same, whatever the caller's environment says.
instructions=(-u OPENBLAS_L2_SIZE -u OPENBLAS_CORETYPE -u ONEDNN_MAX_CPU_ISA -u DNNL_MAX_CPU_ISA -u ATEN_CPU_CAPABILITY)
while [[ $# -gt 0 ]]; do
    case "$1" in
        --install) install=yes; shift ;;
        --rounds) rounds=${2:?--rounds needs a number}; shift 2 ;;
        --bench) bench=${2:?--bench needs a path}; shift 2 ;;
        --python) python=${2:?--python needs a path}; shift 2 ;;
        --avx2) instructions+=(OPENBLAS_CORETYPE=Haswell ONEDNN_MAX_CPU_ISA=AVX2 ATEN_CPU_CAPABILITY=avx2); shift ;;
        --system) systems+=("${2:?--system needs a folder}"); shift 2 ;;
        -h | --help) usage; exit 0 ;;
        *) usage >&2; exit 2 ;;
    esac
done
if ! [[ $rounds =~ ^[1-9][0-9]*$ ]]; then
    echo "--rounds: \"$rounds\" is not a number of at least 1" >&2
    exit 2
fi
if [[ ! -x $bench ]]; then
    echo "$bench is missing: build the preset release first, or give --bench" >&2
    exit 2
fi

# pytorch SYSTEM SCRIPT [ARGUMENT]...: runs one of the Python scripts beside this one in that system
pytorch() {
    local system=$1 script=tests/bench/$2 enter=()
    shift 2
    [[ $system == / ]] || enter=(unshare --mount --pid --fork --mount-proc --root="$system")
    env "${instructions[@]}" "${enter[@]}" "$python" - "$@" <"$script"
}

if [[ $install == yes ]]; then
    root=()
    [[ $EUID -eq 0 ]] || root=(sudo)
    "${root[@]}" apt-get update -q
    "${root[@]}" apt-get install -y --no-install-recommends python3-torch libopenblas0-pthread
fi
for system in "${systems[@]}"; do
    if ! pytorch "$system" pytorch_products.py; then
        echo "No PyTorch to measure against in $system: it needs Debian's python3-torch and libopenblas0-pthread (--install)." >&2
        exit 2
    fi
done

results=$(mktemp)
trap 'rm -f "$results"' EXIT
for ((round = 1; round <= rounds; ++round)); do
    echo "turn $round of $rounds" >&2
    steps=$(env "${instructions[@]}" "$bench" --steps-only --json 2>/dev/null)
    while read -r model batch; do
        for system in "${systems[@]}"; do
            peer=$(pytorch "$system" pytorch_step.py "$model" "$batch")
            printf '%s\t%s\n' "$steps" "$peer" | tr -d '\n' >>"$results"
            echo >>"$results"
        done
    done < <(python3 -c 'import json, sys
for step in json.load(sys.stdin)["steps"]:
    print(step["model"], step["batch"])' <<<"$steps")
done

python3 - "$results" <<'TABLE'
import json
import statistics
import sys

turns = {}
for line in open(sys.argv[1], encoding="utf-8"):
    engine, peer = (json.loads(part) for part in line.split("\t"))
    own = next(s for s in engine["steps"] if s["model"] == peer["model"])
    turns.setdefault((peer["model"], peer["batch"], peer["peer"]), []).append((own, peer))
print(f"{'':24}{'':18}{'engine ms':>12}{'PyTorch ms':>12}{'layout':>15}{'ratio: min':>12}{'median':>9}")
for (model, batch, rival), pairs in turns.items():
    ratios = [peer["step_s"] / own["step_s"] for own, peer in pairs]
    best = min((peer for _, peer in pairs), key=lambda peer: peer["step_s"])
    own = min(own["step_s"] for own, _ in pairs)
    print(f"{model + ', ' + str(batch):24}{rival.split('+')[0]:18}{own * 1e3:12.2f}{best['step_s'] * 1e3:12.2f}{best['layout']:>15}"
          f"{min(ratios):12.2f}{statistics.median(ratios):9.2f}")
TABLE
