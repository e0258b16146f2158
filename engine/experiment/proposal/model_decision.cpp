// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/experiment/proposal/model_decision.h"

#include "datasets/import/proposal.h"
#include "engine/learning/backbone/pretrained.h"
#include "engine/run/metrics/primary_metric.h"
#include "engine/run/run.h"
#include "engine/run/scenario/parser.h"

#include <algorithm>
#include <cstddef>
#include <filesystem>
#include <memory>
#include <system_error>
#include <utility>

namespace gossip::datasets {
namespace {

/// With fewer training images than this in any class, a pretrained backbone is worth its download.
constexpr std::size_t kFewImagesPerClass = 200;

bool holdsUserImages(const ImportReport& report)
{
    return report.layout.kind != SourceKind::table && report.layout.kind != SourceKind::known;
}

/// Trains \p model briefly on the data of all sites, and evaluates it on the validation data.
Result<Evaluation> tryTableModel(Scenario scenario, const char* model, const DatasetPtr& data)
{
    // Every changed role repeats the trial, so it takes few steps, with batches that are large enough to converge.
    constexpr std::size_t kTrialSteps = 250;
    constexpr int kTrialBatch = 64;
    constexpr double kRareEvaluationsS = 3600.0;  // Only the final model counts.
    scenario.model.id = model;
    scenario.protocol = {};
    scenario.protocol.id = "pooled";
    scenario.training.batch = kTrialBatch;
    scenario.stop = {.steps = kTrialSteps};
    scenario.evaluation.everyS = kRareEvaluationsS;
    const Result<Scenario> trial = checkScenario(scenario);
    GOSSIP_TRY(trial);
    const Result<std::unique_ptr<Run>> run = Run::start(*trial, data, {});
    GOSSIP_TRY(run);
    (*run)->wait();
    return (*run)->evaluate({}, {.onValidation = true});
}

}  // namespace

ImportSpec suggestedImageSize(const ImportReport& report, const std::string& backbone)
{
    if (backbone.empty() || !holdsUserImages(report)) {
        return {};
    }
    Scenario open = report.proposal;
    open.dataset.import.height = open.dataset.import.width = 0;
    return proposeWithBackbone(std::move(open), report).dataset.import;
}

Scenario requestModel(Scenario asked, const ImportReport& report, const std::string& backbone)
{
    ImportSpec& import = asked.dataset.import;
    const ImportSpec before = suggestedImageSize(report, asked.model.backbone);
    if (import.height == 0 || (import.height == before.height && import.width == before.width)) {
        const ImportSpec after = suggestedImageSize(report, backbone);
        import.height = after.height;
        import.width = after.width;
    }
    asked.model.backbone = backbone;
    return asked;
}

ModelDecision decideModel(const ImportReport& report, const std::string& backbone)
{
    if (!holdsUserImages(report)) {
        return {};
    }
    const PretrainedBackbone* pretrained = findPretrainedBackbone(backbone);
    if (std::error_code unreadable;
        std::filesystem::exists(pretrained != nullptr ? installedPath(*pretrained) : backbone, unreadable)) {
        return {.backbone = backbone};
    }
    if (std::ranges::none_of(report.classes,
                             [](const ClassReport& each) { return each.training < kFewImagesPerClass; })) {
        return {};
    }
    return {.reason = {GOSSIP_TEXT("With this few images, a pretrained model is usually much more accurate."), {}},
            .offersBackbone = true};
}

bool validationPrefersMlp(const Scenario& proposal, const DatasetPtr& data)
{
    if (data->validation.count() == 0) {
        return false;
    }
    const Result<Evaluation> linear = tryTableModel(proposal, "softmax", data);
    const Result<Evaluation> mlp = tryTableModel(proposal, "mlp", data);
    // Each score must lie outside the interval of the other.
    return linear && mlp && mlp->balancedAccuracy > scoreInterval(linear->confusion, Metric::balancedAccuracy).high &&
           linear->balancedAccuracy < scoreInterval(mlp->confusion, Metric::balancedAccuracy).low;
}

}  // namespace gossip::datasets
