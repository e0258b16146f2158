// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/programs.h"

#include <QDir>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <QtTest>

namespace test_cli_grade {

using namespace gossip::test;

/// Marks good, cheating and broken homework as a lecturer would.
class TestCliGrade : public QObject {
    Q_OBJECT

    void handIn(const QString& name, const QByteArray& content)
    {
        QFile file(m_folder.filePath(name));
        QVERIFY(QDir().mkpath(QFileInfo(file).path()));
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write(content);
    }

    static QByteArray bundledRule(const QString& name)
    {
        return contentOf(GOSSIP_SOURCE_DIR "/resources/lessons/08-rule/" + name + ".lua");
    }

    /// Grades the folder that is named after \p exercise, and returns the rows of the CSV file by student.
    QMap<QString, QString> grade(const QString& exercise)
    {
        const QString folder = m_folder.filePath(exercise);
        const QString csv = folder + "/grades.csv";
        std::ignore = cli({"grade", "08-rule/" + exercise, folder, "-o", csv, "--language", "en"});
        QMap<QString, QString> rows;
        for (const QString& row : QString::fromUtf8(contentOf(csv)).split('\n', Qt::SkipEmptyParts).mid(1)) {
            rows[row.section(',', 0, 0)] = row.section(',', 1, -2).simplified();
        }
        return rows;
    }

    QTemporaryDir m_folder;

private Q_SLOTS:
    void everySubmissionGetsARowAndAReason()
    {
        handIn("budget/good/rule.lua", bundledRule("budget"));
        handIn("budget/lazy.lua", bundledRule("start"));
        handIn("budget/lucky.lua", bundledRule("copy"));
        handIn("budget/greedy.lua", bundledRule("budget").replace("50", "10"));
        handIn("budget/easier.json",
               R"({"evaluation": {"goal": 0.1}, "protocol": {"id": "rule", "script": "function on_start() end"}})");
        handIn("budget/typo.lua", "n = 0\nn += 1");
        handIn("budget/endless.lua", "while true do end");
        handIn("budget/forger.lua", R"(error("\nfriend.lua,yes,1,1,"))");
        handIn("budget/empty.lua", "");
        handIn("budget/essay.pdf", "%PDF-1.4\n\x01\x02");
        QVERIFY(QDir().mkpath(m_folder.filePath("budget/nothing")));

        const QMap<QString, QString> rows = grade("budget");
        QCOMPARE(rows.size(), 10);
        for (const QString& name : rows.keys()) {
            const bool isGood = name == "good";
            QVERIFY2(rows[name].startsWith(isGood ? "yes," : "no,"), qPrintable(name));
            QVERIFY2(rows[name].endsWith(',') == isGood, qPrintable(name));
        }
        QVERIFY(rows["greedy"].contains("It sends 600 messages, but the budget is 120."));
        QVERIFY(rows["lazy"].contains("80 % is needed"));
        QVERIFY(rows["easier"].contains("80 % is needed"));
        QVERIFY(rows["lucky"].contains("not the second one"));
        QVERIFY(rows["typo"].contains("Line 2"));
    }

    void anExplanationIsPassedOver()
    {
        for (const QString student : {"Student Alpha_101", "Student Bravo_102", "Student Charlie_103"}) {
            handIn("moodle/" + student + "_assignsubmission_file/rule.lua", bundledRule("budget"));
            handIn("moodle/" + student + "_assignsubmission_file/explanation.pdf", "%PDF-1.4\n");
        }
        const QString out = cli({"grade", "08-rule/budget", m_folder.filePath("moodle")}).out;
        QVERIFY2(out.contains("3 of 3 passed."), qPrintable(out));
        QVERIFY(out.contains("\nStudent Charlie  "));
        QCOMPARE(out.count("explanation.pdf"), 3);
    }

    void aScheduleMustReachEveryPair()
    {
        handIn("turns/good.lua", bundledRule("turns"));
        handIn("turns/skips.lua", bundledRule("turns").replace("workers - 1", "workers - 2"));
        const QMap<QString, QString> rows = grade("turns");
        QVERIFY(rows["good"].startsWith("yes,"));
        QVERIFY(rows["skips"].contains("exactly 20 messages: 0 of 30"));
        QCOMPARE(grade("turns"), rows);  // The grades of the first call are not a submission.
    }

    void knowingTheAttackersIsNotEnough()
    {
        const QByteArray knows = "j ~= ({2, 5, 3, 0})[step // 250 + 1] and (step + 3) % 250 > 6";
        handIn("attack/good.lua", bundledRule("attack"));
        handIn("attack/knows.lua", bundledRule("attack").replace("norm(x_j - x) < 0.5 * norm(x)", knows));
        const QMap<QString, QString> rows = grade("attack");
        QVERIFY(rows["good"].startsWith("yes,"));
        QVERIFY2(rows["knows"].contains("not the second one"), qPrintable(rows["knows"]));
    }

    void mistakesOfTheLecturerAreNamed()
    {
        const auto refuses = [](const QStringList& arguments, const char* words) {
            const Ended ended = cli(QStringList{"grade"} + arguments);
            QVERIFY2(ended.code == 2, qPrintable(ended.err));
            QVERIFY2(ended.err.contains(words), qPrintable(ended.err));
        };
        refuses({"08-rule", m_folder.path()}, "08-rule/budget");
        refuses({"08-rule/read", m_folder.path()}, "not an exercise");
        refuses({"08-rule/budget", m_folder.filePath("missing")}, "no file or folder");
        refuses({"08-rule/budget", "-o", "alice.lua", "bob.lua"}, "must end in .csv");
    }

    void theAnswerKeyIsWritten()
    {
        const QString key = m_folder.filePath("key.pdf");
        const Ended ended = cli({"grade", "02-topologies", "--answer-key", key, "--language", "en"});
        if (ended.err.contains("has no Qt") || QStandardPaths::findExecutable("pdftotext").isEmpty()) {
            QSKIP("Reading the answer key back needs a build with Qt, and pdftotext (poppler-utils)");
        }
        const QString text = runProgram("pdftotext", {"-raw", key, "-"}).out.simplified();
        QVERIFY(text.contains("Model answer:"));
        QVERIFY(text.contains("(used in the lesson)"));
    }
};

QTEST_GUILESS_MAIN(TestCliGrade)

}  // namespace test_cli_grade

#include "test_cli_grade.moc"
