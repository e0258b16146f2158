// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/report/report_format.h"

#include "engine/core/platform/system_info.h"
#include "engine/core/spec/intervention_kinds.h"
#include "engine/core/spec/site_conditions.h"
#include "engine/core/text/format.h"
#include "engine/core/text/joined_texts.h"
#include "engine/core/text/string_utils.h"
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
    if (replica == kServerReplica) {
        return translatable(GOSSIP_TEXT("Server"));
    }
    return scenario.workerName(replica);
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
        if (i > 0) {
            names += ", ";
        }
        names += replicaName(scenario, replicas[i]).text;
    }
    if (replicas.size() > kShown) {
        names += " … (" + std::to_string(replicas.size()) + ")";
    }
    return names;
}

}  // namespace

LocalizedText verbatim(std::string text)
{
    return localizedName(std::move(text));
}

LocalizedText localizedName(TextArgument name)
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

LocalizedText localizedSeconds(double seconds, double resolutionS)
{
    return {GOSSIP_TEXT("%1 s"), {formatSeconds(seconds, resolutionS)}};
}

LocalizedText localizedBytes(double bytes)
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

std::vector<Point> downsamplePoints(const std::vector<Point>& points)
{
    constexpr std::size_t kMaxLinePoints = 400;
    const std::size_t stride = points.size() / kMaxLinePoints + 1;
    std::vector<Point> kept;
    for (std::size_t i = 0; i < points.size(); ++i) {
        if (i % stride == 0 || i + 1 == points.size()) {
            kept.push_back(points[i]);
        }
    }
    return kept;
}

TextArgument protocolLabel(const std::string& protocol)
{
    const ProtocolInfo* info = findProtocol(protocol);
    if (info == nullptr) {
        return protocol;
    }
    return translatable(info->label);
}

TextArgument classLabel(const std::string& name, bool isBuiltIn)
{
    return isBuiltIn ? translatable(name) : name;
}

LocalizedText interventionLabel(const Intervention& intervention, const Scenario& scenario)
{
    const InterventionKindInfo& info = interventionKindInfo(intervention.kind);
    if (info.takes(InterventionField::probability)) {
        return {info.texts.band, {formatCompactPercent(intervention.probability)}};
    }
    if (info.takes(InterventionField::site)) {
        return {info.texts.band, {intervention.site}};
    }
    return {info.texts.band, {formatReplicaNames(intervention.workers, scenario)}};
}

std::string speedsText(const std::vector<double>& speeds)
{
    constexpr std::size_t kShown = 16;
    if (speeds.size() > kShown) {
        const auto [slowest, fastest] = std::ranges::minmax(speeds);
        return formatShortest(slowest) + "–" + formatShortest(fastest);
    }
    std::vector<std::string> texts;
    for (const double speed : speeds) {
        texts.push_back(formatShortest(speed));
    }
    return commaSeparated(texts);
}

namespace {

LocalizedText linkValueText(const LinkField& field, double value)
{
    switch (field.unit) {
    case LinkUnit::milliseconds:
        return {field.words, {formatSignificant(value, 5)}};
    case LinkUnit::megabitsPerSecond:
        if (value == 0.0) {
            return {field.value == &Link::uploadMbps ? GOSSIP_TEXT("upload as the bandwidth")
                                                     : GOSSIP_TEXT("bandwidth unlimited"),
                    {}};
        }
        return {field.words, {formatSignificant(value, 7)}};
    case LinkUnit::probability:
    case LinkUnit::shareOfTime:
        break;
    }
    // A loss of a few hundredths of a percent already slows TCP, and must not read as none.
    return {field.words, {formatSignificant(100.0 * value, 3) + " %"}};
}

}  // namespace

LocalizedText linkSettingsText(const Intervention& intervention)
{
    std::vector<LocalizedText> words;
    for (const LinkField& field : linkFields()) {
        if (const std::optional<double>& value = intervention.*field.change) {
            words.push_back(linkValueText(field, *value));
        }
    }
    if (intervention.pc) {
        words.push_back({GOSSIP_TEXT("PC: %1"), {translatable(pcLabel(*intervention.pc))}});
    }
    return words.empty() ? LocalizedText() : joinedTexts(GOSSIP_TEXT("%1, %2"), words);
}

LocalizedText describeIntervention(const Intervention& intervention, Event::Phase phase)
{
    const InterventionKindInfo& info = interventionKindInfo(intervention.kind);
    const InterventionTexts texts = interventionTextsOf(intervention);
    const char* text = phase == Event::Phase::ends ? texts.ended : texts.began;
    if (info.takes(InterventionField::factor)) {
        return {text, {formatSignificant(intervention.factor, 3)}};
    }
    if (info.takes(InterventionField::probability)) {
        return {text, {formatCompactPercent(intervention.probability)}};
    }
    return {text, {linkSettingsText(intervention)}};
}

LocalizedText interventionTargets(const Intervention& intervention, const Scenario& scenario)
{
    if (!intervention.workers.empty()) {
        return localizedName(formatReplicaNames(intervention.workers, scenario));
    }
    if (!intervention.site.empty()) {
        return localizedName(intervention.site);
    }
    if (intervention.from != kNoReplica) {
        return {"%1 → %2",
                {formatReplicaNames({intervention.from}, scenario), formatReplicaNames({intervention.to}, scenario)}};
    }
    if (intervention.groups.empty()) {
        return {GOSSIP_TEXT("all"), {}};
    }
    constexpr std::size_t kMaxSides = 4;
    LocalizedText sides = localizedName(formatReplicaNames(intervention.groups.front(), scenario));
    for (std::size_t i = 1; i < std::min(intervention.groups.size(), kMaxSides); ++i) {
        sides = {"%1 | %2", {sides, formatReplicaNames(intervention.groups[i], scenario)}};
    }
    if (intervention.groups.size() > kMaxSides) {
        return {"%1 | …", {sides}};
    }
    return sides;
}

ColorRole colorRoleOf(InterventionKind kind)
{
    switch (interventionKindInfo(kind).style) {
    case InterventionStyle::failure:
        return ColorRole::failed;
    case InterventionStyle::cut:
        return ColorRole::cut;
    case InterventionStyle::neutral:
    case InterventionStyle::slowdown:
        break;
    }
    return ColorRole::slow;
}

std::string clockName(const Scenario& scenario)
{
    switch (scenario.clock) {
    case Clock::simulated:
        return GOSSIP_TEXT("simulated time");
    case Clock::distributed:
        return GOSSIP_TEXT("real time on several PCs");
    case Clock::live:
        break;
    }
    return GOSSIP_TEXT("real time on one PC");
}

Axis timeAxis(const Scenario& scenario)
{
    return {.title = {scenario.clock == Clock::simulated ? GOSSIP_TEXT("Simulated time [s]") : GOSSIP_TEXT("Time [s]"),
                      {}}};
}

Axis accuracyAxis(const Scenario& scenario)
{
    return {.title = {metricTitle(scenario.evaluation.metric), {}}, .isPercent = true};
}

LocalizedText targetAccuracyLabel(double target)
{
    return {GOSSIP_TEXT("Target: %1"), {formatCompactPercent(target)}};
}

}  // namespace gossip::report
