#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Installs what is missing, builds, and runs every test. The last lines are ctest's own summary.
set -euo pipefail

usage() {
    cat <<'HELP'
usage: tests/run.sh [--quick] [--stress]

  --quick   only the optimised build, without clang's analysis and the sanitizers
  --stress  also the long tests (labels stress and fuzz)
HELP
}

quick=no
long_tests=(-LE 'stress|fuzz')
for argument in "$@"; do
    case "$argument" in
        -h | --help) usage; exit 0 ;;
        --quick) quick=yes ;;
        --stress) long_tests=() ;;
        *) usage >&2; exit 2 ;;
    esac
done

cd "$(dirname "${BASH_SOURCE[0]}")/.."
root=$PWD
jobs=$(nproc)
onnxruntime='onnxruntime-node@1.30.0'

heading() { printf '\n== %s (after %d s)\n' "$*" "$SECONDS"; }

# A runtime that shares no code with ours, for the exported models. Its binary ships inside the package.
install_onnxruntime() {
    export GOSSIP_NODE_MODULES=$root/build/node/node_modules
    if [[ -e $GOSSIP_NODE_MODULES/onnxruntime-node/package.json ]]; then
        return
    fi
    mkdir -p build/node
    if ! npm install --ignore-scripts --no-audit --no-fund --prefix build/node "$onnxruntime"; then
        echo "WARNING: $onnxruntime could not be installed; the comparison with it will be skipped." >&2
    fi
}

# build PRESET TARGET...
build() {
    local preset=$1
    shift
    heading "build $preset"
    cmake --preset "$preset" --log-level=ERROR >/dev/null   # where the compiler has changed, this forgets the preset's settings
    cmake --preset "$preset" --log-level=WARNING
    cmake --build --preset "$preset" --target "$@"
}

# meanwhile COMMAND...: runs beside the next check, on what that leaves of the processor: many tests wait for real time.
beside=
meanwhile() {
    heading "meanwhile: $*"
    set -m   # a process group of its own, to be ended as one
    (chrt --idle --pid 0 "$BASHPID" || renice -n 19 -p "$BASHPID"; "$@") </dev/null >build/meanwhile.log 2>&1 &
    set +m
    beside=$!
}
trap '[[ -z $beside ]] || kill -- "-$beside" 2>/dev/null' EXIT

# Waits for that, shows what it said, and fails if it has.
wait_for_meanwhile() {
    local status=0
    if [[ -n $beside ]]; then
        wait "$beside" || status=$?
        beside=
        cat build/meanwhile.log
    fi
    return "$status"
}

# check PRESET [ctest option]...: runs its tests, under $launcher
launcher=()
check() {
    local preset=$1 log=build/$1/ctest.log skipped
    shift
    heading "test $preset"
    "${launcher[@]}" ctest --test-dir "build/$preset" --output-on-failure --no-tests=error --parallel "$jobs" "$@" | tee "$log"
    wait_for_meanwhile
    skipped=$(grep -h '^SKIP' "build/$preset/Testing/Temporary/LastTest.log" || true)
    if [[ -n $skipped ]]; then
        printf '\nNot everything was tested:\n%s\n\n' "$skipped"
    fi
    sed -n '/tests passed/,$p' "$log"
}

app/install-packages.sh test
install_onnxruntime
if [[ -w /dev/shm && -z ${TMPDIR:-} ]]; then
    export TMPDIR=/dev/shm   # tests of run folders wait for the disk most of their time
fi

build check all
if [[ $quick == no ]]; then
    meanwhile build asan unit_tests memory_tests property_tests golden_tests differential_tests command_tests
fi
check check "${long_tests[@]}"

if [[ ${#long_tests[@]} -eq 0 ]]; then
    build fuzz fuzz_readers
    check fuzz -L fuzz   # ten minutes for each reader of own data
    heading "lint, each source by itself"
    tests/lint.sh dev
fi

if [[ $quick == no ]]; then
    export GOSSIP_TEST_SEEDS=2   # random cases of the longest tests, which take ten times as long here
    meanwhile build tsan unit_tests property_tests command_tests
    check asan -L 'unit|memory|property|golden|differential|command' "${long_tests[@]}"

    # ThreadSanitizer cannot live with the wide address randomisation of newer kernels.
    if setarch "$(uname -m)" -R true 2>/dev/null; then
        launcher=(setarch "$(uname -m)" -R)
    fi
    meanwhile tests/lint.sh
    check tsan -L 'threads|command' "${long_tests[@]}"
fi
