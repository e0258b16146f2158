// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/archive.h"
#include "engine/core/mutex.h"
#include "engine/remote/session/pending_requests.h"
#include "engine/remote/session/wire_messages.h"

#include <cstdint>
#include <map>
#include <optional>
#include <string>

namespace gossip::remote {

/// Returns a hash by which nodes confirm that they hold the same model file.
std::string hashOfModel(const std::string& onnx);

/// Says where a node keeps the result of the last run that it finished.
struct StoredResult {
    std::uint64_t run = 0;
    std::uint64_t serial = 0;
    std::string runFolder;  ///< Relative to the node's folder.
    std::string modelHash;  ///< hashOfModel() of the model that the node hands out, or empty if there is none.

    void serialize(Archive& archive) { archive(run, serial, runFolder, modelHash); }
};

/// Both ends of fetching a result. A node answers from its disk, so the result outlives restarts. A client asks all
/// nodes what they have, and then one of them for the model.
/// Threading: thread-safe; only handleMessage() and tick() send.
class ResultExchange {
public:
    /// A node's answer.
    struct Offer {
        std::uint64_t run = 0;  ///< 0 if the node has no result.
        ResultReply reply;
        MessageBody model;
    };

    /// For nodes: serves the result that is recorded in \p nodeFolder, if there is one.
    void open(const std::string& nodeFolder);
    /// For nodes: records on disk that \p runFolder holds the result of a run, and serves it from now on. Of a model
    /// with a backbone, only the head is served.
    Result<void> store(std::uint64_t run, std::uint64_t serial, const std::string& runFolder, bool sharesModel);

    /// For clients: forgets all answers and asks the connected nodes, or only \p modelFrom including its model.
    void request(std::optional<ProcessId> modelFrom = {}, std::uint64_t modelBytes = 0);
    void stopRequesting();
    [[nodiscard]] std::map<ProcessId, Offer> offers() const;
    /// Returns true if every connected node that was asked has answered.
    [[nodiscard]] bool isAnswered() const;
    [[nodiscard]] std::size_t maxBodyBytes() const;

    /// Handles a ResultRequest or ResultReply. Returns the reason for rejecting it, or null.
    RejectReason handleMessage(transport::Wire& wire, const transport::PeerInfo& from, const Envelope& envelope,
                               const MessageBody& body);
    /// Sends the requests that are due.
    void tick(transport::Wire& wire, const std::map<ProcessId, transport::PeerInfo>& peers);

private:
    void answer(transport::Wire& wire, ProcessId to, const ResultRequest& request) GOSSIP_REQUIRES(m_mutex);

    mutable Mutex m_mutex;
    std::string m_folder GOSSIP_GUARDED_BY(m_mutex);
    StoredResult m_stored GOSSIP_GUARDED_BY(m_mutex);
    std::weak_ptr<const std::string> m_queuedModel GOSSIP_GUARDED_BY(m_mutex);

    struct Request {
        std::optional<ProcessId> modelFrom;
        std::uint64_t modelBytes = 0;
        bool isAnswered = false;  ///< As of the last tick(), which knows the connected nodes.
        PendingRequests<Offer> offers{0.5, 60.0};
    };
    std::optional<Request> m_request GOSSIP_GUARDED_BY(m_mutex);
};

}  // namespace gossip::remote
