// SPDX-License-Identifier: GPL-3.0-or-later
// Labels: property
#include "engine/run/metrics/consensus.h"
#include "tests/support/multi_node_rig.h"
#include "tests/support/protocol_rig.h"
#include "tests/support/seeds.h"

#include <QRegularExpression>
#include <QTest>

namespace test_multi_node_cluster {

using namespace gossip;
using namespace gossip::remote;
using namespace gossip::test;

namespace {

constexpr int kLarge = int(kWindowBytes / sizeof(float)) + 1;

Scenario averaging(const QString& settings, quint64 seed = 1)
{
    std::vector<std::string> all{"seed=" + std::to_string(seed)};
    for (const QString& setting : settings.split(' ')) {
        all.push_back(setting.toStdString());
    }
    const auto scenario =
        parseScenario(R"({"schema_version": 1, "workload": "averaging", "workload_options": {"dimension": 24}})", all);
    if (!scenario) {
        qFatal("%s", scenario.error().str().c_str());
    }
    return *scenario;
}

void addRows(const QStringList& settings, int seedCount)
{
    QTest::addColumn<QString>("settings");
    QTest::addColumn<int>("parts");
    QTest::addColumn<quint64>("seed");
    for (const QString& each : settings) {
        for (int seed = 1; seed <= seeds(seedCount); ++seed) {
            for (const int parts : {2, 4}) {
                QTest::addRow("%s in %d, seed %d", qPrintable(each), parts, seed) << each << parts << quint64(seed);
            }
        }
    }
}

const QStringList kWeighted{"protocol.probability=0.4",
                            "protocol.probability=0.4 network.delivery=reliable",
                            "protocol.id=gosgd-rr protocol.probability=0.4",
                            "protocol.id=push-sum",
                            "protocol.id=push-sum protocol.overlap=1 topology.id=exponential",
                            "protocol.id=push-sum network.delivery=best-effort protocol.timeout_s=1"};
const QStringList kWaitingForAll{
    "protocol.id=allreduce protocol.collective=direct", "protocol.id=allreduce protocol.collective=ring",
    "protocol.id=local-sgd protocol.tau=2", "protocol.id=diloco protocol.tau=2", "protocol.id=sparse-broadcast"};

QStringList multiNodeProtocols()
{
    QStringList all;
    for (const ProtocolInfo& protocol : protocols()) {
        if (protocol.singleNodeReason.empty() && protocol.exchanges) {
            all << QString::fromStdString("protocol.id=" + protocol.id);
            for (const ParameterInfo& parameter : protocol.parameters) {
                if (parameter.key == "probability") {
                    all.last() += " protocol.probability=0.3";
                } else if (parameter.key == "tau") {
                    all.last() += " protocol.tau=2";
                }
            }
        }
    }
    return all;
}

SplitRig fetchedRig(const QString& more = {})
{
    QFETCH(QString, settings);
    QFETCH(int, parts);
    QFETCH(quint64, seed);
    return {averaging(settings + more, seed), parts};
}

SplitRig fetchedRigOfRealPcs(const QString& more = {})
{
    QFETCH(QString, settings);
    QFETCH(int, parts);
    QFETCH(quint64, seed);
    Scenario scenario = averaging(settings + more, seed);
    scenario.clock = Clock::distributed;
    return {scenario, parts};
}

/// Returns Σ w·x of the first vector element. No message may be in flight.
double weightedSum(const SplitRig& rig)
{
    double sum = 0.0;
    for (const auto& part : rig.parts) {
        sum += part->ledger.weighted.front();
        part->visitWeights(
            [&](const SumWeight& weight, auto x) { sum += x.empty() ? 0.0 : weight.value() * double(x.front()); });
    }
    return sum;
}

double widthOf(const SplitRig& rig)
{
    std::set<float> firsts;
    const std::vector<FlatArray> all = rig.models();
    for (const FlatArray& x : std::span(all).first(kWorkers)) {
        firsts.insert(x.front());
    }
    return double(*firsts.rbegin() - *firsts.begin());
}

bool allStep(SplitRig& rig, int roundsToRecover = 40)
{
    rig.rounds(roundsToRecover);
    const std::vector<std::uint64_t> before = rig.holderOf(0).directory().steps();
    rig.rounds(20);
    const std::vector<std::uint64_t> after = rig.holderOf(0).directory().steps();
    return std::equal(before.begin(), before.begin() + kWorkers, after.begin(),
                      [](auto was, auto is) { return is >= was + 5; });
}

double totalOf(const WeightAccount& account)
{
    return account.living + account.inFlight + account.givenUp + account.vanished;
}

template <class Kind>
std::optional<Kind> contentOf(const SplitRig::InTransit& each)
{
    const auto dispatch = std::get<ChannelMessage>(decodeEnvelope(each.wireMessage.header)->payload);
    return std::holds_alternative<Kind>(dispatch) ? std::optional(std::get<Kind>(dispatch)) : std::nullopt;
}

/// Returns a header of one of the protocol's types in which one byte is changed, if that still parses.
MessageHeader forgedHeader(MessageHeader header, std::span<const HeaderType* const> types, RandomStream& random)
{
    constexpr std::size_t kHeadBytes = 20;  // The magic and the version.
    constexpr std::size_t kChecksumBytes = 4;
    Archive honest = Archive::forSaving();
    honest.setHeaderTypes(types);
    honest(header);
    std::string content = honest.finish().substr(kHeadBytes);
    content.resize(content.size() - kChecksumBytes);
    content[random.below(std::uint32_t(content.size()))] = char(random.below(2) == 0 ? random.below(6) : random());
    content.append(MessageHeader::kMaxBytes, char(random.below(2) == 0 ? 0 : 0xFF));  // Another type may be longer.
    Archive changed = Archive::forSaving();
    std::ranges::for_each(content, std::ref(changed));
    const std::string bytes = changed.finish();
    Archive in = Archive::forLoading(bytes);
    in.setHeaderTypes(types);
    MessageHeader forged;
    in(forged);
    return in.failed() ? header : forged;
}

/// Changes one field of a message in such a way that it still parses.
void forge(RoutedMessage& message, const Scenario& scenario, ArrayPool& arrays, RandomStream& random)
{
    const auto odd = [&] { return std::array<std::uint32_t, 4>{0, random.below(20), random(), ~0U}[random.below(4)]; };
    switch (random.below(11)) {
    case 0:
    case 1:
    case 2:
        message.header = forgedHeader(message.header, headerTypesOf(scenario.protocol), random);
        break;
    case 3:
        message.content = MessageContent(random.below(4));
        break;
    case 4:
        message.mergePolicy = MergePolicy(random.below(3));
        break;
    case 5:
        (random.below(2) == 0 ? message.from : message.to) = int(random.below(kWorkers + 3)) - 1;
        break;
    case 6:
        message.weight = SumWeight(double(odd()));
        break;
    case 7: {
        WorkerSet nodes = WorkerSet::allWorkers(1 + int(random.below(kWorkers)));
        message.members =
            random.below(2) == 0 ? nullptr : std::make_shared<const Membership>(Membership{odd(), odd(), nodes});
        break;
    }
    case 8:
        message.parameters.reset();
        message.count = 0;
        break;
    default:
        message.parameters = arrays.acquire();
        message.count =
            random.below(2) == 0 ? message.parameters->size() : random.below(std::uint32_t(message.parameters->size()));
        message.offset = random.below(std::uint32_t(message.parameters->size() - message.count + 1));
        std::fill(message.parameters->begin(), message.parameters->end(), random.below(2) == 0 ? NAN : 1.0F);
    }
}

}  // namespace

/// Tests the protocols on a worker group that is split over two and four nodes.
class TestMultiNodeCluster : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void noWeightIsLostOnUnreliableLinks_data() { addRows(kWeighted, 5); }
    void noWeightIsLostOnUnreliableLinks()
    {
        SplitRig rig = fetchedRig();
        const double before = weightedSum(rig);
        rig.faultProbability = 0.15;
        for (int round = 0; round < 200; ++round) {
            rig.cutOff = round % 30 > 22 ? round / 30 % int(rig.parts.size()) : -1;
            rig.round();
            QVERIFY(rig.account().inFlight > -1e-12);  // No weight was counted twice.
            QVERIFY(std::abs(*computeValueMean(rig.balances()) - before) < 1e-5);
        }
        rig.rest();
        QVERIFY(std::abs(rig.account().living - 1.0) < 1e-12);
        QVERIFY(std::abs(weightedSum(rig) - before) < 1e-5);
        QVERIFY(rig.refused["replayed"] > 0);
        QCOMPARE(rig.refused["malformed"], 0);
    }

    void weightDoesNotDrainIntoANodeThatHasSilentlyFailed()
    {
        Scenario scenario = averaging("workers.count=2 protocol.probability=1");
        scenario.workload = Workload::training;
        SplitRig rig(scenario, 2);
        rig.stopped = 1;
        rig.parts[1]->serial.applyCommand(faultOf(InterventionKind::crash, {1}));
        rig.rounds(100);
        const double held = rig.balances().at(rig.parts[0]->id).held.weight;
        QCOMPARE_GE(held, std::ldexp(0.5, -int(kMaxOverduePushes)));
        rig.rest();
        QCOMPARE(rig.account().living, 0.5);
    }

    void aRequestedModelThatIsLostIsRequestedAgain()
    {
        Scenario scenario = averaging("workers.count=2");
        scenario.workload = Workload::training;
        SplitRig rig(scenario, 2);
        int answers = 0;
        transport::WireMessage acknowledgment;
        rig.beforeDelivery = [&](SplitRig::InTransit& each) {
            if (each.rank == 0 && !each.wireMessage.body) {
                acknowledgment = each.wireMessage;
            } else if (each.rank == 0 && ++answers == 1) {
                each.wireMessage = acknowledgment;  // A duplicate has no effect, so this loses the first answer.
            }
        };
        rig.parts[1]->withCallContext([](const auto& turn) {
            turn.group.lifecycle().discardModels(0b10, turn.nowS);
            turn.group.lifecycle().adoptModels(turn.nowS, turn.outbox);
        });
        rig.rest();
        QCOMPARE(answers, 2);
        QVERIFY(rig.holderOf(1).isAlive(1));
        QVERIFY(rig.models()[1] == rig.models()[0]);
        QVERIFY(std::abs(rig.account().living - 1.0) < 1e-12);
    }

    void aNodeThatAdoptsTheOthersModelKeepsItsWeight_data() { addRows(kWeighted.mid(0, 3), 2); }
    void aNodeThatAdoptsTheOthersModelKeepsItsWeight()
    {
        QFETCH(QString, settings);
        QFETCH(int, parts);
        QFETCH(quint64, seed);
        Scenario scenario = averaging(settings, seed);
        scenario.workload = Workload::training;
        SplitRig rig(scenario, parts);
        rig.cutOff = 0;
        rig.rounds(300);
        const float ofOthers = rig.models()[1].front();
        QVERIFY(std::abs(rig.models()[0].front() - ofOthers) > 1e-3F);
        rig.rest();
        rig.parts[0]->withCallContext([](const auto& turn) {
            turn.group.lifecycle().discardModels(0b1, turn.nowS);
            turn.group.lifecycle().adoptModels(turn.nowS, turn.outbox);
        });
        rig.rounds(50);
        rig.rest();
        for (const FlatArray& x : rig.models()) {
            QVERIFY(std::abs(x.front() - ofOthers) < 1e-4F);
        }
        QVERIFY(std::abs(rig.account().living - 1.0) < 1e-12);
    }

    void aDiscardedModelIsNotReplacedByAnotherOutdatedOne()
    {
        Scenario scenario = averaging("workers.count=3 protocol.id=gossip-average protocol.probability=1");
        scenario.workload = Workload::training;
        SplitRig rig(scenario, 3);
        rig.stopped = 2;
        rig.parts[0]->withCallContext([](const auto& turn) {
            turn.group.lifecycle().discardModels(0b011, turn.nowS);
            turn.group.lifecycle().adoptModels(turn.nowS, turn.outbox);
        });
        const FlatArray ahead = rig.models()[2];
        for (int round = 0; round < 20; ++round) {
            rig.parts[1]->serial.round(nullptr);
        }
        rig.rest();
        QVERIFY(rig.models()[0] == ahead);
    }

    void onRealPcsNoPushIsSpentOnAWorkerThatCannotBeReached()
    {
        Scenario scenario = averaging("workers.count=3 protocol.id=gosgd protocol.probability=1");
        scenario.clock = Clock::distributed;
        SplitRig rig(scenario, 3);
        rig.rounds(1);
        rig.parts[2]->serial.applyCommand(faultOf(InterventionKind::crash, {2}));
        rig.rounds(1);
        rig.rest();
        int pushes = 0;
        rig.beforeDelivery = [&](const SplitRig::InTransit& each) { pushes += each.wireMessage.body ? 1 : 0; };
        for (int round = 0; round < 20; ++round) {
            rig.round();
            rig.rest();
        }
        QCOMPARE(pushes, 40);
    }

    void onRealPcsALateRoundIsNotGivenUp_data() { addRows(kWaitingForAll, 1); }
    void onRealPcsALateRoundIsNotGivenUp()
    {
        const auto sentWhileLate = [](const QString& more) {
            SplitRig rig = fetchedRigOfRealPcs(more);
            rig.rounds(5);
            rig.stopped = 1;
            rig.rounds(4);
            const std::uint64_t before = rig.parts[0]->group.network().totals().sent;
            rig.rounds(15);
            return rig.parts[0]->group.network().totals().sent - before;
        };
        QCOMPARE(sentWhileLate(""), std::uint64_t{0});
        QVERIFY(sentWhileLate(" protocol.timeout_s=2") > 0);  // The user's own timeout is kept.
    }

    void onRealPcsRoundsGoOnSoonAfterAnOutage_data() { addRows(kWaitingForAll, 3); }
    void onRealPcsRoundsGoOnSoonAfterAnOutage()
    {
        SplitRig rig = fetchedRigOfRealPcs();
        for (const int roundsCutOff : {1, 2, 3, 10}) {
            rig.rounds(int(rig.scenario.seed));
            rig.cutOff = roundsCutOff % 2;
            rig.rounds(roundsCutOff);
            rig.rest();
            QVERIFY(allStep(rig, 0));
        }
        rig.restart(int(rig.scenario.seed % 2));
        QVERIFY(allStep(rig, 0));
    }

    void sumWeightsAddUpToOneUnderFaultsAndKills_data() { addRows(kWeighted, 5); }
    void sumWeightsAddUpToOneUnderFaultsAndKills()
    {
        SplitRig rig = fetchedRig();
        RandomStream random(rig.scenario.seed, RandomPurpose::link, 1000);
        rig.faultProbability = 0.1;
        for (int round = 0; round < 300; ++round) {
            if (random.below(8) == 0) {
                rig.apply(randomFault(random, true));
            }
            if (round % 100 == 5) {
                rig.restart(1);
            }
            rig.round();
            QVERIFY(std::abs(totalOf(rig.account()) - 1.0) < 1e-9);
        }
        rig.rest();
        QVERIFY(std::abs(rig.account().inFlight) < 1e-12);
        QVERIFY(rig.account().vanished != 0.0);
        for (const auto& part : rig.parts) {
            const Network::Totals totals = part->group.network().totals();
            QCOMPARE(totals.sent, totals.delivered + totals.lost + part->serial.inFlight());
        }
    }

    void survivorsAccountForTheWeightLostWithAProcess()
    {
        SplitRig rig(averaging("protocol.probability=0.4"), 4);
        rig.rounds(20);
        double held = 0.0;
        rig.parts[2]->visitWeights([&](const SumWeight& weight, auto) { held += weight.value(); });
        rig.restart(2);
        rig.rounds(20);
        QVERIFY(std::abs(rig.account().vanished - held) < 1e-12);
        QVERIFY(std::abs(rig.account().living + held - 1.0) < 1e-12);
    }

    void synchronousProtocolsMatchASingleProcess_data()
    {
        addRows({"protocol.id=allreduce", "protocol.id=local-sgd protocol.tau=3", "protocol.id=d-psgd topology.id=ring",
                 "protocol.id=gossip-pga topology.id=ring", "protocol.id=push-sum", "protocol.id=diloco protocol.tau=3",
                 "protocol.id=sparse-broadcast", "protocol.id=allreduce protocol.collective=direct",
                 "protocol.id=local-sgd protocol.tau=2 protocol.collective=sharded",
                 "protocol.id=allreduce network.compression=bf16"},
                1);
    }
    void synchronousProtocolsMatchASingleProcess()
    {
        SplitRig split = fetchedRig(" workload=random-walk");
        SerialRig whole(split.scenario);
        for (int round = 0; round < 40; ++round) {
            split.round();
            whole.serial.round(nullptr);
        }
        QCOMPARE(split.models(), models(whole));
    }

    /// The expected values are the steady-state divergence of the random walk in a single process.
    void theRandomWalkSettlesAtThePredictedConsensusDistance_data()
    {
        addRows({"protocol.id=gosgd protocol.probability=0.1", "protocol.id=gossip-average protocol.probability=0.02",
                 "protocol.id=local-sgd protocol.tau=10"},
                1);
    }
    void theRandomWalkSettlesAtThePredictedConsensusDistance()
    {
        constexpr int kRounds = 6000;
        const std::map<std::string, double> expected{
            {"gosgd", 17.7}, {"gossip-average", 67.0}, {"local-sgd", 7.0 / 8.0 * 4.5}};
        SplitRig rig = fetchedRig(" workload=random-walk");
        const std::vector<std::size_t> all{0, 1, 2, 3, 4, 5, 6, 7};
        rig.rounds(300);
        double mean = 0.0;
        for (int round = 0; round < kRounds; ++round) {
            rig.round();
            const std::vector<FlatArray> now = rig.models();
            mean += std::pow(metrics::consensus(now, metrics::averageModels(now, all)).distance, 2) / 24 / kRounds;
        }
        QVERIFY2(std::abs(mean / expected.at(rig.scenario.protocol.id) - 1.0) < 0.1, qPrintable(QString::number(mean)));
    }

    /// test_protocol_invariants checks the traffic of a single process against the formulas.
    void trafficIsThatOfOneProcess_data() { addRows(multiNodeProtocols(), 1); }
    void trafficIsThatOfOneProcess()
    {
        SplitRig rig = fetchedRig(" workload=random-walk topology.id=ring");
        SerialRig whole(rig.scenario);
        for (int round = 0; round < 120; ++round) {
            rig.round();
            whole.serial.round(nullptr);
        }
        double share = 0.0;
        for (const auto& part : rig.parts) {
            share += double(part->group.network().totals().sent) / double(whole.group.network().totals().sent);
        }
        // Offers can cross only between nodes, and the rejection of an offer carries no model.
        // In update gossip, workers that start apart need longer to agree on one model, and send less until then.
        const bool sendsLess = rig.scenario.protocol.id == "ad-psgd" || rig.scenario.protocol.id == "update-gossip";
        const double least = sendsLess ? 0.85 : 0.95;
        QVERIFY2(share > least, qPrintable(QString::number(share)));
        QVERIFY2(share < 1.05, qPrintable(QString::number(share)));
    }

    void averagingEndsAtTheMeanOfTheStart_data()
    {
        addRows(multiNodeProtocols().filter(
                    QRegularExpression("=(gosgd|gosgd-rr|push-sum|elastic-gossip|ad-psgd|easgd|eamsgd|downpour|"
                                       "allreduce|local-sgd|d-psgd|gossip-pga)( |$)")),
                1);
    }
    void averagingEndsAtTheMeanOfTheStart()
    {
        SplitRig rig = fetchedRig();
        std::vector<FlatArray> start = rig.models();
        start.resize(kWorkers);
        for (int round = 0; round < 1000 && widthOf(rig) > 1e-5; ++round) {
            rig.round();
        }
        QVERIFY(std::abs(double(rig.models().front().front()) - sumOf(start).front() / kWorkers) < 1e-4);
    }

    void allWorkersResumeAfterRandomFaults_data() { addRows(multiNodeProtocols(), 2); }
    void allWorkersResumeAfterRandomFaults()
    {
        SplitRig rig = fetchedRig(" protocol.timeout_s=2 workload_options.dimension=5");
        const bool hasServer = rig.holderOf(0).server().has_value();
        RandomStream random(rig.scenario.seed, RandomPurpose::link, 1000);
        for (int round = 0; round < 30; ++round) {
            rig.apply(randomFault(random, true, hasServer));
            rig.rounds(5);
        }
        for (int again = 0; again < 2; ++again) {  // The end of a timed fault may bring back an earlier one.
            std::ranges::for_each(recoveryFaults(kWorkers, hasServer),
                                  [&](const Intervention& fault) { rig.apply(fault); });
            rig.rounds(40);
        }
        QVERIFY(allStep(rig));
        QVERIFY(std::ranges::all_of(rig.models(), [](const FlatArray& x) { return allFinite(x); }));
        QCOMPARE(rig.refused["malformed"], 0);  // No valid message is rejected.
    }

    void aRestoredNodeContinuesBitForBit_data() { addRows(multiNodeProtocols(), 1); }
    void aRestoredNodeContinuesBitForBit()
    {
        SplitRig rig = fetchedRig(" workload=random-walk");
        SplitRig restored = fetchedRig(" workload=random-walk");
        rig.rounds(11);
        for (std::size_t rank = 0; rank < rig.parts.size(); ++rank) {
            const std::string state = toBytes(rig.parts[rank]->serial);
            Archive in = Archive::forLoading(state);
            in(restored.parts[rank]->serial);
            QVERIFY(in.end());
        }
        rig.rounds(12);
        restored.rounds(12);
        QCOMPARE(restored.models(), rig.models());
    }

    void everyProtocolConvergesAfterLossPartitionAndKill_data() { addRows(multiNodeProtocols(), 3); }
    void everyProtocolConvergesAfterLossPartitionAndKill()
    {
        SplitRig rig = fetchedRig();
        const double before = widthOf(rig);
        rig.faultProbability = 0.05;
        rig.rounds(10);
        rig.cutOff = 1;
        rig.rounds(10);
        rig.rest();
        rig.rounds(10);
        rig.restart(int(rig.scenario.seed % 2));
        rig.rounds(260);
        QVERIFY(allStep(rig));
        QVERIFY2(widthOf(rig) < 0.02 * before, qPrintable(QString::number(widthOf(rig))));
        QCOMPARE(rig.refused["malformed"], 0);
    }

    void noWorkerRejoinsUntrained_data()
    {
        addRows(multiNodeProtocols().replaceInStrings("protocol.id", "topology.id=ring protocol.id"), 2);
    }
    void noWorkerRejoinsUntrained()
    {
        QFETCH(QString, settings);
        QFETCH(int, parts);
        QFETCH(quint64, seed);
        SplitRig rig(averaging(settings, seed), parts, kWorkers / parts);
        rig.rounds(10 + int(seed));
        rig.restart(0);
        QVERIFY(allStep(rig));
        QVERIFY(std::ranges::none_of(rig.parts[0]->listener.events, [](const Event& event) {
            return event.kind == EventKind::rejoined && !event.from;
        }));
    }

    void nodesResumeFromStatesOfDifferentAge_data() { addRows(multiNodeProtocols(), 2); }
    void nodesResumeFromStatesOfDifferentAge()
    {
        SplitRig rig = fetchedRig();
        std::vector<std::string> states;
        for (const auto& part : rig.parts) {
            rig.rounds(2 + int(rig.scenario.seed));
            states.push_back(toBytes(part->serial));
        }
        for (int rank = 0; rank < std::ssize(states); ++rank) {
            rig.replace(rank, states[std::size_t(rank)]);
        }
        for (int rank = 0; rank < std::ssize(states); ++rank) {
            rig.join(rank);
            rig.rounds(2);
        }
        QVERIFY(allStep(rig));
    }

    /// This test finds most defects only under AddressSanitizer.
    void forgedMessagesBreakNoProtocol_data() { addRows(multiNodeProtocols(), 8); }
    void forgedMessagesBreakNoProtocol()
    {
        QFETCH(QString, settings);
        QFETCH(int, parts);
        QFETCH(quint64, seed);
        SplitRig rig(averaging(settings + " protocol.timeout_s=1", seed), parts);
        RandomStream random(seed, RandomPurpose::link, 1000);
        ArrayPool arrays(24);
        int forged = 0;
        rig.beforeDelivery = [&](SplitRig::InTransit& each) {
            auto push = contentOf<Push>(each);
            auto message = push ? rig.codec.decodeMessage(push->message, each.wireMessage.body, arrays) : std::nullopt;
            // A forgery can cause several answers, and no time passes here, so an endless attack would never settle.
            for (; message && forged < 5000 && random.below(3) == 0; ++forged) {
                forge(*message, rig.scenario, arrays, random);
                push->message = rig.codec.encodeHeader(*message);
                each.wireMessage = {encodeEnvelope({0, *push}), rig.codec.encodeBody(*message)};
            }
        };
        for (int life = 0; life < 6; ++life) {
            rig.rounds(8);
            rig.restart(life % 2);
        }
        QVERIFY(forged > 0);
    }

    void aStoppedReceiverCostsEachSenderOneModel()
    {
        SplitRig rig(averaging("protocol.probability=1 workload_options.dimension=" + QString::number(kLarge)), 2);
        rig.stopped = 1;
        rig.rounds(12);
        for (int worker = 0; worker < kWorkers; worker += 2) {
            QCOMPARE(rig.parts[0]->reliableChannel.queuedCount(worker), 1);
        }
        QCOMPARE(rig.parts[0]->group.network().totals().sent, 12U * 4U);  // No worker is blocked from sending.
        QVERIFY(std::ranges::none_of(rig.inTransit, [](const auto& each) { return bool(each.wireMessage.body); }));
        rig.rest();
        QVERIFY(std::abs(rig.account().living - 1.0) < 1e-12);
    }

    void anInboxOfOneAdmitsOneLargeModelAtATime()
    {
        SplitRig rig(averaging("nodes.inbox_models=1 protocol.probability=1 workload_options.dimension=" +
                               QString::number(kLarge)),
                     4);
        std::map<ProcessId, int> coming;
        int most = 0;
        rig.beforeDelivery = [&](SplitRig::InTransit& each) {
            coming[each.to] -= contentOf<Push>(each) ? 1 : 0;
            most = std::max(most, coming[each.from] += contentOf<Grant>(each) ? 1 : 0);
        };
        rig.rounds(4);
        QCOMPARE(most, 1);
        rig.faultProbability = 0.3;  // A lost offer or grant must not block the slot.
        for (int round = 0; round < 12; ++round) {
            rig.cutOff = round % 6;
            rig.round();
        }
        rig.rest();
        QVERIFY(std::ranges::all_of(rig.parts, [](const auto& part) { return part->reliableChannel.isIdle(); }));
        QVERIFY(std::abs(rig.account().living - 1.0) < 1e-12);
    }
};

QTEST_GUILESS_MAIN(TestMultiNodeCluster)

}  // namespace test_multi_node_cluster

#include "test_multi_node_cluster.moc"
