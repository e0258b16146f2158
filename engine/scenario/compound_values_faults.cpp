// SPDX-License-Identifier: GPL-3.0-or-later
#include "scenario/compound_values.h"

#include "spec/enum_names.h"

#include <gossip/spec/fault_kinds.h>

#include <algorithm>
#include <iterator>
#include <map>
#include <set>

namespace gossip::scenario {

namespace {

constexpr std::size_t kMaxFaults = 10000;
constexpr double kMaxDelayMs = 60000;

/// Returns the JSON keys of \p fields, in order.
std::vector<std::string> faultKeysOf(const std::vector<FaultField>& fields)
{
    static const std::map<FaultField, std::vector<std::string>> kKeys{
        {FaultField::workers, {"workers"}},
        {FaultField::direction, {"from", "to"}},
        {FaultField::groups, {"groups"}},
        {FaultField::factor, {"factor"}},
        {FaultField::linkSettings, {"latency_ms", "jitter_ms", "bandwidth_mbps", "loss"}},
        {FaultField::probability, {"probability"}},
        {FaultField::mode, {"mode"}},
        {FaultField::duration, {"for_s"}}};
    std::vector<std::string> keys;
    for (const FaultField field : fields) {
        std::ranges::copy(kKeys.at(field), std::back_inserter(keys));
    }
    return keys;
}

/// Parses and validates one entry of the fault schedule.
struct FaultReader {
    const Json& json;
    std::string path;
    const WorkersSpec& workers;
    Fault fault = {};

    [[nodiscard]] const Json* find(const std::string& key) const
    {
        const auto found = json.find(key);
        return found == json.end() ? nullptr : &*found;
    }

    [[nodiscard]] int lastWorker() const { return workers.count - 1; }

    Result<void> readNumberIfPresent(const std::string& key, double minimum, double maximum, double& out) const
    {
        const Json* value = find(key);
        if (value == nullptr) {
            return {};
        }
        const Result<double> read = readNumber(*value, pathTo(path, key), minimum, maximum);
        GOSSIP_TRY(read);
        out = *read;
        return {};
    }

    Result<void> readOptionalNumber(const std::string& key, double maximum, std::optional<double>& out) const
    {
        double value = 0.0;
        GOSSIP_TRY(readNumberIfPresent(key, 0.0, maximum, value));
        if (find(key) != nullptr) {
            out = value;
        }
        return {};
    }

    Result<void> readKindAndCheckKeys();
    Result<void> readWorkers();
    Result<void> readDirection();
    Result<void> readGroups();
    Result<std::vector<int>> readGroup(const Json& group, const std::string& where) const;
    Result<void> readLinkValues();
    Result<void> readScalarValues();
    Result<Fault> read();
};

bool isServerNodeJson(const Json& value)
{
    return value == Json("server") || value == Json(kServerNode);
}

Result<void> FaultReader::readKindAndCheckKeys()
{
    const Json* kindName = find("kind");
    const std::optional<FaultKind> kind =
        kindName != nullptr && kindName->is_string() ? findFaultKind(kindName->get<std::string>()) : std::nullopt;
    if (!kind) {
        std::vector<std::string> names;
        for (const FaultKindInfo& info : faultKinds()) {
            names.emplace_back(info.name);
        }
        return notAllowed(pathTo(path, "kind"), kindName == nullptr ? Json() : *kindName, names);
    }
    fault.kind = *kind;
    const FaultKindInfo& info = faultKindInfo(*kind);
    std::vector<std::string> allowed{"at_s", "kind"};
    std::ranges::copy(faultKeysOf(info.required), std::back_inserter(allowed));
    std::ranges::copy(faultKeysOf(info.optional), std::back_inserter(allowed));
    for (const auto& [key, value] : json.items()) {
        if (std::find(allowed.begin(), allowed.end(), key) == allowed.end()) {
            return unknownKey(pathTo(path, key), key, allowed);
        }
    }
    for (const std::string& key : faultKeysOf(info.required)) {
        if (find(key) == nullptr) {
            return error(GOSSIP_TEXT("%1: this key is required for a %2 fault"), {pathTo(path, key), info.name});
        }
    }
    return {};
}

Result<void> FaultReader::readWorkers()
{
    const Json* list = find("workers");
    if (list == nullptr) {
        return {};
    }
    const std::string where = pathTo(path, "workers");
    GOSSIP_TRY(requireList(*list, where, kMaxWorkers));
    if (list->empty()) {
        return error(GOSSIP_TEXT("%1: the list is empty; it must contain at least one number"), {where});
    }
    Json workersOnly = Json::array();
    for (const Json& each : *list) {
        if (!isServerNodeJson(each)) {
            workersOnly.push_back(each);
        }
    }
    if (list->size() > workersOnly.size() + 1) {
        return error(GOSSIP_TEXT("%1: the server is listed twice"), {where});
    }
    const Result<std::vector<int>> numbers = readDistinctIntegers(workersOnly, where, lastWorker());
    GOSSIP_TRY(numbers);
    fault.workers = *numbers;
    if (list->size() > workersOnly.size()) {
        fault.workers.push_back(kServerNode);
    }
    return {};
}

Result<void> FaultReader::readDirection()
{
    const Json* from = find("from");
    const Json* to = find("to");
    const bool direction = from != nullptr && to != nullptr;
    if ((from != nullptr || to != nullptr) && (!direction || !fault.workers.empty())) {
        return error(GOSSIP_TEXT("%1: specify a link either with both from and to, or with workers alone"), {path});
    }
    if (!direction) {
        return fault.workers.empty()
                   ? Result<void>(error(GOSSIP_TEXT("%1: a link fault requires from and to, or workers"), {path}))
                   : Result<void>();
    }
    for (const auto& [key, value, out] : {std::tuple{"from", from, &fault.from}, std::tuple{"to", to, &fault.to}}) {
        if (isServerNodeJson(*value)) {
            *out = kServerNode;
            continue;
        }
        const Result<std::int64_t> number = readInteger(*value, pathTo(path, key), 0, lastWorker());
        GOSSIP_TRY(number);
        *out = static_cast<int>(*number);
    }
    if (fault.from == fault.to) {
        return error(GOSSIP_TEXT("%1: from and to are both %2; a link must connect two different workers"),
                     {path, formatForError(*from)});
    }
    return {};
}

Result<std::vector<int>> FaultReader::readGroup(const Json& group, const std::string& where) const
{
    if (group.is_string()) {
        std::vector<std::string> names;
        for (const auto& [name, members] : workers.groups) {
            if (group == Json(name)) {
                return members;
            }
            names.push_back(name);
        }
        if (names.empty()) {
            return error(
                GOSSIP_TEXT("%1: site %2 is unknown because workers.groups is empty; use lists of workers instead"),
                {where, formatForError(group)});
        }
        return error(GOSSIP_TEXT("%1: site %2 is not in workers.groups; the sites are %3"),
                     {where, formatForError(group), join(names)});
    }
    GOSSIP_TRY(requireList(group, where, kMaxWorkers));
    if (group.empty()) {
        return error(GOSSIP_TEXT("%1: the list is empty; it must contain at least one number"), {where});
    }
    return readDistinctIntegers(group, where, lastWorker());
}

Result<void> FaultReader::readGroups()
{
    const Json* list = find("groups");
    if (list == nullptr) {
        return {};
    }
    const std::string where = pathTo(path, "groups");
    GOSSIP_TRY(requireList(*list, where, kMaxWorkers));
    if (list->empty()) {
        return error(GOSSIP_TEXT("%1: the list is empty; it must contain lists of workers or site names"), {where});
    }
    std::set<int> seen;
    for (std::size_t i = 0; i < list->size(); ++i) {
        const Result<std::vector<int>> group = readGroup((*list)[i], pathTo(where, i));
        GOSSIP_TRY(group);
        for (const int worker : *group) {
            if (!seen.insert(worker).second) {
                return error(GOSSIP_TEXT("%1: worker %2 is in two groups; each worker can be in only one"),
                             {pathTo(where, i), std::to_string(worker)});
            }
        }
        fault.groups.push_back(*group);
    }
    return {};
}

Result<void> FaultReader::readLinkValues()
{
    GOSSIP_TRY(readOptionalNumber("latency_ms", kMaxDelayMs, fault.latencyMs));
    GOSSIP_TRY(readOptionalNumber("jitter_ms", kMaxDelayMs, fault.jitterMs));
    GOSSIP_TRY(readOptionalNumber("loss", 1.0, fault.loss));
    if (const Json* rate = find("bandwidth_mbps"); rate != nullptr) {
        const Result<double> read = readBandwidth(*rate, pathTo(path, "bandwidth_mbps"));
        GOSSIP_TRY(read);
        fault.bandwidthMbps = *read;
    }
    if (!fault.latencyMs && !fault.jitterMs && !fault.bandwidthMbps && !fault.loss) {
        return error(
            GOSSIP_TEXT("%1: a %2 fault requires at least one of latency_ms, jitter_ms, bandwidth_mbps and loss"),
            {path, faultKindInfo(fault.kind).name});
    }
    return {};
}

Result<void> FaultReader::readScalarValues()
{
    GOSSIP_TRY(readNumberIfPresent("at_s", 0.0, kMaxSeconds, fault.atS));
    GOSSIP_TRY(readOptionalNumber("for_s", kMaxSeconds, fault.forS));
    GOSSIP_TRY(readNumberIfPresent("factor", 1.0, 1000.0, fault.factor));
    GOSSIP_TRY(readNumberIfPresent("probability", 0.0, 1.0, fault.probability));
    if (const Json* mode = find("mode"); mode != nullptr) {
        const std::optional<CorruptMode> known =
            mode->is_string() ? enumFromName<CorruptMode>(mode->get<std::string>()) : std::nullopt;
        if (!known) {
            return notAllowed(pathTo(path, "mode"), *mode, allEnumNames<CorruptMode>());
        }
        fault.mode = *known;
    }
    return {};
}

Result<Fault> FaultReader::read()
{
    GOSSIP_TRY(requireObject(json, path));
    for (const auto part : {&FaultReader::readKindAndCheckKeys, &FaultReader::readWorkers, &FaultReader::readGroups,
                            &FaultReader::readScalarValues}) {
        GOSSIP_TRY((this->*part)());
    }
    const FaultKindInfo& info = faultKindInfo(fault.kind);
    if (info.takes(FaultField::direction)) {
        GOSSIP_TRY(readDirection());
    }
    if (info.takes(FaultField::linkSettings)) {
        GOSSIP_TRY(readLinkValues());
    }
    return fault;
}

void writeIfPresent(Json& json, const char* key, const std::optional<double>& value)
{
    if (value) {
        json[key] = *value;
    }
}

Json nodeToJson(int node)
{
    return node == kServerNode ? Json("server") : Json(node);
}

Json nodesToJson(const std::vector<int>& nodes)
{
    Json json = Json::array();
    std::transform(nodes.begin(), nodes.end(), std::back_inserter(json), nodeToJson);
    return json;
}

Json writeFault(const Fault& fault)
{
    const FaultKindInfo& info = faultKindInfo(fault.kind);
    Json json{{"at_s", fault.atS}, {"kind", info.name}};
    // A mandatory list is written even if it is empty, so that the reader reports the error.
    if (info.takes(FaultField::workers) && (info.needs(FaultField::workers) || !fault.workers.empty())) {
        json["workers"] = nodesToJson(fault.workers);
    }
    if (info.takes(FaultField::direction) && (fault.from != kNoNode || fault.to != kNoNode)) {
        json["from"] = nodeToJson(fault.from);
        json["to"] = nodeToJson(fault.to);
    }
    if (info.takes(FaultField::groups)) {
        json["groups"] = fault.groups;
    }
    if (info.takes(FaultField::factor)) {
        json["factor"] = fault.factor;
    }
    if (info.takes(FaultField::linkSettings)) {
        writeIfPresent(json, "latency_ms", fault.latencyMs);
        writeIfPresent(json, "jitter_ms", fault.jitterMs);
        writeIfPresent(json, "bandwidth_mbps", fault.bandwidthMbps);
        writeIfPresent(json, "loss", fault.loss);
    }
    if (info.takes(FaultField::probability)) {
        json["probability"] = fault.probability;
    }
    if (info.takes(FaultField::mode)) {
        json["mode"] = nameOf(fault.mode);
    }
    if (info.takes(FaultField::duration)) {
        writeIfPresent(json, "for_s", fault.forS);
    }
    return json;
}

}  // namespace

Json writeFaults(const std::vector<Fault>& faults)
{
    Json json = Json::array();
    for (const Fault& fault : faults) {
        json.push_back(writeFault(fault));
    }
    return json;
}

Result<std::vector<Fault>> readFaults(const Json& json, const std::string& path, const WorkersSpec& workers)
{
    GOSSIP_TRY(requireList(json, path, kMaxFaults));
    std::vector<Fault> faults;
    for (std::size_t i = 0; i < json.size(); ++i) {
        FaultReader reader{json[i], pathTo(path, i), workers};
        const Result<Fault> fault = reader.read();
        GOSSIP_TRY(fault);
        faults.push_back(*fault);
    }
    return faults;
}

}  // namespace gossip::scenario
