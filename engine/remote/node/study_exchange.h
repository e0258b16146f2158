// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/archive.h"
#include "engine/core/mutex.h"
#include "engine/remote/session/wire_messages.h"

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace gossip::remote {

/// The body of the reply to StudyQuestion::describe.
struct RunDescription {
    std::string study;  ///< The study.json of a study that has only this site, and no results or warnings.
    bool hasWarnings = false;
    bool losesMessages = false;
    std::uint64_t bytesSent = 0;
    std::string model = {};  ///< As ONNX, without its backbone. Empty if the run keeps it from observers.

    void serialize(Archive& archive) { archive(study, hasWarnings, losesMessages, bytesSent, model); }
};

/// Returns the warning that most of the models which \p site sent in a run did not arrive.
LocalizedText lostMessagesWarning(const std::string& site);

/// Carries the requests of a study to the nodes, and their replies back. A request is repeated until it is answered, so
/// any message may be lost.
/// Threading: thread-safe; only tick() sends.
class StudyExchange {
public:
    /// A request with the process at the other end.
    struct Call {
        transport::PeerInfo peer;
        std::uint64_t run = 0;
        StudyRequest request;
        MessageBody body = {};
    };
    struct Answer {
        LocalizedText problem;  ///< Empty if the node has done what was asked.
        MessageBody body = {};
    };
    struct Progress {
        std::optional<Answer> answer = {};
        double heardS = 0.0;  ///< When the node was last connected, as a time of transport::steadyS().
    };

    /// For clients: replaces the outstanding requests.
    void ask(std::vector<Call> calls);
    [[nodiscard]] std::vector<Progress> progress() const;  ///< In the order of ask().

    /// For nodes: returns the unanswered requests, of which only the newest of each member is kept.
    [[nodiscard]] std::vector<Call> questions() const;
    void answer(const Call& question, Answer answer);
    /// For nodes: accepts requests with a body of this size from now on.
    void allowBodyBytes(std::size_t bytes);
    [[nodiscard]] std::size_t maxBodyBytes() const;

    /// Returns the reason for rejecting the request, or null.
    RejectReason handleRequest(Call question);
    void handleReply(ProcessId from, const StudyReply& reply, const MessageBody& body);
    void tick(transport::Wire& wire, const std::map<ProcessId, transport::PeerInfo>& peers);

private:
    struct Outstanding {
        Call call;
        Progress progress;
        double repeatS = 0.0;
        double delayS = 4.0;
    };

    mutable Mutex m_mutex;
    std::vector<Outstanding> m_outstanding GOSSIP_GUARDED_BY(m_mutex);
    std::map<std::string, Call> m_questions GOSSIP_GUARDED_BY(m_mutex);  ///< By member.
    std::vector<std::pair<Call, Answer>> m_unsentAnswers GOSSIP_GUARDED_BY(m_mutex);
    std::size_t m_maxBodyBytes GOSSIP_GUARDED_BY(m_mutex) = 0;
};

}  // namespace gossip::remote
