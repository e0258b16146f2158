// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/core/result.h>

#include <array>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

/// The Scenario type, which holds everything that defines a run. Its JSON form is the interface shared by the GUI and
/// the command line.
namespace gossip {

enum class Workload { training, averaging, randomWalk };
enum class StartPattern { random, spike, camps, ramp };
enum class PartitionKind { iid, dirichlet, shards, labels, quantity, groups, sites };
enum class ImportKind { automatic, folders, list, table };
enum class ImportColor { automatic, gray, rgb };
enum class ImportFit { pad, stretch, cut };
enum class ImportRange { automatic, full };
enum class MissingValues { fill, drop };
enum class SplitKind { given, random, group };
enum class GroupSource { column, folder, pattern };
enum class ClassWeights { none, balanced, byName };
enum class Metric { accuracy, balancedAccuracy };
enum class Schedule { constant, step, cosine };
enum class Compression { none, bf16, int8 };
enum class Delivery { protocolDefault, bestEffort, reliable };
enum class FaultKind { crash, rejoin, slow, partition, heal, link, network, corrupt, probability };
enum class CorruptMode { nan, noise, signFlip, scale, labelFlip };
enum class Optimizer { sgd, adamw };
enum class Clock { live, simulated, distributed };
enum class Evaluator { observer, local };
enum class LayerKind { linear, convolution, relu, maxPool, averagePool, flatten, dropout };

/// The node index that denotes the server of a centralized protocol in a Fault. In message traces, the server's index
/// is the number of workers instead.
inline constexpr int kServerNode = -1;

/// Named lists of worker indices, in the order in which they were written.
using Groups = std::vector<std::pair<std::string, std::vector<int>>>;

/// How the training set is divided among the workers (`dataset.partition`).
struct PartitionSpec {
    PartitionKind kind = PartitionKind::iid;
    double alpha = 0.5;       ///< For `dirichlet`: the concentration; smaller values are more skewed.
    int shardsPerWorker = 2;  ///< For `shards`.
    int labelsPerWorker = 2;  ///< For `labels`.
    double exponent = 1.0;    ///< For `quantity`: the share of worker k is proportional to (k+1)^-exponent.
    Groups classes;           ///< For `groups`: maps a group name to the classes that the group holds.
    /// Manual assignments, valid with any kind: maps a class to the workers that share it, replacing the assignment
    /// made by `kind`.
    std::map<int, std::vector<int>> holders;
};

/// Class names, each with the names of the source classes that are merged into it.
using MergedClasses = std::vector<std::pair<std::string, std::vector<std::string>>>;

/// How to parse a CSV table or image list. The value "auto" means that the setting is detected.
struct TextFormat {
    std::string encoding = "auto";   ///< An encoding name known to iconv, such as UTF-8 or CP932.
    std::string separator = "auto";  ///< The cell separator: ",", ";", "|" or "tab".
    std::string decimal = "auto";    ///< The decimal separator: "." or ",".
    std::string header = "auto";     ///< Whether the first row holds the column names: "yes" or "no".
};

/// How the images or tables of a user dataset are converted to samples. Column, class and file names are UTF-8.
struct ImportSpec {
    ImportKind kind = ImportKind::automatic;
    int height = 0;  ///< Sample height in pixels. If height and width are 0, the size is derived from the data.
    int width = 0;
    ImportColor color = ImportColor::automatic;
    ImportFit fit = ImportFit::pad;  ///< How images with a different aspect ratio are fitted.
    /// With `automatic`, 10- and 12-bit data in 16-bit files are scaled by the range that the whole dataset uses.
    ImportRange range = ImportRange::automatic;
    std::string fileColumn;  ///< For lists and tables. An empty column name is detected automatically.
    std::string labelColumn;
    std::string groupColumn;
    std::string splitColumn;
    std::vector<std::string> leaveOut;  ///< Table columns that are not used as features.
    MissingValues missing = MissingValues::fill;
    TextFormat text;
    /// Merges source classes and drops those not listed. If empty, all classes are kept unchanged.
    MergedClasses classes;
    std::vector<std::string> exclude;  ///< Files to skip, relative to the source.
    std::string goodClass;  ///< The defect-free class. If empty, it is detected by its name, and there may be none.
};

/// How a user dataset is split into training, validation (for choosing a threshold) and test samples. The split depends
/// only on the sample names and on `seed`, never on the run's seed.
struct SplitSpec {
    /// `given` follows the source's folders or split column, and is random where they specify nothing.
    SplitKind kind = SplitKind::given;
    double testShare = 0.2;
    double validationShare = 0.0;
    std::uint64_t seed = 1;
    /// For `group`: identifies the samples that must stay in the same split.
    GroupSource groupFrom = GroupSource::folder;
    std::string pattern;  ///< A regular expression for file names whose single capture group yields the group name.
};

/// Parameters of the synthetic dataset "surface".
struct SurfaceSpec {
    int count = 3000;  ///< Number of images, training and test combined.
    int sites = 3;
    double noise = 0.05;     ///< Standard deviation of the sensor noise, as a fraction of full brightness.
    double imbalance = 1.0;  ///< Number of defect-free images per defective image.
};

/// The dataset of a run and how it is prepared (`dataset`).
struct DatasetSpec {
    std::string id = "fashion-mnist";
    std::string path;    ///< Directory or archive of a dataset. If empty, `id` selects one from the catalog.
    int trainLimit = 0;  ///< Maximum number of training images to use; 0 uses all.
    int testLimit = 0;
    PartitionSpec partition;
    double labelNoise = 0.0;  ///< Fraction of training labels that are replaced by a random other class.
    std::map<int, double> labelNoiseByWorker;  ///< Replaces `labelNoise` for individual workers.
    ImportSpec import;
    SplitSpec split;
    SurfaceSpec surface;
    /// For a user dataset: the model's classes in order, including any that have no samples here. If empty, the classes
    /// found in the data are used.
    std::vector<std::string> classes;
    /// Mean and standard deviation of each channel or feature. If empty, they are computed from the data.
    std::vector<std::array<double, 2>> scaling;
};

/// Describes one layer of a neural network. Which fields apply depends on `kind`.
struct LayerSpec {
    LayerKind kind = LayerKind::linear;
    int units = 0;      ///< Linear: number of outputs.
    int filters = 0;    ///< Convolution: number of output channels.
    int kernel = 0;     ///< Convolution and pooling: side of the square window, in pixels.
    int stride = 1;     ///< Convolution and pooling. For pooling, 0 or a missing key means the kernel size.
    int padding = 0;    ///< Convolution and pooling: pixels added on each side.
    double rate = 0.5;  ///< Dropout: fraction of values that are dropped.
    bool operator==(const LayerSpec&) const = default;
};

/// The neural network to train: either a built-in model or an explicit list of layers.
struct ModelSpec {
    std::string id = "lenet5";      ///< A built-in model. Empty if `layers` is given.
    std::vector<LayerSpec> layers;  ///< The last linear layer must have one output per class.
};

/// The learning rate schedule (`training.schedule`).
struct ScheduleSpec {
    Schedule kind = Schedule::constant;
    std::vector<double> atEpochs;  ///< For `step`: the epochs at which the learning rate is multiplied by `factor`.
    double factor = 0.1;
    double warmupEpochs = 0.0;  ///< Length of the linear warm-up, which applies to every kind.
    double epochs = 0.0;  ///< For `cosine`: the epoch at which the learning rate reaches 0. If 0, stop.epochs is used.
};

/// Data augmentation, applied anew each time a training image is drawn. It depends only on the seed, the worker and the
/// step.
struct AugmentSpec {
    int crop = 0;       ///< Side of the square crop: random for training, centered for testing. 0 disables cropping.
    bool flip = false;  ///< Flips images horizontally with probability 1/2.
    bool flipVertical = false;
    bool quarterTurns = false;  ///< Rotates by 0, 90, 180 or 270 degrees. Requires square images.
    int shift = 0;  ///< Maximum translation in pixels in each direction. Uncovered pixels take the color of the edge.
    double brightness = 0.0;  ///< Maximum brightness offset (±), as a fraction of full brightness.
    double contrast = 0.0;    ///< Scales the contrast around the mid-level by a factor within 1 ± this value.
};

/// The number format of convolutions and matrix products. Parameters, momentum and losses are always f32.
/// `automatic` times a few steps in each format and is replaced by the faster one in the resolved scenario.
enum class Precision { f32, bf16, automatic };

/// The optimizer and the other hyperparameters of training (`training`).
struct TrainingSpec {
    int batch = 32;
    double learningRate = 0.1;
    Optimizer optimizer = Optimizer::sgd;
    double momentum = 0.0;  ///< For SGD only, like `nesterov`.
    bool nesterov = false;
    double weightDecay = 0.0;
    Precision precision = Precision::f32;
    AugmentSpec augment;
    ScheduleSpec schedule;
    /// Per-class loss weights, normalized so that their mean over the samples is 1.
    ClassWeights classWeights = ClassWeights::none;
    std::map<std::string, double> classWeightsByName;
};

/// The number, speed, names and grouping of the workers (`workers`).
struct WorkersSpec {
    int count = 8;
    std::vector<double> speed;  ///< Relative speed of each worker. If empty, all speeds are 1.
    /// On the live clock, the minimum interval between the starts of a worker's steps. On the simulated clock, the mean
    /// duration of a step.
    double stepMs = 0.0;
    bool measureStep = false;        ///< Simulated clock: measure stepMs when the run starts.
    double stepJitter = 0.0;         ///< Simulated clock: σ of the log-normal step durations.
    std::vector<std::string> names;  ///< If empty, the workers are named "0", "1", …
    Groups groups;                   ///< Maps a group name to worker indices. May be empty.
};

/// The communication protocol and its parameters (`protocol`).
struct ProtocolSpec {
    std::string id = "gosgd";
    /// Timeout for waiting on other nodes; 0 waits forever. If unset, the protocol's default applies.
    std::optional<double> timeoutS;
    /// For example {"probability", 0.02}. A resolved scenario has all of the protocol's parameters.
    std::map<std::string, double> parameters;
};

/// Settings that a race changes for individual protocols, as protocol → key → value. The keys are the training keys
/// `learning_rate`, `momentum`, `nesterov` (0 or 1) and `weight_decay`, as well as `timeout_s` and the protocol's own
/// parameters.
using ProtocolOverrides = std::map<std::string, std::map<std::string, double>>;

/// The communication graph and its parameters (`topology`).
struct TopologySpec {
    std::string id = "complete";
    /// For example {"degree", 4}. A resolved scenario has all of the topology's parameters.
    std::map<std::string, double> parameters;
    std::vector<std::pair<int, int>> edges;  ///< For the topology "edges": directed edges as {sender, receiver}.
};

/// A switch to another topology at a given time of the run.
struct TopologyChange {
    double atS = 0.0;
    TopologySpec topology;
};

/// Network and speed measurements from a real site, as the lines of CSV tables including the header line. An empty
/// vector means that the table is not given.
struct TraceSpec {
    std::vector<std::string> matrix;        ///< network.matrix
    std::vector<std::string> networkTrace;  ///< network.trace
    std::vector<std::string> workerTrace;   ///< workers.trace

    [[nodiscard]] bool isEmpty() const { return matrix.empty() && networkTrace.empty() && workerTrace.empty(); }
};

/// The modeled network between the nodes (`network`).
struct NetworkSpec {
    double latencyMs = 0.0;
    /// The scale j of the extra delay |N(0, j²)|, which has mean 0.80 j and standard deviation 0.60 j.
    double jitterMs = 0.0;
    double bandwidthMbps = 0.0;  ///< Of each node's uplink and downlink, in 10^6 bit/s; 0 is unlimited.
    double loss = 0.0;           ///< Probability that a message is lost.
    Delivery delivery = Delivery::protocolDefault;
    /// Applies to all parameters in transit. Sum-weights are not compressed.
    Compression compression = Compression::none;
    double serverMs = 0.0;  ///< Time that a server needs to handle one message.
};

/// An injected fault: an entry of the scenario's fault schedule, or a command given during the run. For a command,
/// `atS` is the time at which it took effect.
struct Fault {
    double atS = 0.0;
    FaultKind kind = FaultKind::crash;
    std::optional<double> forS;  ///< Duration after which the fault ends automatically.
    /// The affected workers, for crash, rejoin, slow, corrupt, probability (empty means all) and link (all their
    /// links).
    std::vector<int> workers;
    int from = -2;  ///< For `link`: the single direction from → to. -2 means not set.
    int to = -2;
    /// For `partition`: the sets of workers that stay connected. Unlisted workers form one more set.
    std::vector<std::vector<int>> groups;
    double factor = 1.0;              ///< For `slow`: the slowdown factor; 1 restores normal speed.
    std::optional<double> latencyMs;  ///< For `link` and `network`: only the values that are set are changed.
    std::optional<double> jitterMs;
    std::optional<double> bandwidthMbps;
    std::optional<double> loss;
    double probability = 0.0;  ///< For `probability`: the new exchange probability.
    CorruptMode mode = CorruptMode::nan;

    bool operator==(const Fault&) const = default;
};

/// A caption that is displayed at a given time while a run is presented to an audience.
struct Scene {
    double atS = 0.0;
    double forS = 6.0;                            ///< Display duration. The next scene ends it earlier.
    std::map<std::string, std::string> sentence;  ///< The text, keyed by language ("en", "ja").
};

/// Stop conditions. The run ends when the first one is met; a value of 0 disables a condition.
struct StopSpec {
    double epochs = 0.0;
    double seconds = 0.0;         ///< On the run's clock, excluding pauses.
    std::uint64_t steps = 0;      ///< Summed over all workers.
    double targetAccuracy = 0.0;  ///< From 0 to 1. It must be confirmed by the next evaluation.
};

/// How often and on how many test images the models are evaluated (`evaluation`).
struct EvaluationSpec {
    double everyS = 2.0;
    int samples = 0;           ///< Number of test images for the output model; 0 uses all.
    int workerSamples = 1000;  ///< Number of test images for each worker's local model.
    double goal = 0.8;         ///< Target accuracy (0 to 1) that is plotted and timed but does not stop the run.
    Metric metric = Metric::accuracy;  ///< The metric used for target accuracies and races.
};

/// Settings of a distributed run on several PCs (`nodes`).
struct NodesSpec {
    /// Maps a PC to its workers and possibly kServerNode. If empty, they are distributed over the PCs present at the
    /// start.
    Groups hosts;
    int minPeers = 0;  ///< Number of PCs required at the start; 0 requires all of `hosts`.
    double heartbeatMs = 500.0;
    double silentS = 2.0;      ///< Nothing is sent to a PC that has been silent for this long.
    double deadAfterS = 30.0;  ///< After this long a silent PC is considered dead, although it may still rejoin.
    int inboxModels = 2;       ///< Number of large models that a PC accepts concurrently.
    Evaluator evaluation = Evaluator::observer;  ///< With `local`, no model is sent to an observer.

    bool operator==(const NodesSpec&) const = default;
};

/// The complete definition of a run. The fields mirror the keys of the JSON document.
struct Scenario {
    std::string name = "untitled";
    std::uint64_t seed = 1;
    Workload workload = Workload::training;
    int dimension = 60;  ///< For averaging and random-walk: length of each worker's vector.
    /// For averaging: the pattern of the workers' initial values (see startValues()).
    StartPattern start = StartPattern::random;
    std::vector<double> startValues;  ///< Explicit initial values, one per worker. If empty, `start` applies.
    DatasetSpec dataset;
    ModelSpec model;
    TrainingSpec training;
    WorkersSpec workers;
    ProtocolSpec protocol;
    ProtocolOverrides protocolOverrides;  ///< Used only by races.
    TopologySpec topology;
    std::vector<TopologyChange> topologyChanges;  ///< In chronological order.
    NetworkSpec network;
    TraceSpec traces;
    std::vector<Fault> faults;  ///< The fault schedule.
    std::vector<Scene> scenes;  ///< Captions in chronological order. They do not affect the run.
    Clock clock = Clock::live;
    NodesSpec nodes;  ///< Used only with the distributed clock.
    StopSpec stop;
    double recordingEveryS = 0.5;
    /// Also write the diagnostics: instruments.csv, layers.csv, pairs.csv and paths.csv.
    bool recordInstruments = false;
    /// Also write timeline.csv, which records when each worker computed, waited and sent.
    bool recordTimeline = false;
    EvaluationSpec evaluation;
    double checkpointEveryS = 30.0;            ///< In real time; 0 writes a checkpoint only when the run ends.
    std::map<std::string, std::string> title;  ///< Display name, keyed by language ("en", "ja"). Defaults to `name`.
    std::map<std::string, std::string> description;  ///< What the scenario demonstrates, keyed by language.

    /// Returns the group index of every worker (-1 for a worker in no group), or an empty vector if there are no
    /// groups.
    [[nodiscard]] std::vector<int> groupOfWorker() const;
    /// Returns how many of `topologyChanges` have taken effect at \p timeS.
    [[nodiscard]] std::size_t topologyChangeCountAt(double timeS) const;
    /// Returns the worker's name, its index if it has no name, or "server" for kServerNode.
    [[nodiscard]] std::string workerName(int worker) const;
    /// Returns the test accuracy (0 to 1) for which the time to target is measured: stop.target_accuracy if it is set,
    /// otherwise evaluation.goal. 0 means that there is no target.
    [[nodiscard]] double effectiveTargetAccuracy() const
    {
        return stop.targetAccuracy > 0.0 ? stop.targetAccuracy : evaluation.goal;
    }
};

/// Parses and validates a scenario and fills in all defaults. The result is called a resolved scenario.
/// Unknown keys, wrong types and out-of-range values yield an error that states the key path, the value and what is
/// allowed.
/// \param json  UTF-8 text of at most 1 MiB.
Result<Scenario> parseScenario(std::string_view json);

/// Like the other overload, but first applies overrides of the form "a.b=value" (`--set`) to the document. A value that
/// is not JSON is taken as a string.
/// \param folder  The directory of the CSV trace files that the document names. Files named in overrides are relative
/// to the current directory. If \p folder is empty, no file is read.
Result<Scenario> parseScenario(std::string_view json, const std::vector<std::string>& overrides,
                               const std::string& folder = {});

/// Validates a scenario that was built in memory with the same rules as parseScenario(), and returns it resolved.
Result<Scenario> checkScenario(const Scenario& scenario);

/// Serializes a resolved scenario as indented JSON. parseScenario() reads it back unchanged.
std::string toJson(const Scenario& scenario);

/// Returns the name of \p clock as it is written in the key `clock`.
std::string clockName(Clock clock);

/// The description of one scenario key, for forms and help pages.
struct FieldInfo {
    enum class Type { integer, number, boolean, choice, text };
    std::string path;  ///< For example "training.batch".
    Type type = Type::number;
    double minimum = 0.0;
    double maximum = 0.0;
    std::string unit;                  ///< For example "ms" or "Mbit/s". May be empty.
    std::vector<std::string> choices;  ///< The allowed values of a choice key, as they are spelled in JSON.
    std::string label;                 ///< Translatable (GOSSIP_TEXT).
    std::string help;                  ///< One or two translatable sentences (GOSSIP_TEXT).
};

/// Returns all scalar keys of a scenario in document order. Protocol parameters are described in ProtocolInfo instead.
const std::vector<FieldInfo>& scenarioFields();

/// Returns the value of a scalar key as JSON text, such as `0.1`, `"iid"` or `true`.
std::string fieldValue(const Scenario& scenario, std::string_view path);
/// Sets a key from JSON text, adjusts the keys that depend on it and validates the result. On error, \p scenario is
/// unchanged.
Result<void> setFieldValue(Scenario& scenario, std::string_view path, std::string_view jsonValue);

}  // namespace gossip
