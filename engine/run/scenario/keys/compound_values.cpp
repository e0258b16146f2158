// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/scenario/keys/compound_values.h"

namespace gossip::scenario {

namespace {

constexpr const char* kNoNumbersMessage = GOSSIP_TEXT("%1: the list is empty; it must contain at least one number");

}  // namespace

ValueFormat<std::vector<int>> indicesFormat(int maximum)
{
    return distinctListOf(numberIn<int>(0, maximum), kMaxWorkers).nonEmpty(kNoNumbersMessage);
}

ValueFormat<int> nodeFormat(int lastWorker)
{
    return {[index = numberIn<int>(0, lastWorker)](const Json& json, const std::string& path) {
                return json == "server" || json == kServerNode ? Result<int>(kServerNode) : index.read(json, path);
            },
            [](int node) { return node == kServerNode ? Json("server") : Json(node); }};
}

ValueFormat<std::vector<int>> nodesFormat(int lastWorker)
{
    return distinctListOf(nodeFormat(lastWorker), kMaxWorkers).nonEmpty(kNoNumbersMessage);
}

ValueFormat<Groups> groupsFormat(const ValueFormat<std::vector<int>>& members)
{
    return mapOf<Groups>(members, kMaxNameLength);
}

ValueFormat<std::vector<std::string>> namesFormat(std::size_t maxCount, std::size_t maxLength)
{
    return distinctListOf(textOf(1, maxLength), maxCount);
}

Result<double> readBandwidth(const Json& json, const std::string& path)
{
    constexpr double kMin = 0.001;
    constexpr double kMax = 1e6;
    const Result<double> bandwidth = readNumber(json, path, 0.0, kMax);
    if (bandwidth && *bandwidth > 0.0 && *bandwidth < kMin) {
        return error(GOSSIP_TEXT("%1: %2 is out of range; it must be 0 (unlimited) or between %3 and %4"),
                     {path, formatForError(json), formatForError(kMin), formatForError(kMax)});
    }
    return bandwidth;
}

}  // namespace gossip::scenario
