# SPDX-License-Identifier: GPL-3.0-or-later
# Makes one program of the tests <kind>/test_<name>.cpp, whose first argument says which of them runs.
# Most of what the compiler does for a test it does for the next one again, so they are compiled several at a time: their
# headers first, then each in a namespace of its own, main() and all.
function(gossip_join_tests target kind)
    set(folder ${CMAKE_CURRENT_BINARY_DIR}/${kind})
    set(at_a_time 1)
    if(GOSSIP_JOIN_SOURCES)
        set(at_a_time 24)
    endif()
    add_executable(${target} ${folder}/main.cpp)
    target_include_directories(${target} PRIVATE ${folder} ${kind})
    foreach(name IN LISTS ARGN)
        set(source ${CMAKE_CURRENT_SOURCE_DIR}/${kind}/test_${name}.cpp)
        list(FIND ARGN ${name} place)
        math(EXPR unit "${place} / ${at_a_time}")
        set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${source})   # it may have a new header
        file(STRINGS ${source} headers REGEX "^#include (<|.*\\.h\")")
        list(JOIN headers "\n" headers)
        string(APPEND headers_${unit} "${headers}\n")
        string(APPEND tests_${unit} "namespace ${kind}_${name} {\n#include \"test_${name}.cpp\"\n}\n")
        string(APPEND declarations "namespace ${kind}_${name} { int main(int, char**); }\n")
        string(APPEND entries "{\"${kind}_${name}\", ${kind}_${name}::main},\n")
        qt_generate_moc(${source} ${folder}/test_${name}.moc)
        target_sources(${target} PRIVATE ${folder}/test_${name}.moc)
    endforeach()
    foreach(number RANGE ${unit})
        file(GENERATE OUTPUT ${folder}/${kind}_${number}.cpp
            CONTENT "#include \"support/moc_headers.h\"\n${headers_${number}}${tests_${number}}")
        target_sources(${target} PRIVATE ${folder}/${kind}_${number}.cpp)
        if(Qt6_VERSION VERSION_GREATER_EQUAL 6.8)   # its QTRY_ macros narrow a number, and behind precompiled headers count as ours
            set_property(SOURCE ${folder}/${kind}_${number}.cpp APPEND PROPERTY COMPILE_OPTIONS -Wno-conversion)
        endif()
    endforeach()
    configure_file(support/main.cpp.in ${folder}/main.cpp @ONLY)
endfunction()
