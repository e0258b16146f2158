// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/theme/spotlight.h"

#include "ui/common/theme/theme.h"

#include <QEvent>
#include <QGraphicsOpacityEffect>
#include <QPainter>

namespace gossip::ui {

namespace {
constexpr int kSpotlightGap = 4;  // Pixels between the control and the ring's outer edge.
}

Spotlight::Spotlight(QWidget* page) : QWidget(page)
{
    setObjectName(QStringLiteral("spotlight"));
    setAttribute(Qt::WA_TransparentForMouseEvents);
    hide();
}

void Spotlight::turnOn(QWidget* target, const QList<QWidget*>& others)
{
    turnOff();
    m_target = target;
    for (QWidget* other : others) {
        auto* effect = new QGraphicsOpacityEffect(other);
        effect->setOpacity(kDimmedOpacity);
        other->setGraphicsEffect(effect);
        m_dimmed << other;
    }
    for (QWidget* widget = target; widget != nullptr && widget != parentWidget(); widget = widget->parentWidget()) {
        widget->installEventFilter(this);  // The target moves whenever one of its ancestors does.
    }
    moveToTarget();
}

void Spotlight::turnOff()
{
    for (QWidget* widget = m_target; widget != nullptr && widget != parentWidget(); widget = widget->parentWidget()) {
        widget->removeEventFilter(this);
    }
    for (QWidget* other : std::as_const(m_dimmed)) {
        if (other != nullptr) {
            other->setGraphicsEffect(nullptr);
        }
    }
    m_dimmed.clear();
    m_target.clear();
    hide();
}

bool Spotlight::eventFilter(QObject*, QEvent* event)
{
    if (event->type() == QEvent::Move || event->type() == QEvent::Resize || event->type() == QEvent::Show ||
        event->type() == QEvent::Hide) {
        moveToTarget();
    }
    return false;
}

void Spotlight::moveToTarget()
{
    if (m_target == nullptr) {
        return;
    }
    if (!parentWidget()->isAncestorOf(m_target)) {  // Presenter mode has borrowed the target.
        return hide();
    }
    const QRect place(m_target->mapTo(parentWidget(), QPoint()), m_target->size());
    setGeometry(place.adjusted(-kSpotlightGap, -kSpotlightGap, kSpotlightGap, kSpotlightGap));
    setVisible(m_target->isVisibleTo(parentWidget()));
    raise();
}

void Spotlight::paintEvent(QPaintEvent*)
{
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(QPen(theme().primary, 2.5));
    painter.drawRoundedRect(QRectF(rect()).adjusted(1.5, 1.5, -1.5, -1.5), 8, 8);
}

}  // namespace gossip::ui
