// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/scenario/parser.h"
#include "engine/scenario/provenance.h"

#include <QtTest>

#include <algorithm>
#include <filesystem>

namespace test_provenance {

using namespace gossip;

namespace {

Scenario someScenario()
{
    Result<Scenario> scenario = parseScenario(
        R"({"schema_version": 1, "seed": 7, "workers": {"count": 4, "groups": {"B": [0, 1], "A": [2, 3]}}})",
        {"name=<検査> & more", R"(faults=[{"at_s": 1.5, "kind": "crash", "workers": [2]}])"});
    if (!scenario) {
        qFatal("%s", scenario.error().str().c_str());
    }
    return *scenario;
}

}  // namespace

/// Tests embedding a scenario in exported files and reading it back.
class TestProvenance : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void scenarioComesBackUnchanged();
    void textCanBeEmbeddedInAnyFormat();
    void pathsAreRelativeToTheFile();
    void otherTextsAreRefused_data();
    void otherTextsAreRefused();
};

void TestProvenance::scenarioComesBackUnchanged()
{
    QCOMPARE(toJson(scenarioInProvenance(provenanceJson(someScenario(), "/tmp")).value()), toJson(someScenario()));
}

void TestProvenance::textCanBeEmbeddedInAnyFormat()
{
    const std::string text = provenanceJson(someScenario(), "/tmp");
    QVERIFY(text.starts_with("{\"gossiplab\":"));
    QVERIFY(std::all_of(text.begin(), text.end(), [](char c) { return c >= ' ' && c < 127; }));
    QCOMPARE(text.find_first_of("<>&"), std::string::npos);
    QVERIFY(provenanceXmp(text).find(text) != std::string::npos);
}

void TestProvenance::pathsAreRelativeToTheFile()
{
    Scenario scenario = someScenario();
    scenario.dataset.path = std::filesystem::absolute("/data/here/images").generic_string();
    const std::string text = provenanceJson(scenario, "/data/here");
    QCOMPARE(text.find("/data/here"), std::string::npos);
    QCOMPARE(scenarioInProvenance(text).value().dataset.path, std::string("images"));
}

void TestProvenance::otherTextsAreRefused_data()
{
    QTest::addColumn<QByteArray>("text");
    QTest::newRow("empty") << QByteArray();
    QTest::newRow("blanks") << QByteArray(" \n ");
    QTest::newRow("cut off") << QByteArray(R"({"gossiplab":"0.2.0","checksum":"0)");
    QTest::newRow("no scenario") << QByteArray(R"({"gossiplab":"0.2.0","scenario":})");
    QTest::newRow("another key") << QByteArray(R"({"gossiplab":"0.2.0","secnario":{}})");
    QTest::newRow("deep") << R"({"gossiplab":"0.2.0","scenario":)" + QByteArray(900'000, '[') + "}";
    QTest::newRow("endless") << R"({"gossiplab":"0.2.0","scenario":)" + QByteArray(5'000'000, ' ') + "}";
}

void TestProvenance::otherTextsAreRefused()
{
    QFETCH(QByteArray, text);
    QVERIFY(!scenarioInProvenance(text.toStdString()));
}

QTEST_GUILESS_MAIN(TestProvenance)

}  // namespace test_provenance

#include "test_provenance.moc"
