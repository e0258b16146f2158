// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/report/study/study_page.h"
#include "engine/study/study_folder.h"
#include "tests/fuzz/fuzz_target.h"
#include "tests/support/sample_studies.h"

#include <algorithm>
#include <nlohmann/json.hpp>

using namespace gossip;

namespace {

using Json = nlohmann::json;

const Json& wholeStudy()
{
    static const Json study = Json::parse(studyJson(test::sampleStudy()));
    return study;
}

}  // namespace

/// A whole study.json is too long to mutate well, so an input is a JSON merge patch for one (RFC 7386).
std::vector<QByteArray> fuzz::seeds()
{
    constexpr std::size_t kMaxSeedBytes = 2000;
    std::vector<QByteArray> patches;
    for (const auto& [key, value] : wholeStudy().items()) {
        if (const std::string patch = Json::object({{key, value}}).dump(); patch.size() <= kMaxSeedBytes) {
            patches.push_back(QByteArray::fromStdString(patch));
        }
    }
    for (const auto& [key, value] : wholeStudy()["arms"]["gossip"].items()) {
        patches.push_back(QByteArray::fromStdString(Json({{"arms", {{"gossip", {{key, value}}}}}}).dump()));
    }
    return patches;
}

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size)
{
    constexpr std::ptrdiff_t kMaxBrackets = 200;  // Merging recurses, and this bounds its depth.
    const auto brackets = std::count(data, data + size, '{') + std::count(data, data + size, '[');
    const Json patch = Json::parse(data, data + size, nullptr, /*allow_exceptions=*/false);
    if (!patch.is_object() || brackets > kMaxBrackets) {
        return 0;
    }
    Json changed = wholeStudy();
    changed.merge_patch(patch);
    const Result<Study> study = parseStudyJson(changed.dump());
    if (!study) {
        fuzz::mustBeOneSentence(study.error().message);
    } else if (study->isComplete()) {
        fuzz::must(!studyPage(*study).headline.str().empty());
    }
    return 0;
}
