// SPDX-License-Identifier: GPL-3.0-or-later
#include "exporters/event_texts.h"

#include "core/names.h"
#include "exporters/csv_reader.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <cmath>
#include <string_view>
#include <utility>

namespace gossip::exporters {

namespace {

constexpr int kHighestNode = 1'000'000;
constexpr std::string_view kServer = "server";
constexpr std::string_view kAllLinks = "network";

/// How the kind of an event of a disturbance ends.
constexpr std::array<std::pair<Event::Course, std::string_view>, 2> kEndings = {
    {{Event::Course::ends, "-end"}, {Event::Course::goesOn, "-again"}}};

using Setting = std::optional<double> Fault::*;
constexpr std::array<std::pair<std::string_view, Setting>, 5> kSettings = {{{"latency_ms", &Fault::latencyMs},
                                                                            {"jitter_ms", &Fault::jitterMs},
                                                                            {"bandwidth_mbps", &Fault::bandwidthMbps},
                                                                            {"loss", &Fault::loss},
                                                                            {"for_s", &Fault::forS}}};

// --- writing ---

/// The shortest text that reads back exactly, without an exponent where it fits.
std::string numberText(double value)
{
    std::array<char, 32> digits{};
    char* const last = digits.data() + digits.size();
    auto written = std::to_chars(digits.data(), last, value, std::chars_format::fixed);
    if (written.ec != std::errc()) {
        written = std::to_chars(digits.data(), last, value);
    }
    return {digits.data(), written.ptr};
}

std::string joined(const std::vector<int>& nodes)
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
    return fault.workers.empty() ? std::string(kAllLinks) : joined(fault.workers);
}

void add(std::string& detail, std::string_view key, const std::string& value)
{
    detail += (detail.empty() ? "" : ";") + std::string(key) + "=" + value;
}

std::string settingsOf(const Fault& fault)
{
    std::string detail;
    if (fault.kind == FaultKind::slow) {
        add(detail, "factor", numberText(fault.factor));
    }
    if (fault.kind == FaultKind::probability) {
        add(detail, "probability", numberText(fault.probability));
    }
    if (fault.kind == FaultKind::corrupt) {
        add(detail, "mode", nameOf(fault.mode));
    }
    for (const auto& group : fault.groups) {
        add(detail, "group", joined(group));
    }
    for (const auto& [key, setting] : kSettings) {
        if (const auto& value = fault.*setting) {
            add(detail, key, numberText(*value));
        }
    }
    return detail;
}

Event eventOf(const Fault& fault, double timeS, Event::Course course, std::uint64_t id, std::uint64_t continues)
{
    Event event;
    event.timeS = timeS;
    event.kind = nameOf(fault.kind);
    for (const auto& [each, ending] : kEndings) {
        event.kind += each == course ? ending : "";
    }
    event.subject = subjectOf(fault);
    event.detail = course == Event::Course::ends ? "" : settingsOf(fault);
    if (id > 0) {
        add(event.detail, "id", std::to_string(id));
    }
    if (continues > 0) {
        add(event.detail, "continues", std::to_string(continues));
    }
    event.fault = fault;
    event.course = course;
    event.id = id;
    event.continues = continues;
    return event;
}

// --- reading ---

template <class Number>
std::optional<Number> wholeNumberOf(std::string_view text)
{
    Number number = 0;
    const auto [end, code] = std::from_chars(text.data(), text.data() + text.size(), number);
    return code == std::errc() && end == text.data() + text.size() ? std::optional(number) : std::nullopt;
}

std::optional<int> nodeOf(std::string_view text)
{
    if (text == kServer) {
        return kServerNode;
    }
    const auto node = wholeNumberOf<int>(text);
    return node && *node >= 0 && *node < kHighestNode ? node : std::nullopt;
}

/// Calls \p take with each part between separators until it says false. \return whether it never did
template <class Take>
bool eachPart(std::string_view text, char separator, const Take& take)
{
    while (!text.empty()) {
        const std::size_t end = std::min(text.find(separator), text.size());
        if (!take(text.substr(0, end))) {
            return false;
        }
        text.remove_prefix(std::min(end + 1, text.size()));
    }
    return true;
}

bool readNodes(std::string_view text, std::vector<int>& nodes)
{
    return eachPart(text, ' ', [&nodes](std::string_view part) {
        const auto node = nodeOf(part);
        if (node) {
            nodes.push_back(*node);
        }
        return node.has_value();
    });
}

bool readSubject(std::string_view subject, Fault& fault)
{
    if (subject == kAllLinks) {
        return true;
    }
    if (const std::size_t arrow = subject.find('>'); arrow != std::string_view::npos) {
        const auto from = nodeOf(subject.substr(0, arrow));
        const auto to = nodeOf(subject.substr(arrow + 1));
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
        const auto mode = valueOf<CorruptMode>(std::string(value));
        fault.mode = mode.value_or(fault.mode);
        return mode.has_value();
    }
    if (key == "id" || key == "continues") {
        const auto id = wholeNumberOf<std::uint64_t>(value);
        (key == "id" ? event.id : event.continues) = id.value_or(0);
        return id.has_value();
    }
    const auto number = numberOf(value);
    if (!number || !std::isfinite(*number)) {
        return false;
    }
    if (key == "factor" || key == "probability") {
        (key == "factor" ? fault.factor : fault.probability) = *number;
        return true;
    }
    for (const auto& [name, setting] : kSettings) {
        if (name == key) {
            fault.*setting = *number;
            return true;
        }
    }
    return false;
}

void interpretDisturbance(Event& event, FaultKind kind)
{
    Fault fault;
    fault.kind = kind;
    fault.atS = event.timeS;
    const bool read =
        readSubject(event.subject, fault) && eachPart(event.detail, ';', [&](std::string_view part) {
            const std::size_t equals = std::min(part.find('='), part.size());
            return equals < part.size() && readSetting(part.substr(0, equals), part.substr(equals + 1), event, fault);
        });
    event.fault = read ? std::optional(fault) : std::nullopt;
}

}  // namespace

std::string nodeText(int node)
{
    return node == kServerNode ? std::string(kServer) : std::to_string(node);
}

Event eventOfAct(const Fault& fault, double nowS, std::uint64_t id)
{
    Event event = eventOf(fault, nowS, Event::Course::acts, id, 0);
    event.fault->atS = nowS;
    return event;
}

Event eventOfEnd(const Disturbance& disturbance)
{
    return eventOf(disturbance.fault, disturbance.endedS, Event::Course::ends, disturbance.id, 0);
}

Event eventOfReturn(const Disturbance& disturbance)
{
    return eventOf(disturbance.fault, disturbance.fault.atS, Event::Course::goesOn, disturbance.id,
                   disturbance.continues);
}

Event eventOfWorker(double nowS, std::string kind, int worker, std::optional<int> from)
{
    const std::string alone = kind == "rejoined" ? "alone" : "";
    Event event{nowS, std::move(kind), nodeText(worker), from ? "from=" + nodeText(*from) : alone};
    event.worker = worker;
    event.from = from;
    return event;
}

Event eventOfCount(double nowS, int worker, int counted)
{
    Event event{nowS, "counted", nodeText(worker), "workers=" + std::to_string(counted)};
    interpret(event);
    return event;
}

void interpret(Event& event)
{
    if (event.kind == "counted") {
        event.worker = nodeOf(event.subject);
        event.counted = nodeOf(std::string_view(event.detail).substr(event.detail.find('=') + 1));
        return;
    }
    constexpr std::string_view kFrom = "from=";
    if (event.kind == "rejoined" || event.kind == "diverged" || event.kind == "rejected") {
        event.worker = nodeOf(event.subject);
        event.from = event.detail.starts_with(kFrom) ? nodeOf(std::string_view(event.detail).substr(kFrom.size()))
                                                     : std::nullopt;
        return;
    }
    std::string_view kind = event.kind;
    for (const auto& [course, ending] : kEndings) {
        if (kind.ends_with(ending)) {
            kind.remove_suffix(ending.size());
            event.course = course;
        }
    }
    if (const auto known = valueOf<FaultKind>(std::string(kind))) {
        interpretDisturbance(event, *known);
    }
}

}  // namespace gossip::exporters
