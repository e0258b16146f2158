// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/result.h>
#include <gossip/scenario.h>

#include <array>
#include <map>
#include <optional>
#include <utility>
#include <vector>

namespace gossip {

/// Lines and speeds as a scenario's tables tell them (MeasuredSpec): what is so before anything is disturbed.
///
/// A row names workers, groups, the server or, by an empty cell, everybody; it holds from its time on, and for both
/// directions unless the other has rows, too. An empty value stays as it was. A worker's row wins over its group's,
/// that over everybody's, and the trace over the matrix. Threading: const, safe from every thread.
class Measured {
public:
    /// An error names table, line and column, and what is allowed.
    static Result<Measured> read(const Scenario& scenario);

    [[nodiscard]] bool hasLines() const { return !m_matrix.empty() || !m_lines.empty(); }
    /// \param from, to  nodes, the server behind the workers
    [[nodiscard]] NetworkSpec link(int from, int to, double timeS) const;
    /// Share of the worker's usual speed, up to 1.
    [[nodiscard]] double speed(int worker, double timeS) const;

    using Values = std::array<std::optional<double>, 5>;  ///< latency, jitter, bandwidth, loss, speed
    /// By who is meant (a node, kEverybody, or below that the groups) and from when on.
    using Table = std::map<std::pair<int, int>, std::map<double, Values>>;
    static constexpr int kEverybody = -1;

private:
    [[nodiscard]] std::array<int, 3> callingsOf(int node) const;  ///< from the widest to itself
    void layOver(Values& values, const Table& table, int from, int to, double timeS) const;

    NetworkSpec m_usual;
    std::vector<int> m_groups;  ///< by worker
    Table m_matrix;
    Table m_lines;
    Table m_speeds;
};

}  // namespace gossip
