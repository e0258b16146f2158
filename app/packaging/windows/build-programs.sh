#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Cross-builds both programs, and packs them with their libraries and licenses. make-zip.sh runs it in its chroot.
set -euo pipefail

prefix=/opt/windows
target=x86_64-w64-mingw32ucrt
cmake --preset windows
cmake --build build/windows --parallel "$(nproc)" --target gossiplab gossiplab-cli

name=gossiplab-$(sed -n 's/^CMAKE_PROJECT_VERSION:STATIC=//p' build/windows/CMakeCache.txt)-windows-x86_64
root=$PWD/build/windows/zip/$name
rm -rf build/windows/zip "build/$name.zip"

# Copies the libraries that the given files import, directly or not. The rest belong to Windows or Microsoft's runtime.
add_imports() {
    local library file
    for library in $($target-objdump --private-headers "$@" | sed -n 's/.*DLL Name: //p'); do
        for file in "$prefix/bin/$library" "$($target-g++ -print-file-name="$library")"; do
            if [[ -e $file && ! -e $root/bin/$library ]]; then
                cp "$file" "$root/bin"
                [[ $library == dnnl.dll ]] || $target-strip "$root/bin/$library"   # Intel has signed that one.
                add_imports "$file"
            fi
        done
    done
}

for component in command window; do
    cmake --install build/windows --component $component --prefix "$root" --strip >/dev/null
done
for plugin in platforms/qwindows imageformats/q{jpeg,svg} iconengines/qsvgicon; do
    install -D --strip --strip-program=$target-strip {$prefix,"$root/bin"}/plugins/$plugin.dll
done
add_imports "$root"/bin/*.exe "$root"/bin/plugins/*/*.dll
# Qt can embed the bundled fonts in a PDF only when FreeType has loaded them.
printf '[Platforms]\nWindowsArguments = fontengine=freetype\n' >"$root/bin/qt.conf"
install -D -t "$root/bin/translations" /usr/share/qt6/translations/qtbase_ja.qm
install -D -t "$root/share/gossiplab/fonts" /usr/share/fonts/opentype/noto/NotoSansCJK-{Regular,Bold}.ttc
install -D -t "$root/share/gossiplab/datasets/fashion-mnist" /usr/share/datasets/fashion-mnist/*

cp -r $prefix/licenses "$root"
cp -rL /usr/share/common-licenses "$root/licenses"
for package in dataset-fashion-mnist fonts-noto-cjk qt6-translations-l10n gcc-mingw-w64-base mingw-w64-common; do
    cp /usr/share/doc/$package/copyright "$root/licenses/$package.txt"
done
cp LICENSE "$root/LICENSE.txt"
cp app/packaging/windows/README.txt "$root"
(cd "$root/.." && zip --quiet --recurse-paths "../../$name.zip" "$name")
realpath "build/$name.zip"
