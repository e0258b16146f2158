// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/builtin/digits.h"

#include <array>
#include <cstddef>
#include <span>
#include <string_view>

namespace gossip::datasets {
namespace {

/// One string per digit: the label, then the pixels. A single literal would exceed the length that compilers must
/// support.
constexpr std::array<std::string_view, kDigitsTrainCount + kDigitsTestCount> kDigits = {
#include "datasets/builtin/digits.inc"
};
constexpr std::size_t kDigitPixels = kDigitsShape.height * kDigitsShape.width;
static_assert(kDigits.back().size() == 1 + kDigitPixels);

LabeledSamples decodeDigits(std::span<const std::string_view> digits)
{
    constexpr int kFull = 'q' - 'a';  // A pixel is a letter from a (blank) to q (full ink).
    LabeledSamples images;
    for (const std::string_view digit : digits) {
        images.labels.push_back(std::uint16_t(digit.front() - '0'));
        for (const char ink : digit.substr(1)) {
            images.pixels.push_back(std::uint8_t((255 * (ink - 'a') + kFull / 2) / kFull));
        }
    }
    return images;
}

}  // namespace

std::vector<std::string> digitsClassNames()
{
    return {"0", "1", "2", "3", "4", "5", "6", "7", "8", "9"};
}

Dataset makeDigits()
{
    Dataset digits;
    digits.id = "digits";
    digits.shape = kDigitsShape;
    digits.classNames = digitsClassNames();
    digits.train = decodeDigits(std::span(kDigits).first<kDigitsTrainCount>());
    digits.test = decodeDigits(std::span(kDigits).last<kDigitsTestCount>());
    return digits;
}

}  // namespace gossip::datasets
