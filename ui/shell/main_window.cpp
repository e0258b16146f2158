// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/main_window.h"

#include "datasets/catalog/inspect.h"
#include "ui/common/format.h"
#include "ui/common/label_and_panel.h"
#include "ui/common/language.h"
#include "ui/common/message_bar.h"
#include "ui/common/session/scenario_io.h"
#include "ui/common/theme/theme.h"
#include "ui/compare/finished_runs_page.h"
#include "ui/data/import/import_page.h"
#include "ui/data/import/import_session.h"
#include "ui/data/study/study_presenter.h"
#include "ui/data/study/study_screen.h"
#include "ui/documents/ongoing_work.h"
#include "ui/documents/recovery.h"
#include "ui/documents/scenario_files.h"
#include "ui/help/manual_window.h"
#include "ui/help/whats_this.h"
#include "ui/lab/cluster/cluster_dialog.h"
#include "ui/prepare/prepare_page.h"
#include "ui/results/export_panel.h"
#include "ui/results/results_page.h"
#include "ui/run/map/cluster_map.h"
#include "ui/run/presenter_page.h"
#include "ui/run/run_bar.h"
#include "ui/run/run_page.h"
#include "ui/run/timeline/fault_controls.h"
#include "ui/run/timeline/run_editor.h"
#include "ui/session/command_line.h"
#include "ui/session/run_history.h"
#include "ui/shell/actions.h"
#include "ui/shell/help_dialogs.h"
#include "ui/shell/manual_controls.h"
#include "ui/shell/status_line.h"

#include <gossip/backbone/pretrained.h>
#include <gossip/scenario/command_line.h>

#include <QApplication>
#include <QClipboard>
#include <QCloseEvent>
#include <QComboBox>
#include <QDir>
#include <QGraphicsView>
#include <QGuiApplication>
#include <QHBoxLayout>
#include <QKeyEvent>
#include <QLocale>
#include <QMenuBar>
#include <QResizeEvent>
#include <QScreen>
#include <QScrollArea>
#include <QSettings>
#include <QVBoxLayout>
#include <QWhatsThis>
#include <QWindow>

#include <algorithm>
#include <array>
#include <optional>

namespace gossip::ui {

namespace {

constexpr QSize kInitialWindowSize(1280, 800);
constexpr QSize kMinWindowSize(1180, 680);
/// The body text size for windows of at least the given size. Lengths that hold text scale with it.
struct TextSizeStep {
    QSize from;
    int px;
};
constexpr std::array kTextSizeSteps = {TextSizeStep{{3200, 1700}, 20}, TextSizeStep{{2400, 1300}, 17},
                                       TextSizeStep{{1680, 940}, 15}, TextSizeStep{{1080, 560}, 13},
                                       TextSizeStep{{0, 0}, 11}};
constexpr int kMaxShownCommandLength = 140;  // Characters of a copied command shown in the message bar.
constexpr int kTitleBarHeight = 32;          // Pixels reserved for the window manager's title bar.
constexpr auto kGeometryKey = "window/geometry";
constexpr auto kModeShortcut = "Ctrl+D";
constexpr auto kAdvancedSettingsKey = "window/advanced";
const QStringList kLanguages = {QStringLiteral("system"), QStringLiteral("ja"), QStringLiteral("en")};

}  // namespace

MainWindow::MainWindow(Language& language, QWidget* parent)
    : QMainWindow(parent),
      m_language(language),
      m_workspace(new Workspace(this)),
      m_history(new RunHistory(m_workspace->run(), this)),
      m_import(new ImportSession(&gossip::datasets::inspectDataset, this, gossip::kDefaultBackbone)),
      m_prepare(new QStackedWidget),
      m_recovery(new Recovery(m_workspace, this)),
      m_runBar(new RunBar(m_workspace)),
      m_messageBar(new MessageBar),
      m_rail(new PageRail),
      m_pages(new QStackedWidget),
      m_rootStack(new QStackedWidget),
      m_actions(new Actions(menuBar(), this))
{
    layOut();
    enableFileDrops();
    connectFiles();
    connectRun();
    connectView();
    restoreSettings();
    setPage(Page::start);
    onLanguageChange(this, [this] {
        m_actions->retranslate();
        applyWhatsThisTexts(this);
        refreshActions();
        refreshTitle();
    });
    refreshActions();
    refreshTitle();
    applyWhatsThisTexts(this);
}

MainWindow::~MainWindow()
{
    setPresenterMode(false);  // Returns the widgets that the presenter view borrowed from the pages.
    // Delete the pages first: some refer to the workspace, which the base class would destroy before them.
    centralWidget()->hide();  // Otherwise deleting each page would show the next one.
    delete centralWidget();
}

void MainWindow::openAtStart(const QString& path)
{
    setPage(Page::run);  // Data and experiments then switch to their own pages.
    m_files->openAtStart(path);
    if (!m_messageBar->isVisibleTo(this)) {  // An error about the path takes precedence.
        offerRecovery();
    }
}

void MainWindow::openLastWork()
{
    if (m_recovery->find()) {
        openAtStart({});
    } else {
        m_files->openLastWork();
    }
    setPage(Page::start);
}

void MainWindow::offerRecovery()
{
    const std::optional<RecoveryData> recovered = m_recovery->find();
    if (!recovered) {
        return;
    }
    const auto next = [this, recovered = *recovered] {
        m_recovery->discard(recovered);
        offerRecovery();
    };
    if (!recovered->runFolder.isEmpty()) {
        return offerInterruptedRun(recovered->runFolder, next);
    }
    m_messageBar->showPrompt(tr("\"%1\" had unsaved changes when the window closed. You can restore them.")
                                 .arg(scenarioTitle(*recovered->edited)),
                             {{tr("Restore changes"),
                               [this, recovered = *recovered] {
                                   m_files->restore(recovered);
                                   m_recovery->save();
                                   m_recovery->discard(recovered);
                               }},
                              {tr("Discard changes"), next}});
}

void MainWindow::offerInterruptedRun(const QString& folder, const std::function<void()>& decided)
{
    const auto choice = [this, folder, decided](const std::function<void()>& act) {
        return [this, folder, decided, act] {
            decided();
            m_messageBar->hide();
            m_files->prepareToOpen(folder, [this, folder, act] {
                if (QString error; m_workspace->document()->open(folder, &error)) {
                    act();
                } else {
                    m_messageBar->showError(error);
                }
            });
        };
    };
    const QString where = QDir::toNativeSeparators(folder);
    const MessageBar::Choice viewChoice = {tr("View the run"),
                                           choice([this, folder] { m_workspace->run()->open(folder); })};
    const MessageBar::Choice leave = {tr("Dismiss"), decided};
    QString error;  // Ignored here; opening the folder reports it.
    if (const auto scenario = readScenario(folder, &error); scenario && scenario->clock == gossip::Clock::distributed) {
        const auto showPcs = [this, decided] {
            decided();
            m_messageBar->hide();
            ClusterDialog::showFor(m_workspace, this);
        };
        m_messageBar->showPrompt(
            tr("The recording in %1 was interrupted. The other PCs may still be running.").arg(where),
            {{tr("Show the PCs"), showPcs}, viewChoice, leave});
    } else if (runFolderState(folder) == gossip::RunFolderState::interrupted) {
        m_messageBar->showPrompt(
            tr("The run in %1 was interrupted. It can resume from its last checkpoint.").arg(where),
            {{tr("Resume the run"), choice([this, folder] { m_workspace->resumeFromCheckpoint(folder); })},
             viewChoice,
             leave});
    } else {
        m_messageBar->showPrompt(
            tr("The run in %1 was interrupted before its first checkpoint, so it cannot be resumed.").arg(where),
            {{tr("Start again"), choice([this] { m_workspace->start(); })}, viewChoice, leave});
    }
}

void MainWindow::copyCommand()
{
    const bool ran =
        m_workspace->run()->engineRun() != nullptr && m_workspace->run()->phase() != RunSession::Phase::idle;
    if (!ran && m_workspace->checkBlocked(Workspace::Blocker::invalidEntry)) {
        return;
    }
    const gossip::Scenario scenario = !ran ? m_workspace->document()->scenario()
                                      : m_runPage->editor()->hasManualEdits()
                                          ? m_workspace->run()->engineRun()->recordedScenario()
                                          : m_workspace->run()->scenario();
    const QString line = commandLine(scenario, m_workspace->document()->path(),
                                     QString::fromStdString(gossip::startSubcommand(scenario)));
    QGuiApplication::clipboard()->setText(line);
    m_messageBar->showPrompt(
        line.size() <= kMaxShownCommandLength
            ? tr("Copied: %1").arg(line)
            : tr("Copied a command of %1 characters. Paste it into a terminal to reproduce this run.")
                  .arg(QLocale().toString(line.size())),
        {});
}

/// Shows the Results page and scrolls to the model export buttons.
void MainWindow::showModelExport()
{
    setPage(Page::results);
    auto* area = static_cast<QScrollArea*>(m_pages->currentWidget());
    auto* exports = area->findChild<ExportPanel*>();
    exports->focusExportButton();
    QMetaObject::invokeMethod(  // Queued until the page has been laid out.
        area, [area, exports] { area->ensureWidgetVisible(exports); }, Qt::QueuedConnection);
}

void MainWindow::enableFileDrops()
{
    setAcceptDrops(true);
    for (QGraphicsView* view : findChildren<QGraphicsView*>()) {
        view->viewport()->setAcceptDrops(false);  // These views would swallow drops without handling them.
    }
}

Page MainWindow::page() const
{
    return Page(m_pages->currentIndex());
}

void MainWindow::makePages()
{
    m_form = new PreparePage(m_workspace);
    connect(m_workspace, &Workspace::refused, this, [this](Workspace::Blocker error) {
        if (error == Workspace::Blocker::experiment) {
            m_blockerMessage = tr("A study or comparison is running. Stop it first; you can resume it later.");
        } else if (error == Workspace::Blocker::guess) {
            setPage(Page::run);
            m_blockerMessage = tr("Make your prediction first.");
        } else if (error == Workspace::Blocker::data) {
            showImport(true);
            setPage(Page::prepare);
            m_blockerMessage = m_importPage->blockingReason();
        } else {
            showImport(false);
            setPage(Page::prepare);
            m_form->revealFirstError();
            m_blockerMessage = tr("%1 Correct this before you start or save.").arg(m_form->firstError());
        }
        m_messageBar->showError(m_blockerMessage);
    });
    connect(m_workspace, &Workspace::blockerCleared, this, [this] { m_messageBar->dismissError(m_blockerMessage); });
    m_results = new ResultsPage(m_history, m_workspace->document());
    m_runPage = new RunPage(m_workspace, m_history);
    m_finished = new FinishedRunsPage;
    m_work = new OngoingWork(m_workspace, this);
    m_files = new ScenarioFiles(m_workspace, m_work, this);
    m_pages->addWidget(scrollable(makeStart(), m_pages));
    m_pages->addWidget(m_prepare);
    m_prepare->addWidget(scrollable(m_form, m_prepare));
    m_pages->addWidget(makeStudy());
    m_pages->addWidget(m_runPage);  // Adapts to small sizes without scrolling.
    m_pages->addWidget(scrollable(m_finished, m_pages));
    m_pages->addWidget(scrollable(m_results, m_pages));
    m_pages->addWidget(scrollable(makeLearn(), m_pages));
    m_status = new StatusLine(m_history, m_workspace);
    connect(m_results, &ResultsPage::remedyRequested, this, &MainWindow::tryRemedy);
    connect(m_runPage, &RunPage::failed, m_messageBar, &MessageBar::showError);
    connect(m_finished, &FinishedRunsPage::failed, m_messageBar, &MessageBar::showError);
    const auto showRun = [this](const QString& folder) {
        m_files->openPath(folder, [this] { setPage(Page::results); });
    };
    connect(m_finished, &FinishedRunsPage::openRunRequested, m_files, showRun);
    connect(m_files, &ScenarioFiles::comparisonOpened, this, [this](const QString& folder) {
        setPage(Page::compare);
        m_finished->addFolders({folder});
    });
    connect(m_results, &ResultsPage::folderComparisonRequested, this, [this](const QString& folder) {
        if (m_finished->compareWith(folder)) {
            setPage(Page::compare);
        }
    });
    connect(m_results, &ResultsPage::studyRequested, this, [this](const gossip::Scenario& run) {
        if (m_results->showsStudyRun()) {
            return setPage(Page::study);
        }
        m_files->openScenario(run, tr("Scenario of the study"), [this] { startStudy(); });
    });
    connect(m_form, &PreparePage::saveRequested, m_files, &ScenarioFiles::save);
    m_prepare->addWidget(makeImport());
    connect(m_form, &PreparePage::dataRequested, this, &MainWindow::showData);
}

/// Builds the widget tree from the outside in, because reparenting a widget reapplies the style sheet to it and all its
/// children.
void MainWindow::layOut()
{
    setCentralWidget(m_rootStack);
    auto* normalView = new QWidget;
    m_rootStack->addWidget(normalView);
    auto* beside = new QVBoxLayout;  // The column next to the page rail.
    beside->setSpacing(0);
    beside->addWidget(m_runBar);
    beside->addWidget(m_messageBar);
    beside->addWidget(m_pages, 1);
    auto* row = new QHBoxLayout;
    row->setSpacing(0);
    row->addWidget(m_rail);
    row->addLayout(beside, 1);
    auto* column = new QVBoxLayout(normalView);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(0);
    column->addLayout(row, 1);
    makePages();
    column->addWidget(m_status);
    m_runBar->yieldToPrimaryButtonsOf(normalView);
    m_presenter = new PresenterPage(m_workspace, m_runPage);
    m_rootStack->addWidget(m_presenter);
    m_studyPresenter = new StudyPresenter(&m_study->session());
    m_rootStack->addWidget(m_studyPresenter);
    for (QComboBox* box : findChildren<QComboBox*>()) {
        // By default a combo box keeps its first width, and clips later items and other languages.
        if (box->sizeAdjustPolicy() == QComboBox::AdjustToContentsOnFirstShow) {
            box->setSizeAdjustPolicy(QComboBox::AdjustToContents);
        }
    }
}

void MainWindow::setPresenterMode(bool on)
{
    if (on == m_isPresenting) {
        return;
    }
    m_isPresenting = on;
    for (QWidget* frame : std::initializer_list<QWidget*>{menuBar(), m_rail, m_status}) {
        frame->setVisible(!on);
    }
    showView();
    setWindowState(windowState().setFlag(Qt::WindowFullScreen, on));
    m_actions->presenter->setChecked(on);
}

/// A run and the results of a study have their own views for presenting. Other pages are presented as they are.
void MainWindow::showView()
{
    QWidget* view = m_rootStack->widget(0);
    if (m_isPresenting && page() == Page::run) {
        view = m_presenter;
    } else if (m_isPresenting && page() == Page::study && m_study->session().hasResults()) {
        view = m_studyPresenter;
    }
    if (view == m_rootStack->currentWidget()) {
        return;
    }
    if (m_rootStack->currentWidget() == m_presenter) {
        m_presenter->leave();
    }
    m_rootStack->setCurrentWidget(view);
    if (view == m_presenter) {
        m_presenter->enter();
    }
}

void MainWindow::connectFiles()
{
    const Actions& a = *m_actions;
    connect(a.newScenario, &QAction::triggered, m_files,
            [this] { m_files->newScenario([this] { setPage(Page::prepare); }); });
    connect(a.openData, &QAction::triggered, this, &MainWindow::showData);
    connect(a.open, &QAction::triggered, m_files, &ScenarioFiles::askAndOpen);
    connect(a.openFolder, &QAction::triggered, m_files, &ScenarioFiles::askAndOpenFolder);
    connect(a.save, &QAction::triggered, m_files, &ScenarioFiles::save);
    connect(a.saveAs, &QAction::triggered, m_files, &ScenarioFiles::saveAs);
    connect(a.saveReplay, &QAction::triggered, m_files, &ScenarioFiles::saveReplay);
    connect(a.exportModel, &QAction::triggered, this, &MainWindow::showModelExport);
    connect(a.copyCommand, &QAction::triggered, this, &MainWindow::copyCommand);
    connect(m_files, &ScenarioFiles::interruptedRunOpened, this,
            [this](const QString& folder) { offerInterruptedRun(folder, [] {}); });
    connect(a.quit, &QAction::triggered, this, &QWidget::close);
    connect(a.examples, &QMenu::aboutToShow, m_files, [this] { m_files->fillExamples(m_actions->examples); });
    connect(a.recent, &QMenu::aboutToShow, m_files, [this] { m_files->fillRecent(m_actions->recent); });
    connect(m_files, &ScenarioFiles::failed, m_messageBar, &MessageBar::showError);
    connect(m_files, &ScenarioFiles::opened, this, [this] {
        m_messageBar->hide();
        if (page() == Page::start) {
            setPage(Page::prepare);
        }
    });
    connect(m_workspace->run(), &RunSession::failureChanged, this, &MainWindow::showFailureOrWarning);
    connect(m_workspace->run(), &RunSession::failed, this, [this](const QString& sentence) {
        const auto& failure = m_workspace->run()->failure();
        if ((failure && failure->isWarning()) || !showFailure()) {  // A warning does not explain an error.
            m_messageBar->showError(sentence);
        }
    });
    connect(m_workspace->run(), &RunSession::started, m_messageBar, &QWidget::hide);
    connect(m_workspace->document(), &ScenarioDocument::changed, this, &MainWindow::refreshTitle);
    connect(m_workspace->document(), &ScenarioDocument::saved, this, &MainWindow::refreshTitle);
}

void MainWindow::connectRun()
{
    const Actions& a = *m_actions;
    connect(a.start, &QAction::triggered, m_runBar, &RunBar::startOrResume);
    connect(a.pause, &QAction::triggered, m_runBar, &RunBar::pauseOrResume);
    connect(a.step, &QAction::triggered, m_workspace, &Workspace::step);
    connect(a.stop, &QAction::triggered, m_workspace->run(), &RunSession::stop);
    connect(a.cluster, &QAction::triggered, this, [this] { ClusterDialog::showFor(m_workspace, this); });
    connect(a.crash, &QAction::triggered, m_runPage->strip(), &FaultControls::toggleCrash);
    connect(a.slow, &QAction::triggered, m_runPage->strip(), &FaultControls::toggleSlowdown);
    connect(a.cut, &QAction::triggered, m_runPage->strip(), &FaultControls::togglePartition);
    connect(a.restore, &QAction::triggered, m_runPage->editor(), &RunEditor::restoreAll);
    connect(a.earlier, &QAction::triggered, m_history, [this] { m_history->lookBackBy(1.0); });
    connect(a.later, &QAction::triggered, m_history, [this] { m_history->lookBackBy(-1.0); });
    connect(a.toLive, &QAction::triggered, m_history, &RunHistory::backToLive);
    connect(m_history, &RunHistory::wasReset, this, &MainWindow::refreshActions);
    connect(m_history, &RunHistory::momentChanged, this, &MainWindow::refreshActions);
    connect(a.undo, &QAction::triggered, m_runPage->editor(), &RunEditor::undo);
    connect(a.redo, &QAction::triggered, m_runPage->editor(), &RunEditor::redo);
    connect(m_runPage->editor(), &RunEditor::changed, this, &MainWindow::refreshActions);
    connect(m_runPage->editor(), &RunEditor::canRestoreChanged, a.restore, &QAction::setEnabled);
    connect(m_runBar, &RunBar::resultsRequested, this, [this] { setPage(Page::results); });
    connect(m_runBar, &RunBar::resumeFromCheckpointRequested, this, [this] {
        const QString folder = m_workspace->run()->folder();
        m_files->prepareToOpen(folder, [this, folder] { m_workspace->resumeFromCheckpoint(folder); });
    });
    connect(m_workspace->run(), &RunSession::phaseChanged, this, [this](RunSession::Phase phase) {
        refreshActions();
        refreshTitle();
        if (phase == RunSession::Phase::loading && page() != Page::run && !m_keepsPage) {
            setPage(Page::run);
        }
    });
    connect(m_work, &OngoingWork::ended, this, [this] {
        if (m_closing) {
            close();
        }
    });
}

void MainWindow::connectView()
{
    const Actions& a = *m_actions;
    connect(m_rail, &PageRail::pagePicked, this, &MainWindow::setPage);
    for (int i = 0; i < kPageCount; ++i) {
        connect(a.pages[std::size_t(i)], &QAction::triggered, this, [this, i] { setPage(Page(i)); });
    }
    connect(a.simple, &QAction::triggered, this, [this] { setAdvanced(false); });
    connect(a.advanced, &QAction::triggered, this, [this] { setAdvanced(true); });
    connect(m_form, &PreparePage::advancedToggled, this, &MainWindow::setAdvanced);
    connect(a.presenter, &QAction::toggled, this, &MainWindow::setPresenterMode);
    connect(m_presenter, &PresenterPage::leaveRequested, this, [this] { setPresenterMode(false); });
    connect(m_studyPresenter, &StudyPresenter::leaveRequested, this, [this] { setPresenterMode(false); });
    for (int i = 0; i < 3; ++i) {
        connect(a.themes[std::size_t(i)], &QAction::triggered, this,
                [i] { ThemeStore::instance().setChoice(ThemeChoice(i)); });
        connect(a.languages[std::size_t(i)], &QAction::triggered, this,
                [this, i] { m_language.setChoice(kLanguages.at(i)); });
    }
    connect(a.manual, &QAction::triggered, this, [this] {
        const QWidget* control = page() == Page::study ? m_study : QApplication::focusWidget();
        // The rail has the initial focus, so focus there does not indicate what the user wants help with.
        ManualWindow::open(this, m_rail->isAncestorOf(control) ? nullptr : control, controlsHtml);
    });
    connect(a.shortcuts, &QAction::triggered, this, [this] { showShortcuts(this, *m_actions); });
    connect(a.whatsThis, &QAction::triggered, this, &QWhatsThis::enterWhatsThisMode);
    connect(a.diagnostics, &QAction::triggered, this, &MainWindow::copyDiagnostics);
    connect(a.about, &QAction::triggered, this, [this] { showAbout(this); });
    a.themes[std::size_t(ThemeStore::instance().choice())]->setChecked(true);
    a.languages[std::size_t(std::max<qsizetype>(0, kLanguages.indexOf(m_language.choice())))]->setChecked(true);
}

QSize MainWindow::availableScreenSize() const
{
    return screen()->availableGeometry().size() - QSize(0, kTitleBarHeight);
}

/// Limits the minimum size to the screen, which matters on small or highly scaled screens. Pages then scroll.
void MainWindow::fitToScreen()
{
    setMinimumSize(kMinWindowSize.boundedTo(availableScreenSize()));
}

void MainWindow::showEvent(QShowEvent* event)
{
    QMainWindow::showEvent(event);
    connect(windowHandle(), &QWindow::screenChanged, this, &MainWindow::fitToScreen, Qt::UniqueConnection);
}

void MainWindow::restoreSettings()
{
    const QSettings settings;
    const QSize room = availableScreenSize();
    fitToScreen();
    resize(kInitialWindowSize.boundedTo(room));
    if (room.width() <= kInitialWindowSize.width() || room.height() <= kInitialWindowSize.height()) {
        setWindowState(Qt::WindowMaximized);
    }
    restoreGeometry(settings.value(QLatin1String(kGeometryKey)).toByteArray());
    showMode(settings.value(QLatin1String(kAdvancedSettingsKey), false).toBool());
}

void MainWindow::setAdvanced(bool advanced)
{
    QSettings().setValue(QLatin1String(kAdvancedSettingsKey), advanced);
    showMode(advanced);
    applyWhatsThisTexts(m_form);  // The form has new rows.
}

void MainWindow::showMode(bool advanced)
{
    QAction* const shown = advanced ? m_actions->advanced : m_actions->simple;
    QAction* const other = advanced ? m_actions->simple : m_actions->advanced;
    shown->setChecked(true);
    shown->setShortcut({});  // The shortcut always belongs to the other mode, so that it toggles.
    other->setShortcut(QKeySequence(QLatin1String(kModeShortcut)));
    m_form->setAdvanced(advanced);
    m_runPage->setAdvanced(advanced);
    m_runBar->setAdvanced(advanced);
    m_results->setAdvanced(advanced);
    m_status->setAdvanced(advanced);
}

void MainWindow::setPage(Page page)
{
    m_pages->setCurrentIndex(int(page));
    m_rail->setPage(page);
    showView();
    showStudyRun();
    refreshRunBar();
    refreshTitle();
    const bool imports = m_prepare->currentIndex() == 1;
    m_runPage->editor()->setForegroundStack(page != Page::prepare ? nullptr
                                            : imports             ? m_import->history()
                                                                  : m_workspace->document()->history());
}

void MainWindow::closeEvent(QCloseEvent* event)
{
    QSettings().setValue(QLatin1String(kGeometryKey), saveGeometry());
    if (!m_closing && (!m_work->confirmEnd(tr("Stop and quit")) || (m_lock == nullptr && !m_files->maybeSave()))) {
        return event->ignore();
    }
    // Wait for the final evaluation and the files. A second close request does not wait.
    if (!m_closing && m_work->isActive()) {
        m_closing = true;
        m_work->stopAll();
        return event->ignore();
    }
    event->accept();
}

void MainWindow::quitWithoutPrompt()
{
    m_recovery->keepOnExit();
    m_closing = true;
    const auto leave = [this] {
        close();
        QCoreApplication::exit();  // Also ends the event loop of an open dialog.
    };
    if (!m_work->isActive()) {
        return leave();
    }
    connect(m_work, &OngoingWork::ended, this, leave);
    m_work->stopAll();
}

void MainWindow::resizeEvent(QResizeEvent* event)
{
    const auto step = std::find_if(kTextSizeSteps.begin(), kTextSizeSteps.end(), [event](const TextSizeStep& one) {
        return one.from.boundedTo(event->size()) == one.from;
    });
    ThemeStore::instance().setTextSize(step->px);
    QMainWindow::resizeEvent(event);
}

void MainWindow::keyPressEvent(QKeyEvent* event)
{
    if (m_isPresenting && event->key() == Qt::Key_Escape) {
        return setPresenterMode(false);
    }
    QMainWindow::keyPressEvent(event);
}

void MainWindow::refreshActions()
{
    const Actions& a = *m_actions;
    const RunSession::Phase phase = m_workspace->run()->phase();
    const bool inProgress = m_workspace->run()->isInProgress();
    a.saveReplay->setEnabled(m_workspace->run()->hasRun() && phase != RunSession::Phase::loading);
    a.exportModel->setEnabled(m_workspace->run()->hasRun());
    a.start->setEnabled(!m_workspace->run()->isActive() || phase == RunSession::Phase::paused);
    a.pause->setEnabled(inProgress);
    a.step->setEnabled(inProgress || !m_workspace->run()->isActive());
    a.stop->setEnabled(inProgress || phase == RunSession::Phase::loading);
    for (QAction* action : {a.crash, a.slow, a.cut}) {
        action->setEnabled(inProgress);
    }
    a.restore->setEnabled(m_runPage->editor()->canRestore());
    a.earlier->setEnabled((inProgress || !m_history->isEmpty()) && m_history->momentS().value_or(1.0) > 0.0);
    for (QAction* action : {a.later, a.toLive}) {
        action->setEnabled(m_history->momentS().has_value());
    }
    const RunEditor& edits = *m_runPage->editor();
    a.undo->setEnabled(edits.canUndo());
    a.redo->setEnabled(edits.canRedo());
    m_actions->setUndoTexts(edits.undoText(), edits.redoText());
}

void MainWindow::refreshTitle()
{
    const gossip::Scenario scenario = m_workspace->scenario();
    const QString study = page() == Page::study ? m_study->session().title() : QString();
    setWindowTitle((study.isEmpty() ? scenarioTitle(scenario) : study) + QStringLiteral("[*]"));
    setWindowModified(m_workspace->document()->isModified());
}

}  // namespace gossip::ui
