// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/compare/plan/comparison_plan.h"
#include "ui/lab/session/rule_session.h"

#include <QString>

#include <algorithm>
#include <array>
#include <string>
#include <vector>

namespace gossip::ui {

/// A setting and the values to try for it.
struct VariedSetting {
    std::string key;
    QString values;  ///< As the user typed them: separated by commas, and in percent if the key is shown so.
};

/// Returns the settings that the form offers, with their default values.
const std::vector<VariedSetting>& variableSettings();

/// What the user has entered on the Compare page.
struct CompareForm {
    enum class Vary { protocol, oneSetting, twoSettings, protocolAndLatency, protocolAndLoss };

    Vary vary = Vary::protocol;
    /// The protocols apply if no setting is varied, and the traffic only to Vary::protocol.
    std::vector<std::string> protocols;
    std::vector<RuleVersion> rules;         ///< They count as further protocols.
    RuleVersion labRule;                    ///< What the protocol kRuleId stands for.
    std::vector<std::string> labProtocols;  ///< See CompareControls::followLab().
    bool hasEqualTraffic = false;
    QString trafficMb = QStringLiteral("2, 10, 30");
    std::array<VariedSetting, 2> settings = {variableSettings()[0], variableSettings()[1]};
    bool tunes = false;
    int seeds = 10;

    /// Returns true if the form describes the Lab's race, with several seeds and nothing else.
    [[nodiscard]] bool repeatsRace() const;
    [[nodiscard]] bool isSelected(const std::string& protocolId) const;
    /// Returns true if a rule is among the protocols. Its traffic cannot be predicted, and so cannot be matched.
    [[nodiscard]] bool hasRule() const { return !rules.empty() || isSelected(kRuleId); }
    /// Returns how many of `settings` are varied.
    [[nodiscard]] std::size_t settingCount() const;
};

/// Returns the comparison that \p form describes, of \p scenario on the simulated clock. Its runs end at the
/// target, unless they have a traffic budget to meet or faults to survive. An error says which entry to correct.
Result<ComparisonRequest> comparisonRequest(const CompareForm& form, const ScenarioDocument& scenario);

}  // namespace gossip::ui
