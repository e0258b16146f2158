// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/import/user_dataset.h"

#include "datasets/images/image_source.h"
#include "datasets/images/image_store.h"
#include "datasets/images/unused_files.h"
#include "datasets/import/copy_names.h"
#include "datasets/import/dataset_builder.h"
#include "datasets/import/lots.h"
#include "datasets/import/near_duplicates.h"
#include "datasets/import/pixel_warnings.h"
#include "datasets/import/source_outline.h"
#include "datasets/io/file_kind.h"
#include "datasets/io/file_names.h"
#include "datasets/io/tar_reader.h"
#include "datasets/tables/label_columns.h"
#include "datasets/tables/labels.h"
#include "datasets/tables/table_reader.h"
#include "datasets/tables/table_values.h"

#include <gossip/core/string_utils.h>

#include <algorithm>
#include <filesystem>
#include <functional>
#include <iterator>
#include <map>
#include <set>
#include <string_view>
#include <unordered_set>
#include <utility>

namespace gossip::datasets {
namespace {

std::vector<SizeReport> countImageSizes(const std::vector<ImageMetadata>& metadata)
{
    std::map<std::pair<int, int>, std::size_t> counts;
    for (const ImageMetadata& each : metadata) {
        counts[{each.height, each.width}] += each.rejection.text.empty() ? 1 : 0;
    }
    std::vector<SizeReport> sizes;
    for (const auto& [size, count] : counts) {
        if (count > 0) {
            sizes.push_back({size.first, size.second, count});
        }
    }
    std::stable_sort(sizes.begin(), sizes.end(),
                     [](const SizeReport& a, const SizeReport& b) { return a.count > b.count; });
    return sizes;
}

/// Returns the decoded files as samples, followed by the files that have no class.
SourceSamples collectImageSamples(ImageSource& source, DecodedImages& decoded, std::vector<ImageTraits>& traits)
{
    SourceSamples input;
    std::set<std::string> classes(source.emptyClasses.begin(), source.emptyClasses.end());
    const std::vector<ImageFile>& files = source.files->files();
    for (std::size_t i = 0; i < files.size(); ++i) {
        const ImageFile& file = files[i];
        const ImageMetadata& metadata = decoded.metadata[i];
        classes.insert(file.foundClass);
        SampleReport sample;
        sample.name = file.name;
        sample.foundClass = file.foundClass;
        sample.reason = metadata.rejection;
        input.samples.push_back(std::move(sample));
        input.origins.push_back({file.group, std::move(source.lots[i]), file.split, metadata.contentHash, file.bytes});
        traits.push_back({metadata.brightness, metadata.sharpness, metadata.height, metadata.width, file.modifiedNs});
    }
    for (auto& [name, reason] : source.unlabeled) {
        SampleReport sample;
        sample.name = std::move(name);
        sample.reason = std::move(reason);
        input.samples.push_back(std::move(sample));
        input.origins.emplace_back();
        traits.emplace_back();
    }
    input.foundClasses.assign(classes.begin(), classes.end());
    sortClasses(input.foundClasses);
    input.shape = decoded.shape;
    input.pixels = std::move(decoded.pixels);
    input.preprocessing = std::move(decoded.preprocessing);
    return input;
}

/// Warns about unreadable images, ignoring manually excluded ones. Fails if they leave fewer than two classes.
Result<void> warnAboutUnreadableImages(const std::vector<ImageFile>& files, const DecodedImages& decoded,
                                       const DatasetSpec& spec, std::vector<DataWarning>& warnings)
{
    const std::unordered_set<std::string> excluded = excludedNames(spec.import);
    std::size_t all = 0;
    std::vector<std::size_t> which;
    std::map<std::string_view, std::pair<std::size_t, std::size_t>> counts;  // By class: unreadable and all images.
    for (std::size_t i = 0; i < files.size(); ++i) {
        if (excluded.contains(files[i].name)) {
            continue;
        }
        ++all;
        ++counts[files[i].foundClass].second;
        if (!decoded.metadata[i].rejection.text.empty()) {
            ++counts[files[i].foundClass].first;
            which.push_back(i);
        }
    }
    if (!which.empty() && which.size() == all) {
        return error(GOSSIP_TEXT("None of the %1 images in %2 could be read; the first one: %3"),
                     {std::to_string(all), spec.path, decoded.metadata[which.front()].rejection});
    }
    const auto isLost = [](const auto& each) { return each.second.first == each.second.second; };
    if (const auto lost = std::ranges::find_if(counts, isLost);
        lost != counts.end() && std::ranges::count_if(counts, isLost) + 1 == std::ssize(counts)) {
        const auto first =
            std::ranges::find(which, lost->first, [&files](std::size_t i) { return files[i].foundClass; });
        return error(GOSSIP_TEXT("None of the %1 images in %2 could be read; the first one: %3"),
                     {std::to_string(lost->second.second), '"' + std::string(lost->first) + '"',
                      decoded.metadata[*first].rejection});
    }
    if (!which.empty()) {
        const bool thinsAClass =
            std::ranges::any_of(counts, [](const auto& each) { return each.second.first * 10 > each.second.second; });
        const std::vector<TextArgument> numbers{std::to_string(which.size()), std::to_string(all),
                                                std::to_string(all - which.size())};
        warnings.push_back({DataWarning::Kind::unreadable,
                            thinsAClass,
                            {GOSSIP_TEXT("Images that could not be read: %1 of %2. The other %3 are used"), numbers},
                            std::move(which)});
    }
    return {};
}

Result<LoadedData> loadImageDataset(ImageSource source, const DatasetSpec& spec, const LoadProgress& progress)
{
    Result<DecodedImages> decoded = decodeImages(*source.files, spec.path, spec.import, progress);
    GOSSIP_TRY(decoded);
    std::vector<DataWarning> warnings = std::move(source.warnings);
    GOSSIP_TRY(warnAboutUnreadableImages(source.files->files(), *decoded, spec, warnings));
    if (!decoded->cacheWarning.text.empty()) {
        warnings.push_back({DataWarning::Kind::assumed, false, decoded->cacheWarning});
    }
    LoadedData loaded;
    std::vector<SizeReport> sizes = countImageSizes(decoded->metadata);
    SourceSamples input = collectImageSamples(source, *decoded, loaded.traits);
    unifyClassSpellings(input.samples, input.foundClasses, spec, warnings);
    Result<SimilarImages> similar = findSimilarImages(input, loaded.traits, spec.import.fit, progress);
    GOSSIP_TRY(similar);
    input.nearDuplicates = std::move(similar->nearDuplicates);
    std::ranges::copy(findCopiesByName(input.samples), std::back_inserter(input.nearDuplicates));
    findSerialNumbers(input.samples, input.origins);
    Result<BuiltDataset> built = buildDataset(std::move(input), spec);
    GOSSIP_TRY(built);
    loaded.data = std::move(built->data);
    loaded.data.has16BitImages = decoded->has16BitImages;
    loaded.data.labelColumn = source.classPattern.empty() ? labelColumnsName(source.columns) : source.classPattern;
    loaded.report = std::move(built->report);
    addPixelWarnings(loaded.report, *decoded, spec.import);
    loaded.files = std::move(source.files);
    loaded.report.kind = source.kind;
    loaded.report.sizes = std::move(sizes);
    loaded.report.levels = std::move(source.levels);
    loaded.report.classPattern = std::move(source.classPattern);
    loaded.report.similarPairs = std::move(similar->closest);
    loaded.report.columns = std::move(source.columns);
    loaded.report.text = std::move(source.text);
    loaded.report.passedOver = source.skippedCount;
    loaded.report.warnings.insert(loaded.report.warnings.begin(), std::make_move_iterator(warnings.begin()),
                                  std::make_move_iterator(warnings.end()));
    return loaded;
}

Result<LoadedData> loadTableDataset(const CsvTable& table, const DatasetSpec& spec)
{
    Result<TableSamples> found = analyzeTable(table, spec.path, spec);
    GOSSIP_TRY(found);
    SourceSamples input;
    input.samples = std::move(found->samples);
    input.origins.resize(input.samples.size());
    for (std::size_t row = 0; row < found->sample.size(); ++row) {
        const std::size_t sample = found->sample[row];
        const int group = input.samples[sample].group;
        input.origins[sample] = {group < 0 ? "" : found->groupNames[std::size_t(group)], std::move(found->lots[row]),
                                 splitFromName(found->splitNames[row]), found->contentHashes[row]};
    }
    const std::size_t rows = input.origins.size();
    for (std::size_t row = 0; row < rows; ++row) {  // The rounded shares add up to the whole file.
        input.origins[row].sourceBytes = table.fileBytes * (row + 1) / rows - table.fileBytes * row / rows;
    }
    input.foundClasses = std::move(found->foundClasses);
    input.rowOrder = std::move(found->order);
    Result<BuiltDataset> built = buildDataset(std::move(input), spec);
    GOSSIP_TRY(built);
    GOSSIP_TRY(encodeTableFeatures(built->data, table, found->features, built->report.samples, spec.import));
    built->data.labelColumn = labelColumnsName(found->columns);
    LoadedData loaded{std::move(built->data), std::move(built->report), {}};
    loaded.report.kind = SourceKind::table;
    loaded.report.columns = std::move(found->columns);
    loaded.report.text = formatOf(table);
    loaded.report.warnings.insert(loaded.report.warnings.begin(), std::make_move_iterator(found->warnings.begin()),
                                  std::make_move_iterator(found->warnings.end()));
    return loaded;
}

/// Reads the only table in a folder or archive that contains no images or is declared to be a table.
/// \param otherwise  The error to return if the source is not such a table.
Result<CsvTable> readContainedTable(const DatasetSpec& spec, const Error& otherwise, const LoadProgress& progress)
{
    const ImportKind kind = spec.import.kind;
    if (kind != ImportKind::automatic && kind != ImportKind::table) {
        return otherwise;
    }
    const Result<std::unique_ptr<FileTree>> tree = openFileTree(spec.path, progress);
    if (!tree) {
        return otherwise;
    }
    std::vector<std::string> tables;
    std::size_t last = 0;
    const std::vector<TreeFile>& files = (*tree)->listing().files;
    // A workbook beside a CSV file is usually its source or its documentation, and plain text is usually a readme.
    const auto rankOf = [](const TreeFile& file) {
        const std::string name = toLowerAscii(file.name);
        return !looksLikeTable(name)                                ? 0
               : looksLikePlainText(name)                           ? 1
               : name.ends_with(".xlsx") || name.ends_with(".xlsm") ? 2
                                                                    : 3;
    };
    int wanted = kind == ImportKind::table ? 1 : 2;
    for (const TreeFile& file : files) {
        wanted = std::max(wanted, rankOf(file));
    }
    for (std::size_t i = 0; i < files.size(); ++i) {
        if (rankOf(files[i]) == wanted) {
            tables.push_back(files[i].name);
            last = i;
        }
    }
    if (tables.empty() || (kind != ImportKind::table && std::ranges::count(files, 0, rankOf) > 0)) {
        return otherwise;
    }
    if (tables.size() > 1) {
        return error(
            GOSSIP_TEXT("%1 holds several tables: %2. Choose one of them; an archive has to be unpacked first"),
            {spec.path, formatNameList(tables)});
    }
    const Result<std::vector<std::uint8_t>> bytes = readTreeFile(**tree, last);
    Result<CsvTable> table = bytes ? readCsv(*bytes, tables.front(), spec.import.text)
                                   : error(GOSSIP_TEXT("%1: %2"), {tables.front(), bytes.error().message});
    GOSSIP_TRY(table);
    if (std::optional<DataWarning> unused =
            findUnusedFiles((*tree)->listing(), {tables.front()}, ImportKind::table, spec.import)) {
        table->warnings.push_back(std::move(*unused));
    }
    return table;
}

/// Finds out whether `dataset.path` holds images or a table, and passes them to \p useImages or \p useTable.
template <class T>
Result<T> withUserSource(const DatasetSpec& spec, const LoadProgress& progress,
                         const std::function<Result<T>(ImageSource)>& useImages,
                         Result<T> (*useTable)(const CsvTable&, const DatasetSpec&))
{
    std::error_code unreadable;
    const std::string name = std::filesystem::path(spec.path).filename().string();
    const bool folder = std::filesystem::is_directory(spec.path, unreadable);
    if (looksLikeImage(name) && !folder) {
        return error(GOSSIP_TEXT("%1 is a single image; choose the folder that contains the class folders"),
                     {spec.path});
    }
    const bool isText = isTableFile(spec.path);
    if (isText) {
        const Result<std::optional<CsvTable>> table = readTableUnlessImageList(spec.path, spec.import, progress);
        GOSSIP_TRY(table);
        if (*table) {
            return useTable(**table, spec);
        }
    }
    Result<ImageSource> images = openImageSource(spec, progress);
    if (images) {
        return useImages(std::move(*images));
    }
    const Result<CsvTable> table = isText ? images.error() : readContainedTable(spec, images.error(), progress);
    return table ? useTable(*table, spec) : table.error();
}

}  // namespace

Result<LoadedData> readUserDataset(const DatasetSpec& spec, const LoadProgress& progress)
{
    return withUserSource<LoadedData>(
        spec, progress, [&](ImageSource images) { return loadImageDataset(std::move(images), spec, progress); },
        loadTableDataset);
}

Result<DataOutline> outlineUserDataset(const DatasetSpec& spec)
{
    return withUserSource<DataOutline>(
        spec, {}, [&](const ImageSource& images) { return outlineImages(images, spec); }, outlineTable);
}

bool isUserDatasetFile(const std::string& path)
{
    const std::string file = std::filesystem::path(path).filename().string();
    if (isTableFile(path) || looksLikeImage(file) || !mayBeTarFile(path) || toLowerAscii(file).ends_with(".zip")) {
        return true;
    }
    constexpr int kMaxProbedEntries = 1000;
    const auto tar = TarReader::open(path);
    for (int i = 0; tar && i < kMaxProbedEntries; ++i) {
        const Result<std::optional<std::string>> name = (*tar)->nextFile();
        if (!name || !*name || (*name)->ends_with(".bin")) {
            return false;  // The archive is damaged, has ended, or is CIFAR-10.
        }
        if (!isJunkFileName(**name) && !looksLikePlainText(**name) &&
            (looksLikeImage(**name) || looksLikeTable(**name))) {
            return true;
        }
    }
    return false;
}

}  // namespace gossip::datasets
