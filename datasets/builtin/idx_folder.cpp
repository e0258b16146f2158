// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/builtin/idx_folder.h"

#include "datasets/builtin/idx_reader.h"

#include <algorithm>
#include <array>
#include <map>
#include <optional>
#include <regex>
#include <system_error>
#include <utility>

namespace gossip::datasets {
namespace {

namespace fs = std::filesystem;

enum IdxFileRole { trainImages, trainLabels, testImages, testLabels };

/// The dataset prefix and the role encoded in an IDX file name.
struct IdxFileName {
    std::string set;  ///< "", "qmnist-", "emnist-letters-", …
    IdxFileRole file;
};

std::optional<IdxFileName> parseIdxFileName(const std::string& name)
{
    static const std::regex pattern(R"((.*-)?(train|t10k|test)-(images|labels)[-.]idx\d-(ubyte|int)(\.gz)?)");
    std::smatch parts;
    if (!std::regex_match(name, parts, pattern)) {
        return std::nullopt;
    }
    const bool labels = parts[3] == "labels";
    return IdxFileName{parts[1],
                       parts[2] == "train" ? (labels ? trainLabels : trainImages) : (labels ? testLabels : testImages)};
}

using IdxFilePaths = std::array<fs::path, 4>;  ///< Indexed by IdxFileRole; a missing file has an empty path.

/// Returns the IDX files in a folder, grouped by dataset prefix.
std::map<std::string, IdxFilePaths> listIdxFiles(const fs::path& folder)
{
    std::map<std::string, IdxFilePaths> sets;
    std::error_code unreadable;
    for (const fs::directory_entry& entry : fs::directory_iterator(folder, unreadable)) {
        if (const std::optional<IdxFileName> name = parseIdxFileName(entry.path().filename().string())) {
            fs::path& file = sets[name->set][name->file];
            if (file.empty() || entry.path() < file) {  // Prefer x to x.gz regardless of the directory order.
                file = entry.path();
            }
        }
    }
    return sets;
}

struct IdxSplit {
    ImageShape shape;
    LabeledSamples images;
    std::string labelsFile;
    int classes = 0;  ///< The highest label in the file plus one.
};

/// Transposes each image, because EMNIST stores its pixels column by column.
void transpose(IdxImages& images)
{
    const auto height = std::size_t(images.shape.width);  // After transposing.
    const auto width = std::size_t(images.shape.height);
    std::vector<std::uint8_t> upright(images.pixels.size());
    for (std::size_t start = 0; start < upright.size(); start += height * width) {
        for (std::size_t y = 0; y < height; ++y) {
            for (std::size_t x = 0; x < width; ++x) {
                upright[start + y * width + x] = images.pixels[start + x * height + y];
            }
        }
    }
    images.pixels = std::move(upright);
    std::swap(images.shape.height, images.shape.width);
}

/// Reads one split. \p limit applies to the images only; all labels are read.
Result<IdxSplit> readIdxSplit(const std::string& imagesFile, const std::string& labelsFile, int limit,
                              const LoadProgress& progress)
{
    IdxSplit part;
    part.labelsFile = labelsFile;
    Result<std::vector<std::uint16_t>> labels = readIdxLabels(labelsFile);
    GOSSIP_TRY(labels);
    Result<IdxImages> images = readIdxImages(imagesFile, limit, progress);
    GOSSIP_TRY(images);
    if (images->total != labels->size()) {
        return error(GOSSIP_TEXT("%1 holds %2 images but %3 holds %4 labels; they do not belong together"),
                     {imagesFile, std::to_string(images->total), labelsFile, std::to_string(labels->size())});
    }
    if (fs::path(imagesFile).filename().string().starts_with("emnist-")) {
        transpose(*images);
    }
    part.shape = images->shape;
    part.classes = *std::max_element(labels->begin(), labels->end()) + 1;
    part.images.pixels = std::move(images->pixels);
    part.images.labels = std::move(*labels);
    return part;
}

/// Returns the four files of the dataset that \p place identifies.
Result<IdxFilePaths> resolveIdxFiles(const fs::path& place)
{
    std::error_code unreadable;
    const std::optional<IdxFileName> wanted =
        fs::is_directory(place, unreadable) ? std::nullopt : parseIdxFileName(place.filename().string());
    const fs::path folder = wanted ? place.parent_path() : place;
    const std::map<std::string, IdxFilePaths> sets = listIdxFiles(folder);
    if (sets.size() > 1 && !wanted) {
        std::string names;
        for (const auto& [set, files] : sets) {
            names += (names.empty() ? "" : ", ") +
                     std::find_if(files.begin(), files.end(), [](const fs::path& file) { return !file.empty(); })
                         ->filename()
                         .string();
        }
        return error(GOSSIP_TEXT("%1 contains several datasets; specify a file of the one to use: %2"),
                     {folder.string(), names});
    }
    const std::string set = wanted ? wanted->set : sets.empty() ? "" : sets.begin()->first;
    const IdxFilePaths files = sets.empty() ? IdxFilePaths() : sets.at(set);
    const std::string test = set.empty() ? "t10k" : "test";
    const std::array<std::string, 4> usual{"train-images-idx3-ubyte", "train-labels-idx1-ubyte",
                                           test + "-images-idx3-ubyte", test + "-labels-idx1-ubyte"};
    for (std::size_t i = 0; i < files.size(); ++i) {
        if (files[i].empty()) {
            return error(GOSSIP_TEXT("There is no file %1 or %1.gz in %2"), {set + usual[i], folder.string()});
        }
    }
    return files;
}

}  // namespace

bool isIdxName(const std::string& name)
{
    return parseIdxFileName(name).has_value();
}

bool containsIdx(const fs::path& folder)
{
    const std::map<std::string, IdxFilePaths> sets = listIdxFiles(folder);
    return std::any_of(sets.begin(), sets.end(), [](const auto& set) {
        return std::none_of(set.second.begin(), set.second.end(), [](const fs::path& file) { return file.empty(); });
    });
}

std::vector<fs::path> findIdxFolders(const fs::path& folder)
{
    std::vector<fs::path> found;
    const auto look = [&found](const fs::path& place) {
        if (!listIdxFiles(place).empty()) {
            found.push_back(place);
        }
    };
    look(folder);
    look(folder / "raw");
    std::error_code unreadable;
    for (const fs::directory_entry& below : fs::directory_iterator(folder, unreadable)) {
        look(below.path() / "raw");
    }
    std::sort(found.begin(), found.end());
    return found;
}

Result<Dataset> readIdxFolder(const fs::path& place, const DatasetSpec& spec, std::vector<std::string> classNames,
                              const LoadProgress& progress)
{
    // Fraction of the loading time: MNIST-like datasets have 60,000 training and 10,000 test images.
    constexpr double kTrainShare = 0.85;
    const Result<IdxFilePaths> files = resolveIdxFiles(place);
    GOSSIP_TRY(files);
    Result<IdxSplit> train = readIdxSplit((*files)[trainImages].string(), (*files)[trainLabels].string(),
                                          spec.trainLimit, progressSubrange(progress, 0.0, kTrainShare));
    GOSSIP_TRY(train);
    Result<IdxSplit> test = readIdxSplit((*files)[testImages].string(), (*files)[testLabels].string(), spec.testLimit,
                                         progressSubrange(progress, kTrainShare, 1.0));
    GOSSIP_TRY(test);
    if (train->shape != test->shape) {
        return error(GOSSIP_TEXT("%1: training and test images differ in size"), {place.string()});
    }
    if (classNames.empty()) {
        for (int c = 0; c < train->classes; ++c) {
            classNames.push_back(std::to_string(c));
        }
    }
    for (const IdxSplit* part : {&*train, &*test}) {
        GOSSIP_TRY(checkLabels(part->images.labels, int(classNames.size()), part->labelsFile));
    }
    Dataset dataset;
    dataset.shape = train->shape;
    dataset.classNames = std::move(classNames);
    dataset.train = std::move(train->images);
    dataset.test = std::move(test->images);
    return dataset;
}

}  // namespace gossip::datasets
