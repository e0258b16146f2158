// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/plot/value_chart.h"

#include "ui/common/format.h"

#include <cmath>

namespace gossip::ui {

ValueChart::ValueChart(TimeAxis* axis, QWidget* parent)
    : WorkersChart(axis, QStringLiteral("value_mean"), QStringLiteral("value"), parent)
{}

void ValueChart::configure()
{
    WorkersChart::configure();
    updateTrueMean();
}

void ValueChart::appendData(const gossip::RunUpdate& update)
{
    constexpr double kRounding = 1e-3;  // Relative to the true mean.
    WorkersChart::appendData(update);
    for (const gossip::Record& record : update.delta.records) {
        const std::optional<double> mean = record.metrics.valueMean;
        if (!mean || m_hasDrifted || scenario().workload != gossip::Workload::averaging) {
            continue;
        }
        if (record.metrics.steps == 0) {
            m_trueMean = mean;
        } else if (m_trueMean && std::abs(*mean - *m_trueMean) > kRounding * std::abs(*m_trueMean)) {
            m_hasDrifted = true;
            updateTrueMean();
        }
    }
}

void ValueChart::clearData()
{
    WorkersChart::clearData();
    m_trueMean.reset();
    m_hasDrifted = false;
    updateTrueMean();
}

void ValueChart::updateTrueMean()
{
    std::vector<ReferenceLine> lines;
    if (m_hasDrifted) {
        lines.push_back({*m_trueMean, tr("True mean %1").arg(valueText(*m_trueMean))});
    }
    setReferenceLines(std::move(lines));
}

QString ValueChart::title() const
{
    return tr("Worker values");
}
QString ValueChart::emptyText() const
{
    return tr("Start a run to see the workers' values.");
}
QString ValueChart::valueText(double value) const
{
    return numberText(value, 4);
}

}  // namespace gossip::ui
