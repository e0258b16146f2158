// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/learning/data/dataset.h"

#include <cstddef>
#include <limits>

namespace gossip::test {

/// Returns the test accuracy of the nearest-neighbor classifier. It only memorizes, so with classes that have nothing
/// to do with the samples, any accuracy above chance is leakage.
inline double nearestNeighborAccuracy(const Dataset& data)
{
    const std::size_t size = data.shape.size();
    const auto valueOf = [](const LabeledSamples& samples, std::size_t i) {
        return samples.values.empty() ? double(samples.pixels[i]) : double(samples.values[i]);
    };
    double right = 0.0;
    for (std::size_t tested = 0; tested < data.test.count(); ++tested) {
        double least = std::numeric_limits<double>::infinity();
        std::size_t nearest = 0;
        for (std::size_t learned = 0; learned < data.train.count(); ++learned) {
            double distance = 0.0;
            for (std::size_t k = 0; k < size && distance < least; ++k) {
                const double step = valueOf(data.test, tested * size + k) - valueOf(data.train, learned * size + k);
                distance += step * step;
            }
            if (distance < least) {
                least = distance;
                nearest = learned;
            }
        }
        right += data.train.labels[nearest] == data.test.labels[tested] ? 1.0 : 0.0;
    }
    return right / double(data.test.count());
}

}  // namespace gossip::test
