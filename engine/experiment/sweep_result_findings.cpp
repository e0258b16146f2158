// SPDX-License-Identifier: GPL-3.0-or-later
#include <gossip/experiment/sweep_result.h>

#include "experiment/ranking.h"
#include "experiment/sweep_runs.h"

#include <gossip/core/format.h>
#include <gossip/scenario/effective_settings.h>
#include <gossip/scenario/key_labels.h>
#include <gossip/scenario/parser.h>

#include <algorithm>
#include <map>
#include <set>
#include <tuple>
#include <utility>

namespace gossip {

namespace {

using Findings = std::vector<LocalizedText>;

constexpr std::size_t kMaxSettingRemarks = 5;  // A sweep can have thousands of settings.

void addSettingRemarks(Findings& findings, const Findings& remarks)
{
    const std::size_t shown = std::min(remarks.size(), kMaxSettingRemarks);
    findings.insert(findings.end(), remarks.begin(), remarks.begin() + std::ptrdiff_t(shown));
    if (shown < remarks.size()) {
        findings.push_back({GOSSIP_TEXT("There are %1 more such cases."), {std::to_string(remarks.size() - shown)}});
    }
}

/// Returns true if some runs differ only in the swept key with index \p key, and all such runs have equal results.
bool keyHadNoEffect(const ExperimentPlan& plan, const std::vector<TrialResult>& rows, std::size_t key)
{
    const auto results = [](const TrialResult& row) {
        return std::tie(row.timeToTargetS, row.testAccuracy, row.workerAccuracyMean, row.validationScore, row.bytesSent,
                        row.consensusDistance, row.timeS);
    };
    std::map<std::tuple<std::string, std::uint64_t, std::vector<std::string>>, const TrialResult*> firstOfItsKind;
    bool wasVaried = false;
    for (const TrialResult& row : rows) {
        Trial run = plan.runs[row.run];
        if (row.outcome == RunState::failed || !sweep::keyAppliesTo(plan, run.protocol, plan.keys[key])) {
            continue;
        }
        const std::string value = std::exchange(run.values[key], "");
        const TrialResult& first =
            *firstOfItsKind.try_emplace({run.protocol, run.seed, run.values}, &row).first->second;
        if (results(first) != results(row)) {
            return false;
        }
        wasVaried = wasVaried || plan.runs[first.run].values[key] != value;
    }
    return wasVaried;
}

void addRangeEdgeWarnings(Findings& findings, const ExperimentPlan& plan, const Trial& winner)
{
    for (std::size_t i = 0; i < plan.keys.size(); ++i) {
        const std::string& key = plan.keys[i];
        const std::optional<double> value = sweep::parseJsonNumber(winner.values[i]);
        const FieldInfo allowed = describeKey(key);
        if (!value || allowed.minimum == allowed.maximum || !sweep::keyAppliesTo(plan, winner.protocol, key)) {
            continue;
        }
        std::set<double> tried;
        for (const Trial& run : plan.runs) {
            const std::optional<double> other = sweep::parseJsonNumber(run.values[i]);
            if (other && run.protocol == winner.protocol) {
                tried.insert(*other);
            }
        }
        if (tried.size() < 2) {
            continue;
        }
        const TextArgument setTo = translatable(sweep::formatKeyValue(key, winner.values[i]));
        if (*value == *tried.begin() && *value > allowed.minimum) {
            findings.push_back({GOSSIP_TEXT("%1 is the smallest value tried: a smaller one may be better."), {setTo}});
        } else if (*value == *tried.rbegin() && *value < allowed.maximum) {
            findings.push_back({GOSSIP_TEXT("%1 is the largest value tried: a larger one may be better."), {setTo}});
        }
    }
}

void addMeasureFindings(SweepFindings& findings, const ExperimentPlan& plan, const std::vector<ArmResult>& settings,
                        const ranking::Arms& arms, SweepMeasure measure)
{
    const bool isGoal = measure == plan.goal.best;
    Findings& results = isGoal ? findings.verdict : findings.details;
    const ranking::Ranking ranked = sweep::sweepRanking(plan, settings, measure);
    if (const std::optional<LocalizedText> reason = sweep::whyIncomparable(settings)) {
        if (std::ranges::count(findings.all(), reason->text, &LocalizedText::text) == 0) {
            results.push_back(*reason);
        }
        return;
    }
    const Findings sentences = ranking::describe(arms, ranked, plan.firstScenario, isGoal);
    if (sentences.empty()) {
        if (isGoal) {
            results.push_back(ranking::describeNoResult(arms, plan.firstScenario));
        }
        return;
    }
    for (std::size_t i = 0; i < sentences.size(); ++i) {
        (i < 2 ? results : findings.details).push_back(sentences[i]);  // The result and its closest rival come first.
    }
    const ranking::Arm& first = arms[ranked.order.front()];
    if (ranked.measure == ranking::Measure::validationScore && first.outcome->accuracy) {
        results.push_back({GOSSIP_TEXT("%1, chosen on the validation set, scores %2 on the test set."),
                           {first.name, formatSeedStats(*first.outcome->accuracy, formatCompactPercent)}});
    } else if (ranked.measure == ranking::Measure::testScore && plan.totalRuns > plan.seeds.size()) {
        results.push_back({GOSSIP_TEXT("These runs have no validation scores, so the choice was made on the test set "
                                       "and its result is optimistic."),
                           {}});
    }
    if (const std::optional<std::size_t> winner = ranked.winner(); winner && isGoal) {
        addRangeEdgeWarnings(findings.caveats, plan, plan.runs[settings[*winner].run]);
    }
}

/// States the settings that are not swept and yet differ from the scenario's, such as a protocol's own learning rate.
void addEffectiveSettings(Findings& findings, const ExperimentPlan& plan)
{
    std::set<std::string> protocols;
    std::vector<Scenario> arms;
    for (const Trial& run : plan.runs) {
        if (protocols.insert(run.protocol).second) {
            arms.push_back(*trialScenario(plan, run));  // Planning has validated it.
        }
    }
    const Result<Scenario> common = parseScenario(plan.scenario);  // It may be valid only with the swept values.
    const std::vector<EffectiveSettings> settings = effectiveSettings(common ? *common : plan.firstScenario, arms);
    for (std::size_t arm = 0; arm < arms.size(); ++arm) {
        std::string list;
        for (const EffectiveSetting& setting : settings[arm]) {
            const auto covers = [&setting](const std::string& swept) { return setting.key.starts_with(swept); };
            if (!setting.key.starts_with("protocol.") && std::ranges::none_of(plan.keys, covers)) {
                list += (list.empty() ? "" : ", ") + setting.key + "=" + setting.value;
            }
        }
        if (!list.empty()) {
            findings.push_back({GOSSIP_TEXT("%1 ran with %2."), {arms[arm].protocol.id, list}});
        }
    }
}

}  // namespace

std::vector<LocalizedText> SweepFindings::all() const
{
    Findings sentences = verdict;
    sentences.insert(sentences.end(), details.begin(), details.end());
    sentences.insert(sentences.end(), caveats.begin(), caveats.end());
    return sentences;
}

SweepFindings sweepFindings(const ExperimentPlan& plan, const std::vector<TrialResult>& rows)
{
    if (rows.empty()) {
        return {{LocalizedText{GOSSIP_TEXT("No run has finished yet."), {}}}, {}, {}};
    }
    const Scenario& scenario = plan.firstScenario;
    const std::vector<ArmResult> settings = sweepSettings(plan, rows);
    const ranking::Arms arms = sweep::armsOf(plan, settings);
    SweepFindings findings;
    if (sweep::rankSettings(plan, settings, plan.goal.best).empty()) {
        findings.verdict.push_back({GOSSIP_TEXT("No setting meets the constraints of the sweep."), {}});
    } else {
        addMeasureFindings(findings, plan, settings, arms, plan.goal.best);
        const bool hasTarget = scenario.workload == Workload::training && scenario.effectiveTargetAccuracy() > 0.0;
        for (const auto other : {SweepMeasure::timeToTarget, SweepMeasure::bytesToTarget, SweepMeasure::accuracy}) {
            if (hasTarget && other != plan.goal.best) {
                addMeasureFindings(findings, plan, settings, arms, other);
            }
        }
    }
    Findings& caveats = findings.caveats;
    for (std::size_t key = 0; key < plan.keys.size(); ++key) {
        if (keyHadNoEffect(plan, rows, key)) {
            caveats.push_back({GOSSIP_TEXT("“%1” had no effect: runs that differ only in it have the same results."),
                               {translatable(describeKey(plan.keys[key]).label)}});
        }
    }
    addSettingRemarks(caveats, ranking::describeWarnings(arms));
    addSettingRemarks(caveats, ranking::describeMisses(arms, scenario));
    if (scenario.effectiveTargetAccuracy() > 0.0 &&
        std::ranges::any_of(rows, [](const TrialResult& row) { return row.validationScore.has_value(); })) {
        caveats.push_back({GOSSIP_TEXT("The target is measured on validation data, which are held out from training. "
                                       "The test accuracy can be lower."),
                           {}});
    }
    addEffectiveSettings(caveats, plan);
    if (plan.duplicateRuns > 0) {
        caveats.push_back(
            {GOSSIP_TEXT("%1 runs are duplicates: they differ only in settings that their protocol does not use."),
             {std::to_string(plan.duplicateRuns)}});
    }
    if (const std::optional<LocalizedText> note = ranking::describeTooFewSeeds(arms)) {
        findings.verdict.push_back(*note);  // With so few seeds, the verdict names no rival and has room for this.
    }
    return findings;
}

}  // namespace gossip
