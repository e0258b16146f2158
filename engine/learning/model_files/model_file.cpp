// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/learning/model_files/model_file.h"

#include "engine/core/aligned.h"
#include "engine/core/mutex.h"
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

Result<io::TrainedModel> loadCompleteModel(const std::string& path, const std::optional<InspectionRule>& rule)
{
    const Result<std::string> bytes = io::readModelBytes(path);
    GOSSIP_TRY(bytes);
    Result<io::TrainedModel> model = io::fromOnnx(*bytes, path);
    GOSSIP_TRY(model);
    GOSSIP_TRY(io::embedBackbone(*model, path));
    model->inspection = rule.value_or(model->inspection);
    return model;
}

}  // namespace

struct ModelFile::Impl {
    std::vector<float> logitsOf(const LabeledSamples& samples, std::size_t index)
    {
        nn::useOneThread();
        std::unique_ptr<nn::ExecutionSlot> slot = acquireSlot();
        const std::span<float> input = slot->inferenceInput();
        if (extractor) {
            gather(featuresOf(samples, index), std::array{0U}, input);
        } else {
            gather(samples, std::array{std::uint32_t(index)}, input);
        }
        const std::span<const float> output = slot->infer(parameters, 1);
        std::vector<float> logits(output.begin(), output.end());
        const Lock lock(mutex);
        idleSlots.push_back(std::move(slot));
        return logits;
    }

    [[nodiscard]] LabeledSamples featuresOf(const LabeledSamples& samples, std::size_t index) const
    {
        const std::size_t size = model.sampleShape.size();
        const std::span<const std::uint8_t> image = std::span(samples.pixels).subspan(index * size, size);
        LabeledSamples features{.pixels = {}, .labels = {0}, .values = std::vector<float>(model.input.size())};
        extractor->extract(image, features.values);
        return features;
    }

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

    io::TrainedModel model;  ///< Its parameters have been moved to `parameters`, and its backbone to `extractor`.
    data::Standardization statistics;
    std::shared_ptr<const FeatureExtractor> extractor;  ///< Null without a backbone.
    std::shared_ptr<const nn::Net> net;
    data::BatchGatherer gather;
    FlatArray parameters;
    Mutex mutex;
    std::vector<std::unique_ptr<nn::ExecutionSlot>> idleSlots GOSSIP_GUARDED_BY(mutex);
};

ModelFile::ModelFile(std::unique_ptr<Impl> impl) : m_impl(std::move(impl)) {}
ModelFile::~ModelFile() = default;

Result<std::shared_ptr<const ModelFile>> ModelFile::read(const std::string& path,
                                                         const std::optional<InspectionRule>& rule)
{
    Result<io::TrainedModel> model = loadCompleteModel(path, rule);
    GOSSIP_TRY(model);
    data::Standardization statistics = io::sampleStatistics(*model);
    const BackbonePtr backbone = std::exchange(model->backbone, {});
    auto extractor =
        backbone ? FeatureExtractor::compile(*backbone, model->sampleShape) : std::shared_ptr<const FeatureExtractor>();
    GOSSIP_TRY(extractor);
    nn::useOneThread();
    auto net = nn::Net::compile({.layers = model->layers, .input = model->input, .batch = 1, .inferenceBatch = 1});
    GOSSIP_TRY(net);
    FlatArray parameters((*net)->flatSize());
    (*net)->importPlain(std::exchange(model->parameters, {}), parameters);
    data::BatchGatherer gather(backbone ? model->input : model->sampleShape, model->input,
                               {model->mean, model->deviation});
    return std::shared_ptr<const ModelFile>(new ModelFile(std::unique_ptr<Impl>(new Impl{std::move(*model),
                                                                                         std::move(statistics),
                                                                                         std::move(*extractor),
                                                                                         std::move(*net),
                                                                                         std::move(gather),
                                                                                         std::move(parameters),
                                                                                         {},
                                                                                         {}})));
}

Result<void> ModelFile::convert(const std::string& from, const std::string& to,
                                const std::optional<InspectionRule>& rule)
{
    const Result<io::TrainedModel> model = loadCompleteModel(from, rule);
    return model ? io::writeModel(*model, to) : Result<void>(model.error());
}

const std::vector<std::string>& ModelFile::classNames() const
{
    return m_impl->model.classNames;
}
const ImageShape& ModelFile::shape() const
{
    return m_impl->model.sampleShape;
}
bool ModelFile::isTabular() const
{
    return m_impl->model.isTable;
}
const std::string& ModelFile::preprocessing() const
{
    return m_impl->model.preprocessing;
}
const std::vector<float>& ModelFile::mean() const
{
    return m_impl->statistics.mean;
}
const std::vector<float>& ModelFile::deviation() const
{
    return m_impl->statistics.deviation;
}
const InspectionRule& ModelFile::inspection() const
{
    return m_impl->model.inspection;
}
const std::vector<std::string>& ModelFile::missingSites() const
{
    return m_impl->model.missingSites;
}

Prediction ModelFile::predict(const LabeledSamples& samples, std::size_t index) const
{
    const std::vector<float> logits = m_impl->logitsOf(samples, index);
    Prediction prediction;
    prediction.label = int(std::max_element(logits.begin(), logits.end()) - logits.begin());
    metrics::appendSoftmax(logits, prediction.probabilities);
    return prediction;
}

}  // namespace gossip
