#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Checks the format of C++ files, runs clang-tidy on them, and checks the types in Python source.
set -euo pipefail

usage() {
    cat <<'HELP'
usage: tests/lint.sh [COMMIT | --recent | --all | --tests | --format | --types]

Checks the C++ files that differ from COMMIT (default: HEAD), including new ones. It compiles nothing. The checks are in
.clang-format and .clang-tidy.
With --recent, it checks the files that the last three days of commits have touched, counted back from the newest commit.
With --all, it checks the whole product, and with --tests all tests.
With --format, it checks only the format, of all files.
With --types, it runs mypy on the Python files that tests/untyped-python.txt does not name.
HELP
}

all_files() { find app datasets engine tests ui -name '*.h' -o -name '*.cpp'; }

# Reads the names of the files from its input.
check_format() {
    if clang-format --version | grep -q 'version 14\.'; then
        xargs clang-format --dry-run -Werror
    else
        echo "The format is not checked: versions of clang-format other than 14 format differently." >&2
        [[ -z ${CI:-} ]]
    fi
}

check_types() {
    local typed
    mapfile -t typed < <(find app datasets engine resources tests ui -name '*.py' | grep -vEf <(grep -v '^#' tests/untyped-python.txt))
    app/install-packages.sh lint
    if [[ ${#typed[@]} -gt 0 ]]; then
        /usr/bin/mypy --strict --ignore-missing-imports --follow-imports=skip --cache-dir=build/mypy "${typed[@]}"
    fi
    echo "No type errors in ${#typed[@]} Python files."
}

changed_files() {
    git diff --name-only --diff-filter=d "$1" -- '*.h' '*.cpp' && git ls-files --others --exclude-standard -- '*.h' '*.cpp'
}

# Without the history, as in a shallow clone, every file counts as recent.
recent_files() {
    local base
    base=$(git rev-list -1 --before="@$(($(git log -1 --format=%ct) - 3 * 86400))" HEAD)
    if [[ -n $base ]]; then changed_files "$base"; else all_files; fi
}

# source_of FILE: prints FILE or, for a header, a source that includes it. The nearest is the first in this order.
source_of() {
    local file=$1
    while [[ $file == *.h && ! -e ${file%.h}.cpp ]]; do
        file=$(grep -rlF --include='*.cpp' --include='*.h' "#include \"$file\"" "${file%/*}" engine datasets ui app tests | sed -n 1p)
    done
    echo "${file%.*}.cpp"
}

# Reads the names of the files from its input. Parsing the headers takes much of the time, so the files of a module are checked
# together: as its unit of a unity build, from which the other sources are removed.
tidy() {
    local build=build/lint file unit
    cmake --preset lint --log-level=WARNING >/dev/null || return
    # The tests and the modules of the window include what moc generates.
    ninja -C $build -t targets all | grep -oP '^\w+_autogen(?=:)' | xargs ninja -C $build >/dev/null || return
    while read -r file; do echo "$PWD/$(source_of "$file")"; done >$build/sources
    grep -oP '"file": "\K[^"]+' $build/compile_commands.json | grep -vE '/qrc_|_autogen/' | sort -u | while read -r unit; do
        if [[ $unit == "$PWD/$build/"* ]] && grep -Ff $build/sources "$unit" >$build/unit; then
            cp $build/unit "$unit"
        elif ! grep -qxF "$unit" $build/sources; then
            continue
        fi
        # A unit lies in the build folder, from where the configuration of the tests would not be found.
        if [[ $unit =~ ^"$PWD"/($build/)?tests/ ]]; then echo --config-file=tests/.clang-tidy; else echo --config-file=.clang-tidy; fi
        echo "$unit"
    done | xargs --no-run-if-empty --delimiter='\n' --max-args=2 --max-procs="$(nproc)" \
        clang-tidy-22 --quiet --extra-arg="--gcc-install-dir=$(g++ -print-file-name=)" -p $build
}

cd "$(dirname "${BASH_SOURCE[0]}")/.."
base=${1:-HEAD}
case "$base" in
    -h | --help) usage; exit 0 ;;
    --format) check_format <<<"$(all_files)"; exit ;;
    --types) check_types; exit ;;
    --recent) listed=$(recent_files) ;;
    --all) listed=$(all_files | grep -v '^tests/') ;;
    --tests) listed=$(all_files | grep '^tests/') ;;
    -*) usage >&2; exit 2 ;;
    *) listed=$(changed_files "$base") ;;
esac
if [[ -z $listed ]]; then
    echo "No C++ file has changed."
    exit 0
fi

app/install-packages.sh lint
status=0
check_format <<<"$listed" || status=1
tidy <<<"$listed" || status=1
if [[ $status == 0 ]]; then
    echo "No findings in $(wc -l <<<"$listed") files."
fi
exit $status
