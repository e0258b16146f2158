# SPDX-License-Identifier: GPL-3.0-or-later
find_package(CLI11 REQUIRED)

# What gossiplab-cli shares with the benchmark in tests/bench.
gossip_add_module(gossip_cli_common cli/common MODULES gossip_core gossip_experiment LIBRARIES gossip::utf8proc)
target_include_directories(gossip_cli_common PUBLIC .)
target_link_libraries(gossip_cli_common PUBLIC CLI11::CLI11)

file(GLOB cli_sources CONFIGURE_DEPENDS cli/*.cpp cli/*.h cli/commands/*.cpp cli/cluster/*.cpp cli/cluster/*.h)
add_executable(gossiplab-cli ${cli_sources})
target_link_libraries(gossiplab-cli PRIVATE gossip_cli_common gossip_datasets gossip_engine nlohmann_json::nlohmann_json)

if(GOSSIP_GUI)
    # Reports are typeset with Qt. Without it, the commands that write them say so.
    target_link_libraries(gossiplab-cli PRIVATE gossip_ui_report)
    target_compile_definitions(gossiplab-cli PRIVATE GOSSIP_REPORTS)

    add_executable(gossiplab gui/main.cpp)
    target_compile_definitions(gossiplab PRIVATE QT_NO_KEYWORDS QT_NO_CAST_FROM_ASCII GOSSIP_VERSION="${PROJECT_VERSION}")
    target_link_libraries(gossiplab PRIVATE gossip_ui_shell)
endif()

# The programs find the bundled files relative to themselves, so the build folder mimics an installation.
file(MAKE_DIRECTORY ${CMAKE_BINARY_DIR}/share/gossiplab)
foreach(shipped scenarios comparisons lessons demo)
    file(CREATE_LINK ${CMAKE_SOURCE_DIR}/resources/${shipped} ${CMAKE_BINARY_DIR}/share/gossiplab/${shipped}
        SYMBOLIC COPY_ON_ERROR)
    install(DIRECTORY ${CMAKE_SOURCE_DIR}/resources/${shipped} DESTINATION ${CMAKE_INSTALL_DATADIR}/gossiplab
        COMPONENT command FILES_MATCHING PATTERN *.json PATTERN ??.md PATTERN lessons/README.md)
endforeach()
install(TARGETS gossiplab-cli RUNTIME COMPONENT command)
if(GOSSIP_GUI)
    install(TARGETS gossiplab RUNTIME COMPONENT window)
endif()
include(cmake/development.cmake)
include(cmake/package.cmake)
