// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/run/scenario/fields.h"
#include "tests/support/drifting_rig.h"
#include "tests/support/protocol_rig.h"

#include <set>

#include <QTest>

namespace test_robust_aggregation {

using namespace gossip;
using namespace gossip::test;

namespace {

std::string byzantineFaultSetting(const std::string& mode, const std::string& workers = "[0]")
{
    return "faults=[{\"kind\": \"corrupt\", \"workers\": " + workers + ", \"mode\": \"" + mode + "\"}]";
}

/// Returns what robust aggregation makes of each value, each from a different sender, at a worker that holds 0.
std::vector<float> robustifiedValues(const RobustAggregator::Options& options,
                                     const std::vector<std::pair<int, float>>& sent, std::uint32_t summed = 1)
{
    RobustAggregator merge(options);
    std::vector<float> taken;
    for (auto [from, value] : sent) {
        merge.apply({.from = from, .values = {&value, 1}, .modelCount = summed}, std::vector{0.0F});
        taken.push_back(std::round(100.0F * value) / 100.0F);
    }
    return taken;
}

}  // namespace

/// Tests Byzantine workers and the robust aggregation rules of protocol.merge.
class TestRobustAggregation : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void rulesByHand();
    void noMessageMovesAModelByMoreThanTheRadius_data();
    void noMessageMovesAModelByMoreThanTheRadius();
    void noPushMovesDownpoursServerByMoreThanTheRadius();
    void downpourSurvivesAReplyBeforeItsFirstStep();
    void aHugeClipRadiusIsPlainGossip();
    void aRingTakesOverOnlyTheDefenceThatItHas();
    void sumsAreClippedToAGivenRadiusOnly();
    void whatADefenceDoesToTheWeightedSumIsCounted();
    void byzantineWorkersSendAccordingToTheirMode();
    void swappedLabelsAreLearntByAdamw();
};

void TestRobustAggregation::rulesByHand()
{
    using Kind = RobustAggregator::Kind;
    const std::vector<std::pair<int, float>> sent = {{1, 2.0F},  {2, -4.0F}, {3, 1e15F},
                                                     {3, 90.0F}, {4, 7.0F},  {5, 5.0F}};
    QCOMPARE(robustifiedValues({Kind::clip, 3.0}, sent), (std::vector{2.0F, -3.0F, 3.0F, 3.0F, 3.0F, 3.0F}));
    QCOMPARE(robustifiedValues({Kind::clip, 3.0}, sent, 2), (std::vector{2.0F, -4.0F, 6.0F, 6.0F, 6.0F, 5.0F}));
    QCOMPARE(robustifiedValues({Kind::clip}, sent), (std::vector{2.0F, -2.0F, 4.0F, 4.0F, 7.0F, 5.0F}));
    QCOMPARE(robustifiedValues({Kind::median}, sent), (std::vector{1.0F, 0.0F, 1.0F, 1.0F, 2.0F, 5.0F}));
    QCOMPARE(robustifiedValues({Kind::trimmed}, sent), (std::vector{1.0F, 0.0F, 1.0F, 1.0F, 3.0F, 4.0F}));
}

void TestRobustAggregation::noMessageMovesAModelByMoreThanTheRadius_data()
{
    QTest::addColumn<double>("weight");  // The largest mixing weight of one message.
    // DiLoCo's momentum amplifies an update.
    const std::map<std::string, double> otherThanOne{
        {"gossip-average", 0.5}, {"elastic-gossip", 0.5},     {"ad-psgd", 0.5},   {"epidemic", 0.5},  {"d-psgd", 0.5},
        {"choco", 0.5},          {"diloco", 0.7 / (1 - 0.9)}, {"easgd", 0.9 / 8}, {"eamsgd", 0.9 / 8}};
    const std::set<std::string> sendNoModels{"downpour", "sparse-broadcast", "update-gossip", "isolated", "pooled"};
    for (const ProtocolInfo& info : protocols()) {
        if (!sendNoModels.contains(info.id)) {
            QTest::newRow(info.id.c_str()) << (otherThanOne.contains(info.id) ? otherThanOne.at(info.id) : 1.0);
        }
    }
}

void TestRobustAggregation::noMessageMovesAModelByMoreThanTheRadius()
{
    QFETCH(double, weight);
    constexpr double kRadius = 1e-4;
    const auto moves = [](const std::string& merge, const char* mode) {
        const DriftingRig rig({"workload=averaging", std::string("protocol.id=") + QTest::currentDataTag(),
                               "protocol.merge=" + merge, "protocol.clip_radius=0.0001", "topology.id=erdos-renyi",
                               "network.loss=0.1", "network.jitter_ms=5", "stop.seconds=3",
                               byzantineFaultSetting(mode, "[0, 1, 2]")},
                              DriftingRig::Start::alike);
        double most = 0.0;  // Largest movement per message that a worker or its server received.
        for (int worker = 3; worker < 8; ++worker) {
            const auto got =
                std::count_if(rig.listener.traces.begin(), rig.listener.traces.end(), [&](const MessageTrace& each) {
                    return each.status == MessageStatus::delivered && (each.to == worker || each.to == 8);
                });
            most = std::max(most, std::sqrt(squaredDistance(rig.held[worker].back(), rig.held[worker].front())) /
                                      std::max(1.0, double(got)));
        }
        return most;
    };
    for (const char* mode : {"noise", "sign-flip", "scale"}) {
        const double clipped = moves("clip", mode);
        QVERIFY2(clipped > 0.0, mode);
        QVERIFY2(clipped <= 1.01 * weight * kRadius, mode);
        QVERIFY2(moves("none", mode) > 3.0 * weight * kRadius, mode);
    }
}

/// Downpour pushes updates, so the workload must produce some. A single worker starts every step from the server's
/// model.
void TestRobustAggregation::noPushMovesDownpoursServerByMoreThanTheRadius()
{
    const DriftingRig rig({"protocol.id=downpour", "workers.count=1", "protocol.merge=clip", "protocol.clip_radius=0.1",
                           byzantineFaultSetting("scale")});
    QVERIFY(rig.stepsOf(0) > 50);
    for (std::size_t step = 1; step < rig.held[0].size(); ++step) {
        QVERIFY(std::abs(std::sqrt(squaredDistance(rig.held[0][step], rig.held[0][step - 1])) - 0.1) < 1e-4);
    }
}

void TestRobustAggregation::downpourSurvivesAReplyBeforeItsFirstStep()
{
    SerialRig rig(scenarioOf("downpour", {}, Workload::averaging, 1));
    RoutedMessage reply;
    reply.from = kWorkers;
    reply.kind = 2;  // The server's answer.
    reply.parameters = rig.group.arrays().acquire();
    reply.count = reply.parameters->size();
    const FlatArray sent = *reply.parameters;
    Outbox outbox;
    QVERIFY(rig.group.receive(reply, 0.0, outbox));
    QVERIFY(models(rig).front() == sent);
}

void TestRobustAggregation::aHugeClipRadiusIsPlainGossip()
{
    for (const ProtocolInfo& info : protocols()) {
        const std::string id = "protocol.id=" + info.id;
        QVERIFY2(!info.exchanges || DriftingRig({id, "protocol.merge=clip", "protocol.clip_radius=1e9"}).held ==
                                        DriftingRig({id}).held,
                 id.c_str());
    }
}

void TestRobustAggregation::aRingTakesOverOnlyTheDefenceThatItHas()
{
    for (const auto& [had, has] : {std::pair("clip", R"("clip")"), std::pair("median", R"("none")")}) {
        Scenario scenario = scenarioFrom("{}", {std::string("protocol.merge=") + had});
        QVERIFY(setFieldValue(scenario, "protocol.id", R"("allreduce")"));
        QCOMPARE(fieldValue(scenario, "protocol.merge"), std::string(has));
    }
}

void TestRobustAggregation::sumsAreClippedToAGivenRadiusOnly()
{
    for (const std::string id : {"allreduce", "gossip-pga"}) {
        DriftingRig rig({"protocol.id=" + id, "protocol.merge=clip", "protocol.timeout_s=0.05",
                         R"(faults=[{"kind": "crash", "workers": [2], "at_s": 0.2, "for_s": 0.3}])"});
        QVERIFY2(rig.simulated.group().robustnessTotals().messages == 0, id.c_str());
    }
}

void TestRobustAggregation::whatADefenceDoesToTheWeightedSumIsCounted()
{
    for (const double kind : {1.0, 2.0, 3.0}) {
        Scenario scenario = scenarioOf("gosgd", {{"probability", 0.3}, {"merge", kind}}, Workload::averaging, 1);
        SerialRig rig(scenario);
        RandomStream random(1, RandomPurpose::link, 1000);
        const std::vector<double> before = rig.totalWeighted();
        for (int round = 0; round < 100; ++round) {
            if (round % 10 == 9) {
                rig.serial.applyCommand(randomFault(random, false));
            }
            rig.serial.round(nullptr);
        }
        const std::vector<double> after = rig.totalWeighted();
        const double moved = std::sqrt(squaredDistance(std::vector<float>(before.begin(), before.end()),
                                                       std::vector<float>(after.begin(), after.end())));
        QVERIFY(moved > 0.01);
        QVERIFY(std::abs(moved - rig.group.robustnessTotals().weightedSum) < 1e-4);
        QVERIFY(std::abs(rig.totalWeight() - 1.0) < 1e-12);
    }
}

void TestRobustAggregation::byzantineWorkersSendAccordingToTheirMode()
{
    for (const auto& [mode, factor] :
         {std::pair("sign-flip", -1.0), std::pair("scale", 10.0), std::pair("label-flip", 1.0)}) {
        const DriftingRig rig({"workload=averaging", "workers.count=2", "protocol.id=gossip-average",
                               "protocol.probability=1", byzantineFaultSetting(mode)});
        QVERIFY(std::abs(rig.at(1, 1) - (rig.at(1, 0) + factor * rig.at(0, 0)) / 2.0) < 1e-5);
    }
}

void TestRobustAggregation::swappedLabelsAreLearntByAdamw()
{
    const auto run = startRun(scenarioFrom(
        R"({"clock": "simulated", "dataset": {"id": "stripes"}, "workers": {"count": 1}, "stop": {"steps": 400},
        "model": {"layers": [{"kind": "linear", "units": 32}, {"kind": "relu"}, {"kind": "linear", "units": 4}]},
        "training": {"optimizer": "adamw", "learning_rate": 0.003}})",
        {byzantineFaultSetting("label-flip")}));
    run->wait();
    const auto confusion = run->evaluate({})->confusion;
    for (std::size_t truth = 0; truth < 4; ++truth) {
        QVERIFY(confusion[truth][3 - truth] > 10 * confusion[truth][truth] + 10);
    }
}

QTEST_GUILESS_MAIN(TestRobustAggregation)

}  // namespace test_robust_aggregation

#include "test_robust_aggregation.moc"
