// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/lab/session/run_session.h"

#include "engine/exchange/protocols/rule/rule.h"
#include "engine/remote/node/node.h"
#include "engine/run/failure.h"
#include "engine/run/folder/summary_json.h"
#include "engine/run/metrics/learning_check.h"
#include "ui/common/engine_text.h"
#include "ui/common/runs_folder.h"
#include "ui/common/session/dataset_loader.h"
#include "ui/lab/session/run_replay.h"

#include <QCoreApplication>
#include <QDir>
#include <QFileInfo>
#include <QThread>

#include <algorithm>
#include <cmath>
#include <stop_token>
#include <tuple>
#include <utility>

namespace gossip::ui {

namespace {

constexpr int kRunPollMs = 33;  // 30 updates a second.

/// The destructor of a run waits for its last evaluation and its files, so the GUI thread must never call it.
/// \param isTemporary  Whether the folder is deleted with the run. Otherwise it becomes one of the unsaved runs.
Result<std::shared_ptr<Run>> adoptRun(Result<std::unique_ptr<Run>> begun, const RunOptions& options, bool isTemporary)
{
    GOSSIP_TRY(begun);
    const QString folder = QString::fromStdString(options.folder);
    if (!isTemporary && !options.resume) {
        addUnsavedRun(folder);
    }
    return std::shared_ptr<Run>(begun->release(), [folder, isTemporary](Run* run) {
        const BackgroundJob::Work destroy = [run, folder, isTemporary] {
            run->leave();
            const std::uint64_t steps = run->wait().final.metrics.steps;
            delete run;
            const auto saved = readSummaryFile(folder.toStdString());
            if (isTemporary) {
                QDir(folder).removeRecursively();
            } else if (saved && saved->summary.final.metrics.steps == steps) {
                releaseUnsavedRun(folder);
            } else {
                keepRunFolder(folder);  // The command line has resumed it meanwhile.
            }
            return nullptr;
        };
        if (QThread::currentThread() == QCoreApplication::instance()->thread()) {
            BackgroundJob().start(destroy);
        } else {
            destroy();
        }
    });
}

Result<std::shared_ptr<Run>> startLocalRun(const Scenario& scenario, const DatasetPtr& data, const RunOptions& options,
                                           bool isTemporary)
{
    GOSSIP_TRY(checkRuleOf(scenario.protocol));
    return adoptRun(Run::start(scenario, data, options), options, isTemporary);
}

}  // namespace

std::vector<int> timelineWorkers(const Scenario& scenario)
{
    constexpr int kMaxRows = 8;
    std::vector<int> workers;
    const int all = effectiveWorkerCount(scenario);
    for (int row = 0; row < std::min(all, kMaxRows); ++row) {
        workers.push_back(row * all / std::min(all, kMaxRows));
    }
    return workers;
}

/// The result that the preparation thread passes to the GUI thread.
struct RunSession::PreparedRun {
    std::shared_ptr<gossip::Run> run;
    gossip::DatasetPtr dataset;
    std::optional<gossip::Error> error;
    Rival rival;
    ScenarioDocument document;
};

RunSession::RunSession(DatasetLoader& data, QObject* parent) : QObject(parent), m_datasetLoader(data)
{
    m_timer.setInterval(kRunPollMs);
    m_timer.setTimerType(Qt::PreciseTimer);
    connect(&m_timer, &QTimer::timeout, this, &RunSession::poll);
}

void RunSession::setPhase(Phase next)
{
    if (next != m_phase) {
        m_phase = next;
        if (!isActive()) {
            m_writer.reset();
            m_reader.reset();
        }
        Q_EMIT phaseChanged(next);
    }
}

QString RunSession::reserveFolder(FolderReservation& reservation, const Scenario& scenario,
                                  const std::string& prefix) const
{
    return reserveRunFolder(reservation, scenario, prefix, m_areRunsTemporary ? QDir::tempPath() : runsFolder());
}

void RunSession::start(const ScenarioDocument& document)
{
    begin(document, reserveFolder(m_reservation, document.scenario(), ""), false);
}

void RunSession::startRace(const ScenarioDocument& document, const RacePlanner& plan)
{
    begin(document, reserveFolder(m_reservation, document.scenario(), ""), false, plan);
}

void RunSession::resumeFromCheckpoint(const QString& folder, const ScenarioDocument& document)
{
    begin(document, folder, true);
}

void RunSession::startOnPcs(const ScenarioDocument& document, const std::shared_ptr<Node>& leader)
{
    const std::vector<std::string> pcs = leader->status().connectedNames();
    const Result<Scenario> scenario = withWorkerPerPc(document, pcs);
    const Result<ScenarioDocument> onPcs = scenario ? document.withValuesOf(*scenario) : scenario.error();
    if (pcs.size() < 2 || !onPcs) {
        setFailure({});
        Q_EMIT failed(onPcs ? tr("No other PC is connected. Wait for them, or use this PC alone.")
                            : engineText(onPcs.error()));
        return;
    }
    m_node = leader;
    m_writer.emplace();
    start(*onPcs);
}

void RunSession::follow(const JoinedRun& joined, const std::shared_ptr<Node>& member)
{
    m_node = member;
    m_reader.emplace(joined.run->scenario());
    m_folder = QString::fromStdString(joined.folder);
    m_stopRequested = m_isFolderTemporary = m_historyPending = false;
    m_earlyCommands.clear();
    setFailure({});
    onPrepared({joined.run, joined.dataset, {}, {}, ScenarioDocument(joined.run->scenario())});
}

void RunSession::begin(const ScenarioDocument& document, const QString& folder, bool resume, const RacePlanner& plan)
{
    const Scenario& scenario = document.scenario();
    m_stopRequested = false;
    m_historyPending = resume;
    m_isFolderTemporary = m_areRunsTemporary && !resume;
    m_previous = {m_scenario, m_folder};
    m_scenario = scenario;
    m_folder = folder;
    gossip::RunOptions options{QDir::toNativeSeparators(folder).toStdString(), 0, true, resume};
    options.pace = pace();
    options.writesCheckpoints = !m_isFolderTemporary;
    options.horizonS = m_isSingleStepping ? 0.0 : options.horizonS;  // The first exchange must not be missed.
    options.tracedWorkers = timelineWorkers(scenario);
    options.drawsDecisionMaps = true;
    options.document = document;
    const QString rivalFolder = plan ? reserveFolder(m_rivalReservation, scenario, "rival-") : QString();
    load([=, this](const std::stop_token& stop) { return prepare(stop, options, plan, rivalFolder); });
}

void RunSession::load(const BackgroundJob::CancelableWork& work)
{
    setFailure({});
    m_earlyCommands.clear();
    setPhase(Phase::loading);
    if (const QString threadError = m_preparation.startCancelable(work); !threadError.isEmpty()) {
        restorePreviousRun();
        setPhase(Phase::idle);
        Q_EMIT failed(threadError);
    }
}

/// Runs on the preparation thread.
BackgroundJob::Completion RunSession::prepare(const std::stop_token& stop, const gossip::RunOptions& options,
                                              const RacePlanner& plan, const QString& rivalFolder)
{
    PreparedRun prepared;
    prepared.rival.folder = rivalFolder;
    prepared.document = *options.document;
    if (m_scenario.workload == gossip::Workload::training) {
        const auto loaded = m_datasetLoader.load(m_scenario, [this, stop](double share) {
            m_preparation.post([this, share] { Q_EMIT loadProgress(share); });
            return !stop.stop_requested();
        });
        if (loaded) {
            prepared.dataset = *loaded;
        } else {
            prepared.error = loaded.error();
        }
    }
    const bool isReady = !prepared.error && !stop.stop_requested();
    if (isReady && plan) {
        if (const Result<void> begun = launchRace(plan, options, prepared); !begun) {
            prepared.error = begun.error();
        }
    } else if (isReady) {
        auto begun = launch(prepared.dataset, options, stop);
        if (begun) {
            prepared.run = std::move(*begun);
        } else {
            prepared.error = begun.error();
        }
    }
    return [this, result = std::move(prepared)]() mutable { onPrepared(std::move(result)); };
}

Result<std::shared_ptr<Run>> RunSession::launch(const DatasetPtr& dataset, const RunOptions& options,
                                                const std::stop_token& stop)
{
    if (!m_writer) {
        return startLocalRun(m_scenario, dataset, options, m_isFolderTemporary);
    }
    const std::shared_ptr<Node> leader = m_node.lock();
    if (!leader) {
        return error(GOSSIP_TEXT("This PC no longer leads other PCs."));
    }
    return adoptRun(leader->startRun(m_scenario, dataset, options, [&stop] { return !stop.stop_requested(); }), options,
                    m_isFolderTemporary);
}

Result<void> RunSession::launchRace(const RacePlanner& plan, RunOptions options, PreparedRun& prepared) const
{
    constexpr double kShortestRaceS = 15.0;  // A shorter race is shown in slow motion.
    GOSSIP_TRY_ASSIGN(const auto scenarios, plan(prepared.dataset));
    const double limitS = scenarios.front().stop.seconds;
    options.pace = limitS > 0.0 ? std::clamp(limitS / kShortestRaceS, 0.2, 1.0) : 1.0;
    options.horizonS = 0.0;
    for (const Scenario& each : scenarios) {
        options.tracedWorkers = timelineWorkers(each);
        GOSSIP_TRY_ASSIGN(std::shared_ptr<Run> begun,
                          startLocalRun(each, prepared.dataset, options, m_isFolderTemporary));
        (prepared.run ? prepared.rival.run : prepared.run) = std::move(begun);
        options.folder = QDir::toNativeSeparators(prepared.rival.folder).toStdString();
    }
    return {};
}

/// Restores the scenario and folder of the previous run after loading has failed or was canceled.
void RunSession::restorePreviousRun()
{
    m_reservation.release();
    m_rivalReservation.release();
    std::tie(m_scenario, m_folder) = std::exchange(m_previous, {});
}

void RunSession::onPrepared(PreparedRun prepared)
{
    if (m_stopRequested || prepared.error) {
        const gossip::Scenario wanted = m_scenario;
        if (prepared.run) {
            prepared.run->requestStop();  // Other PCs would go on.
        }
        restorePreviousRun();
        if (!m_stopRequested && prepared.error->kind != gossip::FailureKind::other) {
            setFailure(RunFailure{prepared.error->kind,
                                  prepared.error->message,
                                  gossip::remediesFor(prepared.error->kind, wanted, {}),
                                  {},
                                  prepared.error->ruleLine});
        }
        setPhase(Phase::idle);
        if (!m_stopRequested) {
            Q_EMIT failed(engineText(*prepared.error));
        }
        return;
    }
    m_run = std::move(prepared.run);
    m_dataset = std::move(prepared.dataset);
    m_latest = {};
    m_summary.reset();
    m_document = std::move(prepared.document);
    m_scenario = m_run->scenario();
    m_rival = std::move(prepared.rival);
    m_run->setSingleStepping(m_isSingleStepping);
    if (m_rival.run) {
        m_race.emplace(std::array{m_run, m_rival.run});
    } else {
        m_run->setHorizon(RunOptions().horizonS);
    }
    setPace(m_pace);  // The pace may have changed during loading.
    setPhase(Phase::running);
    for (const Fault& command : std::exchange(m_earlyCommands, {})) {
        post(command);
    }
    Q_EMIT started();
    m_timer.start();
}

void RunSession::open(const QString& folder)
{
    m_stopRequested = false;
    m_previous = {m_scenario, m_folder};
    m_folder = QFileInfo(folder).absoluteFilePath();
    load([this, path = QDir::toNativeSeparators(m_folder).toStdString()](const std::stop_token&) {
        return [this, read = gossip::readRunFolder(path)]() mutable {
            if (read && !m_stopRequested) {
                return showRunFiles(std::move(*read));
            }
            restorePreviousRun();
            setPhase(Phase::idle);
            if (!read) {
                Q_EMIT failed(engineText(read.error()));
            }
        };
    });
}

void RunSession::showRunFiles(gossip::RunFiles files)
{
    m_run.reset();
    m_rival = {};
    m_dataset.reset();
    m_latest = {};
    m_summary.reset();
    m_document = files.document;
    m_scenario = files.scenario;
    Q_EMIT started();
    gossip::Summary summary = files.summary.value_or(gossip::Summary());
    if (!files.summary) {
        summary.outcome = gossip::RunState::failed;  // A folder without a summary belongs to an interrupted run.
    }
    const std::vector<gossip::LocalizedText> damages = files.readWarnings;
    emitHistory(std::move(files), summary.outcome);
    setSummary(std::move(summary));
    setPhase(Phase::ended);
    Q_EMIT ended();
    if (!damages.empty()) {
        Q_EMIT failed(engineText(damages.front()));
    }
}

void RunSession::emitHistory(gossip::RunFiles past, gossip::RunState end)
{
    RunReplay replay(std::move(past), end);
    while (replay.next(m_latest)) {
        Q_EMIT updated(m_latest);
    }
}

/// \return True if this was the last update.
bool RunSession::drainRuns()
{
    // This is checked before draining, so that no update can follow the final drain.
    const bool over = m_run->hasEnded() && (!m_race || m_rival.run->hasEnded());
    m_run->drain(m_latest);
    if (m_race) {
        m_rival.run->drain(m_rival.latest);
        m_race->advance({&m_latest.status, &m_rival.latest.status});
    }
    if (const std::shared_ptr<Node> leader = m_writer ? m_node.lock() : nullptr) {
        if (std::optional<std::string> frame = m_writer->add(m_latest)) {
            leader->showToMembers(std::move(*frame));
        }
    }
    return over;
}

/// \return True if this was the last update.
bool RunSession::drainLeadersView()
{
    constexpr int kNextFrameMs = 3000;  // The leader tests the models of all PCs, so it ends later than this PC.
    const std::shared_ptr<Node> member = m_node.lock();
    const std::vector<std::string> frames = member ? member->takeShown() : std::vector<std::string>();
    for (const std::string& frame : frames) {
        m_reader->add(frame);
    }
    const bool hasEnded = m_run->hasEnded();
    if (!hasEnded || !frames.empty()) {
        m_nextFrameDeadline.setRemainingTime(kNextFrameMs);
    }
    const RunState shown = m_latest.status.state;
    const bool hasLastFrame = shown == RunState::finished || shown == RunState::stopped;
    const bool over = hasEnded && (hasLastFrame || m_stopRequested || m_nextFrameDeadline.hasExpired());
    if (over && !hasLastFrame) {
        m_reader->add(m_run->wait().final);
    }
    m_reader->drain(m_latest);
    if (hasEnded || m_stopRequested) {
        m_latest.status.state = std::max(m_latest.status.state, RunState::stopping);
    }
    return over;
}

void RunSession::poll()
{
    const bool over = m_reader ? drainLeadersView() : drainRuns();
    if (std::exchange(m_historyPending, false)) {
        gossip::RunUpdate now = std::exchange(m_latest, {});
        gossip::RunFiles past;
        past.scenario = m_scenario;
        past.records = std::exchange(now.delta.records, {});
        past.events = std::exchange(now.delta.events, {});
        emitHistory(std::move(past), gossip::RunState::running);
        m_latest = std::move(now);
    }
    const auto isAny = [this](RunState state) {
        return m_latest.status.state == state || (m_race && m_rival.latest.status.state == state);
    };
    const auto hasFailedRule = [](const Run& run, const RunUpdate& update) {
        return run.scenario().protocol.id == kRuleId && update.status.state == RunState::failed;
    };
    if (m_race && (hasFailedRule(*m_run, m_latest) || hasFailedRule(*m_rival.run, m_rival.latest))) {
        end(&Run::requestStop);  // The user wants to mend the rule, and not to wait for its opponent.
    } else if (isAny(RunState::paused)) {
        setPhase(Phase::paused);
    } else if (isAny(RunState::running) || (isAny(RunState::stalled) && !over)) {
        setPhase(Phase::running);  // A stalled run waits for the user to restart a worker.
    } else if (!over) {
        setPhase(Phase::stopping);  // Also covers a run that has ended but is still writing its files.
    }
    Q_EMIT updated(m_latest);
    if (over) {
        finish();
    }
}

void RunSession::finish()
{
    m_timer.stop();
    m_race.reset();
    setSummary(m_run->wait());  // Does not block, because the run has ended.
    setPhase(Phase::ended);
    Q_EMIT ended();
    if (m_summary->outcome == gossip::RunState::failed) {
        Q_EMIT failed(engineText(m_summary->reason));
    }
    releaseTemporaryRuns();
}

void RunSession::setRunsTemporary(bool isOn)
{
    m_areRunsTemporary = isOn;
    releaseTemporaryRuns();
}

/// The last run of a lesson would otherwise keep its folder until the next start.
void RunSession::releaseTemporaryRuns()
{
    if (m_isFolderTemporary && !m_areRunsTemporary && !isActive()) {
        m_run.reset();
        m_rival = {};
    }
}

void RunSession::setSummary(gossip::Summary summary)
{
    m_summary = std::move(summary);
    if (m_summary->outcome == gossip::RunState::failed && m_summary->failure != gossip::FailureKind::other) {
        setFailure(RunFailure{
            m_summary->failure, gossip::describeFailure(m_scenario, *m_summary),
            gossip::remediesFor(m_summary->failure, m_scenario, QDir::toNativeSeparators(m_folder).toStdString()),
            m_folder, m_summary->ruleLine});
    } else if (const Summary rival = m_rival.run ? m_rival.run->wait() : Summary();
               rival.failure == FailureKind::rule) {
        setFailure(RunFailure{rival.failure, rival.reason, {}, m_rival.folder, rival.ruleLine});
    } else if (!m_summary->warnings.empty()) {
        const gossip::RunWarning warning = m_summary->warnings.front();
        setFailure(RunFailure{warning, gossip::describeWarning(warning, m_scenario, *m_summary),
                              gossip::remediesFor(warning, m_scenario, *m_summary), m_folder});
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

void RunSession::setPace(std::optional<double> timesRealTime)
{
    m_pace = timesRealTime;
    if (m_run && !m_race) {
        m_run->setPace(pace());
    }
}

void RunSession::setSingleStepping(bool isOn)
{
    m_isSingleStepping = isOn;
    if (m_run) {
        m_run->setSingleStepping(isOn);
    }
}

void RunSession::pause()
{
    if (m_phase == Phase::running) {
        submit([](Run& run, const RunStatus&) { run.pause(); });
    }
}

void RunSession::resume()
{
    if (m_phase == Phase::paused) {
        submit([](Run& run, const RunStatus&) { run.resume(); });
    }
}

void RunSession::stop()
{
    if (isInProgress() && !m_reader) {
        end(&Run::requestStop);
    } else {
        leave();
    }
}

void RunSession::leave()
{
    if (m_phase == Phase::loading) {
        m_stopRequested = true;
        m_preparation.requestStop();
        setPhase(Phase::stopping);
    } else if (isInProgress() || m_reader) {
        m_stopRequested = true;
        end(m_writer ? &Run::requestStop : &Run::leave);
    }
}

/// Unlike a command, this does not wait for the runs of a race to come abreast, which can take seconds.
void RunSession::end(void (Run::*request)())
{
    std::invoke(request, *m_run);
    if (m_race) {
        std::invoke(request, *m_rival.run);
    }
    setPhase(Phase::stopping);
}

bool RunSession::releaseEndingRuns()
{
    if (m_phase != Phase::stopping || !m_timer.isActive() || isDistributed()) {
        return false;
    }
    m_timer.stop();
    m_race.reset();
    setPhase(Phase::idle);
    return true;
}

void RunSession::post(const gossip::Fault& command)
{
    if (m_phase == Phase::loading) {
        m_earlyCommands.push_back(command);
    } else if (isInProgress()) {
        submit([command](Run& run, const RunStatus&) { run.post(command); });
    }
}

void RunSession::endFaults(const std::function<bool(const Fault&)>& shouldEnd)
{
    if (isInProgress()) {
        submit([shouldEnd](Run& run, const RunStatus& status) {
            std::vector<std::uint64_t> ids;  // The two runs of a race number their faults differently.
            for (const FaultInstance& each : status.faults->active()) {
                if (shouldEnd(each.fault)) {
                    ids.push_back(each.id);
                }
            }
            run.endFaults(ids);
        });
    }
}

void RunSession::submit(const Race::Action& action)
{
    if (!m_reader) {  // Only the leader commands a run on several PCs.
        m_race ? m_race->submit(action) : action(*m_run, m_latest.status);
    }
}

}  // namespace gossip::ui
