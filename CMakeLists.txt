# SPDX-License-Identifier: GPL-3.0-or-later
cmake_minimum_required(VERSION 4.4)
project(GossipLab VERSION 5.0.0 LANGUAGES CXX)

set(GOSSIP_GUI AUTO CACHE STRING "Build the window, which needs Qt: ON, OFF, or AUTO (if Qt is found)")
option(GOSSIP_EXCEL "Build the export of Excel workbooks, which needs libxlsxwriter" ON)
option(GOSSIP_WERROR "Treat warnings as errors" OFF)
option(GOSSIP_ASSERTIONS "Check the assertions in an optimized build too" OFF)
set(GOSSIP_SANITIZE "" CACHE STRING "Sanitizers to build with, e.g. address,undefined or thread")

set(CMAKE_CXX_STANDARD 23)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_CXX_SCAN_FOR_MODULES OFF)         # No source imports a C++ module, and scanning would undo the unity build.
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/bin)
set(CMAKE_UNITY_BUILD_BATCH_SIZE 0)         # A unity build (see the presets) compiles each module as one unit.
set(CMAKE_AUTOGEN_ORIGIN_DEPENDS OFF)       # moc need not wait for the libraries that a target links.
set(CMAKE_SKIP_INSTALL_ALL_DEPENDENCY ON)   # Installing does not build the tests.

include_directories(${PROJECT_SOURCE_DIR})
include(CTest)
include(GNUInstallDirs)
include(app/cmake/compiler.cmake)
include(app/cmake/dependencies.cmake)
include(app/cmake/modules.cmake)

set(qt_components Widgets Charts Svg LinguistTools)
if(GOSSIP_GUI STREQUAL "AUTO")
    find_package(Qt6 6.4 QUIET COMPONENTS ${qt_components})
    set(GOSSIP_GUI "${Qt6_FOUND}")
    if(NOT Qt6_FOUND)
        message(STATUS "Qt (6.4 or newer, with Widgets, Charts and Svg) was not found: only the command line is built")
    endif()
elseif(GOSSIP_GUI)
    find_package(Qt6 6.4 REQUIRED COMPONENTS ${qt_components})
endif()

# The layers, from the lowest to the highest; see resources/docs/architecture.md.
add_subdirectory(engine/core)
add_subdirectory(engine/learning)
add_subdirectory(engine/exchange)
add_subdirectory(engine/scenario)
add_subdirectory(engine/run)
add_subdirectory(engine/compare)
add_subdirectory(engine/study)
add_subdirectory(engine/lessons)
add_subdirectory(engine/remote)
add_subdirectory(engine/report)
gossip_add_group(gossip_engine gossip_remote gossip_report)
add_subdirectory(datasets)

if(GOSSIP_SANITIZE)
    # Optimizing instrumented code is slow, and pays only in the layers above, where the tests spend their time.
    add_compile_options(-O0)
endif()
if(GOSSIP_GUI)
    add_subdirectory(ui)
endif()
add_subdirectory(app)
if(BUILD_TESTING)
    add_subdirectory(tests)
endif()
