#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Installs what is missing, builds the project and runs its tests.
set -euo pipefail

usage() {
    cat <<'HELP'
usage: tests/run.sh [--all | --full] [--stress]
       tests/run.sh --asan

Without options, it extends the build of app/start.sh and runs the quick tests, each on one random seed: the algorithms, and
a user's journeys through the window and the command line. That takes about five minutes on two cores.

  --all     the format check and every test that needs no more than a few minutes, each on three seeds
  --full    also all seeds, the packages, the exchange with PyTorch, the C++ example of an export (which needs micromamba) and
            the other slow tests; then a build without unity, AddressSanitizer and UndefinedBehaviorSanitizer, clang-tidy,
            and ThreadSanitizer
  --stress  also the long tests (labels stress and fuzz) and the libFuzzer targets, which take hours
  --asan    only the tests of --all that run our C++ code, with AddressSanitizer and UndefinedBehaviorSanitizer

tests/lint.sh checks just the files that you have changed.
HELP
}

all=no
asan=no
full=no
stress=no
for argument in "$@"; do
    case "$argument" in
        -h | --help) usage; exit 0 ;;
        --all) all=yes ;;
        --asan) asan=yes ;;
        --full) all=yes full=yes ;;
        --stress) all=yes stress=yes ;;
        *) usage >&2; exit 2 ;;
    esac
done

cd "$(dirname "${BASH_SOURCE[0]}")/.."
jobs=$(nproc)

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

# The real weights of the backbone are fetched once, with our own command. Without them some tests skip, except in CI.
download_backbone() {
    heading "pretrained backbone"
    if ! XDG_DATA_HOME=$PWD/build/pretrained XDG_DATA_DIRS=$PWD/build/pretrained \
        build/release/bin/gossiplab-cli models download dinov2-small --yes --quiet; then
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

# run_sanitized PRESET [CTEST OPTION]...
# It uses fewer random cases, because sanitized code is about ten times slower.
run_sanitized() {
    build "$1"
    GOSSIP_TEST_SEEDS=2 run_tests "$@"
}

# count_tests [CTEST OPTION]...
count_tests() {
    ctest --test-dir build/release --show-only "$@" | sed -n 's/^Total Tests: //p'
}

if [[ -w /dev/shm && -z ${TMPDIR:-} ]]; then
    export TMPDIR=/dev/shm   # Tests of run folders otherwise spend most of their time waiting for the disk.
fi
not_by_default='stress|fuzz|slow|package'

if [[ $asan == yes ]]; then
    app/install-packages.sh full
    run_sanitized asan -L 'unit|command|gui' -LE "$not_by_default"
    exit 0
fi

if [[ $all == no ]]; then
    app/install-packages.sh test
    export GOSSIP_TEST_SEEDS=${GOSSIP_TEST_SEEDS:-1}
    build release --target gossiplab gossiplab-cli quick_tests
    run_tests release -L quick -LE "$not_by_default"
    cat <<LEFT_OUT

Left out: further seeds, the format check, and $(count_tests -LE "quick|$not_by_default") tests of data formats, run folders, comparisons, studies, reports,
the single pages and commands, and several PCs. tests/run.sh --all runs them; see --help for the slow ones.
LEFT_OUT
    exit 0
fi

excluded=none
if [[ $stress == no ]]; then
    excluded='stress|fuzz'
fi
if [[ $full == yes || $stress == yes ]]; then
    app/install-packages.sh full
    install_safetensors
    install_cpp_onnxruntime
    targets=(all benchmarks)
else
    app/install-packages.sh test
    excluded=$not_by_default
    targets=(all)
    export GOSSIP_TEST_SEEDS=${GOSSIP_TEST_SEEDS:-3}
fi
selection=(-LE "$excluded")
install_onnxruntime

heading "format"
tests/lint.sh --format
build release --target gossiplab "${targets[@]}"   # Naming the window makes a missing Qt an error.
download_backbone
run_tests release "${selection[@]}"

if [[ $stress == yes ]]; then
    build fuzz
    run_tests fuzz -L fuzz
fi

if [[ $full == yes ]]; then
    build dev --target gossiplab gossiplab-cli gossiplab-bench   # Finds missing includes, which a unity build hides.

    run_sanitized asan -L 'unit|command|gui' -LE "$excluded|package"   # The packages hold what users install.

    heading "clang-tidy"
    tests/lint.sh --all

    run_sanitized tsan -L threads "${selection[@]}"
fi
