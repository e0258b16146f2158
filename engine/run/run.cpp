// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/run.h"

#include "engine/learning/model_files/model_export.h"
#include "engine/run/metrics/whole_exchanges.h"
#include "engine/run/run_engine.h"

#include <thread>
#include <utility>

namespace gossip {

namespace {

/// A run whose workers are all in this process.
class LocalRun final : public Run {
public:
    explicit LocalRun(std::unique_ptr<RunEngine> engine)
        : Run(std::move(engine)),
          m_controlThread([this] { control(); })
    {}
    ~LocalRun() override { leave(); }

private:
    void submit(RunCommand command) override { m_engine->apply(command); }

    /// The body of the control thread.
    void control()
    try {
        m_engine->begin();
        stopIfDue();  // A resumed run may have reached its target just before it was killed.
        while (m_engine->advance()) {
            m_engine->recorder().poll();
            stopIfDue();
            saveIfDue();
        }
        m_engine->halt();
        saveIfDue();
        m_engine->finish(m_engine->conclude());
    } catch (const std::exception&) {
        m_engine->fail(errorOfCurrentException());
    }

    void stopIfDue()
    {
        if (m_engine->earlyEnd()) {
            m_engine->apply(FlowCommand::reached);
        }
    }

    void saveIfDue()
    {
        if (m_engine->prepareCheckpoint()) {
            m_engine->writeCheckpoint(m_engine->captureState());
        }
    }

    std::jthread m_controlThread;
};

}  // namespace

Run::Run(std::unique_ptr<RunEngine> engine) : m_engine(std::move(engine)) {}
Run::~Run() = default;

Result<std::unique_ptr<Run>> Run::start(const Scenario& scenario, DatasetPtr dataset, const RunOptions& options)
try {
    GOSSIP_TRY_ASSIGN(std::unique_ptr<RunEngine> engine, RunEngine::create(scenario, std::move(dataset), options));
    return std::unique_ptr<Run>(std::make_unique<LocalRun>(std::move(engine)));
} catch (const std::exception&) {
    return errorOfCurrentException();
}

void Run::pause()
{
    submit(FlowCommand::pause);
}

void Run::resume()
{
    submit(FlowCommand::resume);
}

void Run::requestStop()
{
    m_engine->markAsStopped();
    submit(FlowCommand::stop);
    leave();  // On several PCs, this node stops even if it may not issue commands to the others.
}

void Run::leave()
{
    m_engine->apply(FlowCommand::stop);
}

bool Run::runUntil(double untilS)
{
    return m_engine->runUntil(untilS);
}

void Run::setHorizon(double untilS)
{
    m_engine->setHorizon(untilS);
}

void Run::setSingleStepping(bool isOn)
{
    Scheduler& scheduler = m_engine->scheduler();
    if (isOn && scheduler.isCallerDriven()) {
        m_engine->updates().watchMixes([&scheduler, exchanges = WholeExchanges(scenario())](const Mix& mix) mutable {
            std::optional<Mix> exchange = exchanges.add(mix);
            if (exchange) {
                scheduler.pause();
            }
            return exchange;
        });
    } else {
        m_engine->updates().watchMixes(nullptr);
    }
}

void Run::setPace(double timesRealTime)
{
    m_engine->scheduler().setPace(timesRealTime);
}

void Run::post(const Intervention& command)
{
    const auto interventions = m_engine->scheduler().group().activeInterventions();
    if (const std::optional<Intervention> fitted = interventions->restrictedToExistingReplicas(command)) {
        submit(*fitted);
    }
}

void Run::endInterventions(const std::vector<std::uint64_t>& interventionIds)
{
    submit(EndInterventions{interventionIds});
}

void Run::keepEvaluating(int worker)
{
    m_engine->keepEvaluating(worker);
}

void Run::drain(RunUpdate& update)
{
    // Read the state first, so that a caller that sees an ended run has also received all of its output.
    const RunState state = m_engine->state();
    m_engine->updates().drain(update);
    const double nowS = m_engine->scheduler().now();
    update.status = m_engine->scheduler().group().status(nowS);
    update.status.state = state;
    update.status.timeS = nowS;
}

const Summary& Run::wait()
{
    return m_engine->wait();
}

bool Run::hasEnded() const
{
    return m_engine->hasEnded();
}

const Scenario& Run::scenario() const
{
    return m_engine->setup().scenario;
}

Result<TrainedModel> Run::trainedModel(ModelChoice choice)
try {
    return m_engine->models().trainedModel(choice);
} catch (const std::exception&) {
    return errorOfCurrentException();
}

Result<void> Run::exportModel(const std::string& path, ModelChoice choice, const std::string& site)
try {
    GOSSIP_TRY_ASSIGN(TrainedModel model, trainedModel(choice));
    if (!site.empty()) {
        GOSSIP_TRY(selectSite(model, site));
    }
    return writeModel(model, path);
} catch (const std::exception&) {
    return errorOfCurrentException();
}

Result<Evaluation> Run::evaluate(ModelChoice choice, const EvaluateOptions& options)
try {
    return m_engine->models().evaluate(choice, options);
} catch (const std::exception&) {
    return errorOfCurrentException();
}

}  // namespace gossip
