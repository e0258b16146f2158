// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/import/frozen_test_set.h"

#include <gossip/core/standard_folders.h>

#include <gossip/core/atomic_file.h>

#include <nlohmann/json.hpp>
#include <zlib.h>

#include <algorithm>
#include <array>
#include <cstdio>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <system_error>
#include <utility>
#include <vector>

namespace gossip::datasets {
namespace {

namespace fs = std::filesystem;

using SortedJson = nlohmann::json;

/// Returns the key of a test set: the source path and the split settings. The validation share is left out, because
/// the validation set is drawn after the test set and has no effect on it.
SortedJson testSetKey(const DatasetSpec& spec)
{
    std::error_code unknown;
    const fs::path place = fs::weakly_canonical(fs::absolute(spec.path, unknown), unknown);
    const SplitSpec& split = spec.split;
    return {{"source", place.string()},
            {"split", {int(split.kind), split.testShare, split.seed, int(split.groupFrom), split.pattern}}};
}

std::string canonicalJsonText(const SortedJson& json)
{
    return json.dump(-1, ' ', false, SortedJson::error_handler_t::replace);  // Paths may not be valid UTF-8.
}

std::string jsonChecksum(const SortedJson& json)
{
    const std::string text = canonicalJsonText(json);
    const uLong sum = crc32_z(0, reinterpret_cast<const Bytef*>(text.data()), text.size());
    std::array<char, 16> digits{};
    std::snprintf(digits.data(), digits.size(), "%08lx", sum);
    return digits.data();
}

fs::path frozenTestFolder()
{
    return dataFolders().front() / "gossiplab" / "tested";
}

/// The contents of one file.
struct TestSetRecord {
    SortedJson subject;
    std::vector<std::string> names;    ///< The whole test set.
    std::vector<std::string> trained;  ///< Only the samples that no earlier record lists.
};

std::vector<std::string> recordedNames(const SortedJson& record, const char* key)
{
    std::vector<std::string> names;
    for (const SortedJson& name : record.value(key, SortedJson::array())) {
        if (name.is_string()) {
            names.push_back(name.get<std::string>());
        }
    }
    return names;
}

std::vector<TestSetRecord> readTestSetRecords()
{
    std::vector<TestSetRecord> sets;
    std::error_code none;
    for (fs::directory_iterator entry(frozenTestFolder(), none), end; !none && entry != end; entry.increment(none)) {
        const fs::path& path = entry->path();
        if (path.extension() != ".json") {
            continue;
        }
        std::ifstream file(path, std::ios::binary);
        const std::string text{std::istreambuf_iterator<char>(file), std::istreambuf_iterator<char>()};
        const SortedJson json = SortedJson::parse(text, nullptr, /*allow_exceptions=*/false);
        if (!json.is_object() || !json.contains("subject") || !json["subject"].is_object()) {
            continue;
        }
        sets.push_back({json["subject"], recordedNames(json, "names"), recordedNames(json, "trained")});
    }
    return sets;
}

/// Returns true if the recorded source was moved here: it has the same file name, no longer exists at its old path, and
/// most of its test samples are present. Sample names such as "ok/1.png" are too common to suffice alone.
bool isMoved(const TestSetRecord& kept, const SortedJson& subject, const std::unordered_set<std::string_view>& present)
{
    const SortedJson source = kept.subject.value("source", SortedJson());
    if (canonicalJsonText(kept.subject.value("split", SortedJson())) != canonicalJsonText(subject["split"]) ||
        !source.is_string()) {
        return false;
    }
    const fs::path before(source.get<std::string>());
    std::error_code unreadable;
    if (before.filename() != fs::path(subject["source"].get<std::string>()).filename() ||
        fs::exists(before, unreadable)) {
        return false;
    }
    const auto here = std::count_if(kept.names.begin(), kept.names.end(),
                                    [&present](const std::string& name) { return present.contains(name); });
    return std::size_t(here) * 2 > kept.names.size();
}

}  // namespace

FrozenTestSet loadFrozenTestSet(const DatasetSpec& spec, const std::unordered_set<std::string_view>& present)
{
    const SortedJson subject = testSetKey(spec);
    const std::vector<TestSetRecord> records = readTestSetRecords();
    const auto isOfSource = [&subject](const TestSetRecord& record) {
        return canonicalJsonText(record.subject) == canonicalJsonText(subject);
    };
    const bool isKnown = std::ranges::any_of(records, isOfSource);
    FrozenTestSet frozen;
    for (const TestSetRecord& record : records) {
        if (isKnown ? isOfSource(record) : isMoved(record, subject, present)) {
            frozen.tested.insert(record.names.begin(), record.names.end());
            frozen.trained.insert(record.trained.begin(), record.trained.end());
        }
    }
    return frozen;
}

Result<void> freezeTestSet(const DatasetSpec& spec, const Dataset& data)
{
    const std::vector<std::string>& tested = data.test.names;
    if (spec.path.empty()) {
        return {};
    }
    const FrozenTestSet known = loadFrozenTestSet(spec);
    std::vector<std::string> trained;
    for (const LabeledSamples* part : {&data.train, &data.validation}) {
        std::ranges::copy_if(part->names, std::back_inserter(trained),
                             [&known](const std::string& name) { return !known.trained.contains(name); });
    }
    if (trained.empty() &&
        std::ranges::all_of(tested, [&known](const std::string& name) { return known.tested.contains(name); })) {
        return {};
    }
    // Each set has its own file, so concurrent processes cannot overwrite each other's sets.
    const SortedJson subject = testSetKey(spec);
    const SortedJson record{{"subject", subject}, {"names", tested}, {"trained", trained}};
    const fs::path file = frozenTestFolder() / (jsonChecksum(subject) + '-' + jsonChecksum(record) + ".json");
    std::error_code refused;  // The write below reports any failure.
    fs::create_directories(file.parent_path(), refused);
    const Result<void> written = platform::writeFileAtomically(file.string(), canonicalJsonText(record));
    return fs::exists(file, refused) ? Result<void>() : written;  // Another process may have written the same file.
}

}  // namespace gossip::datasets
