# SPDX-License-Identifier: GPL-3.0-or-later
# The preset "fuzz": each read_*.cpp becomes one of libFuzzer's targets, a test of ten minutes. What it finds worth keeping stays
# in the build folder, and the next time goes on from there. To repeat what a target has failed on, give it that file's name.
find_package(ZLIB REQUIRED)
find_package(LibArchive REQUIRED)

# The readers and what they stand on; all of the engine would take twenty times as long.
file(GLOB sources CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/datasets/own/*.cpp ${CMAKE_SOURCE_DIR}/engine/core/*.cpp)
list(FILTER sources EXCLUDE REGEX "/(decode_without_qt|version)\\.cpp$")
foreach(source datasets/byte_source datasets/idx_reader datasets/places datasets/preprocessing datasets/tar_reader engine/exporters/packed_text engine/metrics/inspection)
    list(APPEND sources ${CMAKE_SOURCE_DIR}/${source}.cpp)
endforeach()
add_library(fuzzed_readers STATIC ${sources})
target_include_directories(fuzzed_readers
    PUBLIC ${CMAKE_SOURCE_DIR} ${CMAKE_SOURCE_DIR}/engine/include ${CMAKE_SOURCE_DIR}/tests
    PRIVATE ${CMAKE_SOURCE_DIR}/engine)
target_link_libraries(fuzzed_readers PUBLIC
    gossip_build_flags Qt6::Gui Qt6::Test ZLIB::ZLIB LibArchive::LibArchive nlohmann_json::nlohmann_json)

add_custom_target(fuzz_readers)   # builds them all
file(GLOB files CONFIGURE_DEPENDS read_*.cpp)
foreach(file IN LISTS files)
    get_filename_component(name ${file} NAME_WE)
    set(target fuzz_${name})
    set(kept ${CMAKE_CURRENT_BINARY_DIR}/${name})
    file(MAKE_DIRECTORY ${kept})
    add_executable(${target} ${file})
    target_link_libraries(${target} PRIVATE fuzzed_readers)
    target_link_options(${target} PRIVATE -fsanitize=fuzzer)
    add_dependencies(fuzz_readers ${target})
    add_test(NAME ${target} COMMAND ${target} -max_total_time=600 -max_len=20000 -timeout=20 -rss_limit_mb=2560
        -print_final_stats=1 -artifact_prefix=${kept}. ${kept})
    set_tests_properties(${target} PROPERTIES LABELS fuzz TIMEOUT 1200 ENVIRONMENT "${GOSSIP_TEST_ENVIRONMENT}")
endforeach()
