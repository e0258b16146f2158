#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Installs what is missing, builds the project and runs its tests.
set -euo pipefail

usage() {
    cat <<'HELP'
usage: tests/run.sh [--full] [--stress]

Without options: the format check, the build that app/start.sh makes too, and the quick tests with a few seeds each.

  --full    also all seeds, the packages, the exchange with PyTorch and the other slow tests; then a build without unity,
            AddressSanitizer and UndefinedBehaviorSanitizer, clang-tidy, and ThreadSanitizer
  --stress  also the long tests (labels stress and fuzz) and the libFuzzer targets, which take hours
HELP
}

full=no
stress=no
for argument in "$@"; do
    case "$argument" in
        -h | --help) usage; exit 0 ;;
        --full) full=yes ;;
        --stress) stress=yes ;;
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

# The real weights of the backbone are fetched once, with our own command. Without them some tests skip, except in CI.
download_backbone() {
    heading "pretrained backbone"
    if ! XDG_DATA_HOME=$PWD/build/pretrained XDG_DATA_DIRS=$PWD/build/pretrained \
        build/release/bin/gossiplab-cli models download dinov2-small --yes --quiet; then
        [[ -z ${CI:-} ]]
    fi
}

check_format() {
    heading "format"
    if clang-format --version | grep -q 'version 14\.'; then
        find app datasets engine tests ui \( -name '*.h' -o -name '*.cpp' \) -print0 | xargs -0 clang-format --dry-run -Werror
    else
        echo "Skipped: versions of clang-format other than 14 format differently."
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

excluded=none
if [[ $stress == no ]]; then
    excluded='stress|fuzz'
fi
if [[ $full == yes || $stress == yes ]]; then
    app/install-packages.sh full
    install_safetensors
    targets=(all benchmarks)
else
    app/install-packages.sh test
    excluded+='|slow|package'
    targets=(all)
    export GOSSIP_TEST_SEEDS=${GOSSIP_TEST_SEEDS:-3}
fi
selection=(-LE "$excluded")
install_onnxruntime
if [[ -w /dev/shm && -z ${TMPDIR:-} ]]; then
    export TMPDIR=/dev/shm   # Tests of run folders otherwise spend most of their time waiting for the disk.
fi

check_format
build release --target gossiplab "${targets[@]}"   # Naming the window makes a missing Qt an error.
download_backbone
run_tests release "${selection[@]}"

if [[ $stress == yes ]]; then
    build fuzz
    run_tests fuzz -L fuzz
fi

if [[ $full == yes ]]; then
    build dev --target gossiplab gossiplab-cli gossiplab-bench   # Finds missing includes, which a unity build hides.

    export GOSSIP_TEST_SEEDS=2   # Fewer random cases, because sanitized code is about ten times slower.
    build asan
    run_tests asan -L 'unit|property|differential|command|gui|fuzz|stress' "${selection[@]}"

    heading "clang-tidy"
    run-clang-tidy -quiet -p build/asan -j "$jobs" "^$PWD/(build/asan/)?(app|datasets|engine|ui)/(?!.*(pch|qrc_|mocs_))"

    build tsan
    run_tests tsan -L threads "${selection[@]}"
fi
