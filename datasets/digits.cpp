// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/digits.h"

#include <array>
#include <cstddef>
#include <span>
#include <string_view>

namespace gossip::datasets {
namespace {

/// One a digit: what it is, then its pixels. A single text would be longer than compilers have to take.
constexpr std::array<std::string_view, kDigitsTrainCount + kDigitsTestCount> kDigits = {
#include "datasets/digits.inc"
};
constexpr std::size_t kDigitPixels = kDigitsShape.height * kDigitsShape.width;
static_assert(kDigits.back().size() == 1 + kDigitPixels);

LabelledImages digitsPart(std::span<const std::string_view> digits)
{
    constexpr int kFull = 'q' - 'a';
    LabelledImages images;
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
    digits.train = digitsPart(std::span(kDigits).first<kDigitsTrainCount>());
    digits.test = digitsPart(std::span(kDigits).last<kDigitsTestCount>());
    return digits;
}

}  // namespace gossip::datasets
