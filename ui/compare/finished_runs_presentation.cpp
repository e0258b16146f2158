// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/compare/finished_runs_presentation.h"

#include "datasets/import/import.h"
#include "ui/common/engine_text.h"
#include "ui/common/fault_text.h"
#include "ui/common/format.h"
#include "ui/forms/scenario_form.h"
#include "ui/report/report_language.h"

#include <gossip/scenario/key_labels.h>
#include <gossip/scenario/parser.h>

#include <QCoreApplication>
#include <QDir>
#include <QFileInfo>
#include <QLocale>

#include <algorithm>
#include <string_view>
#include <utility>

namespace gossip::ui {

namespace {

constexpr int kMaxSettingsPerName = 2;
constexpr int kMaxNameValueLength = 32;  // Characters.
constexpr int kDigits = 15;              // Enough for long seeds, yet prints 100 × 0.07 as 7.

struct FinishedRunsTr {
    Q_DECLARE_TR_FUNCTIONS(gossip::ui::FinishedRunsTr)
};

const QString kNone = QStringLiteral("–");

/// Returns the text for a key whose value 0 has a special meaning, or an empty string for other keys.
QString zeroText(std::string_view path)
{
    if (path == "network.bandwidth_mbps") {
        return engineText("unlimited");
    }
    if (path == "protocol.timeout_s") {
        return FinishedRunsTr::tr("unlimited");
    }
    const bool isLimit = path.ends_with("_limit") || path.ends_with("samples");
    return isLimit ? FinishedRunsTr::tr("all") : path.starts_with("stop.") ? kNone : QString();
}

QString faultsText(const gossip::Scenario& scenario)
{
    QStringList all;
    for (const gossip::Fault& fault : scenario.faults) {
        const QString until = fault.forS ? QStringLiteral("–") + timeText(fault.atS + *fault.forS) : QString();
        all << timeText(fault.atS) + until + QLatin1Char(' ') + faultText(fault, scenario);
    }
    return all.isEmpty() ? kNone : all.join(QStringLiteral("; "));
}

/// Returns true if the key has an effect in the scenario. A user dataset has all import and split settings.
bool keyApplies(const gossip::Scenario& scenario, const std::string& path)
{
    const bool isOfImport = path.starts_with("dataset.import.") || path.starts_with("dataset.split.");
    return (isOfImport && !scenario.dataset.path.empty()) || fieldApplies(scenario, path);
}

QString valueText(const gossip::Scenario& scenario, const std::string& path)
{
    if (path == "faults") {
        return faultsText(scenario);
    }
    const std::string json = keyApplies(scenario, path) ? formValue(scenario, path) : std::string();
    const QJsonValue value = parseJsonValue(json);
    if (value.isDouble()) {
        if (const QString zero = zeroText(path); value.toDouble() == 0.0 && !zero.isEmpty()) {
            return zero;
        }
        const gossip::FieldInfo key = gossip::describeKey(path);
        const bool isPercent = gossip::isPercent(key.path);
        const QString unit = isPercent ? QStringLiteral("%") : engineText(key.unit);
        const double number = isPercent ? 100.0 * value.toDouble() : value.toDouble();
        return QLocale().toString(number, 'g', kDigits) + (unit.isEmpty() ? QString() : u' ' + unit);
    }
    const QString text = value.isBool()     ? choiceText(path, value.toBool() ? "yes" : "no")
                         : value.isString() ? choiceText(path, value.toString().toStdString())
                                            : QString::fromStdString(json);
    return text.isEmpty() || text == QLatin1String("[]") || text == QLatin1String("{}") ? kNone : text;
}

bool areDistinct(const QStringList& names)
{
    return QStringList(names).removeDuplicates() == 0;
}

/// Returns a setting as part of a run's name, such as "gossip probability 10 %". A protocol needs no label.
QString runNamePart(const RunSetting& setting, int run)
{
    const QString& value = setting.values.at(run);
    return setting.path == "protocol.id"
               ? value
               : FinishedRunsTr::tr("%1 %2", "a setting").arg(inlineLabel(setting.name), value);
}

}  // namespace

std::vector<RunSetting> differingSettings(const std::vector<gossip::ComparedRun>& runs)
{
    std::vector<gossip::Scenario> scenarios;
    std::transform(runs.begin(), runs.end(), std::back_inserter(scenarios),
                   [](const gossip::ComparedRun& run) { return run.scenario; });
    std::vector<RunSetting> settings;
    for (const std::string& path : gossip::differingKeys(scenarios)) {
        RunSetting setting{path, engineText(gossip::keyLabel(path)), {}};
        for (const gossip::Scenario& scenario : scenarios) {
            setting.values << valueText(scenario, path);
        }
        const qsizetype nothing = setting.values.count(kNone) + setting.values.count(choiceText(path, "none"));
        if (nothing < setting.values.size()) {
            settings.push_back(std::move(setting));
        }
    }
    return settings;
}

QStringList runNames(const std::vector<gossip::ComparedRun>& runs, const std::vector<RunSetting>& settings)
{
    std::vector<const RunSetting*> order;
    for (const RunSetting& setting : settings) {
        const bool isShort = std::all_of(setting.values.begin(), setting.values.end(),
                                         [](const QString& value) { return value.size() <= kMaxNameValueLength; });
        if (isShort) {
            order.insert(setting.path == "protocol.id" ? order.begin() : order.end(), &setting);
        }
    }
    QStringList names(qsizetype(runs.size()));
    int parts = 0;
    for (auto next = order.begin(); next != order.end() && parts < kMaxSettingsPerName && !areDistinct(names); ++next) {
        QStringList longer = names;
        for (int run = 0; run < names.size(); ++run) {
            if ((*next)->values.at(run) != kNone) {
                longer[run] += (longer[run].isEmpty() ? QString() : FinishedRunsTr::tr(", ", "between settings")) +
                               runNamePart(**next, run);
            }
        }
        if (QStringList(longer).removeDuplicates() < QStringList(names).removeDuplicates()) {
            names = longer;
            ++parts;
        }
    }
    if (areDistinct(names) && !names.contains(QString())) {
        for (QString& name : names) {
            name[0] = name.at(0).toUpper();
        }
        return names;
    }
    QStringList places;
    for (int run = 0; run < names.size(); ++run) {
        places << QDir::toNativeSeparators(QString::fromStdString(runs[std::size_t(run)].folder));
        names[run] = QFileInfo(places.back()).fileName();
    }
    return areDistinct(names) ? names : places;
}

QString runOutcomeText(const gossip::ComparedRun& run)
{
    //: how a run ended, and how long it was
    return FinishedRunsTr::tr("%1, %2").arg(runStateText(run.outcome.value_or(gossip::RunState::failed)),
                                            timeText(run.records.back().metrics.timeS));
}

report::CurveSet namedCurves(const std::vector<gossip::ComparedRun>& runs, const gossip::Comparison& comparison)
{
    report::CurveSet curves = comparison.curves;
    std::vector<gossip::ComparedRun> firsts;  // The first run of each group, without what does not name it.
    for (std::size_t i = 0; i < runs.size(); ++i) {
        if (comparison.groupOfRun[i] == firsts.size()) {
            gossip::ComparedRun& first = firsts.emplace_back();
            first.folder = runs[i].folder;
            first.scenario = runs[i].scenario;
            first.scenario.seed = 0;
        }
    }
    const QStringList names = firsts.size() == 1 ? QStringList{protocolText(firsts.front().scenario.protocol.id)}
                                                 : runNames(firsts, differingSettings(firsts));
    for (std::size_t i = 0; i < firsts.size(); ++i) {
        curves.groups[i].name = {"%1", {names.at(qsizetype(i)).toStdString()}};
    }
    return curves;
}

}  // namespace gossip::ui
