// SPDX-License-Identifier: GPL-3.0-or-later
// Labels: fuzz
#include "engine/compare/comparison.h"
#include "tests/support/comparisons.h"
#include "tests/support/mutated_json.h"

#include <QTest>

namespace test_fuzz_comparison {

using namespace gossip;
using tests::Json;

namespace {

const std::vector<std::string> kValid = {
    R"("protocols": ["gosgd", "easgd"], "seeds": [1, 2], "vary": {"training.batch": [8, 16], "network.loss": {"from": 0, "to": 0.5, "count": 3}}, "set": ["training.momentum=0.5"], "tune": true)",
    R"("variants": [{"name": "a", "set": {"protocol.probability": 0.01}}, {"set": {"protocol.id": "easgd", "protocol.tau": 9}}])",
    R"("random": 9, "vary": {"protocol.probability": {"from": 0.01, "to": 1, "scale": "log"}, "dataset.path": ["a", "b"]})",
    R"("random": 9, "seeds": [3, 4], "vary": {"training.learning_rate": {"from": 0.01, "to": 1, "scale": "log"}})"};

/// Checks the invariants that hold for any input. Returns the violated one, or an empty string.
std::string whatIsWrong(const Result<ComparisonPlan>& plan)
{
    if (!plan) {
        const std::string sentence = plan.error().str();
        return sentence.empty() || sentence.size() > 3000 ? "the sentence is empty or too long: " + sentence : "";
    }
    if (plan->runs.empty() || plan->runs.size() > kMaxVariants * kMaxSeeds) {
        return "it has " + std::to_string(plan->runs.size()) + " runs";
    }
    const Result<ComparisonPlan> again = readComparison(storedPlanJson(*plan, "/nowhere"), "/nowhere", {});
    if (!again) {
        return "what was accepted does not read back: " + again.error().str();
    }
    return again->specification == plan->specification ? "" : "what was accepted reads back as something else";
}

}  // namespace

/// Fuzzes the reader of comparison files: a damaged specification is rejected or survives a round trip.
class TestFuzzComparison : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void damagedSpecificationsAreRefusedOrReadBack();
};

void TestFuzzComparison::damagedSpecificationsAreRefusedOrReadBack()
{
    bool isGiven = false;
    const int wanted = qEnvironmentVariableIntValue("GOSSIP_FUZZ_ROUNDS", &isGiven);
    const int rounds = isGiven ? wanted : 2000;
    const std::uint64_t first = qEnvironmentVariable("GOSSIP_FUZZ_SEED", QStringLiteral("1")).toULongLong();
    int accepted = 0;
    for (int i = 0; i < rounds; ++i) {
        tests::RandomScenario random(first + std::uint64_t(i));
        const std::string valid = test::smallComparison(kValid[std::size_t(random.integer(0, int(kValid.size()) - 1))]);
        const std::string text =
            random.coin() ? tests::mutateStructure(Json::parse(valid), random) : tests::mutateBytes(valid, random);
        const Result<ComparisonPlan> plan = test::tryPlan(text);
        accepted += plan ? 1 : 0;
        const std::string wrong = whatIsWrong(plan);
        QVERIFY2(wrong.empty(), qPrintable(QStringLiteral("GOSSIP_FUZZ_SEED=%1 GOSSIP_FUZZ_ROUNDS=1: %2\n%3")
                                               .arg(first + std::uint64_t(i))
                                               .arg(QString::fromStdString(wrong), QString::fromUtf8(text.c_str()))));
    }
    qInfo("%d of %d accepted", accepted, rounds);
    QVERIFY(rounds < 100 || (accepted > rounds / 50 && accepted < rounds * 19 / 20));
}

QTEST_GUILESS_MAIN(TestFuzzComparison)

}  // namespace test_fuzz_comparison

#include "test_fuzz_comparison.moc"
