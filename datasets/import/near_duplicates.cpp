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
/// What near duplicates do not share is at most this fraction of what the rest of the set cannot explain.
constexpr double kMaxDifferenceRatio = 0.33;
/// Is added to each difference, so that nothing stands out in a set whose images are all nearly equal.
constexpr double kDifferenceFloor = 0.01;
constexpr std::size_t kCandidatesPerImage = 16;
constexpr std::size_t kMaxReferenceImages = 1024;
constexpr std::size_t kMaxExhaustiveImages = 2500;
constexpr std::size_t kMaxLeafViews = 1024;
constexpr int kProjectionTrees = 8;

/// An image in one orientation, with a score whose meaning depends on the use. The highest score sorts first.
struct ImageView {
    std::int32_t score = 0;
    std::uint32_t image = 0;
    int symmetry = 0;

    bool operator<(const ImageView& other) const
    {
        return score != other.score ? score > other.score
                                    : std::tie(image, symmetry) < std::tie(other.image, other.symmetry);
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
            gram[i * n + j] = i == j ? kRidge * product + 1.0 : product;
        }
    }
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
    [[nodiscard]] bool shouldContinue(std::size_t step) const
    {
        return step % 256 != 255 || !m_progress || m_progress(1.0);
    }
    [[nodiscard]] std::string_view classOf(std::size_t image) const { return m_input[m_samples[image]].foundClass; }
    bool searchTree(std::span<ImageView> views, std::mt19937& random);
    bool searchLeaf(std::span<const ImageView> views);
    void offerCandidate(std::size_t image, const ImageView& view);
    [[nodiscard]] std::size_t possibleCopies(std::size_t image, std::span<const ImageView> nearest) const;
    double individualityOf(std::size_t image);

    std::span<const Sample> m_input;
    const LoadProgress& m_progress;
    std::vector<std::size_t> m_samples;  ///< The sample of each image.
    std::vector<ImageSignature> m_signatures;
    std::vector<std::vector<ImageView>> m_candidates;  ///< For each image, the views with the most similar sketches.
    std::vector<ImageSketch> m_references;             ///< The first images, each in all kSymmetries.
    std::map<std::string_view, std::size_t> m_referencesPerClass;
    std::vector<std::optional<double>> m_individuality;
};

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
        m_signatures.push_back(signatureOf(std::span(images.pixels).subspan(i * shape.size(), shape.size()), shape,
                                           {double(frame.top), double(frame.top + frame.size.height)},
                                           {double(frame.left), double(frame.left + frame.size.width)}));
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
    std::vector<ImageView> views;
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

bool SimilarImageSearch::searchTree(std::span<ImageView> views, std::mt19937& random)
{
    if (views.size() <= kMaxLeafViews) {
        return searchLeaf(views) && (!m_progress || m_progress(1.0));
    }
    ImageSketch direction{};
    std::ranges::generate(direction, [&] { return std::int16_t(random() % 2 == 0 ? 1 : -1); });
    // Turning the direction back is cheaper than turning every image. Only the two quarter turns are not their own
    // inverses.
    constexpr std::array<int, kSymmetries> kInverse{0, 1, 2, 3, 4, 6, 5, 7};
    std::array<ImageSketch, kSymmetries> directions{};
    std::ranges::transform(kInverse, directions.begin(), [&](int inverse) { return transformed(direction, inverse); });
    for (ImageView& view : views) {
        view.score = dotProduct(m_signatures[view.image].sketch, directions[std::size_t(view.symmetry)]);
    }
    const std::size_t half = views.size() / 2;
    std::nth_element(views.begin(), views.begin() + std::ptrdiff_t(half), views.end());
    return searchTree(views.first(half), random) && searchTree(views.subspan(half), random);
}

/// Compares each upright view with all others.
bool SimilarImageSearch::searchLeaf(std::span<const ImageView> views)
{
    std::vector<ImageSketch> sketches;
    for (const ImageView& view : views) {
        sketches.push_back(transformed(m_signatures[view.image].sketch, view.symmetry));
    }
    std::size_t searched = 0;
    for (std::size_t i = 0; i < views.size(); ++i) {
        if (views[i].symmetry != 0) {
            continue;
        }
        const std::uint32_t image = views[i].image;
        const std::vector<ImageView>& known = m_candidates[image];
        std::int32_t least = 1;
        for (std::size_t j = 0; j < views.size(); ++j) {
            if (const std::int32_t score = dotProduct(sketches[i], sketches[j]);
                score >= least && views[j].image != image) {
                offerCandidate(image, {score, views[j].image, views[j].symmetry});
                least = known.size() == kCandidatesPerImage ? known.back().score : least;
            }
        }
        if (!shouldContinue(searched++)) {
            return false;
        }
    }
    return true;
}

void SimilarImageSearch::offerCandidate(std::size_t image, const ImageView& view)
{
    std::vector<ImageView>& known = m_candidates[image];
    auto replaced = std::ranges::find(known, view.image, &ImageView::image);
    if (replaced == known.end() && known.size() == kCandidatesPerImage) {
        --replaced;
    }
    if (replaced != known.end()) {
        if (!(view < *replaced)) {
            return;
        }
        known.erase(replaced);
    }
    known.insert(std::lower_bound(known.begin(), known.end(), view), view);
}

/// Returns how many of the \p nearest references may be copies of the image, and so must not be used to explain it.
/// A longer series of frames shows as a gap after images of the same class, of which it is a minority.
std::size_t SimilarImageSearch::possibleCopies(std::size_t image, std::span<const ImageView> nearest) const
{
    constexpr std::size_t kUsual = 32;
    constexpr std::int32_t kGap = 3;
    const auto distance = [&](std::size_t rank) { return kSketchNorm * kSketchNorm - nearest[rank].score; };
    const auto ofClass = m_referencesPerClass.find(classOf(image));
    const std::size_t most = ofClass == m_referencesPerClass.end() ? 0 : ofClass->second / 2;
    std::size_t count = std::min(kUsual, (nearest.size() + 1) / 4);
    for (std::size_t k = 1; k <= most && k < nearest.size() && classOf(nearest[k - 1].image) == classOf(image); ++k) {
        count = k > count && distance(k) > kGap * distance(k - 1) ? k : count;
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
    const ImageSignature& own = m_signatures[image];
    std::vector<ImageView> nearest;
    for (std::uint32_t other = 0; other < m_references.size() / kSymmetries; ++other) {
        ImageView best{-kSketchNorm * kSketchNorm, other, 0};
        for (int symmetry = 0; symmetry < kSymmetries; ++symmetry) {
            const std::size_t view = std::size_t{other} * kSymmetries + std::size_t(symmetry);
            if (const std::int32_t score = dotProduct(own.sketch, m_references[view]); score > best.score) {
                best = {score, other, symmetry};
            }
        }
        if (other != image) {
            nearest.push_back(best);
        }
    }
    std::sort(nearest.begin(), nearest.end());
    const DetailWindow target = windowOf(own.detail);
    std::vector<DetailWindow> windows;
    for (std::size_t k = possibleCopies(image, nearest); k < nearest.size() && windows.size() < kExplainingImages;
         ++k) {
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
        for (const ImageView& view : m_candidates[image]) {
            const double correlation =
                correlationOf(target, alignedWindow(m_signatures[view.image].detail, view.symmetry, target));
            const double needed = (1.0 - correlation + kDifferenceFloor) / kMaxDifferenceRatio;
            if (correlation >= kMinDetailCorrelation && individualityOf(image) > needed &&
                individualityOf(view.image) > needed) {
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
