#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Installs the Debian packages that Gossip Lab needs and that are missing. The one list of them is here.
# GCC 16 and CMake 4.4 are not among them, because no stable Debian has those versions.
set -euo pipefail

usage() {
    cat <<'HELP'
usage: app/install-packages.sh run|mpi|tarball|test|lint|full [--list]

  run     what building and running the lab needs
  mpi     the same, and OpenMPI for runs on a compute cluster
  tarball the same as run, and what the tarball brings along for other systems
  test    the same as run, and what tests/run.sh needs
  lint    the same as run, and what tests/lint.sh needs
  full    all that, and what tests/run.sh --full and the measurements need: PyTorch, clang, Google Benchmark, and the
          checkers of the Debian package
  --list  only print the packages' names
HELP
}

packages=(
    libc6-dev binutils ninja-build ccache
    qt6-base-dev qt6-charts-dev qt6-svg-dev
    libqt6opengl6-dev                                   # Qt Charts needs it and does not pull it in
    qt6-tools-dev qt6-tools-dev-tools qt6-l10n-tools    # lrelease
    qt6-translations-l10n                               # Qt's own dialogs in Japanese
    qt6-image-formats-plugins                           # WebP images
    libgl-dev
    libdnnl-dev libtbb-dev nlohmann-json3-dev libcli11-dev libeigen3-dev
    libonnx-dev libprotobuf-dev protobuf-compiler zlib1g-dev libarchive-dev libxlsxwriter-dev
    libzip-dev libpng-dev libutf8proc-dev libfmt-dev libspdlog-dev libgsl-dev libxxhash-dev
    libjpeg-dev libtiff-dev                             # JPEG and TIFF images
    liblua5.4-dev                                       # the user's own rules
    libexpat1-dev                                       # Excel workbooks
    libcurl4-openssl-dev ca-certificates                # downloading the pretrained backbone
    libzmq3-dev cppzmq-dev libsodium-dev                # several PCs
    dataset-fashion-mnist fonts-noto-cjk
)

say() { printf '%s\n' "$*" >&2; }

installed() { [[ "$(dpkg-query -W -f='${db:Status-Status}' "$1" 2>/dev/null || true)" == installed ]]; }

as_root() {
    if [[ $EUID -eq 0 ]]; then
        env DEBIAN_FRONTEND=noninteractive "$@"
    else
        sudo env DEBIAN_FRONTEND=noninteractive "$@"
    fi
}

install_packages() {
    if ! as_root apt-get install -y --no-install-recommends -o DPkg::Lock::Timeout=120 "$@"; then
        say "Installing failed. Is this computer online? Otherwise install these packages by hand and start again:"
        say "  $*"
        exit 1
    fi
}

what=${1:-}
case "$what" in
    run | mpi | tarball | test | lint | full) ;;
    -h | --help) usage; exit 0 ;;
    *) usage >&2; exit 2 ;;
esac
# Arrows and check marks are SVG images. From Debian 13 on, their plugin is a separate package.
if ! compgen -G '/usr/lib/*/qt6/plugins/imageformats/libqsvg.so' >/dev/null; then
    packages+=(qt6-svg-plugins)
fi
if [[ $what == test || $what == full ]]; then
    packages+=(clang-format lld locales python3-openpyxl python3-venv poppler-utils iproute2)
fi
if [[ $what == lint || $what == full ]]; then
    packages+=(clang-format clang-tidy-22 mypy)
fi
if [[ $what == full ]]; then
    packages+=(xvfb x11-utils busybox-static)   # The tarball is tried on a real X server, in a system without glibc.
    packages+=(libbenchmark-dev python3-torch clang-22 libclang-rt-22-dev llvm-22
        lintian appstream desktop-file-utils shared-mime-info bash-completion)
fi
if [[ $what == tarball || $what == full ]]; then
    packages+=(fcitx5-frontend-qt6)   # Qt itself has an input plugin only for IBus.
fi
if [[ $what == mpi || $what == full ]]; then
    packages+=(openmpi-bin libopenmpi-dev)
fi
if [[ ${2:-} == --list ]]; then
    printf '%s\n' "${packages[@]}"
    exit 0
fi

# Systems with a glibc older than that of Debian 12, such as Ubuntu 22.04, also have too old a Qt, libcurl and libtiff.
glibc=$(getconf GNU_LIBC_VERSION 2>/dev/null || echo 0)
if ! command -v apt-get >/dev/null || ! dpkg --compare-versions "${glibc#glibc }" ge 2.36; then
    say "Nothing was installed: this command needs Debian 12, Ubuntu 24.04, or something newer of their kind."
    case "$(uname -s)" in
        Linux) say "Unpack gossiplab-*-linux-*.tar.gz and start bin/gossiplab, or build with conda-forge; see resources/docs/platforms.md." ;;
        Darwin) say "There is no version for macOS. Use Debian in a virtual machine." ;;
        *) say "On Windows, unpack gossiplab-*-windows-*.zip and start bin/gossiplab.exe; see resources/docs/platforms.md." ;;
    esac
    exit 1
fi

if ! command -v g++ >/dev/null || ! command -v cmake >/dev/null ||
    ! dpkg --compare-versions "$(g++ -dumpfullversion)" ge 16 ||
    ! dpkg --compare-versions "$(cmake --version | awk 'NR == 1 { print $3 }')" ge 4.4; then
    say "Nothing was installed: building needs GCC 16 and CMake 4.4, or newer ones, as the commands g++ and cmake."
    say "Install them first, or use a package or conda-forge; see resources/docs/platforms.md."
    exit 1
fi

missing=()
for package in "${packages[@]}"; do
    installed "$package" || missing+=("$package")
done
if [[ ${#missing[@]} -eq 0 ]]; then
    exit 0
fi

if [[ $EUID -ne 0 ]] && ! command -v sudo >/dev/null; then
    say "Some packages are missing, and only root may install them. Ask whoever has root for:"
    say "  apt-get install --no-install-recommends ${missing[*]}"
    exit 1
fi
say "Installing with apt-get: ${missing[*]}"
as_root apt-get update -q || say "The package lists could not be renewed; going on with the old ones."

known=$(apt-cache pkgnames)   # Without its cache, as in containers, each call of apt-cache takes a second.
available=()
for package in "${missing[@]}"; do
    if grep -qxF "$package" <<<"$known"; then
        available+=("$package")
    else
        say "This system has no package $package: left out. The build will tell if that matters."
    fi
done
[[ ${#available[@]} -eq 0 ]] || install_packages "${available[@]}"
