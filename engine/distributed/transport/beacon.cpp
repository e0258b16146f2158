// SPDX-License-Identifier: GPL-3.0-or-later
#include "distributed/transport/beacon.h"

#include "distributed/transport/newcomers.h"

#include <gossip/spec/scenario.h>

#include <czmq.h>

namespace gossip::transport {

namespace {

constexpr std::size_t kTagBytes = 16;

std::string makeAnnouncement(const std::string& key, const std::string& port)
{
    return keyedHash(port, key) + port;
}

std::string popFrame(zmsg_t* message)
{
    zframe_t* frame = zmsg_pop(message);
    std::string bytes = frame ? std::string(reinterpret_cast<const char*>(zframe_data(frame)), zframe_size(frame)) : "";
    zframe_destroy(&frame);
    return bytes;
}

}  // namespace

struct Beacon::Actor {
    zactor_t* self = zactor_new(zbeacon, nullptr);
    ~Actor() { zactor_destroy(&self); }
};

Beacon::Beacon(const std::string& interface)
{
    zsys_handler_set(nullptr);  // CZMQ must not take over the program's signal handlers or standard output.
    zsys_set_logstream(nullptr);
    zsys_set_interface(interface.c_str());
    m_actor = std::make_unique<Actor>();
    zsock_send(m_actor->self, "si", "CONFIGURE", kClusterPort);
    char* host = zstr_recv(m_actor->self);
    if (host && *host != '\0') {
        zsock_send(m_actor->self, "sb", "SUBSCRIBE", "", std::size_t{0});
    } else {
        m_actor.reset();
    }
    zstr_free(&host);
}

Beacon::~Beacon() = default;

void Beacon::announce(const MemberFile& file, int port)
{
    constexpr int kEveryMs = 500;
    if (m_actor) {
        const std::string bytes =
            makeIntroduction(file) + makeAnnouncement(publicKeyOf(file.secret), std::to_string(port));
        zsock_send(m_actor->self, "sbi", "PUBLISH", bytes.data(), bytes.size(), kEveryMs);
    }
}

std::vector<std::pair<std::string, std::string>> Beacon::takeDiscovered(MemberFile& file)
{
    std::vector<std::pair<std::string, std::string>> found;
    for (int left = kMaxMembers; m_actor && left > 0 && (zsock_events(m_actor->self) & ZMQ_POLLIN) != 0; --left) {
        zmsg_t* message = zmsg_recv(m_actor->self);
        if (message == nullptr) {
            break;
        }
        const std::string host = popFrame(message) + ":";
        std::string bytes = popFrame(message);
        zmsg_destroy(&message);
        takeIntroduction(bytes.substr(0, kIntroductionBytes), file);
        bytes.erase(0, kIntroductionBytes);
        const std::string port = bytes.substr(std::min(bytes.size(), kTagBytes));
        for (const std::string& key : file.list.admittedKeys()) {
            if (bytes == makeAnnouncement(key, port)) {
                found.emplace_back(host + port, key);
            }
        }
    }
    return found;
}

}  // namespace gossip::transport
