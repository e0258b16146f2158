// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <string>
#include <vector>

namespace gossip {

/// What loading a dataset with certain settings would use. It is found out without building the samples.
struct DataOutline {
    double loadBytes = 0.0;  ///< A generous estimate of the memory that loading needs at its peak.
    /// The column of a table or image list that gives the classes. For images in folders it is the class pattern,
    /// "dataset.import.levels" if the scenario chooses a class level that would not be proposed, or else empty.
    std::string labelColumn = {};
    /// The columns that give the site, the part or the split of a sample.
    std::vector<std::string> groupingColumns = {};
    std::vector<std::string> inputColumns = {};  ///< For tables: the columns that become the inputs of the model.
    double images = 0.0;                         ///< The number of images in all splits; 0 for a table.
};

}  // namespace gossip
