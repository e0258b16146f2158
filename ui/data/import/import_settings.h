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

// These two keep the import settings of each source between runs of the program. The argument `proposed` holds the
// settings that the source has without any change by the user, and so identifies the source.

/// Stores \p settings at once. If they are the \p proposed ones, nothing is kept.
void rememberImportSettings(const ImportSettings& proposed, const ImportSettings& settings);
/// Returns nullopt if none are stored, or if they are damaged.
std::optional<ImportSettings> rememberedImportSettings(const ImportSettings& proposed);

}  // namespace gossip::ui
