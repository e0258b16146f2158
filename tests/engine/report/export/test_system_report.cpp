// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/report/export/support_report.h"
#include "engine/run/scenario/parser.h"

#include <QtTest>
#include <nlohmann/json.hpp>

namespace test_system_report {

using namespace gossip;

/// Tests the system report, which lists versions, the computer, settings and recent messages.
class TestSystemReport : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void listsVersionsHardwareSettingsAndNewestMessages();
    void noPathIsRevealed();
};

void TestSystemReport::listsVersionsHardwareSettingsAndNewestMessages()
{
    const QTemporaryDir folder;
    QFile log(folder.filePath(QStringLiteral("log.jsonl")));
    QVERIFY(log.open(QIODevice::WriteOnly));
    for (int line = 0; line < 100; ++line) {
        log.write("{\"line\":" + QByteArray::number(line) + "}\n");
    }
    log.close();
    Scenario scenario;
    scenario.seed = 4711;
    const QString text =
        QString::fromStdString(supportReportText({.folder = folder.path().toStdString(), .scenario = scenario}));
    for (const char* part :
         {"oneDNN", "TBB", "System: ", " core", "Memory: ", " GB free", "{\"line\":70}", "{\"line\":99}"}) {
        QVERIFY2(text.contains(QLatin1String(part)), qPrintable(text));
    }
    QVERIFY(!text.contains(QStringLiteral("{\"line\":69}")));
    const QString json = text.section(QStringLiteral("Scenario: "), 1);
    QCOMPARE(parseScenario(json.toStdString())->seed, std::uint64_t(4711));
    QVERIFY(!supportReportText({}).empty());
    QVERIFY(log.resize(0));
    QVERIFY(supportReportText({.folder = folder.path().toStdString()}).find("Log") == std::string::npos);
}

void TestSystemReport::noPathIsRevealed()
{
    const QTemporaryDir base(QDir::tempPath() + QStringLiteral("/Taro, secret plan (2)-XXXXXX"));
    const QString folder = base.filePath(QStringLiteral("our runs/run-1"));
    QVERIFY(QDir().mkpath(folder));
    QFile log(folder + QStringLiteral("/log.jsonl"));
    QVERIFY(log.open(QIODevice::WriteOnly));
    const QByteArray path = base.path().toUtf8();
    log.write("{\"reason\":\"" + folder.toUtf8() + "/metrics.csv: No space left\"}\n");
    log.write("{\"reason\":\"Cannot read " + path + "/line 3/parts\"}\n");
    log.write("{\"reason\":\"~/hidden/old.csv: gone; see /srv/hidden place/new.csv\"}\n");
    log.close();
    Scenario scenario;
    scenario.dataset.path = base.filePath(QStringLiteral("line 3/parts")).toStdString();
    scenario.dataset.import.exclude = {"NG/hidden-face.png"};
    const QString text =
        QString::fromStdString(supportReportText({.folder = folder.toStdString(), .scenario = scenario}));
    for (const char* secret : {"Taro", "secret", "our runs", "line 3", "hidden", "srv", "home", "~"}) {
        QVERIFY2(!text.contains(QLatin1String(secret)), qPrintable(text));
    }
    for (const char* left : {"run-1/metrics.csv: No space left", "Cannot read parts", "old.csv: gone; see new.csv",
                             "\"path\":\"parts\""}) {
        QVERIFY2(text.contains(QLatin1String(left)), qPrintable(text));
    }
}

QTEST_GUILESS_MAIN(TestSystemReport)

}  // namespace test_system_report

#include "test_system_report.moc"
