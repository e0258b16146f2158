// SPDX-License-Identifier: GPL-3.0-or-later
// A part of the key table: the general keys, and those of the dataset and the model.
#include "engine/core/text/ascii.h"
#include "engine/core/text/utf8.h"
#include "engine/learning/model_files/layers_format.h"
#include "engine/learning/nn/model_catalog.h"
#include "engine/scenario/keys/compound_values.h"
#include "engine/scenario/keys/rows.h"
#include "engine/scenario/migrations.h"
#include "engine/scenario/model_label.h"
#include "engine/scenario/scenario_validation.h"

#include <algorithm>
#include <charconv>

namespace gossip::scenario {

namespace {

constexpr int kMaxLabel = 65534;  // Labels are stored in 16 bits.
constexpr const char* kOtherWorkersKey = "others";

using TextsByLanguage = std::map<std::string, std::string>;

Result<void> readSchemaVersion(const Json& json, const std::string& path, Scenario&)
{
    GOSSIP_TRY(readInteger(json, path, 1, kSchemaVersion));
    return {};
}

/// The scenario's name is used for the run directory.
Result<void> requireFolderName(const std::string& name, const std::string&)
{
    if (name.front() == '.' || name.find_first_of("/\\") != std::string::npos) {
        return error(
            GOSSIP_TEXT("name: %1 cannot be used as a folder name; it must not contain / or \\ or begin with a dot"),
            {formatForError(name)});
    }
    return {};
}

Result<void> requireLanguageCodes(const TextsByLanguage& texts, const std::string& path)
{
    const auto isCodeCharacter = [](char c) { return isAsciiLower(c) || c == '-'; };
    for (const auto& [language, text] : texts) {
        if (language.size() < 2 || language.size() > 8 || !std::ranges::all_of(language, isCodeCharacter)) {
            return unknownKey(pathTo(path, language), language, {"en", "ja"});
        }
    }
    return {};
}

/// Translations of one text are written as {"en": "…", "ja": "…"}.
ValueFormat<TextsByLanguage> textsFormat(std::size_t maxLength, LineMode lines)
{
    return mapOf<TextsByLanguage>(textOf(1, maxLength, lines), kMaxNameLength)
        .checkedBy(requireLanguageCodes)
        .omittedIfEmpty();
}

/// The initial values are a named pattern, or a list with one number per worker.
Result<void> readStartValues(const Json& json, const std::string& path, Scenario& s)
{
    constexpr double kMaxMagnitude = 1000.0;
    s.startValues.clear();
    if (!json.is_array() || json.empty()) {
        return store(enumOf<StartPattern>().read(json, path), s.start);
    }
    return store(listOf(numberIn<double>(-kMaxMagnitude, kMaxMagnitude), kMaxWorkers).read(json, path), s.startValues);
}

Json writeStartValues(const Scenario& s)
{
    return s.startValues.empty() ? Json(nameOf(s.start)) : Json(s.startValues);
}

/// Parses a JSON key as a worker or class index. Only canonical decimal notation is accepted (no sign, no leading
/// zeros).
std::optional<int> parseIndexKey(const std::string& key)
{
    int number = -1;
    const auto [end, code] = std::from_chars(key.data(), key.data() + key.size(), number);
    const bool isNumber = code == std::errc() && number >= 0 && std::to_string(number) == key;
    if (!isNumber) {
        return std::nullopt;
    }
    return number;
}

/// Label noise is one fraction for all samples, or an object with fractions per worker: {"3": 0.4, "others": 0.1}.
Result<void> readLabelNoise(const Json& json, const std::string& path, Scenario& s)
{
    DatasetSpec& dataset = s.dataset;
    dataset.labelNoise = 0.0;
    dataset.labelNoiseByWorker.clear();
    if (!json.is_object() || json.empty()) {
        return store(readNumber(json, path, 0.0, 1.0), dataset.labelNoise);
    }
    for (const auto& [key, value] : json.items()) {
        const std::optional<int> worker = parseIndexKey(key);
        if (!worker && key != kOtherWorkersKey) {
            return error(GOSSIP_TEXT("%1: %2 is not a worker index; use a number starting from 0, or \"others\""),
                         {path, formatForError(Json(truncateForDisplay(key, 100)))});
        }
        GOSSIP_TRY_ASSIGN(const double share, readNumber(value, pathTo(path, key), 0.0, 1.0));
        if (worker) {
            dataset.labelNoiseByWorker[*worker] = share;
        } else {
            dataset.labelNoise = share;
        }
    }
    return {};
}

Json writeLabelNoise(const Scenario& s)
{
    const DatasetSpec& dataset = s.dataset;
    if (dataset.labelNoiseByWorker.empty()) {
        return Json(dataset.labelNoise);
    }
    Json json = Json::object();
    for (const auto& [worker, share] : dataset.labelNoiseByWorker) {
        json[std::to_string(worker)] = share;
    }
    if (dataset.labelNoise > 0.0) {
        json[kOtherWorkersKey] = dataset.labelNoise;
    }
    return json;
}

Result<void> readModelLayers(const Json& json, const std::string& path, Scenario& s)
{
    s.model.id.clear();
    return store(layersFormat().read(json, path), s.model.layers);
}

void adaptStopToWorkload(Scenario& s, const Scenario& before)
{
    if (s.workload != before.workload) {
        s.stop = defaultStop(s.workload);
    }
}

/// Only points in a plane have regions.
void adaptPartitionToData(Scenario& s, const Scenario&)
{
    if (s.dataset.partition.kind == PartitionKind::regions && !s.dataset.isPoints()) {
        s.dataset.partition.kind = PartitionKind::iid;
    }
}

/// A drawn point is written as [x, y, class].
ValueFormat<LabeledPoint> pointFormat()
{
    const auto read = [](const Json& json, const std::string& path) -> Result<LabeledPoint> {
        GOSSIP_TRY_ASSIGN(const std::vector<double> numbers, listOf(numberIn<double>(-1.0, 1.0), 3).read(json, path));
        if (numbers.size() < 3 || (numbers.back() != 0.0 && numbers.back() != 1.0)) {
            return error(GOSSIP_TEXT("%1: a point is written as [x, y, class], and its class is 0 or 1"), {path});
        }
        return LabeledPoint{numbers[0], numbers[1], int(numbers.back())};
    };
    return {read, [](const LabeledPoint& point) { return Json::array({point.x, point.y, point.label}); }};
}

std::string backboneChoiceLabel(const std::string& backbone)
{
    return backbone.empty() ? GOSSIP_TEXT("none (from scratch)") : backboneLabel(backbone);
}

void addPartitionKeys(const Rows& rows)
{
    rows.choice("dataset.partition.kind", GOSSIP_MEMBER(dataset.partition.kind))
        .texts(
            GOSSIP_TEXT("Data distribution"),
            GOSSIP_TEXT(
                "How the training data is distributed across workers. IID gives every worker the same mix of classes; "
                "non-IID gives each worker mostly or only some classes. With sites, each site keeps its own data."))
        .labels({{"iid", GOSSIP_TEXT("IID (uniform)")},
                 {"dirichlet", GOSSIP_TEXT("non-IID (Dirichlet)")},
                 {"shards", GOSSIP_TEXT("non-IID (shards)")},
                 {"labels", GOSSIP_TEXT("non-IID (few classes each)")},
                 {"quantity", GOSSIP_TEXT("quantity skew")},
                 {"groups", GOSSIP_TEXT("classes by site")},
                 {"sites", GOSSIP_TEXT("by site of origin")},
                 {"regions", GOSSIP_TEXT("by region (playground)")}})
        .reported(Reported::always);
    rows.number("dataset.partition.alpha", GOSSIP_MEMBER(dataset.partition.alpha), 0.001, 1e6)
        .texts(GOSSIP_TEXT("Skew (Dirichlet α)"),
               GOSSIP_TEXT("Concentration of the Dirichlet distribution. Smaller values are more skewed: 10 is nearly "
                           "IID and 0.1 is strongly non-IID."))
        .onlyIf(keyIs("dataset.partition.kind", {"dirichlet"}));
    rows.number("dataset.partition.shards_per_worker", GOSSIP_MEMBER(dataset.partition.shardsPerWorker), 1, 1000)
        .texts(
            GOSSIP_TEXT("Shards per worker"),
            GOSSIP_TEXT("The samples are sorted by class and cut into shards, and each worker gets this many shards."))
        .onlyIf(keyIs("dataset.partition.kind", {"shards"}));
    rows.number("dataset.partition.labels_per_worker", GOSSIP_MEMBER(dataset.partition.labelsPerWorker), 1, 1000)
        .texts(GOSSIP_TEXT("Classes per worker"),
               GOSSIP_TEXT("Number of classes in each worker's training data. Workers get more if a class would "
                           "otherwise be left out."))
        .onlyIf(keyIs("dataset.partition.kind", {"labels"}));
    rows.number("dataset.partition.exponent", GOSSIP_MEMBER(dataset.partition.exponent), 0, 10)
        .texts(GOSSIP_TEXT("Quantity skew"), GOSSIP_TEXT("Power-law exponent: the share of worker k is proportional to "
                                                         "1 / (k + 1) raised to this power. 0 gives equal shares."))
        .onlyIf(keyIs("dataset.partition.kind", {"quantity"}));
    rows.value("dataset.partition.classes", GOSSIP_MEMBER(dataset.partition.classes),
               groupsFormat(indicesFormat(kMaxLabel)))
        .texts(GOSSIP_TEXT("Classes per site"),
               GOSSIP_TEXT("The classes at each site, numbered from 0. Example: A: 0-4; B: 5-9."))
        .enteredAs(Entry::groups)
        .onlyIf(keyIs("dataset.partition.kind", {"groups"}));
}

void addSurfaceKeys(const Rows& rows)
{
    rows.number("dataset.surface.count", GOSSIP_MEMBER(dataset.surface.count), 100, 100000)
        .texts(GOSSIP_TEXT("Surface: images"),
               GOSSIP_TEXT(
                   "Number of images generated for the synthetic surface dataset. One fifth is used for testing."));
    rows.number("dataset.surface.plants", GOSSIP_MEMBER(dataset.surface.sites), 1, 3)
        .texts(
            GOSSIP_TEXT("Surface: sites"),
            GOSSIP_TEXT(
                "Number of sites in the surface dataset. Each has its own lighting and mostly its own defect types."));
    rows.number("dataset.surface.noise", GOSSIP_MEMBER(dataset.surface.noise), 0, 0.5)
        .texts(GOSSIP_TEXT("Surface: camera noise"),
               GOSSIP_TEXT(
                   "Standard deviation of the camera noise in the surface dataset, as a fraction of full brightness."));
    rows.number("dataset.surface.imbalance", GOSSIP_MEMBER(dataset.surface.imbalance), 0.1, 1000)
        .texts(GOSSIP_TEXT("Surface: good parts per defect"),
               GOSSIP_TEXT("Number of good images per defective image in the surface dataset."));
}

void addPointsKeys(const Rows& rows)
{
    rows.choice("dataset.points.shape", GOSSIP_MEMBER(dataset.points.shape))
        .texts(GOSSIP_TEXT("Points"), GOSSIP_TEXT("The pattern of the playground’s points."))
        .labels({{"spiral", GOSSIP_TEXT("spiral")},
                 {"rings", GOSSIP_TEXT("rings")},
                 {"clusters", GOSSIP_TEXT("clusters")},
                 {"drawn", GOSSIP_TEXT("drawn")}})
        .reported(Reported::always);
    rows.value("dataset.points.drawn", GOSSIP_MEMBER(dataset.points.drawn),
               listOf(pointFormat(), kMaxDrawnPoints).omittedIfEmpty())
        .onlyIf(keyIs("dataset.points.shape", {"drawn"}));
}

}  // namespace

void addGeneralKeys(const Rows& rows)
{
    rows.custom("schema_version", readSchemaVersion, [](const Scenario&) { return Json(kSchemaVersion); })
        .takes(Type::integer, kSchemaVersion, kSchemaVersion)
        .texts(GOSSIP_TEXT("Format version"),
               GOSSIP_TEXT("Version of the scenario format. This program writes version 2, and also reads version 1."))
        .reported(Reported::never);
    rows.value("name", GOSSIP_MEMBER(name), textOf(1, kMaxNameLength).checkedBy(requireFolderName))
        .takes(Type::text, 1, kMaxNameLength)
        .texts(GOSSIP_TEXT("Name"), GOSSIP_TEXT("Short name of the scenario, also used to name the run folder."))
        .reported(Reported::never);
    rows.value("title", GOSSIP_MEMBER(title), textsFormat(200, LineMode::singleLine));
    rows.value("description", GOSSIP_MEMBER(description), textsFormat(2000, LineMode::multiLine));
    rows.number("seed", GOSSIP_MEMBER(seed), 0, kMaxSafeInteger)
        .texts(
            GOSSIP_TEXT("Seed"),
            GOSSIP_TEXT("Random seed. The same seed gives the same initial model, data distribution and mini-batches."))
        .reported(Reported::always);
    rows.choice("workload", GOSSIP_MEMBER(workload))
        .texts(GOSSIP_TEXT("Workload"),
               GOSSIP_TEXT("What the workers compute: model training, averaging (each worker holds a vector and only "
                           "exchanges it) or a random walk (averaging with random noise added at every step)."))
        .labels({{"training", GOSSIP_TEXT("model training")},
                 {"averaging", GOSSIP_TEXT("averaging (no data)")},
                 {"random-walk", GOSSIP_TEXT("random walk (no data)")}})
        .followedBy(adaptStopToWorkload);
    rows.number("workload_options.dimension", GOSSIP_MEMBER(dimension), 1, 1e6)
        .texts(GOSSIP_TEXT("Vector dimension"),
               GOSSIP_TEXT("Length of each worker's vector in the averaging and random-walk workloads."))
        .onlyIf(keyIs("workload", {"averaging", "random-walk"}));
    rows.custom("workload_options.start", readStartValues, writeStartValues)
        .takes(allEnumNames<StartPattern>())
        .texts(GOSSIP_TEXT("Initial values"),
               GOSSIP_TEXT("Initial values for averaging: random, a spike (the first worker has 100 and all others 0), "
                           "two clusters (at 0 and 100) or a ramp (evenly spaced from 0 to 100). A scenario file can "
                           "also list one value per worker."))
        .labels({{"random", GOSSIP_TEXT("random")},
                 {"spike", GOSSIP_TEXT("spike")},
                 {"camps", GOSSIP_TEXT("two clusters")},
                 {"ramp", GOSSIP_TEXT("ramp")}})
        .onlyIf(keyIs("workload", {"averaging"}));
}

void addDatasetKeys(const Rows& rows)
{
    const Requirement isBuiltIn{[](const Scenario& s) { return s.dataset.path.empty(); },
                                {GOSSIP_TEXT("Your own data take the place of a built-in dataset."), {}}};
    rows.text("dataset.id", GOSSIP_MEMBER(dataset.id), 1, 100)
        .texts(GOSSIP_TEXT("Dataset"), GOSSIP_TEXT("The dataset that the workers train on."))
        .onlyIf(isBuiltIn)
        .followedBy(adaptPartitionToData)
        .reported(Reported::always);
    rows.text("dataset.path", GOSSIP_MEMBER(dataset.path), 0, 4096)
        .texts(GOSSIP_TEXT("Your data"),
               GOSSIP_TEXT("Path to your data, relative to the scenario file: a folder or archive (zip, tar) with one "
                           "subfolder of images per class, an image list or table (CSV, .xlsx), or dataset files (IDX, "
                           "CIFAR-10). Leave it empty to use the built-in dataset."))
        .enteredAs(Entry::filePath)
        .followedBy(adaptPartitionToData)
        .reported(Reported::never);
    rows.number("dataset.train_limit", GOSSIP_MEMBER(dataset.trainLimit), 0, 1e8)
        .texts(GOSSIP_TEXT("Training sample limit"),
               GOSSIP_TEXT("Maximum number of training samples to use. 0 uses all."));
    rows.number("dataset.test_limit", GOSSIP_MEMBER(dataset.testLimit), 0, 1e8)
        .texts(GOSSIP_TEXT("Test sample limit"), GOSSIP_TEXT("Maximum number of test samples to use. 0 uses all."));
    addPartitionKeys(rows.onlyIf(dividesData()));
    rows.custom("dataset.label_noise", readLabelNoise, writeLabelNoise)
        .takes(Type::number, 0, 1)
        .texts(GOSSIP_TEXT("Label noise"),
               GOSSIP_TEXT("Fraction of training samples whose label is replaced with a random wrong class. To set it "
                           "per worker, use indices starting from 0: {\"3\": 0.4}."))
        .percent();
    addImportKeys(rows);
    addSurfaceKeys(rows.onlyIf(isBuiltIn).onlyIf(keyIs("dataset.id", {"surface"})));
    addPointsKeys(rows.onlyIf(isBuiltIn).onlyIf(keyIs("dataset.id", {kPointsId})));
}

void addBackboneKeys(const Rows& rows)
{
    const auto lacksBackbone = [](const Scenario& s) { return s.model.backbone.empty(); };
    const Requirement hasBackbone{std::not_fn(lacksBackbone),
                                  {GOSSIP_TEXT("It applies only to a pretrained backbone."), {}}};
    rows.number("model.backbone_blocks", GOSSIP_MEMBER(model.backboneSpec.blocks), 9, 12)
        .texts(GOSSIP_TEXT("Backbone blocks"))
        .onlyIf(hasBackbone)
        .omittedIf(lacksBackbone);
    rows.choice("model.backbone_precision", GOSSIP_MEMBER(model.backboneSpec.precision))
        .texts(GOSSIP_TEXT("Backbone precision"))
        .labels({{"int8", GOSSIP_TEXT("8-bit integers")}, {"float32", GOSSIP_TEXT("32-bit floats")}})
        .onlyIf(hasBackbone)
        .omittedIf(lacksBackbone);
}

void addModelKeys(const Rows& rows)
{
    rows.choice("model.id", GOSSIP_MEMBER(model.id), idsOf(models()))
        .texts(GOSSIP_TEXT("Model"), GOSSIP_TEXT("The neural network that each worker trains."))
        .labels({{"softmax", GOSSIP_TEXT("softmax regression")},
                 {"mlp", GOSSIP_TEXT("MLP (256, 128)")},
                 {"lenet5", GOSSIP_TEXT("LeNet-5")},
                 {"easgd-cnn", GOSSIP_TEXT("EASGD-CNN (7 layers, slower)")},
                 {"small-cnn", GOSSIP_TEXT("small CNN (any image size)")},
                 {kTableModel, GOSSIP_TEXT("piecewise linear (for your tables)")},
                 {kPatchHead, GOSSIP_TEXT("patch head")},
                 {"compact-cnn", GOSSIP_TEXT("compact CNN (for your images)")},
                 {"resnet20", GOSSIP_TEXT("ResNet-20 (slow)")}})
        .omittedIf([](const Scenario& s) { return !s.model.layers.empty(); })
        .reported(Reported::always);
    rows.custom("model.layers", readModelLayers, [](const Scenario& s) { return layersFormat().write(s.model.layers); })
        .texts(GOSSIP_TEXT("Model layers"));
    rows.text("model.backbone", GOSSIP_MEMBER(model.backbone), 0, 4096)
        .texts(
            GOSSIP_TEXT("Pretrained backbone"),
            GOSSIP_TEXT(
                "A frozen network that turns each image into features: dinov2-small, or the path of a safetensors file "
                "with such a model. The workers then train and exchange only the model on top of it, the head."))
        .omittedIf([](const Scenario& s) { return s.model.backbone.empty(); })
        .labelOf = backboneChoiceLabel;
    addBackboneKeys(rows);
    rows.text("model.init", GOSSIP_MEMBER(model.init), 0, 4096)
        .texts(GOSSIP_TEXT("Initial weights"),
               GOSSIP_TEXT("The weights that all workers start with: a run folder, an exported model (.onnx) or a "
                           "safetensors file, relative to the scenario file. The layers must be the same. Leave it "
                           "empty to start with random weights."))
        .enteredAs(Entry::filePath);
}

}  // namespace gossip::scenario
