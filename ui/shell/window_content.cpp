// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/window_content.h"

#include "datasets/proposal/inspect.h"
#include "ui/common/message_bar.h"
#include "ui/compare/compare_page.h"
#include "ui/data/data_page.h"
#include "ui/help/manual.h"
#include "ui/lab/lab_page.h"
#include "ui/lessons/lesson_strip.h"
#include "ui/lessons/lessons_page.h"
#include "ui/pcs/pcs_page.h"
#include "ui/shell/about_dialog.h"
#include "ui/shell/file_menu.h"
#include "ui/shell/run_messages.h"
#include "ui/shell/top_row.h"
#include "ui/shell/view_menu.h"
#include "ui/shell/window_sessions.h"

#include <QDir>
#include <QGraphicsView>
#include <QMenuBar>
#include <QStackedWidget>
#include <QVBoxLayout>

namespace gossip::ui {

WindowContent::WindowContent(MainWindow& mainWindow, WindowSessions& sessions, Language& language)
    : QWidget(mainWindow.centralWidget()),
      m_sessions(sessions),
      m_topRow(new TopRow(this)),
      m_messageBar(new MessageBar(this)),
      m_pages(new QStackedWidget(this))
{
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins({});
    column->setSpacing(0);
    column->addWidget(m_topRow);
    column->addWidget(m_pages, 1);
    column->addWidget(m_messageBar);  // Down here it does not push the controls away from under the pointer.
    makePages();
    connect(m_dataPage, &DataPage::folderChosen, &mainWindow, &MainWindow::open);
    makePcsPage();
    makeMenus(mainWindow, language);
    new RunMessages(sessions, *m_messageBar);
    connect(m_topRow, &TopRow::tabPicked, this, [this](int index) {
        clearMessages();
        setPage(MainWindow::Page(index));
    });
    // A message is about what the user did last, so it ends with the next thing that works.
    connect(&sessions.lab, &LabSession::settingsChanged, this, &WindowContent::clearMessages);
    connect(&sessions.lab.control(), &RunSession::started, this, &WindowContent::clearMessages);
    connect(&sessions.compare, &CompareSession::exported, this, &WindowContent::clearMessages);
    connect(&sessions.compare, &CompareSession::changed, this, [this] {
        if (m_sessions.compare.comparison().phase() == ComparisonController::Phase::preparing) {
            clearMessages();
        }
    });
    connect(m_topRow, &TopRow::demoRequested, &mainWindow, &MainWindow::startDemo);
}

void WindowContent::makePages()
{
    m_labPage = new LabPage(m_sessions.lab, m_pages);
    // The strip adds itself to the Lab's page, which owns it.
    new LessonStrip(m_sessions.lessons, *m_labPage);
    m_dataPage = new DataPage(m_sessions.yourData, m_pages);
    m_comparePage = new ComparePage(m_sessions.compare, m_sessions.lab, m_pages);
    // The index of a page, like that of its tab, is its MainWindow::Page. makePcsPage() adds the last one.
    m_pages->addWidget(m_labPage);
    m_pages->addWidget(m_dataPage);
    m_pages->addWidget(m_comparePage);
    m_pages->addWidget(new LessonsPage(m_sessions.lessons, m_pages));

    connect(m_labPage, &LabPage::failed, m_messageBar, &MessageBar::showError);
    connect(m_labPage, &LabPage::exported, this, &WindowContent::confirmSaved);
    connect(m_labPage, &LabPage::repeatsRequested, this, [this] {
        setPage(MainWindow::Page::compare);
        m_comparePage->repeatLabRun();
    });
    connect(m_dataPage, &DataPage::failed, m_messageBar, &MessageBar::showError);
    connect(m_dataPage, &DataPage::trainingRequested, this, [this](const Scenario& scenario) {
        showInLab(m_sessions.lab.settings().withUsersNetwork(scenario));
        if (scenario.workers.count > 1) {
            m_sessions.lab.settings().setRivalProtocol("isolated");  // The race shows what gossip gains.
        }
        m_sessions.lab.start();
    });
    connect(&m_sessions.yourData.study(), &StudySession::replaced, this, [this] { m_topRow->setNotice({}); });
    connect(m_dataPage, &DataPage::exported, this, [this](const QString& path) { confirmSaved(path); });
    connect(&m_sessions.pcs, &NodeSession::changed, this,
            [this] { m_topRow->setLookingForLeader(m_sessions.pcs.isLookingForLeader()); });
    connect(&m_sessions.compare, &CompareSession::failed, m_messageBar, &MessageBar::showError);
    connect(m_comparePage, &ComparePage::experimentRequested, this,
            [this](const ScenarioDocument& experiment) { m_sessions.loadIntoLab(experiment); });
    connect(m_comparePage, &ComparePage::labRequested, this, [this] { setPage(MainWindow::Page::lab); });
    connect(&m_sessions.lessons, &LessonSession::begun, this, [this] {
        m_messageBar->hide();
        setPage(MainWindow::Page::lab);
    });
}

void WindowContent::makePcsPage()
{
    auto* pcs = new PcsPage(m_sessions.pcs, m_pages);
    m_pages->addWidget(pcs);
    const auto followStudy = [this, pcs] { pcs->setStudying(m_sessions.yourData.study().isActiveOnPcs()); };
    followStudy();
    connect(&m_sessions.yourData.study(), &StudySession::changed, pcs, followStudy);
    connect(pcs, &PcsPage::studyRequested, &m_sessions.yourData, &DataSession::askOtherPcs);
    connect(pcs, &PcsPage::resumeRequested, &m_sessions.yourData, &DataSession::resumeOnPcs);
    connect(pcs, &PcsPage::labRequested, this, [this] {
        m_sessions.lessons.end();
        setPage(MainWindow::Page::lab);
        m_sessions.lab.startOnPcs();
    });
}

void WindowContent::makeMenus(MainWindow& mainWindow, Language& language)
{
    auto* file = new FileMenu(m_sessions.lab, this);
    connect(file, &FileMenu::openRequested, &mainWindow, &MainWindow::open);
    connect(file, &FileMenu::exportsRequested, this, &WindowContent::fillExports);
    connect(file, &FileMenu::quitRequested, &mainWindow, &QWidget::close);
    connect(file, &FileMenu::saved, this, [this](const QString& path) { confirmSaved(path); });
    connect(file, &FileMenu::failed, m_messageBar, &MessageBar::showError);
    m_topRow->menuBar().addMenu(file);
    m_topRow->menuBar().addMenu(new ViewMenu(language, this));
    QMenu* help = m_topRow->menuBar().addMenu(tr("&Help"));
    help->addAction(tr("&Manual"), QKeySequence(Qt::Key_F1), this, [this] {
        if (!openManual()) {
            m_messageBar->showError(tr("The manual could not be opened in a web browser. To save it as web pages, run: "
                                       "gossiplab --manual FOLDER"));
        }
    });
    help->addAction(tr("&About Gossip Lab"), this, [this] { (new AboutDialog(this))->open(); });
}

MainWindow::Page WindowContent::page() const
{
    return MainWindow::Page(m_pages->currentIndex());
}

void WindowContent::setPage(MainWindow::Page shown)
{
    if (page() == MainWindow::Page::lab && shown != page()) {
        m_messageBar->hide();  // What it says about the Lab's model would be taken for a study's.
    }
    setFocus();  // Otherwise the focus would jump from the old page to the first tab, and mark it.
    m_pages->setCurrentIndex(int(shown));
    m_topRow->setCurrentTab(int(shown));
    if (QWidget* first = m_pages->currentWidget()->focusProxy()) {
        first->setFocus();
    }
    for (QGraphicsView* chart : m_pages->currentWidget()->findChildren<QGraphicsView*>()) {
        chart->viewport()->setAcceptDrops(false);  // Charts would swallow the files that are dropped on the window.
    }
}

void WindowContent::fillExports(QMenu* menu)
{
    using Kind = RunExporter::Kind;
    switch (page()) {
    case MainWindow::Page::lab:
        menu->addAction(tr("&Model…"), this, [this] { m_labPage->exportRun(Kind::model); });
        menu->addAction(tr("&CSV…"), this, [this] { m_labPage->exportRun(Kind::csv); });
        menu->addAction(tr("CSV of each &worker…"), this, [this] { m_labPage->exportRun(Kind::workersCsv); });
        menu->addAction(tr("&Report…"), this, [this] { m_labPage->exportRun(Kind::report); });
        break;
    case MainWindow::Page::data:
        for (QPushButton* button : m_dataPage->exportButtons()) {
            menu->addAction(button->text(), button, &QPushButton::click)->setEnabled(button->isEnabled());
        }
        break;
    case MainWindow::Page::compare:
        menu->addAction(tr("&Comparison…"), this, [this] { m_comparePage->exportResult(); });
        break;
    case MainWindow::Page::lessons:
    case MainWindow::Page::pcs:
        break;
    }
}

void WindowContent::showInLab(const Scenario& scenario)
{
    m_messageBar->hide();
    m_sessions.loadIntoLab(ScenarioDocument(scenario));
    setPage(MainWindow::Page::lab);
}

void WindowContent::confirmSaved(const QString& path, const QStringList& warnings)
{
    const QString saved = tr("Saved to %1.").arg(QDir::toNativeSeparators(path));
    clearMessages();
    if (warnings.isEmpty()) {
        m_topRow->setNotice(saved);
    } else {
        m_messageBar->showError(saved + u' ' + warnings.join(u' '));
    }
}

void WindowContent::clearMessages()
{
    m_messageBar->hide();
    m_topRow->setNotice({});
}

/// Qt passes the focus on when a control is disabled or hidden. It could land on a tab, which would look selected.
bool WindowContent::focusNextPrevChild(bool isNext)
{
    const QWidget* from = focusWidget();
    const bool hasBecomeUnusable = from != nullptr && !(from->isEnabled() && from->isVisible());
    if (isVisible() && hasBecomeUnusable) {
        setFocus();
        return true;
    }
    return QWidget::focusNextPrevChild(isNext);
}

}  // namespace gossip::ui
