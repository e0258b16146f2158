#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Retakes the screenshots in resources/screenshots, or takes those that are named, such as "run-en-dark-1366".
#   tests/bench/screenshots.sh BUILD_FOLDER [NAME]...
# It needs pngquant, and takes some minutes because the runs are real.
set -eu
build=$1
shift
root=$(cd "$(dirname "$0")/../.." && pwd)
[ $# -gt 0 ] || set -- $(cd "$root/resources/screenshots" && ls ./*.png | sed 's|^\./||; s|\.png$||')
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
QT_QPA_PLATFORM=offscreen "$build/bin/screenshots" "$folder" "$@"
for image in "$folder"/*.png; do
    pngquant --quiet --nofs --speed 3 --strip 24 --output "$root/resources/screenshots/$(basename "$image")" --force "$image"
done
