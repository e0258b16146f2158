// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/json/simple_values.h"
#include "engine/core/system/files.h"
#include "engine/remote/node/node_agent.h"
#include "engine/run/scenario/keys/compound_values.h"

#include <filesystem>

namespace gossip {

namespace {

Result<void> readSitePolicy(const scenario::Json& json, SitePolicy& policy)
{
    using scenario::numberIn;
    constexpr std::size_t kMaxNames = 4096;
    constexpr std::size_t kMaxNameLength = 200;
    // An empty list would look like "none" and mean the default.
    const auto names = scenario::namesFormat(kMaxNames, kMaxNameLength)
                           .nonEmpty(GOSSIP_TEXT("%1: the list must not be empty; omit the key to use the default"));
    const scenario::ObjectFields<SitePolicy> fields{
        {"controllers", &SitePolicy::controllers, names},
        {"min_batch", &SitePolicy::minBatch, numberIn<int>(1, 4096)},
        {"min_steps", &SitePolicy::minSteps, numberIn<std::uint64_t>(0, 1e6)},
        {"columns", &SitePolicy::columns, names},
        {"label_columns", &SitePolicy::labelColumns, names},
        {"memory_mb", &SitePolicy::memoryMb, numberIn<std::uint64_t>(100, 1e8)},
        {"share_lone_model", &SitePolicy::sharesLoneModel, numberIn<bool>(0, 1)}};
    return scenario::readFields(fields, json, "policy", policy);
}

Result<void> readNodeConfigKeys(const scenario::Json& json, const std::filesystem::path& folder,
                                NodeAgentOptions& agent, NodeOptions& node)
{
    constexpr std::size_t kMaxTextLength = 4096;
    GOSSIP_TRY(scenario::requireObject(json, "", {"data", "port", "interface", "threads", "peers", "policy"}));
    const auto take = [&json]<class Value>(const char* key, Value& target,
                                           const scenario::ValueFormat<Value>& format) -> Result<void> {
        if (json.contains(key)) {
            const Result<Value> value = format.read(json[key], key);
            GOSSIP_TRY(value);
            target = target == Value() ? *value : target;  // The command line takes precedence.
        }
        return {};
    };
    GOSSIP_TRY(take("data", node.dataPath, scenario::textOf(1, kMaxTextLength)));
    GOSSIP_TRY(take("port", agent.port, scenario::optionalOf(scenario::numberIn<int>(0, 65535))));
    GOSSIP_TRY(take("interface", agent.interface, scenario::textOf(0, kMaxTextLength)));
    GOSSIP_TRY(take("threads", node.threads, scenario::numberIn<int>(0, 1024)));
    GOSSIP_TRY(take("peers", agent.peers, scenario::namesFormat(kMaxMembers, kMaxTextLength)));
    node.dataPath = node.dataPath.empty() ? "" : (folder / node.dataPath).string();
    return json.contains("policy") ? readSitePolicy(json["policy"], node.policy) : Result<void>();
}

}  // namespace

Result<void> applyNodeConfigFile(NodeAgentOptions& agent, NodeOptions& node)
{
    constexpr std::size_t kMaxNodeFileBytes = 1 << 16;
    std::error_code ignored;
    const std::filesystem::path folder = std::filesystem::absolute(agent.memberFile, ignored).parent_path();
    const std::string path = (folder / "node.json").string();
    if (!std::filesystem::exists(path, ignored)) {
        return {};
    }
    const std::optional<std::string> text = platform::readFile(path, kMaxNodeFileBytes);
    if (!text) {
        return error(GOSSIP_TEXT("%1 cannot be read, or is too large. Fix it or move it away."), {path});
    }
    const Result<scenario::Json> json = scenario::parseStrictJson(*text);
    const Result<void> taken = json ? readNodeConfigKeys(*json, folder, agent, node) : json.error();
    return taken ? taken : error(GOSSIP_TEXT("%1: %2"), {path, taken.error().message});
}

}  // namespace gossip
