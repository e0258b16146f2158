// SPDX-License-Identifier: GPL-3.0-or-later
#include "scenario/keys.h"

#include "scenario/compound_values.h"

namespace gossip::scenario {

namespace {

constexpr std::size_t kMaxWorkerNameLength = 100;

/// Adds the data augmentation keys other than `crop` and `flip`.
void addAugmentationKeys(Keys& keys)
{
    keys.push_back(valueKey(
        "training.augment.flip_vertical", {0, 1},
        {GOSSIP_TEXT("Random turning over"),
         GOSSIP_TEXT("Mirrors every other training picture top to bottom, at random. For parts that lie either way.")},
        [](auto& s) -> auto& { return s.training.augment.flipVertical; }));
    keys.push_back(valueKey(
        "training.augment.quarter_turns", {0, 1},
        {GOSSIP_TEXT("Random quarter turns"),
         GOSSIP_TEXT("Turns training pictures by 0, 90, 180 or 270 degrees. For square pictures without an upper "
                     "side.")},
        [](auto& s) -> auto& { return s.training.augment.quarterTurns; }));
    keys.push_back(valueKey(
        "training.augment.shift", {0, 512},
        {GOSSIP_TEXT("Random shift"),
         GOSSIP_TEXT("Moves training pictures by up to so many pixels in each direction, as parts do not always lie at "
                     "the same place. 0: not at all."),
         GOSSIP_TEXT("pixels")},
        [](auto& s) -> auto& { return s.training.augment.shift; }));
    keys.push_back(valueKey(
        "training.augment.brightness", {0, 1},
        {GOSSIP_TEXT("Random brightness"),
         GOSSIP_TEXT("Makes training pictures brighter or darker by up to this share of the full range, as lamps "
                     "differ. 0: not at all.")},
        [](auto& s) -> auto& { return s.training.augment.brightness; }));
    keys.push_back(valueKey(
        "training.augment.contrast", {0, 1},
        {GOSSIP_TEXT("Random contrast"),
         GOSSIP_TEXT("Raises or lowers the contrast of training pictures by up to this share. 0: not at all.")},
        [](auto& s) -> auto& { return s.training.augment.contrast; }));
}

Key classWeightsKey()
{
    const std::string path = "training.class_weights";
    Key key = stringChoiceKey(
        path, {"none", "balanced"},
        {GOSSIP_TEXT("Weights of the classes"),
         GOSSIP_TEXT("balanced: rare classes count as much as frequent ones, so that few defects among many good parts "
                     "are learnt, too. A file can give factors by name: {\"scratch\": 5}.")},
        {}, {});
    key.write = [](const Scenario& s) { return writeClassWeights(s.training); };
    key.read = [path](const Json& json, Scenario& s) { return readClassWeights(json, path, s.training); };
    return key;
}

void addScheduleKeys(Keys& keys)
{
    keys.push_back(enumKey(
        "training.schedule.kind",
        {GOSSIP_TEXT("Learning rate over time"),
         GOSSIP_TEXT("constant, step (multiplied by a factor at given epochs), cosine (falls smoothly to 0), linear "
                     "(falls evenly to 0) or wsd (stays constant, then falls evenly to 0).")},
        [](auto& s) -> auto& { return s.training.schedule.kind; }));
    keys.push_back(compoundKey(
        "training.schedule.at_epochs", [](const Scenario& s) { return Json(s.training.schedule.atEpochs); },
        [](const Json& json, Scenario& s) -> Result<void> {
            const Result<std::vector<double>> epochs = readEpochs(json, "training.schedule.at_epochs");
            GOSSIP_TRY(epochs);
            s.training.schedule.atEpochs = *epochs;
            return {};
        }));
    keys.push_back(valueKey(
        "training.schedule.factor", {0, 10},
        {GOSSIP_TEXT("Factor"),
         GOSSIP_TEXT("For step: what the learning rate is multiplied by at each of the given epochs.")},
        [](auto& s) -> auto& { return s.training.schedule.factor; }));
    keys.push_back(valueKey(
        "training.schedule.decay_share", {0, 1},
        {GOSSIP_TEXT("Decay share"),
         GOSSIP_TEXT("For wsd: the last part of the run, in which the learning rate falls linearly to 0.")},
        [](auto& s) -> auto& { return s.training.schedule.decayShare; }));
    keys.push_back(valueKey(
        "training.schedule.warmup_epochs", {0, 1e6},
        {GOSSIP_TEXT("Warm-up"),
         GOSSIP_TEXT("The learning rate rises evenly, step by step, over so many epochs first; 0: no warm-up."),
         GOSSIP_TEXT("epochs")},
        [](auto& s) -> auto& { return s.training.schedule.warmupEpochs; }));
    keys.push_back(valueKey(
        "training.schedule.warmup_share", {0, 1},
        {GOSSIP_TEXT("Warm-up share"), GOSSIP_TEXT("The first part of the run, in which the learning rate rises "
                                                   "linearly. Use it instead of a warm-up in epochs; 0: not set.")},
        [](auto& s) -> auto& { return s.training.schedule.warmupShare; }));
    keys.push_back(valueKey(
        "training.schedule.epochs", {0, 1e6},
        {GOSSIP_TEXT("Schedule length"),
         GOSSIP_TEXT("Where cosine, linear and wsd reach 0, and what the shares refer to; 0: the end of the run, in "
                     "epochs or steps, whichever comes first."),
         GOSSIP_TEXT("epochs")},
        [](auto& s) -> auto& { return s.training.schedule.epochs; }));
}

Key workerCountKey()
{
    Key key = valueKey(
        "workers.count", {1, kMaxWorkers},
        {GOSSIP_TEXT("Workers"),
         GOSSIP_TEXT("How many workers learn, each with its own copy of the model and its own part of the data.")},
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
        {GOSSIP_TEXT("Time of a step"),
         GOSSIP_TEXT("Live clock: least time between two steps of a worker, 0: as fast as possible. "
                     "Simulated clock: how long a step takes."),
         "ms"},
        [](auto& s) -> auto& { return s.workers.stepMs; });
    key.write = [](const Scenario& s) { return s.workers.measureStep ? Json("measure") : Json(s.workers.stepMs); };
    key.read = [number = key.read](const Json& json, Scenario& s) -> Result<void> {
        s.workers.measureStep = json == "measure";
        return s.workers.measureStep ? Result<void>() : number(json, s);
    };
    return key;
}

Result<void> readWorkerSpeeds(const Json& json, Scenario& s)
{
    const Result<std::vector<double>> speed = readSpeed(json, "workers.speed", s.workers.count, s.seed);
    GOSSIP_TRY(speed);
    s.workers.speed = *speed;
    return {};
}

Result<void> readWorkerNames(const Json& json, Scenario& s)
{
    const Result<std::vector<std::string>> names = readNames(json, "workers.names", kMaxWorkers, kMaxWorkerNameLength);
    GOSSIP_TRY(names);
    s.workers.names = *names;
    return {};
}

Result<void> readWorkerGroups(const Json& json, Scenario& s)
{
    const Result<Groups> groups = readGroups(json, "workers.groups", s.workers.count - 1);
    GOSSIP_TRY(groups);
    s.workers.groups = *groups;
    return {};
}

}  // namespace

void addTrainingKeys(Keys& keys)
{
    keys.push_back(valueKey(
        "training.batch", {1, 4096},
        {GOSSIP_TEXT("Batch"), GOSSIP_TEXT("Pictures that a worker learns from in one step.")},
        [](auto& s) -> auto& { return s.training.batch; }));
    keys.push_back(valueKey(
        "training.learning_rate", {0, 100},
        {GOSSIP_TEXT("Learning rate"),
         GOSSIP_TEXT("How far one step moves the parameters. Too high diverges, too low learns slowly.")},
        [](auto& s) -> auto& { return s.training.learningRate; }));
    keys.push_back(enumKey(
        "training.optimizer",
        {GOSSIP_TEXT("Optimizer"),
         GOSSIP_TEXT("sgd: steps along the gradient. adamw: every parameter has its own size of step; it wants a "
                     "learning rate near 0.001, and brings its own momentum.")},
        [](auto& s) -> auto& { return s.training.optimizer; }));
    keys.push_back(valueKey(
        "training.momentum", {0, 0.9999},
        {GOSSIP_TEXT("Momentum"), GOSSIP_TEXT("How much of the last step's direction is kept; 0: none.")},
        [](auto& s) -> auto& { return s.training.momentum; }));
    keys.push_back(valueKey(
        "training.nesterov", {0, 1},
        {GOSSIP_TEXT("Nesterov momentum"),
         GOSSIP_TEXT("Looks one step ahead along the momentum; needs a momentum above 0.")},
        [](auto& s) -> auto& { return s.training.nesterov; }));
    keys.push_back(valueKey(
        "training.weight_decay", {0, 1},
        {GOSSIP_TEXT("Weight decay"),
         GOSSIP_TEXT("Pulls all parameters towards 0 in each step, against learning by heart; 0: none.")},
        [](auto& s) -> auto& { return s.training.weightDecay; }));
    keys.push_back(valueKey(
        "training.clip_norm", {0, 1e6},
        {GOSSIP_TEXT("Gradient clipping"), GOSSIP_TEXT("Scales each mini-batch gradient down to at most this L2 norm, "
                                                       "which keeps training stable at a high learning rate; 0: off.")},
        [](auto& s) -> auto& { return s.training.clipNorm; }));
    keys.push_back(valueKey(
        "training.label_smoothing", {0, 0.9},
        {GOSSIP_TEXT("Label smoothing"),
         GOSSIP_TEXT("Spreads this fraction of each label over all classes, which keeps a model from becoming "
                     "overconfident on few samples; 0: off.")},
        [](auto& s) -> auto& { return s.training.labelSmoothing; }));
    keys.push_back(enumKey(
        "training.precision",
        {GOSSIP_TEXT("Precision"),
         GOSSIP_TEXT("Numbers that convolutions and products multiply; parameters and sums stay f32. bf16 is faster on "
                     "some processors, slower on others. auto: a few steps are timed before the run, and the faster "
                     "one is taken.")},
        [](auto& s) -> auto& { return s.training.precision; }));
    keys.push_back(enumKey(
        "training.sampling",
        {GOSSIP_TEXT("Sampling"),
         GOSSIP_TEXT("shuffle: a worker uses each of its samples equally often. balanced: it draws samples of rare "
                     "classes more often, so that few defects among many good parts are learned too.")},
        [](auto& s) -> auto& { return s.training.sampling; }));
    keys.push_back(classWeightsKey());
    keys.push_back(valueKey(
        "training.augment.crop", {0, 1024},
        {GOSSIP_TEXT("Random crop"),
         GOSSIP_TEXT("The network sees square windows of so many pixels: at a random place when training, the centre "
                     "when testing. 0: whole pictures. easgd-cnn on CIFAR-10: 28."),
         GOSSIP_TEXT("pixels")},
        [](auto& s) -> auto& { return s.training.augment.crop; }));
    keys.push_back(valueKey(
        "training.augment.flip", {0, 1},
        {GOSSIP_TEXT("Random mirroring"),
         GOSSIP_TEXT("Mirrors every other training picture left to right, at random. Not for writing or where "
                     "left and right matter.")},
        [](auto& s) -> auto& { return s.training.augment.flip; }));
    addAugmentationKeys(keys);
    addScheduleKeys(keys);
}

void addWorkersKeys(Keys& keys)
{
    keys.push_back(workerCountKey());
    keys.push_back(compoundKey(
        "workers.speed", [](const Scenario& s) { return writeSpeed(s.workers.speed); }, readWorkerSpeeds));
    keys.push_back(stepMsKey());
    keys.push_back(valueKey(
        "workers.step_jitter", {0, 2},
        {GOSSIP_TEXT("Spread of step times"),
         GOSSIP_TEXT(
             "Simulated clock: how much a step's time varies (standard deviation of its logarithm); 0: not at all.")},
        [](auto& s) -> auto& { return s.workers.stepJitter; }));
    keys.push_back(asNameList(compoundKey(
        "workers.names", [](const Scenario& s) { return Json(s.workers.names); }, readWorkerNames)));
    keys.push_back(compoundKey(
        "workers.groups", [](const Scenario& s) { return writeGroups(s.workers.groups); }, readWorkerGroups));
}

}  // namespace gossip::scenario
