// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/network/event_format.h"

#include "engine/core/json/intervention_detail.h"
#include "engine/core/json/json_document.h"
#include "engine/core/spec/enum_names.h"
#include "engine/core/spec/intervention_kinds.h"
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
constexpr std::string_view kInterventionEndSuffix = "-end";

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
     {EventKind::nodeUp, "pc-up"},
     {EventKind::nodeSilent, "pc-silent"},
     {EventKind::nodeDead, "pc-dead"},
     {EventKind::nodeCut, "pc-cut"},
     {EventKind::nodeHealed, "pc-healed"}}};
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
        if (!text.empty()) {
            text += ' ';
        }
        text += replicaText(replica);
    }
    return text;
}

std::string subjectOf(const Intervention& intervention)
{
    // An unset end is kNoReplica, which lies below the server and all workers.
    const bool namesOneLink = intervention.from >= kServerReplica;
    if (namesOneLink) {
        return replicaText(intervention.from) + ">" + replicaText(intervention.to);
    }
    if (intervention.workers.empty()) {
        return std::string(kNetworkSubject);
    }
    return joinReplicas(intervention.workers);
}

Event makeInterventionEvent(const Intervention& intervention, double timeS, Event::Phase phase, std::uint64_t id)
{
    return {.timeS = timeS,
            .kind = EventKind::intervention,
            .subject = subjectOf(intervention),
            .detail = formatInterventionDetail({intervention, id}),
            .intervention = intervention,
            .phase = phase,
            .id = id};
}

std::optional<int> parseEventReplica(std::string_view text)
{
    if (text == kServerSubject) {
        return kServerReplica;
    }
    int replica = -1;
    const char* end = text.data() + text.size();
    const bool isNumber = std::from_chars(text.data(), end, replica).ptr == end;
    if (!isNumber || replica < 0 || replica >= kReplicaIndexLimit) {
        return std::nullopt;
    }
    return replica;
}

/// Returns the line in the detail of an EventKind::printed event, or an empty string if the detail is malformed.
std::string parsePrintedText(const std::string& detail)
{
    const Result<Json> fields = parseStrictJson(detail);
    if (!fields) {
        return {};
    }
    const Json* text = findValue(*fields, "text");
    if (text == nullptr || !text->is_string()) {
        return {};
    }
    // Nothing is cut at this length. The call only replaces control characters, because the file is untrusted.
    return truncateForDisplay(text->get<std::string>(), detail.size());
}

/// Returns \p event as a fault event, or nullopt if \p name is not that of a fault event or its detail is malformed.
std::optional<Event> parseInterventionEvent(Event event, std::string_view name)
{
    if (name.ends_with(kInterventionEndSuffix)) {
        name.remove_suffix(kInterventionEndSuffix.size());
        event.phase = Event::Phase::ends;
    }
    const std::optional<InterventionKind> kind = findInterventionKind(name);
    if (!kind) {
        return std::nullopt;
    }
    const std::optional<InterventionDetail> detail = parseInterventionDetail(*kind, event.detail);
    if (!detail) {
        return std::nullopt;
    }
    event.kind = EventKind::intervention;
    event.intervention = detail->intervention;
    event.intervention->atS = event.timeS;
    event.id = detail->id;
    return event;
}

}  // namespace

std::string eventKindName(const Event& event)
{
    if (!event.intervention) {
        if (event.kind == EventKind::unknown) {
            return event.unknownKind;
        }
        return eventKindName(event.kind);
    }
    std::string name = interventionKindInfo(event.intervention->kind).name;
    if (event.phase == Event::Phase::ends) {
        name += kInterventionEndSuffix;
    }
    return name;
}

std::string eventKindName(EventKind kind)
{
    const auto found = std::ranges::find(kEventKindNames, kind, [](const auto& entry) { return entry.first; });
    if (found == kEventKindNames.end()) {
        return {};
    }
    return std::string(found->second);
}

EventKind parseEventKind(std::string_view name)
{
    const auto found = std::ranges::find(kEventKindNames, name, [](const auto& entry) { return entry.second; });
    return found == kEventKindNames.end() ? EventKind::unknown : found->first;
}

bool isNodeEvent(const Event& event)
{
    return eventKindName(event).starts_with("pc-");
}

Event makeInterventionBeginEvent(const Intervention& intervention, double nowS, std::uint64_t id)
{
    Event event = makeInterventionEvent(intervention, nowS, Event::Phase::begins, id);
    event.intervention->atS = nowS;
    return event;
}

Event makeInterventionEndEvent(const InterventionInstance& intervention)
{
    return makeInterventionEvent(intervention.intervention, intervention.endedS, Event::Phase::ends, intervention.id);
}

Event makeWorkerEvent(double nowS, EventKind kind, int worker, std::optional<int> from)
{
    Event event{nowS, kind, replicaText(worker), {}};
    if (from) {
        const std::string fromJson = *from == kServerReplica ? R"("server")" : std::to_string(*from);
        event.detail = R"({"from":)" + fromJson + "}";
    }
    event.worker = worker;
    event.from = from;
    return event;
}

Event makePrintEvent(double nowS, int worker, const std::string& text)
{
    Event event = makeWorkerEvent(nowS, EventKind::printed, worker);
    // Nothing is cut at this length. The call only replaces control characters and invalid UTF-8.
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
        event.text = parsePrintedText(event.detail);
    } else if (event.kind == EventKind::unknown) {
        if (std::optional<Event> interventionEvent = parseInterventionEvent(event, kind)) {
            return *std::move(interventionEvent);
        }
        event.unknownKind = kind;
    }
    return event;
}

}  // namespace gossip
