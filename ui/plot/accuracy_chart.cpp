// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/plot/accuracy_chart.h"

#include "ui/common/format.h"
#include "ui/common/theme/theme.h"

#include <gossip/metrics/derived_metrics.h>
#include <gossip/metrics/primary_metric.h>

#include <algorithm>
#include <cmath>

namespace gossip::ui {
namespace {

QColor islandCurveColor()
{
    return theme().ink;
}

}  // namespace

AccuracyChart::AccuracyChart(TimeAxis* axis, QWidget* parent)
    : TimeChart(axis, parent),
      m_workerBand(addBand([this] { return protocolColor(); }, 0.13)),
      m_local(addLine(QString(), {[this] { return protocolColor(); }, 3.0})),
      m_averaged(addLine(QString(), {[] { return theme().muted; }, 1.5})),
      m_validation(addLine(QString(), {[this] { return protocolColor(); }, 2.0, Qt::DashLine}))
{
    for (const Qt::PenStyle pen : kIslandPens) {
        m_islands.push_back(&addLine(QString(), {islandCurveColor, 2.0, pen}));
    }
    nameColumns();
    setFixedRange(0.0, 100.0, {0.0, 25.0, 50.0, 75.0, 100.0});
}

void AccuracyChart::setDataset(const gossip::DatasetPtr& dataset)
{
    m_dataset = dataset;
    updateReferences();
}

void AccuracyChart::setReferencesShown(bool shown)
{
    m_referencesShown = shown;
    updateReferences();
}

void AccuracyChart::configure()
{
    m_averaged.label = tr("Averaged model");
    m_local.label = tr("Local models");
    m_validation.label = tr("Validation");
    nameColumns();
    for (std::size_t i = 0; i < m_islandNames.size(); ++i) {
        m_islands[i]->label = islandLabel(m_islandNames[i]);
    }
    setFixedRange(0.0, 100.0, {0.0, 25.0, 50.0, 75.0, 100.0});
    updateReferences();
}

void AccuracyChart::nameColumns()
{
    const bool isBalanced = primaryMetric() == gossip::Metric::balancedAccuracy;
    const QString name = isBalanced ? QStringLiteral("balanced_accuracy") : QStringLiteral("accuracy");
    m_local.column = isBalanced ? QStringLiteral("balanced_accuracy_percent") : QStringLiteral("test_accuracy_percent");
    m_averaged.column = QStringLiteral("averaged_model_%1_percent").arg(name);
    for (std::size_t i = 0; i < m_islands.size(); ++i) {
        m_islands[i]->column = QStringLiteral("island_%1_%2_percent").arg(i + 1).arg(name);
    }
}

void AccuracyChart::updateReferences()
{
    std::vector<ReferenceLine> lines;
    if (m_referencesShown && scenario().workload == gossip::Workload::training) {
        const double target = 100.0 * scenario().effectiveTargetAccuracy();
        if (target > 0.0) {
            const QString text = compactPercentText(scenario().effectiveTargetAccuracy());
            lines.push_back({target, tr("Target %1").arg(text), Qt::DashDotLine});
        }
        if (const auto limit = gossip::singleSiteAccuracyLimit(scenario(), m_dataset)) {
            lines.push_back({100.0 * *limit, tr("Single-site limit"), Qt::DotLine});
        }
    }
    setReferenceLines(std::move(lines));
}

void AccuracyChart::appendData(const gossip::RunUpdate& update)
{
    for (const gossip::Record& record : update.delta.records) {
        appendAveraged(record);
        appendValidation(record);
        appendWorkers(record);
        appendIslands(record);
    }
}

void AccuracyChart::appendAveraged(const gossip::Record& record)
{
    if (const std::optional<double> score = gossip::averagedScore(record.metrics, primaryMetric())) {
        m_averaged.buffer.append(record.metrics.timeS, record.averagedModelAttainable ? 100.0 * *score : NAN);
    }
}

void AccuracyChart::appendValidation(const gossip::Record& record)
{
    const auto score = record.metrics.validationScore;
    if (score && scenario().effectiveTargetAccuracy() > 0.0) {
        m_validation.buffer.append(record.metrics.timeS, 100.0 * *score);
    }
}

void AccuracyChart::appendWorkers(const gossip::Record& record)
{
    double lowest = NAN;
    double highest = NAN;
    int count = 0;
    for (const gossip::WorkerRow& row : record.workers) {
        const std::optional<double> score = gossip::scoreOf(row, primaryMetric());
        if (!score) {
            continue;
        }
        const double value = 100.0 * *score;
        lowest = count == 0 ? value : std::min(lowest, value);
        highest = count == 0 ? value : std::max(highest, value);
        ++count;
    }
    const gossip::MetricsRow& metrics = record.metrics;
    if (count > 0) {
        m_workerBand.append(metrics.timeS, lowest, highest);
    }
    if (const std::optional<double> mean = gossip::scoreOf(metrics, primaryMetric())) {
        m_local.buffer.append(metrics.timeS, 100.0 * *mean);
    }
}

void AccuracyChart::appendIslands(const gossip::Record& record)
{
    if (!record.metrics.testAccuracy && record.groups.empty()) {
        return;
    }
    // With more islands than dash styles (in `isolated` every worker is an island), only the workers' band shows them.
    const bool drawable = record.groups.size() <= m_islands.size();
    std::vector<bool> present(m_islands.size(), false);
    const std::vector<std::string> names = gossip::islandNames(record.groups, scenario());
    for (std::size_t island = 0; drawable && island < names.size(); ++island) {
        const std::string& name = names[island];
        auto found = std::find(m_islandNames.begin(), m_islandNames.end(), name);
        if (found == m_islandNames.end() && m_islandNames.size() == m_islands.size()) {
            // An island of a new, different partition reuses the first curve that is currently unused.
            for (std::size_t i = 0; i < m_islands.size() && found == m_islandNames.end(); ++i) {
                if (!present[i] && !m_islands[i]->buffer.newest()) {
                    found = m_islandNames.begin() + std::ptrdiff_t(i);
                }
            }
            if (found == m_islandNames.end()) {
                continue;
            }
            *found = name;
        } else if (found == m_islandNames.end()) {
            found = m_islandNames.insert(found, name);
        }
        const auto index = std::size_t(found - m_islandNames.begin());
        m_islands[index]->label = islandLabel(name);
        m_islands[index]->buffer.append(record.metrics.timeS,
                                        100.0 * gossip::scoreOf(record.groups[island], primaryMetric()).value_or(NAN));
        present[index] = true;
    }
    for (std::size_t i = 0; i < m_islands.size(); ++i) {
        if (!present[i] && m_islands[i]->buffer.newest()) {
            m_islands[i]->buffer.append(record.metrics.timeS, NAN);
        }
    }
}

QString AccuracyChart::islandLabel(const std::string& name) const
{
    const bool few = std::count(name.begin(), name.end(), '+') < 2;
    return few ? tr("%1 only").arg(QString::fromStdString(name)) : islandText(name);
}

void AccuracyChart::clearData()
{
    m_islandNames.clear();
    setFixedRange(0.0, 100.0, {0.0, 25.0, 50.0, 75.0, 100.0});
}

QString AccuracyChart::title() const
{
    return tr("%1 [%]").arg(metricTitleText(primaryMetric()));
}

QString AccuracyChart::emptyText() const
{
    if (scenario().workload == gossip::Workload::training) {
        return tr("Start a run to see the accuracy.");
    }
    return tr("This workload trains no model, so there is no accuracy.");
}

QString AccuracyChart::valueText(double value) const
{
    return tr("%1 %").arg(fixedText(value, 1));
}

QStringList AccuracyChart::labelsToReserve() const
{
    QStringList labels{m_averaged.label, m_local.label};
    for (const auto& [name, workers] : scenario().workers.groups) {
        labels.append(islandLabel(name));
    }
    return labels;
}

}  // namespace gossip::ui
