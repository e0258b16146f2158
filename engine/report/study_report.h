// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/core/result.h>
#include <gossip/experiment/study.h>
#include <gossip/report/report.h>

#include <string>

namespace gossip::report {

/// Builds the report for management. Only the appendix reads files. The other sections are bounded, whatever the data,
/// so that they fit on three pages.
Document buildStudyReport(const Study& study, const Options& options);

/// Returns the arm of a study whose model the report shows. Fails if it has no model.
Result<StudyArmResult> readGossipArm(const std::string& folder);

}  // namespace gossip::report
