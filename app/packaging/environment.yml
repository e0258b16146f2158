# SPDX-License-Identifier: GPL-3.0-or-later
# A conda-forge environment that builds both programs without root. See resources/docs/platforms.md.
# It lacks libxlsxwriter, so the programs export no Excel workbooks. They still import them.
name: gossiplab
channels: [conda-forge, nodefaults]
dependencies:
  - gxx>=16
  - binutils
  - cmake>=4.4
  - ninja
  - qt6-main=6.11     # Qt Charts is deprecated from 6.10 on, so a later Qt may lack it.
  - qt6-charts=6.11
  - libgl-devel
  - cli11
  - cppzmq
  - eigen
  - expat
  - fmt
  - gsl
  - libarchive
  - libiconv
  - libjpeg-turbo
  - libcurl
  - libonnx
  - libpng
  - libprotobuf
  - libsodium
  - libtiff
  - libutf8proc
  - libzip
  - lua=5.4
  - nlohmann_json
  - onednn=*=omp*   # The engine sets the number of threads through OpenMP.
  - spdlog>=1.12    # Older builds bring their own copy of fmt.
  - tbb-devel
  - xxhash
  - zeromq
  - zlib
