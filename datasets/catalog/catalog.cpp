// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/catalog/catalog.h"

#include "datasets/builtin/cifar10.h"
#include "datasets/builtin/digits.h"
#include "datasets/builtin/idx_folder.h"
#include "datasets/builtin/points.h"
#include "datasets/builtin/stripes.h"
#include "datasets/builtin/surface.h"
#include "datasets/catalog/load_with_report.h"
#include "datasets/import/data_warnings.h"
#include "datasets/import/user_dataset.h"
#include "datasets/import/validation_holdout.h"
#include "engine/core/platform/process.h"
#include "engine/core/platform/standard_folders.h"
#include "engine/core/spec/data_path.h"
#include "engine/core/text/string_utils.h"
#include "engine/learning/backbone/backbone.h"
#include "engine/study/study_fold.h"

#include <algorithm>
#include <array>
#include <filesystem>
#include <memory>
#include <new>
#include <optional>
#include <system_error>
#include <utility>

namespace gossip::datasets {

namespace fs = std::filesystem;

namespace {

/// Returns the folders searched for datasets: GOSSIPLAB_DATA, then the user's and the system's data folders, which
/// include the location of Debian's packages.
std::vector<fs::path> datasetSearchPaths()
{
    std::vector<fs::path> found;
    if (const std::string own = variableOrDefault("GOSSIPLAB_DATA"); !own.empty()) {
        found.emplace_back(own);
    }
    for (const fs::path& folder : dataFolders()) {
        found.push_back(folder / "gossiplab" / "datasets");
        found.push_back(folder / "datasets");
    }
    found.push_back(fs::path(resourceFolder()) / "datasets");  // The zip and the tarball bring Fashion-MNIST.
    return found;
}

/// Returns the folder, one of datasetSearchPaths(), in which messages ask the user to put datasets.
std::string userDatasetFolder()
{
    return (dataFolders().front() / "gossiplab" / "datasets").string();
}

bool isDirectory(const fs::path& path)
{
    std::error_code unreadable;
    return fs::is_directory(path, unreadable);
}

/// Returns the IDX files in a folder with one of the \p names, if there are any.
std::optional<fs::path> findIdxSet(std::initializer_list<const char*> names)
{
    for (const fs::path& place : datasetSearchPaths()) {
        for (const char* name : names) {
            const std::vector<fs::path> found = findIdxFolders(place / name);
            if (found.size() == 1 && containsIdx(found.front())) {
                return found.front();
            }
        }
    }
    return std::nullopt;
}

/// Looks for the CIFAR-10 files or archive in \p folder, and for the files in its standard subfolder.
std::optional<fs::path> findCifarIn(const fs::path& folder)
{
    if (containsCifar(folder)) {
        return folder;
    }
    if (containsCifar(folder / kCifarFolder)) {
        return folder / kCifarFolder;
    }
    std::error_code unreadable;
    if (fs::is_regular_file(folder / kCifarArchive, unreadable)) {
        return folder / kCifarArchive;
    }
    return std::nullopt;
}

std::optional<fs::path> findCifar()
{
    for (const fs::path& place : datasetSearchPaths()) {
        for (const fs::path& folder : {place, place / "cifar-10"}) {
            if (std::optional<fs::path> found = findCifarIn(folder)) {
                return found;
            }
        }
    }
    return std::nullopt;
}

Result<Dataset> readCifar(const fs::path& place, const DatasetSpec& spec, const LoadProgress& progress)
{
    if (isDirectory(place)) {
        return readCifarFolder(place, spec, progress);
    }
    return readCifarArchive(place.string(), spec, progress);
}

/// Keeps only the first \p limit samples. A limit of 0 keeps all.
void truncateToLimit(LabeledSamples& images, const ImageShape& shape, int limit)
{
    if (limit > 0 && std::size_t(limit) < images.count()) {
        images.labels.resize(std::size_t(limit));
        // Samples have either pixels or values, and may have no groups. The minimum keeps an empty vector empty.
        images.pixels.resize(std::min(images.pixels.size(), std::size_t(limit) * shape.size()));
        images.values.resize(std::min(images.values.size(), std::size_t(limit) * shape.size()));
        images.groups.resize(std::min(images.groups.size(), std::size_t(limit)));
    }
}

DatasetInfo describeFashionMnist(const DatasetSpec&)
{
    DatasetInfo info;
    info.label = GOSSIP_TEXT("Fashion-MNIST (clothing, 10 classes)");
    info.help = GOSSIP_TEXT("70,000 grayscale images of clothing, 28 × 28 pixels, by Zalando Research. A standard "
                            "benchmark for image classification.");
    info.classNames = {GOSSIP_TEXT("T-shirt/top"), GOSSIP_TEXT("Trouser"), GOSSIP_TEXT("Pullover"),
                       GOSSIP_TEXT("Dress"),       GOSSIP_TEXT("Coat"),    GOSSIP_TEXT("Sandal"),
                       GOSSIP_TEXT("Shirt"),       GOSSIP_TEXT("Sneaker"), GOSSIP_TEXT("Bag"),
                       GOSSIP_TEXT("Ankle boot")};
    info.trainCount = 60000;
    info.testCount = 10000;
    info.shape = {1, 28, 28};
    info.available = findIdxSet({"fashion-mnist"}).has_value();
    info.installHint.text =
        GOSSIP_TEXT("Install the package dataset-fashion-mnist (Debian, Ubuntu), or put the four IDX files into the "
                    "folder fashion-mnist under the path in the environment variable GOSSIPLAB_DATA.");
    return info;
}

DatasetInfo describeCifar10(const DatasetSpec&)
{
    DatasetInfo info;
    info.label = GOSSIP_TEXT("CIFAR-10 (animals and vehicles, 10 classes)");
    info.help = GOSSIP_TEXT("60,000 color photographs of animals and vehicles, 32 × 32 pixels, by A. Krizhevsky. "
                            "Harder than Fashion-MNIST; suited to the model easgd-cnn.");
    info.classNames = cifarClassNames();
    info.trainCount = 50000;
    info.testCount = 10000;
    info.shape = kCifarShape;
    info.available = findCifar().has_value();
    info.installHint = {GOSSIP_TEXT("Put cifar-10-binary.tar.gz (the binary version from the CIFAR website) or the "
                                    "unpacked folder cifar-10-batches-bin into %1."),
                        {userDatasetFolder()}};
    return info;
}

DatasetInfo describeStripes(const DatasetSpec&)
{
    DatasetInfo info;
    info.label = GOSSIP_TEXT("Stripes (generated, 4 classes)");
    info.help = GOSSIP_TEXT("2,500 small noisy images of stripes in four directions, generated by the program. Needs "
                            "no files and trains in seconds.");
    info.classNames = stripesClassNames();
    info.trainCount = kStripesTrainCount;
    info.testCount = kStripesTestCount;
    info.shape = kStripesShape;
    info.available = true;
    return info;
}

DatasetInfo describeMnist(const DatasetSpec&)
{
    DatasetInfo info;
    info.label = GOSSIP_TEXT("MNIST (handwritten digits, 10 classes)");
    info.help = GOSSIP_TEXT("70,000 grayscale images of handwritten digits, 28 × 28 pixels, by Y. LeCun, C. Cortes and "
                            "C. Burges. Easier than Fashion-MNIST.");
    info.classNames = digitsClassNames();
    info.trainCount = 60000;
    info.testCount = 10000;
    info.shape = {1, 28, 28};
    info.available = findIdxSet({"mnist", "MNIST"}).has_value();
    info.installHint = {GOSSIP_TEXT("Put the four IDX files of MNIST into the folder mnist of %1."),
                        {userDatasetFolder()}};
    return info;
}

DatasetInfo describeDigits(const DatasetSpec&)
{
    DatasetInfo info;
    info.label = GOSSIP_TEXT("Digits (handwritten, 10 classes)");
    info.help = GOSSIP_TEXT("1,797 small handwritten digits, 8 × 8 pixels, by E. Alpaydin and C. Kaynak (UCI). Built "
                            "in; trains in seconds.");
    info.classNames = digitsClassNames();
    info.trainCount = kDigitsTrainCount;
    info.testCount = kDigitsTestCount;
    info.shape = kDigitsShape;
    info.available = true;
    return info;
}

DatasetInfo describeSurface(const DatasetSpec& spec)
{
    DatasetInfo info;
    info.label = GOSSIP_TEXT("Surface inspection (synthetic, 5 classes)");
    info.help = GOSSIP_TEXT("Synthetic images of brushed metal from the cameras of three factories, 64 × 64 pixels: "
                            "good parts, scratches, dents, stains and pits. Needs no files.");
    info.classNames = surfaceClassNames();
    info.trainCount = surfaceTrainCount(spec.surface);
    info.testCount = spec.surface.count - info.trainCount;
    info.shape = kSurfaceShape;
    info.available = true;
    return info;
}

DatasetInfo describePoints(const DatasetSpec&)
{
    DatasetInfo info;
    info.label = GOSSIP_TEXT("Points in a plane (playground, 2 classes)");
    info.help = GOSSIP_TEXT("A spiral, rings, clusters or your own drawing. The Lab shows what each worker’s model "
                            "answers everywhere in the plane.");
    info.classNames = pointsClassNames();
    info.trainCount = kPointsTrainCount;
    info.testCount = kPointsTestCount;
    info.shape = kPointsShape;
    info.available = true;
    return info;
}

Result<Dataset> loadFashionMnist(const DatasetSpec& spec, const LoadProgress& progress)
{
    const std::optional<fs::path> folder = findIdxSet({"fashion-mnist"});
    if (!folder) {
        return error(GOSSIP_TEXT("The files of Fashion-MNIST were not found. Install the package dataset-fashion-mnist "
                                 "(Debian, Ubuntu), or put the four IDX files into the folder fashion-mnist under the "
                                 "path in the environment variable GOSSIPLAB_DATA."));
    }
    return readIdxFolder(*folder, spec, describeFashionMnist(DatasetSpec()).classNames, progress);
}

Result<Dataset> loadCifar10(const DatasetSpec& spec, const LoadProgress& progress)
{
    const std::optional<fs::path> place = findCifar();
    if (!place) {
        return error(GOSSIP_TEXT("CIFAR-10 was not found. Put cifar-10-binary.tar.gz or the folder "
                                 "cifar-10-batches-bin into %1, or set dataset.path to its location."),
                     {userDatasetFolder()});
    }
    return readCifar(*place, spec, progress);
}

Result<Dataset> loadMnist(const DatasetSpec& spec, const LoadProgress& progress)
{
    const std::optional<fs::path> folder = findIdxSet({"mnist", "MNIST"});
    if (!folder) {
        return error(GOSSIP_TEXT("MNIST was not found. Put its four IDX files into the folder mnist of %1, or set "
                                 "dataset.path to their location."),
                     {userDatasetFolder()});
    }
    return readIdxFolder(*folder, spec, digitsClassNames(), progress);
}

Result<Dataset> loadDigits(const DatasetSpec&, const LoadProgress&)
{
    return makeDigits();
}

Result<Dataset> loadSurface(const DatasetSpec& spec, const LoadProgress& progress)
{
    return makeSurface(spec.surface, progress);
}

Result<Dataset> loadStripes(const DatasetSpec&, const LoadProgress&)
{
    return makeStripes();
}

Result<Dataset> loadPoints(const DatasetSpec& spec, const LoadProgress&)
{
    return makePoints(spec.points);
}

struct BuiltInDataset {
    const char* id;
    DatasetInfo (*describe)(const DatasetSpec& spec);
    Result<Dataset> (*load)(const DatasetSpec& spec, const LoadProgress& progress);
    bool isSynthetic = false;
};

/// The built-in datasets, in the order in which they are offered to the user.
constexpr std::array kBuiltInDatasets{
    BuiltInDataset{.id = "fashion-mnist", .describe = describeFashionMnist, .load = loadFashionMnist},
    BuiltInDataset{.id = "cifar-10", .describe = describeCifar10, .load = loadCifar10},
    BuiltInDataset{.id = "mnist", .describe = describeMnist, .load = loadMnist},
    BuiltInDataset{.id = "digits", .describe = describeDigits, .load = loadDigits},
    BuiltInDataset{.id = "surface", .describe = describeSurface, .load = loadSurface, .isSynthetic = true},
    BuiltInDataset{.id = "stripes", .describe = describeStripes, .load = loadStripes, .isSynthetic = true},
    BuiltInDataset{.id = kPointsId, .describe = describePoints, .load = loadPoints, .isSynthetic = true}};

/// Returns nullptr if no built-in dataset has this id.
const BuiltInDataset* findBuiltInDataset(const std::string& id)
{
    const auto found = std::find_if(kBuiltInDatasets.begin(), kBuiltInDatasets.end(),
                                    [&](const BuiltInDataset& each) { return each.id == id; });
    return found == kBuiltInDatasets.end() ? nullptr : &*found;
}

Result<Dataset> loadById(const DatasetSpec& spec, const LoadProgress& progress)
{
    if (const BuiltInDataset* found = findBuiltInDataset(spec.id)) {
        return found->load(spec, progress);
    }
    std::vector<std::string> ids;
    for (const BuiltInDataset& each : kBuiltInDatasets) {
        ids.emplace_back(each.id);
    }
    return error(GOSSIP_TEXT("dataset.id: there is no dataset \"%1\"; it must be one of %2"),
                 {spec.id, formatNameList(ids)});
}

/// Returns true if \p path is a dataset in a standard format. Anything else is a user dataset.
bool isStandardFormat(const std::string& path)
{
    if (!isDirectory(path)) {
        return isCifarArchive(path);
    }
    return findCifarIn(path).has_value() || !findIdxFolders(path).empty();
}

Result<Dataset> loadStandardFormat(const DatasetSpec& spec, const LoadProgress& progress)
{
    if (!isDirectory(spec.path)) {
        return readCifarArchive(spec.path, spec, progress);
    }
    if (const std::optional<fs::path> cifar = findCifarIn(spec.path)) {
        return readCifar(*cifar, spec, progress);
    }
    const std::vector<fs::path> idx = findIdxFolders(spec.path);
    if (idx.size() > 1) {
        return error(GOSSIP_TEXT("dataset.path: %1 holds several datasets; name the folder of one, such as %2"),
                     {spec.path, idx.front().string()});
    }
    const fs::path folder = idx.empty() ? fs::path(spec.path) : idx.front();
    return readIdxFolder(folder, spec, /*classNames=*/{}, progress);
}

Result<Dataset> loadBuiltInOrStandard(const DatasetSpec& spec, const LoadProgress& progress)
{
    if (spec.path.empty()) {
        return loadById(spec, progress);
    }
    return loadStandardFormat(spec, progress);
}

Result<LoadedData> loadAnyDataset(DatasetSpec spec, UserSource& source, const LoadProgress& progress)
{
    if (spec.split.fold > 0) {
        spec.split.validationShare = 0.0;  // The fold holds out its own, from the samples that it trains on.
    }
    if (std::error_code unreadable; !spec.path.empty() && !fs::exists(spec.path, unreadable)) {
        return error(GOSSIP_TEXT("dataset.path: there is no folder or file %1"), {spec.path});
    }
    if (!spec.path.empty() && !isStandardFormat(spec.path)) {
        return source.read(spec, progress);
    }
    GOSSIP_TRY_ASSIGN(Dataset data, loadBuiltInOrStandard(spec, progress));
    // Generated datasets ignore the limits, and the readers of files use them only to read less.
    truncateToLimit(data.train, data.shape, spec.trainLimit);
    truncateToLimit(data.test, data.shape, spec.testLimit);
    holdOutValidationSet(data, spec.split);
    return LoadedData{std::move(data)};
}

/// Derives a dataset's name from its path: the folder name, or the file name without extensions.
std::string datasetName(DatasetSpec spec)
{
    spec.path = absolutePath(spec.path, ".");
    const std::string name = fs::path(spec.path).filename().string();
    return isDirectory(spec.path) ? name : name.substr(0, name.find('.'));
}

}  // namespace

std::vector<DatasetInfo> catalog()
{
    std::vector<DatasetInfo> all;
    for (const BuiltInDataset& each : kBuiltInDatasets) {
        DatasetSpec spec;
        spec.id = each.id;
        all.push_back(infoOf(spec));
    }
    return all;
}

bool areBuiltInClasses(const std::vector<std::string>& names)
{
    static const std::vector<DatasetInfo> all = catalog();  // It looks for files, whereas the names never change.
    return std::ranges::any_of(all, [&names](const auto& set) { return set.classNames == names; });
}

bool isSynthetic(const DatasetSpec& spec)
{
    const BuiltInDataset* set = findBuiltInDataset(spec.id);
    return spec.path.empty() && set != nullptr && set->isSynthetic;
}

Result<LoadedData> loadWithReport(const DatasetSpec& spec, UserSource& source, const LoadProgress& progress)
try {
    Result<LoadedData> loaded = loadAnyDataset(spec, source, progress);
    GOSSIP_TRY(loaded);
    loaded->data.id = spec.path.empty() ? spec.id : datasetName(spec);
    // The report does not hold the counts of corrections, so they are carried over to the new warnings.
    const CorrectionCounts corrections = loaded->data.import.warnings.corrections;
    loaded->data.import.warnings = warningsAbout(loaded->report, spec);
    loaded->data.import.warnings.corrections = corrections;
    loaded->data.import.warnings.isSynthetic = isSynthetic(spec);
    if (progress && !progress(1.0)) {
        return loadCancelled();
    }
    return loaded;
} catch (const std::bad_alloc&) {
    return error(GOSSIP_TEXT("Not enough memory for the dataset; set dataset.train_limit"));
} catch (const fs::filesystem_error& failure) {  // A folder disappeared while it was being listed.
    return error(GOSSIP_TEXT("Cannot read %1: %2"), {failure.path1().string(), failure.code().message()});
}

DatasetInfo infoOf(const DatasetSpec& spec)
{
    const BuiltInDataset* set = findBuiltInDataset(spec.id);
    DatasetInfo info;
    if (set == nullptr) {
        info.label = spec.id;
    } else {
        info = set->describe(spec);
    }
    info.id = spec.id;
    info.isSynthetic = isSynthetic(spec);
    return info;
}

DatasetSource builtInSource()
{
    return {infoOf, loadForTraining};
}

Result<DatasetPtr> load(const DatasetSpec& spec, const LoadProgress& progress)
{
    UserSource source;
    Result<LoadedData> loaded = loadWithReport(spec, source, progress);
    if (!loaded) {
        Error why = loaded.error();
        if (!spec.path.empty()) {
            why.kind = FailureKind::data;
        }
        return why;
    }
    return std::make_shared<const Dataset>(std::move(loaded->data));
}

Result<DatasetPtr> withFeatures(const DatasetPtr& dataset, const ModelSpec& model, const LoadProgress& progress)
try {
    BackbonePtr backbone;
    if (!model.backbone.empty()) {
        GOSSIP_TRY_ASSIGN(backbone, loadBackbone(model.backbone, model.backboneSpec));
    }
    const auto identityOf = [](const BackbonePtr& each) {
        return each ? std::pair(each->checksum, each->spec) : std::pair<std::string, BackboneSpec>();
    };
    if (identityOf(backbone) == identityOf(dataset->backbone)) {
        return dataset;
    }
    const auto copy = std::make_shared<Dataset>(*dataset);
    copy->backbone = nullptr;
    copy->features = nullptr;
    if (backbone) {
        GOSSIP_TRY(addFeatures(*copy, backbone, progress));
    }
    return DatasetPtr(copy);
} catch (const std::bad_alloc&) {
    return error(GOSSIP_TEXT("Not enough memory for the dataset; set dataset.train_limit"));
}

Result<DatasetPtr> prepareForRun(const DatasetPtr& dataset, const Scenario& scenario, const LoadProgress& progress)
{
    GOSSIP_TRY_ASSIGN(const DatasetPtr all, withFeatures(dataset, scenario.model, progress));
    if (scenario.dataset.split.fold == 0) {
        return all;
    }
    return study::foldDataset(scenario, all, [&progress] { return !progress || progress(1.0); });
}

Result<DatasetPtr> loadForTraining(const Scenario& scenario, const LoadProgress& progress)
{
    // Computing the features takes much longer than loading the images.
    const double loadingShare = scenario.model.backbone.empty() ? 1.0 : 0.1;
    GOSSIP_TRY_ASSIGN(const DatasetPtr dataset, load(scenario.dataset, progressSubrange(progress, 0.0, loadingShare)));
    return prepareForRun(dataset, scenario, progressSubrange(progress, loadingShare, 1.0));
}

}  // namespace gossip::datasets
