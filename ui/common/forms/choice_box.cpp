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
    Q_EMIT aboutToShowList();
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
    const int room = field.width() - 2;
    QString text = currentIndex() < 0 ? placeholderText() : option.currentText;
    if (option.fontMetrics.horizontalAdvance(text) > room) {
        text = withoutRemark(text);
    }
    option.currentText = option.fontMetrics.elidedText(text, Qt::ElideRight, room);
    painter.drawControl(QStyle::CE_ComboBoxLabel, option);
}

/// Drops a remark in parentheses or a kind before a colon from the text of a choice, unless that is what tells two
/// choices apart.
QString ChoiceBox::withoutRemark(const QString& text) const
{
    constexpr char16_t kFullWidthParenthesis = u'\uFF08';
    constexpr char16_t kFullWidthColon = u'\uFF1A';
    const QString beforeRemark = text.section(u'(', 0, 0).section(kFullWidthParenthesis, 0, 0);
    const QString name = beforeRemark.section(QStringLiteral(": "), -1).section(kFullWidthColon, -1).trimmed();
    for (int row = 0; row < count(); ++row) {
        if (itemText(row) != text && itemText(row).startsWith(name)) {
            return text;
        }
    }
    return name;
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
