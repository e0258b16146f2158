// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/json/intervention_format.h"

#include "engine/core/json/intervention_detail.h"
#include "engine/core/spec/intervention_kinds.h"
#include "engine/core/spec/worker_sites.h"
#include "engine/core/text/string_utils.h"

#include <algorithm>
#include <iterator>
#include <set>

namespace gossip {

namespace {

constexpr std::size_t kMaxInterventions = 10000;
constexpr std::size_t kMaxSiteNameLength = 100;
constexpr double kMaxDelayMs = 60000;
constexpr double kMaxSlowdownFactor = 1000;
constexpr const char* kNoNumbersMessage = GOSSIP_TEXT("%1: the list is empty; it must contain at least one number");

/// The replicas that an intervention may name.
struct InterventionScope {
    int lastWorker;
    ValueFormat<std::vector<std::vector<int>>> sides;  ///< The format of the sides of a network partition.
    ValueFormat<std::string> site = textOf(1, kMaxSiteNameLength);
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

/// Returns the keys that stand for \p field in an intervention of the kind \p info.
ObjectFields<Intervention> interventionKeysOf(InterventionField field, const InterventionKindInfo& info,
                                              const InterventionScope& scope)
{
    const int last = scope.lastWorker;
    switch (field) {
    case InterventionField::workers:
        if (info.needs(field)) {
            // A required list is written even if it is empty, so that the reader reports the error.
            return {{"workers", &Intervention::workers, replicasFormat(last)}};
        }
        return {{"workers", &Intervention::workers, replicasFormat(last).omittedIfEmpty()}};
    case InterventionField::direction:
        return {{"from", &Intervention::from, replicaFormat(last).omittedAt(kNoReplica)},
                {"to", &Intervention::to, replicaFormat(last).omittedAt(kNoReplica)}};
    case InterventionField::groups:
        return {{"groups", &Intervention::groups, scope.sides}};
    case InterventionField::site:
        return {{"site", &Intervention::site, scope.site}};
    case InterventionField::siteSettings: {
        auto keys = linkKeys<Intervention>([](const LinkField& each) { return each.scope == LinkScope::site; });
        keys.emplace_back("pc", &Intervention::pc, optionalOf(enumOf<PcKind>()));
        return keys;
    }
    case InterventionField::factor:
        return {{"factor", &Intervention::factor, numberIn<double>(1, kMaxSlowdownFactor)}};
    case InterventionField::linkSettings:
        return linkKeys<Intervention>([](const LinkField& each) { return each.scope != LinkScope::site; });
    case InterventionField::probability:
        return {{"probability", &Intervention::probability, numberIn<double>(0, 1)}};
    case InterventionField::mode:
        return {{"mode", &Intervention::mode, enumOf<CorruptMode>()}};
    case InterventionField::duration:
        return {{"for_s", &Intervention::forS, optionalOf(numberIn<double>(0, kMaxSeconds))}};
    }
    return {};
}

/// Returns all keys that an intervention of the kind \p info can have.
ObjectFields<Intervention> interventionFields(const InterventionKindInfo& info, const InterventionScope& scope)
{
    ObjectFields<Intervention> fields{{"at_s", &Intervention::atS, numberIn<double>(0, kMaxSeconds)},
                                      {"kind", &Intervention::kind, kindFrom(interventionKinds())}};
    // The set puts the keys in the order of InterventionField, whether they are required or not.
    std::set<InterventionField> taken(info.required.begin(), info.required.end());
    taken.insert(info.optional.begin(), info.optional.end());
    for (const InterventionField field : taken) {
        const ObjectFields<Intervention> keys = interventionKeysOf(field, info, scope);
        fields.insert(fields.end(), keys.begin(), keys.end());
    }
    return fields;
}

/// Checks that a link intervention names its links in exactly one way: by both ends, or by a list of workers.
Result<void> requireFaultyLink(const Intervention& intervention, const std::string& path)
{
    const bool hasFrom = intervention.from != kNoReplica;
    const bool hasTo = intervention.to != kNoReplica;
    const bool hasWorkers = !intervention.workers.empty();
    if (!hasFrom && !hasTo) {
        if (hasWorkers) {
            return {};
        }
        return error(GOSSIP_TEXT("%1: a link fault requires from and to, or workers"), {path});
    }
    if (!hasFrom || !hasTo || hasWorkers) {
        return error(GOSSIP_TEXT("%1: specify a link either with both from and to, or with workers alone"), {path});
    }
    if (intervention.from == intervention.to) {
        return error(GOSSIP_TEXT("%1: from and to are both %2; a link must connect two different workers"),
                     {path, formatForError(replicaFormat(kMaxWorkers).write(intervention.from))});
    }
    return {};
}

Result<Intervention> readIntervention(const Json& json, const std::string& path, const InterventionScope& scope)
{
    GOSSIP_TRY(requireObject(json, path));
    GOSSIP_TRY_ASSIGN(const InterventionKind kind,
                      kindFrom(interventionKinds()).read(json.value("kind", Json()), pathTo(path, "kind")));
    const InterventionKindInfo& info = interventionKindInfo(kind);
    Intervention intervention;
    GOSSIP_TRY(readFields(interventionFields(info, scope), json, path, intervention));
    for (const InterventionField field : info.required) {
        const std::string key = interventionKeysOf(field, info, scope).front().key;
        if (!json.contains(key)) {
            return error(GOSSIP_TEXT("%1: this key is required for a %2 fault"), {pathTo(path, key), info.name});
        }
    }
    if (info.takes(InterventionField::direction)) {
        GOSSIP_TRY(requireFaultyLink(intervention, path));
    }
    const bool hasLinkSetting = SiteSpec(intervention) != SiteSpec();
    if (info.takes(InterventionField::linkSettings) && !hasLinkSetting) {
        return error(
            GOSSIP_TEXT(
                "%1: a %2 fault requires at least one of latency_ms, jitter_ms, bandwidth_mbps, packet_loss and loss"),
            {path, info.name});
    }
    // The server is always listed after the workers.
    std::stable_partition(intervention.workers.begin(), intervention.workers.end(),
                          [](int replica) { return replica != kServerReplica; });
    return intervention;
}

/// Returns the keys of an intervention in an event, which has its time and its kind elsewhere.
ObjectFields<Intervention> makeEventFields(const InterventionKindInfo& info)
{
    // Unlike a scheduled intervention, a command may put the server on one side of a partition.
    const auto sides = listOf(listOf(replicaFormat(kMaxWorkers - 1), kMaxWorkers), kMaxWorkers);
    ObjectFields<Intervention> fields = interventionFields(info, {kMaxWorkers - 1, sides});
    std::erase_if(fields, [](const auto& field) { return field.key == "at_s" || field.key == "kind"; });
    fields.emplace_back("random", &Intervention::isRandom, numberIn<bool>(0, 1).omittedAt(false));
    return fields;
}

/// The keys are made once, because random faults bring thousands of events.
const ObjectFields<Intervention>& eventInterventionFields(InterventionKind kind)
{
    static const std::vector<ObjectFields<Intervention>> byKind = [] {
        std::vector<ObjectFields<Intervention>> all;
        std::ranges::transform(interventionKinds(), std::back_inserter(all), makeEventFields);
        return all;
    }();
    return byKind.at(std::size_t(kind));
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

ValueFormat<double> faultShareFormat()
{
    return {[](const Json& json, const std::string& path) -> Result<double> {
        if (const Result<double> share = readNumber(json, path, 0.0, kMaxFaultShare)) {
            return share;
        }
        return error(GOSSIP_TEXT("%1: %2 is not a possible share of the time; write a fraction from 0 to %3, such as "
                                 "0.1 for 10 %. For a lasting failure, schedule a fault"),
                     {path, formatForError(json), formatForError(kMaxFaultShare)});
    }};
}

Result<void> requireSite(const WorkersSpec& workers, const std::string& name, const std::string& path)
{
    std::vector<std::string> names;
    for (const auto& [site, members] : allSites(workers)) {
        if (site == name) {
            return {};
        }
        names.push_back(site);
    }
    return error(GOSSIP_TEXT("%1: there is no site %2; use one of %3, or add it to workers.groups"),
                 {path, formatForError(Json(name)), formatNameList(names)});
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

ValueFormat<double> linkValueFormat(LinkUnit unit)
{
    switch (unit) {
    case LinkUnit::milliseconds:
        return numberIn<double>(0, kMaxDelayMs);
    case LinkUnit::megabitsPerSecond:
        return {readBandwidth};
    case LinkUnit::probability:
        return numberIn<double>(0, 1);
    case LinkUnit::shareOfTime:
        break;
    }
    return faultShareFormat();
}

ValueFormat<std::vector<Intervention>> interventionsFormat(const WorkersSpec& workers)
{
    InterventionScope scope{workers.count - 1, partitionFormat(workers)};
    scope.site = scope.site.checkedBy(
        [&workers](const std::string& name, const std::string& path) { return requireSite(workers, name, path); });
    const auto read = [scope](const Json& json, const std::string& path) {
        return readIntervention(json, path, scope);
    };
    const auto write = [scope](const Intervention& intervention) {
        return writeFields(interventionFields(interventionKindInfo(intervention.kind), scope), intervention);
    };
    return listOf<Intervention>({read, write}, kMaxInterventions);
}

std::string formatInterventionDetail(const InterventionDetail& detail)
{
    Json json = writeFields(eventInterventionFields(detail.intervention.kind), detail.intervention);
    if (detail.id > 0) {
        json["id"] = detail.id;
    }
    return json.dump();
}

std::optional<InterventionDetail> parseInterventionDetail(InterventionKind kind, std::string_view json)
{
    Result<Json> object = parseStrictJson(json);
    if (!object || !object->is_object()) {
        return std::nullopt;
    }
    const Json id = object->value("id", Json(0U));
    object->erase("id");
    Intervention intervention;
    intervention.kind = kind;
    if (!id.is_number_unsigned() || !readFields(eventInterventionFields(kind), *object, "", intervention)) {
        return std::nullopt;
    }
    return InterventionDetail{intervention, id.get<std::uint64_t>()};
}

}  // namespace gossip
