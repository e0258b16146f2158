// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/report/figure.h"
#include "ui/report/report_language.h"

#include <QByteArray>
#include <QString>

#include <string>
#include <vector>

namespace gossip::ui {

/// Exported charts, below one another in the light theme. A slide has 1280 × 720 pixels, or is higher if they need it.
struct Slide {
    std::vector<report::Figure> figures;
    TextOf text;
    QString conditions;  ///< Under which the data were measured: scenario, clock, seeds and so on.
};

/// These return the contents of a file that embeds \p provenance, or nothing on failure. The PNG has twice the slide's
/// resolution.
QByteArray renderPng(const Slide& slide, const std::string& provenance);
QByteArray renderSvg(const Slide& slide, const std::string& provenance);

}  // namespace gossip::ui
