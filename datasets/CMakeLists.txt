# SPDX-License-Identifier: GPL-3.0-or-later
find_package(ZLIB REQUIRED)
find_package(LibArchive REQUIRED)
find_package(nlohmann_json REQUIRED)
find_package(Qt6 6.4 QUIET COMPONENTS Gui)   # reads pictures; the command line is built without it, too

file(GLOB_RECURSE datasets_sources CONFIGURE_DEPENDS *.cpp *.h)
if(TARGET Qt6::Gui)
    list(FILTER datasets_sources EXCLUDE REGEX "/decode_without_qt\\.cpp$")
else()
    list(FILTER datasets_sources EXCLUDE REGEX "/decode_with_qt\\.cpp$")
endif()

# Those without loops over pixels, cells or the bytes of a file are compiled for being soon built.
set(cold_sources ${datasets_sources})
list(FILTER cold_sources INCLUDE REGEX
    "/(catalogue|import|import_texts|places|preprocessing|trial|cache|concerns|file_tree[a-z_]*|frozen_test|own_data|picture_source[a-z_]*|proposal|table_preprocessing|zip_file)\\.cpp$")
add_library(gossip_datasets_cold OBJECT ${cold_sources})
gossip_join_sources(gossip_datasets_cold ${cold_sources})
target_compile_options(gossip_datasets_cold PRIVATE ${GOSSIP_COLD_CODE})

list(REMOVE_ITEM datasets_sources ${cold_sources})
add_library(gossip_datasets STATIC ${datasets_sources} $<TARGET_OBJECTS:gossip_datasets_cold>)
add_library(gossip::datasets ALIAS gossip_datasets)
gossip_join_sources(gossip_datasets ${datasets_sources})
foreach(part gossip_datasets gossip_datasets_cold)
    target_include_directories(${part} PUBLIC ${CMAKE_SOURCE_DIR})
    target_link_libraries(${part}
        PUBLIC gossip::engine
        PRIVATE ZLIB::ZLIB LibArchive::LibArchive nlohmann_json::nlohmann_json $<TARGET_NAME_IF_EXISTS:Qt6::Gui>)
endforeach()
