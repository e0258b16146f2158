// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/compare/protocol_menu.h"

#include "ui/common/format.h"

#include <gossip/protocols/catalog.h>

#include <algorithm>

namespace gossip::ui {

ProtocolMenu::ProtocolMenu(QWidget* parent) : QMenu(parent)
{
    for (const gossip::ProtocolInfo& protocol : gossip::protocols()) {
        QAction* action = addAction(QString());
        action->setCheckable(true);
        action->setData(QString::fromStdString(protocol.id));
        connect(action, &QAction::toggled, this, &ProtocolMenu::selectionChanged);
    }
}

std::vector<std::string> ProtocolMenu::checkedIds() const
{
    std::vector<std::string> ids;
    for (const QAction* action : actions()) {
        if (action->isChecked()) {
            ids.push_back(action->data().toString().toStdString());
        }
    }
    return ids;
}

void ProtocolMenu::setCheckedIds(const std::vector<std::string>& ids)
{
    for (QAction* action : actions()) {
        action->setChecked(std::find(ids.begin(), ids.end(), action->data().toString().toStdString()) != ids.end());
    }
}

void ProtocolMenu::retranslate()
{
    for (QAction* action : actions()) {
        action->setText(protocolText(action->data().toString().toStdString()));
    }
}

}  // namespace gossip::ui
