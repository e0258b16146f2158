// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/spec/scenario.h"

#include <optional>
#include <string>

/// Builds the report that users paste into a support request.
namespace gossip {

/// The context to include in a support report. Every field is optional.
struct SupportReportContext {
    std::string folder = {};  ///< A run directory. The end of its log is included.
    std::optional<Scenario> scenario = {};
};

/// Returns the versions, hardware, settings and latest log entries as plain text. For privacy it contains no images,
/// and paths are reduced to their last component.
std::string supportReportText(const SupportReportContext& context);

}  // namespace gossip
