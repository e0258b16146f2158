# SPDX-License-Identifier: GPL-3.0-or-later
# The modules that read data, from the lowest to the highest.
find_package(Qt6 6.4 QUIET COMPONENTS Gui)

function(gossip_datasets_module name)
    gossip_add_module(gossip_datasets_${name} ${name} ${ARGN})
    target_include_directories(gossip_datasets_${name} PUBLIC $<BUILD_INTERFACE:${PROJECT_SOURCE_DIR}>)
endfunction()

gossip_datasets_module(common
    MODULES gossip_core gossip_spec gossip_scenario)
gossip_datasets_module(io
    MODULES gossip_core gossip_spec gossip_datasets_common
    LIBRARIES LibArchive::LibArchive EXPAT::EXPAT Iconv::Iconv gossip::utf8proc)
gossip_datasets_module(builtin
    MODULES gossip_core gossip_spec gossip_data gossip_datasets_common gossip_datasets_io)
gossip_datasets_module(tables tables/formats
    MODULES gossip_core gossip_spec gossip_data gossip_scenario gossip_datasets_common gossip_datasets_io
    LIBRARIES nlohmann_json::nlohmann_json gossip::utf8proc)
gossip_datasets_module(folders
    MODULES gossip_core gossip_spec gossip_metrics gossip_scenario gossip_datasets_common gossip_datasets_io)
gossip_datasets_module(images images/lists
    MODULES gossip_core gossip_spec gossip_data gossip_metrics gossip_datasets_common gossip_datasets_io
            gossip_datasets_tables gossip_datasets_folders
    LIBRARIES PNG::PNG TIFF::TIFF ZLIB::ZLIB nlohmann_json::nlohmann_json)
gossip_datasets_module(import
    MODULES gossip_core gossip_spec gossip_data gossip_nn gossip_backbone gossip_metrics gossip_scenario
            gossip_datasets_common gossip_datasets_io gossip_datasets_tables gossip_datasets_images
    LIBRARIES nlohmann_json::nlohmann_json)
gossip_datasets_module(catalog
    MODULES gossip_core gossip_spec gossip_data gossip_backbone gossip_metrics gossip_scenario gossip_run gossip_lesson
            gossip_experiment gossip_datasets_common gossip_datasets_io gossip_datasets_builtin gossip_datasets_import)
gossip_datasets_module(inference
    MODULES gossip_core gossip_data gossip_metrics gossip_model_io gossip_datasets_common gossip_datasets_io
            gossip_datasets_tables gossip_datasets_images
    LIBRARIES nlohmann_json::nlohmann_json)

add_library(gossip_datasets INTERFACE)
target_link_libraries(gossip_datasets INTERFACE gossip_datasets_catalog gossip_datasets_inference)

# Qt decodes JPEG, BMP, WebP and 8-bit Netpbm files. A build without Qt imports no images.
if(TARGET Qt6::Gui)
    target_link_libraries(gossip_datasets_images PRIVATE Qt6::Gui)
    set_source_files_properties(images/image_decoder_no_qt.cpp PROPERTIES HEADER_FILE_ONLY ON)
else()
    set_source_files_properties(images/image_decoder_qt.cpp PROPERTIES HEADER_FILE_ONLY ON)
endif()
