// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/run/details/worker_panel.h"

#include "ui/common/engine_text.h"
#include "ui/common/format.h"
#include "ui/common/label_and_panel.h"
#include "ui/common/language.h"
#include "ui/common/theme/icons.h"
#include "ui/common/theme/role.h"
#include "ui/common/theme/theme.h"
#include "ui/run/details/class_bars.h"
#include "ui/run/details/history_strip.h"
#include "ui/run/details/worker_evaluation_view.h"
#include "ui/session/run_history.h"

#include <gossip/data/partition.h>

#include <QGridLayout>
#include <QHBoxLayout>
#include <QLocale>
#include <QPushButton>
#include <QScrollArea>
#include <QVBoxLayout>

#include <algorithm>
#include <numeric>

namespace gossip::ui {

namespace {

constexpr double kSlowFactor = 4.0;  // The same factor as in FaultControls.

bool isDown(gossip::WorkerState state)
{
    return state == WorkerState::crashed || state == WorkerState::diverged;
}

}  // namespace

WorkerPanel::WorkerPanel(RunHistory* history, const WorkerTableModel* workers, QWidget* parent)
    : QWidget(parent),
      m_history(history),
      m_workers(workers),
      m_name(new QLabel),
      m_state(new QLabel),
      m_valueLabel(makeRoleLabel(QString(), nullptr)),
      m_crash(new QPushButton),
      m_slow(new QPushButton),
      m_accuracy(new HistoryStrip(report::ColorRole::running, 100.0, nullptr)),
      m_loss(new HistoryStrip(report::ColorRole::ink, std::nullopt, nullptr)),
      m_probability(new HistoryStrip(report::ColorRole::gossip, std::nullopt, nullptr)),
      m_dataTitle(makeRoleLabel(QStringLiteral("title"), nullptr)),
      m_dataNote(makeRoleLabel(QStringLiteral("muted"), nullptr)),
      m_classes(new ClassBars(nullptr)),
      m_evaluationView(new WorkerEvaluationView(history, nullptr))
{
    auto* area = new QScrollArea(this);
    auto* content = new QWidget;
    content->setAttribute(Qt::WA_StyledBackground);
    setRole(content, "bar");
    setRole(m_name, "title");
    area->setWidgetResizable(true);
    area->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    area->setFocusPolicy(Qt::NoFocus);
    makeContent(new QVBoxLayout(content));
    area->setWidget(content);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->addWidget(area);
    connect(m_crash, &QPushButton::clicked, this, &WorkerPanel::toggleCrash);
    connect(m_slow, &QPushButton::clicked, this, &WorkerPanel::toggleSlow);
    const auto fitName = [this] { m_name->setFont(uiFont(16, true)); };
    connect(&ThemeStore::instance(), &ThemeStore::changed, this, fitName);
    fitName();
    onLanguageChange(this, [this] { retranslate(); });
    retranslate();
}

void WorkerPanel::makeContent(QVBoxLayout* column)
{
    column->setContentsMargins(12, 10, 8, 10);
    column->setSpacing(10);
    auto* head = new QHBoxLayout;
    head->addWidget(m_name);
    head->addStretch();
    head->addWidget(m_state);
    auto* lines = new QGridLayout;
    lines->setVerticalSpacing(4);
    for (int number = WorkerTableModel::Steps; number < WorkerTableModel::ColumnCount; ++number) {
        MetricRow& line = m_metricRows[number];
        line = {new QLabel, new QLabel};
        line.title->setProperty("role", QStringLiteral("muted"));
        line.value->setAlignment(Qt::AlignRight);
        line.value->setTextInteractionFlags(Qt::TextSelectableByMouse);
        lines->addWidget(line.title, number, 0);
        lines->addWidget(line.value, number, 1);
    }
    auto* buttons = new QHBoxLayout;
    buttons->addWidget(m_crash);
    buttons->addWidget(m_slow);
    m_crash->setObjectName(QStringLiteral("crashWorker"));
    m_slow->setObjectName(QStringLiteral("slowWorker"));
    m_crash->setIcon(themedIcon(IconShape::crash));
    m_slow->setIcon(themedIcon(IconShape::slow));
    m_valueLabel->setObjectName(QStringLiteral("heldNumber"));
    column->addLayout(head);
    column->addWidget(m_valueLabel);
    column->addLayout(buttons);
    column->addLayout(lines);
    for (QWidget* part : std::initializer_list<QWidget*>{m_accuracy, m_loss, m_probability}) {
        column->addWidget(part);
    }
    column->addSpacing(4);
    for (QWidget* part : std::initializer_list<QWidget*>{m_dataTitle, m_dataNote, m_classes}) {
        column->addWidget(part);
    }
    column->addSpacing(4);
    column->addWidget(m_evaluationView);
    column->addStretch();
}

bool WorkerPanel::hasWorker() const
{
    return m_worker >= 0 && m_worker < m_workers->rowCount();
}

void WorkerPanel::setWorker(int worker)
{
    m_worker = worker;
    m_evaluationView->setWorker(hasWorker() ? worker : -1);
    showClasses();
    refresh();
}

void WorkerPanel::begin()
{
    m_counts.clear();
    for (QWidget* part :
         std::initializer_list<QWidget*>{m_accuracy, m_loss, m_dataTitle, m_dataNote, m_classes, m_evaluationView}) {
        part->setVisible(m_history->scenario().workload == gossip::Workload::training);
    }
    retranslateViews();
    countClasses();
    refresh();
}

void WorkerPanel::countClasses()
{
    const gossip::DatasetPtr dataset = m_history->dataset();
    showClasses();
    if (!dataset) {
        return;
    }
    m_countingJob.start([this, dataset, scenario = m_history->scenario()]() -> BackgroundJob::Completion {
        const auto counts = gossip::classCounts(scenario, *dataset);
        return [this, dataset, counts] {
            if (!counts || dataset != m_history->dataset()) {
                return;
            }
            m_counts = *counts;
            showClasses();
        };
    });
}

void WorkerPanel::showClasses()
{
    const bool known = hasWorker() && std::size_t(m_worker) < m_counts.size();
    m_classes->setVisible(known);
    if (!known) {
        m_dataNote->setText(tr("Start a run to see this worker's training data."));
        return;
    }
    const auto& own = m_counts[std::size_t(m_worker)];
    std::uint32_t maxCount = 1;
    for (const auto& counts : m_counts) {
        maxCount = std::max(maxCount, *std::max_element(counts.begin(), counts.end()));
    }
    QStringList names;
    const std::vector<std::string>& classNames = m_history->dataset()->classNames;
    for (const std::string& name : classNames) {
        names << classText(name, classNames);
    }
    const auto images = std::accumulate(own.begin(), own.end(), std::uint64_t{0});
    const auto held = int(std::count_if(own.begin(), own.end(), [](std::uint32_t count) { return count > 0; }));
    m_dataNote->setText(
        tr("%1 samples, %2 of %3 classes").arg(QLocale().toString(qulonglong(images))).arg(held).arg(own.size()));
    m_classes->setCounts(own, names, maxCount);
}

void WorkerPanel::refresh()
{
    const bool canAct = m_history->run()->isInProgress() && !m_history->momentS() && hasWorker();
    m_crash->setEnabled(canAct);
    m_slow->setEnabled(canAct);
    refreshHistories();
    if (!hasWorker()) {
        m_name->setText(tr("No worker selected"));
        m_state->clear();
        for (const MetricRow& line : m_metricRows) {
            if (line.value != nullptr) {
                line.value->setText(QStringLiteral("–"));
            }
        }
        return;
    }
    const WorkerTableRow& row = m_workers->row(m_worker);
    m_name->setText(row.name);
    m_valueLabel->setText(valueText(row));
    m_valueLabel->setVisible(!m_valueLabel->text().isEmpty());
    m_state->setText(m_workers->index(m_worker, WorkerTableModel::State).data().toString());
    const bool isRunning = row.state == WorkerState::running;
    setRole(m_state, isDown(row.state) ? QStringLiteral("error") : isRunning ? QString() : QStringLiteral("warning"));
    for (int column = WorkerTableModel::Steps; column < WorkerTableModel::ColumnCount; ++column) {
        m_metricRows[column].value->setText(m_workers->index(m_worker, column).data().toString());
    }
    m_crash->setText(isDown(row.state) ? tr("Restart") : tr("Crash"));
    m_slow->setText(isSlowed() ? tr("Restore speed") : tr("Slow down"));
    m_slow->setEnabled(canAct && !isDown(row.state));
}

/// Formats the worker's value x. With sum-weights, also shows the transmitted pair (w·x, w), whose quotient is x.
QString WorkerPanel::valueText(const WorkerTableRow& row) const
{
    if (!row.value) {
        return {};
    }
    const QString number = tr("Value: x = %1").arg(numberText(row.value, 4));
    return !row.sumWeight ? number
                          : number + QLatin1Char('\n') +
                                tr("push-sum pair w·x = %1 and w = %2; x is their ratio")
                                    .arg(numberText(*row.sumWeight * *row.value, 4), numberText(row.sumWeight, 4));
}

void WorkerPanel::refreshHistories()
{
    if (!isVisible()) {
        return;
    }
    const WorkerHistories& histories = m_history->workers();
    for (HistoryStrip* strip : {m_accuracy, m_loss, m_probability}) {
        strip->setMarker(m_history->momentS());
    }
    const auto percent = [](std::vector<QPointF> points) {
        for (QPointF& point : points) {
            point.ry() *= 100.0;
        }
        return points;
    };
    m_accuracy->setPoints(percent(histories.accuracy(m_worker)), histories.newestS());
    m_loss->setPoints(histories.loss(m_worker), histories.newestS());
    m_probability->setPoints(percent(histories.probability(m_worker)), histories.newestS());
}

void WorkerPanel::toggleCrash()
{
    if (!hasWorker()) {
        return;
    }
    gossip::Fault fault;
    fault.kind = isDown(m_workers->row(m_worker).state) ? FaultKind::rejoin : FaultKind::crash;
    fault.workers = {m_worker};
    Q_EMIT commandRequested(fault);
}

/// Returns true if a fault in the current run slows the worker.
bool WorkerPanel::isSlowed() const
{
    const RunSession& run = *m_history->run();
    return run.isInProgress() && run.latest().status.faults && run.latest().status.faults->isSlowed(m_worker);
}

void WorkerPanel::toggleSlow()
{
    if (!hasWorker()) {
        return;
    }
    gossip::Fault fault;
    fault.kind = FaultKind::slow;
    fault.workers = {m_worker};
    fault.factor = isSlowed() ? 1.0 : kSlowFactor;
    Q_EMIT commandRequested(fault);
}

void WorkerPanel::retranslate()
{
    for (int column = WorkerTableModel::Steps; column < WorkerTableModel::ColumnCount; ++column) {
        m_metricRows[column].title->setText(m_workers->headerData(column, Qt::Horizontal).toString());
        m_metricRows[column].title->setToolTip(
            m_workers->headerData(column, Qt::Horizontal, Qt::ToolTipRole).toString());
    }
    m_crash->setText(tr("Crash"));
    m_slow->setText(tr("Slow down"));
    m_crash->setWhatsThis(tr("Crashes this worker, or restarts it. The others continue without it."));
    m_slow->setWhatsThis(
        tr("Makes this worker four times slower, or restores its speed. Only synchronous protocols wait for it."));
    retranslateViews();
    m_evaluationView->retranslate();
    showClasses();
    refresh();
}

void WorkerPanel::retranslateViews()
{
    const auto percent = [](double value) { return percentText(value / 100.0); };
    m_accuracy->setTexts(tr("%1 [%]").arg(metricTitleText(m_history->scenario().evaluation.metric)),
                         tr("The score of this worker's local model on test images at each evaluation. Mixing in other "
                            "models can lift it above what its own data allows."),
                         percent);
    m_loss->setTexts(tr("Training loss"),
                     tr("The mean cross-entropy of this worker's batches since the previous record. It falls as the "
                        "model fits the worker's data."),
                     [](double value) { return numberText(value); });
    m_probability->setTexts(tr("Gossip probability [%]"),
                            tr("The probability p that this worker sends its model after a step. The slider and the "
                               "timeline can change it during a run."),
                            percent);
    m_dataTitle->setText(tr("Training data"));
    m_classes->setAccessibleName(tr("This worker's training samples by class"));
    m_classes->setWhatsThis(
        tr("The number of training samples of each class on this worker. The scale is the same for all workers."));
}

void WorkerPanel::showEvent(QShowEvent* event)
{
    QWidget::showEvent(event);
    refresh();
}

}  // namespace gossip::ui
