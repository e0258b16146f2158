// SPDX-License-Identifier: GPL-3.0-or-later
#include <gossip/station.h>

#include "core/files.h"
#include "scenario/compound_values.h"
#include "scenario/simple_values.h"

#include <filesystem>

namespace gossip {

namespace {

Result<void> takeNodeKeys(const scenario::Json& json, const std::filesystem::path& folder, StationOptions& station,
                          NodeOptions& node)
{
    constexpr std::size_t kLongestText = 4096;
    Result<void> result = scenario::needObject(json, "", {"data", "port", "interface", "threads", "peers"});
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
    take("data", node.dataPath, scenario::readText, 1, kLongestText, scenario::Lines::one);
    take("port", station.port, scenario::readInteger, 0, 65535);
    take("interface", station.interface, scenario::readText, 0, kLongestText, scenario::Lines::one);
    take("threads", node.threads, scenario::readInteger, 0, 1024);
    take("peers", station.peers, scenario::readNames, kMostMembers, kLongestText);
    node.dataPath = node.dataPath.empty() ? "" : (folder / node.dataPath).string();
    return result;
}

}  // namespace

Result<void> completeFromNodeFile(StationOptions& station, NodeOptions& node)
{
    constexpr std::size_t kLongestNodeFile = 1 << 16;
    std::error_code ignored;
    const std::filesystem::path folder = std::filesystem::absolute(station.memberFile, ignored).parent_path();
    const std::string path = (folder / "node.json").string();
    if (!std::filesystem::exists(path, ignored)) {
        return {};
    }
    const std::optional<std::string> text = platform::readFile(path, kLongestNodeFile);
    if (!text) {
        return error(GOSSIP_TEXT("%1 cannot be read, or is far too long. Mend it, or move it away."), {path});
    }
    const Result<scenario::Json> json = scenario::parseText(*text);
    const Result<void> taken = json ? takeNodeKeys(*json, folder, station, node) : json.error();
    return taken ? taken : error(GOSSIP_TEXT("%1: %2"), {path, taken.error().str()});
}

}  // namespace gossip
