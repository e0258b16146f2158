// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

class QWidget;

namespace gossip::ui {

class Language;

/// Returns an HTML reference of every control and menu entry of \p window with its "What's This?" text, grouped by
/// page.
QString controlsHtml(const QWidget* window);

/// Writes the manual in every language as web pages (FOLDER/en/index.html and so on). Temporarily switches the
/// application to each language.
/// \return True if all files were written.
bool writeManual(Language& language, const QString& folder);

}  // namespace gossip::ui
