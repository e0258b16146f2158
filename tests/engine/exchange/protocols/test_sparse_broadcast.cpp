// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/protocols/common/sparse_code.h"
#include "engine/remote/session/model_codec.h"
#include "tests/support/protocol_rig.h"
#include "tests/support/simulated_rig.h"

#include <QTest>

#include <functional>

namespace test_sparse_broadcast {

using namespace gossip;
using namespace gossip::test;

namespace {

constexpr int kDimension = 500;

std::vector<float> gaussianVector(std::size_t size, std::uint64_t seed)
{
    RandomStream random(seed, RandomPurpose::noise, 0);
    std::vector<float> x(size);
    std::ranges::generate(x, [&] { return float(random.normal()); });
    return x;
}

Scenario walkOf(const std::string& id, const std::map<std::string, double>& given = {})
{
    return scenarioOf(id, given, Workload::randomWalk, 5, kWorkers, kDimension);
}

/// Returns a random walk with steps of 10 ms, a latency of 1 ms and a timeout of 0.1 s.
Scenario timedWalk(std::uint64_t seed, std::vector<std::string> settings)
{
    settings.push_back("seed=" + std::to_string(seed));
    return *parseScenario(R"({"workload": "random-walk", "workload_options": {"dimension": 500}, "clock": "simulated",
        "workers": {"count": 8, "step_ms": 10, "step_jitter": 0.2}, "network": {"latency_ms": 1, "jitter_ms": 0.5},
        "protocol": {"id": "sparse-broadcast", "timeout_s": 0.1}, "stop": {"seconds": 10}})",
                          settings);
}

FlatArray modelOf(const SimulatedRig& rig, int worker)
{
    FlatArray x;
    rig.group.copyParameters(worker, x);
    return x;
}

/// Returns true if all workers hold the same bits at some moment of the next 20 ms. They do not at every moment,
/// because they do not finish a round at the same instant.
bool becomeIdentical(SimulatedRig& rig)
{
    const double startS = rig.simulated.now();
    for (int ms = 1; ms <= 20; ++ms) {
        rig.runTo(startS + 1e-3 * ms);
        int same = 0;
        for (int worker = 0; worker < kWorkers; ++worker) {
            same += modelOf(rig, worker) == modelOf(rig, 0) ? 1 : 0;
        }
        if (same == kWorkers) {
            return true;
        }
    }
    return false;
}

}  // namespace

/// Tests the code of sparse updates, the rule of sparse broadcast, and how its workers catch up after faults.
class TestSparseBroadcast : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void theCodeMatchesAHandComputedExample()
    {
        const SparseVector sparse = quantizeLargest(std::vector{0.5F, 0.0F, -2.0F, 1.0F, 0.0F, 0.0F, 0.0F, 6.5F}, 2);
        QVERIFY((sparse == SparseVector{2.0F, {2, 7}, {-2.0F, 6.0F}}));
        // After the step come the count 10|1; the gap 0|01, sign 1 and level 0; and 10|00, 0 and 10|1.
        const std::string code("\x00\x00\x00\x40\x65\xA1", 6);
        QCOMPARE(encodeSparse(sparse, 8), code);
        QVERIFY(decodeSparse(code, 8) == sparse);
    }

    void codesAreLosslessAndCloseToTheEntropy()
    {
        constexpr std::size_t kSize = 20000;
        for (const std::size_t count : {20U, 200U, 800U, 2000U}) {
            const SparseVector sparse = quantizeLargest(gaussianVector(kSize, count), count);
            const std::string code = encodeSparse(sparse, kSize);
            QCOMPARE(sparse.positions.size(), count);
            QVERIFY(decodeSparse(code, kSize) == sparse);
            const double p = double(count) / kSize;
            const double positionBits = -double(kSize) * (p * std::log2(p) + (1.0 - p) * std::log2(1.0 - p));
            QVERIFY(8.0 * double(code.size()) < 1.05 * (positionBits + 2.0 * double(count)) + 64.0);
            QVERIFY(std::abs(expectedSparseBytes(count, kSize) / double(code.size()) - 1.0) < 0.05);
        }
    }

    /// Among dense values, a gap is all unary, and so can be longer than the word that the decoder reads at once.
    void gapsOfAnyLengthAreDecoded()
    {
        constexpr std::uint32_t kSize = 500;
        for (std::uint32_t gap = 0; gap < 200; ++gap) {
            SparseVector sparse{1.0F, {}, {}};
            for (std::uint32_t position = gap; position < kSize; ++position) {
                sparse.positions.push_back(position);
                sparse.values.push_back(-3.0F);
            }
            QVERIFY(decodeSparse(encodeSparse(sparse, kSize), kSize) == sparse);
        }
    }

    void extremeVectorsHaveValidCodes()
    {
        std::vector<float> x(2000, 1e30F);
        for (const float first : {1e30F, 0.0F, 1e-42F, NAN, INFINITY}) {
            x[0] = first;
            const SparseVector sparse = quantizeLargest(x, x.size());
            QCOMPARE(sparse.positions.empty(), !std::isfinite(first));
            QVERIFY(decodeSparse(encodeSparse(sparse, x.size()), x.size()) == sparse);
            QVERIFY(encodeSparse(sparse, x.size()).size() <= sizeof(float) * x.size());
        }
        QVERIFY(quantizeLargest(std::vector(9, 0.0F), 3).positions.empty());
    }

    void damagedCodesAreRefusedOrHarmless()
    {
        const std::string code = encodeSparse(quantizeLargest(gaussianVector(kDimension, 1), 40), kDimension);
        for (std::size_t length = 0; length < code.size(); ++length) {
            QVERIFY(!decodeSparse(code.substr(0, length), kDimension));
        }
        QVERIFY(!decodeSparse(code + '\0', kDimension));
        QVERIFY(!decodeSparse(code.substr(0, 4) + std::string(1000, '\xFF'), kDimension));
        QVERIFY(!decodeSparse(encodeSparse({1.0F, {8}, {1.0F}}, 8), 8));
        for (const float step : {0.0F, -1.0F, NAN, INFINITY}) {
            QVERIFY(!decodeSparse(encodeSparse({step, {}, {}}, 8), 8));
        }
        RandomStream random(1, RandomPurpose::noise, 1);
        for (int attempt = 0; attempt < 20000; ++attempt) {
            std::string damaged = code;
            for (int flip = 0; flip <= attempt % 3; ++flip) {
                char& byte = damaged[random.below(std::uint32_t(code.size()))];
                byte = char(byte ^ 1 << random.below(8));
            }
            if (const std::optional<SparseVector> sparse = decodeSparse(damaged, kDimension)) {
                QVERIFY(std::ranges::adjacent_find(sparse->positions, std::greater_equal()) == sparse->positions.end());
                QVERIFY(sparse->positions.back() < kDimension);
                QVERIFY(allFinite(sparse->values));
            }
        }
    }

    /// Workers that never communicate take the same random steps, so their models are the sums of the updates. What has
    /// not been sent of such a sum must be the residual, which is at most half a step after every message.
    void sentAndResidualAddUpToTheUpdates()
    {
        Scenario scenario = walkOf("sparse-broadcast", {{"density", 0.1}});
        scenario.network.latencyMs = 100.0;  // The messages of a round are in flight when it ends.
        SerialRig rig(scenario);
        SerialRig alone(walkOf("isolated"));
        std::vector sent(kWorkers, FlatArray(kDimension));
        std::size_t bytes = 0;
        for (int round = 0; round < 50; ++round) {
            rig.serial.round(nullptr);
            alone.serial.round(nullptr);
            QVERIFY(largestGap(sumOf(models(rig)), sumOf(sent)) < 1e-3);
            QCOMPARE(spread(models(rig)), 0.0);
            std::map<std::size_t, SparseVector> updates;
            rig.serial.visitMessagesInFlight([&](const RoutedMessage& message) {
                bytes += message.code->size();
                updates[std::size_t(message.from)] = *decodeSparse(*message.code, kDimension);
            });
            QCOMPARE(updates.size(), sent.size());
            for (const auto& [worker, update] : updates) {
                QCOMPARE(update.positions.size(), std::size_t{50});
                update.addTo(sent[worker], 1.0F);
                FlatArray residual = models(alone)[worker];
                addScaled(residual, sent[worker], -1.0F);
                QVERIFY(std::ranges::all_of(
                    residual, [limit = update.step / 2.0F + 1e-3F](float value) { return std::abs(value) <= limit; }));
            }
        }
        QCOMPARE(rig.group.network().totals().payloadBytes, bytes);
    }

    void fullDensityIsAllReduce()
    {
        SerialRig sparse(walkOf("sparse-broadcast", {{"density", 1.0}}));
        SerialRig exact(walkOf("allreduce"));
        for (int round = 0; round < 100; ++round) {
            sparse.serial.round(nullptr);
            exact.serial.round(nullptr);
        }
        QVERIFY(squaredNorm(models(exact)[0]) > 1000.0);
        QVERIFY(squaredDistance(models(sparse)[0], models(exact)[0]) < 1e-3);
    }

    void absentWorkersCatchUp_data()
    {
        QTest::addColumn<std::string>("fault");
        QTest::addColumn<int>("leastSteps");  ///< Of worker 0 during the fault, which lasts for ten timeouts.
        const auto add = [](const char* name, const std::string& fault, int leastSteps) {
            QTest::newRow(name) << R"(faults=[{"at_s": 0.5, "for_s": 1, )" + fault + "}]" << leastSteps;
        };
        add("crash", R"("kind": "crash", "workers": [3])", 50);
        add("crash of all", R"("kind": "crash", "workers": [0, 1, 2, 3, 4, 5, 6, 7])", 0);
        add("equal halves", R"("kind": "partition", "groups": [[0, 1, 2, 3]])", 50);
        add("three parts", R"("kind": "partition", "groups": [[0], [1, 2]])", 50);
        add("one dead link", R"("kind": "link", "from": 2, "to": 5, "loss": 1)", 5);
        add("heavy loss", R"("kind": "network", "loss": 0.7)", 5);
        add("late messages", R"("kind": "network", "latency_ms": 150)", 5);
        add("straggler", R"("kind": "slow", "workers": [3], "factor": 30)", 5);
        add("NaN", R"("kind": "corrupt", "workers": [3], "mode": "nan")", 50);
    }
    void absentWorkersCatchUp()
    {
        QFETCH(std::string, fault);
        QFETCH(int, leastSteps);
        for (std::uint64_t seed = 1; seed <= 6; ++seed) {
            SimulatedRig rig(timedWalk(seed, {fault, seed % 2 ? "network.delivery=best-effort" : "name=reliable"}));
            rig.runTo(0.5);
            const std::uint64_t before = rig.stepsOf(0);
            rig.runTo(1.5);
            QVERIFY(rig.stepsOf(0) >= before + std::uint64_t(leastSteps));
            rig.runTo(3.0);
            QVERIFY2(becomeIdentical(rig), qPrintable(QString::number(seed)));
            const std::uint64_t afterwards = rig.stepsOf(3);
            rig.runTo(4.0);
            QVERIFY(rig.stepsOf(3) >= afterwards + 55);  // No round times out any more.
        }
    }

    void theLargerSideOfAPartitionPrevails()
    {
        const std::string cut = R"(faults=[{"at_s": 0.1, "kind": "partition", "groups": [[0, 1]], "for_s": 2}])";
        SimulatedRig rig(timedWalk(1, {cut}));
        rig.runTo(2.09);
        const FlatArray smaller = modelOf(rig, 0);
        const FlatArray larger = modelOf(rig, 7);
        rig.runTo(2.2);
        QVERIFY(becomeIdentical(rig));
        QVERIFY(squaredDistance(modelOf(rig, 0), larger) < 0.2 * squaredDistance(modelOf(rig, 0), smaller));
    }

    void theWireCarriesTheCodeAndDamageIsRefused()
    {
        Scenario scenario = walkOf("sparse-broadcast");
        scenario.network.latencyMs = 100.0;
        SerialRig rig(scenario);
        rig.serial.round(nullptr);
        const remote::ModelCodec codec(scenario, std::size_t(scenario.dimension));
        QVERIFY(rig.serial.inFlight() > 0);
        rig.serial.visitMessagesInFlight([&](const RoutedMessage& sent) {
            const std::string header = codec.encodeHeader(sent);
            const remote::MessageBody body = codec.encodeBody(sent);
            QCOMPARE(body->size(), sent.payloadBytes);
            const std::optional<RoutedMessage> received = codec.decodeMessage(header, body, rig.group.arrays());
            QVERIFY(received);
            QVERIFY(*received->code == *sent.code);
            QVERIFY(rig.group.isValidMessage(*received));
            QVERIFY(!codec.decodeMessage(header, nullptr, rig.group.arrays()));
            const auto longer = std::make_shared<const std::string>(*body + "x");
            QVERIFY(!rig.group.isValidMessage(*codec.decodeMessage(header, longer, rig.group.arrays())));
        });
    }
};

QTEST_GUILESS_MAIN(TestSparseBroadcast)

}  // namespace test_sparse_broadcast

#include "test_sparse_broadcast.moc"
