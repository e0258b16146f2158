// SPDX-License-Identifier: GPL-3.0-or-later
#include <gossip/model_io/model_file.h>

#include "data/batches.h"
#include "metrics/score_accumulator.h"
#include "model_io/model_export.h"
#include "model_io/onnx_reader.h"
#include "nn/net.h"
#include "nn/shapes.h"

#include <gossip/core/aligned.h>
#include <gossip/core/mutex.h>
#include <gossip/core/process.h>

#include <algorithm>
#include <array>
#include <cmath>
#include <future>
#include <numeric>
#include <span>
#include <utility>

namespace gossip {

namespace {

constexpr int kPatchesAcross = 7;  // Patches that would fit side by side. The actual patches overlap by half.
constexpr int kPatchesAcrossWithBackbone = 5;  // A pass through a backbone is slow.

Result<io::TrainedModel> loadTrainedModel(const std::string& path)
{
    const Result<std::string> bytes = io::readModelBytes(path);
    return bytes ? io::fromOnnx(*bytes, path) : Result<io::TrainedModel>(bytes.error());
}

Result<io::TrainedModel> loadCompleteModel(const std::string& path)
{
    Result<io::TrainedModel> model = loadTrainedModel(path);
    GOSSIP_TRY(model);
    GOSSIP_TRY(io::embedBackbone(*model, path));
    return model;
}

/// Returns the logit of \p label minus the mean logit. Like the softmax, it does not change if a constant is added to
/// all logits.
float centeredLogit(std::span<const float> logits, int label)
{
    const double mean = std::accumulate(logits.begin(), logits.end(), 0.0) / double(logits.size());
    return float(double(logits[std::size_t(label)]) - mean);
}

/// Returns the offsets of a window of size \p side along \p length. The stride is half a window, and the last window is
/// aligned with the end.
std::vector<int> windowOffsets(int length, int side)
{
    std::vector<int> offsets;
    for (int at = 0; at + side < length; at += std::max(1, side / 2)) {
        offsets.push_back(at);
    }
    offsets.push_back(length - side);
    return offsets;
}

/// A part of an image that is covered with the mean color of the training images. By default, it is empty.
struct CoveredSquare {
    int top = 0;
    int left = 0;
    int side = 0;

    /// Sets the square in each channel of \p planes to the value that \p colorOf returns for that channel.
    void fill(auto* planes, const ImageShape& shape, const auto& colorOf) const
    {
        for (int channel = 0; channel < shape.channels; ++channel) {
            for (int y = top; y < top + side; ++y) {
                const std::size_t row = std::size_t(channel * shape.height + y) * std::size_t(shape.width);
                std::fill_n(planes + row + std::size_t(left), side, colorOf(std::size_t(channel)));
            }
        }
    }
};

/// Returns, for each pixel, the weighted mean drop of the patches that cover it. The weight decreases with the distance
/// from the patch's center, so that patch borders leave no edges in the map.
std::vector<float> blendPatchDrops(const OcclusionMap& map, const ImageShape& shape)
{
    std::vector<float> sums(std::size_t(shape.height) * std::size_t(shape.width), 0.0F);
    std::vector<float> weights(sums.size(), 0.0F);
    const auto within = [&map](int place) { return float(std::min(place + 1, map.side - place)); };
    for (const OcclusionMap::Patch& patch : map.patches) {
        for (int y = 0; y < map.side; ++y) {
            for (int x = 0; x < map.side; ++x) {
                const std::size_t pixel =
                    std::size_t(patch.top + y) * std::size_t(shape.width) + std::size_t(patch.left + x);
                const float weight = within(y) * within(x);
                sums[pixel] += weight * patch.drop;
                weights[pixel] += weight;
            }
        }
    }
    std::transform(sums.begin(), sums.end(), weights.begin(), sums.begin(),
                   [](float sum, float weight) { return weight > 0.0F ? sum / weight : 0.0F; });
    return sums;
}

}  // namespace

struct ModelFile::Impl {
    /// \param covered  Relative to the center crop, if the model takes one.
    std::vector<float> logitsOf(const LabeledSamples& samples, std::size_t index, const CoveredSquare& covered = {})
    {
        nn::useOneThread();
        std::unique_ptr<nn::ExecutionSlot> slot = acquireSlot();
        const std::span<float> input = slot->inferenceInput();
        if (extractor) {
            gather(featuresOf(samples, index, covered), std::array{0U}, input);
        } else {
            gather(samples, std::array{std::uint32_t(index)}, input);
            covered.fill(input.data(), model.input, [](std::size_t) { return 0.0F; });  // The standardized mean.
        }
        const std::span<const float> output = slot->infer(parameters, 1);
        std::vector<float> logits(output.begin(), output.end());
        const Lock lock(mutex);
        idleSlots.push_back(std::move(slot));
        return logits;
    }

    [[nodiscard]] LabeledSamples featuresOf(const LabeledSamples& samples, std::size_t index,
                                            const CoveredSquare& covered) const
    {
        const std::size_t size = model.sampleShape.size();
        const std::span<const std::uint8_t> original = std::span(samples.pixels).subspan(index * size, size);
        std::vector<std::uint8_t> image(original.begin(), original.end());
        covered.fill(image.data(), model.sampleShape, [this](std::size_t channel) {
            return std::uint8_t(std::lround(std::clamp(statistics.mean[channel], 0.0F, 255.0F)));
        });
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

Result<std::shared_ptr<const ModelFile>> ModelFile::read(const std::string& path)
{
    Result<io::TrainedModel> model = loadCompleteModel(path);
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

Result<void> ModelFile::setInspection(const std::string& path, const InspectionRule& rule)
{
    Result<io::TrainedModel> model = loadTrainedModel(path);
    GOSSIP_TRY(model);
    model->inspection = rule;
    return io::writeModel(*model, path);
}

Result<void> ModelFile::convert(const std::string& from, const std::string& to)
{
    const Result<io::TrainedModel> model = loadCompleteModel(from);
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

OcclusionMap ModelFile::explain(const LabeledSamples& samples, std::size_t index, int label) const
{
    const ImageShape& imageShape = m_impl->model.sampleShape;
    const ImageShape& seen = m_impl->extractor ? imageShape : m_impl->model.input;
    const int top = (imageShape.height - seen.height) / 2;
    const int left = (imageShape.width - seen.width) / 2;
    const int across = m_impl->extractor ? kPatchesAcrossWithBackbone : kPatchesAcross;
    OcclusionMap map{label, (std::min(seen.height, seen.width) + across - 1) / across, {}, {}};
    for (const int y : windowOffsets(seen.height, map.side)) {
        for (const int x : windowOffsets(seen.width, map.side)) {
            map.patches.push_back({top + y, left + x});
        }
    }
    const float score = centeredLogit(m_impl->logitsOf(samples, index), label);
    const auto threads = std::size_t(threadBudget());
    const auto measureDrops = [&](std::size_t first) {
        for (std::size_t i = first; i < map.patches.size(); i += threads) {
            OcclusionMap::Patch& patch = map.patches[i];
            const CoveredSquare covered{patch.top - top, patch.left - left, map.side};
            patch.drop = score - centeredLogit(m_impl->logitsOf(samples, index, covered), label);
        }
    };
    std::vector<std::future<void>> shares;
    for (std::size_t thread = 0; thread < threads; ++thread) {
        shares.push_back(std::async(std::launch::async | std::launch::deferred, measureDrops, thread));
    }
    std::ranges::for_each(shares, &std::future<void>::get);
    map.pixels = blendPatchDrops(map, imageShape);
    return map;
}

void selectStoredThreshold(Inspection& inspection, const std::string& path)
{
    const auto model = ModelFile::read(path);
    if (!model || (*model)->inspection().goodClass != inspection.goodClass) {
        return;
    }
    const auto found =
        std::ranges::find(inspection.curve, (*model)->inspection().threshold, &ThresholdPoint::threshold);
    if (found != inspection.curve.end()) {
        inspection.selectedIndex = std::size_t(found - inspection.curve.begin());
    }
}

}  // namespace gossip
