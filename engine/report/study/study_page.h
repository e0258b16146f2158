// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/study/study.h"

#include <array>

namespace gossip {

/// The one page that presents a study. The window, the command line, the report and the workbook all show this value
/// and add no result of their own. A text that is empty is not shown.
struct StudyPage {
    struct Bar {
        StudyArm arm = StudyArm::local;
        LocalizedText label;  ///< Such as "Together".
        LocalizedText text;   ///< The rounded value, such as "7 %".
        Estimate value;

        /// Returns the text with the interval, such as "7 % (3–16)".
        [[nodiscard]] LocalizedText textWithInterval() const;
    };
    struct Chart {
        LocalizedText title;
        LocalizedText caption;
        std::vector<Bar> bars;
        double axisMax = 1.0;  ///< The value at the full width. All charts share it.
    };
    struct Fact {
        LocalizedText value;  ///< Such as "1.0 MB".
        LocalizedText meaning;
    };
    struct Topic {
        LocalizedText title;  ///< Such as "Costs:". It begins the paragraph in bold.
        LocalizedText text;
    };

    LocalizedText warning;                ///< What must be known before the result is read.
    LocalizedText headline;               ///< How good the model is.
    LocalizedText explanation;            ///< The verdict, and what to expect on new parts.
    StudyArm mainArm = StudyArm::gossip;  ///< The bar to emphasize.
    std::vector<Chart> charts;            ///< Own kinds and, if tested, unseen kinds. Empty without defects.
    Topic kinds;                          ///< The misses of each kind.
    LocalizedText factsTitle;
    std::vector<Fact> facts;
    std::array<LocalizedText, 3> imageTitles;  ///< By StudyImage::Outcome.
    LocalizedText nextStep;
    std::vector<std::vector<LocalizedText>> sites;  ///< A table with its header. Empty without sites or charts.
    std::vector<Topic> evidence;
};

/// Returns the page of \p study. That of an incomplete study has only a headline.
StudyPage studyPage(const Study& study);

/// Says which false-alarm rate costs least with the models of \p arm. It is empty without prices.
LocalizedText cheapestRateText(const Study& study, StudyArm arm);

/// Returns an amount as people say it, such as "¥11 million" or, in Japanese, 約1,100万円.
LocalizedText roundedAmount(double amount, const std::string& currency);

}  // namespace gossip
