// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"
#include "engine/learning/scores/inspection.h"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

/// The result of a run on several PCs: whose training the final model contains, and how it did at each site.
namespace gossip {

/// Returns true if \p counts, one entry per class, can be the result of a test.
bool areValidTestCounts(const std::vector<ClassCounts>& counts, std::optional<int> goodClass);

/// One PC's part in the final model, and its test of that model.
struct SiteResult {
    std::string name;
    bool contributed = false;         ///< True if the final averaging included this PC.
    std::vector<ClassCounts> counts;  ///< One entry per class, or none if this PC did not test this model.

    bool operator==(const SiteResult&) const = default;
};

/// The contents of sites.json.
struct ClusterResult {
    std::string scenarioName;
    std::vector<std::string> classNames;
    std::optional<int> goodClass;  ///< Index in `classNames`.
    /// True if the protocol does not communicate. There is no common model then, and each PC tested its own.
    bool isOfSeparateModels = false;
    std::vector<SiteResult> sites;  ///< Every PC that was to take part, in the order of `nodes.hosts`.

    /// Returns the PCs that the final averaging did not include. If there are any, the model is partial.
    /// Separate models are not averaged, so there are none for them.
    [[nodiscard]] std::vector<std::string> missingSites() const;
    bool operator==(const ClusterResult&) const = default;
};

inline constexpr const char* kClusterResultFile = "sites.json";

/// Returns the names and contents of the files that hold \p result in a run folder: sites.json and sites.csv.
/// Very long names are shortened, and control characters in names are replaced.
std::vector<std::pair<std::string, std::string>> clusterResultFiles(const ClusterResult& result);
/// Parses the untrusted contents of sites.json. Fails if they are inconsistent.
Result<ClusterResult> parseClusterResult(std::string_view json);
/// Reads sites.json from a folder. Returns nullopt if there is none or it is damaged.
std::optional<ClusterResult> readClusterResult(const std::string& folder);

/// The metrics that follow from the counts of one site: one row of sites.csv.
struct SiteMetrics {
    std::string site;
    bool contributed = false;
    std::uint64_t testSamples = 0;
    std::optional<double> accuracy;          ///< Unset without test samples.
    std::optional<double> balancedAccuracy;  ///< The mean recall of the classes that were tested.
    InspectionErrors errors;
    std::vector<std::string> untestedClasses;
};

/// Returns one entry per site. All sites test on the same samples.
/// \param result  Must be consistent, as those of parseClusterResult() are.
std::vector<SiteMetrics> siteMetrics(const ClusterResult& result);

}  // namespace gossip
