// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/spec/scenario.h"
#include "engine/run/metrics/records.h"

#include <QString>
#include <QStringList>

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

/// Functions that format numbers and names for display in the current language. Numbers are rounded by
/// engine/core/text/format.h; this layer only adds the separators of the locale and translated units.
namespace gossip::ui {

/// Formats a fraction as a percentage, such as "80.7 %". Returns a dash if the value is missing or not finite.
QString percentText(std::optional<double> fraction, int decimals = 1);

/// Formats a target or limit as a percentage without trailing zeros, such as "80 %" or "82.5 %".
QString compactPercentText(double fraction);

/// These translate gossip::metricName() and gossip::metricTitle().
QString metricNameText(gossip::Metric metric);
QString metricTitleText(gossip::Metric metric);
/// Formats a score after the name of its metric, such as "balanced accuracy 80.7 %".
QString scoreText(std::optional<double> score, gossip::Metric metric);

/// Formats a number with \p digits significant digits and no trailing zeros. Returns a dash if the value is missing or
/// not finite.
QString numberText(std::optional<double> value, int digits = 3);

/// Formats a number with exactly \p decimals decimals, such as "1,250.50".
QString fixedText(double value, int decimals);

/// Formats a byte count in decimal units, such as "290.0 MB".
QString byteCountText(std::uint64_t bytes);
/// Formats \p bytes in the unit that \p reference would be shown in, so that the two are easy to compare.
QString byteCountText(std::uint64_t bytes, std::uint64_t reference);

/// Formats a measured time: "2.35 s", "21.0 s", "134 s". See gossip::formatSeconds() for \p resolutionS.
QString secondsText(double seconds, double resolutionS = 0.0);

/// Formats a duration like a stopwatch: "0:08", "0:31" or "1:02:03".
QString clockText(double seconds);

QString workerStateText(gossip::WorkerState state);

/// Returns the translated display name of a protocol, or \p id if the protocol is unknown.
QString protocolText(const std::string& id);

/// Returns the display name of an enumerated scenario value, for example of "iid" for the key "dataset.partition.kind".
/// Falls back to the value itself.
QString choiceText(std::string_view path, const std::string& value);

/// Returns the display name of one of a dataset's \p classNames. Those of a built-in dataset are translated; the user's
/// are returned unchanged, even if a built-in dataset has a class of the same name.
QString classText(const std::string& name, const std::vector<std::string>& classNames);

/// Returns the entry of \p texts for the current language, falling back to English and then to an empty string.
QString textInCurrentLanguage(const std::map<std::string, std::string>& texts);

/// Return the scenario's title or description in the current language, falling back to English. A missing title is
/// replaced by the scenario's name, a missing description by an empty string.
QString scenarioTitle(const gossip::Scenario& scenario);
QString scenarioDescription(const gossip::Scenario& scenario);
/// Returns the scenario's title for results, with a note added if the data is synthetic.
QString titleWithDataNote(const gossip::Scenario& scenario);

/// Lists the conditions under which a run's metrics are measured: scenario, protocol, worker count, clock and seed.
QStringList conditionsOf(const gossip::Scenario& scenario);

/// Returns the display name of a site. A single-letter name gets a translated prefix; longer names are returned
/// unchanged.
QString siteText(const std::string& site);

/// Returns the worker's name, or "the server" for kServerReplica.
QString workerText(const gossip::Scenario& scenario, int worker);
/// Like workerText(), but a number becomes "Worker 3", because "3 down" would be taken for a count of workers.
/// The letter of a factory becomes "Factory A".
QString workerTitle(const gossip::Scenario& scenario, int worker);
/// Returns the workers' names as a comma-separated list.
QString workerListText(const gossip::Scenario& scenario, const std::vector<int>& workers);

}  // namespace gossip::ui
