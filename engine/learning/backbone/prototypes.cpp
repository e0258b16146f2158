// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/learning/backbone/prototypes.h"

#include "engine/core/philox.h"
#include "engine/learning/backbone/block_matrix.h"
#include "engine/learning/nn/net.h"
#include "engine/learning/nn/onednn.h"

#include <algorithm>
#include <cmath>
#include <utility>

namespace gossip {

namespace {

/// Returns the row of \p means that is nearest to each of \p patches.
std::vector<int> nearestMeans(const BlockMatrix& patches, const BlockMatrix& means)
{
    // The nearest mean m has the highest m · x − ‖m‖²/2. With one row per mean, the search over them is vectorized.
    BlockMatrix products(means.rows(), patches.rows());
    dnnl::sgemm('N', 'T', means.rows(), patches.rows(), means.cols(), 1.0F, means.data(), means.cols(), patches.data(),
                patches.cols(), 0.0F, products.data(), products.cols());
    std::vector<float> highest(std::size_t(patches.rows()), -HUGE_VALF);
    std::vector<int> nearest(highest.size());
    for (int mean = 0; mean < means.rows(); ++mean) {
        const float halfSquare = means.row(mean).squaredNorm() / 2.0F;
        const float* row = &products(mean, 0);
        for (std::size_t patch = 0; patch < highest.size(); ++patch) {
            const float closeness = row[patch] - halfSquare;
            nearest[patch] = std::max(nearest[patch], closeness > highest[patch] ? mean : 0);
            highest[patch] = std::max(highest[patch], closeness);
        }
    }
    return nearest;
}

/// The clusters while they grow.
class RunningMeans {
public:
    /// \param seeds  Each is replaced by the first patch that joins its cluster.
    explicit RunningMeans(BlockMatrix seeds) : m_means(std::move(seeds)), m_counts(std::size_t(m_means.rows())) {}

    void add(const BlockMatrix& patches)
    {
        const std::vector<int> nearest = nearestMeans(patches, m_means);
        for (Eigen::Index patch = 0; patch < patches.rows(); ++patch) {
            const int cluster = nearest[patch];
            ++m_counts[cluster].ofPart;
            m_means.row(cluster) += (patches.row(patch) - m_means.row(cluster)) * (1.0F / ++m_counts[cluster].all);
        }
    }

    /// Must follow the last image of each part.
    void endPart()
    {
        for (Counts& counts : m_counts) {
            counts.second = std::clamp(counts.ofPart, counts.second, counts.largest);
            counts.largest = std::max(counts.largest, std::exchange(counts.ofPart, 0.0F));
        }
    }

    [[nodiscard]] Clusters clusters() const
    {
        constexpr float kMaxShareOfTwoParts = 0.9F;
        Clusters all{.means = {m_means.data(), m_means.data() + m_means.size()}};
        const float* mean = m_means.data();
        for (const Counts& counts : m_counts) {
            all.sizes.push_back(counts.all);
            if (counts.largest + counts.second < kMaxShareOfTwoParts * counts.all) {
                all.prototypes.insert(all.prototypes.end(), mean, mean + m_means.cols());
            }
            mean += m_means.cols();
        }
        return all.prototypes.empty() ? Clusters() : all;
    }

private:
    /// The patches of one cluster.
    struct Counts {
        float all = 0.0F;
        float ofPart = 0.0F;   ///< Those of the current part.
        float largest = 0.0F;  ///< Those of the two parts that have most.
        float second = 0.0F;
    };

    BlockMatrix m_means;
    std::vector<Counts> m_counts;
};

}  // namespace

std::optional<Clusters> clusterPatches(std::span<const GoodImage> images, std::size_t first, std::size_t width,
                                       const std::function<bool()>& shouldContinue)
{
    constexpr std::size_t kMaxClusters = 512;
    constexpr std::size_t kPatchesPerCluster = 40;
    if (images.empty()) {
        return Clusters();
    }
    nn::useOneThread();
    const std::size_t features = images.front().features->moments.size() / 2;
    const std::size_t patches = images.front().features->values.size() / features;
    const auto blockOf = [&](const GoodImage& image) {
        using Stored = Eigen::Matrix<std::int16_t, Eigen::Dynamic, Eigen::Dynamic, Eigen::RowMajor>;
        const Eigen::Map<const Stored> all(image.features->values.data(), Eigen::Index(patches),
                                           Eigen::Index(features));
        return all.middleCols(Eigen::Index(first), Eigen::Index(width)).cast<float>() * PatchFeatures::kUnit;
    };
    const std::size_t count = std::min(kMaxClusters, images.size() * patches / kPatchesPerCluster);
    if (count < 2) {
        return Clusters();
    }
    RandomStream random(0, RandomPurpose::prototypes, 0);
    BlockMatrix seeds(count, width);
    for (std::size_t seed = 0; seed < count; ++seed) {
        const GoodImage& image = images[seed * images.size() / count];
        seeds.row(Eigen::Index(seed)) = blockOf(image).row(random.below(std::uint32_t(patches)));
    }
    RunningMeans means(std::move(seeds));
    std::vector byPart(images.begin(), images.end());
    std::ranges::stable_sort(byPart, {}, &GoodImage::part);
    for (std::size_t i = 0; i < byPart.size(); ++i) {
        if (!shouldContinue()) {
            return std::nullopt;
        }
        means.add(blockOf(byPart[i]));
        if (i + 1 == byPart.size() || byPart[i + 1].part != byPart[i].part) {
            means.endPart();
        }
    }
    return means.clusters();
}

}  // namespace gossip
