// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/node/past_runs.h"

#include "engine/core/system/files.h"

#include <algorithm>
#include <sstream>
#include <utility>

namespace gossip::remote {

namespace {

constexpr std::size_t kMaxPastRuns = 10000;

}  // namespace

PastRuns::PastRuns(std::string path) : m_path(std::move(path))
{
    constexpr std::size_t kMaxLineBytes = 21;
    std::istringstream lines(platform::readFile(m_path, kMaxPastRuns * kMaxLineBytes).value_or(""));
    for (std::uint64_t run = 0; lines >> run;) {
        m_runs.push_back(run);
    }
}

bool PastRuns::contains(std::uint64_t run) const
{
    return std::ranges::count(m_runs, run) > 0;
}

void PastRuns::add(const std::vector<std::uint64_t>& runs)
{
    const std::size_t known = m_runs.size();
    for (const std::uint64_t run : runs) {
        if (!contains(run)) {
            m_runs.push_back(run);
        }
    }
    if (m_runs.size() == known) {
        return;
    }
    m_runs.erase(m_runs.begin(), m_runs.end() - std::ptrdiff_t(std::min(m_runs.size(), kMaxPastRuns)));
    std::string text;
    for (const std::uint64_t run : m_runs) {
        text += std::to_string(run) + "\n";
    }
    (void)platform::writeFileAtomically(m_path, text);
}

}  // namespace gossip::remote
