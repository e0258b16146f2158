// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>
#include <QString>

#include <vector>

namespace gossip::ui {

/// An entry of a PDF's outline (table of contents).
struct Bookmark {
    QString title;
    int page = 0;      ///< Zero-based.
    double top = 0.0;  ///< Distance from the bottom of the page, in points.
};

/// Adds what Qt 6.4 cannot write: bookmarks, and the document language for screen readers. They are appended as an
/// incremental update, which leaves the existing bytes intact. Returns \p pdf unchanged if it lacks the structure that
/// QPdfWriter produces.
QByteArray addPdfOutline(const QByteArray& pdf, const std::vector<Bookmark>& bookmarks, const QString& language);

}  // namespace gossip::ui
