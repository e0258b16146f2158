// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/learning/model_files/layers_format.h"
#include "engine/learning/nn/model_catalog.h"
#include "engine/run/scenario/keys/compound_values.h"
#include "engine/run/scenario/keys/keys.h"

namespace gossip::scenario {

namespace {

constexpr int kSchemaVersion = 1;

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

Key labelNoiseKey()
{
    const std::string path = "dataset.label_noise";
    Key key = valueKey(
        path, {0, 1},
        {GOSSIP_TEXT("Label noise"),
         GOSSIP_TEXT("Fraction of training samples whose label is replaced with a random wrong class. To set it per "
                     "worker, use indices starting from 0: {\"3\": 0.4}.")},
        [](auto& s) -> auto& { return s.dataset.labelNoise; });
    key.write = [](const Scenario& s) { return writeLabelNoise(s.dataset); };
    key.read = [path](const Json& json, Scenario& s) { return readLabelNoise(json, path, s.dataset); };
    return key;
}

void addPartitionKeys(Keys& keys)
{
    keys.push_back(enumKey(
        "dataset.partition.kind",
        {GOSSIP_TEXT("Data distribution"),
         GOSSIP_TEXT(
             "How the training data is distributed across workers. IID gives every worker the same mix of classes; "
             "non-IID gives each worker mostly or only some classes. With sites, each site keeps its own data.")},
        [](auto& s) -> auto& { return s.dataset.partition.kind; }));
    keys.push_back(valueKey(
        "dataset.partition.alpha", {0.001, 1e6},
        {GOSSIP_TEXT("Skew (Dirichlet α)"),
         GOSSIP_TEXT("Concentration of the Dirichlet distribution. Smaller values are more "
                     "skewed: 10 is nearly IID and 0.1 is strongly non-IID.")},
        [](auto& s) -> auto& { return s.dataset.partition.alpha; }));
    keys.push_back(valueKey(
        "dataset.partition.shards_per_worker", {1, 1000},
        {GOSSIP_TEXT("Shards per worker"),
         GOSSIP_TEXT("The samples are sorted by class and cut into shards, and each worker gets this many shards.")},
        [](auto& s) -> auto& { return s.dataset.partition.shardsPerWorker; }));
    keys.push_back(valueKey(
        "dataset.partition.labels_per_worker", {1, 1000},
        {GOSSIP_TEXT("Classes per worker"), GOSSIP_TEXT("Number of classes in each worker's training data.")},
        [](auto& s) -> auto& { return s.dataset.partition.labelsPerWorker; }));
    keys.push_back(valueKey(
        "dataset.partition.exponent", {0, 10},
        {GOSSIP_TEXT("Quantity skew"), GOSSIP_TEXT("Power-law exponent: the share of worker k is proportional to 1 / "
                                                   "(k + 1) raised to this power. 0 gives equal shares.")},
        [](auto& s) -> auto& { return s.dataset.partition.exponent; }));
    const Key classes = formatKey(
        "dataset.partition.classes", groupsFormat(indicesFormat(kMaxLabel)),
        [](auto& s) -> auto& { return s.dataset.partition.classes; });
    keys.push_back(asOneLineKey(classes, FieldInfo::Entry::groups,
                                {GOSSIP_TEXT("Classes per site"),
                                 GOSSIP_TEXT("The classes at each site, numbered from 0. Example: A: 0-4; B: 5-9.")}));
}

/// Creates the key `workload_options.start`, whose value is a named pattern or a list with one number per worker.
Key startValuesKey()
{
    const std::string path = "workload_options.start";
    Key key = enumKey(
        path,
        {GOSSIP_TEXT("Initial values"),
         GOSSIP_TEXT("Initial values for averaging: random, spike (the first worker has 100 and all others 0), camps "
                     "(two clusters, at 0 and 100) or ramp (evenly spaced from 0 to 100). A scenario file can also "
                     "list one value per worker.")},
        [](auto& s) -> auto& { return s.start; });
    key.write = [pattern = key.write](const Scenario& s) {
        return s.startValues.empty() ? pattern(s) : Json(s.startValues);
    };
    key.read = [path, pattern = key.read](const Json& json, Scenario& s) -> Result<void> {
        s.startValues.clear();
        if (!json.is_array() || json.empty()) {
            return pattern(json, s);
        }
        const auto values = listOf(numberIn<double>(-kMaxStartValue, kMaxStartValue), kMaxWorkers).read(json, path);
        GOSSIP_TRY(values);
        s.startValues = *values;
        return {};
    };
    return key;
}

}  // namespace

void addRunKeys(Keys& keys)
{
    const Key version = compoundKey(
        "schema_version", [](const Scenario&) { return Json(kSchemaVersion); },
        [](const Json& json, Scenario&) -> Result<void> {
            GOSSIP_TRY(readInteger(json, "schema_version", kSchemaVersion, kSchemaVersion));
            return {};
        });
    keys.push_back(asScalarKey(
        version, FieldInfo::Type::integer, {kSchemaVersion, kSchemaVersion},
        {GOSSIP_TEXT("Format version"), GOSSIP_TEXT("Version of the scenario format. This program reads version 1.")}));

    const Key name = formatKey(
        "name", textOf(1, 100).checkedBy(requireFolderName), [](auto& s) -> auto& { return s.name; });
    keys.push_back(asScalarKey(
        name, FieldInfo::Type::text, {1, 100},
        {GOSSIP_TEXT("Name"), GOSSIP_TEXT("Short name of the scenario, also used to name the run folder.")}));
    keys.push_back(formatKey(
        "title", textsFormat(200, LineMode::singleLine).omittedIfEmpty(), [](auto& s) -> auto& { return s.title; }));
    keys.push_back(formatKey(
        "description", textsFormat(2000, LineMode::multiLine).omittedIfEmpty(),
        [](auto& s) -> auto& { return s.description; }));
    keys.push_back(valueKey(
        "seed", {0, kMaxSafeInteger},
        {GOSSIP_TEXT("Seed"),
         GOSSIP_TEXT("Random seed. The same seed gives the same initial model, data distribution and mini-batches.")},
        [](auto& s) -> auto& { return s.seed; }));
    keys.push_back(enumKey(
        "workload",
        {GOSSIP_TEXT("Workload"),
         GOSSIP_TEXT("What the workers compute: model training, averaging (each worker holds a vector and only "
                     "exchanges it) or a random walk (averaging with random noise added at every step).")},
        [](auto& s) -> auto& { return s.workload; }));
    keys.push_back(valueKey(
        "workload_options.dimension", {1, 1e6},
        {GOSSIP_TEXT("Vector dimension"),
         GOSSIP_TEXT("Length of each worker's vector in the averaging and random-walk workloads.")},
        [](auto& s) -> auto& { return s.dimension; }));
    keys.push_back(startValuesKey());
}

void addDatasetKeys(Keys& keys)
{
    keys.push_back(textKey(
        "dataset.id", {1, 100}, {GOSSIP_TEXT("Dataset"), GOSSIP_TEXT("The dataset that the workers train on.")},
        [](auto& s) -> auto& { return s.dataset.id; }));
    keys.push_back(asFilePathKey(textKey(
        "dataset.path", {0, 4096},
        {GOSSIP_TEXT("Your data"),
         GOSSIP_TEXT("Path to your data, relative to the scenario file: a folder or archive (zip, tar) with one "
                     "subfolder of images per class, an image list or table (CSV, .xlsx), or dataset files (IDX, "
                     "CIFAR-10). Leave it empty to use the built-in dataset.")},
        [](auto& s) -> auto& { return s.dataset.path; })));
    keys.push_back(valueKey(
        "dataset.train_limit", {0, 1e8},
        {GOSSIP_TEXT("Training sample limit"), GOSSIP_TEXT("Maximum number of training samples to use. 0 uses all.")},
        [](auto& s) -> auto& { return s.dataset.trainLimit; }));
    keys.push_back(valueKey(
        "dataset.test_limit", {0, 1e8},
        {GOSSIP_TEXT("Test sample limit"), GOSSIP_TEXT("Maximum number of test samples to use. 0 uses all.")},
        [](auto& s) -> auto& { return s.dataset.testLimit; }));
    addPartitionKeys(keys);
    keys.push_back(labelNoiseKey());
    addImportKeys(keys);
}

void addModelKeys(Keys& keys)
{
    Key id = stringChoiceKey(
        "model.id", idsOf(models()), {GOSSIP_TEXT("Model"), GOSSIP_TEXT("The neural network that each worker trains.")},
        [](const Scenario& s) { return s.model.id; },
        [](Scenario& s, const std::string& choice) {
            s.model.id = choice;
            s.model.layers.clear();
        });
    id.write = [](const Scenario& s) { return s.model.layers.empty() ? Json(s.model.id) : omitted(); };
    keys.push_back(id);
    keys.push_back(compoundKey(
        "model.layers", [](const Scenario& s) { return layersFormat().write(s.model.layers); },
        [](const Json& json, Scenario& s) -> Result<void> {
            const Result<std::vector<LayerSpec>> layers = layersFormat().read(json, "model.layers");
            GOSSIP_TRY(layers);
            s.model.id.clear();
            s.model.layers = *layers;
            return {};
        }));
    Key backbone = textKey(
        "model.backbone", {0, 4096},
        {GOSSIP_TEXT("Pretrained backbone"),
         GOSSIP_TEXT(
             "A frozen network that turns each image into features: resnet18, or the path of a safetensors file "
             "with a ResNet-18. The workers then train and exchange only the model on top of it, the head.")},
        [](auto& s) -> auto& { return s.model.backbone; });
    backbone.write = [](const Scenario& s) { return s.model.backbone.empty() ? omitted() : Json(s.model.backbone); };
    keys.push_back(backbone);
    keys.push_back(asFilePathKey(textKey(
        "model.init", {0, 4096},
        {GOSSIP_TEXT("Initial weights"),
         GOSSIP_TEXT(
             "The weights that all workers start with: a run folder, an exported model (.onnx) or a safetensors "
             "file, relative to the scenario file. The layers must be the same. Leave it empty to start with "
             "random weights.")},
        [](auto& s) -> auto& { return s.model.init; })));
}

}  // namespace gossip::scenario
