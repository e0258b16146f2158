// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/common/import_report.h"

#include <array>
#include <cstdint>
#include <optional>
#include <span>
#include <vector>

namespace gossip::datasets {

inline constexpr std::size_t kCornerTraits = 8;

/// Properties of an image that are independent of what it shows.
struct ImageTraits {
    float brightness = 0.0F;  ///< Mean brightness, 0–1.
    float sharpness = 0.0F;   ///< Variance of the Laplacian.
    int height = 0;           ///< In pixels, before scaling.
    int width = 0;
    std::int64_t modifiedNs = 0;  ///< Modification time in nanoseconds since 1970.
    /// The mean and the logarithm of the variance in each corner, which usually shows only the background.
    std::array<float, kCornerTraits> corners = {};
};

/// Evidence that the classes can be predicted from ImageTraits alone.
struct ShortcutFinding {
    const char* text = nullptr;     ///< GOSSIP_TEXT with placeholders for the two accuracies.
    double balancedAccuracy = 0.0;  ///< Mean recall over the classes.
    double chance = 0.0;            ///< Accuracy of random guessing.
};

/// Cross-validates a small model that sees only brightness, sharpness, size and date. If it does well, a network may
/// learn the lighting instead of the defect (shortcut learning). It also looks within the sites, because differences
/// between their cameras can hide that. Failing that, it tries to tell good from defective by the corners.
/// \param traits  One entry per sample of \p report, up to the last that is used. Excluded samples are ignored.
/// \return nullopt if the accuracy is within the range of chance or closes less than half of the gap between chance and
/// 100 %.
std::optional<ShortcutFinding> findShortcut(const ImportReport& report, std::span<const ImageTraits> traits);

}  // namespace gossip::datasets
