// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/import/import.h"
#include "engine/core/platform/process.h"
#include "engine/core/spec/import_spec.h"
#include "engine/learning/backbone/backbone.h"
#include "engine/learning/nn/model_catalog.h"
#include "engine/learning/nn/table_data.h"

#include <algorithm>
#include <cmath>

namespace gossip::datasets {
namespace {

// These are CPU-seconds. A step is one of `stop.steps`, with the proposed batch size, and its time covers all runs of
// the study. They are fitted to studies at three sites: 663 magnetic tiles take 101 s on an AMD EPYC (Zen 3), or 44 s
// with cached features, and a table takes 1.7 s on an Intel Xeon, or 30 s with the MLP.
constexpr double kBackboneSecondsPerPatch = 0.35e-3;  // Including the Gaussians.
constexpr double kHeadSecondsPerStepAndPatch = 0.3e-3;
constexpr double kSoftmaxSecondsPerStep = 0.5e-3;
constexpr double kMlpSecondsPerStep = 10e-3;
constexpr double kCnnSecondsPerStepAndPixel = 36e-6;

}  // namespace

double estimateStudyCpuSeconds(const Scenario& scenario, const Dataset& data)
{
    auto steps = double(scenario.stop.steps);
    if (data.groupNames.size() < 2) {
        steps /= 3.0;  // One site needs only one of the three arms.
    }
    if (data.import.hasGivenTest) {
        steps /= 5.0;  // A given test set replaces the five folds.
    }
    if (isTable(data)) {
        const double secondsPerStep = scenario.model.id == kTableModel ? kSoftmaxSecondsPerStep : kMlpSecondsPerStep;
        return steps * secondsPerStep;
    }
    const double pixels = double(data.shape.height) * double(data.shape.width);
    if (scenario.model.backbone.empty()) {
        return steps * pixels * kCnnSecondsPerStepAndPixel;
    }
    const auto images = double(data.train.count() + data.validation.count() + data.test.count());
    const ImportSpec& import = *scenario.dataset.import;  // A repeat in more detail has another size than the data.
    const auto [rows, columns] =
        import.height > 0 ? patchGrid(import.height, import.width) : patchGrid(data.shape.height, data.shape.width);
    // The factor is 1 for the usual 256 patches, of whose time attention is taken to need 15 %.
    const double attention = 0.85 + 0.15 * rows * columns / 256.0;  // Its share grows with the number of patches.
    return rows * columns * (images * attention * kBackboneSecondsPerPatch + steps * kHeadSecondsPerStepAndPatch);
}

LocalizedText studyDurationText(const Scenario& scenario, const Dataset& data)
{
    constexpr int kMaxParallelRuns = 12;  // A study keeps about this many threads busy.
    const double minutes = estimateStudyCpuSeconds(scenario, data) / std::min(threadBudget(), kMaxParallelRuns) / 60.0;
    if (minutes < 1.0) {
        return {GOSSIP_TEXT("Takes less than a minute"), {}};
    }
    return {GOSSIP_TEXT("Takes about %1 min"), {std::to_string(std::lround(minutes))}};
}

}  // namespace gossip::datasets
