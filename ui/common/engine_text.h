// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"

#include <QString>

#include <string>

namespace gossip::ui {

/// Translates a text that is marked with GOSSIP_TEXT in the engine or dataset code (translation context "engine").
QString engineText(const std::string& text);

/// Translates an engine message and fills in its placeholders.
QString engineText(const gossip::LocalizedText& message);
QString engineText(const gossip::Error& error);

/// Wraps text that is already in the window's language for use in a block or figure.
LocalizedText literalText(const QString& text);

/// Spaces the percent signs as the window's language does: "55.2 %" in English, "55.2%" in Japanese.
QString withLocalPercentSigns(const QString& text);

}  // namespace gossip::ui
