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
QColor localModelsColor()
{
    return theme().running;
}
QColor separateModelsColor()
{
    return theme().resting;
}

}  // namespace

AccuracyChart::AccuracyChart(TimeAxis* axis, QWidget* parent)
    : TimeChart(axis, parent),
      m_workerBand(addBand(localModelsColor, 0.13)),
      m_raw(addLine(QString(), {[this] { return protocolColor(); }, 1.0, Qt::SolidLine, 0.35})),
      m_local(addLine(QString(), {localModelsColor, 2.0})),
      m_separate(addLine(QString(), {separateModelsColor, 3.0})),
      m_averaged(addLine(QString(), {[this] { return protocolColor(); }, 3.0})),
      m_validation(addLine(QString(), {[this] { return protocolColor(); }, 2.0, Qt::DashLine}))
{
    m_averaged.rawValues = m_separate.rawValues = &m_rawMean;
    m_raw.showEndLabel = false;
    m_raw.showInHover = false;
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
    m_separate.label = tr("Separate models");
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
    m_raw.column = isBalanced ? QStringLiteral("balanced_accuracy_percent") : QStringLiteral("test_accuracy_percent");
    m_local.column = QStringLiteral("worker_%1_mean_percent").arg(name);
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
    const std::optional<double> score = gossip::attainableAccuracy(record, primaryMetric());
    if (!score) {
        return;
    }
    m_rawMean.append(record.metrics.timeS, 100.0 * *score);
    const bool isOutputModel = record.averagedModelAttainable || gossip::trainsAlone(scenario());
    m_raw.buffer.append(record.metrics.timeS, isOutputModel ? 100.0 * *score : NAN);
    m_medianMean.append(record.metrics.timeS, NAN);
    m_attainable.push_back(record.averagedModelAttainable);

    // The last two medians may still change. A segment between an attainable and an unattainable point is gray.
    const std::size_t count = m_rawMean.size();
    for (std::size_t i = count > 3 ? count - 3 : 0; i < count; ++i) {
        m_medianMean.setValue(i, medianOfFive(m_rawMean, i));
    }
    const double timeS = m_rawMean.at(count - 1).x();
    m_averaged.buffer.append(timeS, NAN);
    m_separate.buffer.append(timeS, NAN);
    for (std::size_t i = count > 4 ? count - 4 : 0; i < count; ++i) {
        const bool grayHere = !m_attainable[i];
        const bool grayBeside = (i > 0 && !m_attainable[i - 1]) || (i + 1 < count && !m_attainable[i + 1]);
        m_averaged.buffer.setValue(i, grayHere ? NAN : m_medianMean.at(i).y());
        m_separate.buffer.setValue(i, grayHere || grayBeside ? m_medianMean.at(i).y() : NAN);
    }
}

void AccuracyChart::appendValidation(const gossip::Record& record)
{
    const auto score = gossip::attainableValidationScore(record);
    if (score && scenario().effectiveTargetAccuracy() > 0.0) {
        m_validation.buffer.append(record.metrics.timeS, 100.0 * *score);
    }
}

void AccuracyChart::appendWorkers(const gossip::Record& record)
{
    double lowest = NAN;
    double highest = NAN;
    double sum = 0.0;
    int count = 0;
    for (const gossip::WorkerRow& row : record.workers) {
        const std::optional<double> score = gossip::scoreOf(row, primaryMetric());
        if (!score) {
            continue;
        }
        const double value = 100.0 * *score;
        lowest = count == 0 ? value : std::min(lowest, value);
        highest = count == 0 ? value : std::max(highest, value);
        sum += value;
        ++count;
    }
    const gossip::MetricsRow& metrics = record.metrics;
    if (count > 0) {
        m_workerBand.append(metrics.timeS, lowest, highest);
    }
    if (const std::optional<double> mean = gossip::meanLocalScore(metrics, primaryMetric())) {
        m_local.buffer.append(metrics.timeS, 100.0 * *mean);
    } else if (count > 0) {
        m_local.buffer.append(metrics.timeS, sum / count);
    }
}

void AccuracyChart::appendIslands(const gossip::Record& record)
{
    if (!record.metrics.testAccuracy && record.groups.empty()) {
        return;
    }
    // With more islands than dash styles (in `isolated` every worker is an island), only the workers' band shows them.
    const bool drawable = record.groups.size() <= m_islands.size();
    // Where every island is one worker, the local models are the separate models, and one label is enough.
    m_local.showEndLabel = record.averagedModelAttainable || gossip::trainsAlone(scenario()) ||
                           int(record.groups.size()) != scenario().workers.count;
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
    m_rawMean.clear();
    m_medianMean.clear();
    m_attainable.clear();
    m_islandNames.clear();
    setFixedRange(0.0, 100.0, {0.0, 25.0, 50.0, 75.0, 100.0});
}

QString AccuracyChart::title() const
{
    return tr("%1 [%]").arg(metricTitleText(primaryMetric()));
}

QString AccuracyChart::note() const
{
    // The first and the last point are never smoothed.
    return m_rawMean.size() > 2 ? tr("thick line: moving median of 5") : QString();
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
    QStringList labels{m_averaged.label, m_separate.label, m_local.label};
    for (const auto& [name, workers] : scenario().workers.groups) {
        labels.append(islandLabel(name));
    }
    return labels;
}

}  // namespace gossip::ui
