# SPDX-License-Identifier: GPL-3.0-or-later
# Completion for bash. Commands, options, scenarios and lists are asked of the program itself.
_gossiplab_cli()
{
    local cur prev words cword command=""
    _init_completion || return
    [[ $cword -gt 1 && ${words[1]} != -* ]] && command=${words[1]}

    case "$command $prev" in
        *\ --out)
            _filedir -d
            return
            ;;
        *\ --join | *\ --data | *\ --net | data\ --csv | data\ --scenario)
            _filedir
            return
            ;;
        race\ --protocols)
            # Everything before the last comma stays as it was typed.
            local done=""
            [[ $cur == *,* ]] && done=${cur%,*},
            COMPREPLY=($(compgen -P "$done" -W "$("$1" list protocols --json 2>/dev/null | sed -n 's/^    "id": "\(.*\)",/\1/p')" -- "${cur##*,}"))
            compopt -o nospace
            return
            ;;
        report\ --title | report\ --author | report\ --company)
            return
            ;;
        run\ --log-level)
            COMPREPLY=($(compgen -W "debug info warning error off" -- "$cur"))
            return
            ;;
        *\ --prices)
            _filedir json
            return
            ;;
        *\ --set | *\ --seed | *\ --seeds | *\ --shard | *\ --threads | *\ --workers | *\ --machine-hour | *\ --gigabyte | *\ --currency | *\ --threshold | *\ --language | *\ --model)
            return
            ;;
    esac
    if [[ $cur == -* ]]; then
        COMPREPLY=($(compgen -W "$(_parse_help "$1" "$command --help")" -- "$cur"))
        return
    fi
    case $command in
        "") COMPREPLY=($(compgen -W "$("$1" --help | sed -n '/^Subcommands:/,/^$/s/^  \([a-z]*\) .*/\1/p')" -- "$cur")) ;;
        run | race)
            _filedir json
            COMPREPLY+=($(compgen -W "$("$1" run --help | sed -n '/^  SCENARIO /{s/.*: //; s/, / /g; p}')" -- "$cur"))
            ;;
        sweep) _filedir json ;;  # which also offers folders
        list) COMPREPLY=($(compgen -W "protocols models topologies datasets" -- "$cur")) ;;
        lesson) [[ $cword -eq 2 ]] && COMPREPLY=($(compgen -W "check answers worksheet guesses" -- "$cur")) || _filedir ;;
        net) [[ $cword -eq 2 ]] && COMPREPLY=($(compgen -W "init invite revoke" -- "$cur")) ;;
        control) [[ $prev != start ]] && COMPREPLY=($(compgen -W "start resume stop fault status" -- "$cur")) || _filedir json ;;
        cost | diagnostics) _filedir -d ;;
        study | data | predict | report | export | show) _filedir ;;
    esac
} && complete -F _gossiplab_cli gossiplab-cli
