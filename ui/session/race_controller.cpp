// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/session/race_controller.h"

#include "ui/common/background_job.h"
#include "ui/common/engine_text.h"
#include "ui/common/runs_folder.h"
#include "ui/session/dataset_loader.h"

#include <QDir>
#include <QElapsedTimer>
#include <QTimer>

#include <optional>
#include <stop_token>

namespace gossip::ui {

namespace {

constexpr int kRacePollMs = 100;

struct PreparedRace {
    std::unique_ptr<gossip::Race> race;
    std::optional<gossip::Error> error;
};

}  // namespace

struct RaceController::Impl {
    Impl(RaceController* owner, DatasetLoader& loader) : controller(owner), data(loader) {}

    void setPhase(Phase next);
    BackgroundJob::Completion prepare(const std::stop_token& stop);
    void onPrepared(PreparedRace prepared);
    void poll();

    RaceController* controller;
    DatasetLoader& data;
    Phase phase = Phase::idle;
    gossip::Scenario scenario;
    gossip::RaceOptions options;
    std::vector<gossip::RaceRun> lanes;
    std::optional<gossip::RaceResult> result;
    QElapsedTimer clock;
    QTimer timer;
    std::unique_ptr<gossip::Race> race;
    BackgroundJob preparation;  // Declared last, so that its task ends before the other members are destroyed.
};

void RaceController::Impl::setPhase(Phase next)
{
    if (next == phase) {
        return;
    }
    phase = next;
    Q_EMIT controller->phaseChanged(next);
}

/// Runs on the preparation thread.
BackgroundJob::Completion RaceController::Impl::prepare(const std::stop_token& stop)
{
    auto prepared = std::make_shared<PreparedRace>();
    const auto progress = [this, stop](double share) {
        preparation.post([this, share] { Q_EMIT controller->loadProgress(share); });
        return !stop.stop_requested();
    };
    const auto dataset = data.load(scenario.dataset, progress);
    if (!dataset) {
        prepared->error = dataset.error();
    } else if (!stop.stop_requested()) {
        auto started = gossip::Race::start(scenario, *dataset, options);
        if (started) {
            prepared->race = std::move(*started);
        } else {
            prepared->error = started.error();
        }
    }
    return [this, prepared] { onPrepared(std::move(*prepared)); };
}

void RaceController::Impl::onPrepared(PreparedRace prepared)
{
    if (phase == Phase::stopping || prepared.error) {
        const bool wasStopped = phase == Phase::stopping;
        setPhase(Phase::idle);
        if (!wasStopped) {
            Q_EMIT controller->failed(engineText(*prepared.error));
        }
        return;
    }
    race = std::move(prepared.race);
    clock.start();
    setPhase(Phase::racing);
    timer.start();
}

void RaceController::Impl::poll()
{
    const bool over = race->hasEnded();
    lanes = race->runs();
    if (!over) {
        Q_EMIT controller->updated();
        return;
    }
    timer.stop();
    result = race->wait();  // Does not block, because the race has ended.
    race.reset();
    lanes = result->runs;
    setPhase(Phase::idle);
    Q_EMIT controller->ended();
    if (result->failure) {
        Q_EMIT controller->failed(engineText(*result->failure));
    }
}

RaceController::RaceController(DatasetLoader& data, QObject* parent)
    : QObject(parent),
      m_impl(std::make_unique<Impl>(this, data))
{
    m_impl->timer.setInterval(kRacePollMs);
    connect(&m_impl->timer, &QTimer::timeout, this, [this] { m_impl->poll(); });
}

RaceController::~RaceController() = default;

RaceController::Phase RaceController::phase() const
{
    return m_impl->phase;
}
const std::vector<gossip::RaceRun>& RaceController::lanes() const
{
    return m_impl->lanes;
}
const gossip::RaceResult* RaceController::result() const
{
    return m_impl->result ? &*m_impl->result : nullptr;
}
const gossip::Scenario& RaceController::scenario() const
{
    return m_impl->scenario;
}
const gossip::RaceOptions& RaceController::options() const
{
    return m_impl->options;
}
double RaceController::elapsedS() const
{
    return m_impl->clock.isValid() ? 1e-3 * double(m_impl->clock.elapsed()) : 0.0;
}

void RaceController::start(const gossip::Scenario& scenario, gossip::RaceOptions options)
{
    if (isActive()) {
        return;
    }
    m_impl->scenario = scenario;
    m_impl->options = std::move(options);
    m_impl->options.folder = QDir::toNativeSeparators(uniqueRunFolder(scenario, "race-")).toStdString();
    m_impl->lanes.clear();
    m_impl->result.reset();
    m_impl->clock.invalidate();
    m_impl->setPhase(Phase::loading);
    const auto prepare = [impl = m_impl.get()](const std::stop_token& stop) { return impl->prepare(stop); };
    if (const QString threadError = m_impl->preparation.startCancelable(prepare); !threadError.isEmpty()) {
        m_impl->setPhase(Phase::idle);
        Q_EMIT failed(threadError);
    }
}

void RaceController::stop()
{
    if (m_impl->phase == Phase::loading) {
        m_impl->preparation.requestStop();
        m_impl->setPhase(Phase::stopping);
    } else if (m_impl->phase == Phase::racing) {
        m_impl->race->requestStop();
        m_impl->setPhase(Phase::stopping);
    }
}

}  // namespace gossip::ui
