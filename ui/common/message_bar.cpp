// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/message_bar.h"

#include "ui/common/language.h"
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
    m_close->setObjectName(QStringLiteral("closeMessage"));
    m_close->setIcon(themedIcon(IconShape::close));
    m_close->setText(tr("Close"));
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(14, 4, 6, 4);
    row->addWidget(m_text, 1);
    row->addWidget(m_close);
    connect(m_close, &QPushButton::clicked, this, &QWidget::hide);
    onLanguageChange(this, [this] {
        m_close->setText(tr("Close"));
        if (m_choices.empty() && !m_isError) {
            hide();  // A plain notice is now in the wrong language. Errors and open prompts stay visible.
        }
    });
    hide();
}

void MessageBar::showError(const QString& text)
{
    showWithRole(text, "error");
}

void MessageBar::dismissError(const QString& text)
{
    if (m_isError && m_text->text() == text) {
        hide();
    }
}

void MessageBar::showPrompt(const QString& text, const std::vector<Choice>& choices)
{
    showWithRole(text, {});
    auto* row = static_cast<QHBoxLayout*>(layout());
    for (const Choice& choice : choices) {
        auto* button = new QPushButton(choice.text, this);
        connect(button, &QPushButton::clicked, this, [this, act = choice.callback] {
            hide();
            act();
        });
        row->insertWidget(row->count() - 1, button);
        m_choices.push_back(button);
    }
}

void MessageBar::showWithRole(const QString& text, QAnyStringView role)
{
    for (QPushButton* choice : m_choices) {
        choice->deleteLater();  // Deferred, because this call may come from the button's own click handler.
    }
    m_choices.clear();
    m_text->setText(text);
    m_isError = role == QAnyStringView("error");
    setRole(m_text, role);
    setRole(this, m_isError ? "message" : "offer");
    QFrame::show();
}

QString MessageBar::message() const
{
    return m_text->text();
}

}  // namespace gossip::ui
