// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/network/event_format.h"
#include "engine/run/folder/run_folder.h"
#include "engine/run/folder/run_tables.h"
#include "engine/run/folder/summary_json.h"
#include "engine/run/folder/summary_writer.h"
#include "engine/scenario/parser.h"
#include "tests/support/file_size_limit.h"
#include "tests/support/printed_json.h"

#include <QtTest>

#include <nlohmann/json.hpp>
#ifdef __linux__
#include <sys/wait.h>
#include <unistd.h>
#endif

#include <charconv>
#include <csignal>
#include <limits>

namespace test_run_folder {

using namespace gossip;
using Json = nlohmann::json;

namespace {

/// An independent RFC 4180 parser, which also handles quoted line breaks.
QList<QStringList> readCsv(const QByteArray& bytes)
{
    QList<QStringList> rows{{}};
    QByteArray field;
    bool quoted = false;
    const auto endField = [&] {
        rows.last() << QString::fromUtf8(field);
        field.clear();
    };
    for (qsizetype i = 0; i < bytes.size(); ++i) {
        const char c = bytes[i];
        if (c == '"' && quoted && i + 1 < bytes.size() && bytes[i + 1] == '"') {
            field += c;
            ++i;
        } else if (c == '"') {
            quoted = !quoted;
        } else if (c == ',' && !quoted) {
            endField();
        } else if (c == '\n' && !quoted) {
            endField();
            rows << QStringList{};
        } else {
            field += c;
        }
    }
    rows.removeLast();  // Drops the empty row after the final newline.
    return rows;
}

Record someRecord()
{
    Record record;
    record.metrics.timeS = 0.1;
    record.metrics.steps = std::numeric_limits<std::uint64_t>::max();
    record.metrics.epochs = 1.0 / 3.0;
    record.metrics.trainLoss = std::numeric_limits<double>::quiet_NaN();
    record.metrics.testAccuracy = -std::numeric_limits<double>::infinity();
    record.metrics.consensusDistance = 5e-324;
    record.metrics.relativeConsensusDistance = std::numeric_limits<double>::infinity();
    record.metrics.bytesSent = 12345678901234567ULL;
    record.metrics.workersAlive = 2;
    for (int worker = 0; worker < 2; ++worker) {
        WorkerRow row;
        row.timeS = 0.1;
        row.worker = worker;
        row.alive = worker == 0;
        row.sumWeight = 0.125;
        row.log2SumWeight = -3.0;
        row.probability = 0.02;
        row.testAccuracy = 0.1 + 0.2;
        record.workers.push_back(row);
    }
    record.groups = {{0.1, "Plant \"A\", north", {0, 1}, 0.5, 0.25}};
    return record;
}

double number(const QString& text)
{
    const QByteArray bytes = text.toLatin1();
    double value = -1.0;
    const auto [end, code] = std::from_chars(bytes.constData(), bytes.constData() + bytes.size(), value);
    return code == std::errc{} && end == bytes.constData() + bytes.size() ? value : -12345.0;
}

}  // namespace

/// Tests writing a run folder, including write failures and killed processes.
class TestRunFolder : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void init() { QVERIFY((m_base = std::make_unique<QTemporaryDir>())->isValid()); }
    void newFolderHoldsTheScenarioAndAllHeaders();
    void columnsHaveTheOrderOfTheContract();
    void numbersReadBackExactlyAndUnmeasuredStaysEmpty();
    void textWithCommasQuotesAndLineBreaksReadsBack();
    void exchangesNameTheServer();
    void folderThatHoldsSomethingIsRefusedUntouched();
    void unwritableFolderIsRefusedAndLeavesNothing();
    void firstFailureIsReturnedByEveryLaterCall();
    void aRemovedFileIsAFailure();
    void nothingIsWrittenAfterAnotherProcessHasTakenOver();
    void killedWriterLeavesWholeLinesButForTheLast();
    void tablesReadWhatTheyWrite();
    void resumingTruncatesTheLedger();
    void summaryReadsBack();
    void summaryHoldsEveryMetricUnderItsName();
    void summaryOfADivergedRunIsStillJson();
    void onlyKnownWarningsAreRead();
    void reservedFoldersDifferAndVanishIfUnused();
    void defaultFolderNamesAreFitForFileSystems();

private:
    QString file(const char* name) const
    {
        return m_base->path() + QStringLiteral("/run/") + QString::fromLatin1(name);
    }
    QByteArray content(const char* name) const
    {
        QFile opened(file(name));
        return opened.open(QIODevice::ReadOnly) ? opened.readAll() : QByteArray();
    }
    std::unique_ptr<RunFolder> create()
    {
        Scenario scenario;
        scenario.name = "test";
        auto folder = RunFolder::create((m_base->path() + QStringLiteral("/run")).toStdString(),
                                        gossip::ScenarioDocument(scenario));
        return folder ? std::move(*folder) : nullptr;
    }
    std::unique_ptr<QTemporaryDir> m_base;
};

void TestRunFolder::newFolderHoldsTheScenarioAndAllHeaders()
{
    const auto folder = create();
    QVERIFY(folder);
    const auto scenario = parseScenario(content("scenario.json").toStdString());
    QVERIFY(scenario);
    QCOMPARE(scenario->name, std::string("test"));
    for (const char* name : {"metrics.csv", "workers.csv", "events.csv", "groups.csv"}) {
        QCOMPARE(content(name).count('\n'), 1);
    }
    QVERIFY(!QFile::exists(file("summary.json")));
}

void TestRunFolder::columnsHaveTheOrderOfTheContract()
{
    const auto folder = create();
    QVERIFY(folder);
    QVERIFY(folder->writeExchanges({}));
    QCOMPARE(
        content("metrics.csv"),
        QByteArray(
            "\uFEFFtime_s,steps,epochs,train_loss,test_loss,test_accuracy,worker_accuracy_min,averaged_model_accuracy,"
            "consensus_distance,relative_consensus_distance,messages_sent,messages_delivered,messages_lost,"
            "bytes_sent,staleness_mean,workers_alive,samples_per_second,balanced_accuracy,value_mean,"
            "validation_score,worker_balanced_accuracy_min,averaged_model_balanced_accuracy,repeats_scores,"
            "payload_bytes,detection_rate,worker_detection_rate_min,averaged_model_detection_rate,version\n"));
    QCOMPARE(
        content("workers.csv"),
        QByteArray("\uFEFFtime_s,worker,steps,train_loss,distance_to_mean,sum_weight,inbox,staleness,"
                   "alive,speed,log2_sum_weight,test_accuracy,probability,value,balanced_accuracy,detection_rate\n"));
    QCOMPARE(content("events.csv"), QByteArray("\uFEFFtime_s,kind,subject,detail\n"));
    QCOMPARE(content("groups.csv"),
             QByteArray("\uFEFFtime_s,group,workers,test_accuracy,balanced_accuracy,detection_rate\n"));
    QCOMPARE(content("exchanges.csv"), QByteArray("\uFEFFfrom,to,sent,delivered,lost,bytes,payload_bytes\n"));
}

void TestRunFolder::numbersReadBackExactlyAndUnmeasuredStaysEmpty()
{
    const auto folder = create();
    QVERIFY(folder);
    QVERIFY(folder->append(someRecord()));
    const auto metrics = readCsv(content("metrics.csv"));
    QCOMPARE(metrics.size(), 2);
    QMap<QString, QString> row;
    for (qsizetype i = 0; i < metrics[0].size(); ++i) {
        row[metrics[0][i]] = metrics[1].value(i);
    }
    QCOMPARE(metrics[1].size(), metrics[0].size());
    QCOMPARE(row["time_s"], QString("0.1"));
    QCOMPARE(row["steps"], QString("18446744073709551615"));
    QCOMPARE(number(row["epochs"]), 1.0 / 3.0);
    QCOMPARE(row["train_loss"], QString("nan"));
    QCOMPARE(row["test_loss"], QString());
    QCOMPARE(row["test_accuracy"], QString("-inf"));
    QCOMPARE(row["relative_consensus_distance"], QString("inf"));
    QCOMPARE(row["bytes_sent"], QString("12345678901234567"));
    QCOMPARE(row["workers_alive"], QString("2"));
    QCOMPARE(row["samples_per_second"], QString());
    const auto workers = readCsv(content("workers.csv"));
    QCOMPARE(workers.size(), 3);
    QCOMPARE(workers[2].join('|'), QString("0.1|1|0|||0.125|0||0|1|-3|0.30000000000000004|0.02|||"));
}

void TestRunFolder::textWithCommasQuotesAndLineBreaksReadsBack()
{
    const auto folder = create();
    QVERIFY(folder);
    QVERIFY(folder->append(parseEvent(1.5, "slow", "3", "factor=2,by=\"person\"\nline")));
    QVERIFY(folder->append(parseEvent(2.0, "crash", "工場", "")));
    QVERIFY(folder->append(someRecord()));
    const auto events = readCsv(content("events.csv"));
    QCOMPARE(events.size(), 3);
    QCOMPARE(events[1], (QStringList{"1.5", "slow", "3", "factor=2,by=\"person\"\nline"}));
    QCOMPARE(events[2], (QStringList{"2", "crash", QString::fromUtf8("工場"), ""}));
    QCOMPARE(readCsv(content("groups.csv"))[1], (QStringList{"0.1", "Plant \"A\", north", "0 1", "0.5", "0.25", ""}));
}

void TestRunFolder::exchangesNameTheServer()
{
    const auto folder = create();
    QVERIFY(folder);
    QVERIFY(
        folder->writeExchanges({{0, 1, 5, 4, 1, 640}, {kServerReplica, 2, 1, 1, 0, 64}, {3, kAllPeers, 2, 2, 0, 9}}));
    QCOMPARE(content("exchanges.csv"), QByteArray("\uFEFFfrom,to,sent,delivered,lost,bytes,payload_bytes\n"
                                                  "0,1,5,4,1,640,0\nserver,2,1,1,0,64,0\n3,,2,2,0,9,0\n"));
}

void TestRunFolder::folderThatHoldsSomethingIsRefusedUntouched()
{
    QDir(m_base->path()).mkdir("run");
    QFile precious(file("metrics.csv"));
    QVERIFY(precious.open(QIODevice::WriteOnly));
    QVERIFY(precious.write("mine") == 4);
    precious.close();
    QVERIFY(!create());
    QCOMPARE(content("metrics.csv"), QByteArray("mine"));
    QCOMPARE(QDir(m_base->path() + "/run").entryList(QDir::Files), QStringList{"metrics.csv"});
}

void TestRunFolder::unwritableFolderIsRefusedAndLeavesNothing()
{
#ifdef __linux__
    QFile blocker(m_base->path() + "/blocker");
    QVERIFY(blocker.open(QIODevice::WriteOnly));
    const auto inside = RunFolder::create((m_base->path() + "/blocker/run").toStdString(), {});
    QVERIFY(!inside);
    QVERIFY(inside.error().str().find("blocker/run") != std::string::npos);

    const bool created = [this] {
        const test::FileSizeLimit full(10);
        return create() != nullptr;
    }();
    QVERIFY(!created);
    QVERIFY(!QFile::exists(m_base->path() + "/run"));
#else
    QSKIP("This needs setrlimit().");
#endif
}

void TestRunFolder::firstFailureIsReturnedByEveryLaterCall()
{
#ifdef _WIN32
    QSKIP("On Windows, the files of a run cannot be removed while it writes them.");
#endif
    const auto folder = create();
    QVERIFY(folder);
    QVERIFY(QDir(m_base->path() + "/run").removeRecursively());
    const Result<void> first = folder->writeFile("model.onnx", "bytes");
    QVERIFY(!first);
    QVERIFY2(first.error().str().find("run/model.onnx: ") != std::string::npos, first.error().str().c_str());
    QDir(m_base->path()).mkdir("run");
    for (const Result<void>& later :
         {folder->append(someRecord()), folder->append(Event{}), folder->writeFile("a", "b"),
          folder->writeExchanges({}), folder->writeSummary({}, {}, {})}) {
        QVERIFY(!later);
        QCOMPARE(later.error().str(), first.error().str());
    }
}

void TestRunFolder::nothingIsWrittenAfterAnotherProcessHasTakenOver()
{
    const auto folder = create();
    QVERIFY(folder);
    QFile other(file("metrics.csv"));
    QVERIFY(other.open(QIODevice::Append));
    QVERIFY(other.write("a row of another process\n") > 0);
    QVERIFY(other.flush());
    const QByteArray log = content("log.jsonl");
    QVERIFY(!folder->writeFile("model.onnx", "bytes"));
    QVERIFY(!folder->append(Event{}));
    QVERIFY(!folder->writeSummary({}, {}, {}));
    QVERIFY(!QFile::exists(file("model.onnx")));
    QVERIFY(!QFile::exists(file("summary.json")));
    QCOMPARE(content("log.jsonl"), log);
}

void TestRunFolder::aRemovedFileIsAFailure()
{
#ifdef _WIN32
    QSKIP("On Windows, the files of a run cannot be removed while it writes them.");
#endif
    const auto folder = create();
    QVERIFY(folder);
    QVERIFY(folder->append(someRecord()));
    QVERIFY(QFile::remove(m_base->path() + "/run/metrics.csv"));
    const Result<void> withoutFile = folder->append(someRecord());
    QVERIFY(!withoutFile);
    QVERIFY2(withoutFile.error().str().find("run/metrics.csv: ") != std::string::npos,
             withoutFile.error().str().c_str());
    QVERIFY2(withoutFile.error().str().ends_with("; the file was removed"), withoutFile.error().str().c_str());
    init();
    const auto other = create();
    QVERIFY(other);
    QVERIFY(QDir(m_base->path() + "/run").removeRecursively());
    const Result<void> withoutFolder = other->append(someRecord());
    QVERIFY(!withoutFolder);
    QVERIFY(withoutFolder.error().str().ends_with("; its folder does not exist or was removed"));
}

void TestRunFolder::killedWriterLeavesWholeLinesButForTheLast()
{
#ifdef __linux__
    int rows = 0;
    for (int attempt = 0; attempt < 20; ++attempt) {
        init();
        const pid_t child = fork();
        if (child == 0) {
            const auto folder = create();
            for (;;) {
                if (!folder || !folder->append(someRecord()) || !folder->append(parseEvent(0.5, "crash", "1", "a,b"))) {
                    _exit(1);
                }
            }
        }
        QVERIFY(child > 0);
        // Kills at a different moment each time, but only after the files have some content.
        QTRY_VERIFY_WITH_TIMEOUT(QFileInfo(m_base->path() + "/run/events.csv").size() > 2000 + 97 * attempt, 60'000);
        QCOMPARE(kill(child, SIGKILL), 0);
        int status = 0;
        QCOMPARE(waitpid(child, &status, 0), child);
        QVERIFY2(WIFSIGNALED(status), "the writer failed before it was killed");
        for (const char* name : {"metrics.csv", "workers.csv", "events.csv", "groups.csv"}) {
            // A kill may truncate the last line, because the system writes page by page. Readers drop an unterminated
            // line.
            const QByteArray text = content(name);
            const auto lines = readCsv(text.left(text.lastIndexOf('\n') + 1));
            for (const auto& line : lines) {
                QCOMPARE(line.size(), lines[0].size());
            }
            rows += int(lines.size());
        }
    }
    QVERIFY2(rows > 1000, "hardly anything was written: the test proved nothing");
#else
    QSKIP("This needs fork().");
#endif
}

void TestRunFolder::tablesReadWhatTheyWrite()
{
    const auto& table = groupsTable();
    std::vector<std::string> fields{"0.5", "north", "0 12", "0.25", "0.125", "0.75"};
    const std::optional<GroupRow> row = table.parse(fields);
    QVERIFY(row);
    QCOMPARE(table.text({*row}),
             std::string("\uFEFFtime_s,group,workers,test_accuracy,balanced_accuracy,detection_rate\n"
                         "0.5,north,0 12,0.25,0.125,0.75\n"));
    fields.emplace_back("1");
    QVERIFY(!table.parse(fields));
    fields.resize(5);
    QVERIFY(!table.parse(fields));
    QVERIFY(!table.parse({"nan", "north", "0", "0.25", "", ""}));
    QVERIFY(!table.parse({"0.5", "north", "0 -1", "0.25", "", ""}));
    QVERIFY(table.forHeader({"time_s", "group", "workers", "test_accuracy", "balanced_accuracy"}));
    QVERIFY(!table.forHeader({"time_s", "group", "workers", "test_accuracy"}));
    QVERIFY(!table.forHeader({"time_s", "group", "workers", "balanced_accuracy", "test_accuracy"}));
}

void TestRunFolder::resumingTruncatesTheLedger()
{
    Scenario scenario;
    scenario.clock = Clock::distributed;
    const std::string path = file("").toStdString();
    Record record = someRecord();
    record.weights = WeightAccount{.living = 1.0};
    auto folder = RunFolder::create(path, gossip::ScenarioDocument(scenario));
    QVERIFY(folder);
    QVERIFY((*folder)->append(record));
    const QByteArray ledger = content("ledger.csv");
    const RunFolder::Marks marks = (*folder)->marks();
    QVERIFY((*folder)->append(record));
    folder->reset();

    const auto reopened = RunFolder::reopen(path, LogLevel::off);
    QVERIFY(reopened);
    QVERIFY((*reopened)->resume(marks, gossip::ScenarioDocument(scenario)));
    QCOMPARE(content("ledger.csv"), ledger);
}

void TestRunFolder::summaryReadsBack()
{
    Summary summary;
    summary.outcome = RunState::failed;
    summary.failure = FailureKind::diverged;
    summary.reason = {"It diverged.", {}};
    summary.final.metrics.steps = 7;
    summary.final.metrics.workersAlive = 3;
    summary.final.metrics.testAccuracy = 0.1 + 0.2;
    summary.bytesToTarget = 12345678901234567ULL;
    summary.modelParameters = 99;
    summary.evaluation = Evaluation{0.25, 0.75, {{2, 0}, {1, 1}}};
    summary.evaluation->balancedAccuracy = 0.625;
    const std::string text = summaryJson({}, summary, {"good", "bad"});
    auto read = parseSummary(text);
    QVERIFY(read);
    QCOMPARE(read->summary.classes.size(), std::size_t(2));
    read->summary.classes.clear();  // The reader computes them from the matrix.
    QCOMPARE(summaryJson({}, read->summary, read->classNames), text);
    for (const char* invalid : {"", "[1]", "{}", R"({"outcome": "paused"})"}) {
        QVERIFY2(!parseSummary(invalid), invalid);
    }
    QVERIFY(parseSummary(R"({"outcome": "stopped", "final": 3, "target": "x", "class_names": {}})"));
}

void TestRunFolder::summaryHoldsEveryMetricUnderItsName()
{
    Scenario scenario;
    scenario.name = "工場";
    scenario.seed = 7;
    Summary summary;
    summary.outcome = RunState::stopped;
    summary.reason = {"Stopped after %1 s", {"3"}};
    summary.stoppedBy = StoppedBy::user;
    summary.final = someRecord();
    summary.final.metrics.valueMean = 2.25;
    summary.exchanges = {{0, 1, 5, 4, 1, 640}, {1, 0, 2, 2, 0, 256}};
    summary.bytesByReplica = {900, 901};
    summary.busySByReplica = {0.25, 1.5};
    summary.target = 0.8;
    summary.timeToTargetS = 2.5;
    summary.evaluation = Evaluation{0.5, 0.75, {{3, 1}, {1, 3}}};
    summary.classes = {{.name = "a", .samples = 4, .precision = 0.75, .recall = 0.5}};
    summary.rejectedMessages = 3;
    summary.sumWeightLost = 0.25;
    summary.meanMoved = 0.125;
    summary.sumWeightWaiting = 0.125;
    summary.halfExchanges = 6;
    summary.consensusContraction = 0.875;
    summary.modelParameters = 44426;
    summary.expectedMessages = 12.5;
    summary.expectedBytes = 800.0;
    summary.groupLimit = 0.5;
    summary.threads = 2;
    const Json json = Json::parse(summaryJson(scenario, summary, {"a", "b"}));
    QCOMPARE(json.at("name"), Json("工場"));
    QCOMPARE(json.at("clock"), Json("live"));
    QCOMPARE(json.at("protocol"), Json("gosgd"));
    QCOMPARE(json.at("workers"), Json(8));
    QCOMPARE(json.at("seed"), Json(7));
    QCOMPARE(json.at("outcome"), Json("stopped"));
    QCOMPARE(json.at("stopped_by"), Json("user"));
    QCOMPARE(json.at("reason"), Json("Stopped after 3 s"));
    QCOMPARE(json.at("final").at("bytes_sent"), Json(12345678901234567ULL));
    QCOMPARE(json.at("final").at("test_loss"), Json());
    QCOMPARE(json.at("final").at("value_mean"), Json(2.25));
    QCOMPARE(json.at("target"), Json(0.8));
    QCOMPARE(json.at("target_metric"), Json("accuracy"));
    QCOMPARE(json.at("time_to_target_s"), Json(2.5));
    QCOMPARE(json.at("bytes_to_target"), Json());
    QCOMPARE(json.at("confusion_matrix"), Json::parse("[[3,1],[1,3]]"));
    QCOMPARE(json.at("classes").at(0).at("precision"), Json(0.75));
    QVERIFY(!json.at("classes").at(0).contains("miss_rate"));  // Only the inspection counts misses.
    QCOMPARE(json.at("exchanges"), Json::parse(R"({"pairs":2,"sent":7,"delivered":6,"lost":1,"bytes":896})"));
    QCOMPARE(json.at("bytes_by_node"), Json::parse("[900,901]"));
    QCOMPARE(json.at("busy_s_by_node"), Json::parse("[0.25,1.5]"));
    QCOMPARE(json.at("rejected_messages"), Json(3));
    QCOMPARE(json.at("sum_weight_lost"), Json(0.25));
    QCOMPARE(json.at("mean_moved"), Json(0.125));
    QCOMPARE(json.at("sum_weight_waiting"), Json(0.125));
    QCOMPARE(json.at("half_exchanges"), Json(6));
    Json topology = json.at("topology");
    QVERIFY(std::abs(topology.at("spectral_gap").get<double>() - (1.0 - std::exp(-9.0 / 28.0))) < 1e-12);
    topology.erase("spectral_gap");
    QCOMPARE(topology, Json::parse(R"({"id":"complete","links":56,"spectral_gap_converged":true,
        "predicted_contraction_per_round":null,"measured_contraction_per_round":0.875})"));
    QCOMPARE(json.at("model_parameters"), Json(44426));
    QCOMPARE(json.at("expected_messages"), Json(12.5));
    QCOMPARE(json.at("expected_bytes"), Json(800.0));
    QCOMPARE(json.at("group_limit"), Json(0.5));
    QCOMPARE(json.at("threads"), Json(2));
    QVERIFY(json.at("versions").get<std::string>().find("oneDNN") != std::string::npos);
    QVERIFY(json.at("machine").get<std::string>().find("core") != std::string::npos);
}

void TestRunFolder::onlyKnownWarningsAreRead()
{
    const auto count = [](const std::string& warnings) {
        return parseSummary(R"({"outcome": "finished")" + warnings + "}")->summary.warnings.size();
    };
    QCOMPARE(count(""), std::size_t(0));
    QCOMPARE(count(R"(, "warnings": {"id": "not-learned"})"), std::size_t(0));
    QCOMPARE(count(R"(, "warnings": [7, {"id": 7}, {"id": "new"}, {"id": "not-learned"}, {"id": "not-learned"}])"),
             std::size_t(1));
}

void TestRunFolder::summaryOfADivergedRunIsStillJson()
{
    Summary summary;
    summary.outcome = RunState::failed;
    summary.evaluation = Evaluation{std::numeric_limits<double>::quiet_NaN(), 0.1, {}};
    Scenario scenario;
    scenario.name = "broken \xff name";
    const Json json = Json::parse(summaryJson(scenario, summary, {}));
    QCOMPARE(json.at("outcome"), Json("failed"));
    QCOMPARE(json.at("evaluation").at("test_loss"), Json());
    QCOMPARE(json.at("evaluation").at("test_accuracy"), Json(0.1));
}

void TestRunFolder::defaultFolderNamesAreFitForFileSystems()
{
    Scenario scenario;
    scenario.name = "../a:b c/d";
    const QString odd = QString::fromStdString(defaultRunFolder(scenario));
    QVERIFY2(QRegularExpression("^runs/-\\.-a-b-c-d-\\d{8}T\\d{6}Z$").match(odd).hasMatch(), qPrintable(odd));
    scenario.name = QString(200, QChar(0x5DE5)).toStdString();
    const QString cut = QString::fromStdString(defaultRunFolder(scenario));
    QCOMPARE(cut.count(QChar(0x5DE5)), 33);
    QVERIFY(!cut.contains(QChar::ReplacementCharacter));
}

void TestRunFolder::reservedFoldersDifferAndVanishIfUnused()
{
    const QTemporaryDir root;
    const std::string wanted = root.path().toStdString() + "/runs/same";
    {
        FolderReservation used;
        FolderReservation unused;
        QCOMPARE(used.reserve(wanted), wanted);
        QCOMPARE(unused.reserve(wanted), wanted + "-2");
        QVERIFY(QDir(root.path()).mkdir("runs/same/checkpoint"));
    }
    QCOMPARE(QDir(root.filePath("runs")).entryList(QDir::Dirs | QDir::NoDotAndDotDot), QStringList{"same"});
}

QTEST_GUILESS_MAIN(TestRunFolder)

}  // namespace test_run_folder

#include "test_run_folder.moc"
