// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/builtin/stripes.h"

#include "engine/core/result.h"

#include <algorithm>
#include <array>
#include <cstdint>
#include <random>
#include <utility>

namespace gossip::datasets {
namespace {

/// Steps across the stripes per pixel to the right and per pixel down.
constexpr std::array<std::pair<int, int>, 4> kDirections{{{0, 1}, {1, 0}, {1, 1}, {1, -1}}};

/// Draws an integer from \p from to \p to inclusive. Standard distributions are avoided because their output is
/// implementation-defined.
int drawUniformInt(std::mt19937& random, int from, int to)
{
    return from + int(random() % std::uint32_t(to - from + 1));
}

void addStripeImage(LabeledSamples& images, int label, std::mt19937& random)
{
    const auto [right, down] = kDirections[std::size_t(label)];
    const int width = drawUniformInt(random, 2, 3);
    const int phase = drawUniformInt(random, 0, 2 * width - 1);
    const int contrast = drawUniformInt(random, 30, 60);
    const int brightness = drawUniformInt(random, 100, 155);
    for (int y = 0; y < kStripesShape.height; ++y) {
        for (int x = 0; x < kStripesShape.width; ++x) {
            // A multiple of the period keeps the sum positive.
            const int across = right * x + down * y + phase + 4 * kStripesShape.height * width;
            const bool isBright = across / width % 2 == 0;
            const int stripe = isBright ? contrast : -contrast;
            const int noise = drawUniformInt(random, -70, 70) + drawUniformInt(random, -70, 70);
            images.pixels.push_back(std::uint8_t(std::clamp(brightness + stripe + noise, 0, 255)));
        }
    }
    images.labels.push_back(std::uint16_t(label));
}

LabeledSamples stripeImages(int count, std::uint32_t seed)
{
    LabeledSamples images;
    std::mt19937 random(seed);
    for (int i = 0; i < count; ++i) {
        addStripeImage(images, i % int(kDirections.size()), random);
    }
    return images;
}

}  // namespace

std::vector<std::string> stripesClassNames()
{
    return {GOSSIP_TEXT("horizontal"), GOSSIP_TEXT("vertical"), GOSSIP_TEXT("rising"), GOSSIP_TEXT("falling")};
}

Dataset makeStripes()
{
    Dataset stripes;
    stripes.id = "stripes";
    stripes.shape = kStripesShape;
    stripes.classNames = stripesClassNames();
    stripes.train = stripeImages(kStripesTrainCount, /*seed=*/1);
    stripes.test = stripeImages(kStripesTestCount, /*seed=*/2);
    return stripes;
}

}  // namespace gossip::datasets
