// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "transport/beacon.h"
#include "transport/channel.h"
#include "transport/knocks.h"
#include "transport/member_list.h"

#include <gossip/mutex.h>

#include <array>
#include <atomic>
#include <filesystem>
#include <future>
#include <map>
#include <optional>

namespace gossip::transport {

struct MeshOptions {
    std::string memberFile;        ///< kept up to date with the newest list, and read again when others change it
    std::optional<int> port = {};  ///< of a node; 0: any that is free. Others only dial.
    std::vector<std::string> peers = {};
    bool beacon = false;
    std::string interface = {};  ///< empty: all
};

/// The Wire between PCs: ZeroMQ with CURVE over TCP, everybody connected to every node. A node listens with one ROUTER;
/// who knows its address dials it with a DEALER for each lane, and a connection serves both ways.
///
/// Threading: one thread at a time, but for wake(). Nothing happens outside of receive(), heartbeats included.
class Mesh : public Wire {
public:
    /// Fails when the member file or an address is none, or the port is taken.
    static Result<std::unique_ptr<Mesh>> open(const MeshOptions& options);

    void send(ProcessId to, Lane lane, Letter letter) override;
    void wake() override;
    struct Arrival {
        Contact from;
        Letter letter;
    };
    /// Waits for something to happen, at most so long.
    std::vector<Arrival> receive(double longestS);
    /// Ends the connections that it has dialled.
    void close();
    /// Who was heard lately, and can be sent to on both lanes.
    [[nodiscard]] std::map<ProcessId, Contact> contacts() const;

    [[nodiscard]] ProcessId process() const { return m_process; }
    [[nodiscard]] int port() const { return m_port; }
    [[nodiscard]] const Member& self() const { return m_self; }
    [[nodiscard]] const MemberList& list() const { return m_file.list; }
    [[nodiscard]] Signer signer() const { return Signer(m_file.secret); }
    /// Addresses where something answers but lets this member not in.
    struct ClosedDoors {
        std::vector<std::string> ofMembers;
        std::vector<std::string> ofOthers;  ///< who hold no key of the list: strangers, and those shut out
    };
    [[nodiscard]] ClosedDoors closedDoors() const;

    static constexpr double kHeartbeatS = 0.5;
    double silentS = 2.0;
    std::size_t largestBody = 0;                       ///< [bytes]
    std::map<std::string, std::uint64_t> refused;      ///< connections and letters, by why
    std::map<std::string, std::string> otherVersions;  ///< wireVersion() by member, until it is understood

private:
    /// An address where a node may be.
    struct Dial {
        std::string key;       ///< empty: each is tried in turn, for nobody answers without being called by its key
        bool isGiven = false;  ///< by a person: never forgotten
        std::uint32_t guesses = 0;  ///< since the last success
        bool isClosed = false;      ///< to this member
        bool isOwn = false;         ///< the same list of addresses may be given to all
        double nextS = 0.0;
        std::string number;  ///< IPv4, of its host; empty: not known
        std::future<std::string> lookedUp;
        double lookUpS = 0.0;
        double toldS = 0.0;  ///< when it was last heard of
        std::array<std::unique_ptr<Socket>, 2> lanes;
    };
    using Place = std::pair<Socket*, std::string>;  ///< of a channel: socket and route

    Mesh(MemberFile file, std::string path);
    Result<void> listen(int port, const std::string& interface);
    void answerHandshakes();
    void read(Socket& socket, std::vector<Arrival>& arrivals);
    Channel& channelOf(Socket& socket, const std::vector<Frame>& frames);
    void hear(Channel& channel, const Signal& signal);
    void meet(Channel& channel, const Beat& beat);
    void notice(Socket& socket, const Socket::Event& event);
    void beat(Channel& channel, std::uint32_t guesses = 0);
    void keepHouse();
    void beatAll();
    void readFileAgain();
    void adopt(const MemberList& list);
    [[nodiscard]] std::optional<Contact> contactOf(const Channel& channel) const;
    [[nodiscard]] bool isOpen(const Channel& channel) const;

    void learn(const std::string& address, const std::string& key);
    void tendDials();
    void tend(const std::string& address, Dial& dial);
    void connect(const std::string& address, Dial& dial, Lane lane, const std::string& key);
    static void findHost(const std::string& address, Dial& dial);
    void hangUp(Dial& dial);
    void turnedAway(Dial& dial, bool wasKeyRight);
    [[nodiscard]] bool reaches(const std::string& key) const;
    [[nodiscard]] Addresses addresses() const;

    const std::uint64_t m_nonce = randomId();
    const std::string m_path;
    MemberFile m_file;
    Member m_self;
    const ProcessId m_process;
    std::filesystem::file_time_type m_written;
    int m_port = 0;
    Knocks m_knocks;
    Buffers m_buffers;
    double m_beatS = 0.0;
    double m_keptS = 0.0;
    double m_doubtsUntilS = 0.0;  ///< till then each connection has to show by itself, and soon, that it lives
    std::map<std::string, std::string> m_told;  ///< addresses, to everybody

    Context m_context = makeContext();
    Socket m_doorman;  ///< ZeroMQ asks it who may come in (ZAP); outlives the door, which would else let in anybody
    Socket m_door;
    Socket m_bell;
    std::atomic<bool> m_isRung{false};
    Mutex m_ringing;
    Socket m_ringer GUARDED_BY(m_ringing);
    std::optional<Beacon> m_beacon;
    std::map<std::string, Dial> m_dials;  ///< by address
    std::map<Place, Channel> m_channels;
};

}  // namespace gossip::transport
