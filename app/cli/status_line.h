// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cli/common/signals.h"

#include <chrono>
#include <optional>
#include <string>

namespace gossip::cli {

/// Shows progress on stderr. On a terminal it is one line that is rewritten in place; otherwise a new line is printed
/// every few seconds. Not thread-safe.
class StatusLine {
public:
    /// \param quiet  If true, nothing is shown.
    explicit StatusLine(bool quiet) : m_isQuiet(quiet) {}

    /// Updates the status. The update is skipped if the previous one is too recent.
    void show(const std::string& line);
    /// Prints a permanent line.
    void printLine(const std::string& line);
    /// Says that the work is stopping, and shows nothing after that.
    void showStopping();
    /// Erases the status line on a terminal, so that further output starts on a clean line.
    void clear();

private:
    bool m_isQuiet;
    bool m_isTerminal = isStderrTerminal();
    std::optional<std::chrono::steady_clock::time_point> m_lastShown;
};

}  // namespace gossip::cli
