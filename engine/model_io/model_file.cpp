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

#include <algorithm>
#include <array>
#include <cerrno>
#include <filesystem>
#include <fstream>
#include <numeric>
#include <span>
#include <system_error>
#include <utility>

namespace gossip {

namespace {

/// An upper bound for the file of any model that a run can train: its parameters plus space for the names and the
/// scenario.
constexpr std::size_t kMaxModelFileBytes = sizeof(float) * nn::kMaxParameters + (std::size_t{16} << 20U);
constexpr int kPatchesAcross = 7;  // Patches that would fit side by side. The actual patches overlap by half.

Result<std::string> readModelBytes(const std::string& path)
{
    std::error_code unknown;  // Ignored: the read below reports a better error.
    if (std::filesystem::is_other(path, unknown)) {
        return error(GOSSIP_TEXT("%1 is not a file"), {path});  // Opening a pipe could block forever.
    }
    std::ifstream file(path, std::ios::binary | std::ios::ate);
    const std::streamoff size = file ? std::streamoff(file.tellg()) : -1;
    if (size > std::streamoff(kMaxModelFileBytes)) {
        return error(GOSSIP_TEXT("%1 is too large to be a Gossip Lab model."), {path});
    }
    std::string bytes(std::size_t(std::max<std::streamoff>(size, 0)), '\0');
    if (size < 0 || !file.seekg(0) || !file.read(bytes.data(), std::streamsize(bytes.size()))) {
        return error(GOSSIP_TEXT("Cannot read %1: %2"), {path, std::generic_category().message(errno)});
    }
    return bytes;
}

Result<io::TrainedModel> loadTrainedModel(const std::string& path)
{
    const Result<std::string> bytes = readModelBytes(path);
    return bytes ? io::fromOnnx(*bytes, path) : Result<io::TrainedModel>(bytes.error());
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

/// Sets a square in every channel to 0, which is the mean of the training images after normalization.
void occludePatch(std::span<float> planes, const ImageShape& shape, int top, int left, int side)
{
    for (int channel = 0; channel < shape.channels; ++channel) {
        for (int y = top; y < top + side; ++y) {
            const std::size_t row = std::size_t(channel * shape.height + y) * std::size_t(shape.width);
            std::fill_n(planes.begin() + std::ptrdiff_t(row + std::size_t(left)), side, 0.0F);
        }
    }
}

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
    /// Calls \p use with the memory for one forward pass, which no other thread uses during the call.
    template <class Use>
    auto withSlot(const Use& use)
    {
        nn::useOneThread();
        std::unique_ptr<nn::ExecutionSlot> slot = acquireSlot();
        auto result = use(*slot);
        const Lock lock(mutex);
        idleSlots.push_back(std::move(slot));
        return result;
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

    void gatherInto(std::span<float> input, const LabeledSamples& samples, std::size_t index) const
    {
        gather(samples, std::array{std::uint32_t(index)}, input);
    }

    io::TrainedModel model;  ///< Its parameters have been moved to `parameters`.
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
    Result<io::TrainedModel> model = loadTrainedModel(path);
    GOSSIP_TRY(model);
    nn::useOneThread();
    auto net = nn::Net::compile({.layers = model->layers, .input = model->input, .batch = 1, .inferenceBatch = 1});
    GOSSIP_TRY(net);
    FlatArray parameters((*net)->flatSize());
    (*net)->importPlain(std::exchange(model->parameters, {}), parameters);
    data::BatchGatherer gather(model->sampleShape, model->input, {model->mean, model->deviation});
    return std::shared_ptr<const ModelFile>(new ModelFile(std::unique_ptr<Impl>(
        new Impl{std::move(*model), std::move(*net), std::move(gather), std::move(parameters), {}, {}})));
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
    const Result<io::TrainedModel> model = loadTrainedModel(from);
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
    return m_impl->model.mean;
}
const std::vector<float>& ModelFile::deviation() const
{
    return m_impl->model.deviation;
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
    return m_impl->withSlot([&](nn::ExecutionSlot& slot) {
        m_impl->gatherInto(slot.inferenceInput(), samples, index);
        const std::span<const float> logits = slot.infer(m_impl->parameters, 1);
        Prediction prediction;
        prediction.label = int(std::max_element(logits.begin(), logits.end()) - logits.begin());
        metrics::appendSoftmax(logits, prediction.probabilities);
        return prediction;
    });
}

OcclusionMap ModelFile::explain(const LabeledSamples& samples, std::size_t index, int label) const
{
    const ImageShape& imageShape = m_impl->model.sampleShape;
    const ImageShape& inputShape = m_impl->model.input;
    const int top = (imageShape.height - inputShape.height) / 2;
    const int left = (imageShape.width - inputShape.width) / 2;
    const int shorter = std::min(inputShape.height, inputShape.width);
    OcclusionMap map{label, (shorter + kPatchesAcross - 1) / kPatchesAcross, {}, {}};
    std::vector<float> image(inputShape.size());
    m_impl->gatherInto(image, samples, index);
    map.patches = m_impl->withSlot([&](nn::ExecutionSlot& slot) {
        const std::span<float> input = slot.inferenceInput();
        std::copy(image.begin(), image.end(), input.begin());
        const float score = centeredLogit(slot.infer(m_impl->parameters, 1), label);
        std::vector<OcclusionMap::Patch> patches;
        for (const int y : windowOffsets(inputShape.height, map.side)) {
            for (const int x : windowOffsets(inputShape.width, map.side)) {
                std::copy(image.begin(), image.end(), input.begin());
                occludePatch(input, inputShape, y, x, map.side);
                const float covered = centeredLogit(slot.infer(m_impl->parameters, 1), label);
                patches.push_back({top + y, left + x, score - covered});
            }
        }
        return patches;
    });
    map.pixels = blendPatchDrops(map, imageShape);
    return map;
}

}  // namespace gossip
