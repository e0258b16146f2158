// SPDX-License-Identifier: GPL-3.0-or-later
#include "run/precision.h"

namespace gossip {

std::optional<PrecisionChoice> resolvePrecision(Precision& wanted, bool hasBf16,
                                                const std::function<StepTimes()>& measure)
{
    if (wanted == Precision::f32) {
        return std::nullopt;
    }
    PrecisionChoice found{.wasAutomatic = wanted == Precision::automatic};
    if (hasBf16) {
        const StepTimes times = measure();
        found.f32Ms = times.f32Ms;
        found.bf16Ms = times.bf16Ms;
    }
    if (found.wasAutomatic) {
        wanted = hasBf16 && found.bf16Ms < kBf16BreakEvenRatio * found.f32Ms ? Precision::bf16 : Precision::f32;
    }
    found.used = wanted;
    return found;
}

}  // namespace gossip
