// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/learning/data/dataset.h"

#include <cstdint>
#include <utility>
#include <vector>

namespace gossip::test {

/// Returns a dataset that has only the labels of its training samples, which is all that partitioning needs.
inline Dataset labeledDataset(std::vector<std::uint16_t> labels, int classes)
{
    Dataset dataset;
    dataset.classNames.resize(std::size_t(classes));
    dataset.train.labels = std::move(labels);
    return dataset;
}

}  // namespace gossip::test
