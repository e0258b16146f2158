# SPDX-License-Identifier: GPL-3.0-or-later
gossip_add_module(gossip_comparisons . plan result search
    MODULES gossip_run)
gossip_add_layer(gossip_compare)
