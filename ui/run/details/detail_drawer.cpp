// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/run/details/detail_drawer.h"

#include "ui/common/format.h"
#include "ui/common/language.h"
#include "ui/common/theme/theme.h"
#include "ui/plot/time_axis.h"
#include "ui/plot/traffic_chart.h"
#include "ui/run/details/diagnostics_panel.h"
#include "ui/run/details/insight_panel.h"
#include "ui/run/details/worker_panel.h"
#include "ui/session/run_history.h"

#include <gossip/protocols/catalog.h>

#include <QAbstractButton>
#include <QFontMetrics>
#include <QHBoxLayout>
#include <QHeaderView>
#include <QItemSelectionModel>
#include <QPainter>
#include <QScrollBar>
#include <QSignalBlocker>
#include <QTabBar>
#include <QTabWidget>
#include <QTableView>
#include <QVBoxLayout>

#include <algorithm>

namespace gossip::ui {

namespace {

constexpr Px kClosedWidth(28);
constexpr Px kOpenWidth(312);  // 360 px at 1920×1080
constexpr Px kRowHeight(24);
constexpr Px kVerticalGlyphHeight(17);   // Height per character of vertical Japanese text.
constexpr int kFlushMs = 250;            // Metrics are refreshed at most four times a second.
constexpr int kMaxMeasuredNames = 1001;  // Measuring more would delay the start of a large run.
constexpr int kCellMargins = 14;         // Horizontal space around a cell's text, in px.

/// The strip that opens and closes the drawer. It shows an arrow and a vertical caption: rotated Latin text or stacked
/// Japanese characters.
class DrawerHandle : public QAbstractButton {
public:
    explicit DrawerHandle(QWidget* parent) : QAbstractButton(parent)
    {
        setCheckable(true);
        updateWidth();
        connect(&ThemeStore::instance(), &ThemeStore::changed, this, &DrawerHandle::updateWidth);
        setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Expanding);
        setCursor(Qt::PointingHandCursor);
        setFocusPolicy(Qt::StrongFocus);
    }

protected:
    void paintEvent(QPaintEvent*) override
    {
        QPainter painter(this);
        painter.setRenderHint(QPainter::Antialiasing);
        painter.setPen(hasFocus() ? theme().primary : theme().grid);
        painter.setBrush(theme().panel);
        painter.drawRoundedRect(QRectF(rect()).adjusted(0.5, 0.5, -0.5, -0.5), 6, 6);
        painter.setPen(QPen(theme().muted, 1.6));
        const double point = isChecked() ? 3.0 : -3.0;
        const double middle = width() / 2.0;
        painter.drawPolyline(QPolygonF({{middle - point, 12}, {middle + point, 17}, {middle - point, 22}}));
        painter.setPen(theme().muted);
        painter.setFont(uiFont(12));
        paintCaption(painter);
    }

private:
    void updateWidth() { setFixedWidth(kClosedWidth.rounded()); }
    void paintCaption(QPainter& painter) const
    {
        const bool isCjk = !text().isEmpty() && text().front().unicode() > 0x2E7F;
        if (isCjk) {
            for (int i = 0; i < text().size(); ++i) {
                painter.drawText(QRectF(0, 34 + kVerticalGlyphHeight * i, width(), kVerticalGlyphHeight),
                                 int(Qt::AlignCenter), text().mid(i, 1));
            }
            return;
        }
        painter.translate(width(), 34);
        painter.rotate(90.0);
        painter.drawText(QRectF(0, 0, height() - 34, width()), int(Qt::AlignLeft | Qt::AlignVCenter), text());
    }
};

QTableView* makeTable(QWidget* parent, QAbstractItemModel* model)
{
    auto* table = new QTableView(parent);
    table->setModel(model);
    table->setSelectionBehavior(QAbstractItemView::SelectRows);
    table->setSelectionMode(QAbstractItemView::SingleSelection);
    table->setEditTriggers(QAbstractItemView::NoEditTriggers);
    table->setTabKeyNavigation(false);
    table->setShowGrid(false);
    table->setWordWrap(false);
    table->verticalHeader()->hide();
    table->verticalHeader()->setDefaultSectionSize(kRowHeight.rounded());
    table->horizontalHeader()->setHighlightSections(false);
    return table;
}

}  // namespace

DetailDrawer::DetailDrawer(RunHistory* history, QWidget* parent)
    : QWidget(parent),
      m_history(history),
      m_workers(new WorkerTableModel(this)),
      m_events(new EventLogModel(this)),
      m_handle(new DrawerHandle(this)),
      m_tabs(new QTabWidget(this)),
      m_axis(new TimeAxis(this))
{
    m_handle->setObjectName(QStringLiteral("details"));
    m_tabs->setObjectName(QStringLiteral("drawerTabs"));
    makeTabs();
    setUpTables();
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(0, 0, 0, 0);
    row->setSpacing(0);
    row->addWidget(m_handle);
    row->addWidget(m_tabs, 1);
    connect(m_handle, &QAbstractButton::clicked, this, &DetailDrawer::setOpen);
    connect(&ThemeStore::instance(), &ThemeStore::changed, this, [this] {
        for (QTableView* table : {m_table, m_log}) {
            table->verticalHeader()->setDefaultSectionSize(kRowHeight.rounded());
        }
        sizeColumns();
        setOpen(isOpen());
        update();
    });
    m_flushTimer.setSingleShot(true);
    m_flushTimer.setInterval(kFlushMs);
    connect(&m_flushTimer, &QTimer::timeout, this, &DetailDrawer::flush);
    connectRun();
    onLanguageChange(this, [this] { retranslate(); });
    retranslate();
    reset();
    setOpen(false);
}

DetailDrawer::~DetailDrawer()
{
    // The chart uses the axis until it is destroyed, so it must be deleted first.
    delete m_tabs;
}

void DetailDrawer::makeTabs()
{
    m_panel = new WorkerPanel(m_history, m_workers, m_tabs);
    m_diagnostics = new DiagnosticsPanel(m_history, 1, m_tabs);
    m_table = makeTable(m_tabs, m_workers);
    m_table->setObjectName(QStringLiteral("workerTable"));
    m_traffic = new TrafficChart(m_axis, m_tabs);
    m_traffic->setObjectName(QStringLiteral("trafficChart"));
    m_traffic->setCompact(true);
    m_tabs->setDocumentMode(true);
    m_tabs->tabBar()->setExpanding(true);
    m_tabs->tabBar()->setUsesScrollButtons(false);
    m_tabs->tabBar()->setStyleSheet(QStringLiteral("QTabBar::tab { padding: 6px 3px; }"));
    for (QWidget* page : std::initializer_list<QWidget*>{m_panel, m_table, m_traffic, m_diagnostics, makeLog()}) {
        m_tabs->addTab(page, QString());
    }
    connect(m_tabs, &QTabWidget::currentChanged, this, &DetailDrawer::flush);
    connect(m_panel, &WorkerPanel::commandRequested, this, &DetailDrawer::commandRequested);
}

QWidget* DetailDrawer::makeLog()
{
    auto* page = new QWidget(m_tabs);
    m_insights = new InsightPanel(page);
    m_log = makeTable(page, m_events);
    m_log->setObjectName(QStringLiteral("eventLog"));
    auto* column = new QVBoxLayout(page);
    column->setContentsMargins(0, 0, 0, 0);
    column->addWidget(m_insights, 2);
    column->addWidget(m_log, 3);
    connect(m_insights, &InsightPanel::momentPicked, this, &DetailDrawer::selectEventAt);
    connect(m_insights, &InsightPanel::momentPicked, m_history, &RunHistory::lookBack);
    return page;
}

/// Selects the log entry nearest to \p timeS and scrolls to it.
void DetailDrawer::selectEventAt(double timeS)
{
    const int row = m_events->rowAt(timeS);
    if (row < 0) {
        return;
    }
    m_log->selectRow(row);
    m_log->scrollTo(m_events->index(row, 0), QAbstractItemView::PositionAtCenter);
}

void DetailDrawer::setUpTables()
{
    connect(m_table->selectionModel(), &QItemSelectionModel::currentRowChanged, this,
            [this](const QModelIndex& current) {
                if (!current.isValid() || current.row() == m_selected) {
                    return;
                }
                setSelectedWorker(current.row());
                Q_EMIT workerSelected(current.row());
            });
    m_log->horizontalHeader()->setSectionResizeMode(EventLogModel::What, QHeaderView::Stretch);
    m_log->setColumnWidth(EventLogModel::Time, 52);
    m_log->setColumnWidth(EventLogModel::Subject, 76);
    // Keep the newest entry in view unless the user has scrolled up.
    connect(m_events, &QAbstractItemModel::rowsAboutToBeInserted, m_log, [this] {
        const QScrollBar* bar = m_log->verticalScrollBar();
        if (bar->value() == bar->maximum()) {
            QMetaObject::invokeMethod(m_log, &QTableView::scrollToBottom, Qt::QueuedConnection);
        }
    });
}

void DetailDrawer::connectRun()
{
    connect(m_history, &RunHistory::wasReset, this, &DetailDrawer::reset);
    connect(m_history, &RunHistory::updateAdded, this, &DetailDrawer::apply);
    connect(m_history, &RunHistory::momentChanged, this, &DetailDrawer::onMomentChanged);
    connect(m_history->run(), &RunSession::ended, this, &DetailDrawer::flush);
    connect(m_history->run(), &RunSession::phaseChanged, m_panel, &WorkerPanel::refresh);
}

void DetailDrawer::reset()
{
    const gossip::Scenario& scenario = m_history->scenario();
    const int workers = gossip::effectiveWorkerCount(scenario);
    m_pending = {};
    m_workers->begin(scenario, workers);
    m_events->begin(scenario);
    m_insights->begin(scenario, m_history->dataset());
    m_panel->begin();
    m_axis->clear();
    m_traffic->setDataset(m_history->dataset());
    m_traffic->setScenario(scenario);
    sizeColumns();
    setSelectedWorker(m_selected < workers ? m_selected : -1);
}

void DetailDrawer::apply(const gossip::RunUpdate& update)
{
    m_traffic->apply(update);
    m_insights->apply(update);
    m_pending.status.state = update.status.state;
    if (m_history->momentS()) {
        return m_panel->refresh();
    }
    m_events->append(update.delta.events);
    std::vector<gossip::Record> records = std::move(m_pending.delta.records);
    records.insert(records.end(), update.delta.records.begin(), update.delta.records.end());
    m_pending.status.workers = update.status.workers;
    m_pending.delta.records = std::move(records);
    if (!m_flushTimer.isActive()) {
        m_flushTimer.start();
    }
}

/// Shows the state at another time. The chart keeps its complete history.
void DetailDrawer::onMomentChanged(const gossip::RunUpdate& moment)
{
    m_axis->setMoment(m_history->momentS());
    m_pending.delta.records.clear();
    m_workers->showMoment(moment);
    if (m_events->rowCount() != int(moment.delta.events.size())) {
        m_events->begin(m_history->scenario());
        m_events->append(moment.delta.events);
        m_log->scrollToBottom();
    }
    m_panel->refresh();
}

void DetailDrawer::flush()
{
    if (m_history->momentS()) {
        return;
    }
    m_workers->apply(m_pending);
    m_pending.delta.records.clear();
    m_panel->refresh();
}

bool DetailDrawer::isOpen() const
{
    return m_handle->isChecked();
}

void DetailDrawer::setOpen(bool open)
{
    m_handle->setChecked(open);
    m_tabs->setVisible(open);
    setFixedWidth((open ? kOpenWidth : kClosedWidth).rounded());
}

void DetailDrawer::setSelectedWorker(int worker)
{
    m_selected = worker;
    m_panel->setWorker(worker);
    m_diagnostics->setSelectedWorker(worker);
    const QSignalBlocker blocker(m_table->selectionModel());
    if (worker >= 0 && worker < m_workers->rowCount()) {
        m_table->selectRow(worker);
    } else {
        m_table->clearSelection();
    }
    m_table->viewport()->update();
}

void DetailDrawer::retranslate()
{
    m_handle->setText(tr("Details"));
    m_tabs->setAccessibleName(tr("Details"));
    m_handle->setAccessibleName(tr("Worker and event details"));
    m_handle->setToolTip(tr("Shows or hides the details"));
    const QString titles[] = {tr("Selected"), tr("Workers"), tr("Traffic"), tr("Diagnostics"), tr("Log")};
    for (int tab = 0; tab < m_tabs->count(); ++tab) {
        m_tabs->setTabText(tab, titles[tab]);
    }
    m_table->setAccessibleName(tr("All workers"));
    m_log->setAccessibleName(tr("Event log"));
    m_workers->retranslate();
    m_events->retranslate();
    sizeColumns();
}

void DetailDrawer::sizeColumns()
{
    // Size the columns for the widest expected content, so that they do not jump with every refresh.
    const QFontMetrics metrics(m_table->font());
    const auto cellWidth = [&metrics](const QString& text) { return metrics.horizontalAdvance(text) + kCellMargins; };
    for (int column = 0; column < WorkerTableModel::ColumnCount; ++column) {
        const QString heading = m_workers->headerData(column, Qt::Horizontal, Qt::DisplayRole).toString();
        int width = std::max(cellWidth(heading), cellWidth(QStringLiteral("0.00888")));
        if (column == WorkerTableModel::Name) {
            width = cellWidth(heading);
            for (int worker = 0; worker < std::min(m_workers->rowCount(), kMaxMeasuredNames); ++worker) {
                width = std::max(width, cellWidth(m_workers->row(worker).name));
            }
        }
        if (column == WorkerTableModel::State) {
            width = std::max(width, cellWidth(WorkerTableModel::tr("not started")));
            for (const auto state : {WorkerState::running, WorkerState::slow, WorkerState::crashed,
                                     WorkerState::rejoining, WorkerState::diverged, WorkerState::waiting}) {
                width = std::max(width, cellWidth(workerStateText(state)));
            }
        }
        m_table->setColumnWidth(column, width);
    }
}

}  // namespace gossip::ui
