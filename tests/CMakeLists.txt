# SPDX-License-Identifier: GPL-3.0-or-later
# The folders mirror the source tree, and each becomes one program. Every test_<name>.cpp is one CTest test of that name:
#     ctest --preset dev -R test_network       or       build/dev/bin/tests_engine_exchange_network test_network [function]
#
# A C++ test has the labels of its folder, and those of a line such as "// Labels: property threads" at the top of its file.
# CMake reads that line when it configures. The first group of labels says which command runs a test:
#     quick           tests/run.sh
#     (none of these) tests/run.sh --all
#     slow, package   tests/run.sh --full: it waits in real time, trains on many seeds, or checks what users install
#     stress, fuzz    tests/run.sh --stress
# The second group says how it is run:
#     threads         It starts threads. ThreadSanitizer runs only these, because it finds nothing in the others.
#     reader          It reads untrusted input. AddressSanitizer runs these, and those labeled quick or threads.
#     serial          It depends on real time on all cores: a node that is kept from the processor counts as silent.
#     long            It starts first, and has a longer time limit.
#     avx2            It runs without AVX-512.
# The others say what kind of test it is:  ctest --preset dev -L property
#     property        It checks invariants over random scenarios.
#     differential    It compares with a naive implementation or with PyTorch's results.

# tests/run.sh builds and runs only the tests in and below these folders, and the scripts that are labeled "quick".
set(quick_folders engine/core engine/exchange engine/learning/nn engine/scenario engine/run/metrics journeys)
add_custom_target(quick_tests)
# The tests in and below these folders read files or network input, and get the label "reader".
set(reader_folders datasets engine/core engine/scenario engine/learning/backbone engine/learning/model_files engine/run/folder
    engine/compare engine/study engine/lessons engine/remote engine/report)
# These two let the sanitizers build the tests without and with the window in separate stages.
foreach(group headless_tests window_tests)
    add_custom_target(${group})
    add_dependencies(${group} gossiplab-cli)
endforeach()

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
set(long_test_timeout 3600)
set(test_timeout 600)
if(GOSSIP_SANITIZE OR CMAKE_CROSSCOMPILING)   # Wine, too, makes some tests several times slower.
    set(test_timeout ${long_test_timeout})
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

# gossip_add_test(<name> LABELS <label>... COMMAND <word>...)
function(gossip_add_test name)
    cmake_parse_arguments(arg "" "" "LABELS;COMMAND" ${ARGN})
    add_test(NAME ${name} COMMAND ${arg_COMMAND})
    set_tests_properties(${name} PROPERTIES LABELS "${arg_LABELS}" TIMEOUT ${test_timeout} ENVIRONMENT "${test_environment}")
    if("serial" IN_LIST arg_LABELS)
        set_tests_properties(${name} PROPERTIES RUN_SERIAL ON)
    endif()
    if("long" IN_LIST arg_LABELS OR "stress" IN_LIST arg_LABELS)
        set_tests_properties(${name} PROPERTIES COST 100 TIMEOUT ${long_test_timeout})
    endif()
    if("avx2" IN_LIST arg_LABELS)
        set_property(TEST ${name} APPEND PROPERTY ENVIRONMENT ONEDNN_MAX_CPU_ISA=AVX2)
    endif()
endfunction()

# gossip_add_script_test(<name> <Python script> [<argument>...] LABELS <label>...)
# The script drives the command line, so it needs no compiler.
function(gossip_add_script_test name script)
    cmake_parse_arguments(arg "" "" "LABELS" ${ARGN})
    gossip_add_test(${name} LABELS ${arg_LABELS}
        COMMAND ${PYTHON_PROGRAM} -B ${CMAKE_CURRENT_SOURCE_DIR}/${script} ${arg_UNPARSED_ARGUMENTS})
    set_property(TEST ${name} APPEND PROPERTY ENVIRONMENT GOSSIP_CLI=$<TARGET_FILE:gossiplab-cli>)
endfunction()

# Sets the variable <result> to the labels that a source declares.
function(gossip_read_labels source result)
    file(STRINGS ${source} line REGEX "^// Labels: ")
    string(REPLACE "// Labels: " "" line "${line}")
    separate_arguments(labels UNIX_COMMAND "${line}")
    foreach(label IN LISTS labels)
        if(NOT label MATCHES "^(slow|package|stress|fuzz|threads|reader|serial|long|avx2|property|differential)$")
            message(FATAL_ERROR "${source} declares the unknown label ${label}.")
        endif()
    endforeach()
    set(${result} ${labels} PARENT_SCOPE)
endfunction()

# Builds the test_*.cpp directly in the folder as one program, such as tests_engine_exchange_network, and adds each as a test.
function(gossip_add_test_program folder folder_labels base)
    string(REPLACE "/" "_" program tests_${folder})
    list(JOIN quick_folders "|" any_quick_folder)
    if(folder MATCHES "^(${any_quick_folder})(/|$)")
        list(APPEND folder_labels quick)
        add_dependencies(quick_tests ${program})
    endif()
    list(JOIN reader_folders "|" any_reader_folder)
    if(folder MATCHES "^(${any_reader_folder})(/|$)")
        list(APPEND folder_labels reader)
    endif()
    if("gui" IN_LIST folder_labels)
        add_dependencies(window_tests gossiplab ${program})
    else()
        add_dependencies(headless_tests ${program})
    endif()
    file(GLOB sources CONFIGURE_DEPENDS ${folder}/test_*.cpp)
    set(names "")
    foreach(source IN LISTS sources)
        cmake_path(GET source STEM name)
        list(APPEND names ${name})
        string(APPEND declarations "namespace ${name} { int main(int, char**); }\n")
        string(APPEND entries "{\"${name}\", ${name}::main}, ")
        gossip_read_labels(${source} own_labels)
        gossip_add_test(${name} LABELS ${folder_labels} ${own_labels} COMMAND ${program} ${name})
    endforeach()
    list(JOIN names " " names)
    configure_file(support/main.cpp.in ${program}.cpp @ONLY)
    add_executable(${program} ${sources} ${CMAKE_CURRENT_BINARY_DIR}/${program}.cpp)
    set_target_properties(${program} PROPERTIES AUTOMOC ON)
    target_link_libraries(${program} PRIVATE ${base})
    gossip_reuse_headers(${program} ${base})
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
add_dependencies(tests_bench gossiplab-bench)
if(GOSSIP_GUI)
    gossip_test_base(gossip_gui_test OPTIMIZATION -O0 LIBRARIES gossip_ui_shell HEADERS <QtWidgets> <QtCharts>)
    gossip_add_tests(ui gui gossip_gui_test)
    gossip_add_tests(app/gui gui gossip_gui_test)
    gossip_add_tests(journeys gui gossip_gui_test)
    gossip_add_test(test_tarball LABELS package COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/app/test_tarball.sh ${PROJECT_BINARY_DIR})
    set_property(TEST test_tarball PROPERTY SKIP_RETURN_CODE 77)
else()
    set_property(TEST test_cli_reports PROPERTY DISABLED ON)  # Reports are drawn with Qt.
endif()

# Builds app/examples against the installed package, as an outside project would.
if(NOT GOSSIP_SANITIZE)
    gossip_add_test(test_examples LABELS command slow COMMAND ${CMAKE_COMMAND} -DROOT=${PROJECT_SOURCE_DIR} -DBUILD=${PROJECT_BINARY_DIR}
        -DCOMPILER=${CMAKE_CXX_COMPILER} -P ${CMAKE_CURRENT_SOURCE_DIR}/app/examples/test_examples.cmake)
endif()

target_link_libraries(tests_datasets_tables PRIVATE gossip::xlsxwriter)

# --- Tests that run a second time under other conditions ---

# The convolution kernels have separate code for processors without AVX-512.
foreach(name test_layers test_golden)
    gossip_add_test(${name}_avx2 LABELS unit differential avx2 COMMAND tests_engine_learning_nn ${name})
endforeach()
gossip_add_test(test_many_comparison_kills LABELS command stress serial
    COMMAND tests_app_cli test_cli_compare killedAgainAndAgainItEndsAsIfNeverKilled)
set_property(TEST test_many_comparison_kills APPEND PROPERTY ENVIRONMENT GOSSIP_KILLS=20)

# --- Scripts ---

gossip_add_test(test_start LABELS cli quick COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/app/test_start.sh)
gossip_add_test(test_stages LABELS cli quick COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/app/test_stages.sh)
gossip_add_script_test(test_cli_outputs app/cli/test_outputs.py LABELS cli quick)
gossip_add_script_test(test_cli_written_files app/cli/test_written_files.py LABELS cli)
gossip_add_script_test(test_cli_study app/cli/test_study.py LABELS cli long)
gossip_add_script_test(test_cli_parts app/cli/test_parts.py LABELS cli)
gossip_add_script_test(test_cli_notebook app/cli/test_notebook.py LABELS cli)
gossip_add_script_test(test_prediction_warnings app/cli/test_prediction_warnings.py LABELS cli)
gossip_add_script_test(test_exported_graph app/cli/test_exported_graph.py Graph LABELS cli)
gossip_add_script_test(test_exported_cpp_example app/cli/test_exported_graph.py CppExample LABELS cli slow)
gossip_add_script_test(test_exported_runtimes app/cli/test_exported_runtimes.py LABELS cli long)
gossip_add_script_test(test_damaged_images app/cli/test_damaged_images.py LABELS cli)
gossip_add_script_test(test_files_as_saved app/cli/test_files_as_saved.py LABELS cli)
if(NOT GOSSIP_SANITIZE)   # The sanitizers need more memory than the caps allow.
    gossip_add_script_test(test_limits app/cli/test_limits.py LABELS cli)
endif()
gossip_add_script_test(test_cli_watch app/cli/test_watch.py LABELS cli)
gossip_add_script_test(test_terminal_consent app/cli/test_terminal_consent.py LABELS cli)
file(GLOB transcripts CONFIGURE_DEPENDS app/cli/transcripts/*.txt)
foreach(transcript IN LISTS transcripts)
    cmake_path(GET transcript STEM name)
    gossip_add_script_test(transcript_${name} support/transcript.py ${transcript} LABELS cli)
endforeach()
gossip_add_script_test(test_demo_races bench/test_demo_races.py LABELS cli slow long)

# gossip_add_cluster_test(<name> <Python script> [<suite>] [LABELS <label>...])
# Several PCs as processes, in network namespaces where those can be created.
function(gossip_add_cluster_test name script)
    gossip_add_script_test(${name} engine/remote/${script} ${ARGN} LABELS cluster serial)
endfunction()
gossip_add_cluster_test(test_cluster_quick test_joining.py Quick)
gossip_add_cluster_test(test_cluster_codes test_joining.py Codes LABELS slow)
gossip_add_cluster_test(test_cluster_networks test_networks.py LABELS slow)
gossip_add_cluster_test(test_cluster_runs test_pcs.py Runs LABELS slow)
gossip_add_cluster_test(test_cluster_failures test_pcs.py Failures LABELS slow)
gossip_add_cluster_test(test_cluster_attacks test_pcs.py Attacks LABELS slow)
gossip_add_cluster_test(test_cluster_lines test_pcs.py Lines LABELS slow)
gossip_add_cluster_test(test_cluster_long test_pcs.py Long LABELS stress)
gossip_add_cluster_test(test_cluster_studies test_site_study.py Studies LABELS slow)
gossip_add_cluster_test(test_cluster_consent test_site_study.py Consent LABELS slow)
gossip_add_cluster_test(test_cluster_troubles test_site_study.py Troubles LABELS slow)
gossip_add_cluster_test(test_cluster_bad_links test_study_faults.py BadLinks LABELS slow)
gossip_add_cluster_test(test_cluster_lost_sites test_study_faults.py LostSites LABELS slow)
gossip_add_cluster_test(test_cluster_lost_leader test_study_faults.py LostLeader LABELS slow)
gossip_add_cluster_test(test_cluster_stand_ins test_study_faults.py SeveralStandIns LABELS slow)
gossip_add_cluster_test(test_cluster_site_errors test_study_faults.py SiteErrors LABELS slow)
gossip_add_cluster_test(test_many_study_faults test_study_faults.py RandomSchedules LABELS stress)
gossip_add_cluster_test(test_cluster_outages test_outages.py Outages LABELS slow)
gossip_add_cluster_test(test_many_outages test_outages.py ManyOutages LABELS stress)
if(TARGET gossiplab-mpi AND NOT GOSSIP_SANITIZE)   # The sanitizers report on OpenMPI itself.
    gossip_add_cluster_test(test_mpi test_mpi.py LABELS slow)
    gossip_add_cluster_test(test_slurm test_slurm.py LABELS stress)
endif()
