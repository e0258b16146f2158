// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/datasets/support/user_files.h"
#include "tests/support/programs.h"

#include <QDir>
#include <QSet>
#include <QTemporaryDir>
#include <QTest>

namespace test_cli_long_names {

using namespace gossip;

/// Tests that the names of the user's classes cannot break tables or run as formulas.
class TestCliLongNames : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void hostileNames();
};

void TestCliLongNames::hostileNames()
{
    const QTemporaryDir folder;
    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    environment.insert("XDG_DATA_HOME", folder.filePath("share"));
    environment.insert("XDG_CACHE_HOME", folder.filePath("cache"));
    const QByteArrayList names{"good",
                               "-2+3",
                               "Tomato___Yellow_Leaf_Curl_Virus_early_stage",
                               QByteArray(200, 'x') + "1",
                               QByteArray(200, 'x') + "2",
                               QByteArray("傷").repeated(80)};
    for (int i = 0; i < names.size(); ++i) {
        user_files::write(folder.filePath("data"), user_files::images(names[i], 10, i));
    }
    const QString scenario = folder.filePath("a.json");
    const QString run = folder.filePath("run");
    const test::Ended data = test::cli(
        {"data", folder.filePath("data"), "--csv", folder.filePath("a.csv"), "--scenario", scenario}, environment);
    const test::Ended trained = test::cli({"run", scenario, "--out", run, "--set", "stop.steps=3", "--set",
                                           "model.id=softmax", "--set", "dataset.import.size=[8,8]"},
                                          environment);
    QVERIFY2(data.code == 0, qPrintable(data.err + trained.err));
    QVERIFY2(trained.code == 0, qPrintable(data.err + trained.err));
    for (const QString& output : {data.out, trained.out}) {
        const QStringList lines = output.mid(output.indexOf("\nClass ") + 1).split('\n').mid(0, names.size() + 1);
        QSet<QString> shown;
        for (const QString& line : lines) {
            QCOMPARE(line.size() + line.count(u'傷'), lines.front().size());  // A kanji takes two columns.
            shown.insert(line.section(' ', 0, 0));
        }
        QVERIFY(lines.front().size() <= 110);
        QCOMPARE(shown.size(), names.size() + 1);
    }
    const test::Ended predicted = test::cli({"predict", run + "/model.onnx", folder.filePath("data"), "--csv"});
    for (const QString& csv : {QString::fromUtf8(test::contentOf(folder.filePath("a.csv"))), predicted.out}) {
        QVERIFY(csv.contains("-2+3"));
        QVERIFY(!csv.contains(",-2+3"));
        QVERIFY(!csv.contains("\n-2+3"));
    }
}

QTEST_GUILESS_MAIN(TestCliLongNames)

}  // namespace test_cli_long_names

#include "test_cli_long_names.moc"
