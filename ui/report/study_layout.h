// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/report/pagination.h"
#include "ui/report/report_language.h"

#include <vector>

/// Lays out the graphics of a study's report. The items refer to the arguments, which must outlive them.
namespace gossip::ui {

/// Lays out the charts and the facts of a study's page, two in a row.
std::vector<LayoutItem> layoutStudyPanels(const StudyPage& page, double width, const ReportLanguage& language);

/// Lays out the images with their file names, three in a row. A strip lies across the whole width.
std::vector<LayoutItem> layoutStudyImages(const StudyPage& page, const StudyImages& images, double width,
                                          const ReportLanguage& language);

/// Lays out the drawing of three sites that exchange models.
LayoutItem layoutGossipDrawing(const report::GossipDrawing& drawing, const ReportLanguage& language);

}  // namespace gossip::ui
