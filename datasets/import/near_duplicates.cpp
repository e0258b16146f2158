// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/import/near_duplicates.h"

#include "datasets/images/image_sample.h"
#include "datasets/import/image_signature.h"

#include <algorithm>
#include <array>
#include <map>
#include <optional>
#include <random>
#include <set>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>

namespace gossip::datasets {
namespace {

// The first three values were chosen on photographs of steel, thermal images, Fashion-MNIST, CIFAR-10 and drawn parts.
constexpr double kMinDetailCorrelation = 0.75;
/// The difference between near duplicates is at most this fraction of what the rest of the set cannot explain of them.
constexpr double kMaxDifferenceRatio = 0.33;
/// This is added to each difference, so that nothing stands out in a set whose images are all nearly equal.
constexpr double kDifferenceFloor = 0.01;
constexpr std::size_t kCandidatesPerImage = 16;
constexpr std::size_t kMaxReferenceImages = 1024;
constexpr std::size_t kMaxExhaustiveImages = 2500;
constexpr std::size_t kMaxLeafViews = 1024;
constexpr int kProjectionTrees = 8;

/// An image in one orientation, with a score whose meaning depends on the use. The highest score sorts first.
/// In this file it is also called a view, which has nothing to do with Sample::view.
struct OrientedImage {
    std::int32_t score = 0;
    std::uint32_t image = 0;
    int symmetry = 0;

    bool operator<(const OrientedImage& other) const
    {
        if (score != other.score) {
            return score > other.score;
        }
        return std::tie(image, symmetry) < std::tie(other.image, other.symmetry);
    }
};

/// Returns the share of the last window's energy that a least-squares fit by the others leaves (1 − R²), by Gaussian
/// elimination on their Gram matrix.
double unexplainedShare(std::span<const DetailWindow> windows)
{
    constexpr double kRidge = 1.001;  // Keeps the pivots positive if windows are equal.
    const std::size_t n = windows.size();
    std::vector<double> gram(n * n);
    for (std::size_t i = 0; i < n; ++i) {
        for (std::size_t j = i; j < n; ++j) {
            const double product = dotProduct(windows[i], windows[j]);
            // The added 1 keeps the pivot of a blank window, which is all zeros, positive as well.
            gram[i * n + j] = i == j ? kRidge * product + 1.0 : product;
        }
    }
    // Only the upper triangle of the symmetric matrix is used. With the other windows as the columns of A and the last
    // as b, the elimination turns the last entry from bᵀb into the squared residual bᵀb − bᵀA (AᵀA)⁻¹ Aᵀb.
    const double energy = gram.back();
    for (std::size_t k = 0; k < n; ++k) {
        for (std::size_t i = k + 1; i < n; ++i) {
            for (std::size_t j = i; j < n; ++j) {
                gram[i * n + j] -= gram[k * n + i] * gram[k * n + j] / gram[k * n + k];
            }
        }
    }
    return gram.back() / energy;
}

/// Implements findSimilarImages(). Images are numbered by their content hash, which is a random order that does not
/// depend on the files. The steps return false if the user has canceled.
/// The three public steps must be called in order. The references are the first kMaxReferenceImages images, and so a
/// random sample of the set. They show what is usual in it; see individualityOf().
class SimilarImageSearch {
public:
    SimilarImageSearch(std::span<const Sample> input, const LoadProgress& progress)
        : m_input(input),
          m_progress(progress)
    {}

    bool describeImages(const DecodedImages& images, ImportFit fit, std::string_view site);
    bool findCandidates();
    bool verifyCandidates(std::vector<SamplePair>& found);

private:
    /// The search follows the decoding and shares its callback, so the reported progress stays at 1.
    [[nodiscard]] bool isCanceled() const { return m_progress && !m_progress(1.0); }
    /// Checks for cancellation only at some steps, because the callback may be slow.
    [[nodiscard]] bool shouldContinue(std::size_t step) const
    {
        constexpr std::size_t kStepsPerCheck = 256;
        const bool isCheckDue = (step + 1) % kStepsPerCheck == 0;
        return !(isCheckDue && isCanceled());
    }
    [[nodiscard]] std::string_view classOf(std::size_t image) const { return m_input[m_samples[image]].foundClass; }
    bool searchTree(std::span<OrientedImage> views, std::mt19937& random);
    bool searchLeaf(std::span<const OrientedImage> views);
    void offerCandidate(std::size_t image, const OrientedImage& view);
    [[nodiscard]] std::size_t possibleCopies(std::size_t image, std::span<const OrientedImage> nearest) const;
    [[nodiscard]] std::vector<OrientedImage> nearestReferences(std::size_t image) const;
    double individualityOf(std::size_t image);

    std::span<const Sample> m_input;
    const LoadProgress& m_progress;
    std::vector<std::size_t> m_samples;  ///< The sample of each image.
    std::vector<ImageSignature> m_signatures;
    /// For each image, the views with the most similar sketches.
    std::vector<std::vector<OrientedImage>> m_candidates;
    std::vector<ImageSketch> m_references;  ///< The first images, each in all kSymmetries.
    std::map<std::string_view, std::size_t> m_referencesPerClass;
    std::vector<std::optional<double>> m_individuality;  ///< Caches individualityOf().
};

/// Computes the signatures of the usable images of one site, without exact duplicates.
bool SimilarImageSearch::describeImages(const DecodedImages& images, ImportFit fit, std::string_view site)
{
    for (std::size_t i = 0; i < images.metadata.size(); ++i) {
        if (m_input[i].isUsable() && m_input[i].site == site) {
            m_samples.push_back(i);
        }
    }
    const auto hashOf = [&images](std::size_t i) { return images.metadata[i].contentHash; };
    std::ranges::sort(m_samples, {},
                      [&](std::size_t i) { return std::pair(hashOf(i), std::string_view(m_input[i].name)); });
    const auto isDuplicate = [&](std::size_t a, std::size_t b) { return hashOf(a) == hashOf(b); };
    m_samples.erase(std::unique(m_samples.begin(), m_samples.end(), isDuplicate), m_samples.end());
    const ImageShape& shape = images.shape;
    m_signatures.reserve(m_samples.size());
    for (const std::size_t i : m_samples) {
        const ImagePlacement frame =
            placementFor({images.metadata[i].height, images.metadata[i].width}, {shape.height, shape.width}, fit);
        const PixelRange rows{double(frame.top), double(frame.top + frame.size.height)};
        const PixelRange columns{double(frame.left), double(frame.left + frame.size.width)};
        const auto pixels = std::span(images.pixels).subspan(i * shape.size(), shape.size());
        m_signatures.push_back(signatureOf(pixels, shape, rows, columns));
        if (!shouldContinue(m_signatures.size())) {
            return false;
        }
    }
    for (std::size_t image = 0; image < std::min(m_samples.size(), kMaxReferenceImages); ++image) {
        ++m_referencesPerClass[classOf(image)];
        for (int symmetry = 0; symmetry < kSymmetries; ++symmetry) {
            m_references.push_back(transformed(m_signatures[image].sketch, symmetry));
        }
    }
    m_candidates.resize(m_samples.size());
    m_individuality.resize(m_samples.size());
    return true;
}

/// Uses a forest of random projection trees (Dasgupta and Freund 2008) over all orientations of all images.
bool SimilarImageSearch::findCandidates()
{
    std::vector<OrientedImage> views;
    for (std::uint32_t image = 0; image < m_samples.size(); ++image) {
        for (int symmetry = 0; symmetry < kSymmetries; ++symmetry) {
            views.push_back({0, image, symmetry});
        }
    }
    if (m_samples.size() <= kMaxExhaustiveImages) {
        return searchLeaf(views);
    }
    std::mt19937 random(1);  // The standard fixes its output.
    for (int tree = 0; tree < kProjectionTrees; ++tree) {
        if (!searchTree(views, random)) {
            return false;
        }
    }
    return true;
}

/// Halves the views along a random direction until few enough are left to compare them all.
bool SimilarImageSearch::searchTree(std::span<OrientedImage> views, std::mt19937& random)
{
    if (views.size() <= kMaxLeafViews) {
        return searchLeaf(views) && !isCanceled();
    }
    ImageSketch direction{};
    std::ranges::generate(direction, [&] { return std::int16_t(random() % 2 == 0 ? 1 : -1); });
    // Turning the direction back is cheaper than turning every image. Only the two quarter turns are not their own
    // inverses.
    constexpr std::array<int, kSymmetries> kInverse{0, 1, 2, 3, 4, 6, 5, 7};
    std::array<ImageSketch, kSymmetries> directions{};
    std::ranges::transform(kInverse, directions.begin(), [&](int inverse) { return transformed(direction, inverse); });
    for (OrientedImage& view : views) {
        view.score = dotProduct(m_signatures[view.image].sketch, directions[std::size_t(view.symmetry)]);
    }
    const std::size_t half = views.size() / 2;
    std::nth_element(views.begin(), views.begin() + std::ptrdiff_t(half), views.end());
    return searchTree(views.first(half), random) && searchTree(views.subspan(half), random);
}

/// Compares each upright view with all others.
bool SimilarImageSearch::searchLeaf(std::span<const OrientedImage> views)
{
    std::vector<ImageSketch> sketches;
    for (const OrientedImage& view : views) {
        sketches.push_back(transformed(m_signatures[view.image].sketch, view.symmetry));
    }
    std::size_t searched = 0;
    for (std::size_t i = 0; i < views.size(); ++i) {
        if (views[i].symmetry != 0) {
            continue;
        }
        const std::uint32_t image = views[i].image;
        const std::vector<OrientedImage>& known = m_candidates[image];
        // A candidate must correlate positively and, once the list is full, reach its worst entry.
        std::int32_t minScore = 1;
        for (std::size_t j = 0; j < views.size(); ++j) {
            const std::int32_t score = dotProduct(sketches[i], sketches[j]);
            if (score < minScore || views[j].image == image) {
                continue;
            }
            offerCandidate(image, {score, views[j].image, views[j].symmetry});
            if (known.size() == kCandidatesPerImage) {
                minScore = known.back().score;
            }
        }
        if (!shouldContinue(searched++)) {
            return false;
        }
    }
    return true;
}

/// Keeps the best candidates of \p image in order, with at most one orientation of each other image.
void SimilarImageSearch::offerCandidate(std::size_t image, const OrientedImage& view)
{
    std::vector<OrientedImage>& known = m_candidates[image];
    auto replaced = std::ranges::find(known, view.image, &OrientedImage::image);
    if (replaced == known.end() && known.size() == kCandidatesPerImage) {
        replaced = known.end() - 1;  // The list is full, so the worst candidate may have to go.
    }
    if (replaced != known.end()) {
        if (!(view < *replaced)) {
            return;
        }
        known.erase(replaced);
    }
    known.insert(std::lower_bound(known.begin(), known.end(), view), view);
}

/// Returns the other reference images, each in the orientation that fits \p image best, from the most similar.
std::vector<OrientedImage> SimilarImageSearch::nearestReferences(std::size_t image) const
{
    const ImageSketch& sketch = m_signatures[image].sketch;
    std::vector<OrientedImage> nearest;
    for (std::uint32_t other = 0; other < m_references.size() / kSymmetries; ++other) {
        if (other == image) {
            continue;
        }
        OrientedImage best{-kSketchNorm * kSketchNorm, other, 0};
        for (int symmetry = 0; symmetry < kSymmetries; ++symmetry) {
            const std::size_t view = std::size_t{other} * kSymmetries + std::size_t(symmetry);
            const std::int32_t score = dotProduct(sketch, m_references[view]);
            if (score > best.score) {
                best = {score, other, symmetry};
            }
        }
        nearest.push_back(best);
    }
    std::sort(nearest.begin(), nearest.end());
    return nearest;
}

/// Returns how many of the \p nearest references may be copies of the image, and so must not be used to explain it.
/// A long series of frames is recognized by a gap in the distances after a run of images of the same class. Such a
/// series may make up at most half of the class.
std::size_t SimilarImageSearch::possibleCopies(std::size_t image, std::span<const OrientedImage> nearest) const
{
    constexpr std::size_t kAssumedCopies = 32;
    constexpr std::int32_t kGapRatio = 3;
    // Sketches have the length kSketchNorm, so this is half of their squared Euclidean distance.
    const auto distance = [&](std::size_t rank) { return kSketchNorm * kSketchNorm - nearest[rank].score; };
    const auto ofClass = m_referencesPerClass.find(classOf(image));
    const std::size_t longestSeries = ofClass == m_referencesPerClass.end() ? 0 : ofClass->second / 2;
    // The nearest references are skipped even without a gap. Skipping too few lets copies explain the image and so
    // hides them, while skipping too many leaves only unlike images. A small set therefore loses only a quarter here.
    std::size_t count = std::min(kAssumedCopies, (nearest.size() + 1) / 4);
    for (std::size_t k = 1; k <= longestSeries && k < nearest.size(); ++k) {
        if (classOf(nearest[k - 1].image) != classOf(image)) {
            break;
        }
        if (k > count && distance(k) > kGapRatio * distance(k - 1)) {
            count = k;
        }
    }
    return count;
}

/// Returns the share of an image's detail that similar images of the set cannot explain. A combination of several
/// also explains an outline whose position or angle varies.
double SimilarImageSearch::individualityOf(std::size_t image)
{
    constexpr std::size_t kExplainingImages = 16;
    if (m_individuality[image]) {
        return *m_individuality[image];
    }
    const std::vector<OrientedImage> nearest = nearestReferences(image);
    const std::size_t first = possibleCopies(image, nearest);
    const std::size_t end = std::min(nearest.size(), first + kExplainingImages);
    const DetailWindow target = windowOf(m_signatures[image].detail);
    std::vector<DetailWindow> windows;
    for (std::size_t k = first; k < end; ++k) {
        windows.push_back(alignedWindow(m_signatures[nearest[k].image].detail, nearest[k].symmetry, target));
    }
    windows.push_back(target);
    return m_individuality[image].emplace(unexplainedShare(windows));
}

bool SimilarImageSearch::verifyCandidates(std::vector<SamplePair>& found)
{
    constexpr int kMaxMisses = 3;  // The candidates are sorted, so later ones are unlikely to match.
    for (std::size_t image = 0; image < m_samples.size(); ++image) {
        const DetailWindow target = windowOf(m_signatures[image].detail);
        int misses = 0;
        for (const OrientedImage& view : m_candidates[image]) {
            const double correlation =
                correlationOf(target, alignedWindow(m_signatures[view.image].detail, view.symmetry, target));
            // The difference between two images is 1 − correlation. This is the individuality that both must exceed for
            // it to be small by comparison; see kMaxDifferenceRatio.
            const double needed = (1.0 - correlation + kDifferenceFloor) / kMaxDifferenceRatio;
            const bool isNearDuplicate = correlation >= kMinDetailCorrelation && individualityOf(image) > needed &&
                                         individualityOf(view.image) > needed;
            if (isNearDuplicate) {
                found.emplace_back(std::minmax(m_samples[image], m_samples[view.image]));
            } else if (++misses == kMaxMisses) {
                break;
            }
        }
        if (!shouldContinue(image)) {
            return false;
        }
    }
    return true;
}

}  // namespace

Result<std::vector<SamplePair>> findSimilarImages(std::span<const Sample> samples, const DecodedImages& images,
                                                  ImportFit fit, const LoadProgress& progress)
{
    std::set<std::string_view> sites;
    for (const Sample& sample : samples) {
        sites.insert(sample.site);
    }
    std::vector<SamplePair> found;
    for (const std::string_view site : sites) {
        SimilarImageSearch search(samples, progress);
        if (!search.describeImages(images, fit, site) || !search.findCandidates() || !search.verifyCandidates(found)) {
            return loadCancelled();
        }
    }
    return found;
}

}  // namespace gossip::datasets
