// SPDX-License-Identifier: GPL-3.0-or-later
// Labels: threads
#include "tests/ui/support/window_rig.h"
#include "ui/common/message_bar.h"
#include "ui/lab/session/run_texts.h"

#include <QPlainTextEdit>
#include <QtTest>

namespace test_rule_tab {

using namespace gossip;
using namespace gossip::ui;
using user::kPatienceMs;

namespace {

/// Returns one of many different rules that run.
QString idleRule(int number)
{
    return QStringLiteral("function on_start() n = %1 end").arg(number);
}

}  // namespace

class TestRuleTab : public QObject {
    Q_OBJECT

    [[nodiscard]] MainWindow& window() const { return *m_rig.window; }
    [[nodiscard]] bool showsEditor() const { return user::findIn<QPlainTextEdit>(window(), "The rule, in Lua"); }
    [[nodiscard]] QPlainTextEdit& editor() const { return user::control<QPlainTextEdit>(window(), "The rule, in Lua"); }
    [[nodiscard]] QStringList runNames()
    {
        QStringList names;
        for (const LabRunPtr& run : m_rig.lab().history().runs()) {
            names << RunTexts::shortName(*run);
        }
        return names;
    }

    void write(const QString& text)
    {
        user::click(window(), "Rule");
        editor().selectAll();
        editor().insertPlainText(text);
    }
    void startWithTheKeyboard()
    {
        const LabRunPtr before = m_rig.lab().history().selected();
        QTest::keyClick(&window(), Qt::Key_Return, Qt::ControlModifier);
        QTRY_VERIFY_WITH_TIMEOUT(m_rig.lab().history().selected() != before && m_rig.lab().runInProgress(),
                                 kPatienceMs);
    }
    void stop()
    {
        user::click(window(), "Stop");
        QTRY_VERIFY_WITH_TIMEOUT(!m_rig.lab().control().isActive(), kPatienceMs);
    }
    void pick(const QString& button, const QString& item)
    {
        QMenu* menu = user::control<QPushButton>(window(), button).menu();
        Q_EMIT menu->aboutToShow();
        const QList<QAction*> items = menu->actions();
        const auto found = std::ranges::find_if(items, [&](QAction* one) { return one->text().startsWith(item); });
        QVERIFY2(found != items.end(), qPrintable(item));
        (*found)->trigger();
    }
    QString saved(const QString& name, const std::string& content)
    {
        QFile file(m_files.filePath(name));
        return file.open(QIODevice::WriteOnly) && file.write(content.c_str()) >= 0 ? file.fileName() : QString();
    }

    WindowRig m_rig;
    QTemporaryDir m_files;

private Q_SLOTS:
    void initTestCase() { m_rig.open(); }  // A window takes seconds to build, so the tests share one.
    void cleanupTestCase() { m_rig.close(); }
    void init()
    {
        QVERIFY(QTest::qWaitForWindowActive(&window()));
        m_rig.lab().load(ScenarioDocument(endlessScenario()));
        m_rig.lab().history().remove(m_rig.lab().history().endedRuns());
        QVERIFY(!user::findIn<QPushButton>(window(), "Rule"));
        user::choose(window(), "Protocol", "Your rule");
        QCOMPARE(editor().toPlainText().toStdString(), ruleExamples().front().text);
    }
    void cleanup()
    {
        m_rig.lab().control().stop();
        QTRY_VERIFY_WITH_TIMEOUT(!m_rig.lab().control().isActive(), kPatienceMs);
        QVERIFY(m_rig.lab().rules().replace({ruleExamples().front().text}));
        QSettings().remove("rule");
    }

    void typingIndentsAndTabDoesNotTrapTheKeyboard()
    {
        write({});
        for (const char* line : {"function after_step()", "if p > 0 then -- or not", "n\t= 1", "end", "end"}) {
            QTest::keyClicks(&editor(), line);
            QTest::keyClick(&editor(), Qt::Key_Return);
        }
        QCOMPARE(m_rig.lab().settings().scenario().protocol.script,
                 "function after_step()\n  if p > 0 then -- or not\n    n  = 1\n  end\nend\n");
        QVERIFY(editor().hasFocus());
        QTest::keyClick(&editor(), Qt::Key_Escape);
        QTest::keyClick(&editor(), Qt::Key_Tab);
        QVERIFY(!editor().hasFocus());
    }

    void versionsStayInTheListAndTheRivalDoesNotPileUp()
    {
        user::choose(window(), "Race against", "Gossip: GoSGD");
        for (const int number : {1, 2, 2}) {
            write(idleRule(number));
            startWithTheKeyboard();
            QVERIFY(!showsEditor());
        }
        QCOMPARE(runNames(),
                 QStringList({"Your rule, version 1", "Your rule, version 2", "Your rule, version 2", "GoSGD"}));
        user::click(window(), "Rule");
        pick("Versions…", "Your rule, version 1");
        QCOMPARE(editor().toPlainText(), idleRule(1));
    }

    void anErrorComesBackToItsLine_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<bool>("isRival");
        QTest::newRow("syntax") << "n = 1\nn = = 2\n" << false;
        QTest::newRow("run time") << "function after_step()\n  x = y\nend" << false;
        QTest::newRow("rival") << "function after_step()\n  x = y\nend" << true;
    }
    void anErrorComesBackToItsLine()
    {
        QFETCH(QString, text);
        QFETCH(bool, isRival);
        if (isRival) {
            user::choose(window(), "Protocol", "Gossip: GoSGD");
            user::choose(window(), "Race against", "Your rule");
        }
        write(text);
        user::click(window(), "Workers");
        user::click(window(), "Start");
        QTRY_VERIFY_WITH_TIMEOUT(showsEditor() && !m_rig.lab().control().isActive(), kPatienceMs);
        QCOMPARE(editor().extraSelections().value(0).cursor.blockNumber(), 1);
        QVERIFY(user::visibleText(*editor().parentWidget()).contains("line 2", Qt::CaseInsensitive));
        QVERIFY(!window().findChild<MessageBar*>()->isVisible());
        QCOMPARE(editor().toPlainText(), text);
    }

    void printedLinesAppearBelowTheEditor()
    {
        write("function on_start() print('<b>', id * 7) end");
        startWithTheKeyboard();
        user::click(window(), "Rule");
        QTRY_VERIFY_WITH_TIMEOUT(user::findIn<QPlainTextEdit>(window(), "Printed lines"), kPatienceMs);
        QTRY_VERIFY_WITH_TIMEOUT(
            user::control<QPlainTextEdit>(window(), "Printed lines").toPlainText().contains("id 3: <b> 21"),
            kPatienceMs);
    }

    void theTextIsNeverLost()
    {
        write("mine = 1");
        pick("Examples…", "GoSGD");
        editor().undo();
        QCOMPARE(editor().toPlainText(), "mine = 1");
        editor().insertPlainText(QString(kMaxRuleCharacters, u'-'));
        QTRY_COMPARE_WITH_TIMEOUT(editor().toPlainText(), "mine = 1", kPatienceMs);
        write("mine = 2 -- 規則, \"unfinished");
        const QString mine = editor().toPlainText();
        for (const char* language : {"ja", "en"}) {
            m_rig.language().setChoice(language);
            processPendingEvents();
        }
        QCOMPARE(editor().toPlainText(), mine);
        window().open("averaging");
        m_rig.restart();
        user::choose(window(), "Protocol", "Your rule");
        QCOMPARE(editor().toPlainText(), mine);
        window().open(saved("other.json", R"({"protocol": {"id": "rule", "script": "other = 1"}})"));
        QCOMPARE(editor().toPlainText(), "other = 1");
        m_rig.restart();
        pick("Versions…", "Your rule, version 2");
        QCOMPARE(editor().toPlainText(), mine);
    }

    void studentsFilesAreShownNotRunAndCanBeToldApart()
    {
        const std::string copied = idleRule(1).toStdString();
        const ScenarioDocument handedIn = *m_rig.lab().settings().document().with({"protocol.script=" + copied});
        for (const auto& [name, content] :
             {std::pair("ann.lua", copied), {"bo.json", handedIn.fileText()}, {"ann.lua", idleRule(3).toStdString()}}) {
            dropFiles(window(), {saved(name, content)});
            QVERIFY(showsEditor());
            QVERIFY(!m_rig.lab().control().isActive());
            startWithTheKeyboard();
            stop();
        }
        QCOMPARE(runNames(), QStringList({"ann.lua", "bo.json", QDir(m_files.path()).dirName() + "/ann.lua (3)"}));
    }
};

QTEST_MAIN(TestRuleTab)

}  // namespace test_rule_tab

#include "test_rule_tab.moc"
