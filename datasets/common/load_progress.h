// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"

#include <functional>

namespace gossip::datasets {

/// Progress callback, called with a fraction from 0 to 1 while loading. It returns false to cancel.
using LoadProgress = std::function<bool(double share)>;

/// Returns a callback that maps 0–1 to the range \p from to \p to of \p progress, which must outlive it.
inline LoadProgress progressSubrange(const LoadProgress& progress, double from, double to)
{
    if (!progress) {
        return {};
    }
    return [&progress, from, to](double share) { return progress(from + (to - from) * share); };
}

/// Returns the error that reports cancellation by the progress callback.
inline Error loadCancelled()
{
    return error(GOSSIP_TEXT("Loading the dataset was canceled"));
}

/// Calls \p progress if it is set, and fails if that cancels.
inline Result<void> reportProgress(const LoadProgress& progress, double share)
{
    if (progress && !progress(share)) {
        return loadCancelled();
    }
    return {};
}

}  // namespace gossip::datasets
