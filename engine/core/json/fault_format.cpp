// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/json/fault_format.h"

#include "engine/core/json/fault_detail.h"
#include "engine/core/spec/fault_kinds.h"
#include "engine/core/text/string_utils.h"

#include <algorithm>
#include <set>

namespace gossip {

namespace {

constexpr std::size_t kMaxFaults = 10000;
constexpr double kMaxDelayMs = 60000;
constexpr double kMaxSlowdownFactor = 1000;
constexpr const char* kNoNumbersMessage = GOSSIP_TEXT("%1: the list is empty; it must contain at least one number");

/// The replicas that a fault may name.
struct FaultScope {
    int lastWorker;
    ValueFormat<std::vector<std::vector<int>>> sides;  ///< The format of the sides of a network partition.
};

/// The format of a worker's index from 0 to \p lastWorker, or of "server".
ValueFormat<int> replicaFormat(int lastWorker)
{
    const ValueFormat<int> workerIndex = numberIn<int>(0, lastWorker);
    const auto read = [workerIndex](const Json& json, const std::string& path) -> Result<int> {
        if (json == "server" || json == kServerReplica) {
            return kServerReplica;
        }
        return workerIndex.read(json, path);
    };
    const auto write = [](int replica) { return replica == kServerReplica ? Json("server") : Json(replica); };
    return {read, write};
}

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
                 {path, formatForError(json), commaSeparated(names)});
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
ObjectFields<Fault> faultKeysOf(FaultField field, const FaultKindInfo& info, const FaultScope& scope)
{
    const int last = scope.lastWorker;
    switch (field) {
    case FaultField::workers:
        if (info.needs(field)) {
            // A required list is written even if it is empty, so that the reader reports the error.
            return {{"workers", &Fault::workers, replicasFormat(last)}};
        }
        return {{"workers", &Fault::workers, replicasFormat(last).omittedIfEmpty()}};
    case FaultField::direction:
        return {{"from", &Fault::from, replicaFormat(last).omittedAt(kNoReplica)},
                {"to", &Fault::to, replicaFormat(last).omittedAt(kNoReplica)}};
    case FaultField::groups:
        return {{"groups", &Fault::groups, scope.sides}};
    case FaultField::factor:
        return {{"factor", &Fault::factor, numberIn<double>(1, kMaxSlowdownFactor)}};
    case FaultField::linkSettings:
        return {{"latency_ms", &Fault::latencyMs, optionalOf(numberIn<double>(0, kMaxDelayMs))},
                {"jitter_ms", &Fault::jitterMs, optionalOf(numberIn<double>(0, kMaxDelayMs))},
                {"bandwidth_mbps", &Fault::bandwidthMbps, optionalOf<double>({readBandwidth})},
                {"packet_loss", &Fault::packetLoss, optionalOf(numberIn<double>(0, 1))},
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

/// Returns all keys that a fault of the kind \p info can have.
ObjectFields<Fault> faultFields(const FaultKindInfo& info, const FaultScope& scope)
{
    ObjectFields<Fault> fields{{"at_s", &Fault::atS, numberIn<double>(0, kMaxSeconds)},
                               {"kind", &Fault::kind, kindFrom(faultKinds())}};
    // The set puts the keys in the order of FaultField, whether they are required or not.
    std::set<FaultField> taken(info.required.begin(), info.required.end());
    taken.insert(info.optional.begin(), info.optional.end());
    for (const FaultField field : taken) {
        const ObjectFields<Fault> keys = faultKeysOf(field, info, scope);
        fields.insert(fields.end(), keys.begin(), keys.end());
    }
    return fields;
}

/// Checks that a link fault names its links in exactly one way: by both ends, or by a list of workers.
Result<void> requireFaultyLink(const Fault& fault, const std::string& path)
{
    const bool hasFrom = fault.from != kNoReplica;
    const bool hasTo = fault.to != kNoReplica;
    const bool hasWorkers = !fault.workers.empty();
    if (!hasFrom && !hasTo) {
        if (hasWorkers) {
            return {};
        }
        return error(GOSSIP_TEXT("%1: a link fault requires from and to, or workers"), {path});
    }
    if (!hasFrom || !hasTo || hasWorkers) {
        return error(GOSSIP_TEXT("%1: specify a link either with both from and to, or with workers alone"), {path});
    }
    if (fault.from == fault.to) {
        return error(GOSSIP_TEXT("%1: from and to are both %2; a link must connect two different workers"),
                     {path, formatForError(replicaFormat(kMaxWorkers).write(fault.from))});
    }
    return {};
}

Result<Fault> readFault(const Json& json, const std::string& path, const FaultScope& scope)
{
    GOSSIP_TRY(requireObject(json, path));
    GOSSIP_TRY_ASSIGN(const FaultKind kind,
                      kindFrom(faultKinds()).read(json.value("kind", Json()), pathTo(path, "kind")));
    const FaultKindInfo& info = faultKindInfo(kind);
    Fault fault;
    GOSSIP_TRY(readFields(faultFields(info, scope), json, path, fault));
    for (const FaultField field : info.required) {
        const std::string key = faultKeysOf(field, info, scope).front().key;
        if (!json.contains(key)) {
            return error(GOSSIP_TEXT("%1: this key is required for a %2 fault"), {pathTo(path, key), info.name});
        }
    }
    if (info.takes(FaultField::direction)) {
        GOSSIP_TRY(requireFaultyLink(fault, path));
    }
    const bool hasLinkSetting =
        fault.latencyMs || fault.jitterMs || fault.bandwidthMbps || fault.packetLoss || fault.loss;
    if (info.takes(FaultField::linkSettings) && !hasLinkSetting) {
        return error(
            GOSSIP_TEXT(
                "%1: a %2 fault requires at least one of latency_ms, jitter_ms, bandwidth_mbps, packet_loss and loss"),
            {path, info.name});
    }
    // The server is always listed after the workers.
    std::stable_partition(fault.workers.begin(), fault.workers.end(),
                          [](int replica) { return replica != kServerReplica; });
    return fault;
}

/// Returns the keys of a fault in an event, which has its time and its kind elsewhere.
ObjectFields<Fault> eventFaultFields(FaultKind kind)
{
    // Unlike a scheduled fault, a command may put the server on one side of a partition.
    const auto sides = listOf(listOf(replicaFormat(kMaxWorkers - 1), kMaxWorkers), kMaxWorkers);
    ObjectFields<Fault> fields = faultFields(faultKindInfo(kind), {kMaxWorkers - 1, sides});
    std::erase_if(fields, [](const auto& field) { return field.key == "at_s" || field.key == "kind"; });
    return fields;
}

}  // namespace

ValueFormat<std::vector<int>> indicesFormat(int maximum)
{
    return distinctListOf(numberIn<int>(0, maximum), kMaxWorkers).nonEmpty(kNoNumbersMessage);
}

ValueFormat<std::vector<int>> replicasFormat(int lastWorker)
{
    return distinctListOf(replicaFormat(lastWorker), kMaxWorkers).nonEmpty(kNoNumbersMessage);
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

ValueFormat<std::vector<Fault>> faultsFormat(const WorkersSpec& workers)
{
    const FaultScope scope{workers.count - 1, partitionFormat(workers)};
    const auto read = [scope](const Json& json, const std::string& path) { return readFault(json, path, scope); };
    const auto write = [scope](const Fault& fault) {
        return writeFields(faultFields(faultKindInfo(fault.kind), scope), fault);
    };
    return listOf<Fault>({read, write}, kMaxFaults);
}

std::string formatFaultDetail(const FaultDetail& detail)
{
    Json json = writeFields(eventFaultFields(detail.fault.kind), detail.fault);
    if (detail.id > 0) {
        json["id"] = detail.id;
    }
    return json.dump();
}

std::optional<FaultDetail> parseFaultDetail(FaultKind kind, std::string_view json)
{
    Result<Json> object = parseStrictJson(json);
    if (!object || !object->is_object()) {
        return std::nullopt;
    }
    const Json id = object->value("id", Json(0U));
    object->erase("id");
    Fault fault;
    fault.kind = kind;
    if (!id.is_number_unsigned() || !readFields(eventFaultFields(kind), *object, "", fault)) {
        return std::nullopt;
    }
    return FaultDetail{fault, id.get<std::uint64_t>()};
}

}  // namespace gossip
