// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/common/manifest.h"

#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

/// The rules for the names of classes, sites and splits, which folders, lists and tables share.
/// The usual names of the good class are known to findGoodClass() in engine/learning/scores/inspection.h.
namespace gossip::datasets {

/// Values of Sample::reason.
inline constexpr const char* kNoClassReason = GOSSIP_TEXT("it has no class; write it into every row");
inline constexpr const char* kNoSiteReason = GOSSIP_TEXT("it has no site; write it into every row");
inline constexpr const char* kContradictionReason =
    GOSSIP_TEXT("its rows in the list contradict each other; keep only the right one");
/// The user is asked about masks, so there is no warning about them.
inline constexpr const char* kMaskReason = GOSSIP_TEXT("it is the mask of another image");
/// Competitions withhold the classes of their test images, so leaving those out distorts nothing.
inline constexpr const char* kUnlabeledTestReason = GOSSIP_TEXT("it is a test image without a class");

/// The names of the classes of data that have only good images, and no name for them.
inline constexpr const char* kDefaultGoodClass = "OK";
inline constexpr const char* kDefaultDefectClass = "NG";

/// Removes ASCII, no-break and ideographic whitespace from both ends of UTF-8 text.
std::string_view trimmed(std::string_view text);

/// Returns true for a trimmed cell that is empty or marks a missing value. The markers are "NA", "N/A", "#N/A", "NaN",
/// "null", "-" and "?", in upper or lower case.
bool isBlank(std::string_view cell);

/// Returns the name of a class or site without surrounding whitespace, or an empty string if it isBlank().
std::string cleanName(std::string_view name);

/// Returns true if one of \p values means good parts and another defective ones, as "OK" and "NG" do.
bool holdsBothVerdicts(const std::set<std::string_view>& values);

/// Sorts numbers first, in numeric order, followed by text in the order of its bytes.
void sortNames(std::vector<std::string>& names);

/// Returns the split that a folder name or cell denotes ("train", "Test", 学習, 検証, …), or nullopt if it denotes
/// none.
std::optional<Split> splitFromName(std::string_view name);

/// Gives classes that differ only by case, width, spaces or number format their most frequent spelling, and likewise
/// sites. Adds a warning if any name changes.
void unifySpellings(Manifest& manifest);

}  // namespace gossip::datasets
