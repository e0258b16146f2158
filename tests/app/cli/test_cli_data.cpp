// SPDX-License-Identifier: GPL-3.0-or-later
// Labels: threads serial
#include "tests/datasets/support/user_files.h"
#include "tests/support/pretrained_weights.h"
#include "tests/support/programs.h"
#include "tests/support/random_backbone.h"

#include <QJsonArray>
#include <QRegularExpression>
#include <QTemporaryDir>
#include <QTest>

#include <array>

namespace test_cli_data {

using namespace gossip;

/// Tests inspecting user images, and the first run on them, from the command line.
class TestCliData : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init();
    void theReportListsWarningsFirst();
    void theProposedScenarioRunsAndResumes();
    void smallAndFewDefectsAreReportedBeforeTraining();
    void theOptionsOfAQuestionAnswerItInAShell();
    void manyChoicesEndWithThePatternOfTheOption();
    void unusedColumnsAreShown();
    void twoProgramsMayOpenOneFolderAtOnce();
    void theBackboneIsOfferedUnlessTheModelIsSet();
    void theInstalledBackboneIsUsedAndNamed();
    void aMissingPathGivesOneError();
    void aSettingReachesTheProposalOrIsRefused();

private:
    [[nodiscard]] test::Ended run(const QStringList& arguments) const { return test::cli(arguments, m_environment); }

    QProcessEnvironment m_environment = QProcessEnvironment::systemEnvironment();
    std::unique_ptr<QTemporaryDir> m_folder;
    QString m_data;
};

void TestCliData::init()
{
    m_folder = std::make_unique<QTemporaryDir>();
    m_data = m_folder->filePath(QStringLiteral("our images"));
    m_environment.insert(QStringLiteral("XDG_DATA_HOME"), m_folder->filePath(QStringLiteral("share")));
    m_environment.insert(QStringLiteral("XDG_CACHE_HOME"), m_folder->filePath(QStringLiteral("cache")));
    user_files::write(m_data, user_files::images("A/ok", 60, 1) + user_files::images("A/ng", 40, 2, 100) +
                                  user_files::images("B/ok", 60, 3) + user_files::images("B/ng", 40, 4, 100));
}

void TestCliData::theReportListsWarningsFirst()
{
    const QString csv = m_folder->filePath(QStringLiteral("where.csv"));
    const test::Ended ended = run({QStringLiteral("data"), m_data, QStringLiteral("--csv"), csv});
    QCOMPARE(ended.code, 0);
    QVERIFY2(ended.out.startsWith("our images: 200 images in 2 classes\n"), qPrintable(ended.out));
    const qsizetype warning = ended.out.indexOf("Brightness alone");
    QVERIFY2(warning > 0, qPrintable(ended.out));
    QVERIFY2(warning < ended.out.indexOf("\nClass "), qPrintable(ended.out));
    QVERIFY2(ended.out.contains("  - Are these folders sites? The folders \"A\", \"B\" count as sites."),
             qPrintable(ended.out));
    QVERIFY(ended.out.contains(": --set 'dataset.import.levels=[site,class]'\n"));
    QVERIFY(ended.out.contains(QStringLiteral("\nok (good)")));
    QVERIFY(ended.out.contains(QStringLiteral("\nLevel 1   site    A, B\nLevel 2   class   ng, ok\n")));
    QVERIFY(ended.out.contains(QStringLiteral("\nSites     A 100, B 100\n")));
    QCOMPARE(test::contentOf(csv).count('\n'), 201);
    const test::Ended json = run({QStringLiteral("data"), m_data, QStringLiteral("--json"), QStringLiteral("--quiet")});
    QVERIFY(json.err.isEmpty());
    QCOMPARE(QJsonDocument::fromJson(json.out.toUtf8()).object()[QStringLiteral("samples")].toArray().size(), 200);
}

void TestCliData::theProposedScenarioRunsAndResumes()
{
    const QString scenario = m_folder->filePath(QStringLiteral("ours.json"));
    QCOMPARE(run({QStringLiteral("data"), m_data, QStringLiteral("--scenario"), scenario}).code, 0);
    QCOMPARE(test::jsonFile(scenario)[QStringLiteral("dataset")].toObject()[QStringLiteral("path")].toString(),
             QStringLiteral("our images"));
    const QString folder = m_folder->filePath(QStringLiteral("run"));
    const QStringList first{QStringLiteral("run"),   scenario,
                            QStringLiteral("--out"), folder,
                            QStringLiteral("--set"), QStringLiteral("stop.epochs=1"),
                            QStringLiteral("--set"), QStringLiteral("training.schedule.epochs=2")};
    const test::Ended ended = run(first);
    QVERIFY2(ended.code == 0, qPrintable(ended.err));
    QVERIFY(!QFileInfo::exists(m_folder->filePath("share")));  // A run leaves nothing that could change a later split.
    const test::Ended further = run({QStringLiteral("run"), folder, QStringLiteral("--resume"), QStringLiteral("--set"),
                                     QStringLiteral("stop.epochs=2")});
    QVERIFY2(further.code == 0, qPrintable(further.err));
}

void TestCliData::aSettingReachesTheProposalOrIsRefused()
{
    const QString scenario = m_folder->filePath("ours.json");
    QCOMPARE(run({"data", m_data, "--set", "training.batch=5", "--scenario", scenario}).code, 0);
    const QJsonObject proposal = test::jsonFile(scenario);
    QCOMPARE(proposal["training"]["batch"].toInt(), 5);
    QVERIFY(!proposal.contains("protocol_overrides"));  // Other protocols inherit the gossip probability.

    QByteArray rows = "width,class\n";
    for (int i = 0; i < 60; ++i) {
        rows += QByteArray::number(i * 37 % 23 + 0.5) + (i % 2 == 0 ? ",ok\n" : ",ng\n");
    }
    QFile table(m_folder->filePath("table.csv"));
    QVERIFY(table.open(QIODevice::WriteOnly));
    QVERIFY(table.write(rows) > 0);
    QVERIFY(table.flush());
    for (const auto& [data, setting] : {std::pair(m_data, "dataset.import.missing=drop"),
                                        {m_data, "network.server_ms=5"},
                                        {table.fileName(), "dataset.import.color=gray"}}) {
        const test::Ended refused = run({"data", data, "--set", setting});
        QCOMPARE(refused.code, 2);
        QVERIFY2(refused.err.contains(QString(setting).section('=', 0, 0) + " has no effect"), qPrintable(refused.err));
    }
}

void TestCliData::smallAndFewDefectsAreReportedBeforeTraining()
{
    const QString data = m_folder->filePath(QStringLiteral("wide"));
    user_files::write(data, user_files::wideImages("good", 10, false) + user_files::wideImages("pit", 5, true));
    const QString scenario = m_folder->filePath(QStringLiteral("ours.json"));
    const QString set = QStringLiteral("--set");
    const QString larger = QStringLiteral("dataset.import.size=[120,288]");
    const test::Ended shown = run({QStringLiteral("data"), data, set, QStringLiteral("dataset.import.size=[26,64]"),
                                   QStringLiteral("--scenario"), scenario});
    QCOMPARE(shown.code, 0);

    const test::Ended trained =
        run({QStringLiteral("run"), scenario, QStringLiteral("--quiet"), QStringLiteral("--out"),
             m_folder->filePath(QStringLiteral("run")), set, QStringLiteral("stop.steps=4")});
    QVERIFY2(trained.code == 0, qPrintable(trained.err));
    for (const QString& output : {shown.out, trained.err}) {
        QVERIFY2(output.contains(QStringLiteral("Only a few samples")), qPrintable(output));
    }
    QVERIFY2(shown.out.simplified().contains("1130 × 460"), qPrintable(shown.out));
    const test::Ended enlarged = run({QStringLiteral("data"), data, set, larger});
    QVERIFY2(enlarged.out.contains(QStringLiteral("288 × 120 pixels")), qPrintable(enlarged.out));
    QVERIFY(!enlarged.out.contains(QStringLiteral("are shrunk")));
}

void TestCliData::theOptionsOfAQuestionAnswerItInAShell()
{
    const QString data = m_folder->filePath("quoted");
    user_files::write(data, user_files::images("it's $HOME", 50, 1) + user_files::images("pitted face", 40, 2));
    const QString scenario = m_folder->filePath("quoted.json");
    const QString asked = run({"data", data, "--scenario", scenario}).out;
    const QString options = QRegularExpression("--set .*good_class.*HOME.*").match(asked).captured();
    QVERIFY2(!options.isEmpty(), qPrintable(asked));
    const test::Ended trained =
        run({"run", scenario, "--quiet", "-o", m_folder->filePath("run"), "--set", "stop.steps=4"});
    QVERIFY2(trained.err.contains(options), qPrintable(trained.err));

    QProcess shell;
    shell.setProcessEnvironment(m_environment);
    shell.start("sh", {"-c", R"("$0" data "$1" )" + options, test::program(), data});
    QVERIFY(shell.waitForFinished(test::kPatienceMs));
    const QString answered = QString::fromUtf8(shell.readAllStandardOutput());
    QVERIFY2(answered.contains("it's $HOME (good)"), qPrintable(answered));
    QVERIFY2(!answered.contains("good_class"), qPrintable(answered));
}

void TestCliData::manyChoicesEndWithThePatternOfTheOption()
{
    const QString data = m_folder->filePath("kinds");
    int seed = 0;
    for (const char* name : {"crack", "dent", "pit"}) {
        user_files::write(data, user_files::images(name, 10, ++seed));
    }
    QCOMPARE(run({"data", data}).out.count("To answer"), 4);
    user_files::write(data, user_files::images("rust", 10, ++seed));
    const QString asked = run({"data", data}).out;
    QCOMPARE(asked.count("To answer"), 3);
    QVERIFY2(asked.contains("--set dataset.import.good_class=VALUE"), qPrintable(asked));
}

void TestCliData::unusedColumnsAreShown()
{
    QByteArray csv = "width,batch note,plant,result\n";
    for (int row = 0; row < 120; ++row) {
        const char* const plant = row % 2 == 0 ? ",A," : ",B,";
        csv += QByteArray::number(row * row % 31) + ".5,n" + QByteArray::number(row % 5) + plant +
               (row % 3 == 0 ? "NG\n" : "OK\n");
    }
    user_files::write(m_folder->path(), {{"parts.csv", csv}});
    const test::Ended ended = run({"data", m_folder->filePath("parts.csv"), "--set", "dataset.import.site_column=plant",
                                   "--set", "dataset.import.leave_out=[batch note]"});
    QVERIFY2(ended.out.simplified().contains("Columns number width class result site plant unused batch note"),
             qPrintable(ended.out + ended.err));
}

void TestCliData::twoProgramsMayOpenOneFolderAtOnce()
{
    QDir cache(m_folder->filePath(QStringLiteral("cache")));
    const QStringList arguments{QStringLiteral("data"), m_data, QStringLiteral("--json"), QStringLiteral("--quiet")};
    const QString alone = run(arguments).out;
    QVERIFY(alone.startsWith(QLatin1Char('{')));
    for (int round = 0; round < 10; ++round) {
        QVERIFY(cache.removeRecursively());
        std::array<QProcess, 2> programs;
        for (QProcess& program : programs) {
            program.setProcessEnvironment(m_environment);
            program.start(test::program(), arguments);
        }
        for (QProcess& program : programs) {
            QVERIFY(program.waitForFinished(test::kPatienceMs));
            QCOMPARE(program.exitCode(), 0);
            QCOMPARE(QString::fromUtf8(program.readAllStandardOutput()), alone);
        }
        // The cache holds one file for both processes, and no partial file.
        QCOMPARE(QDir(cache.filePath(QStringLiteral("gossiplab"))).entryList(QDir::Files).size(), 1);
    }
}

void TestCliData::theBackboneIsOfferedUnlessTheModelIsSet()
{
    QVERIFY(run({"data", m_data}).out.simplified().contains("To get it: gossiplab-cli models download dinov2-small"));
    const auto modelWith = [this](const QString& setting) {
        return QJsonDocument::fromJson(run({"data", m_data, "--json", "--set", setting}).out.toUtf8())["model"];
    };
    QVERIFY(modelWith("seed=2")["offers_backbone"].toBool());
    const QJsonValue plain = modelWith("model.id=softmax");
    QCOMPARE(plain["name"].toString(), QString("softmax regression"));
    QVERIFY(!plain["offers_backbone"].toBool());

    const QString own =
        "model.backbone=" +
        QString::fromStdString(test::writeRandomBackbone(m_folder->filePath("ours.safetensors").toStdString()));
    const QString name = "ours.safetensors (pretrained) + patch head";
    QCOMPARE(modelWith(own)["name"].toString(), name);
    const QString folder = m_folder->filePath("study");
    const test::Ended study =
        run({"study", m_data, "-o", folder, "--seed", "1", "--set", own, "--set", "stop.steps=40"});
    QVERIFY2(study.out.simplified().contains("Model: " + name), qPrintable(study.out + study.err));
    QVERIFY2(!study.err.contains("--set model.id"), qPrintable(study.err));

    const QString earlier = m_folder->filePath("earlier");
    const QString scenario = m_folder->filePath("earlier.json");
    QCOMPARE(run({"data", m_data, "--scenario", scenario, "--set", own, "--set", "stop.steps=40"}).code, 0);
    QCOMPARE(run({"run", scenario, "-o", earlier}).code, 0);
    const QString init = "model.init=" + earlier;
    QVERIFY(run({"run", scenario, "-o", earlier + "2", "--set", init}).out.contains("Initial weights"));
    const QJsonObject json = test::jsonFile(folder + "/study.json");
    // Centralized training uploads the files of the images, not their features.
    QCOMPARE(json["data"]["source_bytes"].toInteger(), 200 * QFileInfo(m_data + "/A/ok/0.pgm").size());
}

void TestCliData::theInstalledBackboneIsUsedAndNamed()
{
    const QString weights = QString::fromStdString(test::pretrainedWeights());
    if (weights.isEmpty()) {
        QSKIP("The pretrained weights are missing");
    }
    QCOMPARE(run({"models", "install", "dinov2-small", weights}).code, 0);
    const QString file = m_folder->filePath("ours.json");
    const test::Ended ended = run({"data", m_data, "--scenario", file});
    QVERIFY2(ended.out.simplified().contains("DINOv2-small (pretrained)"), qPrintable(ended.out + ended.err));
    const QJsonObject scenario = test::jsonFile(file);
    QCOMPARE(scenario["model"]["backbone"].toString(), QString("dinov2-small"));
}

void TestCliData::aMissingPathGivesOneError()
{
    const test::Ended ended = run({QStringLiteral("data"), m_folder->filePath(QStringLiteral("nowhere"))});
    QCOMPARE(ended.code, 2);
    QVERIFY(ended.out.isEmpty());
    QCOMPARE(
        ended.err,
        QStringLiteral("gossiplab-cli: dataset.path: there is no folder or file %1/nowhere\n").arg(m_folder->path()));
}

QTEST_GUILESS_MAIN(TestCliData)

}  // namespace test_cli_data

#include "test_cli_data.moc"
