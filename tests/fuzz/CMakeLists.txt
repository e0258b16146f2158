# SPDX-License-Identifier: GPL-3.0-or-later
# The preset "fuzz" makes each read_*.cpp a libFuzzer target and a test of ten minutes. The corpus stays in the build
# folder, and the next run continues from it. To reproduce a failure, pass the failing input's file to the target.
add_custom_target(fuzz_readers)   # Builds all of them.
file(GLOB sources CONFIGURE_DEPENDS read_*.cpp)
foreach(source IN LISTS sources)
    cmake_path(GET source STEM name)
    set(target fuzz_${name})
    set(corpus ${CMAKE_CURRENT_BINARY_DIR}/${name})
    file(MAKE_DIRECTORY ${corpus})
    add_executable(${target} ${source})
    target_link_libraries(${target} PRIVATE
        gossip_engine gossip_datasets gossip::zeromq Qt6::Gui Qt6::Test ZLIB::ZLIB)
    target_link_options(${target} PRIVATE -fsanitize=fuzzer)
    add_dependencies(fuzz_readers ${target})
    add_test(NAME ${target} COMMAND ${target} -max_total_time=600 -max_len=20000 -timeout=20 -rss_limit_mb=2560
        -print_final_stats=1 -artifact_prefix=${corpus}. ${corpus})
    set_tests_properties(${target} PROPERTIES LABELS fuzz TIMEOUT 1200 ENVIRONMENT "${test_environment}")
endforeach()
