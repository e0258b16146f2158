# SPDX-License-Identifier: GPL-3.0-or-later
# The install component development: the public headers, the static libraries and the package for find_package(GossipLab).
#     cmake --install build/release --component development --prefix DIR
# engine/examples shows how another project uses it.
include(CMakePackageConfigHelpers)
set(header_folder ${CMAKE_INSTALL_INCLUDEDIR}/gossiplab)
set(package_folder ${CMAKE_INSTALL_LIBDIR}/cmake/GossipLab)

install(DIRECTORY ${PROJECT_SOURCE_DIR}/engine/include/gossip DESTINATION ${header_folder} COMPONENT development)
# The public headers of datasets. They are included by the same paths as in the source tree.
foreach(header catalog/catalog.h catalog/inspect.h common/import_report.h common/load_progress.h common/manifest.h
        import/import.h inference/predictor.h io/image_files.h tables/table_values.h)
    cmake_path(GET header PARENT_PATH module)
    install(FILES ${PROJECT_SOURCE_DIR}/datasets/${header} DESTINATION ${header_folder}/datasets/${module} COMPONENT development)
endforeach()

foreach(library engine datasets)
    set_target_properties(gossip_${library} PROPERTIES EXPORT_NAME ${library} INTERFACE_COMPILE_FEATURES cxx_std_20)
    get_directory_property(targets DIRECTORY ${PROJECT_SOURCE_DIR}/${library} BUILDSYSTEM_TARGETS)
    install(TARGETS ${targets} EXPORT GossipLabTargets
        ARCHIVE DESTINATION ${CMAKE_INSTALL_LIBDIR}/gossiplab COMPONENT development
        INCLUDES DESTINATION ${header_folder})
endforeach()
install(EXPORT GossipLabTargets NAMESPACE GossipLab:: DESTINATION ${package_folder} COMPONENT development)

get_target_property(image_libraries gossip_datasets_images LINK_LIBRARIES)
set(datasets_use_qt OFF)
if(Qt6::Gui IN_LIST image_libraries)
    set(datasets_use_qt ON)
endif()
configure_file(${CMAKE_CURRENT_LIST_DIR}/GossipLabConfig.cmake.in GossipLabConfig.cmake @ONLY)
write_basic_package_version_file(GossipLabConfigVersion.cmake COMPATIBILITY SameMinorVersion)
install(FILES
    ${CMAKE_CURRENT_BINARY_DIR}/GossipLabConfig.cmake
    ${CMAKE_CURRENT_BINARY_DIR}/GossipLabConfigVersion.cmake
    ${CMAKE_CURRENT_LIST_DIR}/dependencies.cmake
    DESTINATION ${package_folder} COMPONENT development)
