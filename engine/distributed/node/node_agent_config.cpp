// SPDX-License-Identifier: GPL-3.0-or-later
#include <gossip/distributed/node_agent.h>

#include "core/files.h"
#include "scenario/compound_values.h"
#include "scenario/simple_values.h"

#include <filesystem>

namespace gossip {

namespace {

Result<void> readSitePolicy(const scenario::Json& json, SitePolicy& policy)
{
    constexpr std::size_t kMaxNames = 4096;
    constexpr std::size_t kMaxNameLength = 200;
    Result<void> result = scenario::requireObject(
        json, "policy", {"controllers", "min_batch", "min_steps", "columns", "label_columns", "memory_mb"});
    const auto take = [&]<class Value>(const std::string& key, Value& target, const auto& read, auto... bounds) {
        if (!result || !json.contains(key)) {
            return;
        }
        // An empty list would look like "none" and mean the default.
        if (json[key] == scenario::Json::array()) {
            result =
                error(GOSSIP_TEXT("policy.%1: the list must not be empty; omit the key to use the default"), {key});
        } else if (const auto value = read(json[key], "policy." + key, bounds...); !value) {
            result = value.error();
        } else {
            target = Value(*value);
        }
    };
    take("controllers", policy.controllers, scenario::readNames, kMaxNames, kMaxNameLength);
    take("min_batch", policy.minBatch, scenario::readInteger, 1, 4096);
    take("min_steps", policy.minSteps, scenario::readInteger, 0, 1e6);
    take("columns", policy.columns, scenario::readNames, kMaxNames, kMaxNameLength);
    take("label_columns", policy.labelColumns, scenario::readNames, kMaxNames, kMaxNameLength);
    take("memory_mb", policy.memoryMb, scenario::readInteger, 100, 1e8);
    return result;
}

Result<void> readNodeConfigKeys(const scenario::Json& json, const std::filesystem::path& folder,
                                NodeAgentOptions& agent, NodeOptions& node)
{
    constexpr std::size_t kMaxTextLength = 4096;
    Result<void> result =
        scenario::requireObject(json, "", {"data", "port", "interface", "threads", "peers", "policy"});
    const auto take = [&]<class Value>(const char* key, Value& target, const auto& read, auto... bounds) {
        if (!result || !json.contains(key)) {
            return;
        }
        if (const auto value = read(json[key], key, bounds...); !value) {
            result = value.error();
        } else if (target == Value()) {
            target = Value(*value);
        }
    };
    take("data", node.dataPath, scenario::readText, 1, kMaxTextLength, scenario::LineMode::singleLine);
    take("port", agent.port, scenario::readInteger, 0, 65535);
    take("interface", agent.interface, scenario::readText, 0, kMaxTextLength, scenario::LineMode::singleLine);
    take("threads", node.threads, scenario::readInteger, 0, 1024);
    take("peers", agent.peers, scenario::readNames, kMaxMembers, kMaxTextLength);
    node.dataPath = node.dataPath.empty() ? "" : (folder / node.dataPath).string();
    return result && json.contains("policy") ? readSitePolicy(json["policy"], node.policy) : result;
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
