// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/scenario/run_settings.h"
#include "tests/support/run_files.h"

#include <QTest>

#include <set>

namespace test_run_settings {

using namespace gossip;
using Keys = std::vector<std::string>;

namespace {

Scenario scenarioWith(const Settings& settings)
{
    return test::scenarioFrom(R"({"dataset": {"id": "stripes"}, "model": {"id": "softmax"}, "clock": "simulated",
        "workers": {"count": 4, "step_ms": 10}, "protocol": {"id": "gosgd"}, "stop": {"seconds": 5}})",
                              settings);
}

std::vector<const RunSettings*> pointersTo(const std::vector<RunSettings>& runs)
{
    std::vector<const RunSettings*> pointers;
    for (const RunSettings& run : runs) {
        pointers.push_back(&run);
    }
    return pointers;
}

Keys differencesOf(const Settings& first, const Settings& second)
{
    return differingSettings(
        pointersTo({settingsInEffect(scenarioWith(first)), settingsInEffect(scenarioWith(second))}));
}

std::vector<Keys> labelsOf(const std::vector<RunSettings>& runs)
{
    const std::vector<const RunSettings*> pointers = pointersTo(runs);
    std::vector<Keys> labels;
    for (const RunSettings& run : runs) {
        labels.push_back(distinguishingSettings(run, pointers, differingSettings(pointers)));
    }
    return labels;
}

}  // namespace

class TestRunSettings : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void thePaceFollowsFromTheClockAndTheStepTime()
    {
        QCOMPARE(paceOf(scenarioWith({})), RunPace::simulated);
        QCOMPARE(paceOf(scenarioWith({"clock=live"})), RunPace::slowed);
        QCOMPARE(paceOf(scenarioWith({"clock=live", "workers.step_ms=0"})), RunPace::fullSpeed);
    }

    void oneChangeIsOneDifference()
    {
        QCOMPARE(differencesOf({}, {"training.batch=7"}), Keys{"training.batch"});
        QCOMPARE(differencesOf({}, {"model.id=mlp"}), Keys{kModelSetting});
        QCOMPARE(differencesOf({}, {"dataset.id=digits"}), Keys{kDataSetting});
        QCOMPARE(differencesOf({}, {"clock=live", "workers.step_ms=0"}), Keys{kPaceSetting});
        QCOMPARE(differencesOf({}, {R"(faults=[{"at_s": 1, "kind": "crash", "workers": [1]}])"}), Keys{"faults"});
        QCOMPARE(differencesOf({}, {"workers.speed=[0.5, 1, 1, 1]"}), Keys{"workers.speed"});
        QCOMPARE(differencesOf({}, {R"(topology_changes=[{"at_s": 1, "id": "ring"}])"}), Keys{"topology_changes"});
    }

    void whatFollowsFromTheNumberOfWorkersIsNoDifference()
    {
        const Settings two = {"workers.count=2", R"(workers.names=["A", "B"])", "workers.speed=[0.5, 1]"};
        QCOMPARE(differencesOf(two, {"workers.speed=[0.5, 1, 1, 1]"}), Keys{"workers.count"});
    }

    void whatHasNoEffectIsNoDifference()
    {
        QCOMPARE(differencesOf({}, {"name=other", "recording.every_s=3"}), Keys());
        QCOMPARE(differencesOf({"protocol.probability=1", "network.latency_ms=50"}, {"protocol.id=isolated"}),
                 Keys{"protocol.id"});
    }

    void theMainSettingsComeFirst()
    {
        QCOMPARE(differencesOf({}, {"network.latency_ms=5", "workers.count=8"}),
                 Keys({"workers.count", "network.latency_ms"}));
    }

    void aLabelNamesWhatIsUnusual()
    {
        const RunSettings base = {{"a", "1"}, {"b", "1"}};
        const RunSettings otherA = {{"a", "2"}, {"b", "1"}};
        const RunSettings otherB = {{"a", "1"}, {"b", "2"}};
        QCOMPARE(labelsOf({base, otherA, otherB}), std::vector<Keys>({{"b"}, {"a"}, {"b"}}));
        QCOMPARE(labelsOf({base, base}), std::vector<Keys>(2));
    }

    void theMostUsualRunIsNamedByWhatWasChanged()
    {
        const RunSettings first = {{"protocol.id", "gosgd"}, {"workers.count", "3"}, {"protocol.probability", "0.5"}};
        const RunSettings rival = {{"protocol.id", "isolated"}, {"workers.count", "3"}};
        const RunSettings second = {{"protocol.id", "gosgd"}, {"workers.count", "3"}, {"protocol.probability", "0.1"}};
        const RunSettings third = {{"protocol.id", "gosgd"}, {"workers.count", "6"}, {"protocol.probability", "0.1"}};
        QCOMPARE(labelsOf({first, rival, second, third}),
                 std::vector<Keys>(
                     {{"protocol.probability"}, {"protocol.id"}, {"protocol.probability"}, {"workers.count"}}));
    }

    void aLabelLeavesOutWhatAnEarlierKeyHasSettled()
    {
        const RunSettings first = {{"a", "1"}, {"b", "1"}};
        const RunSettings second = {{"a", "2"}, {"b", "2"}};
        const RunSettings withoutB = {{"a", "3"}};
        QCOMPARE(labelsOf({first, second, withoutB}), std::vector<Keys>(3, {"a"}));
    }

    void differentRunsNeverShareALabel()
    {
        // This tries every set of runs that three keys with two values each allow.
        for (int set = 1; set < 256; ++set) {
            std::vector<RunSettings> runs;
            for (int run = 0; run < 8; ++run) {
                if ((set >> run & 1) == 1) {
                    runs.push_back({{"a", std::to_string(run & 1)},
                                    {"b", std::to_string(run & 2)},
                                    {"c", std::to_string(run & 4)}});
                }
            }
            const std::vector<Keys> labels = labelsOf(runs);
            std::set<std::string> texts;
            for (std::size_t i = 0; i < runs.size(); ++i) {
                std::string text;
                for (const std::string& key : labels[i]) {
                    text += key + runs[i].at(key);
                }
                QVERIFY2(texts.insert(text).second, qPrintable(QString("Set %1: %2").arg(set).arg(text.c_str())));
            }
        }
    }
};

QTEST_APPLESS_MAIN(TestRunSettings)

}  // namespace test_run_settings

#include "test_run_settings.moc"
