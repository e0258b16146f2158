// SPDX-License-Identifier: GPL-3.0-or-later
#include <gossip/experiment/sweep_labels.h>

#include "experiment/sweep_runs.h"

#include <gossip/scenario/key_labels.h>

#include <algorithm>
#include <functional>
#include <iterator>
#include <optional>
#include <set>
#include <utility>

namespace gossip {

namespace {

constexpr auto kProtocolKey = "protocol.id";

std::string quoted(const std::string& word)
{
    return "\"" + word + "\"";
}

NamedValue labelKeyValue(const std::string& key, const std::string& value)
{
    return {{describeKey(key).label, {}}, valueLabel(key, value)};
}

/// If all values are numbers, sorts them and fills in `numbers`.
void sortNumericValues(SweepDimension& dimension)
{
    std::vector<std::pair<double, std::string>> numbers;
    for (const std::string& value : dimension.values) {
        if (const std::optional<double> number = sweep::parseJsonNumber(value)) {
            numbers.emplace_back(*number, value);
        }
    }
    if (numbers.size() == dimension.values.size()) {
        std::sort(numbers.begin(), numbers.end());
        dimension.values.clear();
        for (auto& [number, value] : numbers) {
            dimension.numbers.push_back(number);
            dimension.values.push_back(std::move(value));
        }
    }
}

}  // namespace

SettingLabel sweepSettingLabel(const ExperimentPlan& plan, const Trial& run)
{
    SettingLabel label;
    for (std::size_t i = 0; i < plan.keys.size(); ++i) {
        if (!run.values[i].empty() && sweep::keyAppliesTo(plan, run.protocol, plan.keys[i])) {
            label.push_back(labelKeyValue(plan.keys[i], run.values[i]));
        }
    }
    const bool areSeveral =
        plan.protocols.size() > 1 || std::find(plan.keys.begin(), plan.keys.end(), kProtocolKey) != plan.keys.end();
    if (areSeveral || label.empty()) {
        label.insert(label.begin(), {{}, valueLabel(kProtocolKey, quoted(run.protocol))});
    }
    return label;
}

SettingLabelMap sweepSettingLabels(const ExperimentPlan& plan, const std::vector<TrialResult>& rows)
{
    SettingLabelMap names;
    for (const ArmResult& setting : sweepSettings(plan, rows)) {
        const Trial& run = plan.runs[setting.run];
        names[sweep::settingName(plan, run)] = sweepSettingLabel(plan, run);
        for (std::size_t i = 0; i < plan.keys.size(); ++i) {
            if (!run.values[i].empty()) {
                names[sweep::formatKeyValue(plan.keys[i], run.values[i])] = {
                    labelKeyValue(plan.keys[i], run.values[i])};
            }
        }
    }
    return names;
}

std::vector<SweepDimension> sweepDimensions(const ExperimentPlan& plan, const std::vector<TrialResult>& rows)
{
    const std::vector<ArmResult> settings = sweepSettings(plan, rows);
    std::vector<SweepDimension> dimensions;
    const auto add = [&](const std::string& key, const std::function<std::string(const Trial&)>& valueOf) {
        SweepDimension dimension{key, {}};
        std::set<std::string> seen{""};  // An empty text means that the run does not set the key.
        for (const Trial& run : plan.runs) {
            if (seen.insert(valueOf(run)).second) {
                dimension.values.push_back(valueOf(run));
            }
        }
        if (dimension.values.size() < 2) {
            return;
        }
        sortNumericValues(dimension);
        std::map<std::string, int> places{{"", -1}};
        for (const std::string& value : dimension.values) {
            places.emplace(value, int(places.size()) - 1);
        }
        std::transform(settings.begin(), settings.end(), std::back_inserter(dimension.valueIndices),
                       [&](const ArmResult& setting) { return places.at(valueOf(plan.runs[setting.run])); });
        dimensions.push_back(std::move(dimension));
    };
    for (std::size_t i = 0; i < plan.keys.size(); ++i) {
        if (plan.keys[i] != kProtocolKey) {
            add(plan.keys[i], [i](const Trial& run) { return run.values[i]; });
        }
    }
    add(kProtocolKey, [](const Trial& run) { return quoted(run.protocol); });
    return dimensions;
}

}  // namespace gossip
