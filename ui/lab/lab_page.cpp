// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/lab/lab_page.h"

#include "engine/lessons/lesson_metric_names.h"
#include "engine/run/decision_map.h"
#include "ui/common/display_text.h"
#include "ui/common/label_and_panel.h"
#include "ui/common/theme/role.h"
#include "ui/common/theme/theme.h"
#include "ui/lab/charts/lab_charts.h"
#include "ui/lab/inspect/inspect_dialog.h"
#include "ui/lab/map/map_panel.h"
#include "ui/lab/pc_bar.h"
#include "ui/lab/rule/rule_tabs.h"
#include "ui/lab/run_bar.h"
#include "ui/lab/run_list.h"
#include "ui/lab/session/lab_session.h"
#include "ui/lab/settings/settings_sheet.h"

#include <QBoxLayout>
#include <QPushButton>

#include <algorithm>

namespace gossip::ui {

namespace {

constexpr int kLabRefreshMs = 100;
constexpr Px kSidebarWidth(280);

void openAndDeleteOnClose(QDialog* dialog)
{
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->open();
}

}  // namespace

LabPage::LabPage(LabSession& lab, QWidget* parent)
    : QWidget(parent),
      m_lab(lab),
      m_controls(new LabControls(lab)),
      m_sidebar(scrollable(m_controls)),
      m_pcBar(new PcBar(lab)),
      m_runBar(new RunBar(lab)),
      m_map(new MapPanel(lab)),
      m_charts(new LabCharts(lab)),
      m_runs(new RunList(lab)),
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
    auto* tabs = new RuleTabs(lab, m_map);
    m_middle = new QHBoxLayout;
    m_middle->setSpacing(24);
    m_middle->addWidget(tabs);
    m_middle->addWidget(m_charts);
    m_column = new QVBoxLayout(sheet);
    m_column->setContentsMargins(20, 10, 20, 6);
    m_column->setSpacing(8);
    m_column->addWidget(m_pcBar);
    m_column->addWidget(m_runBar);
    m_column->addLayout(m_middle, 1);
    m_column->addWidget(makeRunRow());
    connectSignals(tabs);
    refresh();
}

void LabPage::connectSignals(RuleTabs* tabs)
{
    m_refreshTimer.setSingleShot(true);
    m_refreshTimer.setInterval(kLabRefreshMs);
    connect(&m_refreshTimer, &QTimer::timeout, this, &LabPage::refresh);
    connect(&m_lab, &LabSession::updated, this, &LabPage::scheduleRefresh);
    connect(&m_lab.pcs(), &LabPcs::statusChanged, this, &LabPage::scheduleRefresh);
    connect(&m_lab, &LabSession::runsChanged, this, &LabPage::refresh);
    connect(&m_lab.control(), &RunSession::phaseChanged, this, &LabPage::refresh);
    connect(&ThemeStore::instance(), &ThemeStore::changed, this, &LabPage::refresh);
    connect(m_charts, &LabCharts::timePicked, this, &LabPage::showMoment);
    connect(m_controls, &LabControls::allSettingsRequested, this,
            [this] { openAndDeleteOnClose(new SettingsSheet(m_lab, this)); });
    connect(m_runBar, &RunBar::repeatsRequested, this, [this] {
        // Selecting the run again makes it the one to repeat, even if a slider has moved since.
        m_lab.history().select(m_lab.history().selected());
        Q_EMIT repeatsRequested();
    });
    connect(m_controls, &LabControls::failed, this, &LabPage::failed);
    connect(&m_lab, &LabSession::settingsChanged, this, &LabPage::scheduleRefresh);
    connect(tabs, &RuleTabs::restartRequested, this, [this] {
        if (!m_runBar->isStartBlocked()) {
            m_lab.restart();
        }
    });
    connect(tabs, &RuleTabs::saved, this, [this](const QString& path) { Q_EMIT exported(path, {}); });
    connect(m_map, &MapPanel::enlargedWorkerChanged, this, &LabPage::refresh);
    connect(m_map, &MapPanel::failed, this, &LabPage::failed);
    connect(m_exporter, &RunExporter::failed, this, &LabPage::failed);
    connect(m_exporter, &RunExporter::exported, this, &LabPage::exported);
}

QWidget* LabPage::makeRunRow()
{
    m_inspect = new QPushButton(tr("Inspect model"));
    m_exportModel = new QPushButton(tr("Export model"));
    m_exportCsv = new QPushButton(tr("Export CSV"));
    connect(m_inspect, &QPushButton::clicked, this,
            [this] { openAndDeleteOnClose(new InspectDialog(m_lab.history().selected(), this)); });
    connect(m_exportModel, &QPushButton::clicked, this, [this] { exportRun(RunExporter::Kind::model); });
    connect(m_exportCsv, &QPushButton::clicked, this, [this] { exportRun(RunExporter::Kind::csv); });
    m_runRow = new QWidget;
    auto* row = new QHBoxLayout(m_runRow);
    row->setContentsMargins({});
    row->setSpacing(8);
    row->addWidget(m_runs, 1);
    row->addSpacing(16);
    row->addWidget(m_inspect, 0, Qt::AlignTop);
    // Side by side, the buttons would leave no room for the names of the runs in a small window.
    auto* exports = new QVBoxLayout;
    exports->addWidget(m_exportModel);
    exports->addWidget(m_exportCsv);
    exports->addStretch();
    row->addLayout(exports);
    return m_runRow;
}

void LabPage::exportRun(RunExporter::Kind kind)
{
    if (m_lab.history().selected()) {
        m_exporter->exportAs(kind, m_lab.history().selected());
    } else {
        Q_EMIT failed(tr("There is nothing to export yet. Start a run, or select one in the list."));
    }
}

void LabPage::setLessonView(const std::optional<LessonView>& view)
{
    const bool isLesson = view.has_value();
    const LessonView lesson = view.value_or(LessonView());
    m_controls->showOnly(isLesson ? std::optional(lesson.controls) : std::nullopt);
    m_hasSidebar = !isLesson || !lesson.controls.empty();
    m_runRow->setVisible(!isLesson);
    m_map->setLinksEditable(lesson.areLinksEditable);
    const bool isAboutWaiting = lesson.observed == lessons::kStepsDone;
    m_map->allowTimeline(!isLesson || isAboutWaiting);
    m_charts->setObservedMetric(lesson.observed);
    m_charts->setMessageBudget(lesson.messageBudget);
    m_runBar->setStartBlocker(lesson.startBlocker);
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

/// Shows the selected run as it was at \p timeS, or as it is now.
void LabPage::showMoment(std::optional<double> timeS)
{
    const LabRunPtr& run = m_lab.history().selected();
    if (timeS && run) {
        m_momentS = std::min(*timeS, run->latest().status.timeS);
    } else {
        m_momentS.reset();
    }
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
        m_refreshTimer.start();
    }
}

void LabPage::refresh()
{
    const LabRunPtr& run = m_lab.history().selected();
    const bool isTraining = m_lab.shownScenario().workload == Workload::training;
    const bool isFollowing = m_lab.pcs().place() == LabPlace::following;
    m_sidebar->setVisible(m_hasSidebar && !isFollowing);
    m_sidebar->setFixedWidth(kSidebarWidth.rounded());
    m_pcBar->refresh();
    m_controls->setFaultTarget(m_map->enlargedWorker());
    m_controls->refreshFromRun();
    // The editor needs room for 80 characters, and the playground's cards for their decision maps.
    const bool needsWideMap = m_lab.rules().isUsed() || hasDecisionMaps(m_lab.shownScenario());
    const int mapPercent = needsWideMap ? 58 : 42;
    m_middle->setStretch(0, mapPercent);
    m_middle->setStretch(1, 100 - mapPercent);
    m_runBar->refresh(advice());
    m_map->refresh(m_momentS);
    m_charts->refresh(m_momentS);
    m_runs->refresh();
    m_inspect->setEnabled(run != nullptr);
    m_exportModel->setEnabled(run && isTraining);
    m_exportCsv->setEnabled(run != nullptr);
}

}  // namespace gossip::ui
