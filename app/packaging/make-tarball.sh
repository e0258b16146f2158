#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Packs both programs with everything that they need, even glibc, so that they run from any folder without root.
set -euo pipefail
umask 022

usage() {
    cat <<'HELP'
usage: app/packaging/make-tarball.sh [BUILD OUTPUT]

On Debian, installs the missing packages, builds the programs and writes build/gossiplab-VERSION-linux-ARCH.tar.gz.
With arguments, it only packs the programs of the build folder BUILD, and writes the tarball into the folder OUTPUT.
HELP
}

app=$(dirname "$(realpath "${BASH_SOURCE[0]}")")/..
if [[ $# -eq 0 ]]; then
    cd "$app/.."
    app/install-packages.sh tarball
    cmake --preset release -DGOSSIP_GUI=ON
    cmake --build --preset release --parallel "$(nproc)" --target gossiplab gossiplab-cli
    set -- build/release build
elif [[ $1 == -h || $1 == --help ]]; then
    usage
    exit 0
elif [[ $# -ne 2 ]]; then
    usage >&2
    exit 2
fi
build=$1
name=gossiplab-$(sed -n 's/^CMAKE_PROJECT_VERSION:STATIC=//p' "$build/CMakeCache.txt")-linux-$(uname -m)
tarball=$2/$name.tar.gz
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
root=$work/$name
bundled=()

# bundle FOLDER FILE...: copies files of this system into a folder of the tarball, and notes them for their licenses.
bundle() {
    install -D -m 644 -t "$root/$1" "${@:2}"
    bundled+=("${@:2}")
}

# The launcher takes each program's place in bin. A copy of glibc's loader takes its name, which the process then has too.
add_programs() {
    local component program
    for component in command window; do
        cmake --install "$build" --component $component --prefix "$root" --strip >/dev/null
    done
    rm -r "$root"/lib/{systemd,sysusers.d}   # Only root could use the service.
    mkdir "$root/libexec"
    for program in gossiplab gossiplab-cli; do
        mv "$root/bin/$program" "$root/libexec/$program.bin"
        install "$(ldd "$root/libexec/$program.bin" | awk '$1 ~ /ld-linux/ { print $1 }')" "$root/libexec/$program"
        install "$app/packaging/tarball/launcher.sh" "$root/bin/$program"
    done
    install -D -t "$root/libexec/helpers" "$app/packaging/tarball/xdg-open"
}

add_plugins_and_fonts() {
    local qtpaths=/usr/lib/qt6/bin/qtpaths plugins
    plugins=$($qtpaths --query QT_INSTALL_PLUGINS)
    bundle plugins/platforms "$plugins"/platforms/libq{xcb,offscreen}.so
    # The user's own input plugins do not fit the bundled Qt. These reach the input method over D-Bus.
    bundle plugins/platforminputcontexts "$plugins"/platforminputcontexts/lib{compose,ibus,fcitx5}*.so
    bundle plugins/imageformats "$plugins"/imageformats/libq{jpeg,svg,webp}.so
    bundle plugins/iconengines "$plugins"/iconengines/libqsvgicon.so
    bundle translations "$($qtpaths --query QT_INSTALL_TRANSLATIONS)/qtbase_ja.qm"
    printf '[Paths]\nPrefix=..\n' >"$root/libexec/qt.conf"
    bundle share/fonts /usr/share/fonts/opentype/noto/NotoSansCJK-{Regular,Bold}.ttc
    install -m 644 "$app/packaging/tarball/fonts.conf" "$root/share/fonts"
}

add_libraries() {
    local needed libraries
    needed=$(ldd "$root"/libexec/*.bin "$root"/plugins/*/*.so)
    if grep 'not found' <<<"$needed" >&2; then
        exit 1
    fi
    mapfile -t libraries < <(awk '$2 == "=>" { print $3 }' <<<"$needed" | sort -u)
    bundle lib "${libraries[@]}"
    bundle lib/gconv "/usr/lib/$(uname -m)-linux-gnu"/gconv/CP{932,1252}.so
    printf 'module CP%s// INTERNAL CP%s 1\n' 932 932 1252 1252 >"$root/lib/gconv/gconv-modules"
}

# Fails if a bundled file belongs neither to a Debian package nor to GCC, because its license would be unknown.
add_licenses() {
    local folder=$root/share/doc/gossiplab/bundled packages package
    # dpkg knows some files of /usr/lib by their older place in /lib.
    packages=$(realpath "${bundled[@]}" | grep -vE '/lib(stdc\+\+|gcc_s|gomp)\.so' | sed 's|^/usr|*|' |
        xargs dpkg-query --search | sed 's/: .*//' | sort -u)
    for package in $packages; do
        install -D -m 644 "/usr/share/doc/${package%:*}/copyright" "$folder/${package%:*}.copyright"
    done
    cp -rL /usr/share/common-licenses "$folder"
    {
        echo "libstdc++, libgcc_s and libgomp come from GCC $(g++ -dumpfullversion), whose sources are at https://gcc.gnu.org."
        echo "Their license is GPL-3.0-or-later with the GCC Runtime Library Exception 3.1."
        echo "The other bundled files are unchanged copies from these Debian packages. Their licenses are in this folder."
        echo "Each line ends with the source package, which apt-get source and https://snapshot.debian.org provide."
        # shellcheck disable=SC2016  # dpkg-query expands it.
        xargs dpkg-query --show --showformat '${Package} ${source:Package}=${source:Version}\n' <<<"$packages"
    } >"$folder/README"
}

add_programs
add_plugins_and_fonts
add_libraries
bundle share/gossiplab/datasets/fashion-mnist /usr/share/datasets/fashion-mnist/*
add_licenses
tar --create --gzip --owner=0 --group=0 --file "$tarball" --directory "$work" "$name"
realpath "$tarball"
