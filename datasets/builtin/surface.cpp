// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/builtin/surface.h"

#include "engine/core/result.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <cstdint>
#include <random>
#include <utility>
#include <vector>

namespace gossip::datasets {
namespace {

constexpr int kPlateSide = kSurfaceShape.width;
constexpr int kGoodLabel = 0;
constexpr int kDefectTypeCount = 4;  ///< Their labels are 1 to 4, as in surfaceClassNames().

/// Brightness 0–1, row by row.
using Plate = std::array<double, std::size_t(kPlateSide) * std::size_t(kPlateSide)>;

/// The lighting conditions of one site's camera.
struct Lighting {
    double brightness;
    double fromLeft;   ///< How much brighter the left edge is than the right edge.
    double fromAbove;  ///< How much brighter the top edge is than the bottom edge.
    double glare;      ///< Strength of a lamp's reflection in the center.
};
constexpr std::array<Lighting, kSurfaceMaxSites> kSiteLighting{
    {{.brightness = 0.56, .fromLeft = 0.0, .fromAbove = 0.05, .glare = 0.05},
     {.brightness = 0.48, .fromLeft = 0.14, .fromAbove = 0.0, .glare = 0.03},
     {.brightness = 0.56, .fromLeft = 0.0, .fromAbove = -0.06, .glare = 0.13}}};

/// Portable random numbers. Standard distributions are avoided because their output is implementation-defined.
class SurfaceRandom {
public:
    explicit SurfaceRandom(std::uint32_t seed) : m_engine(seed) {}

    double between(double low, double high)
    {
        constexpr double kEngineRange = 4294967296.0;  // 2^32
        return low + (high - low) * double(m_engine()) / kEngineRange;
    }
    int below(int bound) { return int(m_engine() % std::uint32_t(bound)); }
    bool chance(double probability) { return between(0.0, 1.0) < probability; }
    /// Returns approximately standard normal noise, computed from the sum of four random bytes.
    double noise()
    {
        constexpr double kMean = 4.0 * 127.5;
        // Each uniform byte has the variance (256² − 1) / 12, and this is the square root of four times that.
        constexpr double kDeviation = 147.8;
        const auto bits = std::uint32_t(m_engine());
        const std::uint32_t sum = (bits & 0xFFU) + (bits >> 8U & 0xFFU) + (bits >> 16U & 0xFFU) + (bits >> 24U);
        return (double(sum) - kMean) / kDeviation;
    }
    /// Returns a random unit vector.
    std::pair<double, double> direction()
    {
        for (;;) {
            const double x = between(-1.0, 1.0);
            const double y = between(-1.0, 1.0);
            const double length = std::sqrt(x * x + y * y);
            // Points in the corners of the square would favor the diagonals, so only those in a ring count.
            if (length > 0.1 && length <= 1.0) {
                return {x / length, y / length};
            }
        }
    }

private:
    std::mt19937 m_engine;
};

/// Adds \p brightness(x, y) to every pixel.
template <class Brightness>
void addBrightness(Plate& plate, const Brightness& brightness)
{
    for (int y = 0; y < kPlateSide; ++y) {
        for (int x = 0; x < kPlateSide; ++x) {
            plate[std::size_t(y * kPlateSide + x)] += brightness(double(x), double(y));
        }
    }
}

/// Returns 1 in the middle of a round spot, falling to 0 at its edge.
double spotProfile(double dx, double dy, double radius)
{
    return std::max(0.0, 1.0 - (dx * dx + dy * dy) / (radius * radius));
}

double pixelAt(const Plate& plate, double x, double y)
{
    return plate[int(y) * kPlateSide + int(x)];
}

/// Returns smooth noise between -1 and 1, whose features are about \p width × \p height pixels large. This is value
/// noise: random values on a grid, interpolated with the smoothstep function.
Plate smoothNoise(int width, int height, SurfaceRandom& random)
{
    // The grid of random values starts at a random offset, so that no pixel is special.
    const int left = random.below(width);
    const int top = random.below(height);
    // The three extra values cover the offset, the remainder of the division and the far side of the last cell.
    const int columns = kPlateSide / width + 3;
    const int rows = kPlateSide / height + 3;
    std::vector<double> grid(std::size_t(columns * rows));
    std::ranges::generate(grid, [&] { return random.between(-1.0, 1.0); });
    const auto blend = [](double from, double to, double share) {
        return from + (to - from) * share * share * (3.0 - 2.0 * share);
    };
    // Interpolating each grid row first lets all pixel rows between two grid rows share that work.
    std::vector<std::array<double, kPlateSide>> gridRows(rows);
    for (int x = 0; x < kPlateSide; ++x) {
        const int column = (left + x) / width;
        const double right = double((left + x) % width) / width;
        for (int row = 0; row < rows; ++row) {
            const int corner = row * columns + column;
            gridRows[row][x] = blend(grid[corner], grid[corner + 1], right);
        }
    }
    Plate noise{};
    for (int y = 0; y < kPlateSide; ++y) {
        const int row = (top + y) / height;
        const double down = double((top + y) % height) / height;
        for (int x = 0; x < kPlateSide; ++x) {
            noise[y * kPlateSide + x] = blend(gridRows[row][x], gridRows[row + 1][x], down);
        }
    }
    return noise;
}

/// Adds the site's lighting and the vignette of the lens.
void addLighting(Plate& plate, const Lighting& lighting, SurfaceRandom& random)
{
    constexpr double kMiddle = 0.5 * kPlateSide;
    constexpr double kVignette = 0.16;
    const double brightness = lighting.brightness + random.between(-0.04, 0.04);
    const double x0 = kMiddle + random.between(-10.0, 10.0);
    addBrightness(plate, [&](double x, double y) {
        // Brushed metal spreads the reflection of a lamp into a band across the grain.
        const double band = spotProfile(x - x0, 0.0, 30.0);
        return brightness + lighting.fromLeft * (0.5 - x / kPlateSide) + lighting.fromAbove * (0.5 - y / kPlateSide) +
               lighting.glare * band * band - kVignette * (1.0 - spotProfile(x - kMiddle, y - kMiddle, kPlateSide));
    });
}

/// Adds the brushed texture: long and short horizontal marks on a faintly clouded ground.
void addBrushedTexture(Plate& plate, SurfaceRandom& random)
{
    struct Grain {
        int width, height;
        double contrast;
    };
    for (const Grain& grain : {Grain{48, 1, 0.03}, {14, 1, 0.028}, {4, 1, 0.018}, {40, 7, 0.02}}) {
        const Plate noise = smoothNoise(grain.width, grain.height, random);
        for (std::size_t pixel = 0; pixel < plate.size(); ++pixel) {
            plate[pixel] += grain.contrast * noise[pixel];
        }
    }
}

/// A random position and direction for a defect, well inside the image.
class DefectFrame {
public:
    explicit DefectFrame(SurfaceRandom& random)
        : m_x(random.between(kMargin, kPlateSide - kMargin)),
          m_y(random.between(kMargin, kPlateSide - kMargin)),
          m_direction(random.direction())
    {}

    /// Returns the distances of a pixel from the defect's center, along its direction and across it.
    [[nodiscard]] std::pair<double, double> offsetOf(double x, double y) const
    {
        const auto [right, down] = m_direction;
        return {(x - m_x) * right + (y - m_y) * down, (y - m_y) * right - (x - m_x) * down};
    }

private:
    static constexpr double kMargin = 20.0;  // In pixels.
    double m_x;
    double m_y;
    std::pair<double, double> m_direction;
};

/// Adds a curved groove of uneven depth, with a bright burr along one side.
void addScratch(Plate& plate, SurfaceRandom& random)
{
    const DefectFrame frame(random);
    const double halfLength = random.between(20.0, 32.0);
    const double bend = random.between(0.004, 0.016);
    const double contrast = random.between(0.38, 0.5);
    const Plate roughness = smoothNoise(4, 4, random);
    addBrightness(plate, [&](double x, double y) {
        const auto [along, across] = frame.offsetOf(x, y);
        const double rough = pixelAt(roughness, x, y);
        const double aside = across - bend * along * along + 0.3 * rough;
        const double depth = std::min(1.0, 2.0 * spotProfile(along, 0.0, halfLength)) * (1.0 + 0.3 * rough);
        return contrast * depth * (spotProfile(aside, 0.0, 1.4) - 0.45 * spotProfile(aside - 1.9, 0.0, 1.3));
    });
}

/// Adds an oval dent. The light comes from above, so its upper wall is in shadow and its lower wall shines.
void addDent(Plate& plate, SurfaceRandom& random)
{
    const DefectFrame frame(random);
    const double radius = random.between(11.0, 15.0);
    const double narrowing = random.between(1.0, 1.35);
    const double contrast = random.between(0.12, 0.16) * radius;
    const Plate warp = smoothNoise(10, 10, random);
    addBrightness(plate, [&](double x, double y) {
        const auto depthAt = [&](double shift) {
            const auto [along, across] = frame.offsetOf(x + 0.4 * shift, y + shift);
            const double bowl = spotProfile(along, narrowing * across, radius + 1.5 * pixelAt(warp, x, y));
            return bowl * std::sqrt(bowl);
        };
        // The shading is the slope of the bowl along the direction of the light, as a central difference.
        return contrast * (depthAt(-0.8) - depthAt(0.8));
    });
}

/// Adds a dark, blotchy stain with a ragged edge.
void addStain(Plate& plate, SurfaceRandom& random)
{
    const DefectFrame frame(random);
    const double radius = random.between(12.0, 17.0);
    const double narrowing = random.between(1.0, 1.4);
    const double darkening = random.between(0.48, 0.62);
    const Plate lobes = smoothNoise(8, 7, random);
    const Plate fringes = smoothNoise(3, 2, random);
    const Plate blotches = smoothNoise(5, 4, random);
    addBrightness(plate, [&](double x, double y) {
        const auto [along, across] = frame.offsetOf(x, y);
        const double reach = radius + 5.5 * pixelAt(lobes, x, y) + 1.8 * pixelAt(fringes, x, y);
        const double cover = std::min(1.0, 2.5 * spotProfile(along, narrowing * across, reach));
        return -pixelAt(plate, x, y) * cover * (darkening + 0.13 * pixelAt(blotches, x, y));
    });
}

/// Adds scattered dark holes, each with a glint on its lower edge.
void addPits(Plate& plate, SurfaceRandom& random)
{
    constexpr double kPitReach = 5.0;  // In pixels. It exceeds the largest radius plus the offset of the glint.
    const Plate roughness = smoothNoise(2, 2, random);
    const int pitCount = 9 + random.below(7);
    for (int pit = 0; pit < pitCount; ++pit) {
        const double x0 = random.between(8.0, kPlateSide - 8.0);
        const double y0 = random.between(8.0, kPlateSide - 8.0);
        const double size = random.between(1.4, 2.7);
        const double darkening = random.between(0.65, 0.85);
        addBrightness(plate, [&](double x, double y) {
            if (std::abs(y - y0) > kPitReach) {
                return 0.0;
            }
            const double radius = size + 0.5 * pixelAt(roughness, x, y);
            const double hole = std::min(1.0, 1.4 * spotProfile(x - x0, y - y0, radius));
            const double glint = spotProfile(x - x0 - 0.5, y - y0 - 1.4, radius);
            return 0.14 * glint * (1.0 - hole) - darkening * hole * pixelAt(plate, x, y);
        });
    }
}

/// Draws a label. The defect types are divided among the sites; 90 % of the defects are drawn from the site's
/// own types, the rest from all types.
int drawLabel(int site, const SurfaceSpec& spec, SurfaceRandom& random)
{
    // The imbalance is the number of good images per defective one.
    if (random.chance(spec.imbalance / (1.0 + spec.imbalance))) {
        return kGoodLabel;
    }
    const bool mustBeOwnType = random.chance(0.9);
    for (;;) {
        const int defect = random.below(kDefectTypeCount);
        const int homeSite = defect * spec.sites / kDefectTypeCount;
        if (!mustBeOwnType || homeSite == site) {
            return 1 + defect;
        }
    }
}

Result<LabeledSamples> makeSurfaceImages(int count, const SurfaceSpec& spec, std::uint32_t seed,
                                         const LoadProgress& progress)
{
    constexpr int kImagesPerReport = 100;
    using AddDefect = void (*)(Plate&, SurfaceRandom&);
    constexpr std::array<AddDefect, kDefectTypeCount> kAddDefect{addScratch, addDent, addStain, addPits};
    LabeledSamples images;
    images.pixels.reserve(std::size_t(count) * kSurfaceShape.size());
    SurfaceRandom random(seed);
    for (int i = 0; i < count; ++i) {
        if (i % kImagesPerReport == 0 && progress && !progress(double(i) / count)) {
            return loadCancelled();
        }
        const int site = i % spec.sites;
        const int label = drawLabel(site, spec, random);
        Plate plate{};
        addLighting(plate, kSiteLighting[std::size_t(site)], random);
        addBrushedTexture(plate, random);
        if (label != kGoodLabel) {
            kAddDefect[std::size_t(label - 1)](plate, random);
        }
        for (const double brightness : plate) {
            const double seen = brightness + spec.noise * random.noise();
            images.pixels.push_back(std::uint8_t(std::clamp(255.0 * seen + 0.5, 0.0, 255.0)));
        }
        images.labels.push_back(std::uint16_t(label));
        images.groups.push_back(std::uint16_t(site));
    }
    return images;
}

}  // namespace

std::vector<std::string> surfaceClassNames()
{
    return {GOSSIP_TEXT("good"), GOSSIP_TEXT("scratch"), GOSSIP_TEXT("dent"), GOSSIP_TEXT("stain"),
            GOSSIP_TEXT("pits")};
}

Result<Dataset> makeSurface(const SurfaceSpec& spec, const LoadProgress& progress)
{
    constexpr std::uint32_t kTrainSeed = 1;
    constexpr std::uint32_t kTestSeed = 2;
    const int training = surfaceTrainCount(spec);
    const double trainShare = double(training) / spec.count;
    GOSSIP_TRY_ASSIGN(LabeledSamples train,
                      makeSurfaceImages(training, spec, kTrainSeed, progressSubrange(progress, 0.0, trainShare)));
    GOSSIP_TRY_ASSIGN(LabeledSamples test, makeSurfaceImages(spec.count - training, spec, kTestSeed,
                                                             progressSubrange(progress, trainShare, 1.0)));
    Dataset surface;
    surface.id = "surface";
    surface.shape = kSurfaceShape;
    surface.classNames = surfaceClassNames();
    surface.train = std::move(train);
    surface.test = std::move(test);
    for (int site = 0; site < spec.sites; ++site) {
        surface.groupNames.emplace_back(1, char('A' + site));
    }
    return surface;
}

}  // namespace gossip::datasets
