// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/catalog/catalog.h"
#include "engine/core/platform/files.h"
#include "engine/remote/node/multiplexer.h"
#include "engine/remote/node/node.h"
#include "engine/remote/session/wire_messages.h"

#include <QTemporaryDir>
#include <QTest>

#include <list>

namespace gossip::test {

inline constexpr int kWaitMs = 60000;

inline bool always()
{
    return true;
}

inline std::string loopback(int port)
{
    return "127.0.0.1:" + std::to_string(port);
}

/// A PC with a modified program: it sends whatever a test wants, and records all that it receives.
struct Insider {
    explicit Insider(transport::MeshOptions options)
        : board(std::move(*transport::EncryptedMesh::open(std::move(options))))
    {
        board.mesh().maxBodyBytes = 1 << 24;
    }

    void poll()
    {
        for (const remote::Multiplexer::Arrival& arrival : board.receive(0.002)) {
            receivedBytes += arrival.message.header + (arrival.message.body ? *arrival.message.body : "");
            const remote::Envelope envelope = *remote::decodeEnvelope(arrival.message.header);
            newest[envelope.payload.index()] = {envelope, arrival.message.body};
            run = envelope.run != 0 ? envelope.run : run;
        }
    }
    /// Sends to all other processes, including the recorder.
    void send(const transport::WireMessage& message, bool asRecorder = false) const
    {
        for (const auto& [process, peer] : board.peers()) {
            if (peer.key != board.mesh().ownKey()) {
                board.wire(asRecorder)->send(process, transport::Lane::control, message);
            }
        }
    }
    void sendPayload(const remote::Payload& payload, bool asRecorder = false) const
    {
        send({remote::encodeEnvelope({run, payload})}, asRecorder);
    }
    template <class Kind>
    [[nodiscard]] const Kind* latest() const
    {
        const auto found = newest.find(remote::Payload(Kind()).index());
        return found == newest.end() ? nullptr : std::get_if<Kind>(&found->second.first.payload);
    }
    [[nodiscard]] std::size_t connected() const { return board.mesh().connectedPeers().size(); }

    remote::Multiplexer board;
    std::uint64_t run = 0;
    std::string receivedBytes;
    std::map<std::size_t, std::pair<remote::Envelope, remote::MessageBody>> newest;
};

/// Several PCs in this process. Each has its own folder and a free port on the loopback.
struct PcRig {
    [[nodiscard]] NodeOptions optionsOf(const std::string& name) const
    {
        return {.datasets = datasets::builtInSource(),
                .folder = temporary.path().toStdString() + "/" + name,
                .name = name,
                .port = 0,
                .threads = 1};
    }
    /// Makes \p name the leader, with a valid code.
    Node& lead(const std::string& name)
    {
        Node& leader = *(nodes[name] = std::move(*Node::lead(optionsOf(name))));
        leader.invite();
        code = leader.status().code;
        address = loopback(leader.status().port);
        return leader;
    }
    Insider& leadAsInsider(const std::string& name)
    {
        transport::NodeMembership membership = transport::NodeMembership::create();
        membership.add(name, membership.ownKey());
        Insider& leader = insiders.emplace_back(
            transport::MeshOptions{.folder = insiderFolder(), .membership = membership, .port = 0});
        leader.board.mesh().invitation = {membership.ownKey(), transport::steadyS()};
        code = leader.board.mesh().invitation.code().text();
        address = loopback(leader.board.mesh().port());
        return leader;
    }
    /// Returns when the PC is connected or has given up.
    Node& join(const std::string& name, const std::optional<std::string>& typed = {})
    {
        nodes.erase(name);
        Node& node = *(nodes[name] = std::move(*Node::join(optionsOf(name), typed.value_or(code), address)));
        until([&node] {
            const NodeStatus status = node.status();
            return status.needsCode || (status.isConnected && !status.nodes.empty());
        });
        return node;
    }
    Insider& joinAsInsider(const std::string& name)
    {
        Insider& insider = insiders.emplace_back(
            transport::MeshOptions{insiderFolder(),
                                   {transport::NodeMembership::create().secret, {}, address, true},
                                   *transport::JoinCode::parse(code),
                                   name,
                                   0});
        until([&insider] { return insider.connected() > 0; });
        return insider;
    }
    /// It does not exist, so an insider keeps its members only in memory.
    [[nodiscard]] std::string insiderFolder() const { return optionsOf("insider").folder; }
    /// Lets the insiders work until \p isDone returns true. Returns false if that takes too long.
    bool until(const std::function<bool()>& isDone)
    {
        return QTest::qWaitFor([&] { return std::ranges::for_each(insiders, &Insider::poll), isDone(); }, kWaitMs);
    }
    bool untilConnected(const Node& leader, std::size_t pcs)
    {
        return until([&] { return leader.status().connectedNames().size() == pcs; });
    }
    /// Returns true if the audit log of \p name has a line with all of \p words.
    [[nodiscard]] bool hasAudited(const std::string& name, const QStringList& words) const
    {
        const QString log =
            QString::fromStdString(platform::readFile(optionsOf(name).folder + "/audit.jsonl", 1 << 24).value_or(""));
        return std::ranges::any_of(log.split('\n'), [&words](const QString& line) {
            return std::ranges::all_of(words, [&line](const QString& word) { return line.contains(word); });
        });
    }

    QTemporaryDir temporary;
    std::map<std::string, std::unique_ptr<Node>> nodes;
    std::list<Insider> insiders;
    std::string code;
    std::string address;
};

}  // namespace gossip::test
