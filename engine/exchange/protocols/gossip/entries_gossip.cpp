// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/network/compression.h"
#include "engine/exchange/network/network.h"
#include "engine/exchange/protocols/entries.h"
#include "engine/exchange/protocols/gossip/ad_psgd.h"
#include "engine/exchange/protocols/gossip/choco.h"
#include "engine/exchange/protocols/gossip/elastic_gossip.h"
#include "engine/exchange/protocols/gossip/epidemic.h"
#include "engine/exchange/protocols/gossip/gosgd.h"
#include "engine/exchange/protocols/gossip/gosgd_round_robin.h"
#include "engine/exchange/protocols/gossip/gossip_average.h"
#include "engine/exchange/protocols/gossip/push_sum.h"

#include <algorithm>
#include <memory>
#include <utility>

namespace gossip::protocol {

namespace {

ParameterInfo probabilityParameter(const char* key, double defaultValue, const char* label, const char* help,
                                   std::vector<std::string> onlyFor)
{
    return {.key = key,
            .defaultValue = defaultValue,
            .unit = {},
            .label = label,
            .help = help,
            .onlyFor = std::move(onlyFor)};
}

std::vector<ParameterInfo> gosgdParameters()
{
    const std::vector<std::string> adaptive = {"consensus", "network", "schedule", "tokens"};
    return {
        exchangeProbability(),
        {.key = "adapt",
         .maximum = 4,
         .integer = true,
         .unit = {},
         .label = GOSSIP_TEXT("Adaptive p"),
         .help =
             GOSSIP_TEXT("How the gossip probability p adapts. none keeps it fixed. consensus raises it when received "
                         "models are far from the worker's own. network matches it to the link capacity. schedule "
                         "moves it from its initial to its final value. tokens keeps traffic within a budget."),
         .choices = {"none", "consensus", "network", "schedule", "tokens"}},
        probabilityParameter("p_min", 0.001, GOSSIP_TEXT("Minimum p"),
                             GOSSIP_TEXT("Lower bound of the adaptive gossip probability."), adaptive),
        probabilityParameter("p_max", 0.5, GOSSIP_TEXT("Maximum p"),
                             GOSSIP_TEXT("Upper bound of the adaptive gossip probability."), adaptive),
        {.key = "target",
         .minimum = 0.0001,
         .maximum = 10.0,
         .defaultValue = 0.05,
         .unit = {},
         .label = GOSSIP_TEXT("Target distance"),
         .help = GOSSIP_TEXT("The distance between models, relative to their norm, that p is adjusted to maintain."),
         .onlyFor = {"consensus"}},
        probabilityParameter(
            "p_end", 0.01, GOSSIP_TEXT("Final p"),
            GOSSIP_TEXT(
                "Gossip probability at the end of the schedule. It can be lower or higher than the initial value."),
            {"schedule"}),
        {.key = "schedule_steps",
         .minimum = 1,
         .maximum = 1e9,
         .defaultValue = 1000,
         .integer = true,
         .unit = {},
         .label = GOSSIP_TEXT("Steps to final p"),
         .help = GOSSIP_TEXT("Number of local steps after which a worker's p reaches its final value."),
         .onlyFor = {"schedule"}},
        {.key = "budget_mb_per_h",
         .minimum = 0.001,
         .maximum = 1e9,
         .defaultValue = 1000,
         .unit = "MB/h",
         .label = GOSSIP_TEXT("Traffic budget per worker"),
         .help = GOSSIP_TEXT("Upper limit on each worker's outgoing traffic, averaged from the start of the run."),
         .onlyFor = {"tokens"}},
        {.key = "tokens",
         .minimum = 1,
         .maximum = 1000,
         .defaultValue = 3,
         .integer = true,
         .unit = {},
         .label = GOSSIP_TEXT("Token bucket size"),
         .help = GOSSIP_TEXT("Maximum number of messages that a worker can send in a burst after an idle period."),
         .onlyFor = {"tokens"}}};
}

double budgetPerS(const std::map<std::string, double>& parameters)
{
    return parameters.at("budget_mb_per_h") * 1e6 / 3600.0;
}

/// Assumes that a token budget is used in full, and that any other p keeps its initial value.
ExpectedTraffic gosgdTraffic(const TrafficInputs& c)
{
    const double bytes = c.modelBytes + double(kWeightBytes);
    const double p = c.parameters.at("probability");
    const double paid = budgetPerS(c.parameters) * c.stepS / (bytes + double(kHeaderBytes));
    const bool isByBudget =
        AdaptiveProbability::Kind(int(c.parameters.at("adapt"))) == AdaptiveProbability::Kind::tokens && paid > 0.0 &&
        p > 0.0;
    return trafficOf(isByBudget ? std::min(paid, c.parameters.at("p_max")) : p, bytes);
}

template <class Variant>
std::unique_ptr<Protocol> makeGoSgd(const ProtocolSpec& spec, int workers)
{
    const auto& parameters = spec.parameters;
    return std::make_unique<Variant>(
        AdaptiveProbability::Options{.probability = parameters.at("probability"),
                                     .kind = AdaptiveProbability::Kind(int(parameters.at("adapt"))),
                                     .minimum = parameters.at("p_min"),
                                     .maximum = parameters.at("p_max"),
                                     .target = parameters.at("target"),
                                     .end = parameters.at("p_end"),
                                     .steps = parameters.at("schedule_steps"),
                                     .bytesPerS = budgetPerS(parameters),
                                     .capacity = parameters.at("tokens")},
        workers);
}

ProtocolEntry gosgd()
{
    return {{.id = "gosgd",
             .label = GOSSIP_TEXT("GoSGD"),
             .help = GOSSIP_TEXT("Asynchronous gossip: after each step, a worker pushes its model to one random peer "
                                 "with probability p. No worker waits and there is no server."),
             .source = "Blot, Picard, Cord, Thome 2016, arXiv 1611.09726",
             .parameters = withRobustAggregation(gosgdParameters()),
             .mixing = MixingModel::pushes},
            gosgdTraffic,
            makeGoSgd<GoSgd>};
}

ProtocolEntry gosgdRoundRobin()
{
    std::vector<ParameterInfo> parameters = withRobustAggregation(gosgdParameters());
    parameters.front().help =
        GOSSIP_TEXT("How often a worker sends its model, at regular intervals: 25 % (p = 0.25) means every fourth "
                    "step. Higher values keep the models closer but use more bandwidth.");
    return {{.id = "gosgd-rr",
             .label = GOSSIP_TEXT("Round-robin GoSGD"),
             .help = GOSSIP_TEXT("Gossip Lab's variant of GoSGD: each worker pushes its model to its peers in turn, at "
                                 "regular intervals. This evens out the workers' influence, which helps on non-IID "
                                 "data. No worker waits and there is no server."),
             .source = "Gossip Lab, after arXiv 1611.09726 and arXiv 1811.10792",
             .parameters = std::move(parameters),
             .mixing = MixingModel::pushesInTurn},
            gosgdTraffic,
            makeGoSgd<GoSgdRoundRobin>};
}

ProtocolEntry gossipAverage()
{
    return {{.id = "gossip-average",
             .label = GOSSIP_TEXT("Unweighted push gossip"),
             .help = GOSSIP_TEXT("GoSGD without push-sum weights: the receiver averages the two models equally. No "
                                 "worker waits, but the global average drifts with every push."),
             .source = "Jin, Yuan, Iandola, Keutzer 2016, arXiv 1611.04581",
             .parameters = withRobustAggregation({exchangeProbability()})},
            [](const TrafficInputs& c) { return trafficOf(c.parameters.at("probability"), c.modelBytes); },
            [](const ProtocolSpec& spec, int workers) {
                return std::make_unique<GossipAverage>(spec.parameters.at("probability"), workers);
            }};
}

ProtocolEntry elasticGossip()
{
    return {{.id = "elastic-gossip",
             .label = GOSSIP_TEXT("Elastic Gossip"),
             .help = GOSSIP_TEXT("Pairs of workers move their models toward each other, which preserves the global "
                                 "average. The models stay closer than with push gossip at the same rate, but traffic "
                                 "doubles and the initiator waits for the reply."),
             .source = "Pramod 2018, arXiv 1812.02407",
             .parameters = withRobustAggregation(
                 {exchangeProbability(),
                  {.key = "rho",
                   .minimum = 0.01,
                   .maximum = 1.0,
                   .defaultValue = 0.5,
                   .unit = {},
                   .label = GOSSIP_TEXT("Moving rate ρ"),
                   .help = GOSSIP_TEXT(
                       "How far the two models move toward each other. At 0.5 they meet at their average.")}}),
             .reliable = true},
            [](const TrafficInputs& c) { return trafficOf(2.0 * c.parameters.at("probability"), c.modelBytes); },
            [](const ProtocolSpec& spec, int workers) {
                return std::make_unique<ElasticGossip>(spec.parameters.at("probability"), spec.parameters.at("rho"),
                                                       workers, effectiveTimeout(spec));
            }};
}

ProtocolEntry adPsgd()
{
    return {{.id = "ad-psgd",
             .label = GOSSIP_TEXT("AD-PSGD"),
             .help = GOSSIP_TEXT(
                 "Asynchronous decentralized SGD: at every step, each worker averages with one random peer while it "
                 "computes. It tolerates stragglers and keeps the models close, but sends two models per step."),
             .source = "Lian, Zhang, Zhang, Liu 2018, arXiv 1710.06952",
             .parameters = withRobustAggregation({}),
             .reliable = true},
            [](const TrafficInputs& c) { return trafficOf(2.0, c.modelBytes); },
            [](const ProtocolSpec& spec, int workers) {
                return std::make_unique<AdPsgd>(workers, effectiveTimeout(spec));
            }};
}

ProtocolEntry pushSum()
{
    return {
        {.id = "push-sum",
         .label = GOSSIP_TEXT("SGP (push-sum)"),
         .help = GOSSIP_TEXT("Stochastic Gradient Push: at every step, each worker pushes half of its push-sum weight "
                             "to the next peer in turn, which keeps the average unbiased on directed graphs. It sends "
                             "one model per step and waits briefly unless communication is overlapped."),
         .source = "Assran, Loizou, Ballas, Rabbat 2019, arXiv 1811.10792",
         .parameters = withRobustAggregation(
             {{.key = "overlap",
               .minimum = 0,
               .maximum = 1,
               .defaultValue = 0,
               .integer = true,
               .unit = {},
               .label = GOSSIP_TEXT("Overlap communication"),
               .help = GOSSIP_TEXT("1 (OSGP) mixes incoming models at the next step without waiting. 0 (SGP) waits for "
                                   "the incoming push at every step.")}}),
         .reliable = true,
         .needsFixedLinks = true},
        [](const TrafficInputs& c) { return trafficOf(1.0, c.modelBytes + double(kWeightBytes)); },
        [](const ProtocolSpec& spec, int workers) {
            return std::make_unique<PushSum>(spec.parameters.at("overlap") > 0.0, workers, effectiveTimeout(spec));
        }};
}

std::vector<ParameterInfo> chocoParameters()
{
    return {{.key = "gamma",
             .minimum = 0.001,
             .maximum = 1.0,
             .defaultValue = 0.3,
             .unit = {},
             .label = GOSSIP_TEXT("Consensus step size γ"),
             .help = GOSSIP_TEXT("How far a worker moves toward its neighbors' public copies at each step. Stronger "
                                 "compression requires a smaller value.")},
            {.key = "compressor",
             .maximum = 2,
             .defaultValue = 1,
             .integer = true,
             .unit = {},
             .label = GOSSIP_TEXT("Compression operator"),
             .help = GOSSIP_TEXT("How model differences are compressed: none sends them in full, top-k sends only the "
                                 "largest, and int8 quantizes them to 8 bits."),
             .choices = {"none", "top-k", "int8"}},
            {.key = "keep",
             .minimum = 0.0001,
             .maximum = 1.0,
             .defaultValue = 0.1,
             .unit = {},
             .label = GOSSIP_TEXT("Top-k fraction"),
             .help = GOSSIP_TEXT(
                 "Fraction of the parameters sent at each step: those that differ most from the neighbors' copy."),
             .onlyFor = {"top-k"}}};
}

std::size_t chocoMessageBytes(const TrafficInputs& c)
{
    switch (Choco::Compressor(int(c.parameters.at("compressor")))) {
    case Choco::Compressor::topK:
        return topKCount(c.modelParameters, c.parameters.at("keep")) * Choco::kTopKEntryBytes;
    case Choco::Compressor::int8:
        return wireBytes(c.modelParameters, Compression::int8);
    case Choco::Compressor::none:
        break;
    }
    return wireBytes(c.modelParameters, Compression::none);
}

ProtocolEntry choco()
{
    return {
        {.id = "choco",
         .label = GOSSIP_TEXT("CHOCO-SGD"),
         .help = GOSSIP_TEXT(
             "Synchronous gossip with compressed model differences. What is left out is sent later, so the average is "
             "preserved with a fraction of the traffic. Each worker stores a copy of every neighbor's model."),
         .source = "Koloskova, Stich, Jaggi 2019, arXiv 1902.00340",
         .parameters = withRobustAggregation(chocoParameters()),
         .reliable = true,
         .mixing = MixingModel::neighborsInPart,
         .needsFixedLinks = true,
         .singleNodeReason = GOSSIP_TEXT("CHOCO-SGD (choco) runs on one PC only: between real PCs, its sparse updates "
                                         "would be sent as full models. Try d-psgd with network.compression.")},
        [](const TrafficInputs& c) { return trafficOf(c.allNeighbors, double(chocoMessageBytes(c))); },
        [](const ProtocolSpec& spec, int workers) {
            const auto& parameters = spec.parameters;
            return std::make_unique<Choco>(
                Choco::Options{.gamma = parameters.at("gamma"),
                               .compressor = Choco::Compressor(int(parameters.at("compressor"))),
                               .keep = parameters.at("keep"),
                               .workers = workers,
                               .timeoutS = effectiveTimeout(spec)});
        }};
}

ParameterInfo receiverCount()
{
    return {.key = "receivers",
            .minimum = 1,
            .maximum = 64,
            .defaultValue = 2,
            .integer = true,
            .unit = {},
            .label = GOSSIP_TEXT("Fan-out s"),
            .help = GOSSIP_TEXT("Number of random peers that each model is sent to.")};
}

ProtocolEntry epidemic()
{
    return {
        {.id = "epidemic",
         .label = GOSSIP_TEXT("Epidemic Learning"),
         .help =
             GOSSIP_TEXT("Each worker sends its model to a few random peers and averages the models it receives. No "
                         "worker waits and updates spread quickly, but without weights the global average drifts."),
         .source = "de Vos et al. 2023, arXiv 2310.01972",
         .parameters = withRobustAggregation(
             {localSteps(10),
              receiverCount(),
              {.key = "draw",
               .minimum = 0,
               .maximum = 1,
               .defaultValue = 0,
               .integer = true,
               .unit = {},
               .label = GOSSIP_TEXT("Peer sampling"),
               .help = GOSSIP_TEXT("local: each sender samples from its neighbors. oracle: sampling is coordinated and "
                                   "ignores the topology, so that every worker receives the same number of models."),
               .choices = {"local", "oracle"}}})},
        [](const TrafficInputs& c) {
            const bool isLocal = Epidemic::Draw(int(c.parameters.at("draw"))) == Epidemic::Draw::local;
            const double receivers = c.parameters.at("receivers");
            return trafficOf((isLocal ? c.cappedNeighbors(receivers) : std::min(receivers, c.workers - 1.0)) /
                                 c.parameters.at("tau"),
                             c.modelBytes);
        },
        [](const ProtocolSpec& spec, int workers) {
            const auto& parameters = spec.parameters;
            return std::make_unique<Epidemic>(int(parameters.at("tau")), int(parameters.at("receivers")),
                                              Epidemic::Draw(int(parameters.at("draw"))), workers);
        }};
}

}  // namespace

ParameterInfo exchangeProbability()
{
    return {.key = "probability",
            .minimum = 0.0,
            .maximum = 1.0,
            .defaultValue = 0.02,
            .unit = {},
            .label = GOSSIP_TEXT("Gossip probability"),
            .help = GOSSIP_TEXT("Probability p that a worker gossips with a random peer after a step. Higher values "
                                "keep the models closer but use more bandwidth.")};
}

ParameterInfo localSteps(double defaultValue)
{
    return {.key = "tau",
            .minimum = 1,
            .maximum = 1e6,
            .defaultValue = defaultValue,
            .integer = true,
            .unit = {},
            .label = GOSSIP_TEXT("Local steps τ"),
            .help = GOSSIP_TEXT(
                "Local steps between communication rounds. More steps save bandwidth but let the models drift apart.")};
}

std::vector<ParameterInfo> withClipping(std::vector<ParameterInfo> own)
{
    const std::vector<ParameterInfo> all = withRobustAggregation({});
    ParameterInfo& kind = own.emplace_back(all[0]);
    kind.maximum = 1;
    kind.choices.resize(2);
    kind.help = GOSSIP_TEXT("clip limits how far one message can move a model. This may not protect the training, "
                            "because the other workers' sums pass through the Byzantine worker.");
    own.emplace_back(all[1]).help = GOSSIP_TEXT("Incoming values are clipped to this distance. With this protocol, 0 "
                                                "disables clipping, so set a positive value.");
    return own;
}

std::vector<ParameterInfo> withRobustAggregation(std::vector<ParameterInfo> own)
{
    own.push_back(
        {.key = "merge",
         .minimum = 0,
         .maximum = 3,
         .defaultValue = 0,
         .integer = true,
         .unit = {},
         .label = GOSSIP_TEXT("Robust aggregation"),
         .help = GOSSIP_TEXT(
             "Defense against Byzantine workers. none merges incoming models as they are. clip limits their distance "
             "first. trimmed and median compare each parameter across recent senders and discard the extremes."),
         .choices = {"none", "clip", "trimmed", "median"}});
    own.push_back(
        {.key = "clip_radius",
         .minimum = 0,
         .maximum = 1e9,
         .defaultValue = 0,
         .unit = {},
         .label = GOSSIP_TEXT("Clipping radius"),
         .help = GOSSIP_TEXT(
             "Incoming models are clipped to this distance. 0 uses the second-largest distance among recent senders."),
         .onlyFor = {"clip"}});
    own.push_back({.key = "merge_senders",
                   .minimum = 2,
                   .maximum = 32,
                   .defaultValue = 4,
                   .integer = true,
                   .unit = {},
                   .label = GOSSIP_TEXT("Sender window"),
                   .help = GOSSIP_TEXT("Number of senders whose latest model is kept for comparison. A larger window "
                                       "tolerates more Byzantine senders but is staler."),
                   .onlyFor = {"clip", "trimmed", "median"}});
    own.push_back({.key = "trim",
                   .minimum = 1,
                   .maximum = 16,
                   .defaultValue = 1,
                   .integer = true,
                   .unit = {},
                   .label = GOSSIP_TEXT("Values trimmed per side"),
                   .help = GOSSIP_TEXT("Number of largest and of smallest values to discard. Set it to the number of "
                                       "Byzantine senders to tolerate."),
                   .onlyFor = {"trimmed"}});
    return own;
}

std::vector<ProtocolEntry> gossipEntries()
{
    return {gosgd(), gosgdRoundRobin(), gossipAverage(), elasticGossip(), adPsgd(), pushSum(), choco(), epidemic()};
}

}  // namespace gossip::protocol
