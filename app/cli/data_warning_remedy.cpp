// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/data_warning_remedy.h"

#include <gossip/core/format.h>

#include <set>

namespace gossip::cli {

std::optional<std::string> dataWarningRemedy(const datasets::DataWarning& warning, const datasets::ImportReport& report)
{
    if (warning.kind == datasets::DataWarning::Kind::unreadable && !warning.samples.empty() &&
        report.kind != datasets::SourceKind::table) {
        constexpr std::size_t kMaxReasons = 5;
        std::set<std::string> reasons;
        std::string examples;
        for (const std::size_t number : warning.samples) {
            if (const datasets::SampleReport& sample = report.samples[number];
                reasons.size() < kMaxReasons && reasons.insert(sample.reason.str()).second) {
                examples += (examples.empty() ? "" : ". ") + sample.name + ": " + sample.reason.str();
            }
        }
        return examples;
    }
    if (warning.kind != datasets::DataWarning::Kind::shrunkImages || !report.shrinking || !report.shrinking->offer) {
        return std::nullopt;
    }
    const datasets::SizeOffer& offer = *report.shrinking->offer;
    return "--set \"dataset.import.size=[" + std::to_string(offer.height) + "," + std::to_string(offer.width) +
           "]\" sets that size; training takes about " + formatEstimate(offer.timeRatio) + " times as long";
}

}  // namespace gossip::cli
