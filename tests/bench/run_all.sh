#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Takes every measurement and prints them as Markdown.
# Wants a machine on which nothing else runs, and the preset release, built.
set -euo pipefail

usage() {
    cat <<'HELP'
usage: tests/bench/run_all.sh [--system FOLDER]... [FOLDER_OF_PROGRAMS]

  --system FOLDER     measure beside the PyTorch of another system, too (see versus_pytorch.sh)
  FOLDER_OF_PROGRAMS  default: build/release/bin
HELP
}

cd "$(dirname "${BASH_SOURCE[0]}")/../.."
systems=()
while [[ ${1:-} == -* ]]; do
    case "$1" in
        --system) systems+=(--system "${2:?--system needs a folder}"); shift 2 ;;
        -h | --help) usage; exit 0 ;;
        *) usage >&2; exit 2 ;;
    esac
done
bin=${1:-build/release/bin}
if [[ ! -x $bin/gossiplab-bench ]]; then
    echo "$bin/gossiplab-bench is missing: build the preset release first" >&2
    exit 2
fi
if ! /usr/bin/python3 -c 'import torch'; then   # Debian's Python, whichever comes first in PATH
    echo "No PyTorch to measure against: tests/bench/versus_pytorch.sh --install" >&2
    exit 2
fi

# section TITLE COMMAND...: its output as it is
section() {
    local title=$1
    shift
    printf '\n## %s\n\n    %s\n\n```text\n' "$title" "$*"
    "$@"
    printf '```\n'
}

cpu() { lscpu | sed -n "s/^ *$1: *//p" | head -n 1; }

printf '# Results\n\nTaken on %s by `tests/bench/run_all.sh`.\n\n' "$(date -u +%Y-%m-%d)"
printf -- '- processor: %s, %s CPUs of %s threads a core%s\n' "$(cpu 'Model name')" "$(cpu 'CPU(s)')" "$(cpu 'Thread(s) per core')" \
    "$(lscpu | grep -q '^Hypervisor' && echo ', virtual')"
printf -- '- caches: L1d %s, L2 %s, L3 %s\n' "$(cpu 'L1d cache')" "$(cpu 'L2 cache')" "$(cpu 'L3 cache')"
printf -- '- vector instructions: %s\n' "$(cpu Flags | tr ' ' '\n' | grep -E '^(sse4_2|avx|avx2|fma|avx512f)$' | tr '\n' ' ')"
printf -- '- system: %s\n' "$(. /etc/os-release && echo "$PRETTY_NAME")"

section 'Training, evaluation, exchange, scaling, memory' "$bin/gossiplab-bench"
section 'Beside PyTorch' tests/bench/versus_pytorch.sh --bench "$bin/gossiplab-bench" "${systems[@]}"
if cpu Flags | grep -qw avx512f; then
    section 'The same without AVX-512' env ONEDNN_MAX_CPU_ISA=AVX2 "$bin/gossiplab-bench"
    section 'Beside PyTorch, both without AVX-512' tests/bench/versus_pytorch.sh --avx2 --bench "$bin/gossiplab-bench" "${systems[@]}"
fi
launcher=()
if [[ -z ${DISPLAY:-}${WAYLAND_DISPLAY:-} ]]; then
    launcher=(xvfb-run -a -s '-screen 0 1920x1080x24')
fi
if [[ -x $bin/start_up ]]; then
    section 'Start of the window' "${launcher[@]}" "$bin/start_up"
    section 'Stop' "${launcher[@]}" "$bin/stop_latency"
    for workers in 64 256; do
        section "The map while all cores train, $workers workers" "${launcher[@]}" "$bin/window_latency" iid-reference "$workers"
    done
    section 'The Lab with many runs, many workers and a long run' "${launcher[@]}" "$bin/lab_fluidity"
fi
if [[ -x $bin/bench_parts ]]; then
    section 'Simulated cluster: workers, numbers a worker (events a second); workers, threads (gradients a second)' \
        "$bin/bench_simulator" --benchmark_min_time=1.5 2>/dev/null
    section 'Parts' "$bin/bench_parts" --benchmark_min_time=0.2 2>/dev/null
fi
