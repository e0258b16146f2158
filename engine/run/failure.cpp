// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/failure.h"

#include "engine/core/json/json_document.h"
#include "engine/core/text/format.h"
#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/learning/scores/class_scores.h"
#include "engine/run/metrics/run_state_names.h"
#include "engine/scenario/parser.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <cstdint>
#include <filesystem>
#include <optional>
#include <system_error>
#include <utility>

namespace gossip {

namespace {

namespace fs = std::filesystem;
using RemedyAction = Remedy::Action;

/// Returns a folder's size on disk, rounded up to whole megabytes.
std::string folderMegabytes(const std::string& folder)
{
    std::error_code ignored;
    double bytes = 0.0;
    for (const fs::directory_entry& entry : fs::recursive_directory_iterator(folder, ignored)) {
        if (entry.is_regular_file(ignored)) {
            bytes += double(entry.file_size(ignored));
        }
    }
    return formatForError(std::max(1.0, std::ceil(bytes * 1e-6)));
}

Remedy learningRateRemedy(const char* title, const TrainingSpec& training, double factor)
{
    const std::string rate = formatSignificant(training.learningRate * factor, 3);
    return {RemedyAction::change,
            {title, {}},
            {GOSSIP_TEXT("%1 instead of %2."), {rate, formatForError(training.learningRate)}},
            {"training.learning_rate=" + rate}};
}

Remedy lowerLearningRate(const TrainingSpec& training)
{
    return learningRateRemedy(GOSSIP_TEXT("Try a tenth of the learning rate"), training, 0.1);
}

void offerClipping(const TrainingSpec& training, std::vector<Remedy>& remedies)
{
    constexpr int kClipNorm = 2;
    if (training.clipNorm == 0.0 || training.clipNorm > kClipNorm) {
        remedies.push_back({RemedyAction::change,
                            {GOSSIP_TEXT("Try gradient clipping"), {}},
                            {GOSSIP_TEXT("Limits the norm of each gradient to %1, so that one bad step cannot ruin the "
                                         "model."),
                             {std::to_string(kClipNorm)}},
                            {"training.clip_norm=" + std::to_string(kClipNorm)}});
    }
}

/// Offered only if the test set shows that a class is rare and nothing makes up for that yet.
void offerBalancedSampling(const TrainingSpec& training, const Summary& summary, std::vector<Remedy>& remedies)
{
    std::vector<std::uint64_t> sizes(summary.classes.size());
    std::ranges::transform(summary.classes, sizes.begin(), &ClassScore::samples);
    const std::optional<double> imbalance = classImbalance(std::move(sizes));
    if (imbalance && training.sampling == Sampling::shuffle && training.classWeights == ClassWeights::none) {
        remedies.push_back({RemedyAction::change,
                            {GOSSIP_TEXT("Try balanced sampling"), {}},
                            {GOSSIP_TEXT("Draws rare classes more often. The largest class is %1 times the size of the "
                                         "smallest."),
                             {formatEstimate(*imbalance)}},
                            {"training.sampling=balanced"}});
    }
}

void offerRoundRobin(const Scenario& scenario, std::vector<Remedy>& remedies)
{
    const ProtocolInfo* protocol = findProtocol(scenario.protocol.id);
    if (protocol != nullptr && protocol->mixing == MixingModel::pushes && scenario.workers.count > 1) {
        remedies.push_back({RemedyAction::change,
                            {GOSSIP_TEXT("Try round-robin GoSGD"), {}},
                            {GOSSIP_TEXT("Regular pushes to the peers in turn give all workers the same influence, "
                                         "which matters most on non-IID data."),
                             {}},
                            {"protocol.id=gosgd-rr"}});
    }
}

void offerNoFlips(const AugmentSpec& augment, std::vector<Remedy>& remedies)
{
    if (augment.flip || augment.flipVertical) {
        remedies.push_back({RemedyAction::change,
                            {GOSSIP_TEXT("Try without flipping the images"), {}},
                            {GOSSIP_TEXT("Flipping hides the difference between classes that are mirror images."), {}},
                            {"training.augment.flip=false", "training.augment.flip_vertical=false"}});
    }
}

/// Offered only if the run used up one of its limits. All limits grow, so that no other one ends the run instead.
void offerLongerTraining(const StopSpec& stop, const Summary& summary, std::vector<Remedy>& remedies)
{
    constexpr int kFactor = 3;
    Remedy longer{RemedyAction::change,
                  {GOSSIP_TEXT("Train three times as long"), {}},
                  {GOSSIP_TEXT("This run ended after %1 steps."), {formatCount(summary.final.metrics.steps)}}};
    bool wasUsedUp = false;
    const std::array limits{std::pair(StoppedBy::epochs, stop.epochs), std::pair(StoppedBy::seconds, stop.seconds),
                            std::pair(StoppedBy::steps, double(stop.steps))};
    for (const auto& [kind, limit] : limits) {
        if (limit > 0.0) {
            // A limit has the same name in a scenario as in a summary.
            longer.settings.push_back("stop." + nameOf(kind) + "=" + formatSignificant(kFactor * limit, 12));
            wasUsedUp = wasUsedUp || summary.stoppedBy == kind;
        }
    }
    if (wasUsedUp) {
        remedies.push_back(std::move(longer));
    }
}

/// The order matters, because only the first kMaxRemedies are shown. Causes for which the run gives evidence come
/// first: a tiny learning rate, a rare class and few steps. The general remedies follow.
std::vector<Remedy> notLearnedRemedies(const Scenario& scenario, const Summary& summary)
{
    constexpr std::uint64_t kFewStepsPerWorker = 100;
    const TrainingSpec& training = scenario.training;
    const bool wasShort =
        summary.final.metrics.steps < kFewStepsPerWorker * std::uint64_t(effectiveWorkerCount(scenario));
    // A tenth of the lowest rate that is usual for the optimizer. Such steps are too short to do any damage.
    const double tinyRate = training.optimizer == Optimizer::adamw ? 1e-5 : 1e-3;
    const bool isRateTiny = training.learningRate < tinyRate;
    std::vector<Remedy> remedies;
    if (isRateTiny && training.learningRate > 0.0) {
        remedies.push_back(learningRateRemedy(GOSSIP_TEXT("Try ten times the learning rate"), training, 10.0));
    }
    offerBalancedSampling(training, summary, remedies);
    if (wasShort) {
        offerLongerTraining(scenario.stop, summary, remedies);
    }
    if (!isRateTiny) {
        offerClipping(training, remedies);
        remedies.push_back(lowerLearningRate(training));
    }
    offerRoundRobin(scenario, remedies);
    offerNoFlips(training.augment, remedies);
    if (!wasShort) {
        offerLongerTraining(scenario.stop, summary, remedies);
    }
    return remedies;
}

std::vector<Remedy> divergenceRemedies(const Scenario& scenario)
{
    const TrainingSpec& training = scenario.training;
    std::vector<Remedy> remedies;
    remedies.push_back(lowerLearningRate(training));
    offerClipping(training, remedies);
    // With momentum μ, a steady gradient adds up to 1 + μ + μ² + … = 1 / (1 − μ) times itself.
    if (training.momentum > 0.0 && training.optimizer == Optimizer::sgd) {
        remedies.push_back(
            {RemedyAction::change,
             {GOSSIP_TEXT("Try without momentum"), {}},
             {GOSSIP_TEXT("A momentum of %1 makes updates up to %2 times as large."),
              {formatForError(training.momentum), formatSignificant(1.0 / (1.0 - training.momentum), 3)}},
             {"training.momentum=0", "training.nesterov=false"}});
    }
    return remedies;
}

std::vector<Remedy> memoryRemedies(const Scenario& scenario)
{
    const int workers = scenario.workers.count;
    const int batch = scenario.training.batch;
    const std::string fewer = std::to_string(workers / 2);
    const std::string smaller = std::to_string(batch / 2);
    return {{RemedyAction::change,
             {GOSSIP_TEXT("Try half as many workers"), {}},
             {GOSSIP_TEXT("%1 instead of %2: each worker keeps its own model in memory."),
              {fewer, std::to_string(workers)}},
             {"workers.count=" + fewer}},
            {RemedyAction::change,
             {GOSSIP_TEXT("Try half the batch size"), {}},
             {GOSSIP_TEXT("%1 instead of %2: a smaller batch needs less memory for activations."),
              {smaller, std::to_string(batch)}},
             {"training.batch=" + smaller}}};
}

std::vector<Remedy> diskRemedies(FailureKind kind, const std::string& folder)
{
    std::vector<Remedy> remedies;
    std::error_code ignored;
    if (kind == FailureKind::diskFull && fs::exists(fs::path(folder) / "checkpoint" / "state", ignored)) {
        remedies.push_back({RemedyAction::resume,
                            {GOSSIP_TEXT("Resume the run"), {}},
                            {GOSSIP_TEXT("First free at least %1 MB, as much as the run has written so far. It resumes "
                                         "from its latest checkpoint."),
                             {folderMegabytes(folder)}}});
    }
    remedies.push_back({RemedyAction::chooseFolder,
                        {GOSSIP_TEXT("Save to another folder"), {}},
                        {GOSSIP_TEXT("The run restarts there, and later runs are saved there too."), {}}});
    return remedies;
}

/// Drops remedies that give an invalid scenario, such as halving a single worker, and keeps at most kMaxRemedies.
std::vector<Remedy> firstValidRemedies(std::vector<Remedy> remedies, const Scenario& scenario)
{
    const std::string json = toJson(scenario);
    std::erase_if(remedies, [&json](const Remedy& remedy) { return !parseScenario(json, remedy.settings); });
    remedies.resize(std::min(remedies.size(), kMaxRemedies));
    return remedies;
}

}  // namespace

LocalizedText describeFailure(const Scenario& scenario, const Summary& summary)
{
    const MetricsRow& end = summary.final.metrics;
    switch (summary.failure) {
    case FailureKind::diverged:
        if (end.workersAlive > 0) {
            return {GOSSIP_TEXT("The training diverged: at a learning rate of %1, the parameters of at least one model "
                                "overflowed."),
                    {formatForError(scenario.training.learningRate)}};
        }
        return {GOSSIP_TEXT("The training of all workers diverged after %1 steps: at a learning rate of %2, the "
                            "parameters overflowed."),
                {std::to_string(end.steps), formatForError(scenario.training.learningRate)}};
    case FailureKind::diskFull:
        return {GOSSIP_TEXT("The disk was full after %1 s. The results recorded until then have been kept."),
                {formatFixed(end.timeS, 1)}};
    case FailureKind::folder:
        return {GOSSIP_TEXT("After %1 s, the run folder could no longer be written to."), {formatFixed(end.timeS, 1)}};
    default:
        return summary.reason;
    }
}

std::vector<Remedy> remediesFor(FailureKind kind, const Scenario& scenario, const std::string& folder)
{
    std::vector<Remedy> remedies;
    switch (kind) {
    case FailureKind::diverged:
        remedies = divergenceRemedies(scenario);
        break;
    case FailureKind::memory:
        remedies = memoryRemedies(scenario);
        break;
    case FailureKind::diskFull:
    case FailureKind::folder:
        return diskRemedies(kind, folder);
    case FailureKind::data:
        return {{RemedyAction::findData,
                 {GOSSIP_TEXT("Find the data"), {}},
                 {GOSSIP_TEXT("Shows the current contents and lets you choose another folder or file."), {}}}};
    case FailureKind::alreadyFinished:
    case FailureKind::rule:
    case FailureKind::other:
        break;
    }
    return firstValidRemedies(std::move(remedies), scenario);
}

std::vector<Remedy> remediesFor(RunWarning warning, const Scenario& scenario, const Summary& summary)
{
    switch (warning) {
    case RunWarning::notLearned:
        return firstValidRemedies(notLearnedRemedies(scenario, summary), scenario);
    case RunWarning::seenTestImages:
    case RunWarning::droppedClasses:
    case RunWarning::classOrder:
    case RunWarning::undelivered:
    case RunWarning::partialAveraging:
    case RunWarning::forgetting:
    case RunWarning::ruleWithoutEffect:
        break;  // These need other data, another network or another rule, not other training settings.
    }
    return {};
}

}  // namespace gossip
