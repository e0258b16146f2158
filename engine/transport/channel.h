// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "transport/buffers.h"
#include "transport/socket.h"
#include "transport/wire.h"

#include <map>
#include <optional>
#include <string>
#include <variant>

namespace gossip::transport {

/// To be raised when anything that travels changes its form.
inline constexpr std::uint32_t kWireVersion = 2;
/// That and the version of states, as "2.17".
std::string wireVersion();

/// Greeting and heartbeat.
struct Beat {
    ProcessId process =
        0;  ///< as it travels, only what that is made of together with the key: nobody can claim another's
    Lane lane = Lane::control;
    std::uint16_t port = 0;  ///< 0: it is no node
    std::uint64_t listVersion = 0;
    std::uint32_t guesses = 0;  ///< keys that it has tried in vain at this address, before the right one
};
struct NewerList {
    std::string text;
};
struct Addresses {
    std::map<std::string, std::string> keyAt;
};
/// The body follows in frames of its own.
struct Envelope {
    std::string head;
    std::uint64_t bodyBytes = 0;
};
using Signal = std::variant<Beat, NewerList, Addresses, Envelope>;

/// One connection whose handshake is done: cuts letters into frames, and puts them together.
class Channel {
public:
    /// \param route  see Socket::send()
    Channel(Socket& socket, std::string route) : m_socket(socket), m_route(std::move(route)) {}

    void send(const Signal& signal);
    void send(Letter letter);

    struct Refused {
        const char* why;
        std::string version = {};  ///< of the other end, where that is why
    };
    /// What is complete with this frame, if anything.
    /// \param largestBody  of a larger one nothing is kept
    std::variant<std::monostate, Signal, Letter, Refused> take(std::string_view frame, std::size_t largestBody,
                                                               const Buffers& buffers);

    std::string key;  ///< of the other end, proved by the handshake
    std::string host;
    int descriptor = -1;  ///< where the other end has dialled
    Beat peer;            ///< its first; until then only the lane is known, by who has dialled
    double openedS = steadyS();
    double heardS = openedS;
    bool isBroken = false;  ///< nothing more is sent

private:
    Socket& m_socket;
    std::string m_route;
    Envelope m_coming;                    ///< with the bytes that are still to come
    std::shared_ptr<std::string> m_body;  ///< null: they are passed over
};

}  // namespace gossip::transport
