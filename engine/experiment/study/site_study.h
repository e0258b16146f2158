// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/experiment/study/paired_counts.h"
#include "engine/experiment/study/scorer.h"
#include "engine/experiment/study/study.h"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

/// What the PC that leads a study on several PCs knows and stores about it.
namespace gossip::study {

/// A finished run on all sites. The vectors have one entry per site, for the model that this site uses.
struct SiteRun {
    std::uint64_t id = 0;
    StudyArm arm = StudyArm::local;
    std::uint64_t seed = 0;
    double learningRate = 0.0;
    bool hasDiverged = false;
    bool isCrossTested = false;  ///< True if every site has tested the lone models of all sites.
    bool hasTunedThresholds = true;
    double bytesSent = 0.0;
    std::vector<double> thresholds = {};
    std::vector<double> validationErrors = {};
};

/// A model whose answers are in the sites' tables of counts.
struct CountedModel {
    StudyArm arm = StudyArm::local;
    std::uint64_t seed = 0;
    Owner owner;  ///< If unset, each site has tested the model that it uses itself.
};

struct SiteStudy {
    std::string runName;  ///< The name under which the nodes know the runs. It is unique to this study.
    Scenario scenario;
    ProductionAssumptions thresholdPrices;  ///< The prices at which the thresholds are chosen.
    StudyData data;
    std::vector<std::uint64_t> seeds;
    std::vector<SiteRun> runs;
    std::size_t countedSeeds = 0;    ///< How many of `seeds` are covered by `counts`.
    std::vector<CountTable> counts;  ///< By site, for countedModels().
    /// The site whose test images this PC has, their Tally::order, and the indices of those in kImagesFile.
    std::optional<std::size_t> ownSite;
    std::vector<std::uint32_t> ownOrder;
    std::vector<std::size_t> copied;

    /// Returns the run with these settings, or null.
    [[nodiscard]] const SiteRun* findRun(StudyArm arm, std::uint64_t seed, double learningRate) const;
    /// Returns the learning rate with which the site's model did best on validation data, with the first seed.
    [[nodiscard]] double tunedRate(StudyArm arm, std::size_t site) const;
    /// Returns the run at that rate, or null.
    [[nodiscard]] const SiteRun* tunedRun(StudyArm arm, std::uint64_t seed, std::size_t site) const;
    /// Returns the tunedRun() of each counted seed and then of each owner of a model of \p arm.
    [[nodiscard]] std::vector<const SiteRun*> countedRuns(StudyArm arm) const;
    /// These three require that none of the countedRuns() is null.
    [[nodiscard]] bool hasDiverged(StudyArm arm) const;
    [[nodiscard]] bool isCrossTested() const;
    [[nodiscard]] std::vector<CountedModel> countedModels() const;
};

/// Computes the results. Returns nullopt if the runs or counts, which need not be trusted, do not fit together.
std::optional<Study> studyOf(const SiteStudy& sites, const ProductionAssumptions& prices);

/// These two block. A folder stays readable if the process is killed while it is written.
Result<SiteStudy> readSiteStudy(const std::string& folder);
Result<void> writeSiteStudy(const SiteStudy& sites, const std::string& folder);
/// Returns the path of a model that has been fetched from the sites.
std::string siteModelPath(const std::string& folder, const std::string& run, Owner owner);

/// The JSON form of all but the scenario and the prices. The parser returns nullopt if \p text is invalid.
std::string siteStudyJson(SiteStudy sites);
std::optional<SiteStudy> parseSiteStudy(const std::string& text);

}  // namespace gossip::study
