// SPDX-License-Identifier: GPL-3.0-or-later
// A part of the key table: the keys of the optimizer, the augmentation and the schedule.
#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/scenario/keys/rows.h"

namespace gossip::scenario {

namespace {

constexpr const char* kClassWeightsNone = "none";
constexpr const char* kClassWeightsBalanced = "balanced";

/// Class weights are "none", "balanced", or an object that maps class names to weights.
Result<void> readClassWeights(const Json& json, const std::string& path, Scenario& s)
{
    TrainingSpec& training = s.training;
    constexpr double kMin = 0.001;
    constexpr double kMax = 1000.0;
    training.classWeightsByName.clear();
    if (json == kClassWeightsNone || json == kClassWeightsBalanced) {
        training.classWeights = json == kClassWeightsNone ? ClassWeights::none : ClassWeights::balanced;
        return {};
    }
    if (!json.is_object() || json.empty()) {
        return notAllowed(path, json, {kClassWeightsNone, kClassWeightsBalanced, "{\"class\": 3, …}"});
    }
    training.classWeights = ClassWeights::byName;
    return store(mapOf<std::map<std::string, double>>(numberIn<double>(kMin, kMax), 200).read(json, path),
                 training.classWeightsByName);
}

Json writeClassWeights(const Scenario& s)
{
    const TrainingSpec& training = s.training;
    if (training.classWeights == ClassWeights::byName) {
        return Json(training.classWeightsByName);
    }
    return training.classWeights == ClassWeights::balanced ? kClassWeightsBalanced : kClassWeightsNone;
}

Result<void> requireEpochsInOrder(const std::vector<double>& epochs, const std::string& path)
{
    for (std::size_t i = 1; i < epochs.size(); ++i) {
        if (epochs[i] <= epochs[i - 1]) {
            return error(GOSSIP_TEXT("%1: %2 is not greater than %3; the epochs must be in ascending order"),
                         {pathTo(path, i), formatForError(epochs[i]), formatForError(epochs[i - 1])});
        }
    }
    return {};
}

/// The elastic protocols can derive their pull from the learning rate, even in a workload without training.
bool usesLearningRate(const Scenario& s)
{
    const auto rho = s.protocol.parameters.find("rho");
    return s.workload == Workload::training || (rho != s.protocol.parameters.end() && rho->second > 0.0);
}

void addAugmentationKeys(const Rows& rows)
{
    rows.number("training.augment.crop", GOSSIP_MEMBER(training.augment.crop), 0, 1024)
        .texts(GOSSIP_TEXT("Random crop"),
               GOSSIP_TEXT("Size of a square crop, taken at a random position for training and at the center for "
                           "testing. 0 uses the whole image. Use 28 for EASGD-CNN on CIFAR-10."),
               GOSSIP_TEXT("pixels"));
    rows.flag("training.augment.flip", GOSSIP_MEMBER(training.augment.flip))
        .texts(GOSSIP_TEXT("Random horizontal flip"),
               GOSSIP_TEXT("Flips each training image horizontally with a probability of 50 %. Do not use it for text "
                           "or where left and right matter."));
    rows.flag("training.augment.flip_vertical", GOSSIP_MEMBER(training.augment.flipVertical))
        .texts(GOSSIP_TEXT("Random vertical flip"),
               GOSSIP_TEXT("Flips each training image vertically with a probability of 50 %. Use it for parts that can "
                           "lie either way up."));
    rows.flag("training.augment.quarter_turns", GOSSIP_MEMBER(training.augment.quarterTurns))
        .texts(GOSSIP_TEXT("Random 90° rotation"),
               GOSSIP_TEXT("Rotates each training image by 0, 90, 180 or 270 degrees at random. Use it for square "
                           "images with no fixed orientation."));
    rows.number("training.augment.shift", GOSSIP_MEMBER(training.augment.shift), 0, 512)
        .texts(GOSSIP_TEXT("Random shift"),
               GOSSIP_TEXT("Shifts each training image by up to this many pixels in each direction, to tolerate "
                           "variation in part position. 0 turns this off."),
               GOSSIP_TEXT("pixels"));
    rows.number("training.augment.brightness", GOSSIP_MEMBER(training.augment.brightness), 0, 1)
        .texts(GOSSIP_TEXT("Random brightness"),
               GOSSIP_TEXT("Changes the brightness of each training image by up to this fraction of the full range, to "
                           "tolerate variation in lighting. 0 turns this off."))
        .percent();
    rows.number("training.augment.contrast", GOSSIP_MEMBER(training.augment.contrast), 0, 1)
        .texts(GOSSIP_TEXT("Random contrast"),
               GOSSIP_TEXT("Changes the contrast of each training image by up to this fraction. 0 turns this off."))
        .percent();
}

void addScheduleKeys(const Rows& rows)
{
    constexpr std::size_t kMaxDecays = 100;
    rows.choice("training.schedule.kind", GOSSIP_MEMBER(training.schedule.kind))
        .texts(
            GOSSIP_TEXT("Learning rate schedule"),
            GOSSIP_TEXT(
                "How the learning rate changes. Step decay multiplies it by a factor at given epochs. Cosine and "
                "linear decay lower it to 0. Warmup-stable-decay keeps it constant, and then lowers it linearly to 0."))
        .labels({{"constant", GOSSIP_TEXT("constant")},
                 {"step", GOSSIP_TEXT("step decay")},
                 {"cosine", GOSSIP_TEXT("cosine decay")},
                 {"linear", GOSSIP_TEXT("linear decay")},
                 {"wsd", GOSSIP_TEXT("warmup-stable-decay (WSD)")}});
    rows.value("training.schedule.at_epochs", GOSSIP_MEMBER(training.schedule.atEpochs),
               listOf(numberIn<double>(0, 1e6), kMaxDecays).checkedBy(requireEpochsInOrder))
        .texts(GOSSIP_TEXT("Decay at epochs"),
               GOSSIP_TEXT("Epochs in ascending order, separated by commas. Example: 11, 13."))
        .enteredAs(Entry::list)
        .onlyIf(keyIs("training.schedule.kind", {"step"}));
    rows.number("training.schedule.factor", GOSSIP_MEMBER(training.schedule.factor), 0, 10)
        .texts(
            GOSSIP_TEXT("Decay factor"),
            GOSSIP_TEXT("With step decay, the learning rate is multiplied by this factor at each of the given epochs."))
        .onlyIf(keyIs("training.schedule.kind", {"step"}))
        .onlyIf({[](const Scenario& s) { return !s.training.schedule.atEpochs.empty(); },
                 {GOSSIP_TEXT("The learning rate never decays, because no epochs are listed for that."), {}}});
    rows.number("training.schedule.decay_share", GOSSIP_MEMBER(training.schedule.decayShare), 0, 1)
        .texts(GOSSIP_TEXT("Decay fraction"),
               GOSSIP_TEXT(
                   "With WSD, the final fraction of the run, during which the learning rate decays linearly to 0."))
        .percent()
        .onlyIf(keyIs("training.schedule.kind", {"wsd"}));
    rows.number("training.schedule.warmup_epochs", GOSSIP_MEMBER(training.schedule.warmupEpochs), 0, 1e6)
        .texts(GOSSIP_TEXT("Warm-up"),
               GOSSIP_TEXT("Number of initial epochs during which the learning rate rises linearly. 0 turns this off."),
               GOSSIP_TEXT("epochs"));
    rows.number("training.schedule.warmup_share", GOSSIP_MEMBER(training.schedule.warmupShare), 0, 1)
        .texts(GOSSIP_TEXT("Warm-up fraction"),
               GOSSIP_TEXT("Initial fraction of the run during which the learning rate rises linearly, as an "
                           "alternative to a warm-up in epochs. 0 turns this off."))
        .percent();
    rows.number("training.schedule.epochs", GOSSIP_MEMBER(training.schedule.epochs), 0, 1e6)
        .texts(GOSSIP_TEXT("Schedule length"),
               GOSSIP_TEXT("The epoch at which cosine, linear and WSD schedules reach 0; the warm-up and decay "
                           "fractions refer to it. 0 uses the run's epoch or step limit, whichever comes first, or "
                           "else its time limit."),
               GOSSIP_TEXT("epochs"))
        .onlyIf({[](const Scenario& s) { return s.training.schedule.needsLength(); },
                 {GOSSIP_TEXT("This learning rate schedule does not depend on its length."), {}}});
}

}  // namespace

void addTrainingKeys(const Rows& rows)
{
    const Requirement usesSgd = keyIs("training.optimizer", {"sgd"});
    const Requirement leavesMomentum = protocolLeaves(GOSSIP_MEMBER(training.momentum), 0.0, 0.5,
                                                      GOSSIP_TEXT("This protocol has a momentum of its own."));
    rows.number("training.batch", GOSSIP_MEMBER(training.batch), 1, 4096)
        .texts(GOSSIP_TEXT("Batch size"), GOSSIP_TEXT("Number of samples in each worker's mini-batch."))
        .reported(Reported::always);
    rows.unconditional()
        .number("training.learning_rate", GOSSIP_MEMBER(training.learningRate), 0, 100)
        .texts(GOSSIP_TEXT("Learning rate"),
               GOSSIP_TEXT(
                   "Step size of the optimizer. Training diverges if it is too high and is slow if it is too low."))
        .onlyIf(protocolUsesIt(usesLearningRate, GOSSIP_TEXT("Nothing is trained in this workload.")))
        .perProtocol()
        .reported(Reported::always);
    rows.choice("training.optimizer", GOSSIP_MEMBER(training.optimizer))
        .texts(GOSSIP_TEXT("Optimizer"),
               GOSSIP_TEXT("SGD follows the gradient. AdamW adapts the step size per parameter, has its own momentum, "
                           "and needs a learning rate near 0.001."))
        .labels({{"sgd", GOSSIP_TEXT("SGD")}, {"adamw", GOSSIP_TEXT("AdamW")}});
    rows.number("training.momentum", GOSSIP_MEMBER(training.momentum), 0, 0.9999)
        .texts(GOSSIP_TEXT("Momentum"),
               GOSSIP_TEXT("Fraction of the previous update that carries over to the next step. 0 turns this off."))
        .onlyIf(usesSgd)
        .onlyIf(leavesMomentum)
        .perProtocol()
        .reported(Reported::always);
    rows.flag("training.nesterov", GOSSIP_MEMBER(training.nesterov))
        .texts(GOSSIP_TEXT("Nesterov momentum"),
               GOSSIP_TEXT("Uses Nesterov's look-ahead variant of momentum. Requires a momentum above 0."))
        .onlyIf(usesSgd)
        .onlyIf(leavesMomentum)
        .perProtocol();
    rows.number("training.weight_decay", GOSSIP_MEMBER(training.weightDecay), 0, 1)
        .texts(GOSSIP_TEXT("Weight decay"),
               GOSSIP_TEXT("Shrinks the parameters toward 0 at every step to reduce overfitting. 0 turns this off."))
        .perProtocol();
    rows.number("training.clip_norm", GOSSIP_MEMBER(training.clipNorm), 0, 1e6)
        .texts(GOSSIP_TEXT("Gradient clipping"),
               GOSSIP_TEXT("Limits the L2 norm of each mini-batch gradient to this value, which stabilizes training at "
                           "high learning rates. 0 turns this off."));
    rows.number("training.label_smoothing", GOSSIP_MEMBER(training.labelSmoothing), 0, 0.9)
        .texts(GOSSIP_TEXT("Label smoothing"),
               GOSSIP_TEXT("Spreads this fraction of each label over all classes, which reduces overconfidence on "
                           "small datasets. 0 turns this off."))
        .perProtocol();
    rows.choice("training.sampling", GOSSIP_MEMBER(training.sampling))
        .texts(GOSSIP_TEXT("Sampling"),
               GOSSIP_TEXT("Shuffling uses each of a worker's samples equally often. Balanced sampling oversamples "
                           "rare classes, such as defects among many good parts."))
        .labels({{"shuffle", GOSSIP_TEXT("shuffle")}, {"balanced", GOSSIP_TEXT("balanced")}});
    rows.custom("training.class_weights", readClassWeights, writeClassWeights)
        .takes(std::vector<std::string>{kClassWeightsNone, kClassWeightsBalanced})
        .texts(GOSSIP_TEXT("Class weights"),
               GOSSIP_TEXT(
                   "Balanced weights make rare classes, such as defects among many good parts, count as much in the "
                   "loss as frequent ones. A scenario file can also set weights by class name: {\"scratch\": 5}."))
        .labels({{"none", GOSSIP_TEXT("none")}, {"balanced", GOSSIP_TEXT("balanced")}});
    rows.flag("training.running_average", GOSSIP_MEMBER(training.runningAverage))
        .texts(GOSSIP_TEXT("Running average"),
               GOSSIP_TEXT("Each worker is tested and exported as the average of the recent models that it has seen, "
                           "which costs no traffic."))
        .perProtocol();
    rows.flag("training.remember_absent_sites", GOSSIP_MEMBER(training.remembersAbsentSites))
        .texts(GOSSIP_TEXT("Remember absent sites"),
               GOSSIP_TEXT("While a site is away, the others allow for its missing classes in their loss, so that they "
                           "do not unlearn them. Without faults, this changes nothing."))
        .onlyIf(protocolUsesIt(
            [](const Scenario& s) {
                return findProtocol(s.protocol.id)->exchanges && s.dataset.partition.kind != PartitionKind::iid;
            },
            GOSSIP_TEXT("It applies only to workers that communicate and have different data.")));
    addAugmentationKeys(rows);
    addScheduleKeys(rows);
}

}  // namespace gossip::scenario
