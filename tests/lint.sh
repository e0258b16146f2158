#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Checks the format of C++ files, and runs clang-tidy on those of the product.
set -euo pipefail

usage() {
    cat <<'HELP'
usage: tests/lint.sh [COMMIT | --all | --format]

Checks the C++ files that differ from COMMIT (default: HEAD), including new ones, or else all of them. It builds nothing,
and takes about a quarter of a minute per file. The checks are in .clang-format and .clang-tidy.
With --format, it checks only the format, of all files.
HELP
}

all_files() { find app datasets engine tests ui -name '*.h' -o -name '*.cpp'; }

# Reads the names of the files from its input.
check_format() {
    if clang-format --version | grep -q 'version 14\.'; then
        xargs clang-format --dry-run -Werror
    else
        echo "The format is not checked: versions of clang-format other than 14 format differently."
    fi
}

cd "$(dirname "${BASH_SOURCE[0]}")/.."
base=${1:-HEAD}
case "$base" in
    -h | --help) usage; exit 0 ;;
    --format) check_format <<<"$(all_files)"; exit ;;
    --all) listed=$(all_files) ;;
    -*) usage >&2; exit 2 ;;
    *) listed=$(git diff --name-only --diff-filter=d "$base" -- '*.h' '*.cpp' &&
        git ls-files --others --exclude-standard -- '*.h' '*.cpp') ;;
esac
if [[ -z $listed ]]; then
    echo "No C++ file differs from $base."
    exit 0
fi

app/install-packages.sh lint
status=0
check_format <<<"$listed" || status=1

cmake --preset lint --log-level=WARNING >/dev/null
checked=()
for file in $listed; do
    # A source that this system does not compile, such as that for Windows, cannot be parsed here.
    if [[ $file != tests/* ]] && { [[ $file == *.h ]] || grep -qF "\"$PWD/$file\"" build/lint/compile_commands.json; }; then
        checked+=("$file")
    fi
done
xargs --no-run-if-empty --max-args=1 --max-procs="$(nproc)" clang-tidy-19 --quiet -p build/lint <<<"${checked[*]}" || status=1
if [[ $status == 0 ]]; then
    echo "No findings in $(wc -l <<<"$listed") files."
fi
exit $status
