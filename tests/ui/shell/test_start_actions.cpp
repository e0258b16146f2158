// SPDX-License-Identifier: GPL-3.0-or-later
// Tests that Start runs the scenario that was viewed or edited last, from every page, and that no edit is lost.
#include "tests/ui/support/window_rig.h"
#include "ui/common/message_bar.h"
#include "ui/data/import/import_page.h"
#include "ui/data/import/import_session.h"
#include "ui/results/export_panel.h"

#include <gossip/scenario/parser.h>

#include <QComboBox>
#include <QDir>
#include <QImage>
#include <QMenu>
#include <QPushButton>
#include <QToolButton>

#include <algorithm>

namespace test_start_actions {

using namespace gossip::ui;

namespace {

constexpr int kPatienceMs = 60000;
constexpr int kImages = 30;  // Images per class.
constexpr int kSide = 16;    // px

}  // namespace

class TestStartActions : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void init();
    void cleanup() { m_rig.close(); }

    void aUserDatasetStartsFromEveryPage();
    void nothingStartsWhileAUserDatasetIsInspected();
    void anotherScenarioTakesTheirPlaceAndTheyComeBack();
    void reselectingTheCurrentPageChangesNothing();
    void whatResultsLeaveOutIsLeftOutOnPrepare();
    void choosingTheGoodClassLeavesTheRunWhereItIs();
    void whatWasLearntFromAndRunCanBeFoundAgain();
    void aStoppedRunCanBeResumed();
    void endingARunClearsTheEarlierEvaluation();

private:
    [[nodiscard]] Workspace& workspace() { return m_rig.workspace(); }
    [[nodiscard]] const gossip::Scenario& document() { return workspace().document()->scenario(); }
    [[nodiscard]] ImportSession* session() { return find<ImportSession>("importSession"); }
    [[nodiscard]] ImportPage* page() { return m_rig.window->findChild<ImportPage*>(); }
    template <typename Widget>
    Widget* find(const char* name)
    {
        return m_rig.window->findChild<Widget*>(QLatin1String(name));
    }
    [[nodiscard]] bool waitUntilInspected()
    {
        return QTest::qWaitFor([this] { return session()->isReady(); }, kPatienceMs);
    }
    void start();
    void end();

    WindowRig m_rig;
    QTemporaryDir m_folder;
};

/// Creates three classes, each with its own brightness.
void TestStartActions::initTestCase()
{
    const QStringList classes = {QStringLiteral("ok"), QStringLiteral("dent"), QStringLiteral("scratch")};
    for (int number = 0; number < int(classes.size()); ++number) {
        QVERIFY(QDir(m_folder.path()).mkpath(classes[number]));
        for (int i = 0; i < kImages; ++i) {
            QImage image(kSide, kSide, QImage::Format_Grayscale8);
            for (int y = 0; y < kSide; ++y) {
                for (int x = 0; x < kSide; ++x) {
                    image.scanLine(y)[x] = uchar(40 + 80 * number + (x * 7 + y * 13 + i * 29) % 31);
                }
            }
            QVERIFY(image.save(m_folder.filePath(QStringLiteral("%1/%2.png").arg(classes[number]).arg(i))));
        }
    }
}

void TestStartActions::init()
{
    m_rig.open();
    m_rig.window->openAtStart(m_folder.path());
    QCOMPARE(m_rig.window->page(), Page::prepare);
}

void TestStartActions::start()
{
    find<QPushButton>("start")->click();
    QTRY_VERIFY_WITH_TIMEOUT(workspace().run()->phase() == RunSession::Phase::running &&
                                 workspace().run()->latest().status.steps > 8,
                             kPatienceMs);
}

void TestStartActions::end()
{
    workspace().run()->stop();
    QTRY_COMPARE_WITH_TIMEOUT(workspace().run()->phase(), RunSession::Phase::ended, kPatienceMs);
}

void TestStartActions::aUserDatasetStartsFromEveryPage()
{
    QVERIFY(waitUntilInspected());
    QVERIFY(!workspace().document()->isModified());  // The user has changed nothing yet.
    m_rig.window->setPage(Page::run);
    QVERIFY2(m_rig.window->windowTitle().startsWith(QFileInfo(m_folder.path()).fileName()),
             qPrintable(m_rig.window->windowTitle()));
    start();
    QCOMPARE(workspace().run()->dataset()->classNames.size(), std::size_t(3));
    end();
    m_rig.window->setPage(Page::prepare);
    find<QPushButton>("importOkOrNot")->click();
    QVERIFY(waitUntilInspected());
    m_rig.window->setPage(Page::results);
    start();
    QCOMPARE(workspace().run()->dataset()->classNames.size(), std::size_t(2));
}

void TestStartActions::nothingStartsWhileAUserDatasetIsInspected()
{
    m_rig.window->setPage(Page::run);
    QVERIFY(session()->isInspecting());
    find<QPushButton>("start")->click();
    QVERIFY(!workspace().run()->isActive());
    QVERIFY(page()->isVisible());
    QVERIFY(m_rig.window->messageBar().isVisible());
    QVERIFY(waitUntilInspected());
    QVERIFY(!m_rig.window->messageBar().isVisible());
    start();
    QCOMPARE(workspace().run()->dataset()->classNames.size(), std::size_t(3));
}

void TestStartActions::anotherScenarioTakesTheirPlaceAndTheyComeBack()
{
    QVERIFY(waitUntilInspected());
    find<QPushButton>("importOkOrNot")->click();
    QVERIFY(waitUntilInspected());
    find<QPushButton>("importSettings")->click();
    workspace().document()->history()->setIndex(0);  // back to the first example, as "Undo" does
    QVERIFY(document().dataset.path.empty());
    m_rig.window->setPage(Page::run);
    m_rig.window->setPage(Page::prepare);
    QVERIFY(!page()->isVisible());
    find<QPushButton>("ownData")->click();
    QVERIFY(page()->isVisible());
    QCOMPARE(document().dataset.path, m_folder.path().toStdString());
    QCOMPARE(document().dataset.import.classes.size(), std::size_t(2));
}

void TestStartActions::reselectingTheCurrentPageChangesNothing()
{
    QVERIFY(waitUntilInspected());
    const std::string before = gossip::toJson(document());
    find<QToolButton>("page2")->click();
    m_rig.window->actions().pages[std::size_t(Page::prepare)]->trigger();
    QVERIFY(page()->isVisible());
    QCOMPARE(gossip::toJson(document()), before);
}

void TestStartActions::whatResultsLeaveOutIsLeftOutOnPrepare()
{
    QVERIFY(waitUntilInspected());
    m_rig.window->setPage(Page::results);
    gossip::Scenario fewer = document();
    fewer.dataset.import.exclude = {"ok/3.png"};
    workspace().document()->edit(fewer, {QStringLiteral("Exclude images"), {}});
    m_rig.window->setPage(Page::prepare);
    QVERIFY(waitUntilInspected());
    QCOMPARE(session()->found()->data->train.count() + session()->found()->data->test.count(),
             std::size_t(3 * kImages - 1));
    QCOMPARE(document().dataset.import.exclude.size(), std::size_t(1));
    QVERIFY2(m_rig.window->actions().undo->text().contains(QStringLiteral("Exclude images")),
             qPrintable(m_rig.window->actions().undo->text()));
    m_rig.window->actions().undo->trigger();
    QVERIFY(waitUntilInspected());
    QVERIFY(document().dataset.import.exclude.empty());
}

void TestStartActions::choosingTheGoodClassLeavesTheRunWhereItIs()
{
    QVERIFY(waitUntilInspected());
    start();
    end();
    m_rig.window->setPage(Page::results);
    auto* good = find<QComboBox>("goodClass");
    QTRY_VERIFY_WITH_TIMEOUT(good->count() >= 3, kPatienceMs);
    const int other = good->currentIndex() == 1 ? 2 : 1;
    good->setCurrentIndex(other);
    Q_EMIT good->activated(other);
    QVERIFY(!document().dataset.import.goodClass.empty());
    QCOMPARE(workspace().run()->phase(), RunSession::Phase::ended);
    m_rig.window->setPage(Page::prepare);
    QVERIFY(waitUntilInspected());
    QCOMPARE(workspace().run()->phase(), RunSession::Phase::ended);
}

void TestStartActions::whatWasLearntFromAndRunCanBeFoundAgain()
{
    QVERIFY(waitUntilInspected());
    start();
    end();
    const QString run = workspace().run()->folder();
    Q_EMIT m_rig.window->actions().recent->aboutToShow();
    const QList<QAction*> entries = m_rig.window->actions().recent->actions();
    for (const QString& path : {m_folder.path(), run}) {
        const bool isListed = std::any_of(entries.begin(), entries.end(), [&path](const QAction* entry) {
            return entry->isEnabled() && entry->toolTip() == QDir::toNativeSeparators(path);
        });
        QVERIFY2(isListed, qPrintable(path));
    }
}

void TestStartActions::aStoppedRunCanBeResumed()
{
    QVERIFY(waitUntilInspected());
    start();
    QVERIFY(!find<QPushButton>("resumeFromCheckpoint")->isVisible());
    end();
    const QString folder = workspace().run()->folder();
    const std::uint64_t steps = workspace().run()->latest().status.steps;
    QVERIFY(find<QPushButton>("resumeFromCheckpoint")->isVisible());
    find<QPushButton>("resumeFromCheckpoint")->click();
    QTRY_VERIFY_WITH_TIMEOUT(workspace().run()->phase() == RunSession::Phase::running &&
                                 workspace().run()->latest().status.steps > steps,
                             kPatienceMs);
    QCOMPARE(workspace().run()->folder(), folder);
}

void TestStartActions::endingARunClearsTheEarlierEvaluation()
{
    QVERIFY(waitUntilInspected());
    start();
    auto* exports = m_rig.window->findChild<ExportPanel*>();
    find<QPushButton>("evaluateNow")->click();
    QTRY_VERIFY_WITH_TIMEOUT(exports->statusText().contains(QStringLiteral("test samples")), kPatienceMs);
    end();
    QVERIFY2(exports->statusText().isEmpty(), qPrintable(exports->statusText()));
}

QTEST_MAIN(TestStartActions)

}  // namespace test_start_actions

#include "test_start_actions.moc"
