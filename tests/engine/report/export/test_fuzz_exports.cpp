// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/report/export/run_export.h"
#include "engine/run/scenario/provenance.h"
#include "tests/fuzz/fuzzed_set.h"
#include "tests/support/run_files.h"

#include <QTemporaryDir>
#include <QtTest>

namespace test_fuzz_exports {

using namespace gossip;

/// Fuzzes reading exported files with random damage, because they are untrusted input.
class TestFuzzExports : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void damagedFilesYieldAScenarioOrAreRefused_data();
    void damagedFilesYieldAScenarioOrAreRefused();

private:
    [[nodiscard]] std::string at(const char* name) const { return m_dir.filePath(QLatin1String(name)).toStdString(); }
    QTemporaryDir m_dir;
};

namespace {

/// Half of the damage hits the embedded document or its container.
test::DamageStyle styleFor(const QByteArray& whole)
{
    const qsizetype document = std::max<qsizetype>(whole.indexOf("gossiplab"), 0);
    return {.place =
                [document](qsizetype size, const test::Below& below) {
                    return below(2) == 0 ? below(size) : std::min(document + below(2000), size - 1);
                },
            .cut = [](qsizetype size, const test::Below& below) { return below(size); },
            .meanByte = [](const test::Below& below) { return "\"{}\\,:"[below(6)]; },
            .longestInsertion = 40,
            .longestRemoval = 40};
}

void write(const std::string& path, const QByteArray& bytes)
{
    QFile file(QString::fromStdString(path));
    QVERIFY(file.open(QIODevice::WriteOnly));
    QVERIFY(file.write(bytes) == bytes.size());
}

}  // namespace

void TestFuzzExports::initTestCase()
{
    const Scenario scenario = test::scenarioFrom(
        R"({"schema_version": 1, "dataset": {"id": "stripes"}, "model": {"id": "softmax"}, "clock": "simulated",
        "workers": {"count": 3, "step_ms": 10}, "protocol": {"id": "gosgd", "probability": 0.5}, "stop": {"steps": 60},
        "faults": [{"at_s": 0.1, "kind": "crash", "workers": [2], "for_s": 0.05}]})");
    test::startRun(scenario, {.folder = at("run")})->wait();
}

void TestFuzzExports::damagedFilesYieldAScenarioOrAreRefused_data()
{
    QTest::addColumn<QByteArray>("name");
    for (const char* name : {"a.xlsx", "a.safetensors", "a.tfevents"}) {
        QTest::newRow(name) << QByteArray(name);
    }
}

void TestFuzzExports::damagedFilesYieldAScenarioOrAreRefused()
{
    QFETCH(const QByteArray, name);
    const std::string path = at(name.constData());
    QVERIFY(bool(exportFolder(at("run"), path)));
    const QByteArray whole = test::contentOf(path);
    const std::vector<int> seeds = test::fuzzSeeds();
    std::size_t refused = 0;
    for (const int seed : seeds) {
        write(path, test::damaged(whole, styleFor(whole), seed));
        const Result<Provenance> found = provenanceOf(path);
        const std::string sentence = found ? std::string() : found.error().str();
        const bool sound = found ? bool(checkScenario(found->scenario))
                                 : sentence.find(path) != std::string::npos && sentence.find('\n') == std::string::npos;
        QVERIFY2(sound, qPrintable(QStringLiteral("GOSSIP_FUZZ_SEED=%1: %2").arg(seed).arg(sentence.c_str())));
        refused += found ? 0 : 1;
    }
    QVERIFY(seeds.size() == 1 || (refused > seeds.size() / 20 && refused < seeds.size()));
}

QTEST_GUILESS_MAIN(TestFuzzExports)

}  // namespace test_fuzz_exports

#include "test_fuzz_exports.moc"
