// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"
#include "engine/core/spec/scenario.h"
#include "engine/scenario/effective_settings.h"

#include <nlohmann/json_fwd.hpp>

#include <string>
#include <string_view>
#include <vector>

/// The editable form of a scenario, and the settings that change it.
namespace gossip {

/// Changes to a document, each of the form "a.b=value" as `--set` takes it. A value that is not JSON is a text.
using Settings = std::vector<std::string>;

/// A scenario as the user wrote it, which is the only form that is ever edited. It is always valid.
///
/// One rule decides every value: a key has its default, unless the document sets it, unless `protocol_overrides` sets
/// it for the selected protocol. The parameters and the timeout in the section `protocol` belong to the protocol that
/// is named there, except for the gossip probability, which every protocol that has one inherits.
///
/// Threading: an immutable value.
class ScenarioDocument {
public:
    ScenarioDocument();  ///< Sets no key.
    /// Spells out a scenario that a program has made, and that never had a document. It must be valid.
    explicit ScenarioDocument(const Scenario& scenario);

    /// Reads a document and applies \p settings as with() does; only the result has to be valid. An error states the
    /// key, its value and what is allowed.
    /// \param json  UTF-8 text of at most 1 MiB, which need not be trusted.
    /// \param folder  If given, the paths in \p json are relative to it and those in \p settings to the working
    ///                directory, and all are made absolute.
    static Result<ScenarioDocument> parse(std::string_view json, const Settings& settings = {},
                                          const std::string& folder = {});

    /// Returns the document with \p settings applied. Files, `--set`, `--vary`, lessons and the window all change
    /// values here.
    /// - `protocol.id` applies first. The earlier protocol keeps its parameters, in `protocol_overrides`.
    /// - Any other value is written where it takes effect, so a general one also replaces its `protocol_overrides`.
    /// - A value for all sites replaces their own, unless \p settings give those too.
    /// - If the result would be invalid, the values that depend on a changed key follow it, as the names and sites of
    ///   the workers follow their number.
    [[nodiscard]] Result<ScenarioDocument> with(const Settings& settings) const;
    /// Returns the document whose scenario is \p wanted, which was derived from this one's. It keeps what a scenario
    /// cannot hold, such as the tuning of other protocols. Fails if \p wanted is not valid.
    [[nodiscard]] Result<ScenarioDocument> withValuesOf(const Scenario& wanted) const;
    /// Returns the document in which no site has its own value of \p key, such as "network.latency_ms".
    [[nodiscard]] Result<ScenarioDocument> withSitesFollowing(const std::string& key) const;
    /// Returns the document with \p interventions in place of its own. Fails if they do not fit the scenario.
    [[nodiscard]] Result<ScenarioDocument> withInterventions(std::vector<Intervention> interventions) const;

    [[nodiscard]] const Scenario& scenario() const { return m_scenario; }
    [[nodiscard]] const std::string& json() const { return m_json; }  ///< One line, from which parse() restores it.
    /// Returns the text of a file that gives the same runs and comparisons. It spells out the defaults that do not
    /// depend on other keys, and leaves out the values that nothing uses.
    /// \param folder  If given, paths are written as portablePath() makes them for a file in this folder.
    [[nodiscard]] std::string fileText(const std::string& folder = {}) const;
    /// Returns the keys that `protocol_overrides` sets for the selected protocol, such as "training.learning_rate".
    [[nodiscard]] std::vector<std::string> tunedKeys() const;

private:
    ScenarioDocument(std::string json, Scenario scenario);

    std::string m_json;
    Scenario m_scenario;
};

/// Returns an error for the first of the \p unused values that \p settings give, or that the file \p json gives. A
/// value in the file is accepted if it is kept for other uses (UnusedSetting::isKept), or if it has lost its effect
/// only through \p settings other than `protocol.id`.
Result<void> refuseUnusedChoices(const std::vector<UnusedSetting>& unused, std::string_view json,
                                 const Settings& settings);

/// Returns the part of \p setting before the equals sign.
std::string keyOfSetting(const std::string& setting);

namespace scenario {

/// Applies \p change, which is absolutePath() or portablePath(), to the paths in a document or in an object whose
/// names are keys, such as {"dataset.path": …}.
void changePaths(nlohmann::ordered_json& object, std::string (*change)(const std::string&, const std::string&),
                 const std::string& folder);

}  // namespace scenario

}  // namespace gossip
