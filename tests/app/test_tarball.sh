#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Packs the build folder $1, and uses the tarball as an ordinary user in a chroot that has only a static sh and readlink.
set -euo pipefail
umask 022

skip() { echo "SKIP   : test_tarball $*"; exit 77; }
fail() { echo "FAIL: $*" >&2; exit 1; }

for tool in busybox dpkg-query Xvfb xwininfo pdftotext; do
    command -v $tool >/dev/null || skip "$tool is missing"
done
if [[ $EUID -ne 0 ]] || ! unshare --mount --pid --fork --mount-proc true; then
    skip "only root can make a chroot"
fi
# In namespaces of its own, the test leaves neither mounts nor processes behind. /dev/shm may forbid execution.
if [[ $# -eq 1 ]]; then
    work=$(mktemp -d -p /var/tmp)
    trap 'rm -rf --one-file-system "$work"' EXIT
    unshare --mount --pid --fork --kill-child --mount-proc "$0" "$1" "$work"
    exit
fi
work=$2
bare=$work/bare
home=$bare/home/user
lab="/home/user/my programs"

make_bare_system() {
    mkdir -p "$bare"/{proc,dev,tmp,usr/bin} "$bare$lab"
    ln -s usr/bin "$bare"
    chmod 1777 "$bare/tmp"
    mount -t proc proc "$bare/proc"
    mount --bind /dev "$bare/dev"
    install "$(command -v busybox)" "$bare/bin/sh"
    ln -s sh "$bare/bin/readlink"
}

as_user() {
    env -i HOME=/home/user PATH=/home/user:/usr/bin LANG=C.UTF-8 DISPLAY="${display:-}" QT_IM_MODULE=fcitx \
        "$(command -v chroot)" --userspec=12345:12345 "$bare" /bin/sh -c 'cd && exec "$@"' sh "$@"
}

wait_until() {
    local deadline=$((SECONDS + 60))
    until "$@"; do
        ((SECONDS < deadline)) || fail "timed out: $*"
        sleep 0.1
    done
}

# Qt also creates helper windows, which are never shown.
has_window() {
    local id
    for id in $(xwininfo -display "$display" -root -children | awk '/"gossiplab"/ { print $1 }'); do
        [[ $(xwininfo -display "$display" -id "$id") == *IsViewable* ]] && return
    done
    return 1
}

window_has_loaded() { grep -qs "$lab/plugins/$1" /proc/[0-9]*/maps; }

make_bare_system
tarball=$("$(dirname "$0")/../../app/packaging/make-tarball.sh" "$1" "$work")
tar --extract --file "$tarball" --directory "$bare$lab" --strip-components=1
ln -s "$lab"/bin/gossiplab{,-cli} "$home"
chown 12345:12345 "$home"

echo "The licenses of the bundled libraries and fonts are included."
for license in 'libqt6core6*.copyright' 'libdnnl*.copyright' fonts-noto-cjk.copyright common-licenses/GPL-3 \
    fcitx5-frontend-qt6.copyright 'libfcitx5-qt6*.copyright'; do
    compgen -G "$bare$lab/share/doc/gossiplab/bundled/$license" >/dev/null || fail "$license is missing"
done

echo "A run ends in a Japanese PDF with an embedded Japanese font."
as_user gossiplab-cli run iid-reference --quiet --set dataset.id=stripes --set stop.epochs=1 --out run
as_user gossiplab-cli export run report.pdf --language ja
[[ $(pdftotext "$home/report.pdf" -) == *正解率* ]] || fail "the report has no Japanese text"
[[ $(pdffonts "$home/report.pdf") == *NotoSansCJKjp* ]] || fail "the report has no Japanese font"

echo "A table in CP932 is read."
{ echo 幅,判定; printf '1.%s,良品\n' {10..40}; printf '2.%s,不良\n' {10..40}; } | iconv -f UTF-8 -t CP932 >"$home/table.csv"
[[ $(as_user gossiplab-cli data table.csv --quiet) == *良品* ]] || fail "the table was not decoded"

echo "A viewer gets the user's environment. The launcher is tried with a program that only opens a file."
printf '#!/bin/sh\nexport -p\n' | install /dev/stdin "$bare/bin/xdg-open"
printf '#!/bin/sh\nxdg-open report.pdf\n' | install /dev/stdin "$bare$lab/libexec/opener"
cp "$bare$lab"/bin/{gossiplab,opener}
environment=$(as_user "$lab/bin/opener")
[[ $environment == *LANG=* && $environment != *"$lab"* ]] || fail "the viewer got: $environment"

echo "JPEG images are imported. They are different strips of the report's first page."
mkdir -p "$home"/images/{0,1}
for strip in {10..29}; do
    pdftoppm -jpeg -singlefile -r 50 -y $((strip * 9 - 60)) -H 64 "$home/report.pdf" "$home/images/$((strip % 2))/$strip"
done
as_user gossiplab-cli data images --quiet --csv samples.csv
[[ $(grep -cE '\.jpg,.*(train|validation|test)' "$home/samples.csv") -eq 20 ]] || fail "not all images were imported"

echo "The window opens on an X server, and finds the plugins for those images and for the input method Fcitx."
Xvfb -displayfd 3 -screen 0 1600x1000x24 3>"$work/display" &
xvfb=$!
trap 'kill $xvfb; wait $xvfb' EXIT   # The server removes its socket when it ends in order.
wait_until test -s "$work/display"
display=:$(<"$work/display")
as_user gossiplab images &
window=$!
wait_until has_window
wait_until window_has_loaded imageformats/libqjpeg.so
wait_until window_has_loaded platforminputcontexts/libfcitx5platforminputcontextplugin.so
kill -0 $window || fail "the window closed by itself"
