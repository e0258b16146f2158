// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/learning/backbone/patch_gaussian.h"

#include "engine/learning/backbone/block_matrix.h"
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
/// rows, which is also the end of its columns.
void forEachBand(std::size_t features, std::size_t width, const auto& visit)
{
    nn::useOneThread();
    for (std::size_t block = 0; block < features; block += width) {
        for (std::size_t row = 0; row < width; row += kTriangleBand) {
            visit(std::int64_t(block), std::int64_t(row), std::int64_t(std::min(row + kTriangleBand, width)));
        }
    }
}

bool haveSameSize(const CovarianceSum& first, const CovarianceSum& second)
{
    return first.triangles.size() == second.triangles.size() && first.variances.size() == second.variances.size();
}

/// Returns \p means, of which each is as long as the \p mean of all patches, as rows from which that is subtracted.
BlockMatrix centeredMeans(std::span<const float> means, std::span<const float> mean)
{
    const Eigen::Map<const BlockMatrix> rows(means.data(), std::ssize(means) / std::ssize(mean), std::ssize(mean));
    return rows.rowwise() - Eigen::Map<const Eigen::RowVectorXf>(mean.data(), std::ssize(mean));
}

/// Returns Σ (m − mean) (m − mean)ᵀ over all patches, where m is the mean of a patch's cluster.
BlockMatrix scatterBetween(const Clusters& clusters, std::span<const float> mean)
{
    const std::int64_t width = std::ssize(mean);
    BlockMatrix scatter = BlockMatrix::Zero(width, width);
    if (!clusters.sizes.empty()) {
        const Eigen::Map<const Eigen::VectorXf> sizes(clusters.sizes.data(), std::ssize(clusters.sizes));
        const BlockMatrix weighted = sizes.cwiseSqrt().asDiagonal() * centeredMeans(clusters.means, mean);
        dnnl::sgemm('T', 'N', width, width, weighted.rows(), 1.0F, weighted.data(), width, weighted.data(), width, 0.0F,
                    scatter.data(), width);
    }
    return scatter;
}

/// Inverts the lower triangular matrix in \p lower by halves, which takes a third of the work of solving for all of
/// the identity matrix.
void invertTriangle(Eigen::Ref<BlockMatrix> lower)  // NOLINT(misc-no-recursion)
{
    const Eigen::Index half = lower.rows() / 2;
    const Eigen::Index rest = lower.rows() - half;
    if (half == 0) {
        lower(0, 0) = 1.0F / lower(0, 0);
        return;
    }
    invertTriangle(lower.topLeftCorner(half, half));
    invertTriangle(lower.bottomRightCorner(rest, rest));
    const BlockMatrix mixed =
        lower.bottomLeftCorner(rest, half) * lower.topLeftCorner(half, half).triangularView<Eigen::Lower>();
    lower.bottomLeftCorner(rest, half) = lower.bottomRightCorner(rest, rest).triangularView<Eigen::Lower>() * -mixed;
}

/// Returns the lower triangular matrix that whitens one block, or nullopt if \p triangle is no covariance.
/// \param variances  Those of the block, summed over the same \p images as the triangle.
std::optional<BlockMatrix> whiteningOf(const float* triangle, std::span<const float> variances, float images)
{
    constexpr float kRidge = 0.3F;  // It is added to every variance, in units of their mean.
    // If the patches hardly differ from their prototypes, their covariance is mostly rounding error.
    constexpr float kLeastShareOfVariance = 1e-3F;
    constexpr float kLeastVariance = 1e-8F;  // Identical images of one patch have none.
    const Eigen::Index width = std::ssize(variances);
    BlockMatrix covariance = BlockMatrix::Zero(width, width);
    for (Eigen::Index row = 0; row < width; ++row) {
        for (Eigen::Index column = 0; column <= row; ++column) {
            covariance(row, column) = *triangle++ / images;
        }
    }
    // The ridge keeps the matrix invertible, and keeps directions in which the good patches hardly vary from
    // dominating the distance. A larger one makes the distance more like the Euclidean one.
    const float meanVariance = std::reduce(variances.begin(), variances.end()) / images / float(width);
    covariance.diagonal().array() +=
        std::max({kRidge * covariance.diagonal().mean(), kLeastShareOfVariance * meanVariance, kLeastVariance});

    // With covariance = L Lᵀ, the squared Mahalanobis distance is ‖L⁻¹ (x − prototype)‖², so L⁻¹ whitens the features.
    const Eigen::LLT<BlockMatrix> cholesky(covariance);
    BlockMatrix inverse = cholesky.matrixL();
    invertTriangle(inverse);
    if (cholesky.info() != Eigen::Success || !inverse.allFinite()) {
        return std::nullopt;
    }
    return inverse;
}

/// Adds to each of \p distances the least squared distance of that column of \p whitened from one of \p prototypes.
void addLeastDistances(const Eigen::Ref<const BlockMatrix>& whitened, std::span<const float> prototypes,
                       Eigen::RowVectorXf& distances)
{
    const Eigen::Index width = whitened.rows();
    const Eigen::Index patches = whitened.cols();
    // The squared distance is ‖x‖² + ‖p‖² − 2 p · x.
    Eigen::RowVectorXf least = Eigen::RowVectorXf::Zero(patches);
    if (!prototypes.empty()) {
        const Eigen::Map<const BlockMatrix> rows(prototypes.data(), std::ssize(prototypes) / width, width);
        BlockMatrix products(rows.rows(), patches);
        dnnl::sgemm('N', 'N', rows.rows(), patches, width, -2.0F, rows.data(), width, whitened.data(), patches, 0.0F,
                    products.data(), patches);
        least.fill(HUGE_VALF);
        for (Eigen::Index row = 0; row < rows.rows(); ++row) {
            least = least.array().min(products.row(row).array() + rows.row(row).squaredNorm());
        }
    }
    for (const auto& feature : whitened.rowwise()) {
        least += feature.cwiseAbs2();
    }
    distances += least;
}

}  // namespace

bool CovarianceSum::add(const CovarianceSum& other)
{
    if (images == 0) {
        *this = other;
    } else if (other.images > 0) {
        if (!haveSameSize(*this, other)) {
            return false;
        }
        std::ranges::transform(triangles, other.triangles, triangles.begin(), std::plus());
        std::ranges::transform(variances, other.variances, variances.begin(), std::plus());
        images += other.images;
    }
    return true;
}

bool CovarianceSum::subtract(const CovarianceSum& other)
{
    if (!haveSameSize(*this, other) || other.images > images) {
        return false;
    }
    std::ranges::transform(triangles, other.triangles, triangles.begin(), std::minus());
    std::ranges::transform(variances, other.variances, variances.begin(), std::minus());
    images -= other.images;
    return true;
}

std::size_t CovarianceSum::bytes(const data::PatchGaussian& gaussian)
{
    // Each block of w features has a triangle of w (w + 1)/2 values, and w variances.
    return sizeof(float) * gaussian.scaling.mean.size() * (gaussian.width() + 3) / 2;
}

PatchMoments::PatchMoments(std::span<const float> nearMean, std::size_t blocks)
    : m_shift{{nearMean.begin(), nearMean.end()}, std::vector(nearMean.size(), 1.0F)},
      m_width(nearMean.size() / blocks),
      m_sums(nearMean.size()),
      m_products(nearMean.size() * m_width)
{}

void PatchMoments::add(const PatchFeatures& image)
{
    const std::vector<float> values = standardizedPatches(image, m_shift);
    const std::int64_t features = std::ssize(m_sums);
    const auto width = std::int64_t(m_width);
    const std::int64_t patches = std::ssize(values) / features;
    forEachBand(m_sums.size(), m_width, [&](std::int64_t block, std::int64_t row, std::int64_t end) {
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

std::optional<UsualPatches> PatchMoments::describe(std::span<const GoodImage> images,
                                                   const std::function<bool()>& shouldContinue) const
{
    assert(m_images > 0 && images.size() == m_images);
    const std::size_t patches = images.front().features->values.size() / m_sums.size();
    UsualPatches usual{.mean = m_shift.mean, .blocks = {}, .covariance = {m_images}};
    for (std::size_t i = 0; i < m_sums.size(); ++i) {
        usual.mean[i] += float(m_sums[i] / m_images);
    }
    // For n images, n times the covariance around the mean is m_products − m_sums m_sumsᵀ / n. Each prototype is the
    // mean of its cluster, so that around the prototypes is less by the scatter between the clusters.
    const auto aroundMean = [this](std::size_t i, std::size_t j) {
        return m_products[i * m_width + j % m_width] - float(m_sums[i] * m_sums[j] / m_images);
    };
    for (std::size_t first = 0; first < m_sums.size(); first += m_width) {
        std::optional<Clusters> clusters = clusterPatches(images, first, m_width, shouldContinue);
        if (!clusters) {
            return std::nullopt;
        }
        const BlockMatrix between = scatterBetween(*clusters, std::span(usual.mean).subspan(first, m_width)) / patches;
        for (std::size_t row = 0; row < m_width; ++row) {
            for (std::size_t column = 0; column <= row; ++column) {
                usual.covariance.triangles.push_back(aroundMean(first + row, first + column) -
                                                     between(Eigen::Index(row), Eigen::Index(column)));
            }
            usual.covariance.variances.push_back(std::max(aroundMean(first + row, first + row), 0.0F));
        }
        usual.blocks.push_back(std::move(*clusters));
    }
    return usual;
}

std::optional<data::PatchGaussian> fitGaussian(const UsualPatches& site, const CovarianceSum& sum)
{
    constexpr float kLeastDeviation = 1e-4F;
    const auto isVariance = [](float value) { return std::isfinite(value) && value > -1.0F; };  // Apart from rounding.
    if (sum.images == 0 || !haveSameSize(sum, site.covariance) || !std::ranges::all_of(sum.variances, isVariance)) {
        return std::nullopt;
    }
    nn::useOneThread();
    // The head reads standardized features, because it missed more defects on some products with whitened ones.
    data::PatchGaussian gaussian{{site.mean, {}}, {}};
    for (const float variance : sum.variances) {
        gaussian.scaling.deviation.push_back(
            std::max(std::sqrt(std::abs(variance) / float(sum.images)), kLeastDeviation));
    }
    data::raiseSmallDeviations(gaussian.scaling.deviation);

    const std::size_t width = site.mean.size() / site.blocks.size();
    const auto columns = Eigen::Index(width);
    for (std::size_t block = 0; block < site.blocks.size(); ++block) {
        const std::size_t first = block * width;
        const std::optional<BlockMatrix> whitening = whiteningOf(
            &sum.triangles[first * (width + 1) / 2], std::span(sum.variances).subspan(first, width), float(sum.images));
        if (!whitening) {
            return std::nullopt;
        }
        const BlockMatrix means =
            centeredMeans(site.blocks[block].prototypes, std::span(site.mean).subspan(first, width));
        std::vector<float>& prototypes = gaussian.prototypes.emplace_back(means.size());
        if (!prototypes.empty()) {
            dnnl::sgemm('N', 'T', means.rows(), columns, columns, 1.0F, means.data(), columns, whitening->data(),
                        columns, 0.0F, prototypes.data(), columns);
        }
        // The distance starts from the standardized features too, so the matrix multiplies them by their deviations.
        const BlockMatrix scaled =
            *whitening * Eigen::Map<const Eigen::VectorXf>(&gaussian.scaling.deviation[first], columns).asDiagonal();
        gaussian.whitening.insert(gaussian.whitening.end(), scaled.data(), scaled.data() + scaled.size());
    }
    return gaussian;
}

std::vector<float> logDistances(const data::PatchGaussian& gaussian, const PatchFeatures& image)
{
    const std::vector<float> values = standardizedPatches(image, gaussian.scaling);
    const std::int64_t features = std::ssize(gaussian.scaling.mean);
    const auto width = std::int64_t(gaussian.width());
    const std::int64_t patches = std::ssize(values) / features;
    BlockMatrix whitened(features, patches);
    forEachBand(std::size_t(features), gaussian.width(), [&](std::int64_t block, std::int64_t row, std::int64_t end) {
        dnnl::sgemm('N', 'T', end - row, patches, end, 1.0F, gaussian.whitening.data() + (block + row) * width, width,
                    values.data() + block, features, 0.0F, &whitened(block + row, 0), patches);
    });
    Eigen::RowVectorXf distances = Eigen::RowVectorXf::Zero(patches);
    for (std::int64_t block = 0; block < features / width; ++block) {
        addLeastDistances(whitened.middleRows(block * width, width), gaussian.prototypesOf(std::size_t(block)),
                          distances);
    }
    std::vector<float> logarithms;
    for (const float distance : distances) {  // Rounding can make one negative.
        logarithms.push_back(std::log(std::max(distance, 0.0F) + data::PatchGaussian::kLeastDistance));
    }
    return logarithms;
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

PatchFeatures withGaussian(PatchFeatures image, const std::shared_ptr<const data::PatchGaussian>& gaussian,
                           std::vector<float> distances)
{
    for (float& value : distances) {
        value = gaussian->heatScale.gain * value + gaussian->heatScale.offset;
    }
    image.siteScaling = {gaussian, &gaussian->scaling};
    image.heat = std::move(distances);
    return image;
}

}  // namespace gossip
