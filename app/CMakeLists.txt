# SPDX-License-Identifier: GPL-3.0-or-later
find_package(CLI11 REQUIRED)

# What gossiplab-cli shares with the benchmark in tests/bench.
gossip_add_module(gossip_cli_common cli/common MODULES gossip_compare gossip_datasets gossip_lessons LIBRARIES gossip::utf8proc)
target_include_directories(gossip_cli_common PUBLIC .)
target_link_libraries(gossip_cli_common PUBLIC CLI11::CLI11)

file(GLOB cli_sources CONFIGURE_DEPENDS cli/*.cpp cli/*.h cli/commands/*.cpp cli/commands/*.h)
add_executable(gossiplab-cli ${cli_sources})
target_link_libraries(gossiplab-cli PRIVATE gossip_cli_common gossip_datasets gossip_engine nlohmann_json::nlohmann_json)

# gossiplab-cli loads this module when mpirun or srun has started it, so that the programs work without MPI.
set(MPI_CXX_SKIP_MPICXX ON)
find_package(MPI QUIET COMPONENTS CXX)
if(MPI_CXX_FOUND)
    add_library(gossiplab-mpi MODULE mpi/mpi_link.cpp)
    target_link_libraries(gossiplab-mpi PRIVATE MPI::MPI_CXX)
    set_target_properties(gossiplab-mpi PROPERTIES PREFIX "" LIBRARY_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/lib/gossiplab)
    add_dependencies(gossiplab-cli gossiplab-mpi)
    install(TARGETS gossiplab-mpi LIBRARY DESTINATION lib/gossiplab COMPONENT mpi)
else()
    message(STATUS "MPI was not found: gossiplab-cli will not run under mpirun or srun")
endif()

if(GOSSIP_GUI)
    # Reports are typeset with Qt. Without it, the commands that write them say so.
    target_link_libraries(gossiplab-cli PRIVATE gossip_ui_report)
    target_compile_definitions(gossiplab-cli PRIVATE GOSSIP_REPORTS)

    add_executable(gossiplab WIN32 gui/main.cpp)
    target_compile_definitions(gossiplab PRIVATE QT_NO_KEYWORDS QT_NO_CAST_FROM_ASCII GOSSIP_VERSION="${PROJECT_VERSION}")
    target_link_libraries(gossiplab PRIVATE gossip_ui_shell)
endif()

# The programs find the bundled files relative to themselves, so the build folder mimics an installation.
file(MAKE_DIRECTORY ${CMAKE_BINARY_DIR}/share/gossiplab)
foreach(shipped scenarios comparisons lessons demo)
    file(CREATE_LINK ${CMAKE_SOURCE_DIR}/resources/${shipped} ${CMAKE_BINARY_DIR}/share/gossiplab/${shipped}
        SYMBOLIC COPY_ON_ERROR)
    install(DIRECTORY ${CMAKE_SOURCE_DIR}/resources/${shipped} DESTINATION ${CMAKE_INSTALL_DATADIR}/gossiplab
        COMPONENT command FILES_MATCHING PATTERN *.json PATTERN *.lua PATTERN ??.md PATTERN lessons/README.md)
endforeach()
install(TARGETS gossiplab-cli RUNTIME COMPONENT command)
if(GOSSIP_GUI)
    install(TARGETS gossiplab RUNTIME COMPONENT window)
endif()
if(NOT WIN32)
    include(packaging/development.cmake)
    include(packaging/package.cmake)
endif()
