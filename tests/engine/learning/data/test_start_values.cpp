// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/import/import.h"
#include "engine/core/philox.h"
#include "engine/scenario/fields.h"
#include "engine/scenario/parser.h"
#include "tests/support/group_rig.h"
#include "tests/support/run_files.h"
#include "tests/support/start_values.h"

#include <QTest>

namespace test_start_values {

using namespace gossip;
using namespace gossip::test;

namespace {

using Values = std::vector<double>;

Scenario starting(const std::string& start, int workers = 5)
{
    const std::string json = R"({"workload": "averaging", "workers": {"count": )" + std::to_string(workers) +
                             R"(}, "workload_options": {"dimension": 3, "start": )" + start + "}}";
    const Result<Scenario> scenario = parseScenario(json);
    if (!scenario) {
        qFatal("%s", scenario.error().str().c_str());
    }
    return *scenario;
}

}  // namespace

/// Tests the initial values of the workers in the `averaging` workload.
class TestStartValues : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void patternsAreWhatTheirNamesSay();
    void numbersByHandAreTaken();
    void workersHoldTheirStartValues();
    void randomStartValuesComeFromTheInitStream();
    void numbersFollowTheNumberOfWorkers();
    void aPatternTakesThePlaceOfNumbersByHand();
};

void TestStartValues::patternsAreWhatTheirNamesSay()
{
    QCOMPARE(startValues(starting(R"("spike")")), (Values{100, 0, 0, 0, 0}));
    QCOMPARE(startValues(starting(R"("camps")", 4)), (Values{0, 0, 100, 100}));
    QCOMPARE(startValues(starting(R"("ramp")")), (Values{0, 25, 50, 75, 100}));
    QCOMPARE(startValues(starting(R"("ramp")", 1)), Values{0});
}

void TestStartValues::numbersByHandAreTaken()
{
    const Scenario scenario = starting("[3, -1.5, 0, 1000, 7]");
    QCOMPARE(startValues(scenario), (Values{3, -1.5, 0, 1000, 7}));
    QCOMPARE(startValues(*parseScenario(toJson(scenario))), startValues(scenario));
}

void TestStartValues::workersHoldTheirStartValues()
{
    for (const char* start : {R"("random")", R"("camps")", "[1, 2, 3, 4, 5]"}) {
        const SerialRig rig(starting(start));
        const Values expectedValues = startValues(rig.scenario);
        FlatArray x;
        for (int worker = 0; worker < 5; ++worker) {
            rig.group.copyParameters(worker, x);
            QCOMPARE(double(x.front()), expectedValues[std::size_t(worker)]);
            QCOMPARE(x.back() == x.front(), rig.scenario.start != StartPattern::random || start[0] == '[');
        }
    }
}

void TestStartValues::randomStartValuesComeFromTheInitStream()
{
    const SerialRig rig(starting(R"("random")"));
    FlatArray x;
    rig.group.copyParameters(3, x);
    RandomStream random(rig.scenario.seed, RandomPurpose::init, 3);
    for (const float number : x) {
        QCOMPARE(number, float(random.normal()));
    }
}

void TestStartValues::numbersFollowTheNumberOfWorkers()
{
    Scenario scenario = starting("[1, 2, 3, 4, 5]");
    QVERIFY(setKey(scenario, "workers.count", "3"));
    QCOMPARE(startValues(scenario), (Values{1, 2, 3}));
    QVERIFY(setKey(scenario, "workers.count", "4"));
    QCOMPARE(startValues(scenario), (Values{1, 2, 3, 0}));
}

void TestStartValues::aPatternTakesThePlaceOfNumbersByHand()
{
    Scenario scenario = starting("[1, 2, 3, 4, 5]");
    QCOMPARE(fieldValue(scenario, "workload_options.start"), std::string("[1,2,3,4,5]"));
    QVERIFY(!setKey(scenario, "workload_options.start", "[1, 2]"));
    QVERIFY(setKey(scenario, "workload_options.start", R"("spike")"));
    QCOMPARE(startValues(scenario), (Values{100, 0, 0, 0, 0}));
}

QTEST_GUILESS_MAIN(TestStartValues)

}  // namespace test_start_values

#include "test_start_values.moc"
