# SPDX-License-Identifier: GPL-3.0-or-later
# What an installation has besides the programs, and the target deb: the Debian package of it all.
# The version stands in the top CMakeLists.txt; what changed, and when, in resources/docs/CHANGELOG.md.
set(desktop ${CMAKE_SOURCE_DIR}/resources/desktop)
set(made ${CMAKE_CURRENT_BINARY_DIR}/desktop)
set(changelog ${CMAKE_SOURCE_DIR}/resources/docs/CHANGELOG.md)
set(CPACK_PACKAGE_CONTACT "Gossip Lab maintainers <maintainers@gossiplab.example>")

set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${changelog} ${desktop}/releases.awk)
file(STRINGS ${changelog} newest REGEX "^## [0-9]" LIMIT_COUNT 1)
if(NOT newest MATCHES "^## ([0-9.]+) \\(([0-9-]+)\\)$" OR NOT CMAKE_MATCH_1 STREQUAL PROJECT_VERSION)
    message(FATAL_ERROR "This is version ${PROJECT_VERSION}, but resources/docs/CHANGELOG.md begins with \"${newest}\".")
endif()
set(release_date ${CMAKE_MATCH_2})

function(releases_as form result)
    execute_process(COMMAND awk -v form=${form} -v "maintainer=${CPACK_PACKAGE_CONTACT}" -f ${desktop}/releases.awk ${changelog}
        OUTPUT_VARIABLE text COMMAND_ERROR_IS_FATAL ANY)
    set(${result} "${text}" PARENT_SCOPE)
endfunction()

# Texts are installed compressed, without a time stamp.
function(install_compressed file folder component)
    execute_process(COMMAND gzip --best --no-name --force --keep ${file} COMMAND_ERROR_IS_FATAL ANY)
    cmake_path(NORMAL_PATH folder)
    install(FILES ${file}.gz DESTINATION ${folder} COMPONENT ${component})
endfunction()

function(install_manual program component)
    foreach(language . ja)
        configure_file(${desktop}/man/${language}/${program}.1.in ${made}/${language}/${program}.1 @ONLY)
        install_compressed(${made}/${language}/${program}.1 ${CMAKE_INSTALL_MANDIR}/${language}/man1 ${component})
    endforeach()
endfunction()

install_manual(gossiplab-cli command)
install(FILES ${desktop}/gossiplab-cli.bash RENAME gossiplab-cli
    DESTINATION ${CMAKE_INSTALL_DATADIR}/bash-completion/completions COMPONENT command)
# The service is installed but not enabled, because it needs an invitation first.
install(FILES ${desktop}/gossiplab-node.service DESTINATION lib/systemd/system COMPONENT command)
install(FILES ${desktop}/gossiplab.sysusers RENAME gossiplab.conf DESTINATION lib/sysusers.d COMPONENT command)
releases_as(debian releases)
file(WRITE ${made}/changelog "${releases}")
install_compressed(${made}/changelog ${CMAKE_INSTALL_DATADIR}/doc/gossiplab command)
install(FILES ${desktop}/copyright DESTINATION ${CMAKE_INSTALL_DATADIR}/doc/gossiplab COMPONENT command)

if(GOSSIP_GUI)
    install_manual(gossiplab window)
    install(FILES ${desktop}/gossiplab.desktop DESTINATION ${CMAKE_INSTALL_DATADIR}/applications COMPONENT window)
    install(FILES ${desktop}/gossiplab.xml DESTINATION ${CMAKE_INSTALL_DATADIR}/mime/packages COMPONENT window)
    install(FILES ${CMAKE_SOURCE_DIR}/resources/icons/gossiplab.svg
        DESTINATION ${CMAKE_INSTALL_DATADIR}/icons/hicolor/scalable/apps COMPONENT window)

    set(metainfo org.gossiplab.gossiplab.metainfo.xml)
    releases_as(appstream releases)
    configure_file(${desktop}/${metainfo}.in ${made}/${metainfo} @ONLY)
    # Software centres load pictures from the web only, and the project has no address there yet. With HOMEPAGE_URL in the
    # top CMakeLists.txt the page has its link and its pictures.
    if(NOT PROJECT_HOMEPAGE_URL)
        file(READ ${made}/${metainfo} text)
        string(REGEX REPLACE "  <url.*</screenshots>\n" "" text "${text}")
        file(WRITE ${made}/${metainfo} "${text}")
    endif()
    install(FILES ${made}/${metainfo} DESTINATION ${CMAKE_INSTALL_DATADIR}/metainfo COMPONENT window)

    # Debian's C++ library is older than that of our compiler, so the package brings its own. Directly in lib/gossiplab,
    # CPack would take it for a public library.
    execute_process(COMMAND ${CMAKE_CXX_COMPILER} -print-file-name=libstdc++.so.6 OUTPUT_VARIABLE runtime
        OUTPUT_STRIP_TRAILING_WHITESPACE COMMAND_ERROR_IS_FATAL ANY)
    execute_process(COMMAND ${CMAKE_STRIP} --strip-unneeded -o ${made}/libstdc++.so.6 ${runtime} COMMAND_ERROR_IS_FATAL ANY)
    install(FILES ${made}/libstdc++.so.6 DESTINATION lib/gossiplab/runtime COMPONENT runtime EXCLUDE_FROM_ALL)
    # In the build folder, CMake would reserve room for this path with empty entries, which mean the current folder.
    set_target_properties(gossiplab gossiplab-cli PROPERTIES INSTALL_RPATH $ORIGIN/../lib/gossiplab/runtime
        INSTALL_RPATH_USE_LINK_PATH ON BUILD_WITH_INSTALL_RPATH ON)

    set(CPACK_GENERATOR DEB)
    set(CPACK_PACKAGE_NAME gossiplab)
    # The package holds the programs, without the component development.
    set(CPACK_INSTALL_CMAKE_PROJECTS ${CMAKE_BINARY_DIR} GossipLab command / ${CMAKE_BINARY_DIR} GossipLab window /
        ${CMAKE_BINARY_DIR} GossipLab runtime /)
    set(CPACK_PACKAGE_DESCRIPTION_SUMMARY "laboratory of decentralised training by gossip")
    set(CPACK_PACKAGE_DESCRIPTION "\
Many workers train one network, each on its own data; now and then one sends
its parameters to another, who averages them in. Gossip Lab runs such a cluster
on one PC, shows live what happens, lets you break it, compares protocols, and
hands you the trained model and the figures. With a window and a command line.")
    set(CPACK_PACKAGING_INSTALL_PREFIX /usr)
    set(CPACK_INSTALL_DEFAULT_DIRECTORY_PERMISSIONS
        OWNER_READ OWNER_WRITE OWNER_EXECUTE GROUP_READ GROUP_EXECUTE WORLD_READ WORLD_EXECUTE)
    set(CPACK_STRIP_FILES ON)
    set(CPACK_DEBIAN_FILE_NAME DEB-DEFAULT)
    set(CPACK_DEBIAN_COMPRESSION_TYPE xz)
    set(CPACK_DEBIAN_PACKAGE_SECTION science)
    set(CPACK_DEBIAN_PACKAGE_SHLIBDEPS ON)
    # Loaded, not linked: the plugin that draws arrows and ticks, and the certificates for downloading a backbone.
    set(CPACK_DEBIAN_PACKAGE_DEPENDS "qt6-svg-plugins | libqt6svg6 (<< 6.6), ca-certificates")
    # Clothing to learn from, what a Japanese window needs, and what reads WebP.
    set(CPACK_DEBIAN_PACKAGE_RECOMMENDS "dataset-fashion-mnist, fonts-noto-cjk, qt6-image-formats-plugins, qt6-translations-l10n")
    set(CPACK_DEBIAN_PACKAGE_CONTROL_STRICT_PERMISSION ON)
    include(CPack)
    add_custom_target(deb COMMAND ${CMAKE_CPACK_COMMAND} -G DEB WORKING_DIRECTORY ${CMAKE_BINARY_DIR} VERBATIM)
    add_dependencies(deb gossiplab gossiplab-cli)

    # The MPI module is a package of its own, so that the programs can be installed without MPI.
    if(TARGET gossiplab-mpi)
        install(FILES ${desktop}/copyright ${made}/changelog.gz
            DESTINATION ${CMAKE_INSTALL_DATADIR}/doc/gossiplab-mpi COMPONENT mpi)
        configure_file(${CMAKE_CURRENT_LIST_DIR}/CPackMpi.cmake.in ${CMAKE_BINARY_DIR}/CPackMpi.cmake @ONLY)
        add_custom_command(TARGET deb POST_BUILD COMMAND ${CMAKE_CPACK_COMMAND} -G DEB --config CPackMpi.cmake
            WORKING_DIRECTORY ${CMAKE_BINARY_DIR} VERBATIM)
    endif()
endif()
