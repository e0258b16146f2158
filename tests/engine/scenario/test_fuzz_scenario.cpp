// SPDX-License-Identifier: GPL-3.0-or-later
// Labels: fuzz
#include "datasets/import/import.h"
#include "engine/core/spec/scenario.h"
#include "engine/scenario/fields.h"
#include "engine/scenario/parser.h"
#include "tests/support/mutated_json.h"
#include "tests/support/random_scenario.h"
#include "tests/support/run_files.h"

#include <QTest>

namespace test_fuzz_scenario {

using namespace gossip;
using tests::Json;
using tests::mutateBytes;
using tests::mutateStructure;
using tests::oddValue;

namespace {

int rounds()
{
    bool given = false;
    const int wanted = qEnvironmentVariableIntValue("GOSSIP_FUZZ_ROUNDS", &given);
    return given ? wanted : 4000;
}

std::uint64_t firstSeed()
{
    return qEnvironmentVariable("GOSSIP_FUZZ_SEED", QStringLiteral("1")).toULongLong();
}

/// Checks the invariants that hold for any input. Returns the violated one, or an empty string.
std::string violatedInvariant(const Result<Scenario>& result)
{
    if (!result) {
        const QString errorText = QString::fromUtf8(result.error().str().c_str());
        const auto bad = [](QChar c) { return c.category() == QChar::Other_Control; };
        if (errorText.isEmpty() || errorText.size() > 2000 || errorText.toStdString() != result.error().str()) {
            return "the sentence is empty, too long or not UTF-8: " + result.error().str();
        }
        return std::any_of(errorText.begin(), errorText.end(), bad) ? "control characters in: " + result.error().str()
                                                                    : "";
    }
    const std::string written = toJson(*result);
    const Result<Scenario> again = parseScenario(written);
    if (!again) {
        return "what was accepted does not read back: " + again.error().str();
    }
    if (toJson(*again) != written) {
        return "what was accepted reads back as something else";
    }
    const Result<Scenario> checked = checkScenario(*result);
    return checked && toJson(*checked) == written ? "" : "what was accepted does not pass its own check";
}

}  // namespace

/// Fuzzes the scenario parser: a damaged document is rejected or survives a round trip.
class TestFuzzScenario : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void damagedDocumentsAreRefusedOrReadBack();
    void anyOverrideAndAnyFieldIsRefusedOrReadBack();
};

void TestFuzzScenario::damagedDocumentsAreRefusedOrReadBack()
{
    int accepted = 0;
    const int count = rounds();
    for (int i = 0; i < count; ++i) {
        const std::uint64_t seed = firstSeed() + std::uint64_t(i);
        tests::RandomScenario random(seed);
        const Json valid = random.next();
        const std::string text = random.coin() ? mutateStructure(valid, random) : mutateBytes(valid.dump(), random);
        const Result<Scenario> result = parseScenario(text);
        accepted += result ? 1 : 0;
        const std::string wrong = violatedInvariant(result);
        QVERIFY2(wrong.empty(), qPrintable(QStringLiteral("GOSSIP_FUZZ_SEED=%1 GOSSIP_FUZZ_ROUNDS=1: %2\n%3")
                                               .arg(seed)
                                               .arg(QString::fromStdString(wrong), QString::fromUtf8(text.c_str()))));
    }
    qInfo("%d of %d accepted", accepted, count);
    // The test is meaningful only if some documents were accepted and some rejected.
    QVERIFY(count < 100 || (accepted > count / 20 && accepted < count * 19 / 20));
}

void TestFuzzScenario::anyOverrideAndAnyFieldIsRefusedOrReadBack()
{
    const std::vector<FieldInfo>& fields = scenarioFields();
    const int count = rounds();
    int accepted = 0;
    for (int i = 0; i < count; ++i) {
        const std::uint64_t seed = firstSeed() + std::uint64_t(i);
        tests::RandomScenario random(seed);
        const std::string valid = random.next().dump();
        const std::string path = fields[std::size_t(random.integer(0, int(fields.size()) - 1))].path;
        const std::string value = oddValue(random).dump();
        const std::string assignment = random.coin() ? path + "=" + value : mutateBytes(path + "=" + value, random);
        const Result<Scenario> overridden = parseScenario(valid, {assignment});
        std::string wrong = violatedInvariant(overridden);
        Result<Scenario> edited = parseScenario(valid);
        if (const Result<void> set = test::setKey(*edited, path, value); wrong.empty() && set) {
            ++accepted;
            wrong = violatedInvariant(edited);
        }
        QVERIFY2(wrong.empty(),
                 qPrintable(QStringLiteral("GOSSIP_FUZZ_SEED=%1 GOSSIP_FUZZ_ROUNDS=1: %2\n%3")
                                .arg(seed)
                                .arg(QString::fromStdString(wrong), QString::fromUtf8(assignment.c_str()))));
    }
    qInfo("%d of %d accepted", accepted, count);
    QVERIFY(count < 100 || (accepted > count / 20 && accepted < count * 19 / 20));
}

QTEST_GUILESS_MAIN(TestFuzzScenario)

}  // namespace test_fuzz_scenario

#include "test_fuzz_scenario.moc"
