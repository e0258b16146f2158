// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/bridge/run_session.h"

#include "ui/bridge/dataset_loader.h"
#include "ui/bridge/messages.h"
#include "ui/bridge/new_folder.h"
#include "ui/bridge/run_replay.h"
#include "ui/bridge/scenario_io.h"
#include "ui/bridge/start_thread.h"

#include <gossip/failure.h>
#include <gossip/station.h>

#include <QDir>
#include <QFileInfo>

#include <algorithm>
#include <iterator>
#include <stop_token>
#include <tuple>
#include <utility>

namespace gossip::ui {

namespace {

constexpr int kUpdateMs = 33;  // 30 updates a second

/// What acted, and what of the plan was still to come.
std::vector<gossip::Fault> faultsOf(const gossip::RunFiles& files)
{
    std::vector<gossip::Fault> faults;
    for (const gossip::Event& event : files.events) {
        if (event.fault && event.course != gossip::Event::Course::ends) {
            faults.push_back(*event.fault);
            faults.back().atS = event.timeS;
        }
    }
    const double endS = files.records.empty() ? 0.0 : files.records.back().metrics.timeS;
    std::copy_if(files.scenario.faults.begin(), files.scenario.faults.end(), std::back_inserter(faults),
                 [endS](const gossip::Fault& fault) { return fault.atS > endS; });
    return faults;
}

}  // namespace

/// What the preparation thread hands to the window's thread.
struct RunSession::Prepared {
    std::shared_ptr<gossip::Run> run;
    gossip::DatasetPtr dataset;
    std::optional<gossip::Error> error;
};

RunSession::RunSession(DatasetLoader& data, QObject* parent) : QObject(parent), m_data(data)
{
    m_timer.setInterval(kUpdateMs);
    m_timer.setTimerType(Qt::PreciseTimer);
    connect(&m_timer, &QTimer::timeout, this, &RunSession::poll);
}

RunSession::~RunSession()
{
    m_timer.stop();
    m_preparation.request_stop();
}

void RunSession::setPhase(Phase next)
{
    if (next != m_phase) {
        m_phase = next;
        if (!isActive()) {
            m_station.reset();
        }
        Q_EMIT phaseChanged(next);
    }
}

void RunSession::start(const gossip::Scenario& scenario, bool paused)
{
    m_startsPaused = paused;
    begin(scenario, newFolder(scenario), false);
}

void RunSession::goOn(const QString& folder, const gossip::Scenario& scenario)
{
    m_startsPaused = false;
    begin(scenario, folder, true);
}

void RunSession::share(std::shared_ptr<gossip::Station> station, const gossip::Scenario& scenario, bool begins)
{
    m_station = std::move(station);
    m_beginsThere = begins;
    start(scenario);
}

void RunSession::begin(const gossip::Scenario& scenario, const QString& folder, bool resume)
{
    m_stopAsked = false;
    m_hasPast = resume;
    m_last = {m_scenario, m_folder};
    m_scenario = scenario;
    m_folder = folder;
    gossip::RunOptions options{QDir::toNativeSeparators(folder).toStdString(), 0, true, resume};
    options.pace = m_pace;
    load([this, options](const std::stop_token& stop) { prepare(stop, options); });
}

template <class Work>
void RunSession::load(Work&& work)
{
    setFailure({});
    setPhase(Phase::loading);
    if (const QString refused = startThread(m_preparation, std::forward<Work>(work)); !refused.isEmpty()) {
        backToLastRun();
        setPhase(Phase::idle);
        Q_EMIT failed(refused);
    }
}

/// Runs on the preparation thread; reports through the window's event loop only.
void RunSession::prepare(const std::stop_token& stop, const gossip::RunOptions& options)
{
    Prepared prepared;
    if (m_scenario.workload == gossip::Workload::training) {
        const auto loaded = m_data.load(m_scenario.dataset, [this, stop](double share) {
            QMetaObject::invokeMethod(
                this, [this, share] { Q_EMIT loadProgress(share); }, Qt::QueuedConnection);
            return !stop.stop_requested();
        });
        if (loaded) {
            prepared.dataset = *loaded;
        } else {
            prepared.error = loaded.error();
        }
    }
    if (!prepared.error && !stop.stop_requested()) {
        auto begun = launch(prepared.dataset, options, stop);
        if (begun) {
            prepared.run = std::move(*begun);
        } else {
            prepared.error = begun.error();
        }
    }
    QMetaObject::invokeMethod(
        this, [this, result = std::move(prepared)]() mutable { adopt(std::move(result)); }, Qt::QueuedConnection);
}

gossip::Result<std::unique_ptr<gossip::Run>>
RunSession::launch(const gossip::DatasetPtr& dataset, const gossip::RunOptions& options, const std::stop_token& stop)
{
    if (!m_station) {
        return gossip::Run::start(m_scenario, dataset, options);
    }
    const auto begun = m_beginsThere ? m_station->start(m_scenario, [&stop] { return !stop.stop_requested(); })
                                     : gossip::Result<void>();
    return begun ? m_station->observe(dataset, m_scenario.dataset.path, options) : begun.error();
}

/// Nothing came of a load: what there was before stays, under its own name.
void RunSession::backToLastRun()
{
    std::tie(m_scenario, m_folder) = std::exchange(m_last, {});
}

void RunSession::adopt(Prepared prepared)
{
    m_preparation.join();
    if (m_stopAsked || prepared.error) {
        gossip::Scenario wanted = m_scenario;
        backToLastRun();
        if (!m_stopAsked && prepared.error->kind != gossip::FailureKind::other) {
            setFailure(RunFailure{prepared.error->kind, prepared.error->message, std::move(wanted), {}});
        }
        setPhase(Phase::idle);
        if (!m_stopAsked) {
            Q_EMIT failed(engineText(*prepared.error));
        }
        return;
    }
    m_run = std::move(prepared.run);
    m_dataset = std::move(prepared.dataset);
    m_hasRun = true;
    m_latest = {};
    m_summary.reset();
    m_scenario = m_run->scenario();
    m_left = gossip::TimeLeft(m_scenario.stop);
    m_run->setPace(m_pace);  // it may have changed meanwhile
    if (m_hasPast) {
        m_scenario.faults = m_run->recordedScenario().faults;  // its timeline may have been changed before it broke off
    }
    if (m_startsPaused) {
        m_run->pause();
        m_run->singleStep();
    }
    setPhase(m_startsPaused ? Phase::paused : Phase::running);
    Q_EMIT started();
    m_timer.start();
}

void RunSession::open(const QString& folder)
{
    m_stopAsked = false;
    m_last = {m_scenario, m_folder};
    m_folder = QFileInfo(folder).absoluteFilePath();
    load([this, path = QDir::toNativeSeparators(m_folder).toStdString()] {
        auto read = gossip::readRunFolder(path);
        QMetaObject::invokeMethod(
            this,
            [this, read = std::move(read)]() mutable {
                m_preparation.join();
                if (read && !m_stopAsked) {
                    return show(std::move(*read));
                }
                backToLastRun();
                setPhase(Phase::idle);
                if (!read) {
                    Q_EMIT failed(engineText(read.error()));
                }
            },
            Qt::QueuedConnection);
    });
}

void RunSession::show(gossip::RunFiles files)
{
    m_run.reset();
    m_dataset.reset();
    m_hasRun = true;
    m_latest = {};
    m_summary.reset();
    m_scenario = files.scenario;
    Q_EMIT started();
    gossip::Summary summary = files.summary.value_or(gossip::Summary());
    if (!files.summary) {
        summary.outcome = gossip::RunState::failed;  // it broke off
    }
    std::vector<gossip::Fault> acted = faultsOf(files);
    const std::vector<gossip::Message> damages = files.damages;
    tell(std::move(files), summary.outcome);
    m_scenario.faults = std::move(acted);
    keepSummary(std::move(summary));
    setPhase(Phase::ended);
    Q_EMIT ended();
    if (!damages.empty()) {
        Q_EMIT failed(engineText(damages.front()));
    }
}

void RunSession::tell(gossip::RunFiles past, gossip::RunState end)
{
    RunReplay replay(std::move(past), end);
    while (replay.next(m_latest)) {
        Q_EMIT updated(m_latest);
    }
}

void RunSession::poll()
{
    const bool isFirst = !m_latest.now.disturbances;
    const bool over = m_run->hasEnded();  // asked before draining: nothing can come after what we drain now
    m_run->drain(m_latest);
    if (std::exchange(m_hasPast, false)) {
        gossip::RunUpdate now = std::exchange(m_latest, {});
        gossip::RunFiles past;
        past.scenario = m_scenario;
        past.records = std::exchange(now.news.records, {});
        past.events = std::exchange(now.news.events, {});
        tell(std::move(past), gossip::RunState::running);
        m_latest = std::move(now);
    }
    if (const auto late = isFirst ? gossip::lateNote(m_scenario, m_latest.now.timeS) : std::nullopt) {
        Q_EMIT failed(engineText(*late));
    }
    m_left.take(m_latest.now, gossip::TimeLeft::Clock::now());
    if (m_latest.now.state == gossip::RunState::paused) {
        setPhase(Phase::paused);
    } else if (m_latest.now.state == gossip::RunState::running ||
               (m_latest.now.state == gossip::RunState::stalled && !over)) {
        setPhase(Phase::running);  // a stalled run waits for whoever brings somebody back
    } else if (!over) {
        setPhase(Phase::stopping);  // or ended, with files still being written
    }
    Q_EMIT updated(m_latest);
    if (over) {
        finish();
    }
}

void RunSession::finish()
{
    m_timer.stop();
    keepSummary(m_run->wait());  // does not block: the run has ended
    setPhase(Phase::ended);
    Q_EMIT ended();
    if (m_summary->outcome == gossip::RunState::failed) {
        Q_EMIT failed(engineText(m_summary->reason));
    }
}

void RunSession::keepSummary(gossip::Summary summary)
{
    m_summary = std::move(summary);
    if (m_summary->outcome == gossip::RunState::failed && m_summary->failure != gossip::FailureKind::other) {
        setFailure(
            RunFailure{m_summary->failure, gossip::failureSentence(m_scenario, *m_summary), m_scenario, m_folder});
    }
}

void RunSession::setFailure(std::optional<RunFailure> failure)
{
    const bool changes = failure || m_failure;
    m_failure = std::move(failure);
    if (changes) {
        Q_EMIT failureChanged();
    }
}

std::optional<double> RunSession::secondsLeft() const
{
    return isUnderWay() ? m_left.seconds() : std::nullopt;
}

bool RunSession::canGoOn() const
{
    return m_phase == Phase::ended && m_summary->outcome == gossip::RunState::stopped &&
           QFileInfo::exists(m_folder + QLatin1String("/checkpoint/state"));
}

void RunSession::rest()
{
    if (m_phase == Phase::ended) {
        setPhase(Phase::idle);
    }
}

void RunSession::setPace(double timesRealTime)
{
    m_pace = timesRealTime;
    if (m_run) {
        m_run->setPace(timesRealTime);
    }
    Q_EMIT paceChanged();
}

bool RunSession::saveReplay(const QString& path, QString* why) const
{
    if (!m_hasRun) {
        *why = tr("Nothing was run yet, so there is nothing to repeat. Start a run first.");
        return false;
    }
    return writeScenario(m_run ? m_run->recordedScenario() : m_scenario, path, why);
}

bool RunSession::mayCommand()
{
    const bool onlyLooks = isUnderWay() && m_station && !m_station->status().roles.controller;
    if (onlyLooks) {
        Q_EMIT failed(tr("This member file only allows watching. The run goes on as it was."));
    }
    return isUnderWay() && !onlyLooks;
}

void RunSession::pause()
{
    if (m_phase == Phase::running && mayCommand()) {
        m_run->pause();
    }
}

void RunSession::resume()
{
    if (m_phase == Phase::paused && mayCommand()) {
        m_run->resume();
    }
}

void RunSession::step()
{
    if (mayCommand()) {
        m_run->singleStep();
    }
}

void RunSession::stop()
{
    if (isUnderWay()) {
        m_run->requestStop();
    } else {
        leave();
    }
}

void RunSession::leave()
{
    if (m_phase == Phase::loading) {
        m_stopAsked = true;
        m_preparation.request_stop();
        setPhase(Phase::stopping);
    } else if (isUnderWay()) {
        m_run->leave();
    }
}

std::uint64_t RunSession::post(const gossip::Fault& command)
{
    return mayCommand() ? m_run->post(command) : 0;
}

std::uint64_t RunSession::takeBack(std::uint64_t command)
{
    return mayCommand() ? m_run->takeBack(command) : 0;
}

std::uint64_t RunSession::end(const std::vector<std::uint64_t>& disturbances)
{
    return mayCommand() ? m_run->end(disturbances) : 0;
}

std::uint64_t RunSession::restoreAll()
{
    return mayCommand() ? m_run->restoreAll() : 0;
}

bool RunSession::setTimeline(const std::vector<gossip::Fault>& faults, QString* why)
{
    if (!isUnderWay()) {
        *why = tr("Nothing runs now.");
        return false;
    }
    if (const auto taken = m_run->setTimeline(faults); !taken) {
        *why = engineText(taken.error());
        return false;
    }
    m_scenario.faults = faults;
    Q_EMIT timelineChanged();
    return true;
}

}  // namespace gossip::ui
