// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/common/import_report.h"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

/// The rules for labels that folders, lists and tables share: spellings, blank labels and the good class.
namespace gossip::datasets {

/// Reasons for excluding a sample, by which the warnings below find such samples.
inline constexpr const char* kBlankLabelReason = GOSSIP_TEXT("it has no class");
inline constexpr const char* kOpenLabelReason = GOSSIP_TEXT("its class is a question mark");
inline constexpr const char* kSeveralLabelsReason = GOSSIP_TEXT("it is marked with several classes");

/// Returns true for an empty cell, a marker such as NA, - or ?, and the name "(blank)" that stands for these.
bool isBlankLabel(std::string_view label);

/// Returns the name under which \p spec makes a class of the blank labels, or an empty string if it does not.
std::string blankClassName(const DatasetSpec& spec);

/// Gives classes with the same classKey() their most frequent spelling, removes the other spellings from \p classes,
/// and reports this. Spellings that \p spec lists side by side stay apart.
void unifyClassSpellings(std::vector<SampleReport>& samples, std::vector<std::string>& classes, const DatasetSpec& spec,
                         std::vector<DataWarning>& warnings);

/// Returns the warning about samples that are excluded for a blank label, if there are any.
std::optional<DataWarning> findBlankLabels(const ImportReport& report);

/// Returns the warnings about samples with no label or several, and about a good class that is unknown or not the only
/// one. The classes of \p report must be final.
std::vector<DataWarning> findLabelProblems(const ImportReport& report, const ImportSpec& options);

}  // namespace gossip::datasets
