// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/forms/choice_box.h"

#include <QAbstractItemView>
#include <QStyleOptionComboBox>
#include <QStylePainter>
#include <QWheelEvent>

namespace gossip::ui {

ChoiceBox::ChoiceBox(QWidget* parent) : QComboBox(parent)
{
    setSizeAdjustPolicy(QComboBox::AdjustToContents);
    setFocusPolicy(Qt::StrongFocus);
}

void ChoiceBox::showPopup()
{
    view()->setMinimumWidth(sizeHint().width());
    QComboBox::showPopup();
}

void ChoiceBox::paintEvent(QPaintEvent*)
{
    QStylePainter painter(this);
    QStyleOptionComboBox option;
    initStyleOption(&option);
    painter.drawComplexControl(QStyle::CC_ComboBox, option);
    const QRect field = style()->subControlRect(QStyle::CC_ComboBox, &option, QStyle::SC_ComboBoxEditField, this);
    QString text = currentIndex() < 0 ? placeholderText() : option.currentText;
    if (option.fontMetrics.horizontalAdvance(text) > field.width() - 2) {
        // The remark in parentheses goes first, unless it is what tells two choices apart.
        const QString name = text.section(u'(', 0, 0).section(u'\uFF08', 0, 0).trimmed();
        if (model()->match(model()->index(0, 0), Qt::DisplayRole, name, 2, Qt::MatchStartsWith).size() == 1) {
            text = name;
        }
    }
    option.currentText = option.fontMetrics.elidedText(text, Qt::ElideRight, field.width() - 2);
    painter.drawControl(QStyle::CE_ComboBoxLabel, option);
}

void ChoiceBox::wheelEvent(QWheelEvent* event)
{
    if (hasFocus()) {
        QComboBox::wheelEvent(event);
    } else {
        event->ignore();
    }
}

}  // namespace gossip::ui
