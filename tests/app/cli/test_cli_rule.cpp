// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/catalog/catalog.h"
#include "tests/support/programs.h"
#include "tests/support/report_blocks.h"

#include <QDir>
#include <QTemporaryDir>
#include <QtTest>

namespace test_cli_rule {

using namespace gossip::test;

/// Tests the option --rule of the commands `run` and `compare`.
class TestCliRule : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void aRuleFromWindowsRunsAndPrints();
    void badInputIsRefusedBeforeAnythingRuns();
    void rulesAreComparedUnderTheirNamesEvenIfOneFails();
    void filesWithoutARuleAreNamedAndLeftOut();
    void aStepOfAnInvalidLessonGivesTheReason();

private:
    [[nodiscard]] QString at(const QString& name) const { return m_folder.filePath(name); }

    QTemporaryDir m_folder;
};

void TestCliRule::initTestCase()
{
    for (const auto& [name, content] :
         {std::pair("alice.lua", "\xEF\xBB\xBF-- By Alice\r\nfunction on_start()\r\n\tprint('hello', id)\r\nend\r\n"),
          {"bob.lua", "-- By Bob\nwhile true do end"},
          {"carol.JSON", R"json({"schema_version": 1, "protocol": {"id": "rule", "script": "io.open()"}})json"},
          {"essay.pdf", "%PDF-1.4\n\x01\x02"},
          {"none.json", R"({"schema_version": 1})"},
          {"typo.lua", "n = 0\nn += 1"}}) {
        QFile file(at(name));
        QVERIFY(file.open(QIODevice::WriteOnly));
        QVERIFY(file.write(content) > 0);
    }
}

void TestCliRule::aRuleFromWindowsRunsAndPrints()
{
    const Ended ended = cli({"run", "averaging", "--rule", at("alice.lua"), "--set", "stop.steps=16", "-o", at("run")});
    QVERIFY2(ended.code == 0, qPrintable(ended.err));
    QVERIFY2(ended.err.contains("worker 3: hello 3\n"), qPrintable(ended.err));
    QVERIFY(contentOf(at("run/scenario.json")).contains("-- By Alice\\nfunction"));

    const Ended failed = cli({"run", "averaging", "--rule", at("bob.lua"), "-o", at("failed")});
    QVERIFY2(failed.code == 1, qPrintable(failed.err));
    QVERIFY2(failed.err.contains("Line 2 of the rule"), qPrintable(failed.err));
    QCOMPARE(jsonFile(at("failed/summary.json"))["rule_line"].toInt(), 2);
}

void TestCliRule::badInputIsRefusedBeforeAnythingRuns()
{
    const auto refuses = [](const QStringList& arguments, const char* words) {
        const Ended ended = cli(arguments + QStringList{"--dry-run"});
        QVERIFY2(ended.code == 2, qPrintable(ended.err));
        QVERIFY2(ended.err.contains(words), qPrintable(ended.err));
    };
    refuses({"run", "averaging", "--rule", at("typo.lua")}, "typo.lua: Line 2");
    refuses({"run", "averaging", "--rule", at("missing.lua")}, "cannot be read");
    refuses({"run", "averaging", "--rule", at("none.json")}, "has no rule");
    refuses({"compare", "averaging", "--rule", at("alice.lua"), at("typo.lua")}, "typo: Line 2");
    refuses({"run", "averaging", "--rule", at("alice.lua"), "--set", "protocol.id=gosgd"}, "no effect");
    refuses({"run", "averaging", "--set", "protocol.id=rule", "--set", "protocol.script=n += 1"}, "Line 1");
    refuses({"compare", "averaging", "--protocols", "rule", "--set", "protocol.script=n += 1"}, "Line 1");
    refuses({"compare", "averaging", "--rule", at("alice.lua"), "--match-traffic", "2MB"}, "cannot be matched");
    QCOMPARE(cli({"run", "averaging", "--rule", at("bob.lua"), "--dry-run"}).code, 0);
}

void TestCliRule::rulesAreComparedUnderTheirNamesEvenIfOneFails()
{
    const Ended ended =
        cli({"compare", "averaging", "--rule", at("typo.lua"), at("alice.lua"), at("bob.lua"), at("carol.JSON"),
             "--protocols", "gosgd", "--seeds", "1", "--set", "stop.steps=80", "-o", at("marks")});
    QVERIFY2(ended.code == 0, qPrintable(ended.out + ended.err));
    QVERIFY2(ended.out.contains("bob gets no verdict. Line 2"), qPrintable(ended.out + ended.err));
    for (const char* words : {"typo gets no verdict. Line 2", "carol gets no verdict. Line 1", "Messages", "failed"}) {
        QVERIFY2(ended.out.contains(words), qPrintable(ended.out));
    }
    for (const char* table : {"marks/comparison.csv", "marks/runs.csv"}) {
        QCOMPARE(contentOf(at(table)).count('\n'), 6);
        QVERIFY(contentOf(at(table)).contains("alice,"));
    }
    const auto report = gossip::report::buildReport(at("marks").toStdString(), gossip::datasets::infoOf);
    QVERIFY(report);
    QVERIFY(sentencesOf(report->blocks, ParagraphKind::code).at(2).str().ends_with("  2  while true do end"));
    // Only a text that has kept its template can be translated.
    QVERIFY(std::ranges::any_of(sentencesOf(report->blocks, ParagraphKind::warning), [](const auto& warning) {
        return warning.arguments.size() == 2 && warning.arguments[1].text == "Line %1 of the rule: %2" &&
               warning.arguments[1].arguments.at(1).isTranslatable;
    }));
}

void TestCliRule::filesWithoutARuleAreNamedAndLeftOut()
{
    const Ended ended = cli({"compare", "averaging", "--rule", at("essay.pdf"), at("alice.lua"), m_folder.path(),
                             "--seeds", "1", "--set", "stop.steps=80", "-o", at("class")});
    for (const Ended& shown : {ended, cli({"compare", at("class")})}) {
        QVERIFY2(shown.code == 0, qPrintable(shown.out + shown.err));
        QVERIFY2(shown.out.simplified().contains("essay.pdf is left out"), qPrintable(shown.out + shown.err));
    }
    QVERIFY(contentOf(at("class/runs.csv")).contains("alice,"));
    QCOMPARE(cli({"compare", "averaging", "--rule", at("essay.pdf"), "--dry-run"}).code, 2);
}

void TestCliRule::aStepOfAnInvalidLessonGivesTheReason()
{
    QVERIFY(QDir().mkpath(at("lesson")));
    QVERIFY(QFile::copy(at("none.json"), at("lesson/scenario.json")));
    QVERIFY(QFile::copy(at("none.json"), at("lesson/lesson.json")));
    const Ended invalid = cli({"run", at("lesson/first"), "--dry-run"});
    QVERIFY2(invalid.code == 2, qPrintable(invalid.err));
    QVERIFY2(invalid.err.contains("lesson.json: steps"), qPrintable(invalid.err));
    const Ended mistyped = cli({"run", "08-rule/atack", "--dry-run"});
    QVERIFY2(mistyped.code == 2, qPrintable(mistyped.err));
    QVERIFY2(mistyped.err.contains("attack"), qPrintable(mistyped.err));
}

QTEST_GUILESS_MAIN(TestCliRule)

}  // namespace test_cli_rule

#include "test_cli_rule.moc"
