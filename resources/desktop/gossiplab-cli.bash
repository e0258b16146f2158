# SPDX-License-Identifier: GPL-3.0-or-later
# Completion for bash. Commands, options, scenarios and lists are asked of the program itself.
_gossiplab_cli_ids()
{
    "$@" --json 2>/dev/null | sed -n 's/^    "id": "\(.*\)",/\1/p'
}

_gossiplab_cli()
{
    local cur prev words cword command=""
    _init_completion || return
    [[ $cword -gt 1 && ${words[1]} != -* ]] && command=${words[1]}

    case "$command $prev" in
        predict\ --out | predict\ -o)
            _filedir
            return
            ;;
        *\ --out | *\ -o)
            _filedir -d
            return
            ;;
        *\ --data | data\ --csv | data\ --scenario)
            _filedir
            return
            ;;
        compare\ --protocols)
            # Everything before the last comma stays as it was typed.
            local done=""
            [[ $cur == *,* ]] && done=${cur%,*},
            COMPREPLY=($(compgen -P "$done" -W "$(_gossiplab_cli_ids "$1" list protocols)" -- "${cur##*,}"))
            compopt -o nospace
            return
            ;;
        export\ --title | export\ --author | export\ --company)
            return
            ;;
        run\ --log-level)
            COMPREPLY=($(compgen -W "debug info warning error off" -- "$cur"))
            return
            ;;
        *\ --rule)
            _filedir '@(lua|json)'
            return
            ;;
        *\ --prices)
            _filedir json
            return
            ;;
        *\ --set)
            COMPREPLY=($(compgen -S = -W "$(_gossiplab_cli_ids "$1" list keys)" -- "$cur"))
            compopt -o nospace
            return
            ;;
        *\ -j | *\ --jobs | *\ --seed | *\ --seeds | *\ --threads | *\ --workers | *\ --threshold | *\ --language | *\ --model | *\ --pcs)
            return
            ;;
    esac
    if [[ $cur == -* ]]; then
        local names='s/^  \(-., \|    \)\(--[a-z-]*\(, --[a-z-]*\)*\).*/\2/p'
        COMPREPLY=($(compgen -W "$("$1" $command --help 2>/dev/null | sed -n "/^Options:/,/^\$/$names" | tr -d ,)" -- "$cur"))
        return
    fi
    case $command in
        "" | help) COMPREPLY=($(compgen -W "$("$1" --help | sed -n '/^Commands:/,/^$/s/^  \([a-z]*\) .*/\1/p')" -- "$cur")) ;;
        run)
            _filedir json
            COMPREPLY+=($(compgen -W "$(_gossiplab_cli_ids "$1" list scenarios)" -- "$cur"))
            ;;
        compare)
            _filedir json
            COMPREPLY+=($(compgen -W "$(_gossiplab_cli_ids "$1" list scenarios) $(_gossiplab_cli_ids "$1" list comparisons)" -- "$cur"))
            ;;
        list) [[ $prev != lessons ]] && COMPREPLY=($(compgen -W "scenarios comparisons keys protocols models topologies datasets lessons" -- "$cur")) || _filedir -d ;;
        models)
            case $cword in
                2) COMPREPLY=($(compgen -W "download install" -- "$cur")) ;;
                3) COMPREPLY=($(compgen -W "$(_gossiplab_cli_ids "$1" models)" -- "$cur")) ;;
                *) _filedir safetensors ;;
            esac
            ;;
        study | data | predict | export) _filedir ;;
    esac
} && complete -F _gossiplab_cli gossiplab-cli
