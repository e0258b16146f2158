// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/plot/loss_chart.h"

#include "ui/common/format.h"

namespace gossip::ui {

LossChart::LossChart(TimeAxis* axis, QWidget* parent)
    : WorkersChart(axis, QStringLiteral("train_loss"), QStringLiteral("train_loss"), parent)
{}

QString LossChart::title() const
{
    return tr("Training loss [nat]");
}
QString LossChart::emptyText() const
{
    return isMeasured() ? tr("Start the experiment and the training loss appears here.")
                        : tr("Nothing is learned here, so there is no training loss. Watch the model divergence.");
}
QString LossChart::valueText(double value) const
{
    return fixedText(value, 3);
}

}  // namespace gossip::ui
