// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/lab/session/run_texts.h"

#include "engine/report/run_result.h"
#include "engine/run/scenario/effective_settings.h"
#include "engine/run/scenario/fields.h"
#include "engine/run/scenario/key_labels.h"
#include "ui/common/display_text.h"
#include "ui/common/engine_text.h"
#include "ui/common/fault_text.h"
#include "ui/lab/session/lab_faults.h"

#include <algorithm>

namespace gossip::ui {

namespace {

constexpr double kSliderMovementS = 1.5;  // Changes of one setting that follow each other faster are one movement.
constexpr double kRecentFaultS = 6.0;

bool changesSameSetting(const Fault& a, const Fault& b)
{
    return a.kind == b.kind && a.loss.has_value() == b.loss.has_value() &&
           a.latencyMs.has_value() == b.latencyMs.has_value();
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

}  // namespace

QString RunTexts::latency(double milliseconds)
{
    return tr("%1 ms").arg(numberText(milliseconds, 4));
}

QString RunTexts::bandwidth(double mbps)
{
    return mbps > 0.0 ? tr("%1 Mbit/s").arg(numberText(mbps, 5)) : tr("unlimited");
}

QString RunTexts::replicaTitle(const Scenario& scenario, int replica)
{
    if (replica == scenario.workers.count) {
        return tr("Server");
    }
    const QString name = workerText(scenario, replica);
    if (name.front().isDigit()) {
        return tr("Worker %1").arg(name);
    }
    return name.size() == 1 && scenario.dataset.id.starts_with("surface") ? tr("Factory %1").arg(name) : name;
}

QString RunTexts::names(const Scenario& scenario, const std::vector<int>& workers)
{
    for (const auto& [site, members] : scenario.workers.groups) {
        if (members == workers && workers.size() > 1) {
            return siteText(site);
        }
    }
    return workers.size() == 1 ? replicaTitle(scenario, workers.front()) : tr("%1 workers").arg(workers.size());
}

QString RunTexts::markLabel(const Fault& fault, const Scenario& scenario)
{
    if (fault.kind == FaultKind::probability) {
        return tr("p = %1").arg(compactPercentText(fault.probability));
    }
    if (fault.kind == FaultKind::network && fault.loss) {
        return tr("loss %1").arg(compactPercentText(*fault.loss));
    }
    if (fault.kind == FaultKind::network && (fault.latencyMs || fault.bandwidthMbps)) {
        return fault.latencyMs ? latency(*fault.latencyMs) : bandwidth(*fault.bandwidthMbps);
    }
    if (fault.kind == FaultKind::partition && fault.groups.size() == 2) {
        const auto& smaller = fault.groups[fault.groups[0].size() < fault.groups[1].size() ? 0 : 1];
        if (smaller.size() == 1) {
            return tr("%1 disconnected").arg(workerText(scenario, smaller.front()));
        }
    }
    return faultText(fault, scenario);
}

std::vector<RunMark> RunTexts::marks(const LabRun& run)
{
    std::vector<RunMark> found;
    const RunStatus& status = run.latest().status;
    const std::vector<FaultInstance> all = run.faults();
    for (auto each = all.begin(); each != all.end(); ++each) {
        const Fault& fault = each->fault;
        const auto continuesMovement = [&fault](const FaultInstance& later) {
            return changesSameSetting(fault, later.fault) && later.fault.atS - fault.atS < kSliderMovementS;
        };
        if (!isSetting(fault)) {
            found.push_back({fault.atS, std::min(each->untilS(), status.timeS), markLabel(fault, run.scenario)});
        } else if (std::none_of(each + 1, all.end(), continuesMovement)) {
            found.push_back({fault.atS, std::nullopt, markLabel(fault, run.scenario)});
        }
    }
    std::ranges::stable_sort(found, {}, &RunMark::fromS);
    return found;
}

QStringList RunTexts::settingDifferences(const Scenario& scenario, const Scenario& experiment,
                                         const std::vector<std::string>& ignored)
{
    QStringList found;
    const bool isSameProtocol = scenario.protocol.id == experiment.protocol.id;
    if (!isSameProtocol && std::ranges::count(ignored, "protocol.id") == 0) {
        found << protocolText(scenario.protocol.id);
    }
    std::vector<std::string> keys;
    for (const std::string& key : activeParameterKeys(scenario.protocol)) {
        if (isSameProtocol || key == "protocol.probability" || key == "protocol.tau") {
            keys.push_back(key);
        }
    }
    for (const FieldInfo& field : scenarioFields()) {
        if (field.path != "protocol.id" && hasEffect(scenario, field.path)) {
            keys.push_back(field.path);
        }
    }
    for (const std::string& key : keys) {
        const std::string value = fieldValue(scenario, key);
        if (value == fieldValue(experiment, key) || std::ranges::count(ignored, key) > 0) {
            continue;
        }
        const std::optional<Fault> command = settingCommand(scenario, key);
        found << (command ? markLabel(*command, scenario)
                          : tr("%1: %2").arg(engineText(settingLabel(scenario.protocol.id, key)),
                                             engineText(valueLabel(key, value))));
    }
    return found;
}

QString RunTexts::differences(const LabRun& run, const Scenario& experiment)
{
    QStringList found = settingDifferences(run.scenario, experiment);
    for (const RunMark& mark : marks(run)) {
        found << (mark.untilS ? tr("%1 for %2 s").arg(mark.label, estimateText(*mark.untilS - mark.fromS))
                              : tr("%1 from %2 s").arg(mark.label, estimateText(mark.fromS)));
    }
    return found.isEmpty() ? tr("No changes") : found.join(tr(", ", "between the differences of a run"));
}

QString RunTexts::shortDifference(const LabRun& run, const Scenario& experiment)
{
    return settingDifferences(run.scenario, experiment).value(0);
}

QString RunTexts::state(const LabRun& run)
{
    if (run.summary) {
        return engineText(run.summary->outcome == RunState::failed ? run.summary->reason
                                                                   : report::runHeadline(run.scenario, *run.summary));
    }
    if (!run.hasStarted()) {
        return {};
    }
    const RunStatus& status = run.latest().status;
    if (status.state == RunState::stalled || status.standstillS > 1.0) {
        return tr("Nothing moves: every worker is waiting or down.");
    }
    if (const std::vector<int> down = affectedWorkers(status, LabFault::crash); !down.empty()) {
        return tr("Down: %1. The others go on.").arg(names(run.scenario, down));
    }
    if (const std::vector<int> apart = affectedWorkers(status, LabFault::disconnect); !apart.empty()) {
        return tr("Disconnected: %1. No models cross the gap.").arg(names(run.scenario, apart));
    }
    if (const std::vector<int> slow = affectedWorkers(status, LabFault::slowDown); !slow.empty()) {
        return tr("Slowed down: %1.").arg(names(run.scenario, slow));
    }
    const auto hasJustEnded = [&status](const FaultInstance& each) {
        return !isSetting(each.fault) && !each.isActive() && status.timeS - each.endedS < kRecentFaultS;
    };
    return std::ranges::any_of(run.faults(), hasJustEnded) ? tr("All workers are running and connected again.")
                                                           : QString();
}

}  // namespace gossip::ui
