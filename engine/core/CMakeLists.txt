# SPDX-License-Identifier: GPL-3.0-or-later
gossip_add_module(gossip_base . platform text HOT
    LIBRARIES fmt::fmt ZLIB::ZLIB gossip::utf8proc TBB::tbb Threads::Threads)
gossip_add_module(gossip_spec spec json
    MODULES gossip_base)
gossip_add_layer(gossip_core)

# All calls to the operating system are in these files. The macros of its headers must not reach other sources.
set_source_files_properties(platform/linux.cpp platform/windows.cpp platform/sockets.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
if(WIN32)
    set_source_files_properties(platform/linux.cpp PROPERTIES HEADER_FILE_ONLY ON)
    target_link_libraries(gossip_base PRIVATE iphlpapi winhttp winmm ws2_32)
    # Every program that uses the engine needs the manifest.
    add_library(gossip_manifest OBJECT platform/windows.rc)
    target_link_libraries(gossip_base INTERFACE $<TARGET_OBJECTS:gossip_manifest>)
else()
    set_source_files_properties(platform/windows.cpp PROPERTIES HEADER_FILE_ONLY ON)
    target_link_libraries(gossip_base PRIVATE Iconv::Iconv ${CMAKE_DL_LIBS})
endif()

# Without errno, square roots are vectorized.
set_source_files_properties(gaussian_noise.cpp PROPERTIES COMPILE_OPTIONS -fno-math-errno SKIP_PRECOMPILE_HEADERS ON)
set_source_files_properties(version.cpp PROPERTIES COMPILE_DEFINITIONS GOSSIP_VERSION="${PROJECT_VERSION}")
