// SPDX-License-Identifier: GPL-3.0-or-later
#include "protocols/entries.h"

#include "network/compression.h"
#include "network/network.h"
#include "protocols/gossip/ad_psgd.h"
#include "protocols/gossip/choco.h"
#include "protocols/gossip/divshare.h"
#include "protocols/gossip/elastic_gossip.h"
#include "protocols/gossip/gosgd.h"
#include "protocols/gossip/gosgd_round_robin.h"
#include "protocols/gossip/gossip_average.h"
#include "protocols/gossip/push_sum.h"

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
    return {exchangeProbability(),
            {.key = "adapt",
             .maximum = 4,
             .integer = true,
             .unit = {},
             .label = GOSSIP_TEXT("Adapt p"),
             .help = GOSSIP_TEXT(
                 "none: p stays. consensus: each worker exchanges more often the farther what it receives is from its "
                 "own model. "
                 "network: as often as its line can carry. schedule: p goes from its first to its last value. tokens: "
                 "never more than a budget of traffic."),
             .choices = {"none", "consensus", "network", "schedule", "tokens"}},
            probabilityParameter("p_min", 0.001, GOSSIP_TEXT("Least p"), GOSSIP_TEXT("Adapting never makes p smaller."),
                                 adaptive),
            probabilityParameter("p_max", 0.5, GOSSIP_TEXT("Largest p"), GOSSIP_TEXT("Adapting never makes p larger."),
                                 adaptive),
            {.key = "target",
             .minimum = 0.0001,
             .maximum = 10.0,
             .defaultValue = 0.05,
             .unit = {},
             .label = GOSSIP_TEXT("Wanted distance"),
             .help = GOSSIP_TEXT("How far apart the models may be, relative to their size; p follows."),
             .onlyFor = {"consensus"}},
            probabilityParameter(
                "p_end", 0.01, GOSSIP_TEXT("Last p"),
                GOSSIP_TEXT(
                    "Where p ends. Smaller than the first: often at first, rarely later; larger: the other way round."),
                {"schedule"}),
            {.key = "schedule_steps",
             .minimum = 1,
             .maximum = 1e9,
             .defaultValue = 1000,
             .integer = true,
             .unit = {},
             .label = GOSSIP_TEXT("Steps to the last p"),
             .help = GOSSIP_TEXT("After so many steps of its own a worker's p is at its last value."),
             .onlyFor = {"schedule"}},
            {.key = "budget_mb_per_h",
             .minimum = 0.001,
             .maximum = 1e9,
             .defaultValue = 1000,
             .unit = "MB/h",
             .label = GOSSIP_TEXT("Budget of each worker"),
             .help = GOSSIP_TEXT("A worker's pushes never come to more than this, counted from the start of the run."),
             .onlyFor = {"tokens"}},
            {.key = "tokens",
             .minimum = 1,
             .maximum = 1000,
             .defaultValue = 3,
             .integer = true,
             .unit = {},
             .label = GOSSIP_TEXT("Messages that may be saved up"),
             .help = GOSSIP_TEXT("So many messages a worker may send in a row after a quiet time."),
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
             .label = GOSSIP_TEXT("Gossip (GoSGD)"),
             .help = GOSSIP_TEXT(
                 "Every worker trains on its own and now and then pushes its parameters to one random peer. "
                 "Nobody waits and there is no server."),
             .source = "Blot, Picard, Cord, Thome 2016, arXiv 1611.09726",
             .parameters = withRobustAggregation(gosgdParameters()),
             .mixing = MixingModel::pushes},
            gosgdTraffic,
            makeGoSgd<GoSgd>};
}

ProtocolEntry gosgdRoundRobin()
{
    std::vector<ParameterInfo> parameters = withRobustAggregation(gosgdParameters());
    parameters.front().help = GOSSIP_TEXT("Pushes per step, at regular intervals: 0.25 is one push every fourth step. "
                                          "Higher keeps the models closer together and costs more traffic.");
    return {
        {.id = "gosgd-rr",
         .label = GOSSIP_TEXT("GoSGD, round-robin"),
         .help = GOSSIP_TEXT("Our variant of GoSGD: every worker pushes its model at regular intervals, to its peers "
                             "in turn. The workers keep a more even influence, which helps on non-IID data. No "
                             "worker waits and there is no server."),
         .source = "Gossip Lab, after arXiv 1611.09726 and arXiv 1811.10792",
         .parameters = std::move(parameters),
         .mixing = MixingModel::pushesInTurn},
        gosgdTraffic,
        makeGoSgd<GoSgdRoundRobin>};
}

ProtocolEntry gossipAverage()
{
    return {
        {.id = "gossip-average",
         .label = GOSSIP_TEXT("Gossip, plain halves"),
         .help = GOSSIP_TEXT(
             "As gossip, but the receiver simply takes the middle of both models. Nobody waits; without weights the "
             "mean of all workers wanders a little with every push."),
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
             .label = GOSSIP_TEXT("Gossip in pairs (Elastic Gossip)"),
             .help = GOSSIP_TEXT("Two workers move towards each other and keep the mean of all exactly. Closer "
                                 "together than one-way gossip "
                                 "at the same rate, but twice the traffic, and the one who asks waits for the answer."),
             .source = "Pramod 2018, arXiv 1812.02407",
             .parameters = withRobustAggregation(
                 {exchangeProbability(),
                  {.key = "rho",
                   .minimum = 0.01,
                   .maximum = 1.0,
                   .defaultValue = 0.5,
                   .unit = {},
                   .label = GOSSIP_TEXT("Pull rho"),
                   .help = GOSSIP_TEXT("How far both move towards each other: 0.5 meets in the middle.")}}),
             .reliable = true},
            [](const TrafficInputs& c) { return trafficOf(2.0 * c.parameters.at("probability"), c.modelBytes); },
            [](const ProtocolSpec& spec, int workers) {
                return std::make_unique<ElasticGossip>(spec.parameters.at("probability"), spec.parameters.at("rho"),
                                                       workers, effectiveTimeout(spec));
            }};
}

ProtocolEntry adPsgd()
{
    return {
        {.id = "ad-psgd",
         .label = GOSSIP_TEXT("Asynchronous pairs (AD-PSGD)"),
         .help = GOSSIP_TEXT(
             "In every step each worker averages with one random peer while it computes. Stands slow workers well and "
             "keeps the models close, but sends two models a step."),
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
    return {{.id = "push-sum",
             .label = GOSSIP_TEXT("Pushes in turn (SGP)"),
             .help = GOSSIP_TEXT(
                 "In every step each worker pushes half of its weight to the next peer in turn. Weights keep the mean "
                 "right even "
                 "over one-way links; one model a step, and a short wait unless transfers overlap with the next step."),
             .source = "Assran, Loizou, Ballas, Rabbat 2019, arXiv 1811.10792",
             .parameters = withRobustAggregation(
                 {{.key = "overlap",
                   .minimum = 0,
                   .maximum = 1,
                   .defaultValue = 0,
                   .integer = true,
                   .unit = {},
                   .label = GOSSIP_TEXT("Overlap transfers"),
                   .help = GOSSIP_TEXT("1 (OSGP): nobody waits, what arrives is mixed at the next step. 0 "
                                       "(SGP): each step waits for its push.")}}),
             .reliable = true,
             .needsFixedLinks = true},
            [](const TrafficInputs& c) { return trafficOf(1.0, c.modelBytes + double(kWeightBytes)); },
            [](const ProtocolSpec& spec, int workers) {
                return std::make_unique<PushSum>(spec.parameters.at("overlap") > 0.0, workers, effectiveTimeout(spec));
            }};
}

std::vector<ParameterInfo> chocoParameters()
{
    return {
        {.key = "gamma",
         .minimum = 0.001,
         .maximum = 1.0,
         .defaultValue = 0.3,
         .unit = {},
         .label = GOSSIP_TEXT("Consensus step gamma"),
         .help = GOSSIP_TEXT("How far a worker moves towards its neighbours' public copies in each step. The less is "
                             "sent, the smaller it has to be.")},
        {.key = "compressor",
         .maximum = 2,
         .defaultValue = 1,
         .integer = true,
         .unit = {},
         .label = GOSSIP_TEXT("What is sent"),
         .help =
             GOSSIP_TEXT("none: all differences as they are. top-k: only the largest. int8: all, rounded to 8 bits."),
         .choices = {"none", "top-k", "int8"}},
        {.key = "keep",
         .minimum = 0.0001,
         .maximum = 1.0,
         .defaultValue = 0.1,
         .unit = {},
         .label = GOSSIP_TEXT("Share sent by top-k"),
         .help = GOSSIP_TEXT(
             "This share of all values is sent in each step, those that differ most from what the neighbours know."),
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
         .label = GOSSIP_TEXT("Compressed gossip (CHOCO-SGD)"),
         .help = GOSSIP_TEXT("Neighbours in step that send only the most important changes. What is left out is caught "
                             "up later, so the mean "
                             "stays exact with a fraction of the traffic; needs memory for a copy of every neighbour."),
         .source = "Koloskova, Stich, Jaggi 2019, arXiv 1902.00340",
         .parameters = withRobustAggregation(chocoParameters()),
         .reliable = true,
         .needsFixedLinks = true,
         .singleNodeReason =
             GOSSIP_TEXT("choco runs on one PC only: its sparse differences have no form for real lines, "
                         "where they would travel as whole models. Try d-psgd with network.compression.")},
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
            .label = GOSSIP_TEXT("Receivers s"),
            .help = GOSSIP_TEXT("To so many random peers goes each model, or each of its fragments.")};
}

ProtocolEntry epidemic()
{
    return {{.id = "epidemic",
             .label = GOSSIP_TEXT("Plain means (Epidemic Learning)"),
             .help = GOSSIP_TEXT("Every worker sends its model to a few random peers and takes the plain mean of what "
                                 "came. Nobody waits and news spreads fast; without weights the mean of all wanders."),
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
                   .label = GOSSIP_TEXT("Who draws the receivers"),
                   .help = GOSSIP_TEXT("local: each sender, among its neighbours. oracle: all together, "
                                       "whatever the topology, so that everybody gets equally many."),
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

ProtocolEntry divShare()
{
    return {{.id = "divshare",
             .label = GOSSIP_TEXT("Gossip in fragments (DivShare)"),
             .help = GOSSIP_TEXT("The model is cut into random fragments, each for other peers; what is not sent in "
                                 "time is dropped. Nobody waits, and even a slow line carries a little to many."),
             .source = "Biswas et al. 2025, arXiv 2410.12918",
             .parameters = withRobustAggregation({localSteps(10), receiverCount(), fragmentCount(8)}),
             .singleNodeReason =
                 GOSSIP_TEXT("divshare runs on one PC only: it plans its fragments by the rate of each line, "
                             "which is not known of real ones. Try epidemic.")},
            [](const TrafficInputs& c) {
                const double fragments = c.parameters.at("fragments");
                return trafficOf(c.cappedNeighbors(c.parameters.at("receivers")) * fragments / c.parameters.at("tau"),
                                 c.modelBytes / fragments);
            },
            [](const ProtocolSpec& spec, int workers) {
                const auto& parameters = spec.parameters;
                return std::make_unique<DivShare>(int(parameters.at("tau")), int(parameters.at("receivers")),
                                                  int(parameters.at("fragments")), workers);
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
            .label = GOSSIP_TEXT("Exchange probability p"),
            .help = GOSSIP_TEXT("How likely a worker is to exchange parameters with one random peer after a step. "
                                "Higher keeps the models closer together and costs more traffic.")};
}

ParameterInfo localSteps(double defaultValue)
{
    return {.key = "tau",
            .minimum = 1,
            .maximum = 1e6,
            .defaultValue = defaultValue,
            .integer = true,
            .unit = {},
            .label = GOSSIP_TEXT("Local steps tau"),
            .help = GOSSIP_TEXT("So many steps of its own a worker makes between two exchanges. More saves traffic and "
                                "lets the models drift apart.")};
}

ParameterInfo fragmentCount(double defaultValue)
{
    return {.key = "fragments",
            .minimum = 1,
            .maximum = 64,
            .defaultValue = defaultValue,
            .integer = true,
            .unit = {},
            .label = GOSSIP_TEXT("Fragments"),
            .help = GOSSIP_TEXT("Into so many parts a model is cut, each of which travels by itself.")};
}

std::vector<ParameterInfo> withClipping(std::vector<ParameterInfo> own)
{
    const std::vector<ParameterInfo> all = withRobustAggregation({});
    ParameterInfo& kind = own.emplace_back(all[0]);
    kind.maximum = 1;
    kind.choices.resize(2);
    kind.help = GOSSIP_TEXT("clip limits how far a message moves a model. That may not save the training: the sums of "
                            "the others pass through the bad machine.");
    own.emplace_back(all[1]).help =
        GOSSIP_TEXT("Nothing that comes counts as farther away than this. Give a distance: 0 limits nothing here.");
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
         .label = GOSSIP_TEXT("Defence against bad models"),
         .help = GOSSIP_TEXT(
             "none: what comes is mixed in as it is. clip: a model that is too far away is brought nearer first. "
             "trimmed, median: each number is compared with those of the last senders, and extremes are left out."),
         .choices = {"none", "clip", "trimmed", "median"}});
    own.push_back(
        {.key = "clip_radius",
         .minimum = 0,
         .maximum = 1e9,
         .defaultValue = 0,
         .unit = {},
         .label = GOSSIP_TEXT("Farthest distance"),
         .help = GOSSIP_TEXT(
             "No model counts as farther away than this; 0: the second largest distance among the last senders."),
         .onlyFor = {"clip"}});
    own.push_back(
        {.key = "merge_senders",
         .minimum = 2,
         .maximum = 32,
         .defaultValue = 4,
         .integer = true,
         .unit = {},
         .label = GOSSIP_TEXT("Senders compared"),
         .help = GOSSIP_TEXT(
             "The newest model of so many different senders is remembered. More stand more bad ones, but are older."),
         .onlyFor = {"clip", "trimmed", "median"}});
    own.push_back(
        {.key = "trim",
         .minimum = 1,
         .maximum = 16,
         .defaultValue = 1,
         .integer = true,
         .unit = {},
         .label = GOSSIP_TEXT("Left out at each end"),
         .help = GOSSIP_TEXT(
             "So many of the largest and of the smallest values do not count: as many as there may be bad senders."),
         .onlyFor = {"trimmed"}});
    return own;
}

std::vector<ProtocolEntry> gossipEntries()
{
    return {gosgd(),   gosgdRoundRobin(), gossipAverage(), elasticGossip(), adPsgd(),
            pushSum(), choco(),           epidemic(),      divShare()};
}

}  // namespace gossip::protocol
