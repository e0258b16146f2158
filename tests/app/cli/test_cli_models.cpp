// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/model_server.h"
#include "tests/support/pretrained_weights.h"

#include <QJsonArray>
#include <QtTest>

#include <memory>

namespace test_cli_models {

using namespace gossip::test;

namespace {

QJsonObject listedBackbone()
{
    return QJsonDocument::fromJson(cli({"models", "--json"}).out.toUtf8()).array().at(0).toObject();
}

/// Runs the download on a terminal and types \p answer.
Ended downloadOnTerminal(const QString& answer, const QString& options = {})
{
    return shell("echo " + answer + " | script -qec \"'$0' models download dinov2-small " + options + "\" /dev/null");
}

}  // namespace

/// Tests the command `models` against a server on this PC.
class TestCliModels : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void init();
    void theListShowsSizeSourceAndLicense();
    void mistakesAreExplained();
    void aFailedDownloadNamesTheWayWithoutInternet();
    void aTerminalUserIsAskedFirst();
    void ctrlCCancels();
    void theRealWeightsAreDownloadedRepairedAndInstalled();

private:
    std::unique_ptr<QTemporaryDir> m_folder;
    std::unique_ptr<ModelServer> m_server;
};

void TestCliModels::init()
{
    m_folder = std::make_unique<QTemporaryDir>();
    m_server = std::make_unique<ModelServer>();
    isolateDownloads(*m_folder);
    qputenv("HF_ENDPOINT", m_server->endpoint("missing"));
}

void TestCliModels::theListShowsSizeSourceAndLicense()
{
    const Ended list = cli({"models"});
    QCOMPARE(list.code, 0);
    for (const char* part : {"88.2 MB", "/facebook/dinov2-small/", "Apache-2.0", "not installed", "models download"}) {
        QVERIFY2(list.out.contains(part), qPrintable(list.out));
    }
    const QJsonObject listed = listedBackbone();
    QCOMPARE(listed["id"].toString(), "dinov2-small");
    QCOMPARE(listed["status"].toString(), "not installed");
    QVERIFY(listed["path"].isNull());
    QCOMPARE(m_server->requests(), "");
}

void TestCliModels::mistakesAreExplained()
{
    for (const QString line :
         {"remove", "download resnet20", "download dinov2-small file", "download --json", "install"}) {
        const Ended ended = shell("\"$0\" models " + line);
        QVERIFY2(ended.code == 2, qPrintable(line));
        QVERIFY2(!ended.err.isEmpty(), qPrintable(line));
    }
    const Ended wrong = cli({"models", "install", "dinov2-small", m_server->weightsFile()});
    QVERIFY2(wrong.code == 1, qPrintable(wrong.err));
    QVERIFY2(wrong.err.contains("is not the file of DINOv2-small"), qPrintable(wrong.err));
    QCOMPARE(m_server->requests(), "");
}

void TestCliModels::aFailedDownloadNamesTheWayWithoutInternet()
{
    const Ended ended = cli({"models", "download", "dinov2-small", "--quiet"});
    QCOMPARE(ended.code, 1);
    QCOMPARE(ended.out, "");
    for (const char* part : {"88.2 MB", "Apache-2.0", "HTTP status 404", "models install dinov2-small"}) {
        QVERIFY2(ended.err.contains(part), qPrintable(ended.err));
    }
}

void TestCliModels::aTerminalUserIsAskedFirst()
{
    if (shell("script -qec true /dev/null").code != 0) {
        QSKIP("No terminal can be created with script");
    }
    const Ended declined = downloadOnTerminal("n");
    QVERIFY2(declined.code == 1, qPrintable(declined.out));
    QVERIFY2(declined.out.contains("Apache-2.0"), qPrintable(declined.out));
    QVERIFY2(declined.out.contains("[y/N]"), qPrintable(declined.out));
    QCOMPARE(m_server->requests(), "");
    QVERIFY(downloadOnTerminal("Y").out.contains("HTTP status 404"));
    const Ended unasked = downloadOnTerminal("n", "--yes");
    QVERIFY2(unasked.out.contains("HTTP status 404"), qPrintable(unasked.out));
    QVERIFY2(!unasked.out.contains("[y/N]"), qPrintable(unasked.out));
}

void TestCliModels::ctrlCCancels()
{
    qputenv("HF_ENDPOINT", m_server->endpoint("stalled"));
    QProcess process;
    process.start(program(), {"models", "download", "dinov2-small"});
    QTRY_VERIFY_WITH_TIMEOUT(!m_server->requests().isEmpty(), kPatienceMs);
    QCOMPARE(shell("kill -INT $0", QString::number(process.processId())).code, 0);
    QVERIFY(process.waitForFinished());
    QCOMPARE(process.exitCode(), 1);
    QVERIFY(process.readAllStandardError().endsWith("The download was canceled.\n"));
    QVERIFY(QDir(m_folder->path()).isEmpty());
}

void TestCliModels::theRealWeightsAreDownloadedRepairedAndInstalled()
{
    if (pretrainedWeights().empty()) {
        QSKIP("The pretrained weights are missing (tests/run.sh --all downloads them)");
    }
    const QByteArray weights = contentOf(QString::fromStdString(pretrainedWeights()));
    const ModelServer server(weights);
    qputenv("HF_ENDPOINT", server.endpoint("good"));
    const QString file = m_folder->filePath("user/gossiplab/models/dinov2-small.safetensors");
    for (int round = 0; round < 2; ++round) {
        QCOMPARE(cli({"models", "download", "dinov2-small"}).out, "dinov2-small is installed: " + file + "\n");
        QCOMPARE(server.requests().count('\n'), 1);
    }
    QCOMPARE(listedBackbone()["status"].toString(), "installed");
    QCOMPARE(listedBackbone()["path"].toString(), file);

    QVERIFY(QFile::resize(file, 1000));
    QCOMPARE(listedBackbone()["status"].toString(), "damaged");
    QCOMPARE(cli({"models", "download", "dinov2-small"}).code, 0);
    QVERIFY(contentOf(file) == weights);

    QVERIFY(QFile::remove(file));
    QCOMPARE(cli({"models", "install", "dinov2-small", server.weightsFile()}).code, 0);
    QVERIFY(contentOf(file) == weights);
    QCOMPARE(server.requests().count('\n'), 2);
}

QTEST_GUILESS_MAIN(TestCliModels)

}  // namespace test_cli_models

#include "test_cli_models.moc"
