// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/report/text_layout.h"

#include <QString>

#include <functional>
#include <vector>

/// Breaks the elements of a report into pages.
namespace gossip::ui {

/// An element of a page that is never split across pages. Lengths are in points.
struct LayoutItem {
    double height = 0.0;     ///< Preferred height.
    double minHeight = 0.0;  ///< Height to which it may shrink on a nearly full page; 0 if it cannot shrink.
    double gap = 0.0;        ///< Space above it, omitted at the top of a page.
    bool keepWithNext = false;
    std::function<void(const QRectF& rect, Canvas& canvas)> draw = {};
    /// Draws the table header that is repeated above this item when it begins a page. Empty if there is none.
    std::function<void(const QRectF& rect, Canvas& canvas)> drawHeader = {};
    double headerHeight = 0.0;
    QString bookmark = {};  ///< If not empty, the item begins a section with this title.
};

/// The position of an item on its page.
struct PlacedItem {
    const LayoutItem* item = nullptr;
    double top = 0.0;
    double height = 0.0;
    bool hasHeader = false;
};

/// Distributes the items over pages of equal height, from the top. Items marked keepWithNext stay with their successor,
/// and figures shrink a little rather than leave half a page empty.
/// \param gapScale Factor applied to all gaps.
std::vector<std::vector<PlacedItem>> paginate(const std::vector<LayoutItem>& items, double pageHeight,
                                              double gapScale = 1.0);
/// Like paginate(), but narrows the gaps a little if that saves a page or leaves less empty space.
std::vector<std::vector<PlacedItem>> paginateCompactly(const std::vector<LayoutItem>& items, double pageHeight);

}  // namespace gossip::ui
