// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/data_warning_remedy.h"

#include <gossip/core/format.h>

namespace gossip::cli {

std::optional<std::string> dataWarningRemedy(const datasets::DataWarning& warning, const datasets::ImportReport& report)
{
    if (warning.kind == datasets::DataWarning::Kind::unreadable && !warning.samples.empty() &&
        report.kind != datasets::SourceKind::table) {
        const datasets::SampleReport& first = report.samples[warning.samples.front()];
        return first.name + ": " + first.reason.str();
    }
    if (warning.kind != datasets::DataWarning::Kind::shrunkImages || !report.shrinking || !report.shrinking->offer) {
        return std::nullopt;
    }
    const datasets::SizeOffer& offer = *report.shrinking->offer;
    return "--set \"dataset.import.size=[" + std::to_string(offer.height) + "," + std::to_string(offer.width) +
           "]\" sets that size; training takes about " + formatEstimate(offer.timeRatio) + " times as long";
}

}  // namespace gossip::cli
