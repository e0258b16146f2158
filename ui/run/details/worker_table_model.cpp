// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/run/details/worker_table_model.h"

#include "ui/common/format.h"
#include "ui/common/theme/theme.h"

#include <gossip/metrics/primary_metric.h>

#include <QLocale>

#include <cmath>

namespace gossip::ui {

namespace {

std::optional<double> nanToNullopt(double value)
{
    return std::isnan(value) ? std::optional<double>() : value;
}

/// Copies a record's measurements into the rows. A record without an evaluation keeps the previous accuracy.
void applyRecord(const gossip::Record& record, gossip::Metric metric, std::vector<WorkerTableRow>& rows)
{
    for (const gossip::WorkerRow& measured : record.workers) {
        if (measured.worker < 0 || std::size_t(measured.worker) >= rows.size()) {
            continue;
        }
        WorkerTableRow& row = rows[std::size_t(measured.worker)];
        // For workers on other cluster nodes, these are known only at evaluations.
        if (measured.distanceToMean || !measured.alive) {
            row.distanceToMean = measured.distanceToMean;
            row.value = measured.value;
        }
        row.sumWeight = measured.sumWeight;
        if (measured.staleness) {
            row.staleness = measured.staleness;
        }
        if (const std::optional<double> score = gossip::scoreOf(measured, metric)) {
            row.accuracy = score;
        }
    }
}

/// Returns the worker's state. A worker that was still training when the run ended has ended with it.
QString workerRowStateText(const WorkerTableRow& row)
{
    const bool isActive =
        row.runState == RunState::running || row.runState == RunState::paused || row.runState == RunState::stopping;
    if (isActive || row.state == WorkerState::crashed || row.state == WorkerState::diverged) {
        return workerStateText(row.state);
    }
    return runStateText(row.runState == RunState::finished ? RunState::finished : RunState::stopped);
}

}  // namespace

void WorkerTableModel::begin(const gossip::Scenario& scenario, int workers)
{
    beginResetModel();
    m_metric = scenario.evaluation.metric;
    m_rows.assign(std::size_t(workers), {});
    for (int worker = 0; worker < workers; ++worker) {
        m_rows[std::size_t(worker)].name = workerText(scenario, worker);
    }
    endResetModel();
}

void WorkerTableModel::apply(const gossip::RunUpdate& update)
{
    updateRows(m_rows, update);
}

void WorkerTableModel::showMoment(const gossip::RunUpdate& moment)
{
    std::vector<WorkerTableRow> rows(m_rows.size());
    for (std::size_t worker = 0; worker < rows.size(); ++worker) {
        rows[worker].name = m_rows[worker].name;
    }
    updateRows(std::move(rows), moment);
}

/// Applies \p update on top of \p rows, the values known before, and stores the result.
void WorkerTableModel::updateRows(std::vector<WorkerTableRow> rows, const gossip::RunUpdate& update)
{
    for (const gossip::Record& record : update.delta.records) {
        applyRecord(record, m_metric, rows);
    }
    for (std::size_t worker = 0; worker < std::min(rows.size(), update.status.workers.size()); ++worker) {
        const gossip::WorkerStatus& status = update.status.workers[worker];
        WorkerTableRow& row = rows[worker];
        row.started = true;
        row.state = status.state;
        row.runState = update.status.state;
        row.steps = status.steps;
        row.loss = nanToNullopt(status.trainLoss);
        row.log2SumWeight = nanToNullopt(status.log2SumWeight);
        row.inbox = status.inbox;
        row.speed = status.speed;
    }
    for (std::size_t worker = 0; worker < rows.size(); ++worker) {
        if (rows[worker] == m_rows[worker]) {
            continue;
        }
        m_rows[worker] = rows[worker];
        Q_EMIT dataChanged(index(int(worker), 0), index(int(worker), ColumnCount - 1));
    }
}

void WorkerTableModel::retranslate()
{
    Q_EMIT headerDataChanged(Qt::Horizontal, 0, ColumnCount - 1);
    if (!m_rows.empty()) {
        Q_EMIT dataChanged(index(0, 0), index(int(m_rows.size()) - 1, ColumnCount - 1));
    }
}

int WorkerTableModel::rowCount(const QModelIndex& parent) const
{
    return parent.isValid() ? 0 : int(m_rows.size());
}

int WorkerTableModel::columnCount(const QModelIndex& parent) const
{
    return parent.isValid() ? 0 : ColumnCount;
}

QString WorkerTableModel::text(const WorkerTableRow& row, int column) const
{
    switch (column) {
    case Name:
        return row.name;
    case State:
        return row.started ? workerRowStateText(row) : tr("not started");
    case Steps:
        return QLocale().toString(qulonglong(row.steps));
    case Loss:
        return numberText(row.loss);
    case Distance:
        return numberText(row.distanceToMean);
    case SumWeight:
        return weightText(row.log2SumWeight.value_or(std::nan("")));
    case Inbox:
        return QLocale().toString(row.inbox);
    case Staleness:
        return numberText(row.staleness);
    case Speed:
        return numberText(row.speed, 2);
    case Accuracy:
        return percentText(row.accuracy);
    default:
        return {};
    }
}

QVariant WorkerTableModel::data(const QModelIndex& index, int role) const
{
    if (!index.isValid() || std::size_t(index.row()) >= m_rows.size()) {
        return {};
    }
    const WorkerTableRow& row = m_rows[std::size_t(index.row())];
    if (role == Qt::DisplayRole) {
        return text(row, index.column());
    }
    if (role == Qt::TextAlignmentRole) {
        return int((index.column() <= State ? Qt::AlignLeft : Qt::AlignRight) | Qt::AlignVCenter);
    }
    if (role == Qt::ForegroundRole && index.column() == State) {
        if (row.state == WorkerState::crashed || row.state == WorkerState::diverged) {
            return theme().failedText;
        }
        if (row.state == WorkerState::slow || row.state == WorkerState::waiting) {
            return theme().slowText;
        }
    }
    return {};
}

QVariant WorkerTableModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (orientation != Qt::Horizontal || section < 0 || section >= ColumnCount) {
        return {};
    }
    if (role == Qt::TextAlignmentRole) {
        return int((section <= State ? Qt::AlignLeft : Qt::AlignRight) | Qt::AlignVCenter);
    }
    if (role == Qt::DisplayRole) {
        const QString titles[ColumnCount] = {
            tr("Name"),     tr("State"), metricTitleText(m_metric), tr("Loss"), tr("Steps"), tr("Distance"),
            tr("Weight w"), tr("Inbox"), tr("Staleness"),           tr("Speed")};
        return titles[section];
    }
    if (role == Qt::ToolTipRole) {
        const QString helps[ColumnCount] = {
            tr("Worker name"),
            tr("Current state"),
            tr("Score of the local model on test images"),
            tr("Training loss of the latest batch (cross-entropy)"),
            tr("Completed training steps"),
            tr("Distance from the averaged model"),
            tr("Push-sum weight w: how much this model counts when it is mixed into another"),
            tr("Received models waiting to be mixed in"),
            tr("Age of the models that it mixed in, in steps of their sender"),
            tr("Relative speed: 1 is normal, 0.25 is four times slower")};
        return helps[section];
    }
    return {};
}

}  // namespace gossip::ui
