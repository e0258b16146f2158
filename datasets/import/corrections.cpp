// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/import/corrections.h"

#include "datasets/tables/csv_table.h"
#include "engine/core/platform/atomic_file.h"
#include "engine/core/text/class_names.h"
#include "engine/core/text/csv_header.h"
#include "engine/core/text/format.h"
#include "engine/core/text/string_utils.h"

#include <algorithm>
#include <charconv>
#include <filesystem>
#include <set>

namespace gossip::datasets {
namespace {

/// Returns a cell as it was before csvField() guarded it, or an empty string if there is no such column.
std::string correctionCell(const CsvTable& table, std::size_t row, const char* columnName)
{
    const std::optional<std::size_t> column = table.columnNamed(columnName);
    const std::string text(column ? table.cell(row, *column) : "");
    return !text.empty() && withoutFormula(text.substr(1)) == text ? text.substr(1) : text;
}

/// Returns the class that a correction's \p label stands for. It may have been given before the classes were merged.
std::string classOfLabel(const std::string& label, const MergedClasses& merged)
{
    const bool isMergedClass = std::ranges::count(merged, label, &MergedClasses::value_type::first) > 0;
    return isMergedClass ? label : mergedClassOf(label, merged);
}

/// Returns true if a sample that was left out may be in use again, although no sample fits its correction. An image
/// that has been deleted is gone, but an edited one keeps its name, and a row may have moved anywhere.
bool mayHaveReturned(const Correction& leftOut, const ImportReport& report)
{
    if (report.layout.kind == SourceKind::table) {
        return true;
    }
    const auto sample = std::ranges::find(report.samples, leftOut.location.name, &Sample::name);
    return leftOut.location.source.empty() && sample != report.samples.end() && sample->isUsable();
}

/// Returns a found class that becomes \p label. If \p merged has no such class, it is added.
std::string foundClassFor(const std::string& label, MergedClasses& merged)
{
    const auto entry = std::ranges::find(merged, label, &MergedClasses::value_type::first);
    if (entry != merged.end()) {
        return entry->second.front();
    }
    if (!merged.empty()) {
        merged.push_back({label, {label}});
    }
    return label;
}

}  // namespace

std::string mergedClassOf(const std::string& found, const MergedClasses& merged)
{
    const auto holdsIt = [&found](const auto& each) { return findClassName(each.second, found).has_value(); };
    const auto entry = std::ranges::find_if(merged, holdsIt);
    return entry == merged.end() ? found : entry->first;
}

Result<Corrections> readCorrections(const std::string& path)
{
    std::error_code unreadable;
    const Result<std::vector<std::uint8_t>> bytes = std::filesystem::is_regular_file(path, unreadable)
                                                        ? readSourceFile(path)
                                                        : error(GOSSIP_TEXT("it no longer exists"));
    GOSSIP_TRY_ASSIGN(const CsvTable table,
                      bytes ? readCsv(*bytes, path) : error(GOSSIP_TEXT("%1: %2"), {path, bytes.error().message}));
    Corrections corrections;
    for (std::size_t row = 0; row < table.rowCount(); ++row) {
        const auto cell = std::bind_front(correctionCell, std::cref(table), row);
        const Correction read{{cell("source"), cell("sample")}, cell("class"), cell("was"), cell("site")};
        const std::string hash = cell("content");
        const char* end = hash.data() + hash.size();
        CorrectionKey key{0, hash.empty() && read.location.source.empty() ? read.location.name : ""};
        const bool hasHash = hash.starts_with('x') && std::from_chars(&hash[1], end, key.first, 16).ptr == end;
        if (((!hasHash || key.first == 0) && key.second.empty()) || read.label.empty() ||
            !table.problemOf(row).text.empty() ||
            corrections.try_emplace(key, read).first->second.label != read.label) {
            return error(GOSSIP_TEXT("%1, row %2: a correction needs a sample and one class, and its content must be "
                                     "left as it was written. Repair or delete the row."),
                         {path, std::to_string(table.rowNumber(row))});
        }
    }
    return corrections;
}

Result<void> writeCorrections(const Corrections& corrections, const std::string& path)
{
    std::string text = csvHeader({"sample", "class", "was", "source", "site", "content"});
    for (const auto& [key, each] : corrections) {
        for (const std::string& cell : {each.location.name, each.label, each.was, each.location.source, each.site}) {
            text += csvField(cell) + ",";
        }
        std::array<char, 17> hash{'x'};  // The letter keeps a spreadsheet from rounding it like a number.
        text.append(hash.data(), key.first == 0
                                     ? hash.data()
                                     : std::to_chars(&hash[1], hash.data() + hash.size(), key.first, 16).ptr);
        text += "\n";
    }
    return platform::writeFileAtomically(path, text);
}

const Corrections::value_type* findCorrection(const Corrections& corrections, std::uint64_t content,
                                              const std::string& name)
{
    auto entry = corrections.find({content, ""});
    entry = entry == corrections.end() ? corrections.find({0, name}) : entry;
    return entry == corrections.end() ? nullptr : &*entry;
}

void addNewImages(ImageScan& scan, const Corrections& corrections)
{
    std::vector<FileLocation> locations;
    std::set<std::string> paths;  // A camera may have written several confirmed images to one path.
    for (const auto& [key, each] : corrections) {
        if (!each.location.source.empty() && each.label != kNone && paths.insert(each.location.path()).second) {
            locations.push_back(each.location);
            scan.added.push_back({.name = each.location.path(), .foundClass = each.label, .site = each.site});
        }
    }
    scan.files = locateFiles(locations, scan.files);
}

CorrectionCounts applyCorrections(const Corrections& corrections, ImportReport& report, ImportSpec& options)
{
    CorrectionCounts counts;
    std::set<CorrectionKey> applied;
    std::set<std::string> newImages;
    for (const auto& [key, each] : corrections) {
        newImages.insert(each.location.source.empty() ? "" : each.location.path());
    }
    std::set<std::string> classes;
    for (Sample& sample : report.samples) {
        const auto* entry = sample.isUsable() ? findCorrection(corrections, sample.contentHash, sample.name) : nullptr;
        const bool isNew = newImages.contains(sample.name);
        const bool isFirst = entry != nullptr && applied.insert(entry->first).second;
        if (isNew && !isFirst) {  // The file is missing or has changed, or the data have the image by now.
            sample.reason.text = GOSSIP_TEXT("excluded manually");
            options.exclude.push_back(sample.name);
        } else if (entry != nullptr && entry->second.label == kNone) {
            ++counts.leftOut;
            options.exclude.push_back(sample.name);
        } else if (entry != nullptr) {
            const std::string corrected = classOfLabel(entry->second.label, options.classes);
            if (isNew || classKey(corrected) != classKey(mergedClassOf(sample.foundClass, options.classes))) {
                ++(isNew ? counts.added : counts.changed);
                sample.foundClass = foundClassFor(corrected, options.classes);
            }
        }
        classes.insert(classKey(sample.foundClass));
    }
    for (auto& [name, members] : options.classes) {  // A class may have lost its last sample.
        std::erase_if(members,
                      [&](const auto& each) { return counts.changed > 0 && !classes.contains(classKey(each)); });
    }
    std::vector<std::string> unused;
    for (const auto& [key, each] : corrections) {
        if (!each.location.source.empty() && each.isChange() && (each.label == kNone || applied.contains(key))) {
            ++(each.label == kNone ? counts.leftOut : counts.changed);
        }
        if (!applied.contains(key) && (each.label != kNone || mayHaveReturned(each, report))) {
            unused.push_back(each.location.name.empty() ? each.location.source : each.location.name);
        }
    }
    if (!unused.empty()) {
        const LocalizedText text{
            GOSSIP_TEXT("Corrections that were not used, because the sample is missing or has changed: %1, such as %2"),
            {formatCount(unused.size()), unused.front()}};
        report.warnings.push_back({DataWarning::Kind::unusedSamples, true, text});
    }
    return counts;
}

}  // namespace gossip::datasets
