// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/protocols/registration.h"
#include "engine/run/run.h"
#include "engine/run/scenario/parser.h"
#include "tests/support/protocol_rig.h"

#include <QTest>

#include <csignal>
#include <limits>

#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

namespace test_registration {

using namespace gossip;
using namespace gossip::test;

namespace {

using Hook = std::function<void(NodeContext&)>;

/// A protocol that does after each step whatever the test wants.
struct Scripted : Protocol {
    static inline Hook script;
    static inline std::uint32_t lastToken = 0;

    void afterStep(NodeContext& context) override { script(context); }
    void onTimer(NodeContext&, std::uint32_t token) override { lastToken = token; }
};

ProtocolEntry entryOf(const std::string& id)
{
    ProtocolEntry entry;
    entry.info.id = id;
    entry.info.label = "Scripted";
    entry.info.parameters = {protocol::localSteps(7)};
    entry.make = [](const ProtocolSpec&, int) { return std::make_unique<Scripted>(); };
    return entry;
}

void runScript(const Hook& script)
{
    Scripted::script = script;
    SerialRig rig(scenarioOf("scripted", {}, Workload::averaging, 1));
    for (int round = 0; round < 3; ++round) {
        rig.serial.round(nullptr);
    }
}

/// Runs the script in a child process and returns true if that aborts.
bool aborts(const Hook& script)
{
    const pid_t child = fork();
    if (child == 0) {
        prctl(PR_SET_DUMPABLE, 0);
        std::signal(SIGABRT, SIG_DFL);  // Qt Test's handler would start a debugger.
        runScript(script);
        _exit(0);
    }
    int status = 0;
    return waitpid(child, &status, 0) == child && WIFSIGNALED(status) && WTERMSIG(status) == SIGABRT;
}

}  // namespace

/// Protocols from outside the engine: their registration, and the checks on what they ask of the engine.
class TestRegistration : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void scenariosCanNameARegisteredProtocol();
    void theCatalogClosesWhenItIsRead();
    void invalidMessagesAndNodesAbort();
    void theLargestTimerTokenComesBack();
};

/// Tests the refusals too, because here the catalog is still open and cannot be their reason.
void TestRegistration::initTestCase()
{
    QVERIFY(registerProtocol(entryOf("scripted")));
    for (const char* id : {"scripted", "gosgd", "", "Upper", "a.b", "a/b", "a,b", "1st", "-a"}) {
        QVERIFY2(!registerProtocol(entryOf(id)), id);
    }
    QVERIFY(!registerProtocol(entryOf(std::string(41, 'a'))));

    const auto refuses = [](void (*change)(ProtocolEntry&)) {
        ProtocolEntry entry = entryOf("refused");
        change(entry);
        return !registerProtocol(entry);
    };
    QVERIFY(refuses([](ProtocolEntry& e) { e.make = {}; }));
    QVERIFY(refuses([](ProtocolEntry& e) { e.info.label.clear(); }));
    QVERIFY(refuses([](ProtocolEntry& e) { e.info.hasServer = true; }));
    QVERIFY(refuses([](ProtocolEntry& e) { e.makeServer = e.make; }));
    QVERIFY(refuses([](ProtocolEntry& e) { e.info.parameters.push_back(protocol::localSteps(1)); }));
    QVERIFY(refuses([](ProtocolEntry& e) { e.info.parameters[0].key = "timeout_s"; }));
    QVERIFY(refuses([](ProtocolEntry& e) { e.info.parameters[0].key = "a.b"; }));
    QVERIFY(refuses([](ProtocolEntry& e) { e.info.parameters[0].defaultValue = 0; }));
    QVERIFY(findProtocol("refused") == nullptr);
}

void TestRegistration::scenariosCanNameARegisteredProtocol()
{
    QCOMPARE(protocols().back().id, "scripted");
    const char* json = R"({"schema_version": 1, "protocol": {"id": "scripted"}})";
    const Result<Scenario> scenario = parseScenario(json);
    QVERIFY(scenario);
    QCOMPARE(scenario->protocol.parameters.at("tau"), 7.0);
    QVERIFY(parseScenario(json, {"protocol_overrides.scripted.tau=3"}));
    QVERIFY(!parseScenario(json, {"protocol.tau=0"}));
}

void TestRegistration::theCatalogClosesWhenItIsRead()
{
    const ProtocolInfo* before = findProtocol("gosgd");
    QVERIFY(!registerProtocol(entryOf("late")));
    QVERIFY(findProtocol("late") == nullptr);
    QCOMPARE(findProtocol("gosgd"), before);
}

void TestRegistration::invalidMessagesAndNodesAbort()
{
    const auto sendsOneValue = [](OutgoingMessage message) -> Hook {
        return [message](NodeContext& context) mutable {
            message.values = context.parameters().first(1);
            context.send(message);
        };
    };
    constexpr MessageContent kPart = MessageContent::part;
    const std::size_t size = SerialRig(scenarioOf("scripted", {}, Workload::averaging, 1)).work->flatSize();
    QVERIFY(!aborts(sendsOneValue({.to = kWorkers - 1, .content = kPart, .offset = size - 1})));
    QVERIFY(aborts(sendsOneValue({.to = kWorkers, .content = kPart})));
    QVERIFY(aborts(sendsOneValue({.to = -1, .content = kPart})));
    QVERIFY(aborts(sendsOneValue({.content = kPart, .offset = size})));
    QVERIFY(aborts(sendsOneValue({.content = kPart, .offset = std::numeric_limits<std::size_t>::max()})));
    QVERIFY(aborts(sendsOneValue({.content = MessageContent::model})));
    QVERIFY(aborts(sendsOneValue({.content = kPart, .mergePolicy = MergePolicy::bySum})));
    QVERIFY(aborts([](NodeContext& context) { (void)context.canReach(kWorkers); }));
    QVERIFY(aborts([](NodeContext& context) { context.recordMix(kWorkers, 0, 0.5); }));
}

void TestRegistration::theLargestTimerTokenComesBack()
{
    constexpr std::uint32_t kToken = std::numeric_limits<std::uint32_t>::max();
    Scripted::script = [](NodeContext& context) { context.startTimer(0.0, kToken); };
    const Result<Scenario> scenario = parseScenario(R"({"schema_version": 1, "workload": "averaging",
        "clock": "simulated", "protocol": {"id": "scripted"}, "stop": {"steps": 40}})");
    QVERIFY(scenario);
    const auto run = Run::start(*scenario, nullptr, {});
    QVERIFY(run);
    (*run)->wait();
    QCOMPARE(Scripted::lastToken, kToken);
}

QTEST_GUILESS_MAIN(TestRegistration)

}  // namespace test_registration

#include "test_registration.moc"
