// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/scenario/removed_features.h"

#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/run/scenario/scenario_document.h"

#include <array>

namespace gossip::scenario {

namespace {

constexpr std::array kRemovedLists{"network.matrix", "network.trace", "workers.trace"};  // They were empty by default.
constexpr std::array kRemovedProtocols{"decoupled", "divshare", "gasloc", "noloco", "relay"};

}  // namespace

Result<void> dropRemovedFeatures(Json& document)
{
    for (const char* path : kRemovedLists) {
        if (const Json* value = findValue(document, path); value != nullptr && *value != Json::array()) {
            return error(GOSSIP_TEXT("%1: this key was removed after version 1.0; use link or slow faults instead"),
                         {path});
        }
        eraseValue(document, path);
    }
    for (const char* id : kRemovedProtocols) {
        if (findProtocol(id) == nullptr) {  // A program may have registered its own protocol under this id.
            eraseValue(document, pathTo("protocol_overrides", id));
        }
    }
    const Json* id = findValue(document, "protocol.id");
    return id != nullptr ? refuseRemovedProtocol(*id) : Result<void>();
}

Result<void> refuseRemovedProtocol(const Json& id)
{
    for (const char* removed : kRemovedProtocols) {
        if (id == removed && findProtocol(removed) == nullptr) {
            return error(GOSSIP_TEXT("protocol.id: %1 was removed after version 1.0; choose another protocol"),
                         {removed});
        }
    }
    return {};
}

}  // namespace gossip::scenario
