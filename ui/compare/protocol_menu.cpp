// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/compare/protocol_menu.h"

#include "ui/common/format.h"

#include <gossip/protocols/catalog.h>

#include <QKeyEvent>
#include <QMouseEvent>
#include <QSignalBlocker>

#include <algorithm>

namespace gossip::ui {

ProtocolMenu::ProtocolMenu(QWidget* parent) : QMenu(parent), m_all(addAction(QString()))
{
    m_all->setCheckable(true);
    addSeparator();
    std::vector<std::string> ids;
    for (const gossip::ProtocolInfo& protocol : gossip::protocols()) {
        QAction* action = m_protocols.emplace_back(addAction(QString()));
        action->setCheckable(true);
        action->setData(QString::fromStdString(ids.emplace_back(protocol.id)));
        connect(action, &QAction::toggled, this, &ProtocolMenu::onSelectionChanged);
    }
    connect(m_all, &QAction::triggered, this,
            [this, ids](bool isChecked) { setCheckedIds(isChecked ? ids : std::vector<std::string>()); });
}

void ProtocolMenu::onSelectionChanged()
{
    m_all->setChecked(checkedIds().size() == m_protocols.size());
    Q_EMIT selectionChanged();
}

void ProtocolMenu::mousePressEvent(QMouseEvent* event)
{
    // The press toggles, because a tall menu can open under the pointer and receive the release of the opening click.
    if (QAction* action = actionAt(event->pos()); action != nullptr && action->isCheckable()) {
        return action->trigger();
    }
    QMenu::mousePressEvent(event);
}

void ProtocolMenu::mouseReleaseEvent(QMouseEvent* event)
{
    if (actionAt(event->pos()) == nullptr) {  // Over an entry, QMenu would trigger it and close.
        QMenu::mouseReleaseEvent(event);
    }
}

void ProtocolMenu::keyPressEvent(QKeyEvent* event)
{
    if (event->key() == Qt::Key_Space && activeAction() != nullptr) {
        return activeAction()->trigger();
    }
    QMenu::keyPressEvent(event);
}

std::vector<std::string> ProtocolMenu::checkedIds() const
{
    std::vector<std::string> ids;
    for (const QAction* action : m_protocols) {
        if (action->isChecked()) {
            ids.push_back(action->data().toString().toStdString());
        }
    }
    return ids;
}

void ProtocolMenu::setCheckedIds(const std::vector<std::string>& ids)
{
    const std::vector<std::string> before = checkedIds();
    QSignalBlocker blocker(this);  // Listeners plan a whole experiment, so they hear of the change only once.
    for (QAction* action : m_protocols) {
        action->setChecked(std::find(ids.begin(), ids.end(), action->data().toString().toStdString()) != ids.end());
    }
    blocker.unblock();
    if (checkedIds() != before) {
        Q_EMIT selectionChanged();
    }
}

void ProtocolMenu::retranslate()
{
    m_all->setText(tr("All"));
    for (QAction* action : m_protocols) {
        action->setText(protocolText(action->data().toString().toStdString()));
    }
}

}  // namespace gossip::ui
