// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/import/user_dataset.h"

#include "datasets/folders/shared_parts.h"
#include "datasets/images/sources/source.h"
#include "datasets/import/class_labels.h"
#include "datasets/import/data_warnings.h"
#include "datasets/import/dataset_builder.h"
#include "datasets/import/earlier_part_rules.h"
#include "datasets/import/image_checks/image_warnings.h"
#include "datasets/import/near_duplicates.h"
#include "datasets/import/part_fields.h"
#include "engine/core/text/string_utils.h"
#include "engine/scenario/migrations.h"

#include <algorithm>
#include <map>
#include <set>
#include <tuple>
#include <utility>

namespace gossip::datasets {
namespace {

std::vector<SizeReport> countImageSizes(const std::vector<ImageMetadata>& metadata)
{
    std::map<std::pair<int, int>, std::size_t> counts;
    for (const ImageMetadata& each : metadata) {
        if (each.rejection.text.empty()) {
            ++counts[{each.height, each.width}];
        }
    }
    std::vector<SizeReport> sizes;
    for (const auto& [size, count] : counts) {
        sizes.push_back({.height = size.first, .width = size.second, .count = count});
    }
    std::stable_sort(sizes.begin(), sizes.end(),
                     [](const SizeReport& a, const SizeReport& b) { return a.count > b.count; });
    return sizes;
}

/// Gives the samples their content hashes, and a reason to those whose files could not be decoded.
void applyDecoding(std::span<Sample> samples, const DecodedImages& decoded)
{
    for (std::size_t i = 0; i < decoded.metadata.size(); ++i) {
        if (samples[i].isUsable()) {
            samples[i].contentHash = decoded.metadata[i].contentHash;
            samples[i].reason = decoded.metadata[i].rejection;
        }
    }
}

void copyPixels(Dataset& data, const DecodedImages& decoded, std::span<const Sample> samples)
{
    const std::size_t size = decoded.shape.size();
    for (LabeledSamples* split : {&data.train, &data.validation, &data.test}) {
        split->pixels.reserve(split->count() * size);
    }
    for (std::size_t i = 0; i < samples.size(); ++i) {
        if (samples[i].isUsed()) {
            const auto image = std::span(decoded.pixels).subspan(i * size, size);
            std::vector<std::uint8_t>& pixels = samplesIn(data, samples[i].split).pixels;
            // buildDataset() has added the labels in the same order, so each image lands at its Sample::indexInSplit.
            pixels.insert(pixels.end(), image.begin(), image.end());
        }
    }
    data.shape = decoded.shape;
    data.import.preprocessing = {decoded.preprocessing};
    data.import.has16BitImages = decoded.has16BitImages;
}

/// Returns the value of ImportFindings::labelColumn for images.
std::string labelSourceOf(const Layout& layout)
{
    const auto column = std::ranges::find(layout.columns, Column::Role::label, &Column::role);
    return column == layout.columns.end() ? layout.classPattern : column->name;
}

/// Lists the names that are not empty, or returns a dash if there are none.
std::string nameListOrDash(std::set<std::string> names)
{
    names.erase("");
    if (names.empty()) {
        return "–";
    }
    return formatNameList(std::vector(names.begin(), names.end()));
}

/// Adds the assumed classes and sites and the open questions to an error, because a wrong guess is its usual cause.
Error withAssumptions(Error refusal, const ImportReport& report)
{
    if (refusal.message.text.starts_with("dataset.") || refusal.message.text == loadCancelled().message.text) {
        return refusal;  // It is about a setting or a decision of the user's.
    }
    std::set<std::string> classes;
    std::set<std::string> sites;
    for (const Sample& sample : report.samples) {
        classes.insert(sample.foundClass);
        sites.insert(sample.site);
    }
    TextArgument classSource = labelSourceOf(report.layout);
    if (classSource.text.empty()) {
        classSource = translatable(GOSSIP_TEXT("the folders"));
    }
    refusal.message = {GOSSIP_TEXT("%1. Taken as classes: %2 (from %3). Taken as sites: %4."),
                       {refusal.message, nameListOrDash(classes), classSource, nameListOrDash(sites)}};
    for (const Question& question : report.questions) {
        refusal.message = {GOSSIP_TEXT("%1 Still open: %2"), {refusal.message, question.text}};
    }
    return refusal;
}

}  // namespace

/// Finds the layout. The source is scanned again only if a setting that the scan depends on has changed.
Result<void> UserSource::scan(const DatasetSpec& spec, const LoadProgress& progress)
{
    const auto inputsOf = [](const DatasetSpec& each) {
        return std::tie(each.path, each.import->list, each.import->text, each.import->corrections, each.import->only);
    };
    const bool hasScan = m_images || m_tables;
    if (!hasScan || inputsOf(spec) != inputsOf(m_scannedWith)) {
        GOSSIP_TRY(scanAnew(spec, progress));
    }
    if (m_images) {
        m_layout = layoutOf(*m_images, *spec.import);
        return {};
    }
    GOSSIP_TRY_ASSIGN(m_analyzed, analyzeTable(*m_tables, *spec.import, progressSubrange(progress, 0.4, 0.5)));
    m_layout = layoutOf(*m_analyzed);
    return {};
}

Result<void> UserSource::scanAnew(const DatasetSpec& spec, const LoadProgress& progress)
{
    *this = UserSource();  // The results of all later steps depend on the scan.
    GOSSIP_TRY_ASSIGN(const Source source, openSource(spec.path, progress));
    if (!spec.import->corrections.empty()) {
        GOSSIP_TRY_ASSIGN(m_corrections, readCorrections(spec.import->corrections));
    }
    if (source.holdsImages) {
        GOSSIP_TRY_ASSIGN(m_images, scanImages(source, spec));
        addNewImages(*m_images, m_corrections);
    } else {
        GOSSIP_TRY_ASSIGN(m_tables, scanTables(*source.tree, spec.import->text, progressSubrange(progress, 0.0, 0.4)));
    }
    m_unusedFiles = findUnusedFiles(source.tree->listing());
    m_scannedWith = spec;
    return {};
}

Result<void> UserSource::decode(const DatasetSpec& spec, const LoadProgress& progress)
{
    const auto inputsOf = [](const ImportSpec& each) {
        return std::tie(each.height, each.width, each.color, each.crop, each.fit, each.range, each.pixelRange);
    };
    if (m_decoded && inputsOf(*spec.import) == inputsOf(m_decodedWith)) {
        return {};
    }
    m_decoded.reset();  // Two copies may not fit into memory.
    // New pixels need a new search for similar images, which this forces.
    m_searchedClasses.clear();
    GOSSIP_TRY_ASSIGN(m_decoded, decodeImages(*m_images->files, spec.path, *spec.import, progress));
    m_decodedWith = *spec.import;
    return {};
}

Result<void> UserSource::findSimilar(const std::vector<Sample>& samples, const LoadProgress& progress)
{
    std::vector<std::string> classes;
    for (const Sample& sample : samples) {
        classes.push_back(sample.isUsable() ? sample.site + "/" + sample.foundClass : std::string());
    }
    if (classes != m_searchedClasses) {
        GOSSIP_TRY_ASSIGN(m_similar, findSimilarImages(samples, *m_decoded, m_decodedWith.fit, progress));
        m_searchedClasses = std::move(classes);
    }
    return {};
}

ImportReport UserSource::reportOf(Manifest manifest, const DatasetSpec& spec) const
{
    ImportReport report;
    report.source = spec.path;
    report.layout = m_layout;
    report.samples = std::move(manifest.samples);
    report.questions = std::move(manifest.questions);
    report.warnings = std::move(manifest.warnings);
    if (m_unusedFiles) {
        report.warnings.push_back(*m_unusedFiles);
    }
    return report;
}

Result<Dataset> UserSource::buildCorrected(ImportReport& report, std::span<const SamplePair> similar, DatasetSpec spec,
                                           const LoadProgress& progress) const
{
    const CorrectionCounts counts = applyCorrections(m_corrections, report, *spec.import);
    Result<Dataset> data = buildDataset(report, similar, spec, progress);
    if (data) {
        data->import.warnings.corrections = counts;
    }
    return data;
}

Result<LoadedData> UserSource::readImages(const DatasetSpec& spec, const LoadProgress& progress)
{
    GOSSIP_TRY_ASSIGN(ImageManifest found, manifestOf(*m_images, *spec.import));
    if (m_images->listProblem.text.empty()) {  // Otherwise, the list may have been meant to give the classes.
        const std::size_t imagesInSource = found.files->files().size() - m_images->added.size();
        takeOnlyClassAsGood(found.manifest, imagesInSource, spec);
    }
    const std::string viewPattern = found.manifest.viewPattern;
    ImportReport report = reportOf(std::move(found.manifest), spec);
    GOSSIP_TRY(decode(spec, progress));
    applyDecoding(report.samples, *m_decoded);
    GOSSIP_TRY(findSimilar(report.samples, progress));
    if (spec.import->partPattern.empty()) {
        proposeParts(report, m_similar);
        m_layout = report.layout;
        if (const std::optional<std::size_t> level = findLevelOfViews(report, spec.import->levels.size())) {
            return readWithLevelOfViews(spec, *level, progress);
        }
    }
    Result<Dataset> data = buildCorrected(report, m_similar, spec, progressSubrange(progress, 1.0, 1.0));
    if (!data) {
        return withAssumptions(data.error(), report);
    }
    copyPixels(*data, *m_decoded, report.samples);
    data->import.labelColumn = labelSourceOf(m_layout);
    data->import.views.pattern = viewPattern;
    report.sizes = countImageSizes(m_decoded->metadata);
    addImageWarnings(report, *found.files, *m_decoded, *spec.import);
    finishReport(report, data->import.hasGivenTest);
    return LoadedData{std::move(*data), std::move(report), found.files};
}

/// Reads the images again, without taking the folders of \p level for sites.
Result<LoadedData> UserSource::readWithLevelOfViews(DatasetSpec spec, std::size_t level, const LoadProgress& progress)
{
    spec.import->levels = rolesUpTo(m_layout, level, FolderRole::ignore);
    GOSSIP_TRY_ASSIGN(LoadedData loaded, read(spec, progress));
    loaded.report.layout.levels[level].dependsOnOpenPart = true;
    loaded.report.questions.push_back(askAboutLevelOfViews(loaded.report.layout, level));
    return loaded;
}

Result<LoadedData> UserSource::readTables(const DatasetSpec& spec, const LoadProgress& progress)
{
    GOSSIP_TRY_ASSIGN(Manifest manifest, manifestOf(*m_analyzed, spec, progressSubrange(progress, 0.5, 0.7)));
    ImportReport report = reportOf(std::move(manifest), spec);
    Result<Dataset> data = buildCorrected(report, {}, spec, progressSubrange(progress, 0.7, 0.85));
    if (!data) {
        return withAssumptions(data.error(), report);
    }
    GOSSIP_TRY(encodeTable(*data, *m_analyzed, spec, report.samples, progressSubrange(progress, 0.85, 1.0)));
    finishReport(report, data->import.hasGivenTest);
    return LoadedData{std::move(*data), std::move(report)};
}

/// Reads the data with the pattern that the earlier version, whose rule \p spec names, would have proposed.
Result<LoadedData> UserSource::readByEarlierRule(DatasetSpec spec, const LoadProgress& progress)
{
    const std::string rule = std::exchange(spec.import->partPattern, kNone);
    GOSSIP_TRY(scan(spec, progress));
    if (m_images) {
        GOSSIP_TRY_ASSIGN(ImageManifest found, manifestOf(*m_images, *spec.import));
        std::vector<Sample>& samples = found.manifest.samples;
        if (rule == kPartRuleOf40) {  // Version 3.1 proposed its pattern before it decoded the images.
            GOSSIP_TRY(decode(spec, progress));
            applyDecoding(samples, *m_decoded);
            GOSSIP_TRY(findSimilar(samples, progress));
        }
        spec.import->partPattern = resolveEarlierPartRule(rule, samples, m_similar);
    }
    return read(spec, progress);
}

Result<LoadedData> UserSource::read(const DatasetSpec& spec, const LoadProgress& progress)
{
    if (hasEarlierPartRule(spec)) {
        return readByEarlierRule(spec, progress);
    }
    GOSSIP_TRY(scan(spec, progress));
    if (m_images) {
        return readImages(spec, progress);
    }
    return readTables(spec, progress);
}

bool UserSource::mixesTableFormats() const
{
    if (!m_tables) {
        return false;
    }
    const auto isText = [](const TableFile& file) { return file.table.sheets.empty(); };
    return std::ranges::any_of(m_tables->files, isText) && !std::ranges::all_of(m_tables->files, isText);
}

Layout UserSource::takeLayout()
{
    return std::exchange(m_layout, {});
}

}  // namespace gossip::datasets
