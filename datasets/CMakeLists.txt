# SPDX-License-Identifier: GPL-3.0-or-later
# The modules that read data, from the lowest to the highest.
find_package(Qt6 6.4 QUIET COMPONENTS Gui)

gossip_add_module(gossip_datasets_io common io
    HOT_FILES common/label_names.cpp io/xml_reader.cpp
    MODULES gossip_learning
    LIBRARIES LibArchive::LibArchive gossip::zip EXPAT::EXPAT gossip::utf8proc)
gossip_add_module(gossip_datasets_folders folders
    MODULES gossip_datasets_io)
gossip_add_module(gossip_datasets_tables tables tables/formats HOT
    MODULES gossip_datasets_folders
    LIBRARIES gossip::utf8proc gossip::xxhash)
gossip_add_module(gossip_datasets_builtin builtin HOT
    MODULES gossip_datasets_tables)
gossip_add_module(gossip_datasets_images images images/lists images/sources
    HOT_FILES images/image_decoder_netpbm.cpp images/image_decoder_tiff.cpp images/image_sample.cpp images/image_scaler.cpp
        images/pixel_levels.cpp images/qimage_decoder.cpp images/raster_decoder.cpp
    MODULES gossip_datasets_tables
    LIBRARIES PNG::PNG TIFF::TIFF ZLIB::ZLIB gossip::xxhash)
gossip_add_module(gossip_datasets_import import import/image_checks
    HOT_FILES import/image_checks/crop_proposal.cpp import/image_checks/shortcut_detection.cpp
        import/class_labels.cpp import/data_warnings.cpp import/dataset_builder.cpp import/image_signature.cpp
        import/near_duplicates.cpp import/parts.cpp import/split.cpp
    MODULES gossip_datasets_images gossip_study)
gossip_add_module(gossip_datasets_catalog catalog inference
    MODULES gossip_datasets_builtin gossip_datasets_import
    LIBRARIES PNG::PNG gossip::xxhash)
gossip_add_module(gossip_datasets_review proposal review
    MODULES gossip_datasets_catalog)
gossip_add_module(gossip_datasets_homework homework
    MODULES gossip_datasets_io gossip_scenario_keys)
gossip_add_layer(gossip_datasets)

# Qt decodes BMP, WebP and 8-bit Netpbm files, and holds the pixels of JPEG files. A build without Qt imports no images.
if(TARGET Qt6::Gui)
    target_link_libraries(gossip_datasets_images PRIVATE Qt6::Gui JPEG::JPEG)
    set_target_properties(gossip_datasets_images PROPERTIES DISABLE_PRECOMPILE_HEADERS ON)   # Qt changes the options.
    set_source_files_properties(images/image_decoder_no_qt.cpp PROPERTIES HEADER_FILE_ONLY ON)
else()
    set_source_files_properties(images/image_decoder_jpeg.cpp images/image_decoder_qt.cpp images/qimage_decoder.cpp
        PROPERTIES HEADER_FILE_ONLY ON)
endif()
