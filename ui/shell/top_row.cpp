// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/top_row.h"

#include "ui/common/theme/icons.h"
#include "ui/common/theme/role.h"
#include "ui/common/theme/theme.h"

#include <QButtonGroup>
#include <QHBoxLayout>
#include <QLabel>
#include <QMenuBar>
#include <QPushButton>

namespace gossip::ui {

TopRow::TopRow(QWidget* parent)
    : QFrame(parent),
      m_name(new QLabel(QStringLiteral("Gossip Lab"))),
      m_notice(new QLabel),
      m_looking(new QLabel(tr("Looking for the leading PC…"))),
      m_tabs(new QButtonGroup(this)),
      m_menuBar(new QMenuBar(this))
{
    setRole(this, "topRow");
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(16, 0, 16, 0);
    row->setSpacing(4);
    row->addWidget(m_name);
    row->addSpacing(22);
    for (const QString& title : {tr("Lab"), tr("Your data"), tr("Compare"), tr("Lessons"), tr("Other PCs")}) {
        const int index = int(m_tabs->buttons().size());
        auto* tab = new QPushButton(title);
        setRole(tab, "pageTab");
        tab->setCheckable(true);
        tab->setFocusPolicy(Qt::TabFocus);
        tab->setShortcut(QKeySequence(QStringLiteral("Ctrl+%1").arg(index + 1)));
        tab->setToolTip(tab->shortcut().toString(QKeySequence::NativeText));
        tab->setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Expanding);
        m_tabs->addButton(tab, index);
        row->addWidget(tab);
    }
    m_menuBar->setNativeMenuBar(false);
    m_menuBar->setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    auto* demo = new QPushButton(themedIcon(IconShape::play), tr("Guided demo"));
    setRole(m_looking, "muted");
    m_looking->hide();
    m_notice->setTextFormat(Qt::PlainText);
    m_notice->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    row->addSpacing(16);
    row->addWidget(m_looking);
    row->addWidget(m_notice, 1);
    row->addWidget(m_menuBar, 0, Qt::AlignVCenter);
    row->addSpacing(12);
    row->addWidget(demo, 0, Qt::AlignVCenter);
    connect(m_tabs, &QButtonGroup::idClicked, this, &TopRow::tabPicked);
    connect(demo, &QPushButton::clicked, this, &TopRow::demoRequested);
    connect(&ThemeStore::instance(), &ThemeStore::changed, this, &TopRow::applyTextSize);
    applyTextSize();
}

void TopRow::setCurrentTab(int index)
{
    m_tabs->button(index)->setChecked(true);
    applyTextSize();
}

void TopRow::setNotice(const QString& text)
{
    m_notice->setText(text);
    m_notice->setToolTip(text);
}

void TopRow::setLookingForLeader(bool isLooking)
{
    m_looking->setVisible(isLooking);
}

void TopRow::applyTextSize()
{
    setFixedHeight(Px(44).rounded());
    m_name->setFont(uiFont(14, true));
    m_menuBar->setFont(uiFont());
    for (QAbstractButton* tab : m_tabs->buttons()) {
        tab->setFont(uiFont(14, tab->isChecked()));
    }
}

}  // namespace gossip::ui
