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
#include "ui/lab/session/examples.h"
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

namespace gossip::ui {

namespace {

using DemoScene = DemoSession::Scene;

constexpr int kDemoRefreshMs = 100;
constexpr int kDisconnectedFactory = 1;
constexpr int kStoppedFactory = 2;
constexpr double kDemoMagnification = 1.5;
constexpr int kDemoLabelWidth = 100;

}  // namespace

DemoPage::DemoPage(DatasetLoader& loader, QWidget* parent)
    : DemoPage(loader, bundledScenario(kDemoScenario).value_or(ScenarioDocument()), parent)
{}

DemoPage::DemoPage(DatasetLoader& loader, const ScenarioDocument& scenario, QWidget* parent)
    : QFrame(parent),
      m_demo(loader, scenario),
      m_headline(new QLabel),
      m_explanation(new QLabel),
      m_chartTitle(new QLabel(tr("Test images classified correctly [%]"))),
      m_scenes(new QButtonGroup(this)),
      m_views(new QStackedWidget),
      m_subjects(new QStackedWidget),
      m_maps{new WorkerMap(m_demo.lab(DemoRun::alone)), new WorkerMap(m_demo.lab(DemoRun::together))},
      m_cards{new RaceCard, new RaceCard},
      m_chart(new TimeChart(m_chartTitle->text(), kDemoLabelWidth, kDemoMagnification)),
      m_timeline(new Timeline(Timeline::Size::large)),
      m_result(new DemoResultView)
{
    setRole(this, "sheet");
    setRole(m_explanation, "muted");
    auto* synthetic = new QLabel(tr("Synthetic images"));
    setRole(synthetic, "badge");
    for (QLabel* text : {m_headline, m_explanation}) {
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
    cards->setSpacing(12);
    for (RaceCard* card : m_cards) {
        cards->addWidget(card, 1);
    }
    cards->addWidget(new QLabel(
        tr("A block is one step, and gray is waiting. The target counts once two tests in a row reach it.")));
    m_network = new QPushButton;
    m_again = new QPushButton(tr("Run again"));
    connect(m_network, &QPushButton::clicked, this, [this] {
        m_demo.startRace(m_demo.currentRace() == DemoRun::badRace ? DemoRun::goodRace : DemoRun::badRace);
    });
    connect(m_again, &QPushButton::clicked, this, [this] { m_demo.startRace(m_demo.currentRace()); });
    connect(new QShortcut(Qt::Key_N, m_network), &QShortcut::activated, m_network, &QPushButton::click);
    connect(new QShortcut(Qt::Key_R, m_again), &QShortcut::activated, m_again, &QPushButton::click);
    m_chart->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Ignored);
    m_chart->setFocusPolicy(Qt::NoFocus);
    m_disconnect = makeFaultButton(LabFault::disconnect, kDisconnectedFactory);
    m_crash = makeFaultButton(LabFault::crash, kStoppedFactory);
    auto* buttons = new QHBoxLayout;
    buttons->setSpacing(12);
    for (QPushButton* button : {m_network, m_disconnect, m_crash, m_again}) {
        buttons->addWidget(button);
    }
    auto* right = new QVBoxLayout;
    right->addWidget(m_chartTitle);
    right->addWidget(m_chart, 1);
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
        const LabRunPtr run = shownLab().runInProgress();
        if (run && isAffected(run->latest().status, fault, worker)) {
            endFault(shownLab().control(), fault, worker);
        } else if (run) {
            injectFault(shownLab().control(), fault, {worker});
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
    m_next = new QPushButton;
    setRole(m_next, "primary");
    leave->setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Minimum);
    connect(leave, &QPushButton::clicked, this, &DemoPage::left);
    m_back = new QPushButton(tr("Back"));
    m_back->setSizePolicy(leave->sizePolicy());
    connect(m_back, &QPushButton::clicked, this, [this] { turn(-1); });
    connect(m_next, &QPushButton::clicked, this,
            [this] { m_demo.scene() == DemoScene::result ? Q_EMIT ownDataRequested() : turn(1); });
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

LabSession& DemoPage::shownLab()
{
    const DemoScene scene = m_demo.scene();
    return m_demo.lab(scene <= DemoScene::alone ? DemoRun::alone
                      : scene < DemoScene::race ? DemoRun::together
                                                : m_demo.currentRace());
}

void DemoPage::refresh()
{
    const DemoScene scene = m_demo.scene();
    m_views->setCurrentIndex(scene == DemoScene::problem ? 0 : scene == DemoScene::result ? 2 : 1);
    m_subjects->setCurrentIndex(scene == DemoScene::alone ? 0 : scene == DemoScene::race ? 2 : 1);
    for (WorkerMap* map : m_maps) {
        map->refresh();
    }
    const std::vector<LabRunPtr> runs = shownLab().shownRuns();
    for (std::size_t i = 0; scene == DemoScene::race && i < runs.size(); ++i) {
        m_cards[i]->showRun(runs[i]);
    }
    m_timeline->setRuns(runs);
    m_timeline->setVisible(scene == DemoScene::breakIt);
    m_result->refresh(m_demo);
    refreshTexts();
    refreshChart();
    refreshButtons();
}

void DemoPage::refreshButtons()
{
    const DemoScene scene = m_demo.scene();
    const LabRunPtr run = shownLab().runInProgress();
    const auto name = [this](int worker) { return RunTexts::replicaTitle(shownLab().shownScenario(), worker); };
    const bool isCut = run && isAffected(run->latest().status, LabFault::disconnect, kDisconnectedFactory);
    const bool isDown = run && isAffected(run->latest().status, LabFault::crash, kStoppedFactory);
    m_disconnect->setText((isCut ? tr("Reconnect %1") : tr("Cut the link to %1")).arg(name(kDisconnectedFactory)));
    m_crash->setText((isDown ? tr("Restart the PC of %1") : tr("Stop the PC of %1")).arg(name(kStoppedFactory)));
    m_network->setText(m_demo.currentRace() == DemoRun::badRace ? tr("Good network") : tr("Bad network"));
    for (QPushButton* button : {m_network, m_disconnect, m_crash, m_again}) {
        const bool isFault = button == m_disconnect || button == m_crash;
        button->setFocusPolicy(Qt::TabFocus);  // After a click, it would pass the focus on to Close when it is hidden.
        button->setFont(uiFont(17, true));
        button->setMinimumHeight(Px(46).rounded());
        button->setVisible(scene == DemoScene::race ? button != m_crash : scene == DemoScene::breakIt && isFault);
        // The missed defects are counted before anything is broken.
        button->setEnabled(!isFault || (run && (scene == DemoScene::race || m_demo.errors(DemoRun::together))));
    }
    m_scenes->button(int(scene))->setChecked(true);
    m_back->setEnabled(scene != DemoScene::problem);
    m_next->setText(scene == DemoScene::result ? tr("Try your own images") : tr("Next (Space)"));
}

QString DemoPage::faultSentence()
{
    const LabRunPtr& run = m_demo.lab(DemoRun::together).selected();
    if (!run || run->faults().empty() || !run->latest().scored) {
        return m_demo.errors(DemoRun::together)
                   ? tr("Cut a link or stop a PC. Each block below the chart is one training step.")
                   : tr("The factories are still learning. In a moment, you can break something.");
    }
    const LabMoment& now = run->latest();
    QStringList scores;
    for (const WorkerRow& row : now.scored->workers) {
        if (row.testAccuracy) {
            scores << RunTexts::replicaTitle(run->scenario, row.worker) + u' ' + percentText(row.testAccuracy, 0);
        }
    }
    return hasFaults(now.status)
               ? tr("No factory waits. One that is cut off slowly forgets the others’ defects. %1")
                     .arg(scores.join(tr(" · ")))
               : tr("All are back, and exchange what they have learned. %1").arg(scores.join(tr(" · ")));
}

QString DemoPage::raceHeadline()
{
    const std::vector<LabRunPtr>& runs = m_demo.lab(m_demo.currentRace()).runs();
    if (runs.size() < 2 || !runs[0]->toTarget() || !runs[1]->toTarget()) {
        return tr("With gossip, no factory waits. Synchronously, all wait at every step.");
    }
    return tr("Gossip held %1 after %2, and synchronous training after %3.")
        .arg(compactPercentText(m_demo.target()), RunTexts::evaluationTime(*runs[0], runs[0]->toTarget()->seconds),
             RunTexts::evaluationTime(*runs[1], runs[1]->toTarget()->seconds));
}

void DemoPage::refreshTexts()
{
    const NetworkSpec& network = m_demo.lab(m_demo.currentRace()).settings().network;
    const std::pair<QString, QString> all[] = {
        {tr("Each factory has seen only its own kinds of defect."),
         tr("Next month, any kind may turn up anywhere. The images may not leave their factory.")},
        {tr("Alone, each factory misses the defects that it has never seen."),
         m_demo.errors(DemoRun::alone)
             ? tr("More training would not help. A red cross is a wrong answer.")
             : tr("Three models are training on this PC right now. A red cross is a wrong answer.")},
        {tr("Together, each factory recognizes defects that it has never seen."),
         tr("They start again with update gossip: each tells the others what it has just learned. There is no "
            "server.")},
        {tr("If a link or a PC fails, the others go on."), faultSentence()},
        {raceHeadline(), tr("The same images and PCs, in simulated time: %1 of delay, and %2 of the messages are lost.")
                             .arg(RunTexts::latency(network.latencyMs), compactPercentText(network.loss))},
        {tr("What gossip achieved in these runs"),
         tr("Every number was measured just now. Real images are harder, so try your own.")}};
    m_headline->setText(all[std::size_t(m_demo.scene())].first);
    m_explanation->setText(all[std::size_t(m_demo.scene())].second);
    m_headline->setFont(uiFont(32, true));
    m_explanation->setFont(uiFont(19));
    m_chartTitle->setFont(uiFont(18, true));
}

void DemoPage::refreshChart()
{
    constexpr double kShortestAxisS = 30.0;
    const LabRunPtr& shown = shownLab().selected();
    const bool isRace = m_demo.scene() >= DemoScene::race;
    const double endS = shown && !isRace
                            ? std::max(kShortestAxisS, ChartContents::axisEndAfter(shown->latest().status.timeS))
                            : kShortestAxisS;
    report::LineFigure figure =
        ChartContents::timeFigure(endS, shown ? RunTexts::marks(*shown) : std::vector<RunMark>());
    figure.y.maximum = 100.0;
    const auto add = [&figure](const LabRunPtr& run, const QString& name, report::ColorRole color) {
        if (const std::optional<QPointF> now = run ? run->curves().score.newest() : std::nullopt) {
            ChartContents::addCurve(figure, run->curves().score,
                                    {literalText(name + u' ' + percentText(now->y() / 100.0, 0)), color, {}, {}, 1.8});
        }
    };
    if (isRace) {
        figure.targetLine = {{}, 100.0 * shownLab().settings().effectiveTargetAccuracy()};
    } else {
        add(m_demo.lab(DemoRun::alone).selected(), tr("Alone"), report::ColorRole::resting);
    }
    for (const LabRunPtr& run : m_demo.scene() > DemoScene::alone ? shownLab().runs() : std::vector<LabRunPtr>()) {
        add(run, RaceCard::sideOf(*run), run->color);
        if (const std::optional<Transfer> held = run->toTarget(); held && isRace) {
            figure.lines.push_back(
                {{}, run->color, {{held->seconds, 0.0}, {held->seconds, figure.targetLine->at}}, {2, 2}});
        }
    }
    m_chart->setFigure(std::move(figure));
}

}  // namespace gossip::ui
