# SPDX-License-Identifier: GPL-3.0-or-later
gossip_add_module(gossip_metrics metrics HOT
    MODULES gossip_learning gossip_exchange)
gossip_add_module(gossip_run_folder folder
    MODULES gossip_scenario gossip_metrics
    LIBRARIES spdlog::spdlog)
gossip_add_module(gossip_workers workers clocks HOT
    MODULES gossip_metrics)
gossip_add_module(gossip_runner . checkpoint evaluation HOT
    MODULES gossip_run_folder gossip_workers)
gossip_add_layer(gossip_run)
