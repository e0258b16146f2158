// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/spec/scenario.h"
#include "engine/learning/data/batches.h"
#include "engine/learning/data/dataset.h"
#include "engine/learning/nn/net.h"
#include "engine/learning/scores/detection.h"

#include <cstdint>
#include <memory>
#include <span>
#include <vector>

namespace gossip {

/// The inputs of a step, fixed when it starts.
struct StepInput {
    std::uint64_t step = 0;                   ///< Number of local steps that the worker has completed.
    double epoch = 0.0;                       ///< Global epoch at the start of the step.
    bool flipsLabels = false;                 ///< If true, class k of n is labeled as class n − 1 − k.
    double timeS = 0.0;                       ///< The start of the step on the run's clock.
    std::span<const float> classRatios = {};  ///< See Presence. It is empty unless a site is absent.
    /// The model by which the worker is scored. It is empty unless an absence is noticed only after some steps.
    std::span<const float> model = {};
};

/// The local computation of one worker: its data, optimizer state and gradient.
/// Threading: one call at a time; compute() runs without the worker's lock, and the other members with it.
class LocalWork {
public:
    virtual ~LocalWork() = default;
    /// Selects the mini-batch and the learning rate of the next step.
    virtual void prepareStep(const StepInput& input) = 0;
    /// Computes the gradient at \p x, which is the expensive part of a step. Does not modify the worker's other state.
    /// \return The mini-batch loss [nat], or 0 for workloads without data.
    virtual float compute(std::span<const float> x, nn::ExecutionSlot* slot) = 0;
    /// Applies the update from compute() to the current parameters \p x.
    virtual void apply(std::span<float> x) = 0;
    /// Resets the optimizer state after a crash.
    virtual void reset() {}
    /// Saves or loads the state for a checkpoint.
    /// \param computed  True between compute() and apply(), false between steps. It is never called at any other time.
    virtual void serialize(Archive&, bool /*computed*/) {}
};

/// Describes a workload (training, pure averaging or a random walk) and creates each worker's LocalWork.
/// Threading: immutable after construction.
class WorkFactory {
public:
    virtual ~WorkFactory() = default;
    [[nodiscard]] virtual std::size_t parameterCount() const = 0;   ///< Length of a parameter array.
    [[nodiscard]] virtual int samplesPerStep() const = 0;           ///< 0 for workloads without data.
    [[nodiscard]] virtual std::size_t samplesPerEpoch() const = 0;  ///< 0 for workloads without data.
    /// Writes the worker's initial parameters to \p x, which has parameterCount() elements.
    virtual void initialize(int worker, std::span<float> x) const = 0;
    [[nodiscard]] virtual std::unique_ptr<LocalWork> makeLocal(int worker) const = 0;

    /// Returns the share of each class in the batches of \p worker, or nothing in a workload without data.
    [[nodiscard]] virtual std::vector<double> classShares(int /*worker*/) const { return {}; }
    /// Returns true for one of the trainings of a study, whose sites wait for each other and for their links.
    [[nodiscard]] virtual bool isOfStudy() const { return false; }
    /// Returns true for training, and false for the workloads in which each worker holds a plain vector.
    [[nodiscard]] bool hasData() const { return samplesPerStep() > 0; }
};

/// Returns the epoch at which the first of stop.epochs and stop.steps ends a training run, or 0 if neither is set.
/// \param work  Must be a workload with data.
double epochsAtStop(const StopSpec& stop, const WorkFactory& work);

/// The prepared training data, shared by all workers.
struct TrainingData {
    DatasetPtr dataset;
    std::vector<std::uint16_t> labels;  ///< Training labels, including label noise.
    data::Standardization scaling;
    data::BatchGatherer gather;
    data::WorkerParts parts;  ///< One shard per worker.
    /// Stratified order of the test samples: every prefix has the class proportions of the whole set.
    std::vector<std::uint32_t> testOrder;
    std::vector<std::uint32_t> validationOrder;       ///< The same for the validation split.
    std::size_t samplesPerEpoch = labels.size();      ///< Includes the samples held by other processes.
    std::optional<DetectionSettings> detection = {};  ///< Set for Metric::detectionRate.
};

/// Creates the factory for the scenario's workload.
/// \param net, data  Null for workloads without data.
/// \param initial  The parameters that every worker starts with. If empty, they are random.
std::unique_ptr<WorkFactory> makeWorkFactory(const Scenario& scenario, std::shared_ptr<const nn::Net> net,
                                             std::shared_ptr<const TrainingData> data, std::vector<float> initial = {});

}  // namespace gossip
