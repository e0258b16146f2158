// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/report/report_format.h"

#include "engine/core/platform/system_info.h"
#include "engine/core/spec/fault_kinds.h"
#include "engine/core/text/format.h"
#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/run/metrics/primary_metric.h"

#include <algorithm>
#include <ctime>
#include <utility>
#include <vector>

namespace gossip::report {

namespace {

TextArgument replicaName(const Scenario& scenario, int replica)
{
    return replica == kServerReplica ? translatable(GOSSIP_TEXT("Server")) : scenario.workerName(replica);
}

/// Formats replica names as "2, 5". A long list is cut short and followed by its length.
TextArgument formatReplicaNames(const std::vector<int>& replicas, const Scenario& scenario)
{
    if (replicas.size() == 1) {
        return replicaName(scenario, replicas.front());
    }
    constexpr std::size_t kShown = 4;
    std::string names;
    for (std::size_t i = 0; i < std::min(replicas.size(), kShown); ++i) {
        names += (i == 0 ? "" : ", ") + replicaName(scenario, replicas[i]).text;
    }
    return replicas.size() > kShown ? names + " … (" + std::to_string(replicas.size()) + ")" : names;
}

/// Lists the values that \p fault gives to links, such as "latency 20 ms, message loss 5 %".
LocalizedText linkSettingsText(const Fault& fault)
{
    LocalizedText all;
    const auto add = [&all](const LocalizedText& setting) {
        all = all.text.empty() ? setting : LocalizedText{GOSSIP_TEXT("%1, %2"), {all, setting}};
    };
    if (fault.latencyMs) {
        add({GOSSIP_TEXT("latency %1 ms"), {formatSignificant(*fault.latencyMs, 5)}});
    }
    if (fault.jitterMs) {
        add({GOSSIP_TEXT("jitter %1 ms"), {formatSignificant(*fault.jitterMs, 5)}});
    }
    if (fault.bandwidthMbps == 0.0) {
        add({GOSSIP_TEXT("bandwidth unlimited"), {}});
    } else if (fault.bandwidthMbps) {
        add({GOSSIP_TEXT("bandwidth %1 Mbit/s"), {formatSignificant(*fault.bandwidthMbps, 7)}});
    }
    if (fault.loss) {
        add({GOSSIP_TEXT("message loss %1"), {formatCompactPercent(*fault.loss)}});
    }
    return all;
}

}  // namespace

LocalizedText verbatim(std::string text)
{
    return nameMessage(std::move(text));
}

LocalizedText nameMessage(TextArgument name)
{
    return {"%1", {std::move(name)}};
}

std::string formatPercentRange(double low, double high)
{
    return formatPercentagePoints(low) + "–" + formatPercent(high);
}

LocalizedText percentOrDash(std::optional<double> share)
{
    return verbatim(share ? formatPercent(*share) : "–");
}

LocalizedText secondsMessage(double seconds, double resolutionS)
{
    return {GOSSIP_TEXT("%1 s"), {formatSeconds(seconds, resolutionS)}};
}

LocalizedText bytesMessage(double bytes)
{
    return verbatim(formatBytes(bytes));
}

std::string formatLocalDate(std::chrono::system_clock::time_point time)
{
    const std::time_t seconds = std::chrono::system_clock::to_time_t(time);
    const std::tm local = platform::localTime(seconds);
    char text[32];
    const bool isValid = std::strftime(text, sizeof text, "%Y-%m-%d", &local) > 0;
    return isValid ? text : "";
}

ColorRole colorRoleOf(const std::string& protocol)
{
    const ProtocolInfo* info = findProtocol(protocol);
    switch (info != nullptr ? info->family : ProtocolFamily::gossip) {
    case ProtocolFamily::gossip:
        return ColorRole::gossip;
    case ProtocolFamily::allReduce:
        return ColorRole::allReduce;
    case ProtocolFamily::localSgd:
        return ColorRole::localSgd;
    case ProtocolFamily::server:
        return ColorRole::server;
    case ProtocolFamily::isolated:
        return ColorRole::isolated;
    case ProtocolFamily::pooled:
        return ColorRole::pooled;
    }
    return ColorRole::ink;
}

TextArgument protocolLabel(const std::string& protocol)
{
    const ProtocolInfo* info = findProtocol(protocol);
    return info != nullptr ? translatable(info->label) : protocol;
}

TextArgument classLabel(const std::string& name, bool isBuiltIn)
{
    return isBuiltIn ? translatable(name) : name;
}

LocalizedText faultLabel(const Fault& fault, const Scenario& scenario)
{
    const FaultKindInfo& info = faultKindInfo(fault.kind);
    return {info.texts.band,
            {info.takes(FaultField::probability) ? TextArgument(formatCompactPercent(fault.probability))
                                                 : formatReplicaNames(fault.workers, scenario)}};
}

LocalizedText describeFault(const Fault& fault, Event::Phase phase)
{
    const FaultKindInfo& info = faultKindInfo(fault.kind);
    const FaultTexts texts = faultTextsOf(fault);
    const char* text = phase == Event::Phase::ends ? texts.ended : texts.began;
    if (info.takes(FaultField::factor)) {
        return {text, {formatSignificant(fault.factor, 3)}};
    }
    if (info.takes(FaultField::probability)) {
        return {text, {formatCompactPercent(fault.probability)}};
    }
    return {text, {linkSettingsText(fault)}};
}

LocalizedText faultTargets(const Fault& fault, const Scenario& scenario)
{
    if (!fault.workers.empty()) {
        return nameMessage(formatReplicaNames(fault.workers, scenario));
    }
    if (fault.from != kNoReplica) {
        return {"%1 → %2", {formatReplicaNames({fault.from}, scenario), formatReplicaNames({fault.to}, scenario)}};
    }
    if (fault.groups.empty()) {
        return {GOSSIP_TEXT("all"), {}};
    }
    constexpr std::size_t kMaxSides = 4;
    LocalizedText sides = nameMessage(formatReplicaNames(fault.groups.front(), scenario));
    for (std::size_t i = 1; i < std::min(fault.groups.size(), kMaxSides); ++i) {
        sides = {"%1 | %2", {sides, formatReplicaNames(fault.groups[i], scenario)}};
    }
    return fault.groups.size() > kMaxSides ? LocalizedText{"%1 | …", {sides}} : sides;
}

ColorRole colorRoleOf(FaultKind kind)
{
    const FaultStyle style = faultKindInfo(kind).style;
    return style == FaultStyle::failure ? ColorRole::failed
           : style == FaultStyle::cut   ? ColorRole::cut
                                        : ColorRole::slow;
}

std::string clockName(const Scenario& scenario)
{
    return scenario.clock == Clock::simulated     ? GOSSIP_TEXT("simulated time")
           : scenario.clock == Clock::distributed ? GOSSIP_TEXT("real time on several PCs")
                                                  : GOSSIP_TEXT("real time on one PC");
}

Axis timeAxis(const Scenario& scenario)
{
    return {{scenario.clock == Clock::simulated ? GOSSIP_TEXT("Simulated time [s]") : GOSSIP_TEXT("Time [s]"), {}}};
}

Axis accuracyAxis(const Scenario& scenario)
{
    return {{metricTitle(scenario.evaluation.metric), {}}, true};
}

LocalizedText targetAccuracyLabel(double target)
{
    return {GOSSIP_TEXT("Target: %1"), {formatCompactPercent(target)}};
}

}  // namespace gossip::report
