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
        return tr("Loading the data…\nTraining starts automatically.");
    }
    const QString count = tr("%n workers are ready.", nullptr, gossip::effectiveWorkerCount(scenario));
    const QString then =
        scenario.workload != gossip::Workload::training ? tr("They will compute the average of their values.")
        : gossip::communicates(scenario.protocol)       ? tr("They will train locally and share their models.")
                                                        : tr("Each will train on its own data only.");
    return count + QLatin1Char('\n') + then;
}

QString Narrator::statusText(const gossip::Scenario& scenario, const RunOverview& overview)
{
    if (overview.state != gossip::RunState::running && overview.state != gossip::RunState::paused) {
        return describeEnd(scenario, overview);
    }
    if (overview.state == gossip::RunState::paused) {
        return tr("Paused.\nPress Space to resume.");
    }
    if (!overview.diverged.empty()) {
        return tr("%1 diverged; the other %2 continue.\nTry a lower learning rate.")
            .arg(formatWorkerNames(scenario, overview.diverged))
            .arg(overview.alive());
    }
    if (!overview.exchanges) {
        return describeNoExchange(scenario, overview);
    }
    if (overview.partitionedSinceS) {
        return describePartition(scenario, overview);
    }
    if (isRecentEvent(overview.healedS, overview.timeS) && overview.alive() > 0) {
        return describeReconnection(scenario, overview);
    }
    if (!overview.down.empty() || !overview.slow.empty()) {
        return describeWorkerFaults(scenario, overview);
    }
    return describeNormalRun(scenario, overview);
}

QString Narrator::sceneCaption(const gossip::Scenario& scenario, const RunOverview& overview)
{
    const bool hasFaults = overview.partitionedSinceS || !overview.down.empty() || !overview.slow.empty();
    if (overview.state != gossip::RunState::running || (hasFaults && scenario.faults.empty())) {
        return {};
    }
    const auto next = std::upper_bound(scenario.scenes.begin(), scenario.scenes.end(), overview.timeS,
                                       [](double timeS, const gossip::Scene& scene) { return timeS < scene.atS; });
    if (next == scenario.scenes.begin() || overview.timeS >= std::prev(next)->atS + std::prev(next)->forS) {
        return {};
    }
    return sceneText(*std::prev(next));
}

QString Narrator::describeEnd(const gossip::Scenario& scenario, const RunOverview& overview)
{
    switch (overview.state) {
    case gossip::RunState::stopping:
        return tr("Finishing: final evaluation and saving…");
    case gossip::RunState::stalled:
        return tr("Stalled: every worker is waiting or down.\nClear the faults or stop the run.");
    case gossip::RunState::failed:
        return tr("The run failed at %1.\nThe data recorded so far has been kept.").arg(timeText(overview.timeS));
    default:
        break;
    }
    if (overview.hasNotLearned) {
        return tr("The run has finished, but the model has not learned.");
    }
    const QString finished = tr("The run has finished.");
    if (!overview.result) {
        return finished;
    }
    return finished + QLatin1Char('\n') +
           tr("%1: %2").arg(scoreCaption(scenario, overview.result->metric), percentText(overview.result->value));
}

QString Narrator::describePartition(const gossip::Scenario& scenario, const RunOverview& overview)
{
    const QString first =
        tr("Disconnected at %1. %2")
            .arg(timeText(*overview.partitionedSinceS), describeIslands(scenario, overview.components));
    const QString then =
        waitsForAll(scenario) ? tr("This protocol waits until the network is restored.") : tr("No worker has to wait.");
    return first + QLatin1Char('\n') + then;
}

QString Narrator::describeReconnection(const gossip::Scenario& scenario, const RunOverview& overview)
{
    const QString time = timeText(*overview.healedS);
    const QString first = overview.down.empty() ? tr("Reconnected at %1; all exchange models again.").arg(time)
                                                : tr("Reconnected at %1.").arg(time) + QLatin1Char(' ') +
                                                      listAffectedWorkers(scenario, overview);
    if (!overview.accuracyAtHeal || !overview.accuracy) {
        return first;
    }
    return first + QLatin1Char('\n') +
           tr("Local models: %1 at reconnection, now %2.")
               .arg(percentText(overview.accuracyAtHeal), percentText(overview.accuracy));
}

QString Narrator::describeIslands(const gossip::Scenario& scenario, const std::vector<std::vector<int>>& parts)
{
    if (scenario.workload != gossip::Workload::training) {
        return tr("Each side averages on its own.");
    }
    if (gossip::islandsMatchGroups(parts, scenario)) {
        return tr("Each site trains on its own.");
    }
    const auto isAlone = [](const std::vector<int>& part) { return part.size() == 1; };
    const auto alone = std::count_if(parts.begin(), parts.end(), isAlone);
    if (std::size_t(alone) == parts.size()) {
        return tr("Each worker trains alone.");
    }
    if (alone == 1 && parts.size() == 2) {
        const auto& one = *std::find_if(parts.begin(), parts.end(), isAlone);
        return tr("%1 trains alone.").arg(workerText(scenario, one.front()));
    }
    return tr("Training continues in %n parts.", nullptr, int(parts.size()));
}

QString Narrator::describeNoExchange(const gossip::Scenario& scenario, const RunOverview& overview)
{
    const QString first = gossip::isPooled(scenario.protocol) ? tr("Centralized: one worker trains on all the data.")
                          : scenario.workload == gossip::Workload::training
                              ? tr("No communication: each worker trains on its own data.")
                              : tr("No communication: each worker keeps its own value.");
    const QString trouble = listAffectedWorkers(scenario, overview);
    const QString second = !trouble.isEmpty() ? trouble
                           : gossip::isPooled(scenario.protocol)
                               ? tr("This is the baseline for decentralized training.")
                           : scenario.workload == gossip::Workload::training ? tr("There is no shared model.")
                                                                             : QString();
    return second.isEmpty() ? first : first + QLatin1Char('\n') + second;
}

/// Lists the crashed workers and the stragglers, for example "Down: A-2. Slow: B-1."
QString Narrator::listAffectedWorkers(const gossip::Scenario& scenario, const RunOverview& overview)
{
    QStringList all;
    if (!overview.down.empty()) {
        all << tr("Down: %1.").arg(formatWorkerNames(scenario, overview.down));
    }
    if (!overview.slow.empty()) {
        all << tr("Slow: %1.").arg(formatWorkerNames(scenario, overview.slow));
    }
    return all.join(QLatin1Char(' '));
}

QString Narrator::describeWorkerFaults(const gossip::Scenario& scenario, const RunOverview& overview)
{
    if (overview.alive() == 0) {
        return tr("All workers are down.");
    }
    const bool waits = waitsForAll(scenario);
    QStringList lines;
    if (!overview.down.empty()) {
        lines << (waits ? tr("Down: %1. The other %2 wait for it.")
                        : tr("Down: %1. The other %2 continue without waiting."))
                     .arg(formatWorkerNames(scenario, overview.down))
                     .arg(overview.alive());
    }
    if (!overview.slow.empty()) {
        lines << (waits ? tr("Slow: %1. All others wait for it.") : tr("Slow: %1. The others do not wait for it."))
                     .arg(formatWorkerNames(scenario, overview.slow));
    }
    if (overview.slow.empty() && !waits && scenario.workload == gossip::Workload::training) {
        lines << tr("What it learned remains in the other models.");
    }
    return lines.join(QLatin1Char('\n'));
}

QString Narrator::describeNormalRun(const gossip::Scenario& scenario, const RunOverview& overview)
{
    // On imbalanced data a constant answer can reach the target, but its balanced accuracy is at most one half.
    const bool isConvincing = overview.balancedAccuracy.value_or(1.0) >= std::min(overview.targetAccuracy, 0.55);
    if (isConvincing && isRecentEvent(overview.targetReachedS, overview.timeS - 2.0)) {
        return tr("The local models have reached %1 at %2.")
            .arg(targetAccuracyText(overview.targetAccuracy, overview.metric), timeText(*overview.targetReachedS));
    }
    if (isRecentEvent(overview.singleSiteLimitPassedS, overview.timeS)) {
        return tr("The local models beat the single-site limit (%1).\nOnly models were sent, though they can reveal "
                  "some data.")
            .arg(compactPercentText(*overview.singleSiteLimit));
    }
    if (overview.messageLoss >= 0.2) {
        return tr("%1 of the messages are being lost.\nThe run continues with those that arrive.")
            .arg(percentText(overview.messageLoss, 0));
    }
    if (scenario.workload != gossip::Workload::training) {
        return tr("%n workers are averaging their values.", nullptr, overview.alive());
    }
    return tr("%n workers train on their own data", nullptr, overview.alive()) + QLatin1Char('\n') +
           describeExchange(scenario);
}

QString Narrator::describeExchange(const gossip::Scenario& scenario)
{
    const gossip::ProtocolInfo* protocol = gossip::findProtocol(scenario.protocol.id);
    if (protocol != nullptr && protocol->hasServer) {
        return tr("and exchange models with the server.");
    }
    if (protocol != nullptr && protocol->mixing == gossip::MixingModel::pushesInTurn) {
        return tr("and send their model to their peers in turn.");
    }
    const bool isSynchronous =
        protocol != nullptr && (protocol->barrier || protocol->family == gossip::ProtocolFamily::allReduce);
    return isSynchronous ? tr("and average their models synchronously.")
                         : tr("and occasionally send their model to a random peer.");
}

}  // namespace gossip::ui
