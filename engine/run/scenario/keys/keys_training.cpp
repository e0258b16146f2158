// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/scenario/keys/compound_values.h"
#include "engine/run/scenario/keys/keys.h"

namespace gossip::scenario {

namespace {

constexpr std::size_t kMaxWorkerNameLength = 100;

/// Adds the data augmentation keys other than `crop` and `flip`.
void addAugmentationKeys(Keys& keys)
{
    keys.push_back(valueKey(
        "training.augment.flip_vertical", {0, 1},
        {GOSSIP_TEXT("Random vertical flip"), GOSSIP_TEXT("Flips each training image vertically with a probability of "
                                                          "50 %. Use it for parts that can lie either way up.")},
        [](auto& s) -> auto& { return s.training.augment.flipVertical; }));
    keys.push_back(valueKey(
        "training.augment.quarter_turns", {0, 1},
        {GOSSIP_TEXT("Random 90° rotation"),
         GOSSIP_TEXT("Rotates each training image by 0, 90, 180 or 270 degrees at random. Use it for square images "
                     "with no fixed orientation.")},
        [](auto& s) -> auto& { return s.training.augment.quarterTurns; }));
    keys.push_back(valueKey(
        "training.augment.shift", {0, 512},
        {GOSSIP_TEXT("Random shift"),
         GOSSIP_TEXT("Shifts each training image by up to this many pixels in each direction, to tolerate variation in "
                     "part position. 0 turns this off."),
         GOSSIP_TEXT("pixels")},
        [](auto& s) -> auto& { return s.training.augment.shift; }));
    keys.push_back(valueKey(
        "training.augment.brightness", {0, 1},
        {GOSSIP_TEXT("Random brightness"),
         GOSSIP_TEXT("Changes the brightness of each training image by up to this fraction of the full range, to "
                     "tolerate variation in lighting. 0 turns this off.")},
        [](auto& s) -> auto& { return s.training.augment.brightness; }));
    keys.push_back(valueKey(
        "training.augment.contrast", {0, 1},
        {GOSSIP_TEXT("Random contrast"),
         GOSSIP_TEXT("Changes the contrast of each training image by up to this fraction. 0 turns this off.")},
        [](auto& s) -> auto& { return s.training.augment.contrast; }));
}

Key classWeightsKey()
{
    const std::string path = "training.class_weights";
    Key key = stringChoiceKey(
        path, {"none", "balanced"},
        {GOSSIP_TEXT("Class weights"),
         GOSSIP_TEXT("balanced weights the loss so that rare classes, such as defects among many good parts, count as "
                     "much as frequent ones. A scenario file can also set weights by class name: {\"scratch\": 5}.")},
        {}, {});
    key.write = [](const Scenario& s) { return writeClassWeights(s.training); };
    key.read = [path](const Json& json, Scenario& s) { return readClassWeights(json, path, s.training); };
    return key;
}

void addScheduleKeys(Keys& keys)
{
    keys.push_back(enumKey(
        "training.schedule.kind",
        {GOSSIP_TEXT("Learning rate schedule"),
         GOSSIP_TEXT("How the learning rate changes: constant, step (multiplied by a factor at given epochs), cosine "
                     "or linear (decays to 0), or wsd (constant, then linear decay to 0).")},
        [](auto& s) -> auto& { return s.training.schedule.kind; }));
    const Key epochs = formatKey(
        "training.schedule.at_epochs", epochsFormat(), [](auto& s) -> auto& { return s.training.schedule.atEpochs; });
    keys.push_back(asOneLineKey(epochs, FieldInfo::Entry::list,
                                {GOSSIP_TEXT("Decay at epochs"),
                                 GOSSIP_TEXT("Epochs in ascending order, separated by commas. Example: 11, 13.")}));
    keys.push_back(valueKey(
        "training.schedule.factor", {0, 10},
        {GOSSIP_TEXT("Decay factor"),
         GOSSIP_TEXT("With step decay, the learning rate is multiplied by this factor at each of the given epochs.")},
        [](auto& s) -> auto& { return s.training.schedule.factor; }));
    keys.push_back(valueKey(
        "training.schedule.decay_share", {0, 1},
        {GOSSIP_TEXT("Decay fraction"),
         GOSSIP_TEXT("With WSD, the final fraction of the run, during which the learning rate decays linearly to 0.")},
        [](auto& s) -> auto& { return s.training.schedule.decayShare; }));
    keys.push_back(valueKey(
        "training.schedule.warmup_epochs", {0, 1e6},
        {GOSSIP_TEXT("Warm-up"),
         GOSSIP_TEXT("Number of initial epochs during which the learning rate rises linearly. 0 turns this off."),
         GOSSIP_TEXT("epochs")},
        [](auto& s) -> auto& { return s.training.schedule.warmupEpochs; }));
    keys.push_back(valueKey(
        "training.schedule.warmup_share", {0, 1},
        {GOSSIP_TEXT("Warm-up fraction"),
         GOSSIP_TEXT("Initial fraction of the run during which the learning rate rises linearly, as an alternative to "
                     "a warm-up in epochs. 0 turns this off.")},
        [](auto& s) -> auto& { return s.training.schedule.warmupShare; }));
    keys.push_back(valueKey(
        "training.schedule.epochs", {0, 1e6},
        {GOSSIP_TEXT("Schedule length"),
         GOSSIP_TEXT("The epoch at which cosine, linear and WSD schedules reach 0; the warm-up and decay fractions "
                     "refer to it. 0 uses the run's epoch or step limit, whichever comes first."),
         GOSSIP_TEXT("epochs")},
        [](auto& s) -> auto& { return s.training.schedule.epochs; }));
}

Key workerCountKey()
{
    Key key = valueKey(
        "workers.count", {1, kMaxWorkers},
        {GOSSIP_TEXT("Workers"),
         GOSSIP_TEXT("Number of workers. Each trains its own copy of the model on its own share of the data.")},
        [](auto& s) -> auto& { return s.workers.count; });
    key.effectiveRange = [](const Scenario& s) {
        return Range{1, double(s.workload == Workload::training ? kMaxTrainingWorkers : kMaxWorkers)};
    };
    key.read = [allowed = key.effectiveRange](const Json& json, Scenario& s) -> Result<void> {
        const Result<std::int64_t> count = readInteger(json, "workers.count", 1, allowed(s).maximum);
        GOSSIP_TRY(count);
        s.workers.count = static_cast<int>(*count);
        return {};
    };
    return key;
}

Key stepMsKey()
{
    constexpr Range kRange{0, 60000};
    Key key = valueKey(
        "workers.step_ms", kRange,
        {GOSSIP_TEXT("Step time"),
         GOSSIP_TEXT("In simulated time, the duration of one training step. In real time, the minimum time between a "
                     "worker's steps; 0 runs at full speed."),
         "ms"},
        [](auto& s) -> auto& { return s.workers.stepMs; });
    key.write = [](const Scenario& s) { return s.workers.measureStep ? Json("measure") : Json(s.workers.stepMs); };
    key.read = [number = key.read](const Json& json, Scenario& s) -> Result<void> {
        s.workers.measureStep = json == "measure";
        return s.workers.measureStep ? Result<void>() : number(json, s);
    };
    return key;
}

}  // namespace

void addTrainingKeys(Keys& keys)
{
    keys.push_back(valueKey(
        "training.batch", {1, 4096},
        {GOSSIP_TEXT("Batch size"), GOSSIP_TEXT("Number of samples in each worker's mini-batch.")},
        [](auto& s) -> auto& { return s.training.batch; }));
    keys.push_back(valueKey(
        "training.learning_rate", {0, 100},
        {GOSSIP_TEXT("Learning rate"),
         GOSSIP_TEXT("Step size of the optimizer. Training diverges if it is too high and is slow if it is too low.")},
        [](auto& s) -> auto& { return s.training.learningRate; }));
    keys.push_back(enumKey(
        "training.optimizer",
        {GOSSIP_TEXT("Optimizer"), GOSSIP_TEXT("SGD follows the gradient. AdamW adapts the step size per parameter, "
                                               "has its own momentum, and needs a learning rate near 0.001.")},
        [](auto& s) -> auto& { return s.training.optimizer; }));
    keys.push_back(valueKey(
        "training.momentum", {0, 0.9999},
        {GOSSIP_TEXT("Momentum"),
         GOSSIP_TEXT("Fraction of the previous update that carries over to the next step. 0 turns this off.")},
        [](auto& s) -> auto& { return s.training.momentum; }));
    keys.push_back(valueKey(
        "training.nesterov", {0, 1},
        {GOSSIP_TEXT("Nesterov momentum"),
         GOSSIP_TEXT("Uses Nesterov's look-ahead variant of momentum. Requires a momentum above 0.")},
        [](auto& s) -> auto& { return s.training.nesterov; }));
    keys.push_back(valueKey(
        "training.weight_decay", {0, 1},
        {GOSSIP_TEXT("Weight decay"),
         GOSSIP_TEXT("Shrinks the parameters toward 0 at every step to reduce overfitting. 0 turns this off.")},
        [](auto& s) -> auto& { return s.training.weightDecay; }));
    keys.push_back(valueKey(
        "training.clip_norm", {0, 1e6},
        {GOSSIP_TEXT("Gradient clipping"),
         GOSSIP_TEXT("Limits the L2 norm of each mini-batch gradient to this value, which stabilizes training at high "
                     "learning rates. 0 turns this off.")},
        [](auto& s) -> auto& { return s.training.clipNorm; }));
    keys.push_back(valueKey(
        "training.label_smoothing", {0, 0.9},
        {GOSSIP_TEXT("Label smoothing"), GOSSIP_TEXT("Spreads this fraction of each label over all classes, which "
                                                     "reduces overconfidence on small datasets. 0 turns this off.")},
        [](auto& s) -> auto& { return s.training.labelSmoothing; }));
    keys.push_back(enumKey(
        "training.sampling",
        {GOSSIP_TEXT("Sampling"), GOSSIP_TEXT("shuffle uses each of a worker's samples equally often. balanced "
                                              "oversamples rare classes, such as defects among many good parts.")},
        [](auto& s) -> auto& { return s.training.sampling; }));
    keys.push_back(classWeightsKey());
    keys.push_back(valueKey(
        "training.augment.crop", {0, 1024},
        {GOSSIP_TEXT("Random crop"),
         GOSSIP_TEXT("Size of a square crop, taken at a random position for training and at the center for testing. 0 "
                     "uses the whole image. Use 28 for EASGD-CNN on CIFAR-10."),
         GOSSIP_TEXT("pixels")},
        [](auto& s) -> auto& { return s.training.augment.crop; }));
    keys.push_back(valueKey(
        "training.augment.flip", {0, 1},
        {GOSSIP_TEXT("Random horizontal flip"),
         GOSSIP_TEXT("Flips each training image horizontally with a probability of 50 %. Do not use it for text or "
                     "where left and right matter.")},
        [](auto& s) -> auto& { return s.training.augment.flip; }));
    addAugmentationKeys(keys);
    addScheduleKeys(keys);
}

void addWorkersKeys(Keys& keys)
{
    keys.push_back(workerCountKey());
    keys.push_back(dependentKey(
        "workers.speed", [](const Scenario& s) { return speedFormat(s.workers.count, s.seed); },
        [](auto& s) -> auto& { return s.workers.speed; }));
    keys.push_back(stepMsKey());
    keys.push_back(valueKey(
        "workers.step_jitter", {0, 2},
        {GOSSIP_TEXT("Step time jitter"), GOSSIP_TEXT("In simulated time, the random variation of the step time "
                                                      "(standard deviation of its logarithm). 0 turns this off.")},
        [](auto& s) -> auto& { return s.workers.stepJitter; }));
    const Key names = asNameList(formatKey(
        "workers.names", namesFormat(kMaxWorkers, kMaxWorkerNameLength),
        [](auto& s) -> auto& { return s.workers.names; }));
    keys.push_back(
        asOneLineKey(names, FieldInfo::Entry::list,
                     {GOSSIP_TEXT("Worker names"),
                      GOSSIP_TEXT("One name per worker, separated by commas. Empty: workers are numbered.")}));
    const Key sites = dependentKey(
        "workers.groups", [](const Scenario& s) { return groupsFormat(indicesFormat(s.workers.count - 1)); },
        [](auto& s) -> auto& { return s.workers.groups; });
    keys.push_back(asOneLineKey(sites, FieldInfo::Entry::groups,
                                {GOSSIP_TEXT("Workers per site"),
                                 GOSSIP_TEXT("The workers at each site, numbered from 0. Example: A: 0-3; B: 4-7.")}));
}

}  // namespace gossip::scenario
