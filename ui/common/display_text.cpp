// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/display_text.h"

#include "datasets/catalog/catalog.h"
#include "engine/core/spec/worker_sites.h"
#include "engine/core/text/format.h"
#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/run/folder/cluster_result_text.h"
#include "engine/run/metrics/primary_metric.h"
#include "engine/scenario/key_labels.h"
#include "ui/common/engine_text.h"

#include <QCoreApplication>
#include <QLocale>

#include <algorithm>
#include <cmath>

namespace gossip::ui {

namespace {

const QString kDash = QStringLiteral("–");

struct FormatTr {
    Q_DECLARE_TR_FUNCTIONS(gossip::ui::FormatTr)
};

/// Gives a number that is already rounded, and may be followed by a unit, the separators of the current locale.
QString withLocale(const std::string& formatted)
{
    const QString text = QString::fromStdString(formatted);
    const QString number = text.section(u' ', 0, 0);
    if (number.contains(u'e')) {
        return QString(text).replace(u'.', QLocale().decimalPoint());
    }
    const auto decimals = int(number.section(u'.', 1).size());
    return withLocalPercentSigns(QLocale().toString(number.toDouble(), 'f', decimals) + text.mid(number.size()));
}

}  // namespace

QString textInCurrentLanguage(const std::map<std::string, std::string>& texts)
{
    const std::string language = QLocale().name().section(QLatin1Char('_'), 0, 0).toStdString();
    for (const std::string& wanted : {language, std::string("en")}) {
        const auto found = texts.find(wanted);
        if (found != texts.end()) {
            return QString::fromStdString(found->second);
        }
    }
    return {};
}

QString percentText(std::optional<double> fraction, int decimals)
{
    if (!fraction || !std::isfinite(*fraction)) {
        return kDash;
    }
    return withLocale(formatPercent(*fraction, decimals));
}

QString numberText(std::optional<double> value, int digits)
{
    if (!value || !std::isfinite(*value)) {
        return kDash;
    }
    // Numbers such as 1000 keep all their digits, which read better than an exponent.
    const double size = std::round(std::abs(*value));
    int wholeDigits = 0;
    if (size >= 1.0 && size < 1e6) {
        wholeDigits = int(std::log10(size)) + 1;
    }
    return withLocale(formatSignificant(*value, std::max(digits, wholeDigits)));
}

QString fixedText(double value, int decimals)
{
    return withLocale(formatFixed(value, decimals));
}

QString compactPercentText(double fraction)
{
    return withLocale(formatCompactPercent(fraction));
}

QString metricNameText(gossip::Metric metric)
{
    return engineText(gossip::metricName(metric));
}

QString metricTitleText(gossip::Metric metric)
{
    return engineText(gossip::metricTitle(metric));
}

QString scoreText(std::optional<double> score, gossip::Metric metric)
{
    //: %1 is the name of a metric, %2 its value
    return FormatTr::tr("%1 %2", "a score").arg(metricNameText(metric), percentText(score));
}

QString byteCountText(std::uint64_t bytes)
{
    return byteCountText(bytes, bytes);
}

QString byteCountText(std::uint64_t bytes, std::uint64_t reference)
{
    return withLocale(formatBytesIn(double(bytes), byteUnit(double(reference))));
}

QString secondsText(double seconds, double resolutionS)
{
    return FormatTr::tr("%1 s").arg(withLocale(formatSeconds(seconds, resolutionS)));
}

QString clockText(double seconds)
{
    return QString::fromStdString(formatStopwatch(seconds));
}

QString workerStateText(gossip::WorkerState state)
{
    switch (state) {
    case WorkerState::running:
        return FormatTr::tr("running");
    case WorkerState::slow:
        return FormatTr::tr("slow");
    case WorkerState::crashed:
        return FormatTr::tr("down");
    case WorkerState::rejoining:
        return FormatTr::tr("restarting");
    case WorkerState::diverged:
        return FormatTr::tr("diverged");
    case WorkerState::waiting:
        return FormatTr::tr("waiting");
    }
    return {};
}

QString protocolText(const std::string& id)
{
    const gossip::ProtocolInfo* info = gossip::findProtocol(id);
    return info ? engineText(info->label) : QString::fromStdString(id);
}

QString choiceText(std::string_view path, const std::string& value)
{
    if (path == "dataset.id") {
        gossip::DatasetSpec dataset;
        dataset.id = value;
        return engineText(gossip::datasets::infoOf(dataset).label);
    }
    return engineText(gossip::choiceLabel(path, value));
}

QString classText(const std::string& name, const std::vector<std::string>& classNames)
{
    if (gossip::datasets::areBuiltInClasses(classNames)) {
        return engineText(name);
    }
    return QString::fromStdString(name);
}

QString scenarioTitle(const gossip::Scenario& scenario)
{
    const QString title = textInCurrentLanguage(scenario.title);
    if (!title.isEmpty()) {
        return title;
    }
    if (scenario.name == gossip::Scenario().name) {
        return FormatTr::tr("Untitled");
    }
    return QString::fromStdString(scenario.name);
}

QString titleWithDataNote(const gossip::Scenario& scenario)
{
    const bool synthetic =
        scenario.workload == gossip::Workload::training && gossip::datasets::isSynthetic(scenario.dataset);
    if (synthetic) {
        return FormatTr::tr("%1 (synthetic data)").arg(scenarioTitle(scenario));
    }
    return scenarioTitle(scenario);
}

QStringList conditionsOf(const gossip::Scenario& scenario)
{
    return {titleWithDataNote(scenario), protocolText(scenario.protocol.id),
            FormatTr::tr("%n worker(s)", nullptr, scenario.workers.count),
            choiceText("clock", gossip::clockName(scenario.clock)), FormatTr::tr("seed %1").arg(scenario.seed)};
}

QString scenarioDescription(const gossip::Scenario& scenario)
{
    return textInCurrentLanguage(scenario.description);
}

QString workerText(const gossip::Scenario& scenario, int worker)
{
    if (worker == gossip::kServerReplica) {
        return FormatTr::tr("the server");
    }
    return QString::fromStdString(scenario.workerName(worker));
}

QString workerTitle(const gossip::Scenario& scenario, int worker)
{
    // The dataset "surface" has the synthetic inspection images, whose workers stand for factories.
    const bool hasFactories = scenario.dataset.id == "surface";
    QStringList sites;
    for (const std::string& site : gossip::sitesOfWorker(scenario.workers, worker)) {
        sites << QString::fromStdString(site);
    }
    if (sites.size() > 1) {
        const QString joined = sites.join(QStringLiteral(" + "));
        const bool areLetters = std::ranges::all_of(sites, [](const QString& site) { return site.size() == 1; });
        if (!areLetters) {
            return joined;
        }
        return hasFactories ? FormatTr::tr("Factories %1").arg(joined) : FormatTr::tr("Sites %1").arg(joined);
    }
    const QString name = workerText(scenario, worker);
    if (name.front().isDigit()) {
        return FormatTr::tr("Worker %1").arg(name);
    }
    const bool isFactoryLetter = name.size() == 1 && hasFactories;
    return isFactoryLetter ? FormatTr::tr("Factory %1").arg(name) : name;
}

QString workerListText(const gossip::Scenario& scenario, const std::vector<int>& workers)
{
    QStringList names;
    for (const int worker : workers) {
        names << workerText(scenario, worker);
    }
    return names.join(FormatTr::tr(", "));
}

QString siteText(const std::string& site)
{
    const QString name = QString::fromStdString(site);
    return name.size() == 1 ? FormatTr::tr("Site %1").arg(name) : name;
}

}  // namespace gossip::ui
