// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <cstddef>
#include <optional>
#include <span>
#include <string>
#include <string_view>

/// Compares and interprets class names, alike for folders, lists, tables and scenarios.
namespace gossip {

/// Removes differences of case and character width (Unicode NFKC_Casefold). In text that is not valid UTF-8, only ASCII
/// letters are changed. Look-alikes of the marks for good and bad, such as 〇 and ✕, become ○ and ×.
std::string foldCaseAndWidth(std::string_view text);

/// Returns a key that is equal for names that differ only by case, width, whitespace or number format: "OK", "ok" and
/// "ＯＫ", or "1", "01" and "1.0".
std::string classKey(std::string_view name);

/// Returns the index of \p name or, failing that, of the first name with the same classKey().
std::optional<std::size_t> findClassName(std::span<const std::string> names, std::string_view name);

/// What the words of a class name say about the inspected pieces.
enum class ClassMeaning {
    unknown,
    good,        ///< The whole name says so, apart from numbers: OK, 0_good, no-anomaly, 良品.
    likelyGood,  ///< It says so among other words: ok_front, MT_Free.
    defect       ///< A general word for rejects, or a negated good one: NG, not_ok, 不良品.
};
ClassMeaning meaningOfClassName(std::string_view name);

}  // namespace gossip
