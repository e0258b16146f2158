# SPDX-License-Identifier: GPL-3.0-or-later
find_package(TBB REQUIRED)
find_package(nlohmann_json REQUIRED)
find_package(Protobuf REQUIRED)
find_package(ZLIB REQUIRED)
find_package(Eigen3 REQUIRED NO_MODULE)
find_package(spdlog REQUIRED)

# Debian's dnnl-config.cmake insists on OpenCL headers; the CPU library needs none.
find_path(DNNL_INCLUDE_DIR dnnl.hpp REQUIRED)
find_library(DNNL_LIBRARY dnnl REQUIRED)
# It runs on libgomp. Under clang OpenMP::OpenMP_CXX would be libomp: two runtimes in one process.
find_library(GOMP_LIBRARY NAMES gomp libgomp.so.1 REQUIRED)
add_library(gossip::dnnl UNKNOWN IMPORTED GLOBAL)
set_target_properties(gossip::dnnl PROPERTIES
    IMPORTED_LOCATION "${DNNL_LIBRARY}"
    INTERFACE_INCLUDE_DIRECTORIES "${DNNL_INCLUDE_DIR}"
    INTERFACE_LINK_LIBRARIES "${GOMP_LIBRARY}")

find_path(ONNX_INCLUDE_DIR onnx/onnx_pb.h REQUIRED)
find_library(ONNX_LIBRARY onnx REQUIRED)
find_library(ONNX_PROTO_LIBRARY onnx_proto REQUIRED)
add_library(gossip::onnx INTERFACE IMPORTED GLOBAL)
target_include_directories(gossip::onnx INTERFACE ${ONNX_INCLUDE_DIR})
target_link_libraries(gossip::onnx INTERFACE ${ONNX_LIBRARY} ${ONNX_PROTO_LIBRARY} protobuf::libprotobuf)
target_compile_definitions(gossip::onnx INTERFACE ONNX_NAMESPACE=onnx ONNX_ML=1)

find_path(XLSXWRITER_INCLUDE_DIR xlsxwriter.h REQUIRED)
find_library(XLSXWRITER_LIBRARY xlsxwriter REQUIRED)
add_library(gossip::xlsxwriter UNKNOWN IMPORTED GLOBAL)
set_target_properties(gossip::xlsxwriter PROPERTIES
    IMPORTED_LOCATION "${XLSXWRITER_LIBRARY}"
    INTERFACE_INCLUDE_DIRECTORIES "${XLSXWRITER_INCLUDE_DIR}")

add_library(gossip::zeromq INTERFACE IMPORTED GLOBAL)
foreach(name czmq zmq sodium)
    find_path(${name}_INCLUDE_DIR ${name}.h REQUIRED)
    find_library(${name}_LIBRARY ${name} REQUIRED)
    target_include_directories(gossip::zeromq INTERFACE ${${name}_INCLUDE_DIR})
    target_link_libraries(gossip::zeromq INTERFACE ${${name}_LIBRARY})
endforeach()

# The rooms without loops over a step's numbers or over events are compiled for being soon built.
file(GLOB_RECURSE cold_sources CONFIGURE_DEPENDS
    distributed/*.cpp exporters/*.cpp lesson/*.cpp race/*.cpp report/*.cpp run/*.cpp scenario/*.cpp station/*.cpp sweep/*.cpp transport/*.cpp)
add_library(gossip_engine_cold OBJECT ${cold_sources})
gossip_join_sources(gossip_engine_cold ${cold_sources})
target_compile_options(gossip_engine_cold PRIVATE ${GOSSIP_COLD_CODE})

file(GLOB_RECURSE engine_sources CONFIGURE_DEPENDS *.cpp *.h)
list(REMOVE_ITEM engine_sources ${cold_sources})
add_library(gossip_engine STATIC ${engine_sources} $<TARGET_OBJECTS:gossip_engine_cold>)
add_library(gossip::engine ALIAS gossip_engine)
gossip_join_sources(gossip_engine ${engine_sources})
# No errno: square roots become vector code.
set_source_files_properties(core/normal.cpp nn/adamw.cpp PROPERTIES COMPILE_OPTIONS -fno-math-errno SKIP_PRECOMPILE_HEADERS ON)
# The same bits in its plain code and in that for AVX2.
set_source_files_properties(nn/sgd.cpp PROPERTIES COMPILE_OPTIONS -ffp-contract=off SKIP_PRECOMPILE_HEADERS ON)
# Only where it is said, so that a new version compiles one file.
set_source_files_properties(core/version.cpp PROPERTIES COMPILE_DEFINITIONS GOSSIP_VERSION="${PROJECT_VERSION}")
foreach(part gossip_engine gossip_engine_cold)
    target_include_directories(${part} PUBLIC include PRIVATE ${CMAKE_CURRENT_SOURCE_DIR})
    target_link_libraries(${part}
        PUBLIC gossip_build_flags Threads::Threads
        PRIVATE gossip::dnnl gossip::onnx TBB::tbb ZLIB::ZLIB gossip::xlsxwriter nlohmann_json::nlohmann_json Eigen3::Eigen
                spdlog::spdlog gossip::zeromq)
    # The standard's headers are a third of what the compiler does here; every file still includes what it uses.
    target_precompile_headers(${part} PRIVATE <algorithm> <functional> <map> <memory> <mutex> <optional> <random> <string> <vector>)
endforeach()
