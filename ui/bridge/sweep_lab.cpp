// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/bridge/sweep_lab.h"

#include "ui/bridge/dataset_loader.h"
#include "ui/bridge/messages.h"
#include "ui/bridge/new_folder.h"
#include "ui/bridge/start_thread.h"

#include <QDir>
#include <QTimer>

#include <optional>
#include <stop_token>
#include <thread>
#include <utility>

namespace gossip::ui {

namespace {

constexpr int kSweepPollMs = 200;

struct PreparedSweep {
    std::unique_ptr<gossip::Sweep> sweep;
    std::optional<gossip::SweepOutcome> outcome;  ///< of a folder that is only looked at, the next
    QString folder;
    std::optional<gossip::Error> error;
};

}  // namespace

struct SweepLab::Impl {
    Impl(SweepLab* owner, DatasetLoader& loader) : lab(owner), data(loader) {}

    void setPhase(Phase next);
    template <class Task>
    void prepare(Task work);
    void begin(gossip::SweepPlan first, bool resumes);
    void adopt(PreparedSweep prepared);
    void rest(gossip::SweepOutcome outcome);
    void poll();
    void finish();
    [[nodiscard]] gossip::DataLoader loader(const std::stop_token& stop);
    void estimateNext();

    SweepLab* lab;
    DatasetLoader& data;
    Phase phase = Phase::idle;
    std::shared_ptr<const gossip::SweepPlan> plan;
    std::vector<gossip::SweepRow> rows;
    gossip::SweepProgress progress;
    QString folder;
    bool isComplete = true;
    QTimer timer;
    std::unique_ptr<gossip::Sweep> sweep;
    std::optional<gossip::SweepPlan> asked;  ///< the newest question that nobody works at yet
    std::jthread preparation;                // these two last: joined before what they report to is gone
    std::jthread estimation;
};

void SweepLab::Impl::setPhase(Phase next)
{
    if (next != phase) {
        phase = next;
        Q_EMIT lab->phaseChanged(next);
    }
}

gossip::DataLoader SweepLab::Impl::loader(const std::stop_token& stop)
{
    return [&from = data, stop](const gossip::Scenario& scenario) {  // the sweep may outlive this for a moment
        return scenario.workload == gossip::Workload::training
                   ? from.load(scenario.dataset, [stop](double) { return !stop.stop_requested(); })
                   : gossip::Result<gossip::DatasetPtr>(nullptr);
    };
}

/// Does \p work on the preparation thread; what comes of it is adopted through the window's event loop.
template <class Task>
void SweepLab::Impl::prepare(Task work)
{
    setPhase(Phase::preparing);
    const auto onThread = [this, work = std::move(work)](const std::stop_token& stop) {
        auto prepared = std::make_shared<PreparedSweep>(work(stop));
        QMetaObject::invokeMethod(
            lab, [this, prepared] { adopt(std::move(*prepared)); }, Qt::QueuedConnection);
    };
    if (const QString refused = startThread(preparation, onThread); !refused.isEmpty()) {
        setPhase(Phase::idle);
        Q_EMIT lab->failed(refused);
    }
}

void SweepLab::Impl::begin(gossip::SweepPlan first, bool resumes)
{
    lab->forgetEstimate();
    const gossip::SweepOptions options{.folder = QDir::toNativeSeparators(folder).toStdString(), .resume = resumes};
    prepare([this, options, first = std::move(first)](const std::stop_token& stop) {
        PreparedSweep prepared;
        auto started = gossip::Sweep::start(first, loader(stop), options);
        if (started) {
            prepared.sweep = std::move(*started);
        } else {
            prepared.error = started.error();
        }
        return prepared;
    });
}

void SweepLab::Impl::adopt(PreparedSweep prepared)
{
    preparation.join();
    if (prepared.error) {
        const bool wasStopped = phase == Phase::stopping;
        setPhase(Phase::idle);
        return wasStopped ? void() : Q_EMIT lab->failed(engineText(*prepared.error));
    }
    if (prepared.outcome) {
        folder = prepared.folder;
        return rest(std::move(*prepared.outcome));
    }
    sweep = std::move(prepared.sweep);
    plan = sweep->plan();
    if (phase == Phase::stopping) {
        sweep->requestStop();
    } else {
        setPhase(Phase::running);
    }
    timer.start();
    poll();
}

/// Shows what a sweep has come to that does not go on.
void SweepLab::Impl::rest(gossip::SweepOutcome outcome)
{
    plan = std::make_shared<const gossip::SweepPlan>(std::move(outcome.plan));
    rows = std::move(outcome.rows);
    isComplete = outcome.isComplete;
    setPhase(Phase::idle);
    Q_EMIT lab->updated();
}

void SweepLab::Impl::poll()
{
    if (sweep->hasEnded()) {
        return finish();
    }
    plan = sweep->plan();
    rows = sweep->rows();
    progress = sweep->progress();
    Q_EMIT lab->updated();
}

void SweepLab::Impl::finish()
{
    timer.stop();
    const gossip::SweepOutcome outcome = sweep->wait();  // does not block: it has ended
    sweep.reset();
    const bool wasStopped = phase == Phase::stopping;
    rest(outcome);
    if (outcome.failure) {
        Q_EMIT lab->failed(engineText(*outcome.failure));
    } else if (!outcome.problems.empty() && !wasStopped) {
        Q_EMIT lab->failed(engineText(outcome.problems.front().reason));
    }
}

/// One estimate at a time: what was asked meanwhile comes next.
void SweepLab::Impl::estimateNext()
{
    if (estimation.joinable() || !asked) {
        return;
    }
    const auto work = [this, of = *std::exchange(asked, std::nullopt)](const std::stop_token& stop) {
        const std::size_t all = of.runs.size();
        std::vector<std::size_t> some = {0};
        for (const std::size_t run : {all / 2, all - 1}) {
            if (run != some.back()) {
                some.push_back(run);
            }
        }
        const auto goesOn = [&stop](double) { return !stop.stop_requested(); };
        const auto estimate = gossip::estimateSweep(of, some, loader(stop), {}, goesOn);
        const bool counts = estimate && !stop.stop_requested();
        const double seconds = counts ? estimate->seconds * double(all) / double(some.size()) : 0.0;
        QMetaObject::invokeMethod(
            lab,
            [this, counts, seconds] {
                estimation.join();
                if (counts && !asked) {
                    Q_EMIT lab->estimated(seconds);
                }
                estimateNext();
            },
            Qt::QueuedConnection);
    };
    startThread(estimation, work);  // refused: then nobody is told
}

SweepLab::SweepLab(DatasetLoader& data, QObject* parent) : QObject(parent), m_impl(std::make_unique<Impl>(this, data))
{
    m_impl->timer.setInterval(kSweepPollMs);
    connect(&m_impl->timer, &QTimer::timeout, this, [this] { m_impl->poll(); });
}

SweepLab::~SweepLab()
{
    m_impl->timer.stop();
    m_impl->preparation.request_stop();
    m_impl->estimation.request_stop();
}

SweepLab::Phase SweepLab::phase() const
{
    return m_impl->phase;
}
const std::shared_ptr<const gossip::SweepPlan>& SweepLab::plan() const
{
    return m_impl->plan;
}
const std::vector<gossip::SweepRow>& SweepLab::rows() const
{
    return m_impl->rows;
}
const gossip::SweepProgress& SweepLab::progress() const
{
    return m_impl->progress;
}
const QString& SweepLab::folder() const
{
    return m_impl->folder;
}

bool SweepLab::canGoOn() const
{
    return !isActive() && m_impl->plan != nullptr && !m_impl->isComplete;
}

void SweepLab::estimate(const gossip::SweepPlan& plan)
{
    m_impl->estimation.request_stop();
    m_impl->asked = plan;
    m_impl->estimateNext();
}

void SweepLab::forgetEstimate()
{
    m_impl->asked.reset();
    m_impl->estimation.request_stop();
}

void SweepLab::start(const gossip::SweepPlan& plan)
{
    if (isActive()) {
        return;
    }
    m_impl->folder = newFolder(plan.first, "search-");
    m_impl->plan = std::make_shared<const gossip::SweepPlan>(plan);
    m_impl->rows.clear();
    m_impl->progress = {};
    m_impl->isComplete = true;  // until its folder is there, it cannot go on
    m_impl->begin(plan, false);
}

void SweepLab::goOn()
{
    if (canGoOn()) {
        m_impl->begin(*m_impl->plan, true);
    }
}

void SweepLab::open(const QString& folder)
{
    if (isActive()) {
        return;
    }
    m_impl->prepare([folder](const std::stop_token&) {
        PreparedSweep prepared;
        auto outcome = gossip::readSweepFolder(QDir::toNativeSeparators(folder).toStdString());
        if (outcome) {
            prepared.outcome = std::move(*outcome);
            prepared.folder = folder;
        } else {
            prepared.error = outcome.error();
        }
        return prepared;
    });
}

void SweepLab::pause()
{
    if (m_impl->phase == Phase::running) {
        m_impl->sweep->pause();
        m_impl->setPhase(Phase::paused);
    }
}

void SweepLab::resume()
{
    if (m_impl->phase == Phase::paused) {
        m_impl->sweep->resume();
        m_impl->setPhase(Phase::running);
    }
}

void SweepLab::stop()
{
    if (m_impl->phase == Phase::preparing) {
        m_impl->preparation.request_stop();
        m_impl->setPhase(Phase::stopping);
    } else if (m_impl->phase == Phase::running || m_impl->phase == Phase::paused) {
        m_impl->sweep->requestStop();
        m_impl->setPhase(Phase::stopping);
    }
}

}  // namespace gossip::ui
