// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/experiment/comparison/comparison_result.h"

#include "engine/core/text/format.h"
#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/experiment/comparison/measurement.h"
#include "engine/experiment/planning.h"
#include "engine/run/folder/csv_builder.h"
#include "engine/run/metrics/primary_metric.h"
#include "engine/run/scenario/key_labels.h"

#include <algorithm>
#include <cmath>
#include <functional>
#include <map>
#include <set>
#include <utility>

namespace gossip {

namespace {

using VariantRows = std::vector<const TrialResult*>;

/// The values behind the measure of one variant, from which its differences from other variants follow.
struct VariantEvidence {
    experiment::MeasurementsBySeed scores;
    std::vector<std::uint16_t> testLabels;
    std::string testSet;  ///< The fingerprint of the test samples.
    SeedValues distances;
    SeedValues timesS;         ///< To the target, or to the end of a run that did not reach it.
    double resolutionS = 0.0;  ///< The mean time between the evaluations at which the target was missed and reached.
};

LocalizedText joinedName(const LocalizedText& first, TextArgument second)
{
    return first.text.empty() ? LocalizedText{"%1", {std::move(second)}}
                              : LocalizedText{GOSSIP_TEXT("%1, %2"), {first, std::move(second)}};
}

/// Names a variant by what distinguishes it from the others, apart from its traffic budget.
LocalizedText seriesName(const ExperimentPlan& plan, const Variant& variant)
{
    const TextArgument protocol = translatable(findProtocol(variant.protocol)->label);
    LocalizedText name;
    if (!variant.name.empty()) {
        name = joinedName(name, variant.name);
    }
    if (std::ranges::any_of(plan.variants, [&](const Variant& other) {
            return (variant.name.empty() || other.name == variant.name) && other.protocol != variant.protocol;
        })) {
        name = joinedName(name, protocol);
    }
    for (std::size_t i = 0; i < plan.keys.size(); ++i) {
        const std::string& key = plan.keys[i];
        const bool differs = std::ranges::any_of(plan.variants, [&](const Variant& other) {
            return other.name == variant.name && other.values[i] != variant.values[i];
        });
        if (differs && !variant.values[i].empty() &&
            !(variant.trafficBudget > 0.0 && key == exchangeRateKey(variant.protocol))) {
            name = joinedName(
                name,
                LocalizedText{"%1 %2", {settingLabel(variant.protocol, key), valueLabel(key, variant.values[i])}});
        }
    }
    return name.text.empty() ? joinedName(name, protocol) : name;
}

/// Returns nothing unless every run has a value, because the mean of the others would be too optimistic.
SeedValues valuesBySeed(const VariantRows& rows,
                        const std::function<std::optional<double>(const TrialResult&)>& valueOf)
{
    SeedValues values;
    for (const TrialResult* row : rows) {
        const std::optional<double> value = valueOf(*row);
        if (!value || !std::isfinite(*value)) {
            return {};
        }
        values[row->seed] = *value;
    }
    return values;
}

std::optional<Estimate> meanOverSeeds(const SeedValues& values, double maximum = HUGE_VAL)
{
    if (values.empty()) {
        return std::nullopt;
    }
    Estimate estimate = estimateMean(values);
    if (estimate.interval) {  // No metric can be negative.
        estimate.interval->low = std::max(0.0, estimate.interval->low);
        estimate.interval->high = std::min(maximum, estimate.interval->high);
    }
    return estimate;
}

std::optional<double> lateConsensusDistance(const TrialResult& row)
{
    double sum = 0.0;
    int count = 0;
    for (const CurvePoint& point : row.curve) {
        if (point.timeS >= row.curve.back().timeS / 2.0 && std::isfinite(point.consensusDistance)) {
            sum += point.consensusDistance;
            ++count;
        }
    }
    return count > 0 && row.outcome != RunState::failed ? std::optional(sum / count) : std::nullopt;
}

/// Reads how the score of each run depends on the single test samples.
Result<void> readScores(const ExperimentPlan& plan, const VariantRows& rows, const std::string& folder,
                        VariantEvidence& evidence)
{
    for (const TrialResult* row : rows) {
        const std::string runFolder = trialFolder(folder, plan.runs[row->run]);
        Result<std::vector<ModelPredictions>> models = readPredictions(runFolder);
        GOSSIP_TRY(models);
        if (models->back().worker >= 0) {  // The score is that of the workers' own models.
            std::erase_if(*models, [](const ModelPredictions& model) { return model.worker < 0; });
        }
        if (!evidence.testLabels.empty() && evidence.testLabels != models->front().test.labels) {
            return error(GOSSIP_TEXT("%1 used different data from the earlier runs, so they cannot be compared"),
                         {runFolder});
        }
        evidence.testLabels = models->front().test.labels;
        evidence.testSet = row->data.substr(row->data.rfind(',') + 1);
        for (const ModelPredictions& model : *models) {
            experiment::addScaled(evidence.scores[row->seed],
                                  experiment::measureScore(model.test, plan.firstScenario.evaluation.metric),
                                  1.0 / double(models->size()));
        }
    }
    return {};
}

void addVariantWarnings(const VariantRows& rows, VariantResult& result)
{
    const auto warnIf = [&](const char* text, const std::function<bool(const TrialResult&)>& holds) {
        const auto count = std::ranges::count_if(rows, [&](const TrialResult* row) { return holds(*row); });
        if (count > 0) {
            result.warnings.push_back({text, {result.name, std::to_string(count), std::to_string(rows.size())}});
        }
    };
    warnIf(GOSSIP_TEXT("%1 gets no verdict: it diverged in %2 of %3 runs."),
           [](const TrialResult& row) { return row.outcome == RunState::failed && row.stoppedBy != "rule"; });
    if (const auto failed = std::ranges::find(rows, "rule", &TrialResult::stoppedBy); failed != rows.end()) {
        result.hasRuleError = true;
        result.warnings.push_back({GOSSIP_TEXT("%1 gets no verdict. %2"), {result.name, (*failed)->reason}});
    }
    warnIf(GOSSIP_TEXT("%1: the exported model failed to learn in %2 of %3 runs."), &TrialResult::hasNotLearned);
    warnIf(GOSSIP_TEXT("%1 stalled in %2 of %3 runs."),
           [](const TrialResult& row) { return row.stoppedBy == "stall"; });
    warnIf(GOSSIP_TEXT("%1 never communicated in %2 of %3 runs."), [](const TrialResult& row) {
        return row.outcome != RunState::failed && findProtocol(row.protocol)->exchanges && row.messages == 0;
    });
    const auto warned = std::ranges::find_if(rows, [](const TrialResult* row) { return !row->warnings.empty(); });
    for (std::size_t i = 0; warned != rows.end() && i < (*warned)->warnings.size(); ++i) {
        result.warnings.push_back({GOSSIP_TEXT("%1: %2"), {result.name, (*warned)->warnings[i]}});
    }
    const double budget = result.variant.trafficBudget;
    if (budget > 0.0 && result.bytesSent && std::abs(result.bytesSent->mean - budget) > kTrafficTolerance * budget) {
        result.warnings.push_back(
            {GOSSIP_TEXT("%1 missed its traffic budget: at the closest exchange rate it sent %2."),
             {result.name, formatBytes(result.bytesSent->mean)}});
    }
}

void measureTarget(const ExperimentPlan& plan, const VariantRows& rows, VariantResult& result,
                   VariantEvidence& evidence)
{
    evidence.timesS = valuesBySeed(rows, [&](const TrialResult& row) {
        // A run that has stalled or diverged would not have reached the target in the rest of its time either.
        const bool hasGivenUp = row.outcome == RunState::failed || row.stoppedBy == "stall";
        const double endS = row.curve.empty() ? row.timeS : row.curve.back().timeS;
        return row.timeToTargetS.value_or(
            std::max(row.protocol == kPooledId ? row.timeS : endS, hasGivenUp ? plan.firstScenario.stop.seconds : 0.0));
    });
    for (const TrialResult* row : rows) {
        double evaluatedS = 0.0;
        double intervalS = 0.0;
        for (const CurvePoint& point : row->curve) {
            if (std::isfinite(point.accuracy) && point.timeS - 1e-6 <= row->timeToTargetS) {
                intervalS = point.timeS - std::exchange(evaluatedS, point.timeS);
            }
        }
        evidence.resolutionS += intervalS / double(rows.size());
    }
    if (result.reached > 0) {
        result.timeToTargetS = meanOverSeeds(evidence.timesS);
        result.resolutionS = evidence.resolutionS / std::sqrt(double(rows.size()));
        result.bytesToTarget = meanOverSeeds(valuesBySeed(rows, [](const TrialResult& row) {
            return row.bytesToTarget || row.curve.empty() ? row.bytesToTarget : double(row.curve.back().bytes);
        }));
    }
}

VariantResult measureVariant(const ExperimentOutcome& outcome, const ChosenTrials& chosen, const std::string& folder,
                             VariantEvidence& evidence)
{
    const ExperimentPlan& plan = outcome.plan;
    VariantResult result;
    result.firstRun = plan.runs[chosen.runs.front()];
    result.variant = plan.variants[result.firstRun.variant];
    result.series = seriesName(plan, result.variant);
    result.name = experiment::variantName(plan, result.variant);
    VariantRows rows;
    for (const TrialResult& row : outcome.rows) {
        if (std::ranges::count(chosen.runs, row.run) > 0) {
            rows.push_back(&row);
            result.curves.push_back(row.curve);
            result.reached += row.timeToTargetS ? 1 : 0;
        }
    }
    result.runs = int(rows.size());
    evidence.distances = valuesBySeed(rows, lateConsensusDistance);
    result.consensusDistance = meanOverSeeds(evidence.distances);
    result.lowestScore = meanOverSeeds(valuesBySeed(rows, &TrialResult::lowestLocalScore), 1.0);
    result.averagedScore = meanOverSeeds(valuesBySeed(rows, &TrialResult::averagedScore), 1.0);
    result.messagesSent =
        meanOverSeeds(valuesBySeed(rows, [](const TrialResult& row) { return double(row.messages); }));
    result.bytesSent = meanOverSeeds(valuesBySeed(rows, &TrialResult::bytesSent));
    result.timeS = meanOverSeeds(valuesBySeed(rows, &TrialResult::timeS));
    result.waitedShare = meanOverSeeds(valuesBySeed(rows, &TrialResult::waitedShare), 1.0);
    measureTarget(plan, rows, result, evidence);
    addVariantWarnings(rows, result);
    if (!valuesBySeed(rows, &TrialResult::score).empty()) {
        if (const Result<void> read = readScores(plan, rows, folder, evidence); read) {
            result.score = experiment::estimateOverSeeds(evidence.scores, evidence.testLabels);
        } else {
            result.warnings.push_back({GOSSIP_TEXT("%1: %2"), {result.name, read.error().message}});
        }
    }
    return result;
}

/// Returns the network settings of \p variant by key, as far as they are not the scenario's.
std::map<std::string, std::string> networkOf(const ExperimentPlan& plan, const Variant& variant)
{
    std::map<std::string, std::string> settings;
    for (std::size_t i = 0; i < plan.keys.size(); ++i) {
        if (plan.keys[i].starts_with("network.") && !variant.values[i].empty()) {
            settings[plan.keys[i]] = variant.values[i];
        }
    }
    return settings;
}

/// Returns true if there are several protocols and several networks, and each protocol runs on each network.
bool crossesProtocolsWithNetworks(const ExperimentPlan& plan)
{
    std::map<std::map<std::string, std::string>, std::set<std::string>> protocolsByNetwork;
    for (const Variant& variant : plan.variants) {
        protocolsByNetwork[networkOf(plan, variant)].insert(variant.protocol);
    }
    return plan.protocols.size() > 1 && protocolsByNetwork.size() > 1 &&
           std::ranges::all_of(protocolsByNetwork,
                               [&](const auto& each) { return each.second.size() == plan.protocols.size(); });
}

/// Returns the variants that compete, the best first: those with a result and the largest traffic budget. If the
/// protocols meet on several networks, only those on the last one do, because the best network would win otherwise.
std::vector<std::size_t> rankedVariants(const ComparisonResult& result)
{
    std::vector<std::size_t> order;
    double budget = 0.0;
    for (std::size_t i = 0; i < result.variants.size(); ++i) {
        if (result.measureOf(result.variants[i])) {
            order.push_back(i);
            budget = std::max(budget, result.variants[i].variant.trafficBudget);
        }
    }
    std::erase_if(order, [&](std::size_t i) { return result.variants[i].variant.trafficBudget != budget; });
    if (!order.empty() && crossesProtocolsWithNetworks(result.plan)) {
        const auto last = networkOf(result.plan, result.variants[order.back()].variant);
        std::erase_if(order, [&](std::size_t i) { return networkOf(result.plan, result.variants[i].variant) != last; });
    }
    std::ranges::stable_sort(order, {}, [&result](std::size_t i) {
        const VariantResult& variant = result.variants[i];
        return std::pair(variant.timeToTargetS ? variant.timeToTargetS->mean : HUGE_VAL,
                         (result.isTraining() ? -1.0 : 1.0) * result.measureOf(variant)->mean);
    });
    return order;
}

/// Returns the logarithm of the ratio of two positive mean times, with its interval by the delta method over the paired
/// seeds.
Difference logTimeRatio(const VariantEvidence& slower, const VariantEvidence& faster)
{
    const auto linearizedLogs = [](SeedValues times) {
        const double mean = std::max(estimateMean(times).mean, 1e-9);
        for (auto& [seed, time] : times) {
            time = std::log(mean) + time / mean - 1.0;
        }
        return times;
    };
    constexpr double kMargin = 1.001;  // A lead of exactly one evaluation must not depend on rounding.
    return pairedDifference(linearizedLogs(slower.timesS), linearizedLogs(faster.timesS), 0.0,
                            kMargin * std::log1p(faster.resolutionS / estimateMean(faster.timesS).mean));
}

/// Returns the first variant of \p order that the leader has not been shown to beat, or nullopt if it beats all.
std::optional<std::size_t> unbeatenRival(const std::vector<std::size_t>& order,
                                         const std::vector<VariantEvidence>& evidence, bool byTime)
{
    const VariantEvidence& first = evidence[order.front()];
    std::vector<Difference> leads;
    for (std::size_t place = 1; place < order.size(); ++place) {
        const VariantEvidence& rival = evidence[order[place]];
        leads.push_back(byTime ? logTimeRatio(rival, first)
                        : first.scores.empty()
                            ? pairedDifference(rival.distances, first.distances)
                            : experiment::differenceOverSeeds(first.scores, rival.scores, first.testLabels));
    }
    applyHolmCorrection(leads, order.size() * (order.size() - 1) / 2);
    const auto tie =
        std::ranges::find_if(leads, [](const Difference& lead) { return !lead.isSignificant || lead.mean <= 0.0; });
    return tie == leads.end() ? std::nullopt : std::optional(order[std::size_t(tie - leads.begin()) + 1]);
}

/// Says by how much the variant \p first is faster than the variant \p rival.
LocalizedText timeLead(const ComparisonResult& result, const std::vector<VariantEvidence>& evidence, std::size_t first,
                       std::size_t rival)
{
    const VariantResult& other = result.variants[rival];
    const Difference ratio = logTimeRatio(evidence[rival], evidence[first]);
    const auto factor = [](double logarithm) { return formatFixed(std::exp(logarithm), 2); };
    const LocalizedText lead{other.reached < other.runs ? GOSSIP_TEXT("%1 is at least %3 times as fast as %2.")
                                                        : GOSSIP_TEXT("%1 is %3 times as fast as %2."),
                             {result.variants[first].name, other.name, formatEstimate(ratio, factor)}};
    const std::optional<Estimate>& bytes = result.variants[first].bytesToTarget;
    return bytes && other.bytesToTarget
               ? LocalizedText{GOSSIP_TEXT("%1 It sends %2 to get there, against %3."),
                               {lead, formatBytes(bytes->mean), formatBytes(other.bytesToTarget->mean)}}
               : lead;
}

LocalizedText verdictSubject(const ComparisonResult& result)
{
    const Scenario& scenario = result.plan.firstScenario;
    const LocalizedText measure =
        result.ranksByTime
            ? LocalizedText{GOSSIP_TEXT("Time to %1"), {formatCompactPercent(scenario.effectiveTargetAccuracy())}}
            : LocalizedText{result.isTraining() ? metricTitle(scenario.evaluation.metric)
                                                : GOSSIP_TEXT("Consensus distance"),
                            {}};
    const double budget = result.variants[*result.leader].variant.trafficBudget;
    return budget > 0.0 ? LocalizedText{GOSSIP_TEXT("%1 at %2 of traffic"), {measure, formatBytes(budget)}} : measure;
}

/// Returns the value by which \p variant is ranked, as the table shows it.
LocalizedText rankedValue(const ComparisonResult& result, const VariantResult& variant)
{
    if (result.ranksByTime) {
        return targetText(variant, {GOSSIP_TEXT("%1 s"), {formatTimeToTarget(variant)}});
    }
    const double mean = result.measureOf(variant)->mean;
    return {"%1", {result.isTraining() ? formatPercent(mean) : formatDistance(mean)}};
}

/// Says how the leader compares with its closest rival and how certain that is, and sets `hasWinner`.
LocalizedText judgeLeader(const std::vector<std::size_t>& order, const std::vector<VariantEvidence>& evidence,
                          ComparisonResult& result)
{
    const VariantResult& leader = result.variants[order.front()];
    const LocalizedText value = rankedValue(result, leader);
    if (order.size() == 1) {
        return {GOSSIP_TEXT("%2 for %1; no other variant has a comparable result."), {leader.name, value}};
    }
    const std::optional<std::size_t> unbeaten = unbeatenRival(order, evidence, result.ranksByTime);
    const std::size_t rival = unbeaten.value_or(order[1]);
    const LocalizedText rivalValue = rankedValue(result, result.variants[rival]);
    const std::vector<TextArgument> both{leader.name, value, result.variants[rival].name, rivalValue};
    // A lower bound of the leader's time bounds no ratio, and neither does a rival that was stopped earlier.
    if (result.ranksByTime && (leader.reached < leader.runs ||
                               estimateMean(evidence[rival].timesS).mean < 0.999 * leader.timeToTargetS->mean)) {
        return {GOSSIP_TEXT("the runs are too short to decide between %1 (%2) and %3 (%4)."), both};
    }
    if (value.str() == rivalValue.str()) {
        return {GOSSIP_TEXT("%1 (%2) and %3 (%4) are equal."), both};
    }
    const LocalizedText lead = result.ranksByTime ? timeLead(result, evidence, order.front(), rival)
                                                  : LocalizedText{GOSSIP_TEXT("%1 (%2) is ahead of %3 (%4)."), both};
    if (int(result.plan.seeds.size()) < kMinSeedsForClaim) {
        return {GOSSIP_TEXT("%1 A winner needs at least three seeds."), {lead}};
    }
    if (unbeaten) {
        return {
            GOSSIP_TEXT(
                "%1 There is no clear winner: with %2 seeds, the best of %3 variants could lead that much by chance."),
            {lead, std::to_string(result.plan.seeds.size()), std::to_string(order.size())}};
    }
    result.hasWinner = leader.warnings.empty();
    return {result.hasWinner ? GOSSIP_TEXT("%1 It is the clear winner.") : GOSSIP_TEXT("%1 However, it has a warning."),
            {lead}};
}

LocalizedText judgeVariants(const std::vector<std::size_t>& order, const std::vector<VariantEvidence>& evidence,
                            ComparisonResult& result)
{
    if (order.empty()) {
        return {GOSSIP_TEXT("There is no verdict: no variant has a result."), {}};
    }
    const VariantEvidence& first = evidence[order.front()];
    if (std::ranges::any_of(order, [&](std::size_t i) {
            return evidence[i].testSet != first.testSet || evidence[i].testLabels != first.testLabels;
        })) {
        return {GOSSIP_TEXT("Accuracy cannot be compared here: the models were tested on different data."), {}};
    }
    return {GOSSIP_TEXT("%1: %2"), {verdictSubject(result), judgeLeader(order, evidence, result)}};
}

/// Returns one row of comparison.csv as an object, in which a missing value is null.
scenario::Json variantRowJson(const ExperimentPlan& plan, const VariantResult& result)
{
    using scenario::Json;
    Json row{{"variant", result.name.str()}, {"protocol", result.variant.protocol}};
    for (std::size_t i = 0; i < result.variant.values.size(); ++i) {
        const std::string& json = result.variant.values[i];
        const Json value = json.empty() ? Json() : Json::parse(json);
        row[plan.keys[i]] = value.is_string() ? Json(experiment::valueText(plan.keys[i], json)) : value;
    }
    if (result.firstRun.learningRate) {
        row[experiment::kLearningRateKey] = *result.firstRun.learningRate;
    }
    if (plan.searches) {
        row["exchange_rate"] = result.firstRun.exchangeRate ? Json(*result.firstRun.exchangeRate) : Json();
    }
    row["traffic_budget"] =
        result.variant.trafficBudget > 0.0 ? Json(std::uint64_t(result.variant.trafficBudget)) : Json();
    row["runs"] = result.runs;
    row["reached"] = result.reached;
    for (const auto& [name, metric] : {std::pair("score", &VariantResult::score),
                                       {"lowest_score", &VariantResult::lowestScore},
                                       {"averaged_score", &VariantResult::averagedScore},
                                       {"consensus_distance", &VariantResult::consensusDistance},
                                       {"bytes_sent", &VariantResult::bytesSent},
                                       {"time_s", &VariantResult::timeS},
                                       {"waited_share", &VariantResult::waitedShare},
                                       {"bytes_to_target", &VariantResult::bytesToTarget},
                                       {"time_to_target_s", &VariantResult::timeToTargetS}}) {
        const std::optional<Estimate>& value = result.*metric;
        row[name] = value ? Json(value->mean) : Json();
        row[std::string(name) + "_low"] = value && value->interval ? Json(value->interval->low) : Json();
        row[std::string(name) + "_high"] = value && value->interval ? Json(value->interval->high) : Json();
    }
    std::string warnings;
    for (const LocalizedText& warning : result.warnings) {
        warnings += (warnings.empty() ? "" : " ") + warning.str();
    }
    row["warnings"] = warnings;
    return row;
}

}  // namespace

LocalizedText experiment::variantName(const ExperimentPlan& plan, const Variant& variant)
{
    const LocalizedText series = seriesName(plan, variant);
    return variant.trafficBudget > 0.0 ? joinedName(series, formatBytes(variant.trafficBudget)) : series;
}

bool ComparisonResult::matchesTraffic() const
{
    return std::ranges::any_of(plan.variants, [](const Variant& variant) { return variant.trafficBudget > 0.0; });
}

ComparisonResult comparisonResult(const ExperimentOutcome& outcome, const std::string& folder)
{
    ComparisonResult result;
    result.plan = outcome.plan;
    result.isComplete = outcome.isComplete;
    std::vector<VariantEvidence> evidence;
    for (const ChosenTrials& chosen : chosenTrials(outcome.plan, outcome.rows)) {
        result.variants.push_back(measureVariant(outcome, chosen, folder, evidence.emplace_back()));
    }
    const std::vector<std::size_t> order = rankedVariants(result);
    if (!order.empty()) {
        result.leader = order.front();
        // A target that the untrained model meets says nothing about speed.
        result.ranksByTime = result.variants[order.front()].timeToTargetS.value_or(Estimate()).mean > 0.0;
    }
    result.verdict = result.isComplete
                         ? judgeVariants(order, evidence, result)
                         : LocalizedText{GOSSIP_TEXT("Nothing is decided yet: %1 of %2 runs have finished."),
                                         {std::to_string(outcome.rows.size()), std::to_string(outcome.plan.totalRuns)}};
    return result;
}

LocalizedText targetText(const VariantResult& variant, const LocalizedText& amount)
{
    if (variant.reached == 0) {
        return {GOSSIP_TEXT("not reached"), {}};
    }
    return variant.reached < variant.runs ? LocalizedText{GOSSIP_TEXT("at least %1"), {amount}} : amount;
}

std::string formatTimeToTarget(const VariantResult& variant)
{
    return formatSeconds(variant.timeToTargetS.value_or(Estimate()).mean, variant.resolutionS);
}

std::string formatEstimate(const Estimate& estimate, std::string (*format)(double))
{
    const std::optional<ConfidenceInterval>& interval = estimate.interval;
    return format(estimate.mean) + (interval ? " (" + format(interval->low) + "–" + format(interval->high) + ")" : "");
}

std::string comparisonCsv(const ComparisonResult& result)
{
    io::CsvBuilder csv;
    const scenario::Json header =
        variantRowJson(result.plan, result.variants.empty() ? VariantResult() : result.variants.front());
    for (const auto& column : header.items()) {
        csv.field(column.key());
    }
    csv.endLine();
    for (const VariantResult& variant : result.variants) {
        for (const scenario::Json& value : variantRowJson(result.plan, variant)) {
            csv.field(value.is_null() ? std::string() : value.is_string() ? value.get<std::string>() : value.dump());
        }
        csv.endLine();
    }
    return csv.text();
}

std::string comparisonJson(const ComparisonResult& result)
{
    using scenario::Json;
    Json document{{"schema_version", 1},
                  {"is_complete", result.isComplete},
                  {"verdict", result.verdict.str()},
                  {"best", result.hasWinner ? Json(result.variants[*result.leader].name.str()) : Json()},
                  {"notes", Json::array()},
                  {"seeds", result.plan.seeds},
                  {"variants", Json::array()}};
    for (const VariantResult& variant : result.variants) {
        document["variants"].push_back(variantRowJson(result.plan, variant));
    }
    for (const LocalizedText& note : result.plan.notes) {
        document["notes"].push_back(note.str());
    }
    return document.dump(2, ' ', false, Json::error_handler_t::replace) + "\n";
}

}  // namespace gossip
