#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Packs both programs with everything that they need except glibc, so that they run from any folder without root.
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

# The programs move to libexec, and the launcher takes their place in bin.
add_programs() {
    local component program
    for component in command window; do
        cmake --install "$build" --component $component --prefix "$root" --strip >/dev/null
    done
    rm -r "$root"/lib/{systemd,sysusers.d}   # Only root could use the service.
    mkdir "$root/libexec"
    for program in gossiplab gossiplab-cli; do
        mv "$root/bin/$program" "$root/libexec"
        install "$app/packaging/tarball/launcher.sh" "$root/bin/$program"
    done
}

add_plugins_and_fonts() {
    local qtpaths=/usr/lib/qt6/bin/qtpaths plugins
    plugins=$($qtpaths --query QT_INSTALL_PLUGINS)
    bundle plugins/platforms "$plugins"/platforms/libq{xcb,offscreen}.so
    bundle plugins/platforminputcontexts "$plugins"/platforminputcontexts/lib{compose,ibus}*.so
    bundle plugins/imageformats "$plugins"/imageformats/libq{jpeg,svg,webp}.so
    bundle plugins/iconengines "$plugins"/iconengines/libqsvgicon.so
    bundle translations "$($qtpaths --query QT_INSTALL_TRANSLATIONS)/qtbase_ja.qm"
    printf '[Paths]\nPrefix=..\n' >"$root/libexec/qt.conf"
    bundle share/fonts /usr/share/fonts/opentype/noto/NotoSansCJK-{Regular,Bold}.ttc
    install -m 644 "$app/packaging/tarball/fonts.conf" "$root/share/fonts"
}

add_libraries() {
    local needed libraries
    needed=$(ldd "$root"/libexec/gossiplab* "$root"/plugins/*/*.so)
    if grep 'not found' <<<"$needed" >&2; then
        exit 1
    fi
    # glibc must match the loader and the name service modules of the system that runs the programs.
    mapfile -t libraries < <(awk '$2 == "=>" { print $3 }' <<<"$needed" | sort -u |
        grep -vE '/(ld-linux.*|lib(c|m|mvec|dl|pthread|resolv|rt))\.so')
    bundle lib "${libraries[@]}"
    # Unlike RUNPATH, RPATH also applies to the libraries and plugins that a program loads.
    # shellcheck disable=SC2016  # The loader expands it.
    patchelf --force-rpath --set-rpath '$ORIGIN/../lib' "$root"/libexec/gossiplab*
}

# Fails if a bundled file belongs to no Debian package, because its license would be unknown.
add_licenses() {
    local folder=$root/share/doc/gossiplab/bundled packages package
    # dpkg knows some files of /usr/lib by their older place in /lib.
    packages=$(realpath "${bundled[@]}" | sed 's|^/usr|*|' | xargs dpkg-query --search | sed 's/: .*//' | sort -u)
    for package in $packages; do
        install -D -m 644 "/usr/share/doc/${package%:*}/copyright" "$folder/${package%:*}.copyright"
    done
    cp -rL /usr/share/common-licenses "$folder"
    {
        echo "The bundled files are unchanged copies from these Debian packages. Their licenses are in this folder."
        echo "Each line ends with the source package, which apt-get source and https://snapshot.debian.org provide."
        # shellcheck disable=SC2016  # dpkg-query expands it.
        xargs dpkg-query --show --showformat '${Package} ${source:Package}=${source:Version}\n' <<<"$packages"
    } >"$folder/README"
}

add_programs
add_plugins_and_fonts
add_libraries
add_licenses
tar --create --gzip --owner=0 --group=0 --file "$tarball" --directory "$work" "$name"
realpath "$tarball"
