// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/common/import_report.h"
#include "engine/core/spec/scenario.h"
#include "engine/learning/data/dataset.h"

/// Proposes how to train on a user's data, so that the user need not choose any setting.
namespace gossip::datasets {

/// Returns the scenario that is proposed for a dataset. One recipe serves all data: one worker per site, round-robin
/// GoSGD with int8 messages, a budget in steps, and no target accuracy. It uses the simulated clock, so results are
/// reproducible for a seed. tests/bench/recipe.py measures it on real data.
/// \param base  Supplies the seed, the dataset settings and the network; everything else is replaced.
Scenario proposeScenario(const Scenario& base, const ImportReport& report, const Dataset& data);

/// Returns the proposal for images with the pretrained backbone: larger images, the patch head and a short training.
/// The sites, the network and the metric stay those of \p fromScratch, which is a result of proposeScenario().
Scenario proposeWithBackbone(Scenario fromScratch, const ImportReport& report);

}  // namespace gossip::datasets
