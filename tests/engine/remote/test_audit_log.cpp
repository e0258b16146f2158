// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/node/audit_log.h"

#include <QTemporaryDir>
#include <QTest>

#include <filesystem>
#include <fstream>

namespace test_audit_log {

using namespace gossip;
using namespace gossip::remote;

namespace {

std::vector<nlohmann::json> auditLines(const std::string& path)
{
    std::vector<nlohmann::json> lines;
    std::ifstream file(path);
    for (std::string line; std::getline(file, line);) {
        lines.push_back(nlohmann::json::parse(line, nullptr, false));
    }
    return lines;
}

}  // namespace

class TestAuditLog : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void repeatsAreCountedInOneLine()
    {
        const QTemporaryDir folder;
        const std::string path = folder.filePath("audit.jsonl").toStdString();
        std::ofstream(path) << "{\"torn";
        AuditLog log;
        log.record({"B", "10.0.0.2", "models", "received"}, 0.0);
        QVERIFY(log.open(path));
        for (int second = 1; second <= AuditLog::kWindowS; ++second) {
            log.record({"B", "10.0.0.2", "models", "received"}, second);
            log.closeWindows(second);
        }
        const std::vector<nlohmann::json> lines = auditLines(path);
        QCOMPARE(lines.size(), 3U);
        QVERIFY(lines[1]["address"] == "10.0.0.2");
        QVERIFY(!lines[1].contains("repeats"));
        QVERIFY(lines[2]["repeats"] == 600);

        std::filesystem::rename(path, path + ".1");
        QVERIFY(log.write({"B", {}, "start", "accepted"}));
        QCOMPARE(auditLines(path).size(), 1U);
        std::filesystem::remove_all(folder.path().toStdString());
        QVERIFY(!log.write({"B", {}, "start", "accepted"}));
    }

    void aFloodIsCountedAndHidesNothingElse()
    {
        constexpr int kFlood = 3600;  // One request per second for an hour.
        const QTemporaryDir folder;
        const std::string path = folder.filePath("audit.jsonl").toStdString();
        {
            AuditLog log;
            QVERIFY(log.open(path));
            for (int i = 0; i < kFlood; ++i) {
                log.record({"B", {}, "proposal", "refused", {{"run", i}}}, i);
                log.closeWindows(i);
            }
            log.record({"B", {}, "models", "received"}, kFlood);
            log.record({"C", {}, "proposal", "refused"}, kFlood);
        }
        const std::vector<nlohmann::json> lines = auditLines(path);
        QVERIFY(lines.size() < 400);
        int requests = 0;
        int others = 0;
        for (const nlohmann::json& line : lines) {
            requests += line.value("repeats", 1);
            others += line["request"] == "models" || line["sender"] == "C" ? 1 : 0;
        }
        QCOMPARE(requests, kFlood + 2);
        QCOMPARE(others, 2);
    }
};

QTEST_GUILESS_MAIN(TestAuditLog)

}  // namespace test_audit_log

#include "test_audit_log.moc"
