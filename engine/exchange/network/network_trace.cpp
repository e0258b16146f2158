// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/network/network_trace.h"

#include "engine/core/text/csv_splitter.h"
#include "engine/core/text/string_utils.h"
#include "engine/core/text/utf8.h"

#include <algorithm>
#include <charconv>
#include <string>

namespace gossip {

namespace {

using Cells = std::vector<std::string>;

struct NumberColumn {
    const char* name;
    double minimum;
    double maximum;
    const char* range;
};
/// The columns of NetworkTrace::Values, followed by the time. Total loss is not allowed, because that is a partition,
/// which is a fault.
constexpr std::array<NumberColumn, 6> kNumberColumns = {{{"latency_ms", 0.0, 6e4, "0–60000"},
                                                         {"jitter_ms", 0.0, 6e4, "0–60000"},
                                                         {"bandwidth_mbps", 0.001, 1e6, "0.001–1000000"},
                                                         {"loss", 0.0, 0.99, "0–0.99"},
                                                         {"speed", 0.01, 1.0, "0.01–1"},
                                                         {"time_s", 0.0, 1e7, "0–10000000"}}};

void overlayValues(NetworkTrace::Values& values, const NetworkTrace::Values& given)
{
    std::transform(given.begin(), given.end(), values.begin(), values.begin(),
                   [](auto newer, auto older) { return newer ? newer : older; });
}

/// Parses one CSV table of a NetworkTrace.
class TraceTableReader {
public:
    TraceTableReader(const WorkersSpec& workers, std::string key, Cells columns)
        : m_workers(workers),
          m_key(std::move(key)),
          m_allowed(std::move(columns))
    {}

    Result<NetworkTrace::Table> read(const std::vector<std::string>& lines)
    {
        for (const std::string& line : lines) {
            const Cells cells = splitCsvLine(line, CsvSpaces::trim).cells;
            GOSSIP_TRY(++m_line == 1 ? parseHeader(cells) : parseRow(cells));
        }
        for (auto& [selector, rows] : m_table) {
            NetworkTrace::Values sofar;
            for (auto& [timeS, values] : rows) {
                overlayValues(sofar, values);
                values = sofar;
            }
        }
        return std::move(m_table);
    }

private:
    struct Row {
        std::pair<int, int> endpoints = {NetworkTrace::kAnyNode, NetworkTrace::kAnyNode};
        double timeS = 0.0;
        NetworkTrace::Values values;
    };

    [[nodiscard]] Error lineError(const char* sentence, const std::string& cell, const std::string& allowed) const
    {
        return error(sentence, {m_key, std::to_string(m_line), truncateForDisplay(cell, 40), allowed});
    }

    Result<void> parseHeader(Cells cells)
    {
        for (const std::string& name : cells) {
            if (std::count(m_allowed.begin(), m_allowed.end(), name) != std::count(cells.begin(), cells.end(), name)) {
                return lineError(GOSSIP_TEXT("%1, line %2: the column \"%3\" is unknown or repeated; the valid "
                                             "columns, separated by commas, are %4"),
                                 name, formatNameList(m_allowed));
            }
        }
        m_heading = std::move(cells);
        return {};
    }

    Result<void> parseRow(const Cells& cells)
    {
        if (std::all_of(cells.begin(), cells.end(), [](const std::string& cell) { return cell.empty(); })) {
            return {};
        }
        if (cells.size() != m_heading.size()) {
            return lineError(GOSSIP_TEXT("%1, line %2: the line has %3 cells; it must have %4, like the header"),
                             std::to_string(cells.size()), std::to_string(m_heading.size()));
        }
        Row row;
        for (std::size_t i = 0; i < cells.size(); ++i) {
            GOSSIP_TRY(cells[i].empty() ? Result<void>() : parseCell(m_heading[i], cells[i], row));
        }
        overlayValues(m_table[row.endpoints][row.timeS], row.values);
        return {};
    }

    Result<void> parseCell(const std::string& name, const std::string& cell, Row& row) const
    {
        const auto* column = std::find_if(kNumberColumns.begin(), kNumberColumns.end(),
                                          [&name](const NumberColumn& each) { return name == each.name; });
        if (column == kNumberColumns.end()) {
            const std::optional<int> selector = parseSelector(cell);
            if (!selector) {
                return lineError(GOSSIP_TEXT("%1, line %2: \"%3\" is unknown; use a worker's name or index (0 to %4), "
                                             "a site, server, or an empty cell for all"),
                                 cell, std::to_string(m_workers.count - 1));
            }
            (name == "to" ? row.endpoints.second : row.endpoints.first) = *selector;
            return {};
        }
        const std::optional<double> value = parseNumber(cell, column->minimum, column->maximum);
        if (!value) {
            return lineError(GOSSIP_TEXT("%1, line %2: %3 is not valid; the valid range is %4"), name + " = " + cell,
                             column->range);
        }
        if (const auto place = std::size_t(column - kNumberColumns.begin()); place < row.values.size()) {
            row.values[place] = value;
        } else {
            row.timeS = *value;
        }
        return {};
    }

    template <class Number>
    static std::optional<Number> parseNumber(const std::string& cell, Number least, Number most)
    {
        Number value{};
        const char* const last = cell.data() + cell.size();
        const auto [end, failure] = std::from_chars(cell.data(), last, value);
        return failure == std::errc() && end == last && value >= least && value <= most ? std::optional(value)
                                                                                        : std::nullopt;
    }

    [[nodiscard]] std::optional<int> parseSelector(const std::string& cell) const
    {
        const auto& names = m_workers.names;
        const auto& groups = m_workers.groups;
        if (const auto name = std::find(names.begin(), names.end(), cell); name != names.end()) {
            return int(name - names.begin());
        }
        const auto group =
            std::find_if(groups.begin(), groups.end(), [&cell](const auto& each) { return each.first == cell; });
        if (group != groups.end()) {
            return NetworkTrace::kAnyNode - 1 - int(group - groups.begin());
        }
        return cell == "server" ? m_workers.count : parseNumber(cell, 0, m_workers.count - 1);
    }

    const WorkersSpec& m_workers;
    std::string m_key;
    Cells m_allowed;
    Cells m_heading;
    int m_line = 0;
    NetworkTrace::Table m_table;
};

}  // namespace

Result<NetworkTrace> NetworkTrace::read(const Scenario& scenario)
{
    const Cells trace = {"time_s", "from", "to", "latency_ms", "jitter_ms", "bandwidth_mbps", "loss"};
    const TraceSpec& given = scenario.traces;
    Result<Table> matrix =
        TraceTableReader(scenario.workers, "network.matrix", {trace.begin() + 1, trace.end()}).read(given.matrix);
    Result<Table> lines = TraceTableReader(scenario.workers, "network.trace", trace).read(given.networkTrace);
    Result<Table> speeds =
        TraceTableReader(scenario.workers, "workers.trace", {"time_s", "worker", "speed"}).read(given.workerTrace);
    if (!matrix || !lines || !speeds) {
        return (!matrix ? matrix : !lines ? lines : speeds).error();
    }
    NetworkTrace measured;
    measured.m_defaults = scenario.network;
    measured.m_groups = scenario.groupOfWorker();
    measured.m_matrix = std::move(*matrix);
    measured.m_linkTrace = std::move(*lines);
    measured.m_speeds = std::move(*speeds);
    return measured;
}

std::array<int, 3> NetworkTrace::selectorsFor(int node) const
{
    const int group = std::size_t(node) < m_groups.size() ? m_groups[std::size_t(node)] : -1;
    return {kAnyNode, kAnyNode - 1 - group, node};  // A node without a group yields kAnyNode twice.
}

void NetworkTrace::overlay(Values& values, const Table& table, int from, int to, double timeS) const
{
    constexpr std::array<std::pair<std::size_t, std::size_t>, 9> kWidestFirst = {
        {{0, 0}, {0, 1}, {1, 0}, {1, 1}, {0, 2}, {2, 0}, {1, 2}, {2, 1}, {2, 2}}};
    const auto haveBegun = [&](Table::const_iterator rows) {
        return rows != table.end() && rows->second.begin()->first <= timeS;
    };
    const auto senders = selectorsFor(from);
    const auto receivers = selectorsFor(to);
    for (const auto& [sender, receiver] : kWidestFirst) {
        if ((sender > 0 && senders[sender] == kAnyNode) || (receiver > 0 && receivers[receiver] == kAnyNode)) {
            continue;
        }
        auto rows = table.find({senders[sender], receivers[receiver]});
        rows = haveBegun(rows) ? rows : table.find({receivers[receiver], senders[sender]});
        if (haveBegun(rows)) {
            overlayValues(values, std::prev(rows->second.upper_bound(timeS))->second);
        }
    }
}

NetworkSpec NetworkTrace::link(int from, int to, double timeS) const
{
    Values values;
    overlay(values, m_matrix, from, to, timeS);
    overlay(values, m_linkTrace, from, to, timeS);
    NetworkSpec spec = m_defaults;
    spec.latencyMs = values[0].value_or(spec.latencyMs);
    spec.jitterMs = values[1].value_or(spec.jitterMs);
    spec.bandwidthMbps = values[2].value_or(spec.bandwidthMbps);
    spec.loss = values[3].value_or(spec.loss);
    return spec;
}

double NetworkTrace::speed(int worker, double timeS) const
{
    Values values;
    overlay(values, m_speeds, worker, kAnyNode, timeS);
    return values.back().value_or(1.0);
}

}  // namespace gossip
