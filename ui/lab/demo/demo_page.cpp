// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/lab/demo/demo_page.h"

#include "ui/common/display_text.h"
#include "ui/common/engine_text.h"
#include "ui/common/label_and_panel.h"
#include "ui/common/theme/role.h"
#include "ui/common/theme/theme.h"
#include "ui/lab/charts/chart_contents.h"
#include "ui/lab/charts/time_chart.h"
#include "ui/lab/charts/timeline.h"
#include "ui/lab/demo/demo_views.h"
#include "ui/lab/demo/problem_view.h"
#include "ui/lab/map/worker_map.h"
#include "ui/lab/session/lab_faults.h"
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
constexpr int kDemoLabelWidth = 125;
constexpr double kDemoLineWidth = 1.8;

/// Returns a figure without lines, with room for the time and the faults of \p run, which may be null.
report::LineFigure liveFigure(const LabRunPtr& run)
{
    constexpr double kShortestAxisS = 30.0;
    report::LineFigure figure = ChartContents::timeFigure(
        std::max(kShortestAxisS, run ? ChartContents::axisEndAfter(run->latest().status.timeS) : 0.0),
        run ? RunTexts::marks(*run) : std::vector<RunMark>());
    figure.y.maximum = 100.0;
    return figure;
}

/// Adds \p curve, named with its latest value. A curve that has ended in a gap gets no name.
void addNamedCurve(report::LineFigure& figure, const SeriesBuffer& curve, const QString& name, report::ColorRole color)
{
    const std::optional<QPointF> now = curve.newest();
    const LocalizedText label = now ? literalText(name + u' ' + percentText(now->y() / 100.0, 0)) : LocalizedText();
    ChartContents::addCurve(figure, curve, {label, color, {}, {}, kDemoLineWidth});
}

/// Returns the accuracy of one worker in percent, with a gap while its PC is off.
SeriesBuffer workerCurve(const LabRun& run, int worker)
{
    constexpr int kPoints = 240;
    SeriesBuffer curve;
    for (int i = 0; run.hasStarted() && i <= kPoints; ++i) {
        const LabMoment& moment = i < kPoints ? run.momentAt(run.latest().status.timeS * i / kPoints) : run.latest();
        if (moment.scored && (curve.isEmpty() || moment.scored->metrics.timeS > curve.at(curve.size() - 1).x())) {
            const auto row = std::ranges::find(moment.scored->workers, worker, &WorkerRow::worker);
            curve.append(moment.scored->metrics.timeS,
                         row == moment.scored->workers.end() ? NAN : 100.0 * row->testAccuracy.value_or(NAN));
        }
    }
    return curve;
}

}  // namespace

DemoPage::DemoPage(DatasetLoader& loader, const ScenarioDocument& scenario, const DemoRaces& races, QWidget* parent)
    : QFrame(parent),
      m_demo(loader, scenario, races),
      m_headline(new QLabel),
      m_explanation(new QLabel),
      m_liveTitle(new QLabel),
      m_chartTitle(new QLabel),
      m_tally(new QLabel),
      m_conditions(new QLabel),
      m_scenes(new QButtonGroup(this)),
      m_views(new QStackedWidget),
      m_subjects(new QStackedWidget),
      m_maps{new WorkerMap(m_demo.lab(DemoRun::alone)), new WorkerMap(m_demo.lab(DemoRun::together)),
             new WorkerMap(m_demo.lab(DemoRun::broken))},
      m_cards{new RaceCard, new RaceCard},
      m_chart(new TimeChart(tr("Correct answers over time"), kDemoLabelWidth, kDemoMagnification)),
      m_timeline(new Timeline(Timeline::Size::large)),
      m_result(new DemoResultView(m_demo))
{
    setRole(this, "sheet");
    setRole(m_explanation, "muted");
    setRole(m_conditions, "muted");
    m_tally->setWordWrap(true);
    m_conditions->setWordWrap(true);
    auto* synthetic = new QLabel(tr("Synthetic images"));
    setRole(synthetic, "badge");
    for (QLabel* text : {m_headline, m_explanation, m_liveTitle, m_chartTitle}) {
        text->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    }
    auto* heading = new QGridLayout;
    heading->setContentsMargins(0, 0, 0, 14);
    heading->setSpacing(0);
    heading->setColumnStretch(0, 1);
    heading->addWidget(m_headline, 0, 0);
    heading->addWidget(synthetic, 0, 1, Qt::AlignVCenter);
    heading->addWidget(m_explanation, 1, 0, 1, 2);
    m_views->addWidget(new ProblemView(m_demo.lab(DemoRun::alone)));
    m_views->addWidget(makeRunView());
    m_views->addWidget(m_result);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(44, 22, 44, 14);
    column->setSpacing(0);
    column->addLayout(heading);
    column->addWidget(m_views, 1);
    column->addSpacing(14);
    column->addLayout(makeFooter());

    // Presentation remotes send the page keys or the arrows.
    for (const Qt::Key key : {Qt::Key_Space, Qt::Key_PageDown, Qt::Key_Right, Qt::Key_PageUp, Qt::Key_Left}) {
        auto* shortcut = new QShortcut(key, this);
        shortcut->setAutoRepeat(false);
        connect(shortcut, &QShortcut::activated, this,
                [this, key] { turn(key == Qt::Key_PageUp || key == Qt::Key_Left ? -1 : 1); });
    }
    connect(new QShortcut(Qt::Key_Escape, this), &QShortcut::activated, this, &DemoPage::left);
    connect(m_result, &DemoResultView::ownDataRequested, this, &DemoPage::ownDataRequested);
    connect(m_result, &DemoResultView::otherPcsRequested, this, &DemoPage::otherPcsRequested);
    connect(&m_demo, &DemoSession::changed, this, &DemoPage::refresh);
    connect(&m_demo, &DemoSession::failed, this, &DemoPage::failed);
    connect(&ThemeStore::instance(), &ThemeStore::changed, this, &DemoPage::refresh);
    connect(&m_refreshTimer, &QTimer::timeout, this, &DemoPage::refresh);
    m_refreshTimer.start(kDemoRefreshMs);
    refresh();
}

DemoPage::~DemoPage()
{
    delete m_views;  // The views refer to the session, which the base class would outlive.
}

QWidget* DemoPage::makeRunView()
{
    for (WorkerMap* map : m_maps) {
        map->setFocusPolicy(Qt::NoFocus);
        m_subjects->addWidget(map);
    }
    auto* cards = new QVBoxLayout(m_subjects->widget(m_subjects->addWidget(new QWidget)));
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
    right->addWidget(m_tally);
    right->addWidget(m_conditions);
    right->addWidget(m_timeline);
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
    const auto toggle = [this, fault, worker] {
        const LabRunPtr run = m_demo.shownLab().runInProgress();
        if (run && isAffected(run->latest().status, fault, worker)) {
            endFault(m_demo.shownLab().control(), fault, worker);
        } else if (run) {
            injectFault(m_demo.shownLab().control(), fault, {worker});
        }
    };
    connect(button, &QPushButton::clicked, this, toggle);
    // Space belongs to the scenes, so the keyboard reaches the button with the factory's letter.
    connect(new QShortcut(Qt::Key(Qt::Key_A + worker), button), &QShortcut::activated, this, toggle);
    return button;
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
    connect(m_back, &QPushButton::clicked, this, [this] { turn(-1); });
    connect(m_next, &QPushButton::clicked, this, [this] { turn(1); });
    connect(m_scenes, &QButtonGroup::idClicked, this, [this](int scene) { m_demo.goTo(DemoScene(scene)); });
    auto* row = new QHBoxLayout;
    row->setSpacing(10);
    for (const QString& name :
         {tr("The problem"), tr("Alone"), tr("Together"), tr("Break it"), tr("Race"), tr("The result")}) {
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

void DemoPage::turn(int scenes)
{
    m_demo.goTo(DemoScene(std::clamp(int(m_demo.scene()) + scenes, 0, int(DemoScene::result))));
}

void DemoPage::refresh()
{
    const DemoScene scene = m_demo.scene();
    m_views->setCurrentIndex(scene == DemoScene::problem ? 0 : scene == DemoScene::result ? 2 : 1);
    m_subjects->setCurrentIndex(int(scene) - int(DemoScene::alone));
    for (WorkerMap* map : m_maps) {
        map->refresh();
    }
    const std::vector<LabRunPtr> runs = m_demo.shownLab().shownRuns();
    for (std::size_t i = 0; scene == DemoScene::race && i < runs.size(); ++i) {
        m_cards[i]->showRun(runs[i]);
    }
    m_timeline->setRuns(runs);
    m_timeline->setVisible(scene == DemoScene::breakIt);
    m_tally->setVisible(scene == DemoScene::race);
    m_conditions->setVisible(scene == DemoScene::race);
    m_result->refresh();
    refreshTexts();
    refreshChart();
    refreshButtons();
}

void DemoPage::refreshButtons()
{
    const DemoScene scene = m_demo.scene();
    const LabSession& lab = m_demo.shownLab();
    const LabRunPtr run = lab.runInProgress();
    const auto name = [&lab](int worker) { return RunTexts::replicaTitle(lab.shownScenario(), worker); };
    const bool isCut = run && isAffected(run->latest().status, LabFault::disconnect, kDemoCutWorker);
    const bool isDown = run && isAffected(run->latest().status, LabFault::crash, kStoppedFactory);
    m_disconnect->setText((isCut ? tr("Reconnect %1") : tr("Cut the link to %1")).arg(name(kDemoCutWorker)));
    m_crash->setText((isDown ? tr("Restart the PC of %1") : tr("Stop the PC of %1")).arg(name(kStoppedFactory)));
    m_network->setText(m_demo.hasLoss() ? tr("Without loss") : tr("With loss"));
    for (QPushButton* button : m_views->findChildren<QPushButton*>()) {
        button->setFocusPolicy(Qt::TabFocus);  // After a click, it would pass the focus on to Close when it is hidden.
        button->setFont(uiFont(16, true));
        button->setMinimumHeight(Px(46).rounded());
    }
    m_network->setVisible(scene == DemoScene::race);
    m_crash->setVisible(scene == DemoScene::breakIt);
    m_disconnect->setVisible(scene >= DemoScene::breakIt);
    m_again->setVisible(scene >= DemoScene::breakIt);
    m_disconnect->setEnabled(run != nullptr);
    m_crash->setEnabled(run != nullptr);
    m_scenes->button(int(scene))->setChecked(true);
    m_back->setEnabled(scene != DemoScene::problem);
    m_next->setEnabled(scene != DemoScene::result);
}

QString DemoPage::faultSentence()
{
    const LabRunPtr& run = m_demo.lab(DemoRun::broken).selected();
    if (!run || run->faults().empty()) {
        return tr("One of them is about to lose its link.");
    }
    return hasFaults(run->latest().status)
               ? tr("No factory waits: each block below is one step. But they cannot share what the missing one knows.")
               : tr("All are back, and catch up on what the others have learned.");
}

QString DemoPage::liveRaceSentence()
{
    const std::vector<LabRunPtr>& runs = m_demo.shownLab().runs();
    if (runs.size() < 2) {
        return {};
    }
    if (!runs[0]->faults().empty()) {
        return tr("Live: during a cut, Factory B works alone on both sides.");
    }
    if (!std::ranges::all_of(runs, [](const LabRunPtr& run) { return run->toTarget() || run->summary; })) {
        return runs[0]->scenario.seed == m_demo.races().typicalRace.scenario().seed
                   ? tr("Live: a typical one of the measured races.")
                   : tr("Live: a race with a fresh seed, which gossip may lose.");
    }
    const auto timeS = [&runs](std::size_t i) { return runs[i]->toTarget() ? runs[i]->toTarget()->seconds : HUGE_VAL; };
    return timeS(0) < timeS(1)   ? tr("Live: gossip won this race. Another may go the other way.")
           : timeS(0) > timeS(1) ? tr("Live: gossip lost this race. Another may go the other way.")
                                 : tr("Live: this race was a tie.");
}

void DemoPage::refreshTexts()
{
    const report::DemoSummary summary = m_demo.summary();
    const std::pair<QString, QString> all[] = {
        {tr("Each factory has seen only its own kinds of defect."),
         tr("Next month, any kind may turn up anywhere. The images may not leave their factory.")},
        {tr("Alone, each factory misses the defects that it has never seen."),
         m_demo.errors(DemoRun::alone)
             ? tr("More training would not help. The scores count many images; the cards show five examples.")
             : tr("Three models are training on this PC right now. A red cross is a wrong answer.")},
        {tr("Together, each factory recognizes defects that it has never seen."),
         tr("They start again with update gossip: each tells all others what it has just learned. There is no "
            "server.")},
        {tr("A new start: a broken link sets them back, but they go on and catch up."), faultSentence()},
        {engineText(report::raceHeadline(m_demo.races())), engineText(report::raceCause(m_demo.races()))},
        {engineText(summary.headline), engineText(summary.explanation)}};
    m_headline->setText(all[std::size_t(m_demo.scene())].first);
    m_explanation->setText(all[std::size_t(m_demo.scene())].second);
    m_liveTitle->setText(liveRaceSentence());
    m_tally->setText(engineText(report::raceTally(m_demo.races())));
    m_conditions->setText(engineText(report::raceConditions(m_demo.races())));
    m_headline->setFont(uiFont(32, true));
    m_explanation->setFont(uiFont(19));
    m_liveTitle->setFont(uiFont(18, true));
    m_chartTitle->setFont(uiFont(18, true));
    m_tally->setFont(uiFont(16));
    m_conditions->setFont(uiFont(14));
}

void DemoPage::refreshChart()
{
    const DemoScene scene = m_demo.scene();
    const LabRunPtr& shown = m_demo.shownLab().selected();
    report::LineFigure figure =
        scene >= DemoScene::race ? report::measuredRacesFigure(m_demo.races()) : liveFigure(shown);
    if (const LabRunPtr& alone = m_demo.lab(DemoRun::alone).selected(); alone && scene < DemoScene::breakIt) {
        addNamedCurve(figure, alone->curves().score, tr("Alone"), report::ColorRole::resting);
    }
    if (shown && scene == DemoScene::together) {
        addNamedCurve(figure, shown->curves().score, tr("Gossip"), report::ColorRole::gossip);
    }
    // The mean would hide what a cut does to each factory.
    constexpr std::array kColors{report::ColorRole::gossip, report::ColorRole::cut, report::ColorRole::running};
    for (int worker = 0; shown && scene == DemoScene::breakIt && worker < shown->scenario.workers.count; ++worker) {
        addNamedCurve(figure, workerCurve(*shown, worker), RunTexts::replicaTitle(shown->scenario, worker),
                      kColors[std::size_t(worker) % kColors.size()]);
    }
    m_chartTitle->setText(scene >= DemoScene::race ? engineText(figure.title) : tr("Correct answers [%]"));
    m_chart->setLabelsBeside(scene >= DemoScene::race);
    m_chart->setFigure(std::move(figure));
}

}  // namespace gossip::ui
