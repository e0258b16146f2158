// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/lab/session/run_comparison.h"

#include "datasets/catalog/catalog.h"
#include "engine/core/spec/enum_names.h"
#include "engine/core/spec/site_conditions.h"
#include "engine/core/spec/worker_sites.h"
#include "engine/scenario/effective_settings.h"
#include "engine/scenario/fields.h"
#include "engine/scenario/key_labels.h"
#include "engine/scenario/model_label.h"
#include "ui/common/display_text.h"
#include "ui/common/engine_text.h"
#include "ui/lab/session/examples.h"
#include "ui/lab/session/run_texts.h"

#include <QFileInfo>
#include <QRegularExpression>

#include <algorithm>
#include <set>
#include <utility>

namespace gossip::ui {

namespace {

const QString kPartSeparator = QStringLiteral(" · ");
constexpr auto kSplitSetting = "dataset.partition.kind";

QString joinedDifferences(const QStringList& parts)
{
    return parts.join(RunTexts::tr(", ", "between the differences of a run"));
}

/// An example as it is installed, with one of the protocols.
struct UnchangedExample {
    Scenario scenario;
    RunSettings settings;  ///< Empty if there is no such example. The scenario then has perfect links and no faults.
};

const UnchangedExample& unchangedExampleOf(const Scenario& scenario)
{
    static std::map<std::pair<std::string, std::string>, UnchangedExample> known;
    const auto [found, isNew] = known.try_emplace(std::pair(scenario.name, scenario.protocol.id));
    if (isNew && isLabExample(scenario)) {
        const ScenarioDocument installed = bundledScenario(scenario.name.c_str()).value_or(ScenarioDocument());
        if (const Result<ScenarioDocument> example = installed.with({"protocol.id=" + scenario.protocol.id})) {
            found->second = {example->scenario(), settingsInEffect(example->scenario())};
        }
    }
    return found->second;
}

/// Returns true for a key that another part of a run's label covers.
bool hasOwnPartInLabel(const std::string& key)
{
    static const std::set<std::string> keys = {"protocol.id",
                                               "faults",
                                               "network.latency_ms",
                                               "network.packet_loss",
                                               "network.bandwidth_mbps",
                                               "network.upload_mbps",
                                               "network.dropouts",
                                               "pc.kind"};
    return keys.contains(key) || key.starts_with(kSiteSettingPrefix);
}

/// Such a key gets its effect from the choice of a link or a PC, which does not change its value.
bool describesRandomFaults(const std::string& key)
{
    return key.starts_with("pc.") || key == "network.dropout_s";
}

/// Returns the keys in which the user has made \p run differ from \p usual.
std::vector<std::string> keysChangedByUser(const RunSettings& run, const RunSettings& usual)
{
    std::vector<std::string> keys = differingSettings({&usual, &run});
    std::erase_if(keys, hasOwnPartInLabel);
    if (std::ranges::contains(keys, std::string("workers.step_ms")) ||
        std::ranges::contains(keys, std::string(kPaceSetting))) {  // The times of a run follow these.
        std::erase_if(keys,
                      [](const std::string& key) { return key == "stop.seconds" || key == "evaluation.every_s"; });
    }
    return keys;
}

}  // namespace

RunComparison::RunComparison(std::vector<LabRunPtr> runs) : m_runs(std::move(runs)) {}

QString RunComparison::label(const LabRun& run) const
{
    QStringList parts = {RunTexts::shortName(run)};
    if (!run.name.isEmpty()) {
        parts << run.name;
    } else if (run.stepName.empty()) {
        parts << changes(run);
    }
    return parts.join(kPartSeparator);
}

QString RunComparison::withRarestChangesFirst(const QString& label, const QStringList& labels)
{
    QStringList parts = label.split(kPartSeparator);
    std::ranges::stable_sort(parts.begin() + 1, parts.end(), {},
                             [&labels](const QString& part) { return labels.filter(part).size(); });
    return parts.join(kPartSeparator);
}

QString RunComparison::withoutSharedBeginning(const QString& label, const QStringList& labels)
{
    static const QRegularExpression separator(QStringLiteral(R"( \x{B7} |[,:] |[\x{3001}\x{FF1A}])"));
    const QString protocol = label.section(kPartSeparator, 0, 0);
    qsizetype shared = label.size();
    bool isAlone = true;
    for (const QString& other : labels) {
        if (other != label && other.section(kPartSeparator, 0, 0) == protocol) {
            shared = std::min(shared, qsizetype(std::ranges::mismatch(label, other).in1 - label.begin()));
            isAlone = false;
        }
    }
    QRegularExpressionMatch last;
    const bool sharesChanges = label.left(shared).lastIndexOf(separator, &last) > protocol.size();
    return sharesChanges && !isAlone ? protocol + kPartSeparator + u'…' + label.mid(last.capturedEnd()) : label;
}

QStringList RunComparison::changes(const LabRun& run) const
{
    const Scenario& example = unchangedExampleOf(run.scenario).scenario;
    QStringList parts = conditions(run, example) + faults(run, example);
    for (const std::string& key : keysChangedByUser(run.settings(), usualSettings(run))) {
        parts << phrase(run, key);
    }
    const auto first = std::ranges::find(m_runs, run.dataKey(), &LabRun::dataKey);
    if (first != m_runs.end() && (*first)->scenario.name != run.scenario.name) {
        parts << scenarioTitle(run.scenario);
    }
    return parts;
}

/// A key that has no effect in the example has the value of the first run in which it has one. Protocols bring their
/// own values, such as a learning rate, so only the mainSettings() are taken from the runs of another.
const RunSettings& RunComparison::usualSettings(const LabRun& run) const
{
    const Scenario& scenario = run.scenario;
    const auto [found, isNew] =
        m_usualSettings.try_emplace(std::array{scenario.name, run.dataKey(), scenario.protocol.id});
    RunSettings& usual = found->second;
    if (!isNew) {
        return usual;
    }
    const UnchangedExample& example = unchangedExampleOf(scenario);
    usual = example.settings;
    for (const LabRunPtr& other : m_runs) {
        if (other->scenario.name != scenario.name || other->dataKey() != run.dataKey()) {
            continue;
        }
        const bool isSameProtocol = other->scenario.protocol.id == scenario.protocol.id;
        for (const auto& [key, value] : other->settings()) {
            if (isSameProtocol || (std::ranges::contains(mainSettings(), key) && !key.starts_with("protocol."))) {
                usual.try_emplace(key, describesRandomFaults(key) ? fieldValue(example.scenario, key) : value);
            }
        }
    }
    return usual;
}

/// Names the links and the PCs that are not as in \p usual: those of all sites, and then those of single ones.
QStringList RunComparison::conditions(const LabRun& run, const Scenario& usual)
{
    const auto inEffect = [&run](const Scenario& scenario, const std::string& site) {
        const SiteConditions all = gossip::conditionsOf(scenario, site);
        SiteConditions used = run.settings().contains("network.latency_ms") ? all : SiteConditions();
        used.pc = run.settings().contains("pc.kind") ? all.pc : PcKind::alwaysOn;
        return used;
    };
    QStringList parts;
    const SiteConditions general = inEffect(run.scenario, {});
    if (const SiteConditions usualGeneral = inEffect(usual, {}); general != usualGeneral) {
        parts << engineText(conditionsLabel(general, usualGeneral));
    }
    Scenario withUsualSites;
    withUsualSites.network = run.scenario.network;
    withUsualSites.pc = run.scenario.pc;
    withUsualSites.sites = usual.sites;
    for (const auto& [site, workers] : allSites(run.scenario.workers)) {
        const SiteConditions own = inEffect(run.scenario, site);
        const SiteConditions expected = inEffect(withUsualSites, site);
        if (own != expected) {
            parts << RunTexts::atSite(run.scenario, site, engineText(conditionsLabel(own, expected)));
        }
    }
    return parts;
}

/// Names the faults and the changes during the run that \p usual does not schedule.
QStringList RunComparison::faults(const LabRun& run, const Scenario& usual)
{
    constexpr qsizetype kMaxNamed = 2;
    QStringList labels = RunTexts::faultLabels(withoutUnusedInterventions(run.repeatedScenario()));
    if (!usual.interventions.empty()) {
        const QStringList scheduled = RunTexts::faultLabels(withoutUnusedInterventions(usual));
        if (labels.isEmpty() && !scheduled.isEmpty()) {
            return {tr("no faults")};
        }
        for (const QString& label : scheduled) {
            labels.removeOne(label);
        }
    }
    if (const qsizetype further = labels.size() - kMaxNamed; further > 0) {
        return {tr("%1 and %2 more").arg(joinedDifferences(labels.first(kMaxNamed)), QString::number(further))};
    }
    return labels;
}

QString RunComparison::phrase(const LabRun& run, const std::string& key)
{
    const Scenario& scenario = run.scenario;
    if (key == kDataSetting) {
        return dataName(scenario);
    }
    if (key == kSplitSetting) {
        return splitName(scenario.dataset.partition.kind);
    }
    if (key == kModelSetting) {
        return engineText(modelLabel(scenario.model));
    }
    if (key == kPaceSetting) {
        return paceName(paceOf(scenario));
    }
    if (key == "workers.count") {
        return RunTexts::workerCount(scenario.workers.count);
    }
    if (key == "workers.speed") {
        return RunTexts::tr("%1: %2").arg(engineText(keyLabel(key)), speeds(scenario));
    }
    if (key == "protocol.tau") {
        return tr("τ = %1").arg(engineText(valueLabel(key, run.settings().at(key))));
    }
    return RunTexts::settingText(scenario, key);
}

QString RunComparison::speeds(const Scenario& scenario)
{
    QStringList unusual;
    for (const double speed : scenario.workers.speed) {
        if (speed != 1.0) {
            unusual << numberText(speed);
        }
    }
    return unusual.isEmpty() ? tr("equal") : joinedDifferences(unusual);
}

QString RunComparison::paceName(RunPace pace)
{
    switch (pace) {
    case RunPace::slowed:
        return tr("Slowed");
    case RunPace::fullSpeed:
        return tr("Full speed");
    case RunPace::simulated:
        return tr("Simulated");
    case RunPace::severalPcs:
        break;
    }
    return tr("Several PCs");
}

QString RunComparison::splitName(PartitionKind kind)
{
    switch (kind) {
    case PartitionKind::iid:
        return tr("Same mix for all");
    case PartitionKind::dirichlet:
        return tr("Unequal classes");
    case PartitionKind::groups:
    case PartitionKind::sites:
        return tr("By site");
    case PartitionKind::regions:
        return tr("By region");
    case PartitionKind::labels:
        return tr("By class");
    case PartitionKind::shards:
    case PartitionKind::quantity:
        break;
    }
    return choiceText(kSplitSetting, nameOf(kind));
}

QString RunComparison::dataName(const Scenario& scenario)
{
    if (scenario.workload != Workload::training) {
        return tr("One number each");
    }
    if (!scenario.dataset.path.empty()) {
        return QFileInfo(QString::fromStdString(scenario.dataset.path)).fileName();
    }
    // The label of a built-in dataset ends with a remark in parentheses, which are full-width in Japanese.
    static const QRegularExpression remark(QStringLiteral(R"(\s*[(\x{FF08}].*$)"));
    return engineText(LocalizedText{datasets::infoOf(scenario.dataset).label, {}}).remove(remark);
}

}  // namespace gossip::ui
