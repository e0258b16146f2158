// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/learning/model_files/model_file.h"

#include "engine/core/aligned.h"
#include "engine/core/mutex.h"
#include "engine/learning/backbone/patch_gaussian.h"
#include "engine/learning/data/batches.h"
#include "engine/learning/model_files/model_export.h"
#include "engine/learning/model_files/onnx_reader.h"
#include "engine/learning/nn/net.h"
#include "engine/learning/nn/shapes.h"
#include "engine/learning/scores/score_accumulator.h"

#include <algorithm>
#include <array>
#include <span>
#include <utility>

namespace gossip {

namespace {

Result<TrainedModel> loadCompleteModel(const std::string& path)
{
    Result<TrainedModel> model = readModel(path);
    GOSSIP_TRY(model);
    GOSSIP_TRY(embedBackbone(*model, path));
    return model;
}

/// Returns the standardization that is applied when the network's input is gathered.
data::Standardization gatherScaling(const TrainedModel& model)
{
    data::Standardization scaling = model.networkScaling();
    if (model.repeatsRows()) {
        // ModelFile::predict() standardizes the second copy of a row, so it is left as it is here.
        for (std::size_t i = model.sampleShape().size(); i < scaling.mean.size(); ++i) {
            scaling.mean[i] = 0.0F;
            scaling.deviation[i] = 1.0F;
        }
    }
    return scaling;
}

}  // namespace

struct ModelFile::Impl {
    Prediction infer(const LabeledSamples& inputs, std::size_t index)
    {
        nn::useOneThread();
        std::unique_ptr<nn::ExecutionSlot> slot = acquireSlot();
        const std::span<const float> logits = slot->infer(parameters, gather, inputs, std::array{std::uint32_t(index)});
        const std::span<const float> heat = slot->heatMap();
        Prediction answer{.label = int(std::ranges::max_element(logits) - logits.begin()),
                          .probabilities = {},
                          .logits = {logits.begin(), logits.end()},
                          .heat = {heat.begin(), heat.end()}};
        appendSoftmax(logits, answer.probabilities);
        const Lock lock(mutex);
        idleSlots.push_back(std::move(slot));
        return answer;
    }

    /// Returns scratch memory that no other thread is using.
    std::unique_ptr<nn::ExecutionSlot> acquireSlot()
    {
        {
            const Lock lock(mutex);
            if (!idleSlots.empty()) {
                std::unique_ptr<nn::ExecutionSlot> slot = std::move(idleSlots.back());
                idleSlots.pop_back();
                return slot;
            }
        }
        return std::make_unique<nn::ExecutionSlot>(net);
    }

    TrainedModel model;                         ///< Its parameters have been moved to `parameters`.
    data::SiteScaling statistics;               ///< sampleStatistics(), with those of each product at the model's site.
    std::optional<FeatureExtractor> extractor;  ///< Unset unless the weights of a backbone are loaded.
    std::shared_ptr<const nn::Net> net;
    data::BatchGatherer gather;
    FlatArray parameters;
    Mutex mutex;
    std::vector<std::unique_ptr<nn::ExecutionSlot>> idleSlots GOSSIP_GUARDED_BY(mutex);
    std::shared_ptr<const data::PatchGaussian> gaussian = {};  ///< Of the model's site; null if it has none.
};

ModelFile::ModelFile(std::unique_ptr<Impl> impl) : m_impl(std::move(impl)) {}
ModelFile::~ModelFile() = default;

Result<ModelFilePtr> ModelFile::read(const std::string& path, const std::string& site)
{
    GOSSIP_TRY_ASSIGN(TrainedModel model, loadCompleteModel(path));
    if (!site.empty()) {
        GOSSIP_TRY(selectSite(model, site));
    }
    return compile(std::move(model));
}

Result<ModelFilePtr> ModelFile::compile(TrainedModel model)
{
    nn::useOneThread();
    GOSSIP_TRY_ASSIGN(
        const auto net,
        nn::Net::compile(
            {.layers = model.network.layers, .input = model.network.input, .batch = 1, .inferenceBatch = 1}));
    FlatArray parameters(std::from_range, std::exchange(model.network.parameters, {}));
    const data::Standardization scaling = gatherScaling(model);
    // predict() turns such samples into the first layer's input itself, so the gatherer has nothing to crop.
    const PatchInput* patches = model.patches();
    const bool convertsSamples = patches != nullptr || model.repeatsRows();
    const ImageShape gatheredShape = convertsSamples ? model.network.input : model.sampleShape();
    const data::BatchGatherer gather(gatheredShape, model.network.input, scaling);
    std::unique_ptr<Impl> impl(new Impl{.model = model,
                                        .statistics = model.sampleStatistics(),
                                        .extractor = {},
                                        .net = net,
                                        .gather = gather,
                                        .parameters = std::move(parameters),
                                        .mutex = {},
                                        .idleSlots = {}});
    for (const SiteCalibration& site : model.sites()) {
        if (site.name == model.calibration->site) {
            impl->statistics.byProduct = site.scaling.byProduct;
        }
    }
    if (patches != nullptr && !model.lacksBackbone()) {
        impl->extractor.emplace(patches->backbone, patches->shape);
    }
    if (model.gaussian() != nullptr) {
        impl->gaussian = std::make_shared<const data::PatchGaussian>(*model.gaussian());
    }
    return ModelFilePtr(new ModelFile(std::move(impl)));
}

Result<void> ModelFile::convert(const std::string& from, const std::string& to, const OnnxOptions& options,
                                const std::string& site)
{
    GOSSIP_TRY_ASSIGN(TrainedModel model, loadCompleteModel(from));
    if (!site.empty() || model.sites().size() > 1) {
        GOSSIP_TRY(selectSite(model, site));
    }
    return writeModel(model, to, options);
}

const TrainedModel& ModelFile::description() const
{
    return m_impl->model;
}

const std::vector<std::string>& ModelFile::classNames() const
{
    return m_impl->model.classNames;
}
ImageShape ModelFile::shape() const
{
    return m_impl->model.sampleShape();
}
bool ModelFile::isTabular() const
{
    return m_impl->model.table() != nullptr;
}
const std::vector<float>& ModelFile::mean() const
{
    return m_impl->statistics.mean;
}
const std::vector<float>& ModelFile::deviation() const
{
    return m_impl->statistics.deviation;
}
InspectionRule ModelFile::inspection() const
{
    return m_impl->model.inspection();
}
const std::vector<std::string>& ModelFile::missingSites() const
{
    return m_impl->model.origin.missingSites;
}

/// The network reads one of three inputs: the patch features of an image if the model has a backbone, two copies of a
/// row if TrainedModel::repeatsRows(), and otherwise the sample itself.
Prediction ModelFile::predict(const LabeledSamples& samples, std::size_t index, const data::SiteScaling* site) const
{
    const std::size_t size = shape().size();
    LabeledSamples inputs;
    if (m_impl->model.patches() != nullptr) {
        PatchFeatures image;
        if (samples.patches.empty()) {
            image = m_impl->extractor->extract(std::span(samples.pixels).subspan(index * size, size));
        } else {
            image = samples.patches[index];
        }
        // Each site has its own Gaussian of good patches. When a study tests a model on another site's images, they
        // already carry the Gaussian of that site. Only an image without one gets that of the model's site.
        if (m_impl->gaussian && !image.siteScaling) {
            image = withGaussian(image, m_impl->gaussian, logDistances(*m_impl->gaussian, image));
        }
        inputs.patches = {std::move(image)};
    } else if (m_impl->model.repeatsRows()) {
        // The first copy stays raw, because the gatherer standardizes it. The second is standardized here, because its
        // statistics depend on the row's site and product.
        const data::SiteScaling& scaling = site != nullptr ? *site : m_impl->statistics;
        const data::Standardization& nominal = scaling.of(samples.productOf(index));
        const float* row = &samples.values[index * size];
        inputs.values.assign(row, row + size);
        for (std::size_t i = 0; i < size; ++i) {
            inputs.values.push_back((row[i] - nominal.mean[i]) / nominal.deviation[i]);
        }
    } else {
        return m_impl->infer(samples, index);
    }
    return m_impl->infer(inputs, 0);
}

}  // namespace gossip
