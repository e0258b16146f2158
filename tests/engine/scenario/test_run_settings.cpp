// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/scenario/run_settings.h"
#include "tests/support/run_files.h"

#include <QTest>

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

    void aSiteDiffersOnlyInTheValuesThatTakeEffect()
    {
        const std::string own = R"(sites={"1": {"latency_ms": 60, "packet_loss": 0, "pc": "slow"}})";
        QCOMPARE(differencesOf({}, {own}), Keys({"sites.1.latency_ms", "sites.1.pc"}));
        QCOMPARE(differencesOf({own}, {own}), Keys());
        QCOMPARE(differencesOf({"protocol.id=isolated"}, {"protocol.id=isolated", own}), Keys{"sites.1.pc"});
    }
};

QTEST_APPLESS_MAIN(TestRunSettings)

}  // namespace test_run_settings

#include "test_run_settings.moc"
