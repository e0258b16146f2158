// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/scenario/keys/compound_values.h"
#include "engine/run/scenario/keys/keys.h"

namespace gossip::scenario {

namespace {

/// Marks \p key as a key of distributed runs: forms do not offer it, and it is omitted from single-PC scenarios that
/// leave the `nodes` section at its defaults.
Key asDistributedKey(Key key)
{
    key.isScalar = false;
    key.write = [write = key.write](const Scenario& s) {
        return s.clock == Clock::distributed || s.nodes != NodesSpec() ? write(s) : omitted();
    };
    return key;
}

}  // namespace

void addNodesKeys(Keys& keys)
{
    const auto addNumber = [&keys](const char* path, Range range, auto member) {
        keys.push_back(asDistributedKey(valueKey(
            path, range, {}, [member](auto& s) -> auto& { return s.nodes.*member; })));
    };
    keys.push_back(asDistributedKey(formatKey(
        "nodes.hosts", groupsFormat(nodesFormat(kMaxWorkers - 1)), [](auto& s) -> auto& { return s.nodes.hosts; })));
    addNumber("nodes.min_peers", {0, kMaxMembers}, &NodesSpec::minPeers);
    addNumber("nodes.heartbeat_ms", {20, 10000}, &NodesSpec::heartbeatMs);
    addNumber("nodes.silent_s", {2, 600}, &NodesSpec::silentS);
    addNumber("nodes.dead_after_s", {2, 86400}, &NodesSpec::deadAfterS);
    addNumber("nodes.inbox_models", {1, kMaxMembers}, &NodesSpec::inboxModels);
    keys.push_back(asDistributedKey(enumKey(
        "nodes.evaluation", {}, [](auto& s) -> auto& { return s.nodes.evaluation; })));
}

}  // namespace gossip::scenario
