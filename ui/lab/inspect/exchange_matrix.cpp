// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/lab/inspect/exchange_matrix.h"

#include "ui/common/format.h"

#include <algorithm>
#include <utility>

namespace gossip::ui {

namespace {

QStringList workerRangeNames(const Scenario& scenario, int workersPerRange)
{
    QStringList names;
    for (int first = 0; first < scenario.workers.count; first += workersPerRange) {
        const int last = std::min(first + workersPerRange, scenario.workers.count) - 1;
        names << workerText(scenario, first) + (last > first ? u'–' + workerText(scenario, last) : QString());
    }
    return names;
}

}  // namespace

ExchangeMatrix::ExchangeMatrix(const std::vector<ExchangeRow>& exchanges, const Scenario& scenario, QWidget* parent)
    : HeatMapView(parent)
{
    const int workersPerRow = (scenario.workers.count + kMaxWorkerRows - 1) / kMaxWorkerRows;
    HeatValues sent;
    sent.rows = workerRangeNames(scenario, workersPerRow);
    if (std::ranges::any_of(exchanges,
                            [](const ExchangeRow& row) { return row.from == kServerNode || row.to == kServerNode; })) {
        sent.rows << tr("Server");
    }
    // For very many workers, the engine counts only the total of each sender.
    const bool hasOnlyTotals = std::ranges::find(exchanges, kAllPeers, &ExchangeRow::to) != exchanges.end();
    sent.columns = hasOnlyTotals ? QStringList{tr("all receivers")} : sent.rows;
    sent.cells.resize(std::size_t(sent.rows.size() * sent.columns.size()));
    const auto placeOf = [&](int node) { return node < 0 ? sent.rows.size() - 1 : node / workersPerRow; };
    for (const ExchangeRow& row : exchanges) {
        const qsizetype cell = placeOf(row.from) * sent.columns.size() + (hasOnlyTotals ? 0 : placeOf(row.to));
        sent.cells[std::size_t(cell)] += double(row.sent);
    }

    setAccessibleName(tr("Exchange matrix"));
    const auto describeCell = [sent](int row, int column) {
        const double count = sent.cells[std::size_t(row * sent.columns.size() + column)];
        return tr("Messages from %1 to %2: %3").arg(sent.rows[row], sent.columns[column], fixedText(count, 0));
    };
    setTexts({}, describeCell, [](double count) { return fixedText(count, 0); });
    setValues(std::move(sent));
}

}  // namespace gossip::ui
