// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/lab/demo/demo_page.h"

#include "ui/common/display_text.h"
#include "ui/common/engine_text.h"
#include "ui/common/label_and_panel.h"
#include "ui/common/study/study_view.h"
#include "ui/common/theme/role.h"
#include "ui/common/theme/theme.h"
#include "ui/lab/charts/chart_contents.h"
#include "ui/lab/charts/time_chart.h"
#include "ui/lab/demo/problem_view.h"
#include "ui/lab/map/worker_map.h"
#include "ui/lab/session/examples.h"
#include "ui/lab/session/lab_faults.h"
#include "ui/lab/session/run_texts.h"

#include <QBoxLayout>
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
constexpr int kDoublePressMs = 600;
constexpr int kDisconnectedFactory = 1;
constexpr int kStoppedFactory = 2;
constexpr double kDemoMagnification = 1.5;
constexpr int kDemoLabelWidth = 84;

}  // namespace

DemoPage::DemoPage(DatasetLoader& loader, QWidget* parent) : DemoPage(loader, labExamples().front().scenario, parent) {}

DemoPage::DemoPage(DatasetLoader& loader, const Scenario& scenario, QWidget* parent)
    : QFrame(parent),
      m_demo(loader, scenario),
      m_heading(new QWidget),
      m_headline(new QLabel),
      m_explanation(new QLabel),
      m_chartTitle(new QLabel(tr("Test images classified correctly [%]"))),
      m_scenes(new QLabel),
      m_views(new QStackedWidget),
      m_map(new WorkerMap(m_demo.lab())),
      m_chart(new TimeChart(m_chartTitle->text(), kDemoLabelWidth, kDemoMagnification))
{
    setRole(this, "sheet");
    setRole(m_explanation, "muted");
    auto* synthetic = new QLabel(tr("Synthetic images"));
    setRole(synthetic, "badge");
    for (QLabel* text : {m_headline, m_explanation}) {
        text->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    }
    auto* heading = new QGridLayout(m_heading);
    heading->setContentsMargins(0, 0, 0, 14);
    heading->setSpacing(0);
    heading->setColumnStretch(0, 1);
    heading->addWidget(m_headline, 0, 0);
    heading->addWidget(synthetic, 0, 1, Qt::AlignVCenter);
    heading->addWidget(m_explanation, 1, 0, 1, 2);
    m_views->addWidget(new ProblemView(m_demo.lab()));
    m_views->addWidget(makeRunView());
    m_views->addWidget(makeResultView());
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(44, 22, 44, 14);
    column->setSpacing(0);
    column->addWidget(m_heading);
    column->addWidget(m_views, 1);
    column->addSpacing(14);
    column->addLayout(makeFooter());

    m_sinceKey.start();
    // Presentation remotes send Page Down or the right arrow.
    for (const Qt::Key key : {Qt::Key_Space, Qt::Key_PageDown, Qt::Key_Right}) {
        auto* shortcut = new QShortcut(key, this);
        shortcut->setAutoRepeat(false);
        connect(shortcut, &QShortcut::activated, this, [this] {
            if (m_sinceKey.restart() > kDoublePressMs) {  // There is no way back, so a double press counts once.
                m_demo.advance();
            }
        });
    }
    connect(new QShortcut(Qt::Key_Escape, this), &QShortcut::activated, this, &DemoPage::left);
    connect(&m_demo, &DemoSession::finished, this, &DemoPage::ownDataRequested);
    connect(&m_demo, &DemoSession::changed, this, &DemoPage::refreshResult);
    connect(&m_demo, &DemoSession::changed, this, &DemoPage::refresh);
    connect(&m_demo.lab().control(), &RunSession::failed, this, &DemoPage::failed);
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
    m_map->setFocusPolicy(Qt::NoFocus);
    m_chart->setFocusPolicy(Qt::NoFocus);
    m_disconnect = makeFaultButton(LabFault::disconnect, kDisconnectedFactory);
    m_crash = makeFaultButton(LabFault::crash, kStoppedFactory);
    auto* buttons = new QHBoxLayout;
    buttons->setSpacing(12);
    buttons->addWidget(m_disconnect, 1);
    buttons->addWidget(m_crash, 1);
    auto* right = new QVBoxLayout;
    right->addWidget(m_chartTitle);
    right->addWidget(m_chart, 1);
    right->addLayout(buttons);
    auto* view = new QWidget;
    auto* row = new QHBoxLayout(view);
    row->setContentsMargins({});
    row->setSpacing(28);
    row->addWidget(m_map, 1);
    row->addLayout(right, 1);
    return view;
}

QWidget* DemoPage::makeResultView()
{
    m_result = new StudyView;
    auto* sheet = new QFrame;
    setRole(sheet, "sheet");
    auto* column = new QVBoxLayout(sheet);
    column->setContentsMargins({});
    column->addWidget(m_result);
    column->addStretch(1);
    return scrollable(sheet);
}

QPushButton* DemoPage::makeFaultButton(LabFault fault, int worker)
{
    auto* button = new QPushButton;
    QSizePolicy policy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    policy.setRetainSizeWhenHidden(true);
    button->setSizePolicy(policy);
    const auto toggle = [this, fault, worker] {
        const LabRunPtr run = m_demo.lab().runInProgress();
        if (run && isAffected(run->latest().status, fault, worker)) {
            endFault(m_demo.lab().control(), fault, worker);
        } else if (run) {
            injectFault(m_demo.lab().control(), fault, {worker});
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
    connect(m_next, &QPushButton::clicked, &m_demo, &DemoSession::advance);
    m_scenes->setTextFormat(Qt::RichText);
    auto* row = new QHBoxLayout;
    row->setSpacing(16);
    row->addWidget(m_scenes, 1);
    row->addWidget(leave);
    row->addWidget(m_next);
    return row;
}

void DemoPage::refresh()
{
    const DemoScene scene = m_demo.scene();
    m_heading->setVisible(scene != DemoScene::result);  // The result has its own headline.
    m_views->setCurrentIndex(scene == DemoScene::problem ? 0 : scene == DemoScene::result ? 2 : 1);
    refreshTexts();
    refreshChart();
    m_map->refresh();

    const LabRunPtr run = m_demo.lab().runInProgress();
    const auto name = [this](int worker) { return RunTexts::replicaTitle(m_demo.lab().shownScenario(), worker); };
    const bool isCut = run && isAffected(run->latest().status, LabFault::disconnect, kDisconnectedFactory);
    const bool isDown = run && isAffected(run->latest().status, LabFault::crash, kStoppedFactory);
    m_disconnect->setText((isCut ? tr("Reconnect %1") : tr("Cut the link to %1")).arg(name(kDisconnectedFactory)));
    m_crash->setText((isDown ? tr("Restart the PC of %1") : tr("Stop the PC of %1")).arg(name(kStoppedFactory)));
    for (QPushButton* button : {m_disconnect, m_crash}) {
        button->setFont(uiFont(17, true));
        button->setMinimumHeight(Px(46).rounded());
        button->setVisible(scene == DemoScene::breakIt);
    }
}

void DemoPage::refreshTexts()
{
    struct SceneTexts {
        QString name;
        QString headline;
        QString explanation;
    };
    const SceneTexts all[] = {
        {tr("The problem"), tr("Each factory has seen only its own kinds of defect."),
         tr("Next month, any kind may turn up anywhere. The images may not leave their factory.")},
        {tr("Alone"), tr("Alone, each factory misses the defects that it has never seen."),
         m_demo.levelAlone() ? tr("More training would not help. A red cross is a wrong answer.")
                             : tr("Three models are training on this PC right now. A red cross is a wrong answer.")},
        {tr("Together"), tr("Together, each factory recognizes defects that it has never seen."),
         tr("Only models travel between the factories. There is no server.")},
        {tr("Break it"), tr("If a link or a PC fails, the others go on."),
         tr("Models in training forget an absent factory’s defects, and relearn them when it returns.")},
        {tr("The result"), {}, {}}};
    const auto current = std::size_t(m_demo.scene());
    m_headline->setText(all[current].headline);
    m_explanation->setText(all[current].explanation);
    m_headline->setFont(uiFont(32, true));
    m_explanation->setFont(uiFont(19));
    m_chartTitle->setFont(uiFont(18, true));
    QStringList names;
    for (std::size_t i = 0; i < std::size(all); ++i) {
        const QString style = i == current ? QStringLiteral("font-weight:bold; color:") + theme().primary.name()
                                           : QStringLiteral("color:") + theme().muted.name();
        names << QStringLiteral("<span style='%1'>%2 %3</span>").arg(style, QString::number(i + 1), all[i].name);
    }
    m_scenes->setText(names.join(QStringLiteral("&nbsp;").repeated(7)));
    m_next->setText(m_demo.isWaitingToAdvance()           ? tr("Finishing training alone…")
                    : m_demo.scene() == DemoScene::result ? tr("Try your own images")
                                                          : tr("Next (Space)"));
}

void DemoPage::refreshResult()
{
    if (m_demo.scene() != DemoScene::result) {
        return;
    }
    if (!m_demo.study()) {
        return Q_EMIT failed(engineText(m_demo.study().error()));
    }
    m_result->setPage(studyPage(*m_demo.study()), m_demo.images(),
                      tr("The images are synthetic, the prices are examples, and this result was computed in advance. "
                         "Each factory’s test parts are next month’s production, with every kind of defect."));
}

void DemoPage::refreshChart()
{
    constexpr double kShortestAxisS = 40.0;
    const LabRunPtr& run = m_demo.lab().selected();
    const double endS = std::max(kShortestAxisS, run ? ChartContents::axisEndAfter(run->latest().status.timeS) : 0.0);
    std::vector<RunMark> marks = run ? RunTexts::marks(*run) : std::vector<RunMark>();
    for (RunMark& mark : marks) {
        mark.label = mark.untilS ? mark.label : tr("Models start to travel");
    }
    report::LineFigure figure = ChartContents::timeFigure(endS, marks);
    figure.y.maximum = 100.0;
    if (run) {
        const auto labeled = [](const QString& text, double score) { return text.arg(percentText(score / 100.0, 0)); };
        const bool isTogether = m_demo.scene() > DemoScene::alone;
        if (const std::optional<QPointF> level = m_demo.levelAlone(); level && isTogether) {
            const std::vector<report::Point> ends = {{level->x(), level->y()}, {endS, level->y()}};
            figure.lines.push_back(
                {literalText(labeled(tr("Alone %1"), level->y())), report::ColorRole::resting, ends, {3, 1.5}, 0.8});
        }
        if (const std::optional<QPointF> now = run->curves().score.newest()) {
            const QString name = labeled(isTogether ? tr("Together %1") : tr("Alone %1"), now->y());
            ChartContents::addCurve(figure, run->curves().score, ChartContents::primaryLine(1.8, name));
        }
    }
    m_chart->setFigure(std::move(figure));
}

}  // namespace gossip::ui
