// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/compare/comparison.h"

#include "engine/compare/comparison_impl.h"
#include "engine/core/json/json_document.h"
#include "engine/core/platform/process.h"

#include <system_error>
#include <utility>

namespace gossip {

namespace {

constexpr int kMaxParallelRuns = 256;

Result<void> checkComparisonOptions(const ComparisonPlan& plan, const ComparisonOptions& options)
{
    if (options.parallelRuns < 0 || options.parallelRuns > kMaxParallelRuns) {
        return outOfRange("jobs", options.parallelRuns, 0, kMaxParallelRuns);
    }
    if (plan.firstScenario.clock == Clock::live && options.parallelRuns > 1) {
        return error(GOSSIP_TEXT("jobs: parallel runs on the live clock would distort each other's timing; run one "
                                 "at a time, or set clock to simulated"));
    }
    return {};
}

}  // namespace

Comparison::Comparison(std::unique_ptr<Impl> impl) : m_impl(std::move(impl)) {}
Comparison::~Comparison() = default;

Result<std::unique_ptr<Comparison>> Comparison::start(ComparisonPlan plan, DataLoader load,
                                                      const ComparisonOptions& options)
try {
    GOSSIP_TRY(checkComparisonOptions(plan, options));
    // Later rounds are derived from the rows again.
    std::erase_if(plan.runs, [](const Trial& run) { return run.round > 0; });
    auto impl = std::make_unique<Impl>(std::move(plan), std::move(load), options);
    GOSSIP_TRY(impl->prepare());
    impl->startControlThread();
    return std::unique_ptr<Comparison>(new Comparison(std::move(impl)));
} catch (const std::system_error& failure) {
    if (failure.code() == std::errc::resource_unavailable_try_again) {
        return threadLimitError();
    }
    throw;
}

void Comparison::requestStop()
{
    m_impl->requestStop();
}

ComparisonProgress Comparison::progress() const
{
    return m_impl->progress();
}

std::vector<TrialResult> Comparison::rows() const
{
    return m_impl->rows();
}

std::shared_ptr<const ComparisonPlan> Comparison::plan() const
{
    return m_impl->plan();
}

ComparisonOutcome Comparison::outcomeSoFar() const
{
    return m_impl->outcome();
}

bool Comparison::hasEnded() const
{
    const Lock lock(m_impl->m_mutex);
    return m_impl->m_hasEnded;
}

const ComparisonOutcome& Comparison::wait()
{
    const Lock lock(m_impl->m_mutex);
    while (!m_impl->m_hasEnded) {
        m_impl->m_changed.wait(m_impl->m_mutex);
    }
    return m_impl->m_outcome;
}

std::vector<std::size_t> executionOrder(const ComparisonPlan& plan)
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
