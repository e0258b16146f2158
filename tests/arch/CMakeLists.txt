# SPDX-License-Identifier: GPL-3.0-or-later
get_property(graph GLOBAL PROPERTY GOSSIP_MODULE_GRAPH)
file(WRITE ${CMAKE_CURRENT_BINARY_DIR}/modules.txt "${graph}")
add_test(NAME test_architecture
    COMMAND ${PYTHON_PROGRAM} -B ${CMAKE_CURRENT_SOURCE_DIR}/test_architecture.py ${CMAKE_CURRENT_BINARY_DIR}/modules.txt)

add_test(NAME test_without_qt
    COMMAND ${CMAKE_COMMAND} -DROOT=${PROJECT_SOURCE_DIR} -DSCRATCH=${CMAKE_CURRENT_BINARY_DIR}/without_qt
        -P ${CMAKE_CURRENT_SOURCE_DIR}/without_qt.cmake)
set_tests_properties(test_architecture test_without_qt PROPERTIES LABELS arch)
