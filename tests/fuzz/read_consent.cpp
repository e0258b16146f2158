// SPDX-License-Identifier: GPL-3.0-or-later
// Reads the file in which a PC keeps its consent to a study, and the record of the samples that the consent covers.
#include "engine/core/spec/import_spec.h"
#include "engine/remote/study/site_consent.h"
#include "tests/fuzz/fuzz_target.h"
#include "tests/fuzz/with_checksum.h"

#include <algorithm>

using namespace gossip;
using namespace gossip::remote;

namespace {

constexpr const char* kStudyFolder = "/study";

bool isConsentOnRecord(const std::string& fileContent)
{
    fuzz::written("consent", std::vector<std::uint8_t>(fileContent.begin(), fileContent.end()));
    return SiteConsent::isOnRecord(kStudyFolder, fuzz::ownFolder().path().toStdString());
}

/// Stands for the user's table, of whose four rows two are equal.
Result<DatasetPtr> loadRows(const Scenario& scenario)
{
    const std::set<std::string>& only = scenario.dataset.import->only;
    const auto rows = std::make_shared<Dataset>();
    rows->classNames = {"OK", "NG"};
    for (int row = 0; row < 4; ++row) {
        SampleOrigin origin;
        origin.name = std::to_string(row);
        origin.key = std::uint64_t(std::min(row, 2));
        if (only.empty() || only.contains(origin.name)) {
            rows->train.origins.push_back(origin);
            rows->train.labels.push_back(row == 0 ? 1 : 0);
        }
    }
    return DatasetPtr(rows);
}

std::vector<std::pair<std::uint64_t, std::string>> contentOf(const ConsentedSamples& samples)
{
    std::vector<std::pair<std::uint64_t, std::string>> content;
    for (const ConsentedSample& sample : samples) {
        content.emplace_back(sample.key, sample.label);
    }
    return content;
}

}  // namespace

/// An input is either the whole file or only its samples, which cannot be got from a SiteConsent.
std::vector<QByteArray> fuzz::seeds()
{
    ConsentedSamples samples = listSamples(**loadRows(Scenario()));
    samples.pop_back();
    StudyOffer offer{.id = 7, .falseAlarmRate = kFalseAlarmRates.front()};
    offer.members = {{"A", std::string(transport::kKeyBytes, 'a')}, {"B", std::string(transport::kKeyBytes, 'b')}};
    bool sharesLocalModel = true;
    std::string folder = kStudyFolder;
    std::string emptyJson = "{}";
    std::vector<std::string> leftOut = {"B"};
    Archive archive = Archive::forSaving();
    archive(offer, sharesLocalModel, folder, emptyJson, emptyJson, leftOut, samples);
    const std::string file = archive.finish();
    must(isConsentOnRecord(withChecksum(file)));
    must(loadConsentedData(samples, {}, {}, loadRows)->hasGrown);
    return {QByteArray::fromStdString(file), QByteArray::fromStdString(toBytes(samples))};
}

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size)
{
    const std::string bytes = fuzz::withChecksum({data, data + size});
    static_cast<void>(isConsentOnRecord(bytes));

    // Whatever the record holds, even in the wrong order, a study gets exactly those samples or none.
    if (const std::optional<ConsentedSamples> samples = fromBytes<ConsentedSamples>(bytes)) {
        const Result<ConsentedData> loaded = loadConsentedData(*samples, {}, {}, loadRows);
        fuzz::must(bool(loaded));
        if (loaded->data) {
            fuzz::must(std::ranges::is_permutation(contentOf(listSamples(*loaded->data)), contentOf(*samples)));
        }
    }
    return 0;
}
