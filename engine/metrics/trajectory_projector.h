// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/core/archive.h>
#include <gossip/metrics/records.h>

#include <array>
#include <cstddef>
#include <span>
#include <vector>

namespace gossip::metrics {

/// A sketch reduces a model of any size to 64 numbers. Element j is the sum of every 64th parameter starting at j, each
/// with its own random sign (a sparse random projection; Charikar, Chen, Farach-Colton 2004; Achlioptas 2003). The map
/// is linear. Squared distances between sketches equal those between the models in expectation, with a relative error
/// of about 18 % (√(2/64)).
constexpr std::size_t kSketchSize = 64;
using Sketch = std::array<float, kSketchSize>;
Sketch sketchOf(std::span<const float> model);

/// Records the trajectories of the workers' models and projects them onto the first two principal components of all
/// sketches so far. Each fit uses the whole history, so that old and new points lie in the same plane. Memory is
/// bounded: when there are more than kMaxFrames frames, every second one is dropped and the sampling interval doubles.
class TrajectoryProjector {
public:
    static constexpr std::size_t kMaxFrames = 256;

    /// Offers the sketches of one point in time. Times must increase from call to call.
    /// \param sketches  One per compared worker, always for the same workers. The sketch of a worker that is down is
    /// NaN.
    void add(double timeS, std::vector<Sketch> sketches);
    /// Fits the plane and returns all trajectories projected onto it. The result is empty as long as all sketches are
    /// equal. The axes keep their orientation from one fit to the next.
    TrajectoryProjection fit();

    /// \param workers  The number of compared workers.
    void serialize(Archive& archive, std::size_t workers);

private:
    using Axis = std::array<double, kSketchSize>;
    struct Frame {
        double timeS = 0.0;
        std::vector<Sketch> sketches;
    };
    using Matrix = std::vector<Axis>;
    [[nodiscard]] Axis mean() const;
    [[nodiscard]] Matrix covariance(const Axis& mean) const;

    std::vector<Frame> m_frames;
    std::size_t m_stride = 1;
    std::size_t m_offeredCount = 0;
    std::array<Axis, 2> m_axes{};  ///< From the last fit; zero before the first.
};

}  // namespace gossip::metrics
