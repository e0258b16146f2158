// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"

#include <optional>
#include <string_view>

namespace gossip {

/// What the output of `ping` says.
struct PingSummary {
    struct Counts {
        int sent = 0;
        int lost = 0;
    };
    /// The runs of unanswered pings that are too long to be chance.
    struct Dropouts {
        int count = 0;
        double seconds = 0.0;    ///< Of all of them together.
        double share = 0.0;      ///< Of the time.
        double otherLoss = 0.0;  ///< The fraction of the other pings that had no answer.
    };
    double roundTripMs = 0.0;      ///< The average.
    std::optional<Counts> counts;  ///< Unset if the text has only the line with the times.
    /// Unset if there were none. Finding them takes the lines of the single pings, with their line breaks.
    std::optional<Dropouts> dropouts;
};

/// Reads the output of `ping` on Windows, Linux or macOS. It goes by the numbers and not by the words, so any language
/// will do, and so will a text whose line breaks were lost. Of several outputs, it takes the one with the longest round
/// trip. The error says what it needs. Thread-safe. \param text  UTF-8 of any length, which need not be trusted.
Result<PingSummary> readPingOutput(std::string_view text);

}  // namespace gossip
