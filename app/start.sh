#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Installs what is missing, builds only the programs, and opens the lab with its first scenario.
set -euo pipefail

usage() {
    cat <<'HELP'
usage: app/start.sh [--headless]

Installs the packages that are missing (Debian, Ubuntu), builds Gossip Lab into build/release and opens it with the
first scenario. Without a display, or with --headless, it builds only the command line and runs the scenario there,
until that reaches its target accuracy.
The first build takes 10 to 25 minutes on two cores.
HELP
}

headless=no
for argument in "$@"; do
    case "$argument" in
        -h | --help) usage; exit 0 ;;
        --headless) headless=yes ;;
        *) usage >&2; exit 2 ;;
    esac
done
if [[ -z ${DISPLAY:-}${WAYLAND_DISPLAY:-} ]]; then
    headless=yes
fi
first_program=gossiplab
if [[ $headless == yes ]]; then
    first_program=gossiplab-cli
fi

cd "$(dirname "${BASH_SOURCE[0]}")/.."
build=build/release
log=$build/start.log

# Reads ninja's "[steps done/all] …" and says in one line how far it is; without a terminal, in one line a tenth.
show_progress() {
    local line begun=$SECONDS shown=-1 percent left text
    while IFS= read -r line; do
        [[ $line =~ ^\[([1-9][0-9]*)/([0-9]+)\]\  && $line != *'] Re-'* ]] || continue   # Re-running CMake
        percent=$((100 * BASH_REMATCH[1] / BASH_REMATCH[2]))
        left=$(((SECONDS - begun) * (BASH_REMATCH[2] - BASH_REMATCH[1]) / BASH_REMATCH[1]))
        text="Building Gossip Lab: $percent %"
        if ((percent < 25)); then   # the first steps are the longest
            text+=", some minutes left"
        elif ((left >= 60)); then
            text+=", about $(((left + 30) / 60)) min left"
        else
            text+=", less than a minute left"
        fi
        if [[ -t 2 ]]; then
            printf '\r\033[K%s' "$text" >&2
        elif ((percent / 10 > shown)); then
            shown=$((percent / 10))
            printf '%s\n' "$text" >&2
        fi
    done
    if [[ -t 2 && -n ${text:-} ]]; then
        printf '\r\033[K' >&2
    fi
}

# Ends with the first error that the tools told, and with what to do.
give_up() {
    echo "Gossip Lab could not be built. The first error:" >&2
    { grep -m 1 -A 6 -E 'CMake Error|error:|Killed|No space left' $log || tail -n 7 $log; } | cut -c 1-200 | sed 's/^/    /' >&2
    cat >&2 <<HELP
Everything that the tools said is in $PWD/$log.
- A package missing? See what app/install-packages.sh said above.
- "Killed" or "No space left"? The build needs 2 GB of memory a processor core and 1 GB of disk.
- Otherwise remove $PWD/$build and start again.
HELP
    exit 1
}

app/install-packages.sh run
mkdir -p $build
: >$log
# Ninja itself notices every change but those of the presets.
if [[ ! -e $build/build.ninja || CMakePresets.json -nt $build/build.ninja ]]; then
    echo "Looking at this system…" >&2
    cmake --preset release >>$log 2>&1 || give_up
fi
NINJA_STATUS='[%f/%t] ' cmake --build $build --parallel "$(nproc)" --target $first_program 2>&1 | tee -a $log | show_progress || give_up

if [[ $headless == no ]]; then
    # The window need not wait for the command line, which is built while it is open.
    nice cmake --build $build --parallel "$(nproc)" --target gossiplab-cli >>$log 2>&1 &
    status=0
    $build/bin/gossiplab || status=$?
    if [[ -n $(jobs -r) ]]; then
        echo "Building the command line…" >&2
    fi
    wait $! || give_up
    exit "$status"
fi

echo "No window: running the first scenario on the command line (Ctrl-C stops it cleanly)." >&2
results="runs/three-factories-$(date -u +%Y%m%dT%H%M%SZ)-$$"
status=0
$build/bin/gossiplab-cli run three-factories --set stop.target_accuracy=0.9 --out "$results" || status=$?
if [[ -e $results/summary.json ]]; then
    echo "The results lie in $PWD/$results: metrics (*.csv, summary.json) and the trained model (model.onnx)." >&2
fi
exit "$status"
