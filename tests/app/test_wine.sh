#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Tries the Windows zip under Wine, from a Japanese folder on drive C, and then runs the engine's tests.
# app/packaging/windows/make-zip.sh --test runs it.
set -euo pipefail

fail() { echo "FAIL: $*" >&2; exit 1; }
cli() { wine gossiplab-*/bin/gossiplab-cli.exe "$@"; }

root=$PWD
export WINEDEBUG=-all WINEDLLOVERRIDES='mscoree,mshtml=;winedbg.exe='
export WINEQT_FORCE_STDERR_LOGGING=1   # Qt Test would otherwise report only to a debugger. Wine removes the prefix.
wineboot
work=$HOME/.wine/drive_c/users/$(id -un)/検査\ 表
rm -rf "$work"
mkdir "$work"
cd "$work"
zip=$root/build/$(ls "$root/build/windows/zip").zip
unzip -q "$zip"
mkdir linux
tar --extract --file "${zip/%-windows-x86_64.zip/-linux-x86_64.tar.gz}" --directory linux --strip-components 1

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
cli run 中断 --resume --quiet >/dev/null
cmp {対照,中断}/metrics.csv

echo "The text of the reports can be searched."
[[ $(pdftotext 報告-en.pdf -) == *misses* && $(pdftotext 報告-ja.pdf -) == *過検出* ]] || fail "a report lacks its text"

echo "The backbone is downloaded, and a study of images finds their defects."
cli models download dinov2-small --yes --quiet
mkdir -p 画像/{大阪,福岡}/{良品,不良}
seed=0
for folder in 画像/*/*; do
    awk -v folder="$folder" -v seed=$((++seed)) 'BEGIN { srand(seed)
        for (i = 0; i < 25; i++) {
            file = folder "/" i ".pgm"; x = 4 + 20 * rand(); y = 4 + 20 * rand()
            print "P2 28 28 255" >file
            for (p = 0; p < 28 * 28; p++) print (folder ~ /不良/ && (p % 28 - x) ^ 2 + (p / 28 - y) ^ 2 < 9 ? 20 : int(90 + 60 * rand())) >file
            close(file)
        } }'
done
cli study 画像 --quiet --out 画像の結果 >/dev/null
cli export 画像の結果 画像.onnx --site 大阪 --heat-map
[[ $(cli predict 画像.onnx 画像/福岡/不良 --quiet | grep -c '^NG') -gt 20 ]] || fail "the model misses the spots"

echo "A Windows PC joins a Linux leader, and the reverse."
GOSSIP_CLI=linux/bin/gossiplab-cli GOSSIP_WINDOWS_CLI=$(realpath gossiplab-*/bin/gossiplab-cli.exe) \
    python3 -B "$root/tests/engine/remote/test_windows_node.py"

echo "The engine's tests pass."
cd "$root"
cmake --build build/windows --parallel "$(nproc)"
# The long tests are left out as in tests/run.sh --all, and so are those that start Python or configure a Linux build.
WINEPATH="/opt/windows/bin;$(realpath "$work"/gossiplab-*/bin)" GOSSIP_TEST_SEEDS=3 \
    ctest --test-dir build/windows --output-on-failure --no-tests=error \
    --label-exclude 'stress|fuzz|slow' --exclude-regex 'pretrained|runs_export|without_'
