# SPDX-License-Identifier: GPL-3.0-or-later
cmake_minimum_required(VERSION 3.22)
project(GossipLab VERSION 0.2.0 LANGUAGES CXX)

set(GOSSIP_GUI AUTO CACHE STRING "Build the window, which needs Qt: ON, OFF, or AUTO (when Qt is there)")
option(GOSSIP_WERROR "Treat warnings as errors" OFF)
option(GOSSIP_JOIN_SOURCES "Compile sources several at a time: far sooner done from scratch, later after a small change" ON)
set(GOSSIP_SANITIZE "" CACHE STRING "Sanitizers to build with, e.g. address,undefined or thread")

set(CMAKE_CXX_STANDARD 20)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/bin)

find_program(CCACHE_PROGRAM ccache)
if(CCACHE_PROGRAM)
    # Time stamps inside precompiled headers are no reason to compile again, nor need those be read anew for every source.
    set(CMAKE_CXX_COMPILER_LAUNCHER
        ${CMAKE_COMMAND} -E env CCACHE_SLOPPINESS=pch_defines,time_macros CCACHE_INODECACHE=1
        CCACHE_BASEDIR=${CMAKE_SOURCE_DIR} CCACHE_NOHASHDIR=1 ${CCACHE_PROGRAM})
endif()

# Warnings and sanitizers in one place; every target of ours links this.
add_library(gossip_build_flags INTERFACE)
target_compile_options(gossip_build_flags INTERFACE
    -Wall -Wextra -Wpedantic -Wconversion -Wshadow -Wno-sign-conversion
    # GCC 12 sees overlaps and overflows in std::string that are none (GCC bug 105651), the more so behind precompiled
    # headers, whose system headers it no longer knows as such. AddressSanitizer finds the real ones.
    # Nor is the std::map of a Scenario that begins as {} ever read before it is made; the lint looks for what is.
    $<$<CXX_COMPILER_ID:GNU>:-Wno-restrict -Wno-array-bounds -Wno-stringop-overflow -Wno-stringop-overread
        -Wno-maybe-uninitialized>
    # Joined sources are includes to it, in which types of an unnamed namespace would be a mistake.
    $<$<AND:$<CXX_COMPILER_ID:GNU>,$<BOOL:${GOSSIP_JOIN_SOURCES}>>:-Wno-subobject-linkage>
    $<$<BOOL:${GOSSIP_WERROR}>:-Werror>
    $<$<CXX_COMPILER_ID:Clang>:-Wthread-safety>)
if(GOSSIP_SANITIZE)
    target_compile_options(gossip_build_flags INTERFACE
        -fsanitize=${GOSSIP_SANITIZE} -fno-omit-frame-pointer -fno-sanitize-recover=all)
    target_compile_definitions(gossip_build_flags INTERFACE GOSSIP_SANITIZERS)
    target_link_options(gossip_build_flags INTERFACE -fsanitize=${GOSSIP_SANITIZE})
endif()

# What a source declares in enumerations and in lines that begin at the margin. Another one may say the `shared` of it
# again, in the same words: aliases, and the names of public functions.
function(gossip_names_in source own shared)
    file(STRINGS ${source} lines REGEX "^([A-Za-z]|    k[A-Z]|}  // namespace$)")
    string(REGEX MATCH "namespace {.*}  // namespace" local "${lines}")
    string(REPLACE "${local}" "" public "${lines}")
    string(REGEX MATCHALL " k[A-Z][A-Za-z0-9]+|(class|enum|struct) [A-Z][A-Za-z0-9]+" others "${lines}")
    string(REGEX MATCHALL "using ([A-Z]|[a-z]+::)[A-Za-z0-9:]+( = [A-Za-z0-9:_<, ]+)?" aliases "${lines}")
    foreach(text local public)
        string(REGEX MATCHALL "[ *&][a-z][A-Za-z0-9]*\\(" ${text}_functions "${${text}}")
    endforeach()
    set(${own} ${local_functions} ${others} PARENT_SCOPE)
    set(${shared} ${public_functions} ${aliases} PARENT_SCOPE)
endfunction()

# Compiles sources up to 48 at a time, so that what they include is read and instantiated once. Those with a local name
# in common stay apart. One that has become common since is "redefined" to the compiler: run cmake again.
function(gossip_join_sources target)
    if(NOT GOSSIP_JOIN_SOURCES)
        return()
    endif()
    set_target_properties(${target} PROPERTIES UNITY_BUILD ON UNITY_BUILD_MODE GROUP)
    set(sources ${ARGN})
    list(FILTER sources INCLUDE REGEX "\\.cpp$")
    list(GET sources 0 first)
    cmake_path(GET first STEM first)   # names the units: a target may have several lots
    foreach(source IN LISTS sources)
        gossip_names_in(${source} own shared)
        foreach(number RANGE 1 100)
            set(unit ${number})
            set(names ${shared})
            list(REMOVE_ITEM names ${shared_${unit}})
            list(APPEND names ${own})
            list(TRANSFORM names REPLACE "(class|enum|struct|using) ([a-z:]+::)?| = .*|[ *&(]" "")
            list(REMOVE_DUPLICATES names)
            list(LENGTH sources_${unit} size)
            set(together ${names_${unit}} ${names})
            list(LENGTH together length)
            list(REMOVE_DUPLICATES together)
            list(LENGTH together different)
            if(size LESS 48 AND length EQUAL different)
                break()
            endif()
        endforeach()
        list(APPEND sources_${unit} ${source})
        set(names_${unit} ${together})
        list(APPEND shared_${unit} ${shared})
        set_source_files_properties(${source} PROPERTIES UNITY_GROUP ${first}_${unit})
    endforeach()
endfunction()

# For code that is read and run once: reports, and options of the command line.
set(GOSSIP_COLD_CODE $<$<CONFIG:Release>:-O1>)
if(GOSSIP_SANITIZE)
    set(GOSSIP_COLD_CODE -Og)
endif()

find_package(Threads REQUIRED)
set(window_needs Widgets Charts Svg LinguistTools)
if(GOSSIP_GUI STREQUAL "AUTO")
    find_package(Qt6 6.4 QUIET COMPONENTS ${window_needs})
    set(GOSSIP_GUI "${Qt6_FOUND}")
    if(NOT Qt6_FOUND)
        message(STATUS "Qt (6.4 or newer, with Widgets, Charts and Svg) was not found: only the command line is built")
    endif()
elseif(GOSSIP_GUI)
    find_package(Qt6 6.4 REQUIRED COMPONENTS ${window_needs})
endif()

include(CTest)
set(CMAKE_SKIP_INSTALL_ALL_DEPENDENCY ON)   # tests are not installed, and need not be built for it
add_subdirectory(engine)
add_subdirectory(datasets)
if(GOSSIP_GUI)
    add_subdirectory(ui)
endif()
add_subdirectory(app)
if(BUILD_TESTING)
    add_subdirectory(tests)
endif()
