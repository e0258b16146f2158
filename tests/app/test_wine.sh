#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Tries the Windows zip under Wine, from a Japanese folder on drive C. app/packaging/windows/make-zip.sh --test runs it.
set -euo pipefail

fail() { echo "FAIL: $*" >&2; exit 1; }
cli() { wine gossiplab-*/bin/gossiplab-cli.exe "$@"; }

root=$PWD
export WINEDEBUG=-all WINEDLLOVERRIDES='mscoree,mshtml=;winedbg.exe='
wineboot
work=$HOME/.wine/drive_c/users/$(id -un)/検査\ 表
rm -rf "$work"
mkdir "$work"
cd "$work"
unzip -q "$root/build/$(ls "$root/build/windows/zip").zip"

echo "A study of a table in CP932 is exported in every format and in both languages."
awk 'BEGIN { srand(1); print "拠点,幅,高さ,判定"
    for (i = 0; i < 400; i++) print (i % 2 ? "大阪" : "福岡") "," rand() + 0.8 * !(i % 5) "," rand() "," (i % 5 ? "良品" : "不良") }' |
    iconv -f UTF-8 -t CP932 >部品.csv
cli study 部品.csv --quiet --out 結果
for language in en ja; do
    for format in pdf xlsx; do
        cli export 結果 報告-$language.$format --language $language
    done
    unzip -tq 報告-$language.xlsx
done
cli export 結果 スコア.csv
cli export 結果 モデル.onnx --site 大阪
[[ $(cli predict モデル.onnx 部品.csv --quiet | grep -c '^NG.*不良') -gt 60 ]] || fail "the model misses the defects"
if grep -ai 'users[\\/]' モデル.onnx* スコア.csv >/dev/null; then
    fail "a shared file names the user's folder"
fi

echo "A second writer is refused, and a killed run ends like one that was never killed."
run=(run three-factories --quiet --set clock=simulated --set checkpoint.every_s=1)
cli "${run[@]}" --out 対照 >/dev/null
wine gossiplab-*/bin/gossiplab-cli.exe "${run[@]}" --out 中断 &
until [[ -e 中断/checkpoint/state ]]; do
    kill -0 $!
    sleep 0.02
done
kill -STOP $!
[[ $(cli run 中断 --resume 2>&1) == *"being written by gossiplab-cli"* ]] || fail "two writers share a folder"
kill -KILL $!
wait
cli run 中断 --resume --quiet
cmp {対照,中断}/metrics.csv

echo "The text of the reports can be searched."
[[ $(pdftotext 報告-en.pdf -) == *misses* && $(pdftotext 報告-ja.pdf -) == *過検出* ]] || fail "a report lacks its text"
