// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/builtin/surface.h"

#include <gossip/core/result.h>

#include <algorithm>
#include <array>
#include <cmath>
#include <cstdint>
#include <random>
#include <utility>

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
    {{0.55, 0.0, 0.05, 0.0}, {0.42, 0.16, 0.0, 0.0}, {0.58, 0.0, -0.06, 0.14}}};

/// Portable random numbers. Standard distributions are avoided because their output is implementation-defined.
class SurfaceRandom {
public:
    explicit SurfaceRandom(std::uint32_t seed) : m_engine(seed) {}

    double between(double least, double most) { return least + (most - least) * double(m_engine()) / 4294967296.0; }
    int below(int bound) { return int(m_engine() % std::uint32_t(bound)); }
    bool chance(double probability) { return between(0.0, 1.0) < probability; }
    /// Returns approximately standard normal noise, computed from the sum of four random bytes.
    double noise()
    {
        constexpr double kMean = 4.0 * 127.5;
        constexpr double kDeviation = 147.8;
        const auto bits = std::uint32_t(m_engine());
        return (double((bits & 0xFFU) + (bits >> 8U & 0xFFU) + (bits >> 16U & 0xFFU) + (bits >> 24U)) - kMean) /
               kDeviation;
    }
    /// Returns a random unit vector.
    std::pair<double, double> direction()
    {
        for (;;) {
            const double x = between(-1.0, 1.0);
            const double y = between(-1.0, 1.0);
            if (const double length = std::sqrt(x * x + y * y); length > 0.1 && length <= 1.0) {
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

/// 1 in the middle of a round spot, falling to 0 at its edge.
double spotProfile(double dx, double dy, double radius)
{
    return std::max(0.0, 1.0 - (dx * dx + dy * dy) / (radius * radius));
}

void addLighting(Plate& plate, const Lighting& lighting, SurfaceRandom& random)
{
    constexpr double kMiddle = 0.5 * kPlateSide;
    const double brightness = lighting.brightness + random.between(-0.04, 0.04);
    const double x0 = kMiddle + random.between(-6.0, 6.0);
    const double y0 = kMiddle + random.between(-6.0, 6.0);
    addBrightness(plate, [&](double x, double y) {
        return brightness + lighting.fromLeft * (0.5 - x / kPlateSide) + lighting.fromAbove * (0.5 - y / kPlateSide) +
               lighting.glare * spotProfile(x - x0, y - y0, 30.0);
    });
}

/// Adds the brushed texture: fine horizontal lines of varying intensity.
void addBrushedTexture(Plate& plate, SurfaceRandom& random)
{
    constexpr int kFade = 16;  // [pixels]
    double line = 0.0;
    for (int y = 0; y < kPlateSide; ++y) {
        line = 0.5 * line + random.between(-0.05, 0.05);
        double next = line + random.between(-0.03, 0.03);
        double last = next;
        for (int x = 0; x < kPlateSide; ++x) {
            if (x % kFade == 0) {
                last = std::exchange(next, line + random.between(-0.03, 0.03));
            }
            const double share = double(x % kFade) / kFade;
            plate[std::size_t(y * kPlateSide + x)] += (1.0 - share) * last + share * next;
        }
    }
}

/// Draws a defect coordinate that keeps a margin from the edge.
double randomDefectCoordinate(SurfaceRandom& random)
{
    return random.between(12.0, kPlateSide - 12.0);
}

void addScratch(Plate& plate, SurfaceRandom& random)
{
    const double x0 = randomDefectCoordinate(random);
    const double y0 = randomDefectCoordinate(random);
    const auto [right, down] = random.direction();
    const double half = random.between(8.0, 22.0);
    const double width = random.between(1.0, 2.0);
    const double contrast = random.between(0.2, 0.4) * (random.chance(0.6) ? 1.0 : -1.0);
    addBrightness(plate, [&, right = right, down = down](double x, double y) {
        const double along = std::clamp((x - x0) * right + (y - y0) * down, -half, half);
        return contrast * spotProfile(x - x0 - along * right, y - y0 - along * down, width);
    });
}

/// Adds a dent, one side of which faces the light while the other is in shadow.
void addDent(Plate& plate, SurfaceRandom& random)
{
    const double x0 = randomDefectCoordinate(random);
    const double y0 = randomDefectCoordinate(random);
    const auto [right, down] = random.direction();
    const double radius = random.between(6.0, 12.0);
    const double contrast = random.between(0.45, 0.8);
    addBrightness(plate, [&, right = right, down = down](double x, double y) {
        const double slope = ((x - x0) * right + (y - y0) * down) / radius;
        return contrast * slope * spotProfile(x - x0, y - y0, radius);
    });
}

/// Adds a few overlapping spots that are slightly darker than the metal.
void addStain(Plate& plate, SurfaceRandom& random)
{
    struct Drop {
        double x, y, radius;
    };
    const double x0 = randomDefectCoordinate(random);
    const double y0 = randomDefectCoordinate(random);
    const double contrast = random.between(0.12, 0.24);
    std::array<Drop, 4> drops{};
    for (Drop& drop : drops) {
        drop = {x0 + random.between(-7.0, 7.0), y0 + random.between(-7.0, 7.0), random.between(4.0, 9.0)};
    }
    addBrightness(plate, [&](double x, double y) {
        double strength = 0.0;
        for (const Drop& drop : drops) {
            strength = std::max(strength, spotProfile(x - drop.x, y - drop.y, drop.radius));
        }
        return -contrast * std::min(1.0, 3.0 * strength);
    });
}

/// Adds a cluster of small dark holes.
void addPits(Plate& plate, SurfaceRandom& random)
{
    const double x0 = randomDefectCoordinate(random);
    const double y0 = randomDefectCoordinate(random);
    for (int left = 2 + random.below(4); left > 0; --left) {
        const double x1 = x0 + random.between(-9.0, 9.0);
        const double y1 = y0 + random.between(-9.0, 9.0);
        const double radius = random.between(1.6, 3.0);
        const double contrast = random.between(0.3, 0.5);
        addBrightness(plate, [&](double x, double y) { return -contrast * spotProfile(x - x1, y - y1, radius); });
    }
}

/// Draws a label. The defect types are divided among the sites; nine in ten defects are drawn from the site's own
/// types, the rest from all types.
int drawLabel(int site, const SurfaceSpec& spec, SurfaceRandom& random)
{
    constexpr double kOwn = 0.9;
    if (random.chance(spec.imbalance / (1.0 + spec.imbalance))) {
        return kGoodLabel;
    }
    const bool isOwn = random.chance(kOwn);
    for (;;) {
        const int defect = random.below(kDefectTypeCount);
        if (!isOwn || defect * spec.sites / kDefectTypeCount == site) {
            return 1 + defect;
        }
    }
}

LabeledSamples makeSurfaceImages(int count, const SurfaceSpec& spec, std::uint32_t seed)
{
    constexpr std::array<void (*)(Plate&, SurfaceRandom&), kDefectTypeCount> kDraw{addScratch, addDent, addStain,
                                                                                   addPits};
    LabeledSamples images;
    images.pixels.reserve(std::size_t(count) * kSurfaceShape.size());
    SurfaceRandom random(seed);
    for (int i = 0; i < count; ++i) {
        const int site = i % spec.sites;
        const int label = drawLabel(site, spec, random);
        Plate plate{};
        addLighting(plate, kSiteLighting[std::size_t(site)], random);
        addBrushedTexture(plate, random);
        if (label != kGoodLabel) {
            kDraw[std::size_t(label - 1)](plate, random);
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

Dataset makeSurface(const SurfaceSpec& spec)
{
    const int training = surfaceTrainCount(spec);
    Dataset surface;
    surface.id = "surface";
    surface.shape = kSurfaceShape;
    surface.classNames = surfaceClassNames();
    surface.train = makeSurfaceImages(training, spec, 1);
    surface.test = makeSurfaceImages(spec.count - training, spec, 2);
    for (int site = 0; site < spec.sites; ++site) {
        surface.groupNames.emplace_back(1, char('A' + site));
    }
    return surface;
}

}  // namespace gossip::datasets
