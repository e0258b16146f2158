// SPDX-License-Identifier: GPL-3.0-or-later
// Labels: threads serial
#include "engine/run/folder/run_files.h"
#include "engine/scenario/effective_settings.h"
#include "engine/scenario/provenance.h"
#include "tests/support/programs.h"
#include "tests/support/zip_member.h"

#include <QJsonArray>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <QTest>

namespace test_cli_export {

using namespace gossip;

/// Tests the export formats with independent readers, and the provenance that each exported file records.
class TestCliExport : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void everyTableIsASheetWithNumbersAndCharts();
    void columnsOfTheSameNameKeepTheirPlaces();
    void tensorBoardGetsEveryMetric();
    void tensorsHaveTheirNames();
    void eachWorkerHasItsOwnModel();
    void aRunWithAValidationSetHasABestModel();
    void everyFileEmbedsItsScenario_data();
    void everyFileEmbedsItsScenario();
    void invalidRequestsGiveOneError_data();
    void invalidRequestsGiveOneError();

private:
    [[nodiscard]] QString at(const QString& name) const { return m_dir.filePath(name); }
    /// Runs the small scenario with these settings.
    void run(const QString& folder, const QStringList& settings) const;
    [[nodiscard]] QJsonObject exported(const QString& folder, const QString& file) const;

    QTemporaryDir m_dir;
    /// Prefers the system's Python to the first one in PATH, because it has the required packages.
    QString m_python = QStandardPaths::findExecutable(QStringLiteral("python3"), {QStringLiteral("/usr/bin")});
};

void TestCliExport::run(const QString& folder, const QStringList& settings) const
{
    QStringList arguments{QStringLiteral("run"), at(QStringLiteral("small.json")), QStringLiteral("--quiet"),
                          QStringLiteral("--out"), at(folder)};
    for (const QString& setting : settings) {
        arguments << QStringLiteral("--set") << setting;
    }
    const test::Ended ended = test::cli(arguments);
    QVERIFY2(ended.code == 0, qPrintable(ended.err));
}

/// Exports a run and returns what an independent reader finds in the file.
QJsonObject TestCliExport::exported(const QString& folder, const QString& file) const
{
    const test::Ended written = test::cli({QStringLiteral("export"), at(folder), at(file)});
    if (written.code != 0) {
        qWarning("%s", qPrintable(written.err));
        return {};
    }
    const test::Ended read =
        test::runProgram(m_python, {QStringLiteral(GOSSIP_TEST_DATA "/../read_export.py"), at(file)});
    if (read.code != 0) {
        qWarning("%s", qPrintable(read.err));
    }
    return QJsonDocument::fromJson(read.out.toUtf8()).object();
}

void TestCliExport::initTestCase()
{
    if (m_python.isEmpty()) {
        QSKIP("python3 is not installed");
    }
    QFile scenario(at(QStringLiteral("small.json")));
    QVERIFY(scenario.open(QIODevice::WriteOnly));
    QVERIFY(scenario.write(test::kSmallRun) > 0);
    scenario.close();
    run(QStringLiteral("gossip"), {QStringLiteral("clock=simulated"), QStringLiteral("network.latency_ms=3"),
                                   QStringLiteral("network.loss=0.2")});
}

void TestCliExport::everyTableIsASheetWithNumbersAndCharts()
{
    const QJsonObject book = exported(QStringLiteral("gossip"), QStringLiteral("a.xlsx"));
    const QJsonObject sheets = book[QStringLiteral("sheets")].toObject();
    for (const char* name : {"charts", "metrics", "workers", "events", "exchanges", "groups"}) {
        QVERIFY2(sheets.contains(QLatin1String(name)), name);
    }
    const QJsonArray rows = sheets[QStringLiteral("metrics")].toArray();
    const QList<QByteArray> lines = test::contentOf(at(QStringLiteral("gossip/metrics.csv"))).trimmed().split('\n');
    QCOMPARE(rows.size(), lines.size());
    QCOMPARE(rows[0].toObject()[QStringLiteral("A")].toString(), QStringLiteral("time_s"));
    const QList<QByteArray> last = lines.last().split(',');
    const QJsonObject cells = rows.last().toObject();
    QCOMPARE(cells[QStringLiteral("A")].toDouble(-1.0), last[0].toDouble());
    QCOMPARE(cells[QStringLiteral("F")].toDouble(-1.0), last[5].toDouble());
    const QJsonArray settings = sheets[QStringLiteral("settings")].toArray();
    QVERIFY(settings.contains(
        QJsonObject{{QStringLiteral("A"), QStringLiteral("network.loss")}, {QStringLiteral("B"), 0.2}}));
    QVERIFY(settings.contains(
        QJsonObject{{QStringLiteral("A"), QStringLiteral("protocol.probability")}, {QStringLiteral("B"), 0.2}}));
    const QJsonArray charts = book[QStringLiteral("charts")].toArray();
    QCOMPARE(charts.size(), 2);
    QVERIFY(charts[0].toArray().contains(QStringLiteral("metrics!$F$2:$F$%1").arg(lines.size())));
    QVERIFY(book[QStringLiteral("comments")].toString().startsWith(QStringLiteral("{\"gossiplab\":")));
}

void TestCliExport::columnsOfTheSameNameKeepTheirPlaces()
{
    run("annotated", {"clock=simulated"});
    QFile table(at("annotated/notes.csv"));
    QVERIFY(table.open(QIODevice::WriteOnly));
    table.write("x,x,y\n1,2,3\n");
    table.close();
    const QJsonObject book = exported("annotated", "annotated.xlsx");
    const QJsonArray expected{QJsonObject{{"A", "x"}, {"B", "x"}, {"C", "y"}},
                              QJsonObject{{"A", 1}, {"B", 2}, {"C", 3}}};
    QCOMPARE(book["sheets"]["notes"].toArray(), expected);
}

void TestCliExport::tensorBoardGetsEveryMetric()
{
    const QJsonObject events = exported(QStringLiteral("gossip"), QStringLiteral("a.tfevents"));
    QCOMPARE(events[QStringLiteral("version")].toString(), QStringLiteral("brain.Event:2"));
    const QJsonObject scalars = events[QStringLiteral("scalars")].toObject();
    const QList<QByteArray> lines = test::contentOf(at(QStringLiteral("gossip/metrics.csv"))).trimmed().split('\n');
    const QJsonArray sent = scalars[QStringLiteral("messages_sent")].toArray();
    QCOMPARE(sent.size(), lines.size() - 1);
    const QList<QByteArray> last = lines.last().split(',');
    QCOMPARE(sent.last().toArray()[0].toDouble(), last[1].toDouble());   // steps
    QCOMPARE(sent.last().toArray()[2].toDouble(), last[10].toDouble());  // messages_sent
    const double lastsS = sent.last().toArray()[1].toDouble() - sent.first().toArray()[1].toDouble();
    QVERIFY(qAbs(lastsS - last[0].toDouble()) < 1e-3);
    const qsizetype evaluated = std::count_if(lines.begin() + 1, lines.end(),
                                              [](const QByteArray& line) { return !line.split(',')[5].isEmpty(); });
    QCOMPARE(scalars[QStringLiteral("test_accuracy")].toArray().size(), evaluated);
}

void TestCliExport::tensorsHaveTheirNames()
{
    const QJsonObject model = exported(QStringLiteral("gossip"), QStringLiteral("a.safetensors"));
    const QJsonObject tensors = model[QStringLiteral("tensors")].toObject();
    QCOMPARE(tensors.size(), 6);  // The MLP has three layers, each with weights and biases.
    QVERIFY(tensors.contains(QStringLiteral("layer0.weight")) || tensors.contains(QStringLiteral("layer1.weight")));
    const QJsonObject metadata = model[QStringLiteral("metadata")].toObject();
    QCOMPARE(metadata[QStringLiteral("format")].toString(), QStringLiteral("pt"));
    QVERIFY(metadata[QStringLiteral("class_names")].toString().startsWith(QLatin1Char('[')));
    const QString capitals = at(QStringLiteral("b.SAFETENSORS"));
    QCOMPARE(test::cli({QStringLiteral("export"), at(QStringLiteral("gossip")), capitals}).code, 0);
    QCOMPARE(test::contentOf(capitals), test::contentOf(at(QStringLiteral("a.safetensors"))));
}

void TestCliExport::eachWorkerHasItsOwnModel()
{
    const auto model = [this](const QString& which) {
        const QString file = at(QStringLiteral("%1.onnx").arg(which));
        const test::Ended ended = test::cli({QStringLiteral("export"), at(QStringLiteral("gossip")), file,
                                             QStringLiteral("--model"), which, QStringLiteral("--fixed-size")});
        return ended.code == 0 ? test::contentOf(file) : ended.err.toUtf8();
    };
    const QByteArray mean = model(QStringLiteral("mean"));
    QCOMPARE(mean, test::contentOf(at(QStringLiteral("gossip/model.onnx"))));
    const QByteArray first = model(QStringLiteral("0"));
    const QByteArray second = model(QStringLiteral("1"));
    QVERIFY2(first.size() == mean.size(), first.left(300));
    QVERIFY2(second.size() == mean.size(), first.left(300));
    QVERIFY(first != mean);
    QVERIFY(second != mean);
    QVERIFY(first != second);
    QVERIFY(model(QStringLiteral("best")).contains("dataset.split.validation_share"));
    QVERIFY(model(QStringLiteral("4")).contains("no worker 4"));
}

void TestCliExport::aRunWithAValidationSetHasABestModel()
{
    run(QStringLiteral("validated"),
        {QStringLiteral("clock=simulated"), QStringLiteral("dataset.split.validation_share=0.1")});
    const test::Ended ended =
        test::cli({QStringLiteral("export"), at(QStringLiteral("validated")), at(QStringLiteral("chosen.onnx")),
                   QStringLiteral("--model"), QStringLiteral("best"), QStringLiteral("--fixed-size")});
    QVERIFY2(ended.code == 0, qPrintable(ended.err));
    const QString best = at(QStringLiteral("validated/best.onnx"));
    QCOMPARE(test::contentOf(at(QStringLiteral("chosen.onnx"))),
             test::contentOf(QFile::exists(best) ? best : at(QStringLiteral("validated/model.onnx"))));
}

void TestCliExport::everyFileEmbedsItsScenario_data()
{
    QTest::addColumn<QString>("ending");
    for (const char* ending : {"xlsx", "onnx", "safetensors", "tfevents"}) {
        QTest::newRow(ending) << QString::fromLatin1(ending);
    }
}

void TestCliExport::everyFileEmbedsItsScenario()
{
    QFETCH(QString, ending);
    const QString file = at(QStringLiteral("told.") + ending);
    QCOMPARE(test::cli({QStringLiteral("export"), at(QStringLiteral("gossip")), file}).code, 0);
    const Result<Scenario> scenario = readFolderScenario(at(QStringLiteral("gossip")).toStdString());
    QVERIFY(scenario);
    const auto embedsIt = [expected = provenanceJson(*scenario, {})](QByteArray bytes) {
        return bytes.replace("\\\"", "\"").contains(expected.c_str());  // Inside JSON, quotation marks are escaped.
    };
    QVERIFY(embedsIt(ending == u"xlsx"
                         ? QByteArray::fromStdString(test::zipMember(file.toStdString(), "docProps/core.xml"))
                         : test::contentOf(file)));
    QVERIFY(ending != u"onnx" || embedsIt(test::contentOf(file + QStringLiteral(".json"))));
}

void TestCliExport::invalidRequestsGiveOneError_data()
{
    QTest::addColumn<QStringList>("arguments");
    QTest::addColumn<QString>("says");
    const QString run = QStringLiteral("export"), folder = QStringLiteral("%1/gossip");
    QTest::newRow("no format") << QStringList{run, folder, QStringLiteral("%1/a.doc")} << QStringLiteral(".xlsx");
    QTest::newRow("option of a PDF") << QStringList{run, folder, "%1/a.xlsx", "--author", "A. Sato"}
                                     << QStringLiteral("--author applies only to the PDF of a study");
    QTest::newRow("no run") << QStringList{run, QStringLiteral("%1"), QStringLiteral("%1/a.xlsx")}
                            << QStringLiteral("no tables");
    QTest::newRow("no folder") << QStringList{run, "%1/mistyped", "%1/a.onnx"} << "There is no folder";
    QTest::newRow("no place") << QStringList{run, folder, QStringLiteral("/proc/nowhere/a.xlsx")}
                              << QStringLiteral("/proc/nowhere");
    QTest::newRow("own table") << QStringList{run, folder, "%1/gossip/workers.csv"} << "Choose another name";
    QTest::newRow("own model") << QStringList{run, folder, "%1/gossip/./model.onnx"} << "Choose another name";
    QTest::newRow("no model") << QStringList{run, folder, QStringLiteral("%1/a.onnx"), QStringLiteral("--model=all")}
                              << QStringLiteral("mean, best");
}

void TestCliExport::invalidRequestsGiveOneError()
{
    QFETCH(QStringList, arguments);
    QFETCH(QString, says);
    const test::Ended ended = test::cli(arguments.replaceInStrings(QStringLiteral("%1"), m_dir.path()));
    QCOMPARE(ended.code, 2);
    QCOMPARE(ended.out, QString());
    QCOMPARE(ended.err.count(QLatin1Char('\n')), 1);
    QVERIFY2(ended.err.contains(says), qPrintable(ended.err));
}

QTEST_GUILESS_MAIN(TestCliExport)

}  // namespace test_cli_export

#include "test_cli_export.moc"
