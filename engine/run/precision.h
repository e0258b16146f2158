// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/metrics/records.h>

#include <functional>
#include <optional>

namespace gossip {

/// The duration of one worker step in each precision [ms].
struct StepTimes {
    double f32Ms = 0.0;
    double bf16Ms = 0.0;
};

/// bf16 is chosen only if its step time is below this fraction of the f32 time. Its rounding error should buy a real
/// gain, and timings are noisy.
inline constexpr double kBf16BreakEvenRatio = 0.95;

/// Replaces Precision::automatic in \p wanted with the faster format.
/// \param hasBf16  Whether this processor supports bf16.
/// \param measure  Called at most once, and only if there are two formats to compare.
/// \return Nullopt if f32 was requested.
std::optional<PrecisionChoice> resolvePrecision(Precision& wanted, bool hasBf16,
                                                const std::function<StepTimes()>& measure);

}  // namespace gossip
