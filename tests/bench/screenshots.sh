#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Retakes the pictures in resources/screenshots, or takes those that are named, such as lab-en-dark-1920.png.
#   tests/bench/screenshots.sh BUILD_FOLDER [NAME]...
# It needs ImageMagick, and takes up to three minutes per picture because the runs are real.
set -eu
program=$(cd "$1" && pwd)/bin/screenshots
shift
[ $# -gt 0 ] || set -- lab-en-light-1366.png lab-ja-dark-1366.png demo-ja-light-1366.png demo.gif
pictures=$(cd "$(dirname "$0")/../../resources/screenshots" && pwd)
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cd "$folder"

record_animation() {
    "$program" . demo-en-light-1366 --frames
    for frame in frame-*.png; do
        convert "$frame" -resize 960 "$frame"
    done
    # With one palette and no dithering, unchanged pixels stay equal from frame to frame and take no space.
    convert frame-000.png frame-079.png -append +dither -colors 128 palette.gif
    convert -delay 20 -loop 0 frame-*.png +dither -remap palette.gif -layers Optimize demo.gif
    if [ "$(wc -c < demo.gif)" -ge 1500000 ]; then
        echo "demo.gif exceeds 1.5 MB; reduce its width or its colors in $0" >&2
        exit 1
    fi
    cp demo.gif "$pictures"
}

for name in "$@"; do
    if [ "$name" = demo.gif ]; then
        record_animation
    else
        "$program" . "${name%.png}"
        convert "${name%.png}.png" +dither -colors 256 -strip "$pictures/${name%.png}.png"
    fi
done
