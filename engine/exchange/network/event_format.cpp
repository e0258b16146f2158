// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/network/event_format.h"

#include "engine/core/json/fault_detail.h"
#include "engine/core/json/json_document.h"
#include "engine/core/spec/enum_names.h"
#include "engine/core/spec/fault_kinds.h"
#include "engine/core/text/utf8.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <string_view>
#include <utility>

namespace gossip {

namespace {

constexpr int kReplicaIndexLimit = 1'000'000;
constexpr std::string_view kServerSubject = "server";
constexpr std::string_view kNetworkSubject = "network";
constexpr std::string_view kFaultEndSuffix = "-end";

constexpr std::array<std::pair<EventKind, std::string_view>, 16> kEventKindNames = {
    {{EventKind::started, "started"},
     {EventKind::paused, "paused"},
     {EventKind::resumed, "resumed"},
     {EventKind::finished, "finished"},
     {EventKind::stopped, "stopped"},
     {EventKind::stalled, "stalled"},
     {EventKind::failed, "failed"},
     {EventKind::rejoined, "rejoined"},
     {EventKind::diverged, "diverged"},
     {EventKind::rejected, "rejected"},
     {EventKind::printed, "printed"},
     {EventKind::pcUp, "pc-up"},
     {EventKind::pcSilent, "pc-silent"},
     {EventKind::pcDead, "pc-dead"},
     {EventKind::pcCut, "pc-cut"},
     {EventKind::pcHealed, "pc-healed"}}};
static_assert(kEventKindNames.size() + 2 == enumeratorCount<EventKind>(),
              "Only `unknown` and `fault` have no name here.");

std::string replicaText(int replica)
{
    return replica == kServerReplica ? std::string(kServerSubject) : std::to_string(replica);
}

std::string joinReplicas(const std::vector<int>& replicas)
{
    std::string text;
    for (const int replica : replicas) {
        text += (text.empty() ? "" : " ") + replicaText(replica);
    }
    return text;
}

std::string subjectOf(const Fault& fault)
{
    if (fault.from >= kServerReplica) {
        return replicaText(fault.from) + ">" + replicaText(fault.to);
    }
    return fault.workers.empty() ? std::string(kNetworkSubject) : joinReplicas(fault.workers);
}

Event makeFaultEvent(const Fault& fault, double timeS, Event::Phase phase, std::uint64_t id)
{
    return {timeS, EventKind::fault, subjectOf(fault), formatFaultDetail({fault, id}), fault, phase, id};
}

std::optional<int> parseEventReplica(std::string_view text)
{
    if (text == kServerSubject) {
        return kServerReplica;
    }
    int replica = -1;
    const char* end = std::from_chars(text.data(), text.data() + text.size(), replica).ptr;
    return end == text.data() + text.size() && replica >= 0 && replica < kReplicaIndexLimit ? std::optional(replica)
                                                                                            : std::nullopt;
}

/// Returns \p event as a fault event, or nullopt if \p name is not that of a fault event or its detail is malformed.
std::optional<Event> parseFaultEvent(Event event, std::string_view name)
{
    if (name.ends_with(kFaultEndSuffix)) {
        name.remove_suffix(kFaultEndSuffix.size());
        event.phase = Event::Phase::ends;
    }
    const std::optional<FaultKind> kind = findFaultKind(name);
    const std::optional<FaultDetail> detail = kind ? parseFaultDetail(*kind, event.detail) : std::nullopt;
    if (!detail) {
        return std::nullopt;
    }
    event.kind = EventKind::fault;
    event.fault = detail->fault;
    event.fault->atS = event.timeS;
    event.id = detail->id;
    return event;
}

}  // namespace

std::string eventKindName(const Event& event)
{
    if (!event.fault) {
        return event.kind == EventKind::unknown ? event.unknownKind : eventKindName(event.kind);
    }
    std::string name = faultKindInfo(event.fault->kind).name;
    if (event.phase == Event::Phase::ends) {
        name += kFaultEndSuffix;
    }
    return name;
}

std::string eventKindName(EventKind kind)
{
    const auto found = std::ranges::find(kEventKindNames, kind, [](const auto& entry) { return entry.first; });
    return std::string(found == kEventKindNames.end() ? "" : found->second);
}

EventKind parseEventKind(std::string_view name)
{
    const auto found = std::ranges::find(kEventKindNames, name, [](const auto& entry) { return entry.second; });
    return found == kEventKindNames.end() ? EventKind::unknown : found->first;
}

bool isPcEvent(const Event& event)
{
    return eventKindName(event).starts_with("pc-");
}

Event makeFaultBeginEvent(const Fault& fault, double nowS, std::uint64_t id)
{
    Event event = makeFaultEvent(fault, nowS, Event::Phase::begins, id);
    event.fault->atS = nowS;
    return event;
}

Event makeFaultEndEvent(const FaultInstance& fault)
{
    return makeFaultEvent(fault.fault, fault.endedS, Event::Phase::ends, fault.id);
}

Event makeWorkerEvent(double nowS, EventKind kind, int worker, std::optional<int> from)
{
    Event event{nowS, kind, replicaText(worker), {}};
    if (from) {
        event.detail = R"({"from":)" + (*from == kServerReplica ? R"("server")" : replicaText(*from)) + "}";
    }
    event.worker = worker;
    event.from = from;
    return event;
}

Event makePrintEvent(double nowS, int worker, const std::string& text)
{
    Event event = makeWorkerEvent(nowS, EventKind::printed, worker);
    event.text = truncateForDisplay(text, text.size());
    event.detail = Json{{"text", event.text}}.dump();
    return event;
}

Event parseEvent(double timeS, const std::string& kind, std::string subject, std::string detail)
{
    Event event{timeS, parseEventKind(kind), std::move(subject), std::move(detail)};
    if (event.kind == EventKind::rejoined || event.kind == EventKind::diverged || event.kind == EventKind::rejected) {
        event.worker = parseEventReplica(event.subject);
    } else if (event.kind == EventKind::printed) {
        event.worker = parseEventReplica(event.subject);
        const Result<Json> fields = parseStrictJson(event.detail);
        if (const Json* text = fields ? findValue(*fields, "text") : nullptr; text != nullptr && text->is_string()) {
            event.text = truncateForDisplay(text->get<std::string>(), event.detail.size());
        }
    } else if (event.kind == EventKind::unknown) {
        if (std::optional<Event> faultEvent = parseFaultEvent(event, kind)) {
            return *std::move(faultEvent);
        }
        event.unknownKind = kind;
    }
    return event;
}

}  // namespace gossip
