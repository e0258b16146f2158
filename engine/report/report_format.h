// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/spec/scenario.h"
#include "engine/exchange/interventions/events.h"
#include "engine/report/blocks.h"

#include <chrono>
#include <optional>
#include <string>
#include <vector>

/// Formatting helpers shared by the sentences, tables and figures of a report.
namespace gossip::report {

/// Wraps text that must not be translated, such as a number or a name given by the user.
LocalizedText verbatim(std::string text);
/// Wraps a name, which is translated only if it is marked as translatable.
LocalizedText localizedName(TextArgument name);

std::string formatPercentRange(double low, double high);             ///< "82.8–86.0 %"
LocalizedText percentOrDash(std::optional<double> share);            ///< "84.4 %" or "–"
LocalizedText localizedSeconds(double seconds, double resolutionS);  ///< "2.4 s"; see formatSeconds().
LocalizedText localizedBytes(double bytes);                          ///< "47.0 MB"

/// Returns the date in this computer's time zone, such as "2026-12-22".
std::string formatLocalDate(std::chrono::system_clock::time_point time);

/// Keeps at most about 400 evenly spaced points, including the last. More cannot be told apart in a chart.
std::vector<Point> downsamplePoints(const std::vector<Point>& points);

/// Returns the translatable name of the protocol with this ID, or the ID itself if it is unknown.
TextArgument protocolLabel(const std::string& protocol);
/// Returns a class name, which is translatable only if it belongs to a built-in dataset.
TextArgument classLabel(const std::string& name, bool isBuiltIn);

/// Returns a short label for charts and tables, such as "Down: 2, 5".
LocalizedText interventionLabel(const Intervention& intervention, const Scenario& scenario);
/// Formats the worker speeds as "1, 1, 0.25", or as a range if there are many.
std::string speedsText(const std::vector<double>& speeds);
/// Lists the values that \p intervention gives to links and PCs, such as "latency 20 ms, packet loss 5 %".
LocalizedText linkSettingsText(const Intervention& intervention);
/// Says what happens when \p intervention begins or ends, with its values but without its targets: "Slowed to 1/4 of
/// …".
LocalizedText describeIntervention(const Intervention& intervention, Event::Phase phase);
/// Names the workers, the link or the sides of the partition that \p intervention affects.
LocalizedText interventionTargets(const Intervention& intervention, const Scenario& scenario);
ColorRole colorRoleOf(InterventionKind kind);

/// Returns the translatable name of the scenario's clock.
std::string clockName(const Scenario& scenario);
/// Returns the time axis, whose title says whether the time is virtual.
Axis timeAxis(const Scenario& scenario);
Axis accuracyAxis(const Scenario& scenario);

/// Returns the label of the target accuracy line. The accuracy axis names the metric.
LocalizedText targetAccuracyLabel(double target);

}  // namespace gossip::report
