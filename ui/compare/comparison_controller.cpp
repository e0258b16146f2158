// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/compare/comparison_controller.h"

#include "ui/common/background_job.h"
#include "ui/common/engine_text.h"
#include "ui/common/runs_folder.h"
#include "ui/common/session/dataset_loader.h"

#include <QDir>
#include <QTimer>

#include <functional>
#include <optional>
#include <stop_token>
#include <utility>

namespace gossip::ui {

namespace {

constexpr int kComparisonPollMs = 100;

struct PreparedComparison {
    std::unique_ptr<gossip::Comparison> experiment;
    /// This and `folder` are set if an existing folder was opened for viewing.
    std::optional<gossip::ComparisonOutcome> outcome;
    QString folder;
    std::optional<gossip::ComparisonPlan> plan;  ///< Set if the experiment has only been planned so far.
    std::optional<gossip::Error> error;
};

}  // namespace

struct ComparisonController::Impl {
    Impl(ComparisonController* owner, DatasetLoader& loader) : controller(owner), data(loader) {}

    void setPhase(Phase next);
    void prepare(std::function<PreparedComparison(const std::stop_token&)> work);
    void begin(gossip::ComparisonPlan first);
    void onPrepared(PreparedComparison prepared);
    void showOutcome(gossip::ComparisonOutcome outcome);
    void poll();
    void finish();
    [[nodiscard]] gossip::DataLoader loader(const std::stop_token& stop);

    ComparisonController* controller;
    DatasetLoader& data;
    Phase phase = Phase::idle;
    std::shared_ptr<const gossip::ComparisonPlan> plan;
    std::vector<gossip::TrialResult> rows;
    gossip::ComparisonProgress progress;
    QString folder;
    gossip::FolderReservation reservation;
    QTimer timer;
    std::unique_ptr<gossip::Comparison> experiment;
    // The job is declared last, so that its task ends before the other members are destroyed.
    BackgroundJob preparation;
};

void ComparisonController::Impl::setPhase(Phase next)
{
    if (next != phase) {
        phase = next;
        Q_EMIT controller->phaseChanged(next);
    }
}

gossip::DataLoader ComparisonController::Impl::loader(const std::stop_token& stop)
{
    return [&from = data, stop](const gossip::Scenario& scenario) {
        return scenario.workload == gossip::Workload::training
                   ? from.load(scenario, [&stop](double) { return !stop.stop_requested(); })
                   : gossip::Result<gossip::DatasetPtr>(nullptr);
    };
}

/// Runs \p work on the preparation thread and passes its result to onPrepared() on the GUI thread.
void ComparisonController::Impl::prepare(std::function<PreparedComparison(const std::stop_token&)> work)
{
    setPhase(Phase::preparing);
    const auto onThread = [this, work = std::move(work)](const std::stop_token& stop) {
        auto prepared = std::make_shared<PreparedComparison>(work(stop));
        return [this, prepared] { onPrepared(std::move(*prepared)); };
    };
    if (const QString threadError = preparation.startCancelable(onThread); !threadError.isEmpty()) {
        setPhase(Phase::idle);
        Q_EMIT controller->failed(threadError);
    }
}

void ComparisonController::Impl::begin(gossip::ComparisonPlan first)
{
    folder = reserveRunFolder(reservation, first.firstScenario, "comparison-");
    plan = std::make_shared<const gossip::ComparisonPlan>(first);
    rows.clear();
    progress = {};
    const gossip::ComparisonOptions options{.folder = QDir::toNativeSeparators(folder).toStdString()};
    prepare([this, options, first = std::move(first)](const std::stop_token& stop) {
        PreparedComparison prepared;
        auto started = gossip::Comparison::start(first, loader(stop), options);
        if (started) {
            prepared.experiment = std::move(*started);
        } else {
            prepared.error = started.error();
        }
        return prepared;
    });
}

void ComparisonController::Impl::onPrepared(PreparedComparison prepared)
{
    if (prepared.error) {
        reservation.release();
        const bool wasStopped = phase == Phase::stopping;
        setPhase(Phase::idle);
        return wasStopped ? void() : Q_EMIT controller->failed(engineText(*prepared.error));
    }
    if (prepared.plan) {
        return phase == Phase::stopping ? setPhase(Phase::idle) : begin(*prepared.plan);
    }
    if (prepared.outcome) {
        folder = prepared.folder;
        progress = {};
        return showOutcome(std::move(*prepared.outcome));
    }
    experiment = std::move(prepared.experiment);
    plan = experiment->plan();
    if (phase == Phase::stopping) {
        experiment->requestStop();
    } else {
        setPhase(Phase::running);
    }
    timer.start();
    poll();
}

/// Displays the results of an experiment that is not running, and returns to the idle phase.
void ComparisonController::Impl::showOutcome(gossip::ComparisonOutcome outcome)
{
    plan = std::make_shared<const gossip::ComparisonPlan>(std::move(outcome.plan));
    rows = std::move(outcome.rows);
    setPhase(Phase::idle);
    Q_EMIT controller->updated();
}

void ComparisonController::Impl::poll()
{
    if (experiment->hasEnded()) {
        return finish();
    }
    // In this order, a run that ends meanwhile is not lost, and the plan has every run that the others name.
    progress = experiment->progress();
    rows = experiment->rows();
    plan = experiment->plan();
    Q_EMIT controller->updated();
}

void ComparisonController::Impl::finish()
{
    timer.stop();
    const gossip::ComparisonOutcome outcome = experiment->wait();  // Does not block, because the experiment has ended.
    progress = experiment->progress();
    experiment.reset();
    const bool wasStopped = phase == Phase::stopping;
    showOutcome(outcome);
    if (outcome.failure) {
        Q_EMIT controller->failed(engineText(*outcome.failure));
    } else if (!outcome.problems.empty() && !wasStopped) {
        Q_EMIT controller->failed(engineText(outcome.problems.front().reason));
    }
}

ComparisonController::ComparisonController(DatasetLoader& data, QObject* parent)
    : QObject(parent),
      m_impl(std::make_unique<Impl>(this, data))
{
    m_impl->timer.setInterval(kComparisonPollMs);
    connect(&m_impl->timer, &QTimer::timeout, this, [this] { m_impl->poll(); });
}

ComparisonController::~ComparisonController()
{
    // A running experiment still loads its data through the job that prepared it, so it must end first.
    m_impl->preparation.requestStop();
    m_impl->experiment.reset();
}

ComparisonController::Phase ComparisonController::phase() const
{
    return m_impl->phase;
}
const std::shared_ptr<const gossip::ComparisonPlan>& ComparisonController::plan() const
{
    return m_impl->plan;
}
const std::vector<gossip::TrialResult>& ComparisonController::rows() const
{
    return m_impl->rows;
}
const gossip::ComparisonProgress& ComparisonController::progress() const
{
    return m_impl->progress;
}
const QString& ComparisonController::folder() const
{
    return m_impl->folder;
}

void ComparisonController::planAndStart(const Planner& planner)
{
    if (isActive()) {
        return;
    }
    m_impl->prepare([planner](const std::stop_token& stop) {
        PreparedComparison prepared;
        auto planned = planner([&stop](double) { return !stop.stop_requested(); });
        if (planned) {
            prepared.plan = std::move(*planned);
        } else {
            prepared.error = planned.error();
        }
        return prepared;
    });
}

void ComparisonController::open(const QString& folder)
{
    if (isActive()) {
        return;
    }
    m_impl->prepare([folder](const std::stop_token&) {
        PreparedComparison prepared;
        auto outcome = gossip::readComparisonFolder(QDir::toNativeSeparators(folder).toStdString());
        if (outcome) {
            prepared.outcome = std::move(*outcome);
            prepared.folder = folder;
        } else {
            prepared.error = outcome.error();
        }
        return prepared;
    });
}

void ComparisonController::stop()
{
    if (m_impl->phase == Phase::preparing) {
        m_impl->preparation.requestStop();
        m_impl->setPhase(Phase::stopping);
    } else if (m_impl->phase == Phase::running) {
        m_impl->experiment->requestStop();
        m_impl->setPhase(Phase::stopping);
    }
}

}  // namespace gossip::ui
