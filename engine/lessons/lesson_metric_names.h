// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// The names by which lessons refer to the metrics of a run.
namespace gossip::lessons {

inline constexpr const char* kAccuracy = "accuracy";           ///< Accuracy of the averaged model.
inline constexpr const char* kAccuracyMean = "accuracy_mean";  ///< Mean accuracy of the local models.
/// The final consensus distance as a fraction of the initial one.
inline constexpr const char* kDifferencesLeft = "differences_left";
/// The distance of the workers' final mean from the true mean, as a fraction of the true mean.
inline constexpr const char* kMeanError = "mean_error";
inline constexpr const char* kTimeToTarget = "time_to_target";  ///< Seconds until the target accuracy was reached.
inline constexpr const char* kStepsDone = "steps_done";  ///< Steps made, relative to workers that never wait or fail.
/// The payload, relative to all-reduce for the same steps.
inline constexpr const char* kTrafficShare = "traffic_share";
inline constexpr const char* kProbability = "probability";  ///< The mean of the workers' current gossip probabilities.

}  // namespace gossip::lessons
