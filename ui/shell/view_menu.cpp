// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/view_menu.h"

#include "ui/common/language.h"
#include "ui/common/theme/theme.h"

#include <QActionGroup>

#include <utility>

namespace gossip::ui {

namespace {

/// \param items  Each value with the text of its menu item.
template <class Value, class Choose>
void addExclusiveItems(QMenu* menu, const QList<std::pair<Value, QString>>& items, const Value& current,
                       const Choose& choose)
{
    auto* group = new QActionGroup(menu);
    for (const auto& [value, text] : items) {
        QAction* item = menu->addAction(text, menu, [choose, chosen = value] { choose(chosen); });
        item->setCheckable(true);
        item->setChecked(value == current);
        group->addAction(item);
    }
}

}  // namespace

ViewMenu::ViewMenu(Language& language, QWidget* parent) : QMenu(tr("&View"), parent)
{
    const QList<std::pair<ThemeChoice, QString>> themes{{ThemeChoice::system, tr("&System default")},
                                                        {ThemeChoice::light, tr("&Light")},
                                                        {ThemeChoice::dark, tr("&Dark")}};
    addExclusiveItems(addMenu(tr("&Theme")), themes, ThemeStore::instance().choice(),
                      [](ThemeChoice choice) { ThemeStore::instance().setChoice(choice); });
    const QList<std::pair<QString, QString>> languages{{QStringLiteral("system"), tr("&System default")},
                                                       {QStringLiteral("ja"), QStringLiteral("日本語")},
                                                       {QStringLiteral("en"), QStringLiteral("English")}};
    addExclusiveItems(addMenu(tr("&Language")), languages, language.choice(),
                      [&language](const QString& code) { language.setChoice(code); });
    QAction* fullScreen = addAction(tr("&Full screen"), QKeySequence(Qt::Key_F11), this, [parent] {
        parent->window()->setWindowState(parent->window()->windowState() ^ Qt::WindowFullScreen);
    });
    fullScreen->setCheckable(true);
    connect(this, &QMenu::aboutToShow, this,
            [fullScreen, parent] { fullScreen->setChecked(parent->window()->isFullScreen()); });
}

}  // namespace gossip::ui
