// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/compare/plan/comparison_plan.h"
#include "engine/compare/trial_result.h"
#include "engine/core/json/json_document.h"
#include "engine/core/spec/parameter_info.h"

#include <string>
#include <vector>

/// The steps of planning that several files share.
///
/// A round is a batch of runs that can be planned without knowing each other's results. Without tuning, there is only
/// one. With tuning (ComparisonPlan::tunes()), each variant first tries several learning rates with the first seed. A
/// search also tries exchange rates, and goes on in further rounds around the best so far. The last round runs the
/// other seeds with each variant's best rates.
namespace gossip::compare {

/// The validation set that a tuned comparison gets if its scenario has none, as a fraction of the training data.
inline constexpr double kDefaultValidationShare = 0.1;
inline constexpr const char* kLearningRateKey = "training.learning_rate";

/// Returns the settings that an object such as {"network.loss": 0.1} stands for.
Settings settingsOf(const Json& values);

/// Returns the scenario of a variant.
/// \param values  An object with the variant's values by key, including `protocol.id`.
Result<Scenario> variantScenario(const ScenarioDocument& document, const Json& values);

/// Adds the runs of the first round to a plan that has its variants and seeds, and sets its first scenario.
Result<void> addFirstRound(ComparisonPlan& plan);

/// Once all tuning runs so far have ended, appends the next round: more rates to try or, if there are none, the other
/// seeds. Returns false if it appends nothing.
bool addTunedRound(ComparisonPlan& plan, const std::vector<TrialResult>& rows);

/// A scenario can give "measure" as its step time, to have it timed on this PC. Each run would then get a different
/// value, so this returns \p plan with the step time of \p measured for all of them.
Result<ComparisonPlan> withMeasuredSettings(const ComparisonPlan& plan, const Scenario& measured);

/// Returns the description of exchangeRateKey(), or null if \p protocol has none.
const ParameterInfo* exchangeRateParameter(const std::string& protocol);

/// Returns the steps of all workers that stop.steps and stop.epochs allow, or infinity if that is unknown.
double stepLimit(const Scenario& scenario, const DatasetPtr& data);

/// Adapts \p scenario to a traffic budget. By default, a protocol that averages over all n workers picks the fastest
/// collective. If that is Collective::direct, which sends n/2 times as much, this sets Collective::sharded instead, so
/// that the budget allows more exchanges. A collective that the user has chosen stays.
void preferLeastTraffic(Scenario& scenario);

/// Returns the positive \p value with \p digits significant digits, which keeps names and tables short.
double roundedToDigits(double value, int digits);

/// Returns the value of exchangeRateKey() whose expected traffic is closest to \p budget bytes per run.
/// Fails if the scenario's stop limits do not tell the number of steps.
/// \param data  Null for workloads without data.
Result<double> rateForTraffic(Scenario scenario, const DatasetPtr& data, double budget);

/// Returns the name of a variant in all results, such as "GoSGD, Message loss 10 %".
LocalizedText variantName(const ComparisonPlan& plan, const Variant& variant);

/// Returns a JSON value as it is shown in tables: strings lose their quotation marks, and a rule becomes its label.
std::string valueText(const std::string& key, const std::string& json);

}  // namespace gossip::compare
