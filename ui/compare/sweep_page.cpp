// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/compare/sweep_page.h"

#include "ui/common/format.h"
#include "ui/common/language.h"
#include "ui/common/theme/role.h"
#include "ui/common/theme/theme.h"
#include "ui/compare/sweep_presentation.h"
#include "ui/compare/sweep_setup.h"
#include "ui/session/workspace.h"

#include <QButtonGroup>
#include <QDir>
#include <QFileDialog>
#include <QFileInfo>
#include <QHBoxLayout>
#include <QVBoxLayout>

#include <algorithm>
#include <utility>

namespace gossip::ui {

namespace {

constexpr int kEstimateDebounceMs = 700;
constexpr int kCharts = 3;
constexpr Px kSetupWidth(292);

}  // namespace

SweepPage::SweepPage(Workspace* workspace, QWidget* parent)
    : QWidget(parent),
      m_workspace(workspace),
      m_sweep(new ExperimentController(workspace->datasetLoader(), this)),
      m_setup(new SweepSetup(workspace, this)),
      m_cost(new QLabel(this)),
      m_start(new QPushButton(this)),
      m_open(new QPushButton(this)),
      m_headline(new QLabel(this)),
      m_reasons(new QLabel(this)),
      m_caveats(new QLabel(this)),
      m_progressLabel(new QLabel(this)),
      m_progress(new QProgressBar(this)),
      m_pause(new QPushButton(this)),
      m_stop(new QPushButton(this)),
      m_goOn(new QPushButton(this)),
      m_charts(new QButtonGroup(this)),
      m_metricLabel(new QLabel(this)),
      m_acrossLabel(new QLabel(this)),
      m_downLabel(new QLabel(this)),
      m_metric(new QComboBox(this)),
      m_across(new QComboBox(this)),
      m_down(new QComboBox(this)),
      m_report(new QPushButton(this)),
      m_export(new ExportButton(
          QStringLiteral("sweep"), [this] { return slide(); },
          [this] { return gossip::trialsCsv(*m_sweep->plan(), m_sweep->rows()); }, this)),
      m_choices(new QWidget(this)),
      m_chartView(new PlotView(this)),
      m_pointDetails(new QLabel(this))
{
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(8, 4, 8, 4);
    row->setSpacing(6);
    row->addWidget(makeSetup());
    auto* column = new QVBoxLayout;
    column->setSpacing(6);
    column->addWidget(makeSummaryPanel());
    column->addWidget(makeChartPanel(), 1);
    row->addLayout(column, 1);
    connectAll();
    onLanguageChange(this, [this] {
        m_shownPlan.reset();  // Forces the chart's labels to be rebuilt in the new language.
        retranslate();
    });
    retranslate();
}

SweepPage::~SweepPage()
{
    delete m_sweep;  // Stop the sweep before the widgets that it updates are destroyed.
}

QWidget* SweepPage::makeSetup()
{
    auto* panel = new QFrame(this);
    setRole(panel, "panel");
    setRole(m_start, "primary");
    setRole(m_open, "quiet");
    m_start->setObjectName(QStringLiteral("searchStart"));
    m_open->setObjectName(QStringLiteral("searchOpen"));
    m_cost->setObjectName(QStringLiteral("searchCost"));
    m_cost->setWordWrap(true);
    auto* column = new QVBoxLayout(panel);
    column->setContentsMargins(12, 10, 12, 10);
    column->setSpacing(10);
    column->addWidget(m_start);  // It comes first, so that it is visible however long the form is.
    column->addWidget(m_cost);
    column->addWidget(m_setup);
    column->addStretch();
    column->addWidget(m_open, 0, Qt::AlignLeft);
    panel->setFixedWidth(kSetupWidth.rounded());
    connect(&ThemeStore::instance(), &ThemeStore::changed, panel,
            [panel] { panel->setFixedWidth(kSetupWidth.rounded()); });
    return panel;
}

QWidget* SweepPage::makeSummaryPanel()
{
    auto* panel = new QFrame(this);
    setRole(panel, "panel");
    setRole(m_caveats, "muted");
    m_caveats->setObjectName(QStringLiteral("searchCaveats"));
    setRole(m_progressLabel, "muted");
    m_headline->setObjectName(QStringLiteral("searchHeadline"));
    m_pause->setObjectName(QStringLiteral("searchPause"));
    m_stop->setObjectName(QStringLiteral("searchStop"));
    m_goOn->setObjectName(QStringLiteral("searchGoOn"));
    for (QLabel* label : {m_headline, m_reasons, m_caveats}) {
        label->setWordWrap(true);
        label->setTextFormat(Qt::PlainText);
        label->setTextInteractionFlags(Qt::TextSelectableByMouse);
    }
    m_progress->setRange(0, 1000);
    m_progress->setTextVisible(false);
    m_progress->setFixedWidth(140);
    auto* progress = new QHBoxLayout;
    progress->addWidget(m_progress);
    progress->addWidget(m_progressLabel, 1);
    for (QPushButton* button : {m_pause, m_stop, m_goOn}) {
        progress->addWidget(button);
    }
    auto* column = new QVBoxLayout(panel);
    column->setContentsMargins(14, 8, 14, 8);
    column->setSpacing(4);
    column->addWidget(m_headline);
    column->addWidget(m_reasons);
    column->addWidget(m_caveats);
    column->addLayout(progress);
    return panel;
}

QWidget* SweepPage::makeChartPanel()
{
    auto* panel = new QFrame(this);
    setRole(panel, "panel");
    setRole(m_pointDetails, "muted");
    m_metric->setObjectName(QStringLiteral("searchFigure"));
    m_across->setObjectName(QStringLiteral("searchAcross"));
    m_down->setObjectName(QStringLiteral("searchDown"));
    m_report->setObjectName(QStringLiteral("makeSearchReport"));
    m_export->setObjectName(QStringLiteral("searchExport"));
    m_chartView->setObjectName(QStringLiteral("sweepChart"));
    m_chartView->setFocusPolicy(Qt::StrongFocus);
    m_pointDetails->setObjectName(QStringLiteral("searchPointed"));
    m_pointDetails->setTextFormat(Qt::PlainText);
    m_pointDetails->setWordWrap(true);
    auto* charts = new QHBoxLayout;
    auto* above = new QVBoxLayout(m_choices);
    above->setContentsMargins(0, 0, 0, 0);
    m_charts->setExclusive(true);
    for (int chart = 0; chart < kCharts; ++chart) {
        auto* button = new QPushButton(panel);
        button->setObjectName(QStringLiteral("searchChart%1").arg(chart));
        button->setCheckable(true);
        button->setChecked(chart == 0);
        m_charts->addButton(button, chart);
        charts->addWidget(button);
    }
    charts->addStretch();
    charts->addWidget(m_report);
    charts->addWidget(m_export);
    auto* choices = new QHBoxLayout;
    for (const auto& [label, box] :
         {std::pair(m_metricLabel, m_metric), std::pair(m_acrossLabel, m_across), std::pair(m_downLabel, m_down)}) {
        label->setBuddy(box);
        box->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
        box->setMinimumContentsLength(10);
        choices->addWidget(label);
        choices->addWidget(box, 1);
    }
    auto* column = new QVBoxLayout(panel);
    column->setContentsMargins(14, 10, 14, 8);
    column->setSpacing(8);
    above->addLayout(charts);
    above->addLayout(choices);
    column->addWidget(m_choices);
    column->addWidget(m_chartView, 1);
    column->addWidget(m_pointDetails);
    return panel;
}

void SweepPage::connectAll()
{
    m_estimateDebounce.setSingleShot(true);
    m_estimateDebounce.setInterval(kEstimateDebounceMs);
    connect(&m_estimateDebounce, &QTimer::timeout, this, &SweepPage::requestTimeEstimate);
    connect(m_setup, &SweepSetup::changed, this, [this] {
        m_estimatedSeconds.reset();
        m_estimateDebounce.start();
        refreshButtons();
    });
    connect(m_start, &QPushButton::clicked, this, &SweepPage::start);
    connect(m_open, &QPushButton::clicked, this, &SweepPage::askForFolder);
    connect(m_stop, &QPushButton::clicked, m_sweep, &ExperimentController::stop);
    connect(m_goOn, &QPushButton::clicked, this, [this] {
        if (!m_workspace->checkBlocked(Workspace::Blocker::experiment)) {
            m_sweep->runRemaining();
        }
    });
    connect(m_pause, &QPushButton::clicked, this,
            [this] { m_sweep->phase() == ExperimentController::Phase::paused ? m_sweep->resume() : m_sweep->pause(); });
    connect(m_report, &QPushButton::clicked, this, &SweepPage::makeReport);
    connect(m_export, &ExportButton::failed, this, &SweepPage::failed);
    m_workspace->track(m_sweep);
    connect(m_sweep, &ExperimentController::phaseChanged, this, &SweepPage::refresh);
    connect(m_sweep, &ExperimentController::updated, this, &SweepPage::onSweepUpdated);
    connect(m_sweep, &ExperimentController::failed, this, &SweepPage::failed);
    connect(m_sweep, &ExperimentController::estimated, this, [this](double seconds) {
        m_estimatedSeconds = seconds;
        showCost();
    });
    connect(m_workspace->run(), &RunSession::phaseChanged, this, &SweepPage::refreshButtons);
    connect(m_charts, &QButtonGroup::idClicked, this, &SweepPage::applyChartChoice);
    for (const QComboBox* box : {m_metric, m_across, m_down}) {
        connect(box, &QComboBox::currentIndexChanged, this, &SweepPage::applyChartChoice);
    }
    connect(m_chartView, &PlotView::itemHighlighted, this, &SweepPage::showPointDetails);
    connect(m_chartView, &PlotView::itemActivated, this, &SweepPage::openRun);
    connect(&ThemeStore::instance(), &ThemeStore::changed, this, &SweepPage::retranslate);
}

bool SweepPage::canStart() const
{
    return !m_sweep->isActive() && !m_workspace->run()->isActive() && m_setup->plan().has_value();
}

void SweepPage::start()
{
    if (canStart() && !m_workspace->checkBlocked(Workspace::Blocker::invalidEntry) &&
        !m_workspace->checkBlocked(Workspace::Blocker::experiment) && m_setup->plan()) {
        m_estimateDebounce.stop();
        m_sweep->start(*m_setup->plan());
    }
}

/// Requests a duration estimate. The trial runs occupy all cores, so this happens only while the page is visible and
/// nothing else is running. Successive halving is not estimated, as that would mean trying all of its settings.
void SweepPage::requestTimeEstimate()
{
    if (isVisible() && !m_estimatedSeconds && canStart() && !m_workspace->hasBlocker(Workspace::Blocker::experiment) &&
        m_setup->plan()->kind != gossip::SweepKind::halving) {
        m_sweep->estimate(*m_setup->plan());
    }
}

void SweepPage::showEvent(QShowEvent* event)
{
    QWidget::showEvent(event);
    m_estimateDebounce.start();
}

void SweepPage::showCost()
{
    const std::optional<gossip::ExperimentPlan>& plan = m_setup->plan();
    setRole(m_cost, plan ? "muted" : "error");
    if (!plan) {
        return m_cost->setText(m_setup->errorText());
    }
    const QString runs = tr("%n runs", nullptr, int(plan->totalRuns));
    m_cost->setText(m_estimatedSeconds
                        ? tr("%1, about %2 in total.").arg(runs, clockText(std::max(1.0, *m_estimatedSeconds)))
                        : tr("%1.", "a number of runs").arg(runs));
}

void SweepPage::refresh()
{
    refreshButtons();
    refreshProgress();
    refreshSummary();
    refreshCharts();
}

/// Called several times per second. Refreshes the summary and the charts only if another run has finished.
void SweepPage::onSweepUpdated()
{
    m_sweep->plan() == m_shownPlan && m_sweep->rows().size() == m_shownRows ? refreshProgress() : refresh();
}

void SweepPage::refreshButtons()
{
    const ExperimentController::Phase phase = m_sweep->phase();
    const bool isActive = m_sweep->isActive();
    const bool hadFocus = m_start->hasFocus() || m_stop->hasFocus() || m_goOn->hasFocus();
    m_setup->setEnabled(!isActive);
    m_start->setEnabled(canStart());
    m_open->setEnabled(!isActive);
    const bool canPause = phase == ExperimentController::Phase::running || phase == ExperimentController::Phase::paused;
    m_pause->setVisible(canPause);
    m_pause->setText(phase == ExperimentController::Phase::paused ? tr("Resume") : tr("Pause"));
    m_stop->setVisible(isActive);
    m_stop->setEnabled(phase != ExperimentController::Phase::stopping);
    m_goOn->setVisible(m_sweep->canRunRemaining());
    m_goOn->setEnabled(!m_workspace->run()->isActive());
    if (hadFocus) {  // Disabling a focused button would move the focus.
        (isActive ? m_stop : m_start)->setFocus();
    }
    showCost();
}

void SweepPage::refreshProgress()
{
    const gossip::ExperimentPlan* plan = m_sweep->plan().get();
    const gossip::ExperimentProgress& now = m_sweep->progress();
    const bool isActive = m_sweep->isActive();
    m_progress->setVisible(isActive);
    m_progressLabel->setVisible(isActive || m_sweep->canRunRemaining());
    if (plan == nullptr) {
        return;
    }
    m_progress->setValue(int(1000.0 * now.fraction));
    const QString ended = tr("%1 of %2 runs")
                              .arg(isActive ? now.ended : m_sweep->rows().size())
                              .arg(isActive ? now.total : plan->totalRuns);
    switch (m_sweep->phase()) {
    case ExperimentController::Phase::preparing:
        return m_progressLabel->setText(tr("Loading the data"));
    case ExperimentController::Phase::stopping:
        return m_progressLabel->setText(tr("%1; stopping").arg(ended));
    case ExperimentController::Phase::paused:
        return m_progressLabel->setText(tr("%1; paused").arg(ended));
    case ExperimentController::Phase::running:
        return m_progressLabel->setText(
            now.secondsLeft ? tr("%1, about %2 left").arg(ended, clockText(*now.secondsLeft)) : ended);
    case ExperimentController::Phase::idle:
        return m_progressLabel->setText(tr("%1 finished; you can resume at any time.").arg(ended));
    }
}

void SweepPage::refreshSummary()
{
    m_headline->setFont(uiFont(20, true));
    const gossip::ExperimentPlan* plan = m_sweep->plan().get();
    SweepSummary summary;
    if (plan == nullptr) {
        summary.headline = tr("Parameter sweep");
        summary.reasons << tr("A sweep runs this scenario many times with different values. The result shows the best "
                              "setting, how certain that is, and what it costs.");
    } else {
        if (m_sweep->rows().empty()) {
            summary.headline = m_sweep->isActive() ? tr("Which setting is best?") : tr("No run has finished yet.");
        } else {
            summary = sweepSummary(*plan, m_sweep->rows());
            summary.headline = m_sweep->isActive() ? tr("So far: %1").arg(summary.headline) : summary.headline;
        }
        summary.caveats << conditionsText();
    }
    m_headline->setText(summary.headline);
    m_reasons->setText(summary.reasons.join(QLatin1Char(' ')));
    m_reasons->setVisible(!summary.reasons.isEmpty());
    m_caveats->setText(summary.caveats.join(QLatin1Char(' ')));
    m_caveats->setVisible(!summary.caveats.isEmpty());
}

QString SweepPage::conditionsText() const
{
    const gossip::Scenario& scenario = m_sweep->plan()->firstScenario;
    const QString clock =
        scenario.clock == gossip::Clock::simulated ? tr("Times are simulated.") : tr("Times are real time on this PC.");
    return tr("%1, %n workers.", nullptr, scenario.workers.count).arg(titleWithDataNote(scenario)) + QLatin1Char(' ') +
           clock;
}

void SweepPage::askForFolder()
{
    const QString folder =
        QFileDialog::getExistingDirectory(this, tr("Open a sweep folder"), QFileInfo(m_sweep->folder()).absolutePath());
    if (!folder.isEmpty() && gossip::experimentKindOf(folder.toStdString()) == gossip::ExperimentKind::sweep) {
        m_sweep->open(folder);
    } else if (!folder.isEmpty()) {
        Q_EMIT failed(tr("%1 is not a sweep folder.").arg(QDir::toNativeSeparators(folder)));
    }
}

}  // namespace gossip::ui
