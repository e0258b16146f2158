// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"
#include "engine/core/spec/scenario.h"

#include <array>
#include <map>
#include <optional>
#include <utility>
#include <vector>

namespace gossip {

/// The link properties and worker speeds given by a scenario's measurement tables (TraceSpec), before any faults are
/// applied.
///
/// A row names workers, groups or the server; an empty cell means all nodes. It applies from its time onward, and in
/// both directions unless the reverse direction has its own rows. An empty value keeps the previous one. A worker's row
/// overrides its group's, which overrides the row for all nodes, and the trace overrides the matrix.
/// Threading: immutable, and therefore thread-safe.
class NetworkTrace {
public:
    /// Parses the scenario's tables. An error names the table, line and column, and the allowed values.
    static Result<NetworkTrace> read(const Scenario& scenario);

    [[nodiscard]] bool hasLinkData() const { return !m_matrix.empty() || !m_linkTrace.empty(); }
    /// Returns the settings of a link at \p timeS.
    /// \param from, to  Node numbers; the server follows the workers.
    [[nodiscard]] NetworkSpec link(int from, int to, double timeS) const;
    /// Returns the worker's speed at \p timeS as a fraction of its normal speed, at most 1.
    [[nodiscard]] double speed(int worker, double timeS) const;

    using Values = std::array<std::optional<double>, 5>;  ///< Latency, jitter, bandwidth, loss, speed.
    /// Rows keyed by (from, to) and then by start time. Each endpoint is a node number, kAnyNode, or a value below
    /// kAnyNode for a group.
    using Table = std::map<std::pair<int, int>, std::map<double, Values>>;
    static constexpr int kAnyNode = -1;

private:
    /// From least to most specific: any node, its group, itself.
    [[nodiscard]] std::array<int, 3> selectorsFor(int node) const;
    void overlay(Values& values, const Table& table, int from, int to, double timeS) const;

    NetworkSpec m_defaults;
    std::vector<int> m_groups;  ///< Group index of each worker.
    Table m_matrix;
    Table m_linkTrace;
    Table m_speeds;
};

}  // namespace gossip
