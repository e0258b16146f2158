// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <cstddef>
#include <utility>
#include <vector>

/// The statistics by which samples are scaled before a model reads them.
namespace gossip::data {

/// Per-channel standardization, (value − mean) / deviation, with statistics from the training set. Pixel values are
/// 0–255.
struct Standardization {
    std::vector<float> mean;       ///< One value per channel.
    std::vector<float> deviation;  ///< Population standard deviation per channel; 1 for a constant channel, so never 0.
    /// For pixels: a standard deviation within one image that nearly all training images exceed. It is rounded down to
    /// a power of two, so that it tells little about any image. Prediction uses it to warn about blank images.
    float leastContrast = 0.0F;
};

/// The standardization at one site. For a table, its means are the nominal values, and each product has its own.
struct SiteScaling : Standardization {
    SiteScaling(Standardization overall = {}) : Standardization(std::move(overall)) {}  // NOLINT(*-explicit-*)

    /// See SampleOrigin::product. The entry is empty or absent for a product that the site has not trained on.
    std::vector<Standardization> byProduct;

    /// Returns true if the site has statistics of \p product.
    [[nodiscard]] bool has(std::size_t product) const
    {
        return product < byProduct.size() && !byProduct[product].mean.empty();
    }
    /// Returns the statistics of \p product, or the overall ones if it has none.
    [[nodiscard]] const Standardization& of(std::size_t product) const
    {
        if (has(product)) {
            return byProduct[product];
        }
        return *this;
    }
};

/// Turns the logarithm of a patch's squared distance from the good patches into the log-odds of a defect.
struct HeatScale {
    float gain = 1.0F;
    float offset = 0.0F;
};

}  // namespace gossip::data
