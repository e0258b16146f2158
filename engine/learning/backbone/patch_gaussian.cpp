// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/learning/backbone/patch_gaussian.h"

#include "engine/learning/backbone/backbone.h"
#include "engine/learning/data/batches.h"
#include "engine/learning/nn/net.h"
#include "engine/learning/nn/onednn.h"

#include <Eigen/Cholesky>

#include <algorithm>
#include <cassert>
#include <cmath>
#include <numeric>

namespace gossip {

namespace {

constexpr std::size_t kTappedBlocks = Backbone::kTaps.size();
/// Products with triangular matrices are computed in bands of this many rows, which skips a third of the work.
constexpr std::size_t kTriangleBand = 128;

/// Returns patches × features.
std::vector<float> standardizedPatches(const PatchFeatures& image, const data::Standardization& scaling)
{
    const std::size_t features = scaling.mean.size();
    std::vector<float> values(image.values.size());
    for (std::size_t first = 0; first < values.size(); first += features) {
        for (std::size_t i = 0; i < features; ++i) {
            values[first + i] =
                (float(image.values[first + i]) * PatchFeatures::kUnit - scaling.mean[i]) / scaling.deviation[i];
        }
    }
    return values;
}

/// Calls \p visit for each band with the first feature of its block, its first row within the block, and the end of its
/// rows, which is also the end of its columns. A block is the third of the features that one of Backbone::kTaps gives.
void forEachBand(std::size_t features, const auto& visit)
{
    nn::useOneThread();
    const std::size_t width = features / kTappedBlocks;
    for (std::size_t block = 0; block < features; block += width) {
        for (std::size_t row = 0; row < width; row += kTriangleBand) {
            visit(std::int64_t(block), std::int64_t(row), std::int64_t(std::min(row + kTriangleBand, width)));
        }
    }
}

}  // namespace

bool CovarianceSum::add(const CovarianceSum& other)
{
    if (!triangles.empty() && !other.triangles.empty() && triangles.size() != other.triangles.size()) {
        return false;
    }
    triangles.resize(std::max(triangles.size(), other.triangles.size()));
    std::ranges::transform(other.triangles, triangles, triangles.begin(), std::plus());
    images += other.images;
    return true;
}

std::size_t CovarianceSum::bytes(int features)
{
    // Each block of w = features/kTappedBlocks features has a triangle of w (w + 1)/2 values.
    return sizeof(float) * std::size_t(features) * (std::size_t(features) / kTappedBlocks + 1) / 2;
}

PatchMoments::PatchMoments(std::span<const float> nearMean)
    : m_shift{{nearMean.begin(), nearMean.end()}, std::vector(nearMean.size(), 1.0F)},
      m_sums(nearMean.size()),
      m_products(nearMean.size() * nearMean.size() / kTappedBlocks)
{}

void PatchMoments::add(const PatchFeatures& image)
{
    const std::vector<float> values = standardizedPatches(image, m_shift);
    const std::int64_t features = std::ssize(m_sums);
    const std::int64_t width = features / std::int64_t(kTappedBlocks);
    const std::int64_t patches = std::ssize(values) / features;
    forEachBand(m_sums.size(), [&](std::int64_t block, std::int64_t row, std::int64_t end) {
        dnnl::sgemm('T', 'N', end - row, end, patches, 1.0F / float(patches), values.data() + block + row, features,
                    values.data() + block, features, 1.0F, m_products.data() + (block + row) * width, width);
    });
    for (std::size_t i = 0; i < m_sums.size(); ++i) {
        m_sums[i] += double(image.moments[i] - m_shift.mean[i]);
    }
    ++m_images;
}

void PatchMoments::add(const PatchMoments& other)
{
    assert(other.m_sums.size() == m_sums.size());
    m_images += other.m_images;
    std::ranges::transform(m_sums, other.m_sums, m_sums.begin(), std::plus());
    std::ranges::transform(m_products, other.m_products, m_products.begin(), std::plus());
}

std::vector<float> PatchMoments::mean() const
{
    assert(m_images > 0);
    std::vector<float> means = m_shift.mean;
    for (std::size_t i = 0; i < means.size(); ++i) {
        means[i] += float(m_sums[i] / m_images);
    }
    return means;
}

CovarianceSum PatchMoments::covariance() const
{
    const std::size_t width = m_sums.size() / kTappedBlocks;
    // For n images, n times the covariance is m_products − m_sums m_sumsᵀ / n.
    CovarianceSum sum{m_images};
    for (std::size_t i = 0; i < m_sums.size(); ++i) {
        const std::size_t blockStart = i - i % width;
        for (std::size_t j = blockStart; j <= i; ++j) {
            sum.triangles.push_back(m_products[i * width + j % width] - float(m_sums[i] * m_sums[j] / m_images));
        }
    }
    return sum;
}

std::optional<data::PatchGaussian> fitGaussian(std::vector<float> mean, const CovarianceSum& sum)
{
    constexpr double kRidge = 0.3;           // It is added to every variance, in units of the block's mean variance.
    constexpr double kLeastVariance = 1e-8;  // Identical images of one patch have none.
    if (sum.images == 0 || sum.triangles.size() * sizeof(float) != CovarianceSum::bytes(int(mean.size()))) {
        return std::nullopt;
    }
    const auto width = Eigen::Index(mean.size() / kTappedBlocks);
    data::PatchGaussian gaussian{{std::move(mean), {}}, {}};
    auto next = sum.triangles.begin();
    for (std::size_t block = 0; block < kTappedBlocks; ++block) {
        Eigen::MatrixXd covariance = Eigen::MatrixXd::Zero(width, width);
        for (Eigen::Index row = 0; row < width; ++row) {
            for (Eigen::Index column = 0; column <= row; ++column) {
                covariance(row, column) = double(*next++) / sum.images;
            }
            covariance(row, row) = std::max(covariance(row, row), kLeastVariance);
            gaussian.scaling.deviation.push_back(float(std::sqrt(covariance(row, row))));
        }
        // The ridge keeps the matrix invertible, and keeps directions in which the good patches hardly vary from
        // dominating the distance. A larger one makes the distance more like the Euclidean one.
        covariance.diagonal().array() += kRidge * covariance.diagonal().mean();
        // With covariance = L Lᵀ, the squared Mahalanobis distance is ‖L⁻¹ (x − mean)‖², so L⁻¹ whitens the features.
        const Eigen::LLT<Eigen::MatrixXd> cholesky(covariance);
        const Eigen::MatrixXd inverse = cholesky.matrixL().solve(Eigen::MatrixXd::Identity(width, width));
        if (cholesky.info() != Eigen::Success || !inverse.allFinite()) {
            return std::nullopt;
        }
        for (const double value : inverse.reshaped<Eigen::RowMajor>()) {
            gaussian.whitening.push_back(float(value));
        }
    }
    // The head reads standardized features, because it missed more defects on some products with whitened ones. The
    // distance starts from the same features, so the whitening matrix multiplies them by their deviations again.
    data::raiseSmallDeviations(gaussian.scaling.deviation);
    const auto columns = std::size_t(width);
    for (std::size_t i = 0; i < gaussian.whitening.size(); ++i) {
        const std::size_t block = i / (columns * columns);
        const std::size_t feature = block * columns + i % columns;
        gaussian.whitening[i] *= gaussian.scaling.deviation[feature];
    }
    return gaussian;
}

std::vector<float> logDistances(const data::PatchGaussian& gaussian, const PatchFeatures& image)
{
    const std::vector<float> values = standardizedPatches(image, gaussian.scaling);
    const std::int64_t features = std::ssize(gaussian.scaling.mean);
    const std::int64_t width = features / std::int64_t(kTappedBlocks);
    const std::int64_t patches = std::ssize(values) / features;
    std::vector<float> distances(std::size_t(patches), data::PatchGaussian::kLeastDistance);
    std::vector<float> whitened(kTriangleBand * distances.size());
    forEachBand(std::size_t(features), [&](std::int64_t block, std::int64_t row, std::int64_t end) {
        // whitened (band rows × patches) = this band of the whitening matrix × the block's standardized featuresᵀ.
        dnnl::sgemm('N', 'T', end - row, patches, end, 1.0F, gaussian.whitening.data() + (block + row) * width, width,
                    values.data() + block, features, 0.0F, whitened.data(), patches);
        const float* value = whitened.data();
        for (std::int64_t bandRow = row; bandRow < end; ++bandRow) {
            for (float& distance : distances) {
                distance += *value * *value;
                ++value;
            }
        }
    });
    std::ranges::transform(distances, distances.begin(), [](float distance) { return std::log(distance); });
    return distances;
}

data::HeatScale fitHeatScale(const std::vector<std::vector<float>>& goodImages)
{
    assert(!goodImages.empty());
    constexpr double kGoodScore = -1.0;
    constexpr double kLeastSpread = 0.01;
    Eigen::ArrayXd peaks(goodImages.size());
    std::ranges::transform(goodImages, peaks.begin(), [](const auto& image) { return std::ranges::max(image); });
    const double peakDeviation = std::sqrt((peaks - peaks.mean()).square().mean());
    const double gain = 1.0 / std::max(peakDeviation, kLeastSpread);
    // Before the offset, an image scores log mean exp(gain · distance). Subtracting its peak avoids an overflow.
    double meanScore = 0.0;
    for (Eigen::Index i = 0; i < peaks.size(); ++i) {
        const std::vector<float>& image = goodImages[std::size_t(i)];
        double odds = 0.0;
        for (const float distance : image) {
            odds += std::exp(gain * (double(distance) - peaks[i])) / double(image.size());
        }
        meanScore += (gain * peaks[i] + std::log(odds)) / double(peaks.size());
    }
    return {float(gain), float(kGoodScore - meanScore)};
}

PatchFeatures withGaussian(PatchFeatures image, std::shared_ptr<const data::PatchGaussian> gaussian,
                           std::vector<float> distances)
{
    for (float& value : distances) {
        value = gaussian->heatScale.gain * value + gaussian->heatScale.offset;
    }
    image.gaussian = std::move(gaussian);
    image.heat = std::move(distances);
    return image;
}

}  // namespace gossip
