// SPDX-License-Identifier: GPL-3.0-or-later
// The Python script beside a model of a fixed size gives the answers of `predict`, with Pillow and onnxruntime alone.
// Labels: threads serial
#include "datasets/tables/csv_table.h"
#include "engine/core/philox.h"
#include "engine/learning/model_files/model_file.h"
#include "tests/support/model_with_rule.h"
#include "tests/support/onnx_runtime.h"
#include "tests/support/programs.h"
#include "tests/support/random_backbone.h"

#include <QDir>
#include <QDirIterator>
#include <QFileInfo>
#include <QMap>
#include <QTemporaryDir>
#include <QtTest>

#include <algorithm>
#include <cmath>
#include <cstdint>
#include <vector>

namespace test_exported_script {

using namespace gossip;
using test::cli;
using test::Ended;

namespace {

constexpr int kImages = 300;
constexpr int kExtremeImages = 3;  // make_images.py adds them to every folder.

struct Answer {
    QString className;
    QString verdict;
    std::vector<double> probabilities;
    double probabilityOfGood = 0.0;
};
using Answers = QMap<QString, Answer>;  ///< The key is the file, followed by the row for a table.

Ended python(const QStringList& arguments)
{
    return test::runProgram(test::pythonWithOnnxRuntime(), arguments);
}

void write(const QString& path, const QByteArray& content)
{
    QFile file(path);
    if (!file.open(QIODevice::WriteOnly) || file.write(content) != content.size()) {
        qFatal("cannot write %s", qPrintable(path));
    }
}

/// Parses the table that `predict --csv` and the script both print. Files that could not be read are left out.
Answers answersOf(const Ended& ended)
{
    const QByteArray text = ended.out.toUtf8();
    const auto table = datasets::readCsv({reinterpret_cast<const std::uint8_t*>(text.data()), std::size_t(text.size())},
                                         "output", {"UTF-8", ",", ".", 1});
    Answers answers;
    for (std::size_t row = 0; table && row < table->rowCount(); ++row) {
        const auto cell = [&](const std::string& name) {
            return QString::fromStdString(std::string(table->cell(row, table->columnNamed(name).value())));
        };
        Answer answer{cell("class"), cell("verdict"), {}};
        for (const std::string& column : table->columns) {
            if (column == "p(good)") {
                answer.probabilityOfGood = cell(column).toDouble();
            }
            if (column.starts_with("p(")) {
                answer.probabilities.push_back(cell(column).toDouble());
            }
        }
        if (cell("error").isEmpty()) {
            answers[cell("file") + cell("row")] = answer;
        }
    }
    return answers;
}

/// Trains a model into the run folder \p folder.
Ended train(const QString& folder, const QStringList& settings)
{
    QStringList arguments{"run", "scenario.json", "--quiet", "--threads", "1", "--out", folder};
    for (const QString& setting : settings) {
        arguments << "--set" << setting;
    }
    return cli(arguments);
}

/// Checks that the script and `predict` agree on \p count samples in \p files, and stores the script's answers.
void compareWithPredict(const QString& model, const QString& files, qsizetype count, Answers& actual)
{
    const Ended predicted = cli({"predict", model, files, "--csv", "--quiet"});
    QVERIFY2(predicted.code == 0, qPrintable(predicted.err));
    const Ended scripted = python({model + ".py", files});
    QVERIFY2(scripted.code == 0, qPrintable(scripted.err));
    const Answers expected = answersOf(predicted);
    actual = answersOf(scripted);
    QCOMPARE(expected.size(), count);
    QCOMPARE(actual.keys(), expected.keys());
    qsizetype equal = 0;
    for (const QString& name : expected.keys()) {
        const Answer ours = expected[name];
        const Answer theirs = actual[name];
        equal += ours.className == theirs.className && ours.verdict == theirs.verdict ? 1 : 0;
        QCOMPARE(theirs.probabilities.size(), ours.probabilities.size());
        for (std::size_t k = 0; k < ours.probabilities.size(); ++k) {
            // Decoders and rounding may change single pixels by one level.
            const double difference = std::abs(ours.probabilities[k] - theirs.probabilities[k]);
            QVERIFY2(difference < 0.01, qPrintable(name + " differs by " + QString::number(difference)));
        }
    }
    QVERIFY2(100 * equal >= 99 * count, qPrintable(QString::number(equal)));
}

}  // namespace

class TestExportedScript : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase();
    void imagesGetTheAnswersOfPredict_data();
    void imagesGetTheAnswersOfPredict();
    void aModelWithABackboneIsSelfContained();
    void aModelOfABuiltInDatasetPadsImages();
    void aBlankFrameIsNeverAPlainOk();
    void tableRowsGetTheAnswersOfPredict();
    void problemsAreReported();

private:
    QTemporaryDir m_folder;
};

void TestExportedScript::initTestCase()
{
    QVERIFY2(QFile::exists(test::program()), "build the target gossiplab-cli first");
    QVERIFY(QDir::setCurrent(m_folder.path()));
    qputenv("XDG_CACHE_HOME", m_folder.filePath("cache").toUtf8());
    write("scenario.json", R"({"schema_version": 1, "clock": "simulated", "model": {"id": "mlp"},
        "workers": {"count": 2, "step_ms": 1}, "training": {"clip_norm": 0, "batch": 16}, "stop": {"steps": 200}})");
    test::requireOnnxRuntime();
}

void TestExportedScript::imagesGetTheAnswersOfPredict_data()
{
    QTest::addColumn<QStringList>("settings");
    QTest::newRow("gray, pad") << QStringList{"dataset.import.color=gray", "dataset.import.fit=pad"};
    QTest::newRow("color, pad") << QStringList{"dataset.import.color=rgb", "dataset.import.fit=pad"};
    QTest::newRow("gray, stretch") << QStringList{"dataset.import.color=gray", "dataset.import.fit=stretch"};
    QTest::newRow("crop rectangle") << QStringList{"dataset.import.crop=[0.13,0,0.97,0.81]"};
    QTest::newRow("color, cut, crop") << QStringList{"dataset.import.color=rgb", "dataset.import.fit=cut",
                                                     "training.augment.crop=16"};
}

void TestExportedScript::imagesGetTheAnswersOfPredict()
{
    QFETCH(QStringList, settings);
    for (const QStringList& set :
         {QStringList{"training", "180", "1", "0.6"}, QStringList{"new", QString::number(kImages), "2", "0.15"}}) {
        if (!QFileInfo::exists(set.front())) {
            const Ended made = python(QStringList{GOSSIP_SOURCE_DIR "/tests/support/make_images.py"} + set);
            QVERIFY2(made.code == 0, qPrintable(made.err));
        }
    }
    const QString folder = QString::fromLatin1(QTest::currentDataTag());
    const Ended trained = train(folder, settings + QStringList{"dataset.path=training", "dataset.import.size=[18,24]"});
    QVERIFY2(trained.code == 0, qPrintable(trained.err));
    QVERIFY(bool(gossip::test::copyWithRule((folder + "/model.onnx").toStdString(),
                                            (folder + "/model.onnx").toStdString(), InspectionRule{"good", -2.2})));
    const QString model = folder + " 1.onnx";
    QCOMPARE(cli({"export", folder, model, "--fixed-size"}).code, 0);

    Answers answers;
    compareWithPredict(model, "new", kImages + kExtremeImages, answers);
    int correct = 0;
    int rejectedByThreshold = 0;
    for (const QString& file : answers.keys()) {
        correct += answers[file].className == QFileInfo(file).dir().dirName() ? 1 : 0;
        const bool seemsGood = answers[file].probabilityOfGood > 0.5;
        rejectedByThreshold += seemsGood && answers[file].verdict == "NG" ? 1 : 0;
    }
    // Agreement would mean little if the model had not learned, or if the threshold never mattered.
    QVERIFY2(correct > kImages * 2 / 3, qPrintable(QString::number(correct)));
    QVERIFY2(rejectedByThreshold > kImages / 100, qPrintable(QString::number(rejectedByThreshold)));
}

void TestExportedScript::aModelWithABackboneIsSelfContained()
{
    QVERIFY(QDir().mkpath("canary"));
    QVERIFY(QDir().mkpath("parts/dim"));
    QVERIFY(QDir().mkpath("parts/lit"));
    RandomStream random(1, RandomPurpose::noise, 0);
    for (int i = 0; i < 40; ++i) {
        QByteArray image = "P5 24 18 255\n";
        for (int pixel = 0; pixel < 24 * 18; ++pixel) {
            image += char(120 + 30 * (i % 2) + int(random.below(30)));
        }
        write(QString(i % 2 == 0 ? "parts/dim/%1.pgm" : "parts/lit/%1.pgm").arg(i), image);
    }
    write("dark.pgm", "P5 24 18 255\n" + QByteArray(24 * 18, 0));
    const QString backbone = m_folder.filePath("canary/net.safetensors");
    test::writeRandomBackbone(backbone.toStdString());
    const QString setting = R"(model={"backbone": ")" + backbone + "\"}";
    const Ended trained = train("single", {"dataset.path=parts", setting});
    QVERIFY2(trained.code == 0, qPrintable(trained.err));

    // The runs of an experiment keep only their heads.
    const Ended compared = cli({"compare", "scenario.json", "--protocols", "gosgd,allreduce", "--quiet", "--out",
                                "compare", "--set", "dataset.path=parts", "--set", setting});
    QVERIFY2(compared.code == 0, qPrintable(compared.err));
    const QString head = QDirIterator("compare", {"model.onnx"}, QDir::Files, QDirIterator::Subdirectories).next();
    QVERIFY(QFileInfo::exists(head));
    QVERIFY(!QFileInfo::exists(head + ".py"));
    QCOMPARE(cli({"predict", head, "parts"}).code, 0);
    QCOMPARE(cli({"export", QFileInfo(head).path(), "compared.onnx", "--fixed-size"}).code, 0);
    QVERIFY(QFileInfo("compared.onnx").size() - QFileInfo(head).size() > QFileInfo(backbone).size() / 4);

    QVERIFY(QFile::remove(backbone));
    QVERIFY(cli({"predict", head, "parts"}).err.contains("holds only the head"));
    for (const QString model : {"single/model.onnx", "compared.onnx"}) {
        QVERIFY(!test::contentOf(model).contains("canary"));
        QVERIFY(!test::contentOf(model + ".json").contains("canary"));
        Answers answers;
        compareWithPredict(model, "parts", 40, answers);
        for (const QString& file : answers.keys()) {
            QCOMPARE(answers[file].className, QFileInfo(file).dir().dirName());
        }
        for (const Ended& ended :
             {cli({"predict", model, "dark.pgm", "parts", "--csv"}), python({model + ".py", "dark.pgm", "parts"})}) {
            QCOMPARE(ended.out.count("check the lighting"), 1);
        }
    }
}

void TestExportedScript::aModelOfABuiltInDatasetPadsImages()
{
    QCOMPARE(python({GOSSIP_SOURCE_DIR "/tests/support/make_images.py", "few", "40", "3", "0.5"}).code, 0);
    QCOMPARE(train("built-in", {"dataset.id=stripes"}).code, 0);
    Answers answers;
    compareWithPredict("built-in/model.onnx", "few", 40 + kExtremeImages, answers);
    QCOMPARE(answers.value("few/good/row.png", {"", "missing", {}}).verdict, QString());
}

void TestExportedScript::aBlankFrameIsNeverAPlainOk()
{
    QCOMPARE(python({GOSSIP_SOURCE_DIR "/tests/support/make_images.py", "surfaces", "60", "4", "0.5"}).code, 0);
    const Ended trained = train("blank", {"dataset.path=surfaces", "dataset.import.size=[16,16]",
                                          "dataset.import.color=rgb", "dataset.import.fit=pad"});
    QVERIFY2(trained.code == 0, qPrintable(trained.err));
    // Both frames are as bright as the training images, and the second one has their tint.
    write("gray.pgm", "P5\n24 16\n255\n" + QByteArray(24 * 16, '\x7D'));
    write("tinted.ppm", "P6\n24 16\n255\n" + QByteArray("\x94\x80\x62").repeated(24 * 16));
    for (const QString file : {"gray.pgm", "tinted.ppm"}) {
        for (const Ended& ended :
             {cli({"predict", "blank/model.onnx", file, "--csv"}), python({"blank/model.onnx.py", file})}) {
            QVERIFY2(ended.out.contains("The image is blank"), qPrintable(ended.out + ended.err));
            QVERIFY2(answersOf(ended).value(file).verdict.endsWith('?'), qPrintable(ended.out));
        }
    }
}

void TestExportedScript::tableRowsGetTheAnswersOfPredict()
{
    // The column "tool" has more categories than a model keeps, so it gets an input for all others.
    RandomStream random(1, RandomPurpose::noise, 0);
    QByteArray training = "load;型　式;tool;result\n";
    for (int row = 0; row < 600; ++row) {
        const auto load = int(random.below(2000));
        const auto type = int(random.below(3));
        training += QByteArray::number(load) + ",5;" + "HLM"[type] + ";t" + QByteArray::number(int(random.below(40))) +
                    (load + 400 * type > 1500 ? ";broken\n" : ";ok\n");
    }
    write("training.csv", training);
    const Ended trained = train("table", {"dataset.path=training.csv", "dataset.import.label_column=result"});
    QVERIFY2(trained.code == 0, qPrintable(trained.err));
    QVERIFY(test::contentOf(QStringLiteral("table/model.onnx.json")).contains("\"other\": true"));
    write("rows.csv",
          "\xEF\xBB\xBFtool;note;型　式;load\r\n"
          "t1;;H;10,5\r\nt2;\"a;b\";M;1950,25\r\n\r\nunseen;;L;1100\r\nt3;;X;1100\r\n;;;1100\r\nt4;; L ;\r\n"
          "t5;;L;+1100\r\nt6;;L;n/a\r\nt7;;L;1,1e3\r\n");
    Answers answers;
    compareWithPredict("table/model.onnx", "rows.csv", 9, answers);
    QCOMPARE(answers["rows.csv2"].verdict, QString("OK"));
    QCOMPARE(answers["rows.csv3"].verdict, QString("NG"));
    QVERIFY(answers["rows.csv8"].verdict.endsWith('?'));
    QCOMPARE(answersOf(python({"table/model.onnx.py", "rows.csv", "--threshold", "-1000"}))["rows.csv2"].verdict,
             QString("NG"));

    // Both refuse the same rows.
    write("odd.csv", "tool;型　式;load\nt1;H;OVER\nt1;H;9,9E+37\nt1;H;65 "
                     "Ω\nt1;H;-99999\nt1;H\nt1;H;>64\nt1;H;1.20,5\nt1;H;80000,5\n");
    for (const Ended& odd :
         {python({"table/model.onnx.py", "odd.csv"}), cli({"predict", "table/model.onnx", "odd.csv", "--csv"})}) {
        QCOMPARE(odd.code, 1);
        QCOMPARE(answersOf(odd).keys(), (QStringList{"odd.csv9"}));
        QVERIFY2(odd.out.contains("far from the usual values"), qPrintable(odd.out));
    }

    write("narrow.csv", "tool;型　式\nt1;H\n");
    const Ended narrow = python({"table/model.onnx.py", "narrow.csv"});
    QCOMPARE(narrow.code, 1);
    QVERIFY2(narrow.err.contains("\"load\" is missing"), qPrintable(narrow.err));

    // Another program may write another format.
    write("points.csv", "tool,型　式,load\nt1,H,10.5\nt2,M,1950.25\n");
    compareWithPredict("table/model.onnx", "points.csv", 2, answers);
    QCOMPARE(answers["points.csv3"].verdict, QString("NG"));

    // The training table has decimal commas, so this point separates thousands.
    write("thousands.csv", "tool;型　式;load\nt1;H;1.950\nt2;M;10\n");
    for (const Ended& ended : {python({"table/model.onnx.py", "thousands.csv"}),
                               cli({"predict", "table/model.onnx", "thousands.csv", "--csv"})}) {
        QCOMPARE(answersOf(ended)["thousands.csv2"].verdict, QString("NG"));
        QCOMPARE(answersOf(ended)["thousands.csv3"].verdict, QString("OK"));
    }
}

void TestExportedScript::problemsAreReported()
{
    QCOMPARE(train("first", {"dataset.id=stripes", "stop.steps=4"}).code, 0);
    QCOMPARE(train("second", {"dataset.id=stripes", "stop.steps=8"}).code, 0);
    write("damaged.png", "no image");
    write("whole.pgm", "P5\n2 2\n255\nabcd");
    const Ended skipped = python({"first/model.onnx.py", "damaged.png", "whole.pgm"});
    QCOMPARE(skipped.code, 1);
    QVERIFY2(skipped.err.contains("damaged.png"), qPrintable(skipped.err));
    QCOMPARE(answersOf(skipped).keys(), QStringList{"whole.pgm"});

    TrainedModel partial = *readModel("first/model.onnx");
    partial.origin.missingSites = {"nagoya", "osaka"};
    QVERIFY(bool(writeModel(partial, "partial.onnx", kFixedSizeOptions)));
    const QString warning = python({"partial.onnx.py", "whole.pgm"}).err.trimmed();
    QVERIFY2(warning.startsWith("Partial model"), qPrintable(warning));
    QVERIFY(cli({"predict", "partial.onnx", "whole.pgm"}).err.simplified().contains(warning));

    write("second/model.onnx.json", test::contentOf(QStringLiteral("first/model.onnx.json")));
    const Ended mixed = python({"first/model.onnx.py", "whole.pgm", "--model", "second/model.onnx"});
    QCOMPARE(mixed.code, 1);
    QVERIFY2(mixed.err.contains("describes another model"), qPrintable(mixed.err));
}

QTEST_GUILESS_MAIN(TestExportedScript)

}  // namespace test_exported_script

#include "test_exported_script.moc"
