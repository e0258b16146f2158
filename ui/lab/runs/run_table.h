// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/lab/session/run_comparison.h"

#include <QAbstractTableModel>

#include <functional>
#include <vector>

namespace gossip::ui {

class LabSession;

/// The Lab's runs as a table: a check box with a name, and the results. The rows are in the order of
/// RunHistory::runs().
class RunTable : public QAbstractTableModel {
    Q_OBJECT
public:
    static constexpr int kSortRole = Qt::UserRole;  ///< The value of a cell as a number.

    explicit RunTable(LabSession& lab, QObject* parent = nullptr);

    /// Follows the session. The model is reset only if its rows or columns have changed.
    void refresh();
    [[nodiscard]] const LabRunPtr& runInRow(int row) const { return m_rows[std::size_t(row)]; }
    [[nodiscard]] int rowOf(const LabRunPtr& run) const;  ///< It is rowCount() for a run that is not listed.

    [[nodiscard]] int rowCount(const QModelIndex& parent = {}) const override;
    [[nodiscard]] int columnCount(const QModelIndex& parent = {}) const override;
    [[nodiscard]] QVariant headerData(int section, Qt::Orientation orientation, int role) const override;
    [[nodiscard]] QVariant data(const QModelIndex& index, int role) const override;
    [[nodiscard]] Qt::ItemFlags flags(const QModelIndex& index) const override;
    bool setData(const QModelIndex& index, const QVariant& value, int role) override;

private:
    struct Cell {
        QString text;
        std::optional<double> number = {};  ///< The cell sorts by it.
    };
    struct Column {
        QString title;
        std::function<Cell(const LabRun&)> cell;
        QString help = {};
    };

    [[nodiscard]] QString nameOf(const LabRun& run) const;
    [[nodiscard]] QString toolTipOf(const LabRunPtr& run) const;
    [[nodiscard]] static Cell qualityCell(const LabRun& run);
    [[nodiscard]] static Cell versionedCell(const QString& text, double number, int version);
    [[nodiscard]] std::vector<Column> resultColumns() const;
    [[nodiscard]] std::vector<Column> targetColumns() const;
    [[nodiscard]] QVariant nameData(const LabRunPtr& run, int role) const;
    [[nodiscard]] bool isComparable(const LabRun& run) const;

    LabSession& m_lab;
    std::vector<LabRunPtr> m_rows;
    std::vector<LabRunPtr> m_comparable;  ///< See LabSession::comparableRuns().
    std::vector<LabRunPtr> m_drawn;       ///< See LabSession::drawnRuns().
    RunComparison m_names;
    std::vector<Column> m_columns;
};

}  // namespace gossip::ui
