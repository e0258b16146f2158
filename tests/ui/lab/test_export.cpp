// SPDX-License-Identifier: GPL-3.0-or-later
// Labels: threads
#include "engine/learning/model_files/model_file.h"
#include "tests/support/cluster_results.h"
#include "tests/support/run_files.h"
#include "tests/ui/support/python_csv.h"
#include "tests/ui/support/tiny_lab.h"
#include "ui/lab/inspect/run_exporter.h"
#include "ui/lab/session/examples.h"
#include "ui/lab/session/run_comparison.h"

#include <QApplication>
#include <QFileDialog>
#include <QFileInfo>
#include <QLineEdit>
#include <QProcess>
#include <QTimer>

namespace test_export {

using namespace gossip;
using namespace gossip::ui;
using Kind = RunExporter::Kind;

namespace {

struct Outcome {
    QString proposedName;
    QString path;  ///< Empty unless the file was written.
    QStringList warnings;
    QString message;
};

/// Exports \p run, and types \p path into the file dialog. Returns the name that the dialog proposed.
QString request(RunExporter& exporter, Kind kind, const LabRunPtr& run, const QString& path)
{
    QString proposedName;
    QTimer typist;
    QObject::connect(&typist, &QTimer::timeout, [&] {
        if (auto* dialog = qobject_cast<QFileDialog*>(QApplication::activeModalWidget())) {
            proposedName = QFileInfo(dialog->selectedFiles().value(0)).fileName();
            dialog->findChild<QLineEdit*>()->setText(path);
            static_cast<QDialog*>(dialog)->accept();
        }
    });
    typist.start(10);
    std::vector<LabRunPtr> runs = {run};
    if (const LabRunPtr opponent = run->opponent.lock()) {
        runs.push_back(opponent);
    }
    exporter.exportAs(kind, runs, RunComparison(runs));
    return proposedName;
}

/// Exports \p run, types \p path into the file dialog and waits for the outcome.
Outcome exportTo(Kind kind, const LabRunPtr& run, const QString& path)
{
    Outcome outcome;
    QWidget window;
    RunExporter exporter(&window);
    QObject::connect(&exporter, &RunExporter::exported, [&](const QString& written, const QStringList& warnings) {
        outcome.path = written;
        outcome.warnings = warnings;
    });
    QObject::connect(&exporter, &RunExporter::failed, [&](const QString& message) { outcome.message = message; });
    outcome.proposedName = request(exporter, kind, run, path);
    if (!QTest::qWaitFor([&] { return !outcome.path.isEmpty() || !outcome.message.isEmpty(); }, user::kPatienceMs)) {
        outcome.message = QStringLiteral("The export did not end.");
    }
    return outcome;
}

QByteArray contentOf(const QString& path)
{
    QFile file(path);
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

}  // namespace

class TestExport : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase() { QCoreApplication::setAttribute(Qt::AA_DontUseNativeDialogs); }

    void theExtensionSelectsTheFormat()
    {
        struct Format {
            Kind kind;
            const char* name;
            const char* signature;
        };
        TinyLab lab;
        const LabRunPtr run = lab.finishedRun(TinyLab::training(200));
        for (const Format& format :
             {Format{Kind::model, "a.safetensors", "data_offsets"}, Format{Kind::csv, "a.csv", "time_s"},
              Format{Kind::csv, "a.xlsx", "xl/workbook.xml"}, Format{Kind::report, "a.pdf", "%PDF"},
              Format{Kind::report, "a.png", "IHDR"}, Format{Kind::report, "a.svg", "<svg"}}) {
            const Outcome outcome = exportTo(format.kind, run, lab.path(QLatin1String(format.name)));
            QVERIFY2(!outcome.path.isEmpty(), qPrintable(outcome.message));
            QVERIFY2(contentOf(outcome.path).contains(format.signature), format.name);
        }
        QVERIFY(contentOf(lab.path("a.events.csv")).contains("time_s"));
        QCOMPARE(contentOf(lab.path("a.events.csv")).count('\n'), contentOf(run->folder + "/events.csv").count('\n'));
    }

    void curvesAreNotSavedUnderTheNameOfAModel()
    {
        TinyLab lab;
        const LabRunPtr run = lab.finishedRun(TinyLab::training(200));
        QVERIFY(exportTo(Kind::csv, run, lab.path("a.onnx")).message.endsWith("use one of .csv, .xlsx"));
        QVERIFY(!QFile::exists(lab.path("a.onnx")));
    }

    void theModelFromBeforeALossIsNotOfferedIfNothingWasForgotten()
    {
        TinyLab lab;
        Scenario scenario = TinyLab::training(400);
        scenario.clock = Clock::simulated;
        scenario.workers.stepMs = 10.0;
        scenario.recordingEveryS = 0.1;
        Intervention& crash = scenario.interventions.emplace_back();
        crash.atS = 0.25;
        crash.workers = {1};
        const LabRunPtr run = lab.finishedRun(scenario);
        QVERIFY(run->summary->beforeLoss);
        QVERIFY(!run->summary->hasWarning(RunWarning::forgetting));
        QVERIFY(test::asStoredModel(exportTo(Kind::model, run, lab.path("final.onnx")).path.toStdString()) ==
                contentOf(run->folder + "/model.onnx"));
    }

    void theModelFromBeforeALossIsExportedIfItIsBetter()
    {
        TinyLab lab;
        const Settings lostFactory = {"clock=simulated", "workers.step_ms=15", "stop.seconds=5",
                                      "training.remember_absent_sites=false",
                                      R"(faults=[{"at_s": 3, "kind": "crash", "workers": [2]}])"};
        const LabRunPtr run = lab.finishedRun(bundledScenario("lab-factories")->with(lostFactory)->scenario());
        const auto exported = exportTo(Kind::model, run, lab.path("model.onnx"));
        QVERIFY(run->summary->hasWarning(RunWarning::forgetting));
        QVERIFY(test::asStoredModel(exported.path.toStdString()) == contentOf(run->folder + "/before-loss.onnx"));
    }

    void anotherReaderFindsWhatTheLabShows_data()
    {
        QTest::addColumn<QString>("rival");
        QTest::newRow("one run") << "";
        QTest::newRow("a race") << "allreduce";
    }

    void anotherReaderFindsWhatTheLabShows()
    {
        QFETCH(QString, rival);
        TinyLab lab;
        const LabRunPtr first = lab.finishedRun(TinyLab::training(200), rival.toStdString());
        const LabRunPtr last = rival.isEmpty() ? first : first->opponent.lock();
        QCOMPARE(exportTo(Kind::csv, first, lab.path("shown.csv")).message, QString());
        const QList<test::CsvRow> metrics = test::readCsvWithPython(lab.path("shown.csv"));
        QVERIFY(!metrics.isEmpty());
        QCOMPARE(metrics.back()["test_accuracy"].toDouble(), *last->quality());
        QCOMPARE(metrics.back()["bytes_sent"].toULongLong(), last->latest().measured->metrics.bytesSent);
        QCOMPARE(test::readCsvWithPython(lab.path("shown.events.csv")).value(0)["kind"], "started");
    }

    void theCsvOfARaceHasBothRuns()
    {
        TinyLab lab;
        const LabRunPtr run = lab.finishedRun(TinyLab::training(200), "allreduce");
        QCOMPARE(exportTo(Kind::csv, run, lab.path("race.csv")).message, QString());
        for (const auto& [exported, table] :
             {std::pair("race.csv", "/metrics.csv"), {"race.events.csv", "/events.csv"}}) {
            QList<test::CsvRow> expected;
            for (const LabRunPtr& each : {run, run->opponent.lock()}) {
                for (test::CsvRow row : test::readCsvWithPython(each->folder + table)) {
                    row["run"] = QString::number(each->number);
                    row["name"] = each == run ? "GoSGD" : "All-reduce SGD";
                    row["protocol.id"] = each == run ? "gosgd" : "allreduce";
                    expected << row;
                }
            }
            QList<test::CsvRow> rows = test::readCsvWithPython(lab.path(exported));
            for (test::CsvRow& row : rows) {
                row.remove("gossip_probability");
                row.remove("network.delivery");  // All-reduce needs reliable links.
            }
            QVERIFY(!rows.isEmpty());
            QCOMPARE(rows.front(), expected.front());
            QCOMPARE(rows, expected);
        }
    }

    void theWorkbookOfARaceHasBothRuns()
    {
        TinyLab lab;
        const LabRunPtr run = lab.finishedRun(TinyLab::training(200), "allreduce");
        QCOMPARE(exportTo(Kind::csv, run, lab.path("race.xlsx")).message, QString());
        QProcess unzip;
        unzip.start("python3",
                    {"-c", "import sys, zipfile; print(zipfile.ZipFile(sys.argv[1]).read('xl/worksheets/sheet1.xml'))",
                     lab.path("race.xlsx")});
        if (!unzip.waitForFinished(user::kPatienceMs)) {
            QSKIP("Python is not installed.");
        }
        const QByteArray curves = unzip.readAllStandardOutput();
        QVERIFY(curves.contains(">GoSGD<"));
        QVERIFY(curves.contains(">All-reduce SGD<"));
        QVERIFY(curves.contains(">test_accuracy<"));
    }

    void exportsAreQueuedAndOutliveTheirPage()
    {
        TinyLab lab;
        const LabRunPtr run = lab.finishedRun(TinyLab::training(200));
        {
            QWidget window;
            RunExporter exporter(&window);
            request(exporter, Kind::report, run, lab.path("first.pdf"));
            request(exporter, Kind::report, run, lab.path("second.pdf"));
        }
        BackgroundJob::waitForPendingWork();
        QVERIFY(QFile::exists(lab.path("first.pdf")));
        QVERIFY(QFile::exists(lab.path("second.pdf")));
    }

    void aRunInProgressCanBeExported()
    {
        TinyLab lab;
        const LabRunPtr run = lab.runInProgress();
        const Outcome model = exportTo(Kind::model, run, lab.path(QStringLiteral("now.onnx")));
        QCOMPARE(model.proposedName, QStringLiteral("tiny-run-1.onnx"));
        QVERIFY2(bool(ModelFile::read(model.path.toStdString())), qPrintable(model.message));
        QVERIFY(contentOf(exportTo(Kind::csv, run, lab.path(QStringLiteral("now.csv"))).path).count('\n') >= 2);
        QVERIFY(!run->summary);
    }

    void aRunFolderExportsItsModelOrSaysThatItHasNone()
    {
        TinyLab lab;
        const LabRunPtr run = lab.openedRun(lab.finishedRun(TinyLab::training(200))->folder);
        const QString path = lab.path(QStringLiteral("saved.onnx"));
        QCOMPARE(exportTo(Kind::model, run, path).path, path);
        QVERIFY(QFile::remove(run->folder + QStringLiteral("/model.onnx")));
        QVERIFY(exportTo(Kind::model, run, path).message.contains(QStringLiteral("no trained model")));
    }

    void anExportWithAWarningHasNotFailed()
    {
        TinyLab lab;
        const LabRunPtr run = lab.openedRun(lab.finishedRun(TinyLab::training(200))->folder);
        test::writeClusterResult(test::threeSites(), run->folder.toStdString());
        const Outcome outcome = exportTo(Kind::model, run, lab.path(QStringLiteral("partial.onnx")));
        QVERIFY(outcome.warnings.join(u' ').contains(QStringLiteral("Partial model")));
        QCOMPARE(outcome.message, QString());
    }
};

QTEST_MAIN(TestExport)

}  // namespace test_export

#include "test_export.moc"
