# SPDX-License-Identifier: GPL-3.0-or-later
gossip_add_module(gossip_scenario_keys . keys
    MODULES gossip_learning gossip_exchange)
gossip_add_layer(gossip_scenario)
