// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/experiment/study/site_study.h"

#include "engine/core/json/json_document.h"
#include "engine/core/system/files.h"
#include "engine/experiment/study/conclusion.h"
#include "engine/run/folder/prices_file.h"
#include "engine/run/scenario/parser.h"

#include <algorithm>
#include <cmath>
#include <filesystem>
#include <map>
#include <system_error>
#include <utility>

namespace gossip::study {

namespace {

constexpr const char* kSiteCountsFile = "/site-counts.json";
constexpr const char* kSiteScenarioFile = "/site-scenario.json";
constexpr const char* kThresholdPricesFile = "/threshold-prices.json";
constexpr std::size_t kMaxSiteCountsBytes = 128'000'000;

/// Fills in what the runs say about an arm, apart from its scores.
void describeSiteArm(const SiteStudy& sites, StudyArm arm, Study& study)
{
    StudyArmResult& result = study.arms[std::size_t(arm)];
    const std::size_t models = sites.data.modelCount(arm);
    for (std::size_t site = 0; site < models; ++site) {
        result.learningRates.push_back(sites.tunedRate(arm, site));
    }
    result.hasDiverged = sites.hasDiverged(arm);
    const std::vector<const SiteRun*> runs = sites.countedRuns(arm);
    for (std::size_t i = 0; i < runs.size() && !result.hasDiverged; ++i) {
        result.models.push_back({std::to_string(runs[i]->id), runs[i]->thresholds[i % models]});
        result.bytesSent += runs[i]->bytesSent / double(runs.size());
        study.hasTunedThresholds = study.hasTunedThresholds && runs[i]->hasTunedThresholds;
    }
}

/// Maps the counted samples whose images this PC has copied to their indices in its own test set.
std::map<std::size_t, std::size_t> ownImages(const SiteStudy& sites, const SplitSamples& test)
{
    std::map<std::size_t, std::size_t> images;
    const auto first = std::size_t(std::ranges::find(test.sites, sites.ownSite) - test.sites.begin());
    for (std::size_t i = 0; i < sites.ownOrder.size() && first + i < test.sites.size(); ++i) {
        if (std::ranges::count(sites.copied, std::size_t(sites.ownOrder[i])) > 0) {
            images[first + i] = sites.ownOrder[i];
        }
    }
    return images;
}

/// Adds the scores and the verdict to \p study. Returns false if the counts are invalid.
bool scoreSiteCounts(const SiteStudy& sites, Study& study)
{
    const std::vector<CountedModel> models = sites.countedModels();
    const std::size_t classes = sites.data.classes.size();
    CountedSamples counted{{}, std::vector<Answers>(models.size())};
    for (std::size_t site = 0; site < sites.counts.size(); ++site) {
        if (!addCounts(counted, sites.counts[site], site, classes)) {
            return false;
        }
    }
    const StudySamples samples{std::move(counted.samples), {}};
    const Scorer scorer(sites.data, samples, study.prices);
    if (countByClass(samples.test, classes) != sites.data.test || !scorer.canTest(Parts::own)) {
        return false;
    }
    const double chosenAt = Scorer(sites.data, samples, sites.thresholdPrices).missWeight();
    study.thresholdsFitPrices = std::abs(scorer.missWeight() - chosenAt) < 1e-9;
    Conclusion conclusion(study, scorer, sites.isCrossTested());
    std::vector<TestedModel> ofRun;
    for (std::size_t i = 0; i < models.size(); ++i) {
        ofRun.push_back({predictionsFrom(samples.test.labels, counted.models[i])});
        if (!models[i].owner || ofRun.size() == sites.data.sites.size()) {
            conclusion.addModels(models[i].arm, models[i].seed, ofRun);
            ofRun.clear();
        }
    }
    const std::map<std::size_t, std::size_t> images = ownImages(sites, samples.test);
    std::vector<std::size_t> copied;
    for (const auto& [sample, ownIndex] : images) {
        copied.push_back(sample);
    }
    conclusion.conclude(copied);
    for (std::vector<std::size_t>* shown : {&study.foundOnlyTogether, &study.stillMissed}) {
        std::ranges::transform(*shown, shown->begin(), [&](std::size_t sample) { return images.at(sample); });
    }
    return true;
}

}  // namespace

const SiteRun* SiteStudy::findRun(StudyArm arm, std::uint64_t seed, double learningRate) const
{
    const auto found = std::ranges::find_if(runs, [&](const SiteRun& run) {
        return run.arm == arm && run.seed == seed && run.learningRate == learningRate;
    });
    return found == runs.end() ? nullptr : &*found;
}

double SiteStudy::tunedRate(StudyArm arm, std::size_t site) const
{
    const SiteRun* best = nullptr;
    const auto loss = [site](const SiteRun& run) { return std::pair(run.hasDiverged, run.validationErrors[site]); };
    for (const SiteRun& run : runs) {
        if (run.arm == arm && run.seed == seeds.front() && (best == nullptr || loss(run) < loss(*best))) {
            best = &run;
        }
    }
    return best != nullptr ? best->learningRate : scenario.training.learningRate;
}

const SiteRun* SiteStudy::tunedRun(StudyArm arm, std::uint64_t seed, std::size_t site) const
{
    return findRun(arm, seed, tunedRate(arm, site));
}

std::vector<const SiteRun*> SiteStudy::countedRuns(StudyArm arm) const
{
    std::vector<const SiteRun*> all;
    for (std::size_t seed = 0; seed < countedSeeds; ++seed) {
        for (std::size_t site = 0; site < data.modelCount(arm); ++site) {
            all.push_back(tunedRun(arm, seeds[seed], site));
        }
    }
    return all;
}

bool SiteStudy::hasDiverged(StudyArm arm) const
{
    return std::ranges::any_of(countedRuns(arm), &SiteRun::hasDiverged);
}

bool SiteStudy::isCrossTested() const
{
    return std::ranges::all_of(countedRuns(StudyArm::local), &SiteRun::isCrossTested);
}

std::vector<CountedModel> SiteStudy::countedModels() const
{
    std::vector<CountedModel> models;
    for (const StudyArm arm : kStudyArms) {
        const bool isPerSite = arm == StudyArm::local && isCrossTested();
        const std::size_t usableSeeds = hasDiverged(arm) ? 0 : countedSeeds;
        for (std::size_t seed = 0; seed < usableSeeds; ++seed) {
            for (std::size_t site = 0; site < (isPerSite ? data.sites.size() : 1); ++site) {
                models.push_back({arm, seeds[seed], isPerSite ? Owner(site) : std::nullopt});
            }
        }
    }
    return models;
}

std::optional<Study> studyOf(const SiteStudy& sites, const ProductionAssumptions& prices)
{
    Study study;
    study.scenario = sites.scenario;
    study.data = sites.data;
    study.prices = prices;
    study.seeds.assign(sites.seeds.begin(), sites.seeds.begin() + std::ptrdiff_t(sites.countedSeeds));
    study.plannedSeeds = sites.seeds.size();
    study.isComplete = sites.countedSeeds == sites.seeds.size();
    study.hasTunedThresholds = true;
    for (const StudyArm arm : kStudyArms) {
        if (std::ranges::count(sites.countedRuns(arm), nullptr) > 0) {
            return std::nullopt;
        }
        describeSiteArm(sites, arm, study);
    }
    return study.seeds.empty() || scoreSiteCounts(sites, study) ? std::optional(std::move(study)) : std::nullopt;
}

Result<SiteStudy> readSiteStudy(const std::string& folder)
{
    std::optional<SiteStudy> sites =
        parseSiteStudy(platform::readFile(folder + kSiteCountsFile, kMaxSiteCountsBytes).value_or(""));
    const Result<Scenario> stored =
        parseScenario(platform::readFile(folder + kSiteScenarioFile, scenario::kMaxDocumentBytes).value_or(""));
    const Result<ProductionAssumptions> prices = readPricesFile(folder + kThresholdPricesFile);
    if (!sites || !stored || !prices || stored->nodes.hosts.size() != sites->data.sites.size()) {
        return error(GOSSIP_TEXT("%1 does not hold a study on several PCs, or it is damaged."), {folder});
    }
    sites->scenario = *stored;
    sites->thresholdPrices = *prices;
    return std::move(*sites);
}

Result<void> writeSiteStudy(const SiteStudy& sites, const std::string& folder)
{
    GOSSIP_TRY(platform::writeFileAtomically(folder + kSiteScenarioFile, toJson(sites.scenario)));
    GOSSIP_TRY(platform::writeFileAtomically(folder + kThresholdPricesFile, pricesJson(sites.thresholdPrices)));
    return platform::writeFileAtomically(folder + kSiteCountsFile, siteStudyJson(sites));
}

std::string siteModelPath(const std::string& folder, const std::string& run, Owner owner)
{
    return folder + "/model-" + run + (owner ? "-" + std::to_string(*owner) : "") + ".onnx";
}

}  // namespace gossip::study

bool gossip::isStudyOnPcs(const std::string& folder)
{
    std::error_code ignored;
    return std::filesystem::exists(folder + study::kSiteCountsFile, ignored);
}
