// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/idx_folder.h"

#include "datasets/idx_reader.h"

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

enum File { trainPictures, trainLabels, testPictures, testLabels };

/// What the name of a file says.
struct Name {
    std::string set;  ///< "", "qmnist-", "emnist-letters-", …
    File file;
};

std::optional<Name> idxName(const std::string& name)
{
    static const std::regex pattern(R"((.*-)?(train|t10k|test)-(images|labels)[-.]idx\d-(ubyte|int)(\.gz)?)");
    std::smatch parts;
    if (!std::regex_match(name, parts, pattern)) {
        return std::nullopt;
    }
    const bool labels = parts[3] == "labels";
    return Name{parts[1],
                parts[2] == "train" ? (labels ? trainLabels : trainPictures) : (labels ? testLabels : testPictures)};
}

using Files = std::array<fs::path, 4>;  ///< by File; empty where there is none

/// The files of every data set in a folder.
std::map<std::string, Files> filesIn(const fs::path& folder)
{
    std::map<std::string, Files> sets;
    std::error_code unreadable;
    for (const fs::directory_entry& entry : fs::directory_iterator(folder, unreadable)) {
        if (const std::optional<Name> name = idxName(entry.path().filename().string())) {
            fs::path& file = sets[name->set][name->file];
            if (file.empty() || entry.path() < file) {  // of x and x.gz the first, whatever the folder's order
                file = entry.path();
            }
        }
    }
    return sets;
}

/// Calls \p progress with this part's share of the whole.
LoadProgress within(const LoadProgress& progress, double from, double to)
{
    if (!progress) {
        return {};
    }
    return [&progress, from, to](double share) { return progress(from + (to - from) * share); };
}

struct Images {
    ImageShape shape;
    LabelledImages images;
    std::string labelsFile;
    int classes = 0;  ///< highest label of the file + 1
};

/// EMNIST's pictures lie on their side: its files hold column after column.
void transpose(IdxPictures& pictures)
{
    const auto height = std::size_t(pictures.shape.width);  // as it will be
    const auto width = std::size_t(pictures.shape.height);
    std::vector<std::uint8_t> upright(pictures.pixels.size());
    for (std::size_t start = 0; start < upright.size(); start += height * width) {
        for (std::size_t y = 0; y < height; ++y) {
            for (std::size_t x = 0; x < width; ++x) {
                upright[start + y * width + x] = pictures.pixels[start + x * height + y];
            }
        }
    }
    pictures.pixels = std::move(upright);
    std::swap(pictures.shape.height, pictures.shape.width);
}

/// Reads one part; \p limit applies to the pictures, while all labels are looked at.
Result<Images> readPart(const std::string& picturesFile, const std::string& labelsFile, int limit,
                        const LoadProgress& progress)
{
    Images part;
    part.labelsFile = labelsFile;
    Result<std::vector<std::uint16_t>> labels = readIdxLabels(labelsFile);
    if (!labels) {
        return labels.error();
    }
    Result<IdxPictures> pictures = readIdxPictures(picturesFile, limit, progress);
    if (!pictures) {
        return pictures.error();
    }
    if (pictures->total != labels->size()) {
        return error(GOSSIP_TEXT("%1 holds %2 pictures but %3 holds %4 labels; they do not belong together"),
                     {picturesFile, std::to_string(pictures->total), labelsFile, std::to_string(labels->size())});
    }
    if (fs::path(picturesFile).filename().string().starts_with("emnist-")) {
        transpose(*pictures);
    }
    part.shape = pictures->shape;
    part.classes = *std::max_element(labels->begin(), labels->end()) + 1;
    part.images.pixels = std::move(pictures->pixels);
    part.images.labels = std::move(*labels);
    return part;
}

/// The four files of the one data set that is meant.
Result<Files> filesAt(const fs::path& place)
{
    std::error_code unreadable;
    const std::optional<Name> wanted =
        fs::is_directory(place, unreadable) ? std::nullopt : idxName(place.filename().string());
    const fs::path folder = wanted ? place.parent_path() : place;
    const std::map<std::string, Files> sets = filesIn(folder);
    if (sets.size() > 1 && !wanted) {
        std::string names;
        for (const auto& [set, files] : sets) {
            names += (names.empty() ? "" : ", ") +
                     std::find_if(files.begin(), files.end(), [](const fs::path& file) { return !file.empty(); })
                         ->filename()
                         .string();
        }
        return error(GOSSIP_TEXT("%1 holds several data sets; name a file of the one that is meant: %2"),
                     {folder.string(), names});
    }
    const std::string set = wanted ? wanted->set : sets.empty() ? "" : sets.begin()->first;
    const Files files = sets.empty() ? Files() : sets.at(set);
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
    return idxName(name).has_value();
}

bool holdsIdx(const fs::path& folder)
{
    const std::map<std::string, Files> sets = filesIn(folder);
    return std::any_of(sets.begin(), sets.end(), [](const auto& set) {
        return std::none_of(set.second.begin(), set.second.end(), [](const fs::path& file) { return file.empty(); });
    });
}

std::vector<fs::path> idxFolders(const fs::path& folder)
{
    std::vector<fs::path> found;
    const auto look = [&found](const fs::path& place) {
        if (!filesIn(place).empty()) {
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
    constexpr double kTrainShare = 0.85;  // of the time, as MNIST-like sets have 60,000 and 10,000 pictures
    const Result<Files> files = filesAt(place);
    if (!files) {
        return files.error();
    }
    Result<Images> train = readPart((*files)[trainPictures].string(), (*files)[trainLabels].string(), spec.trainLimit,
                                    within(progress, 0.0, kTrainShare));
    if (!train) {
        return train.error();
    }
    Result<Images> test = readPart((*files)[testPictures].string(), (*files)[testLabels].string(), spec.testLimit,
                                   within(progress, kTrainShare, 1.0));
    if (!test) {
        return test.error();
    }
    if (train->shape != test->shape) {
        return error(GOSSIP_TEXT("%1: training and test pictures differ in size"), {place.string()});
    }
    if (classNames.empty()) {
        for (int c = 0; c < train->classes; ++c) {
            classNames.push_back(std::to_string(c));
        }
    }
    for (const Images* part : {&*train, &*test}) {
        if (const Result<void> inRange = checkLabels(part->images.labels, int(classNames.size()), part->labelsFile);
            !inRange) {
            return inRange.error();
        }
    }
    Dataset dataset;
    dataset.shape = train->shape;
    dataset.classNames = std::move(classNames);
    dataset.train = std::move(train->images);
    dataset.test = std::move(test->images);
    return dataset;
}

}  // namespace gossip::datasets
