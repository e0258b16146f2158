// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"
#include "engine/report/report.h"

#include <QString>
#include <QTranslator>

#include <functional>
#include <string>
#include <vector>

namespace gossip::ui {

/// Keeps each number in \p text on the same line as its unit.
QString withUnbrokenUnits(QString text);

using TextOf = std::function<QString(const gossip::LocalizedText&)>;  ///< Translates a text with its arguments.
using Translate = std::function<QString(const std::string&)>;         ///< Translates a single source text.

/// Translates an engine message and substitutes its arguments. Literal arguments stay as they are. A translatable
/// argument is translated.
QString formatLocalizedText(const gossip::LocalizedText& message, const Translate& translate);

/// Removes the space between a number and its percent sign, which Japanese does not write.
QString withJapanesePercentSigns(QString text);

/// Translates the texts of one report, independently of the language of the window or the system.
/// Threading: an instance must be used by one thread only.
class ReportLanguage {
public:
    /// \param code  "ja" for Japanese. Any other code selects English.
    explicit ReportLanguage(const std::string& code);

    [[nodiscard]] QString code() const { return m_code; }
    /// Returns the translated text. In table cells, the part after a line feed is set in small type below the rest.
    [[nodiscard]] QString text(const gossip::LocalizedText& message) const;
    /// Translates the sentences and joins them with sentenceSeparator().
    [[nodiscard]] QString text(const std::vector<gossip::LocalizedText>& sentences) const;
    /// Returns the text in this language, or else in English, or else in any language.
    [[nodiscard]] QString text(const gossip::report::TextByLanguage& texts) const;
    /// Returns text() as a function, which must not outlive this object.
    [[nodiscard]] TextOf textFunction() const
    {
        return [this](const gossip::LocalizedText& message) { return text(message); };
    }
    [[nodiscard]] QString titleOf(const gossip::report::Document& document) const;
    /// Returns true if a text returned so far has Japanese characters, which in any language may come from the user.
    [[nodiscard]] bool hasReturnedJapanese() const { return m_hasReturnedJapanese; }

private:
    [[nodiscard]] bool isJapanese() const { return m_code == QLatin1String("ja"); }
    /// Returns \p text unchanged, and remembers for hasReturnedJapanese() whether it has Japanese characters.
    [[nodiscard]] QString noteScript(QString text) const;
    [[nodiscard]] QString sentenceSeparator() const;
    [[nodiscard]] QString translated(const std::string& text) const;

    QString m_code;
    QTranslator m_translator;
    mutable bool m_hasReturnedJapanese = false;
};

}  // namespace gossip::ui
