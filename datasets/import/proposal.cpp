// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/import/proposal.h"

#include "datasets/import/import.h"
#include "engine/core/spec/import_spec.h"
#include "engine/core/text/utf8.h"
#include "engine/learning/backbone/backbone.h"
#include "engine/learning/scores/class_scores.h"
#include "engine/study/recipe.h"

#include <algorithm>
#include <cmath>
#include <cstddef>
#include <cstdint>
#include <string>
#include <utility>
#include <vector>

namespace gossip::datasets {
namespace {

constexpr std::size_t kSimulatedSites = 3;  ///< For data that does not say where each sample comes from.

/// Gives every site that has training data one worker. Without sites, the data is divided at random.
void proposeWorkers(Scenario& scenario, const Dataset& data)
{
    std::vector<bool> hasData(data.groupNames.size(), false);
    for (const std::uint16_t site : data.train.groups) {
        hasData[site] = true;
    }
    scenario.workers = {};
    scenario.dataset.partition = {};
    WorkersSpec& workers = scenario.workers;
    if (std::count(hasData.begin(), hasData.end(), true) < 2) {
        workers.count = int(std::clamp<std::size_t>(data.train.count(), 2, kSimulatedSites));
        return;
    }
    scenario.dataset.partition.kind = PartitionKind::sites;
    for (std::size_t site = 0; site < hasData.size(); ++site) {
        if (hasData[site]) {
            workers.groups.emplace_back(data.groupNames[site], std::vector{int(workers.names.size())});
            workers.names.push_back(data.groupNames[site]);
        }
    }
    workers.count = int(workers.names.size());
}

/// Stretches the images to the whole patches that suit their median size. Small images stay as they are, and very many
/// are kept smaller to save memory; the backbone enlarges both.
void proposeBackboneImageSize(ImportSpec& import, const ImportReport& report)
{
    constexpr double kMaxTotalPixels = 3e8;
    constexpr int kMinSide = 16;
    const auto median = [&report](int SizeReport::*side) {
        std::vector<int> sides;
        for (const SizeReport& size : report.sizes) {
            sides.insert(sides.end(), size.count, size.*side);
        }
        std::ranges::sort(sides);
        return sides[sides.size() / 2];
    };
    int height = median(&SizeReport::height);
    int width = median(&SizeReport::width);
    // The defects of an object are small beside it, and gain from more patches. Those of small images do not.
    constexpr int kPatches = 16 * 16;
    constexpr int kPatchesOfLargeImages = 24 * 24;
    const bool isLarge = double(height) * width >= kPatchesOfLargeImages * Backbone::kPatchSide * Backbone::kPatchSide;
    const auto [wholeHeight, wholeWidth] = sizeForPatches(height, width, isLarge ? kPatchesOfLargeImages : kPatches);
    height = std::min(height, wholeHeight);
    width = std::min(width, wholeWidth);
    const double scale = std::min(1.0, std::sqrt(kMaxTotalPixels / double(report.samples.size()) / height / width));
    import.height = std::max(kMinSide, int(scale * height));
    import.width = std::max(kMinSide, int(scale * width));
    import.fit = ImportFit::stretch;
}

Metric proposedMetric(const ImportReport& report)
{
    std::vector<std::uint64_t> sizes(report.classes.size());
    std::ranges::transform(report.classes, sizes.begin(), &ClassReport::training);
    return classImbalance(std::move(sizes)) ? Metric::balancedAccuracy : Metric::accuracy;
}

std::string scenarioNameFor(const Dataset& data)
{
    constexpr std::size_t kMaxNameLength = 60;
    std::string name = truncateForDisplay(data.id, kMaxNameLength);
    std::replace_if(
        name.begin(), name.end(), [](char c) { return c == '/' || c == '\\'; }, '-');
    if (name.empty() || name.front() == '.') {
        return "own-data";
    }
    return name;
}

}  // namespace

double proposedValidationShare(const ImportReport& report)
{
    constexpr std::uint64_t kMinPerClass = 10;
    constexpr std::uint64_t kMinGoodAndDefective = 30;
    std::uint64_t good = 0;
    std::uint64_t defective = 0;
    bool coversEveryClass = true;
    for (const ClassReport& counts : report.classes) {
        const auto expected = std::uint64_t(kValidationShare * double(counts.training + counts.validation));
        if (counts.name == report.goodClass) {
            good += expected;
        } else {
            defective += expected;
        }
        if (expected < kMinPerClass) {
            coversEveryClass = false;
        }
    }
    const bool isUserDataset = !report.samples.empty();
    const bool coversGoodAndDefective = std::min(good, defective) >= kMinGoodAndDefective;
    if (isUserDataset && (coversEveryClass || coversGoodAndDefective)) {
        return kValidationShare;
    }
    return 0.0;
}

Scenario proposeScenario(const Scenario& base, const ImportReport& report, const Dataset& data)
{
    Scenario scenario;
    scenario.name = scenarioNameFor(data);
    scenario.seed = base.seed;
    scenario.dataset = base.dataset;
    scenario.clock = Clock::simulated;
    proposeWorkers(scenario, data);

    scenario.network = base.network;
    const bool isTable = report.layout.kind == SourceKind::table;
    applyRecipe(scenario, isTable, data.shape, data.train.count());
    // On images, it makes the workers good sooner and leaves the exported model as it is. On tables, it gains nothing.
    scenario.training.runningAverage = !isTable;
    scenario.evaluation.goal = 0.0;
    scenario.evaluation.metric = proposedMetric(report);
    return scenario;
}

Scenario proposeWithBackbone(Scenario fromScratch, const ImportReport& report)
{
    Scenario scenario = std::move(fromScratch);
    if (scenario.dataset.import->height == 0 && !report.samples.empty()) {
        proposeBackboneImageSize(*scenario.dataset.import, report);
    }
    std::optional<std::size_t> defects;
    if (!report.goodClass.empty()) {
        defects = report.defectCount();
    }
    applyBackboneRecipe(scenario, defects);
    scenario.training.runningAverage = false;  // No gain has been measured for the head.
    return scenario;
}

}  // namespace gossip::datasets
