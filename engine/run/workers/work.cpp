// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/workers/work.h"

#include "engine/core/aligned.h"
#include "engine/core/gaussian_noise.h"
#include "engine/core/vector_ops.h"
#include "engine/exchange/protocols/worker.h"
#include "engine/learning/data/augment.h"
#include "engine/learning/data/initial_vector.h"
#include "engine/learning/data/labels.h"
#include "engine/learning/nn/adamw.h"
#include "engine/learning/nn/model_catalog.h"
#include "engine/learning/nn/sgd.h"
#include "engine/run/metrics/derived_metrics.h"
#include "engine/run/workers/class_memory.h"
#include "engine/run/workers/presence.h"

#include <algorithm>
#include <cmath>
#include <optional>
#include <utility>
#include <variant>

namespace gossip {

namespace {

using Sampler = std::variant<data::BatchSampler, data::BalancedSampler>;

/// Returns the number of floats in the optimizer's state for a parameter array of length \p parameterCount.
std::size_t optimizerStateSize(const TrainingSpec& training, std::size_t parameterCount)
{
    if (training.optimizer == Optimizer::adamw) {
        return 2 * parameterCount;
    }
    return training.momentum > 0.0 ? parameterCount : 0;
}

/// Mini-batch training on one worker's shard of the data.
class TrainingWork : public LocalWork, public WorkerOptimizer {
public:
    TrainingWork(const Scenario& scenario, const nn::Net& net, std::shared_ptr<const TrainingData> data, int worker,
                 Sampler sampler, double stopEpochs)
        : m_training(scenario.training),
          m_stopEpochs(stopEpochs),
          m_stopS(scenario.stop.seconds),
          m_workers(scenario.workers.count),
          m_seed(scenario.seed),
          m_worker(std::uint32_t(worker)),
          m_data(std::move(data)),
          m_sampler(std::move(sampler)),
          m_images(std::size_t(net.options().batch)),
          m_views(m_images.size()),
          m_labels(m_images.size()),
          m_classMemory(net, noticeDelayS(scenario)),
          m_gradient(net.parameterCount()),
          m_moments(optimizerStateSize(m_training, net.parameterCount()))
    {
        if (scenario.model.id == kTableModel) {
            // This is the penalty of a logistic regression with C = 1, which adds ‖w‖² / (2N) to the mean loss of N
            // samples. A softmax over two classes holds w as the rows w/2 and −w/2 of W, so the penalty is ‖W‖² / N,
            // and its gradient is (2 / N) W.
            m_training.weightDecay += 2.0 / double(m_data->samplesPerEpoch);
            m_undecayedCount = net.parameters().back().count();
        }
        if (data::needsAugmenter(m_training.augment)) {
            m_augmenter.emplace(m_data->dataset->shape, m_data->gather.window());
            m_augmentations.resize(m_images.size());
        }
    }

    void prepareStep(const StepInput& input) override
    {
        drawBatch(input);
        m_isDeferred = std::exchange(m_defersNext, false);
        m_classRatios.assign(input.classRatios.begin(), input.classRatios.end());
        if (!input.model.empty()) {
            m_classMemory.note(input.model, input.classRatios, input.timeS);
        }
        m_learningRate = scheduledRate(input);
        m_dropout = {m_seed, m_worker, input.step};
        drawAugmentations(input.step);
    }

    float compute(std::span<const float> x, nn::ExecutionSlot* slot) override
    {
        const LabeledSamples& train = m_data->dataset->modelInputs().train;
        if (m_augmenter) {
            (*m_augmenter)(train, m_images, m_augmentations, m_data->scaling, slot->trainingInput());
        } else if (!train.patches.empty()) {
            slot->setPatches(train, m_images, m_data->scaling);
        } else {
            m_data->gather(train, m_images, m_views, slot->trainingInput());
        }
        const float loss = slot->gradient(x, m_gradient, m_labels, m_dropout, m_classRatios);
        m_classMemory.addPull(m_gradient, x, m_learningRate / float(1.0 - m_training.momentum));
        if (!m_isDeferred) {
            clip();
        }
        return loss;
    }

    void apply(std::span<float> x) override
    {
        // A non-finite gradient is never deferred, because the engine recognizes a divergence by the parameters.
        if (!m_isDeferred || !allFinite(m_gradient)) {
            update(x, m_learningRate);
        }
    }

    void deferUpdate() override { m_defersNext = true; }
    [[nodiscard]] std::span<float> gradient() override { return m_gradient; }
    [[nodiscard]] float learningRate() const override { return m_learningRate; }
    void applyDeferred(std::span<float> x, float rate) override
    {
        clip();
        update(x, rate);
    }

    void reset() override
    {
        std::fill(m_moments.begin(), m_moments.end(), 0.0F);
        m_updates = 0;
    }

    void serialize(Archive& archive, bool computed) override
    {
        // A BalancedSampler, the augmentations and dropout have no state: they follow from the seed and the step.
        if (auto* shuffled = std::get_if<data::BatchSampler>(&m_sampler)) {
            archive(*shuffled);
        }
        archive.floats(m_moments);
        archive(m_updates, m_isDeferred, m_classMemory);
        if (computed || m_isDeferred) {
            archive.floats(m_gradient);
            archive.anyNumber(m_learningRate);
        }
    }

private:
    /// Selects the samples of the mini-batch and their labels.
    void drawBatch(const StepInput& input)
    {
        if (auto* shuffled = std::get_if<data::BatchSampler>(&m_sampler)) {
            shuffled->next(m_images);
        } else {
            std::get<data::BalancedSampler>(m_sampler).draw(input.step, m_images);
        }
        for (std::size_t i = 0; i < m_images.size(); ++i) {
            m_labels[i] = m_data->labels[m_images[i]];
            if (input.flipsLabels) {
                m_labels[i] = std::uint16_t(m_data->dataset->classNames.size() - 1 - m_labels[i]);
            }
        }
    }

    void drawAugmentations(std::uint64_t step)
    {
        const AugmentSpec& augment = m_training.augment;
        const ImageShape& images = m_data->dataset->shape;
        const ImageShape& window = m_data->gather.window();
        if (m_augmenter) {
            data::drawAugmentations(augment, images, window, m_seed, m_worker, step, m_augmentations);
        } else if (augment.crop > 0 || augment.flip) {
            data::drawCrops(images, window, augment.flip, m_seed, m_worker, step, m_views);
        }
    }

    [[nodiscard]] float scheduledRate(const StepInput& input) const
    {
        const double batchEpochs = double(m_images.size()) / double(m_data->samplesPerEpoch);
        double stepEpochs = batchEpochs;
        double epoch = input.epoch;
        if (m_isDeferred) {
            // The protocol combines one batch of every worker into one step. Other workers may already have finished
            // their part of it, so the epoch is rounded down to the start of the combined step.
            stepEpochs = m_workers * batchEpochs;
            // Adding half a batch keeps a rounding error from selecting the previous step.
            epoch = stepEpochs * std::floor((input.epoch + batchEpochs / 2) / stepEpochs);
        }
        const double elapsedShare = m_stopS > 0.0 ? input.timeS / m_stopS : 0.0;
        return float(nn::learningRateAt(m_training, epoch, stepEpochs, m_stopEpochs, elapsedShare));
    }

    void clip()
    {
        if (m_training.clipNorm > 0.0) {
            nn::clipGradientNorm(m_gradient, m_training.clipNorm);
        }
    }

    void update(std::span<float> x, float rate)
    {
        if (m_training.optimizer == Optimizer::adamw) {
            ++m_updates;
            nn::adamwUpdate(x, m_moments, m_gradient, rate, float(m_training.weightDecay), m_updates);
            return;
        }
        // sgdUpdate() decays every parameter, so this cancels the decay in advance for those that are exempt.
        for (std::size_t i = x.size() - m_undecayedCount; i < x.size(); ++i) {
            m_gradient[i] -= float(m_training.weightDecay) * x[i];
        }
        nn::sgdUpdate(x, m_moments, m_gradient, rate, float(m_training.momentum), float(m_training.weightDecay),
                      m_training.nesterov);
    }

    TrainingSpec m_training;
    double m_stopEpochs;
    double m_stopS;
    int m_workers;
    std::uint64_t m_seed;
    std::uint32_t m_worker;
    std::shared_ptr<const TrainingData> m_data;
    Sampler m_sampler;
    std::vector<std::uint32_t> m_images;
    std::vector<data::ImageCrop> m_views;  ///< Without augmentation, these select the whole unmodified images.
    std::optional<data::Augmenter> m_augmenter;
    std::vector<data::Augmentation> m_augmentations;  ///< Used with m_augmenter instead of m_views.
    std::vector<std::uint16_t> m_labels;
    std::vector<float> m_classRatios;
    ClassMemory m_classMemory;
    FlatArray m_gradient;
    FlatArray m_moments;          ///< The velocity of SGD, or the two moments of AdamW.
    std::uint64_t m_updates = 0;  ///< Number of AdamW updates in m_moments.
    float m_learningRate = 0.0F;
    bool m_defersNext = false;
    bool m_isDeferred = false;  ///< True if the protocol applies the gradient of the latest step.
    /// As in logistic regression, the biases of the table model do not decay. They are its last parameters.
    std::size_t m_undecayedCount = 0;
    nn::DropoutKey m_dropout;
};

/// The workload that trains a neural network.
class TrainingWorkFactory : public WorkFactory {
public:
    TrainingWorkFactory(const Scenario& scenario, std::shared_ptr<const nn::Net> net,
                        std::shared_ptr<const TrainingData> data, std::vector<float> initial)
        : m_scenario(scenario),
          m_net(std::move(net)),
          m_data(std::move(data)),
          m_initial(std::move(initial)),
          m_classSizes(data::classSizes(m_data->dataset->classNames.size(), m_data->labels, m_data->parts))
    {}
    [[nodiscard]] std::size_t parameterCount() const override { return m_net->parameterCount(); }
    [[nodiscard]] int samplesPerStep() const override { return m_net->options().batch; }
    [[nodiscard]] std::size_t samplesPerEpoch() const override { return m_data->samplesPerEpoch; }
    void initialize(int /*worker*/, std::span<float> x) const override
    {
        if (m_initial.empty()) {
            m_net->initialize(m_scenario.seed, x);
        } else {
            std::ranges::copy(m_initial, x.begin());
        }
    }
    [[nodiscard]] std::unique_ptr<LocalWork> makeLocal(int worker) const override
    {
        return std::make_unique<TrainingWork>(m_scenario, *m_net, m_data, worker, makeSampler(worker),
                                              epochsAtStop(m_scenario.stop, *this));
    }

    [[nodiscard]] std::vector<double> classShares(int worker) const override
    {
        std::vector<double> shares = classSizesOf(worker);
        if (m_scenario.training.sampling != Sampling::shuffle) {
            std::ranges::transform(shares, balancedSizesOf(worker), shares.begin(),
                                   [](double own, double size) { return own > 0.0 ? own / size : 0.0; });
        }
        const double total = std::ranges::fold_left(shares, 0.0, std::plus());
        std::ranges::transform(shares, shares.begin(), [total](double share) { return share / total; });
        return shares;
    }
    [[nodiscard]] bool isOfStudy() const override { return m_data->dataset->fold.has_value(); }

private:
    [[nodiscard]] std::vector<double> classSizesOf(int worker) const
    {
        return data::classSizes(m_classSizes.size(), m_data->labels, std::span(&m_data->parts[std::size_t(worker)], 1));
    }

    /// Returns the class sizes that the BalancedSampler of \p worker evens out.
    [[nodiscard]] std::vector<double> balancedSizesOf(int worker) const
    {
        // Workers that train one model balance the classes together. If each balanced its own shard, a class that all
        // sites hold would still outweigh those that only one site holds. Real sites, however, know only their own
        // samples.
        const bool hasRealSites = m_scenario.dataset.partition.kind == PartitionKind::sites;
        return communicates(m_scenario.protocol) && !hasRealSites ? m_classSizes : classSizesOf(worker);
    }

    [[nodiscard]] Sampler makeSampler(int worker) const
    {
        const std::vector<std::uint32_t>& part = m_data->parts[std::size_t(worker)];
        if (m_scenario.training.sampling == Sampling::shuffle) {
            return data::BatchSampler(part, m_scenario.seed, std::uint32_t(worker));
        }
        return data::BalancedSampler(part, m_data->labels, balancedSizesOf(worker), m_scenario.seed,
                                     std::uint32_t(worker));
    }

    Scenario m_scenario;
    std::shared_ptr<const nn::Net> m_net;
    std::shared_ptr<const TrainingData> m_data;
    const std::vector<float> m_initial;
    std::vector<double> m_classSizes;  ///< Over all shards that this process knows.
};

/// Does nothing (averaging) or adds a standard normal step in every dimension (random walk).
class VectorWork : public LocalWork {
public:
    VectorWork(std::uint64_t seed, int worker, bool walks)
        : m_walks(walks),
          m_noise(seed, RandomPurpose::noise, std::uint32_t(worker))
    {}
    void prepareStep(const StepInput&) override {}
    float compute(std::span<const float>, nn::ExecutionSlot*) override { return 0.0F; }
    void apply(std::span<float> x) override
    {
        if (m_walks) {
            addGaussianNoise(x, m_noise);
        }
    }
    void serialize(Archive& archive, bool /*computed*/) override { archive(m_noise); }

private:
    bool m_walks;
    RandomStream m_noise;
};

/// The workloads without data, in which each worker holds a plain vector.
class VectorWorkFactory : public WorkFactory {
public:
    explicit VectorWorkFactory(Scenario scenario) : m_scenario(std::move(scenario)) {}
    [[nodiscard]] std::size_t parameterCount() const override { return std::size_t(m_scenario.dimension); }
    [[nodiscard]] int samplesPerStep() const override { return 0; }
    [[nodiscard]] std::size_t samplesPerEpoch() const override { return 0; }
    void initialize(int worker, std::span<float> x) const override { data::fillInitialVector(m_scenario, worker, x); }
    [[nodiscard]] std::unique_ptr<LocalWork> makeLocal(int worker) const override
    {
        return std::make_unique<VectorWork>(m_scenario.seed, worker, m_scenario.workload == Workload::randomWalk);
    }

private:
    const Scenario m_scenario;
};

}  // namespace

double epochsAtStop(const StopSpec& stop, const WorkFactory& work)
{
    const double bySteps = double(stop.steps) * work.samplesPerStep() / double(work.samplesPerEpoch());
    if (stop.epochs > 0.0 && bySteps > 0.0) {
        return std::min(stop.epochs, bySteps);
    }
    return std::max(stop.epochs, bySteps);  // A limit that is not set is 0.
}

std::unique_ptr<WorkFactory> makeWorkFactory(const Scenario& scenario, std::shared_ptr<const nn::Net> net,
                                             std::shared_ptr<const TrainingData> data, std::vector<float> initial)
{
    if (net) {
        return std::make_unique<TrainingWorkFactory>(scenario, std::move(net), std::move(data), std::move(initial));
    }
    return std::make_unique<VectorWorkFactory>(scenario);
}

}  // namespace gossip
