// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/mpi/rank_wire.h"

#include <chrono>
#include <cstdint>
#include <cstring>

namespace gossip::remote {

namespace {

/// A message consists of its body, its header and this trailer. The body is first, so the receiver need not copy it.
struct RankTrailer {
    std::uint64_t from;
    std::uint64_t to;
    std::uint64_t bodyBytes;
    std::uint64_t hasBody;
};

/// Reverses processOfRank() and recorderProcess().
int rankOfProcess(const RankLink& link, transport::ProcessId process)
{
    return process == recorderProcess(link) ? 0 : int(process - 1);
}

}  // namespace

transport::ProcessId processOfRank(int rank)
{
    // A process id is never 0.
    return transport::ProcessId(rank) + 1;
}

transport::ProcessId recorderProcess(const RankLink& link)
{
    return processOfRank(link.size());
}

void WakeSignal::raise()
{
    const Lock lock(m_mutex);
    m_isRaised = true;
    m_raised.notifyAll();
}

bool WakeSignal::wait(double timeoutS)
{
    const Lock lock(m_mutex);
    if (!m_isRaised && timeoutS > 0.0) {
        m_raised.waitFor(m_mutex, std::chrono::duration<double>(timeoutS));
    }
    return std::exchange(m_isRaised, false);
}

void RankWire::send(transport::ProcessId to, transport::Lane /*lane*/, transport::WireMessage message)
{
    RankTrailer trailer{.from = m_self, .to = to, .bodyBytes = 0, .hasBody = 0};
    if (message.body) {
        trailer.bodyBytes = message.body->size();
        trailer.hasBody = 1;
    }
    std::string bytes;
    bytes.reserve(trailer.bodyBytes + message.header.size() + sizeof(trailer));
    if (message.body) {
        bytes += *message.body;
    }
    bytes += message.header;
    bytes.append(reinterpret_cast<const char*>(&trailer), sizeof(trailer));
    m_link.send(rankOfProcess(m_link, to), std::move(bytes));
}

RankWire::Arrival RankWire::decode(std::string bytes)
{
    RankTrailer trailer{};
    const std::size_t headerEnd = bytes.size() - sizeof(trailer);
    std::memcpy(&trailer, bytes.data() + headerEnd, sizeof(trailer));
    Arrival arrival{trailer.from, trailer.to};
    arrival.message.header = bytes.substr(trailer.bodyBytes, headerEnd - trailer.bodyBytes);
    if (trailer.hasBody != 0) {
        bytes.resize(trailer.bodyBytes);
        arrival.message.body = std::make_shared<const std::string>(std::move(bytes));
    }
    return arrival;
}

}  // namespace gossip::remote
