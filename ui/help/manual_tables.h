// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

namespace gossip::ui {

/// Generates a reference table for the manual, as HTML in the current language. Returns an empty string for an unknown
/// \p kind.
/// \param kind "settings", "protocol", "parameters" or "rule".
/// \param argument For "settings", space-separated key prefixes; for "protocol" and "parameters", the protocol's ID;
/// for "rule", the ID of an example, or "reference".
QString manualTable(const QString& kind, const QString& argument);

}  // namespace gossip::ui
