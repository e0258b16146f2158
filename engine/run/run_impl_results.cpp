// SPDX-License-Identifier: GPL-3.0-or-later
// The outputs of a run: its summary, result files and trained model.
#include "engine/core/spec/data_path.h"
#include "engine/core/vector_ops.h"
#include "engine/exchange/protocols/catalog.h"
#include "engine/learning/backbone/pretrained.h"
#include "engine/learning/model_files/model_export.h"
#include "engine/learning/nn/table_data.h"
#include "engine/run/failure.h"
#include "engine/run/metrics/consensus.h"
#include "engine/run/metrics/derived_metrics.h"
#include "engine/run/metrics/primary_metric.h"
#include "engine/run/metrics/traffic.h"
#include "engine/run/run_impl.h"
#include "engine/run/scenario/effective_settings.h"
#include "engine/run/scenario/provenance.h"

#include <algorithm>
#include <cmath>
#include <filesystem>
#include <memory>
#include <numeric>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace gossip {

namespace {

void addInitialModelWarnings(const RunSetup& setup, Summary& summary)
{
    summary.seenTestImages = io::countSeenTestImages(setup.initial, *setup.data->dataset);
    if (summary.seenTestImages > 0) {
        summary.warnings.push_back(RunWarning::seenTestImages);
    }
    summary.droppedClasses = setup.initial.droppedClasses;
    if (!summary.droppedClasses.empty()) {
        summary.warnings.push_back(RunWarning::droppedClasses);
    }
    summary.assumedClasses = setup.initial.assumedClasses;
    // The classes of a built-in dataset have the same order in every program.
    if (!setup.scenario.dataset.path.empty() && !std::ranges::is_sorted(summary.assumedClasses)) {
        summary.warnings.push_back(RunWarning::classOrder);
    }
}

}  // namespace

void Run::Impl::finalize(const Result<void>& recorded)
{
    m_summary.final = m_recorder.finish([this] { return finalOutputModel(); });
    m_summary.weights = m_summary.final.weights;
    if (m_coordinator && m_coordinator->isObserver()) {
        exchangeTestCounts(nullptr);
        m_coordinator->detach();  // An observer keeps what it has seen; a node stays attached for later observers.
    }
    Result<void> outcome = recorded ? m_recorder.writeStatus() : recorded;
    m_summary.exchanges = m_cluster.network().exchanges();
    m_summary.bytesByNode = m_cluster.network().bytesByNode();
    m_summary.busySByNode = m_cluster.network().busyByNode(m_summary.final.metrics.timeS);
    m_summary.usedValidation = m_recorder.usesValidation();
    m_summary.target = m_recorder.target().target();
    accountForTransfers();
    if (const auto reached = m_recorder.target().reached()) {
        m_summary.timeToTargetS = reached->timeS + m_summary.dataUpload.seconds;
        m_summary.bytesToTarget = reached->bytesSent + m_summary.dataUpload.bytes;
        m_summary.stepsToTarget = reached->steps;
        m_summary.messagesToTarget = reached->messagesSent;
    }
    if (m_setup.scenario.workload == Workload::averaging) {
        m_summary.consensusContraction = m_recorder.consensusRate().perRound();
    }
    const FinalModels& models = m_recorder.finalModels();
    if (models.exported() != nullptr && !hasOutputModelDiverged()) {  // The answers of a diverged model mean nothing.
        m_summary.evaluation = models.exported()->test;
        m_summary.evaluatedWorker = models.output ? std::nullopt : std::optional(models.exported()->worker);
        m_summary.classes = classScoresOf(models, classNames());
    }
    m_summary.wallSeconds = m_checkpointer.wallSeconds();
    m_summary.evaluationShare = m_recorder.evaluationCpuSeconds() / (m_summary.wallSeconds * m_setup.threads);
    m_summary.rejectedMessages = m_cluster.rejectedCount() + (m_coordinator ? m_coordinator->rejectedElsewhere() : 0);
    m_summary.sumWeightLost =
        m_summary.weights ? m_summary.weights->givenUp + m_summary.weights->vanished : m_ledger.lostWeight();
    const ClusterView::RobustnessTotals altered = m_cluster.robustnessTotals();
    m_summary.alteredMessages = altered.messages;
    m_summary.weightedSumMoved = altered.weightedSum;
    m_summary.meanMoved = m_cluster.meanDrift();
    m_summary.sumWeightWaiting = m_cluster.weightAwaitingResend();
    m_summary.halfExchanges = m_cluster.incompleteExchanges();
    m_summary.modelParameters = m_setup.work->parameterCount();
    const ExpectedTraffic step = expectedTraffic(m_setup.scenario, m_summary.modelParameters);
    m_summary.expectedMessages = step.messages * double(m_summary.final.metrics.steps);
    m_summary.expectedBytes = step.bytes * double(m_summary.final.metrics.steps);
    m_summary.groupLimit = singleSiteAccuracyLimit(m_setup.scenario, m_setup.data ? m_setup.data->dataset : nullptr);
    m_summary.threads = m_setup.threads;
    m_summary.data = m_setup.fingerprint.str();
    setOutcome(outcome);
    const ScoredModel* exported = m_summary.outcome == RunState::failed ? nullptr : models.exported();
    if (m_coordinator && !m_coordinator->isObserver()) {
        exchangeTestCounts(exported);
    }
    std::optional<Inspection> inspected;
    if (const std::optional<int> good = goodClass(); good && exported != nullptr) {
        // All PCs get the same model, so its threshold is not tuned on the data of one.
        inspected = computeInspection(*m_setup.data->dataset, *good, exported->test,
                                      m_coordinator ? Evaluation() : exported->validation);
    }
    if (m_summary.outcome != RunState::failed) {
        m_summary.score = scoreOf(m_summary.final.metrics, m_setup.scenario.evaluation.metric);
        m_summary.validationScore = m_summary.final.metrics.validationScore;
        addWarnings();
    }
    logRun(m_summary.outcome == RunState::finished  ? EventKind::finished
           : m_summary.outcome == RunState::stalled ? EventKind::stalled
           : m_summary.outcome == RunState::failed  ? EventKind::failed
                                                    : EventKind::stopped,
           "by=" + m_summary.stoppedBy);
    if (outcome) {
        outcome = writeResults(inspected);
        if (!outcome) {
            setOutcome(outcome);
        }
    }
    if (m_folder && !outcome) {
        (void)writeEvents();
        (void)m_folder->writeSummary(m_setup.scenario, m_summary, classNames());
    }
    if (m_folder) {
        (void)m_checkpointer.finish();  // Ensures that nothing is written later, even after a failure.
        m_folder->unlock();
    }
    const Lock lock(m_mutex);
    m_hasEnded = true;
    m_changed.notifyAll();
}

void Run::Impl::exchangeTestCounts(const ScoredModel* exported)
{
    if (!m_setup.net) {
        return;
    }
    const std::optional<int> good = goodClass();
    std::vector<ClassCounts> counts =
        exported == nullptr ? std::vector<ClassCounts>() : testCountsOf(*exported, *m_setup.data->dataset, good);
    std::vector<SiteResult> sites = m_coordinator->exchangeTestCounts(std::move(counts));
    for (SiteResult& site : sites) {
        site.counts.resize(arePossible(site.counts, good) ? site.counts.size() : 0);
    }
    if (!sites.empty()) {
        ClusterResult result{
            m_setup.scenario.name,       classNames(),    good, m_coordinator->share().usesLocalDataset,
            m_cluster.isTrainingAlone(), std::move(sites)};
        const Lock lock(m_mutex);
        m_clusterResult = std::move(result);
    }
}

std::optional<ClusterResult> Run::Impl::clusterResult() const
{
    const Lock lock(m_mutex);
    return m_clusterResult;
}

void Run::Impl::setOutcome(const Result<void>& recorded)
{
    const auto assign = [this](RunState outcome, const char* by, LocalizedText reason) {
        m_summary.outcome = outcome;
        m_summary.stoppedBy = by;
        m_summary.reason = std::move(reason);
    };
    const StopSpec& stop = m_setup.scenario.stop;
    if (!recorded) {
        m_summary.failure = recorded.error().kind;
        m_summary.warnings.clear();
        m_summary.score.reset();
        m_summary.validationScore.reset();
        assign(RunState::failed, "error", recorded.error().message);
        return;
    }
    if (hasDiverged()) {
        m_summary.failure = FailureKind::diverged;
        assign(RunState::failed, "divergence", describeFailure(m_setup.scenario, m_summary));
        return;
    }
    switch (m_scheduler->endReason()) {
    case ClusterEnd::stalled:
        assign(RunState::stalled, "stall",
               {GOSSIP_TEXT("No worker could continue, and no recovery is scheduled."), {}});
        break;
    case ClusterEnd::seconds:
        assign(RunState::finished, "seconds", {GOSSIP_TEXT("The time limit was reached."), {}});
        break;
    case ClusterEnd::limit:
        if (stop.steps > 0 && m_cluster.stepsDone() >= stop.steps) {
            assign(RunState::finished, "steps", {GOSSIP_TEXT("The step limit was reached."), {}});
        } else {
            assign(RunState::finished, "epochs", {GOSSIP_TEXT("The epoch limit was reached."), {}});
        }
        break;
    default:
        if (m_coordinator && m_coordinator->hasLeft()) {
            assign(RunState::stopped, "user",
                   {GOSSIP_TEXT("This PC has left the run, which was not stopped on the other PCs."), {}});
        } else if (m_stopRequested) {
            assign(RunState::stopped, "user", {GOSSIP_TEXT("The run was stopped by the user."), {}});
        } else {
            assign(RunState::finished, "target_accuracy", {GOSSIP_TEXT("The target accuracy was reached."), {}});
        }
    }
    if (const int diverged = countDivergedWorkers(); diverged > 0) {
        m_summary.reason = {
            GOSSIP_TEXT("%1 However, the training of %2 of %3 workers diverged under the Byzantine fault."),
            {m_summary.reason, std::to_string(diverged), std::to_string(m_cluster.workers())}};
    }
}

/// Returns true if the run has no usable final model. The final record is needed, because it also covers what happened
/// after the last step, and models that are on other PCs.
bool Run::Impl::hasOutputModelDiverged() const
{
    if (m_scheduler->endReason() == ClusterEnd::diverged || m_cluster.allDiverged()) {
        return true;
    }
    if (!m_setup.net) {
        return false;
    }
    const MetricsRow& end = m_summary.final.metrics;
    const Result<FlatArray> parameters = parametersOf({});
    const ScoredModel* exported = m_recorder.finalModels().exported();
    return (parameters && !allFinite(*parameters)) || (exported != nullptr && !std::isfinite(exported->test.loss)) ||
           !std::isfinite(end.consensusDistance.value_or(0.0));
}

/// Also counts a worker that crashed after it had diverged.
int Run::Impl::countDivergedWorkers() const
{
    const std::vector<WorkerStatus> workers = m_cluster.statuses();
    int count = 0;
    FlatArray parameters;
    for (int worker = 0; worker < int(workers.size()); ++worker) {
        m_cluster.copyParameters(worker, parameters);
        const bool isMarked = workers[std::size_t(worker)].state == WorkerState::diverged;
        count += isMarked || (m_setup.net && !allFinite(parameters)) ? 1 : 0;
    }
    return count;
}

/// One diverged worker fails the run, unless a Byzantine fault has acted. Losing workers to it is a result of the
/// experiment, like a crash, as long as the output model survives.
bool Run::Impl::hasDiverged() const
{
    const auto faults = m_cluster.activeFaults();
    const bool wasAttacked = std::ranges::any_of(
        faults->all(), [](const FaultInstance& each) { return each.fault.kind == FaultKind::corrupt; });
    return hasOutputModelDiverged() || (!wasAttacked && countDivergedWorkers() > 0);
}

/// Returns nullopt if the workers train alone or no model is left.
std::optional<FlatArray> Run::Impl::finalOutputModel() const
{
    // A PC may have got the common model although none of its own workers is left.
    const bool hasSurvivor = !m_cluster.islands().empty() || m_cluster.server() || m_coordinator;
    Result<FlatArray> model = parametersOf({});
    return model && hasSurvivor && !m_cluster.isTrainingAlone() ? std::optional(std::move(*model)) : std::nullopt;
}

/// Computes the communication that the run needs besides the protocol's messages.
void Run::Impl::accountForTransfers()
{
    const Scenario& scenario = m_setup.scenario;
    if (!m_setup.data || m_cluster.isTrainingAlone() || m_cluster.server()) {
        return;
    }
    if (isPooled(scenario.protocol)) {
        m_summary.dataUpload = dataUpload(scenario.network, *m_setup.data->dataset);
        return;
    }
    for (const std::vector<int>& island : m_cluster.islands()) {
        m_summary.averagedWorkers = std::max(m_summary.averagedWorkers, int(island.size()));
    }
    if (m_summary.final.metrics.consensusDistance != 0.0) {  // Workers that hold the same model have nothing to send.
        m_summary.finalAveraging = finalAveraging(m_cluster.activeFaults()->network(), m_summary.averagedWorkers,
                                                  m_setup.work->parameterCount());
    }
}

/// Adds the warnings, the most serious first.
void Run::Impl::addWarnings()
{
    const FinalModels& models = m_recorder.finalModels();
    if (models.exported() != nullptr) {
        const auto learned = [this](const ScoredModel& model) {
            return hasLearned(model, *m_setup.data->dataset, goodClass());
        };
        const bool areSeparate = !m_summary.final.averagedModelAttainable;
        if (!learned(*models.exported()) && !(areSeparate && std::ranges::any_of(models.local, learned))) {
            m_summary.warnings.push_back(RunWarning::notLearned);
        }
        addInitialModelWarnings(m_setup, m_summary);
    }
    constexpr std::uint64_t kMinMessages = 10;  // Fewer may all be on their way when a short run ends.
    const MetricsRow& end = m_summary.final.metrics;
    if (end.messagesSent >= kMinMessages && 2 * end.messagesDelivered < end.messagesSent) {
        m_summary.warnings.push_back(RunWarning::undelivered);
    }
    // A run on several PCs averages over the real network, and its result names the sites that are missing.
    if (!m_coordinator && m_summary.averagedWorkers > 0 && m_summary.averagedWorkers < end.workersAlive) {
        m_summary.warnings.push_back(RunWarning::partialAveraging);
    }
}

Result<void> Run::Impl::writeResults(const std::optional<Inspection>& inspected)
{
    if (!m_folder) {
        return {};
    }
    GOSSIP_TRY(writeEvents());
    GOSSIP_TRY(m_checkpointer.finish());
    GOSSIP_TRY(m_coordinator ? m_folder->writeFile("cluster.json", m_coordinator->statusJson()) : Result<void>());
    if (m_setup.data && parametersOf({}) && !hasOutputModelDiverged()) {
        InspectionRule rule = inspected ? inspected->rule() : InspectionRule();
        if (m_coordinator && goodClass()) {  // A site whose test set lacks defects still gets the same model.
            rule.goodClass = classNames()[std::size_t(*goodClass())];
        }
        GOSSIP_TRY(writeModel("model.onnx", {}, rule));
        if (m_recorder.isPastBest()) {
            rule.threshold = InspectionRule().threshold;  // The tuned threshold belongs to the final model.
            GOSSIP_TRY(writeModel("best.onnx", {ModelChoice::kBest}, rule));
        }
        for (const ScoredModel& local : m_recorder.finalModels().local) {
            if (m_writesLocalModels && !m_coordinator && allFinite(local.parameters)) {
                GOSSIP_TRY(writeModel(io::localModelFile(local.worker), {local.worker}, {rule.goodClass}));
            }
        }
    }
    if (const std::optional<ClusterResult> result = clusterResult()) {
        for (const auto& [name, contents] : clusterResultFiles(*result)) {
            GOSSIP_TRY(m_folder->writeFile(name, contents));
        }
    }
    if (m_writesPredictions && m_summary.score && m_summary.evaluation) {
        GOSSIP_TRY(m_folder->writeFile(
            "predictions.csv",
            predictionsCsv(predictionsOf(m_recorder.finalModels(), *m_setup.data->dataset, goodClass()))));
    }
    GOSSIP_TRY(m_folder->writeExchanges(m_summary.exchanges));
    return m_folder->writeSummary(m_setup.scenario, m_summary, classNames(), inspected);
}

std::vector<std::string> Run::Impl::classNames() const
{
    return m_setup.data ? m_setup.data->dataset->classNames : std::vector<std::string>();
}

Result<void> Run::Impl::writeModel(const std::string& name, ModelChoice choice, const InspectionRule& rule)
{
    Result<io::TrainedModel> model = modelOf(choice, rule);
    GOSSIP_TRY(model);
    if (const std::string& backbone = m_setup.scenario.model.backbone; model->backbone && !m_writesBackbone) {
        model->backboneSource =
            findPretrainedBackbone(backbone) ? backbone : std::filesystem::absolute(backbone).string();
    }
    const Result<std::vector<io::ExportedFile>> files = io::onnxFiles(*model, name);
    GOSSIP_TRY(files);
    for (const io::ExportedFile& file : *files) {
        GOSSIP_TRY(m_folder->writeFile(file.path, file.bytes));
    }
    return {};
}

Error noBestModelError()
{
    return error(GOSSIP_TEXT("This run has no best model, because it was not evaluated on a validation set. Set "
                             "dataset.split.validation_share, for example to 0.15, and start a new run."));
}

Result<FlatArray> Run::Impl::parametersOf(ModelChoice choice) const
{
    if (choice.worker >= m_cluster.workers()) {
        return error(GOSSIP_TEXT("There is no worker %1; the workers are numbered 0 to %2"),
                     {std::to_string(choice.worker), std::to_string(m_cluster.workers() - 1)});
    }
    if (choice.worker == ModelChoice::kBest) {
        if (!m_recorder.usesValidation()) {
            return noBestModelError();
        }
        const std::shared_ptr<const Recorder::BestModel> best = m_recorder.best();
        return best ? Result<FlatArray>(best->parameters)
                    : error(GOSSIP_TEXT("Nothing has been evaluated yet, so there is no best model."));
    }
    if (const Lock lock(m_mutex); m_commonModel && choice.worker < 0) {
        return *m_commonModel;
    }
    const bool isAlone = m_cluster.isTrainingAlone();
    const std::vector<int> workers = choice.worker >= 0 ? std::vector{choice.worker} : m_cluster.workersOfOutputModel();
    FlatArray model;
    if (choice.worker < 0 && !isAlone && m_cluster.server()) {
        m_cluster.copyParameters(*m_cluster.server(), model);
    } else if (!workers.empty()) {
        model = averageOf(isAlone ? std::vector{workers.front()} : workers);
    }
    return model.empty() ? error(GOSSIP_TEXT("That model is on another PC, and was not sent here."))
                         : Result<FlatArray>(std::move(model));
}

FlatArray Run::Impl::averageOf(const std::vector<int>& workers) const
{
    std::vector<std::size_t> all(workers.size());
    std::iota(all.begin(), all.end(), std::size_t{0});
    return metrics::averageModels(m_cluster.modelsOf(workers), all);
}

std::optional<int> Run::Impl::goodClass() const
{
    return findGoodClass(classNames(), m_setup.scenario.dataset.import.goodClass);
}

Result<Evaluation> Run::Impl::evaluate(ModelChoice choice, const EvaluateOptions& options) const
{
    if (!m_setup.net) {
        return error(GOSSIP_TEXT("This workload trains no network, so there is nothing to evaluate."));
    }
    if (options.onValidation && m_setup.data->validationOrder.empty()) {
        return error(
            GOSSIP_TEXT("These data have no validation set; set dataset.split.validation_share to create one."));
    }
    nn::useOneThread();
    Result<FlatArray> parameters = parametersOf(choice);
    GOSSIP_TRY(parameters);
    EvaluationJob job(m_setup.net, m_setup.data);
    const std::size_t model = job.add(std::move(*parameters), options);
    nn::ExecutionSlot slot(m_setup.net);
    while (job.runChunk(slot)) {
        if (options.progress && !options.progress(job.shareDone())) {
            return error(GOSSIP_TEXT("The evaluation was canceled."));
        }
    }
    return job.result(model);
}

Result<io::TrainedModel> Run::Impl::modelOf(ModelChoice choice, const InspectionRule& rule) const
{
    if (!m_setup.net) {
        return error(GOSSIP_TEXT("This workload trains no network, so there is no model to export."));
    }
    const Result<FlatArray> parameters = parametersOf(choice);
    GOSSIP_TRY(parameters);
    const bool isMarked = choice.worker >= 0
                              ? m_cluster.statuses()[std::size_t(choice.worker)].state == WorkerState::diverged
                              : choice.worker != ModelChoice::kBest && m_cluster.allDiverged();
    if (isMarked || !allFinite(*parameters)) {
        return error(GOSSIP_TEXT("The training of this model diverged, so there is nothing to export."));
    }
    io::TrainedModel model;
    model.layers = m_setup.net->options().layers;
    model.sampleShape = m_setup.data->dataset->shape;
    model.isTable = isTable(*m_setup.data->dataset);
    model.input = m_setup.net->options().input;
    for (const nn::ParameterView& view : m_setup.net->parameters()) {
        model.dims.push_back(view.dims);
    }
    model.parameters.resize(m_setup.net->parameterCount());
    nn::useOneThread();
    m_setup.net->exportPlain(*parameters, model.parameters);
    model.mean = m_setup.data->scaling.mean;
    model.deviation = m_setup.data->scaling.deviation;
    model.classNames = m_setup.data->dataset->classNames;
    if (const Dataset& images = *m_setup.data->dataset; images.backbone) {
        model.backbone = images.backbone;
        model.pixelStatistics = m_coordinator ? m_coordinator->share().pixelStatistics
                                              : data::computeStandardization(images.train, images.shape);
    }
    model.inspection = rule;
    model.preprocessing = m_setup.data->dataset->preprocessing;
    // Models get shared, so store only the last component of each path rather than the author's folders.
    Scenario stored = withoutFolders(m_setup.scenario);
    if (m_coordinator) {  // The model must be the same on all PCs, whatever their data are called.
        stored = m_coordinator->sharedScenario();
        stored.dataset.path =
            m_setup.scenario.dataset.path.empty() && !m_coordinator->share().usesLocalDataset ? "" : "data";
    } else {
        model.trainedImages = io::trainedImages(m_setup.initial, *m_setup.data->dataset);
    }
    if (const std::optional<ClusterResult> result = clusterResult(); result && choice.worker == ModelChoice::kOutput) {
        model.missingSites = result->missingSites();
    }
    model.provenance = provenanceJson(withoutProtocolOverrides(stored), {});
    return model;
}

}  // namespace gossip
