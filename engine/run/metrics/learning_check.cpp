// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/metrics/learning_check.h"

#include "engine/core/text/format.h"
#include "engine/core/text/string_utils.h"

#include <algorithm>
#include <cmath>
#include <cstddef>
#include <limits>
#include <optional>
#include <string>

namespace gossip {

namespace {

constexpr double kNearlyAllShare = 0.9;
constexpr double kChanceQuantile = 1.96;  // Guessing exceeds this many standard deviations in 2.5 % of the cases.
// A gain is the balanced accuracy on a scale from 0 (guessing) to 1 (perfect). For two classes it is Youden's J.
constexpr double kMinGain = 0.05;
constexpr double kMinGainBelowMajority = 0.2;  // Justifies a lower accuracy than that of the majority class.

/// The margins and the diagonal of a confusion matrix.
struct ConfusionTotals {
    explicit ConfusionTotals(const std::vector<std::vector<std::uint64_t>>& confusion)
        : samples(confusion.size()),
          answers(confusion.size()),
          correct(confusion.size())
    {
        for (std::size_t truth = 0; truth < confusion.size(); ++truth) {
            for (std::size_t answer = 0; answer < confusion.size(); ++answer) {
                const auto count = double(confusion[truth][answer]);
                samples[truth] += count;
                answers[answer] += count;
                total += count;
            }
            correct[truth] = double(confusion[truth][truth]);
            totalCorrect += correct[truth];
            if (samples[truth] > 0.0) {
                recallSum += correct[truth] / samples[truth];
                ++classes;
            }
        }
    }

    /// The recalls of K classes sum to 1 for guessing and to K for a perfect model.
    [[nodiscard]] double gain() const { return (recallSum - 1.0) / double(classes - 1); }
    [[nodiscard]] double majority() const { return *std::max_element(samples.begin(), samples.end()); }

    /// Returns the class that is the answer for nearly all samples, including those of the other classes.
    [[nodiscard]] std::optional<std::size_t> constantAnswer() const
    {
        const auto top = std::size_t(std::max_element(answers.begin(), answers.end()) - answers.begin());
        const bool coversAllSamples = answers[top] >= kNearlyAllShare * total;
        const bool coversOtherClasses = answers[top] - correct[top] >= kNearlyAllShare * (total - samples[top]);
        if (coversAllSamples && coversOtherClasses) {
            return top;
        }
        return std::nullopt;
    }

    /// Tests the sum of the recalls against a model that gives the same answers regardless of the input. Its recalls
    /// are binomial and sum to 1 on average. The continuity correction keeps one lucky hit in a tiny class from
    /// counting.
    [[nodiscard]] bool isWithinNoiseOfChance() const
    {
        double variance = 0.0;
        double smallest = std::numeric_limits<double>::infinity();
        for (std::size_t k = 0; k < samples.size(); ++k) {
            if (samples[k] > 0.0) {
                const double share = answers[k] / total;
                variance += share * (1.0 - share) / samples[k];
                smallest = std::min(smallest, samples[k]);
            }
        }
        return recallSum - 1.0 - 0.5 / smallest <= kChanceQuantile * std::sqrt(variance);
    }

    std::vector<double> samples;  ///< Per true class.
    std::vector<double> answers;  ///< Per predicted class.
    std::vector<double> correct;
    double total = 0.0;
    double totalCorrect = 0.0;
    double recallSum = 0.0;
    int classes = 0;  ///< The number of classes that have samples.
};

LocalizedText describeNotLearned(const Scenario& scenario, const Summary& summary)
{
    if (!summary.final.averagedModelAttainable) {  // The warning is about all local models, not the evaluated one.
        return {GOSSIP_TEXT("The models have not learned: no local model is clearly better than always predicting the "
                            "majority class."),
                {}};
    }
    const ConfusionTotals totals(summary.evaluation.value_or(Evaluation()).confusion);
    if (totals.classes < 2) {  // Only an edited summary.json has the warning without the counts.
        return {GOSSIP_TEXT("The model has not learned."), {}};
    }
    const auto count = [](double samples) { return formatFixed(samples, 0); };
    const std::optional<std::size_t> answer = totals.constantAnswer();
    if (answer && *answer < summary.classes.size()) {
        const std::string& name = summary.classes[*answer].name;
        const bool isBuiltIn = scenario.dataset.path.empty();
        const TextArgument shownName = isBuiltIn ? translatable(name) : TextArgument(name);
        return {
            GOSSIP_TEXT(
                "The model has not learned: it predicts “%1” for %2 of %3 test samples, regardless of their class."),
            {shownName, count(totals.answers[*answer]), count(totals.total)}};
    }
    return {GOSSIP_TEXT("The model has not learned: on %1 test samples it is not clearly better than always predicting "
                        "the majority class (accuracy %2 vs. %3, balanced accuracy %4 vs. %5)."),
            {count(totals.total), formatPercent(totals.totalCorrect / totals.total),
             formatPercent(totals.majority() / totals.total), formatPercent(totals.recallSum / double(totals.classes)),
             formatPercent(1.0 / double(totals.classes))}};
}

const char* undeliveredText(std::optional<DeliveryObstacle> obstacle)
{
    if (obstacle == DeliveryObstacle::partition) {
        return GOSSIP_TEXT("Only %1 of %2 messages were delivered, mainly because of a network partition.");
    }
    if (obstacle == DeliveryObstacle::dropout) {
        return GOSSIP_TEXT("Only %1 of %2 messages were delivered, mainly because links had dropped out.");
    }
    if (obstacle == DeliveryObstacle::crash) {
        return GOSSIP_TEXT(
            "Only %1 of %2 messages were delivered, mainly because PCs had crashed or were switched off.");
    }
    if (obstacle == DeliveryObstacle::loss) {
        return GOSSIP_TEXT("Only %1 of %2 messages were delivered, mainly because of message loss on the links.");
    }
    if (obstacle == DeliveryObstacle::delay) {
        return GOSSIP_TEXT("Only %1 of %2 messages were delivered, mainly because the run ended while they were on "
                           "their way. Run for longer, or use faster links.");
    }
    return GOSSIP_TEXT("%1 of %2 messages were delivered.");
}

}  // namespace

bool failedToLearn(const std::vector<std::vector<std::uint64_t>>& confusion)
{
    const ConfusionTotals totals(confusion);
    // A model without a mistake is never blamed for a test set that is too small to prove it.
    if (totals.classes < 2 || totals.totalCorrect == totals.total) {
        return false;
    }
    const double neededGain = totals.totalCorrect > totals.majority() ? kMinGain : kMinGainBelowMajority;
    return totals.constantAnswer() || totals.gain() < neededGain || totals.isWithinNoiseOfChance();
}

LocalizedText describeLoss(const BeforeLoss& loss)
{
    return {GOSSIP_TEXT(
                "The run lost contact with %1 of its workers after %2 s. As the others train on, they forget "
                "what their own data lack. The model from just before the failure scores %3, and the final one %4."),
            {std::to_string(loss.lostWorkers), formatFixed(loss.timeS, 1), formatPercent(loss.score),
             formatPercent(loss.finalScore)}};
}

LocalizedText describeWarning(RunWarning warning, const Scenario& scenario, const Summary& summary)
{
    const MetricsRow& end = summary.final.metrics;
    switch (warning) {
    case RunWarning::undelivered:
        return {undeliveredText(summary.deliveryObstacle),
                {formatCount(end.messagesDelivered), formatCount(end.messagesSent)}};
    case RunWarning::ruleWithoutEffect:
        return {
            GOSSIP_TEXT("Messages arrived, but the rule never changed x. Assign the result, as in x = (x + x_j) / 2, "
                        "without “local” or “return”."),
            {}};
    case RunWarning::partialAveraging:
        if (summary.averagedWorkers == 1) {
            return {GOSSIP_TEXT("The final averaging failed, because no two workers were connected at the end. The "
                                "exported model is that of one worker."),
                    {}};
        }
        return {GOSSIP_TEXT("The final averaging reached only %1 of %2 workers, because the network was split at the "
                            "end. The exported model lacks what the others learned."),
                {std::to_string(summary.averagedWorkers), std::to_string(end.workersAlive)}};
    case RunWarning::forgetting:
        return {summary.defaultModel == KeptModel::beforeLoss ? GOSSIP_TEXT("%1 An export gives the earlier one.")
                                                              : "%1",
                {describeLoss(summary.beforeLoss.value_or(BeforeLoss()))}};
    case RunWarning::notLearned:
        return describeNotLearned(scenario, summary);
    case RunWarning::seenTestImages:
        return {GOSSIP_TEXT("The test result is too good, because the initial weights were trained on %1 of the test "
                            "images. Test on other images, or keep the earlier data folder and its split settings."),
                {formatCount(summary.seenTestImages)}};
    case RunWarning::droppedClasses:
        return {GOSSIP_TEXT("The model no longer recognizes these classes of the initial weights, because the data "
                            "lacks them: %1. To keep them, add their samples to the data."),
                {formatNameList(summary.droppedClasses)}};
    case RunWarning::classOrder:
        return {GOSSIP_TEXT("The outputs of the initial weights were assumed to be in the order %1, but torchvision's "
                            "ImageFolder sorts these names differently. If the accuracy at the start is low, reorder "
                            "the rows of the last layer."),
                {formatNameList(summary.assumedClasses)}};
    }
    return {};
}

}  // namespace gossip
