// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/lab/inspect/exchange_matrix.h"

#include "ui/common/display_text.h"
#include "ui/common/engine_text.h"

#include <algorithm>

namespace gossip::ui {

namespace {

QStringList workerRangeNames(const Scenario& scenario, int workersPerRange)
{
    QStringList names;
    for (int first = 0; first < scenario.workers.count; first += workersPerRange) {
        const int last = std::min(first + workersPerRange, scenario.workers.count) - 1;
        QString name = workerText(scenario, first);
        if (last > first) {
            name += u'–' + workerText(scenario, last);
        }
        names << name;
    }
    return names;
}

bool involvesServer(const ExchangeRow& exchange)
{
    return exchange.from == kServerReplica || exchange.to == kServerReplica;
}

}  // namespace

ExchangeMatrix::ExchangeMatrix(const std::vector<ExchangeRow>& exchanges, const Scenario& scenario, QWidget* parent)
    : PlotView(parent, Height::fitted)
{
    const int workersPerRow = (scenario.workers.count + kMaxWorkerRows - 1) / kMaxWorkerRows;
    m_rows = workerRangeNames(scenario, workersPerRow);
    if (std::ranges::any_of(exchanges, involvesServer)) {
        m_rows << tr("Server");
    }
    // For very many workers, the engine counts only the total of each sender.
    const bool hasOnlyTotals = std::ranges::find(exchanges, kAllPeers, &ExchangeRow::to) != exchanges.end();
    m_columns = hasOnlyTotals ? QStringList{tr("all receivers")} : m_rows;
    m_counts.resize(std::size_t(m_rows.size() * m_columns.size()));
    // The server has a negative number, and comes last.
    const auto indexOf = [&](int replica) { return replica < 0 ? m_rows.size() - 1 : replica / workersPerRow; };
    for (const ExchangeRow& exchange : exchanges) {
        const qsizetype row = indexOf(exchange.from);
        const qsizetype column = hasOnlyTotals ? 0 : indexOf(exchange.to);
        m_counts[std::size_t(row * m_columns.size() + column)] += double(exchange.sent);
    }

    setAccessibleName(tr("Exchange matrix"));
    setFocusPolicy(Qt::TabFocus);
    setItemText([this](int cell) {
        return tr("Messages from %1 to %2: %3")
            .arg(m_rows[cell / m_columns.size()], m_columns[cell % m_columns.size()],
                 fixedText(m_counts[std::size_t(cell)], 0));
    });
    setFigure(heatMap());
    setCurrentItem(0);
}

report::HeatMap ExchangeMatrix::heatMap() const
{
    const double largest = std::ranges::max(m_counts);
    report::HeatMap map;
    map.hasSquareCells = true;
    map.legend = {literalText(fixedText(0.0, 0)), literalText(fixedText(largest, 0))};
    for (const QString& name : m_columns) {
        map.columnNames.push_back(literalText(name));
    }
    int item = 0;
    for (const QString& name : m_rows) {
        map.rowNames.push_back(literalText(name));
        auto& row = map.cells.emplace_back(map.columnNames.size());
        for (report::HeatMap::Cell& cell : row) {
            cell.score = m_counts[std::size_t(item)] / std::max(1.0, largest);
            cell.item = item;
            ++item;
        }
    }
    return map;
}

}  // namespace gossip::ui
