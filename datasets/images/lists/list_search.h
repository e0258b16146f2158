// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/images/image_source.h"
#include "datasets/images/lists/label_list.h"

#include <set>
#include <string>
#include <vector>

namespace gossip::datasets {

/// The result of findLabelLists().
struct ChosenLists {
    std::vector<LabelList> lists;       ///< Usable lists that complete each other, such as one per split.
    std::vector<DataWarning> warnings;  ///< About the lists that are not used.
    std::set<std::string> names;        ///< Of all these lists, used or not.
};

/// Reads the list that the scenario names, or else searches the source for lists. Fails if no list is usable although
/// one names images, unless the images lie in folders that can give the classes instead.
Result<ChosenLists> findLabelLists(const SourceTree& source, const DatasetSpec& spec);

}  // namespace gossip::datasets
