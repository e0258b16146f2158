// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/plot/value_chart.h"

#include "ui/common/format.h"

namespace gossip::ui {

ValueChart::ValueChart(TimeAxis* axis, QWidget* parent)
    : WorkersChart(axis, QStringLiteral("value_mean"), QStringLiteral("value"), parent)
{}

QString ValueChart::title() const
{
    return tr("Numbers of the workers");
}
QString ValueChart::emptyText() const
{
    return tr("Start the experiment and the workers' numbers appear here.");
}
QString ValueChart::valueText(double value) const
{
    return numberText(value, 4);
}

}  // namespace gossip::ui
