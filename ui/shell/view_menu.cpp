// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/view_menu.h"

#include "ui/common/language.h"
#include "ui/common/theme/theme.h"

#include <QActionGroup>

#include <functional>

namespace gossip::ui {

namespace {

void addExclusiveItems(QMenu* menu, const QStringList& texts, int current, const std::function<void(int)>& choose)
{
    auto* group = new QActionGroup(menu);
    for (int index = 0; index < texts.size(); ++index) {
        QAction* item = menu->addAction(texts[index], menu, [choose, index] { choose(index); });
        item->setCheckable(true);
        item->setChecked(index == current);
        group->addAction(item);
    }
}

}  // namespace

ViewMenu::ViewMenu(Language& language, QWidget* parent) : QMenu(tr("&View"), parent)
{
    addExclusiveItems(addMenu(tr("&Theme")), {tr("&System default"), tr("&Light"), tr("&Dark")},
                      int(ThemeStore::instance().choice()),
                      [](int index) { ThemeStore::instance().setChoice(ThemeChoice(index)); });
    const QStringList codes = {QStringLiteral("system"), QStringLiteral("ja"), QStringLiteral("en")};
    addExclusiveItems(
        addMenu(tr("&Language")), {tr("&System default"), QStringLiteral("日本語"), QStringLiteral("English")},
        int(codes.indexOf(language.choice())), [&language, codes](int index) { language.setChoice(codes[index]); });
    QAction* fullScreen = addAction(tr("&Full screen"), QKeySequence(Qt::Key_F11), this, [parent] {
        parent->window()->setWindowState(parent->window()->windowState() ^ Qt::WindowFullScreen);
    });
    fullScreen->setCheckable(true);
    connect(this, &QMenu::aboutToShow, this,
            [fullScreen, parent] { fullScreen->setChecked(parent->window()->isFullScreen()); });
}

}  // namespace gossip::ui
