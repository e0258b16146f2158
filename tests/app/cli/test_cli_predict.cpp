// SPDX-License-Identifier: GPL-3.0-or-later
// Labels: threads serial
#include "datasets/catalog/catalog.h"
#include "engine/learning/model_files/model_export.h"
#include "engine/learning/model_files/model_file.h"
#include "engine/learning/model_files/onnx_reader.h"
#include "tests/support/model_with_rule.h"
#include "tests/support/programs.h"
#include "tests/support/run_files.h"

#include <QDir>
#include <QJsonArray>
#include <QTemporaryDir>
#include <QtTest>

#include <cmath>

namespace test_cli_predict {

using namespace gossip;
using test::cli;
using test::Ended;
using test::stripes;

namespace {

constexpr int kImages = 40;

void write(const QString& path, const QByteArray& content)
{
    QDir().mkpath(QFileInfo(path).path());
    QFile file(path);
    if (!file.open(QIODevice::WriteOnly) || file.write(content) != content.size()) {
        qFatal("cannot write %s", qPrintable(path));
    }
}

/// Returns a test image as a grayscale PGM file.
QByteArray pgm(std::size_t image)
{
    const std::size_t size = stripes()->shape.size();
    return "P5\n12 12\n255\n" +
           QByteArray(reinterpret_cast<const char*>(stripes()->test.pixels.data() + image * size), qsizetype(size));
}

/// Trains a model on \p data and returns the path of its model.onnx.
QString trained(const DatasetPtr& data, const char* model, const QString& folder)
{
    // The simulated clock makes the result independent of the computer's load.
    const Scenario scenario =
        test::scenarioFrom(test::kSmallRun, {std::string("model.id=") + model, "clock=simulated", "workers.step_ms=1"});
    const auto run = Run::start(scenario, data, {.folder = folder.toStdString()});
    if (!run) {
        qFatal("%s", run.error().str().c_str());
    }
    (*run)->wait();
    return folder + QStringLiteral("/model.onnx");
}

/// The lines of a printed table.
QStringList linesOf(const Ended& ended)
{
    return ended.out.split(QLatin1Char('\n'), Qt::SkipEmptyParts);
}

}  // namespace

/// Tests the `predict` command on image and table files, end to end.
class TestCliPredict : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase();
    void filePredictionsMatchDatasetPredictions();
    void aFolderGivesEveryImageAndNothingElse();
    void archivesGiveTheSameOutputAsFolders();
    void unreadableFilesAreReportedAndSkipped();
    void withoutAThresholdTheMostProbableClassDecides();
    void verdictsFollowTheThreshold();
    void aFailedExposureGetsAWarning();
    void aPartialModelIsUsedWithAWarning();
    void tableRowsArePredicted();
    void invalidModelOrEmptyInputIsRejected();

private:
    QTemporaryDir m_folder;
    QString m_model;
};

void TestCliPredict::initTestCase()
{
    QVERIFY2(QFile::exists(test::program()), "build the target gossiplab-cli first");
    QVERIFY(QDir::setCurrent(m_folder.path()));
    m_model = trained(stripes(), "mlp", m_folder.filePath(QStringLiteral("r")));
    for (int i = 0; i < kImages; ++i) {
        write(QStringLiteral("images/%1/%2.pgm").arg(i % 3).arg(i, 3, 10, QLatin1Char('0')), pgm(std::size_t(i)));
    }
}

void TestCliPredict::filePredictionsMatchDatasetPredictions()
{
    const auto model = ModelFile::read(m_model.toStdString());
    QVERIFY2(bool(model), model ? "" : model.error().str().c_str());
    const Ended ended = cli({"predict", m_model, "images", "--json", "--quiet"});
    QCOMPARE(ended.err, QString());
    QCOMPARE(ended.code, 0);
    const QJsonObject document = QJsonDocument::fromJson(ended.out.toUtf8()).object();
    QCOMPARE(document.value("class_names").toArray().size(), qsizetype(stripes()->classNames.size()));
    const QJsonArray answers = document.value("answers").toArray();
    QCOMPARE(answers.size(), kImages);
    for (const auto& each : answers) {
        const QString file = each.toObject().value("file").toString();
        const Prediction expected = (*model)->predict(stripes()->test, file.right(7).left(3).toULongLong());
        QCOMPARE(each.toObject().value("class").toString(),
                 QString::fromStdString(stripes()->classNames[std::size_t(expected.label)]));
        const QJsonArray shares = each.toObject().value("probabilities").toArray();
        for (qsizetype k = 0; k < shares.size(); ++k) {
            QCOMPARE(float(shares[k].toDouble()), expected.probabilities[std::size_t(k)]);
        }
    }
}

void TestCliPredict::aFolderGivesEveryImageAndNothingElse()
{
    for (const char* strayFile : {"Thumbs.db", ".DS_Store", "read me.txt", "__MACOSX/._000.pgm", ".hidden/x.pgm"}) {
        write(QStringLiteral("images/") + QLatin1String(strayFile), "no image");
    }
    const Ended ended = cli({"predict", m_model, "images", "--csv", "--quiet"});
    QCOMPARE(ended.err, QString());
    const QStringList lines = linesOf(ended);
    QCOMPARE(lines.size(), kImages + 1);
    QVERIFY(lines[0].startsWith(QStringLiteral("file,row,class,probability,verdict,error,p(")));
    QVERIFY(lines[1].startsWith(QStringLiteral("images/0/000.pgm,,")));
    for (const QString& line : lines) {
        QCOMPARE(line.count(QLatin1Char(',')), lines[0].count(QLatin1Char(',')));
    }
    QStringList names;
    for (const QString& line : lines.mid(1)) {
        names << line.section(QLatin1Char(','), 0, 0);
    }
    QStringList sorted = names;
    sorted.sort();
    QCOMPARE(names, sorted);
}

void TestCliPredict::archivesGiveTheSameOutputAsFolders()
{
    QCOMPARE(test::shell(QStringLiteral("tar czf images.tar.gz --exclude='[T.r_]*' images")).code, 0);
    const Ended folder = cli({"predict", m_model, "images", "--quiet"});
    const Ended archive = cli({"predict", m_model, "images.tar.gz", "--quiet"});
    QCOMPARE(archive.err, QString());
    QCOMPARE(linesOf(archive).size(), kImages);
    QCOMPARE(QString(archive.out).replace(QStringLiteral("images.tar.gz/images/"), QStringLiteral("images/")),
             folder.out);
}

void TestCliPredict::unreadableFilesAreReportedAndSkipped()
{
    write(QStringLiteral("some/a.png"), "\x89PNG\r\n\x1A\n and nothing more");
    write(QStringLiteral("some/b.pgm"), pgm(0));
    const Ended ended = cli({"predict", m_model, "missing.jpg", "some", "--quiet"});
    QCOMPARE(ended.code, 1);
    QCOMPARE(linesOf(ended).size(), 1);
    QVERIFY(ended.out.contains(QStringLiteral("some/b.pgm")));
    QVERIFY2(ended.err.contains(QStringLiteral("missing.jpg")), qPrintable(ended.err));
    QVERIFY2(ended.err.contains(QStringLiteral("some/a.png: ")), qPrintable(ended.err));
    QVERIFY2(ended.err.contains(QStringLiteral("2 of 3 files could not be read")), qPrintable(ended.err));
    const Ended csv = cli({"predict", m_model, "missing.jpg", "some", "--csv", "--quiet"});
    QCOMPARE(csv.code, 1);
    QCOMPARE(linesOf(csv).size(), 4);
}

void TestCliPredict::aFailedExposureGetsAWarning()
{
    write(QStringLiteral("exposures/black.pgm"), "P5\n12 12\n255\n" + QByteArray(144, '\x02'));
    write(QStringLiteral("exposures/usual.pgm"), pgm(0));
    write(QStringLiteral("exposures/white.pgm"), "P5\n12 12\n255\n" + QByteArray(144, '\xFF'));
    const QStringList warned = linesOf(cli({"predict", m_model, "exposures"})).filter(QStringLiteral("the lighting"));
    QCOMPARE(warned.size(), 2);
    QVERIFY(warned.filter(QStringLiteral("usual")).isEmpty());
}

void TestCliPredict::withoutAThresholdTheMostProbableClassDecides()
{
    const QString model = m_folder.filePath(QStringLiteral("plain.onnx"));
    QVERIFY(bool(gossip::test::copyWithRule(m_model.toStdString(), model.toStdString(), {stripes()->classNames[1]})));
    const auto answersOf = [](const QString& file) {
        return QJsonDocument::fromJson(cli({"predict", file, "images", "--json"}).out.toUtf8())["answers"].toArray();
    };
    const QJsonArray plain = answersOf(m_model);
    const QJsonArray judged = answersOf(model);
    QCOMPARE(judged.size(), kImages);
    for (qsizetype i = 0; i < judged.size(); ++i) {
        QCOMPARE(judged[i]["class"], plain[i]["class"]);
        QCOMPARE(judged[i]["verdict"] == "OK", plain[i]["class"].toString().toStdString() == stripes()->classNames[1]);
    }
}

void TestCliPredict::verdictsFollowTheThreshold()
{
    const QString modelCopy = m_folder.filePath(QStringLiteral("own.onnx"));
    QVERIFY(QFile::copy(m_model, modelCopy));
    const Ended without = cli({"predict", m_model, "images", "--threshold", "0.5"});
    QCOMPARE(without.code, 2);
    QVERIFY(bool(gossip::test::copyWithRule(modelCopy.toStdString(), modelCopy.toStdString(),
                                            InspectionRule{stripes()->classNames[1], -0.8})));
    const auto count = [&](const QStringList& more, const char* verdict) {
        return linesOf(cli(QStringList{"predict", modelCopy, "images", "--quiet"} + more))
            .filter(QLatin1String(verdict))
            .size();
    };
    const auto asStored = count({}, "NG  ");
    QVERIFY(asStored > 0);
    QVERIFY(asStored < kImages);
    QCOMPARE(count({}, "OK  "), kImages - asStored);
    QCOMPARE(count({"--threshold", "-0.8"}, "NG  "), asStored);
    QCOMPARE(count({}, ", threshold -0.8 "), kImages);
    QCOMPARE(cli({"predict", modelCopy, "images", "--threshold", "30%"}).code, 2);
    QCOMPARE(count({"--threshold", "-1000"}, "NG  "), kImages);
    const Ended json = cli({"predict", modelCopy, "images", "--json", "--threshold", "0.9"});
    const QJsonObject document = QJsonDocument::fromJson(json.out.toUtf8()).object();
    QCOMPARE(document.value("threshold").toDouble(), 0.9);
    for (const auto& each : document.value("answers").toArray()) {
        const double score = each.toObject().value("defect_score").toDouble();
        QCOMPARE(each.toObject().value("verdict").toString(), score >= 0.9 ? QString("NG") : QString("OK"));
        const double good = each.toObject().value("probabilities").toArray()[1].toDouble();
        QVERIFY(std::abs(1.0 / (1.0 + std::exp(score)) - good) < 1e-5);
    }
}

void TestCliPredict::aPartialModelIsUsedWithAWarning()
{
    TrainedModel model = *fromOnnx(test::contentOf(m_model).toStdString(), "model.onnx");
    model.origin.missingSites = {"nagoya"};
    QVERIFY(bool(writeModel(model, "partial.onnx")));
    const Ended ended = cli({"predict", "partial.onnx", "images/0/000.pgm", "--json", "--quiet"});
    QCOMPARE(ended.code, 0);
    QVERIFY(ended.err.contains(QStringLiteral("Partial model: its final averaging did not include \"nagoya\"")));
    QCOMPARE(QJsonDocument::fromJson(ended.out.toUtf8()).object().value("missing_sites").toArray(),
             QJsonArray{"nagoya"});
}

void TestCliPredict::tableRowsArePredicted()
{
    QByteArray csv = "width,colour,class\n";
    for (int i = 0; i < 400; ++i) {
        const int width = i * 37 % 400;
        const char* const color = i % 3 == 0 ? ",red," : ",blue,";
        csv += QByteArray::number(width / 10.0) + color + (width < 200 ? "good\n" : "bad\n");
    }
    write(QStringLiteral("train.csv"), csv);
    DatasetSpec spec;
    spec.path = "train.csv";
    const auto data = datasets::load(spec);
    QVERIFY2(bool(data), data ? "" : data.error().str().c_str());
    const QString model = trained(*data, "softmax", "table");
    write(QStringLiteral("new.csv"), "colour;width\nblue;2\n\nred;39\n");
    const Ended ended = cli({"predict", model, "new.csv", "--csv", "--quiet"});
    QCOMPARE(ended.err, QString());
    const QStringList lines = linesOf(ended);
    QCOMPARE(lines.size(), 3);
    QVERIFY2(lines[1].startsWith(QStringLiteral("new.csv,2,good,")), qPrintable(lines[1]));
    QVERIFY2(lines[1].contains(QStringLiteral(",OK,")), qPrintable(lines[1]));
    QVERIFY2(lines[2].startsWith(QStringLiteral("new.csv,4,bad,")), qPrintable(lines[2]));
    QVERIFY2(lines[2].contains(QStringLiteral(",NG,")), qPrintable(lines[2]));
    write(QStringLiteral("odd.csv"), "width,colour\nOVER,red\n,red\n2,red\n");
    const Ended odd = cli({"predict", model, "odd.csv", "--quiet"});
    QCOMPARE(odd.code, 1);
    QVERIFY2(odd.err.contains(QStringLiteral("1 of 3 rows could not be classified")), qPrintable(odd.err));
    QCOMPARE(linesOf(odd).size(), 2);
    QVERIFY2(linesOf(odd)[0].contains(QStringLiteral("? ")), qPrintable(odd.out));
    QVERIFY2(linesOf(odd)[0].contains(QStringLiteral("is missing")), qPrintable(odd.out));
    QVERIFY2(linesOf(odd)[1].startsWith(QStringLiteral("OK  good")), qPrintable(odd.out));
    const QJsonArray answers =
        QJsonDocument::fromJson(cli({"predict", model, "odd.csv", "--json"}).out.toUtf8())["answers"].toArray();
    QVERIFY(answers[0].toObject().contains("error"));
    QVERIFY(!answers[0].toObject().contains("verdict"));
    QVERIFY(answers[1].toObject().contains("warning"));
    QVERIFY(!answers[2].toObject().contains("warning"));
    QVERIFY(answers[1].toObject()["verdict"].toString().endsWith(QLatin1Char('?')));
    QVERIFY(linesOf(cli({"predict", model, "odd.csv", "--csv"}))[2].contains(QStringLiteral("?,")));
    write(QStringLiteral("logs/a.csv"), "width,colour\n# first lot\n2,red\n39,red\n3,blue\nAverage,\n");
    const Ended logged = cli({"predict", model, "logs", "--quiet"});
    QCOMPARE(linesOf(logged).size(), 3);
    QVERIFY2(logged.err.contains(QStringLiteral("1 of 4 rows could not be classified")), qPrintable(logged.err));
    QVERIFY2(logged.err.contains(QStringLiteral("get no verdict, because they are totals")), qPrintable(logged.err));
    const Ended strict = cli({"predict", model, "new.csv", "--threshold", "-1000", "--quiet"});
    QVERIFY2(strict.out.startsWith(QStringLiteral("NG  bad ")), qPrintable(strict.out));
    QVERIFY2(strict.out.contains(QStringLiteral(" score ")), qPrintable(strict.out));
    QVERIFY(linesOf(cli({"predict", model, "new.csv", "--threshold", "-1000", "--csv"}))[1].contains(",bad,"));
    const Ended image = cli({"predict", model, "images/0/000.pgm", "--quiet"});
    QCOMPARE(image.code, 1);
    // Output that is redirected to a file starts with a byte order mark, so that spreadsheets read it as UTF-8.
    QProcess redirected;
    redirected.setStandardOutputFile(QStringLiteral("answers.csv"));
    redirected.start(test::program(), {"predict", model, "new.csv", "--csv", "--quiet"});
    QVERIFY(redirected.waitForFinished(-1));
    QVERIFY(test::contentOf(QStringLiteral("answers.csv"))
                .startsWith("\xEF\xBB\xBF"
                            "file,row,"));
}

void TestCliPredict::invalidModelOrEmptyInputIsRejected()
{
    const auto refused = [](const QStringList& arguments, const char* reason) {
        const Ended ended = cli(QStringList{"predict"} + arguments);
        return ended.code == 2 && ended.out.isEmpty() && ended.err.contains(QLatin1String(reason)) &&
               ended.err.count(QLatin1Char('\n')) == 1;
    };
    QVERIFY(refused({"images/0/000.pgm", "images"}, "is not a Gossip Lab model"));
    QVERIFY(refused({"none.onnx", "images"}, "none.onnx"));
    QVERIFY(refused({m_model}, "FILES is required"));
    QVERIFY(refused({m_model, "images", "--json", "--csv"}, "--json"));
    QVERIFY(refused({m_model, "images", "--threshold", "nan"}, "expected a score"));
    QVERIFY(refused({m_model, "images", "--threshold", "35%"}, "expected a score"));
    QVERIFY(QDir().mkpath(QStringLiteral("empty/er")));
    QVERIFY(refused({m_model, "empty"}, "empty contains no files"));
}

QTEST_GUILESS_MAIN(TestCliPredict)

}  // namespace test_cli_predict

#include "test_cli_predict.moc"
