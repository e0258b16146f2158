# SPDX-License-Identifier: GPL-3.0-or-later
# Reports are set in type without a window, for the command line too: Qt Gui only. Two pieces of arithmetic are the charts'.
file(GLOB report_sources CONFIGURE_DEPENDS report/*.cpp report/*.h)
set(shared_sources ${CMAKE_CURRENT_SOURCE_DIR}/charts/axis_steps.cpp ${CMAKE_CURRENT_SOURCE_DIR}/charts/label_layout.cpp)
add_library(gossip_report STATIC ${report_sources} ${shared_sources})
add_library(gossip::report ALIAS gossip_report)
gossip_join_sources(gossip_report ${report_sources} ${shared_sources})
target_include_directories(gossip_report PUBLIC ${CMAKE_SOURCE_DIR})
target_compile_definitions(gossip_report PRIVATE QT_NO_KEYWORDS QT_NO_CAST_FROM_ASCII)
target_compile_options(gossip_report PRIVATE ${GOSSIP_COLD_CODE})
target_link_libraries(gossip_report PUBLIC gossip::engine PRIVATE Qt6::Gui)

file(GLOB_RECURSE ui_sources CONFIGURE_DEPENDS *.cpp *.h)
list(REMOVE_ITEM ui_sources ${report_sources} ${shared_sources})
add_library(gossip_ui STATIC ${ui_sources})
add_library(gossip::ui ALIAS gossip_ui)
file(GLOB bridge_sources bridge/*.cpp)   # by themselves: tests/lint.sh reads them
list(REMOVE_ITEM ui_sources ${bridge_sources})
gossip_join_sources(gossip_ui ${bridge_sources})
gossip_join_sources(gossip_ui ${ui_sources})
target_include_directories(gossip_ui PUBLIC ${CMAKE_SOURCE_DIR})
target_compile_definitions(gossip_ui PUBLIC QT_NO_KEYWORDS QT_NO_CAST_FROM_ASCII)
target_link_libraries(gossip_ui
    PUBLIC gossip::datasets gossip::engine gossip::report Qt6::Core Qt6::Widgets Qt6::Charts
    PRIVATE Qt6::Svg)
target_compile_options(gossip_ui PRIVATE ${GOSSIP_COLD_CODE})   # what takes time in a frame is Qt's
# Qt's headers are most of what the compiler reads here; every file still includes what it uses.
target_precompile_headers(gossip_ui PRIVATE
    <QApplication> <QBoxLayout> <QComboBox> <QDir> <QKeyEvent> <QLabel> <QLocale> <QMenu> <QPainter> <QPushButton> <QTimer>
    <filesystem> <functional> <map> <memory> <optional>)

# Not AUTOMOC, which has moc read all that a header includes: that takes it ten times as long, for nothing that is used here.
file(GLOB_RECURSE headers CONFIGURE_DEPENDS *.h)
foreach(header IN LISTS headers)
    cmake_path(RELATIVE_PATH header OUTPUT_VARIABLE name)
    string(MAKE_C_IDENTIFIER ${name} name)
    list(APPEND moc_commands COMMAND Qt6::moc --no-notes ${header} -o ${name}.moc)
    list(APPEND moc_files ${name}.moc)
    string(APPEND moc_includes "#include \"${name}.moc\"\n")
endforeach()
add_custom_command(OUTPUT ${moc_files} ${moc_commands} DEPENDS Qt6::moc ${headers} COMMENT "Running moc" VERBATIM)
add_custom_target(gossip_moc DEPENDS ${moc_files})   # by itself, so that it need not wait until the engine is built
add_dependencies(gossip_ui gossip_moc)
file(GENERATE OUTPUT meta_objects.cpp CONTENT "${moc_includes}")
target_sources(gossip_ui PRIVATE ${CMAKE_CURRENT_BINARY_DIR}/meta_objects.cpp)

# What the programs carry inside themselves. The resource objects follow the libraries into every executable: colours and
# languages with the reports, which stand below the window, the rest with the window.
set(theme ${CMAKE_SOURCE_DIR}/resources/themes/theme.json)
qt_add_resources(gossip_report gossip_theme PREFIX "/" BASE ${CMAKE_SOURCE_DIR}/resources FILES ${theme})
file(GLOB_RECURSE ui_resources CONFIGURE_DEPENDS
    ${CMAKE_SOURCE_DIR}/resources/themes/*
    ${CMAKE_SOURCE_DIR}/resources/manual/*
    ${CMAKE_SOURCE_DIR}/resources/icons/*.svg)
list(REMOVE_ITEM ui_resources ${theme})
qt_add_resources(gossip_ui gossip_files PREFIX "/" BASE ${CMAKE_SOURCE_DIR}/resources FILES ${ui_resources})

set(ui_translations ${CMAKE_SOURCE_DIR}/resources/i18n/gossiplab_ja.ts ${CMAKE_SOURCE_DIR}/resources/i18n/gossiplab_en.ts)
qt_add_lrelease(gossip_report TS_FILES ${ui_translations} QM_FILES_OUTPUT_VARIABLE ui_compiled_translations)
qt_add_resources(gossip_report gossip_i18n PREFIX "/i18n" BASE ${CMAKE_CURRENT_BINARY_DIR} FILES ${ui_compiled_translations})

# After changing texts: ninja update_texts, then translate what is marked unfinished in resources/i18n.
add_custom_target(update_texts
    COMMAND ${CMAKE_COMMAND} -DROOT=${CMAKE_SOURCE_DIR} -DLUPDATE=$<TARGET_FILE:Qt6::lupdate>
        -P ${CMAKE_SOURCE_DIR}/resources/i18n/update.cmake
    VERBATIM)
