// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/run_setup.h"

#include "engine/core/aligned.h"
#include "engine/core/philox.h"
#include "engine/core/platform/process.h"
#include "engine/core/platform/system_info.h"
#include "engine/core/spec/import_spec.h"
#include "engine/core/text/format.h"
#include "engine/core/text/string_utils.h"
#include "engine/exchange/interventions/active_interventions.h"
#include "engine/exchange/protocols/protocol.h"
#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/learning/data/augment.h"
#include "engine/learning/data/labels.h"
#include "engine/learning/nn/table_data.h"
#include "engine/learning/scores/inspection.h"
#include "engine/run/metrics/derived_metrics.h"
#include "engine/run/metrics/sample_chooser.h"
#include "engine/run/workers/message_router.h"
#include "engine/scenario/parser.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <cmath>
#include <numeric>
#include <set>
#include <utility>

namespace gossip {

namespace {

using Steady = std::chrono::steady_clock;

constexpr int kMaxThreads = 1024;
/// Besides the training threads: experiment, run and scheduler control, and the checkpoint writer.
constexpr int kAuxiliaryThreads = 4;

Result<void> checkGoodClass(const std::string& named, const std::vector<std::string>& classNames)
{
    if (named.empty() || named == kNone || findGoodClass(classNames, named)) {
        return {};
    }
    return error(GOSSIP_TEXT("dataset.import.good_class: there is no class %1; the classes are %2"),
                 {named, formatNameList(classNames)});
}

/// Returns the scenario as if \p workers, those of one process, were the only workers.
Scenario restrictedToWorkers(Scenario scenario, const std::vector<int>& workers)
{
    scenario.workers = {};
    scenario.workers.count = std::max(1, int(workers.size()));
    scenario.dataset.partition = {};
    const std::map<int, double> noise = std::exchange(scenario.dataset.labelNoiseByWorker, {});
    for (std::size_t place = 0; place < workers.size(); ++place) {
        if (noise.contains(workers[place])) {
            scenario.dataset.labelNoiseByWorker[int(place)] = noise.at(workers[place]);
        }
    }
    return scenario;
}

/// Returns the scenario by which this process divides and labels its dataset.
Scenario scenarioOfLocalData(const Scenario& scenario, const NodeShare& share)
{
    return share.usesLocalDataset ? restrictedToWorkers(scenario, share.workers) : scenario;
}

/// Returns one part per worker of the whole run. With a local dataset, the parts of other processes' workers are empty.
Result<data::WorkerParts> partitionForWorkers(const Scenario& scenario, const Dataset& dataset, const NodeShare& share)
{
    const Scenario dividing = scenarioOfLocalData(scenario, share);
    GOSSIP_TRY_ASSIGN(data::WorkerParts parts, data::partition(dividing, dataset, dividing.workers.count));
    if (!share.usesLocalDataset || share.workers.empty()) {
        return parts;
    }
    data::WorkerParts placed(std::size_t(scenario.workers.count));
    for (std::size_t place = 0; place < share.workers.size(); ++place) {
        placed[std::size_t(share.workers[place])] = std::move(parts[place]);
    }
    return placed;
}

/// Returns the normalization that the processes have agreed on, or else the one measured on this dataset.
data::Standardization measuredScaling(const Dataset& dataset, const NodeShare& share)
{
    if (!share.scaling.mean.empty()) {
        return share.scaling;
    }
    if (dataset.fold && isTable(dataset)) {
        return dataset.fold->tableScaling;
    }
    const Dataset& inputs = dataset.modelInputs();
    return data::computeStandardization(inputs.train, inputs.shape);
}

/// Returns the input normalization: the scenario's if specified, else that of the initial model, else the one
/// agreed between processes, else that measured on this dataset.
Result<data::Standardization> effectiveScaling(const DatasetSpec& spec, const Dataset& dataset, const NodeShare& share,
                                               const InitialModel& initial)
{
    data::Standardization scaling = measuredScaling(dataset, share);
    if (isTable(dataset)) {
        // In a study, the inputs after the first shape.size() are a second copy of the row, which its site has
        // standardized already; see Dataset::features.
        const std::size_t inputs = dataset.modelInputs().shape.size();
        scaling.mean.resize(inputs, 0.0F);
        scaling.deviation.resize(inputs, 1.0F);
    }
    if (!initial.scaling.mean.empty()) {
        scaling.mean = initial.scaling.mean;
        scaling.deviation = initial.scaling.deviation;
    } else if (dataset.backbone) {
        data::raiseSmallDeviations(scaling.deviation);
    }
    if (!spec.scaling.empty() && spec.scaling.size() != scaling.mean.size()) {
        return error(
            GOSSIP_TEXT("dataset.scaling: it has %1 entries but needs %2, one for each channel or input of the data"),
            {std::to_string(spec.scaling.size()), std::to_string(scaling.mean.size())});
    }
    for (std::size_t i = 0; i < spec.scaling.size(); ++i) {
        scaling.mean[i] = float(spec.scaling[i][0]);
        scaling.deviation[i] = float(spec.scaling[i][1]);
    }
    return scaling;
}

/// Fails if a model would have to be trained from scratch on a user's good samples alone.
Result<void> checkHasDefects(const Scenario& scenario, const Dataset& dataset)
{
    const std::optional<int> good = findGoodClass(dataset.classNames, scenario.dataset.import->goodClass);
    // A study can do without defects, and on several PCs the other sites may have them.
    const bool isSingleRun = !dataset.fold && scenario.clock != Clock::distributed;
    if (!good || !isSingleRun || !dataset.isFromUser() || !scenario.model.init.empty()) {
        return {};
    }
    const auto isGood = [&good](int label) { return label == *good; };
    if (std::ranges::all_of(dataset.train.labels, isGood)) {
        return error(GOSSIP_TEXT("A single run needs defects to train on; add some, or run a study with the pretrained "
                                 "model, which can learn from good images alone."));
    }
    return {};
}

/// Returns nullopt for another metric. Fails unless some site has good and defective test samples.
Result<std::optional<DetectionSettings>> detectionSettingsOf(const Scenario& scenario, const Dataset& dataset)
{
    if (scenario.evaluation.metric != Metric::detectionRate) {
        return std::optional<DetectionSettings>();
    }
    const std::size_t sites = dataset.fold ? dataset.fold->sites.size() : 1;
    const std::optional<int> good = findGoodClass(dataset.classNames, scenario.dataset.import->goodClass);
    std::vector<std::set<bool>> isGoodBySite(sites);
    for (std::size_t i = 0; i < dataset.test.count(); ++i) {
        std::set<bool>& seen = isGoodBySite[sites > 1 ? dataset.test.groups[i] : 0];
        seen.insert(dataset.test.labels[i] == good);
        if (seen.size() == 2) {
            return std::optional(DetectionSettings{*good, scenario.evaluation.falseAlarmRate, sites});
        }
    }
    return error(GOSSIP_TEXT("The detection rate needs good and defective test samples from the same site. Add "
                             "samples, or choose another evaluation.metric."));
}

/// \param labels  The labels that the workers train on, including label noise.
Result<std::shared_ptr<const TrainingData>> prepareData(const Scenario& scenario, const DatasetPtr& dataset,
                                                        std::vector<std::uint16_t> labels, const NodeShare& share,
                                                        const InitialModel& initial)
{
    if (scenario.model.backbone.empty() != (dataset->backbone == nullptr)) {
        return error(GOSSIP_TEXT("The data was loaded for another model.backbone than that of the scenario."));
    }
    const Dataset& inputs = dataset->modelInputs();
    if (isTable(*dataset)) {
        GOSSIP_TRY(checkTableCompatibility(scenario));
    }
    GOSSIP_TRY(checkGoodClass(scenario.dataset.import->goodClass, dataset->classNames));
    GOSSIP_TRY(checkHasDefects(scenario, *dataset));
    GOSSIP_TRY_ASSIGN(data::Standardization scaling, effectiveScaling(scenario.dataset, *dataset, share, initial));
    GOSSIP_TRY_ASSIGN(const auto window, networkInputShape(scenario.training.augment, inputs.shape));
    data::BatchGatherer gather(inputs.shape, window, scaling);
    // Partition by the true labels: noise affects what a worker learns, not which samples it holds.
    GOSSIP_TRY_ASSIGN(auto parts, partitionForWorkers(scenario, *dataset, share));
    GOSSIP_TRY_ASSIGN(const std::optional<DetectionSettings> detection, detectionSettingsOf(scenario, *dataset));
    const auto classes = int(dataset->classNames.size());
    return std::shared_ptr<const TrainingData>(
        new TrainingData{.dataset = dataset,
                         .labels = std::move(labels),
                         .scaling = std::move(scaling),
                         .gather = std::move(gather),
                         .parts = std::move(parts),
                         .testOrder = stratifiedOrder(dataset->test, classes),
                         .validationOrder = stratifiedOrder(dataset->validation, classes),
                         .samplesPerEpoch = std::max(share.samples, dataset->train.count()),
                         .detection = detection});
}

Result<std::shared_ptr<const nn::Net>> compileNet(const Scenario& scenario, const TrainingData& data)
{
    const ImageShape& input = data.gather.window();
    const std::vector<std::string>& classNames = data.dataset->classNames;
    const std::optional<int> goodClass = findGoodClass(classNames, scenario.dataset.import->goodClass);
    GOSSIP_TRY_ASSIGN(auto layers, resolveModel(scenario.model, input, int(classNames.size()), goodClass));
    GOSSIP_TRY_ASSIGN(auto weights, data::classWeights(scenario.training, classNames, data.labels, data.parts));
    nn::useOneThread();
    return nn::Net::compile({.layers = std::move(layers),
                             .input = input,
                             .batch = scenario.training.batch,
                             .classWeights = std::move(weights),
                             .labelSmoothing = scenario.training.labelSmoothing});
}

/// Fails if the run does not fit into free memory, because the operating system would otherwise kill the process
/// mid-run.
Result<void> checkMemory(const RunSetup& setup, int workers)
{
    constexpr double kGigabyte = 1e9;
    const double needed = runMemoryBytes(setup, workers);
    const double available = platform::systemMemory().available;
    if (available == 0.0 || needed <= available) {
        return {};
    }
    const auto gigabytes = [](double bytes) { return std::to_string(std::llround(std::ceil(bytes / kGigabyte))); };
    return error(GOSSIP_TEXT("This run needs at least %1 GB of memory, but less than %2 GB is free. Use fewer workers, "
                             "a smaller batch size or a smaller model."),
                 {gigabytes(needed), gigabytes(available)}, FailureKind::memory);
}

/// Times the steps of a throwaway worker on one thread.
class StepBenchmark {
public:
    StepBenchmark(const WorkFactory& work, const std::shared_ptr<const nn::Net>& net)
        : m_work(work.makeLocal(0)),
          m_slot(net ? std::make_unique<nn::ExecutionSlot>(net) : nullptr),
          m_x(work.parameterCount())
    {
        work.initialize(0, m_x);
    }
    /// Runs one step and returns its duration [ms].
    double step()
    {
        const auto began = Steady::now();
        m_work->prepareStep({m_step++, 0.0});
        m_work->compute(m_x, m_slot.get());
        m_work->apply(m_x);
        return std::chrono::duration<double, std::milli>(Steady::now() - began).count();
    }

private:
    std::unique_ptr<LocalWork> m_work;
    std::unique_ptr<nn::ExecutionSlot> m_slot;
    FlatArray m_x;
    std::uint64_t m_step = 0;
};

/// Returns the median duration of a few steps [ms], rounded to the microsecond.
double measuredStepMs(const RunSetup& setup)
{
    constexpr std::size_t kSteps = 15;
    nn::useOneThread();
    StepBenchmark benchmark(*setup.work, setup.net);
    std::array<double, kSteps> tookMs{};
    std::generate(tookMs.begin(), tookMs.end(), [&] { return benchmark.step(); });
    std::nth_element(tookMs.begin(), tookMs.begin() + kSteps / 2, tookMs.end());
    return std::max(0.001, std::round(tookMs[kSteps / 2] * 1000.0) / 1000.0);
}

/// Refuses a schedule under which much of a run of \p runEpochs would learn nothing. \p runEpochs is 0 if unknown.
Result<void> checkScheduleFitsRun(const ScheduleSpec& schedule, double runEpochs)
{
    constexpr double kLeastUsedShare = 0.9;
    const bool hasOwnLength = schedule.needsLength() && schedule.epochs > 0.0;
    const double length = hasOwnLength ? schedule.epochs : runEpochs;
    if (length > 0.0 && schedule.warmupEpochs > length) {
        return error(GOSSIP_TEXT("training.schedule.warmup_epochs: a warm-up of %1 epochs never ends in a training of "
                                 "%2 epochs; shorten it, or train longer"),
                     {formatSignificant(schedule.warmupEpochs, 3), formatSignificant(length, 3)});
    }
    const bool stepsToZero = schedule.kind == Schedule::step && schedule.factor == 0.0 && !schedule.atEpochs.empty();
    double zeroAt = runEpochs;  // The epoch from which the learning rate is 0.
    if (stepsToZero) {
        zeroAt = schedule.atEpochs.front();
    } else if (schedule.decaysToZero()) {
        zeroAt = length;
    }
    if (zeroAt < kLeastUsedShare * runEpochs) {
        return error(GOSSIP_TEXT("training.schedule: the learning rate is 0 after %1 of %2 epochs, so the rest of the "
                                 "run would learn nothing; end the run there, or change %3"),
                     {formatSignificant(zeroAt, 3), formatSignificant(runEpochs, 3),
                      stepsToZero ? "training.schedule.factor" : "training.schedule.epochs"});
    }
    return {};
}

/// Returns those of \p interventions that have a target in the scenario \p running.
std::vector<Intervention> applicableInterventions(const std::vector<Intervention>& interventions,
                                                  const Scenario& running)
{
    const ActiveInterventions noFaults(running, findProtocol(running.protocol.id)->hasServer);
    std::vector<Intervention> fitted;
    for (const Intervention& intervention : interventions) {
        if (auto kept = noFaults.restrictedToExistingReplicas(intervention)) {
            fitted.push_back(std::move(*kept));
        }
    }
    return fitted;
}

/// Adds the initial model, the training data and the network to \p setup, whose scenarios are complete.
Result<void> prepareTraining(const DatasetPtr& dataset, const NodeShare& share, const InitialModel& initial,
                             RunSetup& setup)
{
    if (!dataset) {
        return error(GOSSIP_TEXT("Training needs a dataset, but none was loaded."));
    }
    // The labels follow the scenario as written, so that centralized training gets the same wrong labels as the workers
    // that it replaces.
    GOSSIP_TRY_ASSIGN(auto labels, data::trainingLabels(scenarioOfLocalData(setup.scenario, share), *dataset));
    GOSSIP_TRY_ASSIGN(setup.initial, loadInitialModel(setup.effective, *dataset, initial));
    GOSSIP_TRY_ASSIGN(setup.data, prepareData(setup.effective, dataset, std::move(labels), share, setup.initial));
    GOSSIP_TRY_ASSIGN(setup.net, compileNet(setup.effective, *setup.data));
    setup.fingerprint = data::DatasetFingerprint(*dataset);
    return {};
}

/// Measures the time of a step and enters it into both scenarios of \p setup, so that the run can be repeated.
void setMeasuredStepTime(RunSetup& setup)
{
    // A step is measured with the multiplied batch, but a scenario states the time for its own.
    const int batchMultiple = batchMultipleOf(setup.scenario.protocol);
    setup.scenario.workers.stepMs = measuredStepMs(setup) / batchMultiple;
    setup.scenario.workers.measureStep = false;
    setup.effective.workers.stepMs = setup.scenario.workers.stepMs * batchMultiple;
    setup.effective.workers.measureStep = false;
}

}  // namespace

std::vector<std::uint32_t> exampleSamples(const Dataset& dataset)
{
    constexpr std::size_t kMaxExamples = 6;
    std::map<int, std::uint32_t> firstOfClass;
    for (const std::uint32_t sample : stratifiedOrder(dataset.test, int(dataset.classNames.size()))) {
        firstOfClass.emplace(dataset.test.labels[sample], sample);
    }
    const std::size_t count = std::min(kMaxExamples, firstOfClass.size());
    std::vector<std::uint32_t> examples;
    for (std::size_t i = 0; i < count; ++i) {
        const auto evenlySpaced = std::ptrdiff_t(i * firstOfClass.size() / count);
        examples.push_back(std::next(firstOfClass.begin(), evenlySpaced)->second);
    }
    return examples;
}

Result<RunSetup> prepareRun(const Scenario& wanted, DatasetPtr dataset, int threads,
                            const std::optional<NodeShare>& share, const InitialModel& initial)
{
    GOSSIP_TRY_ASSIGN(Scenario checked, checkScenario(wanted));
    if (checked.clock == Clock::distributed && !share) {
        return error(
            GOSSIP_TEXT("This scenario is for several PCs: start it with Other PCs or %1, or choose another clock."),
            {"gossiplab-cli run --pcs N"});
    }
    const NodeShare own = share.value_or(NodeShare());
    if (threads < 0 || threads > kMaxThreads) {
        return error(GOSSIP_TEXT("threads: %1 is out of range; it must be between 0 (one per core) and %2."),
                     {std::to_string(threads), std::to_string(kMaxThreads)});
    }
    RunSetup setup;
    setup.threads = threads == 0 ? platform::coreCount() : threads;
    // Check before anything is written: later, a failure to create a thread could only terminate the process.
    GOSSIP_TRY(checkThreadsAvailable(setup.threads + kAuxiliaryThreads));
    setup.scenario = std::move(checked);
    setup.effective = setup.scenario;
    adaptToProtocol(setup.effective);
    const Scenario& running = setup.effective;
    setup.effective.interventions = applicableInterventions(setup.scenario.interventions, running);
    if (dataset && dataset->fold && dataset->fold->withoutPooling.valid() && isLocalOnly(setup.scenario)) {
        dataset = dataset->fold->withoutPooling.get();
    }
    if (setup.scenario.workload == Workload::training) {
        GOSSIP_TRY(prepareTraining(dataset, own, initial, setup));
    }
    setup.work = makeWorkFactory(running, setup.net, setup.data, setup.initial.parameters);
    if (setup.data && running.clock != Clock::distributed) {  // On several PCs, each knows only its own samples.
        GOSSIP_TRY(checkScheduleFitsRun(running.training.schedule, epochsAtStop(running.stop, *setup.work)));
    }
    const int localWorkers = own.workers.empty() ? running.workers.count : int(own.workers.size());
    GOSSIP_TRY(checkMemory(setup, localWorkers));
    if (running.workers.measureStep) {
        setMeasuredStepTime(setup);
    }
    return setup;
}

Result<double> measureStepMs(Scenario scenario, DatasetPtr dataset)
{
    scenario.clock = Clock::simulated;
    scenario.workers.measureStep = true;
    GOSSIP_TRY_ASSIGN(const RunSetup setup, prepareRun(scenario, std::move(dataset), 1));
    return setup.scenario.workers.stepMs;
}

std::vector<std::string> RunSetup::classNames() const
{
    return data ? data->dataset->classNames : std::vector<std::string>();
}

std::optional<int> RunSetup::goodClass() const
{
    return findGoodClass(classNames(), scenario.dataset.import->goodClass);
}

double runMemoryBytes(const RunSetup& setup, int workers)
{
    constexpr double kArrays = 3.0;  // Per worker: the model, the gradient and the snapshot copy.
    // A message lies in its sender's outbox or receiver's inbox, and in the calendar, whose array grows by doubling.
    constexpr double kMessageBytes = 2.0 * sizeof(Flight);
    const ExpectedTraffic sent = expectedTraffic(setup.scenario, setup.work->parameterCount());
    const double modelBytes = sizeof(float) * double(setup.work->parameterCount());
    const double perWorker = (kArrays + sent.modelsAtOnce) * modelBytes + sent.messagesAtOnce * kMessageBytes;
    const double slotsBytes = setup.net ? double(setup.net->slotBytes()) * setup.threads : 0.0;
    return perWorker * workers + slotsBytes;
}

}  // namespace gossip
