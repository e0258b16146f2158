// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// The ranges that the race page offers.
namespace gossip::ui {

inline constexpr int kMaxSeeds = 10;
inline constexpr double kMinEpochs = 0.1;
inline constexpr double kMaxEpochs = 1000.0;
inline constexpr double kMaxSteps = 999999.0;

}  // namespace gossip::ui
