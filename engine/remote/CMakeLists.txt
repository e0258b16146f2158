# SPDX-License-Identifier: GPL-3.0-or-later
gossip_add_module(gossip_nodes transport session node study mpi
    MODULES gossip_study
    LIBRARIES gossip::zeromq)
gossip_add_layer(gossip_remote)
