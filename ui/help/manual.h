// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

/// The user manual. Its chapters and screenshots are resources. The reference tables of settings and protocols are
/// generated and inserted at placeholder comments such as <!--settings training-->. A chapter marks the labels of the
/// window, and nothing else, with <b>, so that a test can check them.
///
/// Threading: GUI thread only.
namespace gossip::ui {

class Language;

/// Writes the manual as web pages into the subfolders "en" and "ja" of \p folder. It switches \p language to do so,
/// and then restores it.
/// \return False if a file could not be written.
[[nodiscard]] bool writeManual(Language& language, const QString& folder);

/// Writes the manual in the current language into the user's cache folder, and opens it in the web browser.
/// \return False if a file could not be written or the browser could not be started.
bool openManual();

}  // namespace gossip::ui
