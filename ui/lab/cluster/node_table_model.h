// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/remote/node/node_agent.h"

#include <QAbstractTableModel>

namespace gossip::ui {

/// A table model with one row for each node of a cluster.
class NodeTableModel : public QAbstractTableModel {
    Q_OBJECT
public:
    enum Column {
        kName,
        kState,
        kAddress,
        kWorkers,
        kLastHeard,
        kMemory,
        kSent,
        kModelled,
        kMeasuring,
        kRefused,
        kColumnCount
    };
    using QAbstractTableModel::QAbstractTableModel;

    /// Replaces the rows. The model is reset only if the list of node names changed.
    void setNodes(std::vector<gossip::PcStatus> pcs);
    [[nodiscard]] const gossip::PcStatus& at(int row) const { return m_nodes[std::size_t(row)]; }

    [[nodiscard]] int rowCount(const QModelIndex& parent = {}) const override
    {
        return parent.isValid() ? 0 : int(m_nodes.size());
    }
    [[nodiscard]] int columnCount(const QModelIndex& parent = {}) const override
    {
        return parent.isValid() ? 0 : kColumnCount;
    }
    [[nodiscard]] QVariant data(const QModelIndex& index, int role) const override;
    [[nodiscard]] QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

private:
    [[nodiscard]] static QStringList cellsOf(const gossip::PcStatus& pc);

    std::vector<gossip::PcStatus> m_nodes;
};

}  // namespace gossip::ui
