#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Installs what is missing, builds the project and runs its tests.
set -euo pipefail

usage() {
    cat <<'HELP'
usage: tests/run.sh [--all | --full [STAGE]... | --stress | --stages]

Without options, it extends the build of app/start.sh and runs the quick tests, each on one random seed: the algorithms, and
a user's journeys through the window and the command line. That takes about five minutes on two cores.

  --all     the format check and every test that needs no more than a few minutes, on three seeds and with the assertions on
  --full    the stages below. It goes on after a failure, and ends with a table. On the same sources, it resumes with the
            stages that have not passed. Stages that are named are run in any case, and alone.
  --stress  the long tests (labels stress and fuzz) and the libFuzzer targets, which take hours
  --stages  prints the names of the stages

  tests        the format check, and the tests of --all on all seeds and with PyTorch
  slow         the slow tests: several PCs, MPI, many seeds, and the C++ example of an export (which needs micromamba)
  packages     the package and the tarball
  no-unity     a debug build that compiles each source by itself, which finds missing includes
  asan         AddressSanitizer and UndefinedBehaviorSanitizer on the quick and threaded tests, and those of every reader
  asan-window  the same for the window
  tsan         ThreadSanitizer on the threaded tests
  tsan-window  the same for the window
  tidy         clang-tidy on the product
  tidy-tests   clang-tidy on the tests
  types        mypy on the Python source

tests/lint.sh checks just the files that you have changed.
HELP
}

stages=(tests slow packages no-unity asan asan-window tsan tsan-window tidy tidy-tests types)
stage_folder=build/stages

cd "$(dirname "${BASH_SOURCE[0]}")/.."
jobs=$(nproc)
source tests/stages.sh

heading() { printf '\n== %s (after %d s)\n' "$*" "$SECONDS"; }

# Exported models are checked with onnxruntime and OpenCV, which share no code with ours, and decoded images with
# Pillow and tifffile. The manual's example needs pandas and Matplotlib. Without them those tests skip, except in CI.
install_onnxruntime() {
    heading "onnxruntime"
    if ! { /usr/bin/python3 -m venv build/venv && build/venv/bin/pip install --quiet -r tests/support/requirements.txt; }; then
        echo "The packages in tests/support/requirements.txt could not be installed from PyPI." >&2
        [[ -z ${CI:-} ]]
    fi
}

# The exchange of weights is checked with Debian's PyTorch, because the one on PyPI brings gigabytes of CUDA libraries.
# It has its own environment, since it needs Debian's NumPy. Without it those tests skip, except in CI.
install_safetensors() {
    heading "safetensors"
    if ! { /usr/bin/python3 -m venv --system-site-packages build/venv-torch &&
        build/venv-torch/bin/pip install --quiet safetensors==0.5.3 && build/venv-torch/bin/python -c 'import safetensors.torch'; }; then
        echo "safetensors could not be installed from PyPI." >&2
        [[ -z ${CI:-} ]]
    fi
}

# The C++ example of an export is built with conda-forge's ONNX Runtime, because Debian 12 has none. Without micromamba
# that test skips, except in CI.
install_cpp_onnxruntime() {
    heading "ONNX Runtime for C++"
    if [[ ! -e build/onnxruntime/lib/libonnxruntime.so ]] &&
        ! micromamba create --yes --quiet --prefix "$PWD/build/onnxruntime" --channel conda-forge 'onnxruntime-cpp=1.24.2=*cpu'; then
        echo "onnxruntime-cpp could not be installed from conda-forge with micromamba." >&2
        [[ -z ${CI:-} ]]
    fi
}

# download_backbone PRESET
# The real weights of the backbone are fetched once, with our own command. Without them some tests skip, except in CI.
download_backbone() {
    heading "pretrained backbone"
    if ! XDG_DATA_HOME=$PWD/build/pretrained XDG_DATA_DIRS=$PWD/build/pretrained \
        "build/$1/bin/gossiplab-cli" models download dinov2-small --yes --quiet; then
        [[ -z ${CI:-} ]]
    fi
}

# build PRESET [CMAKE OPTION]...
# A warning fails here and not through -Werror, so that users with other compilers can share the same build.
build() {
    heading "build $1"
    cmake --preset "$1" --log-level=WARNING >/dev/null
    cmake --build --preset "$@" --parallel "$jobs" | tee "build/$1/build.log"
    if grep ': warning: ' "build/$1/build.log" >&2; then
        exit 1
    fi
}

# run_tests PRESET [CTEST OPTION]...
run_tests() {
    local preset=$1 skipped
    shift
    heading "test $preset"
    ctest --test-dir "build/$preset" --output-on-failure --no-tests=error --parallel "$jobs" "$@" | tee "build/$preset/ctest.log"
    skipped=$(grep -h '^SKIP' "build/$preset/Testing/Temporary/LastTest.log" || true)
    if [[ -n $skipped ]]; then
        printf '\nNot everything was tested:\n%s\n\n' "$skipped"
        sed -n '/tests passed/,$p' "build/$preset/ctest.log"
    fi
}

# count_tests [CTEST OPTION]...
count_tests() {
    ctest --test-dir build/release --show-only "$@" | sed -n 's/^Total Tests: //p'
}

not_by_default='stress|fuzz|slow|package'

# build_everything [TARGET]...
build_everything() {
    install_onnxruntime
    build release --target gossiplab all "$@"   # Naming the window makes a missing Qt an error.
    download_backbone release
}

check_format() {
    heading "format"
    tests/lint.sh --format
}

# run_sanitized PRESET TARGET [CTEST OPTION]...
# It uses one random case, because sanitized code is about ten times slower.
run_sanitized() {
    app/install-packages.sh full
    install_onnxruntime
    build "$1" --target gossiplab-cli "$2"
    download_backbone "$1"
    GOSSIP_TEST_SEEDS=1 run_tests "$1" "${@:3}"
}

run_quick_tests() {
    app/install-packages.sh test
    export GOSSIP_TEST_SEEDS=${GOSSIP_TEST_SEEDS:-1}
    build release --target gossiplab gossiplab-cli quick_tests
    run_tests release -L quick -LE "$not_by_default"
    cat <<LEFT_OUT

Left out: further seeds, the format check, and $(count_tests -LE "quick|$not_by_default") tests of data formats, run folders, comparisons, studies, reports,
the single pages and commands, and several PCs. tests/run.sh --all runs them; see --help for the slow ones.
LEFT_OUT
}

run_all_tests() {
    app/install-packages.sh test
    export GOSSIP_TEST_SEEDS=${GOSSIP_TEST_SEEDS:-3} GOSSIP_ASSERTIONS=ON
    check_format
    build_everything
    run_tests release -LE "$not_by_default"
}

run_stress_tests() {
    app/install-packages.sh full
    build_everything
    run_tests release -L 'stress|fuzz'
    build fuzz
    run_tests fuzz -L fuzz
}

# --- The stages of --full. Each builds what it needs, so that it can run alone. ---

stage_tests() {
    app/install-packages.sh full
    export GOSSIP_ASSERTIONS=ON
    check_format
    install_safetensors
    build_everything benchmarks
    run_tests release -LE "$not_by_default"
}

stage_slow() {
    app/install-packages.sh full
    export GOSSIP_ASSERTIONS=ON
    install_cpp_onnxruntime
    build_everything
    run_tests release -L slow
}

stage_packages() {
    app/install-packages.sh full
    build_everything
    run_tests release -L package
}

stage_no_unity() {
    app/install-packages.sh full
    build dev --target gossiplab gossiplab-cli gossiplab-bench
}

# The label fuzz stays in, because those tests feed a reader with damaged input.
stage_asan() { run_sanitized asan headless_tests -L 'unit|command' -L 'quick|threads|reader' -LE 'stress|slow|package'; }
stage_asan_window() { run_sanitized asan window_tests -L gui -L 'quick|threads|reader' -LE 'stress|slow|package'; }
stage_tsan() { run_sanitized tsan headless_tests -L 'unit|command' -L threads -LE "$not_by_default"; }
stage_tsan_window() { run_sanitized tsan window_tests -L gui -L threads -LE "$not_by_default"; }
stage_tidy() { tests/lint.sh --all; }
stage_tidy_tests() { tests/lint.sh --tests; }
stage_types() { tests/lint.sh --types; }

if [[ -w /dev/shm && -z ${TMPDIR:-} ]]; then
    export TMPDIR=/dev/shm   # Tests of run folders otherwise spend most of their time waiting for the disk.
fi

if [[ $# -gt 1 && $1 != --full ]]; then
    usage >&2
    exit 2
fi
case "${1:-}" in
    "") run_quick_tests ;;
    --all) run_all_tests ;;
    --full) run_stages "${@:2}" ;;
    --stress) run_stress_tests ;;
    --stages) printf '%s\n' "${stages[@]}" ;;
    -h | --help) usage ;;
    *) usage >&2; exit 2 ;;
esac
