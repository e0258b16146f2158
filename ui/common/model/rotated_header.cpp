// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/model/rotated_header.h"

#include "ui/common/theme/theme.h"

#include <QPainter>

#include <algorithm>

namespace gossip::ui {

namespace {

constexpr int kHeaderPadding = 6;    // px
constexpr Px kMaxHeaderHeight(120);  // px

bool labelsFitUnrotated(const QHeaderView& header, const QFontMetrics& metrics)
{
    for (int section = 0; section < header.count(); ++section) {
        const QString text = header.model()->headerData(section, Qt::Horizontal).toString();
        if (metrics.horizontalAdvance(text) + kHeaderPadding > header.sectionSize(section)) {
            return false;
        }
    }
    return true;
}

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
    const QString text = model()->headerData(section, Qt::Horizontal).toString();
    if (labelsFitUnrotated(*this, painter->fontMetrics())) {
        painter->drawText(area.adjusted(0, 0, 0, -kHeaderPadding / 2), int(Qt::AlignHCenter | Qt::AlignBottom), text);
    } else {
        painter->translate(area.left(), area.bottom());
        painter->rotate(-90.0);
        const QRect upright(kHeaderPadding, 0, area.height() - 2 * kHeaderPadding, area.width());
        painter->drawText(upright, int(Qt::AlignLeft | Qt::AlignVCenter),
                          painter->fontMetrics().elidedText(text, Qt::ElideRight, upright.width()));
    }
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
