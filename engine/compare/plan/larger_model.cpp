// SPDX-License-Identifier: GPL-3.0-or-later
// Plans a comparison with network.model_mb. One message may then take minutes, during which gossiping workers take
// thousands of steps. Training would make those expensive, and its accuracy would say nothing about the larger model.
// The workers therefore run a random walk on a short vector, whose messages are charged at the larger size.
#include "engine/compare/plan/larger_model.h"

#include "engine/compare/plan/plan_draft.h"
#include "engine/compare/plan/planning.h"
#include "engine/core/spec/site_conditions.h"
#include "engine/exchange/interventions/active_interventions.h"
#include "engine/exchange/network/link_traffic.h"
#include "engine/exchange/network/tcp_connection.h"
#include "engine/exchange/network/transfer_time.h"
#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/run/metrics/traffic.h"
#include "engine/scenario/effective_settings.h"
#include "engine/scenario/keys/keys.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <numeric>
#include <utility>

namespace gossip::compare {

namespace {

constexpr const char* kDimensionKey = "workload_options.dimension";
constexpr std::array kRunSizeKeys{"stop.seconds", "stop.steps", kDimensionKey};

double largestValueOf(const char* key)
{
    return scenario::findKey(key)->info.maximum;
}

double meanStepS(const WorkersSpec& workers)
{
    const double stepS = 1e-3 * workers.stepMs;
    if (workers.speed.empty()) {
        return stepS;
    }
    return stepS * workers.count / std::accumulate(workers.speed.begin(), workers.speed.end(), 0.0);
}

/// Returns \p scenario with a protocol that exchanges at every step.
Scenario exchangingAtEveryStep(Scenario scenario)
{
    auto& parameters = scenario.protocol.parameters;
    parameters.erase("adapt");  // A traffic budget would limit the rate.
    for (const char* key : {"probability", "tau"}) {
        if (parameters.contains(key)) {
            parameters[key] = 1.0;
        }
    }
    return scenario;
}

/// Returns the length of a vector that is cheap, but whose messages have the proportions of a large model's.
int standInDimension(const Scenario& scenario)
{
    constexpr double kPlainValues = 16.0;
    // With this many values in an encoded message, its fixed parts, such as a scale, add only a few percent.
    constexpr double kEncodedValues = 128.0;
    double dimension = scenario.network.compression == Compression::int8 ? kEncodedValues : kPlainValues;
    for (const char* sentShare : {"density", "keep"}) {
        if (scenario.protocol.parameters.contains(sentShare)) {
            dimension = kEncodedValues / scenario.protocol.parameters.at(sentShare);
        }
    }
    // A global average divides the vector among the workers, and would wait for the largest of unequal parts.
    const int parts = findProtocol(scenario.protocol.id)->sharesOneModel ? scenario.workers.count : 1;
    return int(std::min(parts * std::ceil(dimension / parts), largestValueOf(kDimensionKey)));
}

/// Estimates the time from one exchange of a worker to its next.
double exchangeCycleS(const Scenario& scenario, const ExchangeDemand& demand)
{
    const double computingS = demand.steps * demand.stepS;
    // The traffic of a rule is not predictable, so it is taken to send one model at a time.
    const double bytes = scenario.protocol.id == kRuleId ? 1e6 * scenario.network.modelMb : demand.linkBytes;
    if (bytes <= 0.0 || scenario.network.losesEverything()) {
        return computingS;
    }
    // A site that is cut off sets no pace for the others.
    NetworkSpec slowest = worstSiteLinkOf(scenario);
    if (slowest.losesEverything()) {
        slowest.packetLoss = scenario.network.packetLoss;
    }
    return computingS + transferS(slowest, bytes);
}

/// Returns the mean length of the longest kind of random fault in \p scenario, or 0 if it has none.
double longestRandomFaultS(const Scenario& scenario)
{
    return std::max({hasRandomDropouts(scenario) ? scenario.network.dropoutS : 0.0,
                     hasPcOfKind(scenario, PcKind::busy) ? scenario.pc.busyS : 0.0,
                     hasPcOfKind(scenario, PcKind::switchedOff) ? scenario.pc.offS : 0.0});
}

/// Limits the run of \p variant, whose scenario is \p own, to about a hundred exchanges. The exchange that the end cuts
/// short then changes the rates by about one percent. Workers that keep stepping during long transfers get fewer.
void limitRun(VariantDraft& variant, const Scenario& own)
{
    constexpr double kExchanges = 100.0;
    constexpr double kMinExchanges = 10.0;
    // The cost of a run follows the values that its steps update. These are about 0.3 and 3 seconds of computing.
    constexpr double kCheapValues = 2e7;
    constexpr double kMaxValues = 2e8;
    constexpr double kOverheadValuesPerStep = 16.0;
    const ExchangeDemand demand = exchangeDemandOf(own);
    const double cycleS = exchangeCycleS(own, demand);
    // One random fault more or less must not weigh more than that exchange.
    const double wantedS = kExchanges * std::max(cycleS, longestRandomFaultS(own));
    const double seconds = std::min(wantedS, largestValueOf("stop.seconds"));
    const double valuesPerStep = own.dimension + kOverheadValuesPerStep;
    const double wantedSteps = kMinExchanges * own.workers.count * cycleS / demand.stepS;
    const double steps = std::clamp(wantedSteps, kCheapValues / valuesPerStep, kMaxValues / valuesPerStep);
    variant.settings["stop.seconds"] = roundedToDigits(seconds, 2);
    variant.settings["stop.steps"] = std::uint64_t(roundedToDigits(steps, 2));
}

Result<void> checkLargerModelRequest(const PlanDraft& draft, const std::vector<Scenario>& scenarios)
{
    if (draft.plan.searches || !draft.file.value("match_traffic", Json()).empty()) {
        return error(GOSSIP_TEXT("With network.model_mb, nothing can be tuned or matched in traffic, because accuracy "
                                 "does not carry over to another model. Vary the exchange rate instead."));
    }
    for (const Scenario& own : scenarios) {
        if (own.clock != Clock::simulated || own.workers.measureStep) {
            return error(GOSSIP_TEXT("A comparison with network.model_mb needs the simulated clock, and that model's "
                                     "step time as a number in workers.step_ms."));
        }
        if (isCentralized(own.protocol)) {
            return error(GOSSIP_TEXT("Centralized training sends no model, so leave it out of a comparison with "
                                     "network.model_mb."));
        }
    }
    return {};
}

/// Replaces a size of 0, which stands for the model as it is trained, by the size of that model.
Result<void> spellOutModelSize(PlanDraft& draft, VariantDraft& variant, const Scenario& own)
{
    if (own.network.modelMb > 0.0 || !findProtocol(own.protocol.id)->exchanges) {
        return {};
    }
    GOSSIP_TRY_ASSIGN(const DatasetPtr data, draft.datasetOf(own));
    const std::optional<double> bytes = modelBytes(own, data);
    if (!bytes) {
        return error(GOSSIP_TEXT("network.model_mb: 0 needs a model that fits the data; give its size instead"));
    }
    variant.settings[kModelSizeKey] = roundedToDigits(1e-6 * *bytes, 3);
    return {};
}

/// Makes all variants run a random walk with few records. Of the limits, only those in the list `set` stay.
Result<void> replaceTraining(PlanDraft& draft)
{
    const std::string rarely = Json(largestValueOf("recording.every_s")).dump();
    Settings settings{"workload=random-walk",
                      "description={}",
                      "stop.epochs=0",
                      "stop.target_accuracy=0",
                      "recording.every_s=" + rarely,
                      "evaluation.every_s=" + rarely};
    for (const std::string key : {"stop.seconds", "stop.steps"}) {
        if (!draft.setsForAllVariants(key)) {
            settings.push_back(key + "=0");
        }
    }
    return draft.changeCommon(settings);
}

/// Refuses a value of \p variant that mattered to its scenario \p trained, but that the random walk ignores or
/// replaces.
Result<void> refuseReplacedKeys(const PlanDraft& draft, const VariantDraft& variant, const Scenario& trained)
{
    Scenario walking = trained;
    walking.workload = Workload::randomWalk;
    for (const auto& item : variant.settings.items()) {
        const std::string& key = item.key();
        if (isRunSizeKey(draft.plan, key) && !draft.isStoredPlan()) {
            return setInTwoWays(key);
        }
        if (hasEffect(trained, key) && !hasEffect(walking, key)) {
            const LocalizedText reason{GOSSIP_TEXT("A comparison with network.model_mb trains no model."), {}};
            return Error{UnusedSetting{key, reason}.text()};
        }
    }
    return {};
}

}  // namespace

std::optional<double> ExchangeDemand::neededMbps() const
{
    if (messages <= 0.0) {
        return std::nullopt;
    }
    // At 1 Mbit/s, the exchanges take this many times as long as the steps.
    return serializationS(1.0, linkBytes) / (steps * stepS);
}

ExchangeDemand exchangeDemandOf(const Scenario& scenario)
{
    ExchangeDemand demand{.stepS = batchMultipleOf(scenario.protocol) * meanStepS(scenario.workers)};
    const ExpectedTraffic step = expectedTraffic(scenario, std::size_t(scenario.dimension));
    if (step.messages <= 0.0) {
        return demand;
    }
    demand.messages = expectedTraffic(exchangingAtEveryStep(scenario), std::size_t(scenario.dimension)).messages;
    demand.steps = demand.messages / step.messages;
    demand.linkBytes = demand.steps * (step.bytes + step.messages * double(kHeaderBytes));
    if (findProtocol(scenario.protocol.id)->hasServer) {
        // Half of every worker's traffic goes to the server, and the other half comes from it.
        demand.linkBytes *= scenario.workers.count / 2.0;
    }
    return demand;
}

bool isRunSizeKey(const ComparisonPlan& plan, const std::string& key)
{
    return plan.hasLargerModel && std::ranges::count(kRunSizeKeys, key) > 0;
}

Result<void> settleLargerModel(PlanDraft& draft)
{
    std::vector<Scenario> scenarios;
    for (const VariantDraft& variant : draft.variants) {
        GOSSIP_TRY_ASSIGN(Scenario own, variantScenario(draft.plan.scenario, variant.settings));
        scenarios.push_back(std::move(own));
    }
    const auto isCharged = [](const Scenario& own) { return own.network.modelMb > 0.0; };
    draft.plan.hasLargerModel = std::ranges::any_of(scenarios, isCharged);
    if (!draft.plan.hasLargerModel) {
        return {};
    }
    GOSSIP_TRY(checkLargerModelRequest(draft, scenarios));
    if (draft.isUnchangedStoredPlan()) {
        return {};
    }
    for (std::size_t i = 0; i < scenarios.size(); ++i) {
        GOSSIP_TRY(refuseReplacedKeys(draft, draft.variants[i], scenarios[i]));
        GOSSIP_TRY(spellOutModelSize(draft, draft.variants[i], scenarios[i]));
        draft.variants[i].settings[kDimensionKey] = standInDimension(scenarios[i]);
    }
    GOSSIP_TRY(replaceTraining(draft));
    const StopSpec& chosen = draft.common().stop;
    if (chosen.seconds > 0.0 || chosen.steps > 0) {
        return {};
    }
    for (VariantDraft& variant : draft.variants) {
        GOSSIP_TRY_ASSIGN(const Scenario own, variantScenario(draft.plan.scenario, variant.settings));
        limitRun(variant, own);
    }
    return {};
}

}  // namespace gossip::compare
