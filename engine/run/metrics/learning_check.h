// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"
#include "engine/core/spec/scenario.h"
#include "engine/run/metrics/records.h"

#include <cstdint>
#include <vector>

/// Decides whether a classifier has learned anything, and explains the warning RunWarning::notLearned. All
/// functions are pure.
namespace gossip {

/// Returns true if a model answers one class for nearly all samples of every class, or is not clearly better than
/// always answering the majority class. Returns false if the samples have fewer than two classes, because nothing can
/// be concluded then.
/// \param confusion  A square matrix of counts: [true class][predicted class].
bool failedToLearn(const std::vector<std::vector<std::uint64_t>>& confusion);

/// Explains a warning of \p summary with the relevant numbers. The text is derived from the summary's evaluation, so a
/// saved run can be explained in any language.
LocalizedText describeWarning(RunWarning warning, const Scenario& scenario, const Summary& summary);

/// Says why the model from before a loss of workers was kept, and how it compares with the final one.
LocalizedText describeLoss(const BeforeLoss& loss);

}  // namespace gossip
