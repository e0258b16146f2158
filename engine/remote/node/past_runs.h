// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <cstdint>
#include <string>
#include <vector>

namespace gossip::remote {

/// The ids of the runs that a node knows to be over, kept in a file. A signature does not expire, so without them any
/// member could start an old run again by sending its manifest to a node that has restarted.
class PastRuns {
public:
    /// A missing or damaged file counts as empty.
    explicit PastRuns(std::string path);

    [[nodiscard]] bool contains(std::uint64_t run) const;
    /// If the file cannot be written, the runs are remembered only until the process ends.
    void add(const std::vector<std::uint64_t>& runs);

private:
    std::string m_path;
    std::vector<std::uint64_t> m_runs;  ///< The oldest first.
};

}  // namespace gossip::remote
