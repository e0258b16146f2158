// SPDX-License-Identifier: GPL-3.0-or-later
#include "metrics/trajectory_projector.h"

#include <algorithm>
#include <cmath>
#include <numeric>

namespace gossip::metrics {

namespace {

constexpr int kPowerIterations = 300;

/// Returns the random signs of one block of 64 consecutive parameters, one per bit (SplitMix64; Steele, Lea, Flood
/// 2014).
std::uint64_t signBitsOf(std::uint64_t block)
{
    std::uint64_t z = (block + 1) * 0x9E3779B97F4A7C15ULL;
    z = (z ^ (z >> 30U)) * 0xBF58476D1CE4E5B9ULL;
    z = (z ^ (z >> 27U)) * 0x94D049BB133111EBULL;
    return z ^ (z >> 31U);
}

bool isValidSketch(const Sketch& sketch)
{
    return std::isfinite(sketch[0]);
}

double dot(const std::array<double, kSketchSize>& a, const std::array<double, kSketchSize>& b)
{
    return std::inner_product(a.begin(), a.end(), b.begin(), 0.0);
}

/// Computes the dominant eigenvector of \p matrix by power iteration, stores it in \p axis and returns the eigenvalue.
/// The vector is oriented like the previous \p axis or, if that is zero, so that its largest component is positive. The
/// start vector is fixed, so the result is deterministic.
double dominantEigenvector(const std::vector<std::array<double, kSketchSize>>& matrix,
                           std::array<double, kSketchSize>& axis)
{
    const auto before = axis;
    std::array<double, kSketchSize> now{};
    for (std::size_t i = 0; i < kSketchSize; ++i) {
        now[i] = 1.0 + 0.01 * double(i);
    }
    double value = 0.0;
    for (int round = 0; round < kPowerIterations; ++round) {
        std::array<double, kSketchSize> next{};
        for (std::size_t i = 0; i < kSketchSize; ++i) {
            next[i] = dot(matrix[i], now);
        }
        value = std::sqrt(dot(next, next));
        if (!(value > 0.0)) {
            break;
        }
        std::transform(next.begin(), next.end(), now.begin(), [value](double number) { return number / value; });
    }
    const double length = std::sqrt(dot(now, now));
    const auto largest =
        std::max_element(now.begin(), now.end(), [](double a, double b) { return std::abs(a) < std::abs(b); });
    const double orientation = dot(before, before) > 0.0 ? dot(before, now) : *largest;
    std::transform(now.begin(), now.end(), axis.begin(),
                   [&](double number) { return (orientation < 0.0 ? -number : number) / length; });
    return value;
}

}  // namespace

Sketch sketchOf(std::span<const float> model)
{
    Sketch sums{};
    for (std::size_t first = 0; first < model.size(); first += kSketchSize) {
        const std::uint64_t signs = signBitsOf(first / kSketchSize);
        const std::size_t count = std::min(kSketchSize, model.size() - first);
        for (std::size_t j = 0; j < count; ++j) {
            sums[j] += (signs >> j) & 1U ? model[first + j] : -model[first + j];
        }
    }
    return sums;
}

void TrajectoryProjector::add(double timeS, std::vector<Sketch> sketches)
{
    if (m_offeredCount++ % m_stride != 0) {
        return;
    }
    m_frames.push_back({timeS, std::move(sketches)});
    if (m_frames.size() <= kMaxFrames) {
        return;
    }
    std::vector<Frame> kept;
    for (std::size_t i = 0; i < m_frames.size(); i += 2) {
        kept.push_back(std::move(m_frames[i]));
    }
    m_frames = std::move(kept);
    m_stride *= 2;
    m_offeredCount = 1;
}

TrajectoryProjector::Axis TrajectoryProjector::mean() const
{
    Axis sum{};
    std::size_t count = 0;
    for (const Frame& frame : m_frames) {
        for (const Sketch& sketch : frame.sketches) {
            if (isValidSketch(sketch)) {
                std::transform(sum.begin(), sum.end(), sketch.begin(), sum.begin(),
                               [](double a, float b) { return a + double(b); });
                ++count;
            }
        }
    }
    std::transform(sum.begin(), sum.end(), sum.begin(),
                   [count](double number) { return number / double(std::max<std::size_t>(1, count)); });
    return sum;
}

TrajectoryProjector::Matrix TrajectoryProjector::covariance(const Axis& mean) const
{
    Matrix sums(kSketchSize, Axis{});
    for (const Frame& frame : m_frames) {
        for (const Sketch& sketch : frame.sketches) {
            if (!isValidSketch(sketch)) {
                continue;
            }
            Axis centered{};
            std::transform(sketch.begin(), sketch.end(), mean.begin(), centered.begin(),
                           [](float a, double b) { return double(a) - b; });
            for (std::size_t i = 0; i < kSketchSize; ++i) {
                for (std::size_t j = 0; j < kSketchSize; ++j) {
                    sums[i][j] += centered[i] * centered[j];
                }
            }
        }
    }
    return sums;
}

TrajectoryProjection TrajectoryProjector::fit()
{
    TrajectoryProjection plane;
    const Axis center = mean();
    Matrix matrix = covariance(center);
    double totalVariance = 0.0;
    for (std::size_t i = 0; i < kSketchSize; ++i) {
        totalVariance += matrix[i][i];
    }
    if (!(totalVariance > 0.0)) {
        return plane;
    }
    double explained = 0.0;
    for (Axis& axis : m_axes) {
        const double value = dominantEigenvector(matrix, axis);
        explained += value;
        for (std::size_t i = 0; i < kSketchSize; ++i) {
            for (std::size_t j = 0; j < kSketchSize; ++j) {
                matrix[i][j] -= value * axis[i] * axis[j];
            }
        }
    }
    plane.explainedVariance = std::min(1.0, explained / totalVariance);
    for (const Frame& frame : m_frames) {
        plane.timesS.push_back(frame.timeS);
        for (const Sketch& sketch : frame.sketches) {
            Axis centered{};
            std::transform(sketch.begin(), sketch.end(), center.begin(), centered.begin(),
                           [](float a, double b) { return double(a) - b; });
            // NaN propagates.
            plane.points.push_back({float(dot(centered, m_axes[0])), float(dot(centered, m_axes[1]))});
        }
    }
    return plane;
}

void TrajectoryProjector::serialize(Archive& archive, std::size_t workers)
{
    archive.section("paths");
    archive(m_stride, m_offeredCount);
    if (archive.isLoading()) {
        m_stride = std::max<std::size_t>(1, m_stride);
    }
    for (Axis& axis : m_axes) {
        for (double& number : axis) {
            archive.anyNumber(number);
        }
    }
    archive.sequence(m_frames, [&](Frame& frame) {
        archive.anyNumber(frame.timeS);
        if (archive.isLoading()) {
            frame.sketches.resize(workers);
        }
        for (Sketch& sketch : frame.sketches) {
            archive.floats(sketch);
        }
    });
}

}  // namespace gossip::metrics
