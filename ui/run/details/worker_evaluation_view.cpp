// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/run/details/worker_evaluation_view.h"

#include "ui/common/engine_text.h"
#include "ui/common/format.h"
#include "ui/common/label_and_panel.h"
#include "ui/common/mistake_gallery.h"
#include "ui/plot/heat_map_view.h"
#include "ui/session/run_history.h"

#include <gossip/metrics/primary_metric.h>

#include <QHBoxLayout>
#include <QLocale>
#include <QProgressBar>
#include <QPushButton>
#include <QVBoxLayout>

#include <algorithm>
#include <cmath>

namespace gossip::ui {

namespace {

constexpr int kPollMs = 100;
constexpr qint64 kMaxAutoEvaluationMs = 700;  // Slower evaluations run only on request.

}  // namespace

WorkerEvaluationView::WorkerEvaluationView(RunHistory* history, QWidget* parent)
    : QWidget(parent),
      m_history(history),
      m_title(makeRoleLabel(QStringLiteral("title"), this)),
      m_evaluateButton(new QPushButton(this)),
      m_progress(new QProgressBar(this)),
      m_note(makeRoleLabel(QStringLiteral("muted"), this)),
      m_gallery(new MistakeGallery(this)),
      m_confusionTitle(makeRoleLabel(QStringLiteral("title"), this)),
      m_confusion(new HeatMapView(this))
{
    m_evaluateButton->setObjectName(QStringLiteral("look"));
    m_progress->setRange(0, 100);
    m_progress->setTextVisible(false);
    auto* head = new QHBoxLayout;
    head->addWidget(m_title, 1);
    head->addWidget(m_evaluateButton);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(6);
    column->addLayout(head);
    for (QWidget* part :
         std::initializer_list<QWidget*>{m_progress, m_note, m_gallery, m_confusionTitle, m_confusion}) {
        column->addWidget(part);
    }
    m_poll.setInterval(kPollMs);
    connect(&m_poll, &QTimer::timeout, this,
            [this] { m_progress->setValue(int(std::lround(100.0 * m_sharedProgress->fraction))); });
    connect(m_evaluateButton, &QPushButton::clicked, this, &WorkerEvaluationView::evaluate);
    connect(m_history, &RunHistory::wasReset, this, &WorkerEvaluationView::reset);
    connect(m_history, &RunHistory::updateAdded, this, &WorkerEvaluationView::onRunUpdate);
    connect(m_history, &RunHistory::momentChanged, this, &WorkerEvaluationView::refresh);
    connect(&m_job, &BackgroundJob::busyChanged, this, &WorkerEvaluationView::refresh);
    retranslate();
}

WorkerEvaluationView::~WorkerEvaluationView()
{
    if (m_sharedProgress) {
        m_sharedProgress->canceled = true;
    }
}

bool WorkerEvaluationView::canEvaluate() const
{
    return m_worker >= 0 && !m_history->momentS() && m_history->run()->engineRun() != nullptr &&
           m_history->dataset() != nullptr;
}

void WorkerEvaluationView::reset()
{
    if (m_sharedProgress) {
        m_sharedProgress->canceled = true;
    }
    m_results.clear();
    m_lastDurationMs = 0;
    refresh();
}

void WorkerEvaluationView::setWorker(int worker)
{
    if (worker == m_worker) {
        return;
    }
    m_worker = worker;
    refresh();
    if (m_autoEvaluate && isVisible() && displayedResult() == nullptr) {
        evaluate();
    }
}

void WorkerEvaluationView::showEvent(QShowEvent* event)
{
    QWidget::showEvent(event);
    refresh();
}

void WorkerEvaluationView::onRunUpdate(const gossip::RunUpdate& update)
{
    const bool evaluated =
        std::any_of(update.delta.records.begin(), update.delta.records.end(),
                    [](const gossip::Record& record) { return record.metrics.testAccuracy.has_value(); });
    if (evaluated && m_autoEvaluate && isVisible() && m_lastDurationMs < kMaxAutoEvaluationMs) {
        evaluate();
    }
}

void WorkerEvaluationView::evaluate()
{
    if (!canEvaluate() || m_job.isBusy()) {
        return;
    }
    m_autoEvaluate = true;
    auto progress = std::make_shared<Progress>();
    m_sharedProgress = progress;
    const std::shared_ptr<gossip::Run> watched = m_history->run()->engineRun();
    const WorkerResult wanted{m_worker, m_history->run()->latest().status.timeS, nullptr};
    // Use the same test images as the accuracies on the map, so that both agree.
    const int samples = m_history->scenario().evaluation.samples;
    m_job.start([this, watched, wanted, progress, samples]() -> BackgroundJob::Completion {
        QElapsedTimer clock;
        clock.start();
        const auto reportProgress = [&progress](double share) {
            progress->fraction = share;
            return !progress->canceled;
        };
        auto evaluation = watched->evaluate({wanted.worker}, {samples, MistakeGallery::kMaxImages, reportProgress});
        return [this, watched, wanted, evaluation = std::move(evaluation), took = clock.elapsed()] {
            m_lastDurationMs = took;
            storeResult(watched, wanted, evaluation);
        };
    });
    m_poll.start();
}

void WorkerEvaluationView::storeResult(const std::shared_ptr<gossip::Run>& run, WorkerResult result,
                                       const gossip::Result<gossip::Evaluation>& evaluation)
{
    m_poll.stop();
    if (!evaluation || run != m_history->run()->engineRun()) {
        return;
    }
    result.evaluation = std::make_shared<const gossip::Evaluation>(*evaluation);
    m_results.push_back(std::move(result));
    if (m_results.size() > kMaxStoredResults) {
        m_results.pop_front();
    }
    refresh();
}

const WorkerEvaluationView::WorkerResult* WorkerEvaluationView::displayedResult() const
{
    for (auto result = m_results.rbegin(); result != m_results.rend(); ++result) {
        if (result->worker == m_worker && (!m_history->momentS() || result->timeS <= *m_history->momentS())) {
            return &*result;
        }
    }
    return nullptr;
}

QStringList WorkerEvaluationView::classNames() const
{
    QStringList names;
    if (const auto dataset = m_history->dataset()) {
        for (const std::string& name : dataset->classNames) {
            names << classText(name, dataset->classNames);
        }
    }
    return names;
}

void WorkerEvaluationView::refresh()
{
    const WorkerResult* result = displayedResult();
    if (m_job.isBusy() && m_evaluateButton->hasFocus()) {
        setFocus();  // Keep the focus from jumping to the next widget when the button is disabled.
    }
    m_evaluateButton->setEnabled(canEvaluate() && !m_job.isBusy());
    if (m_evaluateButton->isEnabled() && hasFocus()) {
        m_evaluateButton->setFocus();
    }
    m_evaluateButton->setText(result != nullptr ? tr("Re-evaluate") : tr("Evaluate"));
    m_progress->setVisible(m_job.isBusy());
    for (QWidget* part : std::initializer_list<QWidget*>{m_gallery, m_confusionTitle, m_confusion}) {
        part->setVisible(result != nullptr);
    }
    if (result != nullptr) {
        showResult(*result);
    } else if (m_history->momentS()) {
        m_note->setText(tr("This worker had not been evaluated by this time. Return to live to evaluate it."));
    } else if (m_history->run()->hasRun() && m_history->run()->engineRun() == nullptr) {
        m_note->setText(tr("A saved run does not include the local models. Run it again to evaluate them."));
    } else {
        m_note->setText(canEvaluate() ? tr("Click Evaluate to test this worker's model and see its mistakes.")
                                      : tr("Start a run to see this worker's mistakes."));
    }
    Q_EMIT displayChanged();
}

void WorkerEvaluationView::showResult(const WorkerResult& result)
{
    const gossip::Evaluation& evaluation = *result.evaluation;
    std::uint64_t images = 0;
    HeatValues values;
    values.maxValue = 1.0;
    for (std::size_t row = 0; row < evaluation.confusion.size(); ++row) {
        std::uint64_t sum = 0;
        for (const std::uint64_t count : evaluation.confusion[row]) {
            sum += count;
        }
        images += sum;
        values.rows << classNames().value(int(row));
        values.columns << QString::number(row);
        for (const std::uint64_t count : evaluation.confusion[row]) {
            values.cells.push_back(sum == 0 ? NAN : double(count) / double(sum));
        }
    }
    const gossip::Metric metric = m_history->scenario().evaluation.metric;
    m_note->setText(tr("At %1: %2 on %3 test samples.")
                        .arg(timeText(result.timeS), scoreText(gossip::scoreOf(evaluation, metric), metric),
                             QLocale().toString(qulonglong(images))));
    m_gallery->setMistakes(evaluation.mistakes, m_history->dataset(), classNames());
    m_confusion->setValues(std::move(values));
    const auto kept = result.evaluation;
    const QStringList names = classNames();
    m_confusion->setTexts(
        tr("Rows: true class. Columns: predicted class."),
        [kept, names](int row, int column) {
            return tr("%1 %2 predicted as %3 %4: %5")
                .arg(row)
                .arg(names.value(row))
                .arg(column)
                .arg(names.value(column))
                .arg(QLocale().toString(qulonglong(kept->confusion[std::size_t(row)][std::size_t(column)])));
        },
        [](double share) { return percentText(share, 0); });
}

void WorkerEvaluationView::retranslate()
{
    m_title->setText(tr("Misclassified images"));
    m_evaluateButton->setWhatsThis(tr("Evaluates this worker's model on the test images in the background. If that is "
                                      "fast, it is repeated at every evaluation."));
    m_progress->setAccessibleName(tr("Evaluation progress"));
    m_gallery->setAccessibleName(tr("Images that this worker misclassifies"));
    m_gallery->setWhatsThis(tr("The first test images that this worker's model misclassifies. The true class is above, "
                               "and the prediction is below in red."));
    m_confusionTitle->setText(tr("Confusion matrix"));
    m_confusion->setAccessibleName(tr("Confusion matrix of this worker"));
    m_confusion->setWhatsThis(tr("Rows are true classes, columns are predictions, and color shows the share of the "
                                 "row. The column of a class that the worker has never seen stays empty."));
    refresh();
}

}  // namespace gossip::ui
