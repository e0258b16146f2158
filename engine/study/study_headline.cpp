// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/study/study_headline.h"

#include "engine/core/text/format.h"

#include <algorithm>
#include <cmath>

namespace gossip {

namespace {

const char* subjectOfHeadline(StudyArm arm)
{
    switch (arm) {
    case StudyArm::local:
        return GOSSIP_TEXT("A site’s own model");
    case StudyArm::gossip:
        return GOSSIP_TEXT("The shared model");
    case StudyArm::centralized:
        break;
    }
    return GOSSIP_TEXT("The model");
}

}  // namespace

LocalizedText studyHeadline(const Study& study)
{
    if (!study.isComplete()) {
        return {GOSSIP_TEXT("There is no result yet."), {}};
    }
    const StudyArm arm = study.mainArm();
    const TextArgument model = translatable(subjectOfHeadline(arm));
    const std::string percent = shownPercent(study, study.arm(arm)->own.mean);
    if (!study.data.goodClass) {
        return {GOSSIP_TEXT("%1 has a balanced accuracy of %2."), {model, percent}};
    }
    const double defects = study.data.scoredDefects();
    if (defects == 0.0) {
        return {GOSSIP_TEXT("%1 is set to reject %2 of the good parts. Its misses are unknown."),
                {model, falseAlarmsText(study)}};
    }
    if (defects < kFewDefects) {
        return {GOSSIP_TEXT("%1 missed %3 of %4 defects and is set to reject %2 of the good parts."),
                {model, falseAlarmsText(study), formatSampleCount(countMissedDefects(study, arm)),
                 formatSampleCount(defects)}};
    }
    return {GOSSIP_TEXT("%1 misses %2 of the defects and is set to reject %3 of the good parts."),
            {model, percent, falseAlarmsText(study)}};
}

std::string roundedPercent(double rate)
{
    const double distanceFromEnd = std::fmin(rate, 1.0 - rate);
    const bool needsDecimal = distanceFromEnd >= 0.0005 && distanceFromEnd < 0.0095;  // From 0.1 % to 0.9 %.
    return formatPercent(rate, needsDecimal ? 1 : 0);
}

std::string formatSampleCount(double count)
{
    return formatCount(std::uint64_t(count));
}

std::string shownPercent(const Study& study, double error)
{
    return roundedPercent(study.data.goodClass ? error : 1.0 - error);
}

double countMissedDefects(const Study& study, StudyArm arm)
{
    double missed = 0.0;
    for (const KindResult& kind : study.missesByKind(arm)) {
        missed += kind.missed;
    }
    return missed;
}

LocalizedText falseAlarmsText(const Study& study)
{
    double lowest = 1.0;
    double highest = 0.0;
    for (const SiteCurve& site : study.arm(study.mainArm())->bySite) {
        if (!site.curve.empty()) {
            const double rate = site.curve[study.defaultPoint()].falseAlarms;
            lowest = std::fmin(lowest, rate);
            highest = std::fmax(highest, rate);
        }
    }
    const std::string low = roundedPercent(lowest);
    const std::string high = roundedPercent(highest);
    if (low == high) {
        return {"%1", {low}};
    }
    return {GOSSIP_TEXT("%1 to %2"), {low, high}};
}

}  // namespace gossip
