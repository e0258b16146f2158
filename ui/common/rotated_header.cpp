// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/rotated_header.h"

#include "ui/common/theme/theme.h"

#include <QPainter>

#include <algorithm>

namespace gossip::ui {

namespace {

constexpr int kHeaderPadding = 6;    // px
constexpr Px kMaxHeaderHeight(120);  // px

}  // namespace

RotatedHeader::RotatedHeader(QWidget* parent) : QHeaderView(Qt::Horizontal, parent)
{
    setHighlightSections(false);
    setSectionsClickable(false);
}

void RotatedHeader::paintSection(QPainter* painter, const QRect& area, int section) const
{
    painter->save();
    painter->setFont(uiFont(12));
    painter->setPen(theme().muted);
    painter->translate(area.left(), area.bottom());
    painter->rotate(-90.0);
    const QRect upright(kHeaderPadding, 0, area.height() - 2 * kHeaderPadding, area.width());
    const QString text = model()->headerData(section, Qt::Horizontal).toString();
    painter->drawText(upright, int(Qt::AlignLeft | Qt::AlignVCenter),
                      painter->fontMetrics().elidedText(text, Qt::ElideRight, upright.width()));
    painter->restore();
}

QSize RotatedHeader::sectionSizeFromContents(int section) const
{
    const QFontMetrics metrics(uiFont(12));
    const QString text = model()->headerData(section, Qt::Horizontal).toString();
    return {metrics.height() + kHeaderPadding,
            std::min(kMaxHeaderHeight.rounded(), metrics.horizontalAdvance(text) + 2 * kHeaderPadding + 2)};
}

}  // namespace gossip::ui
