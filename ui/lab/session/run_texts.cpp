// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/lab/session/run_texts.h"

#include "engine/core/spec/site_conditions.h"
#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/report/report_format.h"
#include "engine/report/run_result.h"
#include "engine/run/evaluation_interval.h"
#include "engine/run/metrics/derived_metrics.h"
#include "engine/run/metrics/primary_metric.h"
#include "engine/scenario/effective_settings.h"
#include "engine/scenario/fields.h"
#include "engine/scenario/key_labels.h"
#include "ui/common/display_text.h"
#include "ui/common/engine_text.h"
#include "ui/common/intervention_text.h"
#include "ui/lab/session/examples.h"
#include "ui/lab/session/lab_interventions.h"

#include <algorithm>
#include <cmath>

namespace gossip::ui {

namespace {

constexpr double kSliderMovementS = 1.5;  // Changes of the controls that follow each other faster are one movement.
constexpr double kRecentFaultS = 6.0;     // How long the end of a fault is announced.

bool continuesMovement(const Intervention& change, const Intervention& later)
{
    const bool hasSameTarget =
        change.kind == later.kind && change.site == later.site && change.workers == later.workers;
    return isSetting(change) && isSetting(later) && hasSameTarget &&
           std::abs(later.atS - change.atS) < kSliderMovementS;
}

/// Returns \p later with the values of \p earlier that it does not set itself.
Intervention withEarlierValues(Intervention later, const Intervention& earlier)
{
    LinkChange values = earlier;
    changeLink(values, later);
    changeLink(later, values);
    if (!later.pc) {
        later.pc = earlier.pc;
    }
    return later;
}

/// Joins the steps of each movement of the controls into its last one.
std::vector<Intervention> withMovementsJoined(const std::vector<Intervention>& all)
{
    std::vector<Intervention> joined;
    for (Intervention next : all) {
        const auto moved =
            std::ranges::find_if(joined, [&next](const Intervention& each) { return continuesMovement(each, next); });
        if (moved != joined.end()) {
            next = withEarlierValues(next, *moved);
            joined.erase(moved);
        }
        joined.push_back(next);
    }
    return joined;
}

bool isAtStandstill(const RunStatus& status)
{
    return status.state == RunState::stalled || status.standstillS > kMinStandstillS;
}

/// Returns true if \p run has trained to its end, so that its time, traffic and accuracy are an answer.
bool hasPlainResult(const LabRun& run)
{
    const bool hasFinished = run.summary && run.summary->outcome == RunState::finished;
    return hasFinished && run.scenario.workload == Workload::training && run.quality() && run.stepName.empty();
}

std::vector<int> affectedWorkers(const RunStatus& status, LabFault fault)
{
    std::vector<int> workers;
    for (int worker = 0; worker < int(status.workers.size()); ++worker) {
        if (isAffected(status, fault, worker)) {
            workers.push_back(worker);
        }
    }
    return workers;
}

/// A link that is cut by hand and again by the scenario has one outage. \p marks must be in the order of their starts.
std::vector<RunMark> withOverlapsJoined(const std::vector<RunMark>& marks)
{
    std::vector<RunMark> joined;
    for (const RunMark& mark : marks) {
        const auto lasting = std::ranges::find_if(joined, [&mark](const RunMark& earlier) {
            return earlier.label == mark.label && earlier.untilS >= mark.fromS;
        });
        if (lasting == joined.end()) {
            joined.push_back(mark);
        } else {
            lasting->untilS = std::max(lasting->untilS, mark.untilS);
        }
    }
    return joined;
}

/// The examples that race against training alone ask whether the workers can learn from each other.
bool haveAllLearnedFromOthers(const LabRun& together, const LabRun& alone)
{
    const std::string& rival = alone.scenario.protocol.id;
    if (exampleRival(together.scenario) != rival || findProtocol(rival)->exchanges) {
        return false;
    }
    const MetricsRow& end = together.summary->final.metrics;
    const std::optional<double> weakest = lowestLocalScore(end, together.scenario.evaluation.metric);
    const bool areAllAtTarget = together.toTarget() && end.workersAlive == together.scenario.workers.count &&
                                weakest >= together.scenario.effectiveTargetAccuracy();
    return areAllAtTarget && !alone.toTarget();
}

}  // namespace

QString RunTexts::throughput(double samplesPerSecond)
{
    const double lastDigit = std::pow(10.0, std::floor(std::log10(std::max(samplesPerSecond, 100.0))) - 2.0);
    return fixedText(lastDigit * std::round(samplesPerSecond / lastDigit), 0);
}

QString RunTexts::throughputUnit(const Scenario& scenario)
{
    const bool hasImages = scenario.dataset.path.empty() && !scenario.dataset.isPoints();
    return hasImages ? tr("images/s") : tr("samples/s");
}

QString RunTexts::withVersion(const QString& text, int version)
{
    return engineText(markedWithVersion({"%1", {text.toStdString()}}, version));
}

QString RunTexts::workerCount(int count)
{
    return count == 1 ? tr("1 worker") : tr("%1 workers").arg(count);
}

QString RunTexts::latency(double milliseconds)
{
    return tr("%1 ms").arg(numberText(milliseconds, 4));
}

QString RunTexts::bandwidth(double mbps)
{
    return mbps > 0.0 ? tr("%1 Mbit/s").arg(numberText(mbps, 5)) : tr("unlimited");
}

QString RunTexts::packetLoss(double share)
{
    return tr("%1 packet loss").arg(lossShare(share));
}

QString RunTexts::droppedMessages(double share)
{
    return tr("%1 dropped messages").arg(lossShare(share));
}

/// A packet loss of 0.05 % matters on a long link, so one decimal is not enough.
QString RunTexts::lossShare(double share)
{
    constexpr double kSmallShare = 0.01;
    if (share >= kSmallShare) {
        return compactPercentText(share);
    }
    return withLocalPercentSigns(numberText(100.0 * share, 2) + QStringLiteral(" %"));
}

QString RunTexts::upload(double mbps)
{
    Intervention change;
    change.uploadMbps = mbps;
    return engineText(report::linkSettingsText(change));
}

QString RunTexts::network(const Scenario& scenario)
{
    const NetworkSpec& links = scenario.network;
    QStringList parts = {workerCount(scenario.workers.count), latency(links.latencyMs)};
    if (links.packetLoss > 0.0) {
        parts << packetLoss(links.packetLoss);
    }
    if (links.loss > 0.0) {
        parts << droppedMessages(links.loss);
    }
    if (links.bandwidthMbps > 0.0) {
        parts << bandwidth(links.bandwidthMbps).replace(u' ', QChar::Nbsp);  // The line often breaks here.
    }
    if (links.uploadMbps > 0.0) {
        parts << upload(links.uploadMbps);
    }
    return parts.join(tr(", ", "between the differences of a run"));
}

QString RunTexts::replicaTitle(const Scenario& scenario, int replica)
{
    return replica == scenario.workers.count ? tr("Server") : workerTitle(scenario, replica);
}

QString RunTexts::names(const Scenario& scenario, const std::vector<int>& workers)
{
    for (const auto& [site, members] : scenario.workers.groups) {
        if (members == workers && workers.size() > 1) {
            return siteText(site);
        }
    }
    if (workers.size() == 1) {
        return replicaTitle(scenario, workers.front());
    }
    return tr("%1 workers").arg(workers.size());
}

QString RunTexts::atSite(const Scenario& scenario, const std::string& site, const QString& text)
{
    return tr("%1: %2").arg(titleOfSite(scenario, site), text);
}

/// Names the kind of link that \p change sets, or else its single values.
QStringList RunTexts::changedLinkWords(const Intervention& change)
{
    if (change.latencyMs && change.bandwidthMbps && change.packetLoss) {
        if (const LinkKind* kind = linkKindOf({.latencyMs = *change.latencyMs,
                                               .bandwidthMbps = *change.bandwidthMbps,
                                               .packetLoss = *change.packetLoss})) {
            return {engineText(LocalizedText{kind->label, {}})};
        }
    }
    QStringList words;
    if (change.latencyMs) {
        words << latency(*change.latencyMs);
    }
    if (change.packetLoss) {
        words << packetLoss(*change.packetLoss);
    }
    if (change.bandwidthMbps) {
        words << bandwidth(*change.bandwidthMbps);
    }
    return words;
}

/// Names the values that \p change gives to a link or a PC. It is empty if there are none.
QString RunTexts::changedConditions(const Intervention& change)
{
    QStringList words = changedLinkWords(change);
    if (change.loss) {
        words << droppedMessages(*change.loss);
    }
    if (change.uploadMbps > 0.0 || (change.uploadMbps && words.isEmpty())) {
        words << upload(*change.uploadMbps);
    }
    const SiteConditions conditions{{.dropouts = change.dropouts.value_or(0.0)}, change.pc.value_or(PcKind::alwaysOn)};
    SiteConditions unmentioned;
    if (words.isEmpty()) {  // The end of dropouts or of a poor PC is then all that there is to say.
        unmentioned.dropouts = change.dropouts == 0.0 ? kMaxFaultShare : 0.0;
        unmentioned.pc = change.pc == PcKind::alwaysOn ? PcKind::slow : PcKind::alwaysOn;
    }
    if (conditions != unmentioned) {
        words << engineText(conditionsLabel(conditions, unmentioned));
    }
    return words.join(tr(", ", "between the differences of a run"));
}

QString RunTexts::markLabel(const Intervention& intervention, const Scenario& scenario)
{
    if (intervention.kind == InterventionKind::probability) {
        return tr("p = %1").arg(compactPercentText(intervention.probability));
    }
    if (const QString values = changedConditions(intervention); !values.isEmpty()) {
        if (intervention.kind == InterventionKind::network) {
            return values;
        }
        if (intervention.kind == InterventionKind::site) {
            return atSite(scenario, intervention.site, values);
        }
        if (intervention.workers.size() == 1 && intervention.workers.front() != kServerReplica) {
            return tr("%1: %2").arg(names(scenario, intervention.workers), values);
        }
    }
    if (intervention.kind == InterventionKind::partition && intervention.groups.size() == 2) {
        const bool isFirstSmaller = intervention.groups.front().size() < intervention.groups.back().size();
        const auto& smaller = isFirstSmaller ? intervention.groups.front() : intervention.groups.back();
        if (smaller.size() == 1) {
            return tr("%1 disconnected").arg(names(scenario, smaller));
        }
    }
    return interventionText(intervention, scenario);
}

/// A PC cannot tell whether another has failed, or its own cable is out.
QString RunTexts::outageLabel(const Intervention& outage, const LabRun& run)
{
    const Groups::value_type leader{run.leader, outage.workers};
    if (std::ranges::count(run.scenario.nodes.hosts, leader) > 0) {
        return tr("no contact with %1, so this PC only").arg(QString::fromStdString(run.leader));
    }
    return tr("no contact with %1").arg(names(run.scenario, outage.workers));
}

std::vector<RunMark> RunTexts::marks(const LabRun& run)
{
    std::vector<RunMark> found;
    const RunStatus& status = run.latest().status;
    const std::vector<InterventionInstance> all = run.interventions();
    std::vector<Intervention> settings;
    for (auto each = all.begin(); each != all.end(); ++each) {
        const Intervention& intervention = each->intervention;
        const bool isRealOutage = each - all.begin() >= std::ssize(status.interventions->all());
        if (isRealOutage && intervention.kind == InterventionKind::crash) {
            found.push_back({intervention.atS, std::min(each->untilS(), status.timeS), outageLabel(intervention, run)});
        } else if (isSetting(intervention)) {
            settings.push_back(intervention);
        } else if (!intervention.isRandom) {
            found.push_back(
                {intervention.atS, std::min(each->untilS(), status.timeS), markLabel(intervention, run.scenario)});
        }
    }
    for (const Intervention& setting : withMovementsJoined(settings)) {
        found.push_back({setting.atS, std::nullopt, markLabel(setting, run.scenario)});
    }
    std::ranges::stable_sort(found, {}, &RunMark::fromS);
    return withOverlapsJoined(found);
}

std::vector<std::string> differingKeys(const Scenario& scenario, const Scenario& experiment)
{
    const bool isSameProtocol = scenario.protocol.id == experiment.protocol.id;
    std::vector<std::string> keys;
    for (const std::string& key : activeParameterKeys(scenario.protocol)) {
        // Of two different protocols, only the exchange rates can be compared.
        if (isSameProtocol || key == "protocol.probability" || key == "protocol.tau") {
            keys.push_back(key);
        }
    }
    for (const FieldInfo& field : scenarioFields()) {
        if (field.path != "protocol.id" && hasEffect(scenario, field.path)) {
            keys.push_back(field.path);
        }
    }
    std::erase_if(keys,
                  [&](const std::string& key) { return fieldValue(scenario, key) == fieldValue(experiment, key); });
    return keys;
}

QString RunTexts::settingText(const Scenario& scenario, const std::string& key)
{
    if (const std::optional<Intervention> intervention = settingIntervention(scenario, key)) {
        return markLabel(*intervention, scenario);
    }
    return tr("%1: %2").arg(engineText(settingLabel(scenario.protocol.id, key)),
                            engineText(valueLabel(key, fieldValue(scenario, key))));
}

QStringList RunTexts::settingDifferences(const Scenario& scenario, const Scenario& experiment,
                                         const std::vector<std::string>& ignored)
{
    QStringList found;
    for (const std::string& key : differingKeys(scenario, experiment)) {
        if (std::ranges::count(ignored, key) == 0) {
            found << settingText(scenario, key);
        }
    }
    return found;
}

QString RunTexts::protocolKind(const std::string& id)
{
    if (isGossip(id)) {
        return tr("Gossip");
    }
    return findProtocol(id)->hasServer ? tr("Server") : tr("Synchronous");
}

QString RunTexts::protocolName(const std::string& id)
{
    const QString kind = protocolKind(id);
    const QString name = protocolText(id);
    const bool hasKind = findProtocol(id)->exchanges && id != kRuleId;
    if (!hasKind || name.contains(kind, Qt::CaseInsensitive)) {
        return name;
    }
    return tr("%1: %2").arg(kind, name);
}

QString RunTexts::evaluationTime(const LabRun& run, double timeS)
{
    return secondsText(timeS, evaluationIntervalS(run.scenario, run.totals(), 0.0));
}

QStringList RunTexts::faultLabels(const Scenario& scenario)
{
    QStringList labels;
    for (const Intervention& each : withMovementsJoined(scenario.interventions)) {
        const QString label = markLabel(each, scenario);
        labels << (isSetting(each) ? tr("%1 from %2").arg(label, secondsText(each.atS, 1.0)) : label);
    }
    return labels;
}

QString RunTexts::shortName(const LabRun& run)
{
    if (!run.stepName.empty()) {
        return textInCurrentLanguage(run.stepName);
    }
    return run.rule ? run.rule->name() : protocolText(run.scenario.protocol.id);
}

QString RunTexts::numbered(const LabRun& run, const QString& text)
{
    return run.stepName.empty() ? QStringLiteral("#%1: %2").arg(QString::number(run.number), text) : text;
}

QString RunTexts::arithmetic(const Mix& mix, const Scenario& scenario)
{
    const QString weightedSum = QStringLiteral("%1 × %2 + %3 × %4");
    const QString ownShare = numberText(1.0 - mix.share);
    const QString receivedShare = numberText(mix.share);
    QString sum;
    if (scenario.workload == Workload::training) {
        sum = weightedSum.arg(ownShare, tr("own model"), receivedShare, tr("received model"));
    } else {
        sum = weightedSum.arg(ownShare, fixedText(mix.before, 1), receivedShare, fixedText(mix.received(), 1));
        sum += QStringLiteral(" = ") + fixedText(mix.after, 1);
    }
    const MixingModel mixing = findProtocol(scenario.protocol.id)->mixing;
    const QString receiver = replicaTitle(scenario, mix.worker);
    if (mix.senders.size() > 1) {
        const bool hasNeighborValues = scenario.workload != Workload::training && mixing == MixingModel::neighbors;
        return hasNeighborValues
                   ? tr("%1 moves toward the mean of its %2 neighbors, which is %3: %4")
                         .arg(receiver, QString::number(mix.senders.size()), fixedText(mix.received(), 1), sum)
                   : tr("%1 mixes in the mean of %2: %3").arg(receiver, names(scenario, mix.senders), sum);
    }
    const QString sender = replicaTitle(scenario, mix.senders.front());
    if (mix.partner && scenario.workload == Workload::training) {
        return tr("%1 and %2 average their models: %3").arg(receiver, sender, sum);
    }
    if (mix.partner) {
        return tr("%1 and %2 average. %1 takes %3, and %2 goes from %4 to %5. The sum stays.")
            .arg(receiver, sender, sum, fixedText(mix.partner->before, 1), fixedText(mix.partner->after, 1));
    }
    if (mixing == MixingModel::pushes || mixing == MixingModel::pushesInTurn) {
        return tr("%2 pushes to %1 with half of its weight. That makes up %4 of the receiver’s new weight, so it takes "
                  "%3")
            .arg(receiver, sender, sum, percentText(mix.share));
    }
    return tr("%1 receives from %2: %3").arg(receiver, sender, sum);
}

QString RunTexts::standing(const LabRun& run)
{
    const QString target = compactPercentText(run.scenario.effectiveTargetAccuracy());
    const RunStatus& status = run.latest().status;
    if (status.state == RunState::failed) {
        return tr("%1: failed.").arg(shortName(run));
    }
    if (!run.summary && isAtStandstill(status)) {
        return tr("%1: every worker is waiting or down.").arg(shortName(run));
    }
    if (run.summary && run.stepName.empty() && run.scenario.workload == Workload::averaging) {
        const std::optional<double> mean = run.summary->final.metrics.valueMean;
        if (mean && run.curves().trueMean) {
            return tr("%1: the mean went from %2 to %3.")
                .arg(shortName(run), fixedText(*run.curves().trueMean, 1), fixedText(*mean, 1));
        }
    }
    if (run.scenario.workload != Workload::training || run.scenario.effectiveTargetAccuracy() <= 0.0) {
        return {};
    }
    switch (run.targetOutcome()) {
    case TargetOutcome::reached:
        if (run.stepName.empty()) {
            return tr("%1, the workers reached %2 after %3.").arg(manner(run), target, costOfTarget(run));
        }
        return tr("%1: %2 after %3.").arg(shortName(run), target, evaluationTime(run, run.toTarget()->seconds));
    case TargetOutcome::lost:
        return tr("%1: %2 reached, but lost again.").arg(shortName(run), target);
    case TargetOutcome::unconfirmed:
        return tr("%1: %2 only at the end.").arg(shortName(run), target);
    case TargetOutcome::missed:
        return tr("%1: %2 not reached.").arg(shortName(run), target);
    case TargetOutcome::stopped:
        return tr("%1: stopped before %2.").arg(shortName(run), target);
    case TargetOutcome::pending:
        break;
    }
    return {};
}

QString RunTexts::raceResult(const LabRun& first, const LabRun& second)
{
    if (hasPlainResult(first) && hasPlainResult(second) && !first.latest().isOwnView) {
        const QString sentence = haveAllLearnedFromOthers(first, second)
                                     ? tr("Yes, each learned from the others: %1, while %2.")
                                     : tr("%1, while %2.");
        return sentence.arg(outcomeClause(first), outcomeClause(second));
    }
    QStringList sentences = {result(first), result(second)};
    sentences.removeAll(QString());
    return sentences.join(u' ');
}

QString RunTexts::outcomeClause(const LabRun& run)
{
    if (run.targetOutcome() == TargetOutcome::reached) {
        const QString target = compactPercentText(run.scenario.effectiveTargetAccuracy());
        return tr("%1 reached %2 after %3").arg(shortName(run), target, costOfTarget(run));
    }
    if (run.scenario.evaluation.metric == Metric::detectionRate) {
        return tr("%1 finds %2 of the defects").arg(shortName(run), percentText(run.quality()));
    }
    return tr("%1 ended at %2").arg(shortName(run), percentText(run.quality()));
}

QStringList RunTexts::notes(const LabRun& run)
{
    constexpr double kNotableDip = 0.1;
    constexpr double kNotableWaitS = 3.0;
    QStringList sentences;
    for (const LocalizedText& note : run.notes()) {
        sentences << engineText(note);
    }
    const double target = run.scenario.effectiveTargetAccuracy();
    if (hasPlainResult(run) && run.targetOutcome() == TargetOutcome::reached &&
        run.lowestScoreSinceTarget() < target - kNotableDip) {
        sentences << tr("After reaching %1, it fell to %2 for a while.")
                         .arg(compactPercentText(target), percentText(run.lowestScoreSinceTarget(), 0));
    }
    const double waitedS = run.shareWaited.value_or(0.0) * run.totals().timeS;
    if (hasPlainResult(run) && run.hasStoodStill() && waitedS > kNotableWaitS) {
        sentences << tr("Training stood still at times, and the workers waited for %1 in all.")
                         .arg(secondsText(waitedS, 1.0));
    }
    return sentences;
}

QString RunTexts::manner(const LabRun& run)
{
    const bool isAlone = !findProtocol(run.scenario.protocol.id)->exchanges && !isCentralized(run.scenario.protocol);
    return isAlone ? tr("Alone") : tr("With %1").arg(shortName(run));
}

QString RunTexts::costOfTarget(const LabRun& run)
{
    return cost(run, *run.toTarget(), run.targetVersion());
}

QString RunTexts::cost(const LabRun& run, const Transfer& used, int version)
{
    const QString time = evaluationTime(run, used.seconds);
    return withVersion(used.bytes > 0 ? tr("%1 and %2 of traffic").arg(time, byteCountText(used.bytes)) : time,
                       version);
}

QString RunTexts::result(const LabRun& run)
{
    if (!hasPlainResult(run)) {
        return standing(run);
    }
    const QString how = manner(run);
    const QString quality = percentText(run.quality());
    if (run.latest().isOwnView) {
        return tr("%1, this PC ended at %2.").arg(how, quality);
    }
    if (run.targetOutcome() == TargetOutcome::reached) {
        const QString target = compactPercentText(run.scenario.effectiveTargetAccuracy());
        return tr("%1, the workers reached %2 after %3, and ended at %4.").arg(how, target, costOfTarget(run), quality);
    }
    const QString used = cost(run, {run.summary->totalSeconds(), run.summary->totalBytes()}, run.totals().version);
    const std::optional<Proportion> misses = inspectionErrorsOf(run.scenario, *run.summary).misses;
    if (run.scenario.evaluation.metric == Metric::detectionRate && misses && !run.summary->evaluatedWorker) {
        return tr("%1, the model misses %2 of %3 defects at %4 false alarms, after %5.")
            .arg(how, QString::number(misses->count), QString::number(misses->total),
                 compactPercentText(run.scenario.evaluation.falseAlarmRate), used);
    }
    return tr("%1, the workers ended at %2 after %3.").arg(how, quality, used);
}

QString RunTexts::state(const LabRun& run)
{
    if (run.summary && run.summary->outcome == RunState::failed) {
        return engineText(run.summary->reason);
    }
    if (run.summary && !run.stepName.empty()) {
        return {};  // The lesson states the result, in the unit of its question.
    }
    const bool isOrdinaryRun = effectiveWorkerCount(run.scenario) > 1 && run.scenario.network.modelMb == 0.0;
    if (hasPlainResult(run) && isOrdinaryRun && !run.summary->hasWarning(RunWarning::notLearned)) {
        return result(run);
    }
    if (run.summary) {
        return engineText(report::runHeadline(run.scenario, *run.summary));
    }
    if (!run.hasStarted()) {
        return {};
    }
    const RunStatus& status = run.latest().status;
    if (isAtStandstill(status)) {
        return tr("Nothing moves: every worker is waiting or down.");
    }
    if (const std::vector<int> down = affectedWorkers(status, LabFault::crash); !down.empty()) {
        if (isOutOfContact(run.scenario, status, down.front())) {
            return tr("No contact with %1. This PC goes on.").arg(names(run.scenario, down));
        }
        return tr("Down: %1. The others go on.").arg(names(run.scenario, down));
    }
    if (const std::vector<int> apart = affectedWorkers(status, LabFault::disconnect); !apart.empty()) {
        return tr("Disconnected: %1. No models cross the gap.").arg(names(run.scenario, apart));
    }
    if (const std::vector<int> slow = affectedWorkers(status, LabFault::slowDown); !slow.empty()) {
        return tr("Slowed down: %1.").arg(names(run.scenario, slow));
    }
    if (run.lacksCpu()) {
        return tr("This PC’s processor is the limit. Use fewer workers, or set Pace to Simulated.");
    }
    const auto hasJustEnded = [&status](const InterventionInstance& each) {
        return !isSetting(each.intervention) && !each.intervention.isRandom && !each.isActive() &&
               status.timeS - each.endedS < kRecentFaultS;
    };
    if (!hasFaults(status) && std::ranges::any_of(run.interventions(), hasJustEnded)) {
        return tr("All workers are running and connected again.");
    }
    return {};
}

}  // namespace gossip::ui
