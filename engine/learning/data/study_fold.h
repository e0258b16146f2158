// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/learning/data/standardization.h"

#include <future>
#include <memory>
#include <vector>

namespace gossip {

struct Dataset;

namespace data {
struct PatchGaussian;
}  // namespace data

/// What a study has measured on the training samples of one site, and applies to all samples of that site.
struct SiteNorms {
    data::SiteScaling scaling = {};                            ///< For a table: its nominal values.
    std::shared_ptr<const data::PatchGaussian> gaussian = {};  ///< For images with a backbone and a good class.
};

/// What a study adds to the samples of one of its trainings.
struct StudyFold {
    std::vector<SiteNorms> sites = {};        ///< One for each of Dataset::groupNames.
    data::Standardization tableScaling = {};  ///< For a table: the statistics of all training rows.
    /// If the sites have pooled their Gaussians: the same samples with those that each site can fit by itself. They are
    /// computed when they are first asked for.
    std::shared_future<std::shared_ptr<const Dataset>> withoutPooling = {};
};

}  // namespace gossip
