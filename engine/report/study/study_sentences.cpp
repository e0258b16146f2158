// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/report/study/study_sentences.h"

#include "engine/core/spec/import_spec.h"
#include "engine/core/text/format.h"
#include "engine/core/text/string_utils.h"
#include "engine/learning/backbone/pretrained.h"
#include "engine/report/report_format.h"
#include "engine/report/study/sentences.h"
#include "engine/report/study/study_advice.h"
#include "engine/scenario/model_label.h"
#include "engine/study/bootstrap.h"
#include "engine/study/predicted_samples.h"
#include "engine/study/study_headline.h"
#include "engine/study/study_model.h"
#include "engine/study/study_training.h"

#include <algorithm>
#include <cmath>
#include <numeric>

namespace gossip::report {

namespace {

LocalizedText folderPrivacyText(const Study& study)
{
    if (study.scenario.dataset.path.empty()) {
        return {};
    }
    if (study.data.isTable) {
        return fixedSentence(
            GOSSIP_TEXT("The study’s folder also holds the table’s rows, so pass on a report instead."));
    }
    return fixedSentence(GOSSIP_TEXT("The study’s folder also holds some of the images, so pass on a report instead."));
}

// --- The warning ---

/// Returns true if the site's own model is good on its parts, while the shared model is far worse than guessing.
bool disagreesWithOtherSites(const Study& study, std::size_t site)
{
    constexpr double kPoorError = 0.3;
    if (study.data.defects(site) < kFewDefects) {
        return false;
    }
    // At the last operating point, guessing misses half of the defects.
    const double localError = study.arm(StudyArm::local)->bySite[site].curve.back().error;
    const double gossipError = study.arm(StudyArm::gossip)->bySite[site].curve.back().error;
    return localError < kPoorError && gossipError > 1.0 - kPoorError;
}

LocalizedText warningAboutSite(const Study& study, std::size_t site)
{
    const StudyData& data = study.data;
    const std::string& name = data.sites[site].name;
    const bool hasDefects = data.defects(site) > 0;
    if (!data.hasThreshold(site) && hasDefects) {
        return {GOSSIP_TEXT("%1 is not scored, because it has fewer than five good parts."), {name}};
    }
    if (data.hasThreshold(site) && !hasDefects && data.scoredDefects() > 0) {
        return {GOSSIP_TEXT("%1 has no defects, so its misses are unknown."), {name}};
    }
    if (disagreesWithOtherSites(study, site)) {
        return {GOSSIP_TEXT("The labels of %1 disagree with those of the other sites."), {name}};
    }
    return {};
}

// --- The explanation ---

/// A site's own kinds are the kinds of defect in its own data, and the gain is how much training together lowers the
/// error on them. No gain has been shown when this is called, so the upper end of the interval tells whether a
/// worthwhile one is still possible.
const char* ownKindsSentence(const Study& study)
{
    const double bestGain = study.ownGain.interval->high;
    if (bestGain >= study::kWorthwhileGain) {
        return GOSSIP_TEXT("For the kinds that it knows, there are too few samples to tell.");
    }
    if (bestGain < 0.0) {
        return GOSSIP_TEXT("For the kinds that it knows, it is slightly worse.");
    }
    return GOSSIP_TEXT("For the kinds that it knows, it gains little or nothing.");
}

/// Returns the template that compares the local models, %1, with the shared model, %2.
const char* localAgainstGossipSentence(const Study& study)
{
    if (study.verdict == StudyVerdict::together) {
        return GOSSIP_TEXT("Training together is better than training alone: %2 against %1.");
    }
    const double bestGain = study.ownGain.interval->high;
    if (bestGain < 0.0) {
        return GOSSIP_TEXT("Over all sites, training together is worse than training alone: %2 against %1.");
    }
    if (bestGain < study::kWorthwhileGain) {
        return GOSSIP_TEXT("Over all sites, training together gains little or nothing: %2 against %1 alone.");
    }
    return GOSSIP_TEXT("There are too few samples to tell whether training together helps: %2 against %1 alone, on a "
                       "site’s own parts.");
}

/// Names the site that gains most and the one that loses most, if the mean over all sites hides them.
LocalizedText largeGapsText(const Study& study)
{
    const std::vector<SiteGap> gaps = study.sitesWithLargeGap();
    const auto countsOf = [&study](const SiteGap& gap) -> std::vector<TextArgument> {
        return {study.data.sites[gap.site].name, formatSampleCount(gap.alone), formatSampleCount(gap.together),
                formatSampleCount(study.data.defects(gap.site))};
    };
    Sentences sentences;
    if (!gaps.empty() && gaps.front().together < gaps.front().alone) {
        sentences.add(
            GOSSIP_TEXT("In this test, site %1 gained most: of %4 defects, it missed %2 alone and %3 together."),
            countsOf(gaps.front()));
    }
    if (!gaps.empty() && gaps.back().together > gaps.back().alone) {
        sentences.add(
            GOSSIP_TEXT("In this test, site %1 lost most: of %4 defects, it missed %2 alone and %3 together."),
            countsOf(gaps.back()));
    }
    return sentences.text();
}

LocalizedText gossipVerdict(const Study& study)
{
    Sentences sentences;
    if (study.verdict == StudyVerdict::togetherForUnseenKinds) {
        sentences.add(GOSSIP_TEXT("Training together helps with kinds that a site has not seen."));
        sentences.add(ownKindsSentence(study));
    } else {
        const std::string local = shownPercent(study, study.arm(StudyArm::local)->own.mean);
        const std::string shared = shownPercent(study, study.arm(StudyArm::gossip)->own.mean);
        sentences.add(localAgainstGossipSentence(study), {local, shared});
    }
    sentences.add(largeGapsText(study));
    if (study.data.lacksConsent()) {
        sentences.add(GOSSIP_TEXT("The kinds that a site has not seen were not tested."));
    }
    return sentences.text();
}

LocalizedText studyVerdictText(const Study& study)
{
    if (study.verdict == StudyVerdict::checkData) {
        return fixedSentence(GOSSIP_TEXT("There is no verdict until the question about the data is answered."));
    }
    if (study.verdict == StudyVerdict::missesUnknown) {
        return fixedSentence(
            GOSSIP_TEXT("No defect was tested, so this is a first model, which rejects what looks unusual."));
    }
    if (study.verdict == StudyVerdict::notUsable && study.data.goodClass) {
        return fixedSentence(
            GOSSIP_TEXT("That is not good enough: even at 20 % false alarms, more than 20 % of the defects pass."));
    }
    if (study.verdict == StudyVerdict::notUsable) {
        return fixedSentence(GOSSIP_TEXT("That is not good enough: it is not clearly better than guessing."));
    }
    if (study.hasSites()) {
        return gossipVerdict(study);
    }
    return {};
}

/// Returns the sites whose exported model has a threshold.
std::vector<std::size_t> sitesWithThreshold(const Study& study)
{
    std::vector<std::size_t> sites;
    for (std::size_t site = 0; site < study.data.sites.size(); ++site) {
        if (study.data.hasThreshold(site) && study.arm(study.mainArm())->bySite[site].thresholdSamples > 0) {
            sites.push_back(site);
        }
    }
    return sites;
}

/// Returns the range that holds the expectedFalseAlarms() of all \p sites.
ConfidenceInterval falseAlarmRange(const Study& study, const std::vector<std::size_t>& sites)
{
    // The range starts out empty, with its ends swapped, so that the first site sets both.
    ConfidenceInterval range{1.0, 0.0};
    for (const std::size_t site : sites) {
        const ConfidenceInterval ofSite = expectedFalseAlarms(study, {study.mainArm(), site, study.defaultPoint()});
        range = {std::min(range.low, ofSite.low), std::max(range.high, ofSite.high)};
    }
    return range;
}

/// Gives the ranges of the headline's numbers.
LocalizedText expectationText(const Study& study)
{
    const auto [low, high] = *study.arm(study.mainArm())->own.interval;
    if (!study.data.goodClass) {
        return {GOSSIP_TEXT("On new samples like these, expect %1 to %2."),
                {roundedPercent(1.0 - high), roundedPercent(1.0 - low)}};
    }
    const std::vector<std::size_t> sites = sitesWithThreshold(study);
    if (sites.empty()) {
        return {};
    }
    const ConfidenceInterval alarms = falseAlarmRange(study, sites);
    if (study.data.scoredDefects() == 0.0) {
        return {GOSSIP_TEXT("On new parts like these, expect it to reject %1 to %2 of the good ones."),
                {formatPercent(alarms.low), formatPercent(alarms.high)}};
    }
    const char* text = study.hasSites()
                           ? GOSSIP_TEXT("On new parts like these, expect it to miss %1 to %2 of all defects, and at "
                                         "any one site to reject %3 to %4 of the good parts.")
                           : GOSSIP_TEXT("On new parts like these, expect it to miss %1 to %2 of the defects, and to "
                                         "reject %3 to %4 of the good ones.");
    return {text, {roundedPercent(low), roundedPercent(high), formatPercent(alarms.low), formatPercent(alarms.high)}};
}

/// Says how a study compares with the one that it repeats.
LocalizedText repeatComparisonText(const Study& study)
{
    if (!study.repeat) {
        return {};
    }
    const auto& [before, after] = *study.repeat;
    Sentences sentences;
    sentences.add(GOSSIP_TEXT("The same samples were counted in both studies, with the corrected labels."));
    if (after.defects > 0) {
        const char* misses = study.data.goodClass
                                 ? GOSSIP_TEXT("Of %3 defects, the model missed %1 before and %2 now.")
                                 : GOSSIP_TEXT("Of %3 samples, the model got %1 wrong before and %2 now.");
        sentences.add(misses, {formatCount(before.missed), formatCount(after.missed), formatCount(after.defects)});
    }
    if (after.good > 0) {
        sentences.add(GOSSIP_TEXT("Of %3 good parts, the model rejected %1 before and %2 now."),
                      {formatCount(before.falseAlarms), formatCount(after.falseAlarms), formatCount(after.good)});
    }
    return sentences.text();
}

// --- The evidence ---

LocalizedText testEvidence(const Study& study)
{
    const StudyData& data = study.data;
    double samples = 0.0;
    double parts = 0.0;
    for (std::size_t site = 0; site < data.sites.size(); ++site) {
        samples += data.goodSamples(site) + data.defects(site);
        parts += std::accumulate(data.sites[site].testParts.begin(), data.sites[site].testParts.end(), 0.0);
    }
    Sentences sentences;
    if (data.folds > 1) {
        sentences.add(GOSSIP_TEXT("Each of the %1 samples was tested once, in five folds, by models that "
                                  "were not trained on its part. Nothing was tuned."),
                      {formatSampleCount(samples)});
    } else {
        sentences.add(GOSSIP_TEXT("The test has %1 samples: the given test set, or the latest rows. "
                                  "Nothing was trained or tuned on them."),
                      {formatSampleCount(samples)});
    }
    if (std::ranges::any_of(data.sites, [](const SiteCounts& site) { return site.views > 1; })) {
        sentences.add(GOSSIP_TEXT("A sample is a part with all its views, and has the score of its worst view."));
    } else if (parts < samples) {
        sentences.add(GOSSIP_TEXT("Several samples can come from one part or lot. The rates count each of them."));
    }
    if (data.isOnSeveralNodes()) {
        sentences.add(GOSSIP_TEXT("Each site has its own answers in its file scores.csv."));
    } else {
        sentences.add(GOSSIP_TEXT("In the study’s folder, scores.csv has every score and study.json the thresholds."));
    }
    sentences.add(folderPrivacyText(study));
    return sentences.text();
}

/// Gives the counts behind the headline, which Review lists. The study must have a good class.
LocalizedText countedMistakesText(const Study& study)
{
    const StudyData& data = study.data;
    double good = 0.0;
    double rejected = 0.0;
    for (std::size_t site = 0; site < data.sites.size(); ++site) {
        if (data.hasThreshold(site)) {
            good += data.goodSamples(site);
            rejected += study.arm(study.mainArm())->bySite[site].mistakes[std::size_t(*data.goodClass)];
        }
    }
    if (data.scoredDefects() == 0.0) {
        return {GOSSIP_TEXT("The test rejected %1 of %2 good samples."),
                {formatSampleCount(rejected), formatSampleCount(good)}};
    }
    return {GOSSIP_TEXT("The test rejected %1 of %2 good samples, and missed %3 of %4 defects."),
            {formatSampleCount(rejected), formatSampleCount(good),
             formatSampleCount(countMissedDefects(study, study.mainArm())), formatSampleCount(data.scoredDefects())}};
}

/// Names the site whose exported threshold rests on the fewest good samples, if they are too few.
LocalizedText moreGoodSamplesAdvice(const Study& study)
{
    constexpr std::uint32_t kAdvisedGoodSamples = 300;
    const auto samplesOf = [&study](std::size_t site) {
        return study.arm(study.mainArm())->bySite[site].thresholdSamples;
    };
    const std::vector<std::size_t> sites = sitesWithThreshold(study);
    const auto scarcest = std::ranges::min_element(sites, {}, samplesOf);
    if (scarcest == sites.end() || samplesOf(*scarcest) >= kAdvisedGoodSamples) {
        return {};
    }
    const std::vector<TextArgument> arguments{formatCount(samplesOf(*scarcest)), formatCount(kAdvisedGoodSamples),
                                              study.data.sites[*scarcest].name};
    if (study.hasSites()) {
        return {GOSSIP_TEXT("More good samples would narrow the range of false alarms: site %3 has only %1 to set the "
                            "exported model’s threshold, and %2 are advisable."),
                arguments};
    }
    return {GOSSIP_TEXT("More good samples would narrow the range of false alarms: only %1 set the exported model’s "
                        "threshold, and %2 are advisable."),
            {arguments[0], arguments[1]}};
}

LocalizedText ratesEvidence(const Study& study)
{
    const StudyData& data = study.data;
    const char* intervals = GOSSIP_TEXT("The ranges, and the lines in the charts, are 95 % intervals.");
    Sentences sentences;
    if (!data.goodClass) {
        sentences.add(GOSSIP_TEXT("Balanced accuracy is the mean of the classes’ accuracies."));
        sentences.add(intervals);
        return sentences.text();
    }
    sentences.add(GOSSIP_TEXT("The threshold is a setting. It is chosen so that %1 of a site’s new good samples are "
                              "rejected, or more if the site has few."),
                  {formatCompactPercent(study.falseAlarmRate)});
    sentences.add(countedMistakesText(study));
    sentences.add(moreGoodSamplesAdvice(study));
    if (data.scoredDefects() == 0.0) {
        return sentences.text();
    }
    const double parts = data.scoredDefectiveParts();
    if (parts < data.scoredDefects()) {
        sentences.add(GOSSIP_TEXT("The defects come from at most %1 independent parts or lots."),
                      {formatSampleCount(parts)});
    }
    sentences.add(intervals);
    return sentences.text();
}

/// Formats a gain in percentage points, with its sign unless it rounds to zero.
std::string formatGain(double gain)
{
    std::string points = formatPercentagePoints(std::abs(gain));
    if (points == formatPercentagePoints(0.0)) {
        return points;
    }
    const char* sign = gain < 0.0 ? "−" : "+";
    return sign + points;
}

std::vector<TextArgument> gainWithInterval(const Estimate& gain)
{
    return {formatGain(gain.mean), formatGain(gain.interval->low), formatGain(gain.interval->high)};
}

LocalizedText gossipEvidence(const Study& study)
{
    if (!study.hasSites() && study.data.isOnSeveralNodes()) {
        return fixedSentence(GOSSIP_TEXT("No other site remained, so there is no verdict on gossip."));
    }
    if (!study.hasSites()) {
        return fixedSentence(GOSSIP_TEXT("The data name no sites, so there is no verdict on gossip."));
    }
    if (study.data.scoredDefects() == 0.0) {
        return fixedSentence(GOSSIP_TEXT("Without defects, there is no verdict on training together."));
    }
    Sentences sentences;
    sentences.add(
        GOSSIP_TEXT("On a site’s own parts, training together gains %1 points over training alone (%2 to %3)."),
        gainWithInterval(study.ownGain));
    if (study.unseenGain) {
        std::vector<TextArgument> gain = gainWithInterval(*study.unseenGain);
        gain.front() = aboutUnseenKinds(study, {"%1", {gain.front()}});
        sentences.add(GOSSIP_TEXT("On kinds of which a site has fewer than five parts, it gains %1 "
                                  "points (%2 to %3). These are tested on the other sites’ parts, so some of this "
                                  "gain may come from differences between the sites’ products."),
                      gain);
    }
    sentences.add(
        GOSSIP_TEXT("A gain counts only if its whole range lies above 0, and the range ends at 5 points or more."));
    return sentences.text();
}

LocalizedText linkSentence(const LocalizedText& subject, const MeasuredSite& own, const MeasuredNetwork& network)
{
    Link link = network.bothWays;
    changeLink(link, own.bothWays);
    return {GOSSIP_TEXT("%1: a round trip of %2 ms, %3 ping loss, %4 Mbit/s and %5 dropouts."),
            {subject, formatSignificant(link.latencyMs, 3), formatCompactPercent(link.packetLoss),
             link.bandwidthMbps > 0.0 ? formatSignificant(link.bandwidthMbps, 3) : "∞",
             formatCompactPercent(link.dropouts)}};
}

LocalizedText networkEvidence(const Study& study)
{
    Sentences sentences;
    if (study.data.isOnSeveralNodes()) {
        sentences.add(GOSSIP_TEXT("Each site trained and tested on its own PC, which keeps its data and scores."));
    } else {
        sentences.add(GOSSIP_TEXT("All training ran on one PC, with a simulated network."));
    }
    sentences.add(
        GOSSIP_TEXT("One training of the shared model sends %1. The total counts every training of the study."),
        {studyTrafficText(study, study::bytesOfOneTraining(study))});
    if (study.measured && study.measured->heartbeatBytes > 0.0) {
        sentences.add(GOSSIP_TEXT("Apart from the traffic, the PCs sent %1 of heartbeats to monitor each other."),
                      {formatBytes(study.measured->heartbeatBytes)});
    }
    if (study.hasHeatMaps()) {
        sentences.add(GOSSIP_TEXT("The traffic includes a sum from each site that tells how much its good images vary. "
                                  "Their averages stay at the site."));
    }
    if (study.network) {
        const MeasuredNetwork& network = study.network->measured;
        sentences.add(GOSSIP_TEXT("The time on your network is calculated for these links, without reading the data."));
        for (const MeasuredSite& site : network.sites) {
            sentences.add(linkSentence(verbatim(site.name), site, network));
        }
        const char* const others = network.sites.empty() ? GOSSIP_TEXT("All sites") : GOSSIP_TEXT("All others");
        sentences.add(linkSentence({others, {}}, {}, network));
        const auto dropsOut = [](const MeasuredSite& site) { return site.bothWays.dropouts > 0.0; };
        if (network.bothWays.dropouts > 0.0 || std::ranges::any_of(network.sites, dropsOut)) {
            sentences.add(GOSSIP_TEXT("A dropout lasts %1 s on average, and all sites wait for its end."),
                          {formatSignificant(network.dropoutS, 3)});
        }
    }
    return sentences.text();
}

/// Formats a number that the user has entered, without rounding it.
std::string formatEnteredAmount(double value)
{
    constexpr double kMaxExactCount = 1e15;
    if (value == std::floor(value) && value < kMaxExactCount) {
        return formatCount(std::uint64_t(value));
    }
    return formatShortest(value);
}

LocalizedText costsEvidence(const Study& study)
{
    const ProductionAssumptions& prices = study.prices;
    Sentences sentences;
    sentences.add(cheapestRateText(study, study.mainArm()));
    sentences.add(
        GOSSIP_TEXT("The costs assume %1 parts per month, of which %2 % are defective, %3 %5 for a missed defect "
                    "and %4 %5 for a false alarm."),
        {formatEnteredAmount(prices.partsPerMonth), formatSignificant(prices.defectsPerThousand / 10.0, 4),
         formatEnteredAmount(prices.missPrice), formatEnteredAmount(prices.falseAlarmPrice),
         currencyName(prices.currency)});
    if (todaysYearlyCost(prices)) {
        sentences.add(GOSSIP_TEXT("Today's cost assumes %1 %2 per month for inspection, and a miss rate of %3."),
                      {formatEnteredAmount(*prices.todaysMonthlyCost), currencyName(prices.currency),
                       formatCompactPercent(*prices.todaysMissRate)});
    }
    sentences.add(GOSSIP_TEXT("The costs cover only missed defects and false alarms, not equipment or "
                              "operation; today's cost includes the inspection itself."));
    return sentences.text();
}

LocalizedText modelEvidence(const Study& study)
{
    Sentences sentences;
    const char* kind = study.isLinear() ? GOSSIP_TEXT("%1.") : GOSSIP_TEXT("A neural network, %1.");
    sentences.add(kind, {modelLabel(study.scenario.model)});
    if (const PretrainedBackbone* backbone = findPretrainedBackbone(study.scenario.model.backbone)) {
        sentences.add(LocalizedText{backbone->licenseNote, {}});
    }
    if (study.hasSites() && study.data.goodClass) {
        sentences.add(GOSSIP_TEXT("Each site sets the model’s scores and threshold by its own good parts."));
    }
    if (study.exportedFold() == kAllData) {
        sentences.add(GOSSIP_TEXT("The exported model is trained again on all samples."));
    } else {
        sentences.add(GOSSIP_TEXT("The exported model is one that was tested. Only the samples that it was not trained "
                                  "on set its thresholds."));
    }
    return sentences.text();
}

LocalizedText scopeEvidence(const Study& study)
{
    Sentences sentences;
    sentences.add(GOSSIP_TEXT("The results hold only for products, equipment and defects like those in these data."));
    if (study.data.goodClass && study.data.classes.size() > 2) {
        sentences.add(
            GOSSIP_TEXT("Only OK against NG is tested. The kind of defect that the model names may be wrong."));
    }
    if (study.hasHeatMaps()) {
        sentences.add(
            GOSSIP_TEXT("This type of model is weak at absent or misplaced things, such as a print or a component."));
    }
    if (!study.scenario.dataset.import->crop.isWhole()) {
        sentences.add(GOSSIP_TEXT("The images are cropped, and the model sees no defect outside that area."));
    }
    return sentences.text();
}

LocalizedText withVersionOf(const Study& study, const LocalizedText& text)
{
    return {GOSSIP_TEXT("%1 (version %2)"), {text, std::to_string(study.version)}};
}

}  // namespace

LocalizedText studyTrafficText(const Study& study, double bytes)
{
    const LocalizedText amount{"%1", {formatBytes(bytes)}};
    return study.version == kStudyVersion ? amount : withVersionOf(study, amount);
}

LocalizedText aboutUnseenKinds(const Study& study, const LocalizedText& text)
{
    const bool isSmoothed = study.version == 3 && study.data.goodClass;
    return isSmoothed ? withVersionOf(study, text) : text;
}

const char* studyArmLabel(const Study& study, StudyArm arm)
{
    if (!study.hasSites()) {
        return GOSSIP_TEXT("Model");
    }
    switch (arm) {
    case StudyArm::local:
        return GOSSIP_TEXT("Alone");
    case StudyArm::gossip:
        return GOSSIP_TEXT("Together");
    case StudyArm::centralized:
        break;
    }
    return GOSSIP_TEXT("Centralized");
}

LocalizedText studyWarning(const Study& study)
{
    const DataWarnings& warnings = study.data.warnings;
    Sentences sentences;
    if (!warnings.toFix.empty()) {
        sentences.add(GOSSIP_TEXT("Check the data before you trust this result."));
        sentences.add(warnings.toFix.front());
    }
    if (!study.data.missingSites.empty()) {
        const char* text =
            study.hasSites()
                ? GOSSIP_TEXT("The study went on without %1. The result and the models are those of the other sites.")
                : GOSSIP_TEXT("The study went on without %1. The result and the model are those of this site alone.");
        sentences.add(text, {commaSeparated(study.data.missingSites)});
    }
    sentences.add(warnings.shortcut);
    if (hasNotableError(study) || study.data.scoredDefects() == 0.0) {
        sentences.add(warnings.shrinking);
    }
    if (study.hasSites()) {
        for (std::size_t site = 0; site < study.data.sites.size(); ++site) {
            sentences.add(warningAboutSite(study, site));
        }
    }
    if (warnings.isSynthetic) {
        sentences.add(GOSSIP_TEXT("The data are synthetic. The results say nothing about real products."));
    }
    return sentences.text();
}

LocalizedText studyExplanation(const Study& study)
{
    Sentences sentences;
    if (study.verdict != StudyVerdict::checkData) {
        sentences.add(expectationText(study));
    }
    sentences.add(studyVerdictText(study));
    sentences.add(correctionsText(study.data.warnings.corrections));
    sentences.add(repeatComparisonText(study));
    return sentences.text();
}

StudyPage::Topic missesByKindTopic(const Study& study)
{
    constexpr std::size_t kMaxListedKinds = 12;  // The workbook has all.
    std::vector<KindResult> kinds = study.missesByKind(study.mainArm());
    if (kinds.size() == 1 && study.data.classes.size() == 2) {
        const KindResult& only = kinds.front();
        return {fixedSentence(GOSSIP_TEXT("Missed defects:")),
                {GOSSIP_TEXT("%1 of %2"), {formatSampleCount(only.missed), formatSampleCount(only.tested)}}};
    }
    LocalizedText list;
    if (kinds.size() > kMaxListedKinds) {
        kinds.resize(kMaxListedKinds);
        list.text = "…";
    }
    std::ranges::reverse(kinds);  // The list grows from its end.
    for (const KindResult& kind : kinds) {
        const LocalizedText entry{GOSSIP_TEXT("“%1” %2 of %3"),
                                  {kind.name, formatSampleCount(kind.missed), formatSampleCount(kind.tested)}};
        list = list.text.empty() ? entry : LocalizedText{"%1 · %2", {entry, list}};
    }
    const char* title =
        study.data.goodClass ? GOSSIP_TEXT("Missed, by kind:") : GOSSIP_TEXT("Misclassified, by class:");
    return {fixedSentence(title), list};
}

std::vector<StudyPage::Topic> studyEvidence(const Study& study)
{
    std::vector<StudyPage::Topic> topics;
    const auto add = [&topics](const char* title, const LocalizedText& text) {
        topics.push_back({fixedSentence(title), text});
    };
    add(GOSSIP_TEXT("Test:"), testEvidence(study));
    add(GOSSIP_TEXT("Rates:"), ratesEvidence(study));
    add(GOSSIP_TEXT("Gossip:"), gossipEvidence(study));
    if (study.hasSites()) {
        add(GOSSIP_TEXT("Network:"), networkEvidence(study));
    }
    const bool hasCosts = study.costAt(study.mainArm(), 0).has_value();
    if (hasCosts) {
        add(GOSSIP_TEXT("Costs:"), costsEvidence(study));
    }
    add(GOSSIP_TEXT("Model:"), modelEvidence(study));
    add(GOSSIP_TEXT("Scope:"), scopeEvidence(study));
    for (const LocalizedText& question : study.data.warnings.toFix) {
        add(GOSSIP_TEXT("Open question:"), question);
    }
    for (const LocalizedText& assumption : study.data.warnings.assumptions) {
        add(GOSSIP_TEXT("Assumption:"), assumption);
    }
    for (const LocalizedText& warning : study.data.warnings.general) {
        add(GOSSIP_TEXT("Warning:"), warning);
    }
    return topics;
}

}  // namespace gossip::report
