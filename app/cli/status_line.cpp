// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/status_line.h"

#include <cstdio>

namespace gossip::cli {
namespace {

constexpr std::chrono::milliseconds kTerminalRefreshInterval{200};
constexpr std::chrono::milliseconds kLogLineInterval{5000};

}  // namespace

void StatusLine::show(const std::string& line)
{
    const auto time = std::chrono::steady_clock::now();
    if (m_isQuiet ||
        (m_lastShown && time - *m_lastShown < (m_terminal ? kTerminalRefreshInterval : kLogLineInterval))) {
        return;
    }
    m_lastShown = time;
    std::fputs(m_terminal ? ("\r" + line + "\x1b[K").c_str() : (line + "\n").c_str(), stderr);
    std::fflush(stderr);
}

void StatusLine::printLine(const std::string& line)
{
    if (m_isQuiet) {
        return;
    }
    clear();
    std::fputs((line + "\n").c_str(), stderr);
    if (m_terminal) {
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
    if (m_terminal && m_lastShown) {
        std::fputs("\r\x1b[K", stderr);
    }
}

}  // namespace gossip::cli
