// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/run/run_page.h"

#include "datasets/catalog/catalog.h"
#include "ui/common/engine_text.h"
#include "ui/common/language.h"
#include "ui/common/theme/role.h"
#include "ui/common/theme/theme.h"
#include "ui/plot/accuracy_chart.h"
#include "ui/plot/divergence_chart.h"
#include "ui/plot/loss_chart.h"
#include "ui/plot/metric_cards.h"
#include "ui/plot/time_axis.h"
#include "ui/plot/value_chart.h"
#include "ui/run/details/detail_drawer.h"
#include "ui/run/initial_value_bars.h"
#include "ui/run/map/cluster_map.h"
#include "ui/run/narrator.h"
#include "ui/run/timeline/fault_controls.h"
#include "ui/run/timeline/run_editor.h"
#include "ui/session/run_duration_estimator.h"

#include <gossip/metrics/derived_metrics.h>

#include <QEvent>
#include <QHBoxLayout>
#include <QPushButton>
#include <QStackedWidget>
#include <QVBoxLayout>

#include <algorithm>

namespace gossip::ui {

namespace {

constexpr int kHintMs = 5000;
constexpr int kSampleImageLimit = 200;
constexpr int kLowerChartsHeightPercent = 45;  // Percentage of the chart area's height.
// Compared with the window height, so that a message bar above the page does not fold the timeline.
constexpr Px kMinUnfoldedWindowHeight(760);
constexpr Px kMinTwoRowsHeight(560);  // With the top bar visible, a page lower than this shows only one chart.
constexpr Px kMinMapWidth(420);
constexpr Px kMaxMapWidth(537);  // 620 px at 1920×1080

}  // namespace

RunPage::RunPage(Workspace* workspace, RunHistory* history, QWidget* parent)
    : QWidget(parent),
      m_workspace(workspace),
      m_history(history),
      m_editor(new RunEditor(workspace, this)),
      m_metricCards(new MetricCards(this)),
      m_map(new ClusterMap(this)),
      m_statusLabel(new QLabel(this)),
      m_axis(new TimeAxis(this)),
      m_mainView(new QStackedWidget(this)),
      m_accuracy(new AccuracyChart(m_axis, m_mainView)),
      m_values(new ValueChart(m_axis, m_mainView)),
      m_initialValues(new InitialValueBars(m_mainView)),
      m_newValuesButton(new QPushButton(this)),
      m_loss(new LossChart(m_axis, this)),
      m_divergence(new DivergenceChart(m_axis, this)),
      m_drawer(new DetailDrawer(history, this)),
      m_strip(new FaultControls(this))
{
    makeMainView();
    auto* middle = new QHBoxLayout;
    middle->setSpacing(8);
    middle->addWidget(makeMapPanel());
    middle->addWidget(makeCharts(), 1);
    middle->addWidget(m_drawer);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 4, 8, 4);
    column->setSpacing(4);
    column->addWidget(m_metricCards);
    column->addLayout(middle, 1);
    column->addWidget(m_strip);

    connect(m_map, &ClusterMap::workerSelected, m_strip, &FaultControls::setSelectedWorker);
    connect(m_map, &ClusterMap::workerSelected, m_drawer, &DetailDrawer::setSelectedWorker);
    connect(m_drawer, &DetailDrawer::workerSelected, m_map, &ClusterMap::selectWorker);
    connect(m_drawer, &DetailDrawer::commandRequested, m_editor, &RunEditor::applyCommand);
    connect(m_map, &ClusterMap::highlightChanged, this, &RunPage::highlightWorker);
    connect(m_map, &ClusterMap::commandRequested, m_editor, &RunEditor::applyCommand);
    connect(m_map, &ClusterMap::commandsRequested, m_editor, &RunEditor::applyCommands);
    connect(m_map, &ClusterMap::restoreRequested, m_editor, &RunEditor::restoreLinks);
    connect(m_map, &ClusterMap::topologyEdited, m_editor, &RunEditor::setTopology);
    connect(m_map, &ClusterMap::hintRequested, this, &RunPage::showHint);
    connect(m_editor, &RunEditor::hintRequested, this, &RunPage::showHint);
    // Leave playback, so that the action is visible at once.
    connect(m_editor, &RunEditor::runEdited, m_history, &RunHistory::backToLive);
    connect(m_strip, &FaultControls::commandRequested, m_editor, &RunEditor::applyCommand);
    connect(m_strip, &FaultControls::restoreRequested, m_editor, &RunEditor::restoreAll);
    connect(m_editor, &RunEditor::canRestoreChanged, m_strip, &FaultControls::setRestorable);
    connect(m_strip, &FaultControls::hintRequested, this, &RunPage::showHint);
    connect(m_strip, &FaultControls::momentPicked, m_history, &RunHistory::lookBack);
    connect(m_strip, &FaultControls::livePicked, m_history, &RunHistory::backToLive);
    connect(m_strip->timeline(), &Timeline::hintRequested, this, &RunPage::showHint);
    connect(m_strip->timeline(), &Timeline::planEdited, m_editor, [this](const auto& faults, const QString& what) {
        if (m_editor->setPlannedFaults(faults, what)) {
            return;
        }
        if (m_workspace->run()->isActive()) {
            m_strip->timeline()->showPlan(m_workspace->run()->scenario().faults);
        } else {
            m_strip->setScenario(m_workspace->document()->scenario());
        }
    });
    for (const TimeChart* chart : findChildren<TimeChart*>()) {
        connect(chart, &TimeChart::saveFailed, this, &RunPage::failed);
    }
    connect(&ThemeStore::instance(), &ThemeStore::changed, this, &RunPage::applyTheme);
    m_map->setObjectName(QStringLiteral("map"));
    m_loss->setObjectName(QStringLiteral("lossChart"));
    m_loss->setCompact(true);
    m_drawer->hide();
    m_divergence->setObjectName(QStringLiteral("divergenceChart"));
    m_hintTimer.setSingleShot(true);
    m_hintTimer.setInterval(kHintMs);
    connect(&m_hintTimer, &QTimer::timeout, this, &RunPage::refreshStatusText);
    connectWorkspace();
    m_strip->setRunInProgress(m_workspace->run()->isInProgress());
    applyTheme();
    m_history->reset(m_workspace->document()->scenario());
    onLanguageChange(this, [this] {
        m_hintTimer.stop();
        m_newValuesButton->setText(tr("Edit initial values"));
        refreshStatusText();
    });
}

RunPage::~RunPage()
{
    // The charts use their axes until they are destroyed. As child objects they would be deleted after the axes.
    delete m_accuracy;
    delete m_loss;
    delete m_values;
    delete m_divergence;
}

QWidget* RunPage::makeMapPanel()
{
    m_mapPanel = new QFrame(this);
    setRole(m_mapPanel, "panel");
    m_statusLabel->setObjectName(QStringLiteral("now"));
    m_statusLabel->setWordWrap(true);
    m_statusLabel->setTextFormat(Qt::PlainText);
    m_statusLabel->setAlignment(Qt::AlignLeft | Qt::AlignTop);
    auto* column = new QVBoxLayout(m_mapPanel);
    column->setContentsMargins(2, 2, 2, 6);
    column->setSpacing(2);
    column->addWidget(m_map, 1);
    auto* indented = new QHBoxLayout;
    indented->setContentsMargins(12, 0, 12, 0);
    indented->addWidget(m_statusLabel);
    column->addLayout(indented);
    return m_mapPanel;
}

QWidget* RunPage::makeCharts()
{
    auto* charts = new QWidget(this);
    m_chartRows = new QVBoxLayout(charts);
    m_chartRows->setContentsMargins(0, 0, 0, 0);
    m_chartRows->setSpacing(4);
    m_accuracyPanel = makePanel(m_mainView);
    m_accuracyPanel->layout()->addWidget(m_newValuesButton);
    m_accuracyPanel->layout()->setAlignment(m_newValuesButton, Qt::AlignRight);
    m_divergencePanel = makePanel(m_divergence);
    m_lossPanel = makePanel(m_loss);
    auto* lower = new QHBoxLayout;
    lower->setSpacing(4);
    lower->addWidget(m_lossPanel, 1);
    lower->addWidget(m_divergencePanel, 1);
    m_chartRows->addWidget(m_accuracyPanel, 100 - kLowerChartsHeightPercent);
    m_chartRows->addLayout(lower, kLowerChartsHeightPercent);
    return charts;
}

void RunPage::makeMainView()
{
    m_accuracy->setObjectName(QStringLiteral("accuracyChart"));
    m_values->setObjectName(QStringLiteral("valueChart"));
    m_initialValues->setObjectName(QStringLiteral("startBars"));
    m_newValuesButton->setObjectName(QStringLiteral("newNumbers"));
    for (QWidget* view : std::initializer_list<QWidget*>{m_accuracy, m_values, m_initialValues}) {
        m_mainView->addWidget(view);
    }
    m_mainView->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    m_newValuesButton->setText(tr("Edit initial values"));
    connect(m_map, &ClusterMap::valueStepped, m_editor, &RunEditor::stepInitialValue);
    connect(m_initialValues, &InitialValueBars::valueStepped, m_editor, &RunEditor::stepInitialValue);
    connect(m_initialValues, &InitialValueBars::valueDragged, m_editor, &RunEditor::setInitialValue);
    connect(m_newValuesButton, &QPushButton::clicked, this,
            [this] { m_history->reset(m_workspace->document()->scenario()); });
}

/// Selects the main view: the accuracy chart for training, otherwise the workers' values. Before an averaging run it
/// shows the editable initial values.
void RunPage::showMainView()
{
    const gossip::Workload workload = m_history->scenario().workload;
    const bool averages = workload == gossip::Workload::averaging && !m_workspace->run()->isActive();
    m_mainView->setCurrentWidget(workload == gossip::Workload::training ? static_cast<QWidget*>(m_accuracy)
                                 : averages && m_history->isEmpty()     ? static_cast<QWidget*>(m_initialValues)
                                                                        : m_values);
    m_newValuesButton->setVisible(averages && !m_history->isEmpty());
}

void RunPage::setMainScale(double text, double lines)
{
    m_accuracy->setScale(text, lines);
    m_values->setScale(text, lines);
    m_initialValues->setScale(text);
}

QFrame* RunPage::makePanel(QWidget* chart)
{
    auto* panel = new QFrame(this);
    setRole(panel, "panel");
    auto* inside = new QVBoxLayout(panel);
    inside->setContentsMargins(2, 2, 2, 2);
    inside->addWidget(chart);
    return panel;
}

void RunPage::highlightWorker(int worker)
{
    m_values->selectWorker(worker);
    m_loss->selectWorker(worker);
}

void RunPage::setTopBar(QWidget* bar)
{
    static_cast<QVBoxLayout*>(layout())->insertWidget(0, bar);
    m_topBar = bar;
    bar->installEventFilter(this);
}

bool RunPage::eventFilter(QObject* watched, QEvent* event)
{
    if (watched == m_topBar && (event->type() == QEvent::Show || event->type() == QEvent::Hide)) {
        updateLayout();
    }
    return QWidget::eventFilter(watched, event);
}

void RunPage::reclaimViews()
{
    if (m_topBar != nullptr) {
        const bool isShown = !m_topBar->isHidden();  // A new parent hides a widget.
        static_cast<QVBoxLayout*>(layout())->insertWidget(0, m_topBar);
        m_topBar->setVisible(isShown);
    }
    static_cast<QVBoxLayout*>(m_mapPanel->layout())->insertWidget(0, m_map, 1);
    static_cast<QVBoxLayout*>(m_accuracyPanel->layout())->insertWidget(0, m_mainView);
}

void RunPage::connectWorkspace()
{
    connect(m_workspace->document(), &ScenarioDocument::changed, this, [this] {
        const ScenarioChange change = m_workspace->document()->lastChange();
        if (m_workspace->run()->isActive()) {
            return;
        }
        if (change == ScenarioChange::faultsOrTopology ||
            (change != ScenarioChange::replaced && !m_history->isEmpty())) {
            showNextScenario();
        } else {
            m_history->reset(m_workspace->document()->scenario());
        }
    });
    connect(m_history, &RunHistory::wasReset, this, &RunPage::resetViews);
    connect(m_history, &RunHistory::updateAdded, this, &RunPage::apply);
    connect(m_history, &RunHistory::momentChanged, this, &RunPage::showMoment);
    connect(m_workspace->run(), &RunSession::timelineChanged, this,
            [this] { m_strip->timeline()->showPlan(m_workspace->run()->scenario().faults); });
    connect(m_workspace->run(), &RunSession::ended, this, [this] {
        m_faultsAtRunEnd = m_workspace->document()->scenario().faults;
        showRecordedFaults();
        m_metricCards->applyImmediately(m_history->overview());
        refreshStatusText();
    });
    connect(m_workspace->run(), &RunSession::phaseChanged, this, [this] {
        const RunSession& run = *m_workspace->run();
        updateLinksEditable();
        showMainView();
        m_strip->setRunInProgress(run.isInProgress());
        m_strip->timeline()->setEditable(run.isInProgress() ? Timeline::Editable::pending
                                         : run.isActive()   ? Timeline::Editable::none
                                                            : Timeline::Editable::all);
        refreshStatusText();
    });
}

/// Shows the edited scenario while the previous run stays on screen. The timeline keeps showing the recorded faults
/// until the planned faults change.
void RunPage::showNextScenario()
{
    const gossip::Scenario& next = m_workspace->document()->scenario();
    m_history->backToLive();
    m_strip->setScenario(next);
    updateLinksEditable();
    if (mapMatchesNextScenario()) {
        m_map->setTopology(next.topology);
    }
    if (m_faultsAtRunEnd == next.faults) {
        showRecordedFaults();
    }
}

/// Returns true if the map shows as many workers as the next run will have.
bool RunPage::mapMatchesNextScenario() const
{
    return m_history->scenario().workers.count == m_workspace->document()->scenario().workers.count;
}

void RunPage::updateLinksEditable()
{
    m_map->setLinksEditable(!m_workspace->run()->isActive() && mapMatchesNextScenario());
}

void RunPage::showRecordedFaults()
{
    const RunSession& run = *m_workspace->run();
    m_strip->timeline()->showRecorded((run.engineRun() ? run.engineRun()->recordedScenario() : run.scenario()).faults,
                                      run.latest().status.timeS);
}

/// Resets all views for a new run or for the scenario of the next run.
void RunPage::resetViews()
{
    const gossip::Scenario& scenario = m_history->scenario();
    m_faultsAtRunEnd.reset();
    m_hintTimer.stop();  // The hint referred to the previous run.
    m_metricCards->start(scenario, m_history->dataset());
    m_axis->setExpectedDuration(scenario.clock == gossip::Clock::simulated ? plannedDurationS(scenario) : 0.0);
    m_map->setScenario(scenario);
    updateLinksEditable();
    m_map->setTestImageCount(m_history->overview().testImages);
    m_accuracy->setDataset(m_history->dataset());
    m_accuracy->setScenario(scenario);
    m_values->setScenario(scenario);
    m_loss->setScenario(scenario);
    highlightWorker(m_map->highlightedWorker());
    m_initialValues->setScenario(scenario);
    showMainView();
    m_divergence->setScenario(scenario);
    updateLayout();
    m_strip->setMoment(std::nullopt);
    m_strip->setRecordedUntil(0.0);
    m_strip->setScenario(scenario);
    m_strip->setSelectedWorker(m_map->selectedWorker());
    m_drawer->setSelectedWorker(m_map->selectedWorker());
    refreshStatusText();
    loadSampleImages();
    if (m_workspace->run()->isActive()) {
        m_map->setFocus();  // The map's keyboard shortcuts apply from now on.
    }
}

/// Loads some of the sites' training images in the background, so that the map can show them before a run loads the
/// dataset.
void RunPage::loadSampleImages()
{
    gossip::DatasetSpec sampleSpec = m_history->scenario().dataset;
    const std::string source = sampleSpec.path.empty() ? sampleSpec.id : sampleSpec.path;
    const bool byClass = sampleSpec.partition.kind == gossip::PartitionKind::groups;
    const bool byOrigin = sampleSpec.partition.kind == gossip::PartitionKind::sites && sampleSpec.path.empty();
    if ((!byClass && !byOrigin) || source == m_sampleImageSource) {
        return;
    }
    m_sampleImageSource = source;
    m_map->setSampleImages(nullptr);
    sampleSpec.trainLimit = byClass ? kSampleImageLimit : sampleSpec.trainLimit;
    sampleSpec.testLimit = 1;
    // If the thread cannot be started, only the sample images are missing.
    m_imageLoader.startCancelable([this, sampleSpec](const std::stop_token& stop) -> BackgroundJob::Completion {
        const auto read = gossip::datasets::load(sampleSpec, [&stop](double) { return !stop.stop_requested(); });
        if (!read) {
            return {};  // The error is reported when the run is started.
        }
        return [this, images = *read] { m_map->setSampleImages(images); };
    });
}

void RunPage::apply(const gossip::RunUpdate& update)
{
    m_accuracy->apply(update);
    m_values->apply(update);
    m_loss->apply(update);
    m_divergence->apply(update);
    m_strip->apply(update);
    m_strip->setRecordedUntil(m_history->newestS());
    if (m_history->momentS()) {
        return;
    }
    m_metricCards->apply(m_history->overview());
    m_map->apply(update);
    refreshStatusText();
}

void RunPage::showMoment(const gossip::RunUpdate& moment)
{
    m_metricCards->applyImmediately(m_history->overview());
    m_map->showMoment(moment);
    m_axis->setMoment(m_history->momentS());
    m_strip->setMoment(m_history->momentS());
    m_hintTimer.stop();
    refreshStatusText();
}

void RunPage::showHint(const QString& hint)
{
    m_hintTimer.start();
    m_statusLabel->setText(hint);
}

void RunPage::refreshStatusText()
{
    if (m_hintTimer.isActive()) {
        return;
    }
    const bool loading = m_workspace->run()->phase() == RunSession::Phase::loading;
    // After an edit the previous run stays on screen, and so does its text.
    const bool isBlank = m_workspace->run()->phase() == RunSession::Phase::idle && m_history->isEmpty();
    const bool before = !m_history->momentS() && (loading || isBlank);
    const QString text = before ? Narrator::textBeforeRun(m_workspace->document()->scenario(), loading)
                                : Narrator::statusText(m_history->scenario(), m_history->overview());
    if (text != m_statusLabel->text()) {
        m_statusLabel->setText(text);
    }
}

void RunPage::setAdvanced(bool advanced)
{
    m_advanced = advanced;
    m_drawer->setOpen(advanced);
    m_drawer->setVisible(advanced);
    updateLayout();
}

void RunPage::resizeEvent(QResizeEvent* event)
{
    updateLayout();
    QWidget::resizeEvent(event);
}

void RunPage::applyTheme()
{
    m_statusLabel->setFont(uiFont(14));
    // Two lines are reserved, so that the charts stay in place. A result with a long metric name may need a third.
    m_statusLabel->setMinimumHeight(2 * m_statusLabel->fontMetrics().lineSpacing() + 4);
    updateLayout();
}

/// Adapts the layout to the page size and the text size.
void RunPage::updateLayout()
{
    m_mapPanel->setFixedWidth(std::clamp(width() / 3, kMinMapWidth.rounded(), kMaxMapWidth.rounded()));
    // Lessons, which use the top bar, ask students to use the sliders and the timeline.
    const bool hasTopBar = m_topBar != nullptr && !m_topBar->isHidden();
    const bool showsAllFaults = m_advanced || hasTopBar;
    m_strip->setSlidersVisible(showsAllFaults);
    m_strip->setFolded(!showsAllFaults || window()->height() < kMinUnfoldedWindowHeight);
    const bool crowded = hasTopBar && height() < kMinTwoRowsHeight;
    const bool trains = m_history->scenario().workload == gossip::Workload::training;
    m_lossPanel->setVisible(trains && !crowded);
    m_divergencePanel->setVisible(!crowded);
    m_divergence->setCompact(trains);
    m_chartRows->setStretch(1, crowded ? 0 : kLowerChartsHeightPercent);
}

}  // namespace gossip::ui
