// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/import/import.h"
#include "engine/run/scenario/parser.h"
#include "engine/run/scenario/provenance.h"

#include <QTemporaryDir>
#include <QtTest>

#include <algorithm>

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

std::string replaced(std::string text, const std::string& from, const std::string& to)
{
    const std::size_t at = text.find(from);
    return at == std::string::npos ? std::string() : text.replace(at, from.size(), to);
}

}  // namespace

/// Tests embedding a scenario in exported files and reading it back.
class TestProvenance : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void scenarioComesBackUnchanged();
    void textCanBeEmbeddedInAnyFormat();
    void aUserDatasetIsFoundFromAnotherFolder();
    void changesAreReported_data();
    void changesAreReported();
    void newerVersionsAreReported();
    void provenanceIsFoundAtAnyOffset_data();
    void provenanceIsFoundAtAnyOffset();
    void otherTextsAreRefused_data();
    void otherTextsAreRefused();
};

void TestProvenance::scenarioComesBackUnchanged()
{
    const auto found = readProvenance(provenanceJson(someScenario(), "/tmp"), "/tmp");
    QVERIFY2(found, found ? "" : found.error().str().c_str());
    QCOMPARE(toJson(found->scenario), toJson(someScenario()));
    QVERIFY(found->state == Provenance::State::unchanged);
    QVERIFY(!provenanceWarning(*found));
}

void TestProvenance::textCanBeEmbeddedInAnyFormat()
{
    const std::string text = provenanceJson(someScenario(), "/tmp");
    QVERIFY(text.starts_with("{\"gossiplab\":"));
    QVERIFY(std::all_of(text.begin(), text.end(), [](char c) { return c >= ' ' && c < 127; }));
    QCOMPARE(text.find_first_of("<>&"), std::string::npos);
    QVERIFY(provenanceXmp(text).find(text) != std::string::npos);
}

void TestProvenance::aUserDatasetIsFoundFromAnotherFolder()
{
    Scenario scenario = someScenario();
    scenario.dataset.path = "/data/here/images";
    const std::string text = provenanceJson(scenario, "/data/here");
    QCOMPARE(text.find("/data/here"), std::string::npos);
    const auto found = readProvenance(text, "/elsewhere");
    QVERIFY(bool(found));
    QCOMPARE(found->scenario.dataset.path, std::string("/elsewhere/images"));
}

void TestProvenance::changesAreReported_data()
{
    QTest::addColumn<QString>("from");
    QTest::addColumn<QString>("to");
    QTest::newRow("seed") << "\"seed\":7"
                          << "\"seed\":8";
    QTest::newRow("fault") << "\"at_s\":1.5"
                           << "\"at_s\":2.5";
    QTest::newRow("version") << "{\"gossiplab\":\""
                             << "{\"gossiplab\":\"0.0.";
    QTest::newRow("checksum") << "\"checksum\":\""
                              << "\"checksum\":\"0";
}

void TestProvenance::changesAreReported()
{
    QFETCH(QString, from);
    QFETCH(QString, to);
    const std::string text = replaced(provenanceJson(someScenario(), "/tmp"), from.toStdString(), to.toStdString());
    const auto found = readProvenance(text, "/tmp");
    QVERIFY2(found, found ? "" : found.error().str().c_str());
    QVERIFY(found->state == Provenance::State::changed);
    QVERIFY(provenanceWarning(*found)->str().find("modified") != std::string::npos);
}

void TestProvenance::newerVersionsAreReported()
{
    const std::string newer =
        replaced(replaced(provenanceJson(someScenario(), "/tmp"), "{\"gossiplab\":\"", "{\"gossiplab\":\"99."),
                 "{\"schema_version\"", "{\"of_tomorrow\":1,\"schema_version\"");
    const auto found = readProvenance(newer, "/tmp");
    QVERIFY(!found);
    QVERIFY2(found.error().str().find("newer") != std::string::npos, found.error().str().c_str());
}

void TestProvenance::provenanceIsFoundAtAnyOffset_data()
{
    QTest::addColumn<int>("before");
    QTest::addColumn<bool>("quoted");
    constexpr int kMebibyte = 1 << 20;  // Files are read in chunks of this size.
    for (const int before : {0, kMebibyte - 5, kMebibyte, 3 * kMebibyte - 900}) {
        QTest::addRow("behind %d bytes", before) << before << false;
        QTest::addRow("inside JSON behind %d bytes", before) << before << true;
    }
}

void TestProvenance::provenanceIsFoundAtAnyOffset()
{
    QFETCH(int, before);
    QFETCH(bool, quoted);
    const QTemporaryDir folder;
    QFile file(folder.filePath(QStringLiteral("report.pdf")));
    QByteArray document = QByteArray::fromStdString(provenanceJson(someScenario(), folder.path().toStdString()));
    if (quoted) {
        document = '"' + document.replace('\\', "\\\\").replace('"', "\\\"") + '"';
    }
    QVERIFY(file.open(QIODevice::WriteOnly));
    file.write(QByteArray(before, '{') + document + QByteArray(100'000, '}'));
    file.close();
    const auto found = provenanceOf(file.fileName().toStdString());
    QVERIFY2(found, found ? "" : found.error().str().c_str());
    QVERIFY(found->state == Provenance::State::unchanged);
    QCOMPARE(toJson(found->scenario), toJson(someScenario()));
}

void TestProvenance::otherTextsAreRefused_data()
{
    QTest::addColumn<QByteArray>("text");
    QTest::newRow("empty") << QByteArray();
    QTest::newRow("blanks") << QByteArray(" \n ");
    QTest::newRow("cut off") << QByteArray(R"({"gossiplab":"0.2.0","checksum":"0)");
    QTest::newRow("no scenario") << QByteArray(R"({"gossiplab":"0.2.0","checksum":"00000000","scenario":})");
    QTest::newRow("another key") << QByteArray(R"({"gossiplab":"0.2.0","checksum":"00000000","secnario":{}})");
    QTest::newRow("long version") << "{\"gossiplab\":\"" + QByteArray(100'000, '1') +
                                         R"(","checksum":"","scenario":{}})";
    QTest::newRow("deep") << R"({"gossiplab":"0.2.0","checksum":"00000000","scenario":)" + QByteArray(900'000, '[') +
                                 "}";
    QTest::newRow("endless") << R"({"gossiplab":"0.2.0","checksum":"00000000","scenario":)" +
                                    QByteArray(5'000'000, ' ') + "}";
}

void TestProvenance::otherTextsAreRefused()
{
    QFETCH(QByteArray, text);
    const auto found = readProvenance({text.constData(), std::size_t(text.size())}, "/tmp");
    QVERIFY(!found);
    QVERIFY(found.error().str().size() < 500);
}

QTEST_GUILESS_MAIN(TestProvenance)

}  // namespace test_provenance

#include "test_provenance.moc"
