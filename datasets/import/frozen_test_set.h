// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/core/result.h>
#include <gossip/data/dataset.h>
#include <gossip/spec/dataset_spec.h>

#include <string>
#include <string_view>
#include <unordered_set>

/// Records the samples of a user dataset on which runs have been evaluated, and those on which they have trained.
/// If a user tunes a model on test results, adds images and splits again, the test set would change unnoticed. A later
/// import of the same source with the same split settings therefore keeps the tested samples in the test set, and fills
/// it with new samples first, which no earlier model has seen. Each record is one file in the user's data folder.
namespace gossip::datasets {

/// The names of the samples that earlier runs have used.
struct FrozenTestSet {
    std::unordered_set<std::string> tested;
    std::unordered_set<std::string> trained;  ///< Includes the validation samples.
};

/// Returns empty sets if nothing was recorded or the file is damaged.
/// \param present  Names of all current samples. Together with its file name, they identify a source that was moved.
FrozenTestSet loadFrozenTestSet(const DatasetSpec& spec, const std::unordered_set<std::string_view>& present = {});

/// Records the test set. Call it when starting a run whose test results will be examined. Does nothing for datasets
/// without sample names.
/// Fails if the file cannot be written; the run remains valid, but the next import may split differently.
Result<void> freezeTestSet(const DatasetSpec& spec, const Dataset& data);

}  // namespace gossip::datasets
