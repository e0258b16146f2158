// SPDX-License-Identifier: GPL-3.0-or-later
// Tests that two windows, which share the application settings, do not undo each other's work.
// Labels: threads
#include "tests/ui/support/lab_rig.h"
#include "ui/common/recent_files.h"
#include "ui/lab/playground/stored_drawing.h"

namespace test_two_windows {

using namespace gossip;
using namespace gossip::ui;

namespace {

/// Returns the sessions of another window, once it has read the list of runs.
std::unique_ptr<WindowSessions> secondWindow()
{
    auto sessions = std::make_unique<WindowSessions>();
    sessions->lab.control().setPace(0.0);
    const QSignalSpy restored(&sessions->lab.history(), &RunHistory::changed);
    LabRig::waitFor([&restored] { return !restored.isEmpty(); }, "its earlier runs");
    LabRig::settle();
    return sessions;
}

void runToTheEnd(LabSession& lab)
{
    lab.start();
    LabRig::waitFor([&lab] { return !lab.control().isActive(); }, "the end of the run");
    LabRig::settle();
}

void renameRow(LabSession& lab, std::size_t row, const QString& name)
{
    lab.history().rename(lab.history().runs().at(row), name);
}

Drawing drawingAt(double height)
{
    Drawing drawing(1);
    drawing.front().y = height;
    return drawing;
}

}  // namespace

class TestTwoWindows : public QObject {
    Q_OBJECT

    [[nodiscard]] QStringList namesAfterRestart() const
    {
        m_rig->restart();
        return m_rig->rows().cells("Run");
    }

    std::unique_ptr<LabRig> m_rig;

private Q_SLOTS:
    void init()
    {
        m_rig = std::make_unique<LabRig>();
        m_rig->load();
    }
    void cleanup() { m_rig.reset(); }

    void aCheckMarkKeepsTheOtherWindowsName()
    {
        m_rig->runToTheEnd();
        renameRow(secondWindow()->lab, 0, "baseline");
        m_rig->rows().toggleCheck(0);
        QCOMPARE(namesAfterRestart(), QStringList("#1: GoSGD · baseline"));
        QVERIFY(!m_rig->lab().history().runs().front()->isChecked);
    }

    void aNameKeepsTheOtherWindowsCheckMark()
    {
        m_rig->runToTheEnd();
        {
            const auto other = secondWindow();
            other->lab.history().setChecked(other->lab.history().runs(), false);
        }
        renameRow(m_rig->lab(), 0, "baseline");
        QCOMPARE(namesAfterRestart(), QStringList("#1: GoSGD · baseline"));
        QVERIFY(!m_rig->lab().history().runs().front()->isChecked);
    }

    void aNewRaceKeepsTheNameOfTheRivalsRow()
    {
        m_rig->choose("Race against", "Local only");
        m_rig->runToTheEnd();
        renameRow(secondWindow()->lab, 1, "alone");
        m_rig->runToTheEnd();
        QCOMPARE(namesAfterRestart(), QStringList({"#3: GoSGD", "#2: Local only · alone", "#1: GoSGD"}));
    }

    void aNameHoldsForTheRivalThatTheOtherWindowHasRepeated()
    {
        m_rig->choose("Race against", "Local only");
        m_rig->runToTheEnd();
        runToTheEnd(secondWindow()->lab);
        renameRow(m_rig->lab(), 1, "alone");
        QCOMPARE(namesAfterRestart(), QStringList({"#3: GoSGD", "#2: Local only · alone", "#1: GoSGD"}));
    }

    void openingTheOtherWindowsRunKeepsItsRow()
    {
        QString folder;
        {
            const auto other = secondWindow();
            runToTheEnd(other->lab);
            renameRow(other->lab, 0, "baseline");
            folder = other->lab.history().runs().front()->folder;
        }
        m_rig->lab().openFolder(folder);
        m_rig->waitForEnd();
        QCOMPARE(namesAfterRestart(), QStringList("#1: GoSGD · baseline"));
        QVERIFY(m_rig->lab().history().runs().front()->ownsFolder);
    }

    void aRemovedRowDoesNotTakeOverTheRunThatHasItsNumberNow()
    {
        m_rig->choose("Race against", "Local only");
        m_rig->runToTheEnd();
        {
            const auto other = secondWindow();
            other->lab.history().remove({other->lab.history().runs().back()});
            other->lab.load(test::documentFrom(kBriefTraining, {"name=other", "workers.count=5"}));
            runToTheEnd(other->lab);
            renameRow(other->lab, 1, "five");
        }
        renameRow(m_rig->lab(), 1, "removed");
        m_rig->load({"name=again"});
        m_rig->choose("Race against", "Local only");
        m_rig->runToTheEnd();
        QCOMPARE(namesAfterRestart(),
                 QStringList({"#4: Local only · again", "#3: GoSGD · again", "#2: GoSGD · five", "#1: GoSGD"}));
    }

    void aDraftThatTheOtherWindowReplacesBecomesAVersion()
    {
        const auto other = secondWindow();
        QVERIFY(bool(m_rig->lab().rules().edit("n = 1")));
        QVERIFY(bool(m_rig->lab().rules().edit("n = 12")));
        QVERIFY(RuleSession::versions().empty());
        QVERIFY(bool(other->lab.rules().edit("m = 3")));
        QVERIFY(bool(m_rig->lab().rules().edit("n = 123")));
        QCOMPARE(RuleSession::versions().front().text, std::string("m = 3"));
        QVERIFY(bool(other->lab.rules().edit("m = 34")));
        QCOMPARE(RuleSession::versions().front().text, std::string("n = 123"));
    }

    void cancelingADrawingKeepsTheOtherWindowsDrawing()
    {
        const auto stored = [] { return drawingSetting(drawingToContinue({})); };
        DrawingEdit canceled;
        canceled.store(drawingAt(0.25), {});
        DrawingEdit().store(drawingAt(0.5), {});
        canceled.undo();
        QCOMPARE(stored(), drawingSetting(drawingAt(0.5)));
        canceled.store(drawingAt(0.75), {});
        QCOMPARE(stored(), drawingSetting(drawingAt(0.75)));
        canceled.undo();
        QCOMPARE(stored(), drawingSetting(drawingAt(0.5)));
    }

    void theRecentRunsOfBothStay()
    {
        m_rig->runToTheEnd();
        runToTheEnd(secondWindow()->lab);
        m_rig->runToTheEnd();
        QCOMPARE(recentFiles(RecentKind::runs).size(), 3);
    }
};

QTEST_MAIN(TestTwoWindows)

}  // namespace test_two_windows

#include "test_two_windows.moc"
