// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/plot/divergence_chart.h"

#include "ui/common/format.h"
#include "ui/common/theme/theme.h"

#include <gossip/topology/topology.h>

#include <cmath>

namespace gossip::ui {

DivergenceChart::DivergenceChart(TimeAxis* axis, QWidget* parent)
    : TimeChart(axis, parent),
      m_distance(addLine(QStringLiteral("consensus_distance"), {[this] { return protocolColor(); }, 2.5})),
      m_predicted(addLine(QStringLiteral("predicted_distance"), {[] { return theme().muted; }, 1.5, Qt::DashLine}))
{
    setScaleKind(SteppedRange::Scale::logarithmic);
}

void DivergenceChart::configure()
{
    m_distance.label = tr("All workers");
    m_contractionFactor = gossip::predictedContraction(scenario());
    m_predicted.label = m_contractionFactor ? tr("Slowest mode") : QString();
}

void DivergenceChart::appendMeasurement(const gossip::Record& record, const gossip::RunStatus& status)
{
    if (record.metrics.consensusDistance) {
        m_distance.buffer.append(record.metrics.timeS, *record.metrics.consensusDistance);
        const auto& faults = status.faults;
        if (m_contractionFactor &&
            (!faults || faults->all().empty() || record.metrics.timeS <= faults->all().front().fault.atS)) {
            predict(record.metrics);
        }
    }
}

void DivergenceChart::predict(const gossip::MetricsRow& row)
{
    constexpr double kRounding = 1e-7;  // Rounding errors keep the measured distance from falling further.
    m_initialDistance = m_initialDistance.value_or(*row.consensusDistance);
    if (const double left = std::pow(*m_contractionFactor, double(row.steps) / scenario().workers.count);
        left > kRounding) {
        m_predicted.buffer.append(row.timeS, left * *m_initialDistance);
    }
}

QStringList DivergenceChart::labelsToReserve() const
{
    return {m_predicted.label};
}

QString DivergenceChart::title() const
{
    return scenario().workload == gossip::Workload::training ? tr("Parameter divergence") : tr("Consensus distance");
}
QString DivergenceChart::note() const
{
    return tr("log scale");
}
QString DivergenceChart::emptyText() const
{
    return tr("Start a run to see how far the workers are from consensus.");
}
QString DivergenceChart::valueText(double value) const
{
    return numberText(value, 3);
}

}  // namespace gossip::ui
