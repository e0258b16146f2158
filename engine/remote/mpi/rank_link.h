// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <string>
#include <vector>

namespace gossip {

/// Carries bytes between the ranks, which are the processes of one job on a compute cluster. Nothing is lost, and the
/// messages of one sender arrive in order. There are no errors, because a failure ends the whole job. The MPI module
/// implements this interface, so that no program has to link MPI.
///
/// Threading: use only on the thread that created the link.
class RankLink {
public:
    /// Blocks until all ranks have destroyed their links. Messages that arrive meanwhile are dropped.
    virtual ~RankLink() = default;

    [[nodiscard]] virtual int rank() const = 0;  ///< From 0 to size() - 1.
    [[nodiscard]] virtual int size() const = 0;
    /// Sends to any rank, including this one, without blocking. \p bytes must not be empty.
    virtual void send(int to, std::string bytes) = 0;
    /// Advances all transfers and returns the messages that have arrived. Does not block.
    virtual std::vector<std::string> receive() = 0;
    /// Returns true while a transfer is under way, which only calls of receive() complete.
    [[nodiscard]] virtual bool isBusy() const = 0;
    /// Returns true once receive() has learned that some rank is destroying its link.
    [[nodiscard]] virtual bool isClosing() const = 0;
    /// Blocks until all ranks have called it, and returns their texts by rank.
    virtual std::vector<std::string> allGather(const std::string& own) = 0;
};

}  // namespace gossip
