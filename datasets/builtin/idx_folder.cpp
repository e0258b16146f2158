// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/builtin/idx_folder.h"

#include "datasets/builtin/idx_reader.h"

#include <algorithm>
#include <array>
#include <optional>
#include <system_error>
#include <utility>

namespace gossip::datasets {
namespace {

namespace fs = std::filesystem;

enum IdxFileRole { trainImages, trainLabels, testImages, testLabels };

/// The usual names, indexed by IdxFileRole.
constexpr std::array kIdxFileNames{"train-images-idx3-ubyte", "train-labels-idx1-ubyte", "t10k-images-idx3-ubyte",
                                   "t10k-labels-idx1-ubyte"};

/// Returns the path of the file \p name, which may be gzipped or have a dot before "idx".
std::optional<std::string> findIdxFile(const fs::path& folder, const std::string& name)
{
    const std::string dotted = std::string(name).replace(name.find("-idx"), 1, ".");
    for (const std::string& each : {name, name + ".gz", dotted, dotted + ".gz"}) {
        if (std::error_code unreadable; fs::exists(folder / each, unreadable)) {
            return (folder / each).string();
        }
    }
    return std::nullopt;
}

std::size_t countIdxFiles(const fs::path& folder)
{
    return std::size_t(std::ranges::count_if(
        kIdxFileNames, [&folder](const char* name) { return findIdxFile(folder, name).has_value(); }));
}

struct IdxSplit {
    ImageShape shape;
    LabeledSamples images;
    std::string labelsFile;
    int classes = 0;  ///< The highest label in the file plus one.
};

/// Reads one split. \p limit applies to the images only; all labels are read.
Result<IdxSplit> readIdxSplit(const std::string& imagesFile, const std::string& labelsFile, int limit,
                              const LoadProgress& progress)
{
    IdxSplit split;
    split.labelsFile = labelsFile;
    GOSSIP_TRY_ASSIGN(std::vector<std::uint16_t> labels, readIdxLabels(labelsFile));
    GOSSIP_TRY_ASSIGN(IdxImages images, readIdxImages(imagesFile, limit, progress));
    if (images.total != labels.size()) {
        return error(GOSSIP_TEXT("%1 holds %2 images but %3 holds %4 labels; they do not belong together"),
                     {imagesFile, std::to_string(images.total), labelsFile, std::to_string(labels.size())});
    }
    split.shape = images.shape;
    split.classes = *std::max_element(labels.begin(), labels.end()) + 1;
    split.images.pixels = std::move(images.pixels);
    split.images.labels = std::move(labels);
    return split;
}

}  // namespace

bool containsIdx(const fs::path& folder)
{
    return countIdxFiles(folder) == kIdxFileNames.size();
}

std::vector<fs::path> findIdxFolders(const fs::path& folder)
{
    std::vector<fs::path> found;
    const auto addIfItHasIdxFiles = [&found](const fs::path& place) {
        if (countIdxFiles(place) > 0) {
            found.push_back(place);
        }
    };
    addIfItHasIdxFiles(folder);
    addIfItHasIdxFiles(folder / "raw");
    std::error_code unreadable;
    for (const fs::directory_entry& below : fs::directory_iterator(folder, unreadable)) {
        if (below.is_directory(unreadable)) {
            addIfItHasIdxFiles(below.path() / "raw");
        }
    }
    std::sort(found.begin(), found.end());
    return found;
}

Result<Dataset> readIdxFolder(const fs::path& folder, const DatasetSpec& spec, std::vector<std::string> classNames,
                              const LoadProgress& progress)
{
    // Fraction of the loading time: MNIST-like datasets have 60,000 training and 10,000 test images.
    constexpr double kTrainShare = 0.85;
    std::vector<std::string> files;
    for (const char* name : kIdxFileNames) {
        const std::optional<std::string> file = findIdxFile(folder, name);
        if (!file) {
            return error(GOSSIP_TEXT("There is no file %1 or %1.gz in %2"), {name, folder.string()});
        }
        files.push_back(*file);
    }
    GOSSIP_TRY_ASSIGN(IdxSplit train, readIdxSplit(files[trainImages], files[trainLabels], spec.trainLimit,
                                                   progressSubrange(progress, 0.0, kTrainShare)));
    GOSSIP_TRY_ASSIGN(IdxSplit test, readIdxSplit(files[testImages], files[testLabels], spec.testLimit,
                                                  progressSubrange(progress, kTrainShare, 1.0)));
    if (train.shape != test.shape) {
        return error(GOSSIP_TEXT("%1: training and test images differ in size"), {folder.string()});
    }
    if (classNames.empty()) {
        for (int c = 0; c < train.classes; ++c) {
            classNames.push_back(std::to_string(c));
        }
    }
    for (const IdxSplit* split : {&train, &test}) {
        GOSSIP_TRY(checkLabels(split->images.labels, int(classNames.size()), split->labelsFile));
    }
    Dataset dataset;
    dataset.shape = train.shape;
    dataset.classNames = std::move(classNames);
    dataset.train = std::move(train.images);
    dataset.test = std::move(test.images);
    return dataset;
}

}  // namespace gossip::datasets
