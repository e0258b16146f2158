// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QAbstractItemView>
#include <QAbstractSpinBox>
#include <QComboBox>
#include <QHeaderView>
#include <QLabel>
#include <QPushButton>
#include <QScrollBar>
#include <QStringList>
#include <QTabBar>

/// Finds the texts in a window that are clipped.
namespace gossip::ui {

/// Returns true for parts of another control, such as tab buttons, popups and scroll bars.
inline bool isPartOfAnother(const QWidget* widget)
{
    if (qobject_cast<const QScrollBar*>(widget) || qobject_cast<const QHeaderView*>(widget) ||
        qobject_cast<const QTabBar*>(widget)) {
        return true;
    }
    for (const QWidget* up = widget->parentWidget(); up != nullptr && !up->isWindow(); up = up->parentWidget()) {
        if (qobject_cast<const QComboBox*>(up) || qobject_cast<const QAbstractSpinBox*>(up) ||
            qobject_cast<const QTabBar*>(up) || qobject_cast<const QAbstractItemView*>(up)) {
            return true;
        }
    }
    return widget->inherits("QComboBoxListView") || widget->inherits("QMenu") || widget->inherits("QMenuBar") ||
           widget->objectName().startsWith(QLatin1String("qt_"));
}

/// Describes how a label's text is clipped, or returns an empty string if it is fully visible.
inline QString clipped(const QLabel* label)
{
    if (label->text().isEmpty() || !label->pixmap().isNull() || label->visibleRegion().isEmpty()) {
        return {};
    }
    const QRect room = label->contentsRect();
    const QSize line =
        label->textFormat() == Qt::RichText ? label->sizeHint() : QFontMetrics(label->font()).size(0, label->text());
    const QSize need = label->wordWrap() ? QSize(room.width(), label->heightForWidth(label->width())) : line;
    if (need.width() <= room.width() + 1 && (need.height() <= label->height() + 2 || !label->wordWrap())) {
        return {};
    }
    return QStringLiteral("%1×%2 in %3×%4: %5")
        .arg(need.width())
        .arg(need.height())
        .arg(room.width())
        .arg(label->height())
        .arg(label->text());
}

inline QStringList clippedTexts(const QWidget* window)
{
    QStringList all;
    for (const QLabel* label : window->findChildren<QLabel*>()) {
        if (const QString text = label->isVisible() ? clipped(label) : QString(); !text.isEmpty()) {
            all << text;
        }
    }
    for (const QAbstractButton* button : window->findChildren<QAbstractButton*>()) {
        if (!button->isVisible() || button->text().isEmpty() || isPartOfAnother(button) ||
            !qobject_cast<const QPushButton*>(button)) {
            continue;
        }
        if (button->width() < button->sizeHint().width()) {
            all << QStringLiteral("%1 of %2 px: %3")
                       .arg(button->width())
                       .arg(button->sizeHint().width())
                       .arg(button->text());
        }
    }
    return all;
}

}  // namespace gossip::ui
