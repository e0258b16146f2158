// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>
#include <QString>

#include <vector>

/// Corrections to the output of QPdfWriter. Each is appended as an incremental update, which leaves the existing bytes
/// intact. A PDF that lacks the structure that QPdfWriter produces is returned unchanged.
namespace gossip::ui {

/// An entry of a PDF's outline (table of contents).
struct Bookmark {
    QString title;
    int page = 0;      ///< Zero-based.
    double top = 0.0;  ///< Distance from the bottom of the page, in points.
};

/// Adds what Qt 6.4 cannot write: bookmarks, and the document language for screen readers.
QByteArray addPdfOutline(const QByteArray& pdf, const std::vector<Bookmark>& bookmarks, const QString& language);

/// Makes the text searchable. Where several characters share a glyph, Qt names the one with the lowest code point, so
/// that 見 would be extracted as a Kangxi radical. This replaces such characters, and ligatures, by the usual ones.
/// Threading: may be called from any thread, provided that the application object exists.
QByteArray makePdfSearchable(const QByteArray& pdf);

}  // namespace gossip::ui
