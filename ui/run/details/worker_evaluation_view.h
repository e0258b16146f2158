// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/background_job.h"

#include <gossip/run/run.h>

#include <QElapsedTimer>
#include <QTimer>
#include <QWidget>

#include <atomic>
#include <deque>
#include <memory>
#include <optional>

class QLabel;
class QProgressBar;
class QPushButton;

namespace gossip::ui {

class HeatMapView;
class MistakeGallery;
class RunHistory;

/// Shows how the selected worker's local model performs on test images: its accuracy, some misclassified images and the
/// confusion matrix. It evaluates on request, and after that at every evaluation of the run, as long as the view is
/// visible and evaluating is fast.
///
/// Threading: the evaluation runs on a background thread.
class WorkerEvaluationView : public QWidget {
    Q_OBJECT
public:
    WorkerEvaluationView(RunHistory* history, QWidget* parent);
    ~WorkerEvaluationView() override;

    void setWorker(int worker);  ///< Pass -1 for no worker.
    void evaluate();             ///< Starts an evaluation in the background.
    [[nodiscard]] bool isEvaluating() const { return m_job.isBusy(); }
    void retranslate();

Q_SIGNALS:
    void displayChanged();  ///< The displayed result was updated or cleared.

protected:
    void showEvent(QShowEvent* event) override;

private:
    /// The result of evaluating one worker at one time.
    struct WorkerResult {
        int worker = -1;
        double timeS = 0.0;
        std::shared_ptr<const gossip::Evaluation> evaluation;
    };
    /// The state shared between the background thread and the GUI thread.
    struct Progress {
        std::atomic<double> fraction{0.0};
        std::atomic<bool> canceled{false};
    };
    static constexpr std::size_t kMaxStoredResults = 400;  ///< About 0.5 MB with ten classes and twelve mistakes each.

    void storeResult(const std::shared_ptr<gossip::Run>& run, WorkerResult result,
                     const gossip::Result<gossip::Evaluation>& evaluation);
    void reset();
    void onRunUpdate(const gossip::RunUpdate& update);
    void refresh();
    void showResult(const WorkerResult& result);
    [[nodiscard]] const WorkerResult* displayedResult() const;
    [[nodiscard]] bool canEvaluate() const;
    [[nodiscard]] QStringList classNames() const;

    RunHistory* m_history;
    int m_worker = -1;
    std::deque<WorkerResult> m_results;
    bool m_autoEvaluate = false;  ///< Set once the user has requested an evaluation.
    qint64 m_lastDurationMs = 0;
    QLabel* m_title;
    QPushButton* m_evaluateButton;
    QProgressBar* m_progress;
    QLabel* m_note;
    MistakeGallery* m_gallery;
    QLabel* m_confusionTitle;
    HeatMapView* m_confusion;
    QTimer m_poll;
    std::shared_ptr<Progress> m_sharedProgress;
    BackgroundJob m_job;  ///< Declared last, so that its work ends before the other members are destroyed.
};

}  // namespace gossip::ui
