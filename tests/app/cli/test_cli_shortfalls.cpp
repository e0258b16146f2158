// SPDX-License-Identifier: GPL-3.0-or-later
// Labels: threads serial
#include "tests/support/programs.h"

#include <QDir>
#include <QJsonArray>
#include <QTemporaryDir>
#include <QtTest>

namespace test_cli_shortfalls {

using namespace gossip::test;

namespace {

/// Eight workers learn the digits by GoSGD for four seconds.
const char* const kDigits = "{\"schema_version\": 1, \"clock\": \"simulated\", \"dataset\": {\"id\": \"digits\"},"
                            "\"model\": {\"id\": \"softmax\"}, \"protocol\": {\"id\": \"gosgd\", \"probability\": 0.2},"
                            "\"workers\": {\"count\": 8, \"step_ms\": 20}, \"stop\": {\"seconds\": 4, \"epochs\": 0},"
                            "\"evaluation\": {\"every_s\": 1}}";

QString faults(const QString& list)
{
    return "faults=[" + QString(list).replace('\'', '"') + "]";
}

bool says(const Ended& ended, const QString& words)
{
    return ended.code == 0 && QString(ended.out).simplified().contains(words);
}

}  // namespace

/// Tests that the results of `run` and `compare` say so when something that was asked for did not happen.
class TestCliShortfalls : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init();
    void aStalledRunWaitsForTheRestOfItsTime();
    void attackersAreLeftOutOfTheScore();
    void fullLinksAreNamed();
    void undeliveredMessagesGetTheirReason_data();
    void undeliveredMessagesGetTheirReason();
    void faultsAfterTheEndAndSilenceAreNamed();
    void aRuleThatNeverChangesTheModelIsWarnedAbout();

private:
    [[nodiscard]] QString at(const QString& name) const { return m_folder->filePath(name); }
    void write(const QString& name, const QByteArray& content) const
    {
        QFile file(at(name));
        QVERIFY(file.open(QIODevice::WriteOnly));
        QVERIFY(file.write(content) > 0);
    }
    /// Runs \p command on the digits, into a folder of the same name.
    [[nodiscard]] Ended onDigits(const QString& command, const QStringList& options) const
    {
        QDir(at(command)).removeRecursively();
        return cli(QStringList{command, at("digits.json"), "-o", at(command)} + options);
    }

    std::unique_ptr<QTemporaryDir> m_folder;
};

void TestCliShortfalls::init()
{
    m_folder = std::make_unique<QTemporaryDir>();
    write("digits.json", kDigits);
}

void TestCliShortfalls::aStalledRunWaitsForTheRestOfItsTime()
{
    const QString crash = faults("{'at_s': 1, 'kind': 'crash', 'workers': [1]}");
    const QString patient = "--set=protocol_overrides.allreduce.timeout_s=0";
    const Ended compared =
        onDigits("compare", {"--protocols", "allreduce", patient, "--set", crash, "--seeds", "1", "--json"});
    const QJsonObject variant = QJsonDocument::fromJson(QString(compared.out).toUtf8())["variants"][0].toObject();
    QVERIFY2(std::abs(variant["waited_share"].toDouble() - 7.0 / 8.0 * 3.0 / 4.0) < 0.01, qPrintable(compared.out));
    QVERIFY(variant["warnings"].toString().contains("stalled"));

    const Ended live =
        onDigits("run", {"--set", "protocol.id=allreduce", patient, "--set", crash, "--set", "clock=live"});
    const QJsonObject summary = jsonFile(at("run/summary.json"));
    QVERIFY2(summary["outcome"] == "stalled", qPrintable(live.out));
    QVERIFY2(summary["waited_s"][0].toDouble() > 1.0, qPrintable(live.out));
    QCOMPARE(summary["final"]["time_s"].toDouble(), 4.0);
}

void TestCliShortfalls::attackersAreLeftOutOfTheScore()
{
    const QString attack = faults("{'at_s': 0, 'kind': 'corrupt', 'workers': [0, 1], 'mode': 'label-flip'}");
    const QStringList options{"--set", attack, "--set", "protocol.probability=0.05"};
    QVERIFY(says(onDigits("run", options), "Byzantine workers left out: 2."));
    const QStringList rows = QString(contentOf(at("run/workers.csv"))).trimmed().split('\n');
    const qsizetype column = rows.front().split(',').indexOf("test_accuracy");
    double honest = 0.0;
    for (const QString& row : rows.last(6)) {
        honest += row.split(',').at(column).toDouble() / 6.0;
    }
    QVERIFY(std::abs(jsonFile(at("run/summary.json"))["score"].toDouble() - honest) < 1e-4);

    const Ended compared = onDigits("compare", options + QStringList{"--protocols", "gosgd", "--seeds", "1"});
    QVERIFY2(says(compared, QString::number(100.0 * honest, 'f', 1)), qPrintable(compared.out));
}

void TestCliShortfalls::fullLinksAreNamed()
{
    const QStringList slow{"--set", "network.bandwidth_mbps=0.1"};
    const Ended run = onDigits("run", slow + QStringList{"-p", "1"});
    const int sent = jsonFile(at("run/summary.json"))["final"].toObject()["messages_sent"].toInt();
    const QString note = QString("Full links allowed only %1 of 1,600 attempts to send").arg(sent);
    QVERIFY2(says(run, note), qPrintable(run.out));
    const Ended compared =
        onDigits("compare", slow + QStringList{"--vary", "protocol.probability=0.3,1", "--seeds", "1"});
    QVERIFY2(says(compared, note), qPrintable(compared.out));
    QVERIFY(!onDigits("run", {"-p", "1"}).out.contains("Full links"));
}

void TestCliShortfalls::undeliveredMessagesGetTheirReason_data()
{
    QTest::addColumn<QString>("setting");
    QTest::addColumn<QString>("reason");
    QTest::newRow("partition") << faults("{'at_s': 0, 'kind': 'partition', 'groups': [[0, 1, 2], [3, 4, 5], [6, 7]]}")
                               << "because of a network partition";
    QTest::newRow("crash") << faults("{'at_s': 0, 'kind': 'crash', 'workers': [0, 1, 2, 3, 4]}")
                           << "because PCs had crashed";
    QTest::newRow("loss") << "network.loss=0.8"
                          << "because of message loss";
    QTest::newRow("delay") << "network.latency_ms=3000"
                           << "while they were on their way";
}

void TestCliShortfalls::undeliveredMessagesGetTheirReason()
{
    QFETCH(QString, setting);
    QFETCH(QString, reason);
    const Ended run = onDigits("run", {"--set", setting});
    QVERIFY2(says(run, reason), qPrintable(run.out));
    QVERIFY(says(onDigits("compare", {"--set", setting, "--protocols", "gosgd", "--seeds", "1"}), reason));
}

void TestCliShortfalls::faultsAfterTheEndAndSilenceAreNamed()
{
    const Ended run = onDigits("run", {"--set", faults("{'at_s': 3, 'kind': 'crash', 'workers': [1]}"), "--set",
                                       "stop.steps=16", "--set", "protocol.id=local-sgd", "--set", "protocol.tau=10"});
    QVERIFY2(says(run, "before 1 of its scheduled faults"), qPrintable(run.out));
    QVERIFY(says(run, "The workers never communicated."));
}

void TestCliShortfalls::aRuleThatNeverChangesTheModelIsWarnedAbout()
{
    const auto writeRule = [this](const QString& name, const QByteArray& merge) {
        write(name,
              "function after_step() send(random_neighbor(), x) end function on_receive(j, x_j) " + merge + " end");
        return at(name);
    };
    const Ended compared = onDigits("compare", {"--seeds", "1", "--rule", writeRule("returns.lua", "return x_j"),
                                                writeRule("shadows.lua", "local x = x_j"),
                                                writeRule("keeps.lua", "x = x"), writeRule("right.lua", "x = x_j")});
    for (const QString name : {"returns", "shadows", "keeps"}) {
        QVERIFY2(says(compared, name + ": Messages arrived, but the rule never changed x."), qPrintable(compared.out));
    }
    QVERIFY(!says(compared, "right: Messages arrived"));
    QVERIFY(says(onDigits("run", {"--rule", at("returns.lua")}), "never changed x"));
}

QTEST_GUILESS_MAIN(TestCliShortfalls)

}  // namespace test_cli_shortfalls

#include "test_cli_shortfalls.moc"
