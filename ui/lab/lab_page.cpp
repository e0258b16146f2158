// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/lab/lab_page.h"

#include "engine/lessons/lesson_metric_names.h"
#include "engine/run/decision_map.h"
#include "ui/common/display_text.h"
#include "ui/common/label_and_panel.h"
#include "ui/common/stored_settings.h"
#include "ui/common/theme/role.h"
#include "ui/common/theme/theme.h"
#include "ui/lab/charts/lab_charts.h"
#include "ui/lab/map/map_panel.h"
#include "ui/lab/pc_bar.h"
#include "ui/lab/rule/rule_tabs.h"
#include "ui/lab/run_bar.h"
#include "ui/lab/runs/run_panel.h"
#include "ui/lab/session/lab_session.h"
#include "ui/lab/session/run_comparison.h"
#include "ui/lab/settings/settings_sheet.h"

#include <QBoxLayout>
#include <QEvent>
#include <QSettings>
#include <QSplitter>

#include <algorithm>

namespace gossip::ui {

namespace {

constexpr int kLabRefreshMs = 100;
constexpr int kFullSpeedRefreshMs = 250;  // At full speed, whatever the window takes is taken from the workers.
constexpr Px kSidebarWidth(280);
constexpr double kShareAboveList = 0.69;  // Of the window's height.
constexpr QLatin1String kDividerKey("lab/share above list");

}  // namespace

LabPage::LabPage(LabSession& lab, QWidget* parent)
    : QWidget(parent),
      m_lab(lab),
      m_controls(new LabControls(lab)),
      m_sidebar(scrollable(m_controls)),
      m_pcBar(new PcBar(lab)),
      m_runBar(new RunBar(lab)),
      m_map(new MapPanel(lab)),
      m_tabs(new RuleTabs(lab, m_map)),
      m_charts(new LabCharts(lab)),
      m_runs(new RunPanel(lab)),
      m_exporter(new RunExporter(this))
{
    m_sidebar->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    auto* sheet = new QFrame;
    setRole(sheet, "sheet");
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins({});
    row->setSpacing(0);
    row->addWidget(m_sidebar);
    row->addWidget(sheet, 1);
    m_column = new QVBoxLayout(sheet);
    m_column->setContentsMargins(20, 10, 20, 6);
    m_column->setSpacing(8);
    makeSplitter();
    m_column->addWidget(m_splitter, 1);
    connectSignals();
    refresh();
}

void LabPage::connectSignals()
{
    m_refreshTimer.setSingleShot(true);
    connect(&m_refreshTimer, &QTimer::timeout, this, &LabPage::refresh);
    connect(&m_lab, &LabSession::updated, this, &LabPage::scheduleRefresh);
    connect(&m_lab.pcs(), &LabPcs::statusChanged, this, &LabPage::scheduleRefresh);
    connect(&m_lab, &LabSession::runsChanged, this, &LabPage::refresh);
    connect(&m_lab.control(), &RunSession::phaseChanged, this, &LabPage::refresh);
    connect(&ThemeStore::instance(), &ThemeStore::changed, this, &LabPage::refresh);
    connect(&m_lab, &LabSession::pickedWorkerChanged, this, &LabPage::refresh);
    connect(&m_lab.history(), &RunHistory::failed, this, &LabPage::failed);
    connect(m_charts, &LabCharts::momentChanged, this, [this] { m_map->refresh(m_charts->momentS()); });
    connect(m_charts, &LabCharts::enlargedChartChanged, this, &LabPage::refresh);
    connect(m_runs, &RunPanel::exportRequested, this, &LabPage::exportRun);
    connect(m_runs, &RunPanel::failed, this, &LabPage::failed);
    connect(m_controls, &LabControls::allSettingsRequested, this, [this] {
        auto* sheet = new SettingsSheet(m_lab, this);
        sheet->setAttribute(Qt::WA_DeleteOnClose);
        sheet->open();
    });
    connect(m_runs, &RunPanel::repeatsRequested, this, [this] {
        // Selecting the run again makes it the one to repeat, even if a slider has moved since.
        m_lab.history().select(m_lab.history().selected());
        Q_EMIT repeatsRequested();
    });
    connect(m_controls, &LabControls::failed, this, &LabPage::failed);
    connect(&m_lab, &LabSession::settingsChanged, this, &LabPage::scheduleRefresh);
    connect(m_tabs, &RuleTabs::restartRequested, &m_lab, &LabSession::restart);
    connect(m_tabs, &RuleTabs::saved, this, [this](const QString& path) { Q_EMIT exported(path, {}); });
    connect(m_map, &MapPanel::enlargedWorkerChanged, this, &LabPage::refresh);
    connect(m_map, &MapPanel::failed, this, &LabPage::failed);
    connect(m_exporter, &RunExporter::failed, this, &LabPage::failed);
    connect(m_exporter, &RunExporter::exported, this, &LabPage::exported);
}

/// Puts the bars, the map and the charts above the list of runs. The user's division of the room is remembered.
void LabPage::makeSplitter()
{
    m_middle = new QHBoxLayout;
    m_middle->setSpacing(20);
    m_middle->addWidget(m_tabs);
    m_middle->addWidget(m_charts);
    auto* upper = new QWidget;
    auto* upperColumn = new QVBoxLayout(upper);
    upperColumn->setContentsMargins({});
    upperColumn->setSpacing(m_column->spacing());
    upperColumn->addWidget(m_pcBar);
    upperColumn->addWidget(m_runBar);
    upperColumn->addLayout(m_middle, 1);
    m_splitter = new QSplitter(Qt::Vertical);
    setRole(m_splitter, "ruled");
    m_splitter->setChildrenCollapsible(false);
    m_splitter->addWidget(upper);
    m_splitter->addWidget(m_runs);
    m_splitter->installEventFilter(this);
    const double stored = QSettings().value(kDividerKey).toDouble();
    m_shareAboveList = 0.0 < stored && stored < 1.0 ? stored : kShareAboveList;
    connect(m_splitter, &QSplitter::splitterMoved, this, [this, upper] {
        m_shareAboveList = double(upper->height()) / window()->height();
        StoredSettings().setValue(kDividerKey, m_shareAboveList);
    });
}

/// The divider follows the window and not the page, so that a message below the page moves nothing under the pointer.
bool LabPage::eventFilter(QObject* watched, QEvent* event)
{
    if (watched == m_splitter && event->type() == QEvent::Resize) {
        const int above = qRound(m_shareAboveList * window()->height());
        m_splitter->setSizes({above, std::max(1, m_splitter->height() - m_splitter->handleWidth() - above)});
    }
    return QWidget::eventFilter(watched, event);
}

void LabPage::exportRun(RunExporter::Kind kind)
{
    const bool isTable = kind == RunExporter::Kind::csv || kind == RunExporter::Kind::workersCsv;
    std::vector<LabRunPtr> runs;
    if (isTable) {
        runs = m_lab.checkedRuns();
    } else if (m_lab.history().selected()) {
        runs = {m_lab.history().selected()};
    }
    if (runs.empty()) {
        Q_EMIT failed(tr("There is nothing to export yet. Start a run, or select one in the list."));
        return;
    }
    m_exporter->exportAs(kind, runs, RunComparison(m_lab.history().runs()));
}

void LabPage::setLessonView(const std::optional<LessonView>& view)
{
    const bool isLesson = view.has_value();
    const LessonView lesson = view.value_or(LessonView());
    m_controls->showOnly(isLesson ? std::optional(lesson.controls) : std::nullopt);
    m_hasSidebar = !isLesson || !lesson.controls.empty();
    m_hasRunList = !isLesson;
    m_map->setLinksEditable(lesson.areLinksEditable);
    const bool isAboutWaiting = lesson.observed == lessons::kStepsDone;
    m_map->allowTimeline(!isLesson || isAboutWaiting);
    m_charts->setObservedMetric(lesson.observed);
    m_charts->setMessageBudget(lesson.messageBudget);
    refresh();
}

void LabPage::addStrip(QWidget* strip)
{
    m_column->addWidget(strip);
}

void LabPage::addBelowCharts(QWidget* widget)
{
    m_charts->layout()->addWidget(widget);
}

void LabPage::showEvent(QShowEvent*)
{
    refresh();
}

QString LabPage::advice() const
{
    if (m_lab.pcs().place() == LabPlace::following) {
        return scenarioDescription(m_lab.shownScenario());
    }
    if (m_lab.rules().isUsed() && !m_lab.control().isActive() && !m_lab.lesson().isActive()) {
        return tr("Change the rule, such as p to p / 4, and start. Ctrl+Enter does the same.");
    }
    return m_controls->advice();
}

void LabPage::scheduleRefresh()
{
    if (isVisible() && !m_refreshTimer.isActive()) {
        const LabRunPtr run = m_lab.runInProgress();
        const bool isAtFullSpeed = run && paceOf(run->scenario) == RunPace::fullSpeed;
        m_refreshTimer.start(isAtFullSpeed ? kFullSpeedRefreshMs : kLabRefreshMs);
    }
}

void LabPage::refresh()
{
    const bool isFollowing = m_lab.pcs().place() == LabPlace::following;
    m_sidebar->setVisible(m_hasSidebar && !isFollowing);
    m_sidebar->setFixedWidth(kSidebarWidth.rounded());
    m_pcBar->refresh();
    m_controls->setFaultTarget(m_lab.pickedWorker());
    m_controls->refreshFromRun();
    // The editor needs room for 80 characters, and the playground's cards for their decision maps.
    const bool needsWideMap = m_lab.rules().isUsed() || hasDecisionMaps(m_lab.shownScenario());
    const int mapPercent = needsWideMap ? 58 : 39;
    m_middle->setStretch(0, mapPercent);
    m_middle->setStretch(1, 100 - mapPercent);
    m_runBar->refresh(advice());
    m_tabs->setVisible(!m_charts->hasEnlargedChart());
    m_runs->setVisible(m_hasRunList && !m_charts->hasEnlargedChart());
    m_map->refresh(m_charts->momentS());
    m_charts->refresh();
    m_runs->refresh();
}

}  // namespace gossip::ui
