// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/plot/traffic_chart.h"

#include "ui/common/format.h"
#include "ui/common/theme/theme.h"

#include <gossip/metrics/traffic.h>

namespace gossip::ui {
namespace {

constexpr double kMegabyte = 1e6;

}  // namespace

TrafficChart::TrafficChart(TimeAxis* axis, QWidget* parent)
    : TimeChart(axis, parent),
      m_allReduce(
          addLine(QStringLiteral("all_reduce_computed_mb"), {[] { return theme().allReduce; }, 2.0, Qt::DashLine})),
      m_sent(addLine(QStringLiteral("sent_mb"), {[this] { return protocolColor(); }, 2.5}))
{}

void TrafficChart::configure()
{
    m_sent.label = tr("Sent");
    m_allReduce.label = tr("All-reduce (est.)");
}

void TrafficChart::appendData(const gossip::RunUpdate& update)
{
    for (const gossip::Record& record : update.delta.records) {
        const gossip::MetricsRow& row = record.metrics;
        m_sent.buffer.append(row.timeS, double(row.bytesSent) / kMegabyte);
        const auto model = gossip::modelBytes(scenario(), m_dataset, row.bytesSent, row.messagesSent);
        if (model && scenario().workers.count > 1) {
            const double computed = gossip::allReduceBytes(scenario(), scenario().workers.count, *model, row.steps);
            m_allReduce.buffer.append(row.timeS, computed / kMegabyte);
        }
    }
}

QString TrafficChart::title() const
{
    return tr("Traffic [MB]");
}
QString TrafficChart::emptyText() const
{
    return tr("Start a run to see the network traffic.");
}
QString TrafficChart::valueText(double value) const
{
    return tr("%1 MB").arg(fixedText(value, value < 10 ? 2 : 0));
}
QStringList TrafficChart::labelsToReserve() const
{
    return {m_allReduce.label};
}

}  // namespace gossip::ui
