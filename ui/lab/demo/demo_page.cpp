// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/lab/demo/demo_page.h"

#include "ui/common/display_text.h"
#include "ui/common/engine_text.h"
#include "ui/common/label_and_panel.h"
#include "ui/common/plot/image_actions.h"
#include "ui/common/theme/role.h"
#include "ui/common/theme/theme.h"
#include "ui/lab/charts/chart_contents.h"
#include "ui/lab/charts/time_chart.h"
#include "ui/lab/demo/demo_views.h"
#include "ui/lab/demo/problem_view.h"
#include "ui/lab/map/worker_map.h"
#include "ui/lab/session/lab_interventions.h"
#include "ui/lab/session/run_texts.h"

#include <QBoxLayout>
#include <QButtonGroup>
#include <QGridLayout>
#include <QLabel>
#include <QPushButton>
#include <QShortcut>
#include <QStackedWidget>

#include <algorithm>
#include <cmath>

namespace gossip::ui {

namespace {

using DemoScene = DemoSession::Scene;

constexpr int kDemoRefreshMs = 100;
constexpr int kStoppedFactory = 2;
constexpr double kDemoMagnification = 1.5;
constexpr int kDemoLabelWidth = 130;
constexpr double kDemoLineWidth = 1.8;

/// The pages of DemoPage::m_views, in the order in which they are added.
enum DemoView { kProblemView, kRunView, kResultView };

DemoView viewOfScene(DemoScene scene)
{
    switch (scene) {
    case DemoScene::problem:
        return kProblemView;
    case DemoScene::result:
    case DemoScene::why:
        return kResultView;
    default:
        return kRunView;
    }
}

/// Returns a figure without lines, with room for the time and the faults of \p run, which may be null.
report::LineFigure liveFigure(const LabRunPtr& run)
{
    constexpr double kMinAxisS = 16.0;  // A run of kDemoSteps takes a little less.
    double endS = kMinAxisS;
    std::vector<RunMark> marks;
    if (run) {
        endS = std::max({kMinAxisS, run->scenario.stop.seconds, run->latest().status.timeS});
        marks = RunTexts::marks(*run);
    }
    report::LineFigure figure = ChartContents::timeFigure(endS, marks);
    figure.y = ChartContents::scoreAxis();
    return figure;
}

/// Adds \p curve, named with its latest value. A curve that has ended in a gap gets no name.
void addNamedCurve(report::LineFigure& figure, const SeriesBuffer& curve, const QString& name, report::Color color)
{
    report::Line style{.name = {}, .colorRole = color, .points = {}, .width = kDemoLineWidth};
    if (const std::optional<QPointF> newest = curve.newest()) {
        style.name = literalText(name + u' ' + percentText(newest->y() / 100.0, 0));
    }
    ChartContents::addCurve(figure, curve, style);
}

/// Returns NaN if \p record has no accuracy for \p worker.
double accuracyPercentOf(const Record& record, int worker)
{
    const auto row = std::ranges::find(record.workers, worker, &WorkerRow::worker);
    if (row == record.workers.end()) {
        return NAN;
    }
    return 100.0 * row->testAccuracy.value_or(NAN);
}

/// Returns the accuracy of one worker in percent, with a gap while its PC is off.
SeriesBuffer workerCurve(const LabRun& run, int worker)
{
    // A LabRun keeps no score curve per worker, so this one is rebuilt from evenly spaced moments of the run.
    constexpr int kPoints = 240;
    SeriesBuffer curve;
    if (!run.hasStarted()) {
        return curve;
    }
    for (int i = 0; i <= kPoints; ++i) {
        const LabMoment moment = i < kPoints ? run.momentAt(run.latest().status.timeS * i / kPoints) : run.latest();
        if (!moment.scored) {
            continue;
        }
        const Record& record = *moment.scored;
        const bool isNewEvaluation = curve.isEmpty() || record.metrics.timeS > curve.at(curve.size() - 1).x();
        if (isNewEvaluation) {
            curve.append(record.metrics.timeS, accuracyPercentOf(record, worker));
        }
    }
    return curve;
}

/// Adds one curve per factory, because their mean would hide what a partition does to each.
void addFactoryCurves(report::LineFigure& figure, const LabRun& run)
{
    for (int worker = 0; worker < run.scenario.workers.count; ++worker) {
        addNamedCurve(figure, workerCurve(run, worker), RunTexts::replicaTitle(run.scenario, worker),
                      {run.color.role, worker});
    }
}

/// Returns the time that \p run needed to reach the target accuracy, or infinity.
double raceFinishS(const LabRun& run)
{
    const std::optional<Transfer> needed = run.toTarget();
    return needed ? needed->seconds : HUGE_VAL;
}

}  // namespace

DemoPage::DemoPage(DatasetLoader& loader, const ScenarioDocument& scenario, const DemoRaces& races, QWidget* parent)
    : QFrame(parent),
      m_demo(loader, scenario, races),
      m_headline(new QLabel),
      m_explanation(new QLabel),
      m_liveTitle(new QLabel),
      m_chartTitle(new QLabel),
      m_raceCounts(new QLabel),
      m_conditions(new QLabel),
      m_scenes(new QButtonGroup(this)),
      m_views(new QStackedWidget),
      m_subjects(new QStackedWidget),
      m_maps{new WorkerMap(m_demo.lab(DemoRun::alone)), new WorkerMap(m_demo.lab(DemoRun::together)),
             new WorkerMap(m_demo.lab(DemoRun::broken))},
      m_cards{new RaceCard, new RaceCard},
      m_chart(new TimeChart(tr("Correct answers over time"), kDemoLabelWidth, kDemoMagnification)),
      m_result(new DemoResultView(m_demo))
{
    setRole(this, "sheet");
    setRole(m_explanation, "muted");
    setRole(m_conditions, "muted");
    m_raceCounts->setWordWrap(true);
    m_conditions->setWordWrap(true);
    for (QLabel* text : {m_headline, m_explanation, m_liveTitle, m_chartTitle}) {
        text->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    }
    m_views->addWidget(new ProblemView(m_demo.lab(DemoRun::alone)));
    m_views->addWidget(makeRunView());
    m_views->addWidget(m_result);
    for (QPushButton* button : m_views->findChildren<QPushButton*>()) {
        // A click must not give the button the focus, which would move on to Leave when the button is hidden.
        button->setFocusPolicy(Qt::TabFocus);
    }
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(44, 22, 44, 14);
    column->setSpacing(0);
    column->addLayout(makeHeading());
    column->addWidget(m_views, 1);
    column->addSpacing(14);
    column->addLayout(makeFooter());

    addShortcuts();
    connect(m_result, &DemoResultView::ownDataRequested, this, &DemoPage::ownDataRequested);
    connect(m_result, &DemoResultView::raceRequested, this, [this] { m_demo.goTo(DemoScene::race); });
    connect(&m_demo, &DemoSession::changed, this, &DemoPage::showScene);
    connect(&m_demo, &DemoSession::failed, this, &DemoPage::failed);
    connect(&ThemeStore::instance(), &ThemeStore::changed, this, &DemoPage::applyTheme);
    connect(&m_refreshTimer, &QTimer::timeout, this, &DemoPage::refreshFromRuns);
    m_refreshTimer.start(kDemoRefreshMs);
    applyTheme();
}

DemoPage::~DemoPage()
{
    delete m_views;  // The views refer to the session, which the base class would outlive.
}

void DemoPage::addShortcuts()
{
    const auto addSceneKey = [this](Qt::Key key, int scenes) {
        auto* shortcut = new QShortcut(key, this);
        shortcut->setAutoRepeat(false);
        connect(shortcut, &QShortcut::activated, this, [this, scenes] { advance(scenes); });
    };
    // Presentation remotes send the page keys or the arrows.
    for (const Qt::Key key : {Qt::Key_Space, Qt::Key_PageDown, Qt::Key_Right}) {
        addSceneKey(key, 1);
    }
    for (const Qt::Key key : {Qt::Key_PageUp, Qt::Key_Left}) {
        addSceneKey(key, -1);
    }
    connect(new QShortcut(Qt::Key_Escape, this), &QShortcut::activated, this, &DemoPage::left);
}

QLayout* DemoPage::makeHeading()
{
    auto* synthetic = new QLabel(tr("Synthetic images"));
    setRole(synthetic, "badge");
    auto* heading = new QGridLayout;
    heading->setContentsMargins(0, 0, 0, 14);
    heading->setSpacing(0);
    heading->setColumnStretch(0, 1);
    heading->addWidget(m_headline, 0, 0);
    heading->addWidget(synthetic, 0, 1, Qt::AlignVCenter);
    heading->addWidget(m_explanation, 1, 0, 1, 2);
    return heading;
}

QWidget* DemoPage::makeRunView()
{
    for (WorkerMap* map : m_maps) {
        map->setFocusPolicy(Qt::NoFocus);
        m_subjects->addWidget(map);
    }
    auto* race = new QWidget;
    m_subjects->addWidget(race);
    auto* cards = new QVBoxLayout(race);
    cards->setContentsMargins({});
    cards->setSpacing(8);
    cards->addWidget(m_liveTitle);
    for (RaceCard* card : m_cards) {
        cards->addWidget(card, 1);
    }
    m_network = new QPushButton;
    m_again = new QPushButton(tr("Run again"));
    connect(m_network, &QPushButton::clicked, this, [this] { m_demo.setLoss(!m_demo.hasLoss()); });
    connect(m_again, &QPushButton::clicked, &m_demo, &DemoSession::runAgain);
    connect(new QShortcut(Qt::Key_N, m_network), &QShortcut::activated, m_network, &QPushButton::click);
    connect(new QShortcut(Qt::Key_R, m_again), &QShortcut::activated, m_again, &QPushButton::click);
    m_chart->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Ignored);
    m_chart->setFocusPolicy(Qt::NoFocus);
    addImageActions(*m_chart);
    m_disconnect = makeFaultButton(LabFault::disconnect, kDemoCutWorker);
    m_crash = makeFaultButton(LabFault::crash, kStoppedFactory);
    auto* buttons = new QHBoxLayout;
    buttons->setSpacing(12);
    for (QPushButton* button : {m_network, m_disconnect, m_crash, m_again}) {
        buttons->addWidget(button);
    }
    auto* right = new QVBoxLayout;
    right->addWidget(m_chartTitle);
    right->addWidget(m_chart, 1);
    right->addWidget(m_raceCounts);
    right->addWidget(m_conditions);
    right->addLayout(buttons);
    auto* view = new QWidget;
    auto* row = new QHBoxLayout(view);
    row->setContentsMargins({});
    row->setSpacing(28);
    row->addWidget(m_subjects, 1);
    row->addLayout(right, 1);
    return view;
}

QPushButton* DemoPage::makeFaultButton(LabFault fault, int worker)
{
    auto* button = new QPushButton;
    const auto toggle = [this, fault, worker] { toggleFault(fault, worker); };
    connect(button, &QPushButton::clicked, this, toggle);
    // Space belongs to the scenes, so the keyboard reaches the button with the factory's letter.
    connect(new QShortcut(Qt::Key(Qt::Key_A + worker), button), &QShortcut::activated, this, toggle);
    return button;
}

void DemoPage::toggleFault(LabFault fault, int worker)
{
    LabSession& lab = m_demo.shownLab();
    const LabRunPtr run = lab.runInProgress();
    if (!run) {
        return;
    }
    if (isAffected(run->latest().status, fault, worker)) {
        endFault(lab.control(), fault, worker);
    } else {
        injectFault(lab.control(), fault, {worker});
    }
}

QLayout* DemoPage::makeFooter()
{
    auto* leave = new QPushButton(tr("Leave"));
    m_next = new QPushButton(tr("Next (Space)"));
    setRole(m_next, "primary");
    leave->setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Minimum);
    connect(leave, &QPushButton::clicked, this, &DemoPage::left);
    m_back = new QPushButton(tr("Back"));
    m_back->setSizePolicy(leave->sizePolicy());
    connect(m_back, &QPushButton::clicked, this, [this] { advance(-1); });
    connect(m_next, &QPushButton::clicked, this, [this] { advance(1); });
    connect(m_scenes, &QButtonGroup::idClicked, this, [this](int scene) { m_demo.goTo(DemoScene(scene)); });
    auto* row = new QHBoxLayout;
    row->setSpacing(10);
    for (const QString& name : {tr("The problem"), tr("Alone"), tr("Together"), tr("Break it"), tr("The result"),
                                tr("Why gossip"), tr("Race (optional)")}) {
        const int index = int(m_scenes->buttons().size());
        auto* tab = new QPushButton(QStringLiteral("%1 %2").arg(index + 1).arg(name));
        setRole(tab, "pageTab");
        tab->setCheckable(true);
        tab->setFocusPolicy(Qt::NoFocus);
        tab->setShortcut(Qt::Key_1 + index);
        m_scenes->addButton(tab, index);
        row->addWidget(tab);
    }
    row->addStretch();
    row->addWidget(leave);
    row->addWidget(m_back);
    row->addWidget(m_next);
    return row;
}

/// Goes forward by a number of scenes, or back if it is negative. It never leads into the optional race.
void DemoPage::advance(int scenes)
{
    const int next = int(m_demo.scene()) + scenes;
    if (next >= 0 && next <= int(DemoScene::why)) {
        m_demo.goTo(DemoScene(next));
    }
}

void DemoPage::applyTheme()
{
    m_explanation->setFont(uiFont(19));
    m_liveTitle->setFont(uiFont(18, true));
    m_chartTitle->setFont(uiFont(18, true));
    m_raceCounts->setFont(uiFont(16));
    m_conditions->setFont(uiFont(14));
    for (QPushButton* button : m_views->findChildren<QPushButton*>()) {
        button->setFont(uiFont(16, true));
        button->setMinimumHeight(Px(46).rounded());
    }
    showScene();
}

/// Shows the whole scene, including what stays the same until DemoSession::changed().
void DemoPage::showScene()
{
    const DemoScene scene = m_demo.scene();
    m_views->setCurrentIndex(viewOfScene(scene));
    // The maps are in the order of their scenes, and the race's cards follow them.
    m_subjects->setCurrentIndex(std::min(int(scene) - int(DemoScene::alone), int(m_maps.size())));
    m_raceCounts->setVisible(scene == DemoScene::race);
    m_conditions->setVisible(scene == DemoScene::race);
    m_network->setVisible(scene == DemoScene::race);
    m_crash->setVisible(scene == DemoScene::breakIt);
    m_disconnect->setVisible(scene >= DemoScene::breakIt);
    m_again->setVisible(scene >= DemoScene::breakIt);
    m_scenes->button(int(scene))->setChecked(true);
    m_back->setEnabled(scene != DemoScene::problem);
    m_next->setEnabled(scene < DemoScene::why);

    const SceneTexts texts = sceneTexts();
    m_headline->setFont(uiFont(scene == DemoScene::race ? 22 : 32, true));  // That of the race names the network too.
    m_headline->setText(texts.headline);
    m_explanation->setText(texts.explanation);
    m_result->refresh();
    m_chart->setZoom(std::nullopt);
    m_chart->setLabelsBeside(scene == DemoScene::race);
    if (scene == DemoScene::race) {
        showMeasuredRaces();
    } else {
        m_chartTitle->setText(tr("Correct answers"));
    }
    refreshFromRuns();
}

void DemoPage::showMeasuredRaces()
{
    report::LineFigure figure = report::measuredRacesFigure(m_demo.races());
    m_chartTitle->setText(engineText(figure.title));
    m_chart->setFigure(std::move(figure));
    m_raceCounts->setText(engineText(report::raceWinCounts(m_demo.races())));
    m_conditions->setText(engineText(report::raceConditions(m_demo.races())));
    m_network->setText(m_demo.hasLoss() ? tr("Without loss") : tr("With loss"));
}

/// Updates what changes while the runs go on.
void DemoPage::refreshFromRuns()
{
    const DemoScene scene = m_demo.scene();
    if (scene == DemoScene::result && !m_demo.ending()) {
        m_explanation->setText(sceneTexts().explanation);
    }
    if (viewOfScene(scene) != kRunView) {
        return;
    }
    refreshFaultButtons();
    if (scene == DemoScene::race) {
        m_liveTitle->setText(liveRaceSentence());
        const std::vector<LabRunPtr> runs = m_demo.shownLab().history().shownRuns();
        for (std::size_t i = 0; i < runs.size(); ++i) {
            m_cards[i]->showRun(runs[i]);
        }
        return;
    }
    for (WorkerMap* map : m_maps) {
        map->refresh();
    }
    m_chart->setFigure(trainingFigure());
    if (scene == DemoScene::breakIt) {
        m_explanation->setText(faultSentence());
    }
}

void DemoPage::refreshFaultButtons()
{
    const LabSession& lab = m_demo.shownLab();
    const LabRunPtr run = lab.runInProgress();
    const auto name = [&lab](int worker) { return RunTexts::replicaTitle(lab.shownScenario(), worker); };
    const bool isCut = run && isAffected(run->latest().status, LabFault::disconnect, kDemoCutWorker);
    const bool isDown = run && isAffected(run->latest().status, LabFault::crash, kStoppedFactory);
    const QString linkAction = isCut ? tr("Reconnect %1") : tr("Cut the link to %1");
    const QString pcAction = isDown ? tr("Restart the PC of %1") : tr("Stop the PC of %1");
    m_disconnect->setText(linkAction.arg(name(kDemoCutWorker)));
    m_crash->setText(pcAction.arg(name(kStoppedFactory)));
    m_disconnect->setEnabled(run != nullptr);
    m_crash->setEnabled(run != nullptr);
}

QString DemoPage::faultSentence()
{
    const LabRunPtr& run = m_demo.lab(DemoRun::broken).history().selected();
    if (!run || run->interventions().empty()) {
        return tr("The factories start again, and one of them will lose its link.");
    }
    const bool isSomeoneMissing = hasFaults(run->latest().status);
    const std::optional<QPointF> lowest = run->curves().lowestScore.newest();
    if (run->summary && lowest) {
        const QString sentence =
            isSomeoneMissing ? tr("Not all came back. The weakest running factory ends with %1 correct answers.")
                             : tr("All are back. The weakest factory ends with %1 correct answers.");
        return sentence.arg(percentText(lowest->y() / 100.0, 0));
    }
    if (isSomeoneMissing) {
        return tr("No factory waits, but while they are apart, they can forget each other’s defects.");
    }
    return tr("All are back, and learn from each other again.");
}

QString DemoPage::liveRaceSentence()
{
    const std::vector<LabRunPtr>& runs = m_demo.shownLab().history().runs();
    if (runs.size() < 2) {
        return {};
    }
    // Each start loads the scenario anew, so the history holds only the two runs of this race.
    const LabRun& gossipRun = *runs[0];
    const LabRun& rivalRun = *runs[1];
    const auto hasMissed = [](const LabRunPtr& run) { return run->summary && !run->toTarget(); };
    if (std::ranges::all_of(runs, hasMissed)) {
        return tr("Live: neither reached the target in this race.");
    }
    if (!gossipRun.interventions().empty()) {
        return tr("Live: during a cut, Factory B works alone on both sides.");
    }
    const auto hasFinished = [](const LabRunPtr& run) { return run->toTarget() || run->summary; };
    if (!std::ranges::all_of(runs, hasFinished)) {
        if (gossipRun.scenario.seed == m_demo.races().typicalRace.scenario().seed) {
            return tr("Live: a typical one of the measured races.");
        }
        return tr("Live: a race with a fresh seed, which gossip may lose.");
    }
    if (raceFinishS(gossipRun) < raceFinishS(rivalRun)) {
        return tr("Live: gossip won this race. Another may go the other way.");
    }
    if (raceFinishS(gossipRun) > raceFinishS(rivalRun)) {
        return tr("Live: gossip lost this race. Another may go the other way.");
    }
    return tr("Live: this race was a tie.");
}

DemoPage::SceneTexts DemoPage::aloneTexts() const
{
    if (const std::optional<DemoOutcome>& outcome = m_demo.outcome(DemoRun::alone)) {
        return {tr("Alone, the factories miss %1 of the defects.").arg(compactPercentText(outcome->missed)),
                tr("A red cross is a wrong answer: a missed defect, or a defect of the wrong kind.")};
    }
    return {tr("Alone, each factory learns only from its own images."),
            tr("Three models are training on this PC right now. A red cross is a wrong answer.")};
}

DemoPage::SceneTexts DemoPage::togetherTexts() const
{
    const QString explanation = engineText(report::howGossipWorks());
    if (const std::optional<DemoOutcome>& outcome = m_demo.outcome(DemoRun::together)) {
        return {tr("With gossip, they miss %1 of the defects.").arg(compactPercentText(outcome->missed)), explanation};
    }
    return {tr("With gossip, the factories learn from each other."), explanation};
}

DemoPage::SceneTexts DemoPage::sceneTexts()
{
    switch (m_demo.scene()) {
    case DemoScene::problem:
        return {tr("Each factory has seen only its own kinds of defect."),
                tr("Next month, any kind may turn up anywhere. The images may not leave their factory.")};
    case DemoScene::alone:
        return aloneTexts();
    case DemoScene::together:
        return togetherTexts();
    case DemoScene::breakIt:
        return {tr("What happens when a link or a PC fails?"), faultSentence()};
    case DemoScene::why:
        return {tr("Gossip keeps going when something fails, but has its limits."), {}};
    case DemoScene::race:
        return {engineText(report::raceHeadline(m_demo.races())), engineText(report::raceCause(m_demo.races()))};
    case DemoScene::result:
        break;
    }
    if (const std::optional<report::DemoEnding> ending = m_demo.ending()) {
        return {engineText(ending->headline), engineText(ending->explanation)};
    }
    const LabRunPtr& run = m_demo.lab(DemoRun::together).history().selected();
    const double done = run ? double(run->latest().status.steps) / kDemoSteps : 0.0;
    return {tr("The factories are still training…"), percentText(done, 0)};
}

/// Returns the accuracy over time of the runs that the current scene is about.
report::LineFigure DemoPage::trainingFigure()
{
    const DemoScene scene = m_demo.scene();
    const LabRunPtr& shown = m_demo.shownLab().history().selected();
    const LabRunPtr& local = m_demo.lab(DemoRun::alone).history().selected();
    report::LineFigure figure = liveFigure(shown);
    if (local && scene < DemoScene::breakIt) {
        addNamedCurve(figure, local->curves().score, tr("Alone"), report::ColorRole::localOnly);
    }
    if (shown && scene == DemoScene::together) {
        addNamedCurve(figure, shown->curves().score, tr("Gossip"), report::ColorRole::gossip);
    }
    if (shown && scene == DemoScene::breakIt) {
        addFactoryCurves(figure, *shown);
    }
    return figure;
}

}  // namespace gossip::ui
