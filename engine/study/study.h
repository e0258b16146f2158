// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"
#include "engine/core/spec/enum_names.h"
#include "engine/core/spec/scenario.h"
#include "engine/learning/data/dataset.h"
#include "engine/learning/scores/inspection.h"
#include "engine/learning/scores/statistics.h"
#include "engine/scenario/measured_network.h"
#include "engine/study/prices.h"

#include <array>
#include <optional>

namespace gossip {

// A study says how good a model is on the user's data, and whether training it together by gossip is worth it. This
// header holds its result, and resources/docs/study.md defines every number. These terms are used throughout:
// - A part is one physical piece or lot, of which there may be several samples. A fold never divides a part.
// - Views are several images of one part that get a single verdict. The worst view, with the highest score, decides.
// - A fold is one of the five subsets of a site's parts. Its models are tested on it, and trained on the other four.
// - A kind is a class of defect, which is every class but the good one.
// - An error is the share of missed defects or, without a good class, 1 minus the balanced accuracy.

/// The ways of training that a study compares: each site by itself, all sites by gossip, and all data in one place.
enum class StudyArm { local, gossip, centralized };
inline constexpr std::array kStudyArms = {StudyArm::local, StudyArm::gossip, StudyArm::centralized};

/// The names of the arms in files.
template <>
struct EnumNames<StudyArm> {
    static constexpr std::array<std::pair<StudyArm, const char*>, 3> kAll{
        {{StudyArm::local, "local"}, {StudyArm::gossip, "gossip"}, {StudyArm::centralized, "centralized"}}};
};

/// It also serves as the least number of parts that count as enough, which is one per fold: for a site's threshold, and
/// for a kind to be known or tested at a site.
inline constexpr int kStudyFolds = 5;
inline constexpr int kAllData = kStudyFolds;  ///< As a fold, it leaves no sample out of the training.
inline constexpr double kDefaultFalseAlarmRate = 0.05;
/// The false-alarm rates that the user can choose, in ascending order.
inline constexpr std::array kFalseAlarmRates{0.001, 0.002, 0.005, 0.01, 0.02, 0.05, 0.1, 0.2, 0.3, 0.5};

/// The version of Gossip Lab that last changed what a study's numbers mean. Version 3 counted the payload of messages,
/// and smoothed the misses on unseen kinds. Version 4 counted heartbeats as traffic.
inline constexpr int kStudyVersion = 5;

/// What a site shares about its data. The counts are by class.
struct SiteCounts {
    std::string name;              ///< Empty if the data name no sites.
    std::string fingerprint = {};  ///< A hash of its samples, labels and folds, which reveals changed data.
    std::vector<std::uint32_t> testSamples = {};
    std::vector<std::uint32_t> testParts = {};
    std::vector<std::uint32_t> trainingParts = {};  ///< With five folds, these are the test parts.
    /// The number of views of a complete part. If there are several, a test sample is a part and not an image.
    std::uint32_t views = 1;

    bool operator==(const SiteCounts&) const = default;
};

/// Describes the data of a study, without the samples themselves.
struct StudyData {
    bool isTable = false;
    /// If each site is a PC that has kept its data: the site that this PC is. Only that one has scores and models here.
    std::optional<int> ownSite;
    bool sharesLocalModels = true;  ///< False if a site has not agreed to the test on unseen kinds.
    int folds = kStudyFolds;        ///< It is 1 if the test set is given.
    std::vector<std::string> classes;
    std::optional<int> goodClass;  ///< An index into `classes`.
    std::vector<SiteCounts> sites;
    std::vector<std::string> missingSites = {};  ///< The PCs that were asked, and without which the study went on.
    double sourceBytes = 0.0;
    DataWarnings warnings;

    [[nodiscard]] bool isConsistent() const;  ///< The other members require that it is.
    [[nodiscard]] bool isOnSeveralNodes() const { return ownSite.has_value(); }
    [[nodiscard]] bool isOnThisNode(std::size_t site) const { return !ownSite || *ownSite == int(site); }
    /// Returns the sum of \p counts, which are by class, without that of the good class.
    [[nodiscard]] double defectsAmong(const std::vector<std::uint32_t>& counts) const;
    [[nodiscard]] double goodSamples(std::size_t site) const;
    [[nodiscard]] double defects(std::size_t site) const;     ///< Without a good class: all test samples.
    [[nodiscard]] bool hasThreshold(std::size_t site) const;  ///< That takes five good parts, or no good class.
    [[nodiscard]] bool isScored(std::size_t site) const { return hasThreshold(site) && defects(site) > 0; }
    [[nodiscard]] double scoredDefects() const;  ///< Over all sites. If there are none, the misses are unknown.
    /// Returns scoredDefects() without those that share a part or lot with another one.
    [[nodiscard]] double scoredDefectiveParts() const;
    /// Returns the kinds of which \p site has fewer than five parts, while another site can test five.
    [[nodiscard]] std::vector<std::uint16_t> lackedKinds(std::size_t site) const;
    [[nodiscard]] bool lacksConsent() const;  ///< True if a site lacks a kind, and that may not be tested.
};

/// How a model does at one of Study::falseAlarmRates(). A `point` is an index into these rates.
struct OperatingPoint {
    double falseAlarms = 0.0;  ///< The actual rate, which is higher at a site with few good samples.
    double error = 0.0;
    double threshold = 0.0;  ///< For the exported model of one site: the log-odds above which it rejects.
};

/// The result of one arm on the parts of one site.
struct SiteCurve {
    std::vector<OperatingPoint> curve;   ///< Empty unless StudyData::hasThreshold().
    std::uint32_t thresholdSamples = 0;  ///< The number of good samples that have set the export's thresholds.
    data::SiteScaling scaling;           ///< See SiteCalibration.
    /// The wrong answers at the study's rate by class, as a plain count. Those of the good class are false alarms.
    std::vector<std::uint32_t> mistakes = {};
    data::HeatScale heatScale = {};
};

/// The errors of one arm as they were counted, with 95 % intervals.
struct StudyArmResult {
    Estimate own;                    ///< Of each site's model on the parts of that site.
    std::optional<Estimate> unseen;  ///< On the kinds that a site lacks, on the parts of the sites that have them.
    std::vector<SiteCurve> bySite;
};

enum class StudyVerdict {
    checkData,               ///< A question about the data is still open.
    missesUnknown,           ///< No defect was tested.
    notUsable,               ///< The model misses too much even at many false alarms, or is no better than guessing.
    together,                ///< Gossip is clearly better on a site's own parts.
    togetherForUnseenKinds,  ///< Gossip is clearly better on the kinds that a site lacks.
    local,                   ///< Gossip gains little or nothing.
    open,                    ///< The evidence does not suffice to tell.
    singleSite               ///< There are no sites to compare.
};

/// The mistakes of a repeated study and of the study before it, on the parts that both have tested and with the
/// corrected labels. Without a good class, every part counts as a defect and every wrong class as a miss.
struct RepeatComparison {
    struct Counts {
        std::uint32_t defects = 0;
        std::uint32_t missed = 0;
        std::uint32_t good = 0;
        std::uint32_t falseAlarms = 0;
    };
    Counts before;
    Counts after;
};

/// The plain count of one class's mistakes, over all sites.
struct KindResult {
    std::string name;
    double missed = 0.0;
    double tested = 0.0;
};

/// The defects that one site misses with its own model and with the shared one.
struct SiteGap {
    std::size_t site = 0;
    double alone = 0.0;
    double together = 0.0;
};

/// The user's network, and how long one training of the shared model would take between real PCs on it.
struct StudyNetwork {
    MeasuredNetwork measured;
    double trainingS = 0.0;
    double stepMs = 0.0;  ///< The time from step to step, including the waits for a full link and for other sites.
};

/// All that the sites on several PCs have sent, also between the trainings and for those that were repeated.
struct MeasuredTraffic {
    double bytes = 0.0;
    double heartbeatBytes = 0.0;  ///< They are monitoring, and not part of `bytes`.
};

/// A study as far as it has run.
struct Study {
    int version = kStudyVersion;  ///< Whose rules gave the numbers.
    Scenario scenario;
    double falseAlarmRate = kDefaultFalseAlarmRate;
    ProductionAssumptions prices;
    std::optional<StudyNetwork> network;  ///< Like the prices, it changes no result.
    StudyData data;
    /// The traffic of each training that has finished, in the order of study::trainingsOf().
    std::vector<std::optional<double>> bytesSent;
    std::optional<MeasuredTraffic> measured;  ///< Only on several PCs.
    double seconds = 0.0;                     ///< The real time that it has taken.

    /// On several PCs: this site's results by arm, from when it holds its final models until the study is complete.
    /// They let it export those models although the others never answer again.
    std::vector<SiteCurve> ownCurves;

    /// These are unset until the study is complete. Only those of hasArm() are set then.
    std::array<std::optional<StudyArmResult>, kStudyArms.size()> arms;
    Estimate ownGain;                    ///< The error of StudyArm::local minus that of StudyArm::gossip.
    std::optional<Estimate> unseenGain;  ///< The same for StudyArmResult::unseen.
    StudyVerdict verdict = StudyVerdict::open;
    std::optional<RepeatComparison> repeat;  ///< Only for a study that repeats another one.

    [[nodiscard]] const std::optional<StudyArmResult>& arm(StudyArm which) const { return arms[std::size_t(which)]; }
    /// A single site has only StudyArm::centralized, and sites on several PCs have only the other two.
    [[nodiscard]] bool hasArm(StudyArm which) const;
    [[nodiscard]] bool isComplete() const { return arm(mainArm()).has_value(); }
    [[nodiscard]] bool isConsistent() const;  ///< True if the lists of a study from an untrusted source fit together.
    [[nodiscard]] bool hasSites() const { return data.sites.size() > 1; }
    [[nodiscard]] bool isLinear() const;  ///< True for the proposed models, after which a neural network is offered.
    [[nodiscard]] bool hasHeatMaps() const { return data.goodClass && !scenario.model.backbone.empty(); }
    /// Returns the arm that the headline speaks of, and that is exported unless the user chooses another.
    [[nodiscard]] StudyArm mainArm() const;
    /// Returns kFalseAlarmRates and the study's rate, in ascending order. Without a good class there is only the
    /// latter.
    [[nodiscard]] std::vector<double> falseAlarmRates() const;
    [[nodiscard]] std::size_t defaultPoint() const;  ///< The index of the study's rate in falseAlarmRates().
    /// Returns the fold whose models are exported. The thresholds from five folds fit a linear model that is trained
    /// again on all data, but not a neural network, whose scores shift from one training to the next.
    [[nodiscard]] int exportedFold() const;

    /// Returns null if the arm has no result at \p site yet.
    [[nodiscard]] const SiteCurve* curveOf(StudyArm which, std::size_t site) const;

    // These require that the arm has a result.

    /// Returns the mean of the sites' rates, weighted by their samples. It has no threshold.
    [[nodiscard]] OperatingPoint overAllSites(StudyArm which, std::size_t point) const;
    /// Returns the tested kinds of defect or, without a good class, the classes. The largest share missed comes first.
    [[nodiscard]] std::vector<KindResult> missesByKind(StudyArm which) const;
    /// Returns the sites whose two counts differ by at least five defects and ten points. The one that gains most comes
    /// first. There are none without sites or without a good class.
    [[nodiscard]] std::vector<SiteGap> sitesWithLargeGap() const;
    /// Returns the yearly cost of errors if the prices suffice. It counts one more missed defect than was seen.
    [[nodiscard]] std::optional<double> costAt(StudyArm which, std::size_t point) const;
    /// Returns the point with the lowest costAt(), or defaultPoint() if none is cheaper.
    [[nodiscard]] std::size_t cheapestPoint(StudyArm which) const;
};

/// Fails if \p prices are given only in part, because the missing numbers would have to be invented.
Result<void> checkStudyPrices(const ProductionAssumptions& prices);

}  // namespace gossip
