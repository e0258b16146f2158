// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/node/switchboard.h"

#include <algorithm>

namespace gossip::remote {

using transport::ProcessId;

namespace {

/// The last byte of a header says which ends of the message are the recorder.
constexpr char kFromRecorder = 1;
constexpr char kToRecorder = 2;

/// The ids of real processes are odd, and that of a recorder is its leader's without this bit.
constexpr ProcessId kRealProcess = 1;

}  // namespace

struct Switchboard::Line {
    Mutex mutex;
    transport::EncryptedMesh* mesh GOSSIP_GUARDED_BY(mutex) = nullptr;
    std::vector<transport::WireMessage> toSelf;
};

class Switchboard::Extension final : public transport::Wire {
public:
    Extension(std::shared_ptr<Line> line, bool isOfRecorder) : m_line(std::move(line)), m_isOfRecorder(isOfRecorder) {}

    void send(ProcessId to, transport::Lane lane, transport::WireMessage message) override
    {
        message.header += char((m_isOfRecorder ? kFromRecorder : 0) | ((to & kRealProcess) == 0 ? kToRecorder : 0));
        const Lock lock(m_line->mutex);
        if (m_line->mesh != nullptr && (to | kRealProcess) == m_line->mesh->process()) {
            m_line->toSelf.push_back(std::move(message));
        } else if (m_line->mesh != nullptr) {
            m_line->mesh->send(to | kRealProcess, lane, std::move(message));
        }
    }

    void wake() override
    {
        const Lock lock(m_line->mutex);
        if (m_line->mesh != nullptr) {
            m_line->mesh->wake();
        }
    }

private:
    const std::shared_ptr<Line> m_line;
    const bool m_isOfRecorder;
};

Switchboard::Switchboard(std::unique_ptr<transport::EncryptedMesh> mesh)
    : m_mesh(std::move(mesh)),
      m_line(std::make_shared<Line>())
{
    const Lock lock(m_line->mutex);
    m_line->mesh = m_mesh.get();
}

Switchboard::~Switchboard()
{
    const Lock lock(m_line->mutex);
    m_line->mesh = nullptr;
}

std::shared_ptr<transport::Wire> Switchboard::wire(bool isOfRecorder) const
{
    return std::make_shared<Extension>(m_line, isOfRecorder);
}

ProcessId Switchboard::process(bool isOfRecorder) const
{
    return isOfRecorder ? m_mesh->process() & ~kRealProcess : m_mesh->process();
}

std::vector<Switchboard::Arrival> Switchboard::receive(double timeoutS)
{
    std::vector<transport::EncryptedMesh::ReceivedMessage> received =
        m_mesh->receive(m_line->toSelf.empty() ? timeoutS : 0.0);
    for (transport::WireMessage& message : std::exchange(m_line->toSelf, {})) {
        received.push_back({{.process = m_mesh->process()}, std::move(message)});
    }
    updatePeers();
    std::vector<Arrival> arrivals;
    for (auto& [from, message] : received) {
        const char ends = message.header.empty() ? char(0) : message.header.back();
        const auto sender = m_peers.find((ends & kFromRecorder) != 0 ? from.process & ~kRealProcess : from.process);
        if (sender != m_peers.end() && !message.header.empty()) {
            message.header.pop_back();
            arrivals.push_back({sender->second, (ends & kToRecorder) != 0, std::move(message)});
        }
    }
    return arrivals;
}

void Switchboard::updatePeers()
{
    const Peers before = std::exchange(m_peers, {});
    const std::vector<transport::Member> members = m_mesh->members();
    const auto self = std::ranges::find(members, m_mesh->ownKey(), &transport::Member::key);
    m_leaderProcess = 0;
    m_duplicates.clear();
    if (self == members.end()) {
        return;
    }
    const Peers connected = m_mesh->connectedPeers();
    std::set<std::string_view> taken{self->key};
    m_peers[m_mesh->process()] = {m_mesh->process(), self->name, self->key};
    for (const bool isKnown : {true, false}) {
        for (const auto& [process, peer] : connected) {
            if (before.contains(process) == isKnown) {
                taken.insert(peer.key).second ? void(m_peers[process] = peer) : m_duplicates.push_back(process);
            }
        }
    }
    const auto leader =
        std::ranges::find(m_peers, members.front().key, [](const auto& each) { return each.second.key; });
    if (leader != m_peers.end()) {
        m_leaderProcess = leader->first;
        transport::PeerInfo recorder = leader->second;
        recorder.process &= ~kRealProcess;
        recorder.isRecorder = true;
        m_peers[recorder.process] = recorder;
    }
}

}  // namespace gossip::remote
