// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/spec/fault_kinds.h"
#include "engine/run/scenario/keys/compound_values.h"

#include <algorithm>
#include <set>

namespace gossip::scenario {

namespace {

constexpr std::size_t kMaxFaults = 10000;
constexpr double kMaxDelayMs = 60000;

/// Reads one side of a partition: a list of workers or the name of a site.
Result<std::vector<int>> readPartitionSide(const Json& json, const std::string& path, const WorkersSpec& workers)
{
    if (!json.is_string()) {
        return indicesFormat(workers.count - 1).read(json, path);
    }
    std::vector<std::string> names;
    for (const auto& [name, members] : workers.groups) {
        if (json == name) {
            return members;
        }
        names.push_back(name);
    }
    if (names.empty()) {
        return error(
            GOSSIP_TEXT("%1: site %2 is unknown because workers.groups is empty; use lists of workers instead"),
            {path, formatForError(json)});
    }
    return error(GOSSIP_TEXT("%1: site %2 is not in workers.groups; the sites are %3"),
                 {path, formatForError(json), join(names)});
}

Result<void> requireDisjointSides(const std::vector<std::vector<int>>& sides, const std::string& path)
{
    std::set<int> seen;
    for (std::size_t i = 0; i < sides.size(); ++i) {
        for (const int worker : sides[i]) {
            if (!seen.insert(worker).second) {
                return error(GOSSIP_TEXT("%1: worker %2 is in two groups; each worker can be in only one"),
                             {pathTo(path, i), std::to_string(worker)});
            }
        }
    }
    return {};
}

ValueFormat<std::vector<std::vector<int>>> partitionFormat(const WorkersSpec& workers)
{
    const auto readSide = [&workers](const Json& json, const std::string& path) {
        return readPartitionSide(json, path, workers);
    };
    return listOf<std::vector<int>>({readSide}, kMaxWorkers)
        .nonEmpty(GOSSIP_TEXT("%1: the list is empty; it must contain lists of workers or site names"))
        .checkedBy(requireDisjointSides);
}

/// Returns the keys that stand for \p field in a fault of the kind \p info.
ObjectFields<Fault> faultKeysOf(FaultField field, const FaultKindInfo& info, const WorkersSpec& workers)
{
    const int last = workers.count - 1;
    switch (field) {
    case FaultField::workers:
        // A required list is written even if it is empty, so that the reader reports the error.
        return {
            {"workers", &Fault::workers, info.needs(field) ? nodesFormat(last) : nodesFormat(last).omittedIfEmpty()}};
    case FaultField::direction:
        return {{"from", &Fault::from, nodeFormat(last).omittedAt(kNoNode)},
                {"to", &Fault::to, nodeFormat(last).omittedAt(kNoNode)}};
    case FaultField::groups:
        return {{"groups", &Fault::groups, partitionFormat(workers)}};
    case FaultField::factor:
        return {{"factor", &Fault::factor, numberIn<double>(1, 1000)}};
    case FaultField::linkSettings:
        return {{"latency_ms", &Fault::latencyMs, optionalOf(numberIn<double>(0, kMaxDelayMs))},
                {"jitter_ms", &Fault::jitterMs, optionalOf(numberIn<double>(0, kMaxDelayMs))},
                {"bandwidth_mbps", &Fault::bandwidthMbps, optionalOf<double>({readBandwidth})},
                {"loss", &Fault::loss, optionalOf(numberIn<double>(0, 1))}};
    case FaultField::probability:
        return {{"probability", &Fault::probability, numberIn<double>(0, 1)}};
    case FaultField::mode:
        return {{"mode", &Fault::mode, enumOf<CorruptMode>()}};
    case FaultField::duration:
        return {{"for_s", &Fault::forS, optionalOf(numberIn<double>(0, kMaxSeconds))}};
    }
    return {};
}

ObjectFields<Fault> faultFields(const FaultKindInfo& info, const WorkersSpec& workers)
{
    ObjectFields<Fault> fields{{"at_s", &Fault::atS, numberIn<double>(0, kMaxSeconds)},
                               {"kind", &Fault::kind, kindFrom(faultKinds())}};
    std::set<FaultField> taken(info.required.begin(), info.required.end());
    taken.insert(info.optional.begin(), info.optional.end());
    for (const FaultField field : taken) {
        const ObjectFields<Fault> keys = faultKeysOf(field, info, workers);
        fields.insert(fields.end(), keys.begin(), keys.end());
    }
    return fields;
}

Result<void> requireFaultyLink(const Fault& fault, const std::string& path)
{
    if (fault.from == kNoNode && fault.to == kNoNode) {
        return fault.workers.empty() ? error(GOSSIP_TEXT("%1: a link fault requires from and to, or workers"), {path})
                                     : Result<void>();
    }
    if (fault.from == kNoNode || fault.to == kNoNode || !fault.workers.empty()) {
        return error(GOSSIP_TEXT("%1: specify a link either with both from and to, or with workers alone"), {path});
    }
    if (fault.from == fault.to) {
        return error(GOSSIP_TEXT("%1: from and to are both %2; a link must connect two different workers"),
                     {path, formatForError(nodeFormat(kMaxWorkers).write(fault.from))});
    }
    return {};
}

Result<Fault> readFault(const Json& json, const std::string& path, const WorkersSpec& workers)
{
    GOSSIP_TRY(requireObject(json, path));
    const Result<FaultKind> kind = kindFrom(faultKinds()).read(json.value("kind", Json()), pathTo(path, "kind"));
    GOSSIP_TRY(kind);
    const FaultKindInfo& info = faultKindInfo(*kind);
    Fault fault;
    GOSSIP_TRY(readFields(faultFields(info, workers), json, path, fault));
    for (const FaultField field : info.required) {
        if (const std::string key = faultKeysOf(field, info, workers).front().key; !json.contains(key)) {
            return error(GOSSIP_TEXT("%1: this key is required for a %2 fault"), {pathTo(path, key), info.name});
        }
    }
    if (info.takes(FaultField::direction)) {
        GOSSIP_TRY(requireFaultyLink(fault, path));
    }
    if (info.takes(FaultField::linkSettings) && !fault.latencyMs && !fault.jitterMs && !fault.bandwidthMbps &&
        !fault.loss) {
        return error(
            GOSSIP_TEXT("%1: a %2 fault requires at least one of latency_ms, jitter_ms, bandwidth_mbps and loss"),
            {path, info.name});
    }
    std::stable_partition(fault.workers.begin(), fault.workers.end(), [](int node) { return node != kServerNode; });
    return fault;
}

}  // namespace

ValueFormat<std::vector<Fault>> faultsFormat(const WorkersSpec& workers)
{
    const auto read = [&workers](const Json& json, const std::string& path) { return readFault(json, path, workers); };
    const auto write = [&workers](const Fault& fault) {
        return writeFields(faultFields(faultKindInfo(fault.kind), workers), fault);
    };
    return listOf<Fault>({read, write}, kMaxFaults);
}

}  // namespace gossip::scenario
