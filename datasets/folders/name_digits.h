// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/folders/name_fields.h"

#include <compare>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace gossip::datasets {

/// The fields "digits1", "digits2" and so on follow this one, and are those of numbersIn() of a name's stem.
inline constexpr std::size_t kLastNumberField = kBaseField + kMaxNameFields;
/// The number of the field "day", which is dateInFolders() of an image.
inline constexpr std::size_t kDayField = kLastNumberField + kMaxNameFields + 1;

/// A text in lower case and usual width, cut at its first kMaxNameFields runs of digits.
struct DigitRuns {
    std::vector<std::string> digits;
    std::vector<std::string> texts;  ///< The text before each run, and at last the rest.
};

DigitRuns cutAtDigits(std::string_view text);

/// Returns the runs of digits without leading zeros, which are the same in SN002_1, sn-2_1 and 製品２番１枚目.
std::vector<std::string> numbersIn(std::string_view text);

/// Sorts the names of one counter side by side, and in its order.
struct NumberInText {
    std::string text;  ///< With a slash in the place of the number.
    std::optional<std::uint64_t> number = {};

    auto operator<=>(const NumberInText&) const = default;
};

/// Takes out of each name the run of digits that counts, which is the one that leaves the fewest different texts.
std::vector<NumberInText> cutAtCounter(std::span<const std::string> names);

/// Returns the year, month or day that some of the \p folders are named after, as in OK/2026-03-09 and 2026/03/09/OK.
/// It is empty if there is none.
std::string dateInFolders(std::string_view folders);

}  // namespace gossip::datasets
