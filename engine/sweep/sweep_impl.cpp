// SPDX-License-Identifier: GPL-3.0-or-later
#include "sweep/sweep_impl.h"

#include "core/files.h"
#include "exporters/run_folder.h"
#include "run/setup.h"
#include "sweep/halving.h"
#include "sweep/run_place.h"
#include "sweep/specification.h"

#include <gossip/process.h>
#include <gossip/time_left.h>

#include <filesystem>
#include <system_error>

namespace gossip {

namespace {

namespace fs = std::filesystem;
using Steady = std::chrono::steady_clock;

constexpr int kThreadsBesideRun = 6;   // of one run: those that do not train
constexpr double kSurelyAfterS = 2.0;  // the first moments say little about the rest

double secondsSince(Steady::time_point began)
{
    return std::chrono::duration<double>(Steady::now() - began).count();
}

/// In whole runs.
double workOf(const SweepPlan& plan, const SweepRun& run)
{
    return plan.kind == SweepKind::halving ? sweep::shareOf(run.round) : 1.0;
}

}  // namespace

/// A new folder or, to go on, one that holds this sweep or runs of it.
Result<void> Sweep::Impl::takeFolder()
{
    const fs::path folder(m_options.folder);
    const std::string file = (folder / "sweep.json").string();
    std::error_code ignored;  // whoever takes the lock says it better
    if (!m_options.resume || !(fs::exists(file, ignored) || fs::exists(folder / "runs", ignored))) {
        Result<exporters::OwnFolder> made = exporters::makeFolder(m_options.folder);
        if (!made) {
            return made.error();
        }
        m_lock.emplace(std::move(made->lock));
        return platform::writeFileAtomically(file, sweepJson(*plan(), m_options.folder));
    }
    Result<platform::FolderLock> lock = platform::FolderLock::take(m_options.folder);
    if (!lock) {
        return lock.error();
    }
    m_lock.emplace(std::move(*lock));
    const auto before = platform::readFile(file, scenario::kMaxBytes);
    if (!before) {
        return platform::writeFileAtomically(file, sweepJson(*plan(), m_options.folder));
    }
    const auto there = sweep::readSpecification(*before, m_options.folder, {});
    if (!there || there->resolved.dump() != plan()->specification) {
        return error(GOSSIP_TEXT("%1 holds a sweep with another specification; choose another folder"),
                     {m_options.folder});
    }
    return {};
}

/// Finds out which runs from \p first on have ended, and puts the others of this share in line.
Result<void> Sweep::Impl::takeRows(std::size_t first)
{
    const std::shared_ptr<const SweepPlan> all = plan();
    Result<std::vector<SweepRow>> found =
        m_options.resume ? sweep::foundRows(*all, first, m_options.folder) : std::vector<SweepRow>();
    if (!found) {
        return found.error();
    }
    const Lock lock(m_mutex);
    for (const SweepRow& row : *found) {
        sweep::RunPlace(m_options.folder, all->runs[row.run])
            .tidy(all->keepsFolders);  // it may have been killed before
        m_rows[row.run] = row;
    }
    for (const std::size_t run : sweepShare(*all, m_options.shard, m_options.shards)) {
        if (run < first) {
            continue;
        }
        if (m_rows.contains(run)) {
            ++m_ended;
            m_workAhead -= workOf(*all, all->runs[run]);
        } else {
            m_waiting.push_back(run);
        }
    }
    return {};
}

/// Whether scenario and data fit together, before hours are spent. A sweep that is complete needs no data.
Result<void> Sweep::Impl::tryFirst()
{
    std::optional<std::size_t> first;
    {
        const Lock lock(m_mutex);
        first = m_waiting.empty() ? std::nullopt : std::optional(m_waiting.front());
    }
    if (!first) {
        return {};
    }
    const Result<Scenario> scenario = sweepScenario(*plan(), plan()->runs[*first]);
    const Result<DatasetPtr> data = scenario ? m_shelf.get(*scenario) : scenario.error();
    if (!data) {
        return data.error();
    }
    const Result<RunSetup> setup = prepareRun(*scenario, *data, m_threads);
    return setup ? needThreads(m_options.workers * (m_threads + kThreadsBesideRun)) : setup.error();
}

Result<void> Sweep::Impl::prepare()
{
    if (m_options.resume) {
        if (Result<void> taken = takeFolder(); !taken) {
            return taken;
        }
    }
    if (Result<void> taken = takeRows(0); !taken) {
        return taken;
    }
    if (Result<void> tried = tryFirst(); !tried) {
        return tried;
    }
    const std::shared_ptr<const SweepPlan> all = plan();
    const bool halves = all->kind == SweepKind::halving;  // of which later rounds count from the beginning
    const Lock lock(m_mutex);
    m_mine = halves ? all->allRuns : m_ended + m_waiting.size();
    m_workAhead += halves ? sweep::workOfAllRounds(all->runs.size(), all->seeds.size()) : double(m_mine);
    return {};
}

void Sweep::Impl::requestStop()
{
    m_stopWanted = true;
    const Lock lock(m_mutex);
    m_changed.notifyAll();
}

void Sweep::Impl::setPaused(bool paused)
{
    const Lock lock(m_mutex);
    if (paused && !m_isPaused) {
        m_pausedAt = Steady::now();
    } else if (!paused && m_isPaused) {
        m_began += Steady::now() - m_pausedAt;
    }
    m_isPaused = paused;
    m_changed.notifyAll();
}

void Sweep::Impl::conduct()
{
    writeTable();
    do {
        std::vector<std::jthread> hands;
        for (int i = 0; i < m_options.workers; ++i) {
            hands.emplace_back([this] { work(); });
        }
    } while (addRound());
    writeTable();
    m_outcome.plan = *plan();
    m_outcome.rows = rows();
    m_outcome.isComplete = sweep::isComplete(m_outcome.plan, m_outcome.rows);
    m_lock.reset();
    const Lock lock(m_mutex);
    m_outcome.problems = m_problems;
    m_outcome.failure = m_failure;
    m_hasEnded = true;
    m_changed.notifyAll();
}

/// Halving: the runs that follow from those that have ended. \return false when all is done
bool Sweep::Impl::addRound()
{
    const std::shared_ptr<const SweepPlan> before = plan();
    {
        const Lock lock(m_mutex);
        if (m_stopWanted || m_failure || !m_problems.empty()) {
            return false;
        }
    }
    auto longer = std::make_shared<SweepPlan>(*before);
    if (!sweep::addRound(*longer, rows())) {
        return false;
    }
    {
        const Lock lock(m_mutex);
        m_plan = std::move(longer);
    }
    if (Result<void> taken = takeRows(before->runs.size()); !taken) {
        fail(taken.error());
    }
    return true;
}

/// Does one run after the other.
void Sweep::Impl::work()
{
    while (const std::optional<std::size_t> run = next()) {
        perform(*run);
        const Lock lock(m_mutex);
        m_going.erase(*run);
    }
}

std::optional<std::size_t> Sweep::Impl::next()
{
    const Lock lock(m_mutex);
    while (m_isPaused && !m_stopWanted) {
        m_changed.wait(m_mutex);
    }
    if (m_stopWanted || m_failure || m_waiting.empty()) {
        return std::nullopt;
    }
    const std::size_t run = m_waiting.front();
    m_waiting.pop_front();
    m_going[run].name = m_plan->runs[run].name;
    return run;
}

void Sweep::Impl::perform(std::size_t run)
{
    const std::shared_ptr<const SweepPlan> all = plan();
    const Result<Scenario> scenario = sweepScenario(*all, all->runs[run]);
    const Result<DatasetPtr> data = scenario ? m_shelf.get(*scenario) : scenario.error();
    if (!data) {
        return tellProblem(run, data.error());
    }
    Result<std::unique_ptr<Run>> running =
        sweep::RunPlace(m_options.folder, all->runs[run]).start(*scenario, *data, m_threads);
    if (!running) {
        return tellProblem(run, running.error());
    }
    drive(run, **running);
    const Summary summary = (*running)->wait();
    running->reset();
    conclude(run, *scenario, summary);
}

void Sweep::Impl::drive(std::size_t run, Run& running)
{
    sweep::goOn(running, [&](const RunUpdate& update) {
        const Lock lock(m_mutex);
        m_going[run].timeS = update.now.timeS;
        m_going[run].share = shareDone(running.scenario().stop, update.now);
        const bool standsStill = m_isPaused && !m_stopWanted;
        if (standsStill && running.scenario().clock == Clock::live) {
            running.pause();
        }
        while (m_isPaused && !m_stopWanted) {
            m_changed.wait(m_mutex);
        }
        if (standsStill && running.scenario().clock == Clock::live) {
            running.resume();
        }
        if (m_stopWanted || m_failure) {
            running.requestStop();
        }
    });
}

/// The row comes from the run's own summary.json, as it does when the sweep goes on later.
void Sweep::Impl::conclude(std::size_t run, const Scenario& scenario, const Summary& summary)
{
    if (summary.stoppedBy == "error") {
        return fail(Error{summary.reason});
    }
    const std::shared_ptr<const SweepPlan> all = plan();
    const sweep::RunPlace place(m_options.folder, all->runs[run]);
    const Result<std::optional<SweepRow>> row = place.row(scenario);
    if (!row) {
        return fail(row.error());
    }
    if (!*row) {
        return;  // stopped by hand
    }
    place.tidy(all->keepsFolders);
    {
        const Lock lock(m_mutex);
        m_rows[run] = **row;
        m_rows[run].run = run;
        m_workDone += workOf(*all, all->runs[run]);
        ++m_ended;
    }
    writeTable();
}

void Sweep::Impl::tellProblem(std::size_t run, const Error& reason)
{
    const Lock lock(m_mutex);
    if (!m_stopWanted) {  // which ends loading, too
        m_problems.push_back({m_plan->runs[run].name, reason.message});
    }
}

void Sweep::Impl::fail(const Error& reason)
{
    const Lock lock(m_mutex);
    m_failure = m_failure ? m_failure : reason;
    m_changed.notifyAll();
}

void Sweep::Impl::writeTable()
{
    const Lock lock(m_tableMutex);
    const std::string file = (fs::path(m_options.folder) / "sweep.csv").string();
    if (Result<void> written = platform::writeFileAtomically(file, sweepCsv(*plan(), rows())); !written) {
        fail(written.error());
    }
}

SweepProgress Sweep::Impl::progress() const
{
    const Lock lock(m_mutex);
    SweepProgress now;
    now.ended = m_ended;
    now.all = m_mine;
    double done = m_workDone;
    for (const auto& [run, going] : m_going) {
        now.going.push_back(going);
        done += going.share * workOf(*m_plan, m_plan->runs[run]);
    }
    if (const double passedS = secondsSince(m_began); passedS > kSurelyAfterS && done > 0.0) {
        now.secondsLeft = passedS * std::max(0.0, m_workAhead - done) / done;
    }
    return now;
}

}  // namespace gossip
