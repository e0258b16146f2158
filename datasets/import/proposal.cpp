// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/import/proposal.h"

#include "datasets/import/import.h"

#include <gossip/core/utf8.h>
#include <gossip/metrics/inspection.h>

#include <algorithm>
#include <cmath>
#include <limits>
#include <map>
#include <string_view>
#include <utility>
#include <vector>

namespace gossip::datasets {
namespace {

constexpr int kDefaultWorkerCount = 8;
constexpr std::size_t kMinShardSize = 20;           ///< Training samples that each worker should have.
constexpr double kTrainingSampleBudget = 120000.0;  ///< Samples processed by all workers together, counting repeats.
constexpr double kStepMs = 10.0;                    ///< In simulated time.
constexpr double kMinEvaluations = 12.0;            ///< Enough points for a useful curve.
constexpr double kImbalanceRatio = 3.0;             ///< Size of the largest class divided by that of the smallest.

/// Returns the number of training samples per site, or a single total if there are no sites.
std::vector<std::size_t> siteSizes(const Dataset& data)
{
    std::vector<std::size_t> sizes(std::max<std::size_t>(data.groupNames.size(), 1), 0);
    for (std::size_t i = 0; i < data.train.count(); ++i) {
        ++sizes[data.train.groups.empty() ? 0 : data.train.groups[i]];
    }
    return sizes;
}

/// Gives every site that has training data the same number of workers.
void setWorkers(Scenario& scenario, const Dataset& data, std::size_t& smallestShard)
{
    const std::vector<std::size_t> sizes = siteSizes(data);
    const auto sites =
        std::size_t(std::count_if(sizes.begin(), sizes.end(), [](std::size_t size) { return size > 0; }));
    std::size_t smallest = std::numeric_limits<std::size_t>::max();
    for (const std::size_t size : sizes) {
        smallest = size > 0 ? std::min(smallest, size) : smallest;
    }
    const std::size_t each =
        std::clamp<std::size_t>(smallest / kMinShardSize, 1, std::max<std::size_t>(kDefaultWorkerCount / sites, 1));
    WorkersSpec& workers = scenario.workers;
    workers.speed.clear();
    workers.names.clear();
    workers.groups.clear();
    workers.count = int(std::max<std::size_t>(sites * each, 2));
    smallestShard = smallest / each;
    scenario.dataset.partition = {};
    if (sites < 2) {
        smallestShard = smallest / std::size_t(workers.count);
        return;
    }
    scenario.dataset.partition.kind = PartitionKind::sites;
    int next = 0;
    for (std::size_t g = 0; g < sizes.size(); ++g) {
        std::vector<int> members(sizes[g] > 0 ? each : 0);
        for (std::size_t k = 0; k < members.size(); ++k) {
            members[k] = next++;
            workers.names.push_back(data.groupNames[g] + "-" + std::to_string(k + 1));
        }
        if (!members.empty()) {
            workers.groups.emplace_back(data.groupNames[g], std::move(members));
        }
    }
}

bool isImbalanced(const ImportReport& report)
{
    const auto [smallest, largest] =
        std::minmax_element(report.classes.begin(), report.classes.end(),
                            [](const ClassReport& a, const ClassReport& b) { return a.training < b.training; });
    return largest != report.classes.end() && double(largest->training) > kImbalanceRatio * double(smallest->training);
}

/// Makes results reproducible for a seed, and decays the learning rate so that the final metrics are stable.
void makeRepeatable(Scenario& scenario, std::size_t samples)
{
    scenario.clock = Clock::simulated;
    scenario.workers.stepMs = kStepMs;
    scenario.workers.measureStep = false;
    scenario.training.schedule.kind = Schedule::cosine;
    scenario.stop = {};
    scenario.stop.epochs =
        std::clamp(std::round(kTrainingSampleBudget / double(std::max<std::size_t>(samples, 1))), 10.0, 100.0);
    const double steps =
        scenario.stop.epochs * double(samples) / double(scenario.training.batch * scenario.workers.count);
    const double tenths = std::floor(10.0 * steps * kStepMs / 1000.0 / kMinEvaluations);
    scenario.evaluation.everyS = std::clamp(tenths / 10.0, 0.1, EvaluationSpec().everyS);
}

}  // namespace

double proposedValidationShare(const ImportReport& report)
{
    std::map<std::string_view, PieceCounts> found;  // The split is stratified by the classes as found, before merging.
    for (const SampleReport& sample : report.samples) {
        if (sample.label >= 0) {
            PieceCounts& pieces = found[sample.foundClass];
            ++(report.classNames[std::size_t(sample.label)] == report.goodClass ? pieces.good : pieces.defects);
        }
    }
    PieceCounts held;
    for (const auto& [name, pieces] : found) {
        held.good += std::uint64_t(kValidationShare * double(pieces.good));
        held.defects += std::uint64_t(kValidationShare * double(pieces.defects));
    }
    return !report.goodClass.empty() && hasEnoughPieces(held) ? kValidationShare : 0.0;
}

Scenario proposeScenario(const Scenario& base, const ImportReport& report, const Dataset& data)
{
    Scenario scenario = base;
    scenario.workload = Workload::training;
    scenario.title.clear();
    scenario.description.clear();
    scenario.scenes.clear();
    scenario.faults.clear();
    std::string name = truncateForDisplay(data.id, 60);
    std::replace_if(
        name.begin(), name.end(), [](char c) { return c == '/' || c == '\\'; }, '-');
    scenario.name = name.empty() || name.front() == '.' ? "own-data" : name;
    std::size_t part = 0;
    setWorkers(scenario, data, part);
    scenario.topology = {};
    scenario.model = {report.kind == SourceKind::table ? "mlp" : "small-cnn", {}};
    int batch = 16;
    while (batch > 4 && std::size_t(batch) * 4 > part) {
        batch /= 2;
    }
    scenario.training = {};
    scenario.training.batch = batch;
    scenario.training.learningRate = 0.05;
    scenario.training.momentum = 0.9;
    if (isImbalanced(report)) {
        // Otherwise many defect classes would outweigh the good class and cause false alarms.
        if (report.goodClass.empty()) {
            scenario.training.classWeights = ClassWeights::balanced;
        }
        scenario.evaluation.metric = Metric::balancedAccuracy;
    }
    // Short runs need more frequent gossip than long ones: 71 % instead of 67 % accuracy on 20,000 images in 12
    // classes.
    if (const auto probability = scenario.protocol.parameters.find("probability");
        probability != scenario.protocol.parameters.end()) {
        probability->second = std::max(probability->second, 0.5);
    }
    scenario.evaluation.goal = 0.9;
    makeRepeatable(scenario, data.train.count());
    return scenario;
}

}  // namespace gossip::datasets
