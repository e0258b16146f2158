// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/network/event_format.h"

#include "engine/core/spec/enum_names.h"
#include "engine/core/spec/fault_kinds.h"
#include "engine/core/text/string_utils.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <cmath>
#include <string_view>
#include <utility>

namespace gossip {

namespace {

constexpr int kNodeIndexLimit = 1'000'000;
constexpr std::string_view kServerSubject = "server";
constexpr std::string_view kNetworkSubject = "network";
constexpr std::string_view kFaultEndSuffix = "-end";

constexpr std::array<std::pair<EventKind, std::string_view>, 15> kEventKindNames = {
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
     {EventKind::pcUp, "pc-up"},
     {EventKind::pcSilent, "pc-silent"},
     {EventKind::pcDead, "pc-dead"},
     {EventKind::pcCut, "pc-cut"},
     {EventKind::pcHealed, "pc-healed"}}};

using OptionalFaultField = std::optional<double> Fault::*;
constexpr std::array<std::pair<std::string_view, OptionalFaultField>, 5> kOptionalFaultFields = {
    {{"latency_ms", &Fault::latencyMs},
     {"jitter_ms", &Fault::jitterMs},
     {"bandwidth_mbps", &Fault::bandwidthMbps},
     {"loss", &Fault::loss},
     {"for_s", &Fault::forS}}};

// --- writing ---

/// Returns the shortest text that round-trips exactly, in fixed notation if that fits the buffer.
std::string formatEventNumber(double value)
{
    std::array<char, 32> digits{};
    char* const last = digits.data() + digits.size();
    auto written = std::to_chars(digits.data(), last, value, std::chars_format::fixed);
    if (written.ec != std::errc()) {
        written = std::to_chars(digits.data(), last, value);
    }
    return {digits.data(), written.ptr};
}

std::string nodeText(int node)
{
    return node == kServerNode ? std::string(kServerSubject) : std::to_string(node);
}

std::string joinNodes(const std::vector<int>& nodes)
{
    std::string text;
    for (const int node : nodes) {
        text += (text.empty() ? "" : " ") + nodeText(node);
    }
    return text;
}

std::string subjectOf(const Fault& fault)
{
    if (fault.from >= kServerNode) {
        return nodeText(fault.from) + ">" + nodeText(fault.to);
    }
    return fault.workers.empty() ? std::string(kNetworkSubject) : joinNodes(fault.workers);
}

void appendDetail(std::string& detail, std::string_view key, const std::string& value)
{
    detail += (detail.empty() ? "" : ";") + std::string(key) + "=" + value;
}

std::string formatFaultSettings(const Fault& fault)
{
    const FaultKindInfo& info = faultKindInfo(fault.kind);
    std::string detail;
    if (info.takes(FaultField::factor)) {
        appendDetail(detail, "factor", formatEventNumber(fault.factor));
    }
    if (info.takes(FaultField::probability)) {
        appendDetail(detail, "probability", formatEventNumber(fault.probability));
    }
    if (info.takes(FaultField::mode)) {
        appendDetail(detail, "mode", nameOf(fault.mode));
    }
    for (const auto& group : fault.groups) {
        appendDetail(detail, "group", joinNodes(group));
    }
    for (const auto& [key, setting] : kOptionalFaultFields) {
        if (const auto& value = fault.*setting) {
            appendDetail(detail, key, formatEventNumber(*value));
        }
    }
    return detail;
}

Event makeFaultEvent(const Fault& fault, double timeS, Event::Phase phase, std::uint64_t id)
{
    Event event;
    event.timeS = timeS;
    event.kind = EventKind::fault;
    event.subject = subjectOf(fault);
    event.detail = phase == Event::Phase::ends ? "" : formatFaultSettings(fault);
    if (id > 0) {
        appendDetail(event.detail, "id", std::to_string(id));
    }
    event.fault = fault;
    event.phase = phase;
    event.id = id;
    return event;
}

// --- reading ---

template <class Number>
std::optional<Number> parseEventInteger(std::string_view text)
{
    Number number = 0;
    const auto [end, code] = std::from_chars(text.data(), text.data() + text.size(), number);
    return code == std::errc() && end == text.data() + text.size() ? std::optional(number) : std::nullopt;
}

std::optional<int> parseEventNode(std::string_view text)
{
    if (text == kServerSubject) {
        return kServerNode;
    }
    const auto node = parseEventInteger<int>(text);
    return node && *node >= 0 && *node < kNodeIndexLimit ? node : std::nullopt;
}

/// Splits \p text at \p separator and calls \p visit for each token. Stops and returns false as soon as \p visit
/// returns false.
template <class Visitor>
bool forEachToken(std::string_view text, char separator, const Visitor& visit)
{
    while (!text.empty()) {
        const std::size_t end = std::min(text.find(separator), text.size());
        if (!visit(text.substr(0, end))) {
            return false;
        }
        text.remove_prefix(std::min(end + 1, text.size()));
    }
    return true;
}

bool readNodes(std::string_view text, std::vector<int>& nodes)
{
    return forEachToken(text, ' ', [&nodes](std::string_view part) {
        const auto node = parseEventNode(part);
        if (node) {
            nodes.push_back(*node);
        }
        return node.has_value();
    });
}

bool readSubject(std::string_view subject, Fault& fault)
{
    if (subject == kNetworkSubject) {
        return true;
    }
    if (const std::size_t arrow = subject.find('>'); arrow != std::string_view::npos) {
        const auto from = parseEventNode(subject.substr(0, arrow));
        const auto to = parseEventNode(subject.substr(arrow + 1));
        fault.from = from.value_or(fault.from);
        fault.to = to.value_or(fault.to);
        return from && to;
    }
    return readNodes(subject, fault.workers);
}

bool readSetting(std::string_view key, std::string_view value, Event& event, Fault& fault)
{
    if (key == "group") {
        return readNodes(value, fault.groups.emplace_back());
    }
    if (key == "mode") {
        const auto mode = enumFromName<CorruptMode>(std::string(value));
        fault.mode = mode.value_or(fault.mode);
        return mode.has_value();
    }
    if (key == "id") {
        const auto id = parseEventInteger<std::uint64_t>(value);
        event.id = id.value_or(0);
        return id.has_value();
    }
    const auto number = parseCsvNumber(value);
    if (!number || !std::isfinite(*number)) {
        return false;
    }
    if (key == "factor" || key == "probability") {
        (key == "factor" ? fault.factor : fault.probability) = *number;
        return true;
    }
    for (const auto& [name, setting] : kOptionalFaultFields) {
        if (name == key) {
            fault.*setting = *number;
            return true;
        }
    }
    return false;
}

/// Returns \p event as a fault event, or nullopt if \p name is not that of a fault event or a field is malformed.
std::optional<Event> parseFaultEvent(Event event, std::string_view name)
{
    if (name.ends_with(kFaultEndSuffix)) {
        name.remove_suffix(kFaultEndSuffix.size());
        event.phase = Event::Phase::ends;
    }
    const std::optional<FaultKind> kind = findFaultKind(name);
    if (!kind) {
        return std::nullopt;
    }
    event.kind = EventKind::fault;
    Fault& fault = event.fault.emplace();
    fault.kind = *kind;
    fault.atS = event.timeS;
    const bool read =
        readSubject(event.subject, fault) && forEachToken(event.detail, ';', [&](std::string_view part) {
            const std::size_t equals = std::min(part.find('='), part.size());
            return equals < part.size() && readSetting(part.substr(0, equals), part.substr(equals + 1), event, fault);
        });
    return read ? std::optional(std::move(event)) : std::nullopt;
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
    const std::string alone = kind == EventKind::rejoined ? "alone" : "";
    Event event{nowS, kind, nodeText(worker), from ? "from=" + nodeText(*from) : alone};
    event.worker = worker;
    event.from = from;
    return event;
}

Event parseEvent(double timeS, const std::string& kind, std::string subject, std::string detail)
{
    constexpr std::string_view kFrom = "from=";
    Event event{timeS, parseEventKind(kind), std::move(subject), std::move(detail)};
    if (event.kind == EventKind::rejoined || event.kind == EventKind::diverged || event.kind == EventKind::rejected) {
        event.worker = parseEventNode(event.subject);
        event.from = event.detail.starts_with(kFrom)
                         ? parseEventNode(std::string_view(event.detail).substr(kFrom.size()))
                         : std::nullopt;
    } else if (event.kind == EventKind::unknown) {
        if (std::optional<Event> faultEvent = parseFaultEvent(event, kind)) {
            return *std::move(faultEvent);
        }
        event.unknownKind = kind;
    }
    return event;
}

}  // namespace gossip
