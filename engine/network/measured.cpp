// SPDX-License-Identifier: GPL-3.0-or-later
#include "network/measured.h"

#include <gossip/text.h>
#include <gossip/utf8.h>

#include <algorithm>
#include <charconv>
#include <string>

namespace gossip {

namespace {

using Cells = std::vector<std::string>;

struct NumberColumn {
    const char* name;
    double least;
    double most;
    const char* range;
};
/// As Measured::Values, and the time. A line that loses everything is a cut, which is a fault.
constexpr std::array<NumberColumn, 6> kNumberColumns = {{{"latency_ms", 0.0, 6e4, "0–60000"},
                                                         {"jitter_ms", 0.0, 6e4, "0–60000"},
                                                         {"bandwidth_mbps", 0.001, 1e6, "0.001–1000000"},
                                                         {"loss", 0.0, 0.99, "0–0.99"},
                                                         {"speed", 0.01, 1.0, "0.01–1"},
                                                         {"time_s", 0.0, 1e7, "0–10000000"}}};

Cells cellsOf(const std::string& line)
{
    Cells cells(1);
    bool isQuoted = false;
    for (const char c : line) {
        if (c == '"') {
            isQuoted = !isQuoted;
        } else if (c == ',' && !isQuoted) {
            cells.emplace_back();
        } else {
            cells.back() += c;
        }
    }
    for (std::string& cell : cells) {
        cell.erase(cell.find_last_not_of(' ') + 1).erase(0, cell.find_first_not_of(' '));
    }
    return cells;
}

void takeGiven(Measured::Values& values, const Measured::Values& given)
{
    std::transform(given.begin(), given.end(), values.begin(), values.begin(),
                   [](auto newer, auto older) { return newer ? newer : older; });
}

class MeasuredReader {
public:
    MeasuredReader(const WorkersSpec& workers, std::string key, Cells columns)
        : m_workers(workers),
          m_key(std::move(key)),
          m_allowed(std::move(columns))
    {}

    Result<Measured::Table> read(const std::vector<std::string>& lines)
    {
        for (const std::string& line : lines) {
            if (Result<void> taken = ++m_line == 1 ? takeHeading(cellsOf(line)) : takeRow(cellsOf(line)); !taken) {
                return taken.error();
            }
        }
        for (auto& [who, rows] : m_table) {
            Measured::Values sofar;
            for (auto& [timeS, values] : rows) {
                takeGiven(sofar, values);
                values = sofar;
            }
        }
        return std::move(m_table);
    }

private:
    struct Row {
        std::pair<int, int> who = {Measured::kEverybody, Measured::kEverybody};
        double timeS = 0.0;
        Measured::Values values;
    };

    [[nodiscard]] Error refuse(const char* sentence, const std::string& cell, const std::string& allowed) const
    {
        return error(sentence, {m_key, std::to_string(m_line), shortened(cell, 40), allowed});
    }

    Result<void> takeHeading(Cells cells)
    {
        for (const std::string& name : cells) {
            if (std::count(m_allowed.begin(), m_allowed.end(), name) != std::count(cells.begin(), cells.end(), name)) {
                return refuse(GOSSIP_TEXT("%1, line %2: the column \"%3\" is not known, or is there twice; allowed, "
                                          "with commas between: %4"),
                              name, namedList(m_allowed));
            }
        }
        m_heading = std::move(cells);
        return {};
    }

    Result<void> takeRow(const Cells& cells)
    {
        if (std::all_of(cells.begin(), cells.end(), [](const std::string& cell) { return cell.empty(); })) {
            return {};
        }
        if (cells.size() != m_heading.size()) {
            return refuse(GOSSIP_TEXT("%1, line %2: there are %3 cells; allowed: %4, as in the first line"),
                          std::to_string(cells.size()), std::to_string(m_heading.size()));
        }
        Row row;
        for (std::size_t i = 0; i < cells.size(); ++i) {
            if (Result<void> taken = cells[i].empty() ? Result<void>() : takeCell(m_heading[i], cells[i], row);
                !taken) {
                return taken;
            }
        }
        takeGiven(m_table[row.who][row.timeS], row.values);
        return {};
    }

    Result<void> takeCell(const std::string& name, const std::string& cell, Row& row) const
    {
        const auto* column = std::find_if(kNumberColumns.begin(), kNumberColumns.end(),
                                          [&name](const NumberColumn& each) { return name == each.name; });
        if (column == kNumberColumns.end()) {
            const std::optional<int> who = calledBy(cell);
            if (!who) {
                return refuse(GOSSIP_TEXT("%1, line %2: nobody is called \"%3\"; allowed: a worker's name or number (0 "
                                          "to %4), a group, server, or nothing for all"),
                              cell, std::to_string(m_workers.count - 1));
            }
            (name == "to" ? row.who.second : row.who.first) = *who;
            return {};
        }
        const std::optional<double> value = numberIn(cell, column->least, column->most);
        if (!value) {
            return refuse(GOSSIP_TEXT("%1, line %2: %3 is not allowed; allowed: %4"), name + " = " + cell,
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
    static std::optional<Number> numberIn(const std::string& cell, Number least, Number most)
    {
        Number value{};
        const char* const last = cell.data() + cell.size();
        const auto [end, failure] = std::from_chars(cell.data(), last, value);
        return failure == std::errc() && end == last && value >= least && value <= most ? std::optional(value)
                                                                                        : std::nullopt;
    }

    [[nodiscard]] std::optional<int> calledBy(const std::string& cell) const
    {
        const auto& names = m_workers.names;
        const auto& groups = m_workers.groups;
        if (const auto name = std::find(names.begin(), names.end(), cell); name != names.end()) {
            return int(name - names.begin());
        }
        const auto group =
            std::find_if(groups.begin(), groups.end(), [&cell](const auto& each) { return each.first == cell; });
        if (group != groups.end()) {
            return Measured::kEverybody - 1 - int(group - groups.begin());
        }
        return cell == "server" ? m_workers.count : numberIn(cell, 0, m_workers.count - 1);
    }

    const WorkersSpec& m_workers;
    std::string m_key;
    Cells m_allowed;
    Cells m_heading;
    int m_line = 0;
    Measured::Table m_table;
};

}  // namespace

Result<Measured> Measured::read(const Scenario& scenario)
{
    const Cells trace = {"time_s", "from", "to", "latency_ms", "jitter_ms", "bandwidth_mbps", "loss"};
    const MeasuredSpec& given = scenario.measured;
    Result<Table> matrix =
        MeasuredReader(scenario.workers, "network.matrix", {trace.begin() + 1, trace.end()}).read(given.matrix);
    Result<Table> lines = MeasuredReader(scenario.workers, "network.trace", trace).read(given.lines);
    Result<Table> speeds =
        MeasuredReader(scenario.workers, "workers.trace", {"time_s", "worker", "speed"}).read(given.speeds);
    if (!matrix || !lines || !speeds) {
        return (!matrix ? matrix : !lines ? lines : speeds).error();
    }
    Measured measured;
    measured.m_usual = scenario.network;
    measured.m_groups = scenario.groupOfWorker();
    measured.m_matrix = std::move(*matrix);
    measured.m_lines = std::move(*lines);
    measured.m_speeds = std::move(*speeds);
    return measured;
}

std::array<int, 3> Measured::callingsOf(int node) const
{
    const int group = std::size_t(node) < m_groups.size() ? m_groups[std::size_t(node)] : -1;
    return {kEverybody, kEverybody - 1 - group, node};  // of no group: everybody again
}

void Measured::layOver(Values& values, const Table& table, int from, int to, double timeS) const
{
    constexpr std::array<std::pair<std::size_t, std::size_t>, 9> kWidestFirst = {
        {{0, 0}, {0, 1}, {1, 0}, {1, 1}, {0, 2}, {2, 0}, {1, 2}, {2, 1}, {2, 2}}};
    const auto haveBegun = [&](Table::const_iterator rows) {
        return rows != table.end() && rows->second.begin()->first <= timeS;
    };
    const auto senders = callingsOf(from);
    const auto receivers = callingsOf(to);
    for (const auto& [sender, receiver] : kWidestFirst) {
        if ((sender > 0 && senders[sender] == kEverybody) || (receiver > 0 && receivers[receiver] == kEverybody)) {
            continue;
        }
        auto rows = table.find({senders[sender], receivers[receiver]});
        rows = haveBegun(rows) ? rows : table.find({receivers[receiver], senders[sender]});
        if (haveBegun(rows)) {
            takeGiven(values, std::prev(rows->second.upper_bound(timeS))->second);
        }
    }
}

NetworkSpec Measured::link(int from, int to, double timeS) const
{
    Values values;
    layOver(values, m_matrix, from, to, timeS);
    layOver(values, m_lines, from, to, timeS);
    NetworkSpec spec = m_usual;
    spec.latencyMs = values[0].value_or(spec.latencyMs);
    spec.jitterMs = values[1].value_or(spec.jitterMs);
    spec.bandwidthMbps = values[2].value_or(spec.bandwidthMbps);
    spec.loss = values[3].value_or(spec.loss);
    return spec;
}

double Measured::speed(int worker, double timeS) const
{
    Values values;
    layOver(values, m_speeds, worker, kEverybody, timeS);
    return values.back().value_or(1.0);
}

}  // namespace gossip
