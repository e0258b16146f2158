// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/compare/plan/comparison_plan.h"
#include "ui/lab/session/rule_session.h"

#include <QString>

#include <optional>
#include <string>
#include <vector>

namespace gossip::ui {

/// A setting and the values to try for it.
struct VariedSetting {
    std::string key;
    QString values;  ///< As the user typed them: separated by commas, and in percent if the key is shown so.
};

/// Returns the settings that most people ask about, with values to start from.
const std::vector<VariedSetting>& commonVariedSettings();

/// Returns true if a single site can have its own value of \p key.
bool isSettingOfSites(const std::string& key);

/// Returns the names of the sites of \p scenario whose settings can be varied alone.
std::vector<std::string> variableSites(const Scenario& scenario);

/// A protocol or a rule in the list of the Compare page.
struct ListedProtocol {
    std::string id;
    std::optional<RuleVersion> rule = {};  ///< Without it, kRuleId stands for the Lab's rule.
    bool isChecked = true;

    [[nodiscard]] bool isUsedBy(const Scenario& scenario) const { return id == scenario.protocol.id && !rule; }
};

/// What the user has entered on the Compare page.
struct CompareForm {
    enum class Question {
        luck,            ///< "Was it luck?" repeats the Lab's race.
        recommendation,  ///< "What should we use?" tunes `protocols`.
        whatIf,          ///< "What if … changes?" runs `protocols` with each value of `setting`.
        troubles         ///< "What if things go wrong?" runs `protocols`, and those with a server, with each trouble.
    };

    Question question = Question::recommendation;
    std::vector<ListedProtocol> protocols = {
        {"gosgd"}, {"update-gossip"}, {"local-sgd"}, {"allreduce"}, {"sparse-broadcast"}};
    VariedSetting setting = commonVariedSettings().front();
    std::string site;     ///< The one site whose `setting` is varied, if it can be. Empty for all sites.
    QString modelStepMs;  ///< As the user typed it. It applies if `setting` is the model size.
    int seeds = 10;

    // The Lab supplies these two.
    std::string rival;    ///< The protocol that the scenario's own races against.
    RuleVersion labRule;  ///< What the protocol kRuleId stands for.

    /// Returns the protocols that the question compares in \p scenario. The scenario's own is always the first.
    [[nodiscard]] std::vector<ListedProtocol> comparedProtocols(const Scenario& scenario) const;
    [[nodiscard]] bool usesLabRule(const Scenario& scenario) const;
};

/// Returns the numeric settings that any of the form's checked protocols can use in \p scenario. The common ones come
/// first, and the others have their present value.
std::vector<VariedSetting> variableSettings(const CompareForm& form, const ScenarioDocument& scenario);

/// Returns the comparison that \p form describes, of \p scenario on the simulated clock. Its runs end at the
/// target, unless they have faults to survive or a setting is varied. An error says which entry to correct.
Result<ComparisonRequest> comparisonRequest(const CompareForm& form, const ScenarioDocument& scenario);

}  // namespace gossip::ui
