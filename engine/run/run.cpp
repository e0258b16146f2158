// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/run.h"

#include "engine/core/system/process.h"
#include "engine/learning/model_files/model_export.h"
#include "engine/run/clocks/event_queue.h"
#include "engine/run/evaluation_job.h"
#include "engine/run/run_impl.h"

#include <new>
#include <system_error>
#include <utility>

namespace gossip {

Run::Run(std::unique_ptr<Impl> impl) : m_impl(std::move(impl)) {}
Run::~Run() = default;

Result<std::unique_ptr<Run>> Run::start(const Scenario& scenario, DatasetPtr dataset, const RunOptions& options)
try {
    if (options.resume) {
        auto impl = Impl::resumeFromFolder(scenario, std::move(dataset), options);
        return impl ? Result<std::unique_ptr<Run>>(std::unique_ptr<Run>(new Run(std::move(*impl)))) : impl.error();
    }
    Result<RunSetup> setup = prepareRun(scenario, std::move(dataset), options.threads, Impl::localShareOf(options));
    GOSSIP_TRY(setup);
    std::unique_ptr<io::RunFolder> folder;
    if (!options.folder.empty()) {
        auto created = io::RunFolder::create(options.folder, setup->scenario, options.logLevel);
        GOSSIP_TRY(created);
        folder = std::move(*created);
    }
    auto impl = std::make_unique<Impl>(std::move(*setup), std::move(folder), options, nullptr);
    impl->launch(false);
    return std::unique_ptr<Run>(new Run(std::move(impl)));
} catch (const std::bad_alloc&) {
    return error(
        GOSSIP_TEXT(
            "There is not enough memory for this run. Use fewer workers, a smaller batch size or a smaller model."),
        {}, FailureKind::memory);
} catch (const std::system_error& failure) {
    if (failure.code() == std::errc::resource_unavailable_try_again) {
        return threadLimitError();
    }
    throw;
}

void Run::pause()
{
    m_impl->submit(FlowCommand::pause);
}

void Run::resume()
{
    m_impl->submit(FlowCommand::resume);
}

void Run::requestStop()
{
    m_impl->submit(FlowCommand::stop);
    leave();  // This also applies to a member that is not allowed to issue commands.
}

void Run::leave()
{
    m_impl->leave();
}

bool Run::runUntil(double untilS)
{
    const Lock lock(m_impl->m_mutex);
    m_impl->m_horizonS = toSeconds(toTicks(untilS));
    m_impl->m_changed.notifyAll();
    while (!m_impl->m_hasEnded && m_impl->m_settledS < m_impl->m_horizonS) {
        m_impl->m_changed.wait(m_impl->m_mutex);
    }
    return !m_impl->m_hasEnded;
}

void Run::setPace(double timesRealTime)
{
    m_impl->m_scheduler->setPace(timesRealTime);
}

void Run::post(const Fault& command)
{
    if (const std::optional<Fault> fitted = m_impl->m_cluster.activeFaults()->restrictedToExistingNodes(command)) {
        m_impl->submit(*fitted);
    }
}

void Run::endFaults(const std::vector<std::uint64_t>& faultIds)
{
    m_impl->submit(EndFaults{faultIds});
}

void Run::drain(RunUpdate& update)
{
    // Read the state first, so that a caller that sees an ended run has also received all of its output.
    const RunState state = m_impl->stateNow();
    m_impl->m_updates.drain(update);
    const double nowS = m_impl->m_scheduler->now();
    update.status = m_impl->m_cluster.status(nowS);
    update.status.state = state;
    update.status.timeS = nowS;
}

const Summary& Run::wait()
{
    const Lock lock(m_impl->m_mutex);
    while (!m_impl->m_hasEnded) {
        m_impl->m_changed.wait(m_impl->m_mutex);
    }
    return m_impl->m_summary;
}

bool Run::hasEnded() const
{
    const Lock lock(m_impl->m_mutex);
    return m_impl->m_hasEnded;
}

const Scenario& Run::scenario() const
{
    return m_impl->m_setup.scenario;
}

Result<void> Run::exportModel(const std::string& path, ModelChoice choice)
{
    Result<io::TrainedModel> model = m_impl->modelOf(choice, {.goodClass = scenario().dataset.import.goodClass});
    return model ? io::writeModel(*model, path) : Result<void>(model.error());
}

Result<Evaluation> Run::evaluate(ModelChoice choice, const EvaluateOptions& options)
{
    return m_impl->evaluate(choice, options);
}

}  // namespace gossip
