#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Cross-builds the libraries into /opt/windows, and skips those that are there. make-zip.sh runs it in its chroot.
# The sources are Debian's, with their security patches, and apt checks their signatures.
set -euo pipefail

here=$(dirname "$(realpath "${BASH_SOURCE[0]}")")
prefix=/opt/windows
target=x86_64-w64-mingw32ucrt
jobs=$(nproc)
export PKG_CONFIG_LIBDIR=$prefix/lib/pkgconfig MAKEFLAGS=-j$jobs CMAKE_BUILD_PARALLEL_LEVEL=$jobs
mkdir -p $prefix/{bin,include,lib,licenses} /opt/sources

# library PACKAGE=VERSION COMMAND...: runs the command among the sources. The license, copied last, marks it as done.
library() {
    local name=${1//[=:~]/_}
    [[ ! -e $prefix/licenses/$name.txt ]] || return 0
    mkdir -p "/opt/sources/$name"
    cd "/opt/sources/$name"
    apt-get source --quiet "$1"
    cd ./*/
    "${@:2}"
    cp debian/copyright "$prefix/licenses/$name.txt"
}

# with_cmake OPTIONS_TO_TURN_OFF [ARGUMENT...]
with_cmake() {
    local option off=()
    for option in BUILD_TESTING $1; do
        off+=("-D$option=OFF")
    done
    cmake -B out -G Ninja --toolchain "$here/toolchain.cmake" --install-prefix $prefix -DBUILD_SHARED_LIBS=ON \
        -DCMAKE_BUILD_TYPE=Release -DCMAKE_{C,CXX}_FLAGS_RELEASE='-O1 -DNDEBUG' "${off[@]}" "${@:2}"
    cmake --build out --target install
}

qt() {
    with_cmake "BUILD_WITH_PCH QT_GENERATE_SBOM $1" -DQT_USE_DEFAULT_CMAKE_OPTIMIZATION_FLAGS=ON \
        -DQT_UNITY_BUILD=ON -DQT_UNITY_BUILD_BATCH_SIZE=64 "${@:2}"
}

# Debian has removed the version resource from the sources.
zlib() {
    mkdir -p win32
    echo '1 VERSIONINFO {}' >win32/zlib1.rc
    with_cmake ZLIB_BUILD_EXAMPLES
}

# Debian's patches expect the macro to have a value, as it has with Autoconf.
expat() {
    sed -i 's/cmakedefine XML_DTD$/& 1/' expat/expat_config.h.cmake
    with_cmake "$(echo EXPAT_BUILD_{TOOLS,EXAMPLES,TESTS,DOCS})" -S expat
}

sodium() {
    autoreconf --install
    ./configure --host=x86_64-w64-mingw32 CC=$target-gcc AR=$target-ar RANLIB=$target-ranlib --prefix=$prefix \
        --disable-{shared,ssp,pie,dependency-tracking} --enable-minimal
    make -C src install
}

# The poller is the one that ZeroMQ uses with Microsoft's compiler. With select, some messages never arrive under Wine.
zeromq() {
    patch -p1 <"$here/zeromq.patch"
    with_cmake "ZMQ_HAVE_IPC $(echo BUILD_{STATIC,TESTS} WITH_{DOCS,PERF_TOOL} ENABLE_{DRAFTS,WS,CPACK})" \
        -D{ENABLE_CURVE,WITH_LIBSODIUM,WITH_LIBSODIUM_STATIC}=ON -DZMQ_WIN32_WINNT=0x0A00 -DPOLLER=epoll -DAPI_POLLER=select
    cp external/wepoll/license.txt $prefix/licenses/wepoll.txt
}

# Only the distribution functions and the eigenvalues are needed, with what they build on.
gsl() {
    local part
    autoreconf --install
    ./configure --host=x86_64-w64-mingw32 CC=$target-gcc AR=$target-ar RANLIB=$target-ranlib CFLAGS=-O1 \
        --disable-{shared,dependency-tracking}
    for part in gsl err sys complex poly specfunc rng randist cdf block vector matrix permutation cblas blas linalg eigen; do
        make -C $part
    done
    $target-ar qcs $prefix/lib/libgsl.a ./*/*.o
    install -D -m 644 -t $prefix/include/gsl gsl/*.h
}

# Lua is compiled as C++, like Debian's liblua5.4-c++. A rule gets only its math library, so the others are left out.
lua() {
    cd src
    rm lua.c luac.c linit.c loadlib.c l{base,coro,db,io,os,str,tab,utf8}lib.c
    $target-g++ -x c++ -c -O2 ./*.c
    $target-ar rcs $prefix/lib/liblua5.4-c++.a ./*.o
    install -m 644 -t $prefix/include lua.h lua.hpp luaconf.h lualib.h lauxlib.h
    cd ..
}

# Reading and writing ONNX takes only its message classes and the small runtime of protobuf.
protobuf_and_onnx() {
    cmake -B out -G Ninja --toolchain "$here/toolchain.cmake" -DCMAKE_CXX_FLAGS='-O1 -DNDEBUG' \
        -Dprotobuf_{BUILD_TESTS,BUILD_PROTOC_BINARIES,WITH_ZLIB}=OFF
    cmake --build out --target libprotobuf-lite
    cp out/libprotobuf-lite.a $prefix/lib/libprotobuf.a
    cp -r src/google $prefix/include
    apt-get download libonnx-dev=1.17.0-3+b1
    dpkg-deb --extract libonnx-dev_*.deb onnx
    install -D -t $prefix/include/onnx onnx/usr/include/onnx/onnx_pb.h
    { grep -v optimize_for onnx/usr/include/onnx/onnx.proto; echo 'option optimize_for = LITE_RUNTIME;'; } >onnx/onnx-ml.proto
    protoc --cpp_out=$prefix/include onnx/onnx-ml.proto
    $target-g++ -c -O1 -DNDEBUG -I$prefix/include $prefix/include/onnx/onnx-ml.pb.cc
    $target-ar rcs $prefix/lib/libonnx_proto.a onnx-ml.pb.o
    cp onnx/usr/share/doc/libonnx-dev/copyright $prefix/licenses/onnx_1.17.0.txt
}

# headers PACKAGE=VERSION: takes a header-only library from its binary package.
headers() {
    cd "$(mktemp -d)"
    apt-get download "$1"
    dpkg-deb --extract ./*.deb .
    cp -a usr/{include,share} $prefix
    cp usr/share/doc/*/copyright "$prefix/licenses/${1/=/_}.txt"
}

# oneDNN is Intel's own build. Its threads are those of Microsoft's OpenMP runtime.
onednn() {
    [[ ! -e $prefix/licenses/onednn_2023.2.0.txt ]] || return 0
    cd "$(mktemp -d)"
    pip download --no-deps --platform win_amd64 onednn-{,devel-}cpu-vcomp==2023.2.0
    printf '%s  %s\n' a6316b7287aa308ba30282bbe1550e30281020671f2c66e5c863cb91e0cf2b05 onednn_cpu*.whl \
        89aaa13809d739c99e23ed8a79da1f0384f2ab2aff07878f1410722f4a2a029e onednn_devel*.whl | sha256sum --check
    unzip -q '*.whl'
    cp -r ./*.data/data/Library/{bin,include} $prefix
    cp ./*.data/data/Library/lib/dnnl.lib $prefix/lib/libdnnl.dll.a
    printf 'LIBRARY vcomp140.dll\nEXPORTS\nomp_set_num_threads\n' >vcomp.def
    $target-dlltool --input-def vcomp.def --output-lib $prefix/lib/libvcomp.dll.a
    cat onednn_cpu*.data/data/Library/share/doc/onednn/{LICENSE,THIRD-PARTY-PROGRAMS} >$prefix/licenses/onednn_2023.2.0.txt
}

library zlib=1:1.3.dfsg+really1.3.1-1+deb13u1 zlib
library libpng1.6=1.6.39-2+deb12u5 with_cmake "$(echo PNG_{STATIC,TESTS,EXECUTABLES})"
library libjpeg-turbo=1:2.1.5-4 with_cmake 'ENABLE_STATIC WITH_TURBOJPEG'
library freetype=2.13.3+dfsg-1+deb13u2 with_cmake '' -DFT_DISABLE_{PNG,BZIP2,BROTLI,HARFBUZZ}=ON
library qt6-base=6.8.2+dfsg-9+deb13u2 qt \
    "$(echo FEATURE_{network,sql,dbus,xml,concurrent,printsupport,vulkan,tabletevent,mdiarea,wizard,dynamicgl})" -DINPUT_opengl=no
library qt6-svg=6.8.2-3 qt ''
library qt6-charts=6.8.2-2 qt ''
library onetbb=2021.8.0-2+deb12u1 with_cmake "TBBMALLOC_BUILD $(echo TBB_{TEST,STRICT,ENABLE_IPO})"
library tiff=4.7.0-3+deb13u3 with_cmake "cxx $(echo tiff-{tools,tests,contrib,docs})"
library expat=2.5.0-1+deb12u2 expat
library libzip=1.11.3-2 with_cmake "$(echo BUILD_{TOOLS,REGRESS,OSSFUZZ,EXAMPLES,DOC})"
library libarchive=3.7.4-4+deb13u1 with_cmake "BUILD_SHARED_LIBS $(echo ENABLE_{TAR,CPIO,CAT,UNZIP,TEST,EXPAT,ZLIB,CNG,ICONV,WERROR})"
library libxlsxwriter=1.2.1-1 with_cmake ''
library utf8proc=2.9.0-1 with_cmake ''
library xxhash=0.8.3-2 with_cmake XXHASH_BUILD_XXHSUM -S cmake_unofficial
library fmtlib=10.1.1+ds1-4 with_cmake 'BUILD_SHARED_LIBS FMT_TEST FMT_DOC'
library spdlog=1:1.15.2+ds-2 with_cmake 'BUILD_SHARED_LIBS SPDLOG_BUILD_EXAMPLE' -DSPDLOG_FMT_EXTERNAL=ON -DCMAKE_UNITY_BUILD=ON
library curl=8.14.1-2+deb13u7 with_cmake "CURL_USE_LIBPSL ENABLE_CURL_MANUAL $(echo BUILD_{CURL_EXE,EXAMPLES,LIBCURL_DOCS,MISC_DOCS})" \
    -D{HTTP_ONLY,CURL_USE_SCHANNEL,CMAKE_UNITY_BUILD}=ON
library libsodium=1.0.18-1+deb13u1 sodium
library zeromq3=4.3.5-1 zeromq
library lua5.4=5.4.4-3+deb12u1 lua
library gsl=2.8+dfsg-5 gsl
library protobuf=3.21.12-11+deb13u1 protobuf_and_onnx
for package in libeigen3-dev=3.4.0-5 nlohmann-json3-dev=3.11.3-2.1 libcli11-dev=2.4.1+ds-2 cppzmq-dev=4.10.0-1+b2; do
    headers $package
done
onednn
