// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>
#include <QTranslator>

namespace gossip::ui {

/// Manages the GUI language: installs the translations and stores the user's choice. There is one instance per
/// application.
class Language {
public:
    Language();

    /// Selects "system", "en" or "ja". The change takes effect immediately: the main window receives
    /// QEvent::LanguageChange and rebuilds its pages.
    void setChoice(const QString& choice);
    [[nodiscard]] QString choice() const { return m_choice; }
    /// Returns the language being displayed, "en" or "ja".
    [[nodiscard]] static QString current();

private:
    void apply();

    QString m_choice;
    QTranslator m_appTranslator;
    QTranslator m_qtTranslator;
};

}  // namespace gossip::ui
