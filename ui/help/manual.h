// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QHash>
#include <QList>
#include <QString>
#include <QStringList>

class QWidget;

namespace gossip::ui {

/// The user manual in the current language. Its chapters are HTML resources. Reference tables (settings, protocol
/// parameters, controls) are generated and inserted at placeholder comments such as <!--settings training-->.
class Manual {
public:
    /// A chapter, or a heading within one together with the text up to the next heading.
    struct Section {
        QString link;  ///< "terms.html#loss", or "terms.html" for a chapter.
        QString title;
        int level = 1;       ///< Heading level; 1 is a chapter.
        QString searchText;  ///< Title and text, normalized by normalizeForSearch().
    };

    Manual() = default;
    /// \param controlsHtml The reference of the window's controls, inserted at the placeholder <!--controls-->.
    explicit Manual(const QString& controlsHtml);

    /// Returns the file names of the chapters, in reading order.
    static const QStringList& files();
    [[nodiscard]] QString html(const QString& file) const { return m_html.value(file); }
    [[nodiscard]] const QList<Section>& sections() const { return m_sections; }
    /// Returns the link to the section that describes \p control or its nearest described ancestor, or an empty string
    /// if there is none. A widget can name its link in the property "manual".
    [[nodiscard]] QString linkFor(const QWidget* control) const;

    /// Writes every chapter into \p folder as a standalone web page. Returns true if all files were written.
    [[nodiscard]] bool writePages(const QString& folder) const;

    /// Normalizes character width, case and whitespace for searching.
    static QString normalizeForSearch(const QString& text);

private:
    void addChapter(const QString& file, const QString& html);

    QHash<QString, QString> m_html;  ///< Keyed by file name.
    QList<Section> m_sections;
};

}  // namespace gossip::ui
