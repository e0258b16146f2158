# SPDX-License-Identifier: GPL-3.0-or-later
# Benchmarks. They measure and assert nothing; resources/docs/results/speed.md has their latest output.

# gossiplab-bench: how fast this machine trains and exchanges, next to its limits.
gossip_add_module(gossip_bench engine HOT MODULES gossip_run LIBRARIES gossip::dnnl TBB::tbb)
file(GLOB cli_sources CONFIGURE_DEPENDS cli/*.cpp cli/*.h)
add_executable(gossiplab-bench ${cli_sources})
target_link_libraries(gossiplab-bench PRIVATE gossip_bench gossip_cli_common nlohmann_json::nlohmann_json)

if(CMAKE_BUILD_TYPE STREQUAL "Release" AND CMAKE_SYSTEM_PROCESSOR STREQUAL "x86_64" AND CMAKE_OBJDUMP)
    add_test(NAME test_multiply_adds COMMAND ${CMAKE_COMMAND} -DOBJDUMP=${CMAKE_OBJDUMP} -DLIBRARY=$<TARGET_FILE:gossip_bench>
        -P ${CMAKE_CURRENT_SOURCE_DIR}/multiply_adds.cmake)
    set_tests_properties(test_multiply_adds PROPERTIES LABELS unit)
endif()

if(GOSSIP_SANITIZE)
    return()
endif()

# No test runs the remaining programs, so they are built only on request.
add_custom_target(benchmarks)

add_executable(model_time EXCLUDE_FROM_ALL model_time.cpp)
add_dependencies(benchmarks model_time)
target_link_libraries(model_time PRIVATE gossip_engine)

# The first five need a display. The last one takes the screenshots of the manual.
if(GOSSIP_GUI)
    foreach(name window_latency lab_fluidity stop_latency start_up waits_in_window screenshots)
        add_executable(${name} EXCLUDE_FROM_ALL ${name}.cpp)
        add_dependencies(benchmarks ${name})
        target_link_libraries(${name} PRIVATE gossip_ui_shell Qt6::Test)
    endforeach()
endif()

find_package(benchmark QUIET)
if(benchmark_FOUND)
    foreach(name parts simulator wire)
        add_executable(bench_${name} EXCLUDE_FROM_ALL ${name}.cpp)
        add_dependencies(benchmarks bench_${name})
        target_compile_options(bench_${name} PRIVATE ${GOSSIP_HOT_OPTIONS})
        target_link_libraries(bench_${name} PRIVATE gossip_engine gossip_bench gossip::zeromq benchmark::benchmark)
    endforeach()
endif()
