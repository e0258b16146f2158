// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/run/run_setup.h"

#include <string>

namespace gossip::bench {

/// A benchmark case: a model with the batch size to measure it with.
struct BenchCase {
    std::string model;
    int batch = 0;
};
inline const BenchCase kEasgdCnn{"easgd-cnn", 64};
inline const BenchCase kLenet5{"lenet5", 32};
inline const BenchCase kCompactCnn{"compact-cnn", 16};
inline const BenchCase kResnet20{"resnet20", 32};

/// Creates a dataset of random pixels: 1 × 28 × 28 for lenet5, 1 × 64 × 64 for compact-cnn, and 3 × 32 × 32 for
/// resnet20 and easgd-cnn. The latter trains on randomly flipped random crops of 28 × 28.
DatasetPtr makeRandomDataset(const BenchCase& subject, int train, int test);

/// Returns a scenario for this case that uses SGD with momentum 0.9, effectively never stops, and does not evaluate
/// during its first minutes.
Scenario scenarioOf(const BenchCase& subject, int workers, double probability);

/// Prepares a single-worker run of that scenario.
Result<RunSetup> prepareBenchRun(const BenchCase& subject);

}  // namespace gossip::bench
