// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/comparisons.h"
#include "tests/support/programs.h"

#include <QFileInfo>
#include <QJsonArray>
#include <QJsonDocument>
#include <QTemporaryDir>
#include <QtTest>

#include <array>
#include <random>

namespace test_cli_study {

using namespace gossip::test;

/// Tests the `gossiplab-cli study` command on a table from three plants, each of which has seen another kind of defect.
class TestCliStudy : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void theAnswerNamesTheSitesAndCountsTheTraffic();
    void theFolderIsPrintedAgainAndEqualsItsJson();
    void processesThatShareItWriteTheSameFiles();
    void itsRunsAreExportedAsCsv();
    void theRecommendedModelIsExported();
    void withoutARecommendationTheUserChoosesTheModel();
    void pricesAreStoredWithTheStudy();
    void aFinishedStudyCannotBeChanged();

private:
    QTemporaryDir m_folder;
    QString m_table = m_folder.filePath("parts.csv");
    QString m_study = m_folder.filePath("study");
    QString m_answer;
};

void TestCliStudy::initTestCase()
{
    QFile file(m_table);
    QVERIFY(file.open(QIODevice::WriteOnly));
    file.write("site,width,height,depth,label\n");
    const QByteArrayList defects{"wide", "tall", "deep"};
    std::mt19937 random(1);
    std::normal_distribution noise;
    for (int row = 0; row < 900; ++row) {
        const int site = row % 3;
        const bool isGood = row / 3 % 2 == 0;
        QByteArrayList cells{"plant " + QByteArray(1, char('A' + site))};
        for (int column = 0; column < 3; ++column) {
            cells << QByteArray::number(noise(random) + (!isGood && column == site ? 5.0 : 0.0));
        }
        file.write(cells.join(',') + ',' + (isGood ? "good" : defects[site]) + '\n');
    }
    file.close();
    const Ended ended = cli({"study", m_table, "--set", "stop.steps=900", "--out", m_study, "--quiet"});
    QVERIFY2(ended.code == 0, qPrintable(ended.err));
    m_answer = ended.out;
}

void TestCliStudy::theAnswerNamesTheSitesAndCountsTheTraffic()
{
    QVERIFY2(m_answer.simplified().contains("plant C"), qPrintable(m_answer));
    QCOMPARE(jsonFile(m_study + "/study.json")["recommendation"].toString(), "together-if-defects-spread");

    const QJsonObject arms = jsonFile(m_study + "/study.json")["arms"].toObject();
    const auto bytesOf = [&arms](const char* arm) { return arms[arm]["bytes_sent"].toDouble(); };
    QCOMPARE(bytesOf("local"), 0.0);
    // The test rows are not uploaded.
    const auto tableBytes = double(QFileInfo(m_table).size());
    QVERIFY(bytesOf("centralized") > 0.6 * tableBytes && bytesOf("centralized") < tableBytes);
    QVERIFY(bytesOf("gossip") > bytesOf("centralized"));
}

void TestCliStudy::theFolderIsPrintedAgainAndEqualsItsJson()
{
    QCOMPARE(cli({"study", m_study}).out, m_answer);
    QCOMPARE(cli({"study", m_study, "--resume", "--quiet"}).out, m_answer);
    QCOMPARE(cli({"study", m_study, "--json"}).out.toUtf8(), contentOf(m_study + "/study.json"));
    QCOMPARE(jsonFile(m_study + "/study.json")["seeds"].toArray(), (QJsonArray{1, 2, 3, 4, 5}));
}

void TestCliStudy::processesThatShareItWriteTheSameFiles()
{
    const QString shared = m_folder.filePath("shared");
    std::array<QProcess, 3> processes;
    for (QProcess& process : processes) {
        process.start(program(), {"study", m_table, "--set", "stop.steps=900", "--out", shared, "--jobs", "1"});
    }
    for (QProcess& process : processes) {
        QTRY_VERIFY_WITH_TIMEOUT(process.state() == QProcess::NotRunning, kProgramTimeoutMs);
        QVERIFY2(process.exitCode() == 0, process.readAllStandardError().constData());
    }
    QVERIFY(resultFiles(shared).contains("study.csv") && resultFiles(shared).contains("study.json"));
    QCOMPARE(resultFiles(shared), resultFiles(m_study));
}

void TestCliStudy::itsRunsAreExportedAsCsv()
{
    const QString table = m_folder.filePath("exported.csv");
    QCOMPARE(cli({"export", m_study, table}).code, 0);
    QVERIFY(contentOf(table).count('\n') > 3);
    QCOMPARE(contentOf(table), contentOf(m_study + "/study.csv"));
}

void TestCliStudy::theRecommendedModelIsExported()
{
    const QString model = m_folder.filePath("model.onnx");
    QCOMPARE(cli({"export", m_study, model}).out, model + '\n');
    const QByteArray recommended = contentOf(model);
    QCOMPARE(cli({"export", m_study, model, "--model", "together"}).code, 0);
    QCOMPARE(contentOf(model), recommended);

    QCOMPARE(cli({"export", m_study, model, "--threshold", "25%"}).code, 0);
    const Ended predicted = cli({"predict", model, m_table, "--json"});
    QCOMPARE(QJsonDocument::fromJson(predicted.out.toUtf8())["threshold"].toDouble(), 0.25);
    QCOMPARE(cli({"export", m_study, model, "--model", "best"}).code, 2);
    QCOMPARE(cli({"export", m_study, m_folder.filePath("runs.csv"), "--threshold", "25%"}).code, 2);
}

void TestCliStudy::withoutARecommendationTheUserChoosesTheModel()
{
    const QString folder = m_folder.filePath("unusable");
    const QString model = m_folder.filePath("unusable.onnx");
    // Without these columns, most defects look like good parts.
    QCOMPARE(cli({"study", m_table, "--set", "stop.steps=90", "--set", "dataset.import.leave_out=[width,height]",
                  "--out", folder, "--quiet"})
                 .code,
             0);
    const Ended refused = cli({"export", folder, model});
    QVERIFY2(refused.code == 2 && refused.err.contains("--model"), qPrintable(refused.err));
    QCOMPARE(cli({"export", folder, model, "--model", "centralized"}).code, 0);
}

void TestCliStudy::pricesAreStoredWithTheStudy()
{
    QFile prices(m_folder.filePath("prices.json"));
    QVERIFY(prices.open(QIODevice::WriteOnly));
    prices.write(R"({"parts_per_month": 1000, "defect_rate_percent": 1, "missed_defect_cost": 5000,
                     "false_alarm_cost": 100})");
    prices.close();
    const Ended priced = cli({"study", m_study, "--prices", prices.fileName()});
    QVERIFY2(priced.code == 0, qPrintable(priced.err));
    QVERIFY2(priced.out.contains("¥") && !m_answer.contains("¥"), qPrintable(priced.out));
    QCOMPARE(cli({"study", m_study}).out, priced.out);
}

void TestCliStudy::aFinishedStudyCannotBeChanged()
{
    const QByteArray before = contentOf(m_study + "/study.json");
    QCOMPARE(cli({"study", m_study, "--seeds", "1-5"}).code, 2);
    QCOMPARE(cli({"study", m_table, "--out", m_study}).code, 2);
    QCOMPARE(cli({"study", m_table, "--resume"}).code, 2);  // It would start over in a new folder.
    QCOMPARE(cli({"study", m_table, "--set", "stop.steps=600", "--out", m_study, "--resume"}).code, 2);
    QCOMPARE(contentOf(m_study + "/study.json"), before);
}

QTEST_GUILESS_MAIN(TestCliStudy)

}  // namespace test_cli_study

#include "test_cli_study.moc"
