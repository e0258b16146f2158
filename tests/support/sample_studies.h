// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/study/bootstrap.h"
#include "engine/study/study_folder.h"

#include <array>
#include <functional>

namespace gossip::test {

/// Invented answers for a study. The rates are shares of missed defects; all others are found at any threshold.
struct SampleStudyKind {
    StudyVerdict expected = StudyVerdict::together;
    double local = 0.4;
    double together = 0.1;
    double unseen = 0.1;          ///< Of a lone model on the kind that it lacks.
    std::uint32_t defects = 100;  ///< Per site, and as many good parts.
    std::size_t sites = 2;
    bool sharesLocalModels = true;
    std::optional<int> ownSite = {};
};

inline constexpr std::array kSampleStudyKinds{SampleStudyKind{},
                                              SampleStudyKind{StudyVerdict::checkData},
                                              SampleStudyKind{StudyVerdict::notUsable, 0.9, 0.5},
                                              SampleStudyKind{StudyVerdict::togetherForUnseenKinds, 0.1, 0.1, 0.7},
                                              SampleStudyKind{StudyVerdict::local, 0.1, 0.1},
                                              SampleStudyKind{StudyVerdict::local, 0.1, 0.4, 0.9},
                                              SampleStudyKind{StudyVerdict::open, 0.1, 0.1, 0.1, 10},
                                              SampleStudyKind{StudyVerdict::open, 0.1, 0.1, 0.7, 100, 2, false},
                                              SampleStudyKind{.expected = StudyVerdict::singleSite, .sites = 1}};

/// Each point of the miss rate costs ¥1.2 million a year, and each point of the false alarm rate ¥594,000.
inline ProductionAssumptions samplePrices()
{
    return {.defectsPerThousand = 10.0, .missPrice = 10000.0, .falseAlarmPrice = 50.0, .partsPerMonth = 100000.0};
}

/// \param tamper  May change the tallies before they are summed. The study has no results if they are refused.
inline Study sampleStudy(
    const SampleStudyKind& kind = {}, const std::function<void(study::SiteStatistics&)>& tamper = [](auto&) {})
{
    Study study;
    study.prices = samplePrices();
    study.data.classes = {"good", "dent", "crack"};
    study.data.goodClass = 0;
    study.data.sharesLocalModels = kind.sharesLocalModels;
    study.data.ownSite = kind.ownSite;
    study.data.warnings.toFix.assign(kind.expected == StudyVerdict::checkData ? 1 : 0, {"Are these images masks?", {}});
    for (std::size_t site = 0; site < kind.sites; ++site) {
        std::vector<std::uint32_t> counts(3, kind.defects);
        counts[2 - site % 2] = 0;
        study.data.sites.push_back({"Plant " + std::to_string(site), {}, counts, counts, counts});
    }
    const auto outputsAt = [&kind](double rate) {
        study::Outputs outputs(2 * kind.defects);
        for (std::uint32_t i = 0; i < kind.defects; ++i) {
            outputs[kind.defects + i] = i < rate * kind.defects ? -1.0 : 1.0;
        }
        return outputs;
    };
    std::vector<study::SiteStatistics> statistics;
    for (std::size_t site = 0; site < kind.sites; ++site) {
        study::SiteOutputs outputs{{},
                                   {},
                                   std::vector<int>(2 * kind.defects),
                                   {kind.sites, outputsAt(kind.unseen)},
                                   outputsAt(kind.together),
                                   outputsAt(kind.together)};
        outputs.local[site] = outputsAt(kind.local);
        for (std::uint32_t i = 0; i < 2 * kind.defects; ++i) {
            outputs.labels.push_back(std::uint16_t(i < kind.defects ? 0 : 1 + site % 2));
            outputs.parts.push_back(i);
        }
        tamper(statistics.emplace_back(computeSiteStatistics(study, site, outputs, site)));
    }
    return conclude(study, statistics) ? study : Study();
}

inline StudyImages sampleStudyImages()
{
    return {3, {StudyImage::Outcome::found, "dent", {3, 4, 4}, std::vector<std::uint8_t>(48, 100)}};
}

}  // namespace gossip::test
