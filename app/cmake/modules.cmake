# SPDX-License-Identifier: GPL-3.0-or-later

# gossip_add_module(<target> <folder>... [MODULES <target>...] [LIBRARIES <library>...])
#
# Defines a static library from the sources directly in the given folders.
#   MODULES    are the project's modules whose headers it includes. They must be defined already, which rules out
#              cycles. tests/arch checks every #include against these lists.
#   LIBRARIES  are third-party libraries that it uses privately.
function(gossip_add_module target)
    cmake_parse_arguments(arg "" "" "MODULES;LIBRARIES" ${ARGN})
    foreach(module IN LISTS arg_MODULES)
        if(NOT TARGET ${module})
            message(FATAL_ERROR "${target} depends on ${module}, which must be defined before it.")
        endif()
    endforeach()

    add_library(${target} STATIC)
    foreach(folder IN LISTS arg_UNPARSED_ARGUMENTS)
        file(GLOB sources CONFIGURE_DEPENDS ${folder}/*.cpp ${folder}/*.h)
        target_sources(${target} PRIVATE ${sources})
        file(RELATIVE_PATH path ${PROJECT_SOURCE_DIR} ${CMAKE_CURRENT_SOURCE_DIR}/${folder})
        set_property(GLOBAL APPEND_STRING PROPERTY GOSSIP_MODULE_GRAPH "${path};${target};${arg_MODULES}\n")
    endforeach()
    target_link_libraries(${target} PUBLIC ${arg_MODULES} PRIVATE ${arg_LIBRARIES})
endfunction()
