// SPDX-License-Identifier: GPL-3.0-or-later
#include "transport/mesh.h"

#include <zmq.h>

#include <algorithm>

namespace gossip::transport {

void Mesh::learn(const std::string& address, const std::string& key)
{
    constexpr std::size_t kMostForOne = 4;
    const Result<std::string> checked = addressOf(address);
    if (!checked || (m_port != 0 && key == m_self.key) || std::ranges::count(list().admitted(), key) == 0) {
        return;
    }
    m_dials[*checked].key = key;
    m_dials[*checked].toldS = steadyS();
    std::multimap<double, Dial*> unproved;
    for (auto& [other, dial] : m_dials) {
        if (dial.key == key && !dial.isGiven && !dial.lanes.back()) {
            unproved.emplace(dial.toldS, &dial);
        }
    }
    if (unproved.size() > kMostForOne) {
        unproved.begin()->second->key.clear();  // to be forgotten
    }
}

/// Of the nodes that are there, as they are reached from here.
Addresses Mesh::addresses() const
{
    Addresses known;
    for (const auto& [place, channel] : m_channels) {
        if (channel.peer.port != 0 && isOpen(channel) && contactOf(channel)) {
            known.keyAt[channel.host + ":" + std::to_string(channel.peer.port)] = channel.key;
        }
    }
    return known;
}

bool Mesh::reaches(const std::string& key) const
{
    return std::any_of(m_channels.begin(), m_channels.end(), [&](const auto& each) {
        const Channel& channel = each.second;
        return channel.key == key && channel.peer.port != 0 && channel.peer.lane == Lane::control && isOpen(channel);
    });
}

Mesh::ClosedDoors Mesh::closedDoors() const
{
    ClosedDoors closed;
    for (const auto& [address, dial] : m_dials) {
        if (dial.isClosed) {
            (dial.key.empty() ? closed.ofOthers : closed.ofMembers).push_back(address);
        }
    }
    return closed;
}

void Mesh::tendDials()
{
    constexpr double kForgottenS = 60.0;
    if (m_beacon) {
        for (const auto& [address, key] : m_beacon->heard(list().admitted())) {
            learn(address, key);
        }
    }
    for (auto& [address, dial] : m_dials) {
        tend(address, dial);
    }
    // The last address of a node stays, for it may be back after hours, and know of nobody.
    std::erase_if(m_dials, [this](const auto& each) {
        const Dial& dial = each.second;
        const bool isOld = steadyS() - dial.toldS > kForgottenS && (!list().holderOf(dial.key) || reaches(dial.key));
        return !dial.isGiven && !dial.lanes.front() && !dial.lookedUp.valid() && (dial.key.empty() || isOld);
    });
}

void Mesh::tend(const std::string& address, Dial& dial)
{
    constexpr double kAgainS = 0.5;
    const auto isOver = [this](const auto& socket) { return socket && !isOpen(m_channels.at({socket.get(), {}})); };
    if (std::any_of(dial.lanes.begin(), dial.lanes.end(), isOver) || dial.isOwn) {
        hangUp(dial);
    }
    findHost(address, dial);
    if (!dial.lanes.front() && !dial.isOwn && !dial.number.empty() && steadyS() >= dial.nextS) {
        dial.nextS = steadyS() + kAgainS;
        const std::vector<std::string> keys = list().admitted();
        const bool mayBeCalled =
            dial.key.empty() ? dial.isGiven && !keys.empty() : std::ranges::count(keys, dial.key) > 0;
        if (!mayBeCalled && dial.isGiven) {
            dial.key.clear();                                                  // that PC may be invited again
        } else if (mayBeCalled && (dial.guesses > 0 || !reaches(dial.key))) {  // who has guessed has to say so
            connect(address, dial, Lane::control, dial.key.empty() ? keys[dial.guesses % keys.size()] : dial.key);
        }
    } else if (dial.lanes.front() && !dial.lanes.back()) {
        if (const Channel& control = m_channels.at({dial.lanes.front().get(), {}}); control.peer.process != 0) {
            dial.key = control.key;
            dial.guesses = 0;
            dial.isClosed = false;
            dial.isOwn = control.peer.process == m_process;
            connect(address, dial, Lane::bulk, dial.key);
        }
    }
}

/// A name is looked up again and again while nobody answers: its PC may have another address by now.
void Mesh::findHost(const std::string& address, Dial& dial)
{
    constexpr double kBetweenS = 5.0;
    const std::string host = address.substr(0, address.find(':'));
    if (host.find_first_not_of("0123456789.") == std::string::npos) {
        dial.number = host;
    } else if (dial.lookedUp.valid() &&
               dial.lookedUp.wait_for(std::chrono::seconds(0)) != std::future_status::timeout) {
        dial.number = dial.lookedUp.get();
        dial.lookUpS = steadyS() + kBetweenS;
    } else if (!dial.lookedUp.valid() && !dial.lanes.back() && steadyS() >= dial.lookUpS &&
               (dial.isGiven || !dial.key.empty())) {
        dial.lookedUp = std::async(std::launch::async | std::launch::deferred, lookUp, host);
    }
}

void Mesh::connect(const std::string& address, Dial& dial, Lane lane, const std::string& key)
{
    Socket& socket = *(dial.lanes[std::size_t(lane)] = std::make_unique<Socket>(m_context, ZMQ_DEALER));
    socket.guard();
    socket.set(ZMQ_RECONNECT_IVL, -1);  // a socket is one connection, so that no letter has a gap
    socket.set(ZMQ_CURVE_SERVERKEY, key);
    socket.set(ZMQ_CURVE_PUBLICKEY, m_self.key);
    socket.set(ZMQ_CURVE_SECRETKEY, m_file.secret);
    Channel& channel = m_channels.try_emplace({&socket, {}}, socket, std::string()).first->second;
    channel.key = key;
    channel.host = dial.number;
    channel.peer.lane = lane;
    channel.isBroken = !socket.connect("tcp://" + dial.number + address.substr(address.find(':')));
    beat(channel, dial.guesses);
}

void Mesh::hangUp(Dial& dial)
{
    for (std::unique_ptr<Socket>& socket : dial.lanes) {
        m_channels.erase({socket.get(), {}});
        socket.reset();
    }
}

void Mesh::close()
{
    m_channels.clear();
    m_dials.clear();
    m_beacon.reset();
}

void Mesh::turnedAway(Dial& dial, bool wasKeyRight)
{
    constexpr double kAfterAllS = 3.0;
    if (wasKeyRight) {
        dial.key = m_channels.at({dial.lanes.front().get(), {}}).key;
        dial.isClosed = true;
        dial.nextS = steadyS() + kAfterAllS;
    } else if (dial.isGiven && dial.key.empty()) {
        const bool wasLast = ++dial.guesses % std::max<std::size_t>(1, list().admitted().size()) == 0;
        dial.isClosed = dial.isClosed || wasLast;
        dial.nextS = wasLast ? steadyS() + kAfterAllS : 0.0;
    } else if (dial.isGiven && !dial.isClosed) {
        dial.key.clear();  // another node may have the address now
    }
}

}  // namespace gossip::transport
