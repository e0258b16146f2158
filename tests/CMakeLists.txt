# SPDX-License-Identifier: GPL-3.0-or-later
# The folders mirror the source tree, and each becomes one program. Every test_<name>.cpp is one CTest test of that name:
#     ctest --preset dev -R test_network       or       build/dev/bin/tests_engine_exchange_network test_network [function]
# Labels say what kind of test it is:  ctest --preset dev -L property

find_program(PYTHON_PROGRAM python3 HINTS /usr/bin)
add_subdirectory(arch)

find_package(Qt6 6.4 QUIET COMPONENTS Test Gui)
if(NOT Qt6Test_FOUND)
    message(STATUS "Qt Test was not found: only the architecture rules are tested")
    return()
elseif(NOT GOSSIP_EXCEL)
    message(STATUS "The tests need the Excel export: only the architecture rules are tested")
    return()
endif()

set(test_environment
    OMP_NUM_THREADS=1
    QT_QPA_PLATFORM=offscreen
    XDG_DATA_HOME=${CMAKE_CURRENT_BINARY_DIR}/user_data   # Hides the user's own datasets, lessons and backbones.
    XDG_CACHE_HOME=${CMAKE_CURRENT_BINARY_DIR}/user_cache
    XDG_DATA_DIRS=/usr/share                              # Hides a backbone that is installed in /usr/local/share.
    QTEST_FUNCTION_TIMEOUT=36000000                       # CTest's timeouts apply instead.
    # Without a short atexit_sleep_ms, every program that a test starts ends a second late.
    TSAN_OPTIONS=suppressions=${CMAKE_CURRENT_SOURCE_DIR}/support/tsan.supp:halt_on_error=1:history_size=7:atexit_sleep_ms=20
    LSAN_OPTIONS=suppressions=${CMAKE_CURRENT_SOURCE_DIR}/support/lsan.supp:print_suppressions=0)
set(test_timeout 600)
if(GOSSIP_SANITIZE OR CMAKE_CROSSCOMPILING)   # Wine, too, makes some tests several times slower.
    set(test_timeout 3000)
endif()

add_compile_definitions(QT_NO_KEYWORDS)

# lld links the many test programs several times faster. The product keeps the default linker, as for its users.
find_program(LLD_PROGRAM ld.lld)
if(LLD_PROGRAM)
    add_link_options(-fuse-ld=lld)
endif()

if(GOSSIP_SANITIZE MATCHES "fuzzer")
    add_subdirectory(fuzz)
    return()
endif()

add_subdirectory(bench)

# Two libraries hold what all tests need, without and with the window, and own the precompiled headers. Test code itself
# is barely optimized, because compiling it takes longer than running it.
function(gossip_test_base target)
    cmake_parse_arguments(arg "" "OPTIMIZATION" "LIBRARIES;HEADERS" ${ARGN})
    add_library(${target} OBJECT support/tsan_clone.cpp support/user_folders.cpp)
    target_compile_options(${target} PUBLIC $<$<CONFIG:Release>:${arg_OPTIMIZATION}>)
    target_compile_definitions(${target} PUBLIC
        GOSSIP_TEST_DATA="${CMAKE_CURRENT_SOURCE_DIR}/support/data"
        GOSSIP_BIN_DIR="${CMAKE_RUNTIME_OUTPUT_DIRECTORY}"
        GOSSIP_SOURCE_DIR="${PROJECT_SOURCE_DIR}")
    target_link_libraries(${target} PUBLIC gossip_engine gossip_datasets Qt6::Test nlohmann_json::nlohmann_json ${arg_LIBRARIES})
    target_precompile_headers(${target} PRIVATE <QtTest> <functional> <map> <random> ${arg_HEADERS})
    if(CMAKE_CXX_COMPILER_ID STREQUAL GNU AND CMAKE_CXX_COMPILER_VERSION VERSION_GREATER_EQUAL 13)
        # It suspects every function that takes a temporary and returns a reference, such as user::control().
        target_compile_options(${target} PUBLIC -Wno-dangling-reference)
    endif()
    if(Qt6_VERSION VERSION_GREATER_EQUAL 6.8)
        target_compile_options(${target} PUBLIC -Wno-conversion)   # Its QTRY_ macros narrow a number.
    endif()
endfunction()

# gossip_add_test(<name> <label> <command>...)
function(gossip_add_test name label)
    add_test(NAME ${name} COMMAND ${ARGN})
    set_tests_properties(${name} PROPERTIES LABELS ${label} TIMEOUT ${test_timeout} ENVIRONMENT "${test_environment}")
endfunction()

# Builds the test_*.cpp directly in the folder as one program, such as tests_engine_exchange_network, and adds each as a test.
function(gossip_add_test_program folder label base)
    string(REPLACE "/" "_" program tests_${folder})
    file(GLOB sources CONFIGURE_DEPENDS ${folder}/test_*.cpp)
    set(names "")
    foreach(source IN LISTS sources)
        cmake_path(GET source STEM name)
        list(APPEND names ${name})
        string(APPEND declarations "namespace ${name} { int main(int, char**); }\n")
        string(APPEND entries "{\"${name}\", ${name}::main}, ")
        gossip_add_test(${name} ${label} ${program} ${name})
    endforeach()
    list(JOIN names " " names)
    configure_file(support/main.cpp.in ${program}.cpp @ONLY)
    add_executable(${program} ${sources} ${CMAKE_CURRENT_BINARY_DIR}/${program}.cpp)
    set_target_properties(${program} PROPERTIES AUTOMOC ON)
    target_link_libraries(${program} PRIVATE ${base})
    target_precompile_headers(${program} REUSE_FROM ${base})
    # The tests include their own moc files, so this one is empty, and loading the headers would be all its work.
    set_source_files_properties(${CMAKE_CURRENT_BINARY_DIR}/${program}_autogen/mocs_compilation.cpp
        PROPERTIES SKIP_PRECOMPILE_HEADERS ON)
endfunction()

# Adds a program for every folder with tests in and below the root.
function(gossip_add_tests root label base)
    file(GLOB_RECURSE folders CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} ${root}/test_*.cpp)
    list(TRANSFORM folders REPLACE "/[^/]*$" "")
    list(REMOVE_DUPLICATES folders)
    foreach(folder IN LISTS folders)
        gossip_add_test_program(${folder} ${label} ${base})
    endforeach()
endfunction()

gossip_test_base(gossip_test OPTIMIZATION -Og LIBRARIES gossip::dnnl gossip::onnx Qt6::Gui HEADERS <nlohmann/json.hpp>)
gossip_add_tests(engine unit gossip_test)
target_link_libraries(tests_engine_learning_nn PRIVATE gossip_bench)
target_link_libraries(tests_engine_run PRIVATE gossip_bench)
target_link_libraries(tests_engine_remote PRIVATE gossip::zeromq)
if(WIN32)
    return()   # The other tests need Linux. app/test_wine.sh tries the programs.
endif()
gossip_add_tests(datasets unit gossip_test)
gossip_add_tests(app/cli command gossip_test)
target_link_libraries(tests_app_cli PRIVATE gossip_cli_common)
if(GOSSIP_SANITIZE STREQUAL thread)
    # test_allocations replaces operator new, and so does the sanitizer. That test starts no threads, and is not run.
    target_link_options(tests_engine_run_workers PRIVATE LINKER:--allow-multiple-definition)
endif()
add_library(no_file_locks MODULE support/no_file_locks.cpp)
set_target_properties(no_file_locks PROPERTIES PREFIX "" LIBRARY_OUTPUT_DIRECTORY ${CMAKE_RUNTIME_OUTPUT_DIRECTORY})
add_dependencies(tests_app_cli no_file_locks)
gossip_add_tests(bench command gossip_test)
target_link_libraries(tests_bench PRIVATE gossip_bench)
if(GOSSIP_GUI)
    gossip_test_base(gossip_gui_test OPTIMIZATION -O0 LIBRARIES gossip_ui_shell HEADERS <QtWidgets> <QtCharts>)
    gossip_add_tests(ui gui gossip_gui_test)
    gossip_add_tests(app/gui gui gossip_gui_test)
else()
    set_property(TEST test_cli_reports PROPERTY DISABLED ON)  # Reports are drawn with Qt.
endif()

# Builds engine/examples against the installed package, as an outside project would.
if(NOT GOSSIP_SANITIZE)
    gossip_add_test(test_examples command ${CMAKE_COMMAND} -DROOT=${PROJECT_SOURCE_DIR} -DBUILD=${PROJECT_BINARY_DIR}
        -DCOMPILER=${CMAKE_CXX_COMPILER} -P ${CMAKE_CURRENT_SOURCE_DIR}/engine/examples/test_examples.cmake)
endif()

# --- Kinds of test other than the folder's default ---

# Invariants over random scenarios.
set_property(TEST
    test_checkpoint_round_trip test_gosgd test_gosgd_round_robin test_lesson_answers test_live_protocols
    test_manual_faults test_mean_preservation test_multi_host_cluster test_pairs test_protocol_invariants test_comparison_runs
    test_recent_protocols test_resumed_runs test_rounds test_runs_under_faults
    test_simulated_clock test_simulated_schedule test_trials test_topology_runs
    PROPERTY LABELS property)
# Comparisons with naive implementations and with PyTorch's results.
set_property(TEST test_golden test_image_variants test_layers test_no_reference_impl PROPERTY LABELS differential)
set_property(TEST
    test_fuzz_cifar10 test_fuzz_idx test_fuzz_lesson test_fuzz_model_file test_fuzz_run_folder
    test_fuzz_scenario test_fuzz_state test_fuzz_comparison
    PROPERTY LABELS fuzz)
set_property(TEST
    test_fault_schedules test_live_commands test_many_images
    PROPERTY LABELS stress)

# The convolution kernels have separate code for processors without AVX-512.
foreach(name test_layers test_golden)
    gossip_add_test(${name}_avx2 differential tests_engine_learning_nn ${name})
endforeach()
# The lessons' stated spread of accuracies was also measured with AVX2.
set_property(TEST test_layers_avx2 test_golden_avx2 test_lesson_answers APPEND PROPERTY ENVIRONMENT ONEDNN_MAX_CPU_ISA=AVX2)

gossip_add_test(test_start cli ${CMAKE_CURRENT_SOURCE_DIR}/app/test_start.sh)
gossip_add_test(test_cli_study cli ${PYTHON_PROGRAM} -B ${CMAKE_CURRENT_SOURCE_DIR}/app/cli/test_study.py)
gossip_add_test(test_prediction_warnings cli ${PYTHON_PROGRAM} -B ${CMAKE_CURRENT_SOURCE_DIR}/app/cli/test_prediction_warnings.py)
gossip_add_test(test_terminal_consent cli ${PYTHON_PROGRAM} -B ${CMAKE_CURRENT_SOURCE_DIR}/app/cli/test_terminal_consent.py)
gossip_add_test(test_cli_outputs cli ${PYTHON_PROGRAM} -B ${CMAKE_CURRENT_SOURCE_DIR}/app/cli/test_outputs.py)
gossip_add_test(test_cli_notebook cli ${PYTHON_PROGRAM} -B ${CMAKE_CURRENT_SOURCE_DIR}/app/cli/test_notebook.py)
gossip_add_test(test_demo_races cli ${PYTHON_PROGRAM} -B ${CMAKE_CURRENT_SOURCE_DIR}/bench/test_demo_races.py)
set_property(TEST test_cli_study test_prediction_warnings test_terminal_consent test_cli_outputs test_cli_notebook test_demo_races
    APPEND PROPERTY ENVIRONMENT GOSSIP_CLI=$<TARGET_FILE:gossiplab-cli>)

# Several PCs as processes, in network namespaces where those can be created.
function(gossip_add_cluster_test name script)
    gossip_add_test(${name} cluster ${PYTHON_PROGRAM} -B ${CMAKE_CURRENT_SOURCE_DIR}/engine/remote/${script} ${ARGN})
    set_property(TEST ${name} APPEND PROPERTY ENVIRONMENT GOSSIP_CLI=$<TARGET_FILE:gossiplab-cli>)
    set_property(TEST ${name} PROPERTY RUN_SERIAL ON)
endfunction()
foreach(suite Runs Failures Attacks Lines Long)
    string(TOLOWER test_cluster_${suite} name)
    gossip_add_cluster_test(${name} test_pcs.py ${suite})
endforeach()
foreach(suite Studies Consent Troubles)
    string(TOLOWER test_cluster_${suite} name)
    gossip_add_cluster_test(${name} test_site_study.py ${suite})
endforeach()
gossip_add_cluster_test(test_cluster_outages test_outages.py Outages)
gossip_add_cluster_test(test_many_outages test_outages.py ManyOutages)
gossip_add_cluster_test(test_cluster_quick test_joining.py Quick)
gossip_add_cluster_test(test_cluster_codes test_joining.py Codes)
gossip_add_cluster_test(test_cluster_networks test_networks.py)
if(TARGET gossiplab-mpi AND NOT GOSSIP_SANITIZE)   # The sanitizers report on OpenMPI itself.
    gossip_add_cluster_test(test_mpi test_mpi.py)
    gossip_add_cluster_test(test_slurm test_slurm.py)
    set_property(TEST test_slurm PROPERTY LABELS stress)
endif()
target_link_libraries(tests_datasets_tables PRIVATE gossip::xlsxwriter)

gossip_add_test(test_many_comparison_kills stress tests_app_cli test_cli_compare killedAgainAndAgainItEndsAsIfNeverKilled)
set_property(TEST test_many_comparison_kills APPEND PROPERTY ENVIRONMENT GOSSIP_KILLS=20)
set_tests_properties(test_cluster_long test_many_outages test_many_comparison_kills test_fault_schedules test_live_commands
    test_many_images PROPERTIES LABELS stress TIMEOUT 3600)

# Only tests/run.sh --full runs these. They wait in real time, train on many seeds, or build another project.
foreach(name
    test_cluster_attacks test_cluster_codes test_cluster_consent test_cluster_failures test_cluster_lines
    test_cluster_networks test_cluster_outages test_cluster_runs test_cluster_studies test_cluster_troubles
    test_mpi test_lesson_answers test_examples test_demo_races)
    if(TEST ${name})
        set_property(TEST ${name} APPEND PROPERTY LABELS slow)
    endif()
endforeach()

# --- Scheduling ---

# These depend on real time on all cores: a node that is kept from the processor counts as silent, for example.
set(command_tests
    test_bench test_cli test_cli_conventions test_cli_data test_cli_export test_cli_predict test_cli_process
    test_cli_reports test_cli_resume test_cli_compare test_cli_shortfalls test_exported_script test_onnx_runtime)
set_property(TEST ${command_tests} test_many_comparison_kills test_lab_runs test_consent test_transport_limits
    PROPERTY RUN_SERIAL ON)
# The longest start first.
set_property(TEST test_demo_story test_lesson_answers test_live_protocols test_protocol_invariants test_comparison_runs test_simulated_clock
    PROPERTY COST 100)
set_property(TEST test_demo_story PROPERTY TIMEOUT 3000)   # With all its seeds, it takes many minutes on an older PC.

# The tests that start threads. ThreadSanitizer runs only these, because it finds nothing in the others.
set(threaded_tests ${command_tests}
    test_allreduce_pooled test_executor test_failure test_image_store test_live_schedule
    test_file_formats test_model_file test_net test_lab_runs test_platform test_run test_run_reader test_user_import
    test_live_protocols test_joining test_pairs test_comparison_runs test_resumed_runs test_byzantine_workers test_runs_under_faults
    test_simulated_clock test_trials test_failed_training test_transport_limits test_consent
    test_manual_faults test_rule test_industrial_images test_model_decision test_backbone test_study test_review test_stopped_runs test_playground)

if(GOSSIP_GUI)
    list(APPEND threaded_tests test_background_job test_lab_page test_lab_on_pcs test_inspect test_export test_compare_page test_import_page test_study_screen test_study_journey
        test_backbone_dialog test_other_pcs test_playground_page test_rule_tab test_lab_journeys)
    set_property(TEST test_package PROPERTY LABELS package)   # It checks what users install, so no sanitizer runs it.
    gossip_add_test(test_tarball package ${CMAKE_CURRENT_SOURCE_DIR}/app/test_tarball.sh ${PROJECT_BINARY_DIR})
    set_property(TEST test_tarball PROPERTY SKIP_RETURN_CODE 77)
endif()

set_property(TEST ${threaded_tests} APPEND PROPERTY LABELS threads)
