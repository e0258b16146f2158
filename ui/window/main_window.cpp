// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/window/main_window.h"

#include "ui/bridge/command_line.h"
#include "ui/bridge/import_session.h"
#include "ui/bridge/scenario_io.h"
#include "ui/look/theme.h"
#include "ui/models/run_history.h"
#include "ui/models/words.h"
#include "ui/panels/compare_pages.h"
#include "ui/panels/export_panel.h"
#include "ui/panels/finished_runs_page.h"
#include "ui/panels/import_page.h"
#include "ui/panels/prepare_page.h"
#include "ui/panels/race_page.h"
#include "ui/panels/results_page.h"
#include "ui/panels/search_page.h"
#include "ui/views/cluster_map.h"
#include "ui/window/actions.h"
#include "ui/window/cluster_dialog.h"
#include "ui/window/explanations.h"
#include "ui/window/fault_strip.h"
#include "ui/window/help_dialogs.h"
#include "ui/window/manual_window.h"
#include "ui/window/message_bar.h"
#include "ui/window/ongoing_work.h"
#include "ui/window/presenter_page.h"
#include "ui/window/recovery.h"
#include "ui/window/run_bar.h"
#include "ui/window/run_edits.h"
#include "ui/window/run_page.h"
#include "ui/window/scenario_files.h"
#include "ui/window/status_line.h"
#include "ui/window/tour_bar.h"

#include <gossip/command_line.h>

#include <QApplication>
#include <QClipboard>
#include <QCloseEvent>
#include <QDir>
#include <QGraphicsView>
#include <QGuiApplication>
#include <QHBoxLayout>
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

constexpr QSize kFirstSize(1280, 800);
constexpr QSize kSmallestSize(1180, 680);
/// Size of ordinary text in windows from so large on; what holds text grows with it.
struct TextStep {
    QSize from;
    int px;
};
constexpr std::array kTextSteps = {TextStep{{3200, 1700}, 20}, TextStep{{2400, 1300}, 17}, TextStep{{1680, 940}, 15},
                                   TextStep{{1080, 560}, 13}, TextStep{{0, 0}, 11}};
constexpr int kLongestShown = 140;  // characters of a command in the message line
constexpr int kTitleBar = 32;       // px that a window manager may need above
constexpr auto kGeometryKey = "window/geometry";
constexpr auto kDetailedKeys = "Ctrl+D";
constexpr auto kDetailedKey = "window/detailed";
/// A page that scrolls where the window is too small for it.
QScrollArea* scrollable(QWidget* page, QWidget* parent = nullptr)
{
    auto* area = new QScrollArea(parent);
    area->setWidget(page);
    area->setWidgetResizable(true);
    area->setFrameShape(QFrame::NoFrame);
    area->setFocusPolicy(Qt::NoFocus);
    return area;
}

const QStringList kLanguages = {QStringLiteral("system"), QStringLiteral("ja"), QStringLiteral("en")};

}  // namespace

MainWindow::MainWindow(Language& language, QWidget* parent)
    : QMainWindow(parent),
      m_language(language),
      m_lab(new Lab(this)),
      m_history(new RunHistory(m_lab->run(), this)),
      m_import(new ImportSession(&gossip::datasets::inspect, this)),
      m_prepare(new QStackedWidget),
      m_recovery(new Recovery(m_lab, this)),
      m_runBar(new RunBar(m_lab)),
      m_messages(new MessageBar),
      m_rail(new PageRail),
      m_pages(new QStackedWidget),
      m_everything(new QStackedWidget),
      m_actions(new Actions(menuBar(), this))
{
    layOut();
    acceptFiles();
    connectFiles();
    connectRun();
    connectView();
    restoreState();
    setPage(Page::run);
    refreshActions();
    refreshTitle();
    explainAll(this);
}

MainWindow::~MainWindow()
{
    present(false);  // what the presenter has borrowed belongs to the pages
    // The pages go first: some of them hold on to the lab, which the base class would destroy before them.
    centralWidget()->hide();  // or each page that goes would bring the next to the front
    delete centralWidget();
}

void MainWindow::openAtStart(const QString& path)
{
    m_files->openAtStart(path);
    if (!m_messages->isVisibleTo(this)) {  // what cannot be opened is said first
        offerWhatWasLeft();
    }
}

void MainWindow::offerWhatWasLeft()
{
    const std::optional<LeftBehind> left = m_recovery->find();
    if (!left) {
        return;
    }
    const auto next = [this, left = *left] {
        m_recovery->forget(left);
        offerWhatWasLeft();
    };
    if (!left->runFolder.isEmpty()) {
        return offerBrokenRun(left->runFolder, next);
    }
    m_messages->offer(tr("The window was closed before \"%1\" was saved. The changes are still there.")
                          .arg(scenarioTitle(*left->edited)),
                      {{tr("Bring them back"),
                        [this, left = *left] {
                            m_files->restore(left);
                            m_recovery->save();
                            m_recovery->forget(left);
                        }},
                       {tr("Drop them"), next}});
}

void MainWindow::offerBrokenRun(const QString& folder, const std::function<void()>& decided)
{
    const auto choice = [this, folder, decided](const std::function<void()>& act) {
        return [this, folder, decided, act] {
            decided();
            m_messages->hide();
            m_files->makeRoomFor(folder, [this, folder, act] {
                if (QString why; m_lab->document()->open(folder, &why)) {
                    act();
                } else {
                    m_messages->say(why);
                }
            });
        };
    };
    const QString where = QDir::toNativeSeparators(folder);
    const MessageBar::Choice look = {tr("Look at it"), choice([this, folder] { m_lab->run()->open(folder); })};
    const MessageBar::Choice leave = {tr("Leave it"), decided};
    QString why;  // opening says it
    if (const auto scenario = readScenario(folder, &why); scenario && scenario->clock == gossip::Clock::distributed) {
        const auto showPcs = [this, decided] {
            decided();
            m_messages->hide();
            ClusterDialog::showFor(m_lab, this);
        };
        m_messages->offer(tr("The recording in %1 broke off. The other PCs may be going on with the run.").arg(where),
                          {{tr("Show the PCs"), showPcs}, look, leave});
    } else if (runFolderState(folder) == gossip::RunFolderState::interrupted) {
        m_messages->offer(tr("The run in %1 broke off. It can go on from its last saved state.").arg(where),
                          {{tr("Go on with it"), choice([this, folder] { m_lab->goOn(folder); })}, look, leave});
    } else {
        m_messages->offer(tr("The run in %1 broke off before its state was saved. It can only start again.").arg(where),
                          {{tr("Start again"), choice([this] { m_lab->start(); })}, look, leave});
    }
}

void MainWindow::copyCommand()
{
    const bool ran = m_lab->run()->live() != nullptr && m_lab->run()->phase() != RunSession::Phase::idle;
    if (!ran && m_lab->isHinderedBy(Lab::Obstacle::invalidEntry)) {
        return;
    }
    const gossip::Scenario scenario = !ran                                ? m_lab->document()->scenario()
                                      : m_runPage->edits()->isDisturbed() ? m_lab->run()->live()->recordedScenario()
                                                                          : m_lab->run()->scenario();
    const QString line =
        commandLine(scenario, m_lab->document()->path(), QString::fromStdString(gossip::startingCommand(scenario)));
    QGuiApplication::clipboard()->setText(line);
    m_messages->offer(
        line.size() <= kLongestShown
            ? tr("Copied: %1").arg(line)
            : tr("Copied: a command of %1 characters that repeats exactly this. Paste it into a terminal.")
                  .arg(QLocale().toString(line.size())),
        {});
}

/// The buttons that take a model away, wherever on their page they are.
void MainWindow::offerModel()
{
    setPage(Page::results);
    auto* area = static_cast<QScrollArea*>(m_pages->currentWidget());
    auto* exports = area->findChild<ExportPanel*>();
    exports->offerModel();
    QMetaObject::invokeMethod(  // once the page has its places
        area, [area, exports] { area->ensureWidgetVisible(exports); }, Qt::QueuedConnection);
}

void MainWindow::acceptFiles()
{
    setAcceptDrops(true);
    for (QGraphicsView* view : findChildren<QGraphicsView*>()) {
        view->viewport()->setAcceptDrops(false);  // they would take everything and do nothing with it
    }
}

Page MainWindow::page() const
{
    return Page(m_pages->currentIndex());
}

void MainWindow::makePages()
{
    auto* prepare = new PreparePage(m_lab);
    connect(m_lab, &Lab::refused, this, [this, prepare](Lab::Obstacle why) {
        if (why == Lab::Obstacle::race) {
            m_hindrance = tr("A race is going on. End it first; then a run has all cores.");
        } else if (why == Lab::Obstacle::search) {
            m_hindrance = tr("A search is going on. End it first; it can go on later from where it was.");
        } else if (why == Lab::Obstacle::guess) {
            setPage(Page::run);
            m_hindrance = tr("Make your guess first.");
        } else if (why == Lab::Obstacle::data) {
            showImport(true);
            setPage(Page::prepare);
            m_hindrance = m_importPage->hindrance();
        } else {
            showImport(false);
            setPage(Page::prepare);
            prepare->revealRefusal();
            m_hindrance = tr("%1 Until that is mended nothing starts and nothing is saved.").arg(prepare->refusal());
        }
        m_messages->say(m_hindrance);
    });
    connect(m_lab, &Lab::cleared, this, [this] { m_messages->takeBack(m_hindrance); });
    auto* results = new ResultsPage(m_history, m_lab->document());
    m_runPage = new RunPage(m_lab, m_history);
    m_race = new RacePage(m_lab);
    auto* search = new SearchPage(m_lab);
    m_finished = new FinishedRunsPage;
    m_compare = new ComparePages(scrollable(m_race), scrollable(search), scrollable(m_finished));
    m_work = new OngoingWork(m_lab, &m_race->race(), &search->sweep(), this);
    m_files = new ScenarioFiles(m_lab, m_work, this);
    m_pages->addWidget(m_prepare);
    m_prepare->addWidget(scrollable(prepare, m_prepare));
    m_pages->addWidget(m_runPage);  // folds and shrinks by itself
    m_pages->addWidget(m_compare);
    m_pages->addWidget(scrollable(results, m_pages));
    m_pages->addWidget(scrollable(makeLearn(), m_pages));
    m_status = new StatusLine(m_history, &m_race->race(), m_runPage->map()->viewport());
    connect(&m_race->race(), &RaceLab::phaseChanged, this, [this] {
        const RaceLab& race = m_race->race();
        m_runBar->setRaced(race.isActive() ? std::optional(race.scenario()) : std::nullopt);
        refreshTitle();
    });
    connect(results, &ResultsPage::startRequested, m_lab, &Lab::start);
    connect(results, &ResultsPage::remedyWanted, this, &MainWindow::tryRemedy);
    connect(search, &SearchPage::failed, m_messages, &MessageBar::say);
    connect(m_finished, &FinishedRunsPage::failed, m_messages, &MessageBar::say);
    const auto showRun = [this](const QString& folder) {
        m_files->openPath(folder, [this] { setPage(Page::results); });
    };
    connect(search, &SearchPage::runWanted, m_files, showRun);
    connect(m_finished, &FinishedRunsPage::runWanted, m_files, showRun);
    connect(m_files, &ScenarioFiles::searchOpened, this, [this, search](const QString& folder) {
        compare(Comparison::search);
        search->sweep().open(folder);
    });
    connect(m_files, &ScenarioFiles::raceOpened, this, [this](const QString& folder) {
        m_finished->add({folder});
        compare(Comparison::finishedRuns);
    });
    connect(results, &ResultsPage::otherRunsWanted, this, [this](const QString& folder) {
        if (m_finished->addWith(folder)) {
            compare(Comparison::finishedRuns);
        }
    });
    connect(results, &ResultsPage::comparisonWanted, this, [this](const gossip::Scenario& run) {
        compare(Comparison::race);
        m_race->compareWithAlone(run);
    });
    connect(prepare, &PreparePage::saveRequested, m_files, &ScenarioFiles::save);
    m_prepare->addWidget(scrollable(makeImport(), m_prepare));
    connect(prepare, &PreparePage::dataRequested, this, &MainWindow::showData);
}

/// From the outside in: a widget that gets a new parent reads the style sheet anew, with all that it holds.
void MainWindow::layOut()
{
    setCentralWidget(m_everything);
    auto* usual = new QWidget;
    m_everything->addWidget(usual);
    auto* beside = new QVBoxLayout;  // the rail
    beside->setSpacing(0);
    beside->addWidget(m_runBar);
    beside->addWidget(m_messages);
    m_tour = new TourBar(m_lab, usual);
    beside->addWidget(m_tour);
    beside->addWidget(m_pages, 1);
    auto* row = new QHBoxLayout;
    row->setSpacing(0);
    row->addWidget(m_rail);
    row->addLayout(beside, 1);
    auto* column = new QVBoxLayout(usual);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(0);
    column->addLayout(row, 1);
    makePages();
    connectTour();
    column->addWidget(m_status);
    m_runBar->yieldToOthersOf(usual);
    m_presenter = new PresenterPage(m_lab, m_runPage);
    m_everything->addWidget(m_presenter);
}

void MainWindow::present(bool on)
{
    if (on == (m_everything->currentWidget() == m_presenter)) {
        return;
    }
    if (on) {
        setPage(Page::run);
        m_everything->setCurrentWidget(m_presenter);
        m_presenter->enter();
    } else {
        m_presenter->leave();
        m_everything->setCurrentIndex(0);
    }
    menuBar()->setVisible(!on);
    setWindowState(windowState().setFlag(Qt::WindowFullScreen, on));
    m_actions->presenter->setChecked(on);
}

void MainWindow::connectFiles()
{
    const Actions& a = *m_actions;
    connect(a.newScenario, &QAction::triggered, m_files,
            [this] { m_files->newScenario([this] { setPage(Page::prepare); }); });
    connect(a.open, &QAction::triggered, m_files, &ScenarioFiles::askAndOpen);
    connect(a.openFolder, &QAction::triggered, m_files, &ScenarioFiles::askAndOpenFolder);
    connect(a.save, &QAction::triggered, m_files, &ScenarioFiles::save);
    connect(a.saveAs, &QAction::triggered, m_files, &ScenarioFiles::saveAs);
    connect(a.saveReplay, &QAction::triggered, m_files, &ScenarioFiles::saveReplay);
    connect(a.exportModel, &QAction::triggered, this, &MainWindow::offerModel);
    connect(a.copyCommand, &QAction::triggered, this, &MainWindow::copyCommand);
    connect(m_files, &ScenarioFiles::brokenRunOpened, this,
            [this](const QString& folder) { offerBrokenRun(folder, [] {}); });
    connect(a.quit, &QAction::triggered, this, &QWidget::close);
    connect(a.examples, &QMenu::aboutToShow, m_files, [this] { m_files->fillExamples(m_actions->examples); });
    connect(a.recent, &QMenu::aboutToShow, m_files, [this] { m_files->fillRecent(m_actions->recent); });
    connect(m_files, &ScenarioFiles::failed, m_messages, &MessageBar::say);
    connect(m_files, &ScenarioFiles::opened, m_messages, &QWidget::hide);
    connect(m_race, &RacePage::failed, m_messages, &MessageBar::say);
    connect(m_lab->run(), &RunSession::failureChanged, this, &MainWindow::leadToFailure);
    connect(m_lab->run(), &RunSession::failed, this, [this](const QString& sentence) {
        if (!leadToFailure()) {
            m_messages->say(sentence);
        }
    });
    connect(m_lab->run(), &RunSession::started, m_messages, &QWidget::hide);
    connect(m_lab->document(), &ScenarioDocument::changed, this, &MainWindow::refreshTitle);
    connect(m_lab->document(), &ScenarioDocument::saved, this, &MainWindow::refreshTitle);
}

void MainWindow::connectRun()
{
    const Actions& a = *m_actions;
    connect(a.start, &QAction::triggered, m_runBar, &RunBar::startOrResume);
    connect(a.pause, &QAction::triggered, m_runBar, &RunBar::pauseOrResume);
    connect(a.step, &QAction::triggered, m_lab, &Lab::step);
    connect(a.stop, &QAction::triggered, m_lab->run(), &RunSession::stop);
    connect(a.severalPcs, &QAction::triggered, this, [this] { ClusterDialog::showFor(m_lab, this); });
    connect(a.crash, &QAction::triggered, m_runPage->strip(), &FaultStrip::crashOrRejoin);
    connect(a.slow, &QAction::triggered, m_runPage->strip(), &FaultStrip::slowOrNormal);
    connect(a.cut, &QAction::triggered, m_runPage->strip(), &FaultStrip::cutOrJoin);
    connect(a.restore, &QAction::triggered, m_runPage->edits(), &RunEdits::restoreAll);
    connect(a.earlier, &QAction::triggered, m_history, [this] { m_history->lookBackBy(1.0); });
    connect(a.later, &QAction::triggered, m_history, [this] { m_history->lookBackBy(-1.0); });
    connect(a.toLive, &QAction::triggered, m_history, &RunHistory::backToLive);
    connect(m_history, &RunHistory::began, this, &MainWindow::refreshActions);
    connect(m_history, &RunHistory::momentChanged, this, &MainWindow::refreshActions);
    connect(a.undo, &QAction::triggered, m_runPage->edits(), &RunEdits::undo);
    connect(a.redo, &QAction::triggered, m_runPage->edits(), &RunEdits::redo);
    connect(m_runPage->edits(), &RunEdits::changed, this, &MainWindow::refreshActions);
    connect(m_runPage->edits(), &RunEdits::restorable, a.restore, &QAction::setEnabled);
    connect(m_runBar, &RunBar::resultsRequested, this, [this] { setPage(Page::results); });
    connect(m_runBar, &RunBar::goOnRequested, this, [this] {
        const QString folder = m_lab->run()->folder();
        m_files->makeRoomFor(folder, [this, folder] { m_lab->goOn(folder); });
    });
    connect(m_runBar, &RunBar::raceRequested, this, [this] { compare(Comparison::race); });
    connect(m_lab->run(), &RunSession::phaseChanged, this, [this](RunSession::Phase phase) {
        refreshActions();
        refreshTitle();
        if (phase == RunSession::Phase::loading && page() != Page::run) {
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
    for (int i = 0; i < kPages; ++i) {
        connect(a.pages[std::size_t(i)], &QAction::triggered, this, [this, i] { setPage(Page(i)); });
    }
    connect(a.simple, &QAction::triggered, this, [this] { setDetailed(false); });
    connect(a.detailed, &QAction::triggered, this, [this] { setDetailed(true); });
    connect(m_runPage, &RunPage::detailedChanged, this, &MainWindow::setDetailed);
    connect(a.presenter, &QAction::toggled, this, &MainWindow::present);
    connect(m_presenter, &PresenterPage::leaveRequested, this, [this] { present(false); });
    for (int i = 0; i < 3; ++i) {
        connect(a.themes[std::size_t(i)], &QAction::triggered, this,
                [i] { ThemeStore::instance().setChoice(ThemeChoice(i)); });
        connect(a.languages[std::size_t(i)], &QAction::triggered, this,
                [this, i] { m_language.setChoice(kLanguages.at(i)); });
    }
    connect(a.manual, &QAction::triggered, this, [this] {
        const QWidget* control = QApplication::focusWidget();
        // The rail has the keyboard at first, before anybody has turned to anything.
        ManualWindow::open(this, m_rail->isAncestorOf(control) ? nullptr : control);
    });
    connect(a.shortcuts, &QAction::triggered, this, [this] { showShortcuts(this, *m_actions); });
    connect(a.whatsThis, &QAction::triggered, this, &QWhatsThis::enterWhatsThisMode);
    connect(a.diagnostics, &QAction::triggered, this, &MainWindow::copyDiagnostics);
    connect(a.about, &QAction::triggered, this, [this] { showAbout(this); });
    a.themes[std::size_t(ThemeStore::instance().choice())]->setChecked(true);
    a.languages[std::size_t(std::max<qsizetype>(0, kLanguages.indexOf(m_language.choice())))]->setChecked(true);
}

QSize MainWindow::roomOnScreen() const
{
    return screen()->availableGeometry().size() - QSize(0, kTitleBar);
}

/// On small or much enlarged screens the smallest size is what there is; pages scroll then.
void MainWindow::fitToScreen()
{
    setMinimumSize(kSmallestSize.boundedTo(roomOnScreen()));
}

void MainWindow::showEvent(QShowEvent* event)
{
    QMainWindow::showEvent(event);
    connect(windowHandle(), &QWindow::screenChanged, this, &MainWindow::fitToScreen, Qt::UniqueConnection);
}

void MainWindow::restoreState()
{
    const QSettings settings;
    const QSize room = roomOnScreen();
    fitToScreen();
    resize(kFirstSize.boundedTo(room));
    if (room.width() <= kFirstSize.width() || room.height() <= kFirstSize.height()) {
        setWindowState(Qt::WindowMaximized);
    }
    restoreGeometry(settings.value(QLatin1String(kGeometryKey)).toByteArray());
    showDetailed(settings.value(QLatin1String(kDetailedKey), false).toBool());
}

void MainWindow::setDetailed(bool detailed)
{
    QSettings().setValue(QLatin1String(kDetailedKey), detailed);
    showDetailed(detailed);
}

void MainWindow::showDetailed(bool detailed)
{
    QAction* const shown = detailed ? m_actions->detailed : m_actions->simple;
    QAction* const other = detailed ? m_actions->simple : m_actions->detailed;
    shown->setChecked(true);
    shown->setShortcut({});  // the key leads to and fro
    other->setShortcut(QKeySequence(QLatin1String(kDetailedKeys)));
    m_runPage->setDetailed(detailed);
}

void MainWindow::setPage(Page page)
{
    m_pages->setCurrentIndex(int(page));
    m_rail->setPage(page);
    const bool imports = m_prepare->currentIndex() == 1;
    m_runPage->edits()->setInFront(page != Page::prepare ? nullptr
                                   : imports             ? m_import->history()
                                                         : m_lab->document()->history());
}

void MainWindow::compare(Comparison what)
{
    setPage(Page::compare);
    m_compare->setCurrentIndex(int(what));
}

void MainWindow::closeEvent(QCloseEvent* event)
{
    QSettings().setValue(QLatin1String(kGeometryKey), saveGeometry());
    if (!m_closing && (!m_work->mayEnd(tr("End it and close")) || (m_lock == nullptr && !m_files->maySave()))) {
        return event->ignore();
    }
    // The last evaluation and the files come first; a second wish to close does not wait for them.
    if (!m_closing && m_work->isActive()) {
        m_closing = true;
        m_work->end();
        return event->ignore();
    }
    event->accept();
}

void MainWindow::leaveUnasked()
{
    m_recovery->leaveBehind();
    m_closing = true;
    const auto leave = [this] {
        close();
        QCoreApplication::exit();  // also where a question stands open
    };
    if (!m_work->isActive()) {
        return leave();
    }
    connect(m_work, &OngoingWork::ended, this, leave);
    m_work->end();
}

void MainWindow::resizeEvent(QResizeEvent* event)
{
    const auto step = std::find_if(kTextSteps.begin(), kTextSteps.end(), [event](const TextStep& one) {
        return one.from.boundedTo(event->size()) == one.from;
    });
    ThemeStore::instance().setTextSize(step->px);
    // There is room for the details in a large window, unless somebody decided otherwise.
    if (const QSettings settings; !settings.contains(QLatin1String(kDetailedKey))) {
        showDetailed(textScale() > 1.0);
    }
    QMainWindow::resizeEvent(event);
}

void MainWindow::changeEvent(QEvent* event)
{
    if (event->type() == QEvent::LanguageChange) {
        m_actions->retranslate();
        explainAll(this);
        refreshActions();
        refreshTitle();
    }
    QMainWindow::changeEvent(event);
}

void MainWindow::refreshActions()
{
    const Actions& a = *m_actions;
    const RunSession::Phase phase = m_lab->run()->phase();
    const bool flows = m_lab->run()->isUnderWay();
    a.saveReplay->setEnabled(m_lab->run()->hasRun() && phase != RunSession::Phase::loading);
    a.exportModel->setEnabled(m_lab->run()->hasRun());
    a.start->setEnabled(!m_lab->run()->isActive() || phase == RunSession::Phase::paused);
    a.pause->setEnabled(flows);
    a.step->setEnabled(flows || !m_lab->run()->isActive());
    a.stop->setEnabled(flows || phase == RunSession::Phase::loading);
    for (QAction* action : {a.crash, a.slow, a.cut}) {
        action->setEnabled(flows);
    }
    a.restore->setEnabled(m_runPage->edits()->canRestore());
    a.earlier->setEnabled((flows || !m_history->isEmpty()) && m_history->momentS().value_or(1.0) > 0.0);
    for (QAction* action : {a.later, a.toLive}) {
        action->setEnabled(m_history->momentS().has_value());
    }
    const RunEdits& edits = *m_runPage->edits();
    a.undo->setEnabled(edits.canUndo());
    a.redo->setEnabled(edits.canRedo());
    m_actions->setUndoTexts(edits.undoText(), edits.redoText());
}

void MainWindow::refreshTitle()
{
    const gossip::Scenario& scenario = m_race->race().isActive() ? m_race->race().scenario() : m_lab->scenario();
    setWindowTitle(scenarioTitle(scenario) + QStringLiteral("[*]"));
    setWindowModified(m_lab->document()->isModified());
}

}  // namespace gossip::ui
