// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/plot/loss_chart.h"

#include "ui/common/format.h"
#include "ui/common/theme/theme.h"

namespace gossip::ui {

LossChart::LossChart(TimeAxis* axis, QWidget* parent)
    : WorkersChart(axis, QStringLiteral("train_loss"), QStringLiteral("train_loss"), parent),
      m_test(addLine(QStringLiteral("test_loss"), {[] { return theme().ink; }, 2.0, Qt::DashLine}))
{}

void LossChart::configure()
{
    WorkersChart::configure();
    m_test.label = tr("Test", "loss");
}

void LossChart::appendData(const gossip::RunUpdate& update)
{
    for (const gossip::Record& record : update.delta.records) {
        if (record.metrics.testLoss) {
            m_test.buffer.append(record.metrics.timeS, *record.metrics.testLoss);
        }
    }
}

QString LossChart::meanLabel() const
{
    return tr("Training", "loss");
}

QString LossChart::title() const
{
    return tr("Loss");
}
QString LossChart::emptyText() const
{
    return isMeasured() ? tr("Start a run to see the training and test loss.")
                        : tr("This workload trains no model, so there is no loss.");
}
QString LossChart::valueText(double value) const
{
    return fixedText(value, 3);
}

}  // namespace gossip::ui
