// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

#include <optional>
#include <string>
#include <vector>

class QWidget;

namespace gossip::ui {

/// Lets the user choose one of \p sites in a modal dialog, which begins with \p preferred if that is among them. With
/// a single site it returns that without asking, and with none an empty name. Returns nullopt if the user cancels.
std::optional<std::string> askForSite(QWidget* parent, const QString& question, const std::vector<std::string>& sites,
                                      const QString& preferred = {});

}  // namespace gossip::ui
