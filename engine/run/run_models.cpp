// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/run_models.h"

#include "engine/core/spec/data_path.h"
#include "engine/core/spec/import_spec.h"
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

/// Fails if \p parameters is empty, as those of a replica in another process are.
Result<FlatArray> requireModelOnThisPc(FlatArray parameters)
{
    if (parameters.empty()) {
        return error(GOSSIP_TEXT("That model is on another PC, and was not sent here."));
    }
    return parameters;
}

Result<void> saveWithScript(const TrainedModel& model, const std::string& name, RunFolder& folder)
{
    GOSSIP_TRY_ASSIGN(const std::vector<ExportedFile> files, onnxFiles(model, name));
    for (const ExportedFile& file : files) {
        GOSSIP_TRY(folder.writeFile(file.path, file.bytes));
    }
    return {};
}

/// Returns how a model file refers to \p backbone: by its name if it is a known one, and otherwise by its absolute
/// path.
std::string backboneReference(const std::string& backbone)
{
    if (findPretrainedBackbone(backbone)) {
        return backbone;
    }
    return std::filesystem::absolute(backbone).string();
}

/// Gives \p model the input that turns raw samples into those on which it was trained.
void setInput(const TrainingData& data, TrainedModel& model)
{
    const Dataset& dataset = *data.dataset;
    if (dataset.backbone) {
        model.input = PatchInput{.shape = dataset.shape, .backbone = dataset.backbone, .features = data.scaling};
    } else if (isTable(dataset)) {
        // A second copy of the row gets its scaling from setSiteNorms().
        data::Standardization overall = data.scaling;
        overall.mean.resize(dataset.shape.size());
        overall.deviation.resize(dataset.shape.size());
        model.input = TableInput{dataset.shape.channels, overall};
    } else {
        model.input = PixelInput{dataset.shape, data.scaling};
    }
}

/// The fold of a study has applied each site's norms to its samples, which a model file must do by itself.
void setSiteNorms(const Dataset& dataset, std::size_t site, TrainedModel& model)
{
    if (!dataset.fold) {
        return;
    }
    const SiteNorms& norms = dataset.fold->sites[site];
    if (norms.gaussian) {
        model.patches()->features = *norms.gaussian;
    } else if (auto* table = std::get_if<TableInput>(&model.input)) {
        table->nominal = norms.scaling;
    }
}

/// Sets \p model to \p ownSite, unless that has no threshold. It gets the sites that have one and share its covariance.
void calibrate(TrainedModel& model, const Detection& detection, const Dataset& dataset, std::size_t ownSite)
{
    if (!detection.thresholds[ownSite]) {
        return;
    }
    model.calibration = {thresholdAbove(*detection.thresholds[ownSite])};
    if (!dataset.fold) {
        return;
    }
    model.calibration->site = dataset.groupNames[ownSite];
    const std::vector<SiteNorms>& sites = dataset.fold->sites;
    for (std::size_t site = 0; site < sites.size(); ++site) {
        const auto& [scaling, gaussian] = sites[site];
        if (!detection.thresholds[site]) {
            continue;
        }
        const SiteCalibration entry{dataset.groupNames[site], thresholdAbove(*detection.thresholds[site]), scaling};
        if (!gaussian) {
            model.calibration->sites.push_back(entry);
        } else if (gaussian->whitening == sites[ownSite].gaussian->whitening) {
            model.addSite(entry, *gaussian);
        }
    }
}

TrainedModel withoutBackbone(TrainedModel model, const ModelSpec& spec)
{
    if (PatchInput* patches = model.patches()) {
        patches->backboneSource = backboneReference(spec.backbone);
    }
    return model;
}

}  // namespace

Error noBestModelError()
{
    return error(GOSSIP_TEXT("This run has no best model, because it was not evaluated on a validation set. Set "
                             "dataset.split.validation_share, for example to 0.15, and start a new run."));
}

Error noModelBeforeLossError()
{
    return error(
        GOSSIP_TEXT("This run has no model from before a loss. One is kept only if workers crash or are cut off "
                    "for good, and others remain."));
}

void RunModels::setShared(SharedModel shared)
{
    const Lock lock(m_mutex);
    m_shared = std::move(shared);
}

void RunModels::setInterventions(std::vector<Intervention> schedule)
{
    const Lock lock(m_mutex);
    m_interventions = std::move(schedule);
}

Result<FlatArray> RunModels::parametersOf(ModelChoice choice) const
{
    if (choice.worker >= m_group.workers()) {
        return error(GOSSIP_TEXT("There is no worker %1; the workers are numbered 0 to %2"),
                     {std::to_string(choice.worker), std::to_string(m_group.workers() - 1)});
    }
    if (choice.worker == ModelChoice::kBest) {
        return bestParameters();
    }
    if (choice.worker == ModelChoice::kBeforeLoss) {
        const std::optional<LastCompleteModel::Kept> kept = m_recorder.kept().lastComplete.beforeLoss();
        if (!kept) {
            return noModelBeforeLossError();
        }
        return kept->parameters;
    }
    if (choice.worker < 0) {
        return outputParameters();
    }
    return requireModelOnThisPc(averageOf({choice.worker}));
}

Result<FlatArray> RunModels::bestParameters() const
{
    if (!m_recorder.usesValidation()) {
        return noBestModelError();
    }
    const std::shared_ptr<const BestModel::Scored> best = m_recorder.kept().best.get();
    if (!best) {
        return error(GOSSIP_TEXT("Nothing has been evaluated yet, so there is no best model."));
    }
    return best->parameters;
}

/// See ModelChoice::kOutput.
Result<FlatArray> RunModels::outputParameters() const
{
    {
        const Lock lock(m_mutex);
        if (m_shared && m_shared->parameters) {
            return *m_shared->parameters;
        }
    }
    const bool isAlone = m_group.isLocalOnlyTraining();
    const std::vector<int> workers = m_group.workersOfOutputModel();
    FlatArray model;
    if (!isAlone && m_group.server()) {
        m_group.copyScoredModel(*m_group.server(), model);
    } else if (!workers.empty()) {
        model = isAlone ? averageOf({workers.front()}) : averageOf(workers);
    }
    return requireModelOnThisPc(std::move(model));
}

FlatArray RunModels::averageOf(const std::vector<int>& workers) const
{
    std::vector<std::size_t> all(workers.size());
    std::iota(all.begin(), all.end(), std::size_t{0});
    return metrics::averageModels(m_group.modelsOf(workers), all);
}

std::optional<FlatArray> RunModels::finalOutputModel() const
{
    if (!m_setup.net || m_group.isLocalOnlyTraining()) {
        return std::nullopt;
    }
    // A PC may have got the common model although none of its own workers is left.
    const bool hasSurvivor = !m_group.islands().empty() || !m_group.recentlyAliveWorkers().empty() ||
                             m_group.server() || m_setup.scenario.clock == Clock::distributed;
    Result<FlatArray> model = outputParameters();
    if (!model || !hasSurvivor) {
        return std::nullopt;
    }
    return std::move(*model);
}

int RunModels::countDivergedWorkers() const
{
    const std::vector<WorkerStatus> workers = m_group.statuses();
    int count = 0;
    FlatArray parameters;
    for (int worker = 0; worker < int(workers.size()); ++worker) {
        m_group.copyParameters(worker, parameters);
        const bool isMarked = workers[std::size_t(worker)].state == WorkerState::diverged;
        if (isMarked || (m_setup.net && !allFinite(parameters))) {
            ++count;
        }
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
    const Result<FlatArray> parameters = outputParameters();
    const ScoredModel* exported = models.exported();
    const bool hasBadParameters = parameters && !allFinite(*parameters);
    const bool hasBadLoss = exported != nullptr && !std::isfinite(exported->test.loss);
    const bool hasBadDistance = !std::isfinite(end.consensusDistance.value_or(0.0));
    return hasBadParameters || hasBadLoss || hasBadDistance;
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
    GOSSIP_TRY_ASSIGN(FlatArray parameters, parametersOf(choice));
    return evaluateParameters(std::move(parameters), options);
}

Result<Evaluation> RunModels::evaluateParameters(FlatArray parameters, const EvaluateOptions& options) const
{
    nn::useOneThread();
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

bool RunModels::isMarkedAsDiverged(ModelChoice choice) const
{
    if (choice.worker >= 0) {
        return m_group.statuses()[std::size_t(choice.worker)].state == WorkerState::diverged;
    }
    return choice.worker == ModelChoice::kOutput && m_group.allDiverged();
}

Result<TrainedModel> RunModels::trainedModel(ModelChoice choice) const
{
    if (!m_setup.net) {
        return error(GOSSIP_TEXT("This workload trains no network, so there is no model to export."));
    }
    GOSSIP_TRY_ASSIGN(const FlatArray parameters, parametersOf(choice));
    if (isMarkedAsDiverged(choice) || !allFinite(parameters)) {
        return error(GOSSIP_TEXT("The training of this model diverged, so there is nothing to export."));
    }
    return withParameters(describe(choice), choice, parameters);
}

Result<void> RunModels::save(const FinalModels& models, const RunOptions& options, RunFolder& folder) const
{
    // On several PCs, this one may have scored nothing.
    const Result<FlatArray> output = models.exported() ? models.exported()->parameters : outputParameters();
    if (!output) {
        return {};
    }
    TrainedModel model = describe({});
    // A model with the prototypes of several sites must be exported for one of them before it is passed on.
    const std::optional<StudyFold>& fold = m_setup.data->dataset->fold;
    const bool hasSeveralGaussians = fold && fold->sites.size() > 1 && fold->sites.front().gaussian;
    if (!options.writesBackbone || hasSeveralGaussians) {
        model = withoutBackbone(std::move(model), m_setup.scenario.model);
    }
    GOSSIP_TRY(saveWithScript(withParameters(model, {}, *output), "model.onnx", folder));

    // The missing sites belong to the output model.
    model.origin.missingSites.clear();
    if (m_recorder.kept().best.isPast()) {
        GOSSIP_TRY(
            saveWithScript(withParameters(model, {}, m_recorder.kept().best.get()->parameters), "best.onnx", folder));
    }
    if (models.beforeLoss) {
        GOSSIP_TRY_ASSIGN(const FlatArray kept, parametersOf({ModelChoice::kBeforeLoss}));
        GOSSIP_TRY(saveWithScript(withParameters(model, {}, kept), "before-loss.onnx", folder));
    }
    // There may be many local models, so each gets its backbone and its script only when it is exported.
    model = withoutBackbone(std::move(model), m_setup.scenario.model);
    for (const ScoredModel& local : models.local) {
        if (options.writesLocalModels && allFinite(local.parameters)) {
            GOSSIP_TRY_ASSIGN(const std::string onnx, toOnnx(withParameters(model, {local.worker}, local.parameters)));
            GOSSIP_TRY(folder.writeFile(localModelFile(local.worker), onnx));
        }
    }
    return {};
}

/// A worker's model is set to the worker's own site, and a common model to the first one.
std::size_t RunModels::siteOf(ModelChoice choice) const
{
    const Dataset& dataset = *m_setup.data->dataset;
    int worker = choice.worker;
    if (worker < 0 && m_group.isLocalOnlyTraining() && !m_group.workersOfOutputModel().empty()) {
        worker = m_group.workersOfOutputModel().front();
    }
    if (worker < 0 || !dataset.fold || m_setup.data->parts[std::size_t(worker)].empty()) {
        return 0;
    }
    return dataset.train.groups[m_setup.data->parts[std::size_t(worker)].front()];
}

TrainedModel RunModels::withParameters(TrainedModel model, ModelChoice choice, const FlatArray& parameters) const
{
    const std::size_t site = siteOf(choice);
    const Dataset& dataset = *m_setup.data->dataset;
    setSiteNorms(dataset, site, model);
    if (m_setup.data->detection) {
        // Only a cancellation could make the evaluation fail.
        calibrate(model, *evaluateParameters(parameters, {})->detection, dataset, site);
    }
    model.network.parameters.assign_range(parameters);
    return model;
}

TrainedModel RunModels::describe(ModelChoice choice) const
{
    const Dataset& dataset = *m_setup.data->dataset;
    TrainedModel model;
    model.network.layers = m_setup.net->options().layers;
    model.network.input = m_setup.net->options().input;
    for (const nn::ParameterView& view : m_setup.net->parameters()) {
        model.network.dims.push_back(view.dims);
    }
    setInput(*m_setup.data, model);
    model.classNames = dataset.classNames;
    const std::optional<int> good = m_setup.goodClass();
    model.goodClass = good ? dataset.classNames[std::size_t(*good)] : m_setup.scenario.dataset.import->goodClass;
    model.preprocessing = dataset.import.preprocessing;
    model.views = dataset.import.views;
    setOrigin(choice, model);
    return model;
}

/// Sets what \p model was trained on and how. In a distributed run, that is what all processes agreed on at the start.
/// Their files must be identical, so those lack the user's faults, which reach each PC at another time or not at all.
void RunModels::setOrigin(ModelChoice choice, TrainedModel& model) const
{
    const Dataset& dataset = *m_setup.data->dataset;
    Scenario scenario = m_setup.scenario;
    {
        const Lock lock(m_mutex);
        scenario.interventions = m_interventions;
        if (m_shared) {
            if (dataset.backbone) {
                model.patches()->pixelStatistics = m_shared->pixelStatistics;
            }
            if (choice.worker == ModelChoice::kOutput) {
                model.origin.missingSites = m_shared->missingSites;
            }
            model.origin.provenance = provenanceJson(m_shared->scenario, {});
            return;
        }
    }
    if (dataset.backbone) {
        model.patches()->pixelStatistics = data::computeStandardization(dataset.train, dataset.shape);
    }
    model.origin.trainedImages = trainedImages(m_setup.initial, dataset);
    // Models get shared, so store only the last component of each path rather than the author's folders.
    model.origin.provenance = provenanceJson(withoutFolders(scenario), {});
}

}  // namespace gossip
