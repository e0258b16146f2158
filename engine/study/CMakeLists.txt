# SPDX-License-Identifier: GPL-3.0-or-later
gossip_add_module(gossip_studies .
    HOT_FILES bootstrap.cpp folds.cpp
    MODULES gossip_run)
gossip_add_layer(gossip_study)
