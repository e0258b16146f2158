// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/network/event_format.h"
#include "engine/run/folder/run_log.h"
#include "tests/support/file_size_limit.h"
#include "tests/support/printed_json.h"

#include <QtTest>
#include <nlohmann/json.hpp>

#include <limits>

namespace test_run_log {

using namespace gossip;
using Json = nlohmann::json;

/// Tests a run's log.jsonl.
class TestRunLog : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init() { QVERIFY((m_folder = std::make_unique<QTemporaryDir>())->isValid()); }
    void everyLineHasTimeKindAndValues();
    void anyTextIsOneLineOfJson();
    void theLevelDecidesWhatIsLogged_data();
    void theLevelDecidesWhatIsLogged();
    void reopeningAppends();
    void itsFilesAreBoundedAndTheNewestStays();
    void aFullDiskDropsEntriesSilently();

private:
    [[nodiscard]] std::unique_ptr<RunLog> open(LogLevel level = LogLevel::info) const
    {
        return std::make_unique<RunLog>(m_folder->path().toStdString(), level, "{}");
    }
    /// Parses each line of the log as a JSON document. An invalid line becomes null.
    [[nodiscard]] std::vector<Json> lines(const char* name = "log.jsonl") const
    {
        QFile file(m_folder->filePath(QLatin1String(name)));
        std::vector<Json> found;
        for (const QByteArray& line : file.open(QIODevice::ReadOnly) ? file.readAll().split('\n') : QByteArrayList()) {
            if (!line.isEmpty()) {
                const Json json = Json::parse(line.toStdString(), nullptr, false);
                found.push_back(json.is_discarded() ? Json() : json);
            }
        }
        return found;
    }
    std::unique_ptr<QTemporaryDir> m_folder;
};

void TestRunLog::everyLineHasTimeKindAndValues()
{
    const auto log = open(LogLevel::debug);
    log->add(Event{0.0, EventKind::started, "run", R"({"protocol":"gosgd","seed":7})"});
    log->add(parseEvent(1.5, "partition", "", R"({"groups":[[0,1],[2,3]],"id":4})"));
    log->add(Event{2.0, EventKind::diverged, "3", ""});
    MetricsRow row;
    row.timeS = 2.5;
    log->add(row);  // A row without an evaluation is not logged.
    row.testAccuracy = 0.75;
    row.testLoss = std::numeric_limits<double>::quiet_NaN();
    log->add(row);
    log->add(Event{3.0, EventKind::failed, "run", R"({"by":"divergence"})"});  // Only the summary logs the end.
    Summary summary;
    summary.outcome = RunState::failed;
    summary.failure = FailureKind::diverged;
    summary.reason = {"After %1 steps", {"12"}};
    log->addSummary(summary);

    const std::vector<Json> logEntries = lines();
    QCOMPARE(logEntries.size(), std::size_t(6));
    for (const Json& line : logEntries) {
        const auto at = QDateTime::fromString(QString::fromStdString(line.at("at")), Qt::ISODateWithMs);
        QVERIFY(std::abs(at.msecsTo(QDateTime::currentDateTimeUtc())) < 3'600'000);
    }
    QCOMPARE(logEntries[0].at("what"), Json("program.began"));
    QCOMPARE(logEntries[0].at("scenario"), Json("a3a6bf43"));  // CRC-32 of {}
    QCOMPARE(logEntries[1].at("what"), Json("run.started"));
    QCOMPARE(logEntries[1].at("protocol"), Json("gosgd"));
    QCOMPARE(logEntries[1].at("seed"), Json(7));
    QCOMPARE(logEntries[2].at("what"), Json("fault.partition"));
    QCOMPARE(logEntries[2].at("time_s"), Json(1.5));
    QCOMPARE(logEntries[2].at("groups"), Json::parse("[[0, 1], [2, 3]]"));
    QCOMPARE(logEntries[3].at("what"), Json("worker.diverged"));
    QCOMPARE(logEntries[3].at("subject"), Json("3"));
    QCOMPARE(logEntries[3].at("level"), Json("warning"));
    QCOMPARE(logEntries[4].at("test_accuracy"), Json(0.75));
    QCOMPARE(logEntries[4].at("test_loss"), Json());
    QCOMPARE(logEntries[5].at("what"), Json("run.ended"));
    QCOMPARE(logEntries[5].at("level"), Json("error"));
    QCOMPARE(logEntries[5].at("failure"), Json("diverged"));
    QCOMPARE(logEntries[5].at("reason"), Json("After 12 steps"));
}

void TestRunLog::anyTextIsOneLineOfJson()
{
    const std::string odd = "{} %v \"quoted\"\n\\ \xff 工場";
    open()->add(parseEvent(0.0, odd, odd, odd));
    QCOMPARE(lines().size(), std::size_t(2));
    QVERIFY(lines()[1].at("subject").get<std::string>().starts_with("{} %v \"quoted\"\n\\ "));
}

void TestRunLog::theLevelDecidesWhatIsLogged_data()
{
    QTest::addColumn<int>("level");
    QTest::addColumn<int>("count");
    QTest::newRow("debug") << int(LogLevel::debug) << 5;
    QTest::newRow("info") << int(LogLevel::info) << 4;
    QTest::newRow("warning") << int(LogLevel::warning) << 2;
    QTest::newRow("error") << int(LogLevel::error) << 1;
    QTest::newRow("off") << int(LogLevel::off) << 0;
}

void TestRunLog::theLevelDecidesWhatIsLogged()
{
    QFETCH(int, level);
    QFETCH(int, count);
    const auto log = open(LogLevel(level));
    MetricsRow row;
    row.testAccuracy = 0.5;
    log->add(row);
    log->add(Event{0.0, EventKind::paused, "run", ""});
    log->add(Event{0.0, EventKind::rejected, "1", R"({"from":2})"});
    Summary summary;
    summary.outcome = RunState::failed;
    log->addSummary(summary);
    QCOMPARE(int(lines().size()), count);
    QCOMPARE(m_folder->isValid() && QFile::exists(m_folder->filePath(QStringLiteral("log.jsonl"))), count > 0);
}

void TestRunLog::reopeningAppends()
{
    open()->addSummary(Summary());
    open()->addSummary(Summary());
    QCOMPARE(lines().size(), std::size_t(4));
    QCOMPARE(lines()[0], [this] {
        Json first = lines()[2];
        first["at"] = lines()[0]["at"];
        return first;
    }());
}

void TestRunLog::itsFilesAreBoundedAndTheNewestStays()
{
    constexpr int kLines = 600;
    const std::string detail = Json{{"text", std::string(10'000, 'x')}}.dump();
    const auto log = open();
    for (int i = 0; i < kLines; ++i) {
        log->add(Event{double(i), EventKind::paused, "run", detail});
    }
    const QStringList files = QDir(m_folder->path()).entryList(QDir::Files, QDir::Name);
    QCOMPARE(files, (QStringList{QStringLiteral("log.1.jsonl"), QStringLiteral("log.jsonl")}));
    for (const QString& file : files) {
        QVERIFY(QFileInfo(m_folder->filePath(file)).size() <= qint64(RunLog::kMaxFileBytes));
    }
    QCOMPARE(lines().back().at("time_s"), Json(double(kLines - 1)));
    QCOMPARE(lines("log.1.jsonl").back().at("time_s").get<double>() + 1.0, lines().front().at("time_s").get<double>());
}

void TestRunLog::aFullDiskDropsEntriesSilently()
{
#ifdef __linux__
    const auto log = open();
    const std::size_t before = lines().size();
    {
        const test::FileSizeLimit full(rlim_t(QFileInfo(m_folder->filePath(QStringLiteral("log.jsonl"))).size()));
        for (int i = 0; i < 100; ++i) {
            log->add(Event{0.0, EventKind::paused, "run", std::string(1000, 'x')});
        }
    }
    QCOMPARE(lines().size(), before);
    const RunLog nowhere(m_folder->filePath(QStringLiteral("log.jsonl/below")).toStdString(), LogLevel::info, "{}");
#else
    QSKIP("This needs setrlimit().");
#endif
}

QTEST_GUILESS_MAIN(TestRunLog)

}  // namespace test_run_log

#include "test_run_log.moc"
