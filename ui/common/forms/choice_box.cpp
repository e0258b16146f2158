// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/forms/choice_box.h"

#include <QListView>
#include <QStyleOptionComboBox>
#include <QStylePainter>
#include <QWheelEvent>

namespace gossip::ui {

ChoiceBox::ChoiceBox(QWidget* parent) : QComboBox(parent)
{
    setSizeAdjustPolicy(QComboBox::AdjustToContents);
    setFocusPolicy(Qt::StrongFocus);
    connect(this, &QComboBox::activated, this, &ChoiceBox::activate);
    // The End key and typed letters reach hidden items too.
    connect(this, &QComboBox::highlighted, this, [this](int row) {
        if (row > m_moreRow && static_cast<QListView*>(view())->isRowHidden(row)) {
            view()->setCurrentIndex(model()->index(m_moreRow, 0));
        }
    });
    connect(this, &QComboBox::currentIndexChanged, this, [this](int row) {
        if (row != m_moreRow) {
            m_lastChoice = row;
        }
    });
}

void ChoiceBox::addMoreItem()
{
    insertSeparator(count());
    m_moreRow = count();
    addItem(tr("More…"));
}

void ChoiceBox::activate(int row)
{
    if (row != m_moreRow) {
        Q_EMIT chosen(itemData(row));
        return;
    }
    setCurrentIndex(m_lastChoice);
    QMetaObject::invokeMethod(
        this, [this] { showList(true); }, Qt::QueuedConnection);  // The list is still closing.
}

void ChoiceBox::showPopup()
{
    showList(currentIndex() > m_moreRow);
}

void ChoiceBox::showList(bool showsAll)
{
    Q_EMIT aboutToShowList();
    for (int row = m_moreRow; m_moreRow >= 0 && row < count(); ++row) {
        static_cast<QListView*>(view())->setRowHidden(row, (row == m_moreRow) == showsAll);
    }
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
