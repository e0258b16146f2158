# SPDX-License-Identifier: GPL-3.0-or-later
enable_testing()

add_test(NAME arch_include_rules
    COMMAND ${CMAKE_COMMAND} -DROOT=${CMAKE_SOURCE_DIR} -P ${CMAKE_CURRENT_SOURCE_DIR}/arch/include_rules.cmake)
add_test(NAME arch_selftest
    COMMAND ${CMAKE_COMMAND} -DSCRATCH=${CMAKE_CURRENT_BINARY_DIR}/arch_selftest -P ${CMAKE_CURRENT_SOURCE_DIR}/arch/selftest.cmake)
add_test(NAME arch_without_qt
    COMMAND ${CMAKE_COMMAND} -DROOT=${CMAKE_SOURCE_DIR} -DSCRATCH=${CMAKE_CURRENT_BINARY_DIR}/without_qt
        -P ${CMAKE_CURRENT_SOURCE_DIR}/arch/without_qt.cmake)
set_tests_properties(arch_include_rules arch_selftest arch_without_qt PROPERTIES LABELS arch)

find_package(Qt6 6.4 QUIET COMPONENTS Test Gui)
if(NOT Qt6Test_FOUND)
    message(STATUS "Qt Test was not found: only the rules of the sources are tested")
    return()
endif()
find_package(nlohmann_json REQUIRED)

set(GOSSIP_TEST_ENVIRONMENT
    "OMP_NUM_THREADS=1"
    "XDG_DATA_HOME=${CMAKE_CURRENT_BINARY_DIR}/user_data"   # where runs on own data remember their test sets
    "QTEST_FUNCTION_TIMEOUT=36000000"   # CTest's own time-outs rule
    "TSAN_OPTIONS=suppressions=${CMAKE_CURRENT_SOURCE_DIR}/support/tsan.supp:halt_on_error=1:history_size=7:atexit_sleep_ms=20"   # else every program that a test starts ends a second late
    "LSAN_OPTIONS=suppressions=${CMAKE_CURRENT_SOURCE_DIR}/support/lsan.supp:print_suppressions=0")

if(GOSSIP_SANITIZE MATCHES "fuzzer")
    add_subdirectory(fuzz)   # and no other test
    return()
endif()

set(soonest_compiled $<$<NOT:$<CONFIG:Debug>>:-Og>)

# What the compiler reads for every test, read once: <name> is a program that does nothing but own it.
function(gossip_test_headers name library)
    file(GENERATE OUTPUT ${name}.cpp CONTENT "int main() {}\n")
    add_executable(${name} ${CMAKE_CURRENT_BINARY_DIR}/${name}.cpp)
    set_target_properties(${name} PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_CURRENT_BINARY_DIR})
    target_compile_definitions(${name} PRIVATE QT_NO_KEYWORDS)
    target_link_libraries(${name} PRIVATE ${library} Qt6::Test nlohmann_json::nlohmann_json)
    target_compile_options(${name} PRIVATE ${soonest_compiled})
    target_precompile_headers(${name} PRIVATE ${ARGN})
endfunction()
gossip_test_headers(test_headers gossip::engine <QtTest> <nlohmann/json.hpp> <functional> <map> <random>)
if(GOSSIP_GUI)
    gossip_test_headers(gui_test_headers gossip::ui <QtTest> <QtWidgets> <QtCharts>)
endif()

include(support/join_tests.cmake)
if(GOSSIP_SANITIZE STREQUAL "thread")
    add_library(tsan_clone OBJECT support/tsan_clone.cpp)
endif()

# Every tests/<kind>/test_<name>.cpp becomes the test <kind>_<name> with the label <kind>, in the program <kind>_tests:
#     unit_tests unit_net [Qt Test's options and functions]
# SERIAL: these watch real time on all cores, so no other test may run beside them.
# THREADED: those that start threads, found by counting calls of pthread_create. ThreadSanitizer sees nothing in the others.
function(gossip_tests kind)
    cmake_parse_arguments(arg "SERIAL" "TIMEOUT;HEADERS" "LIBRARIES;ENVIRONMENT;THREADED" ${ARGN})
    if(NOT arg_HEADERS)
        set(arg_HEADERS test_headers)
    endif()
    if(GOSSIP_SANITIZE)
        math(EXPR arg_TIMEOUT "${arg_TIMEOUT} * 5")
    endif()
    set(target ${kind}_tests)
    file(GLOB names CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR}/${kind} ${kind}/test_*.cpp)
    list(TRANSFORM names REPLACE "^test_(.*)\\.cpp$" "\\1")
    set(built ${names})
    if(GOSSIP_SANITIZE STREQUAL "thread" AND arg_THREADED)
        set(built ${arg_THREADED})
    endif()
    gossip_join_tests(${target} ${kind} ${built})
    target_link_libraries(${target} PRIVATE $<TARGET_NAME_IF_EXISTS:tsan_clone>)
    # Engine tests reach the rooms' own headers, which no other target may include.
    target_include_directories(${target} PRIVATE ${CMAKE_CURRENT_SOURCE_DIR} ${CMAKE_SOURCE_DIR}/engine ${CMAKE_SOURCE_DIR})
    target_compile_definitions(${target} PRIVATE QT_NO_KEYWORDS
        GOSSIP_TEST_DATA="${CMAKE_CURRENT_SOURCE_DIR}/support/data"
        GOSSIP_BIN_DIR="${CMAKE_RUNTIME_OUTPUT_DIRECTORY}"
        GOSSIP_SOURCE_DIR="${CMAKE_SOURCE_DIR}")
    target_link_libraries(${target} PRIVATE gossip::engine Qt6::Test nlohmann_json::nlohmann_json ${arg_LIBRARIES})
    target_compile_options(${target} PRIVATE ${soonest_compiled})
    target_precompile_headers(${target} REUSE_FROM ${arg_HEADERS})
    foreach(name IN LISTS names)
        set(test ${kind}_${name})
        add_test(NAME ${test} COMMAND ${target} ${test})
        set_tests_properties(${test} PROPERTIES LABELS ${kind} TIMEOUT ${arg_TIMEOUT} RUN_SERIAL ${arg_SERIAL}
            ENVIRONMENT "${GOSSIP_TEST_ENVIRONMENT};${arg_ENVIRONMENT}")
        if(name IN_LIST arg_THREADED)
            set_property(TEST ${test} APPEND PROPERTY LABELS threads)
        elseif(NOT name IN_LIST built)
            set_property(TEST ${test} PROPERTY DISABLED ON)
        endif()
    endforeach()
endfunction()

gossip_tests(unit TIMEOUT 120 LIBRARIES gossip::datasets gossip::onnx
    THREADED allreduce_pooled classroom failure instruments live_schedule model_file net own_import picture_store platform run run_reader station)
gossip_tests(memory TIMEOUT 120)   # a program of their own, as they replace operator new
if(CMAKE_BUILD_TYPE STREQUAL "Release" AND CMAKE_SYSTEM_PROCESSOR STREQUAL "x86_64" AND CMAKE_OBJDUMP)
    add_test(NAME unit_multiply_adds
        COMMAND ${CMAKE_COMMAND} -DOBJDUMP=${CMAKE_OBJDUMP} -DLIBRARY=$<TARGET_FILE:gossip_engine> -P ${CMAKE_CURRENT_SOURCE_DIR}/unit/multiply_adds.cmake)
    set_tests_properties(unit_multiply_adds PROPERTIES LABELS unit)
endif()
gossip_tests(property TIMEOUT 300 LIBRARIES gossip::datasets
    THREADED defences disturbed_runs live_protocols pairs race_runs resumed_runs simulated sweep_runs)
set_tests_properties(property_lesson_answers property_live_protocols property_protocols property_race_runs property_simulated PROPERTIES COST 100)   # the longest begin first
# It compares the spread of trained accuracies with what the lessons say, which was measured with these instructions.
set_property(TEST property_lesson_answers APPEND PROPERTY ENVIRONMENT ONEDNN_MAX_CPU_ISA=AVX2)
gossip_tests(differential TIMEOUT 300 LIBRARIES gossip::dnnl)
gossip_tests(golden TIMEOUT 120)
# Our kernels have machine code of their own for processors without AVX-512: this has it tested on the others, too.
add_test(NAME differential_layers_avx2 COMMAND differential_tests differential_layers)
add_test(NAME golden_golden_avx2 COMMAND golden_tests golden_golden)
set_tests_properties(differential_layers_avx2 golden_golden_avx2 PROPERTIES LABELS differential TIMEOUT 600
    ENVIRONMENT "${GOSSIP_TEST_ENVIRONMENT};ONEDNN_MAX_CPU_ISA=AVX2")
gossip_tests(command SERIAL TIMEOUT 300 LIBRARIES gossip::datasets)
add_dependencies(command_tests gossiplab-cli)
# The same sweep killed twenty times.
add_test(NAME stress_sweep_kills COMMAND command_tests command_sweep killedAgainAndAgainItEndsAsIfNeverKilled)
set_tests_properties(stress_sweep_kills PROPERTIES LABELS stress TIMEOUT 1800 RUN_SERIAL ON
    ENVIRONMENT "${GOSSIP_TEST_ENVIRONMENT};GOSSIP_KILLS=20")
# Several PCs as processes, in network namespaces where those can be made.
find_program(PYTHON_PROGRAM python3 HINTS /usr/bin)
foreach(kind Runs Failures Attacks Lines Long)
    string(TOLOWER cluster_${kind} name)
    add_test(NAME ${name} COMMAND ${PYTHON_PROGRAM} -B ${CMAKE_CURRENT_SOURCE_DIR}/cluster/test_pcs.py ${kind})
    set_tests_properties(${name} PROPERTIES LABELS cluster TIMEOUT 1800 RUN_SERIAL ON
        ENVIRONMENT "${GOSSIP_TEST_ENVIRONMENT};GOSSIP_CLI=$<TARGET_FILE:gossiplab-cli>")
endforeach()
set_tests_properties(cluster_long PROPERTIES LABELS stress)
set_tests_properties(unit_station PROPERTIES RUN_SERIAL ON)   # who is kept from the processor counts as silent
gossip_tests(stress TIMEOUT 1800 LIBRARIES gossip::datasets)
gossip_tests(fuzz TIMEOUT 1800 LIBRARIES gossip::datasets)
# These make pictures. Not by linking Qt6::Gui, whose definitions do not fit the precompiled headers; the data sets do.
foreach(target unit_tests stress_tests)
    target_include_directories(${target} SYSTEM PRIVATE $<TARGET_PROPERTY:Qt6::Gui,INTERFACE_INCLUDE_DIRECTORIES>)
endforeach()
if(GOSSIP_GUI)
    gossip_tests(bridge TIMEOUT 300 HEADERS gui_test_headers LIBRARIES gossip::ui ENVIRONMENT QT_QPA_PLATFORM=offscreen)
endif()
if(GOSSIP_GUI)
    gossip_tests(gui TIMEOUT 600 HEADERS gui_test_headers LIBRARIES gossip::ui ENVIRONMENT QT_QPA_PLATFORM=offscreen)
    set_tests_properties(gui_several_pcs PROPERTIES RUN_SERIAL ON)
    set_tests_properties(gui_lessons gui_every_page gui_window_life PROPERTIES COST 90)
    # The same impatient person as in the window's own tests, for longer.
    add_test(NAME stress_window_actions COMMAND gui_tests gui_window_life randomActionsNeitherCrashNorHang)
    set_tests_properties(stress_window_actions PROPERTIES LABELS stress TIMEOUT 1800 RUN_SERIAL ON
        ENVIRONMENT "${GOSSIP_TEST_ENVIRONMENT};QT_QPA_PLATFORM=offscreen;GOSSIP_ACTIONS=1000")
endif()
if(GOSSIP_GUI AND NOT GOSSIP_SANITIZE)
    # Measures, no tests: they need a display and a quiet machine. And the maker of README's pictures.
    foreach(measure window_latency start_up screenshots)
        add_executable(${measure} bench/${measure}.cpp)
        target_link_libraries(${measure} PRIVATE gossip::ui Qt6::Test)
    endforeach()
endif()

# Measures, no tests: built where Google Benchmark is installed.
find_package(benchmark QUIET)
if(benchmark_FOUND AND NOT GOSSIP_SANITIZE)
    add_executable(bench_simulator bench/simulator.cpp)
    target_include_directories(bench_simulator PRIVATE ${CMAKE_SOURCE_DIR}/engine)
    target_link_libraries(bench_simulator PRIVATE gossip::engine benchmark::benchmark)
    add_executable(bench_wire bench/wire.cpp)
    target_include_directories(bench_wire PRIVATE ${CMAKE_SOURCE_DIR}/engine ${CMAKE_CURRENT_SOURCE_DIR})
    target_link_libraries(bench_wire PRIVATE gossip::engine gossip::zeromq benchmark::benchmark)
    add_executable(bench_parts bench/parts.cpp)
    target_include_directories(bench_parts PRIVATE ${CMAKE_SOURCE_DIR}/engine)
    target_link_libraries(bench_parts PRIVATE gossip::engine benchmark::benchmark)
endif()
