// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/station.h>

#include <QAbstractTableModel>

namespace gossip::ui {

/// The PCs of a cluster, a row each.
class PcTableModel : public QAbstractTableModel {
    Q_OBJECT
public:
    enum Column {
        kName,
        kState,
        kAddress,
        kWorkers,
        kHeard,
        kMemory,
        kSent,
        kModelled,
        kMeasuring,
        kRefused,
        kColumns
    };
    using QAbstractTableModel::QAbstractTableModel;

    void show(std::vector<gossip::PcStatus> pcs);
    [[nodiscard]] const gossip::PcStatus& at(int row) const { return m_pcs[std::size_t(row)]; }

    [[nodiscard]] int rowCount(const QModelIndex& parent = {}) const override
    {
        return parent.isValid() ? 0 : int(m_pcs.size());
    }
    [[nodiscard]] int columnCount(const QModelIndex& parent = {}) const override
    {
        return parent.isValid() ? 0 : kColumns;
    }
    [[nodiscard]] QVariant data(const QModelIndex& index, int role) const override;
    [[nodiscard]] QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

private:
    [[nodiscard]] static QStringList cellsOf(const gossip::PcStatus& pc);

    std::vector<gossip::PcStatus> m_pcs;
};

}  // namespace gossip::ui
