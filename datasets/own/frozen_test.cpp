// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/own/frozen_test.h"

#include "datasets/places.h"

#include <gossip/whole_file.h>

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

/// What was tested with these names: another split has another test set.
SortedJson subjectOf(const DatasetSpec& spec)
{
    std::error_code unknown;
    const fs::path place = fs::weakly_canonical(fs::absolute(spec.path, unknown), unknown);
    const SplitSpec& split = spec.split;
    return {
        {"source", place.string()},
        {"split",
         {int(split.kind), split.testShare, split.validationShare, split.seed, int(split.groupFrom), split.pattern}}};
}

std::string frozenText(const SortedJson& json)
{
    return json.dump(-1, ' ', false, SortedJson::error_handler_t::replace);  // paths may be no UTF-8
}

std::string sumOf(const SortedJson& json)
{
    const std::string text = frozenText(json);
    const uLong sum = crc32_z(0, reinterpret_cast<const Bytef*>(text.data()), text.size());
    std::array<char, 16> digits{};
    std::snprintf(digits.data(), digits.size(), "%08lx", sum);
    return digits.data();
}

fs::path folder()
{
    return dataFolders().front() / "gossiplab" / "tested";
}

/// One test set by which a run has been judged.
struct KeptTest {
    SortedJson subject;
    std::vector<std::string> names;
};

/// All whose file's name begins so.
std::vector<KeptTest> keptSets(const std::string& beginning)
{
    std::vector<KeptTest> sets;
    std::error_code none;
    for (fs::directory_iterator entry(folder(), none), end; !none && entry != end; entry.increment(none)) {
        const fs::path& path = entry->path();
        if (path.extension() != ".json" || !path.filename().string().starts_with(beginning)) {
            continue;
        }
        std::ifstream file(path, std::ios::binary);
        const std::string text{std::istreambuf_iterator<char>(file), std::istreambuf_iterator<char>()};
        const SortedJson json = SortedJson::parse(text, nullptr, /*allow_exceptions=*/false);
        if (!json.is_object() || !json.contains("subject") || !json["subject"].is_object()) {
            continue;
        }
        KeptTest kept{json["subject"], {}};
        for (const SortedJson& name : json.value("names", SortedJson::array())) {
            if (name.is_string()) {
                kept.names.push_back(name.get<std::string>());
            }
        }
        sets.push_back(std::move(kept));
    }
    return sets;
}

/// Whether these are the same data in another place: a folder or file of this name is gone from its old one, and most
/// of what was tested is here. Names like "ok/1.png" alone are those of many.
bool isMoved(const KeptTest& kept, const SortedJson& subject, const std::unordered_set<std::string_view>& present)
{
    const SortedJson source = kept.subject.value("source", SortedJson());
    if (frozenText(kept.subject.value("split", SortedJson())) != frozenText(subject["split"]) || !source.is_string()) {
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

std::unordered_set<std::string> rememberedTest(const DatasetSpec& spec,
                                               const std::unordered_set<std::string_view>& present)
{
    const SortedJson subject = subjectOf(spec);
    std::unordered_set<std::string> names;
    for (const KeptTest& kept : keptSets(sumOf(subject))) {
        if (frozenText(kept.subject) == frozenText(subject)) {
            names.insert(kept.names.begin(), kept.names.end());
        }
    }
    if (names.empty() && !present.empty()) {
        for (const KeptTest& kept : keptSets("")) {
            if (isMoved(kept, subject, present)) {
                names.insert(kept.names.begin(), kept.names.end());
            }
        }
    }
    return names;
}

Result<void> rememberTestSet(const DatasetSpec& spec, const Dataset& data)
{
    const std::vector<std::string>& tested = data.test.names;
    if (spec.path.empty()) {
        return {};
    }
    const std::unordered_set<std::string> known = rememberedTest(spec);
    if (std::all_of(tested.begin(), tested.end(), [&known](const std::string& name) { return known.contains(name); })) {
        return {};
    }
    // A file of its own for each set: two programs at once have nothing to overwrite.
    const SortedJson subject = subjectOf(spec);
    const fs::path file = folder() / (sumOf(subject) + '-' + sumOf(tested) + ".json");
    std::error_code refused;  // writing says it better
    fs::create_directories(file.parent_path(), refused);
    const Result<void> written =
        platform::writeFileAtomically(file.string(), frozenText({{"subject", subject}, {"names", tested}}));
    return fs::exists(file, refused) ? Result<void>() : written;  // another program may have written the same
}

}  // namespace gossip::datasets
