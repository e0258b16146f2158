#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# What clang finds in the sources without running them: their form, the checks of .clang-tidy, and who reads or writes
# what without its lock (engine/include/gossip/mutex.h).
# usage: tests/lint.sh [PRESET]   "check" reads sources several at a time; "dev" each by itself, which takes three times
# as long and shows what one forgot to include.
set -euo pipefail

cd "$(dirname "${BASH_SOURCE[0]}")/.."

preset=${1:-check}

if clang-format --version | grep -q 'version 14\.'; then
    echo "-- clang-format"
    find app datasets engine tests ui \( -name '*.h' -o -name '*.cpp' \) -print0 | xargs -0 clang-format --dry-run -Werror
else
    echo "-- clang-format: passed over, as other versions than 14 format differently"
fi

echo "-- clang-tidy"
# Of the window only the room in which threads meet: its other sources would take as long as all else together.
only_watched() {
    local watched="$PWD/(app|datasets|engine|ui/bridge)/.*\.cpp" source flags
    while read -r source flags; do
        if [[ $source =~ $watched ]] || grep -sqE "$watched" "$source"; then
            printf '%s %s\n' "$source" "$flags"
        fi
    done
}
# The compiler's own flags, without the header that GCC has precompiled, and with assertions.
cmake --preset "$preset" --log-level=ERROR >/dev/null
sed -nE 's/^ *"command": "[^ ]+ (.*) -o [^ ]+ -c ([^ ]+)",$/\2 -- \1/p' "build/$preset/compile_commands.json" |
    only_watched |
    sed -E 's/\\(.)/\1/g; s/ -Winvalid-pch//; s/ -DNDEBUG//; s/ -include [^ ]+cmake_pch\.hxx//' |
    sed 's/^/clang-tidy --quiet /; s/$/ -Wthread-safety -Wno-unknown-warning-option/' |
    xargs -d '\n' -P "$(nproc)" -n 1 sh -c 2> >(grep -v 'warnings generated' >&2)
