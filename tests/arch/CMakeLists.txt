# SPDX-License-Identifier: GPL-3.0-or-later
add_test(NAME test_without_qt
    COMMAND ${CMAKE_COMMAND} -DROOT=${PROJECT_SOURCE_DIR} -DSCRATCH=${CMAKE_CURRENT_BINARY_DIR}/without_qt
        -P ${CMAKE_CURRENT_SOURCE_DIR}/without_qt.cmake)
set_tests_properties(test_without_qt PROPERTIES LABELS arch)
