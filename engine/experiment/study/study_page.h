// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"
#include "engine/experiment/study/study.h"

#include <optional>
#include <vector>

namespace gossip {

/// The one page that presents a study. The window, the demo, the command line, the report and the workbook all show
/// this value and add no result of their own. A text that is empty is not shown.
struct StudyPage {
    struct Bar {
        StudyArm arm = StudyArm::local;
        LocalizedText label;  ///< Such as "Together".
        LocalizedText text;   ///< The rounded value, such as "7 %" or "¥11 million".
        Estimate value;
    };
    struct Chart {
        LocalizedText title;
        LocalizedText caption;
        std::vector<Bar> bars;
        double axisMax = 1.0;  ///< The value at the full width. Charts of the same unit share it.
        bool isCost = false;
    };
    struct SiteRow {
        std::string site;
        LocalizedText errors;       ///< Alone and together, such as "8 → 2 of 20".
        LocalizedText falseAlarms;  ///< Empty without a good class.
        bool gainsMost = false;
    };

    LocalizedText headline;               ///< The answer in one sentence.
    LocalizedText explanation;            ///< The second sentence.
    LocalizedText status;                 ///< Says that the result is provisional, or that the data are synthetic.
    std::optional<StudyArm> recommended;  ///< The bar to emphasize.
    std::vector<Chart> charts;            ///< Own parts, other sites' parts and cost, as far as they exist.
    LocalizedText foundTitle;             ///< The titles of the two rows of StudyImages.
    LocalizedText missedTitle;
    LocalizedText sitesTitle;
    std::array<LocalizedText, 3> siteColumns;
    std::vector<SiteRow> sites;  ///< Empty if the sites are simulated.
    LocalizedText nextStep;
    LocalizedText license;                ///< The caveat of a pretrained model.
    std::vector<LocalizedText> evidence;  ///< "Evidence and assumptions", one short paragraph each.
};

StudyPage studyPage(const Study& study);

/// Returns an amount as people say it, such as "¥11 million" or, in Japanese, 約1,100万円.
LocalizedText roundedAmount(double amount, const std::string& currency);

}  // namespace gossip
