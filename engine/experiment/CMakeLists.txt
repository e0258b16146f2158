# SPDX-License-Identifier: GPL-3.0-or-later
gossip_add_module(gossip_trials . comparison study
    MODULES gossip_run)
gossip_add_module(gossip_proposal proposal
    MODULES gossip_trials gossip_datasets)
gossip_add_module(gossip_review review
    MODULES gossip_trials gossip_datasets)
gossip_add_module(gossip_lesson lesson
    MODULES gossip_run)
gossip_add_layer(gossip_experiment)
