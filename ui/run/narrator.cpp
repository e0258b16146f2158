// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/run/narrator.h"

#include "ui/common/format.h"

#include <gossip/metrics/derived_metrics.h>
#include <gossip/protocols/catalog.h>

#include <QStringList>

#include <algorithm>
#include <iterator>

namespace gossip::ui {

namespace {

constexpr double kRecentEventS = 6.0;  // How long an event is still reported after it happened.
// Run time from which a user who has not tried a partition yet is invited to.
constexpr double kPartitionHintAtS = 25.0;
constexpr int kMaxListedNames = 3;

QString formatWorkerNames(const gossip::Scenario& scenario, const std::vector<int>& workers)
{
    QStringList list;
    for (const int worker : workers) {
        list << workerText(scenario, worker);
    }
    if (list.size() > kMaxListedNames) {
        return Narrator::tr("%n workers", nullptr, int(list.size()));
    }
    return list.join(Narrator::tr(" and ", "between names of workers"));
}

bool isRecentEvent(const std::optional<double>& sinceS, double nowS)
{
    return sinceS && nowS - *sinceS < kRecentEventS;
}

/// Returns true if a missing worker blocks all others indefinitely, i.e. the protocol has a barrier without a timeout.
bool waitsForAll(const gossip::Scenario& scenario)
{
    const gossip::ProtocolInfo* protocol = gossip::findProtocol(scenario.protocol.id);
    return protocol != nullptr && protocol->barrier && gossip::effectiveTimeout(scenario.protocol) == 0.0;
}

}  // namespace

QString Narrator::textBeforeRun(const gossip::Scenario& scenario, bool loading)
{
    if (loading) {
        return tr("The data are being read.\nThe workers start by themselves as soon as they are there.");
    }
    const QString count = tr("%n workers are ready.", nullptr, gossip::effectiveWorkerCount(scenario));
    const QString then =
        scenario.workload != gossip::Workload::training ? tr("Press [Start the run]: they average their numbers.")
        : gossip::communicates(scenario.protocol)       ? tr("Press [Start the run]: they learn and teach each other.")
                                                        : tr("Press [Start the run]: each of them learns alone.");
    return count + QLatin1Char('\n') + then;
}

QString Narrator::statusText(const gossip::Scenario& scenario, const RunOverview& facts)
{
    if (facts.state != gossip::RunState::running && facts.state != gossip::RunState::paused) {
        return describeEnd(scenario, facts);
    }
    if (facts.state == gossip::RunState::paused) {
        return tr("Paused. Everything stands still.\nSpace goes on, F10 makes one step of every worker.");
    }
    if (!facts.diverged.empty()) {
        return tr("%1 diverged and stopped.\nThe other %2 go on. A smaller learning rate helps.")
            .arg(formatWorkerNames(scenario, facts.diverged))
            .arg(facts.alive());
    }
    if (!facts.exchanges) {
        return describeNoExchange(scenario, facts);
    }
    if (facts.partitionedSinceS) {
        return describePartition(scenario, facts);
    }
    if (isRecentEvent(facts.healedS, facts.timeS) && facts.alive() > 0) {
        return describeReconnection(scenario, facts);
    }
    if (!facts.down.empty() || !facts.slow.empty()) {
        return describeWorkerFaults(scenario, facts);
    }
    return describeNormalRun(scenario, facts);
}

QString Narrator::sceneCaption(const gossip::Scenario& scenario, const RunOverview& facts)
{
    const bool disturbed = facts.partitionedSinceS || !facts.down.empty() || !facts.slow.empty();
    if (facts.state != gossip::RunState::running || (disturbed && scenario.faults.empty())) {
        return {};
    }
    const auto next = std::upper_bound(scenario.scenes.begin(), scenario.scenes.end(), facts.timeS,
                                       [](double timeS, const gossip::Scene& scene) { return timeS < scene.atS; });
    if (next == scenario.scenes.begin() || facts.timeS >= std::prev(next)->atS + std::prev(next)->forS) {
        return {};
    }
    return sceneText(*std::prev(next));
}

QString Narrator::describeEnd(const gossip::Scenario& scenario, const RunOverview& facts)
{
    switch (facts.state) {
    case gossip::RunState::stopping:
        return tr("The run is ending: last evaluation, files are written.");
    case gossip::RunState::stalled:
        return tr(
            "Nobody can go on: every worker waits or is down.\nBring one back, restore the line, or end the run.");
    case gossip::RunState::failed:
        return tr("The run broke off at %1.\nWhat was recorded until then is kept.").arg(timeText(facts.timeS));
    default:
        break;
    }
    if (facts.hasNotLearned) {
        return tr("The run is over, but the model has not learned.\n[Results] says why and what to try.");
    }
    const QString first = facts.result
                              ? tr("The run is over. %1: %2.")
                                    .arg(scoreCaption(scenario, facts.result->metric, facts.result->isOfSeparateModels),
                                         percentText(facts.result->value))
                              : tr("The run is over.");
    return first + QLatin1Char('\n') + tr("[Results] has the details and everything to take away.");
}

QString Narrator::describePartition(const gossip::Scenario& scenario, const RunOverview& facts)
{
    const int seconds = int(facts.timeS - *facts.partitionedSinceS);
    const QString first =
        tr("The line has been cut for %1 s. %2").arg(seconds).arg(describeIslands(scenario, facts.components));
    const QString then = waitsForAll(scenario) ? tr("Who needs all the others waits until the line is back.")
                                               : tr("Nobody stops. Once joined, they recover in seconds.");
    return first + QLatin1Char('\n') + then;
}

QString Narrator::describeReconnection(const gossip::Scenario& scenario, const RunOverview& facts)
{
    const int seconds = int(facts.timeS - *facts.healedS);
    const QString first = facts.down.empty() ? tr("The line has been back for %1 s; all exchange again.").arg(seconds)
                                             : tr("The line has been back for %1 s.").arg(seconds) + QLatin1Char(' ') +
                                                   listAffectedWorkers(scenario, facts);
    if (!facts.workerAccuracyMeanAtHeal || !facts.workerAccuracyMean) {
        return first;
    }
    return first + QLatin1Char('\n') +
           tr("The workers' own models: %1 at the repair, now %2.")
               .arg(percentText(facts.workerAccuracyMeanAtHeal), percentText(facts.workerAccuracyMean));
}

QString Narrator::describeIslands(const gossip::Scenario& scenario, const std::vector<std::vector<int>>& parts)
{
    if (scenario.workload != gossip::Workload::training) {
        return tr("Every part comes to a mean of its own.");
    }
    if (gossip::islandsMatchGroups(parts, scenario)) {
        return parts.size() == 2 ? tr("The two plants learn apart.")
                                 : tr("%n plants learn apart.", nullptr, int(parts.size()));
    }
    const auto isAlone = [](const std::vector<int>& part) { return part.size() == 1; };
    const auto alone = std::count_if(parts.begin(), parts.end(), isAlone);
    if (std::size_t(alone) == parts.size()) {
        return tr("Every worker learns alone.");
    }
    if (alone == 1 && parts.size() == 2) {
        const auto& one = *std::find_if(parts.begin(), parts.end(), isAlone);
        return tr("%1 learns alone.").arg(workerText(scenario, one.front()));
    }
    return tr("The workers learn in %n parts.", nullptr, int(parts.size()));
}

QString Narrator::describeNoExchange(const gossip::Scenario& scenario, const RunOverview& facts)
{
    const QString first = gossip::isPooled(scenario.protocol) ? tr("One worker learns from all the data.")
                          : scenario.workload == gossip::Workload::training
                              ? tr("No exchange: every worker learns from its own data only.")
                              : tr("No exchange: every worker keeps its own numbers.");
    const QString trouble = listAffectedWorkers(scenario, facts);
    const QString second = !trouble.isEmpty()                    ? trouble
                           : gossip::isPooled(scenario.protocol) ? tr("This is the limit that sharing models aims at.")
                           : scenario.workload == gossip::Workload::training
                               ? tr("Their mean is a model that nobody could form.")
                               : QString();
    return second.isEmpty() ? first : first + QLatin1Char('\n') + second;
}

/// Lists the crashed workers and the stragglers, for example "Down: A-2. Slow: B-1."
QString Narrator::listAffectedWorkers(const gossip::Scenario& scenario, const RunOverview& facts)
{
    QStringList all;
    if (!facts.down.empty()) {
        all << tr("Down: %1.").arg(formatWorkerNames(scenario, facts.down));
    }
    if (!facts.slow.empty()) {
        all << tr("Slow: %1.").arg(formatWorkerNames(scenario, facts.slow));
    }
    return all.join(QLatin1Char(' '));
}

QString Narrator::describeWorkerFaults(const gossip::Scenario& scenario, const RunOverview& facts)
{
    if (facts.alive() == 0) {
        return tr("Every worker is down. [Restore all] brings them back.");
    }
    const bool waits = waitsForAll(scenario);
    QStringList lines;
    if (!facts.down.empty()) {
        lines << (waits ? tr("Down: %1. The other %2 wait for it.")
                        : tr("Down: %1. The other %2 go on without waiting."))
                     .arg(formatWorkerNames(scenario, facts.down))
                     .arg(facts.alive());
    }
    if (!facts.slow.empty()) {
        lines << (waits ? tr("Slow: %1. All others wait for it.") : tr("Slow: %1. Nobody waits for it."))
                     .arg(formatWorkerNames(scenario, facts.slow));
    }
    if (facts.slow.empty() && !waits && scenario.workload == gossip::Workload::training) {
        lines << tr("What it knew lives on in the others' models.");
    }
    return lines.join(QLatin1Char('\n'));
}

QString Narrator::describeNormalRun(const gossip::Scenario& scenario, const RunOverview& facts)
{
    // On imbalanced data a constant answer can reach the target, but its balanced accuracy is at most one half.
    const bool isConvincing = facts.averagedBalancedAccuracy.value_or(1.0) >= std::min(facts.targetAccuracy, 0.55);
    if (isConvincing && isRecentEvent(facts.targetReachedS, facts.timeS - 2.0)) {
        return tr("The mean model has reached the goal of %1 at %2.")
            .arg(targetAccuracyText(facts.targetAccuracy, facts.metric), timeText(*facts.targetReachedS));
    }
    if (isRecentEvent(facts.singleSiteLimitPassedS, facts.timeS)) {
        return tr("The mean model beats the limit of one plant (%1).\nOnly models were sent, though they can reveal "
                  "some data.")
            .arg(compactPercentText(*facts.singleSiteLimit));
    }
    // The hint is not shown for a user dataset: that user wants a trained model, and the network is only simulated.
    const bool canCut = scenario.workers.count > 1 && !facts.everPartitioned && scenario.dataset.path.empty();
    if (canCut && facts.timeS > kPartitionHintAtS && facts.timeS < 2 * kPartitionHintAtS &&
        scenario.workload == gossip::Workload::training) {
        return scenario.workers.groups.empty()
                   ? tr("All is well. Try [Cut the line]:\nwhat happens when the halves cannot reach each other?")
                   : tr("All is well. Try [Cut the line]:\nwhat happens when the plants cannot reach each other?");
    }
    if (facts.messageLoss >= 0.2) {
        return tr("%1 of the messages get lost on their way.\nLearning goes on with those that arrive.")
            .arg(percentText(facts.messageLoss, 0));
    }
    if (scenario.workload != gossip::Workload::training) {
        return tr("%n workers exchange their numbers now and then.", nullptr, facts.alive());
    }
    return tr("%n workers learn from their own pictures", nullptr, facts.alive()) + QLatin1Char('\n') +
           describeExchange(scenario);
}

QString Narrator::describeExchange(const gossip::Scenario& scenario)
{
    const gossip::ProtocolInfo* protocol = gossip::findProtocol(scenario.protocol.id);
    if (protocol != nullptr && protocol->hasServer) {
        return tr("and exchange models with the server now and then.");
    }
    if (protocol != nullptr && protocol->mixing == gossip::MixingModel::pushesInTurn) {
        return tr("and send their model to their peers in turn.");
    }
    return protocol != nullptr && protocol->barrier ? tr("and average their models in step, waiting for each other.")
                                                    : tr("and send their model to a random peer now and then.");
}

}  // namespace gossip::ui
