// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/time_left.h"

#include <algorithm>

namespace gossip {

namespace {

constexpr double kMinObservationS = 1.0;  // The first moments of a run are not representative.

}  // namespace

double shareDone(const StopSpec& stop, const RunStatus& now)
{
    double share = 0.0;
    const auto consider = [&share](double done, double limit) {
        if (limit > 0.0) {
            share = std::max(share, done / limit);
        }
    };
    consider(now.epochs, stop.epochs);
    consider(now.timeS, stop.seconds);
    consider(double(now.steps), double(stop.steps));
    return std::min(1.0, share);
}

void TimeLeft::update(const RunStatus& now, Clock::time_point at)
{
    m_now = {now.epochs, now.timeS, double(now.steps)};
    if (!m_first) {
        m_first = m_now;
    } else if (now.state == RunState::running) {
        m_passedS += std::chrono::duration<double>(at - m_at).count();
    }
    m_at = at;
}

std::optional<double> TimeLeft::seconds() const
{
    if (!m_first || m_passedS < kMinObservationS) {
        return std::nullopt;
    }
    std::optional<double> left;
    const auto consider = [&](double limit, double done, double before) {
        if (limit > 0.0 && done > before) {
            const double seconds = m_passedS * std::max(0.0, limit - done) / (done - before);
            left = std::min(left.value_or(seconds), seconds);
        }
    };
    consider(m_stop.epochs, m_now.epochs, m_first->epochs);
    consider(m_stop.seconds, m_now.timeS, m_first->timeS);
    consider(double(m_stop.steps), m_now.steps, m_first->steps);
    return left;
}

}  // namespace gossip
