// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/lab/cluster/node_table_model.h"

#include "ui/common/display_text.h"
#include "ui/common/engine_text.h"

#include <algorithm>

namespace gossip::ui {

void NodeTableModel::setNodes(std::vector<gossip::PcStatus> pcs)
{
    if (!std::ranges::equal(pcs, m_nodes, {}, &gossip::PcStatus::name, &gossip::PcStatus::name)) {
        beginResetModel();
        m_nodes = std::move(pcs);
        endResetModel();
    } else if (!pcs.empty()) {
        m_nodes = std::move(pcs);
        Q_EMIT dataChanged(index(0, 0), index(rowCount() - 1, kColumnCount - 1));
    }
}

QStringList NodeTableModel::cellsOf(const gossip::PcStatus& pc)
{
    const gossip::PcMetrics& reported = pc.metrics;
    const QString none = numberText(std::nullopt);
    const auto ifHeard = [&](const QString& text) { return pc.heardAgoS ? text : none; };
    const auto servers = std::ranges::count(pc.workers, gossip::kServerReplica);
    const QString workers = QString::number(std::ssize(pc.workers) - servers);
    std::uint64_t refused = 0;
    for (const auto& [why, count] : reported.refused) {
        refused += count;
    }
    return {QString::fromStdString(pc.name),
            engineText(gossip::pcStateLabel(reported.state)),
            ifHeard(QString::fromStdString(pc.host)),
            pc.workers.empty() ? none
            : servers > 0      ? tr("%1 + server").arg(workers)
                               : workers,
            ifHeard(secondsText(pc.heardAgoS.value_or(0.0))),
            ifHeard(byteCountText(reported.residentBytes)),
            ifHeard(byteCountText(reported.exchangeBytes)),
            pc.modelledBytes ? byteCountText(*pc.modelledBytes, reported.exchangeBytes) : none,
            ifHeard(byteCountText(reported.measuringBytes)),
            ifHeard(QString::number(refused))};
}

QVariant NodeTableModel::data(const QModelIndex& index, int role) const
{
    if (role == Qt::ToolTipRole && index.column() == kRefused) {
        return QString::fromStdString(gossip::formatRejections(at(index.row()).metrics)).toHtmlEscaped();
    }
    if (role == Qt::TextAlignmentRole) {
        return headerData(index.column(), Qt::Horizontal, role);
    }
    return role == Qt::DisplayRole ? cellsOf(at(index.row())).at(index.column()) : QVariant();
}

QVariant NodeTableModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (role == Qt::TextAlignmentRole) {
        return int(Qt::AlignVCenter | (section < kWorkers ? Qt::AlignLeft : Qt::AlignRight));
    }
    if (orientation != Qt::Horizontal || role != Qt::DisplayRole) {
        return {};
    }
    return QStringList{tr("PC name"),           tr("State"),          tr("Address"),
                       tr("Workers"),           tr("Last\nseen"),     tr("Memory"),
                       tr("Sent,\nmeasured"),   tr("Sent,\nmodeled"), tr("Sent for\nmonitoring"),
                       tr("Rejected\nmessages")}
        .at(section);
}

}  // namespace gossip::ui
