// SPDX-License-Identifier: GPL-3.0-or-later
#include "transport/mesh.h"

#include "core/folder_lock.h"

#include <zmq.h>

#include <algorithm>
#include <cstring>
#include <set>
#include <thread>

namespace gossip::transport {

namespace {

constexpr const char* kBell = "inproc://bell";

ProcessId processOf(const std::string& key, std::uint64_t nonce)
{
    ProcessId process = 0;
    std::memcpy(&process, tagOf(std::to_string(nonce), key).data(), sizeof process);
    return process | 1U;
}

}  // namespace

Mesh::Mesh(MemberFile file, std::string path)
    : m_path(std::move(path)),
      m_file(std::move(file)),
      m_self(*m_file.self()),
      m_process(processOf(m_self.key, m_nonce)),
      m_doorman(m_context, ZMQ_REP),
      m_door(m_context, ZMQ_ROUTER),
      m_bell(m_context, ZMQ_PAIR),
      m_ringer(m_context, ZMQ_PAIR)
{
    m_bell.bind(kBell);
    m_ringer.connect(kBell);
}

Result<std::unique_ptr<Mesh>> Mesh::open(const MeshOptions& options)
{
    Result<MemberFile> file = MemberFile::read(options.memberFile);
    if (!file) {
        return file.error();
    }
    if (zmq_has("curve") == 0) {
        return error(GOSSIP_TEXT("This system's ZeroMQ cannot encrypt (CURVE), so no other PC is spoken to."));
    }
    std::unique_ptr<Mesh> mesh(new Mesh(std::move(*file), options.memberFile));
    for (const std::string& peer : options.peers) {
        const Result<std::string> address = addressOf(peer);
        if (!address) {
            return address.error();
        }
        const double turnS =
            kHeartbeatS * double(mesh->m_dials.size());  // the first that answers knows the others' keys
        mesh->m_dials[*address].isGiven = true;
        mesh->m_dials[*address].nextS = steadyS() + std::min(turnS, 2.0);
    }
    if (options.beacon) {
        mesh->m_beacon.emplace(options.interface);
    }
    if (Result<void> listens = options.port ? mesh->listen(*options.port, options.interface) : Result<void>();
        !listens) {
        return listens.error();
    }
    return mesh;
}

Result<void> Mesh::listen(int port, const std::string& interface)
{
    m_door.guard();
    m_door.set(ZMQ_CURVE_SERVER, 1);
    m_door.set(ZMQ_CURVE_SECRETKEY, m_file.secret);
    m_door.set(ZMQ_ZAP_DOMAIN, "gossiplab");
    m_door.set(ZMQ_ROUTER_MANDATORY, 1);
    const std::string place = (interface.empty() ? "*" : interface) + ":" + (port == 0 ? "*" : std::to_string(port));
    if (!m_doorman.bind("inproc://zeromq.zap.01") || !m_door.bind("tcp://" + place)) {
        return error(GOSSIP_TEXT("Cannot listen on %1: %2. A second node on the same PC needs another --port."),
                     {place, zmq_strerror(zmq_errno())});
    }
    m_port = m_door.port();
    if (m_beacon) {
        m_beacon->call(m_self.key, m_port);
    }
    return {};
}

void Mesh::wake()
{
    if (!m_isRung.exchange(true)) {
        const Lock lock(m_ringing);
        m_ringer.send({}, "!");
    }
}

/// A model may keep its lane's heartbeats waiting behind lost packets: only the other lane tells who is silent.
bool Mesh::isOpen(const Channel& channel) const
{
    constexpr double kOfBulk = 5.0;
    constexpr double kOfHandshakes = 2.0;
    const double nowS = steadyS();
    const bool isSpared = channel.peer.lane == Lane::bulk && nowS >= m_doubtsUntilS;
    const double patience = isSpared ? kOfBulk : channel.peer.process == 0 ? kOfHandshakes : 1.0;
    return !channel.isBroken && nowS - channel.heardS < silentS * patience;
}

void Mesh::send(ProcessId to, Lane lane, Letter letter)
{
    Channel* oldest = nullptr;  // where both have dialled, letters keep to one connection
    for (auto& [place, channel] : m_channels) {
        if (channel.peer.process == to && channel.peer.lane == lane && isOpen(channel) && contactOf(channel) &&
            (oldest == nullptr || channel.openedS < oldest->openedS)) {
            oldest = &channel;
        }
    }
    if (oldest != nullptr) {
        oldest->send(std::move(letter));
    }
}

std::optional<Contact> Mesh::contactOf(const Channel& channel) const
{
    const Member* member = list().holderOf(channel.key);
    if (member == nullptr || channel.peer.process == 0 || channel.peer.process == m_process) {
        return std::nullopt;
    }
    return Contact{channel.peer.process, member->name, member->roles, channel.peer.port != 0 && member->roles.worker,
                   channel.host};
}

std::map<ProcessId, Contact> Mesh::contacts() const
{
    std::map<ProcessId, Contact> found;
    std::set<ProcessId> inBulk;
    for (const auto& [place, channel] : m_channels) {
        if (const std::optional<Contact> contact = isOpen(channel) ? contactOf(channel) : std::nullopt) {
            if (channel.peer.lane == Lane::bulk) {
                inBulk.insert(contact->process);
            } else {
                found[contact->process] = *contact;
            }
        }
    }
    std::erase_if(found, [&inBulk](const auto& each) { return !inBulk.contains(each.first); });
    return found;
}

std::vector<Mesh::Arrival> Mesh::receive(double longestS)
{
    std::vector<Socket*> sockets{&m_bell, &m_doorman, &m_door};
    for (const auto& [place, channel] : m_channels) {
        if (place.first != &m_door) {
            sockets.push_back(place.first);
        }
    }
    std::vector<Arrival> arrivals;
    for (Socket* socket : Socket::waitFor(sockets, longestS)) {
        if (socket == &m_bell) {
            m_bell.receive();
            m_isRung = false;
        } else if (socket == &m_doorman) {
            answerHandshakes();
        } else {
            read(*socket, arrivals);
        }
    }
    keepHouse();
    return arrivals;
}

/// https://rfc.zeromq.org/spec/27/
void Mesh::answerHandshakes()
{
    for (auto asked = m_doorman.receive(); !asked.empty(); asked = m_doorman.receive()) {
        const std::string key(asked.back().bytes());
        const std::vector<std::string> admitted = list().admitted();
        const bool mayCome = std::find(admitted.begin(), admitted.end(), key) != admitted.end();
        if (!mayCome) {
            const bool wasMember = std::any_of(list().members.begin(), list().members.end(),
                                               [&key](const Member& each) { return each.key == key; });
            ++refused[wasMember ? "revoked" : "not-a-member"];
        }
        m_doorman.send({"1.0", std::string(asked.at(1).bytes()), mayCome ? "200" : "400", "", toHex(key), ""});
    }
}

void Mesh::read(Socket& socket, std::vector<Arrival>& arrivals)
{
    constexpr int kMostAtOnce = 256;  // who never stops keeps nobody else waiting
    // Events first: the descriptor of a connection that has ended may be that of a new one by now.
    while (const std::optional<Socket::Event> event = socket.nextEvent()) {
        notice(socket, *event);
    }
    if (&socket == &m_door) {
        m_knocks.conclude();
    }
    for (int left = kMostAtOnce; left > 0; --left) {
        const std::vector<Frame> frames = socket.receive();
        if (frames.empty()) {
            return;
        }
        Channel& channel = channelOf(socket, frames);
        for (auto& [place, other] : m_channels) {  // on a full line heartbeats wait behind what shows life as well
            if (other.peer.process == channel.peer.process && other.peer.lane < channel.peer.lane &&
                other.peer.process != 0 && steadyS() >= m_doubtsUntilS) {
                other.heardS = steadyS();
            }
        }
        auto taken = channel.take(frames.back().bytes(), largestBody, m_buffers);
        if (const auto* signal = std::get_if<Signal>(&taken)) {
            hear(channel, *signal);
        } else if (const auto* refusal = std::get_if<Channel::Refused>(&taken)) {
            ++refused[refusal->why];
            if (const Member* member = list().holderOf(channel.key); member && !refusal->version.empty()) {
                otherVersions[member->name] = refusal->version;
            }
        } else if (auto* letter = std::get_if<Letter>(&taken); letter && contactOf(channel)) {
            arrivals.push_back({*contactOf(channel), std::move(*letter)});
        }
    }
}

Channel& Mesh::channelOf(Socket& socket, const std::vector<Frame>& frames)
{
    if (&socket != &m_door) {
        return m_channels.at({&socket, {}});
    }
    const std::string route(frames.front().bytes());
    const std::string key = fromHex(frames.back().property("User-Id"));
    if (const auto known = m_channels.find({&socket, route}); known != m_channels.end() && known->second.key == key) {
        return known->second;
    }
    m_channels.erase({&socket, route});  // who dials may choose its route, also one that was another's
    Channel& channel = m_channels.try_emplace({&socket, route}, socket, route).first->second;
    channel.key = key;
    channel.host = frames.back().property("Peer-Address");
    beat(channel);
    channel.descriptor =
        channel.isBroken ? -1 : frames.back().descriptor();  // of one that has ended, it may be another's
    m_knocks.letIn(channel.descriptor);
    return channel;
}

void Mesh::hear(Channel& channel, const Signal& signal)
{
    if (const auto* beaten = std::get_if<Beat>(&signal)) {
        if (beaten->listVersion < list().version && list().holderOf(channel.key)) {
            channel.send(NewerList{list().text});
        }
        if (channel.peer.process == 0) {
            meet(channel, *beaten);
        }
    } else if (const auto* newer = std::get_if<NewerList>(&signal)) {
        if (const Result<MemberList> told = MemberList::read(newer->text, m_file.ownerKey)) {
            adopt(*told);
        } else {
            ++refused["malformed"];
        }
    } else if (const auto from = contactOf(channel); from && (from->isNode || from->roles.controller)) {
        for (const auto& [address, key] : std::get<Addresses>(signal).keyAt) {
            const bool isOnItsPc = address.starts_with("127.") && address.find(':') != std::string::npos;
            learn(isOnItsPc ? channel.host + address.substr(address.find(':')) : address, key);
        }
    }
}

void Mesh::meet(Channel& channel, const Beat& beat)
{
    const Lane lane = channel.descriptor < 0 ? channel.peer.lane : beat.lane;  // who dials says which it is
    channel.peer = beat;
    channel.peer.lane = lane;
    channel.peer.process = processOf(channel.key, beat.process);
    m_knocks.excuse(beat.guesses);
    if (lane == Lane::control && contactOf(channel)) {
        otherVersions.erase(contactOf(channel)->name);
        channel.send(addresses());
    }
}

void Mesh::notice(Socket& socket, const Socket::Event& event)
{
    const bool isDoor = &socket == &m_door;
    // After a frame that it cannot decrypt, libzmq may read no more of a connection, yet keep it open and write to it.
    // Which one that is it does not say.
    if (event.kind == ZMQ_EVENT_HANDSHAKE_FAILED_PROTOCOL) {
        m_doubtsUntilS = steadyS() + silentS + 2.0 * kHeartbeatS;
    }
    if (event.kind == ZMQ_EVENT_HANDSHAKE_FAILED_PROTOCOL && event.value == ZMQ_PROTOCOL_ERROR_ZMTP_INVALID_SEQUENCE) {
        ++refused["replayed"];
    } else if (isDoor || event.kind == ZMQ_EVENT_HANDSHAKE_FAILED_PROTOCOL) {
        m_knocks.take(event);
    }
    if (event.kind == ZMQ_EVENT_DISCONNECTED || (event.kind == ZMQ_EVENT_CLOSED && !isDoor)) {
        for (auto& [place, channel] : m_channels) {
            if (place.first == &socket && (!isDoor || channel.descriptor == event.value)) {
                channel.isBroken = true;
                channel.descriptor = -1;
            }
        }
        m_keptS = 0.0;
    }
    if (event.kind == ZMQ_EVENT_HANDSHAKE_FAILED_AUTH || event.kind == ZMQ_EVENT_DISCONNECTED) {
        for (auto& [address, dial] : m_dials) {
            if (dial.lanes.front().get() == &socket && m_channels.at({&socket, {}}).peer.process == 0) {
                turnedAway(dial, event.kind == ZMQ_EVENT_HANDSHAKE_FAILED_AUTH);
            }
        }
    }
}

void Mesh::beat(Channel& channel, std::uint32_t guesses)
{
    channel.send(Beat{m_nonce, channel.peer.lane, std::uint16_t(m_port), list().version, guesses});
}

void Mesh::keepHouse()
{
    constexpr double kEveryS = 0.02;
    const double nowS = steadyS();
    if (nowS - m_keptS < kEveryS) {
        return;
    }
    m_keptS = nowS;
    if (nowS - m_beatS >= kHeartbeatS) {
        m_beatS = nowS;
        refused["unreadable"] += m_knocks.takeUnexcused();
        readFileAgain();
        beatAll();
    }
    tendDials();
    std::erase_if(m_channels, [&](const auto& each) {
        return each.first.first == &m_door && each.second.isBroken && nowS - each.second.heardS > silentS;
    });
}

void Mesh::beatAll()
{
    const Addresses known = addresses();
    const std::vector<std::string> admitted = list().admitted();
    std::set<ProcessId> heard;
    for (const auto& [place, channel] : m_channels) {
        if (channel.peer.lane == Lane::control && isOpen(channel)) {
            heard.insert(channel.peer.process);
        }
    }
    for (auto& [place, channel] : m_channels) {
        const bool isShutOut = std::find(admitted.begin(), admitted.end(), channel.key) == admitted.end();
        // After a cut TCP tries again ever more rarely; a new connection is there sooner.
        channel.isBroken =
            isShutOut || !isOpen(channel) || (channel.peer.process != 0 && !heard.contains(channel.peer.process));
        if (channel.isBroken && channel.descriptor >= 0) {
            cutConnection(std::exchange(channel.descriptor, -1));
        }
        beat(channel);
        if (known.keyAt != m_told && channel.peer.lane == Lane::control && contactOf(channel)) {
            channel.send(known);
        }
    }
    m_told = known.keyAt;
    for (const auto& [address, key] : m_told) {
        learn(address, key);
    }
    for (const Member& member : list().members) {
        learn(member.address, member.key);
    }
}

void Mesh::readFileAgain()
{
    std::error_code ignored;
    if (const auto written = std::filesystem::last_write_time(m_path, ignored); written != m_written) {
        m_written = written;
        if (const Result<MemberFile> file = MemberFile::read(m_path); file && file->secret == m_file.secret &&
                                                                      file->list.version > list().version &&
                                                                      file->ownerKey == m_file.ownerKey) {
            m_file = *file;
            m_self = *m_file.self();
        }
    }
}

void Mesh::adopt(const MemberList& newer)
{
    const MemberFile file{m_file.secret, m_file.ownerKey, newer};
    if (newer.version <= list().version || file.self() == nullptr) {
        return;
    }
    m_file = file;
    m_self = *file.self();
    // Node and window may share the file. Who cannot write it hears of the list again after its next start.
    const std::string folder = std::filesystem::absolute(m_path).parent_path().string();
    constexpr int kTries = 20;
    for (int left = kTries; left > 0; --left) {
        if (const Result<platform::FolderLock> lock = platform::FolderLock::take(folder)) {
            const Result<MemberFile> there = MemberFile::read(m_path);
            if (there && there->secret == file.secret && there->list.version < newer.version) {
                (void)file.write(m_path);
            }
            return;
        }
        std::this_thread::sleep_for(std::chrono::milliseconds(10));
    }
}

}  // namespace gossip::transport
