// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <memory>
#include <string>
#include <utility>
#include <vector>

namespace gossip::transport {

/// Nodes call into their LAN twice a second: their port, and a tag that means something only to who has the list of
/// members. Nothing is believed for it: it says where to try. Threading: one thread at a time.
class Beacon {
public:
    /// \param interface  empty: the first that can broadcast. Where none can, nothing is called or heard.
    explicit Beacon(const std::string& interface);
    ~Beacon();
    void call(const std::string& key, int port);
    /// Address and key of those of \p keys that have called since the last time.
    std::vector<std::pair<std::string, std::string>> heard(const std::vector<std::string>& keys);

private:
    struct Actor;
    std::unique_ptr<Actor> m_actor;
};

}  // namespace gossip::transport
