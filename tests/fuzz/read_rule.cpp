// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/checksum.h"
#include "engine/exchange/protocols/rule/rule.h"
#include "tests/fuzz/fuzz_target.h"
#include "tests/support/faults.h"
#include "tests/support/group_rig.h"

using namespace gossip;

std::vector<QByteArray> fuzz::seeds()
{
    std::vector<QByteArray> all{R"(t = {1, 2.5, a = {true, "text"}, [7] = 1 / 0} t.self = t print(#t, t, [=[#]=])
        function on_start() t.v = -x / 2 u = t.v end
        function before_step() for k, v in pairs(t) do print(k, v) end for i, j in ipairs(neighbors()) do
            send(j, u, dot(x, u), time // 1) end end
        function f(n, ...) while n > 0 do n = n - 1 goto on ::on:: end repeat n = n .. "a" until true return ... end
        function on_receive(j, v, a, b) t[#t + 1] = f(id % 2, v) send(j, math.sqrt(step) * v) end)"};
    for (const RuleExample& example : ruleExamples()) {
        all.push_back(QByteArray::fromStdString(example.text));
    }
    return all;
}

static void runRounds(test::SerialRig& rig)
{
    for (int round = 0; round < 3; ++round) {
        rig.serial.round(nullptr);
    }
}

static bool load(test::SerialRig& rig, const std::string& bytes)
{
    Archive archive = Archive::forLoading(bytes);
    archive(rig.serial);
    return bool(archive.end());
}

/// Changes a byte of a checkpoint that \p noise selects, and repairs the checksum at its end.
static std::string damaged(std::string bytes, std::uint32_t noise)
{
    bytes.resize(bytes.size() - sizeof(std::uint32_t));
    bytes[(noise >> 8U) % bytes.size()] = char(noise % 2 == 0 ? noise % 8 / 2 : noise);
    const std::uint32_t sum = checksum(bytes);
    return bytes.append(reinterpret_cast<const char*>(&sum), sizeof(sum));
}

/// Compiles a rule and runs it through a crash, a checkpoint and a damaged checkpoint.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size)
try {
    static Scenario scenario = test::vectorScenario(Workload::randomWalk, 3, 5, 0.8, 1);
    scenario.protocol.id = kRuleId;
    scenario.protocol.script.assign(data, data + size);
    if (const std::optional<RuleError> mistake = checkRule(scenario.protocol.script)) {
        fuzz::mustBeOneSentence(mistake->message);
        return 0;
    }
    test::SerialRig rig(scenario);
    runRounds(rig);
    rig.serial.applyCommand(test::faultOf(InterventionKind::crash, {1}));
    rig.serial.applyCommand(test::faultOf(InterventionKind::rejoin, {1}));
    const std::string saved = toBytes(rig.serial);
    runRounds(rig);
    for (const Event& event : rig.listener.events) {
        fuzz::must(fuzz::isOneLine(event.text));
    }

    test::SerialRig resumed(scenario);
    fuzz::must(load(resumed, saved));
    runRounds(resumed);
    fuzz::must(toBytes(resumed.serial) == toBytes(rig.serial));

    if (test::SerialRig victim(scenario); load(victim, damaged(saved, checksum(scenario.protocol.script)))) {
        runRounds(victim);
    }
    return 0;
} catch (const ProtocolFailure& failure) {
    fuzz::mustBeOneSentence(failure.error.message);
    return 0;
}
