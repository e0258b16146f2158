// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/plot/value_chart.h"

#include "ui/common/format.h"

namespace gossip::ui {

ValueChart::ValueChart(TimeAxis* axis, QWidget* parent)
    : WorkersChart(axis, QStringLiteral("value_mean"), QStringLiteral("value"), parent)
{}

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
