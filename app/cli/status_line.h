// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <chrono>
#include <optional>
#include <string>

namespace gossip::cli {

/// Shows progress on stderr. On a terminal it is one line that is rewritten in place; otherwise a new line is printed
/// every few seconds. Not thread-safe.
class StatusLine {
public:
    explicit StatusLine(bool terminal) : m_terminal(terminal) {}
    [[nodiscard]] bool onTerminal() const { return m_terminal; }

    /// Updates the status. The update is skipped if the previous one is too recent, unless \p force is set.
    void show(const std::string& line, bool force = false);
    /// Prints a permanent line.
    void printLine(const std::string& line);
    /// Erases the status line on a terminal, so that further output starts on a clean line.
    void clear();

private:
    bool m_terminal;
    std::optional<std::chrono::steady_clock::time_point> m_lastShown;
};

}  // namespace gossip::cli
