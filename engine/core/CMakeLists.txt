# SPDX-License-Identifier: GPL-3.0-or-later
gossip_add_module(gossip_base . system text HOT
    LIBRARIES fmt::fmt ZLIB::ZLIB gossip::zip gossip::utf8proc TBB::tbb Threads::Threads)
gossip_add_module(gossip_spec spec json
    MODULES gossip_base)
gossip_add_layer(gossip_core)

# Without errno, square roots are vectorized.
set_source_files_properties(gaussian_noise.cpp PROPERTIES COMPILE_OPTIONS -fno-math-errno SKIP_PRECOMPILE_HEADERS ON)
set_source_files_properties(version.cpp PROPERTIES COMPILE_DEFINITIONS GOSSIP_VERSION="${PROJECT_VERSION}")
