// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/experiment/experiment.h"

#include "engine/core/json/json_document.h"
#include "engine/core/system/process.h"
#include "engine/experiment/experiment_impl.h"

#include <system_error>
#include <utility>

namespace gossip {

namespace {

constexpr int kMaxParallelRuns = 256;

Result<void> checkExperimentOptions(const ExperimentPlan& plan, const ExperimentOptions& options)
{
    if (options.parallelRuns < 0 || options.parallelRuns > kMaxParallelRuns) {
        return scenario::outOfRange("jobs", options.parallelRuns, 0, kMaxParallelRuns);
    }
    if (plan.firstScenario.clock == Clock::live && options.parallelRuns > 1) {
        return error(GOSSIP_TEXT("jobs: parallel runs on the live clock would distort each other's timing; run one "
                                 "at a time, or set clock to simulated"));
    }
    return {};
}

}  // namespace

Experiment::Experiment(std::unique_ptr<Impl> impl) : m_impl(std::move(impl)) {}
Experiment::~Experiment() = default;

Result<std::unique_ptr<Experiment>> Experiment::start(ExperimentPlan plan, DataLoader load,
                                                      const ExperimentOptions& options)
try {
    GOSSIP_TRY(checkExperimentOptions(plan, options));
    // Later rounds are derived from the rows again.
    std::erase_if(plan.runs, [](const Trial& run) { return run.round > 0; });
    auto impl = std::make_unique<Impl>(std::move(plan), std::move(load), options);
    GOSSIP_TRY(impl->prepare());
    impl->startControlThread();
    return std::unique_ptr<Experiment>(new Experiment(std::move(impl)));
} catch (const std::system_error& failure) {
    if (failure.code() == std::errc::resource_unavailable_try_again) {
        return threadLimitError();
    }
    throw;
}

void Experiment::requestStop()
{
    m_impl->requestStop();
}

ExperimentProgress Experiment::progress() const
{
    return m_impl->progress();
}

std::vector<TrialResult> Experiment::rows() const
{
    return m_impl->rows();
}

std::shared_ptr<const ExperimentPlan> Experiment::plan() const
{
    return m_impl->plan();
}

bool Experiment::hasEnded() const
{
    const Lock lock(m_impl->m_mutex);
    return m_impl->m_hasEnded;
}

const ExperimentOutcome& Experiment::wait()
{
    const Lock lock(m_impl->m_mutex);
    while (!m_impl->m_hasEnded) {
        m_impl->m_changed.wait(m_impl->m_mutex);
    }
    return m_impl->m_outcome;
}

std::vector<std::size_t> executionOrder(const ExperimentPlan& plan)
{
    std::vector<std::size_t> order;
    for (const std::uint64_t seed : plan.seeds) {
        for (std::size_t run = 0; run < plan.runs.size(); ++run) {
            if (plan.runs[run].seed == seed) {
                order.push_back(run);
            }
        }
    }
    return order;
}

}  // namespace gossip
