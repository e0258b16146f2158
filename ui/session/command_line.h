// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/spec/scenario.h>

#include <QString>

namespace gossip::ui {

/// Returns the gossiplab-cli command, for a POSIX shell, that runs exactly this scenario. It names the file or bundled
/// scenario and passes changes as --set options. If that would not reproduce the scenario, it passes the whole scenario
/// on standard input.
/// \param path  The file that the scenario was opened from or saved to; may be empty.
/// \param command  "run" or "study".
QString commandLine(const gossip::Scenario& scenario, const QString& path,
                    const QString& command = QStringLiteral("run"));

/// Quotes \p text as a single shell word.
QString shellQuoted(const QString& text);

}  // namespace gossip::ui
