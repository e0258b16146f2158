// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/catalog/model_decision.h"

#include "datasets/catalog/catalog.h"
#include "datasets/catalog/inspect.h"
#include "datasets/import/proposal.h"

#include <gossip/backbone/pretrained.h>
#include <gossip/core/format.h>
#include <gossip/metrics/primary_metric.h>
#include <gossip/run/run.h>
#include <gossip/scenario/model_label.h>

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <iterator>
#include <memory>
#include <set>
#include <span>
#include <system_error>
#include <thread>
#include <utility>
#include <vector>

namespace gossip::datasets {
namespace {

/// With fewer training images than this in any class, a pretrained backbone is worth its download.
constexpr std::size_t kFewImagesPerClass = 200;
/// From this score on, training from scratch could gain at most one point, so it is not tried.
constexpr double kNearlyPerfectScore = 0.99;

bool holdsUserImages(const ImportReport& report)
{
    return report.layout.kind != SourceKind::table && report.layout.kind != SourceKind::known;
}

/// One of the two recipes, with its data.
struct Candidate {
    Scenario scenario;
    DatasetPtr data;
};

Result<Candidate> candidateWith(const std::string& backbone, const ImportResult& found, const LoadProgress& progress)
{
    const Scenario& proposal = found.report.proposal;
    if (proposal.model.backbone == backbone) {
        return Candidate{proposal, found.data};
    }
    const Result<ImportResult> other = inspectDataset(requestModel(proposal, found.report, backbone), progress);
    GOSSIP_TRY(other);
    return Candidate{other->report.proposal, other->data};
}

/// Returns the names of the validation images of both datasets. These are nearly always all of them, but the search for
/// near duplicates sees the scaled images, so another image size can move a few into the training or the test set.
std::set<std::string> sharedValidationImages(const Dataset& first, const Dataset& second)
{
    const std::set<std::string> ofFirst(first.validation.names.begin(), first.validation.names.end());
    std::set<std::string> shared;
    std::ranges::copy_if(second.validation.names, std::inserter(shared, shared.end()),
                         [&ofFirst](const std::string& name) { return ofFirst.contains(name); });
    return shared;
}

Result<std::unique_ptr<Run>> trainCandidate(Candidate candidate, const LoadProgress& progress)
{
    constexpr double kRareEvaluationsS = 3600.0;  // Only the final model counts.
    constexpr std::chrono::milliseconds kPollInterval(20);
    candidate.scenario.evaluation.everyS = kRareEvaluationsS;
    Result<std::unique_ptr<Run>> run = Run::start(candidate.scenario, candidate.data, {});
    GOSSIP_TRY(run);
    for (RunUpdate update; !(*run)->hasEnded(); std::this_thread::sleep_for(kPollInterval)) {
        (*run)->drain(update);
        if (!progress(std::min(1.0, double(update.status.steps) / double(candidate.scenario.stop.steps)))) {
            return loadCancelled();
        }
    }
    if (const Summary& summary = (*run)->wait(); summary.outcome != RunState::finished) {
        return Error{summary.reason};
    }
    return run;
}

/// Trains \p candidate and returns its score on the validation images with these \p names.
Result<double> validationScoreOf(const Candidate& candidate, const std::set<std::string>& names,
                                 const LoadProgress& progress)
{
    const Result<std::unique_ptr<Run>> run = trainCandidate(candidate, progress);
    GOSSIP_TRY(run);
    const Result<Evaluation> evaluation = (*run)->evaluate({}, {.onValidation = true, .probabilities = true});
    GOSSIP_TRY(evaluation);
    const LabeledSamples& validation = candidate.data->validation;
    const std::size_t classes = candidate.data->classNames.size();
    std::vector confusion(classes, std::vector<std::uint64_t>(classes));
    for (std::size_t row = 0; row < evaluation->sampleIndices.size(); ++row) {
        if (const std::uint32_t sample = evaluation->sampleIndices[row]; names.contains(validation.names[sample])) {
            const auto ofClasses = std::span(evaluation->probabilities).subspan(row * classes, classes);
            ++confusion[validation.labels[sample]]
                       [std::size_t(std::ranges::max_element(ofClasses) - ofClasses.begin())];
        }
    }
    return scoreOf(confusion, candidate.scenario.evaluation.metric);
}

Result<ModelDecision> decideWithoutValidation(const std::string& backbone)
{
    GOSSIP_TRY(loadBackbone(backbone));
    return ModelDecision{backbone,
                         {GOSSIP_TEXT("Pretrained %1 is proposed, because it needs far fewer images. Without "
                                      "validation data, it was not compared with training from scratch."),
                          {backboneLabel(backbone)}}};
}

Result<ModelDecision> compareCandidates(const ImportResult& found, const std::string& backbone,
                                        const LoadProgress& progress)
{
    const Result<Candidate> fromScratch = candidateWith({}, found, progressSubrange(progress, 0.0, 0.05));
    GOSSIP_TRY(fromScratch);
    Result<Candidate> pretrained = candidateWith(backbone, found, progressSubrange(progress, 0.05, 0.1));
    GOSSIP_TRY(pretrained);
    const std::set<std::string> names = sharedValidationImages(*fromScratch->data, *pretrained->data);
    if (names.empty()) {
        return decideWithoutValidation(backbone);
    }
    const Result<DatasetPtr> featured =
        withFeatures(pretrained->data, pretrained->scenario.model, progressSubrange(progress, 0.1, 0.65));
    GOSSIP_TRY(featured);
    pretrained->data = *featured;
    pretrained->scenario.evaluation.metric = fromScratch->scenario.evaluation.metric;
    const Result<double> score = validationScoreOf(*pretrained, names, progressSubrange(progress, 0.65, 0.7));
    GOSSIP_TRY(score);
    ModelDecision decision{.backbone = backbone, .pretrainedScore = *score};
    decision.reason = {GOSSIP_TEXT("Pretrained %1 is proposed: its %2 on validation data is %3."),
                       {backboneLabel(backbone), translatable(metricName(fromScratch->scenario.evaluation.metric)),
                        formatPercent(*score)}};
    if (*score >= kNearlyPerfectScore) {
        return decision;
    }
    const Result<double> other = validationScoreOf(*fromScratch, names, progressSubrange(progress, 0.7, 1.0));
    GOSSIP_TRY(other);
    decision.fromScratchScore = *other;
    decision.reason.arguments.emplace_back(formatPercent(*other));
    if (*score > *other) {
        decision.reason.text =
            GOSSIP_TEXT("Pretrained %1 is proposed: its %2 on validation data is %3, compared with %4 from scratch.");
    } else {
        decision.backbone.clear();
        decision.reason.text = GOSSIP_TEXT(
            "Training from scratch is proposed: its %2 on validation data is %4, compared with %3 for pretrained %1.");
    }
    return decision;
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

bool canTryBackbone(const ImportReport& report, const std::string& backbone)
{
    const PretrainedBackbone* pretrained = findPretrainedBackbone(backbone);
    std::error_code unreadable;
    return holdsUserImages(report) &&
           std::filesystem::exists(pretrained != nullptr ? installedPath(*pretrained) : backbone, unreadable);
}

Result<ModelDecision> decideModel(const ImportResult& found, const std::string& backbone, const LoadProgress& progress)
{
    const ImportReport& report = found.report;
    if (!canTryBackbone(report, backbone)) {
        const auto hasFew = [](const ClassReport& each) { return each.training < kFewImagesPerClass; };
        if (!holdsUserImages(report) || std::ranges::none_of(report.classes, hasFew)) {
            return ModelDecision();
        }
        return ModelDecision{
            .reason = {GOSSIP_TEXT("With this few images, a pretrained model is usually much more accurate."), {}},
            .offersBackbone = true};
    }
    bool isCanceled = false;
    double reached = 0.0;  // An inspection reports the progress of each of its phases from 0.
    const LoadProgress watched = [&](double share) {
        reached = std::max(reached, share);
        isCanceled = isCanceled || (progress && !progress(reached));
        return !isCanceled;
    };
    Result<ModelDecision> decision = found.data->validation.count() == 0 ? decideWithoutValidation(backbone)
                                                                         : compareCandidates(found, backbone, watched);
    if (!watched(1.0)) {
        return loadCancelled();
    }
    if (!decision) {
        return ModelDecision{
            .reason = {GOSSIP_TEXT("Training from scratch is proposed, because %1 could not be tried. %2"),
                       {backboneLabel(backbone), decision.error().message}}};
    }
    return decision;
}

}  // namespace gossip::datasets
