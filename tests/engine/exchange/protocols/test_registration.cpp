// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/protocols/registration.h"
#include "engine/run/run.h"
#include "engine/scenario/parser.h"
#include "tests/support/drifting_rig.h"
#include "tests/support/protocol_rig.h"
#include "tests/support/watched_run.h"

#include <QFile>
#include <QTemporaryDir>
#include <QTest>

#include <csignal>
#include <limits>
#include <stdexcept>

#ifdef __linux__
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>
#endif

namespace test_registration {

using namespace gossip;
using namespace gossip::test;

namespace {

using Hook = std::function<void(Worker&)>;

/// A protocol that does after each step whatever the test wants.
struct Scripted : Protocol {
    static inline Hook script;
    static inline std::uint32_t lastToken = 0;
    static inline int lastTau = 0;
    static inline bool mixesOnArrival = false;

    struct Options {
        int tau = 7;
        void describe(OptionKeys& keys) { keys.add(tau, localStepsKey()); }
    };
    explicit Scripted(const Options& options) { lastTau = options.tau; }

    void afterStep(Worker& worker) override { script(worker); }
    void receive(Worker& worker, Message message) override
    {
        if (mixesOnArrival) {
            worker.mix(message, 0.5);
        }
    }
    void handle(Worker&, const Notice& notice) override { lastToken = notice.token; }
    void serialize(Archive&) override {}
};

/// Pushes around a ring. Its author has thought of nothing else.
struct Unfinished : Protocol {
    std::vector<Message> inbox;

    void beforeStep(Worker& worker) override
    {
        for (Message& message : std::exchange(inbox, {})) {
            worker.mix(message, 0.5);
        }
    }
    void afterStep(Worker& worker) override
    {
        worker.send({.to = (worker.id() + 1) % worker.workers(), .values = worker.parameters()});
    }
    void receive(Worker&, Message message) override { inbox.push_back(std::move(message)); }
};

/// The least that compiles.
struct Minimal : Unfinished {
    void serialize(Archive& archive) override { archive(inbox); }
};

template <class T>
constexpr bool kShowsItsValues = requires(T message)
{
    message.parameters;
};

static_assert(std::is_abstract_v<Unfinished>, "A protocol must not be able to omit serialize().");
static_assert(kShowsItsValues<RoutedMessage> && !kShowsItsValues<Message>, "Protocols read values through the Worker.");

ProtocolEntry entryOf(const std::string& id)
{
    return makeEntry<Scripted>({.id = id, .label = "Scripted"});
}

#ifdef __linux__
void runScript(const Hook& script)
{
    Scripted::script = script;
    SerialRig rig(scenarioOf("scripted", {}, Workload::averaging, 1));
    for (int round = 0; round < 3; ++round) {
        rig.serial.round(nullptr);
    }
}

/// Runs the script with so much latency that messages arrive in the middle of steps.
void runScriptWithLatency(const Hook& script)
{
    Scripted::script = script;
    const DriftingRig rig({"protocol.id=scripted", "network.latency_ms=3"});
}

/// Runs the script in a child process and returns true if that aborts.
bool aborts(const Hook& script, void (*run)(const Hook&) = runScript)
{
    const pid_t child = fork();
    if (child == 0) {
        prctl(PR_SET_DUMPABLE, 0);
        std::signal(SIGABRT, SIG_DFL);  // Qt Test's handler would start a debugger.
        run(script);
        _exit(0);
    }
    int status = 0;
    return waitpid(child, &status, 0) == child && WIFSIGNALED(status) && WTERMSIG(status) == SIGABRT;
}
#endif

}  // namespace

/// Protocols from outside the engine: their registration, and the checks on what they ask of the engine.
class TestRegistration : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void scenariosCanNameARegisteredProtocol();
    void theCatalogClosesWhenItIsRead();
    void invalidMessagesAndReplicasAbort();
    void mixingDuringAStepAborts();
    void theLargestTimerTokenComesBack();
    void mixingRecordsStaleness();
    void aRejoiningWorkerIsAnswered();
    void keptMessagesSurviveACheckpoint();
    void anyArrayCanBeTheGradientPoint();
    void anExceptionFailsTheRunWhichCanBeResumed();
};

/// Tests the refusals too, because here the catalog is still open and cannot be their reason.
void TestRegistration::initTestCase()
{
    QVERIFY(registerProtocol(makeEntry<Minimal>({.id = "minimal", .label = "Minimal"})));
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
    QVERIFY(refuses([](ProtocolEntry& e) { e.info.parameters.push_back(e.info.parameters[0]); }));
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
    QVERIFY(!parseScenario(json, {"protocol.tau=2.5"}));
    QVERIFY(makeProtocol(parseScenario(json, {"protocol.tau=3"})->protocol, 2));
    QCOMPARE(Scripted::lastTau, 3);
}

void TestRegistration::theCatalogClosesWhenItIsRead()
{
    const ProtocolInfo* before = findProtocol("gosgd");
    QVERIFY(!registerProtocol(entryOf("late")));
    QVERIFY(findProtocol("late") == nullptr);
    QCOMPARE(findProtocol("gosgd"), before);
}

void TestRegistration::invalidMessagesAndReplicasAbort()
{
#ifdef __linux__
    const auto sendsOneValue = [](OutgoingMessage message) -> Hook {
        return [message](Worker& worker) mutable {
            message.values = worker.parameters().first(1);
            worker.send(message);
        };
    };
    constexpr MessageContent kPart = MessageContent::part;
    const std::size_t size = SerialRig(scenarioOf("scripted", {}, Workload::averaging, 1)).work->parameterCount();
    QVERIFY(!aborts(sendsOneValue({.to = kWorkers - 1, .content = kPart, .offset = size - 1})));
    QVERIFY(aborts(sendsOneValue({.to = kWorkers, .content = kPart})));
    QVERIFY(aborts(sendsOneValue({.to = -1, .content = kPart})));
    QVERIFY(aborts(sendsOneValue({.content = kPart, .offset = size})));
    QVERIFY(aborts(sendsOneValue({.content = kPart, .offset = std::numeric_limits<std::size_t>::max()})));
    QVERIFY(aborts(sendsOneValue({.content = MessageContent::model})));
    QVERIFY(aborts(sendsOneValue({.content = kPart, .mergePolicy = MergePolicy::bySum})));
    QVERIFY(aborts(sendsOneValue({.content = kPart, .header = RoundHeader<kPart>()})));  // It has no Headers.
    QVERIFY(aborts([](Worker& worker) { (void)worker.canReach(kWorkers); }));
    QVERIFY(aborts([](Worker& worker) { worker.recordMix(kWorkers, 0, 0.5); }));
    QVERIFY(aborts([](Worker& worker) { worker.setGradientPoint(worker.parameters().first(1)); }));
#else
    QSKIP("This needs fork().");
#endif
}

void TestRegistration::theLargestTimerTokenComesBack()
{
    constexpr std::uint32_t kToken = std::numeric_limits<std::uint32_t>::max();
    Scripted::script = [](Worker& worker) { worker.startTimer(0.0, kToken); };
    const Result<Scenario> scenario = parseScenario(R"({"schema_version": 1, "workload": "averaging",
        "clock": "simulated", "protocol": {"id": "scripted"}, "stop": {"steps": 40}})");
    QVERIFY(scenario);
    const auto run = Run::start(*scenario, nullptr, {});
    QVERIFY(run);
    (*run)->wait();
    QCOMPARE(Scripted::lastToken, kToken);
}

void TestRegistration::mixingRecordsStaleness()
{
    // A step takes 10 ms, so a model is mixed in three steps after it was sent.
    DriftingRig rig({"protocol.id=minimal", "network.latency_ms=25"});
    QCOMPARE(rig.simulated.group().snapshot(1.0).metrics.stalenessMean.value_or(0.0), 3.0);
}

void TestRegistration::aRejoiningWorkerIsAnswered()
{
    Scripted::script = [](Worker&) {};
    const DriftingRig rig({"workload=averaging", "protocol.id=scripted", "workers.count=2",
                           R"(faults=[{"kind": "crash", "workers": [1], "at_s": 0.2, "for_s": 0.3}])"});
    QVERIFY(rig.held[1].front() != rig.held[0].front());
    QVERIFY(rig.held[1].back() == rig.held[0].front());
}

void TestRegistration::keptMessagesSurviveACheckpoint()
{
    SerialRig rig(scenarioOf("minimal", {}, Workload::randomWalk, 1));
    rig.serial.round(nullptr);
    const std::string saved = toBytes(rig.serial);
    SerialRig again(rig.scenario);
    Archive archive = Archive::forLoading(saved);
    archive(again.serial);
    QVERIFY(archive.end());
    rig.serial.round(nullptr);
    again.serial.round(nullptr);
    QVERIFY(models(again) == models(rig));
}

/// The kernels of this network need aligned parameters.
void TestRegistration::anyArrayCanBeTheGradientPoint()
{
    const auto lossWith = [](const Hook& script) {
        Scripted::script = script;
        const auto run = startRun(scenarioFrom(R"({"clock": "simulated", "dataset": {"id": "digits"},
            "model": {"id": "compact-cnn"}, "workers": {"count": 1}, "protocol": {"id": "scripted"},
            "stop": {"steps": 4}})",
                                               {}));
        run->wait();
        return run->evaluate({})->loss;
    };
    const auto unalignedCopyTimes = [](float factor) -> Hook {
        return [factor](Worker& worker) {
            std::vector<float> memory(worker.parameters().size() + 1);
            const std::span<float> point = std::span(memory).subspan(1);
            addScaled(point, worker.parameters(), factor);
            worker.setGradientPoint(point);
        };
    };
    const double plain = lossWith([](Worker&) {});
    QCOMPARE(lossWith(unalignedCopyTimes(1.0F)), plain);
    QVERIFY(lossWith(unalignedCopyTimes(0.5F)) != plain);
}

void TestRegistration::anExceptionFailsTheRunWhichCanBeResumed()
{
    for (const std::string clock : {"simulated", "live"}) {
        const QTemporaryDir parent;
        RunOptions options{.folder = parent.filePath("run").toStdString(), .threads = 2};
        const auto runTo = [&](int steps) {
            const Scenario scenario = scenarioFrom(R"({"schema_version": 1, "workload": "averaging",
                "protocol": {"id": "scripted"}, "workers": {"count": 4, "step_ms": 1}})",
                                                   {"clock=" + clock, "stop.steps=" + std::to_string(steps)});
            return Run::start(scenario, nullptr, options);
        };
        Scripted::script = [](Worker&) {};
        QCOMPARE((*runTo(40))->wait().outcome, RunState::finished);
        options.resume = true;

        Scripted::script = [](Worker&) { throw std::bad_alloc(); };
        const auto outOfMemory = runTo(80);
        QCOMPARE((*outOfMemory)->wait().outcome, RunState::failed);
        QCOMPARE((*outOfMemory)->wait().failure, FailureKind::memory);

        Scripted::script = [](Worker&) { throw std::out_of_range("no such peer"); };
        QVERIFY((*runTo(80))->wait().reason.str().ends_with("no such peer"));
        QFile log(parent.filePath("run/log.jsonl"));
        QVERIFY(log.open(QIODevice::ReadOnly));
        QVERIFY(log.readAll().contains("no such peer"));

        Scripted::script = [](Worker&) {};
        QCOMPARE((*runTo(80))->wait().final.metrics.steps, 80U);
    }
}

void TestRegistration::mixingDuringAStepAborts()
{
#ifdef __linux__
    for (const bool mixes : {false, true}) {
        const auto push = [mixes](Worker& worker) {
            Scripted::mixesOnArrival = mixes;
            worker.send({.to = (worker.id() + 1) % worker.workers(), .values = worker.parameters()});
        };
        QCOMPARE(aborts(push, runScriptWithLatency), mixes);
    }
#else
    QSKIP("This needs fork().");
#endif
}

QTEST_GUILESS_MAIN(TestRegistration)

}  // namespace test_registration

#include "test_registration.moc"
