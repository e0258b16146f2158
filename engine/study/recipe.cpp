// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/study/recipe.h"

#include "engine/learning/backbone/pretrained.h"
#include "engine/learning/nn/model_catalog.h"
#include "engine/learning/nn/table_data.h"
#include "engine/study/study_training.h"

#include <algorithm>

namespace gossip {

namespace {

/// These values were tuned on the NEU and infrared images with tests/bench/recipe.py.
/// The warm-up and the default clipping keep the first steps from killing the network. The decay lets the local models
/// agree at the end, and balanced sampling keeps rare defects from being ignored. A site with few classes fits them
/// within a few steps; label smoothing keeps its gradient from vanishing then, which gains ten points on very small
/// datasets.
TrainingSpec proposedTraining()
{
    TrainingSpec training;
    training.batch = 16;
    training.learningRate = 0.1;
    training.momentum = 0.9;
    training.weightDecay = 5e-4;
    training.labelSmoothing = 0.1;
    training.sampling = Sampling::balanced;
    training.schedule.kind = Schedule::linear;
    training.schedule.warmupShare = 0.1;
    return training;
}

/// A defect remains the same defect when it is mirrored or moved a little.
AugmentSpec proposedAugmentation(const ImageShape& shape)
{
    constexpr int kMaxShift = 4;  // In pixels.
    AugmentSpec augment;
    augment.flip = true;
    augment.flipVertical = true;
    augment.shift = std::min(kMaxShift, std::min(shape.height, shape.width) / 8);
    return augment;
}

/// Returns the number of steps per worker. The budget is in steps because a small dataset needs about as many steps as
/// a large one, and therefore far more epochs.
std::size_t proposedSteps(const Scenario& scenario, std::size_t samples)
{
    constexpr std::size_t kMinStepsPerWorker = 1000;
    constexpr std::size_t kMaxStepsPerWorker = 2000;
    constexpr std::size_t kEpochs = 10;  // Decides between the two limits.
    const std::size_t stepsForEpochs =
        kEpochs * samples / std::size_t(scenario.training.batch * scenario.workers.count);
    return stepsForEpochs > kMinStepsPerWorker ? kMaxStepsPerWorker : kMinStepsPerWorker;
}

/// Sets the length of the training to \p steps and \p pushes per worker. A push is one message with the model, so the
/// traffic does not depend on the number of steps.
void setBudget(Scenario& scenario, std::size_t steps, std::size_t pushes)
{
    // In perfect lockstep, which real PCs never are, regular pushes repeat one pattern for the whole run. That can give
    // one site twice the sum-weight of another, whose classes then lose.
    constexpr double kStepJitter = 0.2;

    // `stop.steps` counts the steps of all workers together.
    scenario.stop = {.steps = steps * std::size_t(scenario.workers.count)};
    scenario.protocol.parameters["probability"] = double(pushes) / double(steps);
    scenario.workers.stepMs = kStudyStepMs;
    scenario.workers.stepJitter = kStepJitter;
}

}  // namespace

void applyRecipe(Scenario& scenario, bool isTable, const ImageShape& shape, std::size_t trainingSamples)
{
    constexpr std::size_t kPushesPerWorker = 500;
    scenario.training = proposedTraining();
    if (isTable) {
        // The loss is convex, and large batches take it close to its minimum.
        scenario.model.id = kTableModel;
        scenario.training.batch = 128;
        scenario.training.labelSmoothing = 0.0;
        scenario.training.weightDecay = 0.0;  // The model adds its own, which depends on the number of rows.
    } else {
        scenario.model.id = "compact-cnn";
        scenario.training.augment = proposedAugmentation(shape);
    }
    scenario.protocol.id = "gosgd-rr";
    scenario.network.compression = Compression::int8;
    setBudget(scenario, proposedSteps(scenario, trainingSamples), kPushesPerWorker);
}

void applyBackboneRecipe(Scenario& scenario, std::optional<std::size_t> defects)
{
    constexpr std::size_t kPushesPerWorker = 50;
    constexpr std::size_t kManyDefects = 500;
    scenario.model = {.id = kPatchHead, .layers = {}, .backbone = kDefaultBackbone};
    scenario.training.augment = {};
    // The head has more inputs than most users have images, so it needs small steps and strong regularization. The
    // weight decay pulls it toward the heat map of the Gaussian, which hundreds of defects should overrule.
    // That Gaussian describes the patches of good images; see engine/learning/backbone/patch_gaussian.h.
    const bool trustsGaussian = defects && *defects < kManyDefects;
    if (trustsGaussian) {
        scenario.model.backboneSpec.blocks = 9;  // They find as many defects as 12.
        scenario.training.learningRate = 0.01;
        scenario.training.weightDecay = 0.3;
        setBudget(scenario, /*steps=*/150, kPushesPerWorker);
    } else {
        scenario.training.learningRate = 0.005;
        scenario.training.weightDecay = 0.05;
        setBudget(scenario, /*steps=*/500, kPushesPerWorker);
    }
}

}  // namespace gossip
