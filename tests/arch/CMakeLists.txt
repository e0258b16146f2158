# SPDX-License-Identifier: GPL-3.0-or-later
get_property(graph GLOBAL PROPERTY GOSSIP_MODULE_GRAPH)
file(WRITE ${CMAKE_CURRENT_BINARY_DIR}/modules.txt "${graph}")
add_test(NAME test_architecture
    COMMAND ${PYTHON_PROGRAM} -B ${CMAKE_CURRENT_SOURCE_DIR}/test_architecture.py ${CMAKE_CURRENT_BINARY_DIR}/modules.txt)

foreach(name without_qt without_excel)
    add_test(NAME test_${name}
        COMMAND ${CMAKE_COMMAND} -DROOT=${PROJECT_SOURCE_DIR} -DSCRATCH=${CMAKE_CURRENT_BINARY_DIR}/${name}
            -P ${CMAKE_CURRENT_SOURCE_DIR}/${name}.cmake)
endforeach()
set_tests_properties(test_architecture PROPERTIES LABELS "arch;quick")
set_tests_properties(test_without_qt test_without_excel PROPERTIES LABELS arch)
