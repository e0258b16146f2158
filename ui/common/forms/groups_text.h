// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/spec/dataset_spec.h>

#include <QString>

#include <optional>

namespace gossip::ui {

/// Formats named lists of numbers for editing, such as "A: 0-3; B: 4-5, 7".
QString groupsToText(const gossip::Groups& groups);

/// Parses the format of groupsToText(), accepting full-width punctuation and digits. Empty text yields no groups.
/// \param error  Receives a message if the text cannot be parsed.
std::optional<gossip::Groups> groupsFromText(const QString& text, QString* error);

/// Divides \p count consecutive indices as evenly as possible into \p parts groups named A, B, …. The first groups get
/// the remainder.
gossip::Groups evenGroups(int parts, int count);

}  // namespace gossip::ui
