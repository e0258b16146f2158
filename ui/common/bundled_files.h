// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

namespace gossip::ui {

/// Returns the path of a file or folder that is installed with the program, such as "scenarios/two-plants.json" or
/// "lessons".
QString bundledPath(const QString& name);

/// Returns true if \p path is a bundled file. Bundled files are never overwritten or added to the recent files.
bool isBundled(const QString& path);

}  // namespace gossip::ui
