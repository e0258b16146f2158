// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/review/folder_labels.h"

#include "datasets/common/label_names.h"
#include "datasets/folders/name_rules.h"
#include "datasets/import/class_labels.h"
#include "datasets/import/corrections.h"
#include "engine/core/text/class_names.h"

#include <algorithm>
#include <filesystem>
#include <map>
#include <set>

namespace gossip {

namespace {

/// Maps a depth in the file system to the name of a folder. The innermost comes first.
using FoldersByDepth = std::map<std::ptrdiff_t, std::string, std::greater<>>;

/// Returns the folders of \p image that may name its class. An archive counts as a folder.
FoldersByDepth possibleClassFolders(const PredictedSample& image, const KnownLabels& known)
{
    namespace fs = std::filesystem;
    fs::path added(image.source);
    // `added` becomes the outermost folder that counts. An image without a name was added as a single file, and a path
    // without a file name ends in a slash. Any other file is an archive.
    if (image.name.empty() || !added.has_filename()) {
        added = added.parent_path();
    } else if (std::error_code unreadable; fs::is_regular_file(added, unreadable)) {
        added.replace_extension();
    }
    std::ptrdiff_t depth = std::distance(added.begin(), added.end());
    FoldersByDepth folders{{depth, datasets::cleanName(added.filename().string())}};
    for (const fs::path& folder : fs::path(image.name).parent_path()) {
        folders[++depth] = datasets::cleanName(folder.string());
    }
    std::erase_if(folders, [&known](const auto& folder) {
        const std::string& name = folder.second;
        const bool isSite = std::ranges::find(known.sites, name) != known.sites.end();
        return name.empty() || isSite;
    });
    return folders;
}

/// Returns the label that \p name states by itself, as a known class or as a verdict.
std::optional<std::string> labelStatedBy(const std::string& name, const KnownLabels& known)
{
    for (const std::string& spelling : {name, datasets::mergedClassOf(name, known.import.classes)}) {
        if (const std::optional<std::size_t> index = findClassName(known.classes, spelling)) {
            return known.classes[*index];
        }
    }
    if (known.goodClass.empty()) {
        return std::nullopt;
    }
    const ClassMeaning meaning = meaningOfClassName(name);
    if (meaning == ClassMeaning::good) {
        return known.goodClass;
    }
    if (meaning != ClassMeaning::defect) {
        return std::nullopt;
    }
    // A general word for rejects says nothing about the kind, so it joins only a class that is as general.
    const auto general = std::ranges::find(known.classes, ClassMeaning::defect, meaningOfClassName);
    if (general == known.classes.end()) {
        return name;
    }
    return *general;
}

/// Returns the label of a folder that lies beside a class folder, or an empty one if it holds unsorted images.
std::string labelOfFurtherFolder(const std::string& name, const KnownLabels& known)
{
    if (datasets::suggestsMissingLabel(name)) {
        return {};
    }
    const bool isGood = !known.goodClass.empty() && meaningOfClassName(name) == ClassMeaning::likelyGood;
    return isGood ? known.goodClass : name;
}

void labelByFileNames(std::span<PredictedSample> images, datasets::ImagePaths paths, const KnownLabels& known)
{
    const std::string& pattern = known.import.classPattern;
    if (pattern.empty() || pattern == kNone) {
        return;
    }
    const Result<std::vector<std::string>> names = datasets::captureInFileNames(paths, pattern, "");
    if (!names) {
        return;
    }
    for (std::size_t i = 0; i < images.size(); ++i) {
        if (const std::optional<std::string> label = labelStatedBy(datasets::cleanName((*names)[i]), known)) {
            images[i].label = *label;
        }
    }
}

}  // namespace

void labelByCells(std::span<PredictedSample> rows, const KnownLabels& known)
{
    for (PredictedSample& row : rows) {
        row.label = labelStatedBy(datasets::cleanName(row.label), known).value_or("");
    }
}

void labelByFolders(std::span<PredictedSample> images, const KnownLabels& known)
{
    // The folders that state a label show on which levels the class folders lie. Their neighbors are classes, too.
    std::set<std::ptrdiff_t> classDepths;
    for (PredictedSample& image : images) {
        for (const auto& [depth, name] : possibleClassFolders(image, known)) {
            if (const std::optional<std::string> label = labelStatedBy(name, known)) {
                image.label = *label;
                classDepths.insert(depth);
                break;
            }
        }
    }
    for (PredictedSample& image : images) {
        for (const auto& [depth, name] : possibleClassFolders(image, known)) {
            if (image.label.empty() && classDepths.contains(depth)) {
                image.label = labelOfFurtherFolder(name, known);
            }
        }
    }

    std::vector<std::string_view> paths;
    for (const PredictedSample& image : images) {
        paths.emplace_back(image.name.empty() ? image.source : image.name);
    }
    labelByFileNames(images, paths, known);
    if (known.import.skipMasks != Answer::no) {
        for (const std::size_t mask : datasets::findMasks(paths)) {
            images[mask].label.clear();
        }
    }
}

}  // namespace gossip
