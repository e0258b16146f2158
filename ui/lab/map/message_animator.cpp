// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/lab/map/message_animator.h"

#include <algorithm>

namespace gossip::ui {

namespace {

constexpr double kDotSpacingS = 0.55;        // Between two dots on one link, in one direction.
constexpr std::size_t kMaxDotsPerBatch = 4;  // Spreads the dots of many workers over time.

}  // namespace

void MessageAnimator::add(const std::vector<MessageTrace>& traces, double nowS)
{
    // A batch is in the order of the senders, so taking its first messages would favor the first workers. An even
    // sample is considered instead. It has up to four candidates per new dot, because the checks below reject some.
    const std::size_t stride = traces.size() / (4 * kMaxDotsPerBatch) + 1;
    const std::size_t limit = std::min(kMaxDots, m_dots.size() + kMaxDotsPerBatch);
    for (std::size_t i = 0; i < traces.size(); ++i) {
        const MessageTrace& trace = traces[i];
        const auto known = std::ranges::find(m_dots, trace.id, [](const Dot& dot) { return dot.trace.id; });
        if (known != m_dots.end()) {
            known->trace = trace;
            continue;
        }
        // A message is reported when it is sent and again when it ends. Its delivery must not start a second dot.
        const bool isCandidate = i % stride == 0 && trace.status != MessageStatus::delivered;
        if (isCandidate && m_dots.size() < limit && hasRoomFor(trace, nowS)) {
            m_dots.push_back({.trace = trace, .startS = nowS});
        }
    }
}

bool MessageAnimator::hasRoomFor(const MessageTrace& trace, double nowS) const
{
    return std::ranges::none_of(m_dots, [&](const Dot& dot) {
        return dot.trace.from == trace.from && dot.trace.to == trace.to && nowS - dot.startS < kDotSpacingS;
    });
}

void MessageAnimator::advance(double nowS)
{
    for (Dot& dot : m_dots) {
        dot.progress = (nowS - dot.startS) / std::max(kMinFlightS, dot.trace.arrivesS - dot.trace.sentS);
    }
    std::erase_if(m_dots, [](const Dot& dot) { return dot.progress >= 1.0; });
}

}  // namespace gossip::ui
