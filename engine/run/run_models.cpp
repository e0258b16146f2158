// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/run_models.h"

#include "engine/core/spec/data_path.h"
#include "engine/core/vector_ops.h"
#include "engine/learning/backbone/pretrained.h"
#include "engine/learning/model_files/model_export.h"
#include "engine/learning/nn/table_data.h"
#include "engine/run/metrics/consensus.h"
#include "engine/scenario/effective_settings.h"
#include "engine/scenario/provenance.h"

#include <cmath>
#include <filesystem>
#include <numeric>
#include <utility>

namespace gossip {

namespace {

Result<void> saveWithScript(const TrainedModel& model, const std::string& name, RunFolder& folder)
{
    GOSSIP_TRY_ASSIGN(const std::vector<ExportedFile> files, onnxFiles(model, name));
    for (const ExportedFile& file : files) {
        GOSSIP_TRY(folder.writeFile(file.path, file.bytes));
    }
    return {};
}

}  // namespace

Error noBestModelError()
{
    return error(GOSSIP_TEXT("This run has no best model, because it was not evaluated on a validation set. Set "
                             "dataset.split.validation_share, for example to 0.15, and start a new run."));
}

void RunModels::setShared(SharedModel shared)
{
    const Lock lock(m_mutex);
    m_shared = std::move(shared);
}

Result<FlatArray> RunModels::parametersOf(ModelChoice choice) const
{
    if (choice.worker >= m_group.workers()) {
        return error(GOSSIP_TEXT("There is no worker %1; the workers are numbered 0 to %2"),
                     {std::to_string(choice.worker), std::to_string(m_group.workers() - 1)});
    }
    if (choice.worker == ModelChoice::kBest) {
        if (!m_recorder.usesValidation()) {
            return noBestModelError();
        }
        const std::shared_ptr<const Recorder::BestModel> best = m_recorder.best();
        return best ? Result<FlatArray>(best->parameters)
                    : error(GOSSIP_TEXT("Nothing has been evaluated yet, so there is no best model."));
    }
    if (const Lock lock(m_mutex); m_shared && m_shared->parameters && choice.worker < 0) {
        return *m_shared->parameters;
    }
    const bool isAlone = m_group.isTrainingAlone();
    const std::vector<int> workers = choice.worker >= 0 ? std::vector{choice.worker} : m_group.workersOfOutputModel();
    FlatArray model;
    if (choice.worker < 0 && !isAlone && m_group.server()) {
        m_group.copyParameters(*m_group.server(), model);
    } else if (!workers.empty()) {
        model = averageOf(isAlone ? std::vector{workers.front()} : workers);
    }
    return model.empty() ? error(GOSSIP_TEXT("That model is on another PC, and was not sent here."))
                         : Result<FlatArray>(std::move(model));
}

FlatArray RunModels::averageOf(const std::vector<int>& workers) const
{
    std::vector<std::size_t> all(workers.size());
    std::iota(all.begin(), all.end(), std::size_t{0});
    return metrics::averageModels(m_group.modelsOf(workers), all);
}

std::optional<FlatArray> RunModels::finalOutputModel() const
{
    if (!m_setup.net || m_group.isTrainingAlone()) {
        return std::nullopt;
    }
    // A PC may have got the common model although none of its own workers is left.
    const bool hasSurvivor =
        !m_group.islands().empty() || m_group.server() || m_setup.scenario.clock == Clock::distributed;
    Result<FlatArray> model = parametersOf({});
    return model && hasSurvivor ? std::optional(std::move(*model)) : std::nullopt;
}

int RunModels::countDivergedWorkers() const
{
    const std::vector<WorkerStatus> workers = m_group.statuses();
    int count = 0;
    FlatArray parameters;
    for (int worker = 0; worker < int(workers.size()); ++worker) {
        m_group.copyParameters(worker, parameters);
        const bool isMarked = workers[std::size_t(worker)].state == WorkerState::diverged;
        count += isMarked || (m_setup.net && !allFinite(parameters)) ? 1 : 0;
    }
    return count;
}

bool RunModels::hasOutputModelDiverged(const MetricsRow& end, const FinalModels& models) const
{
    if (m_group.allDiverged()) {
        return true;
    }
    if (!m_setup.net) {
        return false;
    }
    const Result<FlatArray> parameters = parametersOf({});
    const ScoredModel* exported = models.exported();
    return (parameters && !allFinite(*parameters)) || (exported != nullptr && !std::isfinite(exported->test.loss)) ||
           !std::isfinite(end.consensusDistance.value_or(0.0));
}

Result<Evaluation> RunModels::evaluate(ModelChoice choice, const EvaluateOptions& options) const
{
    if (!m_setup.net) {
        return error(GOSSIP_TEXT("This workload trains no network, so there is nothing to evaluate."));
    }
    if (options.onValidation && m_setup.data->validationOrder.empty()) {
        return error(
            GOSSIP_TEXT("These data have no validation set; set dataset.split.validation_share to create one."));
    }
    nn::useOneThread();
    GOSSIP_TRY_ASSIGN(FlatArray parameters, parametersOf(choice));
    EvaluationJob job(m_setup.net, m_setup.data);
    const std::size_t model = job.add(std::move(parameters), options);
    nn::ExecutionSlot slot(m_setup.net);
    while (job.runChunk(slot)) {
        if (options.progress && !options.progress(job.shareDone())) {
            return error(GOSSIP_TEXT("The evaluation was canceled."));
        }
    }
    return job.result(model);
}

Result<TrainedModel> RunModels::trainedModel(ModelChoice choice) const
{
    if (!m_setup.net) {
        return error(GOSSIP_TEXT("This workload trains no network, so there is no model to export."));
    }
    GOSSIP_TRY_ASSIGN(const FlatArray parameters, parametersOf(choice));
    const bool isMarked = choice.worker >= 0
                              ? m_group.statuses()[std::size_t(choice.worker)].state == WorkerState::diverged
                              : choice.worker != ModelChoice::kBest && m_group.allDiverged();
    if (isMarked || !allFinite(parameters)) {
        return error(GOSSIP_TEXT("The training of this model diverged, so there is nothing to export."));
    }
    return withParameters(describe(choice), parameters);
}

Result<void> RunModels::save(const FinalModels& models, const RunOptions& options, RunFolder& folder) const
{
    // If all workers have crashed, nothing was scored, and the output model is what they held last.
    const Result<FlatArray> output = models.exported() ? models.exported()->parameters : parametersOf({});
    if (!output) {
        return {};
    }
    TrainedModel model = describe({});
    const std::string& backbone = m_setup.scenario.model.backbone;
    const std::string source = !model.backbone                    ? ""
                               : findPretrainedBackbone(backbone) ? backbone
                                                                  : std::filesystem::absolute(backbone).string();
    model.backboneSource = options.writesBackbone ? "" : source;
    GOSSIP_TRY(saveWithScript(withParameters(model, *output), "model.onnx", folder));

    // The missing sites belong to the output model.
    model.missingSites.clear();
    if (m_recorder.isPastBest()) {
        GOSSIP_TRY(saveWithScript(withParameters(model, m_recorder.best()->parameters), "best.onnx", folder));
    }
    // There may be many local models, so each gets its backbone and its script only when it is exported.
    model.backboneSource = source;
    for (const ScoredModel& local : models.local) {
        if (options.writesLocalModels && allFinite(local.parameters)) {
            GOSSIP_TRY_ASSIGN(const std::string onnx, toOnnx(withParameters(model, local.parameters)));
            GOSSIP_TRY(folder.writeFile(localModelFile(local.worker), onnx));
        }
    }
    return {};
}

TrainedModel RunModels::withParameters(TrainedModel model, const FlatArray& parameters) const
{
    model.leastContrast = (model.backbone ? model.pixelStatistics : m_setup.data->scaling).leastContrast;
    model.parameters.resize(m_setup.net->parameterCount());
    nn::useOneThread();
    m_setup.net->exportPlain(parameters, model.parameters);
    return model;
}

TrainedModel RunModels::describe(ModelChoice choice) const
{
    const Dataset& dataset = *m_setup.data->dataset;
    TrainedModel model;
    model.layers = m_setup.net->options().layers;
    model.sampleShape = dataset.shape;
    model.isTable = isTable(dataset);
    model.input = m_setup.net->options().input;
    for (const nn::ParameterView& view : m_setup.net->parameters()) {
        model.dims.push_back(view.dims);
    }
    model.mean = m_setup.data->scaling.mean;
    model.deviation = m_setup.data->scaling.deviation;
    for (std::size_t i = dataset.shape.size(); i < dataset.tableScaling.mean.size(); ++i) {
        model.mean[i] = dataset.tableScaling.mean[i];
        model.deviation[i] = dataset.tableScaling.deviation[i];
    }
    if (const auto& images = dataset.modelInputs().train.patches; !images.empty() && images.front().gaussian) {
        const data::PatchGaussian& ofFirstSite = *images.front().gaussian;
        model.mean = ofFirstSite.scaling.mean;
        model.deviation = ofFirstSite.scaling.deviation;
        model.whitening = ofFirstSite.whitening;
        model.heatScale = ofFirstSite.heatScale;
    }
    model.classNames = dataset.classNames;
    const std::optional<int> good = m_setup.goodClass();
    model.inspection.goodClass =
        good ? dataset.classNames[std::size_t(*good)] : m_setup.scenario.dataset.import.goodClass;
    model.preprocessing = dataset.preprocessing;
    model.views = dataset.views;
    model.backbone = dataset.backbone;
    if (const Lock lock(m_mutex); m_shared) {
        model.pixelStatistics = dataset.backbone ? m_shared->pixelStatistics : data::Standardization();
        model.missingSites =
            choice.worker == ModelChoice::kOutput ? m_shared->missingSites : std::vector<std::string>();
        model.provenance = provenanceJson(m_shared->scenario, {});
        return model;
    }

    if (dataset.backbone) {
        model.pixelStatistics = data::computeStandardization(dataset.train, dataset.shape);
    }
    model.trainedImages = trainedImages(m_setup.initial, dataset);
    // Models get shared, so store only the last component of each path rather than the author's folders.
    model.provenance = provenanceJson(withoutFolders(m_setup.scenario), {});
    return model;
}

}  // namespace gossip
