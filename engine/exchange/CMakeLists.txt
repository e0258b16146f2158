# SPDX-License-Identifier: GPL-3.0-or-later
gossip_add_module(gossip_topology topology HOT
    MODULES gossip_core
    LIBRARIES Eigen3::Eigen)
gossip_add_module(gossip_network network HOT
    MODULES gossip_core)
gossip_add_module(gossip_protocols
    protocols protocols/common protocols/gossip protocols/synchronous protocols/server HOT
    MODULES gossip_topology gossip_network)
gossip_add_layer(gossip_exchange)
