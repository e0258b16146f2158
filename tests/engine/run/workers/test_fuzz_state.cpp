// SPDX-License-Identifier: GPL-3.0-or-later
// Labels: fuzz
#include "tests/support/group_rig.h"
#include "tests/support/random_fault.h"

#include <QTest>

namespace test_fuzz_state {

using namespace gossip;
using namespace gossip::test;

namespace {

constexpr std::size_t kHeadBytes = 20;  // magic and version
constexpr std::size_t kChecksumBytes = 4;

/// Wraps arbitrary bytes in a valid header and checksum, so that only the checks of individual values can reject them.
std::string sealed(std::string_view content)
{
    Archive out = Archive::forSaving();
    for (char byte : content) {
        out(byte);
    }
    return out.finish();
}

/// Loads a state. If it is accepted, the worker group must keep running without harm.
bool survives(const Scenario& scenario, const std::string& bytes)
{
    SerialRig rig(scenario);
    Archive in = Archive::forLoading(bytes);
    in(rig.serial);
    if (!in.end()) {
        return false;
    }
    for (int round = 0; round < 3; ++round) {
        rig.serial.round(nullptr);
    }
    return true;
}

std::string contentAfterFaults(const Scenario& scenario)
{
    SerialRig rig(scenario);
    RandomStream random(scenario.seed, RandomPurpose::link, 1000);
    for (int round = 0; round < 80; ++round) {
        if (random.below(5) == 0) {
            rig.serial.applyCommand(randomFault(random, true));
        }
        rig.serial.round(nullptr);
    }
    const std::string bytes = toBytes(rig.serial);
    return bytes.substr(kHeadBytes, bytes.size() - kHeadBytes - kChecksumBytes);
}

}  // namespace

/// Fuzzes checkpoint loading with damaged states that have a valid checksum.
class TestFuzzState : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void statesWithChangedBytesDoNoHarm();
    void truncatedAndSplicedStatesDoNoHarm();
    void randomBytesDoNoHarm();
};

void TestFuzzState::statesWithChangedBytesDoNoHarm()
{
    RandomStream random(1, RandomPurpose::noise, 0);
    int accepted = 0;
    int refused = 0;
    for (std::uint64_t seed = 1; seed <= 5; ++seed) {
        const Scenario scenario = vectorScenario(Workload::randomWalk, kFaultWorkers, 4, 0.4, seed);
        const std::string content = contentAfterFaults(scenario);
        QVERIFY(survives(scenario, sealed(content)));
        for (int i = 0; i < 2000; ++i) {
            std::string changed = content;
            for (std::uint32_t left = 1 + random.below(3); left > 0; --left) {
                const char values[] = {0, 1, -1, 127, -128, char(random.below(256))};
                changed[random.below(std::uint32_t(changed.size()))] = values[random.below(6)];
            }
            ++(survives(scenario, sealed(changed)) ? accepted : refused);
        }
    }
    QVERIFY(accepted > 100);
    QVERIFY(refused > 100);  // Both outcomes occurred.
}

void TestFuzzState::truncatedAndSplicedStatesDoNoHarm()
{
    RandomStream random(2, RandomPurpose::noise, 0);
    const Scenario scenario = vectorScenario(Workload::randomWalk, kFaultWorkers, 4, 0.4, 7);
    const std::string content = contentAfterFaults(scenario);
    for (int i = 0; i < 3000; ++i) {
        const std::uint32_t from = random.below(std::uint32_t(content.size()));
        const std::uint32_t to = random.below(std::uint32_t(content.size()));
        const std::string glued = content.substr(0, from) + content.substr(to);
        QVERIFY(!survives(scenario, sealed(glued)) || glued.size() == content.size());
    }
}

void TestFuzzState::randomBytesDoNoHarm()
{
    RandomStream random(3, RandomPurpose::noise, 0);
    const Scenario scenario = vectorScenario(Workload::randomWalk, kFaultWorkers, 4, 0.4, 7);
    for (int i = 0; i < 3000; ++i) {
        std::string bytes(random.below(4000), '\0');
        for (char& byte : bytes) {
            byte = char(random.below(256));
        }
        QVERIFY(!survives(scenario, bytes));
        QVERIFY(!survives(scenario, sealed(bytes)));
    }
}

QTEST_GUILESS_MAIN(TestFuzzState)

}  // namespace test_fuzz_state

#include "test_fuzz_state.moc"
