// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/remote/session/wire_messages.h"

#include <algorithm>
#include <map>
#include <utility>

namespace gossip::remote {

/// One round of requests to other processes, with their replies. Any message may be lost, so each request is repeated
/// until it is answered or withdrawn, and answering it twice must do no harm.
/// Threading: one thread at a time.
template <class Reply>
class PendingRequests {
public:
    /// The delay before a repetition starts at \p firstDelayS seconds, and doubles up to \p maxDelayS.
    PendingRequests(double firstDelayS, double maxDelayS) : m_firstDelayS(firstDelayS), m_maxDelayS(maxDelayS) {}

    /// Adds a request, unless \p to has one pending or has replied.
    void ask(ProcessId to, Payload payload, MessageBody body = {})
    {
        if (!m_replies.contains(to)) {
            m_pending.try_emplace(to, Request{std::move(payload), std::move(body), m_firstDelayS});
        }
    }
    /// Stops waiting for the processes of which \p isGone is true. If one is asked again, the request is sent at once.
    void withdrawIf(const auto& isGone)
    {
        std::erase_if(m_pending, [&](const auto& each) { return isGone(each.first); });
    }
    /// Sends the requests that are due at \p nowS, a time of transport::steadyS().
    void sendDue(MessageSender& sender, double nowS)
    {
        for (auto& [to, request] : m_pending) {
            if (nowS >= request.dueS) {
                const transport::Lane lane = request.body ? transport::Lane::bulk : transport::Lane::control;
                sender.send(to, request.payload, lane, request.body);
                request.dueS = nowS + request.delayS;
                request.delayS = std::min(2.0 * request.delayS, m_maxDelayS);
            }
        }
    }
    /// Keeps the first reply of each process. The caller checks that \p from may reply, and that it replies to this
    /// round.
    void accept(ProcessId from, Reply reply)
    {
        m_pending.erase(from);
        m_replies.try_emplace(from, std::move(reply));
    }

    [[nodiscard]] bool isComplete() const { return m_pending.empty(); }
    [[nodiscard]] const std::map<ProcessId, Reply>& replies() const { return m_replies; }

private:
    struct Request {
        Payload payload;
        MessageBody body;
        double delayS = 0.0;
        double dueS = 0.0;
    };

    double m_firstDelayS;
    double m_maxDelayS;
    std::map<ProcessId, Request> m_pending;
    std::map<ProcessId, Reply> m_replies;
};

}  // namespace gossip::remote
