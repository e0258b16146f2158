// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/report/pagination.h"

#include <algorithm>
#include <limits>
#include <span>
#include <utility>

namespace gossip::ui {

namespace {

double minHeightOf(const LayoutItem& item)
{
    if (item.minHeight > 0.0) {
        return std::min(item.minHeight, item.height);
    }
    return item.height;
}

constexpr double kToleratedEmptyFraction = 0.1;
constexpr double kCostPerPage = 0.4;     // Costs are in units of one empty page.
constexpr double kGapRemovalCost = 0.3;  // Cost of removing the gaps entirely.

constexpr double kMinLastPageFill = 0.2;  // A last page that is less full looks like an accident.
constexpr double kShortLastPageCost = 0.5;

/// Returns the cost of a pagination, which grows with the number of pages and the empty space on all but the last.
double paginationCost(const std::vector<std::vector<PlacedItem>>& pages, double pageHeight)
{
    const auto usedOf = [pageHeight](const std::vector<PlacedItem>& page) {
        if (page.empty()) {
            return 0.0;
        }
        return (page.back().top + page.back().height) / pageHeight;
    };
    double sum = kCostPerPage * double(pages.size());
    if (pages.size() > 1 && usedOf(pages.back()) < kMinLastPageFill) {
        sum += kShortLastPageCost;
    }
    for (std::size_t i = 0; i + 1 < pages.size(); ++i) {
        sum += std::max(0.0, 1.0 - usedOf(pages[i]) - kToleratedEmptyFraction);
    }
    return sum;
}

/// Returns the index past the last item that must stay on the same page as the item at \p begin.
std::size_t endOfGroup(const std::vector<LayoutItem>& items, std::size_t begin)
{
    std::size_t end = begin;
    while (end + 1 < items.size() && items[end].keepWithNext) {
        ++end;
    }
    return end + 1;
}

/// The height of items that stay together, including the gaps above them.
struct GroupHeight {
    double preferred = 0.0;
    double minimum = 0.0;
};

GroupHeight heightOfGroup(std::span<const LayoutItem> group, bool isAtTop, double gapScale)
{
    GroupHeight height;
    for (std::size_t i = 0; i < group.size(); ++i) {
        const bool beginsPage = isAtTop && i == 0;
        const double gap = beginsPage ? 0.0 : gapScale * group[i].gap;
        height.preferred += gap + group[i].height;
        height.minimum += gap + minHeightOf(group[i]);
    }
    return height;
}

}  // namespace

std::vector<std::vector<PlacedItem>> paginate(const std::vector<LayoutItem>& items, double pageHeight, double gapScale)
{
    std::vector<std::vector<PlacedItem>> pages(1);
    double used = 0.0;
    for (std::size_t begin = 0; begin < items.size();) {
        const std::size_t end = endOfGroup(items, begin);
        const std::span<const LayoutItem> group(&items[begin], end - begin);
        const GroupHeight height = heightOfGroup(group, used == 0.0, gapScale);
        if (used > 0.0 && used + height.minimum > pageHeight) {
            pages.emplace_back();
            used = 0.0;
            continue;  // Retry this group on a new page.
        }
        // Make up for the missing space by shrinking the items that allow it.
        double missing = std::max(0.0, used + height.preferred - pageHeight);
        for (const LayoutItem& item : group) {
            const bool isAtTop = used == 0.0;
            const bool repeatsHeader = isAtTop && item.drawHeader && pages.size() > 1;
            if (repeatsHeader) {
                used += item.headerHeight;
            } else if (!isAtTop) {
                used += gapScale * item.gap;
            }
            const double shrinkage = std::min(missing, item.height - minHeightOf(item));
            missing -= shrinkage;
            pages.back().push_back(
                {.item = &item, .top = used, .height = item.height - shrinkage, .hasHeader = repeatsHeader});
            used += item.height - shrinkage;
        }
        begin = end;
    }
    return pages;
}

std::vector<std::vector<PlacedItem>> paginateCompactly(const std::vector<LayoutItem>& items, double pageHeight)
{
    std::vector<std::vector<PlacedItem>> best;
    double lowestCost = std::numeric_limits<double>::infinity();
    for (const double gapScale : {1.0, 0.9, 0.8, 0.7, 0.6}) {
        std::vector<std::vector<PlacedItem>> pages = paginate(items, pageHeight, gapScale);
        const double cost = paginationCost(pages, pageHeight) + kGapRemovalCost * (1.0 - gapScale);
        if (cost < lowestCost) {
            lowestCost = cost;
            best = std::move(pages);
        }
    }
    return best;
}

}  // namespace gossip::ui
