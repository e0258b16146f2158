// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/message_bar.h"

#include "ui/common/theme/icons.h"
#include "ui/common/theme/role.h"

#include <QHBoxLayout>

namespace gossip::ui {

MessageBar::MessageBar(QWidget* parent) : QFrame(parent), m_text(new QLabel(this)), m_close(new QPushButton(this))
{
    setRole(this, "message");
    setRole(m_text, "error");
    m_text->setWordWrap(true);
    m_text->setTextFormat(Qt::PlainText);
    m_text->setTextInteractionFlags(Qt::TextSelectableByMouse);
    setRole(m_close, "quiet");
    m_close->setIcon(themedIcon(IconShape::close));
    m_close->setText(tr("Close"));
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(14, 4, 6, 4);
    row->addWidget(m_text, 1);
    row->addWidget(m_close);
    connect(m_close, &QPushButton::clicked, this, &QWidget::hide);
    hide();
}

void MessageBar::showError(const QString& text)
{
    showWithRole(text, "error");
}

void MessageBar::showNotice(const QString& text)
{
    showWithRole(text, {});
}

QPushButton* MessageBar::addButton(const QString& text, const std::function<void()>& action)
{
    auto* button = new QPushButton(text, this);
    connect(button, &QPushButton::clicked, this, [this, action] {
        hide();
        action();
    });
    static_cast<QHBoxLayout*>(layout())->insertWidget(layout()->count() - 1, button);
    button->show();
    m_choices.push_back(button);
    return button;
}

void MessageBar::showWithRole(const QString& text, QAnyStringView role)
{
    for (QPushButton* choice : m_choices) {
        choice->hide();
        choice->deleteLater();  // Deferred, because this call may come from the button's own click handler.
    }
    m_choices.clear();
    m_text->setText(text);
    setRole(m_text, role);
    // In window.css, "offer" has a stripe in the accent color, and "message" one in the color of errors.
    setRole(this, role.isEmpty() ? "offer" : "message");
    QFrame::show();
}

}  // namespace gossip::ui
