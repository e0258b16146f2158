// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/node/site_rules.h"

#include "engine/core/text/format.h"
#include "engine/core/text/string_utils.h"
#include "engine/learning/data/labels.h"
#include "engine/learning/nn/sgd.h"
#include "engine/run/metrics/derived_metrics.h"
#include "engine/run/scenario/command_line.h"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <cmath>
#include <iterator>
#include <span>

namespace gossip::remote {

namespace {

using Settings = std::vector<std::string>;

constexpr double kRuleTolerance = 1e-9;

bool isAmong(const std::string& name, const std::vector<std::string>& names)
{
    return std::ranges::find(names, name) != names.end();
}

std::string jsonSetting(const std::string& key, const nlohmann::ordered_json& value)
{
    return key + "=" + value.dump(-1, ' ', false, nlohmann::ordered_json::error_handler_t::replace);
}

/// Accumulates weights for Kish's effective sample size: the number of equal weights that they are worth.
class EffectiveCount {
public:
    void add(double weight)
    {
        m_sum += weight;
        m_squares += weight * weight;
    }
    /// Multiplies all weights so far by \p factor.
    void scale(double factor)
    {
        m_sum *= factor;
        m_squares *= factor * factor;
    }
    /// Also true if all weights are 0, because nothing is learned then.
    [[nodiscard]] bool isAtLeast(double count) const
    {
        return m_squares == 0.0 || m_sum * m_sum / m_squares >= count * (1.0 - kRuleTolerance);
    }

private:
    double m_sum = 0.0;
    double m_squares = 0.0;
};

/// Returns the settings that make the stop limits allow \p minSteps steps for each worker.
Settings longerStopLimits(std::uint64_t minSteps, const Scenario& scenario, std::uint64_t samples)
{
    const StopSpec& stop = scenario.stop;
    const double steps = double(minSteps) * scenario.workers.count;
    const double epochs = samples == 0 ? 0.0 : steps * scenario.training.batch / double(samples);
    const double seconds = double(minSteps) * scenario.workers.stepMs / 1000.0;
    Settings settings;
    const auto require = [&settings](const std::string& key, double limit, double least) {
        if (limit > 0.0 && limit < least * (1.0 - kRuleTolerance)) {
            settings.push_back(key + "=" + formatFixed(std::ceil(least), 0));
        }
    };
    require("stop.steps", double(stop.steps), steps);
    require("stop.epochs", stop.epochs, epochs);
    require("stop.seconds", stop.seconds, seconds);
    return settings;
}

/// A learning rate that drops to 0 at once, or a weight decay that erases the earlier steps, would make a model after
/// many steps as revealing as one after a single step.
bool spreadsOverSteps(std::uint64_t minSteps, const Scenario& scenario, std::uint64_t samples)
{
    constexpr std::uint64_t kMaxExaminedSteps = 10000;
    constexpr double kLeastShare = 0.25;  // The usual schedules reach a half or more.
    const StopSpec& stop = scenario.stop;
    const double stepEpochs = scenario.training.batch / double(samples);
    const double bySteps = double(stop.steps) * stepEpochs;
    const double stopEpochs =
        stop.epochs > 0.0 && bySteps > 0.0 ? std::min(stop.epochs, bySteps) : std::max(stop.epochs, bySteps);
    const std::uint64_t steps = std::min(minSteps, kMaxExaminedSteps);
    EffectiveCount count;
    for (std::uint64_t step = 0; step < steps; ++step) {
        const double epoch = double(step) * scenario.workers.count * stepEpochs;
        // The private steps may take all of a time limit.
        const double rate =
            nn::learningRateAt(scenario.training, epoch, stepEpochs, stopEpochs, double(step) / double(steps));
        count.scale(std::abs(1.0 - rate * scenario.training.weightDecay));
        count.add(rate);
    }
    return count.isAtLeast(kLeastShare * double(steps));
}

/// Returns the settings that undo every choice by which \p spec can change the roles of the columns.
Settings settingsForLabelColumn(const DatasetSpec& spec, const std::string& label, bool keepsGrouping)
{
    const ImportSpec& import = spec.import;
    Settings settings;
    const auto resetIf = [&settings](bool isChanged, const char* setting) {
        if (isChanged) {
            settings.emplace_back(setting);
        }
    };
    if (import.labelColumn != label) {
        settings.push_back(jsonSetting("dataset.import.label_column", label));
    }
    resetIf(import.text.headerRow != 1, "dataset.import.header_row=1");
    resetIf(import.text.separator != "auto", "dataset.import.separator=auto");
    resetIf(!import.text.sheet.empty(), "dataset.import.sheet=\"\"");
    resetIf(import.text.encoding != "auto", "dataset.import.encoding=auto");
    resetIf(import.list == kNone, "dataset.import.list=\"\"");
    resetIf(!import.fileColumn.empty(), "dataset.import.file_column=\"\"");
    if (!keepsGrouping) {
        resetIf(!import.siteColumn.empty(), "dataset.import.site_column=\"\"");
        resetIf(!import.partColumn.empty(), "dataset.import.part_column=\"\"");
        resetIf(!import.splitColumn.empty(), "dataset.import.split_column=\"\"");
        resetIf(settings.empty(), "dataset.import.leave_out=[]");
    }
    return settings;
}

/// Returns the settings that give back the samples which \p spec keeps out of the training set beyond the usual.
Settings settingsForAllSamples(const DatasetSpec& spec, std::size_t trainingSamples)
{
    constexpr double kMaxUsualHoldOut = 0.5;
    Settings settings;
    if (spec.trainLimit > 0 && std::size_t(spec.trainLimit) <= trainingSamples) {
        settings.emplace_back("dataset.train_limit=0");
    }
    if (spec.split.testShare + spec.split.validationShare > kMaxUsualHoldOut) {
        settings.insert(settings.end(), {"dataset.split.test_share=0.2", "dataset.split.validation_share=0"});
    }
    return settings;
}

/// Returns true if class weights and balanced sampling leave \p part an effective size of \p least samples.
bool isWeightSpread(const RunSetup& setup, const std::vector<std::uint32_t>& part, int least)
{
    const TrainingData& training = *setup.data;
    const std::vector<float>& classWeights = setup.net->options().classWeights;
    const std::vector<double> sizes =
        data::classSizes(training.dataset->classNames.size(), training.labels,
                         communicates(setup.effective.protocol) ? std::span(training.parts) : std::span(&part, 1));
    const bool isBalanced = setup.effective.training.sampling == Sampling::balanced;
    EffectiveCount count;
    for (const std::uint32_t sample : part) {
        const std::uint16_t label = training.labels[sample];
        count.add((classWeights.empty() ? 1.0 : double(classWeights[label])) / (isBalanced ? sizes[label] : 1.0));
    }
    return count.isAtLeast(least);
}

}  // namespace

Result<void> checkIssuer(const std::string& site, const SitePolicy& policy, const std::string& issuer)
{
    if (policy.controllers.empty() || isAmong(issuer, policy.controllers)) {
        return {};
    }
    return error(
        GOSSIP_TEXT("%1 takes part only in runs that are started by %2 (policy.controllers in its node.json)."),
        {site, formatNameList(policy.controllers)});
}

Result<void> checkBatches(const std::string& site, const SitePolicy& policy, const Scenario& scenario)
{
    const std::string least = std::to_string(policy.minBatch);
    if (scenario.training.batch < policy.minBatch) {
        return error(GOSSIP_TEXT("%1 requires batches of at least %2 samples (policy.min_batch). Use %3."),
                     {site, least, formatSetOptions({"training.batch=" + least})});
    }
    if (policy.minBatch > 1 && (scenario.dataset.labelNoise > 0.0 || !scenario.dataset.labelNoiseByWorker.empty())) {
        return error(GOSSIP_TEXT("%1 allows no label noise on its data, because that can single out a sample "
                                 "(policy.min_batch is %2). Use %3."),
                     {site, least, formatSetOptions({"dataset.label_noise=0"})});
    }
    return {};
}

Result<void> checkRunLength(const std::string& site, std::uint64_t minSteps, const Scenario& scenario,
                            std::uint64_t samples)
{
    const std::string least = std::to_string(minSteps);
    if (const Settings longer = longerStopLimits(minSteps, scenario, samples); !longer.empty()) {
        return error(GOSSIP_TEXT("%1 requires at least %2 steps of each worker (policy.min_steps), and this run would "
                                 "end earlier. Use %3."),
                     {site, least, formatSetOptions(longer)});
    }
    if (samples > 0 && !spreadsOverSteps(minSteps, scenario, samples)) {
        return error(
            GOSSIP_TEXT("%1 requires at least %2 steps of each worker (policy.min_steps), and with this schedule and "
                        "weight decay only a few of them would count. Use %3."),
            {site, least, formatSetOptions({R"(training.schedule={"kind":"constant"})", "training.weight_decay=0"})});
    }
    return {};
}

Result<void> checkColumns(const std::string& site, const SitePolicy& policy, const DatasetSpec& spec,
                          const DataOutline& wanted, const DataOutline& detected)
{
    // The roles are compared rather than the scenario's keys, because leaving a column out also changes the label.
    const std::vector<std::string> labels =
        policy.labelColumns.empty() ? std::vector{detected.labelColumn} : policy.labelColumns;
    const bool isLabelAllowed =
        isAmong(wanted.labelColumn, labels) || (wanted.labelColumn.empty() && detected.labelColumn.empty());
    const bool isGroupingAllowed = std::ranges::all_of(wanted.groupingColumns, [&](const std::string& column) {
        return isAmong(column, policy.labelColumns) || isAmong(column, detected.groupingColumns);
    });
    if (!isLabelAllowed && (!spec.import.levels.empty() || !spec.import.classPattern.empty())) {
        return error(GOSSIP_TEXT("The data of %1 suggest other classes than dataset.import.levels or class_pattern "
                                 "would give. Use %2, or ask that site to list the pattern or "
                                 "\"dataset.import.levels\" as policy.label_columns in its node.json."),
                     {site, formatSetOptions({"dataset.import.levels=[]", "dataset.import.class_pattern=\"\""})});
    }
    if (!isLabelAllowed || !isGroupingAllowed) {
        const Settings settings =
            settingsForLabelColumn(spec, isLabelAllowed ? wanted.labelColumn : labels.front(), isGroupingAllowed);
        if (settings.empty() || labels.front().empty()) {
            return error(
                GOSSIP_TEXT("%1 has not allowed this label, site, part or split column. Ask that site to list it "
                            "as policy.label_columns in its node.json."),
                {site});
        }
        return error(GOSSIP_TEXT("%1 allows only %2 to be chosen as the label, site, part or split column "
                                 "(policy.label_columns). Use %3."),
                     {site, formatNameList(labels), formatSetOptions(settings)});
    }
    // The label was found under its name, so the other names are from the header too, and not from a row of data.
    std::vector<std::string> leaveOut = spec.import.leaveOut;
    std::ranges::copy_if(wanted.inputColumns, std::back_inserter(leaveOut), [&](const std::string& column) {
        return !policy.columns.empty() && !isAmong(column, policy.columns);
    });
    if (leaveOut.size() > spec.import.leaveOut.size()) {
        return error(GOSSIP_TEXT("%1 allows only the columns %2 as inputs (policy.columns). Use %3."),
                     {site, formatNameList(policy.columns),
                      formatSetOptions({jsonSetting("dataset.import.leave_out", leaveOut)})});
    }
    return {};
}

Result<void> checkSamples(const std::string& site, const SitePolicy& policy, const RunSetup& setup)
{
    const Scenario& scenario = setup.effective;
    const TrainingData& training = *setup.data;
    const std::string least = std::to_string(policy.minBatch);
    const auto isTooFew = [&policy](double samples) { return samples > 0.0 && samples < policy.minBatch; };
    Settings settings = settingsForAllSamples(scenario.dataset, training.labels.size());
    // The output weights of a class show its samples. A class may be rare, but a scenario must not make it so.
    const std::vector<double> sizes =
        data::classSizes(training.dataset->classNames.size(), training.labels, training.parts);
    const bool isThinned = !settings.empty() && std::ranges::any_of(sizes, isTooFew);
    const bool isDividedTooFinely =
        std::ranges::any_of(training.parts, [&](const auto& part) { return isTooFew(double(part.size())); });
    if (isDividedTooFinely && settings.empty() && !isTooFew(double(training.labels.size()))) {
        settings = oneWorkerPerPc(scenario);
    }
    if (!isThinned && !isDividedTooFinely) {
        if (std::ranges::all_of(training.parts,
                                [&](const auto& part) { return isWeightSpread(setup, part, policy.minBatch); })) {
            return {};
        }
        settings = {"training.class_weights=none", "training.sampling=shuffle"};
    }
    if (settings.empty()) {
        return error(GOSSIP_TEXT("%1 has fewer than %2 training samples for this run (policy.min_batch). Leave out "
                                 "fewer classes, or ask that site to add data."),
                     {site, least});
    }
    return error(GOSSIP_TEXT("%1 requires that each worker learns from at least %2 samples (policy.min_batch), and "
                             "this run would single out fewer. Use %3."),
                 {site, least, formatSetOptions(settings)});
}

std::vector<std::string> oneWorkerPerPc(const Scenario& scenario)
{
    nlohmann::ordered_json hosts = nlohmann::ordered_json::object();
    int workers = 0;
    for (const auto& host : scenario.nodes.hosts) {
        hosts[host.first] = std::vector{workers++};
    }
    Settings settings{"workers.count=" + std::to_string(workers), jsonSetting("nodes.hosts", hosts)};
    const auto resetIf = [&settings](bool isSet, const char* setting) {
        if (isSet) {
            settings.emplace_back(setting);
        }
    };
    resetIf(!scenario.workers.groups.empty(), "workers.groups={}");
    resetIf(!scenario.workers.names.empty(), "workers.names=[]");
    resetIf(!scenario.workers.speed.empty(), "workers.speed=1");
    resetIf(scenario.dataset.partition.kind != PartitionKind::iid, R"(dataset.partition={"kind":"iid"})");
    resetIf(!scenario.faults.empty(), "faults=[]");
    return settings;
}

}  // namespace gossip::remote
