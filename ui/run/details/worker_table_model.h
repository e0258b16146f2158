// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/metrics/run_status.h>
#include <gossip/spec/scenario.h>

#include <QAbstractTableModel>

#include <optional>
#include <vector>

namespace gossip::ui {

/// The current state and metrics of one worker.
struct WorkerTableRow {
    QString name;
    bool started = false;
    gossip::WorkerState state = gossip::WorkerState::running;
    gossip::RunState runState = gossip::RunState::running;
    std::uint64_t steps = 0;
    std::optional<double> loss;  ///< Mean cross-entropy of the mini-batch, in nats.
    std::optional<double> distanceToMean;
    std::optional<double> log2SumWeight;
    int inbox = 0;
    std::optional<double> staleness;  ///< In local steps of the sender.
    double speed = 1.0;
    std::optional<double> accuracy;  ///< The local model's latest score in the primary metric, 0–1.
    /// Without training: the first component of the worker's value. `sumWeight` is from the same instant.
    std::optional<double> value;
    std::optional<double> sumWeight;
    bool operator==(const WorkerTableRow&) const = default;
};

/// A table model with one row per worker, fed by the updates of a run. During a run, rows are only changed in place, so
/// the selection and the scroll position are preserved.
///
/// Threading: GUI thread only.
class WorkerTableModel : public QAbstractTableModel {
    Q_OBJECT
public:
    enum Column { Name, State, Accuracy, Loss, Steps, Distance, SumWeight, Inbox, Staleness, Speed, ColumnCount };

    using QAbstractTableModel::QAbstractTableModel;

    void begin(const gossip::Scenario& scenario, int workers);  ///< Resets the model to \p workers empty rows.
    void apply(const gossip::RunUpdate& update);                ///< Emits dataChanged() only for rows that differ.
    void showMoment(const gossip::RunUpdate& moment);  ///< Like apply(), but discards all earlier values first.
    void retranslate();
    [[nodiscard]] const WorkerTableRow& row(int worker) const { return m_rows[std::size_t(worker)]; }

    [[nodiscard]] int rowCount(const QModelIndex& parent = {}) const override;
    [[nodiscard]] int columnCount(const QModelIndex& parent = {}) const override;
    [[nodiscard]] QVariant data(const QModelIndex& index, int role = Qt::DisplayRole) const override;
    [[nodiscard]] QVariant headerData(int section, Qt::Orientation orientation,
                                      int role = Qt::DisplayRole) const override;

private:
    void updateRows(std::vector<WorkerTableRow> rows, const gossip::RunUpdate& update);
    [[nodiscard]] QString text(const WorkerTableRow& row, int column) const;
    std::vector<WorkerTableRow> m_rows;
    gossip::Metric m_metric = gossip::Metric::accuracy;
};

}  // namespace gossip::ui
