# SPDX-License-Identifier: GPL-3.0-or-later
find_package(CLI11 REQUIRED)
find_package(nlohmann_json REQUIRED)

file(GLOB cli_sources CONFIGURE_DEPENDS cli/*.cpp cli/*.h)
add_executable(gossiplab-cli ${cli_sources})
gossip_join_sources(gossiplab-cli ${cli_sources})
target_include_directories(gossiplab-cli PRIVATE ${CMAKE_CURRENT_SOURCE_DIR})
target_compile_options(gossiplab-cli PRIVATE ${GOSSIP_COLD_CODE})
target_link_libraries(gossiplab-cli PRIVATE gossip::datasets gossip::engine CLI11::CLI11 nlohmann_json::nlohmann_json)

if(GOSSIP_GUI)
    # A build without the window says that it makes no reports.
    target_link_libraries(gossiplab-cli PRIVATE gossip::report)
    target_compile_definitions(gossiplab-cli PRIVATE GOSSIP_REPORTS)
    add_executable(gossiplab gui/main.cpp)
    target_compile_definitions(gossiplab PRIVATE GOSSIP_VERSION="${PROJECT_VERSION}")
    target_link_libraries(gossiplab PRIVATE gossip::ui)
endif()

# The program finds what is shipped relative to itself, so the build folder looks like an installed one.
include(GNUInstallDirs)
file(MAKE_DIRECTORY ${CMAKE_BINARY_DIR}/share/gossiplab)
foreach(shipped scenarios lessons)
    file(CREATE_LINK ${CMAKE_SOURCE_DIR}/resources/${shipped} ${CMAKE_BINARY_DIR}/share/gossiplab/${shipped}
        SYMBOLIC COPY_ON_ERROR)
    install(DIRECTORY ${CMAKE_SOURCE_DIR}/resources/${shipped} DESTINATION ${CMAKE_INSTALL_DATADIR}/gossiplab
        COMPONENT command FILES_MATCHING PATTERN *.json PATTERN ??.md)
endforeach()
install(TARGETS gossiplab-cli RUNTIME COMPONENT command)
if(GOSSIP_GUI)
    install(TARGETS gossiplab RUNTIME COMPONENT window)
endif()
include(package.cmake)
