// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/compare/finished_runs_presentation.h"

#include "datasets/import/import.h"
#include "ui/common/engine_text.h"
#include "ui/common/fault_text.h"
#include "ui/common/format.h"
#include "ui/compare/sweep_presentation.h"
#include "ui/forms/scenario_form.h"
#include "ui/plot/series_buffer.h"
#include "ui/report/report_language.h"

#include <gossip/protocols/catalog.h>
#include <gossip/scenario/parser.h>

#include <QCoreApplication>
#include <QDir>
#include <QFileInfo>
#include <QLocale>

#include <algorithm>
#include <cmath>
#include <limits>
#include <string_view>
#include <utility>

namespace gossip::ui {

namespace {

constexpr int kMaxRunLinePoints = 4000;  // Leaves a point every few pixels even when zoomed in.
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
        return FinishedRunsTr::tr("without end");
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

QString valueText(const gossip::Scenario& scenario, const SweepKey& key)
{
    if (key.path == "faults") {
        return faultsText(scenario);
    }
    const std::string json = keyApplies(scenario, key.path) ? formValue(scenario, key.path) : std::string();
    const QJsonValue value = parseJsonValue(json);
    if (value.isDouble()) {
        if (const QString zero = zeroText(key.path); value.toDouble() == 0.0 && !zero.isEmpty()) {
            return zero;
        }
        const double number = key.percent ? 100.0 * value.toDouble() : value.toDouble();
        return QLocale().toString(number, 'g', kDigits) + (key.unit.isEmpty() ? QString() : u' ' + key.unit);
    }
    const QString text = value.isBool()     ? choiceText(key.path, value.toBool() ? "yes" : "no")
                         : value.isString() ? choiceText(key.path, value.toString().toStdString())
                                            : QString::fromStdString(json);
    return text.isEmpty() || text == QLatin1String("[]") || text == QLatin1String("{}") ? kNone : text;
}

bool areDistinct(const QStringList& names)
{
    return QStringList(names).removeDuplicates() == 0;
}

/// Returns a setting as part of a run's name, such as "exchange probability p 10 %". A protocol needs no label.
QString runNamePart(const RunSetting& setting, int run)
{
    const QString& value = setting.values.at(run);
    return setting.path == "protocol.id"
               ? value
               : FinishedRunsTr::tr("%1 %2", "a setting").arg(inlineLabel(setting.name), value);
}

std::optional<double> plottedValueOf(const gossip::Record& record, PlottedMetric figure, gossip::Metric metric)
{
    return figure == PlottedMetric::accuracy ? gossip::attainableAccuracy(record, metric)
           : figure == PlottedMetric::loss   ? record.metrics.trainLoss
                                             : record.metrics.consensusDistance;
}

double axisValueOf(const gossip::MetricsRow& row, RaceAxis axis)
{
    switch (axis) {
    case RaceAxis::time:
        return row.timeS;
    case RaceAxis::traffic:
        return double(row.bytesSent);
    case RaceAxis::steps:
        return double(row.steps);
    case RaceAxis::epochs:
        break;
    }
    return row.epochs;
}

std::vector<QPointF> pointsOf(const SeriesBuffer& buffer)
{
    std::vector<QPointF> points;
    for (const QList<QPointF>& part : buffer.window(0.0, std::numeric_limits<double>::max(), kMaxRunLinePoints)) {
        points.insert(points.end(), part.begin(), part.end());
    }
    return points;
}

/// Returns, for each run, the index of the first run that differs from it only in the seed, or else its own index.
std::vector<std::size_t> firstSeeds(const std::vector<gossip::ComparedRun>& runs)
{
    std::vector<std::pair<std::string, std::uint64_t>> settings;
    std::vector<std::size_t> firsts;
    for (std::size_t i = 0; i < runs.size(); ++i) {
        gossip::Scenario scenario = runs[i].scenario;
        const std::uint64_t seed = std::exchange(scenario.seed, 0);
        settings.emplace_back(gossip::toJson(scenario), seed);
        const auto same = std::find_if(settings.begin(), settings.end() - 1, [&](const auto& other) {
            return other.first == settings.back().first && other.second != seed;
        });
        firsts.push_back(std::size_t(same - settings.begin()));
    }
    return firsts;
}

/// Gives each line its protocol's color or, if that is taken, an unused one. All seeds of a setting share a color.
void chooseColors(std::vector<RaceCurves::Line>& lines, const std::vector<std::size_t>& firsts)
{
    const auto familyOf = [](const std::string& id) { return gossip::findProtocol(id)->family; };
    std::vector<std::string> all;  // One representative protocol per color.
    for (const gossip::ProtocolInfo& protocol : gossip::protocols()) {
        if (std::none_of(all.begin(), all.end(), [&](const auto& id) { return familyOf(id) == protocol.family; })) {
            all.push_back(protocol.id);
        }
    }
    std::sort(all.begin(), all.end(), [&](const auto& a, const auto& b) { return familyOf(a) < familyOf(b); });
    std::vector<std::string> free = all;
    std::vector<RaceCurves::Line*> others;
    for (std::size_t i = 0; i < lines.size(); ++i) {
        if (firsts[i] != i) {
            continue;
        }
        RaceCurves::Line& line = lines[i];
        const auto own = std::find_if(free.begin(), free.end(),
                                      [&](const auto& id) { return familyOf(id) == familyOf(line.protocol); });
        own != free.end() ? void(free.erase(own)) : others.push_back(&line);
    }
    bool reusesColor = false;
    for (RaceCurves::Line* line : others) {
        if (free.empty()) {
            free = all;
            reusesColor = true;
        }
        line->protocol = free.front();
        line->reusesColor = reusesColor;
        free.erase(free.begin());
    }
    for (std::size_t i = 0; i < lines.size(); ++i) {
        lines[i].protocol = lines[firsts[i]].protocol;
        lines[i].reusesColor = lines[firsts[i]].reusesColor;
    }
}

}  // namespace

std::vector<RunSetting> differingSettings(const std::vector<gossip::ComparedRun>& runs)
{
    std::vector<gossip::Scenario> scenarios;
    std::transform(runs.begin(), runs.end(), std::back_inserter(scenarios),
                   [](const gossip::ComparedRun& run) { return run.scenario; });
    std::vector<RunSetting> settings;
    for (const std::string& path : gossip::differingKeys(scenarios)) {
        const SweepKey key = sweepKey(path);
        RunSetting setting{path, key.name, {}};
        for (const gossip::Scenario& scenario : scenarios) {
            setting.values << valueText(scenario, key);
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

std::vector<RaceCurves::Line> runLines(const std::vector<gossip::ComparedRun>& runs, const QStringList& names,
                                       PlottedMetric figure, RaceAxis axis, gossip::Metric metric)
{
    std::vector<RaceCurves::Line> lines;
    for (std::size_t i = 0; i < runs.size(); ++i) {
        SeriesBuffer raw;
        for (const gossip::Record& record : runs[i].records) {
            if (const auto value = plottedValueOf(record, figure, metric); value && std::isfinite(*value)) {
                raw.append(axisValueOf(record.metrics, axis), *value);
            }
        }
        SeriesBuffer smooth;
        for (std::size_t point = 0; point < raw.size(); ++point) {
            smooth.append(raw.at(point).x(), medianOfFive(raw, point));
        }
        lines.push_back({.protocol = runs[i].scenario.protocol.id,
                         .points = pointsOf(smooth),
                         .name = names.at(qsizetype(i)),
                         .raw = pointsOf(raw)});
    }
    chooseColors(lines, firstSeeds(runs));
    return lines;
}

}  // namespace gossip::ui
