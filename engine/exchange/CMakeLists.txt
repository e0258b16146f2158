# SPDX-License-Identifier: GPL-3.0-or-later
gossip_add_module(gossip_topology topology HOT
    MODULES gossip_core
    LIBRARIES Eigen3::Eigen gossip::gsl)
gossip_add_module(gossip_network interventions network HOT
    MODULES gossip_core)
gossip_add_module(gossip_protocols
    protocols protocols/common protocols/gossip protocols/synchronous protocols/server protocols/rule HOT
    MODULES gossip_topology gossip_network
    LIBRARIES gossip::lua)
gossip_add_layer(gossip_exchange)

# The example rules are compiled into the program, because the first one is the default of a scenario key.
set(rules ${PROJECT_SOURCE_DIR}/resources/rules)
file(GLOB_RECURSE examples RELATIVE ${rules} CONFIGURE_DEPENDS ${rules}/*.lua)
foreach(example IN LISTS examples)
    file(READ ${rules}/${example} text)
    set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${rules}/${example})
    string(REPLACE ".lua" "" name ${example})
    string(APPEND example_texts "{\"${name}\", R\"lua(${text})lua\"},\n")
endforeach()
configure_file(protocols/rule/example_texts.h.in protocols/rule/example_texts.h @ONLY)
target_include_directories(gossip_protocols PRIVATE ${PROJECT_BINARY_DIR})
