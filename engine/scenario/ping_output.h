// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"

#include <optional>
#include <string_view>

namespace gossip {

/// What the last lines of `ping` say.
struct PingSummary {
    struct Counts {
        int sent = 0;
        int lost = 0;
    };
    double roundTripMs = 0.0;      ///< The average.
    std::optional<Counts> counts;  ///< Unset if the text has only the line with the times.
};

/// Reads the output of `ping` on Windows, Linux or macOS. It goes by the numbers and not by the words, so any language
/// will do, and so will a text whose line breaks were lost. The error says what it needs. Thread-safe.
/// \param text  UTF-8 of any length, which need not be trusted.
Result<PingSummary> readPingOutput(std::string_view text);

}  // namespace gossip
