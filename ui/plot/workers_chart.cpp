// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/plot/workers_chart.h"

#include "ui/common/theme/theme.h"

#include <algorithm>
#include <cmath>

namespace gossip::ui {
namespace {

QColor selectedWorkerColor()
{
    return theme().ink;
}
QColor workerCurveColor()
{
    return theme().muted;
}

// Sixteen thin curves together must not cost more than a few thick ones.
constexpr int kMaxPointsPerWorkerCurve = 250;

}  // namespace

WorkersChart::WorkersChart(TimeAxis* axis, const QString& mean, const QString& single, QWidget* parent)
    : TimeChart(axis, parent),
      m_range(addBand(workerCurveColor, 0.14)),
      m_quartiles(addBand(workerCurveColor, 0.22)),
      m_workerLines([this] {
          std::vector<ChartLine*> lines;
          for (int i = 0; i < kMaxWorkerCurves; ++i) {
              lines.push_back(&addLine(QString(), {workerCurveColor, 1.0, Qt::SolidLine, 0.45}));
              lines.back()->maxPoints = kMaxPointsPerWorkerCurve;
          }
          return lines;
      }()),
      m_mean(addLine(mean, {[this] { return protocolColor(); }, 3.0})),
      m_selectedLine(addLine(QStringLiteral("selected_worker_") + single, {selectedWorkerColor, 1.8}))
{}

void WorkersChart::configure()
{
    m_mean.label = meanLabel();
    m_selectedLine.label = m_selected < 0 ? QString() : QString::fromStdString(scenario().workerName(m_selected));
    m_histories.resize(std::size_t(std::max(0, scenario().workers.count)));
    for (int i = 0; i < kMaxWorkerCurves; ++i) {
        const bool used = i < scenario().workers.count && scenario().workers.count <= kMaxWorkerCurves;
        m_workerLines[std::size_t(i)]->column = used ? QString::fromStdString(scenario().workerName(i)) : QString();
    }
}

void WorkersChart::selectWorker(int worker)
{
    m_selected = worker < int(m_histories.size()) ? worker : -1;
    m_selectedLine.buffer = m_selected < 0 ? SeriesBuffer() : m_histories[std::size_t(m_selected)];
    configure();
    invalidateLines();
}

void WorkersChart::appendMeasurement(const gossip::Record& record, const gossip::RunStatus& /*status*/)
{
    const double timeS = record.metrics.timeS;
    if (const std::optional<double> mean = meanOf(record.metrics)) {
        m_mean.buffer.append(timeS, *mean);
    }
    std::vector<double> values;
    for (const gossip::WorkerRow& row : record.workers) {
        if (row.worker < 0 || std::size_t(row.worker) >= m_histories.size()) {
            continue;
        }
        const std::optional<double> known = valueOf(row);
        // A live worker that has not stepped since the last record leaves no gap; a worker that is down does.
        if (!known && row.alive) {
            continue;
        }
        const double value = known.value_or(NAN);
        m_histories[std::size_t(row.worker)].append(timeS, value);
        if (row.worker == m_selected) {
            m_selectedLine.buffer.append(timeS, value);
        }
        if (m_histories.size() <= kMaxWorkerCurves) {
            m_workerLines[std::size_t(row.worker)]->buffer.append(timeS, value);
        }
        if (std::isfinite(value)) {
            values.push_back(value);
        }
    }
    if (m_histories.size() > kMaxWorkerCurves) {
        appendBands(timeS, std::move(values));
    }
}

void WorkersChart::appendBands(double timeS, std::vector<double> values)
{
    if (values.empty()) {
        return;
    }
    std::sort(values.begin(), values.end());
    const std::size_t last = values.size() - 1;
    m_range.append(timeS, values.front(), values.back());
    m_quartiles.append(timeS, values[last / 4], values[last - last / 4]);
}

void WorkersChart::clearData()
{
    m_histories.assign(std::size_t(std::max(0, scenario().workers.count)), SeriesBuffer());
    m_selected = m_selected < scenario().workers.count ? m_selected : -1;
}

}  // namespace gossip::ui
