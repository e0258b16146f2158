// SPDX-License-Identifier: GPL-3.0-or-later
// Labels: threads
#include "engine/report/export/runs_export.h"
#include "engine/run/metrics/derived_metrics.h"
#include "tests/support/run_files.h"
#include "tests/ui/support/python_csv.h"

#include <QTest>

#include <filesystem>
#include <fstream>

namespace test_runs_export {

using namespace gossip;

class TestRunsExport : public QObject {
    Q_OBJECT

    static Scenario scenarioWith(const Settings& settings)
    {
        Scenario scenario = test::scenarioFrom(R"({"dataset": {"id": "stripes"}, "model": {"id": "softmax"},
            "clock": "simulated", "workers": {"count": 2, "step_ms": 10}, "training": {"batch": 8},
            "protocol": {"id": "gosgd"}, "recording": {"every_s": 0.1}, "stop": {"seconds": 1}})",
                                               settings);
        scenario.workers.names = {"A", "B, \"b\""};
        return scenario;
    }
    void addRun(const std::string& name, const Settings& settings)
    {
        const Scenario scenario = scenarioWith(settings);
        const int number = int(m_runs.size()) + 1;
        const std::string folder = m_folder.filePath(QString::number(number)).toStdString();
        test::startRun(scenario, {.folder = folder})->wait();
        m_runs.push_back({folder, number, name, scenario, settingsInEffect(scenario)});
    }
    [[nodiscard]] Result<std::vector<LocalizedText>> write(const std::vector<ExportedRun>& runs,
                                                           ExportedCurves curves) const
    {
        return exportRuns(runs, curves, m_folder.filePath("all.csv").toStdString(),
                          m_folder.filePath("events.csv").toStdString());
    }
    [[nodiscard]] QList<test::CsvRow> read(const QString& name) const
    {
        return test::readCsvWithPython(m_folder.filePath(name));
    }

    QTemporaryDir m_folder;
    std::vector<ExportedRun> m_runs;

private Q_SLOTS:
    void initTestCase()
    {
        addRun("二台, \"fast\"", {"protocol.probability=0.25"});
        addRun("moved",
               {"protocol.probability=0.5", R"(faults=[{"at_s": 0.55, "kind": "probability", "probability": 1}])"});
        addRun("alone", {"protocol.id=isolated"});
    }

    void eachRowIsARecordWithTheSettingsOfItsRun()
    {
        QVERIFY(write(m_runs, ExportedCurves::runs));
        QList<test::CsvRow> rows = read("all.csv");
        const QStringList probabilities = {"0.25", "0.5", ""};
        for (const ExportedRun& run : m_runs) {
            const QList<test::CsvRow> records = read(QString("%1/metrics.csv").arg(run.number));
            QVERIFY(records.size() > 5);
            for (const test::CsvRow& record : records) {
                QVERIFY(!rows.isEmpty());
                test::CsvRow row = rows.takeFirst();
                const QString& atStart = probabilities[run.number - 1];
                const bool hasMoved = run.name == "moved" && record["time_s"].toDouble() >= 0.55;
                QCOMPARE(row.take("run").toInt(), run.number);
                QCOMPARE(row.take("name").toStdString(), run.name);
                QCOMPARE(row.take("protocol.id").toStdString(), run.scenario.protocol.id);
                QCOMPARE(row.take("protocol.probability"), atStart);
                QCOMPARE(row.take("gossip_probability"), hasMoved ? QString("1") : atStart);
                QCOMPARE(row.take("faults").contains("probability"), run.name == "moved");
                QCOMPARE(row, record);
            }
        }
        QVERIFY(rows.isEmpty());
        QCOMPARE(read("events.csv").back()["name"], "alone");
    }

    void theWorkersRowsCarryTheirNames()
    {
        QVERIFY(write({m_runs.front()}, ExportedCurves::workers));
        const QList<test::CsvRow> rows = read("all.csv");
        QCOMPARE(rows.size(), read("1/workers.csv").size());
        QVERIFY(!rows.isEmpty());
        for (const test::CsvRow& row : rows) {
            QCOMPARE(row["worker_name"], row["worker"] == "0" ? "A" : "B, \"b\"");
        }
    }

    void aMissingFolderCostsOnlyItsRows()
    {
        std::vector<ExportedRun> runs = {m_runs[0], m_runs[1]};
        runs.front().folder += "-gone";
        const Result<std::vector<LocalizedText>> notes = write(runs, ExportedCurves::runs);
        QVERIFY(notes);
        QCOMPARE(notes->size(), std::size_t{1});
        QCOMPARE(read("all.csv").size(), read("2/metrics.csv").size());
    }

    void aTableThatASpreadsheetHasRewrittenIsNamed()
    {
        ExportedRun run = m_runs.front();
        const QByteArray metrics = test::contentOf(run.folder + "/metrics.csv").replace(',', ';');
        run.folder += "-resaved";
        std::filesystem::create_directory(run.folder);
        std::ofstream(run.folder + "/metrics.csv") << metrics.toStdString();
        const Result<std::vector<LocalizedText>> notes = write({run, m_runs[1]}, ExportedCurves::runs);
        QVERIFY(notes->at(0).str().starts_with("Run 1 is incomplete"));
        QCOMPARE(read("all.csv").size(), read("2/metrics.csv").size());
    }

    void theTablesOfARunAreNotOverwritten()
    {
        const std::string source = m_runs.back().folder + "/metrics.csv";
        const QByteArray before = test::contentOf(source);
        QVERIFY(!exportRuns(m_runs, ExportedCurves::runs, source, m_folder.filePath("events.csv").toStdString()));
        QCOMPARE(test::contentOf(source), before);
    }

    void theThroughputAgreesWithTheEpochs()
    {
        for (const std::string protocol : {"gosgd", "allreduce", "easgd", "pooled"}) {
            const Scenario scenario = scenarioWith({"protocol.id=" + protocol});
            const MetricsRow end = test::startRun(scenario)->wait().final.metrics;
            const double samples = end.epochs * double(test::stripes()->train.count());
            QVERIFY(samples > 0.0);
            QVERIFY2(std::abs(*meanSamplesPerSecond(scenario, end) * end.timeS - samples) < 0.5, protocol.c_str());
        }
    }

    void thereIsNoThroughputWithoutTimeOrData()
    {
        MetricsRow row;
        QVERIFY(!meanSamplesPerSecond(scenarioWith({}), row));
        row.timeS = 1.0;
        QVERIFY(!meanSamplesPerSecond(scenarioWith({"workload=averaging"}), row));
    }
};

QTEST_GUILESS_MAIN(TestRunsExport)

}  // namespace test_runs_export

#include "test_runs_export.moc"
