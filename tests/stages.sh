# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=bash disable=SC2154
# Runs named stages, and remembers how each has ended. tests/run.sh includes this file, and defines a function stage_NAME for
# each name in the array "stages", with underscores for hyphens. Results and logs are kept in $stage_folder.

# Prints what identifies the sources: the commit, and any change to it. Outside a repository, nothing can be resumed.
source_state() {
    local commit
    if ! commit=$(git rev-parse HEAD 2>/dev/null); then
        echo "unknown-$$"
        return
    fi
    { git diff HEAD; git ls-files --others --exclude-standard -z | xargs -0 --no-run-if-empty sha256sum; } | sha256sum |
        sed "s/^/$commit-/; s/ .*//"
}

# stage_result NAME: prints the result and the seconds of the stage, if it has run on these sources.
stage_result() {
    local state result seconds
    if [[ -e $stage_folder/$1.result ]] && read -r state result seconds <"$stage_folder/$1.result" && [[ $state == "$sources" ]]; then
        echo "$result $seconds"
    fi
}

# run_stage NAME
run_stage() {
    local began=$SECONDS result=passed status
    rm -f "$stage_folder/$1.result"
    printf '\n==== Stage %s\n' "$1"
    # Within a condition, the shell would let the stage go on after a command that has failed.
    set +e
    (set -e; "stage_${1//-/_}") 2>&1 | tee "$stage_folder/$1.log"
    status=${PIPESTATUS[0]}
    set -e
    if [[ $status != 0 ]]; then
        result=FAILED
    fi
    echo "$sources $result $((SECONDS - began))" >"$stage_folder/$1.result"
}

print_stage_table() {
    local name result seconds skipped
    printf '\n%-16s %-8s %7s %8s\n' Stage Result Minutes Skipped
    for name in "${stages[@]}"; do
        if read -r result seconds < <(stage_result "$name"); then
            skipped=$(grep -c '^SKIP' "$stage_folder/$name.log" || true)
            printf '%-16s %-8s %7d %8d\n' "$name" "$result" $(((seconds + 30) / 60)) "$skipped"
        else
            printf '%-16s %s\n' "$name" "not run"
        fi
    done
    echo "The logs are in $stage_folder."
}

# run_stages [NAME]...
# Runs the named stages or, without names, all that have not yet passed on these sources. Fails if any of them fails.
run_stages() {
    local name has_failed=no chosen=("$@")
    for name in "$@"; do
        if [[ " ${stages[*]} " != *" $name "* ]]; then
            echo "There is no stage \"$name\". The stages are: ${stages[*]}" >&2
            return 2
        fi
    done
    sources=$(source_state)
    mkdir -p "$stage_folder"
    if [[ $# == 0 ]]; then
        for name in "${stages[@]}"; do
            if [[ $(stage_result "$name") != passed* ]]; then
                chosen+=("$name")
            fi
        done
    fi
    trap 'print_stage_table; exit 130' INT TERM
    for name in "${chosen[@]}"; do
        run_stage "$name"
        if [[ $(stage_result "$name") != passed* ]]; then
            has_failed=yes
        fi
    done
    print_stage_table
    [[ $has_failed == no ]]
}
