// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/compare/comparison.h"

#include "engine/compare/comparison_impl.h"
#include "engine/compare/plan/planning.h"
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

DatasetPtr withoutValidationSet(const Dataset& data)
{
    auto copy = std::make_shared<Dataset>(data);
    copy->validation = {};
    if (data.features) {
        copy->features = withoutValidationSet(*data.features);
    }
    return copy;
}

/// The user's data may bring a validation set of their own. The result runs of a search ask for none, and must not get
/// one, because they would judge their target on it instead of the test set.
DataLoader withValidationOnlyOnRequest(DataLoader load)
{
    return [load = std::move(load)](const Scenario& scenario) -> Result<DatasetPtr> {
        GOSSIP_TRY_ASSIGN(const DatasetPtr data, load(scenario));
        if (data && data->validation.count() > 0 && scenario.dataset.split.validationShare <= 0.0) {
            return withoutValidationSet(*data);
        }
        return data;
    };
}

}  // namespace

Comparison::Comparison(std::unique_ptr<Impl> impl) : m_impl(std::move(impl)) {}
Comparison::~Comparison() = default;

Result<std::unique_ptr<Comparison>> Comparison::start(ComparisonPlan plan, DataLoader load,
                                                      const ComparisonOptions& options)
try {
    GOSSIP_TRY(checkComparisonOptions(plan, options));
    GOSSIP_TRY(compare::planFirstRound(plan));  // Later rounds are derived from the rows again.
    if (plan.searches) {
        load = withValidationOnlyOnRequest(std::move(load));
    }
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

}  // namespace gossip
