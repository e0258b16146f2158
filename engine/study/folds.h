// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/study/gaussians.h"
#include "engine/study/study.h"

#include <array>
#include <map>
#include <optional>

namespace gossip::study {

/// Returns the mean and the standard deviation of a table's column, or what a site is willing to share of them.
using ColumnStatistics = std::array<double, 2> (*)(std::vector<double> numbers);
std::array<double, 2> exactStatistics(std::vector<double> numbers);

/// A dataset, divided into sites and folds. A site's folds and the order of its samples follow from their contents
/// and the split's seed: not from names, from the order of rows or files, or from other sites. The exceptions are a
/// given test set, KeptFolds, and a part that several sites have images of, which is in the same fold at all of them.
/// Threading: any thread may call the const members.
class Folds {
public:
    /// One sample of a site.
    struct Member {
        LabeledSamples Dataset::*split;  ///< The split of data() that holds the sample.
        std::uint32_t index = 0;         ///< Within that split.
        std::uint16_t label = 0;
        std::uint64_t key = 0;         ///< See SampleOrigin::key.
        std::uint64_t part = 0;        ///< Counted from 0 within the site.
        int fold = -1;                 ///< The fold that tests it, or -1 if it is only trained on.
        std::uint64_t viewOf = 0;      ///< Equal for the views of one part, and otherwise unique.
        std::uint16_t partLabel = 0;   ///< The class in the test: a part is defective if one of its views is.
        bool isForValidation = false;  ///< See holdOutValidation().
    };
    struct Site {
        std::vector<Member> members;
        std::uint64_t secret = 0;  ///< The seed of the bootstrap. It cannot be computed without the samples.
    };

    /// The folds of an earlier study, by SampleOrigin::content. A part with such a sample stays in its fold.
    using KeptFolds = std::map<std::uint64_t, int>;

    /// There is one site unless the workers of \p scenario stand for sites that the data name. Fails if a fold would
    /// leave a site nothing to train on.
    static Result<Folds> make(const Scenario& scenario, const DatasetPtr& data,
                              ColumnStatistics statistics = exactStatistics, const KeptFolds& kept = {});

    [[nodiscard]] const Dataset& data() const { return *m_data; }
    [[nodiscard]] const StudyData& description() const { return m_description; }
    [[nodiscard]] const Site& site(std::size_t index) const { return m_sites[index]; }

    /// Null unless the samples are images with a backbone and a good class.
    [[nodiscard]] const std::shared_ptr<Gaussians>& gaussians() const { return m_gaussians; }

    /// Moves about this \p share of the parts that \p fold trains on into a validation set, which no Gaussian sees. The
    /// other folds are no longer valid then.
    void holdOutValidation(int fold, double share, std::uint64_t seed);

    /// Returns the data of one training. kAllData has the test set of fold 0, because a run needs one.
    /// \param arm  Selects the Gaussians.
    /// \param onlySite  If set, the samples and the classes are those of this site.
    [[nodiscard]] DatasetPtr trainingSet(int fold, StudyArm arm = StudyArm::gossip,
                                         std::optional<std::size_t> onlySite = {}) const;
    /// For a table, returns the mean of the site's good training rows, and the deviation of all its training rows.
    /// For each product, both are those of its good rows.
    [[nodiscard]] data::SiteScaling siteScaling(std::size_t site, int fold) const;

private:
    struct TrainingData;

    Result<void> collectSites(const Scenario& scenario);
    void imputeBySite();
    void labelParts(Site& site) const;
    void addGaussians();
    void assignFolds(Site& site, std::uint64_t seed, const KeptFolds& kept) const;
    void describe(Site& site, SiteCounts& counts) const;
    [[nodiscard]] data::Standardization scalingOf(const std::vector<Member>& rows, int fold,
                                                  std::optional<int> centerClass) const;
    void appendSample(const Member& member, const data::Standardization& scaling, LabeledSamples& samples,
                      LabeledSamples& features) const;
    void appendSite(std::size_t site, TrainingData& training) const;
    [[nodiscard]] bool hasLocalClass(std::size_t site, std::size_t label) const;
    [[nodiscard]] data::Standardization tableScalingOf(const std::vector<std::size_t>& sites, int fold) const;

    DatasetPtr m_data;
    ColumnStatistics m_statistics = exactStatistics;
    /// False for tables, in which each site numbers its own lots, and for the stored work of earlier versions.
    bool m_sharesFolds = true;
    StudyData m_description;
    std::vector<Site> m_sites;
    std::shared_ptr<Gaussians> m_gaussians;
};

}  // namespace gossip::study
