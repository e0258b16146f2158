// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "tests/support/patience.h"

#include <QAbstractButton>
#include <QApplication>
#include <QComboBox>
#include <QLabel>
#include <QMouseEvent>
#include <QTest>
#include <QTextDocument>
#include <QTextDocumentFragment>

/// Lets tests find and operate controls as a user does: by what they say. A missing control ends the test program.
namespace gossip::ui::user {

using test::kPatienceMs;

/// Returns the visible control of this type whose text or accessible name is \p name, or null.
template <class Control>
Control* findIn(const QWidget& parent, const QString& name)
{
    for (Control* control : parent.findChildren<Control*>()) {
        const bool isNamed =
            control->accessibleName() == name || control->property("text").toString().remove(u'&') == name;
        if (isNamed && control->isVisibleTo(&parent)) {
            return control;
        }
    }
    return nullptr;
}

template <class Control>
Control& control(const QWidget& parent, const QString& name)
{
    Control* found = findIn<Control>(parent, name);
    if (found == nullptr) {
        qFatal("There is no visible control named \"%s\".", qPrintable(name));
    }
    return *found;
}

/// Waits until the button is visible and enabled, and clicks it.
inline void click(const QWidget& parent, const QString& name)
{
    const auto isReady = [&] {
        const auto* button = findIn<QAbstractButton>(parent, name);
        return button != nullptr && button->isEnabled();
    };
    if (!QTest::qWaitFor(isReady, kPatienceMs)) {
        qFatal("The button \"%s\" is missing or disabled.", qPrintable(name));
    }
    control<QAbstractButton>(parent, name).click();
}

inline void choose(const QWidget& parent, const QString& name, const QString& item)
{
    auto& box = control<QComboBox>(parent, name);
    const int index = box.findText(item);
    if (index < 0) {
        qFatal("\"%s\" does not offer \"%s\".", qPrintable(name), qPrintable(item));
    }
    box.setCurrentIndex(index);
    Q_EMIT box.activated(index);
}

/// Moves the pointer to \p position within \p widget. Unlike QTest::mouseMove(), it works whichever window is on top.
inline void pointAt(QWidget& widget, const QPointF& position, Qt::MouseButtons held = Qt::NoButton)
{
    QMouseEvent move(QEvent::MouseMove, position, widget.mapToGlobal(position), Qt::NoButton, held, {});
    QApplication::sendEvent(&widget, &move);
}

inline void pointAwayFrom(QWidget& widget)
{
    QEvent leave(QEvent::Leave);
    QApplication::sendEvent(&widget, &leave);
}

/// Returns the plain texts of all visible labels, one per line.
inline QString visibleText(const QWidget& parent)
{
    QStringList texts;
    for (const QLabel* label : parent.findChildren<QLabel*>()) {
        if (label->isVisibleTo(&parent)) {
            texts << (Qt::mightBeRichText(label->text()) ? QTextDocumentFragment::fromHtml(label->text()).toPlainText()
                                                         : label->text());
        }
    }
    return texts.join(u'\n').replace(QChar::Nbsp, u' ');
}

}  // namespace gossip::ui::user
