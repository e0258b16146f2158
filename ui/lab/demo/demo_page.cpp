// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/lab/demo/demo_page.h"

#include "engine/core/text/joined_texts.h"
#include "engine/report/report_format.h"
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
constexpr double kDemoMagnification = 1.5;
constexpr int kDemoLabelWidth = 130;
constexpr double kDemoLineWidth = 1.8;

/// The pages of DemoPage::m_views, in the order in which they are added.
enum DemoView { kProblemView, kRunView, kFailureView, kResultView };

DemoView viewOfScene(DemoScene scene)
{
    switch (scene) {
    case DemoScene::problem:
        return kProblemView;
    case DemoScene::breakIt:
        return kFailureView;
    case DemoScene::result:
    case DemoScene::why:
        return kResultView;
    default:
        return kRunView;
    }
}

/// Returns a figure without lines, with room for the time that \p runs have taken so far.
report::LineFigure liveFigure(const std::vector<LabRunPtr>& runs)
{
    double endS = 16.0;  // A run of kDemoSteps takes a little less.
    for (const LabRunPtr& run : runs) {
        endS = std::max(endS, run->latest().status.timeS);
    }
    report::LineFigure figure = ChartContents::timeFigure(endS, {});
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

/// Adds the curves of a race and its target.
void addRaceCurves(report::LineFigure& figure, const std::vector<LabRunPtr>& runs)
{
    for (const LabRunPtr& run : runs) {
        addNamedCurve(figure, run->curves().score, protocolText(run->scenario.protocol.id), run->color);
        const double target = run->scenario.effectiveTargetAccuracy();
        figure.targetLine = {report::targetAccuracyLabel(target), 100.0 * target};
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
      m_synthetic(new QLabel(tr("Synthetic images"))),
      m_liveTitle(new QLabel),
      m_chartTitle(new QLabel),
      m_scenes(new QButtonGroup(this)),
      m_views(new QStackedWidget),
      m_subjects(new QStackedWidget),
      m_maps{new WorkerMap(m_demo.lab(DemoRun::alone)), new WorkerMap(m_demo.lab(DemoRun::together))},
      m_failures{new FailureCard(m_demo.lab(DemoRun::serverFails), Camp::server),
                 new FailureCard(m_demo.lab(DemoRun::factoryFails), Camp::gossip)},
      m_cards{new RaceCard, new RaceCard},
      m_chart(new TimeChart(tr("Correct answers over time"), kDemoLabelWidth, kDemoMagnification)),
      m_result(new DemoResultView(m_demo))
{
    setRole(this, "sheet");
    setRole(m_explanation, "muted");
    for (QLabel* text : {m_headline, m_explanation, m_liveTitle, m_chartTitle}) {
        text->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    }
    m_explanation->setWordWrap(true);
    m_headline->setWordWrap(true);
    m_views->addWidget(new ProblemView(m_demo.lab(DemoRun::alone)));
    m_views->addWidget(makeRunView());
    m_views->addWidget(makeFailureView());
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
    setRole(m_synthetic, "badge");
    m_again = new QPushButton(tr("Run again"));
    m_again->setFocusPolicy(Qt::TabFocus);
    connect(m_again, &QPushButton::clicked, &m_demo, &DemoSession::runAgain);
    connect(new QShortcut(Qt::Key_R, m_again), &QShortcut::activated, m_again, &QPushButton::click);
    auto* heading = new QGridLayout;
    heading->setContentsMargins(0, 0, 0, 14);
    heading->setSpacing(0);
    heading->setColumnStretch(0, 1);
    heading->addWidget(m_headline, 0, 0);
    heading->addWidget(m_synthetic, 0, 1, Qt::AlignVCenter);
    heading->addWidget(m_explanation, 1, 0);
    heading->addWidget(m_again, 1, 1);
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
    m_chart->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Ignored);
    m_chart->setFocusPolicy(Qt::NoFocus);
    addImageActions(*m_chart);
    auto* right = new QVBoxLayout;
    right->addWidget(m_chartTitle);
    right->addWidget(m_chart, 1);
    auto* view = new QWidget;
    auto* row = new QHBoxLayout(view);
    row->setContentsMargins({});
    row->setSpacing(28);
    row->addWidget(m_subjects, 1);
    row->addLayout(right, 1);
    return view;
}

QWidget* DemoPage::makeFailureView()
{
    auto* view = new QWidget;
    auto* row = new QHBoxLayout(view);
    row->setContentsMargins({});
    row->setSpacing(28);
    for (FailureCard* card : m_failures) {
        row->addWidget(card, 1);
    }
    return view;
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
    m_liveTitle->setFont(uiFont(18, true));
    m_chartTitle->setFont(uiFont(18, true));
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
    m_synthetic->setVisible(scene < DemoScene::why);
    m_again->setVisible(scene == DemoScene::breakIt || scene == DemoScene::race);
    m_scenes->button(int(scene))->setChecked(true);
    m_back->setEnabled(scene != DemoScene::problem);
    m_next->setEnabled(scene < DemoScene::why);

    const SceneTexts texts = sceneTexts();
    // The texts about the races are longer.
    m_headline->setFont(uiFont(scene >= DemoScene::why ? 24 : 32, true));
    m_explanation->setFont(uiFont(scene >= DemoScene::why ? 17 : 19));
    m_headline->setText(texts.headline);
    m_explanation->setText(texts.explanation);
    m_result->refresh();
    m_chart->setZoom(std::nullopt);
    m_chartTitle->setText(tr("Correct answers"));
    refreshFromRuns();
}

/// Updates what changes while the runs go on.
void DemoPage::refreshFromRuns()
{
    const DemoScene scene = m_demo.scene();
    if (scene == DemoScene::result && !m_demo.ending()) {
        m_explanation->setText(sceneTexts().explanation);
    }
    if (scene == DemoScene::breakIt) {
        for (FailureCard* card : m_failures) {
            card->refresh();
        }
    }
    if (viewOfScene(scene) != kRunView) {
        return;
    }
    m_chart->setFigure(trainingFigure());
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
    const auto hasFinished = [](const LabRunPtr& run) { return run->toTarget() || run->summary; };
    if (!std::ranges::all_of(runs, hasFinished)) {
        if (gossipRun.scenario.seed == m_demo.typicalRace().scenario().seed) {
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

DemoPage::SceneTexts DemoPage::raceTexts() const
{
    const TroubleTable::Row& row = m_demo.racedRow();
    const report::Scoreboard::Entry name = report::whyGossip(m_demo.races()).table.rows[std::size_t(row.trouble)].name;
    const QString headline = engineText(LocalizedText{QT_TRANSLATE_NOOP("engine", "%1: %2"), {name.text, name.detail}});
    if (!m_demo.raceFailure().isEmpty()) {
        return {headline, m_demo.raceFailure()};
    }
    const auto meanOf = [](const TroubleTable::Cell& cell) { return fixedText(*cell.standing.timeToTargetS, 1); };
    return {headline, tr("In the mean of %1 races, gossip needed %2 s, and its best rival %3 s.")
                          .arg(QString::number(m_demo.races().seeds), meanOf(*row.of(Camp::gossip)),
                               meanOf(*row.bestRival(m_demo.races().table.quality)))};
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
        return {tr("What happens when one PC fails?"),
                tr("The server fails on the left, and a factory’s PC on the "
                   "right. Without their server, the factories share nothing new.")};
    case DemoScene::why: {
        const report::WhyGossip why = report::whyGossip(m_demo.races());
        return {engineText(why.headline),
                engineText(joinedTexts(QT_TRANSLATE_NOOP("engine", "%1 %2"), why.explanation))};
    }
    case DemoScene::race:
        return raceTexts();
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
    report::LineFigure figure = liveFigure(m_demo.shownLab().history().shownRuns());
    if (local && scene < DemoScene::breakIt) {
        addNamedCurve(figure, local->curves().score, tr("Alone"), report::ColorRole::localOnly);
    }
    if (shown && scene == DemoScene::together) {
        addNamedCurve(figure, shown->curves().score, tr("Gossip"), report::ColorRole::gossip);
    }
    if (scene == DemoScene::race) {
        addRaceCurves(figure, m_demo.shownLab().history().shownRuns());
    }
    return figure;
}

}  // namespace gossip::ui
