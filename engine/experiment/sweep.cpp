// SPDX-License-Identifier: GPL-3.0-or-later
#include <gossip/experiment/sweep.h>

#include "core/files.h"
#include "experiment/halving.h"
#include "experiment/sweep_impl.h"
#include "experiment/trial_directory.h"
#include "scenario/json_document.h"

#include <gossip/core/process.h>

#include <filesystem>
#include <system_error>
#include <utility>

namespace gossip {

namespace {

constexpr int kMaxParallelRuns = 256;

Result<void> checkSweepOptions(const SweepPlan& plan, const SweepOptions& options)
{
    const auto check = [](const char* name, int value, int most) -> Result<void> {
        return value >= 1 && value <= most ? Result<void>() : scenario::outOfRange(name, value, 1, most);
    };
    GOSSIP_TRY(check("workers", options.workers, kMaxParallelRuns));
    GOSSIP_TRY(check("shard", options.shard, options.shards));
    if (plan.firstScenario.clock == Clock::live && options.workers > 1) {
        return error(
            GOSSIP_TEXT("workers: on the live clock runs side by side would take each other's time; run one at "
                        "a time, or set clock to simulated"));
    }
    if (plan.kind == SweepKind::halving && options.shards > 1) {
        return error(GOSSIP_TEXT("Halving needs all results of a round to choose the next, so it cannot be divided; "
                                 "more workers make it faster"));
    }
    return {};
}

}  // namespace

Sweep::Sweep(std::unique_ptr<Impl> impl) : m_impl(std::move(impl)) {}
Sweep::~Sweep() = default;

Result<std::unique_ptr<Sweep>> Sweep::start(SweepPlan plan, DataLoader load, const SweepOptions& options)
try {
    GOSSIP_TRY(checkSweepOptions(plan, options));
    // Later rounds are derived from the rows again.
    std::erase_if(plan.runs, [](const SweepRun& run) { return run.round > 0; });
    auto impl = std::make_unique<Impl>(std::move(plan), std::move(load), options);
    Result<void> ready = impl->prepare();
    if (ready && !options.resume) {
        ready = impl->acquireFolder();
    }
    GOSSIP_TRY(ready);
    impl->startControlThread();
    return std::unique_ptr<Sweep>(new Sweep(std::move(impl)));
} catch (const std::system_error& failure) {
    if (failure.code() == std::errc::resource_unavailable_try_again) {
        return threadLimitError();
    }
    throw;
}

void Sweep::pause()
{
    m_impl->setPaused(true);
}

void Sweep::resume()
{
    m_impl->setPaused(false);
}

void Sweep::requestStop()
{
    m_impl->requestStop();
}

SweepProgress Sweep::progress() const
{
    return m_impl->progress();
}

std::vector<SweepRow> Sweep::rows() const
{
    return m_impl->rows();
}

std::shared_ptr<const SweepPlan> Sweep::plan() const
{
    return m_impl->plan();
}

bool Sweep::hasEnded() const
{
    const Lock lock(m_impl->m_mutex);
    return m_impl->m_hasEnded;
}

const SweepOutcome& Sweep::wait()
{
    const Lock lock(m_impl->m_mutex);
    while (!m_impl->m_hasEnded) {
        m_impl->m_changed.wait(m_impl->m_mutex);
    }
    return m_impl->m_outcome;
}

Result<SweepOutcome> readSweepFolder(const std::string& folder)
{
    const auto text =
        platform::readFile((std::filesystem::path(folder) / "sweep.json").string(), scenario::kMaxDocumentBytes);
    if (!text) {
        return error(GOSSIP_TEXT("%1 has no sweep.json; choose a folder that a sweep has written."), {folder});
    }
    Result<SweepPlan> plan = readSweep(*text, folder, {});
    GOSSIP_TRY(plan);
    SweepOutcome outcome;
    outcome.plan = std::move(*plan);
    std::size_t first = 0;
    do {
        const Result<std::vector<SweepRow>> rows = sweep::readFinishedRows(outcome.plan, first, folder);
        GOSSIP_TRY(rows);
        outcome.rows.insert(outcome.rows.end(), rows->begin(), rows->end());
        first = outcome.plan.runs.size();
    } while (outcome.rows.size() == first && sweep::addRound(outcome.plan, outcome.rows));
    outcome.isComplete = outcome.rows.size() == first;  // If all runs have rows here, no further round follows.
    return outcome;
}

std::vector<std::size_t> runsOfShard(const SweepPlan& plan, int shard, int shards)
{
    std::vector<std::size_t> share;
    int place = 0;
    for (const std::uint64_t seed : plan.seeds) {
        for (std::size_t run = 0; run < plan.runs.size(); ++run) {
            if (plan.runs[run].seed == seed && place++ % shards == shard - 1) {
                share.push_back(run);
            }
        }
    }
    return share;
}

}  // namespace gossip
