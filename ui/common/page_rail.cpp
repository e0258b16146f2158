// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/page_rail.h"

#include "ui/common/language.h"
#include "ui/common/theme/icons.h"
#include "ui/common/theme/role.h"
#include "ui/common/theme/theme.h"

#include <QVBoxLayout>

namespace gossip::ui {

namespace {
constexpr std::array<IconShape, kPageCount> kPageIcons = {IconShape::home,  IconShape::prepare, IconShape::scales,
                                                          IconShape::nodes, IconShape::bars,    IconShape::results,
                                                          IconShape::learn};
constexpr Px kRailWidth(72);
constexpr Px kRailButtonHeight(56);
constexpr Px kRailIconSize(20);
}  // namespace

PageRail::PageRail(QWidget* parent) : QWidget(parent)
{
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(4, 4, 4, 4);
    column->setSpacing(4);
    for (int i = 0; i < kPageCount; ++i) {
        auto* button = new QToolButton(this);
        setRole(button, "rail");
        button->setObjectName(QStringLiteral("page%1").arg(i + 1));
        button->setIcon(themedIcon(kPageIcons[std::size_t(i)]));
        button->setToolButtonStyle(Qt::ToolButtonTextUnderIcon);
        button->setCheckable(true);
        button->setFocusPolicy(Qt::TabFocus);
        m_group.addButton(button, i);
        m_buttons[std::size_t(i)] = button;
        column->addWidget(button);
    }
    column->addStretch();
    connect(&m_group, &QButtonGroup::idClicked, this, [this](int id) { Q_EMIT pagePicked(Page(id)); });
    connect(&ThemeStore::instance(), &ThemeStore::changed, this, &PageRail::retranslate);
    onLanguageChange(this, [this] { retranslate(); });
    retranslate();
}

void PageRail::setPage(Page page)
{
    QToolButton* button = m_buttons[std::size_t(page)];
    button->setChecked(true);
    if (isAncestorOf(window()->focusWidget()) && !button->isHidden()) {
        button->setFocus();  // A focus frame on another button would look like a second current page.
    }
}

void PageRail::hideButton(Page page)
{
    m_buttons[std::size_t(page)]->hide();
}

QString PageRail::title(Page page)
{
    switch (page) {
    case Page::start:
        return tr("Start");
    case Page::prepare:
        return tr("Prepare");
    case Page::study:
        return tr("Study");
    case Page::run:
        return tr("Run");
    case Page::compare:
        return tr("Compare");
    case Page::results:
        return tr("Results");
    case Page::learn:
        return tr("Learn");
    }
    return {};
}

void PageRail::retranslate()
{
    setFixedWidth(kRailWidth.rounded());
    for (int i = 0; i < kPageCount; ++i) {
        m_buttons[std::size_t(i)]->setFixedSize(kRailWidth.rounded() - 8, kRailButtonHeight.rounded());
        m_buttons[std::size_t(i)]->setIconSize({kRailIconSize.rounded(), kRailIconSize.rounded()});
        m_buttons[std::size_t(i)]->setFont(uiFont(12));
        m_buttons[std::size_t(i)]->setText(title(Page(i)));
        m_buttons[std::size_t(i)]->setToolTip(QStringLiteral("%1 (Ctrl+%2)").arg(title(Page(i))).arg(i + 1));
    }
}

}  // namespace gossip::ui
