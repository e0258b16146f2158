#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Makes GCC 16 and CMake 4.4 the defaults of a throwaway system, because no stable Debian or Ubuntu has them.
set -euo pipefail

if [[ $# -ne 1 || ! -d $1 ]]; then
    cat >&2 <<'HELP'
usage: tests/install-toolchain.sh ROOT

Installs conda-forge's GCC and CMake with micromamba into the system whose top folder is ROOT: / in a container, or the
folder of a chroot. All programs of that system then use the runtime libraries of this GCC.
HELP
    exit 2
fi
root=${1%/}

# Each has its own prefix, so that the compiler does not see the libraries that CMake brings.
create() { micromamba create --yes --quiet --prefix "$root$1" --relocate-prefix "$1" --channel conda-forge "$2"; }
create /opt/gcc gxx_impl_linux-64=16
create /opt/cmake cmake=4.4

# This GCC would otherwise look for headers and libraries in a system of its own instead of Debian's folders.
printf '\n*multilib:\n.:../lib:x86_64-linux-gnu ;\n\n' >>"$(echo "$root"/opt/gcc/lib/gcc/*/16*)/specs"
for name in g++ c++; do
    printf '#!/bin/sh\nexec /opt/gcc/bin/x86_64-conda-linux-gnu-g++ --sysroot=/ "$@"\n' >"$root/usr/local/bin/$name"
    chmod +x "$root/usr/local/bin/$name"
done
ln --symbolic --force /opt/cmake/bin/{cmake,cpack,ctest} "$root/usr/local/bin"
# These copies would hide Debian's, and the tarball takes only libraries whose licenses it knows.
rm "$root"/opt/gcc/lib/lib{z,zstd}.so*
echo /opt/gcc/lib >"$root/etc/ld.so.conf.d/00-gcc.conf"
ldconfig -r "$1"
