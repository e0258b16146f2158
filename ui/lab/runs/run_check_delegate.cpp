// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/lab/runs/run_check_delegate.h"

#include "ui/common/theme/theme.h"

#include <QPainter>
#include <QWidget>

namespace gossip::ui {

namespace {

constexpr Px kRunCheckBoxSize(16);
constexpr Px kRunCheckBoxReach(28);

QPixmap runCheckBox(const QColor& color, bool isChecked, double pixelRatio)
{
    constexpr int kUnits = 16;  // The width and height in which the shapes are given.
    QPixmap pixmap(QSize(1, 1) * qRound(kRunCheckBoxSize * pixelRatio));
    pixmap.fill(Qt::transparent);
    QPainter painter(&pixmap);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setWindow(0, 0, kUnits, kUnits);
    painter.setPen(color);
    painter.setBrush(isChecked ? color : theme().panel);
    painter.drawRoundedRect(QRectF(0.5, 0.5, 15.0, 15.0), 3.0, 3.0);
    if (isChecked) {
        painter.setPen(QPen(theme().panel, 2.0, Qt::SolidLine, Qt::RoundCap, Qt::RoundJoin));
        painter.drawPolyline(QPolygonF({{4.0, 8.5}, {7.0, 11.5}, {12.0, 5.0}}));
    }
    painter.end();
    pixmap.setDevicePixelRatio(pixelRatio);
    return pixmap;
}

}  // namespace

bool RunCheckDelegate::isOnCheckBox(const QRect& cell, const QPoint& position)
{
    return position.x() < cell.left() + kRunCheckBoxReach.rounded();
}

void RunCheckDelegate::initStyleOption(QStyleOptionViewItem* option, const QModelIndex& index) const
{
    QStyledItemDelegate::initStyleOption(option, index);
    const QPixmap box = runCheckBox(index.data(Qt::DecorationRole).value<QColor>(), option->checkState == Qt::Checked,
                                    option->widget->devicePixelRatioF());
    option->features.setFlag(QStyleOptionViewItem::HasCheckIndicator, false);
    option->decorationSize = QSize(1, 1) * kRunCheckBoxSize.rounded();
    option->icon = QIcon(box);
    option->icon.addPixmap(box, QIcon::Selected);  // The style would tint it.
}

}  // namespace gossip::ui
