// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/lab/session/run_session.h"

#include "engine/exchange/protocols/rule/rule.h"
#include "engine/remote/node/node.h"
#include "engine/run/metrics/learning_check.h"
#include "engine/study/study_fold.h"
#include "ui/common/engine_text.h"
#include "ui/lab/session/examples.h"
#include "ui/lab/session/sources/follower_source.h"
#include "ui/lab/session/sources/leader_source.h"
#include "ui/lab/session/sources/local_source.h"
#include "ui/lab/session/sources/saved_source.h"

#include <QDir>
#include <QFileInfo>
#include <QThread>

#include <algorithm>
#include <cassert>
#include <cstdint>
#include <span>
#include <utility>

namespace gossip::ui {

namespace {

constexpr int kRunPollMs = 33;  // 30 updates a second.

bool hasFailedRule(const SourceRun& run)
{
    return run.scenario.protocol.id == kRuleId && run.latest.status.state == RunState::failed;
}

/// Returns what to tell the user about \p runs, which have ended. A failure of the main run matters most, then an error
/// in the rule of an opponent, and then a warning about the main run.
std::optional<RunFailure> failureOfEndedRuns(std::span<const SourceRun> runs)
{
    const SourceRun& run = runs.front();
    const Summary& summary = *run.summary;
    // FailureKind::other has no remedy, so only the signal failed() reports it.
    if (summary.outcome == RunState::failed && summary.failure != FailureKind::other) {
        const std::string folder = QDir::toNativeSeparators(run.folder).toStdString();
        return RunFailure{.kind = summary.failure,
                          .what = describeFailure(run.scenario, summary),
                          .remedies = remediesFor(summary.failure, run.scenario, folder),
                          .folder = run.folder,
                          .ruleLine = summary.ruleLine};
    }
    for (const SourceRun& opponent : runs.subspan(1)) {
        if (opponent.summary->failure == FailureKind::rule) {
            return RunFailure{.kind = FailureKind::rule,
                              .what = opponent.summary->reason,
                              .folder = opponent.folder,
                              .ruleLine = opponent.summary->ruleLine};
        }
    }
    if (!summary.warnings.empty()) {
        const RunWarning warning = summary.warnings.front();
        return RunFailure{.kind = warning,
                          .what = describeWarning(warning, run.scenario, summary),
                          .remedies = remediesFor(warning, run.scenario, summary),
                          .folder = run.folder};
    }
    return std::nullopt;
}

Result<ScenarioDocument> documentForPcs(const ScenarioDocument& document, const std::vector<std::string>& pcNames)
{
    GOSSIP_TRY_ASSIGN(const Scenario scenario, withWorkerPerNode(document, pcNames));
    return document.withValuesOf(scenario);
}

}  // namespace

RunSession::RunSession(DatasetLoader& loader, QObject* parent)
    : QObject(parent),
      m_loader(loader),
      // A SavedSource that is never loaded serves as the empty source: it has one run and ignores all commands.
      m_source(std::make_shared<SavedSource>(QString()))
{
    m_pollTimer.setInterval(kRunPollMs);
    m_pollTimer.setTimerType(Qt::PreciseTimer);
    connect(&m_pollTimer, &QTimer::timeout, this, &RunSession::poll);
}

// --- Choosing a source ---

void RunSession::start(const ScenarioDocument& document)
{
    launch(std::make_shared<LocalSource>(m_loader, launchRequest(document)));
}

void RunSession::startRace(const ScenarioDocument& document, const RaceSource::Planner& plan)
{
    launch(std::make_shared<RaceSource>(m_loader, launchRequest(document), plan));
}

void RunSession::resumeFromCheckpoint(const QString& folder, const ScenarioDocument& document)
{
    LaunchRequest request = launchRequest(document);
    request.isTemporary = false;  // The folder is the user's.
    launch(std::make_shared<LocalSource>(m_loader, request, folder));
}

void RunSession::startOnPcs(const ScenarioDocument& document, const std::shared_ptr<Node>& leader,
                            const std::optional<std::vector<Intervention>>& interventions)
{
    const std::vector<std::string> pcNames = leader->status().connectedNames();
    Result<ScenarioDocument> onPcs = documentForPcs(document, pcNames);
    if (onPcs && interventions) {
        onPcs = onPcs->withInterventions(*interventions);
    }
    if (!onPcs) {
        clearFailure();
        Q_EMIT failed(engineText(onPcs.error()));
    } else if (pcNames.size() < 2) {
        clearFailure();
        Q_EMIT failed(tr("No other PC is connected. Wait for them, or use this PC alone."));
    } else {
        launch(std::make_shared<LeaderSource>(m_loader, launchRequest(*onPcs), leader));
    }
}

void RunSession::follow(const JoinedRun& joined, const std::shared_ptr<Node>& member)
{
    assert(QThread::currentThread() == thread());
    m_earlyCommands.clear();
    clearFailure();
    m_source = std::make_shared<FollowerSource>(joined, member);
    beginPolling();
}

void RunSession::open(const QString& folder)
{
    assert(QThread::currentThread() == thread());
    const auto saved = std::make_shared<SavedSource>(QFileInfo(folder).absoluteFilePath());
    load(saved, [this, saved](const Result<void>& outcome) { onFolderRead(*saved, outcome); });
}

LaunchRequest RunSession::launchRequest(const ScenarioDocument& document) const
{
    return {.document = document,
            .pace = paceFor(document.scenario(), /*isRace=*/false),  // A race waits for applyPace().
            .isSingleStepping = m_isSingleStepping,
            .isTemporary = m_areRunsTemporary};
}

// --- Loading ---

void RunSession::launch(const std::shared_ptr<LaunchedSource>& launched)
{
    assert(QThread::currentThread() == thread());
    load(launched, [this](const Result<void>& outcome) { onLaunched(outcome); });
}

/// Loads \p next in the background, and then calls \p onLoaded on the GUI thread. If the user has canceled meanwhile,
/// the phase is `stopping` by then.
void RunSession::load(const std::shared_ptr<RunSource>& next, const LoadHandler& onLoaded)
{
    m_loadingSource = next;
    clearFailure();
    m_earlyCommands.clear();
    setPhase(Phase::loading);
    const auto reportProgress = [this](double share) { m_loading.post([this, share] { Q_EMIT loadProgress(share); }); };
    const QString threadError = m_loading.startCancelable([=](const std::stop_token& stop) {
        const Result<void> outcome = next->load(stop, reportProgress);
        // The completion holds the source, so that the background thread is never its last owner.
        return [next, onLoaded, outcome] { onLoaded(outcome); };
    });
    if (!threadError.isEmpty()) {
        abandonLoading();
        setPhase(Phase::idle);
        Q_EMIT failed(threadError);
    }
}

void RunSession::abandonLoading()
{
    m_loadingSource->abandon();
    m_loadingSource.reset();
}

void RunSession::onLaunched(const Result<void>& outcome)
{
    const bool wasCanceled = m_phase == Phase::stopping;
    if (wasCanceled) {
        abandonLoading();
        setPhase(Phase::idle);
        return;
    }
    if (!outcome) {
        const Error& problem = outcome.error();
        const Scenario wanted = m_loadingSource->document().scenario();
        abandonLoading();
        if (problem.kind != FailureKind::other) {
            setFailure(RunFailure{.kind = problem.kind,
                                  .what = problem.message,
                                  .remedies = remediesFor(problem.kind, wanted, {}),
                                  .ruleLine = problem.ruleLine});
        }
        setPhase(Phase::idle);
        Q_EMIT failed(engineText(problem));
        return;
    }
    m_source = std::exchange(m_loadingSource, nullptr);
    beginPolling();
}

/// A saved run needs no polling: all its signals are emitted at once.
void RunSession::onFolderRead(const SavedSource& saved, const Result<void>& outcome)
{
    const bool wasCanceled = m_phase == Phase::stopping;
    if (wasCanceled || !outcome) {
        abandonLoading();
        setPhase(Phase::idle);
        if (!outcome) {
            Q_EMIT failed(engineText(outcome.error()));
        }
        return;
    }
    m_source = std::exchange(m_loadingSource, nullptr);
    Q_EMIT started();
    m_source->replayHistory([this] { emitUpdate(); });
    emitEnd();
    if (!saved.readWarnings().empty()) {
        Q_EMIT failed(engineText(saved.readWarnings().front()));
    }
}

// --- Running ---

void RunSession::beginPolling()
{
    // Single stepping and the pace may have changed during loading.
    m_source->setSingleStepping(m_isSingleStepping);
    m_source->begin();
    applyPace();
    setPhase(Phase::running);
    for (const Intervention& command : std::exchange(m_earlyCommands, {})) {
        post(command);
    }
    Q_EMIT started();
    m_pollTimer.start();
}

void RunSession::poll()
{
    const bool isOver = m_source->drain();
    m_source->replayHistory([this] { emitUpdate(); });
    followRunStates(isOver);
    emitUpdate();
    if (!isOver) {
        return;
    }
    m_pollTimer.stop();
    emitEnd();
    const std::optional<Summary>& summary = mainRun().summary;
    if (summary && summary->outcome == RunState::failed) {
        Q_EMIT failed(engineText(summary->reason));
    }
    releaseTemporaryRuns();
}

/// Derives the phase from the latest states of the runs.
void RunSession::followRunStates(bool isOver)
{
    const std::vector<SourceRun>& runs = m_source->runs();
    const auto isAny = [&runs](RunState state) {
        return std::ranges::any_of(runs, [state](const SourceRun& run) { return run.latest.status.state == state; });
    };
    const bool isRace = runs.size() > 1;
    if (isRace && std::ranges::any_of(runs, hasFailedRule)) {
        m_source->requestStop();  // The user wants to mend the rule, and not to wait for its opponent.
        setPhase(Phase::stopping);
    } else if (isAny(RunState::paused)) {
        // A pause takes precedence because single stepping pauses only the first run of a race. Its opponent is held
        // back by the Race, but still counts as running.
        setPhase(Phase::paused);
    } else if (isAny(RunState::running) || (isAny(RunState::stalled) && !isOver)) {
        setPhase(Phase::running);  // A stalled run waits for the user to restart a worker.
    } else if (!isOver) {
        setPhase(Phase::stopping);  // This also covers a run that has ended but is still writing its files.
    }
}

void RunSession::emitUpdate()
{
    Q_EMIT updated(mainRun().latest);
}

/// Collects the summaries, and announces any failure and then the end.
void RunSession::emitEnd()
{
    m_source->finish();
    if (std::optional<RunFailure> found = failureOfEndedRuns(m_source->runs())) {
        setFailure(std::move(found));
    }
    setPhase(Phase::ended);
    Q_EMIT ended();
}

// --- Commands ---

void RunSession::pause()
{
    if (m_phase == Phase::running) {
        m_source->submit([](Run& run, const RunStatus&) { run.pause(); });
    }
}

void RunSession::resume()
{
    if (m_phase == Phase::paused) {
        m_source->submit([](Run& run, const RunStatus&) { run.resume(); });
    }
}

void RunSession::stop()
{
    // Stopping and leaving differ only for a run in progress. Otherwise leave() cancels the loading, or ends a member's
    // wait for its leader.
    if (isInProgress()) {
        m_source->requestStop();
        setPhase(Phase::stopping);
    } else {
        leave();
    }
}

void RunSession::leave()
{
    // A member that is stopping may still be waiting for its leader's last frame, and leaving ends that wait.
    const bool isFollowing = activePlace() == LabPlace::following;
    if (m_phase == Phase::loading) {
        m_loading.requestStop();
        setPhase(Phase::stopping);
    } else if (isInProgress() || isFollowing) {
        m_source->leave();
        setPhase(Phase::stopping);
    }
}

bool RunSession::releaseEndingRuns()
{
    // Without polling, `stopping` means that loading is being canceled, and there are no runs to release.
    // A run on several PCs is polled to its end, because drain() carries the leader's last frames to the members.
    if (m_phase != Phase::stopping || !m_pollTimer.isActive() || isDistributed()) {
        return false;
    }
    m_pollTimer.stop();
    setPhase(Phase::idle);
    return true;
}

void RunSession::post(const Intervention& command)
{
    if (m_phase == Phase::loading) {
        m_earlyCommands.push_back(command);
    } else if (isInProgress()) {
        m_source->submit([command](Run& run, const RunStatus&) { run.post(command); });
    }
}

void RunSession::endInterventions(const std::function<bool(const Intervention&)>& shouldEnd)
{
    if (!isInProgress()) {
        return;
    }
    m_source->submit([shouldEnd](Run& run, const RunStatus& status) {
        std::vector<std::uint64_t> ids;  // The runs of a race number their faults differently.
        for (const InterventionInstance& instance : status.interventions->active()) {
            if (shouldEnd(instance.intervention)) {
                ids.push_back(instance.id);
            }
        }
        run.endInterventions(ids);
    });
}

// --- Settings and state ---

/// A study trains for a few simulated seconds. This is the fastest of kPaces that leaves time to cause a fault.
double RunSession::paceWithTimeToClick(const Scenario& scenario)
{
    constexpr double kMinRealS = 20.0;
    if (scenario.stop.steps == 0) {
        return 1.0;
    }
    const double durationS = secondsOfSteps(scenario);
    double chosen = kPaces.front();
    for (const double pace : kPaces) {
        if (durationS / pace >= kMinRealS) {
            chosen = pace;
        }
    }
    return chosen;
}

double RunSession::paceFor(const Scenario& scenario, bool isRace) const
{
    constexpr double kMinWatchableS = 8.0;
    constexpr double kSlowMotion = 0.25;
    if (m_pace) {
        return *m_pace;
    }
    if (scenario.workload == Workload::training && scenario.dataset.split.fold > 0) {
        return paceWithTimeToClick(scenario);
    }
    if (!isRace && !isLabExample(scenario) && !scenario.dataset.isPoints()) {
        return 0.0;
    }
    const bool isBrief = scenario.stop.seconds > 0.0 && scenario.stop.seconds < kMinWatchableS;
    return isRace && isBrief ? kSlowMotion : 1.0;
}

void RunSession::applyPace()
{
    m_source->setPace(paceFor(mainRun().scenario, m_source->runs().size() > 1));
}

void RunSession::setPace(std::optional<double> timesRealTime)
{
    m_pace = timesRealTime;
    applyPace();
}

void RunSession::setSingleStepping(bool isOn)
{
    m_isSingleStepping = isOn;
    m_source->setSingleStepping(isOn);
}

void RunSession::setRunsTemporary(bool isOn)
{
    m_areRunsTemporary = isOn;
    releaseTemporaryRuns();
}

/// The last run of a lesson would otherwise keep its folder until the next start.
void RunSession::releaseTemporaryRuns()
{
    if (!m_areRunsTemporary && !isActive()) {
        m_source->releaseTemporaryRuns();
    }
}

/// Returns where the active run runs, even if it is still loading, or this PC if there is none.
LabPlace RunSession::activePlace() const
{
    if (!isActive()) {
        return LabPlace::thisPc;
    }
    return m_loadingSource ? m_loadingSource->place() : m_source->place();
}

void RunSession::setPhase(Phase next)
{
    if (next != m_phase) {
        m_phase = next;
        Q_EMIT phaseChanged(next);
    }
}

void RunSession::setFailure(std::optional<RunFailure> failure)
{
    const bool isChange = failure || m_failure;
    m_failure = std::move(failure);
    if (isChange) {
        Q_EMIT failureChanged();
    }
}

}  // namespace gossip::ui
