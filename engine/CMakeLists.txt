# SPDX-License-Identifier: GPL-3.0-or-later
# The engine's modules, from the lowest to the highest. Module <name> has its sources and internal headers in <name>/ and
# its public headers in include/gossip/<name>/.
function(gossip_engine_module name)
    gossip_add_module(gossip_${name} include/gossip/${name} ${name} ${ARGN})
    target_include_directories(gossip_${name} PUBLIC $<BUILD_INTERFACE:${CMAKE_CURRENT_SOURCE_DIR}/include> PRIVATE .)
    # The modules share one precompiled header, except for core, whose libraries define macros that the others lack.
    if(name MATCHES "^(core|spec)$")
        target_precompile_headers(gossip_${name} PRIVATE
            <algorithm> <filesystem> <functional> <map> <memory> <mutex> <optional> <random> <string> <vector>)
    else()
        target_precompile_headers(gossip_${name} REUSE_FROM gossip_spec)
    endif()
endfunction()

gossip_engine_module(core
    LIBRARIES fmt::fmt ZLIB::ZLIB gossip::zip gossip::utf8proc Threads::Threads)
gossip_engine_module(spec
    MODULES gossip_core)
gossip_engine_module(topology
    MODULES gossip_core gossip_spec
    LIBRARIES Eigen3::Eigen)
gossip_engine_module(network
    MODULES gossip_core gossip_spec)
gossip_engine_module(protocols protocols/common protocols/gossip protocols/synchronous protocols/server protocols/outer_step
    MODULES gossip_core gossip_spec gossip_topology gossip_network)
gossip_engine_module(data
    MODULES gossip_core gossip_spec gossip_protocols)
gossip_engine_module(nn nn/layers nn/kernels
    MODULES gossip_core gossip_spec gossip_data
    LIBRARIES TBB::tbb gossip::dnnl nlohmann_json::nlohmann_json)
gossip_engine_module(backbone
    MODULES gossip_core gossip_spec gossip_data gossip_nn
    LIBRARIES CURL::libcurl gossip::sodium TBB::tbb)
gossip_engine_module(metrics
    MODULES gossip_core gossip_spec gossip_topology gossip_network gossip_protocols gossip_data gossip_nn
    LIBRARIES gossip::gsl)
gossip_engine_module(scenario
    MODULES gossip_core gossip_spec gossip_topology gossip_network gossip_protocols gossip_nn gossip_backbone
    LIBRARIES nlohmann_json::nlohmann_json)
gossip_engine_module(run_store
    MODULES gossip_core gossip_spec gossip_topology gossip_network gossip_protocols gossip_data gossip_nn gossip_metrics
            gossip_scenario
    LIBRARIES nlohmann_json::nlohmann_json spdlog::spdlog)
gossip_engine_module(model_io
    MODULES gossip_core gossip_spec gossip_data gossip_nn gossip_backbone gossip_metrics gossip_scenario
    LIBRARIES gossip::onnx nlohmann_json::nlohmann_json)
gossip_engine_module(cluster
    MODULES gossip_core gossip_spec gossip_topology gossip_network gossip_protocols gossip_data gossip_nn gossip_metrics
    LIBRARIES TBB::tbb)
gossip_engine_module(run
    MODULES gossip_core gossip_spec gossip_topology gossip_network gossip_protocols gossip_data gossip_nn gossip_metrics
            gossip_backbone gossip_scenario gossip_run_store gossip_model_io gossip_cluster)
gossip_engine_module(experiment experiment/study
    MODULES gossip_core gossip_spec gossip_protocols gossip_data gossip_nn gossip_metrics gossip_scenario
            gossip_backbone gossip_run_store gossip_model_io gossip_run
    LIBRARIES nlohmann_json::nlohmann_json)
gossip_engine_module(distributed distributed/transport distributed/session distributed/ranks distributed/node
    MODULES gossip_core gossip_spec gossip_topology gossip_network gossip_protocols gossip_data gossip_nn gossip_metrics
            gossip_backbone gossip_scenario gossip_run_store gossip_model_io gossip_cluster gossip_run gossip_experiment
    LIBRARIES gossip::zeromq nlohmann_json::nlohmann_json)
gossip_engine_module(export
    MODULES gossip_core gossip_spec gossip_network gossip_protocols gossip_nn gossip_metrics gossip_scenario
            gossip_run_store gossip_model_io gossip_run gossip_experiment
    LIBRARIES nlohmann_json::nlohmann_json)
if(GOSSIP_EXCEL)
    target_link_libraries(gossip_export PRIVATE gossip::xlsxwriter)
    set_source_files_properties(export/xlsx_writer_disabled.cpp PROPERTIES HEADER_FILE_ONLY ON)
else()
    set_source_files_properties(export/xlsx_writer.cpp export/study_sheets.cpp PROPERTIES HEADER_FILE_ONLY ON)
endif()
gossip_engine_module(lesson
    MODULES gossip_core gossip_spec gossip_protocols gossip_data gossip_metrics gossip_scenario gossip_run)
gossip_engine_module(report
    MODULES gossip_core gossip_spec gossip_network gossip_protocols gossip_data gossip_metrics gossip_scenario
            gossip_run_store gossip_model_io gossip_distributed gossip_experiment gossip_lesson)

# The whole engine.
add_library(gossip_engine INTERFACE)
target_link_libraries(gossip_engine INTERFACE
    gossip_core gossip_spec gossip_topology gossip_network gossip_protocols gossip_data gossip_nn gossip_metrics
    gossip_scenario gossip_run_store gossip_model_io gossip_cluster gossip_run gossip_export gossip_distributed
    gossip_backbone gossip_experiment gossip_lesson gossip_report)

# The Python script that is written beside every exported model is compiled into the program.
file(READ model_io/predict.py predict_script)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS model_io/predict.py)
configure_file(model_io/predict_script.h.in generated/model_io/predict_script.h @ONLY)
target_include_directories(gossip_model_io PRIVATE ${CMAKE_CURRENT_BINARY_DIR}/generated)

# Without errno, square roots are vectorized.
set_source_files_properties(core/gaussian_noise.cpp nn/adamw.cpp PROPERTIES
    COMPILE_OPTIONS -fno-math-errno SKIP_PRECOMPILE_HEADERS ON)
# Without fused multiply-adds, the scalar and the AVX2 update give the same bits.
set_source_files_properties(nn/sgd.cpp PROPERTIES COMPILE_OPTIONS -ffp-contract=off SKIP_PRECOMPILE_HEADERS ON)
set_source_files_properties(core/version.cpp PROPERTIES COMPILE_DEFINITIONS GOSSIP_VERSION="${PROJECT_VERSION}")
