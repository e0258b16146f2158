// SPDX-License-Identifier: GPL-3.0-or-later
// Labels: threads
#include "engine/core/checksum.h"
#include "engine/core/platform/system_info.h"
#include "engine/exchange/protocols/rule/rule.h"
#include "engine/exchange/protocols/rule/rule_syntax.h"
#include "engine/remote/session/command_log.h"
#include "engine/remote/session/distribution.h"
#include "engine/run/folder/run_files.h"
#include "tests/support/patience.h"
#include "tests/support/protocol_rig.h"
#include "tests/support/simulated_runs.h"

#include <QDir>
#include <QTest>

namespace test_rule {

using namespace gossip;
using namespace gossip::test;

namespace {

/// Keeps every kind of value, with cycles, shared vectors and holes, and lets all of them affect the model.
const char* const kStatefulRule =
    "t = {far = 1 / 0, [0.5] = 'text'}\n"
    "t.self = t\n"
    "function on_start() t.start = x; same = t.start end\n"
    "function after_step()\n"
    "  t[random(9)] = random() < 0.6 and step or nil\n"
    "  t['k' .. random(5)] = random() < 0.5 or nil\n"
    "  local order = 0\n"
    "  for k, v in pairs(t.self) do order = (order * 3 + (v == true and 1 or 2)) % 97 end\n"
    "  if same == t.start then send(random_neighbor(), x, #t, order) end\n"
    "end\n"
    "function on_receive(j, v, a, b) x = x + (v - x) / (2 + a + b); print(j, a) end\n";

Scenario withRule(Scenario scenario, const std::string& script)
{
    scenario.protocol.id = kRuleId;
    scenario.protocol.script = script;
    scenario.protocol.parameters = {{"probability", scenario.protocol.parameters.at("probability")}};
    return scenario;
}

Scenario smallRule(const std::string& script, int workers = 3, int dimension = 4)
{
    return withRule(vectorScenario(Workload::averaging, workers, dimension, 1.0, 1), script);
}

std::string inHook(const std::string& body)
{
    return "function after_step()\n" + body + "\nend\nfunction on_receive() end";
}

/// Returns the error with which a rule is refused or fails within a few steps.
Error failureOf(const Scenario& scenario)
try {
    if (const std::optional<RuleError> mistake = checkRule(scenario.protocol.script)) {
        return mistake->toError();
    }
    SerialRig rig(scenario);
    for (int round = 0; round < 50; ++round) {
        rig.serial.round(nullptr);
    }
    return error("no failure");
} catch (const ProtocolFailure& failure) {
    return failure.error;
}

std::vector<std::string> printedBy(const Scenario& scenario, int rounds)
{
    SerialRig rig(scenario);
    for (int round = 0; round < rounds; ++round) {
        rig.serial.round(nullptr);
    }
    std::vector<std::string> lines;
    for (const Event& event : rig.listener.events) {
        lines.push_back(event.text);
    }
    return lines;
}

bool load(SerialRig& rig, const std::string& bytes)
{
    Archive archive = Archive::forLoading(bytes);
    archive(rig.serial);
    return bool(archive.end());
}

}  // namespace

/// Tests the protocol that the user writes in Lua. The tests of all protocols run its default text as well.
class TestRule : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void theBundledGoSgdMatchesTheBuiltInProtocol();
    void everyExampleSurvivesFaultsAndHasTheSameCodeInJapanese();
    void theBundledScenariosGiveARuleTheSettingsOfGoSgd();
    void weightThatIsNotSentComesBack();
    void stalenessUsesTheShareThatTheRuleMixesIn();
    void aCrashResetsTheVariables();
    void printShowsValuesAndIsBounded();
    void mistakesAreExplainedAtTheirLine_data();
    void mistakesAreExplainedAtTheirLine();
    void hostileRulesEndSoon_data();
    void hostileRulesEndSoon();
    void aRuleMaySaveItsWorkForRareSteps();
    void aFileMayBeInUtf16();
    void variablesSurviveACheckpoint();
    void aDamagedCheckpointIsRefusedOrHarmless();
    void threadsChangeNeitherResultsNorErrors();
    void aFailureLeavesASummaryWithItsLine();
    void theTextSurvivesAChangeOfProtocolEvenWithErrors();
    void neitherSenderNorReceiverAcceptsARuleForSeveralPcs();
};

void TestRule::theBundledGoSgdMatchesTheBuiltInProtocol()
{
    for (std::uint64_t seed = 1; seed <= 5; ++seed) {
        Scenario scenario = vectorScenario(Workload::averaging, kWorkers, 16, 0.1, seed);
        scenario.network.loss = 0.1;
        SerialRig builtIn(scenario);
        SerialRig rule(withRule(scenario, ruleExamples().front().text));
        for (int round = 0; round < 60; ++round) {
            for (SerialRig* rig : {&builtIn, &rule}) {
                if (round == 10 || round == 20) {
                    rig->serial.applyCommand(
                        faultOf(round == 10 ? InterventionKind::crash : InterventionKind::rejoin, {2}));
                }
                rig->serial.round(nullptr);
            }
            QCOMPARE(rule.group.network().totals().bytes, builtIn.group.network().totals().bytes);
            for (std::size_t worker = 0; worker < kWorkers; ++worker) {
                QVERIFY(squaredDistance(models(rule)[worker], models(builtIn)[worker]) < 1e-8);
            }
            QVERIFY(std::abs(rule.totalWeight() - 1.0) < 1e-12);
        }
        QVERIFY(rule.group.network().totals().delivered > 20);
    }
}

void TestRule::everyExampleSurvivesFaultsAndHasTheSameCodeInJapanese()
{
    const auto codeOf = [](const std::string& text) { return QString::fromStdString(rule::codeOf(text)).simplified(); };
    for (const RuleExample& example : ruleExamples()) {
        QVERIFY2(!checkRule(example.text), example.id.c_str());
        QVERIFY2(!checkRule(example.japaneseText), example.id.c_str());
        QCOMPARE(codeOf(example.japaneseText), codeOf(example.text));
        const Scenario scenario = withRule(vectorScenario(Workload::averaging, kWorkers, 8, 0.3, 2), example.text);
        QCOMPARE(surviveRandomFaults(scenario, 200), QString());
    }
}

/// A rule that is compared with GoSGD would otherwise lose merely because it sends less often.
void TestRule::theBundledScenariosGiveARuleTheSettingsOfGoSgd()
{
    for (const QFileInfo& file : QDir(GOSSIP_SOURCE_DIR "/resources/scenarios").entryInfoList({"*.json"})) {
        const std::string json = contentOf(file.filePath().toStdString()).toStdString();
        const Scenario rule = scenarioFrom(json, {"protocol.id=rule"});
        const Scenario gosgd = scenarioFrom(json, {"protocol.id=gosgd"});
        QVERIFY2(initialExchangeProbability(rule.protocol) == initialExchangeProbability(gosgd.protocol),
                 qPrintable(file.fileName()));
        QVERIFY2(rule.training.learningRate == gosgd.training.learningRate, qPrintable(file.fileName()));
    }
}

void TestRule::weightThatIsNotSentComesBack()
{
    Scenario scenario = smallRule(ruleExamples().front().text, 3, 1000);
    scenario.network.bandwidthMbps = 0.01;
    SerialRig rig(scenario);
    for (int round = 0; round < 1000; ++round) {  // The send windows fill up first.
        rig.serial.round(nullptr);
    }
    QVERIFY(rig.group.network().totals().sent < rig.group.stepsDone() / 2);
    QVERIFY(std::abs(rig.totalWeight() - 1.0) < 1e-12);
}

void TestRule::stalenessUsesTheShareThatTheRuleMixesIn()
{
    const Scenario scenario =
        withRule(simulated(Workload::averaging, 2, 1.0), "function after_step() if id == 0 then send(1, x) end end\n"
                                                         "function on_receive(j, v) x = x + 0.125 * (v - x) end");
    const auto run = startRun(scenario, {.folder = {}, .horizonS = 0.0});
    run->setSingleStepping(true);
    run->setHorizon(1.0);
    RunUpdate update;
    QVERIFY(QTest::qWaitFor([&] { return run->drain(update), !update.delta.mixes.empty(); }, kPatienceMs));
    QVERIFY(std::abs(update.delta.mixes.front().share - 0.125) < 1e-4);
}

void TestRule::aCrashResetsTheVariables()
{
    SerialRig rig(smallRule("n = 0 function on_start() print(id, n, old) end function after_step() n = n + 1 end "
                            "old = false function before_step() old = true end"));
    rig.serial.round(nullptr);
    rig.serial.applyCommand(faultOf(InterventionKind::crash, {1}));
    rig.serial.applyCommand(faultOf(InterventionKind::rejoin, {1}));
    for (int round = 0; round < 5; ++round) {
        rig.serial.round(nullptr);
    }
    QCOMPARE(std::ranges::count(rig.listener.events, "1 0 false", &Event::text), 2);
}

void TestRule::printShowsValuesAndIsBounded()
{
    const std::vector<std::string> expected{"top # 2",
                                            "{[0.5] = 1, [1] = 7, [a] = table} nil 0.333333 (0, 0, 0, …) -1"};
    QCOMPARE(printedBy(smallRule("print('top #', #{1, 2}) -- #\n" +
                                     inHook("print({7, a = {}, [0.5] = 1}, nil, 1 / 3, x - x, -#{1})"),
                                 1),
                       1),
             expected);
    const std::vector<std::string> flood = printedBy(
        smallRule(inHook("local s = '\\27' for i = 1, 9 do s = s .. s end for i = 1, 30 do print(s) end"), 2), 90);
    QCOMPARE(flood.size(), std::size_t(kMaxPrintedLines));
    QCOMPARE(QString::fromStdString(flood.back()), QString(kMaxPrintedCharacters, QChar(0xFFFD)) + QChar(0x2026));
}

void TestRule::mistakesAreExplainedAtTheirLine_data()
{
    QTest::addColumn<std::string>("script");
    QTest::addColumn<int>("line");
    QTest::addColumn<std::string>("words");
    const auto add = [](const std::string& script, int line, const std::string& words) {
        QTest::newRow(script.c_str()) << script << line << words;
    };
    for (const auto& [body, words] : std::vector<std::pair<std::string, std::string>>{
             {"if p < 1\n  x = x end", "“then” is missing"},
             {"if p = 1 then end", "Write =="},
             {"if p != 1 then end", "~="},
             {"if p > 0 && p < 1 then end", "and, or, not"},
             {"n += 1", "n = n + 1"},
             {"// comment", "two hyphens"},
             {"if p < 1:", "no colons"},
             {"for i = 1, 3\n  x = x end", "A loop is written"},
             {"print(1\nprint(2)", "bracket is not closed"},
             {"x = （x）", "“（”"},
             {"x =\u3000x", "half-width"},
             {"x = 2 x", "“end” is not expected"},
             {"x = x + 1", "cannot combine a vector and a number"},
             {"x = x * x", "dot(u, v)"},
             {"x = 1", "needs a vector"},
             {"x = x / 0", "division by zero"},
             {"x = x * 1e30 * 1e30", "infinite"},
             {"print(x[1])", "single elements"},
             {"if x > 1 then end", "norm(v)"},
             {"if random < p then end", "Add brackets"},
             {"local a; print(a + 1)", "missing (nil). It may be an entry that the table does not have, or a number "
                                       "that was not sent. Look at “a”"},
             {"print(1 % 0)", "divided by zero"},
             {"print(neighbours())", "“neighbours” has no value"},
             {"print(math.root(2))", "Look at “root”"},
             {"for j in neighbors() do end", "pairs(t)"},
             {"step = 1", "already taken"},
             {"X = x / 2", "lowercase"},
             {"send(neighbors()[0], x)", "start at 1"},
             {"w = 1", "at the top"},
             {"send(id, x)", "not one of its neighbors"},
             {"send(1, x, 1, 2, 3)", "two more numbers"},
             {"t = {function() end}", "cannot hold a function"},
             {"math.kept = 1", "Only a table"},
             {"_ENV = {}", "not available"},
             {"io.open('file')", "not available"},
             {"os.exit()", "not available"},
             {"load('')", "not available"},
             {"print(('').rep)", "Only a table"},
             {"print(debug)", "has no value"}}) {
        add(inHook(body), body == "x = 2 x" ? 3 : 2, words);
    }
    add("\nfunction after_step()\n  if p > 0 then\nend\n", 2, "“end” is missing");
    add("function after_step()\nend\nend", 3, "one too many");
    add("\nfunction on_recieve() end", 2, "Did you mean “on_receive”");
    add("function update() end", 0, "does nothing");
    add("local n = 0\n" + inHook("n = n + 1"), 2, "“n”, which is “local” further up");
    add("\nlocal function after_step() end", 2, "Remove the word “local”");
    add("\nstart = x", 2, "on_start");
    add("w = 1\n" + inHook("send(random_neighbor(), x)"), 3, "send(j, x, w)");
    add("function after_step() send(random_neighbor(), x) end", 0, "no function on_receive");
    add("\n\x1bLua", 2, "control character");
}

void TestRule::mistakesAreExplainedAtTheirLine()
{
    QFETCH(std::string, script);
    QFETCH(int, line);
    QFETCH(std::string, words);
    const Error failure = failureOf(smallRule(script));
    QVERIFY2(failure.str().find(words) != std::string::npos, failure.str().c_str());
    QCOMPARE(failure.kind, FailureKind::rule);
    QCOMPARE(failure.ruleLine, line);
}

void TestRule::hostileRulesEndSoon_data()
{
    QTest::addColumn<std::string>("script");
    QTest::addColumn<int>("workers");
    QTest::addColumn<int>("dimension");
    QTest::addColumn<std::string>("words");
    const auto add = [](const char* name, const std::string& script, int workers, int dimension, const char* words) {
        QTest::newRow(name) << script << workers << dimension << std::string(words);
    };
    constexpr int kLarge = 1'000'000;
    add("loop", inHook("while true do end"), 3, 4, "too much work");
    add("loop at the top", "\nwhile true do local s = 1.5 .. 2.5 end", 1000, 4, "too much work");
    add("loop on large vectors", inHook("while true do x = -x end"), 2, kLarge, "too much work");
    add("recursion", "\nfunction f() return 1 + f() end f()", 3, 4, "calling itself");
    add("growing arguments", "\nfunction f(...) return f(1, ...) end f()", 3, 4, "too much work");
    add("doubling text", inHook("local s = 'a' while true do s = s .. s end"), 3, 4, "1,000 bytes");
    add("tables", "t = {} " + inHook("for i = 1, 5000 do t = {t} end"), 1000, 4, "memory");
    add("vectors", "t = {} " + inHook("for i = 1, 9 do t[#t + 1] = x end"), 2, kLarge / 10, "memory");
    add("a model per neighbor", "t = {} " + inHook("t[step] = x"), 32, kLarge / 10,
        "32 workers has room for 13 models");
    add("long loop in every step", inHook("for i = 1, 900000 do end"), 8, 4, "work per step");
    add("long loop for every message",
        "function after_step() for i = 1, 128 do send(random_neighbor(), x) end end\n"
        "function on_receive() for i = 1, 900000 do end end",
        8, 4, "work per step");
    add("messages at once", inHook("while true do send(random_neighbor(), x) end"), 3, 4, "128 messages");
    add("messages in all", inHook("for i = 1, 99 do send(random_neighbor(), x) end"), 100, 4, "on their way");
}

void TestRule::hostileRulesEndSoon()
{
    QFETCH(std::string, script);
    QFETCH(int, workers);
    QFETCH(int, dimension);
    QFETCH(std::string, words);
    Scenario scenario = smallRule(script, workers, dimension);
    if (words == "on their way") {
        scenario.network.latencyMs = 60'000.0;
    }
    const double startS = platform::threadCpuSeconds();
    const Error failure = failureOf(scenario);
    qInfo("%.2f CPU seconds", platform::threadCpuSeconds() - startS);
    QVERIFY2(failure.str().find(words) != std::string::npos, failure.str().c_str());
    QCOMPARE(failure.ruleLine, 2);
}

void TestRule::aRuleMaySaveItsWorkForRareSteps()
{
    QCOMPARE(failureOf(smallRule(inHook("if step % 25 == 0 then for i = 1, 900000 do end end"))).str(), "no failure");
}

void TestRule::aFileMayBeInUtf16()
{
    const std::u16string text = u"\uFEFFn = 1 -- \u8AB2\U00020BB7\r\n";
    std::string littleEndian;
    std::string bigEndian;
    for (const char16_t unit : text) {
        littleEndian += {char(unit & 0xFF), char(unit >> 8)};
        bigEndian += {char(unit >> 8), char(unit & 0xFF)};
    }
    QCOMPARE(*scriptFromFile(littleEndian), "n = 1 -- 課𠮷\n");
    QCOMPARE(*scriptFromFile(bigEndian), "n = 1 -- 課𠮷\n");
}

void TestRule::variablesSurviveACheckpoint()
{
    const Scenario scenario = withRule(vectorScenario(Workload::randomWalk, kWorkers, 4, 1.0, 1), kStatefulRule);
    SerialRig whole(scenario);
    RandomStream random(1, RandomPurpose::link, 0);
    for (int round = 0; round < 60; ++round) {
        whole.serial.applyCommand(randomFault(random, true));
        SerialRig resumed(scenario);
        QVERIFY(load(resumed, toBytes(whole.serial)));
        for (SerialRig* rig : {&whole, &resumed}) {
            rig->serial.round(nullptr);
            rig->serial.round(nullptr);
        }
        QVERIFY(toBytes(resumed.serial) == toBytes(whole.serial));
    }
}

void TestRule::aDamagedCheckpointIsRefusedOrHarmless()
{
    const Scenario scenario = smallRule(kStatefulRule, 2);
    SerialRig original(scenario);
    original.serial.round(nullptr);
    original.serial.round(nullptr);
    const std::string saved = toBytes(original.serial);
    int refused = 0;
    for (std::size_t at = 0; at < saved.size() - sizeof(std::uint32_t); ++at) {
        std::string bytes = saved.substr(0, saved.size() - sizeof(std::uint32_t));
        bytes[at] = char(bytes[at] ^ 1);
        const std::uint32_t sum = checksum(bytes);
        SerialRig rig(scenario);
        if (!load(rig, bytes.append(reinterpret_cast<const char*>(&sum), sizeof(sum)))) {
            ++refused;
            continue;
        }
        try {
            rig.serial.round(nullptr);
        } catch (const ProtocolFailure& failure) {  // A variable may have changed its name or its kind.
            QCOMPARE(failure.error.kind, FailureKind::rule);
        }
    }
    QVERIFY(refused > 0);
    QVERIFY(refused < int(saved.size()) - 100);
}

void TestRule::threadsChangeNeitherResultsNorErrors()
{
    const std::string failing = "\nfunction before_step() if step > 40 then print(id) send(id, x) end end";
    const Scenario scenario = withRule(scenarioFrom(kTraining), kStatefulRule + failing);
    const CsvFiles alone = filesOf(scenario, 1);
    QVERIFY(alone.at("events.csv").contains("failed"));
    for (int repetition = 0; repetition < 10; ++repetition) {  // The simulation's time slices end at other places.
        compare(filesOf(scenario, 4), alone);
    }
}

void TestRule::aFailureLeavesASummaryWithItsLine()
{
    for (const char* clock : {"clock=simulated", "clock=live"}) {
        for (const std::string& script :
             {inHook("if step > 5 then print('last') x = nothing end"), "\nn = nothing " + inHook("")}) {
            const QTemporaryDir dir;
            const std::string folder = dir.filePath(QStringLiteral("run")).toStdString();
            const Summary summary =
                startRun(withRule(scenarioFrom(kTraining, {clock}), script), {.folder = folder})->wait();
            QVERIFY2(summary.reason.str().starts_with("Line 2 of the rule: “nothing”"), summary.reason.str().c_str());
            const Result<RunFiles> files = readRunFolder(folder);
            QVERIFY(files);
            QVERIFY(files->summary);
            QCOMPARE(files->summary->failure, FailureKind::rule);
            QCOMPARE(files->summary->ruleLine, 2);
            QCOMPARE(files->scenario.protocol.script, script);
            QCOMPARE(std::ranges::count(files->events, "last", &Event::text) > 0, script.front() != '\n');
        }
    }
}

void TestRule::theTextSurvivesAChangeOfProtocolEvenWithErrors()
{
    QCOMPARE(scenarioFrom(kTraining, {"protocol.id=rule"}).protocol.script, ruleExamples().front().text);
    const std::string unfinished = "function after_step(\n\tx = ";
    const ScenarioDocument other =
        *documentFrom(kTraining, {"protocol.id=rule", "protocol.script=" + unfinished}).with({"protocol.id=gosgd"});
    QVERIFY(other.scenario().protocol.script.empty());
    const Scenario back = scenarioFrom(other.fileText(), {"protocol.id=rule"});
    QCOMPARE(back.protocol.script, unfinished);
    QCOMPARE(startRun(back)->wait().ruleLine, 2);
    QVERIFY(!other.with({"protocol.script=n = 1"}));
}

void TestRule::neitherSenderNorReceiverAcceptsARuleForSeveralPcs()
{
    const Scenario scenario = vectorScenario(Workload::averaging, 2, 4, 1.0, 1);
    const Result<Scenario> refused = makeDistributedScenario(withRule(scenario, "n = 1"), {"a", "b"});
    QVERIFY(!refused);
    QVERIFY(refused.error().str().find("another person's PC") != std::string::npos);

    Scenario shared = *makeDistributedScenario(scenario, {"a", "b"});
    QVERIFY(remote::CommandLog::create(1, {.scenario = toJson(shared)}));
    for (const Clock clock : {Clock::distributed, Clock::live}) {
        shared.clock = clock;
        QVERIFY(!remote::CommandLog::create(1, {.scenario = toJson(withRule(shared, "n = 1"))}));
    }
}

QTEST_GUILESS_MAIN(TestRule)

}  // namespace test_rule

#include "test_rule.moc"
