// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/spec/scenario.h"
#include "engine/study/study.h"

#include <QString>

#include <map>
#include <optional>
#include <string>

namespace gossip::ui {

/// All that the user sets in the step "Check the data".
struct ImportSettings {
    Scenario requested;                          ///< Only its `dataset` and its backbone count.
    std::map<std::string, std::string> choices;  ///< Maps a scenario key to its value as JSON.
    std::string pendingBackbone;  ///< The next inspection switches to it if it is installed and finds images.
    double falseAlarmRate = kDefaultFalseAlarmRate;
    QString declinedCorrections;  ///< The folder of a study whose corrections are not to be applied.
};

// The program's settings keep the user's settings for each source, which is identified by the settings that are
// proposed for it.

/// Stores \p settings at once. If they are the \p proposed ones, nothing is kept.
void rememberImportSettings(const ImportSettings& proposed, const ImportSettings& settings);
/// Returns nullopt if none are stored, or if they are damaged.
std::optional<ImportSettings> rememberedImportSettings(const ImportSettings& proposed);

}  // namespace gossip::ui
