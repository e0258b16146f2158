// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/status_line.h"

#include <cstdio>

namespace gossip::cli {
namespace {

constexpr std::chrono::milliseconds kTerminalRefreshInterval{200};
constexpr std::chrono::milliseconds kLogLineInterval{5000};
constexpr const char* kEraseRestOfLine = "\x1b[K";

}  // namespace

void StatusLine::show(const std::string& line)
{
    const auto now = std::chrono::steady_clock::now();
    const auto interval = m_isTerminal ? kTerminalRefreshInterval : kLogLineInterval;
    const bool isTooSoon = m_lastShown && now - *m_lastShown < interval;
    if (m_isQuiet || isTooSoon) {
        return;
    }
    m_lastShown = now;
    if (m_isTerminal) {
        std::fputs(("\r" + line + kEraseRestOfLine).c_str(), stderr);
    } else {
        std::fputs((line + "\n").c_str(), stderr);
    }
    std::fflush(stderr);
}

void StatusLine::printLine(const std::string& line)
{
    if (m_isQuiet) {
        return;
    }
    clear();
    std::fputs((line + "\n").c_str(), stderr);
    if (m_isTerminal) {
        m_lastShown.reset();  // Lets the next show() redraw the status line immediately.
    }
}

void StatusLine::showStopping()
{
    printLine("Stopping; press Ctrl-C again to exit without saving");
    m_isQuiet = true;
}

void StatusLine::clear()
{
    if (m_isTerminal && m_lastShown) {
        std::fprintf(stderr, "\r%s", kEraseRestOfLine);
    }
}

}  // namespace gossip::cli
