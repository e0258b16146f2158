// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>
#include <QTranslator>

#include <functional>

class QWidget;

namespace gossip::ui {

/// Manages the GUI language: installs the translations and stores the user's choice. There is one instance per
/// application.
class Language {
public:
    Language();

    /// Selects "system", "en" or "ja". The change takes effect immediately: every widget receives
    /// QEvent::LanguageChange.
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

/// Calls \p retranslate after every change of the language, for as long as \p widget exists. It is not called for the
/// current language. A widget is retranslated before its children, and Qt repaints it afterward.
void onLanguageChange(QWidget* widget, std::function<void()> retranslate);

}  // namespace gossip::ui
