// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/run/map/message_animator.h"

#include "ui/plot_layout/axis_steps.h"

#include <algorithm>
#include <cmath>

namespace gossip::ui {
namespace {

constexpr double kRateWindowS = 1.0;  // Length of the window over which the message rate is measured.
constexpr std::size_t kMaxSkipped = 65536;

}  // namespace

void MessageAnimator::add(const std::vector<gossip::MessageTrace>& traces, double nowS)
{
    adjustSamplingForBurst(traces);
    for (const gossip::MessageTrace& trace : traces) {
        const auto known = std::find_if(m_messages.begin(), m_messages.end(),
                                        [&](const AnimatedMessage& message) { return message.trace.id == trace.id; });
        if (known != m_messages.end()) {
            known->trace = trace;
            known->marker = markerOf(*known);
            continue;
        }
        if (m_skipped.contains(trace.id)) {
            if (trace.status != gossip::MessageStatus::inFlight) {
                m_skipped.erase(trace.id);
            }
            continue;
        }
        launch(trace, nowS);
    }
    adjustSampling(nowS);
}

void MessageAnimator::adjustSamplingForBurst(const std::vector<gossip::MessageTrace>& traces)
{
    std::unordered_set<std::uint64_t> known;
    for (const AnimatedMessage& message : m_messages) {
        known.insert(message.trace.id);
    }
    std::unordered_set<std::uint64_t> fresh;
    for (const gossip::MessageTrace& trace : traces) {
        if (!known.contains(trace.id) && !m_skipped.contains(trace.id)) {
            fresh.insert(trace.id);
        }
    }
    if (fresh.size() / m_samplingInterval + m_messages.size() <= kMaxAnimated) {
        return;
    }
    // In a burst, do not wait for the measured rate: the first messages would be shown and the rest dropped.
    const double wanted = double(fresh.size() + m_messages.size()) / double(kMaxAnimated);
    m_samplingInterval = std::max(m_samplingInterval, std::uint64_t(std::llround(niceStep(wanted))));
}

void MessageAnimator::launch(const gossip::MessageTrace& trace, double nowS)
{
    const double durationS = std::max(kMinDurationS, trace.arrivesS - trace.sentS);
    const bool answer = classifyAsReply(trace);
    m_windowDurationSumS += durationS;
    if (m_counter++ % m_samplingInterval != 0 || m_messages.size() >= kMaxAnimated) {
        if (m_skipped.size() >= kMaxSkipped) {
            m_skipped.clear();
        }
        if (trace.status == gossip::MessageStatus::inFlight) {
            m_skipped.insert(trace.id);
        }
        return;
    }
    AnimatedMessage message;
    message.trace = trace;
    message.startS = nowS;
    message.durationS = durationS;
    message.isReply = answer;
    message.sentAtStep = stepsOf(trace.from);
    message.marker = markerOf(message);
    m_messages.push_back(message);
}

void MessageAnimator::adjustSampling(double nowS)
{
    if (nowS - m_windowStartS < kRateWindowS) {
        return;
    }
    const double lengthS = nowS - m_windowStartS;
    const double inFlight = m_windowDurationSumS / lengthS;  // Little's law: rate × mean duration
    // Sample one step more densely only if that leaves a margin, so that the header note does not flicker.
    const double wanted = inFlight / kMaxAnimated;
    if (wanted > double(m_samplingInterval)) {
        m_samplingInterval = std::uint64_t(std::llround(niceStep(wanted)));
    } else if (m_samplingInterval > 1 && wanted * 1.25 <= niceStepBelow(double(m_samplingInterval) * 0.9)) {
        m_samplingInterval = std::uint64_t(std::max(1.0, std::round(niceStepBelow(double(m_samplingInterval) * 0.9))));
    }
    m_windowStartS = nowS;
    m_windowDurationSumS = 0.0;
}

void MessageAnimator::advance(double nowS)
{
    for (AnimatedMessage& message : m_messages) {
        advanceMessage(message, nowS);
    }
    std::erase_if(m_messages, [&](const AnimatedMessage& message) {
        switch (message.phase) {
        case AnimatedMessage::Phase::flying:
            return false;
        case AnimatedMessage::Phase::waiting:
            return nowS - message.phaseStartS > kFateTimeoutS;
        case AnimatedMessage::Phase::arrived:
            return nowS - message.phaseStartS > kArrivalS;
        default:
            return nowS - message.phaseStartS > kFadeS;
        }
    });
}

void MessageAnimator::advanceMessage(AnimatedMessage& message, double nowS) const
{
    if (message.phase != AnimatedMessage::Phase::flying && message.phase != AnimatedMessage::Phase::waiting) {
        return;
    }
    const auto enter = [&](AnimatedMessage::Phase phase) {
        if (message.phase == phase) {
            return;
        }
        message.phase = phase;
        message.phaseStartS = nowS;
    };
    message.progress = std::clamp((nowS - message.startS) / message.durationS, 0.0, 1.0);
    if (message.trace.status == gossip::MessageStatus::lost && message.progress >= kLostAtProgress) {
        return enter(AnimatedMessage::Phase::lost);
    }
    if (message.progress < 1.0) {
        return;
    }
    if (message.trace.status == gossip::MessageStatus::delivered) {
        enter(AnimatedMessage::Phase::arrived);
    } else if (message.trace.status == gossip::MessageStatus::rejected) {
        enter(AnimatedMessage::Phase::rejected);
    } else {
        enter(AnimatedMessage::Phase::waiting);
    }
}

void MessageAnimator::setSteps(const std::vector<gossip::WorkerStatus>& workers)
{
    m_steps.clear();
    for (const gossip::WorkerStatus& worker : workers) {
        m_steps.push_back(worker.steps);
    }
    for (AnimatedMessage& message : m_messages) {
        message.marker = markerOf(message);
    }
}

std::uint64_t MessageAnimator::stepsOf(int node) const
{
    return std::size_t(node) < m_steps.size() ? m_steps[std::size_t(node)] : 0;
}

/// Returns true if the message is a reply. Also records every request, whether it is shown or not.
bool MessageAnimator::classifyAsReply(const gossip::MessageTrace& trace)
{
    if (trace.request) {
        m_pendingRequests.insert({trace.from, trace.to});
        return false;
    }
    return m_pendingRequests.erase({trace.to, trace.from}) > 0 || trace.from == m_server;
}

MessageMarker MessageAnimator::markerOf(const AnimatedMessage& message) const
{
    const gossip::MessageTrace& trace = message.trace;
    if (trace.request || trace.to == m_server) {
        return MessageMarker::request;
    }
    if (message.isReply) {
        return MessageMarker::reply;
    }
    // A model in flight ages with every step of its sender. After arrival, the engine reports its age.
    const bool onTheWay = trace.status == gossip::MessageStatus::inFlight;
    const std::uint64_t age =
        onTheWay ? stepsOf(trace.from) - std::min(message.sentAtStep, stepsOf(trace.from)) : trace.ageSteps;
    if (age >= kStaleSteps) {
        return MessageMarker::stale;
    }
    return trace.resent || trace.arrivesS - trace.sentS >= kLateS ? MessageMarker::late : MessageMarker::model;
}

void MessageAnimator::clear()
{
    const int server = m_server;
    *this = MessageAnimator();
    m_server = server;
}

}  // namespace gossip::ui
