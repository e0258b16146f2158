// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/core/result.h>
#include <gossip/experiment/sweep_result.h>

#include <map>
#include <string>
#include <vector>

/// User-facing labels for the settings of a sweep, and the keys in which the settings differ.
namespace gossip {

/// The label of a key and its formatted value, such as "Gossip probability" and "10 %". The name is empty if the
/// value is self-explanatory.
struct NamedValue {
    LocalizedText name;
    LocalizedText value;
};
using SettingLabel = std::vector<NamedValue>;

/// Returns the run's values of the keys that affect its protocol. The protocol itself comes first if the sweep has
/// several or if there is nothing else to show.
SettingLabel sweepSettingLabel(const ExperimentPlan& plan, const Trial& run);

/// Maps the setting names that occur as translatable arguments in sweepFindings() to their user-facing labels.
using SettingLabelMap = std::map<std::string, SettingLabel>;
SettingLabelMap sweepSettingLabels(const ExperimentPlan& plan, const std::vector<TrialResult>& rows);

/// A key that has at least two different values among the settings of a sweep.
struct SweepDimension {
    std::string key;  ///< "protocol.id" stands for the protocol.
    /// JSON texts. Numbers are in ascending order, other values in the order of the plan.
    std::vector<std::string> values;
    std::vector<double> numbers = {};  ///< The same values as numbers, or empty if they are not all numeric.
    /// For each entry of sweepSettings(), the index of its value in `values`, or -1 if it has none.
    std::vector<int> valueIndices = {};
};
/// Returns the dimensions in the order of the plan's keys, with the protocol last.
std::vector<SweepDimension> sweepDimensions(const ExperimentPlan& plan, const std::vector<TrialResult>& rows);

}  // namespace gossip
